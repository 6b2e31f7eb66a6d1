// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/explain/strayservers.h"

#include "model/durability/serverrecord.h"
#include "model/publishing/notices.h"

#include <algorithm>

namespace baton {

static bool isLeftOver(const Cluster &tree)
{
    const ServerPtr root = tree.master();
    const bool hasAlias = !tree.alias.isEmpty() && tree.alias != tree.name;
    return root && (isLostInRecovery(root->marks) || (!hasAlias && !tree.successorCluster.isEmpty()));
}

QHash<QString, QList<ServerPtr>> strayServers(const FleetSnapshot &fleet)
{
    const QHash<InstanceKey, ClusterPtr> homes = ServerNotices::homesOf(fleet);
    QHash<QString, QList<ServerPtr>> strays;
    for (const ClusterPtr &tree : fleet.clusters) {
        const bool isStray = isLeftOver(*tree);
        for (const ServerPtr &server : tree->servers) {
            const std::optional<PendingRepair> &pending = server->marks.record->repair;
            ClusterPtr home = isStray ? homes.value(server->key(), tree) : tree;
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
