// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/doctor/subject.h"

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
    if (s.all.isManaged)
        all.options.insert(semiSyncUnderPolicy(s).options);
    if (s.failsOver() && !s.all.policy.recoverNonWriteableMaster && !s.all.isManaged)
        all.keys << enabledKey(u"RecoverNonWriteableMaster"_s);
    if (s.failsOver() && !s.all.policy.rejoinOldMaster)
        all.keys << enabledKey(u"RejoinOldMaster"_s);
}

void addMasterRestart(const Subject &s, QMap<CureStage, QStringList> &own, Cure &cure)
{
    own.insert(CureStage::RestartMaster, {});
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
    for (const auto &[stage, statement] : remedy.statements) {
        if (!remedy.needsRestart || stage != CureStage::Variables)
            own[stage] << statement;
    }
    if (remedy.needsRestart && s.isMaster && !s.instance.belongsToGroup())
        addMasterRestart(s, own, cure);
    else if (remedy.needsRestart)
        own.insert(CureStage::RestartReplicas, {});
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
        const QStringList lines = myCnfLines(subjects, all.options);
        for (const Subject &s : subjects)
            cure.add(CureStage::MyCnf, s.instance.key, lines);
    }
    all.keys.removeDuplicates();
    for (QString &key : all.keys)
        key += u',';
    if (!all.keys.isEmpty())
        cure.add(CureStage::Baton, subjects.front().all.master.key, all.keys);
    return cure;
}

} // namespace baton::doctor
