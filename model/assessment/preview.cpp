// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/preview.h"
#include "model/assessment/afterplan.h"
#include "model/assessment/problemrules.h"
#include "model/base/jsonarray.h"
#include "model/durability/lastcommit.h"
#include "model/membership/relatives.h"
#include "model/planning/changes/rebuilding.h"
#include "model/topology/drainedservers.h"
#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// A cluster before or after a plan. Both are judged in the same way, so that each difference comes from the plan.
struct Judged {
    ClusterPtr cluster;
    Assessment assessment{};
    std::optional<Protection> protection{};
    QList<InstanceKey> writers{};
    bool commitsWait = false;

    bool isProtected() const { return protection && protection->state == ProtectionState::Protected; }
};

Judged judgeOutcome(const Plan &plan, const Cluster &cluster, const FleetSnapshot &fleet, const Policy &policy,
                    Mono now)
{
    const auto after = std::make_shared<const FleetSnapshot>(fleetAfter(plan, cluster, fleet, policy));
    Judged judged{*after->clusters.cbegin()};
    const ServerPtr master = judged.cluster->master();
    judged.commitsWait = master->observation.valid() && !master->instance.readOnly
        && master->instance.semiSync.lacksReplicas() && master->instance.semiSync.waitsWithoutReplicas;
    Explanation told = explainCluster(judged.cluster, fleetFactsOf(after, policy, now));
    if (told.protection)
        told.protection->commitsWait = judged.commitsWait;
    judged.protection = told.protection;
    judged.assessment = assess(told, OpenItems());
    judged.writers = otherWriters(*judged.cluster);
    for (const ServerPtr &server : judged.cluster->servers) {
        if (server->observation.valid() && !server->instance.readOnly && !server->instance.isBinlogServer())
            judged.writers << server->key();
    }
    return judged;
}

bool addsWriter(const Judged &before, const Judged &after)
{
    return after.writers.size() > std::max<qsizetype>(1, before.writers.size());
}

/// The last argument tells apart the problems that share a code. The master's are the same ones after a switchover.
bool isSameProblem(const ClusterProblem &one, const Judged &before, const ClusterProblem &other, const Judged &after)
{
    const InstanceKey server = one.servers.value(0), otherServer = other.servers.value(0);
    const bool isOfMaster = server == before.cluster->master()->key() && otherServer == after.cluster->master()->key();
    return one.what.code() == other.what.code() && one.severity <= other.severity
        && (isOfMaster || server == otherServer)
        && (one.what.args().size() < 2 || one.what.args().last() == other.what.args().last());
}

bool keepsHealthyReplica(const Judged &judged)
{
    return std::ranges::any_of(judged.cluster->servers, [&judged](const ServerPtr &one) {
        return one->observation.valid() && one->instance.isReplicating() && !isInDrain(*one)
            && judged.assessment.servers.value(one->key()).problems.isEmpty();
    });
}

/// A drain is safe only while a healthy replica stays.
QList<ClusterProblem> endangeredDrains(const Judged &before, const Judged &after)
{
    const bool isWeaker = keepsHealthyReplica(before) && !keepsHealthyReplica(after);
    QList<ClusterProblem> problems;
    for (const ServerPtr &server : after.cluster->servers) {
        if (isWeaker && isInDrain(*server) && !allowsUnprotected(*server))
            problems.append(
                {ClusterState::Warning, {u"drain-not-safe", {server->key().toString(), u"unsafe"_s}}, {server->key()}});
    }
    return problems;
}

Assessment addedProblems(const Plan &plan, const Judged &before, const Judged &after)
{
    Assessment added;
    if (addsWriter(before, after))
        added.problems.append({ClusterState::Failed, {u"two-writers", {serverNames(after.writers)}}, after.writers});
    for (const ClusterProblem &problem : after.assessment.problems) {
        const auto isOld = [&](const ClusterProblem &old) { return isSameProblem(old, before, problem, after); };
        if (std::ranges::none_of(before.assessment.problems, isOld))
            added.problems.append({.severity = problem.severity,
                                   .what = problem.what,
                                   .servers = problem.servers,
                                   .consequences = problem.consequences});
    }
    for (const ServerPtr &server : before.cluster->servers) {
        if (!after.cluster->find(server->key()) && server->observation.valid())
            added.problems.append(
                {ClusterState::Warning, {u"leaves-cluster", {server->key().toString()}}, {server->key()}});
    }
    for (const Move &move : plan.moves) {
        const ServerPtr moved = after.cluster->find(move.server), source = after.cluster->find(move.to);
        if (moved && source && moved->instance.replication.master == move.to && isInDrain(*source)
            && !isInDrain(*moved))
            added.problems.append({ClusterState::Warning,
                                   {u"below-drained", {move.server.toString(), move.to.toString()}},
                                   {move.server}});
    }
    added.problems << endangeredDrains(before, after);
    std::ranges::stable_sort(added.problems, {}, &ClusterProblem::severity);
    // A loss comes first, because nothing repairs it.
    if (plan.knownLoss > 0)
        added.problems.prepend({ClusterState::Warning, {u"transactions-lost", {transactionsText(plan.knownLoss)}}});
    else if (rules::mayLoseRows(plan))
        added.problems.prepend(
            {ClusterState::Warning, {u"transactions-at-risk", {plan.unknownLoss.value_or(Phrase())}}});
    return added;
}

QJsonObject afterwardsJson(const Plan &plan, const Phrase &danger, const Judged &before, const Judged &after)
{
    QJsonArray servers;
    for (const ServerPtr &server : after.cluster->servers) {
        const InstanceKey &source = server->instance.replication.master;
        const ServerPtr former = before.cluster->find(server->key());
        servers << QJsonObject{{u"server"_s, server->key().toString()},
                               {u"source"_s, source.isValid() ? source.toString() : QString()},
                               {u"depth"_s, server->depth},
                               {u"readOnly"_s, server->instance.readOnly},
                               {u"moved"_s, !former || former->instance.replication.master != source}};
    }
    Phrase protection;
    if (after.protection && after.protection->isWanted() && !addsWriter(before, after))
        protection =
            after.isProtected() ? Phrase{u"protected", {toString(after.protection->policy)}} : Phrase{u"unprotected"};
    const Assessment added = addedProblems(plan, before, after);
    const bool isHarmless = added.problems.isEmpty() && plan.warnings.isEmpty()
        && (danger.code().isEmpty() || (plan.isSwitch() && danger.code() == u"stops-writes"));
    return {{u"problems"_s, toJson(added).value(u"problems")},
            {u"allClear"_s, messageJson(isHarmless ? Phrase{u"no-new-problem"} : Phrase())},
            {u"protection"_s, messageJson(protection)},
            {u"servers"_s, servers}};
}

/// The gravest one; no code for a change that needs only a click.
Phrase dangerOf(const Plan &plan, const Judged &before, const Judged &after)
{
    using enum StepKind;
    const QStringList server{plan.order.server.toString()};
    const bool replacesMaster = plan.successor.isValid() && plan.kind != kDeadIntermediateKind;
    const std::initializer_list<std::pair<bool, Phrase>> dangers{
        {plan.order.command == kRebuildCommand || hasStepOf(plan, EraseErrant) || hasStepOf(plan, PurgeLogs),
         {u"destroys", server}},
        {plan.knownLoss > 0, {u"loses", {transactionsText(plan.knownLoss)}}},
        {hasStepOf(plan, SkipTransaction), {u"skips", server}},
        {addsWriter(before, after), {u"adds-writer"}},
        {!plan.unknownLoss.value_or(Phrase()).isEmpty(), {u"may-lose"}},
        {after.commitsWait && !before.commitsWait, {u"blocks-commits"}},
        {plan.outage || (!before.writers.isEmpty() && (after.writers.isEmpty() || replacesMaster)), {u"stops-writes"}},
        {hasStepOf(plan, SetWriteable) || replacesMaster,
         {u"allows-writes", replacesMaster ? QStringList{plan.successor.toString()} : server}},
        {before.isProtected() && !after.isProtected(), {u"ends-protection"}},
        {plan.order.command == u"reset-replica", {u"resets-replication", server}},
    };
    const auto *found = std::ranges::find(dangers, true, &std::pair<bool, Phrase>::first);
    return found == dangers.end() ? Phrase() : found->second;
}

} // namespace

QJsonObject previewJson(const Plan &plan, const FleetSnapshot &fleet, const Policy &policy, Mono now)
{
    const ClusterPtr cluster = clusterChangedBy(plan, fleet);
    const Judged before = cluster ? judgeOutcome({}, *cluster, fleet, policy, now) : Judged();
    const Judged after = cluster ? judgeOutcome(plan, *cluster, fleet, policy, now) : Judged();
    const Phrase danger = dangerOf(plan, before, after);
    const QString title = cluster ? rules::titleOf(*cluster) : plan.clusterName;
    QJsonObject json = toJson(plan);
    const auto reasonOfWarning = [&plan](const Phrase &warning) {
        return reasonJson(reasonOf({ErrorCode::Conflict, warning, 0, plan.warningReasons.value(warning)}));
    };
    json.insert(u"warningReasons", arrayOf(plan.warnings, reasonOfWarning));
    json.insert(u"deletesUnsaved", plan.deletesUnsaved);
    json.insert(u"danger", dangerJson(danger, danger.code() == u"destroys" ? plan.order.server.toString() : title));
    // The backend's rows lack what a durability policy is judged by.
    json.insert(u"afterwards",
                cluster && !isKnownOnlyFromBackend(*cluster->master()) ? afterwardsJson(plan, danger, before, after)
                                                                       : QJsonValue());
    return json;
}

QStringList afterwardsLines(const QJsonObject &preview)
{
    QStringList lines;
    for (const QJsonValue problem : preview[u"afterwards"][u"problems"].toArray()) {
        if (problem[u"code"].toString().startsWith(u"transactions-")) // the plan's own text has its losses
            continue;
        lines << u"Afterwards: "_s + problem[u"text"].toString();
        for (const QJsonValue consequence : problem[u"consequences"].toArray())
            lines << u"  Effect: "_s + consequence[u"text"].toString();
    }
    return lines;
}

QJsonValue dangerJson(const Phrase &danger, const QString &name)
{
    QJsonObject json = messageJson(danger).toObject();
    json.insert(u"name", name);
    return danger.code().isEmpty() ? QJsonValue() : json;
}

Phrase reasonOf(const Error &error)
{
    using enum ErrorCode;
    static const QMap<ErrorCode, QString> kKinds{{InvalidArgument, u"invalid-argument"_s},
                                                 {NotFound, u"not-found"_s},
                                                 {Conflict, u"conflict"_s},
                                                 {Forbidden, u"forbidden"_s},
                                                 {Storage, u"backend-unavailable"_s}};
    return error.reason.code().isEmpty() ? Phrase{kKinds.value(error.code, u"failed"_s), {error.message}}
                                         : error.reason;
}

bool hasStepOf(const Plan &plan, StepKind kind)
{
    return std::ranges::any_of(
        plan.stages, [kind](const Stage &stage) { return std::ranges::count(stage.steps, kind, &Step::kind) > 0; });
}

} // namespace baton
