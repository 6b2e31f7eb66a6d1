// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/doctor/subject.h"
#include "model/gtid/savedtransactions.h"
#include "model/planning/changes/rebuilding.h"
#include "model/topology/losslessness.h"

#include <algorithm>

namespace baton::doctor {

using namespace Qt::StringLiterals;

namespace {

const QString kMasterEnabled = u"rpl_semi_sync_master_enabled"_s;
const QString kReplicaEnabled = u"rpl_semi_sync_slave_enabled"_s;
const QString kWaitPoint = u"rpl_semi_sync_master_wait_point"_s;
const QString kWaitsAlone = u"rpl_semi_sync_master_wait_no_slave"_s;
const QString kAckTimeout = u"rpl_semi_sync_master_timeout"_s;

bool acknowledges(const Instance &replica)
{
    return replica.semiSync.replicaEnabled && replica.semiSync.replicaStatus;
}

bool couldAcknowledge(const Instance &replica)
{
    return replica.replicaRunning() && !acknowledges(replica);
}

bool anyCouldAcknowledge(const Overview &all)
{
    return std::ranges::any_of(all.candidates, [](const ServerPtr &one) { return couldAcknowledge(one->instance); });
}

int neededAcks(const Overview &all)
{
    return std::max(1, all.master.semiSync.waitForReplicaCount);
}

qsizetype acknowledging(const Overview &all)
{
    return std::ranges::count_if(all.replicas, [](const ServerPtr &one) { return acknowledges(one->instance); });
}

/// Stricter semi-sync is only advised while it cannot block the master's commits.
bool semiSyncWorks(const Overview &all)
{
    const SemiSync &state = all.master.semiSync;
    return state.masterEnabled && state.masterStatus && state.clients >= neededAcks(all);
}

/// Empty when it has both plugins.
QString installPlugins(const Subject &s)
{
    const bool hasMaster = s.config.variables.contains(kMasterEnabled);
    const bool hasReplica = s.config.variables.contains(kReplicaEnabled);
    if (s.instance.semiSync.available || (hasMaster && hasReplica))
        return {};
    const bool newNames = hasMaster || hasReplica ? s.instance.semiSync.sourceWords
                                                  : s.isMySql8() && s.instance.version.isAtLeast(8, 0, 26);
    const QString install = u"INSTALL PLUGIN rpl_semi_sync_%1 SONAME 'semisync_%1.so';"_s;
    QStringList statements;
    if (!hasMaster)
        statements << install.arg(newNames ? u"source"_s : u"master"_s);
    if (!hasReplica)
        statements << install.arg(newNames ? u"replica"_s : u"slave"_s);
    return s.instance.superReadOnly
        ? u"SET GLOBAL super_read_only=OFF; %1 SET GLOBAL super_read_only=ON;"_s.arg(statements.join(u' '))
        : statements.join(u' ');
}

QString startAcknowledging(const Subject &s)
{
    return s.config.variables.contains(kReplicaEnabled)
        ? s.set({{kReplicaEnabled, u"ON"_s}}, {}, s.config.statements.restartIoThread)
        : installPlugins(s);
}

QString addAcknowledgingReplica()
{
    return QStringLiteral("Add a semi-sync replica, or repair one that is down or behind.");
}

/// A replica that is, or starts as, a semi-sync master without replicas of its own.
bool isLonelySource(const Subject &s)
{
    return !s.isMaster && !s.all.behind.contains(s.instance.key) && s.instance.semiSync.clients == 0
        && (s.instance.semiSync.masterEnabled || s.config.variables.value(kMasterEnabled).atStart == u"ON"_s);
}

/// Makes semi-sync stricter without stalling a replica, see semiSyncStall().
QString tighten(const Subject &s, Subject::Assignments assignments)
{
    if (isLonelySource(s))
        assignments.prepend({kMasterEnabled, u"OFF"_s});
    return s.set(assignments);
}

Advice setAtRunTime(const Subject &s, const QString &name)
{
    return {QStringLiteral("%1 was set at run time, so a restart reverts it unless my.cnf has it too.")
                .arg(s.setting(name)),
            s.setAtStart(name, s.config.value(name)), CheckSeverity::Info};
}

} // namespace

Verdict syncBinlog(const Subject &s)
{
    const QString name = u"sync_binlog"_s;
    const bool isUnread = s.instance.group.isGalera && !s.all.behind.contains(s.instance.key);
    if (!s.instance.logBin || isUnread || s.config.number(name) == 1)
        return {};
    return Advice{
        QStringLiteral("With %1, a host crash can drop committed transactions from the binlog.").arg(s.setting(name)),
        s.set(name, u"1"_s)};
}

Verdict flushLog(const Subject &s)
{
    const QString name = u"innodb_flush_log_at_trx_commit"_s;
    // A Galera node recovers from the other nodes. MariaDB's 3 is as durable as 1.
    if (s.instance.group.isGalera || s.config.number(name) == 1 || s.config.number(name) == 3)
        return {};
    return Advice{QStringLiteral("With %1, a host crash can lose the last second of commits.").arg(s.setting(name)),
                  s.set(name, u"1"_s)};
}

Verdict relayLogRecovery(const Subject &s)
{
    const QString name = u"relay_log_recovery"_s;
    const ServerConfig::Variable variable = s.config.variables.value(name);
    // MariaDB with GTID discards its relay logs at every start.
    if (variable.atStart.value_or(variable.value) == u"ON" || s.instance.replication.gtidUse == GtidUse::MariaDb)
        return {};
    if (s.instance.usesGtid() && acknowledges(s.instance))
        return Advice{
            QStringLiteral("With relay_log_recovery=OFF a crash can break replication, but with ON a restart discards "
                           "acknowledged transactions that are not applied yet."),
            s.setAtStart(name, u"ON"_s), CheckSeverity::Info};
    return Advice{
        QStringLiteral("With relay_log_recovery=OFF, a crash can leave a damaged relay log that breaks replication."),
        s.setAtStart(name, u"ON"_s)};
}

/// Gives one step at a time, because a master that is enabled before its replicas blocks commits.
Verdict semiSync(const Subject &s)
{
    const SemiSync &master = s.all.master.semiSync;
    if (s.isMaster && master.masterEnabled && !master.masterStatus)
        return Advice{
            QStringLiteral(
                "Semi-sync has fallen back to asynchronous replication, so a failover can lose committed writes."),
            addAcknowledgingReplica(), CheckSeverity::Critical};
    if (master.masterEnabled || s.all.candidates.isEmpty())
        return {};
    const auto step = [](int number, const QString &remedy) {
        return Advice{
            QStringLiteral(
                "Semi-sync is off, so a failover can lose committed writes (step %1 of 3: plugins, replicas, master).")
                .arg(number),
            remedy};
    };
    if (const QString install = installPlugins(s); !install.isEmpty())
        return step(1, install);
    if (!master.available)
        return {};
    if (acknowledging(s.all) < neededAcks(s.all)) {
        if (s.isMaster)
            return anyCouldAcknowledge(s.all) ? Verdict() : step(2, addAcknowledgingReplica());
        return couldAcknowledge(s.instance) ? step(2, startAcknowledging(s)) : Verdict();
    }
    const QString name = master.sourceWords ? u"rpl_semi_sync_source_enabled"_s : kMasterEnabled;
    return s.isMaster ? step(3, u"SET GLOBAL %1=ON;"_s.arg(name)) : Verdict();
}

Verdict semiSyncReplicas(const Subject &s)
{
    const SemiSync &master = s.all.master.semiSync;
    const int spare = master.clients - neededAcks(s.all);
    if (!master.masterEnabled || spare > 0 || (spare == 0 && s.all.policy.enforceExactSemiSync))
        return {};
    if (s.isMaster ? anyCouldAcknowledge(s.all) : !couldAcknowledge(s.instance))
        return {};
    const QString remedy = s.isMaster ? addAcknowledgingReplica() : startAcknowledging(s);
    if (spare < 0)
        return Advice{
            QStringLiteral("Too few replicas acknowledge, so commits on the master block or are unprotected."), remedy,
            CheckSeverity::Critical};
    return Advice{
        QStringLiteral("No acknowledging replica is spare, so semi-sync cannot continue if one fails or is promoted."),
        remedy, s.isMaster ? CheckSeverity::Info : CheckSeverity::Warning};
}

Verdict semiSyncPlugin(const Subject &s)
{
    const QString install = s.all.master.semiSync.masterEnabled ? installPlugins(s) : QString();
    if (install.isEmpty())
        return {};
    return Advice{QStringLiteral("A semi-sync plugin is missing, so semi-sync ends here when the roles change."),
                  install};
}

Verdict semiSyncWaitPoint(const Subject &s)
{
    if (!semiSyncWorks(s.all) || !s.config.variables.contains(kMasterEnabled) || s.instance.semiSync.waitsAfterSync)
        return {};
    return Advice{
        QStringLiteral("As master it can show clients a commit that no replica has, which a failover then loses."),
        s.config.variables.contains(kWaitPoint) ? tighten(s, {{kWaitPoint, u"AFTER_SYNC"_s}, {kWaitsAlone, u"ON"_s}})
                                                : QStringLiteral("Upgrade to a version that has AFTER_SYNC.")};
}

Verdict semiSyncTimeout(const Subject &s)
{
    const quint64 timeout = s.instance.semiSync.masterTimeoutMs;
    if (!semiSyncWorks(s.all) || !s.config.variables.contains(kAckTimeout) || timeout >= kLosslessTimeoutMs)
        return {};
    return Advice{
        QStringLiteral(
            "As master it stops waiting for replicas after %1 ms, so a network partition can lose committed writes.")
            .arg(timeout),
        tighten(s, {{kAckTimeout, QString::number(kLosslessTimeoutMs)}})};
}

Verdict semiSyncStall(const Subject &s)
{
    if (!isLonelySource(s) || !s.instance.logReplicaUpdates || s.config.value(kWaitsAlone) == u"OFF")
        return {};
    return Advice{
        QStringLiteral(
            "It is configured as a semi-sync master without replicas, so its SQL thread can stall until the semi-sync timeout."),
        s.set(kMasterEnabled, u"OFF"_s)};
}

Verdict semiSyncRestart(const Subject &s)
{
    if (!s.all.master.semiSync.masterEnabled)
        return {};
    const auto isSafe = [](const QString &value) {
        return value == u"ON" || value == u"AFTER_SYNC" || value.toULongLong() >= kLosslessTimeoutMs;
    };
    Verdict doubt;
    for (const QString &name : {kWaitPoint, kWaitsAlone, kAckTimeout, s.isMaster ? kMasterEnabled : kReplicaEnabled}) {
        const ServerConfig::Variable variable = s.config.variables.value(name);
        if (!isSafe(variable.value))
            continue;
        if (variable.atStart && !isSafe(*variable.atStart))
            return Advice{QStringLiteral("A restart sets %1=%2, and a failover can then lose committed writes.")
                              .arg(variable.name, *variable.atStart),
                          s.setAtStart(name, variable.value)};
        if (variable.isSetAtRunTime && !doubt)
            doubt = setAtRunTime(s, name);
    }
    return doubt;
}

Verdict readOnlyRestart(const Subject &s)
{
    const QString name = u"read_only"_s;
    const ServerConfig::Variable variable = s.config.variables.value(name);
    if (s.instance.belongsToGroup() || s.config.variables.value(u"super_read_only"_s).atStart == u"ON"_s)
        return {};
    if (variable.atStart == u"OFF"_s)
        return Advice{
            QStringLiteral(
                "It is writable after a restart, which risks split brain while another server is the master."),
            s.setAtStart(name, u"ON"_s)};
    // A master that starts read-only has always been made writable at run time.
    return variable.isSetAtRunTime && variable.value != u"OFF" ? setAtRunTime(s, name) : Verdict();
}

Verdict binlogProgram(const Subject &s)
{
    const Policy &policy = s.all.policy;
    const bool isMariaDb = s.instance.version.isMariaDb();
    const bool canRebuild = policy.hasHooksToRebuild || canClone(s.instance, s.instance).ok();
    if (!s.isMaster || !canRebuild || !(isMariaDb ? policy.lacksMariaDbBinlog : policy.lacksMySqlBinlog))
        return {};
    return Advice{QStringLiteral("A rebuild cannot save the transactions that only an old master has."),
                  QStringLiteral("Install %1 in the PATH of every Baton node.").arg(binlogProgramName(isMariaDb)),
                  policy.hasHooksToRebuild && policy.rejoinOldMaster ? CheckSeverity::Warning : CheckSeverity::Info};
}

Verdict unsavedRebuild(const Subject &s)
{
    const Policy &policy = s.all.policy;
    if (!s.isMaster || !policy.hasHooksToRebuild || !policy.rejoinOldMaster || policy.requireSavedTransactions)
        return {};
    return Advice{
        QStringLiteral("An automatic rebuild deletes an old master's own transactions even if it cannot save them."),
        QStringLiteral("Set RequireSavedTransactions to true.")};
}

} // namespace baton::doctor
