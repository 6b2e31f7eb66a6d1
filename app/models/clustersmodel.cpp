// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/clustersmodel.h"

#include "app/models/factroles.h"

#include <QCollator>

namespace baton {

using C = ClusterSummary;

/// Null when the service does not say whether the cluster is ready.
static QVariant readinessOf(const C &cluster)
{
    if (!cluster.readiness)
        return QVariant::fromValue(nullptr);
    const KnownReadiness &told = *cluster.readiness;
    return QVariantMap{{QStringLiteral("ready"), told.ready},
                       {QStringLiteral("text"), told.text},
                       {QStringLiteral("successorKey"), told.successorKey},
                       {QStringLiteral("expectedMs"), told.expectedMs},
                       {QStringLiteral("worstMs"), told.worstMs},
                       {QStringLiteral("blockers"), told.blockers},
                       {QStringLiteral("checks"), told.checks}};
}

static QVariant statementOf(const C &cluster)
{
    const bool isStated = cluster.readiness && !cluster.readiness->statement.isEmpty();
    return isStated ? QVariant(cluster.readiness->statement) : QVariant::fromValue(nullptr);
}

static constexpr Role<ClusterSummary> kClusterRoles[] = {
    {"name", [](const C &c) -> QVariant { return c.name; }},
    {"alias", [](const C &c) -> QVariant { return c.alias; }},
    {"domain", [](const C &c) -> QVariant { return c.domain; }},
    {"serverCount", [](const C &c) -> QVariant { return c.serverCount; }},
    {"masterKey", [](const C &c) -> QVariant { return c.masterKey; }},
    {"masterTitle", [](const C &c) -> QVariant { return c.masterTitle; }},
    {"severity", [](const C &c) -> QVariant { return int(c.severity); }},
    {"code", [](const C &c) -> QVariant { return c.code; }},
    {"findingKey", [](const C &c) -> QVariant { return c.codeFrom; }},
    {"sentence", [](const C &c) -> QVariant { return c.sentence; }},
    {"gate", [](const C &c) -> QVariant { return int(c.gate); }},
    {"gateWhy", [](const C &c) -> QVariant { return c.gateWhy; }},
    {"gateWhyPhrase", [](const C &c) -> QVariant { return c.gateWhyPhrase; }},
    {"readiness", readinessOf},
    {"statement", statementOf},
    {"worstLagSeconds", [](const C &c) { return orNull(c.worstLagSeconds); }},
    {"problemCount", [](const C &c) -> QVariant { return c.problemCount; }},
    {"downtimedCount", [](const C &c) -> QVariant { return c.downtimedCount; }},
    {"unreachableCount", [](const C &c) -> QVariant { return c.unreachableCount; }},
    {"notReplicatingCount", [](const C &c) -> QVariant { return c.notReplicatingCount; }},
    {"laggingCount", [](const C &c) -> QVariant { return c.laggingCount; }},
    {"recovering", [](const C &c) -> QVariant { return c.recovering; }},
    {"problem", [](const C &c) { return c.problem.isEmpty() ? QVariant::fromValue(nullptr) : QVariant(c.problem); }},
    {"cause", [](const C &c) { return c.cause.isEmpty() ? QVariant::fromValue(nullptr) : QVariant(c.cause); }},
    {"figures", [](const C &c) { return c.figures.isEmpty() ? QVariant::fromValue(nullptr) : QVariant(c.figures); }},
    {"switching", [](const C &c) -> QVariant { return c.switching; }},
    {"assessed", [](const C &c) -> QVariant { return c.isAssessed; }},
};

/// Summing up a large cluster costs milliseconds, and a person does not need more than ten updates a second.
constexpr int kClustersPauseMs = 100;

ClustersModel::ClustersModel() : StoreModel(namesOf(kClusterRoles), kClustersPauseMs) {}

QVariant ClustersModel::data(const QModelIndex &index, int role) const
{
    const int at = role - Qt::UserRole;
    if (!checkIndex(index, CheckIndexOption::IndexIsValid) || at < 0 || at >= int(std::size(kClusterRoles)))
        return {};
    return kClusterRoles[at].read(m_rows[index.row()]);
}

void ClustersModel::refresh(const Changes &changes)
{
    const FleetState &now = fleet();
    const auto before = m_all.size();
    QSet<QString> names = changes.clusters;
    if (changes.everything || changes.recoveries) {
        for (auto it = now.members.cbegin(); it != now.members.cend(); ++it)
            names << it.key();
        for (auto it = m_all.cbegin(); it != m_all.cend(); ++it)
            names << it.key();
    }
    for (const QString &name : names) {
        if (now.members.contains(name))
            m_all.insert(name, store()->digest(name).summary);
        else
            m_all.remove(name);
    }
    if (m_all.size() != before)
        Q_EMIT totalChanged();
    if (!names.isEmpty())
        showFiltered();
}

bool ClustersModel::matches(const ClusterSummary &cluster) const
{
    if (m_only)
        return cluster.name == *m_only || (cluster.alias == *m_only && !m_all.contains(*m_only));
    const QStringList words = m_filter.split(u' ', Qt::SkipEmptyParts);
    return std::all_of(words.begin(), words.end(), [&](const QString &word) {
        if (cluster.name.contains(word, Qt::CaseInsensitive) || cluster.alias.contains(word, Qt::CaseInsensitive)
            || cluster.domain.contains(word, Qt::CaseInsensitive))
            return true;
        const QSet<InstanceKey> members = fleet().members.value(cluster.name);
        return std::any_of(members.begin(), members.end(), [&](const InstanceKey &key) {
            return key.host.contains(word, Qt::CaseInsensitive)
                || titleOf(fleet(), key).contains(word, Qt::CaseInsensitive);
        });
    });
}

void ClustersModel::showFiltered()
{
    QList<ClusterSummary> fresh;
    for (const ClusterSummary &cluster : std::as_const(m_all)) {
        if (matches(cluster))
            fresh << cluster;
    }
    QCollator collator{QLocale(QLocale::English)}; // the C locale has no numeric collation
    collator.setNumericMode(true);
    std::sort(fresh.begin(), fresh.end(), [&](const ClusterSummary &a, const ClusterSummary &b) {
        if (a.severity != b.severity)
            return a.severity > b.severity;
        if (urgencyOf(a.problem) != urgencyOf(b.problem))
            return urgencyOf(a.problem) > urgencyOf(b.problem);
        // Clusters with a failing master come before those whose servers merely have problems.
        if ((a.gate == ui::Gate::None) != (b.gate == ui::Gate::None))
            return a.gate != ui::Gate::None;
        if ((a.problemCount > 0) != (b.problemCount > 0))
            return a.problemCount > 0;
        const int byAlias = collator.compare(a.alias, b.alias);
        return byAlias != 0 ? byAlias < 0 : a.name < b.name;
    });
    sync(m_rows, fresh, [](const ClusterSummary &cluster) { return cluster.name; });
}

void ClustersModel::setFilter(const QString &filter)
{
    if (m_filter == filter)
        return;
    m_filter = filter;
    Q_EMIT filterChanged();
    showFiltered();
}

void ClustersModel::setOnly(const QString &cluster)
{
    if (std::exchange(m_only, cluster) == cluster)
        return;
    Q_EMIT onlyChanged();
    showFiltered();
}

int ClustersModel::indexOf(const QString &name) const
{
    for (int i = 0; i < m_rows.size(); ++i) {
        if (m_rows[i].name == name)
            return i;
    }
    return -1;
}

} // namespace baton
