// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/durabilityservers.h"

namespace baton {

QList<ServerPtr> reachableReplicas(const Cluster &cluster, const InstanceKey &master)
{
    QList<ServerPtr> replicas = cluster.replicasOf(master);
    replicas.removeIf([](const ServerPtr &replica) { return !replica->observation.valid(); });
    return replicas;
}

QList<InstanceKey> replicasToAsk(const Cluster &cluster, const InstanceKey &master, const ServerRecord &record)
{
    QList<InstanceKey> keys = record.durability.value_or(DurabilityRecord()).replicas.keys();
    for (const ServerPtr &replica : cluster.replicasOf(master)) {
        if (!keys.contains(replica->key()))
            keys << replica->key();
    }
    return keys;
}

bool hasLeftoverRecord(const Server &server)
{
    const Instance &instance = server.instance;
    return server.marks.record->durability && server.observation.valid() && instance.readOnly
        && instance.replication.master.isValid() && !server.isCoMaster;
}

} // namespace baton
