// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/preview.h"
#include "model/assessment/problemrules.h"
#include "model/gtid/divergence.h"
#include "model/membership/memberidentity.h"
#include "model/planning/changes/rebuilding.h"
#include <algorithm>

namespace baton::rules {

using namespace Qt::StringLiterals;

namespace {

/// Far longer than a failover or a switchover takes with usual hooks, and short enough to call a person to an outage.
constexpr Duration kPlanOverdue = 1min;

/// No code for Baton's own repairs and tests, which are short and may be repeated for as long as a fault lasts.
Phrase runningWording(const Plan &plan)
{
    const QStringList masters{plan.oldMaster.toString(), plan.successor.toString()};
    if (plan.order.command == kRebuildCommand)
        return {u"rebuild-running", {plan.order.server.toString()}};
    if (plan.isSwitch())
        return {u"switchover-running", masters};
    if (plan.successor.isValid() && plan.successor != plan.oldMaster)
        return {u"failover-running", masters};
    return plan.isByHand() && plan.order.orderer == Orderer::Person ? Phrase{u"change-running", {plan.summary}}
                                                                    : Phrase();
}

/// The servers whose state the plan explains. The first is the one that it is about.
QList<InstanceKey> serversInPlan(const Plan &plan)
{
    QList<InstanceKey> servers{plan.successor.isValid() ? plan.oldMaster : plan.order.server};
    for (const Stage &stage : plan.order.command == kRebuildCommand ? QList<Stage>() : plan.stages) {
        for (const Step &step : stage.steps) {
            if (step.target.isValid() && !servers.contains(step.target))
                servers << step.target;
        }
    }
    return servers;
}

bool isNeverExcused(const ClusterProblem &problem)
{
    static const QList<QStringView> kCodes{u"split-brain",         u"old-master-writable", u"old-master-commits-wait",
                                           u"lost-transactions",   u"hook-failed",         u"hooks-not-undone",
                                           u"backend-unavailable", u"drain-overdue"};
    return kCodes.contains(problem.what.code());
}

bool hasNoLeader(const Explanation &told)
{
    const auto isClosed = [](const GateState &gate) { return gate.gate == Gate::NotLeader && !gate.open; };
    return !told.isLedByOtherNode && std::ranges::any_of(told.gates, isClosed);
}

bool isBehindSource(const ServerPtr &replica, const Instance &source)
{
    const std::optional<Divergence> missing = divergenceFrom({replica}, source);
    return missing ? missing->count > 0 : replica->instance.replication.executed != source.binlog;
}

} // namespace

void addPlan(const Explanation &told, const PlanInProgress &running, Assessment &assessment)
{
    const Plan &plan = running.plan;
    ClusterProblem own{ClusterState::Warning, runningWording(plan), serversInPlan(plan), {u"await-plan"}};
    if (own.what.code().isEmpty() || (!told.ofCluster && !own.servers.contains(told.server->key())))
        return;
    if (hasStepOf(plan, StepKind::Clone))
        own.action = {u"start-if-unsupervised", own.what.args()};
    const bool awaitsHook = !running.runningHooks.isEmpty() && !hasNoLeader(told);
    if (awaitsHook)
        own.action = {u"await-hook", {running.runningHooks}};
    const Phrase check = awaitsHook ? Phrase{u"check-hook", {running.runningHooks}} : Phrase{u"check-plan"};
    const auto isInPlan = [&own](const ClusterProblem &one) {
        return own.servers.contains(one.servers.value(0)) && !isNeverExcused(one);
    };
    const Duration patience = plan.order.command == kRebuildCommand ? kCopyBudget : kPlanOverdue;
    if (running.age > patience || hasNoLeader(told)) {
        for (ClusterProblem &problem : assessment.problems) {
            if (isInPlan(problem)
                && (!problem.commands.isEmpty() || problem.riskyCommand)) // the plan locks their servers
                problem = {problem.severity, problem.what, problem.servers, check, {}, {}, {}, problem.consequences};
        }
        assessment.problems.prepend(
            {ClusterState::Warning, {u"plan-overdue", {plan.summary}}, {own.servers.first()}, check});
        return;
    }
    for (const ClusterProblem &problem : std::as_const(assessment.problems)) {
        if (isInPlan(problem) && !plan.successor.isValid() && !problem.consequences.isEmpty()) {
            own.consequences << problem.consequences;
            own.severity = std::min(own.severity, problem.severity);
        }
    }
    const ServerPtr master = told.cluster->master();
    if (master && master->key() == plan.oldMaster && !master->observation.valid())
        own.severity = ClusterState::Failed;
    // A change of replicas does not explain a failure.
    assessment.problems.removeIf([&](const ClusterProblem &one) {
        return isInPlan(one) && (one.severity != ClusterState::Failed || own.what.code() != u"change-running");
    });
    for (const InstanceKey &key : std::as_const(own.servers))
        assessment.inPlans.insert(key, patience);
    own.servers.resize(1);
    assessment.problems.prepend(own);
}

std::optional<ClusterProblem> unfinishedPromotion(const Explanation &told)
{
    const ServerPtr old = told.cluster->master();
    if (!told.mayAwaitPromotion || (old->observation.valid() && !old->instance.readOnly))
        return std::nullopt;
    QList<ServerPtr> chosen = told.cluster->replicasOf(old->key());
    chosen.removeIf([](const ServerPtr &one) { return isLostInRecovery(one->marks); });
    if (chosen.size() != 1 || !chosen.first()->observation.valid()
        || (!old->observation.valid() && chosen.first()->instance.replication.ioThread != ThreadState::Stopped))
        return std::nullopt;
    const InstanceKey &key = chosen.first()->key();
    ClusterProblem problem{ClusterState::NotReady,
                           {u"promotion-unfinished", {old->key().toString(), key.toString()}},
                           {key, old->key()},
                           {u"finish-promotion", {old->key().toString()}},
                           {{u"reset-replica"_s, key}}};
    if (!chosen.first()->instance.readOnly)
        return problem;
    problem.severity = ClusterState::Failed;
    // First, because the reset can start the old master's rejoin, which locks this server.
    problem.commands.prepend({u"set-writeable"_s, key});
    if (old->observation.valid() && hasUnknownGtids(*old)) {
        problem.action = {u"ask-leader"};
        problem.commands.clear();
    } else if (old->observation.valid() && isBehindSource(chosen.first(), old->instance)) {
        problem.action = {u"catch-up-first", problem.what.args()};
        problem.commands.clear();
        if (!chosen.first()->instance.isReplicating())
            problem.commands = {{u"start-replica"_s, key}};
    }
    return problem;
}

} // namespace baton::rules
