// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/preview.h"
#include "model/planning/changes/changetext.h"
#include "model/text/simpleduration.h"
#include "server/cli/verbs/service.h"

namespace baton::verbs {

using namespace Qt::StringLiterals;

namespace {

QString commandOf(const Call &call)
{
    return QString::fromLatin1(call.spec.word.command);
}

QString unprotectedQuery(const Call &call)
{
    return call.arguments.allowsUnprotected ? u"allow-unprotected=1"_s : QString();
}

/// The client's flags for the operand and the destination.
Result<QStringList> targetFlags(Service &service, const Call &call)
{
    QStringList flags{u"-alias"_s, call.operand()};
    if (QByteArrayView(call.spec.word.operands) == "SERVER") {
        BATON_TRY(server, service.serverNamed(call.operand()));
        flags = {u"-i"_s, server};
    }
    if (!call.arguments.destination.isEmpty()) {
        BATON_TRY(destination, service.serverNamed(call.arguments.destination));
        flags << u"-d"_s << destination;
    }
    return flags;
}

/// Its outcome and warnings; with --dry-run also its steps.
Status showPlan(Call &call, const QJsonObject &json)
{
    BATON_TRY(plan, planFromJson(json));
    call.json.insert(u"plan", json);
    plan.otherMethods.clear();
    if (!call.arguments.dryRun) {
        plan.method = MoveMethod::None;
        plan.stages.clear();
    }
    call.say(describePlan(plan, {}).section(u'\n', 0, -2)); // the last line is for `-c`
    if (plan.outage)
        call.say(u"Writes stop for about %1."_s.arg(toHumanText(*plan.outage)));
    for (const QString &line : afterwardsLines(json))
        call.say(line);
    return Done{};
}

Result<int> confirmAndRun(Call &call, Service &service, const QStringList &flags, const QJsonObject &plan,
                          const QString &query = {})
{
    if (call.arguments.dryRun)
        return kExitDone;
    BATON_CHECK(call.confirm());
    BATON_TRY(response, service.carryOut(commandOf(call), flags, plan, query));
    const QJsonValue reason = response[u"Reason"]; // a leader of version 0.10.0 sends none
    const QString message = response[u"Message"].toString();
    call.json.insert(u"result", response[u"Details"]);
    call.json.insert(u"message", message);
    if (reason.isObject() ? reason[u"code"] == u"partly-done"_s : message.contains(u"(partly done)"))
        return Error{ErrorCode::Conflict,
                     u"The change was made only in part. baton explain says what is left to do."_s};
    const QJsonValue details = response[u"Details"];
    const QString master = nameOf(commandOf(call) == u"recover" ? details : details[u"SuccessorKey"]);
    call.say(master.isEmpty() ? u"Done."_s : u"Done. The master is now %1."_s.arg(master));
    for (const QJsonValue note : reason[u"args"].toArray()) {
        if (!plan[u"warnings"].toArray().contains(note))
            call.say(u"Note: "_s + note.toString());
    }
    return kExitDone;
}

/// For a change without a plan. `outcome` has %1 for the cluster.
Result<int> changePause(Call &call, const QString &outcome, const QStringList &flags)
{
    BATON_TRY(service, Service::find(call));
    BATON_TRY(cluster, service.get(u"v2/explain/"_s + encoded(call.operand())));
    call.say(outcome.arg(cluster[u"cluster"][u"ClusterAlias"].toString()));
    if (!cluster[u"findings"].toArray().isEmpty())
        call.say(u"Note: "_s + cluster[u"findings"][0][u"analysis"][u"Description"].toString());
    if (call.arguments.dryRun)
        return kExitDone;
    BATON_CHECK(call.confirm());
    BATON_TRY(response, service.send(commandOf(call), QStringList{u"-alias"_s, call.operand()} + flags));
    call.json.insert(u"result", response[u"Details"]);
    call.say(response[u"Message"].toString());
    return kExitDone;
}

} // namespace

Result<int> change(Call &call)
{
    BATON_TRY(service, Service::find(call));
    BATON_TRY(flags, targetFlags(service, call));
    const QString query = call.arguments.force ? u"force=true"_s : unprotectedQuery(call);
    BATON_TRY(plan, service.plan(commandOf(call), flags, query));
    BATON_CHECK(showPlan(call, plan));
    if (deletesUnsaved(plan) && !call.arguments.force && !call.arguments.dryRun)
        return call.failure(kExitNotConfirmed,
                            u"Nothing was changed. To delete those transactions unsaved, add --force."_s);
    // Under load, another replica may be the best one by the time that the user agrees.
    if (const QString chosen = nameOf(plan.value(u"successor"));
        !chosen.isEmpty() && call.arguments.destination.isEmpty())
        flags << u"-d"_s << chosen;
    return confirmAndRun(call, service, flags, plan, query);
}

Result<int> failover(Call &call)
{
    BATON_TRY(service, Service::find(call));
    BATON_TRY(flags, targetFlags(service, call));
    BATON_TRY(master, service.get(u"master/"_s + encoded(call.operand())));
    const QString name = nameOf(master[u"Key"]);
    flags = QStringList{u"-i"_s, name} + flags.mid(2);
    // The service then checks at each step that nothing is lost, as in an automatic failover.
    const QString proven = u"accept-loss=0"_s;
    const Result<QJsonObject> safe = service.plan(commandOf(call), flags, proven);
    const Result<QJsonObject> plan = safe ? safe : service.plan(commandOf(call), flags);
    if (master[u"IsLastCheckValid"].toBool()
        && (!plan || nameOf((*plan)[u"successor"]) == name || (*plan)[u"unknownLoss"].isUndefined()))
        return Error{
            ErrorCode::Conflict,
            u"The master %1 is up. To replace it, use baton switchover; baton explain shows any problem."_s.arg(name)};
    if (!plan)
        return plan.error();
    BATON_CHECK(showPlan(call, *plan));
    const bool isSafe = safe && (*plan)[u"knownLoss"].toInteger() == 0 && (*plan)[u"unknownLoss"].toString().isEmpty();
    if (!isSafe && !call.arguments.acceptsLoss) {
        const QString text =
            u"Rows may be lost, or there may be two masters. Bring %1 back, or make sure that it is down and add --accept-loss."_s
                .arg(name);
        if (!call.arguments.dryRun)
            return call.failure(kExitNotConfirmed, u"Nothing was changed. "_s + text);
        call.warn(text);
    }
    if (isSafe || !safe)
        return confirmAndRun(call, service, flags, *plan, isSafe ? proven : QString());
    BATON_TRY(accepting, service.plan(commandOf(call), flags));
    return confirmAndRun(call, service, flags, *plan,
                         accepting.value(u"hash") == (*plan)[u"hash"] ? QString() : proven);
}

Result<int> restart(Call &call)
{
    const Arguments &arguments = call.arguments;
    BATON_TRY(service, Service::find(call));
    BATON_TRY(flags, targetFlags(service, call));
    QStringList except;
    for (const QString &name : splitInstances(arguments.except)) {
        BATON_TRY(server, name == u"master" ? Result(name) : service.serverNamed(name));
        except << server;
    }
    for (const auto &[flag, value] : {std::pair(u"-except"_s, except.join(u',')),
                                      {u"-expect-version"_s, arguments.expectedVersion},
                                      {u"-at"_s, arguments.at}}) {
        if (!value.isEmpty())
            flags << flag << value;
    }
    if (arguments.switchesBack)
        flags << u"-switch-back"_s;
    BATON_TRY(plan, service.plan(commandOf(call), flags, unprotectedQuery(call)));
    call.json.insert(u"plan", plan);
    call.say(plan.value(u"text").toString());
    if (arguments.dryRun)
        return kExitDone;
    BATON_CHECK(call.confirm());
    BATON_TRY(response, service.carryOut(commandOf(call), flags, plan, unprotectedQuery(call)));
    BATON_TRY(job, service.followJob(response[u"Details"]));
    call.json.insert(u"result", job);
    if (!job[u"leftUndone"].toArray().isEmpty())
        return Error{ErrorCode::Conflict, u"The job was done only in part. baton explain says what is left to do."_s};
    return kExitDone;
}

Result<int> pause(Call &call)
{
    const QString &duration = call.arguments.duration, &reason = call.arguments.reason;
    if (const Result<Duration> length = parseSimpleDuration(duration); !length)
        return call.failure(kExitUsage, u"--duration: "_s + length.error().message);
    QStringList flags{u"-reason"_s, reason.isEmpty() ? u"no reason given"_s : reason};
    if (const QString user = invokingUser(); !user.isEmpty())
        flags << u"-owner"_s << user;
    if (!duration.isEmpty())
        flags << u"-duration"_s << duration;
    return changePause(call,
                       u"Baton will not replace a dead master of %1 "_s
                           + (duration.isEmpty() ? u"until baton resume."_s : u"for %1."_s.arg(duration)),
                       flags);
}

Result<int> resume(Call &call)
{
    return changePause(call, u"The pause of %1 ends, so that Baton may replace a dead master there."_s, {});
}

} // namespace baton::verbs
