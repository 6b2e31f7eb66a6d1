// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/doctor/subject.h"
#include "model/gtid/savedtransactions.h"
#include "model/planning/changes/rebuilding.h"
#include "model/topology/skippedtransactions.h"

#include <algorithm>

namespace baton::doctor {

using namespace Qt::StringLiterals;

Verdict syncBinlog(const Subject &s)
{
    const QString name = u"sync_binlog"_s;
    const bool isUnread = s.instance.group.isGalera && !s.all.behind.contains(s.instance.key);
    if (!s.instance.logBin || isUnread || s.config.number(name) == 1)
        return {};
    return Advice{
        Phrase(u"With %1, a host crash can drop committed transactions from the binlog.").arg(s.setting(name)),
        s.set(name, u"1"_s)};
}

Verdict binlogEngine(const Subject &s)
{
    if (!s.instance.hasInnoDbBinlog)
        return {};
    return Advice{
        QStringLiteral(
            "Its binlog is in InnoDB, so Baton promotes and repoints no server of this cluster, and does not check semi-sync or sync_binlog."),
        QStringLiteral("Remove binlog_storage_engine from my.cnf, and restart it."), CheckSeverity::Critical};
}

Verdict flushLog(const Subject &s)
{
    const QString name = u"innodb_flush_log_at_trx_commit"_s;
    // A Galera node recovers from the other nodes. MariaDB's 3 is as durable as 1.
    if (s.instance.group.isGalera || s.config.number(name) == 1 || s.config.number(name) == 3)
        return {};
    return Advice{Phrase(u"With %1, a host crash can lose the last second of commits.").arg(s.setting(name)),
                  s.set(name, u"1"_s)};
}

Verdict relayLogRecovery(const Subject &s)
{
    const QString name = u"relay_log_recovery"_s;
    const ServerConfig::Variable variable = s.config.variables.value(name);
    // MariaDB with GTID discards its relay logs at every start.
    if (variable.atStart.value_or(variable.value) == u"ON" || s.instance.replication.gtidUse == GtidUse::MariaDb)
        return {};
    if (s.instance.usesGtid() && s.instance.semiSync.replicaStatus)
        return Advice{
            QStringLiteral("With relay_log_recovery=OFF a crash can break replication, but with ON a restart discards "
                           "acknowledged transactions that are not applied yet."),
            s.setAtStart(name, u"ON"_s), CheckSeverity::Info};
    return Advice{
        QStringLiteral("With relay_log_recovery=OFF, a crash can leave a damaged relay log that breaks replication."),
        s.setAtStart(name, u"ON"_s)};
}

Verdict unfinishedRebuild(const Subject &s)
{
    if (s.config.isBeingCloned)
        return Advice{
            QStringLiteral("A clone is replacing its data."),
            QStringLiteral(
                "Change nothing there until the clone has ended. performance_schema.clone_status shows its state.")};
    const bool isIdle = s.instance.readOnly && !s.instance.replicaRunning();
    if (!isIdle || !(s.config.hasFailedClone || isPartlyRebuilt(s.server)))
        return {};
    return Advice{QStringLiteral("Its rebuild has not finished, so it may lack data."),
                  Phrase(u"Do not start its replication, and do not make it writable. To see what to do, run: %1")
                      .arg(command(u"explain"_s, s.instance.key))};
}

Verdict skipReplicaStart(const Subject &s)
{
    const ServerConfig::Variable variable = s.config.variables.value(u"skip_slave_start"_s);
    if (!variable.isPersisted || variable.atStart != u"ON")
        return {};
    return Advice{
        QStringLiteral("skip_replica_start=ON is persisted, so the server does not replicate after a restart. "
                       "An interrupted rebuild leaves that setting."),
        u"RESET PERSIST IF EXISTS skip_replica_start;"_s};
}

Verdict binlogProgram(const Subject &s)
{
    const Policy &policy = s.all.policy;
    const bool isMariaDb = s.instance.version.isMariaDb();
    // Any client may write the first tagged GTID.
    const bool knowsTags = !isMariaDb && s.instance.version.isAtLeast(8, 3);
    const bool lacksAny = isMariaDb ? policy.lacksMariaDbBinlog : policy.lacksMySqlBinlog;
    const bool canRebuild = policy.hasHooksToRebuild || canClone(s.instance, s.instance).ok();
    if (!s.isMaster || !canRebuild || !(lacksAny || (knowsTags && policy.lacksTaggedBinlog)))
        return {};
    const BinlogProgram program = knowsTags ? BinlogProgram::MySqlWithTags : binlogProgramFor(s.instance);
    return Advice{
        lacksAny
            ? QStringLiteral("A rebuild cannot save the transactions that only an old master has.")
            : QStringLiteral(
                "The installed mysqlbinlog fails on tagged GTIDs, so a rebuild may be unable to save transactions."),
        Phrase(u"Install %1 in the PATH of every Baton node. The package %2 has it.")
            .arg(binlogProgramName(program), binlogProgramPackage(program)),
        policy.hasHooksToRebuild && policy.rejoinOldMaster ? CheckSeverity::Warning : CheckSeverity::Info};
}

Verdict unsavedRebuild(const Subject &s)
{
    const Policy &policy = s.all.policy;
    if (!s.isMaster || !policy.hasHooksToRebuild || !policy.rejoinOldMaster || policy.requireSavedTransactions)
        return {};
    Remedy remedy;
    remedy.text = QStringLiteral("Set RequireSavedTransactions to true.");
    remedy.keys = {enabledKey(u"RequireSavedTransactions"_s)};
    return Advice{
        QStringLiteral("An automatic rebuild deletes an old master's own transactions even if it cannot save them."),
        remedy};
}

Verdict rebuildHook(const Subject &s)
{
    if (!s.config.failedRebuildTrial.isEmpty())
        return Advice{
            Phrase(u"This node cannot rebuild it or copy from it. The trial of the rebuild hook has failed %1")
                .arg(s.config.failedRebuildTrial),
            QStringLiteral(
                "Fix that on every Baton node. To repeat the trial: sudo baton hooks --try RebuildOldMasterProcesses")};
    if (!s.isMaster || !s.config.lacksRebuildTrial)
        return {};
    return Advice{
        QStringLiteral("The rebuild hook offers no trial, so only a rebuild shows whether it works on this node."),
        QStringLiteral("Let its script check the servers in BATON_TRIAL_SERVERS, as the sample mariadb-rebuild does."),
        CheckSeverity::Info};
}

} // namespace baton::doctor
