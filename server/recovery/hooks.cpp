// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/hooks.h"

#include "model/jobs/job.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/switchover/hooksnotundone.h"
#include "server/config/settings.h"
#include "server/core/childprocess.h"
#include "server/recovery/hooktrial.h"

#include <QElapsedTimer>
#include <QTemporaryFile>

namespace baton {

namespace {

QString keysText(const QList<InstanceKey> &keys)
{
    QStringList texts;
    for (const InstanceKey &key : keys)
        texts.append(key.toString());
    return texts.join(u',');
}

QString boolText(bool value)
{
    return value ? QStringLiteral("true") : QStringLiteral("false");
}

QString instanceType(const Facts &facts)
{
    if (facts.isCoMaster)
        return QStringLiteral("co-master");
    if (facts.isGroupMember)
        return QStringLiteral("group-member");
    return facts.isMaster ? QStringLiteral("master") : QStringLiteral("intermediate-master");
}

struct Value {
    QStringList placeholders;
    QString variable; ///< empty: has none
    QString value;
};

Value hookValue(const char *placeholder, const char *variable, const QString &value)
{
    return {{QString::fromLatin1(placeholder)}, QString::fromLatin1(variable), value};
}

/// What every hook is told.
QList<Value> commonValues(const HookFacts &told)
{
    const Facts &facts = told.finding.facts;
    const Recovery &recovery = told.recovery;
    return {
        hookValue("{failureType}", "ORC_FAILURE_TYPE", toString(told.finding.code)),
        hookValue("{instanceType}", "ORC_INSTANCE_TYPE", instanceType(facts)),
        hookValue("{isMaster}", "ORC_IS_MASTER", boolText(facts.isMaster)),
        hookValue("{isCoMaster}", "ORC_IS_CO_MASTER", boolText(facts.isCoMaster)),
        hookValue("{failureDescription}", "ORC_FAILURE_DESCRIPTION", told.finding.description),
        hookValue("{command}", "ORC_COMMAND", told.command),
        hookValue("{failedHost}", "ORC_FAILED_HOST", facts.key.host),
        hookValue("{failedPort}", "ORC_FAILED_PORT", QString::number(facts.key.port)),
        hookValue("{failureClusterAlias}", "ORC_FAILURE_CLUSTER_ALIAS", facts.clusterAlias),
        hookValue("{failureClusterDomain}", "ORC_FAILURE_CLUSTER_DOMAIN", facts.clusterDomain),
        hookValue("{failureCluster}", "ORC_FAILURE_CLUSTER", facts.clusterName),
        {{QStringLiteral("{countReplicas}"), QStringLiteral("{countSlaves}")},
         QStringLiteral("ORC_COUNT_REPLICAS"),
         QString::number(facts.countReplicas)},
        hookValue("{isDowntimed}", "ORC_IS_DOWNTIMED", boolText(facts.isDowntimed)),
        hookValue("{autoMasterRecovery}", "ORC_AUTO_MASTER_RECOVERY", boolText(facts.hasAutomatedMasterRecovery)),
        hookValue("{autoIntermediateMasterRecovery}", "ORC_AUTO_INTERMEDIATE_MASTER_RECOVERY",
                  boolText(facts.hasAutomatedIntermediateMasterRecovery)),
        hookValue("{orchestratorHost}", "ORC_ORCHESTRATOR_HOST", told.nodeHost),
        hookValue("{recoveryUID}", "ORC_RECOVERY_UID", recovery.uid),
        hookValue("{isSuccessful}", "ORC_IS_SUCCESSFUL", boolText(recovery.successor.isValid() && !told.isOnlyChosen)),
        {{QStringLiteral("{lostReplicas}"), QStringLiteral("{lostSlaves}")},
         QStringLiteral("ORC_LOST_REPLICAS"),
         keysText(recovery.lostReplicas)},
        {{QStringLiteral("{countLostReplicas}")}, {}, QString::number(recovery.lostReplicas.size())},
        {{QStringLiteral("{replicaHosts}"), QStringLiteral("{slaveHosts}")},
         QStringLiteral("ORC_REPLICA_HOSTS"),
         keysText(facts.replicas)},
    };
}

/// The common values, and those that are known only at times: the successor, the recovery's number, the log to read, the donor.
QList<Value> values(const HookFacts &told)
{
    const Recovery &recovery = told.recovery;
    QList<Value> list = commonValues(told);
    if (recovery.successor.isValid()) {
        list.append(hookValue("{successorHost}", "ORC_SUCCESSOR_HOST", recovery.successor.host));
        list.append(hookValue("{successorPort}", "ORC_SUCCESSOR_PORT", QString::number(recovery.successor.port)));
        list.append(hookValue("{successorAlias}", "ORC_SUCCESSOR_ALIAS", recovery.successorAlias));
        if (!recovery.successorBinlog.isEmpty())
            list.append(hookValue("{successorBinlogCoordinates}", "ORC_SUCCESSOR_BINLOG_COORDINATES",
                                  recovery.successorBinlog.toString()));
    }
    if (recovery.number > 0)
        list.append(hookValue("{recoveryNumber}", "ORC_RECOVERY_NUMBER", QString::number(recovery.number)));
    if (!told.failedLog.isEmpty()) {
        list.append(hookValue("{failedLogFile}", "ORC_FAILED_LOG_FILE", told.failedLog.file));
        list.append(
            hookValue("{failedLogPosition}", "ORC_FAILED_LOG_POSITION", QString::number(told.failedLog.position)));
    }
    if (told.restarted.isValid()) {
        list.append(hookValue("{serverHost}", "ORC_SERVER_HOST", told.restarted.host));
        list.append(hookValue("{serverPort}", "ORC_SERVER_PORT", QString::number(told.restarted.port)));
    }
    if (told.donor.isValid()) {
        list.append(hookValue("{donorHost}", "ORC_DONOR_HOST", told.donor.host));
        list.append(hookValue("{donorPort}", "ORC_DONOR_PORT", QString::number(told.donor.port)));
        list.append(hookValue("{ownTransactions}", "ORC_OWN_TRANSACTIONS", told.ownTransactions));
    }
    return list;
}

QString harmless(const QString &value)
{
    static const QRegularExpression risky(QStringLiteral("[^A-Za-z0-9 _.,:/@%+=-]"));
    return QString(value).replace(risky, QStringLiteral("_"));
}

/// How much is kept of the end of a command's output, where its error usually is.
constexpr qsizetype kKeptOutput = 4000;

Result<HookExit> runInChildProcess(const HookSettings &settings, const HookCommand &command)
{
    QString text = command.text.trimmed();
    const bool background = text.endsWith(u'&');
    if (background)
        text.chop(1);
    QTemporaryFile file;
    file.setAutoRemove(!background);
    if (!file.open() || file.write(text.toUtf8()) < 0 || !file.flush())
        return Error{ErrorCode::Internal,
                     QStringLiteral("cannot write the hook's file %1: %2").arg(file.fileName(), file.errorString()), 0};
    ChildProcess child{settings.shell,      QStringList{file.fileName()} + command.arguments,
                       command.limit,       settings.hiddenVariables,
                       command.environment, command.mustStop};
    child.outputLimit = kKeptOutput;
    if (background) { // the file is removed when it has run
        child.arguments =
            QStringList{QStringLiteral("-c"), QStringLiteral("\"$0\" \"$@\"; rm -f \"$1\""), settings.shell}
            + child.arguments;
        BATON_CHECK(startDetachedProcess(child));
        return HookExit{0};
    }
    const Result<ChildExit> exit = runChildProcess(child);
    if (!exit.ok())
        return Error{exit.error().code, QStringLiteral("%1 (ProcessesShellCommand)").arg(exit.error().message)};
    return HookExit{exit->code, QString::fromUtf8(exit->output)};
}

/// What the hooks of a list would be told in a failover of a cluster that does not exist.
HookFacts trialFacts(const QString &list)
{
    const InstanceKey failed{QStringLiteral("old-master.invalid"), 3306};
    const InstanceKey successor{QStringLiteral("new-master.invalid"), 3306};
    HookFacts told;
    Facts &facts = told.finding.facts;
    facts.key = failed;
    facts.isMaster = list != u"PostIntermediateMasterFailoverProcesses";
    facts.clusterName = failed.toString();
    facts.clusterAlias = QStringLiteral("trial");
    facts.clusterDomain = QStringLiteral("trial.invalid");
    facts.replicas = {successor};
    facts.countReplicas = 1;
    told.finding.code = facts.isMaster ? AnalysisCode::DeadMaster : AnalysisCode::DeadIntermediateMaster;
    told.finding.description = QStringLiteral("This is a trial; no server has failed");
    told.recovery.uid = QStringLiteral("trial");
    told.nodeHost = QSysInfo::machineHostName();
    if (list.contains(u"Graceful"))
        told.command = QStringLiteral("graceful-master-takeover");
    const bool isUndecided =
        list.startsWith(u"On") || list == u"PreFailoverProcesses" || list.contains(u"Unsuccessful");
    if (!isUndecided)
        told.recovery.successor = successor;
    told.recovery.successorAlias = QStringLiteral("new-master");
    told.isOnlyChosen = list == u"PreGracefulTakeoverProcesses";
    if (list == kRebuildHooks)
        told.donor = successor;
    if (list == kRestartHooks || list.startsWith(u"Drill"))
        told.restarted = failed;
    if (list == kFetchHooks)
        told.failedLog = {QStringLiteral("binlog.000001"), 4};
    return told;
}

} // namespace

HookSettings hookSettings(const Settings &settings)
{
    HookSettings hooks;
    hooks.shell = settings.processesShellCommand;
    hooks.hiddenVariables = settings.hookHiddenVariables;
    hooks.lists = {
        {QStringLiteral("OnFailureDetectionProcesses"), settings.onFailureDetectionProcesses},
        {QStringLiteral("PreGracefulTakeoverProcesses"), settings.preGracefulTakeoverProcesses},
        {QStringLiteral("PreFailoverProcesses"), settings.preFailoverProcesses},
        {QStringLiteral("PostFailoverProcesses"), settings.postFailoverProcesses},
        {QStringLiteral("PostUnsuccessfulFailoverProcesses"), settings.postUnsuccessfulFailoverProcesses},
        {QStringLiteral("PostMasterFailoverProcesses"), settings.postMasterFailoverProcesses},
        {QStringLiteral("PostIntermediateMasterFailoverProcesses"), settings.postIntermediateMasterFailoverProcesses},
        {QStringLiteral("PostGracefulTakeoverProcesses"), settings.postGracefulTakeoverProcesses},
        {QStringLiteral("PostTakeMasterProcesses"), settings.postTakeMasterProcesses},
        {kRebuildHooks.toString(), settings.rebuildOldMasterProcesses},
        {kFetchHooks.toString(), settings.fetchFromOldMasterProcesses},
        {kRestartHooks.toString(), settings.restartServerProcesses},
        {QStringLiteral("DrillFailProcesses"), settings.drillFailProcesses},
        {QStringLiteral("DrillRestoreProcesses"), settings.drillRestoreProcesses},
    };
    return hooks;
}

QHash<QString, QString> hookEnvironment(const HookFacts &facts)
{
    QHash<QString, QString> environment;
    for (const Value &value : values(facts)) {
        if (!value.variable.isEmpty())
            environment.insert(value.variable, value.value);
    }
    return environment;
}

QString substitutePlaceholders(const QString &command, const HookFacts &facts)
{
    QString text = command;
    for (const Value &value : values(facts)) {
        for (const QString &placeholder : value.placeholders)
            text.replace(placeholder, harmless(value.value));
    }
    return text;
}

Status HookRunner::run(const QString &list, const HookFacts &facts, bool failing, const Note &note,
                       const HookPatience &patience, QString *lastOutput) const
{
    const auto settings = m_settings.get();
    QElapsedTimer timer;
    timer.start();
    int number = 0;
    for (const QString &hook : settings->lists.value(list)) {
        ++number;
        HookPatience left = patience;
        if (left.limit)
            left.limit = std::max(*patience.limit - std::chrono::milliseconds(timer.elapsed()), 0ms);
        const Status done = runNoted(
            *settings, list, {substitutePlaceholders(hook, facts), hookEnvironment(facts), {}, left, lastOutput}, note);
        if (!done.ok() && failing) {
            Error error = done.error().within(list);
            error.message = error.message + QStringLiteral(" (hook %1)").arg(number);
            if (number == 1 && error.code == ErrorCode::Refused)
                error.reason = {kFirstHookRefused.toString(), {list}};
            return error;
        }
    }
    return Done{};
}

bool HookRunner::rebuilds(const ServerVersion &version) const
{
    static const QRegularExpression sample(QStringLiteral(R"(^[^;&|\n]*/samples/hooks/mariadb-rebuild( [^;&|\n]*)?$)"));
    const QStringList hooks = m_settings.get()->lists.value(kRebuildHooks.toString());
    return !hooks.isEmpty() && (!version.isMySqlFamily() || hooks.filter(sample).isEmpty());
}

void HookRunner::runAfterTakeMaster(const InstanceKey &successor, const InstanceKey &demoted, const Note &note) const
{
    const QString list = QStringLiteral("PostTakeMasterProcesses");
    const auto settings = m_settings.get();
    for (const QString &hook : settings->lists.value(list))
        (void)runNoted(*settings, list, callAfterTakeMaster(hook, successor, demoted), note);
}

HookRunner::Call HookRunner::callAfterTakeMaster(const QString &hook, const InstanceKey &successor,
                                                 const InstanceKey &demoted)
{
    const QStringList servers{successor.toString(), demoted.toString()};
    return {hook,
            {{QStringLiteral("ORC_SUCCESSOR_HOST"), servers[0]}, {QStringLiteral("ORC_FAILED_HOST"), servers[1]}},
            servers};
}

HookRunner::Call HookRunner::trialCall(const QString &list, const QString &hook, const QList<InstanceKey> &servers)
{
    const HookFacts facts = trialFacts(list);
    Call call = list == u"PostTakeMasterProcesses"
        ? callAfterTakeMaster(hook, facts.recovery.successor, facts.finding.key())
        : Call{substitutePlaceholders(hook, facts), hookEnvironment(facts)};
    call.environment.insert(QStringLiteral("BATON_TRIAL"), QStringLiteral("1"));
    if (!servers.isEmpty())
        call.environment.insert(kTrialServers.toString(), keysText(servers).replace(u',', u' '));
    return call;
}

int HookRunner::tryOut(const QString &list, const Note &note, const QList<InstanceKey> &servers) const
{
    const auto settings = m_settings.get();
    int failed = 0;
    for (const QString &hook : settings->lists.value(list)) {
        Call call = trialCall(list, hook, servers);
        call.patience.limit = settings->timeout * std::max<qsizetype>(1, servers.size());
        failed += !runNoted(*settings, list, call, note).ok();
    }
    return failed;
}

Status HookRunner::tryRebuild(const QList<InstanceKey> &servers, const HookPatience &patience, QString &output) const
{
    const auto settings = m_settings.get();
    const QString list = kRebuildHooks.toString();
    for (const QString &hook : settings->lists.value(list)) {
        if (!offersRebuildTrial(hook))
            continue;
        Call call = trialCall(list, hook, servers);
        call.patience = patience;
        call.output = &output;
        BATON_CHECK(runOne(*settings, call, [](const QString &) {}));
    }
    return Done{};
}

bool HookRunner::hasRebuildTrial() const
{
    return std::ranges::any_of(m_settings.get()->lists.value(kRebuildHooks.toString()), offersRebuildTrial);
}

Status HookRunner::runNoted(const HookSettings &settings, const QString &list, const Call &call, const Note &note) const
{
    note(QStringLiteral("%1: running: %2").arg(list, call.command));
    QElapsedTimer timer;
    timer.start();
    const Status done = runOne(settings, call, note);
    note(QStringLiteral("%1: %2 after %3: %4")
             .arg(list, done.ok() ? QStringLiteral("done") : QStringLiteral("failed"),
                  toHumanText(std::chrono::milliseconds(timer.elapsed())),
                  done.ok() ? call.command : done.error().message + QStringLiteral(": ") + call.command));
    return done;
}

QString withoutHookCommands(const QString &message)
{
    // What precedes a command or its output in Baton's records, and in those that orchestrator has left in the backend.
    static const QRegularExpression prefix(QStringLiteral(
        "^output: |Processes hook \\d+ of \\d+[^:]*: |"
        "Processes: (?:running|(?:failed after [^:]*: )?(?:exit code \\d+|ended[^:]*)|(?:done|failed) after [^:]*): "));
    const QRegularExpressionMatch match = prefix.match(message);
    return match.hasMatch() ? message.first(match.capturedEnd()) + QStringLiteral("***") : message;
}

Plan withoutIdleHooks(Plan plan, const HookRunner &hooks)
{
    bool passes = false; // hooks alone may mark the point of no return: without them the next stage does
    for (Stage &stage : plan.stages) {
        stage.steps.removeIf(
            [&hooks](const Step &step) { return step.kind == StepKind::RunHooks && !hooks.hasHooks(step.hooks); });
        stage.pointOfNoReturn = stage.pointOfNoReturn || passes;
        passes = stage.pointOfNoReturn && stage.steps.isEmpty();
    }
    plan.stages.removeIf([](const Stage &stage) { return stage.steps.isEmpty(); });
    return plan;
}

Status HookRunner::runOne(const HookSettings &settings, const Call &call, const Note &note) const
{
    QString whyStopped;
    const auto mustStop = [&call, &whyStopped] {
        if (whyStopped.isEmpty() && call.patience.whyStop)
            whyStopped = call.patience.whyStop();
        return !whyStopped.isEmpty();
    };
    const HookCommand command{call.command, call.environment, call.arguments,
                              call.patience.limit.value_or(settings.timeout), mustStop};
    HookExit exit;
    if (!mustStop()) {
        BATON_TRY(ended, m_executor ? m_executor(command) : runInChildProcess(settings, command));
        exit = ended;
    }
    const QString output = exit.output.trimmed().right(kKeptOutput);
    if (!output.isEmpty())
        note(QStringLiteral("output: %1").arg(output));
    if (call.output != nullptr)
        *call.output = output;
    if (!exit.code)
        return Error{ErrorCode::Timeout,
                     whyStopped.isEmpty() ? QStringLiteral("ended after %1").arg(toHumanText(command.limit))
                                          : QStringLiteral("ended, because %1").arg(whyStopped),
                     0};
    if (*exit.code != 0)
        return Error{ErrorCode::Refused, QStringLiteral("exit code %1").arg(*exit.code), *exit.code};
    return Done{};
}

} // namespace baton
