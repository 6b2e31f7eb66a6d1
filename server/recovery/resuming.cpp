// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/masterchange.h"
#include "model/gtid/divergence.h"
#include "model/gtid/transactions.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/singlemaster.h"
#include "server/core/log.h"
#include "server/plans/clusterrecords.h"
#include "server/recovery/recoverer.h"
#include "server/steps/writes/handover.h"
#include "server/steps/writes/writegate.h"
#include "server/store/tables/clusterrecordtable.h"

#include <algorithm>

namespace baton {

namespace {

/// Whether a change has done its work, and only the end was not recorded. Its command may have reported success then.
bool isComplete(ServerJobs &jobs, const UnfinishedPlan &left)
{
    const auto hasState = [&left](const Step &step, StepState state) {
        return std::ranges::any_of(left.steps,
                                   [&](const StepRecord &one) { return one.step.id == step.id && one.state == state; });
    };
    QList<Step> open;
    for (const Stage &stage : left.plan.stages)
        open << stage.steps;
    open.removeIf([&](const Step &step) { return hasState(step, StepState::Done); });
    const auto isArrival = [&](const Step &step) {
        if (step.kind != StepKind::PointTo || !hasState(step, StepState::Started))
            return false;
        const Instance now = askPeer(jobs, {step.target}).valueOr({});
        return now.replication.master == step.other && now.replicaRunning();
    };
    // A repair ends the downtime and the tags that a replica has from a missed failover.
    const auto followsMove = [](const Step &step) {
        return step.kind == StepKind::EndDowntime || step.kind == StepKind::DeleteTag;
    };
    if (std::ranges::contains(open, StepKind::PointTo, &Step::kind))
        open.removeIf(followsMove);
    return left.plan.isChange() && !left.plan.isSwitch() && std::ranges::all_of(open, isArrival);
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

/// What the candidate had before the plan could promote it: as its newest step found it, or else as the old master was last seen.
std::optional<QString> gtidsBeforePromotion(const UnfinishedPlan &left, const FleetSnapshot &fleet)
{
    for (auto record = left.steps.crbegin(); record != left.steps.crend(); ++record) {
        if (record->step.target == left.plan.successor && record->prior.contains(u"gtids"))
            return record->prior[u"gtids"].toString();
    }
    const ServerPtr master = fleet.find(left.plan.oldMaster);
    return master && master->everSeen ? std::optional(master->instance.gtidExecuted) : std::nullopt;
}

/// Whether the candidate gets nothing more from the old master. In a switchover without a policy, its threads run until after the promotion.
bool hasLeftOldMaster(ServerJobs &jobs, const Plan &plan, const Instance &candidate)
{
    const Replication &link = candidate.replication;
    const bool isStopped = link.sqlThread == ThreadState::Stopped && link.ioThread == ThreadState::Stopped;
    if (!link.master.isValid() || (isStopped && !candidate.readOnly))
        return true;
    if (!plan.isSwitch())
        return false;
    const Result<Instance> master = askPeer(jobs, {plan.oldMaster});
    return master.ok() && master->readOnly
        && (countingOf(candidate) == GtidUse::None ? !link.executed.isEmpty() && link.executed == master->binlog
                                                   : hasApplied(candidate, master->gtidExecuted));
}

/// A replica can also be writable because it has restarted without read_only, or have the commit of an administrator. So without a record
/// of its promotion, it must have left the old master as well.
bool hasTakenOver(ServerJobs &jobs, const UnfinishedPlan &left, const Peer &candidate, const Instance &now,
                  const FleetSnapshot &fleet, bool isRecorded)
{
    // One that was writable all along is detached before the other replicas have left the old master.
    const bool isOnlyDetached = !isRecorded && candidate.wasWritableReplica && now.replication.master.isDetached();
    const std::optional<QString> before = gtidsBeforePromotion(left, fleet);
    return ((actsAsMaster(candidate, now) && !isOnlyDetached) || (before && hasCommittedSince(now, *before)))
        && (isRecorded || hasLeftOldMaster(jobs, left.plan, now));
}

enum class Course {
    Finish,
    RollBack,
    SpareCandidate, ///< it has taken over beside another master: only the other servers are rolled back
    Abandon,        ///< somebody has changed the master, so no server is changed
};

/// Also decides whom the plan asks on its way. The record alone does not tell: the former process may have rolled back without recording
/// it, somebody may have finished the promotion by hand, and a MySQL backend may have lost its last writes.
Course courseOf(ServerJobs &jobs, UnfinishedPlan &left, const DurabilityRecords &records, const FleetSnapshot &fleet)
{
    Plan &plan = left.plan;
    // Under a policy, a rollback begins with the records of the masters, and the promotion waits for them.
    const bool isManaged = !plan.masterChange.isEmpty();
    const bool isRecorded = isPastReturn(left) && (!isManaged || records.isMasterChangeStored(plan));
    const Course asRecorded = isRecorded ? Course::Finish : Course::RollBack;
    const bool isDone = std::any_of(left.steps.cbegin(), left.steps.cend(), [](const StepRecord &one) {
        return one.step.kind == StepKind::SetWriteable && one.state == StepState::Done;
    });
    if (!promotesSuccessor(plan) || plan.successor == plan.oldMaster || (isRecorded && (isManaged || isDone)))
        return asRecorded;
    const Peer candidate{plan.successor, plan.peers.contains(Peer{plan.successor, true}),
                         !isManaged && (isRecorded || !records.plans.isReplicated())};
    plan.peers.removeIf([&plan](const Peer &peer) { return peer.key == plan.successor || peer.key == plan.oldMaster; });
    const QList<Peer> others = plan.peers + QList{Peer{plan.oldMaster}};
    plan.peers << candidate << Peer{plan.oldMaster, false, plan.isSwitch()};
    const Result<Instance> now = askPeer(jobs, candidate);
    if (!now.ok())
        return asRecorded;
    if (!hasTakenOver(jobs, left, candidate, *now, fleet, isRecorded)) {
        // A failover stops the candidate's threads; only a rollback starts them again.
        const bool isRolledBack = !plan.isSwitch() && now->replication.sqlThread == ThreadState::Running;
        const bool mayFinish =
            isRecorded && !isRolledBack && WriteGate(jobs, plan.successor, plan.peers).verdict().ok();
        return mayFinish ? Course::Finish : Course::RollBack;
    }
    const bool isTooLateToStop = isRecorded && !now->readOnly;
    if (!isTooLateToStop && !WriteGate(jobs, plan.successor, others).verdict().ok())
        return Course::SpareCandidate;
    if (!now->readOnly)
        plan.peers.clear();
    return Course::Finish;
}

/// A plan that has not promoted its candidate yet can still be rolled back, if the master that somebody has chosen is the old one.
Course checkedAgainstRecord(Course course, ServerJobs &jobs, const UnfinishedPlan &left, PlanLog &plans,
                            const FleetSnapshot &fleet)
{
    const Plan &plan = left.plan;
    const std::optional<ClusterRecord> record = plans.clusterRecord(plan.clusterId).valueOr({}).record;
    if (course != Course::Finish || !record)
        return course;
    if (record->plan != left.uid && plan.epoch < record->masterEpoch)
        return Course::Abandon;
    const CurrentMaster current = askCurrentMaster(jobs, *record);
    // A candidate that is writable beside another master may only have restarted so. The plan would take that master's replicas.
    if (current.state == MasterState::Recorded || current.promoted == QList{plan.successor})
        return course;
    const Peer candidate{plan.successor, false, true};
    const Result<Instance> now = askPeer(jobs, candidate);
    const bool mayRollBack = current.promoted == QList{plan.oldMaster} && now.ok() && now->isReplica()
        && !hasTakenOver(jobs, left, candidate, *now, fleet, true);
    return mayRollBack ? Course::RollBack : Course::Abandon;
}

/// Prepares the plan for its course. Returns whether to finish it.
Result<bool> takeCourse(Course course, UnfinishedPlan &left, const DurabilityRecords &records)
{
    const Plan &plan = left.plan;
    if (course == Course::SpareCandidate) {
        logWarning(QStringLiteral("%1 has taken over, and another server is writable too; %1 is left as it is.")
                       .arg(plan.successor.toString()));
        left.steps.removeIf([&plan](const StepRecord &one) {
            return one.step.target == plan.successor && isServerStep(one.step.kind);
        });
    }
    if (course != Course::Finish || !replacesMaster(plan))
        return course == Course::Finish;
    if (!plan.masterChange.isEmpty()) {
        if (records.isMasterChangeStored(plan))
            return true;
        // It is too late to ask for a proof, and the new master may have committed without acknowledgements.
        MasterChange change = masterChangeFrom(plan.masterChange);
        change.needsProof = false;
        if (change.to.phase == DurabilityPhase::Protected)
            change.to.phase = DurabilityPhase::Unconfirmed;
        left.plan.masterChange = toJson(change);
    }
    BATON_CHECK(records.storeMasterChange(left.uid, plan));
    return true;
}

/// Whether the copy of a rebuild has ended, so that it only remains to verify and attach it.
bool hasWholeCopy(const UnfinishedPlan &left)
{
    return std::any_of(left.steps.cbegin(), left.steps.cend(), [](const StepRecord &one) {
        return (one.step.kind == StepKind::AwaitCopy || one.step.hooks == kRebuildHooks)
            && one.state == StepState::Done;
    });
}

Status recordEndOfRebuildHooks(UnfinishedPlan &left, PlanTable &plans, Wall now)
{
    for (StepRecord &one : left.steps) {
        if (one.step.hooks != kRebuildHooks || one.state != StepState::Started)
            continue;
        one.state = StepState::Done;
        one.ended = now;
        one.outcome = QStringLiteral("%1 done").arg(one.step.hooks);
        BATON_CHECK(plans.endStep(one));
    }
    return Done{};
}

/// How a plan ends that has no step to finish or to take back; the log tells what is left to an operator. Nothing for all other plans.
std::optional<PlanState> endWithoutSteps(ServerJobs &jobs, const UnfinishedPlan &left)
{
    if (isComplete(jobs, left))
        return PlanState::Done;
    if (isPastReturn(left) && left.plan.isChange() && !left.plan.successor.isValid() && !hasWholeCopy(left)) {
        // A copy goes on without Baton, or is broken off: that server is read-only and alone in any case.
        logWarning(
            QStringLiteral(
                "A former process left \"%1\" unfinished. The copy may still be running; wait for its end. Then rebuild "
                "%2 again, or see what else you can do: `baton explain %2`")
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

bool Recoverer::resume(const UnfinishedPlan &found)
{
    const std::optional<UnfinishedPlan> claimed = claimUnfinished(m_parts.plans, found.uid);
    if (!claimed)
        return false;
    UnfinishedPlan left = *claimed;
    if (found.haveRebuildHooksSucceeded && !recordEndOfRebuildHooks(left, m_parts.plans, m_parts.clock.wall()).ok())
        return false;
    ServerJobs jobs(m_parts.clock, m_parts.pool, settings()->link, m_parts.connect);
    if (const std::optional<PlanState> state = endWithoutSteps(jobs, left)) {
        (void)m_parts.plans.closePlan(left.uid, *state, m_parts.clock.wall());
        return false;
    }
    const DurabilityRecords durability{m_parts.plans, m_parts.decisions, m_parts.clock, m_parts.nodeHost};
    const FleetPtr fleet = m_parts.watch.fleet();
    const Course course =
        checkedAgainstRecord(courseOf(jobs, left, durability, *fleet), jobs, left, m_parts.plans, *fleet);
    const Result<bool> finishes = takeCourse(course, left, durability);
    if (!finishes.ok()) {
        logError(QStringLiteral("Cannot finish \"%1\" yet: %2").arg(left.plan.summary, finishes.error().message));
        return false;
    }
    const bool passed = *finishes;
    const bool isAbandoned = course == Course::Abandon;
    const QString what = passed ? QStringLiteral("finishing it")
        : isAbandoned           ? QStringLiteral("it is given up, because somebody has changed the master since")
                                : QStringLiteral("rolling it back");
    logWarning(QStringLiteral("A former process left \"%1\" unfinished; %2").arg(left.plan.summary, what));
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
    const Execution execution = passed ? runner.finish(left)
        : isAbandoned                  ? runner.abandon(left, what)
                                       : runner.undo(left);
    if (execution.handedOver)
        return false;
    if (execution.undone && hasRejoined(left))
        markLost(left.plan.order.server, settings()->policy, m_parts.nodeHost, m_parts.decisions, m_parts.clock.wall());
    if (left.plan.kind == kReceiverTestKind || left.recovery.uid.isEmpty()) {
        (void)m_parts.plans.closePlan(left.uid, stateAfter(execution), m_parts.clock.wall());
        return !passed;
    }
    settle(left.recovery, execution, finding, m_parts.hooks);
    return !passed && !isAbandoned;
}

} // namespace baton
