// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/usecases/explain/explanationtext.h"

namespace baton {

/// The newest analysis. Main thread; never waits.
class Analysing
{
public:
    Analysing(const FleetView &fleet, const Clusters &clusters) : m_fleet(fleet), m_clusters(clusters) {}

    QList<FindingView> all() const { return m_fleet.findings({}); }
    /// By name or alias; upstream answers an unknown name with an empty list.
    QList<FindingView> ofCluster(const QString &nameOrAlias) const;
    QList<FindingView> ofInstance(const InstanceKey &key) const;
    Result<QList<FindingView>> byHint(const QString &hint) const;
    /// Why a cluster, or a server, is or is not being recovered. `node` is the one that would recover it.
    Result<Explanation> explain(const QString &hint, const NodeFacts &node, const Policy &policy) const;
    Result<Explanation> explain(const InstanceKey &key, const NodeFacts &node, const Policy &policy) const;

private:
    const FleetView &m_fleet;
    const Clusters &m_clusters;
};

/// What the view shows now. `node` is the one that would recover. Any thread.
FleetFacts fleetFactsOf(const FleetView &view, const NodeFacts &node, const Policy &policy);

} // namespace baton
