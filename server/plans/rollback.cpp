// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// How a runner rolls steps back, and records what it could not.
#include "model/planning/changes/changetext.h"
#include "model/planning/repair/leftovers.h"
#include "model/planning/singlemaster.h"
#include "model/planning/switchover/hooksnotundone.h"
#include "server/core/log.h"
#include "server/plans/planrunner.h"
#include "server/plans/repairrecords.h"
#include "server/store/tables/clusterrecordtable.h"

namespace baton {

/// For a target whose step failed: undoes what was done to it, and leaves it out of the rest of the plan.
void PlanRunner::leave(const Ended &failed)
{
    const InstanceKey &key = failed.record.step.target;
    m_result.left.append(key);
    m_result.errors.append(QStringLiteral("%1 is left where it was: %2").arg(key.toString(), failed.record.outcome));
    bool complete = true;
    for (qsizetype index = m_done.size() - 1; index >= 0; --index) {
        if (m_done[index].step.target == key)
            takeBackOne(m_done[index], complete);
    }
    m_done.removeIf([&key](const StepRecord &record) { return record.step.target == key; });
}

/// Takes back what was done, newest first. An old master whose successor did not take over may take writes again.
void PlanRunner::takeBack(QList<StepRecord> done)
{
    if (!mayTakeBack() || !withdrawMasterChange(done))
        return;
    if (!m_result.pastNoReturn && std::exchange(m_isAnnounced, false))
        m_delegate.notPassed();
    bool complete = true;
    for (auto it = done.rbegin(); it != done.rend() && !m_handedOver; ++it)
        takeBackOne(*it, complete);
    m_result.undone = complete && !m_handedOver;
}

static QString describeFailedUndo(const Plan &plan, const Step &step, const StepOutcome &outcome)
{
    const QString server = step.target.toString();
    QString text =
        QStringLiteral("could not roll back %1 of %2: %3").arg(stepTitle(toString(step.kind)), server, outcome.text);
    // WriteGate names the remedy itself.
    const bool isBlocked = outcome.status.error().code == ErrorCode::Refused && outcome.status.error().native == 0;
    if (isBlocked || (step.kind != StepKind::SetReadOnly && step.kind != StepKind::EndWriting))
        return text;
    const QString repair = plan.successor.isValid() ? QStringLiteral("Baton reaches it again, or ") : QString();
    return text
        + QStringLiteral(". It is read-only until %1somebody makes it writable: `baton set-writeable %2`")
              .arg(repair, server);
}

static QString undoLine(const Step &step, const QString &outcome)
{
    return QStringLiteral("Undo %1 %2: %3").arg(stepTitle(toString(step.kind)), step.target.toString(), outcome);
}

void PlanRunner::takeBackOne(StepRecord &record, bool &complete)
{
    const StepState was = record.state;
    if (const QString hooks = hooksNotUndoneError(record, m_result.reason);
        m_result.plan.isSwitch() && !hooks.isEmpty())
        m_result.errors.append(hooks);
    // An interrupted step changed nothing if it was on Baton's own records, or if its server was not reached.
    if (was == StepState::Started && (!isServerStep(record.step.kind) || record.prior.isEmpty())) {
        record.state = StepState::Skipped;
        record.outcome = QStringLiteral("interrupted when the process ended");
        record.ended = m_records.clock.wall();
        (void)isTakenOver(m_records.plans.endStep(record));
    }
    const bool begun = was == StepState::Done || was == StepState::Started || was == StepState::Failed;
    if (begun && record.step.kind == StepKind::HoldTraffic)
        note(QStringLiteral("Undo hold-traffic: %1").arg(m_delegate.releaseTraffic(record.step.target).text));
    if (!begun || !isServerStep(record.step.kind) || record.prior.isEmpty())
        return;
    const bool hasUndo = canBeTakenBack(record.step.kind);
    if (didForGood(record) || (!hasUndo && was != StepState::Failed)) { // an interrupted step may have been carried out
        complete = false;
        m_result.errors.append(describeLasting(record.step));
    }
    if (!hasUndo)
        return;
    // An undo is not recorded before it is made, and the plan may have become another process's since the last record.
    if (m_handedOver || isTakenOver(m_records.plans.stillOurs(m_uid))) {
        complete = false;
        return;
    }
    complete = undoOnServer(record, was) && complete;
}

/// Returns whether the server has accepted the undo. `was`: the state in which the step was found.
bool PlanRunner::undoOnServer(StepRecord &record, StepState was)
{
    // Somebody may finish the promotion while a replica of the candidate takes its time to stop.
    const bool leavesCandidate = record.step.kind == StepKind::PointTo && replacesMaster(m_result.plan)
        && record.step.other == m_result.plan.successor;
    const auto mayGoOn = [&] {
        return isMasterAsPlanned() && !(leavesCandidate && hasCommitsOfCandidate(record.step.target));
    };
    StepOutcome outcome = leavesCandidate && mayGoOn() ? stopBeforeUndo(m_jobs, record.step) : StepOutcome{Done{}, {}};
    if (!mayGoOn()) {
        m_unrestored.prepend(record);
        return false;
    }
    if (changesReadOnly(record.step.kind) && !record.prior[u"readOnly"].toBool())
        outcome = mayMakeWritable(record.step.target);
    if (outcome.status.ok())
        outcome = undoStep(m_jobs, record.step, record.prior, peersOfRollback(m_result.plan), guardOfUndo(record.step));
    if (was == StepState::Started)
        resumeOthers(record);
    note(undoLine(record.step, outcome.text));
    if (!outcome.status.ok() || outcome.isIncomplete)
        m_unrestored.prepend(record);
    if (!outcome.status.ok()) {
        if (outcome.status.error().code == ErrorCode::Refused) // somebody may just have promoted that server
            m_masterTrustedUntil = kNever;
        m_result.errors.append(describeFailedUndo(m_result.plan, record.step, outcome));
        return false;
    }
    if (didForGood(record))
        return true;
    record.state = StepState::Undone;
    record.outcome = outcome.text;
    if (const Status recorded = m_records.plans.endStep(record); !recorded.ok() && !isTakenOver(recorded))
        logError(QStringLiteral("Cannot record an undo: %1").arg(recorded.error().message));
    m_records.events.publish(event::RecoveryStep{record});
    return true;
}

/// The plan stays open if that cannot be stored. The leader then tries its steps again, and comes here again.
void PlanRunner::recordLeftovers(bool isSuccessful)
{
    Repairs repairs = repairsAfter(
        {m_result.plan, isSuccessful, m_former + m_done, m_unrestored, m_result.left, m_records.clock.wall()});
    const bool hasNewEpoch = !repairs.isEmpty() && isSuccessful && replacesMaster(m_result.plan);
    const StoredCluster cluster =
        hasNewEpoch ? m_records.plans.clusterRecord(m_result.plan.clusterId).valueOr({}) : StoredCluster();
    for (PendingRepair &repair : repairs)
        repair.epoch = !hasNewEpoch ? m_result.plan.epoch : cluster.record ? cluster.record->epoch : 0;
    const RepairRecords records{m_records.plans, m_records.decisions, m_records.clock, m_records.originator};
    Status stored = records.add(repairs);
    if (stored.ok() && !isSuccessful && replacesMaster(m_result.plan))
        stored = notePredecessor();
    if (stored.ok())
        return;
    m_handedOver = true;
    logError(QStringLiteral("What \"%1\" has left undone is not recorded (%2); the leader concludes the plan when the "
                            "backend is available.")
                 .arg(m_result.plan.summary, stored.error().message));
}

} // namespace baton
