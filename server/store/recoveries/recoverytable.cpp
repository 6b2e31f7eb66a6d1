// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/recoveries/recoverytable.h"

#include "model/planning/switchover/hooksnotundone.h"
#include "server/store/raft/storecommands.h"
#include "server/store/recoveries/acknowledgements.h"
#include "server/store/recoveries/recoverycodec.h"
#include "server/store/tables/instancecolumns.h"

namespace baton {
namespace {

qint64 unixSeconds(Wall time)
{
    return std::chrono::floor<std::chrono::seconds>(time.time_since_epoch()).count();
}

/// A period that has begun.
struct Period {
    qint64 id;
    QString host;
    qint64 port;
};

/// The end of a period must be unique among a server's ended periods (upstream's key), and two may end in one second.
Status endPeriod(Database &database, const QString &table, const QString &idColumn, const Period &period, qint64 now)
{
    qint64 newest = 0;
    BATON_CHECK(database.read(QStringLiteral("select coalesce(max(end_active_period_unixtime), 0) from %1 where "
                                             "hostname = ? and port = ? and in_active_period = 0")
                                  .arg(table),
                              {period.host, period.port}, [&](const Row &row) { newest = row.number(0); }));
    BATON_CHECK(
        database.write(QStringLiteral("update %1 set in_active_period = 0, end_active_period_unixtime = ? where %2 = ?")
                           .arg(table, idColumn),
                       {std::max(now, newest + 1), period.id}));
    return Done{};
}

Status endPeriods(Database &database, const QString &table, const QString &idColumn, const QString &where,
                  const Binds &binds, Wall now)
{
    QList<Period> periods;
    BATON_CHECK(database.read(QStringLiteral("select %1, hostname, port from %2 where in_active_period = 1 and %3")
                                  .arg(idColumn, table, where),
                              binds, [&](const Row &row) {
                                  periods.append({row.number(0), row.text(1), row.number(2)});
                              }));
    for (const Period &period : periods)
        BATON_CHECK(endPeriod(database, table, idColumn, period, unixSeconds(now)));
    return Done{};
}

Status endRecoveries(Database &database, const QString &where, const Binds &binds, Wall now)
{
    return endPeriods(database, QStringLiteral("topology_recovery"), QStringLiteral("recovery_id"), where, binds, now);
}

Status endDetections(Database &database, const QString &where, const Binds &binds, Wall now)
{
    return endPeriods(database, QStringLiteral("topology_failure_detection"), QStringLiteral("detection_id"), where,
                      binds, now);
}

struct Condition {
    QString where;
    Binds binds;
    bool clearsDetections = false;
};

/// What a scope selects; an empty text for a scope that names nothing.
Condition conditionOf(const AckScope &scope)
{
    if (scope.id != 0)
        return {QStringLiteral("recovery_id = ?"), {scope.id}, false};
    if (!scope.uid.isEmpty())
        return {QStringLiteral("uid = ?"), {scope.uid}, false};
    if (scope.key.isValid())
        return {QStringLiteral("hostname = ? and port = ?"), {scope.key.host, scope.key.port}, true};
    if (!scope.clusterName.isEmpty())
        return {QStringLiteral("cluster_name = ?"), {scope.clusterName}, true};
    if (!scope.clusterAlias.isEmpty())
        return {QStringLiteral("cluster_alias = ?"), {scope.clusterAlias}, true};
    return {scope.all ? QStringLiteral("1 = 1") : QString(), {}, false};
}

} // namespace

Result<DetectionOutcome> RecoveryTable::registerDetection(const Detection &d, Duration block)
{
    DetectionOutcome outcome;
    const Status done = m_database.transaction([&]() -> Status {
        outcome = {};
        const Binds server = {d.key.host, d.key.port};
        BATON_CHECK(m_database.read(
            QStringLiteral("select detection_id from topology_failure_detection where hostname = ? and "
                           "port = ? and analysis = ? and is_actionable = ? and in_active_period = 1 and "
                           "start_active_period > ? order by detection_id desc limit 1"),
            Binds(server) << toString(d.code) << int(d.actionable) << sqlTimeNotNull(d.at - block),
            [&](const Row &row) { outcome.id = row.number(0); }));
        if (outcome.id != 0)
            return Done{};
        // Upstream's key allows one active row per server. One of another code steps aside by its own end "time", so that
        // a failure that goes back and forth between two codes is not reported anew each time.
        BATON_CHECK(
            m_database.write(QStringLiteral("update topology_failure_detection set end_active_period_unixtime = "
                                            "detection_id where hostname = ? and port = ? and in_active_period = 1 and "
                                            "end_active_period_unixtime = 0"),
                             server));
        BATON_TRY(id, m_database.nextId(QStringLiteral("topology_failure_detection"), QStringLiteral("detection_id")));
        BATON_TRY(written,
                  m_database.write(
                      QStringLiteral(
                          "insert into topology_failure_detection (detection_id, hostname, port, in_active_period, "
                          "start_active_period, end_active_period_unixtime, processing_node_hostname, "
                          "processcing_node_token, analysis, cluster_name, cluster_alias, "
                          "count_affected_slaves, slave_hosts, is_actionable) values (?, ?, ?, 1, ?, 0, ?, "
                          "?, ?, ?, ?, ?, ?, ?)"),
                      Binds{id} << server << sqlTimeNotNull(d.at) << sqlText(d.nodeHost) << sqlText(d.nodeToken)
                                << toString(d.code) << sqlText(d.clusterName) << sqlText(d.clusterAlias)
                                << int(d.replicas.size()) << sqlText(keysToList(d.replicas)) << int(d.actionable)));
        outcome = {written.lastId, true};
        return Done{};
    });
    return done.ok() ? Result<DetectionOutcome>(outcome) : done.error();
}

Result<QList<Detection>> RecoveryTable::detections(int page, const std::optional<InstanceKey> &key)
{
    QString sql =
        QStringLiteral("select detection_id, hostname, port, analysis, cluster_name, cluster_alias, slave_hosts, "
                       "is_actionable, processing_node_hostname, processcing_node_token, start_active_period, "
                       "in_active_period from topology_failure_detection");
    Binds binds;
    if (key) {
        sql += QStringLiteral(" where hostname = ? and port = ?");
        binds << key->host << key->port;
    }
    sql += QStringLiteral(" order by detection_id desc limit ? offset ?");
    binds << RecoveryFilter::kPageSize << page * RecoveryFilter::kPageSize;
    QList<Detection> list;
    BATON_CHECK(m_database.read(sql, binds, [&](const Row &row) {
        list.append({row.number(0),
                     {row.text(1), int(row.number(2))},
                     analysisCodeFrom(row.text(3)),
                     row.text(4),
                     row.text(5),
                     keysFromText(row.text(6)),
                     row.flag(7),
                     row.text(8),
                     row.text(9),
                     row.time(10),
                     row.flag(11)});
    }));
    return list;
}

Result<qint64> RecoveryTable::insert(const Recovery &r)
{
    // As for detections: an older recovery of this server that still blocks others of its class steps aside.
    BATON_CHECK(
        m_database.write(QStringLiteral("update topology_recovery set end_active_period_unixtime = recovery_id where "
                                        "hostname = ? and port = ? and in_active_period = 1 and "
                                        "end_active_period_unixtime = 0"),
                         {r.oldMaster.host, r.oldMaster.port}));
    BATON_TRY(id, m_database.nextId(QStringLiteral("topology_recovery"), QStringLiteral("recovery_id")));
    BATON_TRY(written,
              m_database.write(
                  QStringLiteral("insert into topology_recovery (recovery_id, hostname, port, in_active_period, "
                                 "start_active_period, end_active_period_unixtime, "
                                 "processing_node_hostname, processcing_node_token, analysis, cluster_name, "
                                 "cluster_alias, count_affected_slaves, slave_hosts, last_detection_id, uid, "
                                 "is_successful, acknowledged, acknowledged_by, acknowledge_comment, "
                                 "participating_instances, lost_slaves, all_errors) values (?, ?, ?, 1, ?, 0, ?, ?, "
                                 "?, ?, ?, ?, ?, ?, ?, 0, 0, '', '', '', '', '')"),
                  {id, r.oldMaster.host, r.oldMaster.port, sqlTimeNotNull(r.start), sqlText(r.nodeHost),
                   sqlText(r.nodeToken), toString(r.code), sqlText(r.clusterName), sqlText(r.clusterAlias),
                   std::max(r.countReplicas, int(r.replicas.size())), sqlText(keysToList(r.replicas)), r.detectionId,
                   r.uid}));
    return written.lastId;
}

Status RecoveryTable::resolve(const Recovery &r)
{
    if (r.end == Wall{})
        return Error{ErrorCode::InvalidArgument, QStringLiteral("recovery %1 is resolved without an end").arg(r.uid)};
    const bool promoted = r.successor.isValid();
    return m_database.transaction([&]() -> Status {
        BATON_TRY(
            written,
            m_database.write(
                QStringLiteral("update topology_recovery set is_successful = ?, successor_hostname = ?, "
                               "successor_port = ?, successor_alias = ?, lost_slaves = ?, participating_instances = ?, "
                               "all_errors = ?, end_recovery = ? where uid = ?"),
                {int(r.successful), promoted ? r.successor.host : QStringLiteral(""), promoted ? r.successor.port : 0,
                 sqlText(r.successorAlias), sqlText(keysToList(r.lostReplicas)), sqlText(keysToList(r.participating)),
                 sqlText(r.errors.join(u'\n')), sqlTimeNotNull(r.end), r.uid}));
        if (written.rows == 0)
            return Error{ErrorCode::NotFound, QStringLiteral("recovery %1 is not registered").arg(r.uid)};
        // After a success, the next failure of the server is a new one. After a failed attempt it is still the same failure.
        if (!r.successful)
            return Done{};
        return endDetections(m_database, QStringLiteral("hostname = ? and port = ?"),
                             {r.oldMaster.host, r.oldMaster.port}, r.end);
    });
}

Result<QList<Recovery>> RecoveryTable::list(const RecoveryFilter &filter)
{
    QStringList conditions;
    Binds binds;
    const auto require = [&](bool wanted, const QString &condition, const QVariant &value) {
        if (wanted) {
            conditions.append(condition);
            binds.append(value);
        }
    };
    require(filter.id != 0, QStringLiteral("recovery_id = ?"), filter.id);
    require(!filter.uid.isEmpty(), QStringLiteral("uid = ?"), filter.uid);
    require(!filter.clusterName.isEmpty(), QStringLiteral("cluster_name = ?"), filter.clusterName);
    require(!filter.clusterAlias.isEmpty(), QStringLiteral("cluster_alias = ?"), filter.clusterAlias);
    require(filter.unacknowledgedOnly, QStringLiteral("acknowledged = ?"), 0);
    QString sql = QStringLiteral("select %1 from topology_recovery").arg(recoveryColumns());
    if (!conditions.isEmpty())
        sql += QStringLiteral(" where ") + conditions.join(QStringLiteral(" and "));
    sql += QStringLiteral(" order by recovery_id desc limit ? offset ?");
    binds << RecoveryFilter::kPageSize << std::max(0, filter.page) * RecoveryFilter::kPageSize;
    QList<Recovery> recoveries;
    BATON_CHECK(m_database.read(sql, binds, [&](const Row &row) { recoveries.append(recoveryFrom(row)); }));
    return recoveries;
}

Result<int> RecoveryTable::acknowledge(const AckScope &scope, const QString &by, const QString &comment, Wall now)
{
    const Condition condition = conditionOf(scope);
    if (condition.where.isEmpty())
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("say which recoveries to acknowledge: all, an id, a server or a cluster")};
    int count = 0;
    const Status done = m_database.transaction([&]() -> Status {
        BATON_CHECK(
            endRecoveries(m_database, QStringLiteral("acknowledged = 0 and ") + condition.where, condition.binds, now));
        const QVariant at = sqlTimeNotNull(now);
        BATON_TRY(
            written,
            m_database.write(QStringLiteral("update topology_recovery set end_recovery = coalesce(end_recovery, ?), "
                                            "acknowledged = 1, acknowledged_at = ?, acknowledged_by = ?, "
                                            "acknowledge_comment = ? where acknowledged = 0 and ")
                                 + condition.where,
                             Binds{at, at, sqlText(by), sqlText(comment)} + condition.binds));
        count = written.rows;
        return condition.clearsDetections ? endDetections(m_database, condition.where, condition.binds, now)
                                          : Status(Done{});
    });
    return done.ok() ? Result<int>(count) : done.error();
}

Status supersedeRecoveries(Database &database, const Recovery &next)
{
    AckScope scope;
    scope.key = next.oldMaster;
    const Condition ofServer = conditionOf(scope);
    const QString unacknowledged = QStringLiteral("acknowledged = 0 and ") + ofServer.where;
    const QVariant at = sqlTimeNotNull(next.start);
    BATON_CHECK(endRecoveries(database, unacknowledged, ofServer.binds, next.start));
    BATON_CHECK(database.write(
        QStringLiteral(
            "update topology_recovery set end_recovery = coalesce(end_recovery, ?), acknowledged = 1, "
            "acknowledged_at = ?, acknowledged_by = 'orchestrator', acknowledge_comment = ? where (is_successful "
            "= 0 or not exists (select 1 from baton_plan where recovery_uid = uid)) and ")
            + unacknowledged,
        Binds{at, at, QStringLiteral("superseded by recovery %1").arg(next.uid)} + ofServer.binds));
    return endDetections(database, ofServer.where, ofServer.binds, next.start);
}

Result<int> acknowledgeHooksNotUndone(Database &database, const AckScope &scope, const QString &by, Wall now)
{
    const Condition condition = conditionOf(scope);
    BATON_TRY(written,
              database.write(QStringLiteral("update topology_recovery set acknowledged_at = ?, acknowledged_by = ? "
                                            "where acknowledged_by = ? and ")
                                 + condition.where,
                             Binds{sqlTimeNotNull(now), sqlText(by), kNobodyYet.toString()} + condition.binds));
    return int(written.rows);
}

Status RecoveryTable::expireBlocks(Duration recoveryBlock, Duration detectionBlock, Wall now)
{
    if (m_database.log())
        return commitChore(m_database, storeCommand(StoreOperation::ExpireBlocks, recoveryBlock, detectionBlock, now));
    // A recovery without an end counts as abandoned after an hour at the earliest, and never while its plan is open.
    const Duration patience = std::max<Duration>(recoveryBlock, std::chrono::hours(1));
    return m_database.transaction([&]() -> Status {
        BATON_CHECK(
            endRecoveries(m_database,
                          QStringLiteral("((end_recovery is not null and start_active_period <= ?) or (end_recovery is "
                                         "null and start_active_period <= ? and not exists (select 1 from baton_plan "
                                         "where recovery_uid = uid and state = 'open')))"),
                          {sqlTimeNotNull(now - recoveryBlock), sqlTimeNotNull(now - patience)}, now));
        BATON_CHECK(endDetections(m_database, QStringLiteral("start_active_period <= ?"),
                                  {sqlTimeNotNull(now - detectionBlock)}, now));
        BATON_CHECK(
            m_database.write(QStringLiteral("delete from blocked_topology_recovery where last_blocked_timestamp < ?"),
                             {sqlTimeNotNull(now - std::chrono::seconds(2))}));
        return Done{};
    });
}

} // namespace baton
