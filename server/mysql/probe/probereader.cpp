// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/mariadbgtid.h"
#include "model/topology/identity.h"
#include "server/mysql/dialect.h"
#include "server/mysql/probe/galerareader.h"
#include "server/mysql/probe/groupreader.h"
#include "server/mysql/probe/probescript.h"
#include "server/mysql/probe/replicationreader.h"

namespace baton {

namespace {

/// Reads what is asked once for each connection.
void readIdentity(const ResultSet &set, Instance &to)
{
    to.versionComment = set.text(u"version_comment");
    to.version = ServerVersion::parse(set.text(u"version"), to.versionComment);
    to.reportedHost = set.text(u"hostname");
    to.reportHost = set.text(u"report_host");
    to.reportPort = int(set.number(u"report_port"));
    to.listenPort = int(set.number(u"listen_port"));
    to.dataDirectory = set.text(u"data_directory");
    to.logBin = set.flag(u"log_bin");
    to.logReplicaUpdates = set.flag(u"log_replica_updates");
}

void readVital(const ResultSet &set, Instance &to)
{
    if (set.has(u"version"))
        readIdentity(set, to);
    to.serverId = quint32(set.number(u"server_id"));
    to.readOnly = set.flag(u"read_only");
    to.superReadOnly = to.readOnly && set.flag(u"super_read_only"); // alone it has no effect
    set.update(to.binlogFormat, u"binlog_format");
    set.update(to.binlogRowImage, u"binlog_row_image");
    set.update(to.serverUuid, u"server_uuid");
    set.update(to.gtidMode, u"gtid_mode");
    set.update(to.gtidPurged, u"gtid_purged");
    to.gtidPurged.remove(u'\n');
    set.update(to.gtidExecuted, QString::fromLatin1(dialectFor(to.version).gtidExecuted));
    to.gtidExecuted.remove(u'\n');
    set.update(to.gtidBinlogPos, u"gtid_binlog_pos");
    set.update(to.gtidBinlogState, u"gtid_binlog_state");
    if (set.has(u"gtid_slave_pos"))
        to.gtidReplicaPos = set.text(u"gtid_slave_pos");
    to.gtidStrict = set.flag(u"gtid_strict_mode");
}

/// A semi-sync value under its newer (source/replica) or older (master/slave) name; empty where it has neither.
QByteArrayView semiSyncValue(const ResultSet &set, const char *SemiSyncWords::*name)
{
    const auto newer = set.named(semiSyncWords(true).*name);
    return newer ? *newer : set.named(semiSyncWords(false).*name).value_or(QByteArrayView());
}

CommitCounts commitCountsIn(const ResultSet &set)
{
    const auto count = [&set](const char *newer, const char *older) {
        const auto value = set.named(newer);
        return (value ? value : set.named(older)).value_or(QByteArrayView()).toLongLong();
    };
    return {count("Rpl_semi_sync_source_wait_sessions", "Rpl_semi_sync_master_wait_sessions"),
            count("Rpl_semi_sync_source_yes_tx", "Rpl_semi_sync_master_yes_tx"),
            count("Rpl_semi_sync_source_no_tx", "Rpl_semi_sync_master_no_tx")};
}

void readCrashSafety(const ResultSet &variables, CrashSafety &to)
{
    const QByteArrayView flush = variables.named("innodb_flush_log_at_trx_commit").value_or("1");
    to.syncsBinlog = variables.named("sync_binlog").value_or("1") == "1";
    to.flushesLog = flush == "1" || flush == "3";
    to.keepsRelayLog = !isOn(variables.named("relay_log_recovery").value_or("ON"))
        && variables.named("sync_relay_log").value_or("0") == "1";
}

/// `unixNow`: the server's time a moment before; 0 if unknown.
void readStatus(const ResultSet &set, qint64 unixNow, Instance &to)
{
    const auto value = [&](const char *SemiSyncWords::*name) { return semiSyncValue(set, name); };
    to.uptimeSeconds = set.named("Uptime").value_or(QByteArrayView()).toLongLong();
    to.startedAt = unixNow == 0 ? 0 : unixNow - to.uptimeSeconds;
    to.commits = commitCountsIn(set);
    to.crashSafety.truncatesBinlog = set.named("Rpl_status").value_or("AUTH_MASTER") != "AUTH_MASTER";
    if (const auto file = set.named("Binlog_snapshot_file")) {
        const auto position = set.named("Binlog_snapshot_position");
        to.binlog = {QString::fromUtf8(*file), position.value_or(QByteArrayView()).toLongLong()};
    }
    readGalera(set, to);
    to.semiSync.masterStatus = isOn(value(&SemiSyncWords::masterStatus));
    to.semiSync.clients = value(&SemiSyncWords::masterClients).toInt();
    to.semiSync.replicaStatus = isOn(value(&SemiSyncWords::replicaStatus));
    if (const auto beats = set.named("Slave_received_heartbeats"))
        to.replication.receivedHeartbeats = std::max(to.replication.receivedHeartbeats, beats->toLongLong());
}

void readConnections(const ResultSet &status, const ResultSet &variables, Instance &to)
{
    to.maxConnections = variables.named("max_connections").value_or("").toInt();
    to.isAtConnectionLimit =
        to.maxConnections > 0 && status.named("Threads_connected").value_or("").toInt() >= to.maxConnections;
}

void readSemiSync(const ResultSet &set, Instance &to)
{
    const auto value = [&](const char *SemiSyncWords::*name) { return semiSyncValue(set, name); };
    const QByteArrayView master = value(&SemiSyncWords::masterEnabled);
    const QByteArrayView replica = value(&SemiSyncWords::replicaEnabled);
    // A server may have one of the two plugins.
    to.semiSync.sourceWords = set.named(semiSyncWords(true).masterEnabled).has_value()
        || set.named(semiSyncWords(true).replicaEnabled).has_value();
    to.semiSync.available = !master.isEmpty() && !replica.isEmpty();
    to.semiSync.masterEnabled = isOn(master);
    to.semiSync.replicaEnabled = isOn(replica);
    to.semiSync.masterTimeoutMs = value(&SemiSyncWords::masterTimeout).toULongLong();
    to.semiSync.isAfterSync = value(&SemiSyncWords::waitPoint) == "AFTER_SYNC";
    to.semiSync.waitsWithoutReplicas = isOn(value(&SemiSyncWords::waitsWithoutReplicas));
    to.semiSync.waitsAfterSync = to.semiSync.isAfterSync && to.semiSync.waitsWithoutReplicas;
    // MariaDB waits for one replica and has no variable for it.
    const QByteArrayView count = value(&SemiSyncWords::waitForCount);
    to.semiSync.waitForReplicaCount = count.isEmpty() ? (to.semiSync.available ? 1 : 0) : count.toInt();
}

/// The process list shows where a replica connects from, not where it listens, so each of `ports` is tried. For replicas that report
/// nothing the caller passes this server's own port, as orchestrator assumes. A reader on the server's own machine with the server's port
/// would be the server itself, and is left out.
QList<InstanceKey> readDumpers(const ResultSet &set, const InstanceKey &self, const QList<int> &ports)
{
    QList<InstanceKey> keys;
    for (qsizetype row = 0; row < set.size(); ++row) {
        QString host = set.text(u"host", row);
        if (const auto socket = set.cell(row, u"host_and_port"))
            host = socket->left(socket->lastIndexOf(u':') < 0 ? socket->size() : socket->lastIndexOf(u':'));
        if (host.startsWith(u'[') && host.endsWith(u']'))
            host = host.mid(1, host.size() - 2);
        for (const int port : ports) {
            const InstanceKey key{host, port};
            const bool elsewhere =
                !isLoopback(host) || (isLoopback(self.host) && (host != u"localhost" || port != self.port));
            if (key.isValid() && key != self && elsewhere && !keys.contains(key))
                keys.append(key);
        }
    }
    std::sort(keys.begin(), keys.end());
    return keys;
}

/// Replicas that report a name, and all others that read the binary log: of a replica without report_host the server still shows the port.
/// A replica that is listed under two addresses is recognised as one server when it is probed.
QList<InstanceKey> readReplicas(const ResultSet &hosts, const ResultSet *dumpers, const InstanceKey &self)
{
    QList<InstanceKey> replicas = readReplicaHosts(hosts);
    if (!dumpers)
        return replicas;
    const QList<int> unnamed = hosts.isEmpty() ? QList<int>{self.port} : portsWithoutHost(hosts);
    for (const InstanceKey &reader : readDumpers(*dumpers, self, unnamed)) {
        if (!replicas.contains(reader))
            replicas.append(reader);
    }
    std::sort(replicas.begin(), replicas.end());
    return replicas;
}

} // namespace

Instance readAnswers(const ProbeScript &script, const QList<ResultSet> &sets, const Instance &before)
{
    Instance read = before;
    QString localNow;
    const ResultSet *variables = nullptr, *dumpers = nullptr;
    const auto asked = [&script](Section section) { return script.sections.contains(section); };
    for (qsizetype i = 0; i < std::min(sets.size(), script.sections.size()); ++i) {
        const ResultSet &set = sets.at(i);
        switch (script.sections.at(i)) {
        case Section::Vital:
            readVital(set, read);
            localNow = set.text(u"local_now");
            break;
        case Section::ReplicaStatus: readReplication(set, localNow, read); break;
        case Section::GlobalStatus: readStatus(set, sets.first().number(u"unix_now"), read); break;
        case Section::BinlogStatus: read.binlog = {set.text(u"File"), set.number(u"Position")}; break;
        case Section::SemiSync:
            readSemiSync(set, read);
            readCrashSafety(set, read.crashSafety);
            read.offlineMode = isOn(set.named("offline_mode").value_or(QByteArrayView()));
            read.hasInnoDbBinlog = !set.named("binlog_storage_engine").value_or(QByteArrayView()).isEmpty();
            read.skipsMarkedEvents = set.named("replicate_events_marked_for_skip").value_or("").startsWith("FILTER");
            variables = &set;
            break;
        case Section::GroupMembers: readGroup(variables ? *variables : ResultSet(), set, read); break;
        case Section::Heartbeats: readHeartbeats(set, read); break;
        case Section::Dumpers:
            dumpers = &set;
            read.binlogReaders = int(set.size());
            read.replicas = readDumpers(set, before.key, {before.key.port});
            break;
        case Section::Replicas: read.replicas = readReplicas(set, dumpers, before.key); break;
        case Section::Credentials: read.replicationCredentialsAvailable = set.number(u"credentials") > 0; break;
        }
    }
    if (variables)
        readConnections(sets.value(script.sections.indexOf(Section::GlobalStatus)), *variables, read);
    if (variables && !asked(Section::GroupMembers))
        readGroupWithoutMembers(*variables, read);
    // gtid_current_pos leaves out what a former master wrote under an earlier server_id.
    if (!read.isReplica() && !read.gtidBinlogPos.isEmpty() && read.gtidBinlogPos != read.gtidExecuted) {
        const auto current = MariaDbGtidPosition::parse(read.gtidExecuted).valueOr({});
        const auto all = current.merged(MariaDbGtidPosition::parse(read.gtidBinlogPos).valueOr({}));
        if (all.toString() != current.toString())
            read.gtidExecuted = all.toString();
    }
    return read;
}

} // namespace baton
