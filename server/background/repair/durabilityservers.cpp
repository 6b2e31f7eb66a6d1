// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/durabilityservers.h"

#include "model/durability/lastcommit.h"
#include "server/core/log.h"
#include "server/steps/checks/freshlook.h"

#include <thread>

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

QHash<InstanceKey, AckReplica> runsOf(const QList<ServerPtr> &replicas)
{
    QHash<InstanceKey, AckReplica> runs;
    for (const ServerPtr &replica : replicas) {
        if (replica->observation.valid())
            runs.insert(replica->key(), confirmedEntry(replica->instance));
    }
    return runs;
}

bool hasNewRun(const QList<ServerPtr> &replicas, const QHash<InstanceKey, AckReplica> &runs)
{
    return std::ranges::any_of(replicas, [&runs](const ServerPtr &one) {
        return one->observation.valid() && one->instance.semiSync.replicaEnabled
            && !isSameRun(runs.value(one->key()), one->instance);
    });
}

bool hasLeftoverRecord(const Server &server)
{
    const Instance &instance = server.instance;
    return server.marks.record->durability && server.observation.valid() && instance.readOnly
        && instance.replication.master.isValid() && !server.isCoMaster;
}

bool awaitRelayLogElsewhere(ServerJobs &jobs, FleetSnapshot fleet, const InstanceKey &master,
                            const InstanceKey &replica)
{
    QList<InstanceKey> keys;
    for (const ServerPtr &one : fleet.replicasOf(master))
        keys << one->key();
    for (const Deadline deadline{jobs.clock().now() + 1s}; !deadline.passed(jobs.clock().now());) {
        QSet<InstanceKey> asked;
        lookAt(jobs, keys, fleet, asked);
        if (isRelayLogElsewhere(fleet, master, replica))
            return true;
        std::this_thread::sleep_for(100ms);
    }
    logWarning(
        QStringLiteral("The IO thread of %1 stays stopped, because a start would discard its relay log, which may "
                       "be the only copy.")
            .arg(replica.toString()));
    return false;
}

void awaitFewerClients(ServerJobs &jobs, const InstanceKey &master, int clients)
{
    const auto hasFewer = [clients](ServerJob &job) -> Result<bool> {
        BATON_CHECK(job.look());
        return job.instance.semiSync.clients < clients;
    };
    const Deadline deadline{jobs.clock().now() + 1s};
    while (!jobs.with<bool>(master, 1s, hasFewer).valueOr(true) && !deadline.passed(jobs.clock().now()))
        std::this_thread::sleep_for(20ms);
}

} // namespace baton
