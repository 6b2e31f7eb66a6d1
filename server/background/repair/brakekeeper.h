// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/gate.h"
#include "server/core/events.h"
#include "server/core/mailbox.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/sql/database.h"

#include <functional>
#include <mutex>

namespace baton {

/// Engages the failover brake. It counts only when a failover is about to start, so that an outage of Baton's own network, in which no
/// replica confirms a failure, leaves nothing to release.
class BrakeKeeper
{
public:
    struct Parts {
        const Clock &clock;
        Database &database;
        DecisionLog &decisions;
        EventSink &events;
        QString nodeHost;
        std::function<FleetPtr()> fleet;
    };
    BrakeKeeper(Parts parts, const Policy &policy);
    void reconfigure(const Policy &policy) { m_policy.set(std::make_shared<const Policy>(policy)); }

    /// Whether this automatic recovery may start. Any thread; it waits for the backend.
    GateVerdict admit(const Finding &finding);

private:
    Result<GateVerdict> check(const Finding &finding, const Policy &policy);
    Result<FailoverBrake> engage(const QList<InstanceKey> &failed, const Policy &policy);

    const Parts m_parts;
    Published<Policy> m_policy;
    std::mutex m_checking; ///< so that simultaneous failures engage it once
};

} // namespace baton
