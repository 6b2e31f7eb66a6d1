// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/doctor/doctor.h"
#include "model/durability/serverrecord.h"
#include "model/json/jsonwriter.h"
#include "model/readiness/readiness.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRandomGenerator>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// A well-configured MySQL 8.4 master `m` with the replicas `a` and `b`.
struct Patient {
    FleetBuilder fleet;
    ServerConfigs configs;
    Policy policy;
    FleetSize fleetSize;
    Rehearsal rehearsal;
    QList<ProxyFacts> proxies;
    std::optional<Protection> protection;
    BatonSites sites;
    QStringList accepted{u"loss-limit"_s, u"durability"_s}; ///< rules that are always silenced

    Patient()
    {
        policy.recoverMasterFilters = {u"*"_s};
        policy.recoverNonWriteableMaster = true;
        fleet.master(u"m"_s);
        fleet.replica(u"a"_s);
        fleet.replica(u"b"_s);
        for (const char host : {'m', 'a', 'b'}) {
            SemiSync &semiSync = is(host).semiSync;
            semiSync.available = semiSync.waitsAfterSync = true;
            semiSync.masterEnabled = semiSync.masterStatus = host == 'm';
            semiSync.replicaEnabled = semiSync.replicaStatus = host != 'm';
            semiSync.masterTimeoutMs = 3'600'000;
            is(host).replication.user = u"repl"_s;
            is(host).replicationCredentialsAvailable = true;
            config(host).users = {u"app"_s, u"repl"_s};
            config(host).heartbeatSeconds = 30;
            set(host,
                "sync_binlog=1 innodb_flush_log_at_trx_commit=1 relay_log_recovery=ON read_only=ON slave_net_timeout=60 "
                "rpl_semi_sync_master_enabled=ON rpl_semi_sync_slave_enabled=ON rpl_semi_sync_master_timeout=3600000 "
                "slave_parallel_workers=4 slave_preserve_commit_order=ON binlog_expire_logs_seconds=86400 sql_mode=A,B "
                "time_zone=SYSTEM system_time_zone=UTC collation_server=utf8_bin max_connections=100 max_allowed_packet=100 "
                "innodb_buffer_pool_size=100");
        }
        is('m').semiSync.clients = 2;
    }
    ServerBuilder &server(char host) { return fleet.find(QString(QLatin1Char(host))); }
    Instance &is(char host) { return server(host).server().instance; }
    ServerConfig &config(char host) { return configs[is(host).key]; }
    void set(char host, const char *assignments)
    {
        for (const QString &one : QString::fromLatin1(assignments).split(u' '))
            config(host).variables.insert(one.section(u'=', 0, 0), {one.section(u'=', 0, 0), one.section(u'=', 1)});
    }
    QList<Check> checks(const QStringList &silenced = {}) const
    {
        const Cluster cluster = fleet.cluster();
        return checkCluster({cluster, configs, policy, accepted + silenced, fleetSize,
                             problemsWithoutMarks(cluster, policy, rehearsal), proxies, protection, sites});
    }
    void ignorePersistedValues()
    {
        for (const char host : {'m', 'a', 'b'})
            set(host, "persisted_globals_load=OFF");
    }
    Cure cure() const
    {
        const Cluster cluster = fleet.cluster();
        return cureOf({cluster, configs, policy, accepted, fleetSize, problemsWithoutMarks(cluster, policy, rehearsal),
                       proxies, protection, sites});
    }
    /// The service reports it as protected. `places`: a letter for the data centre of each of m, a and b.
    void protect(const QString &places = {}, bool isAcross = false)
    {
        policy.durability = {{{u"*"_s, DurabilityPolicy::Lossless}}, isAcross ? QStringList{u"*"_s} : QStringList()};
        protection = {DurabilityPolicy::Lossless, DurabilityPolicy::Lossless, ProtectionState::Protected};
        accepted.clear();
        is('m').dataCenter = places.mid(0, 1);
        is('a').dataCenter = places.mid(1, 1);
        is('b').dataCenter = places.mid(2, 1);
    }
    /// The recorded replica `a` runs on the master's host.
    void shareHost(FailureDomain domain)
    {
        DurabilityRecord record{.phase = DurabilityPhase::Protected, .failureDomain = domain};
        is('a').startedAt = 5000;
        record.replicas.insert(is('a').key, {is('a').serverId, is('a').startedAt});
        Server &master = fleet.find(u"m"_s).server();
        master.marks.record = SharedRecord(ServerRecord{record});
        master.observation.address = fleet.find(u"a"_s).server().observation.address = u"10.0.0.1"_s;
    }
    /// A replica like `b` that is known by its IP address.
    void addByAddress(const QString &reportHost)
    {
        const Instance like = is('b');
        Instance &added = fleet.replica(u"10.0.0.7"_s).server().instance;
        added.semiSync = like.semiSync;
        added.replication.user = like.replication.user;
        added.replicationCredentialsAvailable = true;
        added.reportHost = reportHost;
        configs.insert(added.key, configs.value(like.key));
    }
    ServerTrial &trial(char host) { return rehearsal.servers[is(host).key]; }
    void startsWith(char host, const QString &name, const QString &value)
    {
        config(host).variables[name].atStart = value;
    }
};

QString outline(const QList<Check> &checks)
{
    QStringList parts;
    for (const Check &check : checks) {
        parts << check.rule + u' ' + toString(check.severity) + u' ';
        for (const InstanceKey &key : check.servers)
            parts.last() += key.host;
    }
    return parts.join(u"; ");
}

struct Defect {
    const char *results;
    std::function<void(Patient &)> cause;
};

Defect onCandidate(const char *results, const char *assignments)
{
    return {results, [assignments](Patient &p) { p.set('a', assignments); }};
}

// clang-format off
const QList<Defect> kDefects{
    onCandidate("sync-binlog warning a", "sync_binlog=100"),
    onCandidate("flush-log warning a", "innodb_flush_log_at_trx_commit=2"),
    onCandidate("relay-log-recovery info a", "relay_log_recovery=OFF"),
    onCandidate("heartbeat warning a", "slave_net_timeout=30"),
    onCandidate("net-timeout warning a", "slave_net_timeout=61"),
    onCandidate("commit-order warning a", "slave_preserve_commit_order=OFF"),
    onCandidate("binlog-retention warning a", "binlog_expire_logs_seconds=3599"),
    onCandidate("sql-mode warning a", "sql_mode=A"),
    onCandidate("time-zone warning a", "system_time_zone=CST"),
    onCandidate("character-set warning a", "collation_server=latin1_bin"),
    onCandidate("max-connections warning a", "max_connections=99"),
    onCandidate("packet-size warning a", "max_allowed_packet=99"),
    onCandidate("buffer-pool warning a", "innodb_buffer_pool_size=89"),
    onCandidate("", "innodb_buffer_pool_size=90 max_connections=101 sql_mode=B,A time_zone=+00:00 collation_server=utf8mb3_bin"),
    onCandidate("", "binlog_expire_logs_seconds=0 innodb_flush_log_at_trx_commit=3 slave_preserve_commit_order=OFF slave_parallel_workers=1"),
    onCandidate("", "binlog_expire_logs_seconds=1 binlog_expire_logs_auto_purge=OFF"),
    {"", [](Patient &p) { p.server('a').rule(PromotionRule::MustNot); p.set('a', "sync_binlog=0 sql_mode=C"); }},
    {"unreachable critical a", [](Patient &p) { p.server('a').fails(); }},
    {"unreachable info a", [](Patient &p) { p.server('a').fails().server().marks.tags.insert(u"baton-drain"_s, u"safe"_s); }},
    {"unreachable critical m", [](Patient &p) { p.server('m').fails(); p.is('a').replication.ioThread = ThreadState::Stopped; p.config('a').heartbeatSeconds = 0; p.set('a', "slave_net_timeout=99"); }},
    {"unknown info b", [](Patient &p) { p.configs.remove(p.is('b').key); }},
    {"unknown info m; unknown info m", [](Patient &p) { p.config('m').failures[ConfigPart::Accounts] = {u"denied"_s}; }},
    {"no-candidate critical m", [](Patient &p) { p.policy.promotionIgnoreHosts << QRegularExpression(u"."_s); }},
    {"errant-transactions critical b", [](Patient &p) { p.is('b').gtidErrant = u"0-3-7"_s; }},
    {"missing-transactions critical a", [](Patient &p) { p.is('m').gtidExecuted = p.is('a').serverUuid + u":1-5"_s; }},
    {"no-candidate critical m; missing-transactions critical m", [](Patient &p) { p.server('m').server().observation.past.lostGtids = u"0-1-600"_s; }},
    {"server-uuid critical ab", [](Patient &p) { for (const char host : {'a', 'b'}) { Instance &is = p.is(host); is.serverUuid = ServerBuilder::uuid(9); is.reportedHost = is.key.host; is.listenPort = 3306; is.dataDirectory = u"/data"_s; } }},
    {"replication-stalled critical a", [](Patient &p) { p.is('a').replication.stall = Stall::DiskFull; }},
    {"no-candidate critical m; binlog-engine critical a", [](Patient &p) { p.is('a').hasInnoDbBinlog = true; p.set('a', "sync_binlog=0"); }},
    {"untested-version info abm", [](Patient &p) { for (const char host : {'m', 'a', 'b'}) p.is(host).version = ServerVersion::parse(u"26.7.0"_s, u"MySQL"_s); }},
    {"semi-sync-delayed warning b", [](Patient &p) { p.is('b').replication.sqlDelay = 60; p.config('b').users = {u"app"_s}; }},
    {"semi-sync-recovery warning a", [](Patient &p) { p.config('a').startsAsReplica = true; }},
    {"", [](Patient &p) { p.is('m').binlog.file = u"bin.949999"_s; }},
    {"binlog-number info a", [](Patient &p) { p.is('a').binlog.file = u"bin.950000"_s; }},
    {"binlog-number warning m", [](Patient &p) { p.is('m').binlog.file = p.is('a').binlog.file = u"bin.1000000"_s; }},
    {"clear-text-password critical b", [](Patient &p) { p.config('b').getsClearTextPassword = true; }},
    {"no-candidate critical m; replication-stopped critical ab", [](Patient &p) { p.is('a').replication.ioThread = p.is('b').replication.ioThread = ThreadState::Stopped; }},
    {"no-writer critical m", [](Patient &p) { p.is('m').readOnly = true; }},
    {"privileges critical a", [](Patient &p) { p.trial('a').missingRights = {u"GRANT RELOAD ON *.* TO o"_s}; }},
    {"login warning a", [](Patient &p) { p.trial('a').refusal = u"locked"_s; }},
    {"no-candidate critical m; login critical a; login critical b", [](Patient &p) { p.trial('a').refusal = p.trial('b').refusal = u"locked"_s; }},
    {"", [](Patient &p) { p.server('a').server().marks.inMaintenance = p.server('b').server().marks.inMaintenance = true; }},
    {"bypass-read-only info m", [](Patient &p) { p.trial('m').ignoringReadOnly = {u"app"_s}; }},
    {"source-list warning a", [](Patient &p) { p.trial('a').usesSourceList = true; }},
    {"old-master-account warning m", [](Patient &p) { p.policy.replicationUser = p.config('a').deniedReplicationUser = u"repl"_s; }},
    {"old-master-account warning m", [](Patient &p) { p.policy.credentialsQuery = u"q"_s; }},
    {"", [](Patient &p) { p.policy.credentialsQuery = u"q"_s; p.config('m').queryUser = u"repl"_s; }},
    {"old-master-account warning m", [](Patient &p) { for (const char host : {'m', 'a', 'b'}) p.config(host).accounts = {u"repl@a"_s, u"repl@b"_s}; }},
    {"", [](Patient &p) { p.config('a').startsAsReplica = false; }},
    {"semi-sync-stall warning m", [](Patient &p) { p.startsWith('m', u"rpl_semi_sync_master_enabled"_s, u"ON"_s); }},
    {"master-restart warning m", [](Patient &p) { p.startsWith('a', u"read_only"_s, u"ON"_s); p.policy.recoverNonWriteableMaster = false; }},
    {"read-only-restart critical a", [](Patient &p) { p.startsWith('a', u"read_only"_s, u"OFF"_s); p.proxies = {{.name = u"p"_s, .followsReadOnly = true}}; }},
    {"unfinished-rebuild warning a", [](Patient &p) { p.config('a').isBeingCloned = true; p.is('a').replication.sqlThread = ThreadState::Stopped; }},
    {"unfinished-rebuild warning a", [](Patient &p) { p.config('a').hasFailedClone = true; p.is('a').replication.sqlThread = ThreadState::Stopped; }},
    {"", [](Patient &p) { p.config('a').hasFailedClone = true; }},
    {"skip-replica-start warning a", [](Patient &p) { p.config('a').variables.insert(u"skip_slave_start"_s, {.name = u"skip_replica_start"_s, .value = u"OFF"_s, .atStart = u"ON"_s, .isPersisted = true}); }},
    {"retry-count warning a", [](Patient &p) { p.is('a').replication.retryCount = 10; p.is('a').replication.connectRetrySeconds = 60; }},
    onCandidate("relay-log-info warning a", "relay_log_info_repository=FILE"),
    {"event-scheduler warning a", [](Patient &p) { p.set('m', "event_scheduler=ON"); p.set('a', "event_scheduler=OFF"); p.set('b', "event_scheduler=ON"); }},
    {"memory-tables warning b", [](Patient &p) { p.config('b').memoryTables = {u"app.cache"_s}; }},
    {"native-password info m", [](Patient &p) { p.config('m').nativePasswordAccounts = {u"app@%"_s}; }},
    {"route warning m", [](Patient &p) { p.proxies = {{.name = u"p"_s, .error = u"down"_s}}; }},
    {"proxy-restart warning m", [](Patient &p) { p.proxies = {{.name = u"p"_s, .forgetsAddress = true}}; }},
    {"proxy-socket warning m", [](Patient &p) { p.proxies = {{.name = u"p"_s, .hidesOldWorkers = true}}; }},
    {"proxy-retries info m", [](Patient &p) { p.proxies = {{.name = u"p"_s, .repeatsStatements = true}}; }},
    {"proxy-cluster warning m", [](Patient &p) { p.proxies = {{.name = u"p"_s, .followsReadOnly = true, .copiesServers = true}}; }},
    {"proxy-kills warning m", [](Patient &p) { p.accepted << u"old-master-account"_s; p.proxies = {{.name = u"p"_s, .killsSessions = true}}; for (const char host : {'m', 'a', 'b'}) p.is(host).version = ServerVersion::parse(u"10.11.14-MariaDB"_s); }},
    {"", [](Patient &p) { p.proxies = {{.name = u"p"_s, .killsSessions = true}}; }},
    {"proxy-drain info m", [](Patient &p) { p.proxies = {{.name = u"p"_s, .keepsAfterInsert = true}}; }},
    {"proxy-drain warning m", [](Patient &p) { p.proxies = {{.name = u"p"_s, .neverMultiplexes = true}}; }},
    {"", [](Patient &p) { p.set('a', "system_time_zone=CEST"); p.config('a').utcOffsets = p.config('m').utcOffsets = u"60,120"_s; }},
    {"old-master-account warning m; stored-account warning a", [](Patient &p) { p.is('a').replicationCredentialsAvailable = false; }},
    {"replication-account critical a; old-master-account warning m", [](Patient &p) { p.config('a').users = {u"app"_s}; }},
    {"accounts warning a", [](Patient &p) { p.config('a').users = {u"repl"_s}; }},
    {"accounts warning a", [](Patient &p) { p.config('m').accounts = {u"app@%"_s}; p.config('a').accounts = {u"app@x"_s}; }},
    {"replication-stopped warning a", [](Patient &p) { p.is('a').replication.sqlThread = ThreadState::Stopped; }},
    {"semi-sync warning abm", [](Patient &p) { p.is('m').semiSync.masterEnabled = false; }},
    {"semi-sync warning abm", [](Patient &p) { p.is('m').semiSync.masterEnabled = p.is('a').semiSync.replicaStatus = p.is('b').semiSync.replicaStatus = false; }},
    {"semi-sync critical m", [](Patient &p) { p.is('m').semiSync.masterStatus = false; }},
    {"semi-sync-replicas warning b", [](Patient &p) { p.is('m').semiSync.clients = 1; p.is('b').semiSync.replicaEnabled = false; }},
    {"semi-sync-replicas info m", [](Patient &p) { p.is('m').semiSync.waitForReplicaCount = 2; }},
    {"semi-sync-replicas critical m", [](Patient &p) { p.is('m').semiSync.waitForReplicaCount = 3; p.is('m').semiSync.masterTimeoutMs = 1; }},
    {"semi-sync-wait-point warning m", [](Patient &p) { p.is('m').semiSync.waitsAfterSync = false; }},
    {"semi-sync-timeout warning m", [](Patient &p) { --p.is('m').semiSync.masterTimeoutMs; }},
    {"semi-sync-plugin warning a", [](Patient &p) { p.is('a').semiSync.available = false; p.config('a').variables.remove(u"rpl_semi_sync_master_enabled"_s); }},
    {"semi-sync-restart warning a", [](Patient &p) { p.config('a').variables[u"rpl_semi_sync_slave_enabled"_s].atStart = u"OFF"_s; }},
    {"semi-sync-restart info a", [](Patient &p) { p.config('a').variables[u"rpl_semi_sync_master_timeout"_s].isSetAtRunTime = true; }},
    {"semi-sync-stall warning a", [](Patient &p) { p.is('a').semiSync.masterEnabled = true; }},
    {"read-only-restart warning m", [](Patient &p) { p.config('m').variables[u"read_only"_s].atStart = u"OFF"_s; }},
    {"writable-replica warning a", [](Patient &p) { p.is('a').readOnly = false; }},
    {"gtid warning a", [](Patient &p) { p.server('a').noGtid(4, 4); }},
    {"binlog warning a", [](Patient &p) { p.is('a').logReplicaUpdates = false; }},
    {"binlog-retention warning abm", [](Patient &p) { p.is('b').lagSeconds = 43'201; }},
    {"binlog-retention critical abm", [](Patient &p) { p.is('b').replication.sqlDelay = 86'400; p.is('b').semiSync.replicaEnabled = p.is('b').semiSync.replicaStatus = false; }},
    {"server-name info 10.0.0.7", [](Patient &p) { p.addByAddress({}); }},
    {"server-name warning 10.0.0.7", [](Patient &p) { p.addByAddress(u"db-2.db"_s); }},
    {"binlog-readers warning m", [](Patient &p) { p.config('m').unidentifiedReaders = 1; }},
    {"filters warning m", [](Patient &p) { p.config('m').binlogFilters = u"binlog_do_db=x"_s; }},
    {"filters warning a", [](Patient &p) { p.is('a').replication.filters = u"Replicate_Do_DB=\"x\n"_s; }},
    {"version warning b", [](Patient &p) { p.is('b').version = ServerVersion::parse(u"9.7.1"_s, u"MySQL"_s); }},
    {"version info b", [](Patient &p) { p.is('b').version = ServerVersion::parse(u"8.4.9"_s, u"MySQL"_s); }},
    {"held-traffic info m", [](Patient &p) { p.policy.proxies = {{{}, {u"HAProxyHoldTraffic"_s}}}; }},
    {"", [](Patient &p) { p.policy.proxies = {{}, {u"another"_s, {u"HAProxyHoldTraffic"_s}}}; }},
    {"binlog-program info m", [](Patient &p) { p.policy.lacksMySqlBinlog = true; }},
    {"binlog-program info m", [](Patient &p) { p.policy.lacksTaggedBinlog = true; }},
    {"", [](Patient &p) { p.policy.lacksMariaDbBinlog = true; }},
    {"rebuild-hook warning b", [](Patient &p) { p.config('b').failedRebuildTrial = u"as baton on baton1: no key"_s; }},
    {"rebuild-hook info m", [](Patient &p) { p.config('m').lacksRebuildTrial = p.config('b').lacksRebuildTrial = true; }},
    {"unsaved-rebuild warning m", [](Patient &p) { p.policy.hasHooksToRebuild = p.policy.rejoinOldMaster = true; }},
    {"", [](Patient &p) { p.policy.hasHooksToRebuild = p.policy.rejoinOldMaster = p.policy.requireSavedTransactions = true; }},
    {"durability info m", [](Patient &p) { p.accepted.clear(); }},
    {"durability info m; loss-limit info m", [](Patient &p) { p.accepted.clear(); p.policy.backendServer = p.is('a').key; p.policy.mostLostTransactions = 5; }},
    {"", [](Patient &p) { p.accepted.clear(); p.policy.durability.byFilter.insert(u"m:3306"_s, DurabilityPolicy::Unmanaged); }},
    {"durability info m", [](Patient &p) { p.protect(); p.protection.reset(); }},
    {"durability warning m", [](Patient &p) { p.protect(); p.protection.reset(); p.is('m').semiSync.masterEnabled = false; }},
    {"durability critical m", [](Patient &p) { p.protect(); p.protection->state = ProtectionState::Alone; p.protection->blocksFailover = true; }},
    {"", [](Patient &p) { p.protect(); p.is('m').semiSync.clients = 1; p.is('b').semiSync.replicaEnabled = p.is('a').semiSync.waitsAfterSync = false; p.is('a').semiSync.masterTimeoutMs = 1; }},
    {"", [](Patient &p) { p.protect(); p.policy.recoverNonWriteableMaster = false; p.startsWith('m', u"read_only"_s, u"ON"_s); }},
    {"semi-sync-restart info a", [](Patient &p) { p.protect(); p.startsWith('a', u"rpl_semi_sync_slave_enabled"_s, u"ON"_s); }},
    {"single-acknowledger info m", [](Patient &p) { p.protect(); p.protection->acknowledgers = {p.is('a').key}; }},
    {"wait-count info m", [](Patient &p) { p.protect(); p.is('m').semiSync.waitForReplicaCount = 2; }},
    {"failure-domain info m", [](Patient &p) { p.protect(); p.shareHost(FailureDomain::Server); }},
    {"failure-domain warning m", [](Patient &p) { p.protect(); p.shareHost(FailureDomain::Host); }},
    {"thread-pool warning a", [](Patient &p) { p.config('a').variables[u"thread_handling"_s].value = u"pool-of-threads"_s; p.config('a').variables[u"thread_pool_stall_limit"_s].value = u"500"_s; }},
    {"semi-sync-restart warning a", [](Patient &p) { p.protect(u"eww"_s, true); p.startsWith('a', u"rpl_semi_sync_slave_enabled"_s, u"ON"_s); p.startsWith('b', u"rpl_semi_sync_slave_enabled"_s, u"OFF"_s); }},
    {"data-centers info m", [](Patient &p) { p.protect(u"eew"_s); }},
    {"", [](Patient &p) { p.protect(u"eww"_s); }},
    {"data-centers warning m", [](Patient &p) { p.protect(u"eee"_s, true); }},
    {"", [](Patient &p) { p.protect(u"eew"_s, true); p.sites = {true, {u"e"_s, u"w"_s, u"n"_s}}; }},
    {"data-centers warning m", [](Patient &p) { p.protect(u"eew"_s, true); p.sites = {true, {u"e"_s, u"e"_s, u"w"_s}}; }},
    {"data-centers warning m", [](Patient &p) { p.protect(u"eew"_s, true); p.sites = {true, {u"e"_s, u"w"_s, u"w"_s}}; }},
    {"data-centers warning m", [](Patient &p) { p.protect(u"eww"_s); p.sites = {false, {u"w"_s}}; }},
    {"", [](Patient &p) { p.protect(u"ewn"_s, true); p.sites = {true, {u"e"_s, u"w"_s, u"w"_s}}; }},
    {"data-centers warning m", [](Patient &p) { p.protect(u"eew"_s, true); p.sites = {false, {u"e"_s}}; }},
    {"data-centers info m", [](Patient &p) { p.protect(u"eew"_s, true); p.sites = {true, {u"e"_s, u"w"_s, QString()}}; }},
    {"durability info m", [](Patient &p) { p.accepted.clear(); p.policy.backendServer = p.is('a').key; p.policy.mostLostTransactions = 0; }},
    {"failover-brake info m", [](Patient &p) { p.fleetSize = fleetSizeOf(QList<ClusterPtr>(20, std::make_shared<const Cluster>(p.fleet.cluster()))); }},
    {"", [](Patient &p) { p.fleetSize = {19, u"m:3306"_s}; }},
    {"", [](Patient &p) { p.fleetSize = {20, u"another:3306"_s}; }},
    {"", [](Patient &p) { p.fleetSize = {20, u"m:3306"_s}; p.policy.brakeMasters = 3; }},
};
// clang-format on

} // namespace

class TstDoctor : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachRuleFindsItsDefectAndNoOther()
    {
        QCOMPARE(outline(Patient().checks()), QString());
        QStringList untested = doctorRuleNames();
        for (const Defect &defect : kDefects) {
            Patient p;
            defect.cause(p);
            QCOMPARE(outline(p.checks()), QString::fromLatin1(defect.results));
            for (const Check &check : p.checks())
                untested.removeAll(check.rule);
        }
        QCOMPARE(untested, (QStringList{u"split-brain"_s, u"detached"_s})); // these need other trees
    }

    void aDetachedOldMasterIsToldToRejoin()
    {
        Patient p;
        p.fleet = FleetBuilder();
        p.fleet.master(u"m"_s);
        p.is('m').readOnly = true;
        QCOMPARE(outline(p.checks()), u"detached critical m"_s);
        QVERIFY(p.checks().first().remedy.endsWith(u"baton rejoin m:3306"));
    }

    void aMasterThatHasLostTransactionsIsNotToldToAcceptWrites()
    {
        Patient p;
        p.is('m').readOnly = true;
        p.is('m').gtidExecuted = p.is('m').serverUuid + u":1-5"_s;
        p.is('a').gtidExecuted = p.is('m').serverUuid + u":1-8"_s;
        QVERIFY2(p.cure().steps.value(0).lines.value(0).contains(u"has lost transactions"),
                 qPrintable(outline(p.checks())));
    }

    void theCureHasOneFragmentForAllAndTurnsSemiSyncOnLast()
    {
        QVERIFY(Patient().cure().steps.isEmpty());
        QRandomGenerator random(7);
        for (int round = 0; round < 300; ++round) {
            Patient p;
            for (int count = 0; count < 4; ++count)
                kDefects[random.bounded(int(kDefects.size()))].cause(p);
            const QList<Cure::Step> steps = p.cure().steps;
            QVERIFY(std::ranges::is_sorted(steps, {}, &Cure::Step::stage));
            // Servers with SET PERSIST need fewer lines than those without it.
            QSet<bool> canPersist;
            const Cluster cluster = p.fleet.cluster();
            for (const ServerPtr &one : cluster.servers)
                canPersist << (one->instance.version.isMySqlFamily() && one->instance.version.isAtLeast(8));
            QVERIFY(std::ranges::count(steps, CureStage::MyCnf, &Cure::Step::stage) <= canPersist.size());
            for (const Cure::Step &step : steps) {
                const QString lines = step.lines.join(u' ');
                QVERIFY2(!lines.contains(u"master_enabled=ON") || step.stage == CureStage::SemiSync, qPrintable(lines));
                QVERIFY2(!lines.contains(u"INSTALL") || step.stage == CureStage::Plugins, qPrintable(lines));
                QVERIFY2(!lines.contains(u"read_only=OFF") || step.stage != CureStage::MyCnf, qPrintable(lines));
            }
        }
    }

    void theCureRestartsTheMasterOnlyAfterASwitchover()
    {
        Patient p;
        p.ignorePersistedValues();
        p.policy.recoverNonWriteableMaster = false;
        p.config('m').startsAsReplica = p.config('a').startsAsReplica = true;
        p.set('a', "sync_binlog=0");
        p.set('b', "sync_binlog=0");
        QMap<CureStage, QString> hosts, lines;
        for (const Cure::Step &step : p.cure().steps) {
            for (const InstanceKey &key : step.servers)
                hosts[step.stage] += key.host;
            lines[step.stage] += step.lines.join(u' ');
        }
        using enum CureStage;
        QCOMPARE(hosts.keys(),
                 (QList{Variables, MyCnf, RestartReplicas, AwaitAcknowledgements, SemiSync, Baton, Switchover,
                        RestartOldMaster}));
        QCOMPARE(hosts.values().join(u' '), u"ab abm a m m m m m"_s);
        QVERIFY2(lines[MyCnf].contains(u"read_only=ON") && lines[MyCnf].contains(u"sync_binlog=1"),
                 qPrintable(lines[MyCnf]));
        QCOMPARE(lines[Switchover], u"sudo baton switchover main"_s);
        QCOMPARE(lines[Baton], uR"("RecoverNonWriteableMaster": true, "RejoinOldMaster": true,)"_s);
    }

    void aServerStartsAlthoughItDoesNotKnowAnOptionOfTheCure()
    {
        Patient p;
        p.ignorePersistedValues();
        p.set('a', "sync_binlog=0");
        p.startsWith('a', u"rpl_semi_sync_slave_enabled"_s, u"OFF"_s);
        const auto cure = [&p] { return cureLines(p.cure()).join(u'\n'); };
        QVERIFY2(cure().contains(u" loose_rpl_semi_sync_slave_enabled=ON") && cure().contains(u" sync_binlog=1"),
                 qPrintable(cure()));
        p.is('b').version = ServerVersion::parse(u"9.7.4"_s);
        QVERIFY2(cure().contains(u" loose_sync_binlog=1"), qPrintable(cure()));
    }

    void theCureLeadsFromTheFormerAdviceToAPolicy()
    {
        Patient p;
        p.ignorePersistedValues();
        p.accepted.clear();
        p.config('a').startsAsReplica = true;
        const QString cure = cureLines(p.cure()).join(u'\n');
        QVERIFY2(cure.contains(u"init_rpl_role='MASTER'") && cure.contains(u"Restart a:3306"), qPrintable(cure));
        QVERIFY2(cure.contains(u"\"Durability\": {\"alias=main\": \"lossless\"},"), qPrintable(cure));
        p.policy.applyPromotion = false;
        QVERIFY(!cureLines(p.cure()).join(u'\n').contains(u"Durability"));
        QVERIFY(p.checks().value(1).consequence.contains(u"because ApplyMySQLPromotionAfterMasterFailover is off"));
    }

    void theCureNeedsNoRestartWhereValuesCanBePersisted()
    {
        Patient p;
        p.set('a', "sync_binlog=0");
        p.startsWith('m', u"read_only"_s, u"OFF"_s);
        const QString cure = cureLines(p.cure()).join(u'\n');
        QVERIFY2(cure.contains(u"SET PERSIST sync_binlog=1") && cure.contains(u"SET PERSIST_ONLY read_only=ON"),
                 qPrintable(cure));
        QVERIFY2(!cure.contains(u"Restart") && !cure.contains(u"[mysqld]") && !cure.contains(u"GLOBAL read_only"),
                 qPrintable(cure));
    }

    void theCureLeavesToAPolicyWhatThatSets()
    {
        Patient p;
        p.ignorePersistedValues();
        p.protect();
        p.protection.reset();
        p.policy.recoverNonWriteableMaster = false;
        p.is('m').semiSync = {};
        p.config('m').variables.remove(u"rpl_semi_sync_master_enabled"_s);
        const QString cure = cureLines(p.cure()).join(u'\n');
        QVERIFY2(cure.contains(u"INSTALL PLUGIN") && cure.contains(u"rpl_semi_sync_slave_enabled=OFF"),
                 qPrintable(cure));
        QVERIFY2(!cure.contains(QRegularExpression(u"timeout|SET GLOBAL rpl|RecoverNonWriteable"_s)), qPrintable(cure));
    }

    void theCureStartsNoServerAsASemiSyncReplicaIfThatTruncatesItsBinlog()
    {
        const QString name = u"rpl_semi_sync_slave_enabled"_s;
        Patient p;
        for (const char host : {'m', 'a', 'b'}) {
            p.is(host).version = ServerVersion::parse(u"10.11.6-MariaDB"_s);
            p.startsWith(host, name, host == 'm' ? u"OFF"_s : u"ON"_s);
        }
        const auto cure = [&p] { return cureLines(p.cure()).join(u'\n'); };
        QVERIFY2(cure().contains(u"Upgrade to MariaDB"), qPrintable(cure()));
        p.protect();
        const QString results = outline(p.checks());
        QVERIFY2(results.contains(u"semi-sync-recovery warning ab") && !results.contains(u"semi-sync-restart"),
                 qPrintable(results));
        QVERIFY2(cure().contains(name + u"=OFF"_s) && !cure().contains(name + u"=ON"_s), qPrintable(cure()));
    }

    void theManualNamesEachRule()
    {
        QFile page(u"resources/docs/doctor.md"_s);
        QVERIFY(page.open(QIODevice::ReadOnly));
        const QString text = QString::fromUtf8(page.readAll());
        for (const QString &name : doctorRuleNames())
            QVERIFY2(text.contains(u'`' + name + u'`'), qPrintable(name));
    }

    void anyMixIsSortedSurvivesJsonAndCanBeSilenced()
    {
        QRandomGenerator random(42);
        for (int round = 0; round < 300; ++round) {
            Patient p;
            for (int count = 0; count < 6; ++count)
                kDefects[random.bounded(int(kDefects.size()))].cause(p);
            const QList<Check> checks = p.checks();
            QVERIFY(std::ranges::is_sorted(checks, {}, &Check::severity));
            QVERIFY(std::ranges::none_of(checks, &QString::isEmpty, &Check::remedy));
            QVERIFY(!checkLines(checks).join(u' ').contains(u'\n'));
            JsonWriter out;
            writeChecks(out, checks);
            QVERIFY(readChecks(QJsonDocument::fromJson(out.result()).array()) == checks);
            QList<Check> left = checks;
            left.removeIf([](const Check &one) {
                return doctorRuleNames().contains(one.rule) || one.consequence.startsWith(u"The rule");
            });
            QCOMPARE(outline(p.checks(doctorRuleNames())), outline(left));
        }
    }

    void aLongerTimeoutDoesNotStallAReplica()
    {
        Patient p;
        p.is('a').semiSync.masterEnabled = true;
        p.is('a').semiSync.masterTimeoutMs = 1000;
        QCOMPARE(p.checks().value(0).remedy,
                 u"SET GLOBAL rpl_semi_sync_master_enabled=OFF; SET GLOBAL rpl_semi_sync_master_timeout=3600000; "
                 "-- my.cnf: rpl_semi_sync_master_enabled=OFF, rpl_semi_sync_master_timeout=3600000"_s);
    }

    void aServerThatIgnoresPersistedValuesGetsMyCnfLines()
    {
        Patient p;
        p.set('a', "persisted_globals_load=OFF time_zone=+01:00");
        QCOMPARE(p.checks().value(0).remedy, u"SET GLOBAL time_zone='+00:00'; -- my.cnf: default_time_zone='+00:00'"_s);
    }

    void remediesQuoteWhatServersSay()
    {
        Patient p;
        p.set('m', "time_zone=x';\\");
        QCOMPARE(p.checks().value(0).remedy, u"SET PERSIST time_zone='x'';\\\\';"_s);
        p.is('a').key.host = u"a'$(b)"_s;
        QCOMPARE(p.checks().last().remedy, u"baton doctor -i 'a'\\''$(b):3306'"_s);
    }

    void groupMembersGetOnlyTheirRules()
    {
        for (const bool isGalera : {false, true}) {
            Patient p;
            for (const char host : {'m', 'a', 'b'}) {
                Instance &is = p.is(host);
                is.replication = {};
                is.semiSync = {};
                is.readOnly = false;
                is.group.name = u"g"_s;
                is.group.memberState = u"ONLINE"_s;
                is.group.isGalera = isGalera;
                p.config(host).variables[u"read_only"_s].atStart = u"OFF"_s;
            }
            p.set('a', "sync_binlog=0 relay_log_recovery=OFF sql_mode=C");
            QCOMPARE(outline(p.checks()),
                     (isGalera ? QString() : u"sync-binlog warning a; "_s) + u"sql-mode warning a"_s);
        }
    }

    void readinessSaysNothingTwice()
    {
        Rehearsal rehearsal;
        rehearsal.servers[keyOf(u"m"_s)].startsWritable = true;
        rehearsal.servers[keyOf(u"a"_s)].missingAccounts = {u"repl"_s};
        rehearsal.servers[keyOf(u"a"_s)].reordering = u"replica_preserve_commit_order=OFF"_s;
        const auto left = [&rehearsal](const Patient &p) {
            GateContext context;
            context.isLeader = true;
            const auto readiness = readinessOf(p.fleet.cluster(), context, p.policy, at(0s), rehearsal);
            return outline(withoutRepeats(p.checks(), readiness.value_or(Readiness())));
        };
        const QRegularExpression said(
            u"^(loss-limit|durability|no-writer|no-candidate|replication-account|semi-sync(-wait-point|-timeout)? |read-only-restart w|version w|binlog-number w)"_s);
        for (const Defect &defect : kDefects) {
            Patient p;
            defect.cause(p);
            if (!p.rehearsal.servers.isEmpty()) // readiness gets another one here
                continue;
            const QString all = outline(p.checks());
            QStringList expected = all.split(u"; "_s);
            expected.removeIf([&said](const QString &one) { return one.contains(said); });
            QCOMPARE(left(p), expected.join(u"; "));
        }
        Patient p;
        p.policy.pseudoGtid.emplace();
        for (const char host : {'a', 'b'}) {
            p.server(host).noGtid(4, 4);
            p.set(host, "slave_preserve_commit_order=OFF");
        }
        QCOMPARE(left(p), u"commit-order warning b; gtid info ab"_s);
    }
};

BATON_TEST(TstDoctor)
#include "tst_doctor.moc"
