// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "model/topology/policy.h"
#include "server/core/events.h"
#include "server/plans/durabilityrecords.h"
#include "server/steps/serversteps.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/recoveries/plantable.h"

#include <atomic>

namespace baton {

/// Where a plan's records go. Blocking; used from several threads at once.
struct PlanRecords {
    PlanLog &plans;
    DecisionLog &decisions;
    EventSink &events;
    const Clock &clock;
    QString originator;
};

struct Execution;

/// What a plan needs from outside while it runs: a recovery has hooks, a record, and a reason that may no longer hold.
/// The defaults suit plans that have none of these. runHooks() and note() are called from several threads at once.
class PlanDelegate
{
public:
    virtual ~PlanDelegate() = default;
    /// Called at a checkpoint, and when a server could not do its part: probes the servers again,
    /// and makes the plan anew from their answers.
    virtual Result<Plan> planAgain(const Lessons &lessons);
    /// Called before the point of no return: an error if the reason for the plan no longer holds.
    virtual Status stillStands() { return Done{}; }
    /// Called when the point of no return is passed, before the step is carried out.
    virtual void passingNoReturn(const Plan &) {}
    /// Called if it was not passed after all: the servers refused, and everything is undone.
    virtual void notPassed() {}
    /// Called before each stage, with what came of the plan so far.
    virtual void reached(const Execution &) {}
    /// Called when the successor does not say whether it accepts writes, and may accept them
    /// later. True if it is kept read-only from now on.
    virtual bool keepsClosed(const InstanceKey &) { return false; }
    /// Called with the place in the successor's own binary log at which it began to accept writes.
    virtual void promotedAt(const Coordinates &) {}
    /// Called for each step that succeeds before the point of no return. An error if its success shows that the plan is mistaken.
    virtual Status objectionTo(const Step &) { return Done{}; }
    /// Whether clients that ignore read_only were found on the old master, so that it has to stay locked until after the promotion.
    virtual bool keepsOldMasterLocked() const { return false; }
    virtual Status runHooks(const Step &step);
    /// Carries out a FetchFromLogs: gives its target what the logs of the failed server hold from
    /// `from` on; empty when that place is unknown.
    virtual Status fetchFromLogs(const Step &step, const Coordinates &from, Duration left);
    virtual StepOutcome holdTraffic(const Step &step);
    /// Also the undo of HoldTraffic. `master` is the one that gets the traffic.
    virtual StepOutcome releaseTraffic(const InstanceKey &master);
    /// The most that a step on a server may take before the point of no return, if that is limited.
    virtual std::optional<Duration> timeLeft() const { return std::nullopt; }
    /// Whether Baton is being stopped; any thread.
    virtual bool isEnding() const { return false; }
    virtual void note(const QString &message);
};

/// How an execution ended.
struct Execution {
    bool successful = false; ///< the successor accepts writes (or whatever the plan is for)
    bool pastNoReturn = false;
    bool undone = false; ///< everything done was taken back
    /// Another process has taken it over, or may have: it stays open for the node that leads.
    bool handedOver = false;
    Plan plan;                   ///< as executed last
    Coordinates successorBinlog; ///< its own position once it was promoted; empty when it was not read
    QList<InstanceKey> lost;     ///< replicas that could not be brought along
    QList<InstanceKey> left;     ///< servers left as they were (OnFailure::LeaveTarget)
    QStringList errors;
    std::optional<Duration> outage{}; ///< how long no client could write, where a master handed over
    /// Downtimes and names that the backend could not take. They have to be stored before the end of the plan is.
    QList<Decision> unstored{};
    QList<StepRecord> unstoredSteps{}; ///< likewise; see storeMissedSteps()
    QStringList remarks{};             ///< no errors, but the operator has to know: killed sessions
    QString offEvents{};               ///< a remark on the scheduled events that are off on the new master
    Phrase reason{};                   ///< of the step that ended the plan
};

/// Stores the steps that the backend has missed, which later decisions read: that an old master was attached, for example.
Status storeMissedSteps(PlanTable &plans, const Execution &execution);

/// The stage of the plan's newest revision that a recorded step belongs to; -1 for a step of an earlier revision.
int stageOf(const Plan &plan, const StepRecord &record);

/// Carries out a plan, stage by stage, the steps of a stage in parallel. Each step is recorded
/// before it starts, with the state that its undo needs, and after it ends. A failure before
/// the point of no return undoes everything; after it, the rest is done as far as possible.
///
/// The plan stays with this process even if another node leads by now: its records show that the process lives. If another process takes
/// it for dead and takes the plan over, no further step begins here, and nothing is undone. One runner per plan; blocks its thread.
class PlanRunner
{
public:
    /// `delegate` outlives it.
    PlanRunner(PlanRecords records, ServerJobs &jobs, Policy policy, PlanDelegate &delegate)
        : m_records(std::move(records))
        , m_jobs(jobs)
        , m_policy(std::move(policy))
        , m_delegate(delegate)
    {
    }

    /// The plan must have been saved under `uid`.
    Execution execute(const QString &uid, const Plan &plan);
    /// Finishes a plan that a dead process left past its point of no return. Steps already done are not repeated.
    Execution finish(const UnfinishedPlan &left);
    /// Undoes a plan that a dead process left before its point of no return.
    Execution undo(const UnfinishedPlan &left);
    /// Ends such a plan without changing a server, because somebody has changed the master meanwhile.
    Execution abandon(const UnfinishedPlan &left, const QString &why);

private:
    struct Ended {
        StepRecord record;
        Status status = Done{};
        InstanceKey silent{};       ///< see StepOutcome
        bool isInHandshake = false; ///< likewise
    };
    /// What comes after a stage.
    enum class Next {
        Stage,   ///< the one after it
        NewPlan, ///< the first one of a new plan, which holds what remains
        Stop,    ///< none: the plan ended before its goal
    };
    void permitStatements();
    void noticeRefusal();
    void confirmOwnership();
    static bool didNothing(const Ended &one);
    bool walk(int firstStage);
    Next pass(int index);
    bool mayPassNoReturn(int index);
    Next goOnWithout(int index, const QList<Ended> &ended);
    void endEarly(int index, const QList<Ended> &ended);
    bool movedNobody() const;
    bool passCheckpoint(int stage);
    StepOutcome planAgain(const QSet<InstanceKey> &silent = {});
    StepOutcome replaceBy(Result<Plan> again);
    bool chooseAnother(const QList<Ended> &ended);
    QList<Ended> runStage(int index);
    Ended runOne(int stage, const Step &step);
    void resumeOthers(const StepRecord &record);
    struct Beginning;
    StepOutcome carryOut(const Step &step, StepRecord &record);
    StepOutcome keepRecord(const Step &step);
    DurabilityRecords durability() const
    {
        return {m_records.plans, m_records.decisions, m_records.clock, m_records.originator};
    }
    DurabilityGuard guardOfUndo(const Step &undone) const;
    Status recordPromotion();
    bool withdrawMasterChange(const QList<StepRecord> &done);
    Status notePredecessor();
    QList<Peer> peersFor(const Step &step) const;
    InstanceKey unplannedMaster();
    bool isMasterAsPlanned();
    bool isReplacedDuring(const StepRecord &done);
    bool hasCommitsOfCandidate(const InstanceKey &replica);
    void abandonFor(const InstanceKey &master);
    StepOutcome mayMakeWritable(const InstanceKey &server);
    bool undoOnServer(StepRecord &record, StepState was);
    Outcome submit(const Step &step, const Decision &decision);
    Status begin(StepRecord &record);
    Status recordBegin(const StepRecord &record);
    bool isTakenOver(const Status &recorded);
    bool mayTakeBack();
    void takeBackOne(StepRecord &record, bool &complete);
    void leave(const Ended &failed);
    void forgetAgain(const StepRecord &failed);
    Execution concluded(bool successful);
    void end(StepRecord &record, const StepOutcome &outcome);
    InstanceKey replacedBy(const Step &step) const;
    bool absorb(const QList<Ended> &ended);
    void readSuccessor();
    bool overlapsPromotion(const Step &step) const;
    Duration timeForHandshake(const Step &step);
    void awaitHandshakes();
    static bool isPromotion(const QList<Ended> &ended);
    std::optional<Next> settleDoubt(int index, const Ended &promotion);
    Next keepCandidate();
    std::optional<Next> settleEarlyAttach(const QList<Ended> &ended);
    void takeBack(QList<StepRecord> done);
    void recordLeftovers(bool isSuccessful);
    void note(const QString &message) { m_delegate.note(message); }

    const PlanRecords m_records;
    ServerJobs &m_jobs;
    const Policy m_policy;
    PlanDelegate &m_delegate;
    QString m_uid;
    Execution m_result;
    std::atomic<bool> m_handedOver{false};
    /// Shared with work on servers, which may outlast this object.
    struct Ownership {
        std::atomic<Mono> recorded{kNever}; ///< when the newest record was sent
        std::atomic<bool> isRefused{false}; ///< a statement was not permitted
    };
    const std::shared_ptr<Ownership> m_ownership = std::make_shared<Ownership>();
    QList<StepRecord> m_former;      ///< of the process that began the plan
    QList<StepRecord> m_done;        ///< of this execution
    QList<StepRecord> m_inHandshake; ///< those of m_done for which awaitHandshakes() has to wait
    QList<StepRecord> m_unrestored;  ///< see PlanEnd
    int m_passedAt = -1;             ///< the stage at which this execution passed the point of no return
    int m_postponedAttach = -1;      ///< the stage, see PlanDelegate::keepsOldMasterLocked()
    bool m_isAnnounced = false;      ///< the delegate takes that point for passed
    QSet<int> m_alreadyDone;         ///< ids of the newest revision that need not be repeated
    Mailbox<Decision> m_unstored;    ///< see Execution::unstored
    Mailbox<StepRecord> m_unstoredSteps;
    Lessons m_lessons;
    Mono m_masterTrustedUntil = kNever; ///< see unplannedMaster()
    bool m_mayHaveRecordedPromotion = false;
    bool m_isAbandoned = false;      ///< the master is not the one that the plan knows
    QSet<InstanceKey> m_triedTwice;  ///< servers that did not respond during a step, and got a second attempt
    QList<InstanceKey> m_unprepared; ///< servers that get no new master, because a step before that failed
};

} // namespace baton
