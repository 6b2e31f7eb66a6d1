// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/explain/analysing.h"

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

} // namespace baton
