// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/lastseen.h"
#include "server/discovery/watch.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/sql/database.h"

namespace baton {

/// With raft, a new leader may have to find or fence a server that it has not seen since that server's address changed, or at all. So the
/// leader replicates the address and identity of each server, and the next one gives its watch those that are newer than its own.
class IdentitySync
{
public:
    IdentitySync(const Clock &clock, Watch &watch, Database &database, DecisionLog &decisions, QString nodeHost);
    /// Once a second, on a raft node.
    void tick(bool leads);

private:
    struct Record {
        LastSeen seen;
        Wall written;
    };
    Status sync();

    const Clock &m_clock;
    Watch &m_watch;
    Database &m_database;
    DecisionLog &m_decisions;
    const QString m_nodeHost;
    std::optional<QHash<InstanceKey, Record>> m_records; ///< nothing while another node may write them
};

} // namespace baton
