// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/concernedservers.h"

#include "model/membership/clusterrecord.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/topologywalk.h"

namespace baton {

QList<InstanceKey> neighboursOf(const FleetSnapshot &fleet, const InstanceKey &key)
{
    QList<InstanceKey> replicas;
    for (const ServerPtr &server : {fleet.find(key), masterOf(fleet, key)}) {
        for (const InstanceKey &replica : server ? server->instance.replicas : QList<InstanceKey>())
            replicas << fleet.keyOf(replica);
    }
    for (const ServerPtr &replica : fleet.replicasOf(key)) // for a server that cannot report them
        replicas << replica->key();
    for (const ServerPtr &server : clusterAround(fleet, key).servers) {
        if (server->instance.replication.master.host.isEmpty() || server->depth <= 1)
            replicas << server->key();
    }
    const ServerPtr server = fleet.find(key);
    for (const ServerPtr &successor :
         {successorOf(fleet, key), server ? successorOfMaster(fleet, *server) : ServerPtr()}) {
        if (successor)
            replicas << successor->key();
    }
    return replicas;
}

QList<InstanceKey> possibleMasters(const FleetSnapshot &fleet, const InstanceKey &key)
{
    const ClusterPtr cluster = fleet.clusterOf(key);
    QList<InstanceKey> keys = cluster && cluster->record ? cluster->record->members.keys() : QList<InstanceKey>();
    keys.removeIf([&](const InstanceKey &one) {
        const ServerPtr server = fleet.find(one);
        return !server || (server->observation.failingSince != kNever && !memberOf(*cluster, one)->wasReplicating);
    });
    return keys;
}

QList<InstanceKey> accountHoldersOf(const Plan &plan)
{
    QList<InstanceKey> keys;
    for (const Stage &stage : plan.stages) {
        for (const Step &step : stage.steps) {
            if (step.kind == StepKind::Attach)
                keys << step.by;
        }
    }
    return keys;
}

} // namespace baton
