// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/strayreplicas.h"

#include "model/gtid/gtidset.h"

namespace baton {

/// Whether a replica of one of the failed master's replicas has more from that master than its source has.
static bool isAheadOfSource(const Cluster &cluster, const InstanceKey &key, const InstanceKey &failed)
{
    const ServerPtr master = cluster.find(failed), replica = cluster.find(key);
    const ServerPtr source =
        master && replica && key != failed ? cluster.find(replica->instance.replication.master) : nullptr;
    if (!source || source->instance.replication.master != failed
        || replica->instance.replication.gtidUse != GtidUse::MySql)
        return false;
    const Mono lost = master->observation.failingSince;
    if (lost == kNever || source->observation.lastComplete < lost || !replica->observation.valid())
        return false;
    const auto received = [&master](const Instance &one) {
        return GtidSet::parse(one.gtidExecuted)
            .valueOr({})
            .united(GtidSet::parse(one.replication.retrievedGtid).valueOr({}))
            .onlyUuid(master->instance.serverUuid);
    };
    return !received(source->instance).contains(received(replica->instance));
}

Cluster withStrayReplicas(Cluster cluster, const InstanceKey &failed, const Cluster *before)
{
    const auto wasReplica = [&](const InstanceKey &key) {
        const ServerPtr then = before ? before->find(key) : nullptr;
        return then && key != failed && then->instance.replication.master == failed;
    };
    for (ServerPtr &server : cluster.servers) {
        const Replication &link = server->instance.replication;
        const bool movedLately = link.gtidUse == GtidUse::MySql && link.ioThread == ThreadState::Stopped
            && wasReplica(server->key()) && wasReplica(link.master);
        if (!movedLately && !isAheadOfSource(before ? *before : cluster, server->key(), failed))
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
