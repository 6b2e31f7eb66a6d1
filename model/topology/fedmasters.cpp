// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/fedmasters.h"

#include "model/topology/fleetquestions.h"

#include <algorithm>

namespace baton {

namespace {

/// One write by mistake, on a replica that was never made read-only, does not make it a master.
bool goesOnWriting(const Observation &seen)
{
    constexpr Duration kRecent = std::chrono::hours(1);
    return seen.wroteOwn != kNever && seen.lastComplete - seen.wroteOwn < kRecent;
}

void addBelow(const Cluster &cluster, const InstanceKey &master, QList<ServerPtr> &servers)
{
    for (const ServerPtr &replica : cluster.replicasOf(master)) {
        if (servers.contains(replica))
            continue;
        servers << replica;
        addBelow(cluster, replica->key(), servers);
    }
}

} // namespace

bool hasOwnWrites(const Instance &instance, const QString &gtids)
{
    if (instance.version.isMariaDb())
        return gtids.contains(QStringLiteral("-%1-").arg(instance.serverId));
    return !instance.serverUuid.isEmpty() && gtids.contains(instance.serverUuid, Qt::CaseInsensitive);
}

bool isFedMaster(const Cluster &cluster, const Server &server)
{
    const Instance &instance = server.instance;
    return !instance.readOnly && !instance.gtidErrant.isEmpty() && hasOwnWrites(instance, instance.gtidErrant)
        && goesOnWriting(server.observation) && server.depth > 0 && !server.isCoMaster && !instance.belongsToGroup()
        && !isLostInRecovery(server.marks) && !hasHandedOver(cluster, server)
        && !cluster.replicasOf(server.key()).isEmpty();
}

Cluster treeLedBy(const InstanceKey &server, const Cluster &cluster)
{
    const ServerPtr root = cluster.find(server);
    if (!root || !isFedMaster(cluster, *root))
        return cluster;
    Cluster tree;
    tree.name = tree.alias = root->key().toString();
    tree.formerNames = cluster.formerNamesWithin.value(tree.name);
    tree.outerNames = QStringList{cluster.name, cluster.alias} + cluster.formerNames;
    tree.outerPause = cluster.failoverPause();
    QList<ServerPtr> members{root};
    addBelow(cluster, root->key(), members);
    for (const ServerPtr &member : std::as_const(members)) {
        Server placed = *member;
        placed.depth -= root->depth;
        if (placed.clusterName == cluster.name) // a multi-source replica of another cluster keeps that one's name
            placed.clusterName = tree.name;
        tree.servers << std::make_shared<const Server>(std::move(placed));
    }
    std::sort(tree.servers.begin(), tree.servers.end(),
              [](const ServerPtr &one, const ServerPtr &other) { return one->key() < other->key(); });
    return tree;
}

QList<ClusterPtr> withFedTrees(const ClusterPtr &cluster)
{
    QList<ClusterPtr> trees{cluster};
    for (const ServerPtr &server : cluster->servers) {
        if (isFedMaster(*cluster, *server))
            trees << std::make_shared<const Cluster>(treeLedBy(server->key(), *cluster));
    }
    return trees;
}

bool isExternallyFedMaster(const Cluster &cluster, const Server &server)
{
    const Instance &instance = server.instance;
    if (instance.readOnly || !feederOf(cluster, server).isValid())
        return false;
    const QString &history = instance.version.isMariaDb() ? instance.gtidBinlogState : instance.gtidExecuted;
    return history.isEmpty() || hasOwnWrites(instance, history + u',' + instance.gtidErrant)
        || !cluster.formerNames.isEmpty();
}

} // namespace baton
