// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/instancecolumns.h"

#include "model/text/quotedtext.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <tuple>

namespace baton {
namespace {

QVariant optional(const std::optional<qint64> &number)
{
    return number ? QVariant(*number) : QVariant(QMetaType(QMetaType::LongLong));
}

/// A column of its own tells whether a thread runs. It wins over the state, which rows from old versions do not have.
ThreadState withFlag(ThreadState state, bool runs)
{
    if (runs)
        return ThreadState::Running;
    return state == ThreadState::Running ? ThreadState::Stopped : state;
}

/// Upstream's word for a server that does not report its master's UUID.
QVariant masterUuid(const Instance &instance)
{
    const bool unknown = instance.isReplica() && instance.replication.masterUuid.isEmpty();
    return unknown ? QStringLiteral("No") : sqlText(instance.replication.masterUuid);
}

/// The time that readers compare with last_seen to learn whether the newest check succeeded. The texts have whole seconds, so a
/// check that failed in the second of the last answer is dated to the next one.
Wall checkedAt(const Server &server)
{
    const Observation &o = server.observation;
    if (o.valid() && o.lastSeenWall != Wall{})
        return o.lastSeenWall;
    const bool failed = o.contact != Contact::Never && o.lastSeenWall != Wall{};
    return failed ? std::max<Wall>(o.lastCheckedWall, o.lastSeenWall + std::chrono::seconds(1)) : o.lastCheckedWall;
}

/// For columns that follow from others: they are written for other programs, and not read.
void derived(Server &, const Row &, int) {}

} // namespace

ThreadState threadState(qint64 number)
{
    return number < -1 || number > 2 ? ThreadState::Other : ThreadState(number);
}

QString keysToJson(const QList<InstanceKey> &keys)
{
    QJsonArray array;
    for (const InstanceKey &key : keys)
        array.append(QJsonObject{{QStringLiteral("Hostname"), key.host}, {QStringLiteral("Port"), key.port}});
    return QString::fromUtf8(QJsonDocument(array).toJson(QJsonDocument::Compact));
}

QString keyToText(const InstanceKey &key)
{
    if (key.host.isEmpty())
        return {};
    return key.host.contains(u':') ? QStringLiteral("[%1]:%2").arg(key.host).arg(key.port) : key.toString();
}

InstanceKey keyFromText(const QString &text)
{
    return text.isEmpty() ? InstanceKey{} : InstanceKey::parse(text).valueOr({});
}

QString keysToList(const QList<InstanceKey> &keys)
{
    QStringList list;
    for (const InstanceKey &key : keys)
        list.append(keyToText(key));
    return list.join(u',');
}

QList<InstanceKey> keysFromText(const QString &text)
{
    QList<InstanceKey> keys;
    // A list that begins with an IPv6 address begins with a bracket, too.
    if (const QJsonDocument json = QJsonDocument::fromJson(text.toUtf8()); json.isArray()) {
        const QJsonArray array = json.array();
        for (const QJsonValue &value : array) {
            const InstanceKey key{value[u"Hostname"].toString(), value[u"Port"].toInt()};
            if (key.isValid())
                keys.append(key);
        }
        return keys;
    }
    for (const QString &part : text.split(u',', Qt::SkipEmptyParts)) {
        if (const auto key = InstanceKey::parse(part); key.ok())
            keys.append(*key);
    }
    return keys;
}

bool hasOnlyMoved(const Server &older, const Server &newer)
{
    Instance still = older.instance;
    const Instance &now = newer.instance;
    still.uptimeSeconds = now.uptimeSeconds;
    still.startedAt = now.startedAt;
    still.commits = now.commits;
    still.binlog = now.binlog;
    still.gtidExecuted = now.gtidExecuted;
    still.gtidBinlogPos = now.gtidBinlogPos;
    still.gtidBinlogState = now.gtidBinlogState;
    still.gtidReplicaPos = now.gtidReplicaPos;
    still.lagSeconds = now.lagSeconds;
    Replication &link = still.replication;
    link.read = now.replication.read;
    link.executed = now.replication.executed;
    link.relayLog = now.replication.relayLog;
    link.secondsBehindMaster = now.replication.secondsBehindMaster;
    link.retrievedGtid = now.replication.retrievedGtid;
    link.receivedHeartbeats = now.replication.receivedHeartbeats;
    link.applierHasReadAll = now.replication.applierHasReadAll;
    const auto place = [](const Server &server) {
        return std::tie(server.clusterName, server.depth, server.isCoMaster, server.ancestryUuid);
    };
    return still == now && place(older) == place(newer);
}

#define GET(expression) [](const Server &s) { return QVariant(expression); }
#define SET(statement) [](Server &s, const Row &row, int c) { statement; }

const QList<InstanceColumn> &instanceColumns()
{
    static const QList<InstanceColumn> columns = {
        {"hostname", GET(s.instance.key.host), SET(s.instance.key.host = row.text(c))},
        {"port", GET(s.instance.key.port), SET(s.instance.key.port = int(row.number(c)))},
        {"last_checked", GET(sqlTimeNotNull(checkedAt(s))), SET(s.observation.lastCheckedWall = row.time(c)), true},
        {"last_attempted_check",
         GET(sqlTimeNotNull(std::max(s.observation.lastAttemptedWall, s.observation.lastCheckedWall))),
         SET(s.observation.lastAttemptedWall = row.time(c)), true},
        {"last_check_partial_success", GET(s.observation.valid() || s.observation.partial),
         SET(s.observation.partial = row.flag(c)), true},
        {"last_seen", GET(sqlTime(s.observation.lastSeenWall)), SET(s.observation.lastSeenWall = row.time(c)), true},
        {"uptime", GET(s.instance.uptimeSeconds), SET(s.instance.uptimeSeconds = row.number(c)), true},
        {"server_id", GET(s.instance.serverId), SET(s.instance.serverId = quint32(row.number(c)))},
        {"server_uuid", GET(sqlText(s.instance.serverUuid)), SET(s.instance.serverUuid = row.text(c))},
        {"version", GET(sqlText(s.instance.version.text())),
         SET(s.instance.version = ServerVersion::parse(row.text(c)))},
        {"version_comment", GET(sqlText(s.instance.versionComment)),
         SET(s.instance.versionComment = row.text(c);
             s.instance.version = ServerVersion::parse(s.instance.version.text(), s.instance.versionComment))},
        {"major_version", GET(s.instance.version.majorText()), derived},
        {"binlog_server", GET(s.instance.isBinlogServer()), derived},
        {"read_only", GET(s.instance.readOnly), SET(s.instance.readOnly = row.flag(c))},
        {"binlog_format", GET(sqlText(s.instance.binlogFormat)), SET(s.instance.binlogFormat = row.text(c))},
        {"binlog_row_image", GET(sqlText(s.instance.binlogRowImage)), SET(s.instance.binlogRowImage = row.text(c))},
        {"log_bin", GET(s.instance.logBin), SET(s.instance.logBin = row.flag(c))},
        {"log_slave_updates", GET(s.instance.logReplicaUpdates), SET(s.instance.logReplicaUpdates = row.flag(c))},
        {"binary_log_file", GET(sqlText(s.instance.binlog.file)), SET(s.instance.binlog.file = row.text(c)), true},
        {"binary_log_pos", GET(s.instance.binlog.position), SET(s.instance.binlog.position = row.number(c)), true},
        {"master_host", GET(sqlText(s.instance.replication.master.host)),
         SET(s.instance.replication.master.host = row.text(c))},
        {"master_port", GET(s.instance.replication.master.port),
         SET(s.instance.replication.master.port = int(row.number(c)))},
        {"replication_sql_thread_state", GET(int(s.instance.replication.sqlThread)),
         SET(s.instance.replication.sqlThread = threadState(row.number(c)))},
        {"replication_io_thread_state", GET(int(s.instance.replication.ioThread)),
         SET(s.instance.replication.ioThread = threadState(row.number(c)))},
        // After the states, which they correct.
        {"slave_sql_running", GET(s.instance.replication.sqlThread == ThreadState::Running),
         SET(s.instance.replication.sqlThread = withFlag(s.instance.replication.sqlThread, row.flag(c)))},
        {"slave_io_running", GET(s.instance.replication.ioThread == ThreadState::Running),
         SET(s.instance.replication.ioThread = withFlag(s.instance.replication.ioThread, row.flag(c)))},
        {"has_replication_filters", GET(s.instance.replication.hasFilters),
         SET(s.instance.replication.hasFilters = row.flag(c))},
        {"supports_oracle_gtid", GET(s.instance.supportsMySqlGtid()), derived},
        {"oracle_gtid", GET(s.instance.replication.gtidUse == GtidUse::MySql),
         SET(s.instance.replication.gtidUse = row.flag(c) ? GtidUse::MySql : s.instance.replication.gtidUse)},
        {"mariadb_gtid", GET(s.instance.replication.gtidUse == GtidUse::MariaDb),
         SET(s.instance.replication.gtidUse = row.flag(c) ? GtidUse::MariaDb : s.instance.replication.gtidUse)},
        {"pseudo_gtid", GET(s.instance.usingPseudoGtid), SET(s.instance.usingPseudoGtid = row.flag(c))},
        {"gtid_mode", GET(sqlText(s.instance.gtidMode)), SET(s.instance.gtidMode = row.text(c))},
        {"executed_gtid_set",
         GET(s.instance.version.isMariaDb() ? QStringLiteral("") : sqlText(s.instance.gtidExecuted)),
         SET(s.instance.gtidExecuted = row.text(c)), true},
        {"gtid_purged", GET(sqlText(s.instance.gtidPurged)), SET(s.instance.gtidPurged = row.text(c))},
        {"gtid_errant", GET(sqlText(s.instance.gtidErrant)), SET(s.instance.gtidErrant = row.text(c))},
        {"master_uuid", GET(masterUuid(s.instance)),
         SET(s.instance.replication.masterUuid = row.text(c) == u"No" ? QString() : row.text(c))},
        {"ancestry_uuid", GET(sqlText(s.ancestryUuid)), SET(s.ancestryUuid = row.text(c))},
        {"master_log_file", GET(sqlText(s.instance.replication.read.file)),
         SET(s.instance.replication.read.file = row.text(c)), true},
        {"read_master_log_pos", GET(s.instance.replication.read.position),
         SET(s.instance.replication.read.position = row.number(c)), true},
        {"relay_master_log_file", GET(sqlText(s.instance.replication.executed.file)),
         SET(s.instance.replication.executed.file = row.text(c)), true},
        {"exec_master_log_pos", GET(s.instance.replication.executed.position),
         SET(s.instance.replication.executed.position = row.number(c)), true},
        {"relay_log_file", GET(sqlText(s.instance.replication.relayLog.file)),
         SET(s.instance.replication.relayLog.file = row.text(c)), true},
        {"relay_log_pos", GET(s.instance.replication.relayLog.position),
         SET(s.instance.replication.relayLog.position = row.number(c)), true},
        {"last_sql_error", GET(sqlText(quotedAscii(s.instance.replication.lastSqlError))),
         SET(s.instance.replication.lastSqlError = unquotedAscii(row.text(c)))},
        {"last_io_error", GET(sqlText(quotedAscii(s.instance.replication.lastIoError))),
         SET(s.instance.replication.lastIoError = unquotedAscii(row.text(c)))},
        {"seconds_behind_master", GET(optional(s.instance.replication.secondsBehindMaster)),
         SET(s.instance.replication.secondsBehindMaster = row.numberOrNull(c)), true},
        {"slave_lag_seconds", GET(optional(s.instance.lagSeconds)), SET(s.instance.lagSeconds = row.numberOrNull(c)),
         true},
        {"sql_delay", GET(s.instance.replication.sqlDelay), SET(s.instance.replication.sqlDelay = row.number(c))},
        {"allow_tls", GET(s.instance.replication.usesTls), SET(s.instance.replication.usesTls = row.flag(c))},
        {"has_replication_credentials", GET(s.instance.replication.hasCredentials),
         SET(s.instance.replication.hasCredentials = row.flag(c))},
        {"replication_credentials_available", GET(s.instance.replicationCredentialsAvailable),
         SET(s.instance.replicationCredentialsAvailable = row.flag(c))},
        {"num_slave_hosts", GET(int(s.instance.replicas.size())), derived},
        {"slave_hosts", GET(keysToJson(s.instance.replicas)), SET(s.instance.replicas = keysFromText(row.text(c)))},
        {"cluster_name", GET(s.clusterName.isEmpty() ? s.instance.key.toString() : s.clusterName),
         SET(s.clusterName = row.text(c))},
        {"replication_depth", GET(s.depth), SET(s.depth = int(row.number(c)))},
        {"is_co_master", GET(s.isCoMaster), SET(s.isCoMaster = row.flag(c))},
        {"suggested_cluster_alias", GET(sqlText(s.instance.suggestedClusterAlias)),
         SET(s.instance.suggestedClusterAlias = row.text(c))},
        {"data_center", GET(sqlText(s.instance.dataCenter)), SET(s.instance.dataCenter = row.text(c))},
        {"region", GET(sqlText(s.instance.region)), SET(s.instance.region = row.text(c))},
        {"physical_environment", GET(sqlText(s.instance.physicalEnvironment)),
         SET(s.instance.physicalEnvironment = row.text(c))},
        {"instance_alias", GET(sqlText(s.instance.alias)), SET(s.instance.alias = row.text(c))},
        {"last_discovery_latency", GET(qint64(s.observation.latency.count() * 1000)),
         SET(s.observation.latency = Duration(row.number(c) / 1000)), true},
        {"semi_sync_enforced", GET(s.instance.semiSync.priority),
         SET(s.instance.semiSync.priority = int(row.number(c)))},
        {"semi_sync_available", GET(s.instance.semiSync.available), SET(s.instance.semiSync.available = row.flag(c))},
        {"semi_sync_master_enabled", GET(s.instance.semiSync.masterEnabled),
         SET(s.instance.semiSync.masterEnabled = row.flag(c))},
        {"semi_sync_master_status", GET(s.instance.semiSync.masterStatus),
         SET(s.instance.semiSync.masterStatus = row.flag(c))},
        {"semi_sync_master_timeout", GET(QVariant::fromValue<quint64>(s.instance.semiSync.masterTimeoutMs)),
         SET(s.instance.semiSync.masterTimeoutMs = quint64(row.number(c)))},
        {"semi_sync_master_wait_for_slave_count", GET(s.instance.semiSync.waitForReplicaCount),
         SET(s.instance.semiSync.waitForReplicaCount = int(row.number(c)))},
        {"semi_sync_master_clients", GET(s.instance.semiSync.clients),
         SET(s.instance.semiSync.clients = int(row.number(c)))},
        {"semi_sync_replica_enabled", GET(s.instance.semiSync.replicaEnabled),
         SET(s.instance.semiSync.replicaEnabled = row.flag(c))},
        {"semi_sync_replica_status", GET(s.instance.semiSync.replicaStatus),
         SET(s.instance.semiSync.replicaStatus = row.flag(c))},
        {"replication_group_name", GET(sqlText(s.instance.group.name)), SET(s.instance.group.name = row.text(c))},
        {"replication_group_is_single_primary_mode", GET(s.instance.group.singlePrimary),
         SET(s.instance.group.singlePrimary = row.flag(c))},
        {"replication_group_member_state", GET(sqlText(s.instance.group.memberState)),
         SET(s.instance.group.memberState = row.text(c))},
        {"replication_group_member_role", GET(sqlText(s.instance.group.memberRole)),
         SET(s.instance.group.memberRole = row.text(c))},
        {"replication_group_members", GET(keysToJson(s.instance.group.members)),
         SET(s.instance.group.members = keysFromText(row.text(c)))},
        {"replication_group_primary_host", GET(sqlText(s.instance.group.primary.host)),
         SET(s.instance.group.primary.host = row.text(c))},
        {"replication_group_primary_port", GET(s.instance.group.primary.port),
         SET(s.instance.group.primary.port = int(row.number(c)))},
    };
    return columns;
}

#undef GET
#undef SET

} // namespace baton
