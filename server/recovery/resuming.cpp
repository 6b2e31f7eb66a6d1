// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/rejoining.h"
#include "model/planning/singlemaster.h"
#include "server/core/log.h"
#include "server/recovery/recoverer.h"
#include "server/steps/writes/handover.h"
#include "server/steps/writes/writegate.h"

#include <algorithm>

namespace baton {

namespace {

/// Whether all steps of a change by hand are done, and only its end was not recorded.
bool isComplete(const UnfinishedPlan &left)
{
    if (!left.plan.isChange() || left.plan.isSwitch())
        return false;
    qsizetype steps = 0;
    for (const Stage &stage : left.plan.stages)
        steps += stage.steps.size();
    const auto done = std::count_if(left.steps.cbegin(), left.steps.cend(),
                                    [](const StepRecord &one) { return one.state == StepState::Done; });
    return done == steps;
}

/// Whether an old master followed its successor already, so that it may no longer be marked as lost.
bool hasRejoined(const UnfinishedPlan &left)
{
    return left.plan.order.command == kRejoinCommand
        && std::any_of(left.steps.cbegin(), left.steps.cend(), [](const StepRecord &one) {
               return one.step.kind == StepKind::Attach && one.state != StepState::Planned;
           });
}

/// Makes the plan this process's own. It is read again, since it may have ended after it was found.
std::optional<UnfinishedPlan> claimUnfinished(PlanTable &table, const QString &uid)
{
    const QList<UnfinishedPlan> plans = table.unfinished().valueOr({});
    const auto it =
        std::find_if(plans.cbegin(), plans.cend(), [&](const UnfinishedPlan &one) { return one.uid == uid; });
    if (it == plans.cend() || !table.claimPlan(uid).valueOr(false))
        return std::nullopt;
    UnfinishedPlan left = *it;
    // Plans of earlier versions do not carry it.
    if (left.plan.clusterAlias.isEmpty())
        left.plan.clusterAlias = left.recovery.clusterAlias;
    return left;
}

bool isPastReturn(const UnfinishedPlan &left)
{
    return std::any_of(left.steps.cbegin(), left.steps.cend(), [&](const StepRecord &record) {
        const int stage = stageOf(left.plan, record);
        return stage >= 0 && left.plan.stages.at(stage).pointOfNoReturn;
    });
}

bool promotesSuccessor(const Plan &plan)
{
    const auto promotes = [&plan](const Step &step) {
        return step.kind == StepKind::SetWriteable && step.target == plan.successor;
    };
    return std::any_of(plan.stages.cbegin(), plan.stages.cend(), [&](const Stage &stage) {
        return std::any_of(stage.steps.cbegin(), stage.steps.cend(), promotes);
    });
}

/// Whether to finish a plan or to roll it back, and whom to ask on the way. The record alone does not tell: the former process may have
/// rolled back without recording it, and a backend may have lost its last writes. A raft log has not (`isRecordComplete`).
bool decideToFinish(ServerJobs &jobs, UnfinishedPlan &left, bool isRecordComplete)
{
    Plan &plan = left.plan;
    const bool isRecorded = isPastReturn(left);
    if (!promotesSuccessor(plan) || plan.successor == plan.oldMaster)
        return isRecorded;
    const Peer candidate{plan.successor, plan.peers.contains(Peer{plan.successor, true}),
                         isRecorded || !isRecordComplete};
    const bool isDone = std::any_of(left.steps.cbegin(), left.steps.cend(), [](const StepRecord &one) {
        return one.step.kind == StepKind::SetWriteable && one.state == StepState::Done;
    });
    if (isDone)
        return true;
    plan.peers.removeIf([&plan](const Peer &peer) { return peer.key == plan.successor || peer.key == plan.oldMaster; });
    plan.peers << candidate << Peer{plan.oldMaster, false, plan.isSwitch()};
    const Result<Instance> now = askPeer(jobs, candidate);
    if (!now.ok())
        return isRecorded;
    const bool isPromoted = actsAsMaster(candidate, *now);
    if (isRecorded && isPromoted) {
        plan.peers.clear(); // it is too late to stop
        return true;
    }
    // A failover stops the candidate's threads; only a rollback starts them again.
    const bool isRolledBack = !plan.isSwitch() && now->replication.sqlThread == ThreadState::Running;
    const bool mayFinish = isRecorded ? !isRolledBack : isPromoted && !now->replication.master.isValid();
    return mayFinish && WriteGate(jobs, plan.successor, plan.peers).verdict().ok();
}

/// Whether a server that was copied anew was found whole, so that it only remains to attach it.
bool hasWholeCopy(const UnfinishedPlan &left)
{
    return std::any_of(left.steps.cbegin(), left.steps.cend(), [](const StepRecord &one) {
        return one.step.kind == StepKind::AwaitCopy && one.state == StepState::Done;
    });
}

/// How a plan ends that has no step to finish or to take back; the log tells what is left to an operator. Nothing for all other plans.
std::optional<PlanState> endWithoutSteps(const UnfinishedPlan &left)
{
    if (isComplete(left))
        return PlanState::Done;
    if (isPastReturn(left) && left.plan.isChange() && !left.plan.successor.isValid() && !hasWholeCopy(left)) {
        // A copy goes on without Baton, or is broken off: that server is read-only and alone in any case.
        logWarning(
            QStringLiteral(
                "A former process left \"%1\" unfinished. The copy may still be running; wait for its end. Then rebuild "
                "%2 again, or see what else you can do: explain -i %2")
                .arg(left.plan.summary, left.plan.order.server.toString()));
        return PlanState::Failed;
    }
    return std::nullopt;
}

/// The lock on the old master of a switch would keep it from replicating, or from taking writes again. A server that does not answer
/// soon is passed over, because clients wait for the rest of the plan.
void releaseOldMaster(ServerJobs &jobs, const InstanceKey &master, bool isReplaced)
{
    const auto release = [isReplaced](ServerJob &job) { return endForeignHold(job, isReplaced); };
    if (jobs.with<bool>(master, 500ms, release).valueOr(false))
        logWarning(QStringLiteral("The former process still had all tables of %1 locked; its session is ended.")
                       .arg(master.toString()));
}

} // namespace

void Recoverer::noteAsMaster(const InstanceKey &successor) const
{
    const FleetPtr fleet = m_parts.watch.fleet();
    const ServerPtr known = fleet->find(successor);
    if (!known || !known->instance.isReplica())
        return;
    ProbeResult last;
    last.answered = last.complete = true;
    last.instance = known->instance;
    last.instance.replication = {};
    // Its semi-sync is from before the promotion. Without a start time, this response counts as no evidence about that.
    if (last.instance.readOnly)
        last.instance.startedAt = 0;
    last.instance.readOnly = last.instance.superReadOnly = false;
    const Observation &seen = known->observation;
    m_parts.watch.adopt(successor, last, {seen.lastComplete, seen.lastAnswered, kNever, seen.lastSeenWall});
    m_parts.watch.probeSoon({successor});
}

void Recoverer::noteMissedPromotions() const
{
    constexpr Duration kRecent = 1h; // later, operators may have changed more than the records tell
    constexpr Duration kClocksDiffer = 1s;
    const Wall now = m_parts.clock.wall();
    const FleetPtr fleet = m_parts.watch.fleet();
    for (const ServerPtr &server : fleet->servers) {
        const Observation &seen = server->observation;
        if (seen.failingSince == kNever || !server->instance.isReplica() || now - seen.lastSeenWall > kRecent
            || fleet->clusterOf(server->key())->replicasOf(server->key()).isEmpty())
            continue;
        const auto at = m_parts.plans.becameMasterAt(server->key(), seen.lastSeenWall - kClocksDiffer).valueOr({});
        if (at && !m_parts.plans.wasAttachedSince(server->key(), *at).valueOr(true))
            noteAsMaster(server->key());
    }
}

bool Recoverer::resume(const UnfinishedPlan &found)
{
    const std::optional<UnfinishedPlan> claimed = claimUnfinished(m_parts.plans, found.uid);
    if (!claimed)
        return false;
    UnfinishedPlan left = *claimed;
    if (const std::optional<PlanState> state = endWithoutSteps(left)) {
        (void)m_parts.plans.closePlan(left.uid, *state, m_parts.clock.wall());
        return false;
    }
    ServerJobs jobs(m_parts.clock, m_parts.pool, settings()->link, m_parts.connect);
    // Under a policy a rollback begins with the records, and the promotion waits for its own: they tell which of the two may have happened.
    const DurabilityRecords durability{m_parts.plans, m_parts.decisions, m_parts.clock, m_parts.nodeHost};
    const bool passed = left.plan.masterChange.isEmpty()
        ? decideToFinish(jobs, left, m_parts.plans.isReplicated())
        : isPastReturn(left) && durability.isMasterChangeStored(left.plan);
    logWarning(
        QStringLiteral("A former process left \"%1\" unfinished; %2")
            .arg(left.plan.summary, passed ? QStringLiteral("finishing it") : QStringLiteral("rolling it back")));
    Finding finding = findingOf(left.recovery, left.plan.oldMaster);
    finding.description = QStringLiteral("Resumed: %1").arg(left.plan.summary);
    takeClusterFacts(finding.facts, left.plan, settings()->policy);
    if (left.plan.isSwitch())
        releaseOldMaster(jobs, left.plan.oldMaster, passed);
    Recovery recovery = left.recovery;
    recovery.uid = left.uid;
    if (passed)
        recovery.takeSuccessorOf(left.plan);
    RecoveryDelegate delegate(recovery, finding, m_parts.hooks, m_parts.decisions, m_parts.clock, {},
                              left.plan.order.command);
    PlanRunner runner(records(), jobs, settings()->policy, delegate);
    const Execution execution = passed ? runner.finish(left) : runner.undo(left);
    if (execution.handedOver)
        return false;
    if (execution.undone && hasRejoined(left))
        markLost(left.plan.order.server, settings()->policy, m_parts.nodeHost, m_parts.decisions, m_parts.clock.wall());
    if (left.plan.kind == kReceiverTestKind || left.recovery.uid.isEmpty()) {
        (void)m_parts.plans.closePlan(left.uid, stateAfter(execution), m_parts.clock.wall());
        return !passed;
    }
    settle(left.recovery, execution, finding, m_parts.hooks);
    return !passed;
}

} // namespace baton
