// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/plans/planrunner.h"

#include "model/durability/masterchange.h"
#include "model/planning/changes/changetext.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/repair/repairplan.h"
#include "model/planning/singlemaster.h"
#include "server/core/log.h"
#include "server/steps/replication/matching.h"
#include "server/steps/replication/sqlthreadwatch.h"
#include "server/steps/writes/writegate.h"

#include <condition_variable>
#include <mutex>
#include <thread>

namespace baton {

namespace {

/// Records every second that the process which runs a plan lives, because single steps may take long.
class Heartbeat
{
public:
    Heartbeat(PlanLog &plans, const QString &uid) : m_thread([this, &plans, uid] { beat(plans, uid); }) {}
    ~Heartbeat()
    {
        {
            const std::lock_guard lock(m_mutex);
            m_ended = true;
        }
        m_changed.notify_all();
        m_thread.join();
    }
    Heartbeat(const Heartbeat &) = delete;
    Heartbeat &operator=(const Heartbeat &) = delete;

private:
    void beat(PlanLog &plans, const QString &uid)
    {
        std::unique_lock lock(m_mutex);
        while (!m_changed.wait_for(lock, 1s, [this] { return m_ended; })) {
            lock.unlock();
            (void)plans.stillOurs(uid); // errors show at the next record
            lock.lock();
        }
    }

    std::mutex m_mutex;
    std::condition_variable m_changed;
    bool m_ended = false;
    std::thread m_thread; ///< last: it uses everything above
};

} // namespace

int stageOf(const Plan &plan, const StepRecord &record)
{
    if (record.stage < 0 || record.stage >= plan.stages.size())
        return -1;
    for (const Step &step : plan.stages.at(record.stage).steps) {
        if (step.id == record.step.id && step.kind == record.step.kind && step.target == record.step.target)
            return record.stage;
    }
    return -1;
}

/// From the step that held or stopped writes to the end of the one that allows them again.
static std::optional<Duration> outageOf(const Plan &plan, const QList<StepRecord> &steps)
{
    std::optional<Wall> stopped;
    std::optional<Duration> outage;
    for (const StepRecord &record : steps) {
        const StepKind kind = record.step.kind;
        if (!stopped
            && (kind == StepKind::HoldTraffic || kind == StepKind::SetReadOnly || kind == StepKind::EndWriting))
            stopped = record.started;
        const bool endsWait = kind == StepKind::ReleaseTraffic || (kind == StepKind::Attach && waitsForOldMaster(plan));
        const bool allowsWrites = kind == StepKind::SetWriteable && record.state == StepState::Done;
        if (stopped && (allowsWrites || (endsWait && outage)))
            outage = record.ended - *stopped;
    }
    return outage;
}

Execution PlanRunner::execute(const QString &uid, const Plan &plan)
{
    m_uid = uid;
    m_result = {};
    m_result.plan = plan;
    const Heartbeat heartbeat(m_records.plans, uid);
    permitStatements();
    return concluded(walk(0));
}

Execution PlanRunner::concluded(bool successful)
{
    m_jobs.permitBy({});
    noticeRefusal();
    if (!successful && m_result.plan.successor.isValid())
        confirmOwnership();
    if (!m_handedOver)
        recordLeftovers(successful);
    m_result.handedOver = m_handedOver;
    m_result.successful = successful && !m_handedOver;
    m_result.outage = outageOf(m_result.plan, m_done);
    while (const std::optional<Decision> decision = m_unstored.tryTake()) {
        if (!m_result.undone)
            m_result.unstored << *decision;
    }
    while (const std::optional<StepRecord> step = m_unstoredSteps.tryTake()) {
        if (m_result.successful)
            m_result.unstoredSteps << *step;
    }
    return m_result;
}

Execution PlanRunner::finish(const UnfinishedPlan &left)
{
    m_uid = left.uid;
    m_result = {};
    m_result.plan = left.plan;
    m_result.pastNoReturn = true;
    m_former = left.steps;
    const Heartbeat heartbeat(m_records.plans, left.uid);
    permitStatements();
    int first = 0;
    while (first < left.plan.stages.size() && !left.plan.stages.at(first).pointOfNoReturn)
        ++first;
    const bool isPromoted = std::ranges::any_of(left.steps, [](const StepRecord &one) {
        return one.state == StepState::Done && one.step.kind == StepKind::SetWriteable;
    });
    for (const StepRecord &record : left.steps) {
        // settleEarlyAttach() may have undone it while the backend could not record that.
        const bool mayBeUndone = !isPromoted && attachesBeforePromotion(record.step);
        if (record.state == StepState::Done && stageOf(left.plan, record) >= first && !mayBeUndone)
            m_alreadyDone.insert(record.step.id);
        // The former process may have ended before applications were told.
        if (record.state == StepState::Done && replacedBy(record.step).isValid())
            m_records.events.publish(event::RecoveryStep{record, replacedBy(record.step)});
        if (record.state == StepState::Started)
            resumeOthers(record);
    }
    m_result.successorBinlog = placeOfPromotion(left.steps, left.plan.successor);
    note(QStringLiteral("Continuing where the former process stopped, at stage %1").arg(first + 1));
    return concluded(walk(first));
}

Execution PlanRunner::undo(const UnfinishedPlan &left)
{
    m_uid = left.uid;
    m_result = {};
    m_result.plan = left.plan;
    if (!m_isAbandoned)
        m_result.errors.append(QStringLiteral("the former process ended before the point of no return"));
    m_mayHaveRecordedPromotion = replacesMaster(left.plan);
    m_former = left.steps;
    const Heartbeat heartbeat(m_records.plans, left.uid);
    permitStatements();
    takeBack(left.steps);
    return concluded(false);
}

Execution PlanRunner::abandon(const UnfinishedPlan &left, const QString &why)
{
    m_isAbandoned = true;
    Execution execution = undo(left);
    execution.errors.prepend(why);
    return execution;
}

/// Whether a step had no effect: it was refused, or could not even begin, because its server was not reached.
/// If that holds for the whole stage that was to pass the point of no return, the plan has not passed it.
bool PlanRunner::didNothing(const Ended &one)
{
    const bool neverBegan = isServerStep(one.record.step.kind) && one.record.prior.isEmpty();
    return !one.status.ok() && (neverBegan || one.status.error().code == ErrorCode::Refused);
}

/// Runs the stages from this one on; false if the plan ended before its goal.
bool PlanRunner::walk(int firstStage)
{
    int index = firstStage;
    while (index < m_result.plan.stages.size()) {
        const Next next = pass(index);
        if (next == Next::Stop)
            return false;
        index = next == Next::NewPlan ? 0 : index + 1;
    }
    return true;
}

PlanRunner::Next PlanRunner::pass(int index)
{
    const Stage stage = m_result.plan.stages.at(index);
    if (!stage.steps.isEmpty() && stage.steps.first().kind == StepKind::Checkpoint) {
        if (passCheckpoint(index))
            return Next::NewPlan;
        takeBack(m_done);
        return Next::Stop;
    }
    if (stage.pointOfNoReturn && !m_result.pastNoReturn && !mayPassNoReturn(index))
        return Next::Stop;
    const Step first = stage.steps.value(0);
    if (attachesBeforePromotion(first) && m_delegate.keepsOldMasterLocked()) {
        m_postponedAttach = index;
        m_passedAt = index + 1; // the promotion
        return Next::Stage;
    }
    if (first.kind == StepKind::ResetReplication && m_postponedAttach >= 0)
        (void)absorb(runStage(std::exchange(m_postponedAttach, -1)));
    if (m_result.pastNoReturn && index > m_passedAt && first.kind != StepKind::SetWriteable)
        awaitHandshakes();
    m_delegate.reached(m_result);
    const QList<Ended> ended = runStage(index);
    if (m_handedOver)
        return Next::Stop;
    if (!absorb(ended))
        return goOnWithout(index, ended);
    if (!ended.isEmpty() && isReplacedDuring(ended.first().record)) {
        takeBack(m_done);
        return Next::Stop;
    }
    if (movedNobody()) {
        m_result.errors.append(QStringLiteral("no replica could be moved"));
        takeBack(m_done);
        return Next::Stop;
    }
    if (stage.pointOfNoReturn && m_result.plan.successor.isValid() && !attachesBeforePromotion(first))
        readSuccessor();
    return Next::Stage;
}

/// Asks whether the reason for the plan still holds, and takes everything back if not.
bool PlanRunner::mayPassNoReturn(int index)
{
    Status stands = m_delegate.isEnding() ? Error{ErrorCode::Conflict, QStringLiteral("Baton is being stopped"), 0}
                                          : m_delegate.stillStands();
    if (stands.ok())
        stands = recordPromotion();
    if (!stands.ok()) {
        m_result.errors.append(stands.error().message);
        note(QStringLiteral("Stopping before the point of no return: %1").arg(stands.error().message));
        takeBack(m_done);
        return false;
    }
    m_result.pastNoReturn = m_isAnnounced = true;
    m_passedAt = index;
    m_delegate.passingNoReturn(m_result.plan);
    // A recovery that promotes no server passes this point with its hooks, which are told the position.
    if (m_result.plan.successor.isValid() && m_result.plan.stages.at(index).steps.value(0).kind == StepKind::RunHooks)
        readSuccessor();
    return true;
}

/// After a stage that failed: goes on with another successor or without its result, or ends the plan.
PlanRunner::Next PlanRunner::goOnWithout(int index, const QList<Ended> &ended)
{
    const bool promotes = m_result.plan.stages.at(index).pointOfNoReturn;
    if (!m_result.pastNoReturn && chooseAnother(ended))
        return Next::NewPlan;
    if (const auto next = promotes ? settleEarlyAttach(ended) : std::nullopt)
        return *next;
    if (const auto next = promotes && isPromotion(ended) ? settleDoubt(index, ended.first()) : std::nullopt)
        return *next;
    endEarly(index, ended);
    // A change without a successor can stop here: no client waits for a new master, and later steps would build on the failed one.
    const bool isCopy = m_result.plan.isChange() && !m_result.plan.successor.isValid();
    return !m_result.pastNoReturn || promotes || isCopy ? Next::Stop : Next::Stage;
}

/// Takes back what was done, as long as the point of no return was not passed in effect.
void PlanRunner::endEarly(int index, const QList<Ended> &ended)
{
    // Only the stage that passed that point shows this: before a later one, steps here or in a former process may have had an effect.
    const bool isFirstPastIt = m_result.pastNoReturn && index == m_passedAt;
    if (isFirstPastIt && std::all_of(ended.cbegin(), ended.cend(), didNothing))
        m_result.pastNoReturn = false;
    if (!m_result.pastNoReturn)
        takeBack(m_done);
}

/// Whether every server that was to get another master was left where it was.
bool PlanRunner::movedNobody() const
{
    const QList<Move> &moves = m_result.plan.moves;
    return !moves.isEmpty() && std::all_of(moves.cbegin(), moves.cend(), [this](const Move &move) {
        return m_result.left.contains(move.server);
    });
}

/// Finds out where the successor's binary log stood at its promotion, for the hooks, the record and servers
/// that follow it by coordinates. If the plan leaves the promotion to hooks, the present place is used.
void PlanRunner::readSuccessor()
{
    // After a restart it is known from the records of the former process.
    if (m_result.successorBinlog.isEmpty())
        m_result.successorBinlog = placeOfPromotion(m_done, m_result.plan.successor);
    if (!m_result.successorBinlog.isEmpty())
        return m_delegate.promotedAt(m_result.successorBinlog);
    const Result<Coordinates> binlog =
        m_jobs.with<Coordinates>(m_result.plan.successor, 500ms, [](ServerJob &job) -> Result<Coordinates> {
            BATON_CHECK(job.look());
            return job.instance.binlog;
        });
    if (!binlog.ok())
        return;
    m_result.successorBinlog = *binlog;
    m_delegate.promotedAt(*binlog);
}

/// The targets of steps that other steps of the same stage read.
static QList<InstanceKey> changedWhileRead(const QList<Step> &steps)
{
    QList<InstanceKey> keys;
    for (const Step &step : steps) {
        const auto readsIt = [&step](const Step &one) {
            return one.target != step.target && (one.other == step.target || one.by == step.target);
        };
        if (step.target.isValid() && std::ranges::any_of(steps, readsIt))
            keys << step.target;
    }
    return keys;
}

QList<PlanRunner::Ended> PlanRunner::runStage(int index)
{
    QList<Step> steps = m_result.plan.stages.at(index).steps;
    steps.removeIf([this](const Step &step) {
        const bool pointsIt = step.kind == StepKind::PointTo || step.kind == StepKind::Match;
        return m_alreadyDone.contains(step.id) || m_result.left.contains(step.target)
            || (pointsIt && m_unprepared.contains(step.target));
    });
    const std::optional<Duration> left = m_result.pastNoReturn ? std::nullopt : m_delegate.timeLeft();
    for (Step &step : steps) {
        step.starts = threadsToStart(step, m_former + m_done);
        step.budget += timeForHandshake(step);
        step.budget = std::min(step.budget, left.value_or(step.budget));
    }
    std::vector<Ended> ended(size_t(steps.size()));
    const QList<InstanceKey> reserved = changedWhileRead(steps);
    m_jobs.reserve(reserved);
    // A recovery runs all steps of a stage at once, because clients wait for it.
    const size_t most = m_result.plan.isChange() ? size_t(std::max<qint64>(1, m_policy.mostOperations)) : ended.size();
    for (size_t first = 0; first < ended.size(); first += most) {
        std::vector<std::thread> running;
        for (size_t i = first + 1; i < std::min(ended.size(), first + most); ++i)
            running.emplace_back(
                [this, index, &step = steps.at(qsizetype(i)), &end = ended[i]] { end = runOne(index, step); });
        ended[first] = runOne(index, steps.at(qsizetype(first)));
        for (std::thread &one : running)
            one.join();
    }
    m_jobs.unreserve(reserved);
    return {ended.begin(), ended.end()};
}

PlanRunner::Ended PlanRunner::runOne(int stage, const Step &step)
{
    Ended ended;
    ended.record = StepRecord{m_uid, stage, step, StepState::Planned, m_records.clock.wall(), {}, {}, {}, {}};
    const StepOutcome outcome = carryOut(step, ended.record);
    noticeRefusal();
    // If the server could not be reached, nothing was recorded yet: record the attempt now.
    if (ended.record.state == StepState::Planned)
        (void)begin(ended.record);
    ended.status = outcome.status;
    ended.silent = outcome.silent;
    ended.isInHandshake = outcome.isInHandshake;
    end(ended.record, outcome);
    return ended;
}

/// Starts the links to other masters that a failed or interrupted step may have left stopped.
void PlanRunner::resumeOthers(const StepRecord &record)
{
    if (m_handedOver || !stopsOtherLinks(record.prior))
        return;
    const StepOutcome resumed = resumeOtherLinks(m_jobs, record.step, record.prior);
    note(QStringLiteral("Other channels of %1: %2").arg(record.step.target.toString(), resumed.text));
    if (!resumed.status.ok())
        m_result.errors.append(QStringLiteral("replication from other masters may be stopped on %1 (start-replica): %2")
                                   .arg(record.step.target.toString(), resumed.text));
}

/// Lets the thread that works on the server record the beginning of a step. carryOut() may give the step
/// up meanwhile: then it does not begin, and that thread does not touch the record, which may be gone.
struct PlanRunner::Beginning {
    std::mutex mutex;
    StepRecord *record; ///< null once carryOut() no longer waits for the step
};

/// Only a co-master gets a source while it is writable. Any other server has restarted since the plan saw it read-only, or somebody has
/// promoted it.
static Status checkIsStillReadOnly(const Plan &plan, const Step &step, const QJsonObject &prior)
{
    if (step.kind != StepKind::Attach || plan.method == MoveMethod::CoMaster || prior[u"readOnly"].toBool())
        return Done{};
    return Error{ErrorCode::Refused, QStringLiteral("%1 accepts writes again").arg(step.target.toString())};
}

StepOutcome PlanRunner::carryOut(const Step &step, StepRecord &record)
{
    if (step.kind == StepKind::SetWriteable && !m_former.isEmpty()) {
        if (StepOutcome allowed = mayMakeWritable(step.target); !allowed.status.ok())
            return allowed;
    }
    if (isServerStep(step.kind)) {
        Promotion replacedBy;
        if (step.kind == StepKind::Attach && m_result.successorBinlog.isEmpty() && !attachesBeforePromotion(step)) {
            const Result<Promotion> recorded = m_records.plans.promotionOver(step.target);
            if (!recorded.ok())
                return {recorded.error(), recorded.error().message};
            replacedBy = *recorded;
        }
        const auto beginning = std::make_shared<Beginning>();
        beginning->record = &record;
        StepOptions options{
            m_policy,
            [this, beginning](const QJsonObject &prior) -> Status {
                const std::lock_guard lock(beginning->mutex);
                if (beginning->record == nullptr)
                    return Error{ErrorCode::Timeout, QStringLiteral("its time limit has passed"), 0};
                BATON_CHECK(checkIsStillReadOnly(m_result.plan, beginning->record->step, prior));
                beginning->record->prior = prior;
                return begin(*beginning->record);
            },
            m_result.successorBinlog,
            replacedBy,
            [this] { return m_delegate.isEnding(); },
            [this, step](const Coordinates &from, Duration left) { return m_delegate.fetchFromLogs(step, from, left); },
            promotionPointIn(m_former + m_done, m_result.plan.successor),
            [this](const QString &host) { return m_records.plans.virtualNameOf(host); },
            !m_result.plan.isChange() || m_result.plan.isSwitch(),
            peersFor(step)};
        options.endsAtLogin = overlapsPromotion(step);
        if (!m_result.plan.managedMasters.isEmpty()) {
            options.guard = [records = durability(), plan = m_result.plan, step,
                             isPromoted = m_result.pastNoReturn
                                 && !m_result.plan.masterChange.isEmpty()](const Instance &target) -> Result<bool> {
                return records.prepare(plan, step, target, isPromoted);
            };
        }
        StepOutcome outcome = runStep(m_jobs, step, options, urgencyOf(m_result.plan, step, m_result.pastNoReturn));
        const std::lock_guard lock(beginning->mutex);
        beginning->record = nullptr;
        return outcome;
    }
    if (const Status begun = begin(record); !begun.ok())
        return {begun.error(), begun.error().message};
    if (step.kind == StepKind::RunHooks) {
        // A rebuild's hook can take hours, in which DurabilityKeeper may need the server's lock.
        if (!m_result.plan.successor.isValid())
            m_jobs.endSessions();
        if (step.hooks == kRebuildHooks)
            durability().awaitRemoval(m_result.plan);
        const Status ran = m_delegate.runHooks(step);
        return {ran, ran.ok() ? QStringLiteral("%1 done").arg(step.hooks) : QString(ran.error().message)};
    }
    return keepRecord(step);
}

/// Records that a step is about to start. Up to the point of no return a step does not start if it cannot be
/// recorded; after it, finishing matters more. If another process has taken the plan over, the step never starts.
Status PlanRunner::begin(StepRecord &record)
{
    record.state = StepState::Started;
    if (record.started == Wall{})
        record.started = m_records.clock.wall();
    const Status recorded = recordBegin(record);
    if (isTakenOver(recorded))
        return recorded;
    m_records.events.publish(event::RecoveryStep{record});
    if (recorded.ok() || !m_result.pastNoReturn)
        return recorded;
    // Without this record the next leader would roll back a promotion that has happened, or start a second rebuild hook.
    const bool changesServer = isServerStep(record.step.kind) || record.step.hooks == kRebuildHooks;
    if (record.stage == m_passedAt && changesServer && record.step.onFailure == OnFailure::Abort) {
        record.prior = {};
        return Error{
            ErrorCode::Refused,
            QStringLiteral("not begun, because the backend cannot record it: %1").arg(recorded.error().message)};
    }
    logError(
        QStringLiteral("Continuing past the point of no return without a record: %1").arg(recorded.error().message));
    return Done{};
}

void PlanRunner::end(StepRecord &record, const StepOutcome &outcome)
{
    record.ended = m_records.clock.wall();
    record.took = record.ended - record.started;
    record.state = outcome.status.ok() ? StepState::Done : StepState::Failed;
    record.outcome = outcome.text;
    if (m_handedOver)
        return;
    if (const Status recorded = m_records.plans.endStep(record); !recorded.ok() && !isTakenOver(recorded)) {
        logError(
            QStringLiteral("Cannot record the end of step %1: %2").arg(record.step.id).arg(recorded.error().message));
        m_unstoredSteps.post(record);
    }
    m_records.events.publish(
        event::RecoveryStep{record, outcome.status.ok() ? replacedBy(record.step) : InstanceKey{}});
}

/// The master in whose place the step lets its target take writes; invalid for every other step.
InstanceKey PlanRunner::replacedBy(const Step &step) const
{
    const Plan &plan = m_result.plan;
    const bool promotes = step.kind == StepKind::SetWriteable && step.target == plan.successor;
    return promotes && plan.successor != plan.oldMaster ? plan.oldMaster : InstanceKey{};
}

/// Under a durability policy, a failover needs a replica to have left the old master. It need not be able to replicate from the new one.
static bool hasLeftOldMaster(ServerJobs &jobs, const Plan &plan, const Step &failed)
{
    if (plan.masterChange.isEmpty() || plan.isSwitch() || failed.kind != StepKind::PointTo
        || failed.other != plan.successor)
        return false;
    const Result<Instance> now = askPeer(jobs, {failed.target});
    return now.ok() && now->replication.master == plan.successor && askPeer(jobs, {plan.successor}).ok();
}

/// Takes in the results of a stage; false when a step that matters failed.
bool PlanRunner::absorb(const QList<Ended> &ended)
{
    bool good = true;
    for (const Ended &one : ended) {
        const Step &step = one.record.step;
        m_done.append(one.record);
        if (one.isInHandshake)
            m_inHandshake.append(one.record);
        if (!one.status.ok())
            resumeOthers(one.record);
        // These stop the IO thread for a moment, and no rollback may follow.
        if (one.silent.isValid() && (step.kind == StepKind::StartReplication || step.kind == StepKind::ChangeSemiSync))
            m_unrestored.append(one.record);
        if (step.kind == StepKind::FetchFromLogs)
            m_lessons.askedForLogs.insert(step.target, one.status.ok());
        const QString subject = step.target.toString();
        const QString title = stepTitle(toString(step.kind)) + (step.target.isValid() ? u' ' + subject : QString());
        note(QStringLiteral("%1: %2 (%3)").arg(title, one.record.outcome, toHumanText(one.record.took)));
        if (one.status.ok() && !m_result.pastNoReturn) {
            if (const Status fine = m_delegate.objectionTo(step); !fine.ok()) {
                m_result.errors.append(fine.error().message);
                good = false;
            }
            continue;
        }
        if (!one.status.ok() && step.kind == StepKind::ResetReplication && step.onFailure == OnFailure::Continue)
            forgetAgain(one.record);
        if (!one.status.ok() && step.text == kUntilItApplies && step.onFailure == OnFailure::Continue)
            m_result.errors.append(QStringLiteral("the transaction was skipped, then %1").arg(one.record.outcome));
        // A repair is not rolled back because its source is down, but Baton would repeat a refused step without a word.
        if (!one.status.ok() && step.onFailure == OnFailure::Continue && m_result.plan.order.command == kRepairCommand
            && one.status.error().code == ErrorCode::Refused)
            m_result.errors.append(QStringLiteral("%1: %2").arg(title, one.record.outcome));
        if (one.status.ok() || step.onFailure == OnFailure::Continue)
            continue;
        if (step.onFailure == OnFailure::LoseTarget || hasLeftOldMaster(m_jobs, m_result.plan, step)) {
            m_result.lost.append(step.target);
            if (m_result.pastNoReturn)
                m_unprepared.append(step.target);
            m_result.errors.append(QStringLiteral("%1 is lost: %2").arg(subject, one.record.outcome));
            logWarning(m_result.errors.last());
            continue;
        }
        if (step.onFailure == OnFailure::LeaveTarget) {
            leave(one);
            continue;
        }
        m_result.errors.append(QStringLiteral("%1: %2").arg(title, one.record.outcome));
        m_result.reason = one.status.error().reason;
        good = false;
    }
    return good;
}

/// Tries once more to let a new master forget its old one. It would go on replicating from there.
void PlanRunner::forgetAgain(const StepRecord &failed)
{
    const Ended again = runOne(failed.stage, failed.step);
    m_done.append(again.record);
    if (!again.status.ok())
        m_result.errors.append(
            QStringLiteral("%1 still has a master: %2. Baton ends that when it can, as does `baton reset-replica %1`")
                .arg(failed.step.target.toString(), again.record.outcome));
}

} // namespace baton
