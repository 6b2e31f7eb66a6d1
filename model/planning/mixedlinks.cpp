// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/mixedlinks.h"

#include <algorithm>

namespace baton {

/// The replicas that answer and use GTID, or go by coordinates.
static QList<ServerPtr> replicasUsing(GtidUse use, const Cluster &cluster, const InstanceKey &master)
{
    QList<ServerPtr> replicas = cluster.replicasOf(master);
    replicas.removeIf([use](const ServerPtr &replica) {
        return !replica->observation.valid() || !replica->instance.version.isMariaDb()
            || replica->instance.replication.gtidUse != use;
    });
    return replicas;
}

static bool hasReadMost(const Server &replica, const QList<ServerPtr> &others)
{
    return std::ranges::all_of(others, [&replica](const ServerPtr &other) {
        return other->instance.replication.read < replica.instance.replication.read;
    });
}

QList<ServerPtr> replicasToCount(const Cluster &cluster, const InstanceKey &master)
{
    const QList<ServerPtr> byGtid = replicasUsing(GtidUse::MariaDb, cluster, master);
    QList<ServerPtr> replicas = byGtid.isEmpty() ? byGtid : replicasUsing(GtidUse::None, cluster, master);
    replicas.removeIf([&byGtid](const ServerPtr &replica) {
        const Replication &link = replica->instance.replication;
        return !hasReadMost(*replica, byGtid) || link.sqlDelay > 0 || link.sqlThread != ThreadState::Running;
    });
    return replicas;
}

Cluster withCountedReplicas(const Cluster &cluster, const InstanceKey &master)
{
    Cluster counted = cluster;
    const QList<ServerPtr> others = replicasUsing(GtidUse::MariaDb, cluster, master);
    for (const ServerPtr &replica : others.isEmpty() ? others : replicasUsing(GtidUse::None, cluster, master)) {
        const Replication &link = replica->instance.replication;
        if (link.ioThread == ThreadState::Running || (link.read != link.executed && hasReadMost(*replica, others)))
            continue;
        Server byGtid = *replica;
        byGtid.instance.replication.gtidUse = GtidUse::MariaDb;
        counted.servers[counted.servers.indexOf(replica)] = std::make_shared<const Server>(std::move(byGtid));
    }
    return counted;
}

} // namespace baton
