// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/pausing.h"

#include "model/analysis/gate.h"
#include "model/membership/clusterrecord.h"
#include "model/text/printable.h"
#include "server/store/tables/clusterrecordtable.h"
#include "server/store/tables/pausetable.h"
#include "server/usecases/marking.h"

namespace baton {

using namespace Qt::StringLiterals;

static QJsonValue isoTimeOrNull(Wall time)
{
    return time == Wall{} ? QJsonValue() : QJsonValue(toIsoText(time));
}

QJsonObject pauseJson(const Cluster &cluster, const std::optional<FailoverPause> &pause)
{
    const FailoverPause shown = pause.value_or(FailoverPause{});
    const QString state = pause ? pausedBy(shown, cluster.alias).why : u"automatic failover is not paused"_s;
    return {{u"cluster"_s, cluster.name},         {u"alias"_s, cluster.alias},
            {u"paused"_s, pause.has_value()},     {u"owner"_s, shown.owner},
            {u"reason"_s, shown.reason},          {u"begin"_s, isoTimeOrNull(shown.begin)},
            {u"end"_s, isoTimeOrNull(shown.end)}, {u"text"_s, printable(u"%1: %2"_s.arg(cluster.alias, state))}};
}

QJsonArray pausesJson(const FleetSnapshot &fleet)
{
    QMultiMap<QString, QJsonObject> byAlias;
    for (const ClusterPtr &cluster : fleet.clusters) {
        if (const auto pause = cluster->failoverPause(); pause && hasRecordedMaster(*cluster))
            byAlias.insert(cluster->alias, pauseJson(*cluster, pause));
    }
    QJsonArray list;
    for (const QJsonObject &pause : std::as_const(byAlias))
        list << pause;
    return list;
}

QJsonObject brakeJson(const FailoverBrake &brake, const FleetSnapshot &fleet)
{
    const MasterFailures failures = masterFailures(fleet, {});
    QStringList waiting;
    QStringList released;
    for (const ClusterPtr &cluster : fleet.clusters) {
        const ServerPtr master = cluster->master();
        if (!brake.isEngaged() || !master || isLostInRecovery(master->marks))
            continue;
        if (!brake.holds(cluster->name, cluster->formerNames))
            released << cluster->alias;
        else if (failures.contains(master->key()))
            waiting << cluster->alias;
    }
    waiting.sort();
    released.sort();
    QString text =
        brake.isEngaged() ? u"Engaged: %1."_s.arg(brakedBy(brake, {}).why) : u"The failover brake is not engaged."_s;
    if (!waiting.isEmpty())
        text += u"\nHeld, with a failed master: "_s + printable(waiting.join(u','));
    if (!released.isEmpty())
        text += u"\nReleased: "_s + printable(released.join(u','));
    return {{u"engaged"_s, brake.isEngaged()},
            {u"since"_s, isoTimeOrNull(brake.since)},
            {u"failedMasters"_s, brake.failedMasters},
            {u"waiting"_s, QJsonArray::fromStringList(waiting)},
            {u"released"_s, QJsonArray::fromStringList(released)},
            {u"text"_s, text}};
}

/// From the backend, because the snapshot may not show a pause that another process has just stored.
Result<QList<KeyValue>> Marking::rowsThatResume(const Cluster &cluster) const
{
    BATON_TRY(pauses, PauseTable(m_database).pauses(m_clock.wall()));
    QList<KeyValue> rows;
    for (const ServerPtr &server : cluster.servers + cluster.relatives) {
        if (pauses.contains(server->key()) && (cluster.find(server->key()) || memberOf(cluster, server->key())))
            rows << PauseTable::pauseRow(server->key(), std::nullopt);
    }
    return rows;
}

/// The cluster of a forgotten master stays paused, whether that is discovered again or one of its replicas takes over.
Result<QList<KeyValue>> Marking::rowsThatKeepPause(const InstanceKey &forgotten) const
{
    BATON_TRY(pauses, PauseTable(m_database).pauses(m_clock.wall()));
    QList<KeyValue> rows;
    if (!pauses.contains(forgotten))
        return rows;
    BATON_TRY(records, ClusterRecordTable(m_database).readAll());
    for (const ClusterRecordPtr &record : std::as_const(records)) {
        if (record->master != forgotten || record->members.size() < 2)
            continue;
        for (const auto &[key, member] : record->members.asKeyValueRange()) {
            if (key == forgotten || member.source == forgotten)
                rows << PauseTable::pauseRow(key, pauses.value(forgotten));
        }
    }
    return rows;
}

Result<FailoverPause> Marking::pauseFailover(const QString &by, const Cluster &cluster, const QString &owner,
                                             const QString &reason, Duration duration)
{
    constexpr qsizetype kLongestOwner = 128, kLongestReason = 500;
    if (reason.trimmed().isEmpty())
        return Error{ErrorCode::InvalidArgument, u"a pause needs a reason: -reason TEXT, or ?reason=TEXT"_s};
    if (owner.size() > kLongestOwner || reason.size() > kLongestReason)
        return Error{ErrorCode::InvalidArgument,
                     u"the owner may have %1 characters, and the reason %2"_s.arg(kLongestOwner).arg(kLongestReason)};
    const ServerPtr master = cluster.master();
    if (!master)
        return Error{ErrorCode::NotFound, u"cluster %1 has no master"_s.arg(cluster.alias)};
    BATON_TRY(period, span(owner, reason, duration));
    const FailoverPause pause{owner, reason, period.begin, duration == Duration::zero() ? Wall{} : period.end};
    BATON_TRY(rows, rowsThatResume(cluster));
    rows.removeAll(PauseTable::pauseRow(master->key(), std::nullopt));
    rows << PauseTable::pauseRow(master->key(), pause);
    BATON_CHECK(decide(decision::putKeyValues(by, pause.begin, rows),
                       {master->key(), cluster.name,
                        pausedBy(pause, cluster.alias).why + (by == owner ? QString() : u", by: "_s + by),
                        u"pause-failover"_s}));
    return pause;
}

Status Marking::resumeFailover(const QString &by, const Cluster &cluster)
{
    BATON_TRY(rows, rowsThatResume(cluster));
    if (rows.isEmpty())
        return Done{};
    BATON_CHECK(decide(decision::putKeyValues(by, m_clock.wall(), rows),
                       {cluster.master()->key(), cluster.name, u"by: "_s + by, u"resume-failover"_s}));
    return Done{};
}

Result<FailoverBrake> Marking::releaseFailoverBrake(const QString &by, const QString &hints, const FleetSnapshot &fleet)
{
    BATON_TRY(brake, m_book.failoverBrake());
    QList<KeyValue> rows;
    for (const QString &hint : hints.split(u',')) {
        if (hint.trimmed() == u"*")
            rows << PauseTable::releaseAllRow(brake, m_clock.wall());
        else if (const ClusterPtr cluster = hint.trimmed().isEmpty() ? nullptr : fleet.findCluster(hint.trimmed()))
            rows << PauseTable::releaseRow(brake, cluster->name);
        else
            return Error{ErrorCode::NotFound,
                         u"No cluster is called \"%1\", so nothing was released. Give one or more clusters, "
                         "separated by commas, or '*' for all"_s.arg(hint.trimmed())};
    }
    if (!brake.isEngaged())
        return brake;
    BATON_CHECK(decide(decision::putKeyValues(by, m_clock.wall(), rows),
                       {{}, {}, u"clusters: %1, by: %2"_s.arg(hints, by), u"release-failover-brake"_s}));
    return m_book.failoverBrake();
}

} // namespace baton
