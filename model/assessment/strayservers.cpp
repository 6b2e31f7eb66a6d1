// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/strayservers.h"

#include "model/durability/serverrecord.h"
#include "model/publishing/notices.h"
#include "model/topology/lineage.h"

#include <algorithm>

namespace baton {

static bool isLeftOver(const Cluster &tree)
{
    const ServerPtr root = tree.master();
    const bool hasAlias = !tree.alias.isEmpty() && tree.alias != tree.name;
    return root && (isLostInRecovery(root->marks) || (!hasAlias && !tree.successorCluster.isEmpty()));
}

/// The source from which the tree was detached, unless it has become a cluster of its own.
static InstanceKey formerSourceOf(const Cluster &tree)
{
    const ServerPtr root = tree.master();
    const bool isDetached = root && root->instance.readOnly && root->instance.replication.master.isDetached();
    return isDetached && (tree.alias.isEmpty() || tree.alias == tree.name)
        ? root->instance.replication.master.reattached()
        : masterLeftBy(tree);
}

QHash<QString, QList<ServerPtr>> strayServers(const FleetSnapshot &fleet)
{
    QHash<InstanceKey, ClusterPtr> homes; // made only if it is needed, because it has every server
    QHash<QString, QList<ServerPtr>> strays;
    for (const ClusterPtr &tree : fleet.clusters) {
        const bool isStray = isLeftOver(*tree);
        const InstanceKey successor = successorByHand(*tree);
        const InstanceKey source = successor.isValid() ? successor : formerSourceOf(*tree);
        for (const ServerPtr &server : tree->servers) {
            const std::optional<PendingRepair> &pending = server->marks.record->repair;
            if (!isStray && !pending && !source.isValid())
                continue;
            if (homes.isEmpty())
                homes = ServerNotices::homesOf(fleet);
            ClusterPtr home = homes.value(isStray ? server->key() : source, tree);
            if (home == tree && pending)
                home = homes.value(pending->master, tree);
            if (home != tree)
                strays[home->name] << server;
        }
    }
    for (QList<ServerPtr> &servers : strays)
        std::ranges::sort(servers,
                          [](const ServerPtr &one, const ServerPtr &other) { return one->key() < other->key(); });
    return strays;
}

} // namespace baton
