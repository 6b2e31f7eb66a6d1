// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/recoveries/recoveryquestions.h"

#include "model/planning/switchover/hooksnotundone.h"
#include "server/store/recoveries/recoverycodec.h"
#include "server/store/tables/instancecolumns.h"

#include <algorithm>

namespace baton {

static DetectionRecord detectionFrom(const Row &row)
{
    DetectionRecord record;
    record.id = row.number(0);
    record.key = {row.text(1), int(row.number(2))};
    record.active = row.flag(3);
    record.start = row.time(4);
    record.nodeHost = row.text(5);
    record.nodeToken = row.text(6);
    record.code = analysisCodeFrom(row.text(7));
    record.clusterName = row.text(8);
    record.clusterAlias = row.text(9);
    record.countReplicas = int(row.number(10));
    record.replicas = keysFromText(row.text(11));
    record.relatedRecoveryId = row.number(12);
    return record;
}

Result<QList<DetectionRecord>> RecoveryQuestions::detections(const DetectionFilter &filter)
{
    QString sql = QStringLiteral(
        "select detection_id, hostname, port, in_active_period, start_active_period, processing_node_hostname, "
        "processcing_node_token, analysis, cluster_name, cluster_alias, count_affected_slaves, slave_hosts, "
        "(select max(recovery_id) from topology_recovery where last_detection_id = detection_id) from "
        "topology_failure_detection");
    Binds binds;
    if (filter.id > 0) {
        sql += QStringLiteral(" where detection_id = ?");
        binds << filter.id;
    } else if (!filter.clusterAlias.isEmpty()) {
        sql += QStringLiteral(" where cluster_alias = ?");
        binds << filter.clusterAlias;
    }
    sql += QStringLiteral(" order by detection_id desc limit ? offset ?");
    binds << RecoveryFilter::kPageSize << std::max(0, filter.page) * RecoveryFilter::kPageSize;
    QList<DetectionRecord> list;
    BATON_CHECK(m_database.read(sql, binds, [&list](const Row &row) { list.append(detectionFrom(row)); }));
    return list;
}

Result<QList<Recovery>> RecoveryQuestions::recoveries(const QString &where, const Binds &binds, int most)
{
    QList<Recovery> list;
    BATON_CHECK(
        m_database.read(QStringLiteral("select %1 from topology_recovery where %2 order by recovery_id desc limit %3")
                            .arg(recoveryColumns(), where)
                            .arg(most),
                        binds, [&list](const Row &row) { list.append(recoveryFrom(row)); }));
    return list;
}

Result<QList<Recovery>> RecoveryQuestions::unfinished(const QString &clusterName)
{
    return recoveries(QStringLiteral("cluster_name = ? and end_recovery is null"), {clusterName});
}

Result<QList<Recovery>> RecoveryQuestions::endedSince(const QString &clusterName, Wall since)
{
    return recoveries(QStringLiteral("cluster_name = ? and end_recovery >= ?"), {clusterName, sqlTimeNotNull(since)});
}

Result<QList<Recovery>> RecoveryQuestions::ofMastersSince(Wall since)
{
    constexpr int kMost = 10'000;
    BATON_TRY(found, recoveries(QStringLiteral("start_active_period >= ?"), {sqlTimeNotNull(since)}, kMost));
    found.removeIf([](const Recovery &one) { return recoveryClassOf(one.code) != RecoveryClass::Master; });
    return found;
}

Result<QList<Recovery>> RecoveryQuestions::unacknowledged()
{
    constexpr int kMost = 10'000;
    return recoveries(QStringLiteral("(acknowledged_by = ? or (acknowledged = 0 and is_successful = 1)) and exists "
                                     "(select 1 from baton_plan where recovery_uid = uid)"),
                      {kNobodyYet.toString()}, kMost);
}

Result<QSet<QString>> RecoveryQuestions::uidsOfOrchestrator()
{
    QSet<QString> uids;
    BATON_CHECK(m_database.read(QStringLiteral("select uid from topology_recovery where not exists (select 1 from "
                                               "baton_plan where recovery_uid = uid)"),
                                {}, [&uids](const Row &row) { uids << row.text(0); }));
    return uids;
}

Result<QList<Recovery>> RecoveryQuestions::promotedSince(const InstanceKey &successor, Wall since)
{
    return recoveries(QStringLiteral("successor_hostname = ? and successor_port = ? and end_recovery >= ?"),
                      {successor.host, successor.port, sqlTimeNotNull(since)});
}

Result<QList<Recovery>> RecoveryQuestions::ofServer(const InstanceKey &key)
{
    return recoveries(QStringLiteral("(hostname = ? and port = ?) or (successor_hostname = ? and successor_port = ?)"),
                      {key.host, key.port, key.host, key.port});
}

Result<QList<Recovery>> RecoveryQuestions::concerning(const InstanceKey &key, int most)
{
    BATON_TRY(
        found,
        recoveries(QStringLiteral("(hostname = ? and port = ?) or (successor_hostname = ? and successor_port = ?) "
                                  "or lost_slaves like ?"),
                   {key.host, key.port, key.host, key.port, u'%' + key.toString() + u'%'}, most));
    QList<Recovery> list = found;
    list.removeIf([&key](const Recovery &one) { // LIKE also finds names that end like this one
        return one.oldMaster != key && one.successor != key && !one.lostReplicas.contains(key);
    });
    return list;
}

Result<QList<Recovery>> RecoveryQuestions::ofCluster(const QString &name, const QString &alias,
                                                     const InstanceKey &master, int most)
{
    return recoveries(QStringLiteral("cluster_name = ? or (cluster_alias = ? and cluster_alias <> '') or "
                                     "(successor_hostname = ? and successor_port = ? and successor_port > 0)"),
                      {name, sqlText(alias), master.host, master.port}, most);
}

Result<QList<BinlogPlace>> RecoveryQuestions::equivalents(const BinlogPlace &place)
{
    const Binds here{place.key.host, place.key.port, place.coordinates.file, place.coordinates.position};
    QList<BinlogPlace> list;
    for (const auto &[from, to] : {std::pair{1, 2}, std::pair{2, 1}}) {
        const QString sql =
            QStringLiteral("select master%2_hostname, master%2_port, master%2_binary_log_file, master%2_binary_log_pos "
                           "from master_position_equivalence where master%1_hostname = ? and master%1_port = ? and "
                           "master%1_binary_log_file = ? and master%1_binary_log_pos = ? order by equivalence_id")
                .arg(from)
                .arg(to);
        BATON_CHECK(m_database.read(sql, here, [&list](const Row &row) {
            list.append(BinlogPlace{{row.text(0), int(row.number(1))}, {row.text(2), row.number(3)}});
        }));
    }
    return list;
}

} // namespace baton
