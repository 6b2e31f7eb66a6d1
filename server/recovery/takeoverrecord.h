// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/recovery/recoverydelegate.h"

namespace baton {

/// The record that a takeover asked for by a person has among the recoveries.
class TakeoverRecord
{
public:
    /// `decisions` outlives it.
    TakeoverRecord(const QString &uid, const Plan &plan, const QString &nodeHost, const QString &nodeToken,
                   DecisionLog &decisions, Wall now);

    /// Completes finding() by what is known of the old master and its replicas. Before begin().
    void takeFacts(const Cluster &cluster, const Policy &policy);
    /// Adds the record and its detection; an error when another recovery of the server is under way. The detection is stored as not
    /// actionable, so that a real failure afterwards is still a new one.
    Status begin();
    /// The decision that ends the record and the plan. A planned switch does not hold up later
    /// recoveries, nor does a takeover that promoted no server.
    Decision ended(const Execution &execution, Wall now);
    const Recovery &recovery() const { return m_recovery; }
    /// The finding that hooks are told.
    const Finding &finding() const { return m_finding; }
    const QString &command() const { return m_command; }

private:
    Recovery m_recovery;
    Finding m_finding;
    const QString m_command;
    DecisionLog &m_decisions;
};

} // namespace baton
