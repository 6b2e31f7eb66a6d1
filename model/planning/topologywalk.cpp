// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/topologywalk.h"

#include <algorithm>

namespace baton {

ServerPtr masterOf(const FleetSnapshot &fleet, const InstanceKey &key)
{
    const ServerPtr server = fleet.find(key);
    return server ? fleet.find(server->instance.replication.master) : nullptr;
}

QList<InstanceKey> mastersAbove(const FleetSnapshot &fleet, const InstanceKey &key)
{
    QList<InstanceKey> masters;
    ServerPtr server = fleet.find(key);
    while (server) {
        const InstanceKey master = fleet.keyOf(server->instance.replication.master);
        if (!master.isValid() || masters.contains(master))
            break;
        masters << master;
        server = fleet.find(master);
    }
    return masters;
}

InstanceKey commonMaster(const FleetSnapshot &fleet, const InstanceKey &replica, const InstanceKey &other)
{
    const QList<InstanceKey> above = mastersAbove(fleet, other);
    for (const InstanceKey &key : mastersAbove(fleet, replica)) {
        if (key == other || above.contains(key))
            return key;
    }
    return {};
}

Cluster clusterAround(const FleetSnapshot &fleet, const InstanceKey &key)
{
    const ClusterPtr known = fleet.clusterOf(key);
    if (!known)
        return {};
    Cluster cluster = *known;
    for (QList<ServerPtr> *servers : {&cluster.servers, &cluster.relatives}) {
        for (ServerPtr &server : *servers)
            server = fleet.servers.value(server->key(), server);
    }
    cluster.relatives.removeIf([&cluster](const ServerPtr &one) { return one->clusterName == cluster.name; });
    for (const ServerPtr &server : fleet.servers) {
        if (server->clusterName == cluster.name && !known->find(server->key()))
            cluster.servers << server;
    }
    std::sort(cluster.servers.begin(), cluster.servers.end(),
              [](const ServerPtr &a, const ServerPtr &b) { return a->key() < b->key(); });
    return cluster;
}

void placeAttachedLately(FleetSnapshot &fleet, const QSet<InstanceKey> &keys)
{
    for (const InstanceKey &key : keys) {
        const ServerPtr server = fleet.find(key);
        const QList<InstanceKey> above = mastersAbove(fleet, key);
        const ServerPtr top = above.isEmpty() ? nullptr : fleet.find(above.last());
        if (!server || !top || top->clusterName == server->clusterName)
            continue;
        Server placed = *server;
        placed.clusterName = top->clusterName;
        placed.depth = top->depth + int(above.size());
        fleet.servers.insert(server->key(), std::make_shared<const Server>(std::move(placed)));
    }
}

void placeBelow(FleetSnapshot &fleet, const InstanceKey &key, const InstanceKey &master)
{
    const ServerPtr server = fleet.find(key);
    if (!server)
        return;
    Server moved = *server;
    moved.instance.replication.master = master;
    fleet.servers.insert(server->key(), std::make_shared<const Server>(std::move(moved)));
}

} // namespace baton
