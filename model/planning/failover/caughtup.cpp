// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/caughtup.h"

namespace baton {

Cluster withCaughtUpReplicas(Cluster cluster, const Server &master, const Policy &policy)
{
    for (ServerPtr &server : cluster.servers) {
        const Instance &seen = server->instance;
        if (seen.replication.master != master.key() || !server->observation.valid()
            || seen.replication.ioThread != ThreadState::Running || seen.isStalled())
            continue;
        Server changed = *server;
        Replication &link = changed.instance.replication;
        link.retrievedGtid = master.instance.gtidExecuted;
        link.read = master.instance.binlog;
        if (seen.isReplicating() && link.sqlDelay == 0 && seen.lagSeconds.value_or(0) <= policy.reasonableLagSeconds) {
            changed.instance.gtidExecuted = master.instance.gtidExecuted;
            link.executed = master.instance.binlog;
        }
        server = std::make_shared<const Server>(std::move(changed));
    }
    return cluster;
}

} // namespace baton
