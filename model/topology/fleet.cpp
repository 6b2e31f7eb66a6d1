// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/fleet.h"

#include <algorithm>
#include <tuple>

namespace baton {

ServerPtr Cluster::find(const InstanceKey &key) const
{
    const auto it =
        std::lower_bound(servers.cbegin(), servers.cend(), key,
                         [](const ServerPtr &server, const InstanceKey &wanted) { return server->key() < wanted; });
    return it != servers.cend() && (*it)->key() == key ? *it : nullptr;
}

QList<ServerPtr> Cluster::replicasOf(const InstanceKey &key) const
{
    QList<ServerPtr> replicas;
    for (const ServerPtr &server : servers) {
        if (server->instance.replication.master == key && server->key() != key)
            replicas << server;
    }
    return replicas;
}

std::optional<FailoverPause> Cluster::failoverPause() const
{
    // A pause is stored under a master's name. That server may have become a replica of another cluster since.
    const auto wasMasterHere = [this](const Server &server) {
        const QString key = server.key().toString();
        return !server.instance.isReplica() || !server.instance.readOnly || server.isCoMaster || key == name
            || formerNames.contains(key);
    };
    for (const ServerPtr &server : servers) {
        if (server->marks.failoverPause && wasMasterHere(*server))
            return server->marks.failoverPause;
    }
    return outerPause;
}

ServerPtr Cluster::master() const
{
    // Smaller is better; a co-master of depth 1 may be the writable one.
    const auto rank = [](const ServerPtr &server) {
        const bool isTop = server->depth == 0 || server->isCoMaster;
        return std::tuple(!isTop, isTop && server->instance.readOnly, server->depth);
    };
    const auto best = std::min_element(servers.cbegin(), servers.cend(),
                                       [&](const ServerPtr &a, const ServerPtr &b) { return rank(a) < rank(b); });
    return best == servers.cend() ? nullptr : *best;
}

ServerPtr FleetSnapshot::find(const InstanceKey &key) const
{
    const auto known = servers.constFind(key);
    return known != servers.cend() ? *known : servers.value(addresses.value(key));
}

ClusterPtr FleetSnapshot::findCluster(const QString &hint) const
{
    if (const ClusterPtr named = clusters.value(hint))
        return named;
    ClusterPtr found;
    for (const ClusterPtr &cluster : clusters) {
        if (cluster->alias != hint)
            continue;
        if (found)
            return nullptr;
        found = cluster;
    }
    if (found)
        return found;
    const Result<InstanceKey> key = InstanceKey::parse(hint);
    return key.ok() ? clusterOf(*key) : nullptr;
}

QList<ServerPtr> FleetSnapshot::replicasOf(const InstanceKey &key) const
{
    const InstanceKey master = keyOf(key);
    QList<ServerPtr> replicas;
    for (const ServerPtr &server : servers) {
        if (server->key() != master && keyOf(server->instance.replication.master) == master)
            replicas << server;
    }
    std::sort(replicas.begin(), replicas.end(), [](const auto &a, const auto &b) { return a->key() < b->key(); });
    return replicas;
}

ClusterPtr FleetSnapshot::clusterOf(const InstanceKey &key) const
{
    const ServerPtr server = find(key);
    return server ? clusters.value(server->clusterName) : nullptr;
}

InstanceKey feederOf(const Cluster &cluster, const Server &server)
{
    const InstanceKey &master = server.instance.replication.master;
    return server.depth == 0 && !server.isCoMaster && server.instance.isReplica() && !cluster.find(master)
        ? master
        : InstanceKey{};
}

} // namespace baton
