// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/failoverbrake.h"
#include "model/doctor/check.h"
#include "model/text/quotedtext.h"
#include "model/text/simpleduration.h"
#include "server/cli/commands/runcommand.h"
#include "server/cli/commands/storedfleet.h"
#include "server/cli/init/configfiles.h"
#include "server/cli/tools/reportcommand.h"
#include "server/cli/verbs/drillclient.h"
#include "server/cli/verbs/service.h"
#include "server/core/clock.h"
#include "server/core/randomtoken.h"
#include "server/publishing/applicationroute.h"
#include "server/recovery/hooks.h"
#include "server/store/sql/database.h"

#include <QFileInfo>
#include <QJsonDocument>
#include <QSaveFile>

namespace baton::verbs {

using namespace Qt::StringLiterals;

namespace {

Error failed(const QString &cause)
{
    return {ErrorCode::Conflict, cause};
}

/// Changes go through the service. What they have done is asked of the servers and of the applications' address.
class Drill
{
public:
    Drill(Call &call, const Settings &settings, Service &service, DrillClient &client, Duration timeout)
        : m_call(call)
        , m_settings(settings)
        , m_service(service)
        , m_client(client)
        , m_timeout(timeout)
    {
    }

    Status checkCanBegin()
    {
        BATON_CHECK(readReadiness());
        BATON_TRY(master, InstanceKey::parse(nameOf(m_readiness[u"master"])));
        m_master = master;
        BATON_TRY(servers, m_service.get(u"cluster/"_s + encoded(m_alias)));
        m_servers.clear();
        for (const QJsonValue server : servers.toArray())
            m_servers.append({server[u"Key"][u"Hostname"].toString(), server[u"Key"][u"Port"].toInt()});
        BATON_CHECK(checkServers({}));
        BATON_TRY(server, probe(m_master));
        constexpr int kFirstWithClone = 17;
        const ServerVersion &version = server.instance.version;
        m_rebuildsByHooks = HookRunner(hookSettings(m_settings)).rebuilds(version);
        m_canRebuild = m_rebuildsByHooks || (version.isMySqlFamily() && version.isAtLeast(8, 0, kFirstWithClone));
        BATON_CHECK(m_client.checkIsOrdinary());
        BATON_CHECK(checkAddress());
        BATON_CHECK(trySampleHook());
        return m_call.arguments.allowsWriters ? Done{} : checkNobodyWrites();
    }

    QString planText() const
    {
        const QString failure = hasHooks()
            ? u"Let %1 fail by DrillFailProcesses, wait for the failover, and bring it back by DrillRestoreProcesses."_s
            : u"Force a failover from %1. Without DrillFailProcesses, the detection of a failure is not tested."_s;
        return u"The drill writes to %1.baton_drill through %2, and interrupts the writes of %3 three times:\n"
               "1. Switch over from %4 to a replica.\n2. Switch back.\n3. %5\n"
               "%4 then rejoins as a replica. If it has transactions of its own, %6%7"_s.arg(
                   m_call.arguments.database, m_call.arguments.address, m_alias, m_master.toString(),
                   failure.arg(m_master.toString()),
                   m_canRebuild ? rebuildText() : u"it stays detached, because RebuildOldMasterProcesses is not set."_s,
                   m_readiness[u"mayLoseWrites"].toBool()
                       ? u"\nWarning: the cluster has no lossless semi-sync, so the failover can lose rows."_s
                       : QString());
    }

    Status play()
    {
        const InstanceKey first = m_master;
        m_wasProtected = isProtected();
        m_mayDeleteUnsaved = hasOnlyOwnRowsAtStake();
        BATON_CHECK(m_client.start());
        BATON_CHECK(round(u"switchover"_s, [&] { return switchOver({}); }));
        BATON_CHECK(round(u"switch back"_s, [&] { return switchOver({u"-d"_s, first.toString()}); }));
        return round(hasHooks() ? u"failure"_s : u"forced failover"_s, [&] { return failMaster(); });
    }

    QStringList table() const { return tableLines(m_rows); }
    bool hasHooks() const { return !m_settings.drillFailProcesses.isEmpty(); }

private:
    bool isProtected() const { return m_readiness[u"protection"][u"state"] == u"protected"_s; }
    /// The drill counts only its own rows.
    bool hasOnlyOwnRowsAtStake() const { return isProtected() && !m_call.arguments.allowsWriters; }

    QString rebuildText() const
    {
        const Policy &policy = m_settings.policy;
        const bool doesServiceDelete = policy.rejoinOldMaster && m_rebuildsByHooks && !policy.requireSavedTransactions;
        QString text = u"it is rebuilt, which replaces its data.\n"_s
            + (hasOnlyOwnRowsAtStake() || doesServiceDelete
                   ? u"If those transactions cannot be saved first, they are deleted unsaved."_s
                   : u"If those transactions cannot be saved first, it stays detached."_s);
        // The service saves them, so its PATH counts, not that of this process.
        for (const Check &check : readChecks(m_readiness[u"checks"].toArray())) {
            if (check.rule == u"binlog-program")
                text += u"\nWarning: %1 %2"_s.arg(check.consequence, check.remedy);
        }
        return text;
    }

    /// Returns the last error if the check has not passed in time.
    Status await(const std::function<Status()> &check) const
    {
        const Mono began = m_call.ports.clock.now();
        for (Mono nextNote = began + 10s;; m_call.ports.sleep(200ms, {})) {
            Status result = check();
            const Mono now = m_call.ports.clock.now();
            if (result || now - began > m_timeout)
                return result;
            if (now > nextNote) {
                m_call.say(u"  Waiting, because %1."_s.arg(result.error().message));
                nextNote = now + 30s;
            }
        }
    }

    Result<Server> probe(const InstanceKey &key) const { return m_call.ports.probe(m_settings, key); }

    Status readReadiness()
    {
        BATON_TRY(all, m_service.get(u"v2/readiness/"_s + encoded(m_alias)));
        m_readiness = all[0];
        if (m_readiness[u"alias"] != m_alias)
            return failed(u"no cluster that Baton can fail over has the alias "_s + m_alias);
        if (!m_readiness[u"ready"].toBool())
            return failed(u"the cluster is not ready: "_s + m_readiness[u"blockers"][0][u"why"].toString());
        if (m_wasProtected && !isProtected())
            return failed(u"the cluster is not protected again: "_s + m_readiness[u"protection"][u"why"].toString());
        return Done{};
    }

    Status checkNobodyWrites() const
    {
        BATON_TRY(before, probe(m_master));
        m_call.ports.sleep(2s, {});
        BATON_TRY(after, probe(m_master));
        if (before.instance.binlog != after.instance.binlog)
            return failed(
                u"other clients write to %1. To interrupt them too, add --allow-writers"_s.arg(m_master.toString()));
        return Done{};
    }

    Status checkServers(const InstanceKey &except) const
    {
        for (const InstanceKey &key : m_servers) {
            if (key == except)
                continue;
            BATON_TRY(server, probe(key));
            if (server.instance.readOnly == (key == m_master))
                return failed(
                    (key == m_master ? u"the master %1 is read-only"_s : u"%1 is writable beside the master"_s)
                        .arg(key.toString()));
            if (key != m_master && !server.instance.replicaRunning())
                return failed(u"%1 does not replicate"_s.arg(key.toString()));
        }
        return Done{};
    }

    Status checkAddress() const
    {
        const Status leads = m_client.checkLeadsTo(*m_call.ports.connect(m_settings, m_master));
        return leads ? leads
                     : leads.error().within(
                         u"%1 does not lead to the master %2"_s.arg(m_call.arguments.address, m_master.toString()));
    }

    Status awaitWrites() const
    {
        constexpr qint64 kRows = 20;
        return await([this, wanted = m_client.acknowledged() + kRows] {
            return m_client.acknowledged() >= wanted ? Status(Done{})
                                                     : failed(u"the client cannot write: "_s + m_client.lastError());
        });
    }

    /// Those that have begun in this round, newest first.
    Result<QList<QJsonValue>> recoveries()
    {
        BATON_TRY(all, m_service.get(u"audit-recovery/alias/"_s + encoded(m_alias)));
        QList<QJsonValue> found;
        for (const QJsonValue recovery : all.toArray()) {
            if (recovery[u"Id"].toInteger() > m_lastRecovery)
                found << recovery;
        }
        return found;
    }

    /// A hook that fails after the promotion shows only in the record of its recovery.
    Status checkHooks()
    {
        QStringList failures;
        BATON_CHECK(await([&]() -> Status {
            QStringList lines;
            BATON_TRY(all, recoveries());
            for (const QJsonValue &recovery : std::as_const(all)) {
                BATON_TRY(record, m_service.get(u"audit-recovery-steps/"_s + encoded(recovery[u"UID"].toString())));
                for (const QJsonValue line : record.toArray())
                    lines << withoutHookCommands(line[u"Message"].toString()).remove(u": ***"_s);
            }
            failures = lines.filter(u"Processes: failed after");
            const bool runs =
                lines.filter(u"Processes: running").size() > lines.filter(u"Processes: done after").size();
            return runs && failures.isEmpty() ? failed(u"a hook is still running"_s) : Status(Done{});
        }));
        return failures.isEmpty() ? Status(Done{}) : failed(u"a hook has failed: "_s + failures.first());
    }

    Status checkRound(const InstanceKey &except)
    {
        BATON_CHECK(checkHooks()); // first, because a broken hook may be why the address is wrong
        BATON_CHECK(await([&] { return checkServers(except); }));
        BATON_CHECK(await([&] { return checkAddress(); }));
        BATON_CHECK(awaitWrites());
        BATON_TRY(lost, m_client.countLost());
        m_lost = lost;
        if (lost > 0)
            return failed(u"the new master %1 lacks %2 of the acknowledged rows"_s.arg(m_master.toString(),
                                                                                       QString::number(lost)));
        return checkHooks();
    }

    Status round(const QString &name, const std::function<Status()> &act)
    {
        BATON_CHECK(await([this] {
            const Status ready = readReadiness();
            return !ready || nameOf(m_readiness[u"master"]) == m_master.toString()
                ? ready
                : failed(u"the master is no longer "_s + m_master.toString());
        }));
        BATON_CHECK(awaitWrites());
        if (isInterrupted())
            return failed(u"it was interrupted. The cluster is whole, and its master is "_s + m_master.toString());
        m_call.say(u"Round %1: %2"_s.arg(m_rows.size()).arg(name));
        BATON_TRY(earlier, recoveries());
        m_lastRecovery = earlier.value(0)[u"Id"].toInteger(m_lastRecovery);
        m_lost.reset();
        (void)m_client.takeOutage();
        Status result = act();
        const Duration outage = m_client.takeOutage();
        const qint64 rows = m_client.acknowledged();
        m_rows << QStringList{name,
                              m_master.toString(),
                              toHumanText(outage),
                              QString::number(rows),
                              m_lost ? QString::number(*m_lost) : QString(),
                              result ? u"passed"_s : u"FAILED"_s};
        const QJsonObject json{{u"round"_s, name},
                               {u"master"_s, m_master.toString()},
                               {u"outageMs"_s, qint64(outage / 1ms)},
                               {u"acknowledged"_s, rows},
                               {u"lost"_s, m_lost ? QJsonValue(*m_lost) : QJsonValue()},
                               {u"passed"_s, result.ok()}};
        m_call.json.insert(u"rounds", m_call.json.value(u"rounds").toArray() << json);
        return result;
    }

    Status order(const QString &command, const QStringList &flags)
    {
        BATON_CHECK(m_service.plan(command, flags)); // a refusal here leaves no record
        BATON_CHECK(m_service.send(command, flags, u"id="_s + randomToken()));
        return Done{};
    }

    Status awaitNewMaster()
    {
        return await([this]() -> Status {
            BATON_TRY(all, recoveries());
            for (const QJsonValue &recovery : std::as_const(all)) {
                const InstanceKey promoted = InstanceKey::parse(nameOf(recovery[u"SuccessorKey"])).valueOr(m_master);
                if (recovery[u"IsSuccessful"].toBool() && std::exchange(m_master, promoted) != promoted)
                    return Done{};
            }
            BATON_TRY(explanation, m_service.get(u"v2/explain/"_s + encoded(m_alias)));
            return failed(u"the master has not been replaced (%1)"_s.arg(explanation[u"summary"].toString()));
        });
    }

    Status switchOver(const QStringList &flags)
    {
        BATON_CHECK(order(u"graceful-master-takeover-auto"_s, QStringList{u"-alias"_s, m_alias} + flags));
        BATON_CHECK(awaitNewMaster());
        return checkRound({});
    }

    /// Other hooks might ignore BATON_TRIAL, and kill the master.
    Status trySampleHook() const
    {
        static const QRegularExpression sample(uR"(^[\w./-]*/samples/hooks/drill-server \w+ [\w@.-]+$)"_s);
        HookSettings trial = hookSettings(m_settings);
        for (const QString &list : {u"DrillFailProcesses"_s, u"DrillRestoreProcesses"_s}) {
            QStringList &commands = trial.lists[list];
            commands = commands.filter(sample);
            for (QString &command : commands)
                command.prepend(u"env BATON_TRIAL=1 "_s);
            BATON_CHECK(runHooks(trial, list, m_master));
        }
        return Done{};
    }

    Status runHooks(const HookSettings &hooks, const QString &list, const InstanceKey &server) const
    {
        HookFacts facts;
        facts.restarted = server;
        QString output;
        const Status done = HookRunner(hooks).run(
            list, facts, true, [](const QString &) {}, {std::chrono::ceil<std::chrono::milliseconds>(m_timeout)},
            &output);
        return done ? done
                    : failed(u"a hook has failed: %1 %2"_s.arg(done.error().message, output.simplified()).trimmed());
    }

    Status replaceMaster(const InstanceKey &old)
    {
        BATON_CHECK(hasHooks() ? runHooks(hookSettings(m_settings), u"DrillFailProcesses"_s, old)
                               : order(u"force-master-failover"_s, {u"-alias"_s, m_alias}));
        BATON_CHECK(awaitNewMaster());
        return checkRound(old);
    }

    /// The service may be rejoining or rebuilding it too. After a failed check, it may have the only copy of lost rows.
    Status rejoin(const InstanceKey &old, bool mayRebuild)
    {
        const QStringList flags{u"-i"_s, old.toString()};
        bool isKept = false;
        const Status back = await([&]() -> Status {
            BATON_TRY(server, probe(old));
            Status joined = server.instance.replicaRunning() ? Done{} : order(u"rejoin"_s, flags);
            if (joined || joined.error().reason.code() != u"needs-rebuild")
                return joined;
            isKept = !mayRebuild;
            if (isKept)
                return Done{};
            BATON_TRY(plan, m_service.plan(u"rebuild"_s, flags));
            isKept = !m_mayDeleteUnsaved && deletesUnsaved(plan);
            if (isKept)
                return Done{};
            m_call.say(u"  "_s + plan.value(u"summary").toString());
            mayRebuild = false;
            if (const Result<QJsonValue> rebuilt = m_service.carryOut(u"rebuild"_s, flags, plan); !rebuilt) {
                m_call.warn(rebuilt.error().message);
                return rebuilt.error();
            }
            return Done{};
        });
        if (back && !isKept)
            return Done{};
        return failed(
            u"the old master %1 is not back as a replica: %2. If it cannot rejoin, %4run: baton rebuild %3"_s.arg(
                old.toString(),
                back ? u"it has transactions of its own, and is not rebuilt"_s : QString(back.error().message),
                shellWord(old.toString()), m_canRebuild ? QString() : u"set RebuildOldMasterProcesses, and "_s));
    }

    /// Acknowledged recoveries do not count towards the anti-flapping limit.
    Status acknowledge()
    {
        BATON_TRY(all, recoveries());
        for (const QJsonValue &recovery : std::as_const(all))
            BATON_CHECK(m_service.get(u"ack-recovery/%1?comment=%2"_s.arg(recovery[u"Id"].toInteger()).arg(kDrillTag)));
        return Done{};
    }

    /// Whatever fails, each step that makes the cluster whole is still tried.
    Status failMaster()
    {
        const InstanceKey old = m_master;
        const qint64 until = (m_call.ports.clock.wall() + 2 * m_timeout).time_since_epoch() / 1s;
        BATON_CHECK(
            m_service.send(u"tag"_s, {u"-i"_s, old.toString(), u"-tag"_s, u"%1=%2"_s.arg(kDrillTag).arg(until)}));
        QStringList errors;
        const auto note = [&errors](const auto &result) {
            if (!result)
                errors << result.error().message;
        };
        note(replaceMaster(old));
        note(runHooks(hookSettings(m_settings), u"DrillRestoreProcesses"_s, old));
        note(old == m_master ? await([this] { return checkServers({}); }) : rejoin(old, m_lost == 0 && m_canRebuild));
        if (errors.isEmpty())
            note(checkRound({}));
        note(acknowledge());
        note(m_service.send(u"untag"_s, {u"-i"_s, old.toString(), u"-tag"_s, kDrillTag.toString()}));
        if (errors.isEmpty())
            note(await([this] { return readReadiness(); }));
        return errors.isEmpty() ? Status(Done{}) : failed(errors.join(u".\nAlso, "));
    }

    Call &m_call;
    const Settings &m_settings;
    Service &m_service;
    DrillClient &m_client;
    Duration m_timeout;
    QString m_alias = m_call.operand();
    QJsonValue m_readiness;
    bool m_wasProtected = false;
    bool m_rebuildsByHooks = false;
    bool m_canRebuild = false;
    bool m_mayDeleteUnsaved = false;
    InstanceKey m_master;
    QList<InstanceKey> m_servers;
    qint64 m_lastRecovery = 0;    ///< the newest one before this round
    std::optional<qint64> m_lost; ///< once this round has counted them
    QList<QStringList> m_rows{u"ROUND,MASTER,OUTAGE,ROWS,LOST,RESULT"_s.split(u',')};
};

Result<Settings> drillSettings(const Call &call)
{
    const QString &file = call.arguments.config;
    BATON_TRY(
        settings,
        loadSettings(file.isEmpty() ? QStringList() : QStringList{file}, QProcessEnvironment::systemEnvironment()));
    if (!settings.drillClusters.contains(call.operand()))
        return failed(u"%1 is not marked for drills. If it may lose its master, add its alias to DrillClusters."_s.arg(
            call.operand()));
    if (settings.drillFailProcesses.isEmpty() != settings.drillRestoreProcesses.isEmpty())
        return failed(u"Set both DrillFailProcesses and DrillRestoreProcesses, or neither."_s);
    settings.mySqlTopologyReadTimeoutSeconds = settings.mySqlDiscoveryReadTimeoutSeconds;
    return settings;
}

Result<ServerLogin> applicationLogin(Call &call)
{
    const Arguments &arguments = call.arguments;
    ServerLogin login;
    const Result<InstanceKey> address = InstanceKey::parse(arguments.address, login.port);
    if (!address || !arguments.given.contains(u"user"))
        return call.failure(
            kExitUsage,
            u"Give --address HOST:PORT, at which applications reach the master, and --user with an ordinary account."_s);
    BATON_TRY(password,
              arguments.passwordFile.isEmpty() ? call.dialog.askPassword(u"Password of "_s + arguments.user)
                                               : init::readPassword(arguments.passwordFile, u"--password-file"_s));
    login.host = address->host;
    login.port = address->port;
    login.user = arguments.user;
    login.password = password;
    login.database = arguments.database;
    login.timeoutSeconds = 3;
    return login;
}

/// The report is made from the backend, where the service stores what it sees a little later.
void awaitReadyInBackend(const Call &call, const Settings &settings)
{
    Arguments arguments;
    arguments.command = u"explain"_s;
    arguments.alias = call.operand();
    arguments.output = u"json"_s;
    arguments.ignoreRaftSetup = arguments.skipContinuousRegistration = true;
    const Deadline deadline{call.ports.clock.now() + 15s};
    for (; openBackendToRead(settings).ok() && !deadline.passed(call.ports.clock.now()); call.ports.sleep(500ms, {})) {
        QString json;
        QTextStream out(&json);
        if (runCommand(arguments, settings, {out, out}, call.ports) != kExitDone)
            return;
        const QJsonValue state = QJsonDocument::fromJson(json.toUtf8())[u"assessment"][u"state"];
        if (state != u"not-ready"_s && state != u"failed"_s)
            return;
    }
}

void leaveReport(Call &call, const Settings &settings, const QString &outcome)
{
    QString text = u"# Drill\n\n```text\n%1\n```\n\n"_s.arg(outcome);
    QTextStream out(&text);
    Arguments arguments;
    arguments.positional = {u"report"_s};
    arguments.alias = call.operand();
    (void)runReport(arguments, settings, {out, call.streams.err}, call.ports);
    QSaveFile file(u"drill-%1.txt"_s.arg(encoded(call.operand())));
    if (!file.open(QIODevice::WriteOnly) || file.write(text.toUtf8()) < 0 || !file.commit())
        return call.warn(u"%1 cannot be written: %2"_s.arg(file.fileName(), file.errorString()));
    call.json.insert(u"report", QFileInfo(file.fileName()).absoluteFilePath());
    call.say(u"The report is in %1."_s.arg(file.fileName()));
}

} // namespace

Result<int> drill(Call &call)
{
    const Duration timeout = parseSimpleDuration(call.arguments.timeout).valueOr({});
    if (timeout == Duration::zero())
        return call.failure(kExitUsage, u"--timeout is a time such as 120s or 10m."_s);
    BATON_TRY(settings, drillSettings(call));
    BATON_TRY(login, applicationLogin(call));
    login.forbidsClearText = settings.mySqlTopologyForbidClearTextPassword;
    BATON_TRY(service, Service::find(call));
    DrillClient client(call.ports, login, applicationTls(settings));
    Drill drill(call, settings, service, client, timeout);
    if (const Status ready = drill.checkCanBegin(); !ready)
        return failed(u"The drill does not begin: %1."_s.arg(ready.error().message));
    call.say(drill.planText());
    call.json.insert(u"detectionTested", drill.hasHooks());
    if (call.arguments.dryRun)
        return kExitDone;
    BATON_CHECK(call.confirm());
    deferInterrupts();
    call.say(u"Ctrl+C ends the drill after the current round."_s);
    const Status played = drill.play();
    const QString verdict = !played ? u"The drill has failed: "_s + played.error().message
        : drill.hasHooks()          ? u"The drill has passed."_s
                                    : u"The drill has passed. The detection of a failure was not tested."_s;
    call.say(drill.table().join(u'\n'));
    if (played)
        awaitReadyInBackend(call, settings);
    leaveReport(call, settings, (drill.table() << verdict).join(u'\n'));
    if (!played)
        return failed(verdict);
    call.say(verdict);
    return kExitDone;
}

} // namespace baton::verbs
