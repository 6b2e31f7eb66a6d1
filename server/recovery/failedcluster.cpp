// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/failedcluster.h"

#include "model/durability/runningplans.h"
#include "model/planning/failover/logservers.h"
#include "server/store/tables/clusterrecordtable.h"

namespace baton {

Cluster withoutCopiedServers(Cluster cluster, PlanTable &plans)
{
    const auto isReplicaAndDown = [](const ServerPtr &one) {
        return one->instance.isReplica() && !one->observation.valid();
    };
    if (std::ranges::none_of(cluster.servers, isReplicaAndDown))
        return cluster;
    const QSet<InstanceKey> copied = serversBeingCopied(plans.runningPlans().valueOr({}));
    cluster.servers.removeIf(
        [&](const ServerPtr &one) { return isReplicaAndDown(one) && copied.contains(one->key()); });
    return cluster;
}

QList<ServerPtr> concernedBy(const Cluster &cluster, const Finding &finding)
{
    QList<ServerPtr> servers = readersOf(cluster, finding.key());
    const ServerPtr failed = cluster.find(finding.key());
    const auto add = [&](const ServerPtr &server) {
        if (server && server != failed && !servers.contains(server))
            servers << server;
    };
    if (failed && finding.facts.lastCheckValid)
        servers << failed;
    for (const ServerPtr &member : failed && failed->instance.belongsToGroup() ? cluster.servers : QList<ServerPtr>()) {
        if (member->instance.group.id() == failed->instance.group.id())
            add(member);
    }
    const InstanceKey above = failed ? failed->instance.replication.master : InstanceKey{};
    if (const ServerPtr master = cluster.find(above)) {
        add(master);
        for (const ServerPtr &sibling : cluster.replicasOf(above))
            add(sibling);
    }
    return servers;
}

QStringList followersBeside(const Cluster &before, const Cluster &now, const InstanceKey &failed)
{
    const QList<ServerPtr> known = readersOf(before, failed);
    QStringList more;
    for (const ServerPtr &reader : readersOf(now, failed)) {
        const auto isSame = [&](const ServerPtr &one) { return one->key() == reader->key(); };
        if (std::none_of(known.cbegin(), known.cend(), isSame))
            more << reader->key().toString();
    }
    return more;
}

QString whyOutdated(const Cluster &cluster, const Finding &finding, PlanTable &plans)
{
    const ServerPtr failed = cluster.find(finding.key());
    if (!cluster.record || !failed || failed->observation.valid() || !cluster.find(failed->instance.replication.master))
        return {};
    const std::optional<ClusterRecord> record = plans.clusterRecord(cluster.record->id).valueOr({}).record;
    return record && record->master == finding.key() && !record->plan.isEmpty()
            && failed->observation.lastSeenWall < record->changed + 1min
        ? QStringLiteral("%1 has just become the master").arg(finding.key().toString())
        : QString();
}

} // namespace baton
