// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/publishing/publishedmaster.h"
#include "model/publishing/readers.h"
#include "server/core/mailbox.h"
#include "server/store/decisions/decisionlog.h"

#include <atomic>

namespace baton {

/// The leader chooses the readers of each published cluster, and records them for the other nodes and the next leader.
class ReaderKeeper
{
public:
    ReaderKeeper(const Clock &clock, Database &database, DecisionLog &decisions, QString nodeHost,
                 const ReaderRules &rules);

    /// Once a second. Returns the present readers.
    const Readers &tick(bool leads, const FleetSnapshot &fleet, const PublishedMasters &masters);
    /// Any thread, as is the next.
    void noteLeaderChange() { m_isLeading = false; }
    void reconfigure(const ReaderRules &rules) { m_rules.set(std::make_shared<const ReaderRules>(rules)); }

private:
    Status load();
    void record();

    const Clock &m_clock;
    Database &m_database;
    DecisionLog &m_decisions;
    const QString m_nodeHost;
    Published<ReaderRules> m_rules;
    Readers m_readers, m_recorded;
    QHash<QString, ReaderChoice> m_choices;
    std::atomic<bool> m_isLeading = false; ///< and has read the backend since it began to
};

} // namespace baton
