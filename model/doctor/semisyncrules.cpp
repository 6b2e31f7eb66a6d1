// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/doctor/subject.h"
#include "model/durability/eligibility.h"
#include "model/durability/lastcommit.h"
#include "model/topology/semisyncdefects.h"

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
    return replica.replicaRunning() && !acknowledges(replica) && replica.replication.sqlDelay == 0;
}

bool anyCouldAcknowledge(const Overview &all)
{
    return std::ranges::any_of(all.candidates, [](const ServerPtr &one) { return couldAcknowledge(one->instance); });
}

int neededAcks(const Overview &all)
{
    return std::max(1, all.master.semiSync.waitForReplicaCount);
}

/// Stricter semi-sync is only advised while it cannot block the master's commits.
bool semiSyncWorks(const Overview &all)
{
    const SemiSync &state = all.master.semiSync;
    return state.masterEnabled && state.masterStatus && state.clients >= neededAcks(all);
}

bool hasNewNames(const Subject &s)
{
    const bool hasPlugin = s.config.variables.contains(kMasterEnabled) || s.config.variables.contains(kReplicaEnabled);
    return hasPlugin ? s.instance.semiSync.sourceWords : s.isMySql8() && s.instance.version.isAtLeast(8, 0, 26);
}

/// As the server spells a variable, or will once it has the plugins.
QString spelt(const Subject &s, QString name)
{
    return hasNewNames(s) ? name.replace(u"master"_s, u"source"_s).replace(u"slave"_s, u"replica"_s) : name;
}

/// Empty when it has both plugins.
QString installPlugins(const Subject &s)
{
    const bool hasMaster = s.config.variables.contains(kMasterEnabled);
    const bool hasReplica = s.config.variables.contains(kReplicaEnabled);
    if (s.instance.semiSync.available || (hasMaster && hasReplica))
        return {};
    const bool newNames = hasNewNames(s);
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

Remedy installing(const Subject &s)
{
    Remedy remedy;
    remedy.text = installPlugins(s);
    if (!remedy.text.isEmpty())
        remedy.statements.append({CureStage::Plugins, remedy.text});
    return remedy;
}

Remedy startAcknowledging(const Subject &s)
{
    return s.config.variables.contains(kReplicaEnabled)
        ? s.set({{kReplicaEnabled, u"ON"_s}}, {}, s.config.statements.restartIoThread)
        : installing(s);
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
Remedy tighten(const Subject &s, Subject::Assignments assignments)
{
    if (isLonelySource(s))
        assignments.prepend({kMasterEnabled, u"OFF"_s});
    return s.set(assignments);
}

/// The lines of my.cnf for a server in any role, with what must precede them.
Remedy semiSyncOptions(const Subject &s, const Subject::Assignments &wanted)
{
    Remedy remedy = installing(s);
    if (s.instance.replication.sqlDelay > 0 && !s.all.isManaged)
        remedy.statements.append(
            {CureStage::OwnMyCnf,
             (s.instance.version.isMariaDb() ? QString() : u"loose_"_s) + spelt(s, kReplicaEnabled) + u"=OFF"_s});
    for (const auto &[name, value] : wanted) {
        const ServerConfig::Variable variable = s.config.variables.value(name);
        remedy.options.insert(spelt(s, name), value);
        if (variable.isPersisted)
            remedy.statements.append({CureStage::Unpersist, u"RESET PERSIST %1;"_s.arg(variable.name)});
    }
    return remedy;
}

/// Under a policy, Baton sets every semi-sync variable itself. Across data centres, the replicas beside the master are always outside its record.
Verdict restartUnderPolicy(const Subject &s)
{
    if (s.config.variables.value(kReplicaEnabled).atStart != u"ON"_s || truncatesAsSemiSyncReplica(s.instance.version))
        return {}; // semiSyncRecovery() has the same remedy
    if (configuredDurability(s.all.cluster, s.all.policy).acrossDataCenters)
        return Advice{
            QStringLiteral(
                "If it restarts while its data centre is cut off, it lets a replaced master there complete commits."),
            s.setAtStart(kReplicaEnabled, u"OFF"_s)};
    return Advice{
        QStringLiteral(
            "After a restart it acknowledges before Baton has recorded it. If the master fails just then, the failover may be refused or lose commits."),
        s.setAtStart(kReplicaEnabled, u"OFF"_s), CheckSeverity::Info};
}

Advice setAtRunTime(const Subject &s, const QString &name)
{
    return {Phrase(u"%1 was set at run time, so a restart reverts it unless my.cnf has it too.").arg(s.setting(name)),
            s.setAtStart(name, s.config.value(name)), CheckSeverity::Info};
}

} // namespace

QString enableSemiSync(const Subject &s)
{
    return u"SET GLOBAL %1=ON;"_s.arg(spelt(s, kMasterEnabled));
}

Remedy semiSyncUnderPolicy(const Subject &s)
{
    return semiSyncOptions(s, {{kMasterEnabled, u"OFF"_s}, {kReplicaEnabled, u"OFF"_s}});
}

Remedy losslessSemiSync(const Subject &s)
{
    if (s.all.isManaged)
        return semiSyncUnderPolicy(s);
    const bool isDelayed = s.instance.replication.sqlDelay > 0;
    Subject::Assignments wanted{
        {kMasterEnabled, u"OFF"_s},
        {kReplicaEnabled, u"ON"_s},
        {kWaitsAlone, u"ON"_s},
        {kAckTimeout, QString::number(std::max(kLosslessTimeoutMs, s.instance.semiSync.masterTimeoutMs))}};
    if (s.instance.version.isMariaDb() || s.instance.version.isAtLeast(5, 7))
        wanted.append({kWaitPoint, u"AFTER_SYNC"_s});
    Remedy remedy = semiSyncOptions(s, wanted);
    // An intermediate master may have semi-sync replicas of its own.
    const bool keepsWaiting = s.isMaster || s.instance.semiSync.clients > 0;
    for (const auto &[name, value] : std::as_const(wanted)) {
        if (s.config.value(name) != value && !(name == kMasterEnabled && keepsWaiting)
            && !(name == kReplicaEnabled && isDelayed))
            remedy.statements.append({s.isMaster ? CureStage::SemiSync : CureStage::Variables,
                                      u"SET GLOBAL %1=%2;"_s.arg(spelt(s, name), value)});
    }
    if (s.isMaster)
        remedy.statements.append({CureStage::SemiSync, enableSemiSync(s)});
    else if (couldAcknowledge(s.instance))
        remedy.statements.append({CureStage::Variables, s.config.statements.restartIoThread + u';'});
    return remedy;
}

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
    Remedy remedy;
    remedy.text = command(u"doctor remedies -i"_s, s.all.master.key);
    return Advice{QStringLiteral("Semi-sync is off, so a failover can lose committed writes."), remedy};
}

Verdict semiSyncReplicas(const Subject &s)
{
    const SemiSync &master = s.all.master.semiSync;
    const int spare = master.clients - neededAcks(s.all);
    if (!master.masterEnabled || spare > 0 || (spare == 0 && s.all.policy.enforceExactSemiSync))
        return {};
    if (s.isMaster ? anyCouldAcknowledge(s.all) : !couldAcknowledge(s.instance))
        return {};
    const Remedy remedy = s.isMaster ? addAcknowledgingReplica() : startAcknowledging(s);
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
    const Remedy install = installing(s);
    if (!(s.all.master.semiSync.masterEnabled || s.all.isManaged) || install.text.isEmpty())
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
        Phrase(
            u"As master it stops waiting for replicas after %1 ms, so a network partition can lose committed writes.")
            .arg(timeout),
        tighten(s, {{kAckTimeout, QString::number(kLosslessTimeoutMs)}})};
}

Verdict lossLimit(const Subject &s)
{
    // With one replica, there is no failover once it has failed. Where a policy is possible, durability() advises that instead.
    if (!s.isMaster || !s.failsOver() || s.all.policy.mostLostTransactions == 0
        || obstacleToPolicy(s.all.cluster, s.server, s.all.policy).isEmpty()
        || !lastCommitOf(s.all.cluster, s.server).hasLosslessSettings || s.all.replicas.size() < 2)
        return {};
    return Advice{
        QStringLiteral(
            "If a replica fails together with the master, it may be the only one with the last commits, and the failover then loses them."),
        QStringLiteral(
            "Set MaxLostTransactions to 0. Baton then refuses such a failover, and writes may stop until the master is back or you accept the loss."),
        CheckSeverity::Info};
}

Verdict semiSyncDelayed(const Subject &s)
{
    if (s.instance.replication.sqlDelay == 0 || !s.instance.semiSync.replicaEnabled)
        return {};
    Remedy remedy = s.set({{kReplicaEnabled, u"OFF"_s}}, {}, s.config.statements.restartIoThread);
    remedy.options.clear(); // the other servers need the opposite
    return Advice{
        QStringLiteral(
            "It is delayed and acknowledges, so a failover can lose committed writes that only its relay log has."),
        remedy};
}

/// With init_rpl_role=SLAVE, MariaDB cuts from its binlog at its start what InnoDB has not committed. That includes acknowledged
/// transactions, and replicas that restart too discard their copies. Some releases do so with the replica side of semi-sync instead.
Verdict semiSyncRecovery(const Subject &s)
{
    if (truncatesAsSemiSyncReplica(s.instance.version) && s.config.variables.value(kReplicaEnabled).atStart == u"ON"_s)
        return Advice{
            QStringLiteral(
                "With rpl_semi_sync_slave_enabled=ON in my.cnf, this version removes the last commits of a master that has crashed. If the replicas restart too, acknowledged writes are lost."),
            // Only a policy makes a replica acknowledge again after its restart.
            s.all.isManaged
                ? s.setAtStart(kReplicaEnabled, u"OFF"_s)
                : QStringLiteral(
                    "Upgrade to MariaDB 10.6.19, 10.11.9, 11.4.3 or later, or choose a durability policy.")};
    if (!s.config.startsAsReplica.value_or(false))
        return {};
    Remedy remedy = s.setAtStart(u"init_rpl_role"_s, u"MASTER"_s);
    remedy.text = QStringLiteral("Remove init_rpl_role from my.cnf, and restart the server.");
    return Advice{
        QStringLiteral(
            "With init_rpl_role=SLAVE, a master that has crashed removes its last commits at its start. If the replicas restart too, acknowledged writes are lost."),
        remedy};
}

Verdict binlogNumber(const Subject &s)
{
    const qint64 number = s.instance.binlog.fileNumber(), first = firstUnsafeBinlog(s.server);
    if (!(s.all.master.semiSync.masterEnabled || s.all.isManaged) || number < first - first / 20)
        return {};
    const bool isMariaDb = s.instance.version.isMariaDb();
    // Under a policy, durability() reports a master that has passed it, because only its record tells. A MySQL replica passes it safely.
    const bool isSettled = s.isMaster ? s.all.protection.policy != DurabilityPolicy::Unmanaged : !isMariaDb;
    if (number >= first && isSettled)
        return {};
    return Advice{
        Phrase(
            u"Semi-sync stops waiting when a master passes binary log %1, so a failover can then lose committed writes.")
            .arg(first - 1),
        isMariaDb ? QStringLiteral(
            "If it is the master, switch over. Then reset its binary logs, as the manual's page on server settings shows.")
                  : QStringLiteral("If it is the master, switch over. As a replica, it passes that number safely."),
        s.isMaster || isMariaDb ? CheckSeverity::Warning : CheckSeverity::Info};
}

Verdict semiSyncStall(const Subject &s)
{
    if (!s.instance.logReplicaUpdates || s.config.value(kWaitsAlone) == u"OFF")
        return {};
    if (s.isMaster && s.config.variables.value(kMasterEnabled).atStart == u"ON"_s)
        return Advice{
            QStringLiteral("It starts as a semi-sync master, so its SQL thread can stall once it is a replica."),
            s.setAtStart(kMasterEnabled, u"OFF"_s)};
    if (!isLonelySource(s))
        return {};
    return Advice{
        QStringLiteral(
            "It is configured as a semi-sync master without replicas, so its SQL thread can stall until the semi-sync timeout."),
        s.set(kMasterEnabled, u"OFF"_s)};
}

Verdict threadPool(const Subject &s)
{
    constexpr qint64 kStallLimitMs = 10;
    const QString limit = u"thread_pool_stall_limit"_s;
    if (s.config.value(u"thread_handling"_s).toLower() != u"pool-of-threads"
        || !(s.all.isManaged || s.all.master.semiSync.masterEnabled) || s.config.number(limit) <= kStallLimitMs)
        return {};
    return Advice{
        QStringLiteral(
            "As master, its waiting commits occupy the thread pool, which grows so slowly that replicas and Baton may need minutes to end the wait."),
        s.set(limit, QString::number(kStallLimitMs))};
}

Verdict semiSyncRestart(const Subject &s)
{
    if (s.all.isManaged)
        return restartUnderPolicy(s);
    if (!s.all.master.semiSync.masterEnabled)
        return {};
    const auto isSafe = [](const QString &value) {
        return value == u"ON" || value == u"AFTER_SYNC" || value.toULongLong() >= kLosslessTimeoutMs;
    };
    Verdict doubt;
    for (const QString &name : {kWaitPoint, kWaitsAlone, kAckTimeout, kReplicaEnabled}) {
        const ServerConfig::Variable variable = s.config.variables.value(name);
        const bool isFlag = name == kReplicaEnabled; // a master needs it as soon as it is a replica
        if (!isSafe(variable.value) && !(isFlag && s.isMaster))
            continue;
        if (variable.atStart && !isSafe(*variable.atStart))
            return Advice{Phrase(u"A restart sets %1=%2, and a failover can then lose committed writes.")
                              .arg(variable.name, *variable.atStart),
                          s.setAtStart(name, isFlag ? u"ON"_s : variable.value)};
        if (variable.isSetAtRunTime && !isFlag && !doubt) // Baton sets the flag at run time, whatever my.cnf has
            doubt = setAtRunTime(s, name);
    }
    return doubt;
}

} // namespace baton::doctor
