// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/explain/analysing.h"
#include "server/recovery/findingviews.h"

namespace baton {

QList<FindingView> Analysing::ofCluster(const QString &nameOrAlias) const
{
    const auto cluster = m_clusters.byHint(nameOrAlias);
    return cluster ? m_fleet.findings(cluster.value()->name) : QList<FindingView>();
}

QList<FindingView> Analysing::ofInstance(const InstanceKey &key) const
{
    const auto cluster = m_clusters.byMember(key);
    QList<FindingView> list;
    if (!cluster)
        return list;
    for (FindingView &view : m_fleet.findings(cluster.value()->name)) {
        if (view.finding.key() == key)
            list.append(std::move(view));
    }
    return list;
}

Result<QList<FindingView>> Analysing::byHint(const QString &hint) const
{
    BATON_TRY(cluster, m_clusters.byHint(hint));
    return m_fleet.findings(cluster->name);
}

FleetFacts fleetFactsOf(const FleetView &view, const NodeFacts &node, const Policy &policy)
{
    FleetFacts all{view.fleet(), node, std::make_shared<const Policy>(policy),
                   [&view](const Cluster &cluster) { return withAdditionalViews(view.findings(cluster.name)); }};
    all.drainProblems = view.drainProblems();
    if (node.isLeader)
        all.failingRepairs = view.failingRepairs();
    for (Readiness &one : view.readiness())
        std::swap(all.readiness[one.clusterName], one);
    for (const DestinationState &one : view.destinations()) {
        for (const auto &[alias, trouble] : one.troubleByName.asKeyValueRange()) {
            if (!trouble.isEmpty())
                all.wrongRoutes[alias] << QStringLiteral("%1: %2.").arg(one.name, trouble);
        }
    }
    return all;
}

Result<Explanation> Analysing::explain(const InstanceKey &key, const NodeFacts &node, const Policy &policy) const
{
    BATON_TRY(cluster, m_clusters.byMember(key));
    return explainServer(cluster, key, fleetFactsOf(m_fleet, node, policy));
}

Result<Explanation> Analysing::explain(const QString &hint, const NodeFacts &node, const Policy &policy) const
{
    BATON_TRY(cluster, m_clusters.byHint(hint));
    return explainCluster(cluster, fleetFactsOf(m_fleet, node, policy));
}

} // namespace baton
