// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/membership/relatives.h"

#include "model/membership/currentmaster.h"
#include "model/membership/memberidentity.h"

#include <algorithm>

namespace baton {

bool isWritableMaster(const Server &server)
{
    return server.observation.valid() && !server.instance.readOnly && !server.instance.replication.master.isValid()
        && !server.instance.isBinlogServer() && !isLostInRecovery(server.marks);
}

bool hasChosenAlias(const Cluster &tree)
{
    return tree.alias != tree.name && !tree.formerNames.contains(tree.alias);
}

bool isLedByWriter(const Cluster &tree)
{
    const ServerPtr root = tree.master();
    return root && isWritableMaster(*root) && identify(tree, *root) == Identity::Member;
}

Cluster withRelatives(Cluster tree, const QList<ClusterPtr> &family)
{
    tree.relatives.clear();
    tree.otherMasters.clear();
    tree.outerPause.reset();
    for (const ClusterPtr &other : family) {
        if (other->name == tree.name)
            continue;
        tree.relatives << other->servers;
        if (isLedByWriter(*other) && identify(tree, *tree.master()) == Identity::Member)
            tree.otherMasters << other->master()->key();
        for (const ServerPtr &server : other->record == tree.record ? other->servers : QList<ServerPtr>()) {
            if (server->marks.failoverPause && (server->key() == tree.record->master || server->depth == 0))
                tree.outerPause = server->marks.failoverPause;
        }
    }
    std::ranges::sort(tree.relatives, {}, &Server::key);
    std::ranges::sort(tree.otherMasters);
    return tree;
}

ClusterPtr homeOf(const FleetSnapshot &fleet, const ClusterPtr &tree)
{
    if (!tree || !tree->record || tree->relatives.isEmpty())
        return tree;
    const CurrentMaster current = currentMaster(*tree);
    const bool isChanged = current.state == MasterState::Changed;
    const ClusterPtr home = fleet.clusterOf(isChanged ? current.promoted.first() : current.master);
    const bool isSecond = current.isSettled() && isLedByWriter(*tree);
    return !home || isSecond || home->master()->instance.belongsToGroup() ? tree : home;
}

QList<ServerPtr> serversApart(const FleetSnapshot &fleet, const ClusterPtr &home)
{
    QList<ServerPtr> apart = home->relatives;
    apart.removeIf([&](const ServerPtr &one) {
        const ClusterPtr found = homeOf(fleet, fleet.clusterOf(one->key()));
        return !found || found->name != home->name;
    });
    return apart;
}

ClusterPtr withAliasOfCluster(const FleetSnapshot &fleet, const ClusterPtr &home)
{
    for (const ServerPtr &server : hasChosenAlias(*home) ? QList<ServerPtr>() : serversApart(fleet, home)) {
        if (const ClusterPtr tree = fleet.clusterOf(server->key()); hasChosenAlias(*tree)) {
            Cluster named = *home;
            named.alias = tree->alias;
            return std::make_shared<const Cluster>(std::move(named));
        }
    }
    return home;
}

InstanceKey masterLeftBy(const Cluster &tree)
{
    const ServerPtr root = tree.record && !tree.find(tree.record->master) ? tree.master() : nullptr;
    if (!root || !root->everSeen || !root->instance.replication.master.host.isEmpty() || root->instance.belongsToGroup()
        || isLostInRecovery(root->marks))
        return {};
    const bool isNoMaster = root->instance.readOnly || identify(tree, *root) != Identity::Member;
    return isNoMaster && currentMaster(tree).isSettled() ? tree.record->master : InstanceKey();
}

QList<ServerPtr> writableOldMasters(const Cluster &tree)
{
    QList<ServerPtr> found = tree.relatives;
    found.removeIf([&tree](const ServerPtr &old) {
        return !tree.formerNames.contains(old->key().toString()) || !isLostInRecovery(old->marks)
            || old->instance.readOnly || isStranger(tree, *old);
    });
    return found;
}

InstanceKey otherWriterBeside(const FleetSnapshot &fleet, const InstanceKey &server)
{
    const ClusterPtr tree = fleet.clusterOf(server);
    QList<InstanceKey> others = tree ? otherWriters(*tree) : QList<InstanceKey>();
    others.removeAll(server);
    return others.value(0);
}

QList<InstanceKey> otherWriters(const Cluster &tree)
{
    QList<InstanceKey> keys;
    for (const ServerPtr &old : writableOldMasters(tree)) {
        if (old->observation.valid())
            keys << old->key();
    }
    return keys + tree.otherMasters;
}

} // namespace baton
