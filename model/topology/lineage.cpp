// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/lineage.h"

#include "model/topology/restoredservers.h"

#include <QMap>
#include <algorithm>

namespace baton {

namespace {

QStringList allNamesOf(const Cluster &cluster, const Server &master, const QList<Cluster> &clusters)
{
    QStringList names = QStringList{cluster.name, master.observation.origin.clusterName} + cluster.formerNames;
    // A restored backend has no former names.
    if (const InstanceKey newMaster = newMasterAtBackup(master.marks); newMaster.isValid()) {
        const auto holder =
            std::ranges::find_if(clusters, [&](const Cluster &one) { return bool(one.find(newMaster)); });
        names << (holder == clusters.end() ? newMaster.toString() : holder->name);
    }
    names.removeAll(QString());
    return names;
}

/// Without an alias, the name of a present or former master stands in for it.
bool hasChosenAlias(const Cluster &cluster)
{
    return cluster.alias != cluster.name && !cluster.formerNames.contains(cluster.alias);
}

} // namespace

bool isWritableMaster(const Server &server)
{
    return server.observation.valid() && !server.instance.readOnly && !server.instance.replication.master.isValid()
        && !server.instance.isBinlogServer() && !isLostInRecovery(server.marks);
}

Origin originAfter(const Server &before, const Server &after, const QHash<InstanceKey, ServerPtr> &servers)
{
    if (after.instance.replication.master.isValid())
        return {};
    if (before.instance.replication.master.isValid())
        return {before.clusterName, after.observation.lastSeenWall};
    Origin origin = before.observation.origin;
    // A server that was reset long ago can still be promoted by hand.
    if (!origin.clusterName.isEmpty() && origin.left == Wall{} && before.instance.readOnly && !after.instance.readOnly)
        origin.left = after.observation.lastSeenWall;
    const ServerPtr former =
        origin.left == Wall{} ? nullptr : servers.value(InstanceKey::parse(origin.clusterName).valueOr({}));
    if (former && isWritableMaster(*former) && former->observation.lastSeenWall > origin.left + 2s)
        origin.left = {};
    return origin;
}

void findOtherMasters(QList<Cluster> &clusters)
{
    QHash<QString, QList<const Cluster *>> byName;
    for (const Cluster &cluster : clusters) {
        const ServerPtr master = cluster.master();
        const bool isListed = isWritableMaster(*master)
            || (master->observation.origin.left != Wall{} && master->observation.valid()
                && !isLostInRecovery(master->marks));
        for (const QString &name : isListed ? allNamesOf(cluster, *master, clusters) : QStringList())
            byName[name] << &cluster;
    }
    for (Cluster &cluster : clusters) {
        QMap<InstanceKey, OtherMaster> found;
        for (const QString &name : allNamesOf(cluster, *cluster.master(), clusters)) {
            for (const Cluster *other : byName.value(name)) {
                if (other == &cluster)
                    continue;
                const ServerPtr master = other->master();
                const Origin &origin = master->observation.origin;
                found.insert(master->key(),
                             {master->key(), origin.clusterName == cluster.name ? origin.left : Wall{},
                              isWritableMaster(*master), hasChosenAlias(cluster) && hasChosenAlias(*other)});
            }
        }
        cluster.otherMasters = found.values();
    }
}

InstanceKey masterLeftBy(const Cluster &tree)
{
    const ServerPtr root = tree.formerNames.isEmpty() && tree.successorCluster.isEmpty() && !hasChosenAlias(tree)
        ? tree.master()
        : nullptr;
    if (!root || root->observation.origin.clusterName.isEmpty() || !root->instance.replication.master.host.isEmpty()
        || !root->instance.readOnly || root->instance.belongsToGroup() || isLostInRecovery(root->marks))
        return {};
    if (const auto other = std::ranges::find_if(tree.otherMasters, &OtherMaster::isWritable);
        other != tree.otherMasters.end())
        return other->key;
    // Unless that master was writable after the reset, somebody may be promoting this server.
    const Origin &origin = root->observation.origin;
    const InstanceKey former = InstanceKey::parse(origin.clusterName).valueOr({});
    return origin.left == Wall{} && !tree.find(former) ? former : InstanceKey();
}

InstanceKey successorByHand(const Cluster &tree)
{
    if (tree.servers.size() != 1 || tree.alias != tree.name || isWritableMaster(*tree.master()))
        return {};
    const auto other = std::ranges::find_if(
        tree.otherMasters, [](const OtherMaster &one) { return one.isWritable && one.since != Wall{}; });
    return other == tree.otherMasters.end() ? InstanceKey() : other->key;
}

} // namespace baton
