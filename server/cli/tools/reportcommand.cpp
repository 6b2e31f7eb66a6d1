// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/tools/reportcommand.h"

#include "model/drains/drainforecast.h"
#include "model/jobs/job.h"
#include "model/json/jsontext.h"
#include "model/planning/changes/changetext.h"
#include "model/planning/failedhooks.h"
#include "server/cli/commands/runcommand.h"
#include "server/cli/commands/storedfleet.h"
#include "server/cli/tools/doctorcommand.h"
#include "server/config/keys/settingstext.h"
#include "server/config/settings.h"
#include "server/recovery/hooks.h"
#include "server/recovery/recoveryrecord.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/recoveries/recoverytable.h"
#include "server/store/schema/schema.h"
#include "server/store/tables/keyvaluetable.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QSysInfo>
#include <QTextStream>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// Indented, so that no text can end the block. Hooks often have secrets in their commands and output, so a line ends at a hook list's name or exit code.
QString block(const QString &text)
{
    static const QRegularExpression afterHookList(uR"(([a-z]Processes\b(?:: exit code \d+)?+).+)"_s);
    QStringList lines = text.trimmed().replace(afterHookList, u"\\1 [omitted]"_s).split(u'\n');
    for (QString &line : lines)
        line.prepend(line.isEmpty() ? QString() : u"    "_s);
    return lines.join(u'\n') + u"\n\n"_s;
}

QString configurationText(const Settings &settings, bool hidesTexts)
{
    static const QRegularExpression mayHaveSecrets(u"Processes|Query|Command|Credentials|Webhook|Token|Header|Url$"_s,
                                                   QRegularExpression::CaseInsensitiveOption);
    QStringList lines;
    for (const SettingInForce &setting : settingsInForce(settings)) {
        const bool hasText = setting.value.contains(u'"');
        const bool isHidden =
            hasText && (hidesTexts || mayHaveSecrets.match(setting.key).hasMatch() || setting.value.contains(u'@'));
        if (!setting.isDefault)
            lines << setting.key + u": "_s + (isHidden ? u"[omitted]"_s : setting.value)
                    + (settings.isGiven(setting.key) ? QString() : u" (derived)"_s);
    }
    return block(lines.join(u'\n'));
}

QString lossText(const Recovery &recovery, const Result<Plan> &plan)
{
    QStringList lines;
    if (plan)
        lines = describePlan(*plan, {}).split(u'\n').filter(u"Transactions lost: "_s);
    for (const InstanceKey &replica : recovery.lostReplicas)
        lines << u"Lost replica: "_s + replica.toString();
    return lines.isEmpty() ? u"Nothing is recorded."_s : lines.join(u'\n');
}

QString successorLine(const Recovery &recovery)
{
    const QString name = recovery.successor.isValid() ? recovery.successor.toString() : u"none"_s;
    switch (recoveryClassOf(recovery.code)) {
    case RecoveryClass::Master: return u"New master: "_s + name;
    case RecoveryClass::IntermediateMaster:
    case RecoveryClass::GroupMember: return u"New source of its replicas: "_s + name;
    default: return u"Repaired master: "_s + name;
    }
}

/// When the old master stopped accepting writes, and when the new one began.
QStringList outageLines(const Recovery &recovery, const QList<StepRecord> &steps, const QList<RecoveryAuditLine> &log)
{
    QStringList stopped, resumed;
    for (const RecoveryAuditLine &line : log) {
        if (line.message.startsWith(kLastResponseNote) && recoveryClassOf(recovery.code) == RecoveryClass::Master)
            stopped << u"Writes stopped: after %1, the master's last response"_s.arg(
                line.message.mid(kLastResponseNote.size()));
    }
    for (const StepRecord &one : steps) {
        const StepKind kind = one.step.kind;
        const bool stops =
            kind == StepKind::HoldTraffic || kind == StepKind::SetReadOnly || kind == StepKind::EndWriting;
        if (stops && one.step.target == recovery.oldMaster && one.state != StepState::Skipped)
            stopped << u"Writes stopped: "_s + toIsoText(one.started);
        if ((kind == StepKind::SetWriteable || kind == StepKind::ReleaseTraffic) && one.state == StepState::Done)
            resumed = {u"Writes resumed: "_s + toIsoText(one.ended)};
    }
    return stopped.mid(0, 1) + resumed;
}

/// Why each replica was promoted or not. orchestrator records only who took part.
QString replicasText(const Recovery &recovery, const Result<Plan> &plan)
{
    QStringList lines;
    for (const ReplicaAccount &replica : plan ? plan->replicas : QList<ReplicaAccount>())
        lines << u"%1 (%2): %3"_s.arg(replica.key.toString(), toString(replica.fate), replica.why);
    for (const InstanceKey &replica : plan ? QList<InstanceKey>() : recovery.replicas)
        lines << replica.toString();
    return lines.join(u'\n');
}

QString logText(const QList<RecoveryAuditLine> &log)
{
    QStringList lines;
    for (const RecoveryAuditLine &line : log)
        lines << toIsoText(line.at) + u"  "_s + withoutHookCommands(line.message).simplified();
    return lines.join(u'\n');
}

QString summaryText(const Recovery &recovery, const QList<StepRecord> &steps, const QList<RecoveryAuditLine> &log)
{
    // The recovery's own timestamps have only whole seconds.
    const Wall lastEnd = steps.isEmpty() ? Wall{} : std::ranges::max(steps, {}, &StepRecord::ended).ended;
    const Duration took = lastEnd == Wall{} ? recovery.end - recovery.start : lastEnd - steps.first().started;
    const QString result = recovery.end == Wall{}
        ? u"still running"_s
        : u"%1 after %2"_s.arg(recovery.successful ? u"succeeded"_s : u"failed"_s, toHumanText(took));
    QStringList lines{u"Began: "_s + toIsoText(steps.isEmpty() ? recovery.start : steps.first().started),
                      u"Result: "_s + result, successorLine(recovery)};
    lines << outageLines(recovery, steps, log);
    for (const QString &error : recovery.errors) {
        if (!error.isEmpty())
            lines << u"Error: "_s + error.simplified();
    }
    for (const FailedHook &hook : failedHooks(log))
        lines << hook.text;
    return lines.join(u'\n');
}

Result<QString> recoveryText(Database &database, const Recovery &recovery)
{
    PlanTable plans(database);
    BATON_TRY(steps, plans.steps(recovery.uid));
    BATON_TRY(log, RecoveryTable(database).auditLines(recovery.uid));
    std::ranges::sort(log, {}, &RecoveryAuditLine::id);
    QStringList evidence, timings;
    for (const RecoveryAuditLine &line : std::as_const(log)) {
        const bool isAnalysis = !recovery.wasPlanned() && line.message.startsWith(toString(recovery.code) + u" on "_s);
        if (isAnalysis || line.message.startsWith(u"Evidence from "))
            evidence << line.message;
    }
    for (const StepRecord &one : withFailedHooks(steps, log)) {
        const bool isHook = one.step.kind == StepKind::RunHooks;
        timings << u"%1  %2  %3 %4 (%5): %6"_s.arg(
            toIsoText(one.started), toHumanText(one.took).rightJustified(9), stepTitle(toString(one.step.kind)),
            one.step.target.isValid() ? one.step.target.toString() : QString(), toString(one.state),
            isHook ? one.step.hooks : one.outcome.simplified());
    }
    const Result<Plan> plan = plans.plan(recovery.uid);
    const auto part = [](const QString &title, const QString &text) {
        return text.isEmpty() ? QString() : u"### %1\n\n"_s.arg(title) + block(text);
    };
    return u"## Recovery %1: %2 on %3\n\n"_s.arg(QString::number(recovery.id),
                                                 recovery.wasPlanned() ? u"switchover"_s : toString(recovery.code),
                                                 recovery.oldMaster.toString())
        + block(summaryText(recovery, steps, log)) + part(u"Evidence"_s, evidence.join(u'\n'))
        + part(u"Plan"_s, plan ? describePlan(*plan, {}).trimmed().section(u'\n', 0, -2) : QString())
        + part(u"Replicas"_s, replicasText(recovery, plan)) + part(u"Log"_s, plan ? QString() : logText(log))
        + part(u"Timings"_s, timings.join(u'\n')) + part(u"Loss"_s, lossText(recovery, plan));
}

/// Replaces the names that Baton knows, and every IP address, by host1, host2 and so on.
QString anonymized(const QString &text, const FleetSnapshot &fleet, const QList<Recovery> &recoveries)
{
    QStringList names{QSysInfo::machineHostName()};
    for (const ServerPtr &server : fleet.servers)
        names << server->key().host << server->instance.reportedHost << server->instance.reportHost
              << server->instance.replication.masterGiven.host << server->instance.replication.master.host;
    for (const Recovery &recovery : recoveries) {
        names << recovery.nodeHost;
        for (const InstanceKey &key : recovery.replicas + recovery.participating + QList{recovery.oldMaster})
            names << key.host;
    }
    QSet<QString> known;
    for (const QString &name : std::as_const(names))
        known << name.section(u"//"_s, -1).toLower();
    static const QRegularExpression words(uR"((?:[0-9a-f]{0,4}:){2,7}[0-9a-f]{0,4}(?![\w.])|\w+(?:[.-]\w+)*)"_s,
                                          QRegularExpression::CaseInsensitiveOption);
    QHash<QString, qsizetype> numbers;
    QString result;
    qsizetype done = 0;
    for (const QRegularExpressionMatch &word : words.globalMatch(text)) {
        const QString name = word.captured().toLower();
        if (!known.contains(name) && !isIpAddress(name))
            continue;
        if (!numbers.contains(name))
            numbers.insert(name, numbers.size() + 1);
        result += text.mid(done, word.capturedStart() - done) + u"host"_s + QString::number(numbers.value(name));
        done = word.capturedEnd();
    }
    return result + text.mid(done);
}

Result<QList<Recovery>> recoveriesOf(Database &database, const Cluster &cluster)
{
    QMap<qint64, Recovery> found;
    for (const QString &name : QStringList{cluster.name, QString()} + cluster.formerNames) {
        RecoveryFilter filter;
        (name.isEmpty() ? filter.clusterAlias : filter.clusterName) = name.isEmpty() ? cluster.alias : name;
        BATON_TRY(recoveries, RecoveryTable(database).list(filter));
        for (const Recovery &recovery : std::as_const(recoveries))
            found.insert(-recovery.id, recovery);
    }
    return found.values().mid(0, RecoveryFilter::kPageSize);
}

QString clusterText(const Cluster &cluster, const Settings &settings, const CliPorts &ports)
{
    QList<InstanceKey> seeds;
    for (const ServerPtr &server : cluster.servers)
        seeds << server->key();
    const auto printed = [&](const QString &command) {
        Arguments arguments;
        arguments.command = command;
        arguments.alias = cluster.name;
        arguments.ignoreRaftSetup = arguments.skipContinuousRegistration = true;
        QString text;
        QTextStream out(&text);
        if (command == u"doctor")
            printCheckup(settings, seeds, {out, out}, ports);
        else
            runCommand(arguments, settings, {out, out}, ports);
        return u"## `%1`\n\n"_s.arg(command) + block(text.isEmpty() ? u"It printed nothing."_s : text);
    };
    return printed(u"topology"_s) + printed(u"explain"_s) + printed(u"doctor"_s);
}

/// The cluster's jobs that are scheduled, running or paused.
Result<QString> jobsText(Database &database, const Cluster &cluster)
{
    BATON_TRY(stored, KeyValueTable(database).valuesUnder(kJobsUnder.toString()));
    QStringList texts;
    for (const QString &json : std::as_const(stored)) {
        const Job job = jobFrom(jsonFrom(json));
        if (!job.hasEnded() && (job.order.cluster == cluster.alias || cluster.find(job.plan.master)))
            texts << publicJson(job).value(u"text").toString();
    }
    return texts.isEmpty() ? QString() : u"## Open jobs\n\n"_s + block(texts.join(u'\n'));
}

/// The cluster's drains that have not ended. Only the leader knows whether one is safe now.
Result<QString> drainsText(Database &database, const Cluster &cluster, const FleetSnapshot &fleet)
{
    BATON_TRY(stored, KeyValueTable(database).valuesUnder(kDrainsUnder.toString()));
    const auto isThisCluster = [&cluster](const ConcernedCluster &one) { return one.cluster->name == cluster.name; };
    QStringList lines;
    for (const Drain &drain : drainsFrom(kDrainsUnder, stored)) {
        if (drain.ended != Wall{} || std::ranges::none_of(concernedClusters(drain.selection, fleet), isThisCluster))
            continue;
        const QString state = !drain.isInForce() ? u"undrained at %1."_s.arg(toIsoText(drain.undrained))
            : !drain.stop.isEmpty()              ? u"stopped. "_s + drain.stop
            : drain.wasSafe                      ? u"it was reported safe."_s
                                                 : u"it has not been reported safe."_s;
        lines << u"Drain of %1 by %2 (%3), since %4: %5"_s.arg(titleOf(drain.selection), authorText(drain.owner),
                                                               drain.reason, toIsoText(drain.began), state);
    }
    return lines.isEmpty() ? QString() : u"## Open drains\n\n"_s + block(lines.join(u'\n'));
}

Result<QString> report(const Arguments &arguments, const Settings &settings, const CliPorts &ports)
{
    BATON_TRY(database, openBackendToRead(settings));
    BATON_TRY(stored, loadFleet(*database, ports.clock.wall()));
    ClusterPtr cluster = stored.fleet->findCluster(arguments.alias.isEmpty() ? arguments.instance : arguments.alias);
    RecoveryFilter one;
    one.id = arguments.recovery.toLongLong();
    one.uid = one.id > 0 ? QString() : arguments.recovery;
    if (arguments.recovery.isEmpty() && !cluster)
        return Error{
            ErrorCode::NotFound,
            u"there is no cluster for '%1'; baton status lists them"_s.arg(arguments.alias + arguments.instance)};
    BATON_TRY(recoveries, cluster ? recoveriesOf(*database, *cluster) : RecoveryTable(*database).list(one));
    if (!cluster && recoveries.isEmpty())
        return Error{ErrorCode::NotFound, u"there is no recovery '%1'; give its ID or UID"_s.arg(arguments.recovery)};
    if (!cluster)
        cluster = stored.fleet->clusterOf(recoveries.first().successor.isValid() ? recoveries.first().successor
                                                                                 : recoveries.first().oldMaster);
    QString text = u"# Baton report\n\n"_s
        + block(u"Written: %1\nCluster: %2\nSystem: %3, %4, Qt %5"_s.arg(
            toIsoText(stored.wallNow), cluster ? cluster->alias : u"no longer known"_s, QSysInfo::prettyProductName(),
            QSysInfo::currentCpuArchitecture(), QLatin1StringView(qVersion())));
    if (cluster) {
        BATON_TRY(jobs, jobsText(*database, *cluster));
        BATON_TRY(drains, drainsText(*database, *cluster, *stored.fleet));
        text += clusterText(*cluster, settings, ports) + jobs + drains;
    }
    for (const Recovery &recovery : std::as_const(recoveries)) {
        BATON_TRY(part, recoveryText(*database, recovery));
        text += part;
    }
    text += u"## Settings that differ from the defaults\n\n"_s + configurationText(settings, arguments.anonymize);
    static const QRegularExpression url(uR"(\b[a-z][a-z0-9+]*://[^\s"]+)"_s, QRegularExpression::CaseInsensitiveOption);
    text.replace(url, u"[URL omitted]"_s);
    text.insert(text.indexOf(u"    Written"), u"    Version: %1\n"_s.arg(QCoreApplication::applicationVersion()));
    return (arguments.anonymize ? anonymized(text, *stored.fleet, recoveries) : text).trimmed() + u'\n';
}

} // namespace

int runReport(const Arguments &typed, const Settings &settings, const Streams &streams, const CliPorts &ports)
{
    Arguments arguments = typed;
    if (arguments.positional.size() == 2 && arguments.alias.isEmpty())
        arguments.alias = arguments.positional.takeLast();
    const QStringList subjects{arguments.alias, arguments.instance, arguments.recovery};
    if (arguments.positional.size() != 1 || subjects.count(QString()) != 2) {
        streams.err << u"Usage: baton report CLUSTER | -i SERVER | -recovery ID [-anonymize] [-config FILE]\n"_s;
        return kExitUsage;
    }
    const Result<QString> text = report(arguments, settings, ports);
    (text ? streams.out : streams.err) << (text ? *text : u"baton report: %1\n"_s.arg(text.error().message));
    return text ? kExitDone : kExitFatal;
}

} // namespace baton
