// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/doctor/subject.h"

#include "model/text/quotedtext.h"

namespace baton::doctor {

using namespace Qt::StringLiterals;

namespace {

/// `loose_` lets a server start that does not know the option: it lacks the plugin, or is of another version.
QStringList myCnfLines(const std::vector<Subject> &subjects, const QMap<QString, QString> &options)
{
    const ServerVersion &first = subjects.front().instance.version;
    const bool isMixed =
        std::ranges::any_of(subjects, [&first](const Subject &s) { return s.instance.version.text() != first.text(); });
    QStringList lines{u"[mysqld]"_s};
    for (const auto &[name, value] : options.asKeyValueRange()) {
        const bool isLoose = isMixed || (name.startsWith(u"rpl_semi_sync") && !first.isMariaDb());
        lines << (isLoose ? u"loose_"_s : QString()) + name + u'=' + value;
    }
    return lines;
}

/// What belongs to every cure that changes my.cnf, although no rule can ask for it.
void addBaseline(const Subject &s, Remedy &all)
{
    if (s.instance.belongsToGroup())
        return;
    if (!s.config.variables.value(u"read_only"_s).atStart) // the server does not tell how it starts
        all.options.insert(u"read_only"_s, u"ON"_s);
    // An earlier cure may have got no further than its SQL.
    for (const QString &name : {u"sync_binlog"_s, u"innodb_flush_log_at_trx_commit"_s, u"enforce_gtid_consistency"_s}) {
        if (!s.config.variables.value(name).atStart && (s.config.value(name) == u"1" || s.config.value(name) == u"ON")
            && s.all.master.version.text() == s.instance.version.text())
            all.options.insert(name, s.config.value(name));
    }
    if (s.instance.gtidMode == u"ON" && all.options.contains(u"enforce_gtid_consistency"_s))
        all.options.insert(u"gtid_mode"_s, u"ON"_s);
    if (s.all.isManaged)
        all.options.insert(semiSyncUnderPolicy(s).options);
    if (s.failsOver() && !s.all.policy.recoverNonWriteableMaster && !s.all.isManaged)
        all.keys << enabledKey(u"RecoverNonWriteableMaster"_s);
    if (s.failsOver() && !s.all.policy.rejoinOldMaster)
        all.keys << enabledKey(u"RejoinOldMaster"_s);
}

QStringList restartCommand(const Subject &s)
{
    return {s.instance.version.isMariaDb() ? u"sudo systemctl restart mariadb"_s : u"sudo systemctl restart mysql"_s};
}

/// Adds what the server needs to start with these options, and returns those that are left for its my.cnf.
QMap<QString, QString> addStartOptions(const Subject &s, const Remedy &all, Cure &cure)
{
    QMap<QString, QString> left = all.options;
    if (!s.canPersist()) {
        if (const QString zone = left.value(u"default_time_zone"_s);
            !zone.isEmpty()) // it needs the zone's tables to start
            cure.add(CureStage::Variables, s.instance.key, {u"SET SESSION time_zone=%1;"_s.arg(zone)});
        return left;
    }
    QStringList statements;
    for (const auto &[name, value] : all.options.asKeyValueRange()) {
        if (isPersistedOnly(name) && s.config.variables.value(name).atStart != value)
            statements << u"SET PERSIST_ONLY %1=%2;"_s.arg(name, value);
        // Under a policy, Baton enables semi-sync after a restart, so the defaults will do.
        const bool isLeftToBaton = s.all.isManaged && name.endsWith(u"_enabled") && !all.needsRestart
            && s.config.variables.value(u"rpl_semi_sync_master_enabled"_s).atStart != u"ON"_s;
        if (!needsMyCnf(name) || isLeftToBaton)
            left.remove(name);
    }
    if (!statements.isEmpty())
        cure.add(CureStage::Persist, s.instance.key, statements);
    return left;
}

void addMasterRestart(const Subject &s, QMap<CureStage, QStringList> &own, Cure &cure)
{
    if (!s.all.candidates.isEmpty()) {
        const Cluster &cluster = s.all.cluster;
        own.insert(CureStage::Switchover,
                   {u"sudo baton switchover "_s + shellWord(cluster.alias.isEmpty() ? cluster.name : cluster.alias)});
        own.insert(CureStage::RestartOldMaster, restartCommand(s));
        return;
    }
    own.insert(CureStage::RestartMaster, restartCommand(s));
    // They would wait for their next attempt, a minute by default.
    for (const ServerPtr &replica : s.all.replicas) {
        if (replica->instance.replicaRunning())
            cure.add(CureStage::Reconnect, replica->key(),
                     {s.all.configs.value(replica->key()).statements.restartIoThread + u';'});
    }
    // Baton then switches semi-sync on, and makes it writable.
    if (s.all.protection.policy != DurabilityPolicy::Unmanaged && s.failsOver())
        return;
    if (s.instance.semiSync.masterEnabled || own.contains(CureStage::SemiSync))
        own.insert(CureStage::SemiSync, {enableSemiSync(s)});
    if (!s.instance.readOnly)
        own.insert(CureStage::Writable, {u"SET GLOBAL read_only=OFF;"_s});
}

void addSteps(const Subject &s, const Remedy &remedy, Cure &cure)
{
    QMap<CureStage, QStringList> own;
    for (const auto &[stage, statement] : remedy.statements)
        own[stage] << statement;
    if (remedy.needsRestart && s.isMaster && !s.instance.belongsToGroup())
        addMasterRestart(s, own, cure);
    else if (remedy.needsRestart)
        own.insert(CureStage::RestartReplicas, restartCommand(s));
    if (own.contains(CureStage::SemiSync))
        own.insert(CureStage::AwaitAcknowledgements, {});
    for (auto [stage, lines] : own.asKeyValueRange()) {
        lines.removeAll(QString());
        cure.add(stage, s.instance.key, lines);
    }
}

} // namespace

Cure orderRemedies(const std::vector<Subject> &subjects, const QHash<InstanceKey, Remedy> &remedies)
{
    Cure cure;
    Remedy all;
    for (const Subject &s : subjects) {
        addSteps(s, remedies.value(s.instance.key), cure);
        all += remedies.value(s.instance.key);
    }
    if (!all.options.isEmpty()) {
        for (const Subject &s : subjects)
            addBaseline(s, all);
        for (const Subject &s : subjects) {
            if (const QMap<QString, QString> left = addStartOptions(s, all, cure); !left.isEmpty())
                cure.add(CureStage::MyCnf, s.instance.key, myCnfLines(subjects, left));
        }
    }
    if (std::ranges::count(cure.steps, CureStage::MyCnf, &Cure::Step::stage) == 0)
        cure.steps.removeIf([](const Cure::Step &step) { return step.stage == CureStage::OwnMyCnf; });
    all.keys.removeDuplicates();
    for (QString &key : all.keys)
        key += u',';
    if (!all.keys.isEmpty())
        cure.add(CureStage::Baton, subjects.front().all.master.key, all.keys);
    return cure;
}

} // namespace baton::doctor
