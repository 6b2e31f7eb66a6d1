// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/strayreplicas.h"

namespace baton {

Cluster withStrayReplicas(Cluster cluster, const InstanceKey &failed, const Cluster *before)
{
    const auto wasReplica = [&](const InstanceKey &key) {
        const ServerPtr then = before ? before->find(key) : nullptr;
        return then && key != failed && then->instance.replication.master == failed;
    };
    for (ServerPtr &server : cluster.servers) {
        const Replication &link = server->instance.replication;
        if (link.gtidUse != GtidUse::MySql || link.ioThread != ThreadState::Stopped || !wasReplica(server->key())
            || !wasReplica(link.master))
            continue;
        const ServerPtr sibling = cluster.find(link.master);
        if (!sibling || !sibling->instance.isReplica()) // somebody else has promoted it
            continue;
        Server stray = *server;
        stray.instance.replication.master = failed;
        server = std::make_shared<const Server>(std::move(stray));
    }
    return cluster;
}

} // namespace baton
