// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/masterreplacement.h"

#include "model/planning/channels.h"
#include "model/planning/failover/orderedrecovery.h"
#include "model/planning/failover/planners.h"
#include "model/planning/topologywalk.h"
#include "model/topology/fleetquestions.h"
#include "server/recovery/failover.h"
#include "server/recovery/plannedswitch.h"
#include "server/steps/checks/freshlook.h"

#include <thread>

namespace baton {

namespace {

/// The fleet with all replicas of `master` as they are now. The master itself is not asked: it is dead.
FleetSnapshot withReplicasSeen(const ChangeParts &parts, ServerJobs &jobs, const InstanceKey &master)
{
    const FleetPtr known = parts.fleet();
    const ServerPtr dead = known->find(master);
    FleetSnapshot fleet = seenFrom(*known, dead ? dead->clusterName : QString());
    const QList<ServerPtr> replicas = fleet.replicasOf(master);
    const std::vector<Result<Look>> looks = lookAtLogsToo(jobs, replicas);
    for (size_t i = 0; i < looks.size(); ++i) {
        const Server &before = *replicas.at(qsizetype(i));
        Server after = seenWhole(before, looks[i], parts.clock.now());
        after.instance.replication.master = before.instance.replication.master; // by the name it is known by
        fleet.servers.insert(before.key(), std::make_shared<const Server>(std::move(after)));
    }
    return fleet;
}

/// An error when a dead master answers again: it must not be replaced without being asked for its transactions.
Status stillDead(ServerJobs &jobs, const InstanceKey &master)
{
    constexpr Duration kLook = 500ms;
    const Status answers = jobs.with<Done>(master, kLook, [](ServerJob &job) { return job.look(); });
    return answers.ok() ? Status(Error{ErrorCode::Conflict, Phrase(u"%1 responds again").arg(master.toString()), 0})
                        : Status(Done{});
}

PlanRecords recordsOf(const ChangeParts &parts)
{
    return {parts.plans, parts.decisions, parts.events, parts.clock, parts.nodeHost};
}

void tellIfFailed(const ChangeParts &parts, const TakeoverRecord &record, const Execution &execution,
                  const HookRunner &hooks)
{
    if (execution.handedOver || execution.successful)
        return;
    const Recovery recovery = concluded(record.recovery(), execution, parts.clock.wall());
    (void)hooks.run(QStringLiteral("PostUnsuccessfulFailoverProcesses"),
                    {record.finding(), recovery, record.command(), parts.nodeHost}, false, [&](const QString &message) {
                        noteInRecovery(recovery.uid, message, parts.nodeHost, parts.decisions, parts.clock.wall());
                    });
}

/// Replaces a master that is dead, or is taken for dead.
Execution failOver(const ChangeParts &parts, ServerJobs &jobs, const TakeoverRecord &record, const Plan &plan,
                   const Policy &policy, const HookRunner &hooks, const std::function<bool()> &isEnding,
                   bool isConfirmed)
{
    const auto seen = [&] { return withReplicasSeen(parts, jobs, plan.oldMaster); };
    // Which replicas were stopped on purpose can be seen only before the plan stops them.
    const FleetSnapshot then = seen();
    const Cluster before = withGuests(then, clusterAround(then, plan.oldMaster));
    Failover failover{record.recovery(), record.finding(), plan, policy, hooks, record.command()};
    failover.planAgain = [&](const Lessons &lessons) -> Result<Plan> {
        FailoverTerms terms;
        terms.lessons = lessons;
        terms.before = &before;
        if (isConfirmed)
            terms.successor = plan.successor;
        BATON_TRY(again,
                  planOrderedRecovery(seen(), plan.order, plan.oldMaster, policy, PlanPhase::AfterCheckpoint, terms));
        if (isConfirmed)
            BATON_CHECK(checkAsConfirmed(plan, again));
        return withoutIdleHooks(std::move(again), hooks);
    };
    failover.stillStands = [&] { return stillDead(jobs, plan.oldMaster); };
    failover.isEnding = isEnding;
    failover.demoted = parts.demoted;
    failover.promoted = parts.promoted;
    failover.awaitWithdrawal = parts.awaitWithdrawal;
    const Execution execution = runFailover(recordsOf(parts), jobs, failover);
    tellIfFailed(parts, record, execution, hooks);
    return execution;
}

/// A switchover locks its servers, so the recovery of its old master can begin only once it has ended.
bool isManagedMasterLost(const ChangeParts &parts, const Plan &plan, Mono begun)
{
    constexpr Duration kSilence = 3s;
    const ServerPtr master = parts.fleet()->find(plan.oldMaster);
    if (!master || !plan.managedMasters.contains(plan.oldMaster))
        return false;
    const Mono failing = master->observation.failingSince;
    return (failing != kNever && parts.clock.now() - failing > kSilence)
        || (master->instance.readOnly && hasStartedSince(*master, begun));
}

/// Lets a master that lives hand over to its successor.
Execution handOver(const ChangeParts &parts, ServerJobs &jobs, const TakeoverRecord &record, const Plan &plan,
                   const Policy &policy, const HookRunner &hooks, const std::function<bool()> &isEnding)
{
    PlannedSwitch planned(record, plan, jobs, hooks, parts.decisions, parts.clock, parts.promoted, isEnding,
                          parts.traffic,
                          [&, begun = parts.clock.now()] { return isManagedMasterLost(parts, plan, begun); });
    Execution execution = PlanRunner(recordsOf(parts), jobs, policy, planned).execute(record.recovery().uid, plan);
    if (const QString tooLong = planned.endHold(); !tooLong.isEmpty())
        execution.errors << tooLong;
    if (planned.hasToldHooks() || execution.pastNoReturn)
        tellIfFailed(parts, record, execution, hooks);
    if (execution.handedOver || !execution.successful)
        return execution;
    if (parts.promoted)
        parts.promoted(execution.plan.successor);
    if (execution.outage)
        planned.note(QStringLiteral("Nobody could write for %1").arg(toHumanText(*execution.outage)));
    // The plan was shown with its warnings; they are not repeated.
    if (const QString own = planned.ownOfMaster(); !own.isEmpty()) {
        planned.note(own);
        execution.errors << own;
    }
    execution.remarks << planned.remarks();
    lookAtSuccessor(jobs, planned, policy, execution);
    return execution;
}

} // namespace

const HookRunner &hooksFor(const ChangeParts &parts, const ChangeOrder &order)
{
    static const HookRunner kNoHooks{HookSettings{}};
    return order.command == kRecoverLiteCommand ? kNoHooks : parts.hooks;
}

Execution execute(const ChangeParts &parts, ServerJobs &jobs, const QString &uid, const Plan &plan,
                  const Policy &policy, PlanDelegate &delegate)
{
    return PlanRunner(recordsOf(parts), jobs, policy, delegate).execute(uid, plan);
}

TakeoverEnd replaceMaster(const ChangeParts &parts, ServerJobs &jobs, const QString &uid, const Plan &plan,
                          const Policy &policy, const std::atomic<bool> &stopping, bool isConfirmed)
{
    TakeoverEnd end;
    end.execution.plan = plan;
    TakeoverRecord record(uid, plan, parts.nodeHost, parts.nodeToken, parts.decisions, parts.clock.wall());
    const Cluster cluster = clusterAround(*parts.fleet(), plan.oldMaster);
    record.takeFacts(cluster, policy);
    end.analysis = {record.finding(), cluster.servers.size()};
    if (const Status begun = record.begin(); !begun.ok()) {
        end.execution.errors << begun.error().message;
        return end;
    }
    const HookRunner &hooks = hooksFor(parts, plan.order);
    const auto isEnding = [&stopping] { return stopping.load(); };
    end.execution = plan.isSwitch() ? handOver(parts, jobs, record, plan, policy, hooks, isEnding)
                                    : failOver(parts, jobs, record, plan, policy, hooks, isEnding, isConfirmed);
    if (end.execution.handedOver)
        return end;
    end.record = marksBeforeEnd(end.execution, policy, parts.nodeHost, parts.clock.wall())
        << record.ended(end.execution, parts.clock.wall());
    end.recovery = record.recovery();
    return end;
}

} // namespace baton
