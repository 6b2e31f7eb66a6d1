// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/eligibility.h"
#include "model/json/jsontext.h"
#include "model/json/jsonwriter.h"
#include "model/text/simpleduration.h"
#include "server/cli/init/adminlogin.h"
#include "server/cli/init/configfiles.h"
#include "server/cli/init/configtext.h"
#include "server/cli/init/missinggrants.h"
#include "server/cli/tools/doctorcommand.h"
#include "server/cli/tools/haproxykeys.h"
#include "server/cli/verbs/remedyrunner.h"

#include <QJsonArray>
#include <algorithm>

namespace baton::verbs {

using namespace Qt::StringLiterals;

namespace {

/// A cluster's remedies, by who carries them out.
struct Preparation {
    init::ConfigChange keys;
    QStringList grants; ///< for the master
    Cure automatic;
    Cure byPerson;
    int waitCount = 0; ///< of a master that has or gets a durability policy

    bool changesAnything() const { return !keys.changes.isEmpty() || !grants.isEmpty() || !automatic.steps.isEmpty(); }
};

/// Found with Baton's own login, so that the administrator's password goes to no other cluster.
Result<QList<InstanceKey>> serversToPrepare(const Call &call, const Settings &settings)
{
    QStringList names;
    QList<InstanceKey> servers;
    for (const ExaminedCluster &one : examineClusters(settings, {}, call.ports)) {
        names << one.cluster->alias;
        if (!call.operand().isEmpty() && one.cluster->alias != call.operand())
            continue;
        if (one.cluster->alias == one.cluster->name)
            return Error{ErrorCode::Conflict,
                         u"The configuration gives %1 no alias. Run baton init first."_s.arg(one.cluster->name)};
        for (const ServerPtr &server : one.cluster->servers)
            servers << server->key();
    }
    names.removeDuplicates();
    if (servers.isEmpty() || (call.operand().isEmpty() && names.size() > 1))
        return Error{ErrorCode::NotFound,
                     u"Name one of these clusters: %1. baton init adds another."_s.arg(names.join(u", "))};
    return servers;
}

Result<Settings> askForAdministrator(const Call &call, const Settings &settings)
{
    const Arguments &arguments = call.arguments;
    BATON_TRY(user,
              arguments.adminUser.isEmpty() ? call.dialog.ask(u"Administrator of all servers"_s, u"root"_s)
                                            : Result(arguments.adminUser));
    BATON_TRY(password,
              arguments.adminPasswordFile.isEmpty()
                  ? call.dialog.askPassword(u"Password of "_s + user)
                  : init::readPassword(arguments.adminPasswordFile, u"--admin-password-file"_s));
    return init::withAdminLogin(settings, {user, password, {}});
}

bool switchesGtidOn(const Cure &cure)
{
    return std::ranges::count(cure.steps, CureStage::GtidOn, &Cure::Step::stage) > 0;
}

/// A server that is left out of the change to GTID could not replicate afterwards.
Result<ExaminedCluster> examineWhole(const Call &call, const Settings &admin, const QList<InstanceKey> &servers)
{
    QList<ExaminedCluster> found = examineClusters(admin, servers, call.ports);
    // The service restarts the IO thread of a replica that begins to acknowledge, as one does after its restart.
    if (found.size() == 1 && std::ranges::contains(found.first().checks, u"replication-stopped"_s, &Check::rule)) {
        call.ports.sleep(500ms, {});
        found = examineClusters(admin, servers, call.ports);
    }
    for (const InstanceKey &server : servers) {
        if (const Status login = call.ports.connect(admin, server)->open(); !login)
            return init::withRemedy(
                login.error(),
                u"Nothing was changed. Every server must be up, and accept the administrator from this host."_s);
    }
    if (found.size() != 1 || !found.first().cluster->master())
        return Error{ErrorCode::Conflict,
                     u"Nothing was changed, because not all servers replicate from one master; see baton doctor."_s};
    const ExaminedCluster &one = found.first();
    for (const Check &check : one.checks) {
        if (check.rule == u"unreachable" || check.rule == u"replication-stopped"
            || (switchesGtidOn(one.cure) && check.rule == u"binlog-readers"))
            return Error{ErrorCode::Conflict,
                         u"Nothing was changed. Fix this first:\n"_s + checkLines({check}).join(u'\n')};
    }
    return one;
}

Result<QStringList> grantsForBaton(const Call &call, const Settings &settings, const Server &master)
{
    const Answer answer =
        call.ports.connect(settings, master.key())->ask(u"SELECT CURRENT_USER() AS who; SHOW GRANTS"_s);
    if (answer.error)
        return *answer.error;
    QStringList shown;
    for (qsizetype row = 0; row < answer.sets.value(1).size(); ++row)
        shown << answer.sets.value(1).at(row, 0).value_or(QString());
    return init::missingGrants(shown, master.instance.version, answer.sets.value(0).text(u"who"));
}

Result<Preparation> planPreparation(const Call &call, const init::ConfigFile &config, const ExaminedCluster &found)
{
    using enum CureStage;
    Preparation plan;
    QJsonObject keys;
    if (const QString &alias = found.cluster->alias; !call.arguments.proxy.isEmpty()) {
        BATON_TRY(routed, withHaProxyRoute(config.settings, alias, haProxyListenersOf(alias, config.settings)));
        keys = haProxyKeys(routed);
    }
    const auto addKeys = [&keys](const QJsonObject &more) {
        for (const QString &key : more.keys())
            keys.insert(key, more[key]);
    };
    bool isAfterRestart = false;
    for (const Cure::Step &step : found.cure.steps) {
        isAfterRestart = isAfterRestart || step.stage == RestartReplicas || step.stage == RestartMaster;
        if (step.stage == Baton) {
            addKeys(jsonFrom(u"{%1}"_s.arg(step.lines.join(u' ').chopped(1))));
            continue;
        }
        const bool needsPerson =
            isAfterRestart || QList{ByHand, MyCnf, OwnMyCnf, Switchover, RestartOldMaster}.contains(step.stage);
        (needsPerson ? plan.byPerson : plan.automatic).steps << step;
    }
    const Policy &policy = config.settings.policy;
    if (keys.contains(u"Durability")
        || configuredDurability(*found.cluster, policy).policy != DurabilityPolicy::Unmanaged) {
        addKeys(init::selfRepairKeys(*found.cluster, policy));
        plan.waitCount = found.cluster->master()->instance.semiSync.waitForReplicaCount;
    }
    BATON_TRY(change, init::withKeys(config.content, jsonText(keys).toUtf8()));
    BATON_TRY(grants, grantsForBaton(call, config.settings, *found.cluster->master()));
    plan.keys = change;
    plan.grants = grants;
    return plan;
}

QJsonArray stepsJson(const Cure &cure)
{
    JsonWriter out;
    writeCure(out, cure);
    return QJsonDocument::fromJson(out.result()).array();
}

void showPreparation(Call &call, const Preparation &plan, const QString &file)
{
    call.json = {{u"keys"_s, QJsonArray::fromStringList(plan.keys.changes)},
                 {u"grants"_s, QJsonArray::fromStringList(plan.grants)},
                 {u"steps"_s, stepsJson(plan.automatic)},
                 {u"left"_s, stepsJson(plan.byPerson)}};
    if (!plan.keys.changes.isEmpty())
        call.say(u"Baton will set these keys in %1:\n  %2\n"_s.arg(file, plan.keys.changes.join(u"\n  ")));
    if (!plan.keys.changes.isEmpty() && plan.keys.dropsComments)
        call.say(u"Comments other than \"#\" keys will remain only in the backup of that file.\n"_s);
    if (!plan.grants.isEmpty())
        call.say(u"Baton will run this on the master:\n    %1\n"_s.arg(plan.grants.join(u"\n    ")));
    const QString steps = cureLines(plan.automatic).join(u'\n');
    if (!steps.isEmpty())
        call.say(u"Baton will take these steps. The master stays writable.%1\n%2\n"_s.arg(
            steps.contains(u"SET PERSIST") ? u" Persisted values override my.cnf."_s : QString(), steps));
    if (plan.waitCount > kPolicySemiSync.waitCount)
        call.say(
            u"Warning: The master's semi-sync is set to wait for %1 replicas. Under the durability policy, a commit waits for one.\n"_s
                .arg(plan.waitCount));
    if (switchesGtidOn(plan.automatic) || switchesGtidOn(plan.byPerson))
        call.say(
            u"Warning: With GTID on, older backups can no longer be rolled forward, and a replica that is made from one "
            "lacks rows without an error. Take a new backup afterwards.\n"_s);
    if (!plan.byPerson.steps.isEmpty() && (plan.changesAnything() || call.arguments.dryRun))
        call.say(u"These steps will be left for you:\n%1\n"_s.arg(cureLines(plan.byPerson).join(u'\n')));
}

/// The keys come first, because the doctor advises some of them only while a server needs a change.
Status applyPreparation(const Call &call, const Preparation &plan, const init::ConfigFile &config,
                        const RemedyRunner &runner, const InstanceKey &master)
{
    deferInterrupts();
    if (!plan.keys.changes.isEmpty()) {
        BATON_TRY(backup, init::saveConfig(config, plan.keys.text));
        call.say(u"The keys are written. The previous file is %1."_s.arg(backup));
    }
    BATON_CHECK(runner.execute(master, plan.grants));
    return runner.run(plan.automatic);
}

int conclude(const Call &call, const Preparation &plan)
{
    if (plan.changesAnything())
        call.say(u"\nBaton's steps are done. Restart its service: sudo systemctl restart baton"_s);
    if (switchesGtidOn(plan.automatic))
        call.say(u"GTID is on. Take a new backup now."_s);
    if (plan.byPerson.steps.isEmpty()) {
        call.say(u"The servers are prepared. baton status shows whether the cluster is protected."_s);
        return kExitDone;
    }
    call.say(u"These steps are left for you. Afterwards, baton prepare shows whether any remain.\n"_s
             + cureLines(plan.byPerson).join(u'\n'));
    return kExitStepsLeft;
}

} // namespace

Result<int> prepare(Call &call)
{
    const Result<Duration> observation = parseSimpleDuration(call.arguments.observe);
    if (!observation)
        return call.failure(kExitUsage, u"--observe: "_s + observation.error().message);
    if (!call.arguments.proxy.isEmpty() && call.arguments.proxy != u"haproxy")
        return call.failure(kExitUsage,
                            u"--proxy takes only haproxy. For ProxySQL, see baton proxy proxysql CLUSTER."_s);
    BATON_TRY(config, init::openConfig(call.arguments.config));
    if (!config.hasLogin() && config.settings.serverAccounts.isEmpty())
        return Error{ErrorCode::Conflict, u"%1 has no login for the servers. Run baton init first."_s.arg(config.path)};
    config.settings.doctorSilencedRules << u"route"_s << u"proxy-restart"_s; // the proxy may be set up later
    BATON_TRY(servers, serversToPrepare(call, config.settings));
    BATON_TRY(admin, askForAdministrator(call, config.settings));
    BATON_TRY(found, examineWhole(call, admin, servers));
    BATON_TRY(plan, planPreparation(call, config, found));
    showPreparation(call, plan, config.path);
    if (call.arguments.dryRun && (plan.changesAnything() || !plan.byPerson.steps.isEmpty()))
        return kExitDone;
    if (!plan.changesAnything())
        return conclude(call, plan);
    BATON_CHECK(call.confirm());
    // After a switchover meanwhile, the plan would make the new master read-only.
    BATON_TRY(now, examineWhole(call, admin, servers));
    if (now.cluster->name != found.cluster->name || cureLines(now.cure) != cureLines(found.cure))
        return Error{ErrorCode::Conflict,
                     u"Nothing was changed, because the servers have changed meanwhile. Run baton prepare again."_s};
    const RemedyRunner runner(call, admin, found.cluster, *observation);
    if (const Status done = applyPreparation(call, plan, config, runner, found.cluster->master()->key()); !done)
        return Error{done.error().code,
                     done.error().message + u"\nThen run baton prepare again; it goes on from here."_s};
    return conclude(call, plan);
}

} // namespace baton::verbs
