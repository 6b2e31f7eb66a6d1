// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/recoveriesmodel.h"

#include "app/models/factroles.h"

namespace baton {

/// Empty while the recovery runs, and for a record in whole seconds that began and ended in the same second.
static MaybeMs tookMs(const KnownRecovery &recovery)
{
    const bool known = recovery.started && recovery.ended && *recovery.ended > *recovery.started;
    return known ? MaybeMs(*recovery.ended - *recovery.started) : MaybeMs();
}

static int stepCount(const KnownRecovery &recovery)
{
    return std::max(recovery.plannedSteps, int(recovery.steps.size()));
}

using R = RecoveryRow;
static constexpr Role<RecoveryRow> kRecoveryRoles[] = {
    {"uid", [](const R &r) -> QVariant { return r.recovery.uid; }},
    {"cluster", [](const R &r) -> QVariant { return r.recovery.cluster; }},
    {"clusterAlias",
     [](const R &r) -> QVariant {
         return r.recovery.clusterAlias.isEmpty() ? r.recovery.cluster : r.recovery.clusterAlias;
     }},
    {"code", [](const R &r) -> QVariant { return r.recovery.code; }},
    {"failedKey", [](const R &r) -> QVariant { return r.recovery.failedKey; }},
    {"successorKey", [](const R &r) -> QVariant { return r.recovery.successorKey; }},
    {"state", [](const R &r) -> QVariant { return int(r.recovery.state); }},
    {"startedMs", [](const R &r) { return orNull(r.recovery.started); }},
    {"endedMs", [](const R &r) { return orNull(r.recovery.ended); }},
    {"tookMs", [](const R &r) { return orNull(tookMs(r.recovery)); }},
    {"stepCount", [](const R &r) -> QVariant { return stepCount(r.recovery); }},
    {"lostReplicas", [](const R &r) -> QVariant { return r.recovery.lostReplicas; }},
    {"errors", [](const R &r) -> QVariant { return r.recovery.errors; }},
    {"acknowledged", [](const R &r) -> QVariant { return r.recovery.acknowledged; }},
    {"acknowledgedBy", [](const R &r) -> QVariant { return r.recovery.acknowledgedBy; }},
    {"planned", [](const R &r) -> QVariant { return r.recovery.planned; }},
    {"summary", [](const R &r) -> QVariant { return r.recovery.summary; }},
};

static auto visible(const RecoveryRow &row)
{
    const KnownRecovery &r = row.recovery;
    return std::tuple(r.uid, r.code, r.cluster, r.clusterAlias, r.failedKey, r.successorKey, r.state, r.started,
                      r.ended, r.lostReplicas, r.errors, r.acknowledged, r.acknowledgedBy, r.planned, r.summary,
                      stepCount(r));
}

bool operator==(const RecoveryRow &a, const RecoveryRow &b)
{
    return visible(a) == visible(b);
}

bool concerns(const KnownRecovery &recovery, const FleetState &state, const QString &cluster)
{
    if (recovery.cluster == cluster)
        return true;
    const QString alias = state.aliasOf(cluster);
    if (!recovery.clusterAlias.isEmpty() && recovery.clusterAlias == alias)
        return true;
    const KnownServerPtr successor = state.find(recovery.successorKey);
    return successor && state.clusterOf(*successor) == cluster;
}

RecoveriesModel::RecoveriesModel() : StoreModel(namesOf(kRecoveryRoles), 0) {}

QVariant RecoveriesModel::data(const QModelIndex &index, int role) const
{
    const int at = role - Qt::UserRole;
    if (!checkIndex(index, CheckIndexOption::IndexIsValid) || at < 0 || at >= int(std::size(kRecoveryRoles)))
        return {};
    return kRecoveryRoles[at].read(m_rows[index.row()]);
}

void RecoveriesModel::setCluster(const QString &cluster)
{
    if (m_cluster == cluster)
        return;
    m_cluster = cluster;
    Q_EMIT clusterChanged();
    reread();
}

void RecoveriesModel::refresh(const Changes &changes)
{
    if (changes.everything || changes.recoveries)
        reread();
}

void RecoveriesModel::reread()
{
    QList<RecoveryRow> rows;
    for (const KnownRecovery &recovery : fleet().recoveries) {
        if (m_cluster.isEmpty() || concerns(recovery, fleet(), m_cluster))
            rows << RecoveryRow{recovery};
    }
    sync(m_rows, rows, [](const RecoveryRow &row) { return row.recovery.uid; });
}

} // namespace baton
