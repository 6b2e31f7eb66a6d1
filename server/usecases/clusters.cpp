// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/clusters.h"

#include "model/topology/fleetquestions.h"

#include <algorithm>

namespace baton {

Result<ServerPtr> knownMaster(const Cluster &cluster)
{
    const ServerPtr master = cluster.master();
    if (!master || (master->depth > 0 && !master->isCoMaster))
        return Error{ErrorCode::NotFound, QStringLiteral("No masters found in cluster %1").arg(cluster.name), 0};
    if (!master->everSeen && master->observation.lastAnswered == kNever)
        return Error{ErrorCode::NotFound,
                     QStringLiteral("No masters found in cluster %1: %2, which its replicas name, has never responded")
                         .arg(cluster.name, master->key().toString()),
                     0};
    return master;
}

QList<ClusterPtr> Clusters::all() const
{
    QList<ClusterPtr> list = m_fleet.fleet()->clusters.values();
    std::sort(list.begin(), list.end(), [](const ClusterPtr &a, const ClusterPtr &b) { return a->name < b->name; });
    return list;
}

Result<ClusterPtr> Clusters::byHint(const QString &hint) const
{
    if (ClusterPtr cluster = m_fleet.fleet()->findCluster(hint))
        return cluster;
    const QString similar = didYouMeanCluster(*m_fleet.fleet(), hint);
    return Error{ErrorCode::NotFound,
                 QStringLiteral("Unable to determine cluster name from %1: it is neither a cluster's name, nor one "
                                "cluster's alias, nor a known instance%2")
                     .arg(hint, similar.isEmpty() ? QStringLiteral(".") : similar)};
}

Result<ClusterPtr> Clusters::toRead(const QString &hint) const
{
    Result<ClusterPtr> exact = byHint(hint);
    const Result<InstanceKey> key = InstanceKey::parse(hint);
    if (exact.ok() || !key.ok())
        return exact;
    const FleetPtr fleet = m_fleet.fleet();
    const QList<InstanceKey> like = serversLike(*fleet, *key);
    const ClusterPtr found = like.size() == 1 ? fleet->clusterOf(like.first()) : nullptr;
    return found ? Result<ClusterPtr>(found) : exact;
}

Result<ClusterPtr> Clusters::byAlias(const QString &alias) const
{
    ClusterPtr found;
    for (const ClusterPtr &cluster : all()) {
        if (cluster->alias != alias)
            continue;
        if (found) {
            return Error{ErrorCode::Conflict,
                         QStringLiteral("Alias %1 names both cluster %2 and cluster %3.")
                             .arg(alias, found->name, cluster->name)};
        }
        found = cluster;
    }
    if (!found)
        return Error{ErrorCode::NotFound, QStringLiteral("No cluster found with alias %1.").arg(alias)};
    return found;
}

Result<ClusterPtr> Clusters::byMember(const InstanceKey &key) const
{
    if (ClusterPtr cluster = m_fleet.fleet()->clusterOf(key))
        return cluster;
    return Error{ErrorCode::NotFound, QStringLiteral("Instance not found: %1. Discover it first.").arg(key.toString())};
}

Result<ServerPtr> Clusters::master(const QString &hint) const
{
    BATON_TRY(cluster, toRead(hint));
    return knownMaster(*cluster);
}

QList<ServerPtr> Clusters::masters() const
{
    QList<ServerPtr> list;
    for (const ClusterPtr &cluster : all()) {
        const Result<ServerPtr> server = knownMaster(*cluster);
        if (server.ok() && !server.value()->instance.readOnly)
            list.append(*server);
    }
    return list;
}

} // namespace baton
