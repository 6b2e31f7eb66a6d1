// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/doctor/subject.h"
#include "model/gtid/missingtransactions.h"
#include "model/planning/completehistory.h"
#include "model/topology/fedmasters.h"
#include "model/topology/identity.h"
#include "model/topology/stalledreplicas.h"

#include <algorithm>

namespace baton::doctor {

using namespace Qt::StringLiterals;

namespace {

const QString kNetTimeout = u"slave_net_timeout"_s;
constexpr qint64 kUsualNetTimeout = 60, kRecommendedNetTimeout = 4;
constexpr qint64 kSecondsPerDay = 86'400;

/// Restarting replication can discard the relay log, which may then be the only copy of acknowledged writes.
bool isSourceDown(const Subject &s)
{
    const ServerPtr source = s.all.cluster.find(s.instance.replication.master);
    return source && !source->observation.valid();
}

Remedy setHeartbeat(const Subject &s)
{
    const double period = double(std::min(s.config.number(kNetTimeout), kRecommendedNetTimeout)) / 2;
    return s.changeSource(u"HEARTBEAT_PERIOD="_s + QString::number(period));
}

} // namespace

Verdict noCandidate(const Subject &s)
{
    Phrases reasons;
    for (const ServerProblem &problem : s.all.problems) {
        if (problem.rule == u"no-candidate" && problem.server == s.instance.key)
            reasons << problem.verdict.why;
    }
    if (reasons.isEmpty())
        return {};
    if (s.all.cluster.servers.size() == 1)
        return Advice{
            QStringLiteral("No replica was found that could take over, so writes stop when this master fails."),
            QStringLiteral("Add a replica with a binlog and without filters, or name a disconnected one with -i."),
            CheckSeverity::Critical};
    return Advice{Phrase(u"Writes stop when this master fails: %1.").arg(reasons.join(u"; ")),
                  command(u"doctor remedies -i"_s, s.instance.key), CheckSeverity::Critical};
}

Verdict serverName(const Subject &s)
{
    const auto isName = [](const QString &host) { return !host.isEmpty() && !isIpAddress(host); };
    const QString &host = s.instance.key.host;
    const bool hasName = isName(s.instance.reportHost);
    const bool isByAddress = s.config.isFoundByAddress || (isIpAddress(host) && !isLoopback(host));
    if (!isByAddress || (!hasName && !isName(s.all.master.key.host)))
        return {};
    return Advice{
        QStringLiteral("Baton knows it by its IP address, to which a failover points the replicas. If the address "
                       "changes, as that of a pod does, they stop replicating."),
        QStringLiteral("Set report_host on each server to a name that all can resolve, and MySQLHostnameResolveMethod "
                       "to @@report_host. If the addresses never change, silence this rule."),
        hasName ? CheckSeverity::Warning : CheckSeverity::Info};
}

Verdict binlogReaders(const Subject &s)
{
    if (s.config.unidentifiedReaders <= 0)
        return {};
    return Advice{
        Phrase(
            u"%1 of its binlog readers were not found as replicas, so they are neither checked nor moved in a failover.")
            .arg(s.config.unidentifiedReaders),
        QStringLiteral(
            "Set report_host and report_port on each replica, or silence this rule for backup and CDC clients.")};
}

Verdict replicationStopped(const Subject &s)
{
    if (s.instance.belongsToGroup() && !s.instance.group.isOnline())
        return Advice{
            QStringLiteral("It is not an online member of its group, so the group survives one failure less."),
            QStringLiteral("Find the cause in its error log, and let it rejoin the group.")};
    if (s.isMaster || s.instance.belongsToGroup() || !s.instance.isReplica() || s.instance.replicaRunning()
        || isSourceDown(s))
        return {};
    const bool isAnyRunning =
        std::ranges::any_of(s.all.candidates, [](const ServerPtr &one) { return one->instance.replicaRunning(); });
    return Advice{
        QStringLiteral("Its IO thread or SQL thread is not running, so it falls behind and can be lost in a failover."),
        Phrase(u"Fix any error in its replica status, then run: %1")
            .arg(u"%1; %2;"_s.arg(s.config.statements.stopReplication, s.config.statements.startReplication)),
        s.isCandidate && !isAnyRunning ? CheckSeverity::Critical : CheckSeverity::Warning};
}

Verdict replicationStalled(const Subject &s)
{
    // The command probes once, and has no earlier state that would say this.
    Instance replica = s.instance;
    if (masterWithSameServerId(replica, [&s](const InstanceKey &key) { return s.all.cluster.find(key); }))
        replica.replication.stall = Stall::SameServerId;
    if (!replica.isStalled())
        return {};
    return Advice{QStringLiteral("It does not get what the master writes, although it may report no error and no lag."),
                  describeStall(replica), CheckSeverity::Critical};
}

Verdict storedAccount(const Subject &s)
{
    // MySQL 8 keeps the account in mysql.slave_master_info, unless it came with START REPLICA.
    if (!s.isMySql8() || !s.instance.replicaRunning() || s.instance.replicationCredentialsAvailable
        || !s.instance.refused.isEmpty() || s.config.value(u"master_info_repository"_s) == u"FILE"
        || !s.all.policy.credentialsQuery.isEmpty() || !s.all.policy.replicationUser.isEmpty())
        return {};
    return Advice{
        QStringLiteral(
            "Its replication account is not stored, so it cannot log in again once Baton has stopped its IO thread."),
        QStringLiteral("Set ReplicationCredentialsQuery, or store the account with CHANGE REPLICATION SOURCE.")};
}

Verdict writableReplica(const Subject &s)
{
    if (s.instance.readOnly || isFedMaster(s.all.cluster, s.server))
        return {};
    return Advice{QStringLiteral("The replica is writable, so a stray write makes it diverge from its master."),
                  s.set(u"read_only"_s, u"ON"_s)};
}

Verdict heartbeat(const Subject &s)
{
    const std::optional<double> period = s.config.heartbeatSeconds;
    if (!period || isSourceDown(s) || (*period > 0 && *period < double(s.config.number(kNetTimeout))))
        return {};
    return Advice{Phrase(u"With a heartbeat period of %1 s and %2, it cannot tell an idle master from a dead one.")
                      .arg(QString::number(*period), s.setting(kNetTimeout)),
                  setHeartbeat(s)};
}

Verdict netTimeout(const Subject &s)
{
    if (s.config.number(kNetTimeout) <= kUsualNetTimeout || isSourceDown(s))
        return {};
    Remedy remedy =
        s.set({{kNetTimeout, QString::number(kRecommendedNetTimeout)}}, {}, setHeartbeat(s).text.chopped(1));
    remedy += setHeartbeat(s);
    return Advice{
        Phrase(u"With %1, a broken connection goes unnoticed for that many seconds while the replica reports no lag.")
            .arg(s.setting(kNetTimeout)),
        remedy};
}

Verdict binlog(const Subject &s)
{
    if (s.all.candidates.isEmpty() || (s.instance.logBin && s.instance.logReplicaUpdates))
        return {};
    const QString updates =
        s.isMySql8() && s.instance.version.isAtLeast(8, 0, 26) ? u"log_replica_updates"_s : u"log_slave_updates"_s;
    // Not in the common lines: a bare log_bin would rename the binlog of the other servers.
    Remedy remedy = s.instance.logBin ? Remedy() : Remedy(u"my.cnf: log_bin"_s);
    remedy.text = (s.instance.logBin ? u"my.cnf: "_s : u"my.cnf: log_bin, "_s) + updates + u"=ON"_s;
    remedy.options.insert(updates, u"ON"_s);
    remedy.needsRestart = true;
    return Advice{
        QStringLiteral(
            "It does not write replicated transactions to a binlog, so other replicas cannot catch up from it."),
        remedy};
}

Verdict binlogRetention(const Subject &s)
{
    constexpr qint64 kShortest = 3600;
    const QString inSeconds = u"binlog_expire_logs_seconds"_s;
    const QString inDays = u"expire_logs_days"_s;
    const bool usesSeconds = s.config.number(inSeconds) > 0;
    const qint64 kept =
        usesSeconds ? s.config.number(inSeconds) : qRound64(s.config.value(inDays).toDouble() * kSecondsPerDay);
    // A candidate inherits the replicas of its master. -1: nobody would read this binlog.
    const qint64 behind =
        std::max(s.all.behind.value(s.instance.key, -1), s.isCandidate ? s.all.behind.value(s.all.master.key, -1) : -1);
    const bool purges = s.instance.logBin && kept > 0 && s.config.value(u"binlog_expire_logs_auto_purge"_s) != u"OFF";
    if (!purges || behind < 0 || kept >= std::max(kShortest, 2 * behind))
        return {};
    const qint64 days = 2 * behind / kSecondsPerDay + 1;
    const QString &name = usesSeconds ? inSeconds : inDays;
    return Advice{
        Phrase(u"With %1, binlogs can be purged that a lagging or delayed replica still needs after a failover.")
            .arg(s.setting(name)),
        s.set(name, QString::number(usesSeconds ? days * kSecondsPerDay : days)),
        kept <= behind ? CheckSeverity::Critical : CheckSeverity::Warning};
}

Verdict gtid(const Subject &s)
{
    if (s.instance.usesGtid())
        return {};
    const bool isMariaDb = s.instance.version.isMariaDb();
    Remedy remedy = s.changeSource(isMariaDb ? u"USE_GTID=slave_pos"_s : u"AUTO_POSITION=1"_s, true);
    if (!isMariaDb && s.instance.gtidMode != u"ON")
        remedy.text = command(u"doctor remedies -i"_s, s.all.master.key);
    if (s.all.policy.pseudoGtid)
        return Advice{QStringLiteral("It relies on Pseudo-GTID, so a failover has to search binlogs to move it."),
                      remedy, CheckSeverity::Info};
    return Advice{
        QStringLiteral("It replicates without GTID, so a failover may be unable to move it to the new master."),
        remedy};
}

Remedy gtidMode(const Subject &s)
{
    Remedy remedy;
    if (s.instance.version.isMariaDb())
        return remedy;
    remedy.options = {{u"enforce_gtid_consistency"_s, u"ON"_s}, {u"gtid_mode"_s, u"ON"_s}};
    if (!s.instance.version.isAtLeast(5, 7, 6))
        return remedy += QStringLiteral("Stop all writes, and restart all servers together with the lines below.");
    const QStringList modes{u"OFF"_s, u"OFF_PERMISSIVE"_s, u"ON_PERMISSIVE"_s, u"ON"_s};
    // Each step is persisted, so that a server which restarts meanwhile has values that fit each other and the other servers.
    const QString set = s.canPersist() ? u"SET PERSIST "_s : u"SET GLOBAL "_s;
    const QList<std::pair<CureStage, QString>> all{
        {CureStage::GtidConsistency, set + u"enforce_gtid_consistency=ON;"_s},
        {CureStage::GtidOffPermissive, set + u"gtid_mode=OFF_PERMISSIVE;"_s},
        {CureStage::GtidOnPermissive, set + u"gtid_mode=ON_PERMISSIVE;"_s},
        {CureStage::GtidOn, set + u"gtid_mode=ON;"_s}};
    if (s.isMaster && s.instance.gtidMode != u"ON" && s.config.value(u"enforce_gtid_consistency"_s) != u"ON")
        remedy.statements = {{CureStage::GtidWarn, u"SET GLOBAL enforce_gtid_consistency=WARN;"_s},
                             {CureStage::AwaitViolations, {}}};
    if (s.instance.gtidMode != u"ON")
        remedy.statements << all.first() << all.mid(std::max<qsizetype>(0, modes.indexOf(s.instance.gtidMode)) + 1)
                          << std::pair(CureStage::AwaitAnonymous, QString());
    return remedy;
}

Verdict commitOrder(const Subject &s)
{
    const QString workers = u"slave_parallel_workers"_s;
    const QString preserve = u"slave_preserve_commit_order"_s;
    const QString type = u"slave_parallel_type"_s;
    // MariaDB always keeps the order within a GTID domain.
    if (s.instance.version.isMariaDb() || s.config.number(workers) <= 1 || s.config.value(preserve) == u"ON")
        return {};
    Subject::Assignments cure{{preserve, u"ON"_s}};
    if (s.config.value(type) == u"DATABASE")
        cure.prepend({type, u"LOGICAL_CLOCK"_s});
    const bool needsBinlog =
        !s.instance.version.isAtLeast(8, 0, 19) && !(s.instance.logBin && s.instance.logReplicaUpdates);
    if (needsBinlog || !s.config.variables.contains(preserve))
        cure = {{workers, u"0"_s}};
    return Advice{
        QStringLiteral(
            "Its parallel workers commit out of order, so a crash or failover can leave gaps in its transactions."),
        s.set(cure, s.config.statements.stopSqlThread, s.config.statements.startSqlThread)};
}

Verdict errant(const Subject &s)
{
    if (s.instance.gtidErrant.isEmpty() || isFedMaster(s.all.cluster, s.server))
        return {};
    return Advice{
        QStringLiteral(
            "It has errant transactions, which can break replication or spread to other servers in a failover."),
        s.instance.version.isMariaDb()
            ? Phrase(u"Save the data that only this replica has, then rebuild it from its master.")
            : Phrase(u"Rebuild it, or if its data equals the master's, run: %1")
                  .arg(command(u"gtid-errant-inject-empty"_s, s.instance.key)),
        CheckSeverity::Critical};
}

Verdict sameUuid(const Subject &s)
{
    const auto isTwin = [&s](const ServerPtr &other) {
        return other->instance.serverUuid == s.instance.serverUuid && other->observation.valid()
            && areDifferentServers(other->instance, s.instance);
    };
    if (s.instance.serverUuid.isEmpty() || std::ranges::none_of(s.all.cluster.servers, isTwin))
        return {};
    return Advice{
        QStringLiteral(
            "It has the server_uuid of another server, so they disconnect each other, and a failover loses one."),
        QStringLiteral("Stop the server that is the copy, delete auto.cnf in its data directory, and start it again."),
        CheckSeverity::Critical};
}

Verdict missingTransactions(const Subject &s)
{
    const QString consequence =
        QStringLiteral("It has lost transactions that other servers have, and cannot get them again.");
    if (const Status kept = checkKeepsGtids(s.server); !kept.ok())
        return Advice{consequence, Phrase(u"%1.").arg(kept.error().message), CheckSeverity::Critical};
    if (!s.instance.readOnly)
        return {};
    if (const Status complete = s.isMaster ? checkHasSentTransactions(s.all.cluster, s.server)
                                           : checkHasOwnTransactions(s.server, s.all.master);
        !complete.ok())
        return Advice{consequence, Phrase(u"%1.").arg(complete.error().message), CheckSeverity::Critical};
    if (s.isMaster || (!mayHaveDiscardedOwn(s.instance, s.all.master) && !hasResumedWithoutOwn(s.server, s.all.master)))
        return {};
    return Advice{
        QStringLiteral(
            "Its binlog lacks transactions with its own server_id that the master has, so it may lack their rows."),
        QStringLiteral("Rebuild it, unless it was loaded from a dump after it had been the master.")};
}

Verdict failoverBrake(const Subject &s)
{
    constexpr qsizetype kLargeFleet = 20;
    const FleetSize &fleet = s.all.fleet;
    if (!s.isMaster || s.all.policy.brakeMasters > 0 || fleet.clusters < kLargeFleet
        || fleet.firstCluster != s.all.cluster.name)
        return {};
    return Advice{Phrase(u"A network fault could start failovers in %1 clusters at once.").arg(fleet.clusters),
                  QStringLiteral("Set FailoverBrakeMasters to the most masters that share one host or rack."),
                  CheckSeverity::Info};
}

} // namespace baton::doctor
