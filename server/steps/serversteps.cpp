// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/serversteps.h"

#include "model/durability/masterchange.h"
#include "model/gtid/transactions.h"
#include "model/planning/changes/serverchanges.h"
#include "model/planning/plan/planwords.h"
#include "server/steps/checks/steplook.h"
#include "server/steps/rebuild/cloning.h"
#include "server/steps/replication/attaching.h"
#include "server/steps/replication/draining.h"
#include "server/steps/replication/logfetching.h"
#include "server/steps/replication/masteraddress.h"
#include "server/steps/replication/matching.h"
#include "server/steps/replication/moving.h"
#include "server/steps/replication/onlinedonor.h"
#include "server/steps/replication/replicationaccount.h"
#include "server/steps/replication/sourcelist.h"
#include "server/steps/replication/stopping.h"
#include "server/steps/replication/tending.h"
#include "server/steps/replication/unfinishedtransaction.h"
#include "server/steps/replication/waitingsteps.h"
#include "server/steps/sessions/clientsessions.h"
#include "server/steps/undosteps.h"
#include "server/steps/writes/disabledevents.h"
#include "server/steps/writes/handover.h"
#include "server/steps/writes/roles.h"

namespace baton {

namespace {

/// Undoing a step may have to wait for an applier.
constexpr Duration kUndoBudget = 10s;

const QString kOtherLinks = QStringLiteral("otherLinks");

/// The running threads of the links that whileStanding() stops, by channel.
QJsonObject runningLinks(const Instance &instance)
{
    QJsonObject running;
    for (const Replication &link : instance.version.isMariaDb() ? instance.otherChannels : QList<Replication>()) {
        if (const Threads threads = runningThreads(link); threads != Threads::None)
            running.insert(link.channel, int(threads));
    }
    return running;
}

Status startLinks(ServerJob &job, const QJsonObject &running)
{
    BATON_CHECK(job.lookWithLock());
    QStringList statements;
    for (auto link = running.constBegin(); link != running.constEnd(); ++link)
        statements << ReplicationWords(job.instance.version, link.key(), true).start(Threads(link.value().toInt()));
    return runAll(job, statements);
}

/// What undoStep() needs of the state before a step.
QJsonObject priorOf(const Instance &instance, Extent read)
{
    QJsonObject prior = linkState(instance);
    prior.insert(QStringLiteral("master"), instance.replication.master.toString());
    prior.insert(QStringLiteral("received"), instance.replication.retrievedGtid);
    prior.insert(QStringLiteral("executed"), instance.replication.executed.toString());
    prior.insert(QStringLiteral("readOnly"), instance.readOnly);
    prior.insert(QStringLiteral("superReadOnly"), instance.superReadOnly);
    prior.insert(QStringLiteral("gtids"), instance.gtidExecuted);
    if (instance.replication.ioThread == ThreadState::Running)
        prior.insert(kWasConnected, true);
    if (read == Extent::Links)
        return prior;
    prior.insert(QStringLiteral("semiSyncMaster"), instance.semiSync.masterEnabled);
    prior.insert(QStringLiteral("semiSyncReplica"), instance.semiSync.replicaEnabled);
    prior.insert(QStringLiteral("semiSyncCount"), instance.semiSync.waitForReplicaCount);
    prior.insert(QStringLiteral("binlog"), instance.binlog.toString());
    return prior;
}

/// A step on its way.
struct Task {
    Step step;
    StepOptions options;
    Place place;       ///< read from another server, for steps by coordinates
    Entrance entrance; ///< to the new master, for Attach
    const Clock &clock;
    Deadline deadline;
    ServerJobs::Line another; ///< for one more connection
    std::shared_ptr<SqlThreadWatch> watch;
    MasterAddress address; ///< of `step.other`
    WriteGate gate{};
};

/// A kind of step on a server: how it is carried out, and taken back.
struct StepRow {
    StepKind kind;
    StepOutcome (*run)(ServerJob &, const Task &);     ///< null: runStep() asks several servers for it
    StepOutcome (*undo)(ServerJob &, const Undoing &); ///< null: it has only waited, or its effect is harmless
    Extent reads = Extent::Brief;                      ///< what both need to know of the server
};

StepOutcome stopReceiverOf(ServerJob &job, const Task &task)
{
    const StepOutcome stopped = stopReceiver(job);
    return stopped.status.ok() && task.step.text == kWholeTransactions ? receiveToTheEnd(job, stopped, task.clock)
                                                                       : stopped;
}

StepOutcome pointToOther(ServerJob &job, const Task &task)
{
    const Step &step = task.step;
    const InstanceKey master = task.address.keyFor(job.instance.replication);
    const bool wasInterrupted = step.text == kResetsDamagedRelayLog;
    NewMaster to{master, step.starts, wasInterrupted ? QString() : step.text, task.place.at, master != step.other};
    // Then a crash has stopped it, not a person. The move deletes the damaged relay log, so no repair could tell afterwards.
    if (wasInterrupted && step.starts == Threads::None && hasDamagedRelayLog(job).valueOr(false))
        to.starts = Threads::Both;
    to.endsAtLogin = task.options.endsAtLogin;
    return released(job, [&] {
        if (const Status free = awaitRepointable(job, to, *task.watch); !free.ok())
            return failed(free.error());
        return pointWithoutSourceList(job, to, task.clock, task.watch->deadline().current());
    });
}

constexpr std::array kServerSteps{
    StepRow{StepKind::StopReceiver, stopReceiverOf, takeBackThreads, Extent::Links},
    StepRow{StepKind::Drain, [](ServerJob &job, const Task &t) { return drain(job, t.step.text, *t.watch); },
            [](ServerJob &job, const Undoing &u) { return takeBackDrain(job, u.prior); }},
    StepRow{StepKind::Fetch,
            [](ServerJob &job, const Task &t) {
                return withoutAcknowledgements(
                    job, [&] { return fetch(job, t.step.other, t.step.text, t.deadline, *t.watch); });
            },
            takeBackMove},
    StepRow{
        StepKind::FetchFromLogs,
        [](ServerJob &job, const Task &t) { return fetchFromLogs(job, t.place.at, t.options, t.clock, t.deadline); },
        [](ServerJob &job, const Undoing &u) { return takeBackFetching(job, u.prior); }},
    StepRow{StepKind::MakeReadOnly, [](ServerJob &job, const Task &t) { return makeReadOnly(job, t.options.policy); },
            takeBackReadOnly},
    StepRow{StepKind::SetReadOnly,
            [](ServerJob &job, const Task &t) {
                Policy policy = t.options.policy;
                policy.useSuperReadOnly |= t.step.text == kWithSuperReadOnly;
                return t.step.other.isValid() ? closeForHandover(job, policy) : setReadOnly(job, policy);
            },
            takeBackReadOnly},
    StepRow{StepKind::EndWriting,
            [](ServerJob &job, const Task &t) {
                return endAllWriting(job, t.step.other.isValid(), t.another, t.options.policy);
            },
            takeBackReadOnly},
    StepRow{StepKind::AwaitWriters,
            [](ServerJob &job, const Task &t) { return awaitWriters(job, t.clock, t.deadline); }, nullptr},
    StepRow{StepKind::FlushLogs, [](ServerJob &job, const Task &t) { return flushLogs(job, t.step.text); }, nullptr},
    StepRow{StepKind::SkipTransaction, [](ServerJob &job, const Task &) { return skipTransaction(job); },
            [](ServerJob &job, const Undoing &u) { return startAfterSkip(job, u.prior); }},
    StepRow{StepKind::ChangeGtidUse,
            [](ServerJob &job, const Task &t) {
                return whileApplied(job, *t.watch, [&] { return changeGtidUse(job, t.step.text == u"on"); });
            },
            takeBackLink},
    StepRow{StepKind::EraseErrant, [](ServerJob &job, const Task &t) { return eraseErrant(job, t.step.text); },
            [](ServerJob &job, const Undoing &u) { return knowAgain(job, u.prior, u.step.text); }},
    StepRow{StepKind::InjectEmpty,
            [](ServerJob &job, const Task &t) { return injectEmpty(job, t.step.text, t.clock, t.deadline); }, stays},
    StepRow{StepKind::PurgeLogs,
            [](ServerJob &job, const Task &t) {
                const std::optional<Duration> age = ageOfLogs(t.step.text);
                return age ? purgeOldLogs(job, *age) : purgeLogs(job, t.step.text, t.clock);
            },
            stays},
    StepRow{StepKind::SetDelay,
            [](ServerJob &job, const Task &t) {
                return whileApplied(job, *t.watch, [&] { return setDelay(job, t.step.text.toLongLong()); });
            },
            takeBackLink},
    StepRow{StepKind::ChangeSemiSync,
            [](ServerJob &job, const Task &t) { return changeSemiSyncRole(job, t.step.text, t.step.other.isValid()); },
            takeBackSemiSyncPart},
    StepRow{StepKind::EndStatement,
            [](ServerJob &job, const Task &t) { return endStatement(job, t.step.text.toLongLong()); }, stays},
    StepRow{StepKind::EndSession,
            [](ServerJob &job, const Task &t) {
                return ended(endClientSession(job.link, t.step.text.toLongLong()),
                             QStringLiteral("session %1 is ended").arg(t.step.text));
            },
            stays},
    StepRow{StepKind::ReleaseCommits, [](ServerJob &job, const Task &) { return releaseCommits(job); }, stays},
    StepRow{StepKind::StopReplication,
            [](ServerJob &job, const Task &t) {
                return released(job, [&] { return stopDespiteBackup(job, t.step, *t.watch); });
            },
            takeBackThreads},
    StepRow{StepKind::ResetReplication,
            [](ServerJob &job, const Task &) { return released(job, [&] { return resetReplication(job); }); }, stays},
    StepRow{StepKind::EnableSemiSync,
            [](ServerJob &job, const Task &t) {
                return t.step.text == kIfAcknowledged ? enableSemiSyncIfAcknowledged(job, t.clock)
                                                      : enableSemiSync(job, t.step.text.toInt());
            },
            [](ServerJob &job, const Undoing &u) { return takeBackSemiSync(job, u.prior); }},
    StepRow{StepKind::SetWriteable, [](ServerJob &job, const Task &t) { return setWriteable(job, t.gate); }, stays},
    StepRow{StepKind::Match, pointToOther, takeBackMove},
    StepRow{StepKind::PointTo, pointToOther, takeBackMove},
    StepRow{StepKind::Clone, [](ServerJob &job, const Task &t) { return readyAsCopy(job, t.step.other); },
            [](ServerJob &job, const Undoing &u) { return takeBackReadiness(job, u.prior); }},
    StepRow{StepKind::AwaitCopy, nullptr, stays},
    StepRow{StepKind::Attach,
            [](ServerJob &job, const Task &t) {
                Entrance entrance = t.entrance;
                entrance.master = t.address.keyFor(job.instance.replication);
                entrance.endsAtLogin = t.options.endsAtLogin;
                return withoutHold(
                    job, [&] { return attachWithoutEvents(job, entrance, t.step.starts, t.clock, t.deadline); });
            },
            [](ServerJob &job, const Undoing &) { return withoutHold(job, [&job] { return resetReplication(job); }); }},
    StepRow{StepKind::StartReplication,
            [](ServerJob &job, const Task &t) { return startReplication(job, t.step, t.clock, t.deadline); }, stays},
    StepRow{StepKind::AwaitReceived, nullptr, nullptr},
    StepRow{StepKind::Align,
            [](ServerJob &job, const Task &t) { return align(job, t.place, t.step.text == kThatFar, *t.watch); },
            nullptr},
    StepRow{StepKind::DetachMasterHost,
            [](ServerJob &job, const Task &t) {
                return released(job, [&] {
                    const bool hasList = endsSourceList(job, t.step);
                    const auto quick = t.step.other.isValid() ? std::nullopt : detachCaughtUpReplica(job);
                    const StepOutcome detached = quick ? *quick : detachMasterHost(job, t.step.other, *t.watch);
                    return hasList ? endSourceList(job, detached) : detached;
                });
            },
            takeBackDetaching},
    StepRow{StepKind::ReattachMasterHost,
            [](ServerJob &job, const Task &t) { return reattachMasterHost(job, t.clock, t.deadline); },
            [](ServerJob &job, const Undoing &u) {
                SqlThreadWatch watch(u.clock, u.deadline);
                return detachMasterHost(job, u.step.other, watch);
            }},
};

/// Steps on Baton's own records, and those that PlanRunner does itself.
constexpr std::array kOtherSteps{StepKind::RunHooks,           StepKind::PutTag,         StepKind::DeleteTag,
                                 StepKind::BeginDowntime,      StepKind::EndDowntime,    StepKind::RenameCluster,
                                 StepKind::HoldTraffic,        StepKind::ReleaseTraffic, StepKind::Checkpoint,
                                 StepKind::RecordAcknowledgers};

constexpr const StepRow *rowOf(StepKind kind)
{
    for (const StepRow &row : kServerSteps) {
        if (row.kind == kind)
            return &row;
    }
    return nullptr;
}

constexpr bool hasEveryStepOneRow()
{
    for (const PlanWord<StepKind> &step : kStepKinds) {
        bool isOther = false;
        for (const StepKind other : kOtherSteps)
            isOther = isOther || other == step.value;
        if (isOther == (rowOf(step.value) != nullptr))
            return false;
    }
    return kStepKinds.size() == size_t(StepKind::Checkpoint) + 1;
}
static_assert(hasEveryStepOneRow());

StepOutcome carryOut(ServerJob &job, const Task &task)
{
    const StepRow &row = *rowOf(task.step.kind);
    job.channel = task.step.channel;
    if (const Status looked = lookBeforeStep(job, row.kind, row.reads, task.options.guard); !looked.ok())
        return failed(looked.error());
    // The caller has timed out: do not change the server now.
    if (task.deadline.passed(task.clock.now()))
        return failed(
            {ErrorCode::Timeout, QStringLiteral("%1 responded too late").arg(job.instance.key.toString()), 0});
    QJsonObject prior = priorOf(job.instance, row.reads);
    if (task.step.kind == StepKind::Drain)
        prior.insert(QStringLiteral("gtidOnly"), keepsGtidOnly(job));
    if (endsSourceList(job, task.step))
        prior.insert(kUsedSourceList, true);
    if (!task.place.at.isEmpty())
        prior.insert(QStringLiteral("place"), task.place.at.toString());
    constexpr std::array kStopOthers{StepKind::Attach, StepKind::SkipTransaction, StepKind::FetchFromLogs};
    if (std::find(kStopOthers.cbegin(), kStopOthers.cend(), task.step.kind) != kStopOthers.cend())
        prior.insert(kOtherLinks, runningLinks(job.instance));
    if (const Status recorded = task.options.record(prior); !recorded.ok())
        return failed(recorded.error());
    if (task.deadline.passed(task.clock.now()))
        return failed({ErrorCode::Timeout, QStringLiteral("it was recorded too late to begin"), 0});
    return row.run(job, task);
}

StepOutcome takeBack(ServerJob &job, const Undoing &undoing, const DurabilityGuard &guard)
{
    const StepRow &row = *rowOf(undoing.step.kind);
    job.channel = undoing.step.channel;
    if (const Status looked = lookBeforeStep(job, row.kind, row.reads, guard); !looked.ok())
        return failed(looked.error());
    if (isPromotedSince(job.instance, undoing))
        return failed({ErrorCode::Refused, QStringLiteral("it has become a writable master meanwhile"), 0});
    // The step may have been given up within withoutAcknowledgements(). Under a policy, DurabilityKeeper sets semi-sync.
    const bool lacksSemiSync = !guard && row.undo != takeBackSemiSyncPart
        && undoing.prior.value(u"semiSyncMaster").toBool() && !job.instance.semiSync.masterEnabled;
    StepOutcome undone = row.undo(job, undoing);
    if (undone.status.ok() && lacksSemiSync)
        undone = ended(enableSemiSync(job, job.instance.semiSync.waitForReplicaCount).status, undone.text);
    // An account that was given with START REPLICA, or whose password has changed, worked only until the IO thread stopped.
    const bool startsIoThread =
        (row.undo == takeBackThreads || row.undo == takeBackMove) && undoing.prior.value(kWasConnected).toBool();
    if (const Status works = undone.status.ok() && startsIoThread ? checkLogsIn(job, undoing.clock) : Status(Done{});
        !works.ok())
        return failed(works.error());
    const Status listed = undone.status.ok() ? restoreSourceList(job, undoing.prior) : Status(Done{});
    return listed.ok() ? undone : failed(listed.error());
}

/// Whether that says that the connection to the server broke, or that it was broken because no answer came.
bool isLost(const Error &error)
{
    return error.code == ErrorCode::Unreachable || (error.code == ErrorCode::Timeout && error.native != 0);
}

StepOutcome within(ServerJobs &jobs, const InstanceKey &key, Duration budget,
                   std::function<StepOutcome(ServerJob &)> work, const std::function<bool()> &mayGoOn = {})
{
    Result<StepOutcome> reply = jobs.with<StepOutcome>(
        key, budget, [work = std::move(work)](ServerJob &job) -> Result<StepOutcome> { return work(job); }, mayGoOn,
        ServerJobs::Work::Step);
    StepOutcome outcome = reply.ok() ? std::move(reply).value() : failed(reply.error());
    const bool isSilent = !reply.ok() || (!outcome.status.ok() && isLost(outcome.status.error()));
    if (isSilent)
        outcome.silent = key;
    return outcome;
}

StepOutcome runTask(ServerJobs &jobs, const Task &task)
{
    static constexpr Duration kGrace = 100ms;
    const auto mayGoOn = [&task] {
        if (task.options.isEnding && task.options.isEnding())
            task.watch->deadline().expire(task.clock.now());
        return !task.watch->deadline().passed(task.clock.now() - kGrace);
    };
    return within(
        jobs, task.step.target, task.step.budget + kGrace, [task](ServerJob &job) { return carryOut(job, task); },
        task.watch->mayOutlastBudget() ? mayGoOn : std::function<bool()>());
}

Result<Instance> donorState(ServerJobs &jobs, const InstanceKey &key, Duration budget)
{
    return jobs.with<Instance>(key, budget, [](ServerJob &job) -> Result<Instance> {
        BATON_CHECK(job.look());
        return job.instance;
    });
}

} // namespace

bool stopsOtherLinks(const QJsonObject &prior)
{
    return !prior.value(kOtherLinks).toObject().isEmpty();
}

StepOutcome resumeOtherLinks(ServerJobs &jobs, const Step &step, const QJsonObject &prior)
{
    return within(jobs, step.target, kUndoBudget,
                  [step, running = prior.value(kOtherLinks).toObject()](ServerJob &job) {
                      job.channel = step.channel;
                      return ended(startLinks(job, running), QStringLiteral("they run as before"));
                  });
}

bool isServerStep(StepKind kind)
{
    return rowOf(kind) != nullptr;
}

bool canBeTakenBack(StepKind kind)
{
    const StepRow *row = rowOf(kind);
    return !row || row->undo != stays;
}

QString describeLasting(const Step &step)
{
    return QStringLiteral("%1 of %2 cannot be rolled back").arg(toString(step.kind), step.target.toString());
}

StepOutcome runStep(ServerJobs &jobs, const Step &step, const StepOptions &options)
{
    return runStep(jobs, step, options, {});
}

StepOutcome runStep(ServerJobs &jobs, const Step &step, const StepOptions &options, const StepUrgency &urgency)
{
    const Clock &clock = jobs.clock();
    const Result<MasterAddress> address = addressFor(jobs, step, options);
    if (!address.ok())
        return failed(address.error());
    const Duration budget = step.budget + kLoginRoundTrips * jobs.roundTripTo(step.target);
    const Deadline deadline{clock.now() + budget};
    if (step.kind == StepKind::AwaitReceived)
        return awaitReceived(jobs, step, deadline);
    if (step.kind == StepKind::AwaitCopy)
        return awaitCopy(jobs, step, options, deadline);
    Task task{step,
              options,
              {},
              {},
              clock,
              deadline,
              jobs.lineTo(step.target),
              watchFor(jobs, step, options.policy, urgency),
              *address};
    std::optional<PromotionLock> lock;
    if (step.kind == StepKind::SetWriteable) {
        lock.emplace(jobs, options.peers);
        task.deadline = {clock.now() + budget};
        task.gate = WriteGate(jobs, step.target, options.peers);
        if (!task.gate.verdict().ok())
            return failed(task.gate.verdict().error());
    }
    std::optional<OnlineDonor> online;
    if (step.kind == StepKind::Fetch) {
        const Result<Instance> donor = donorState(jobs, step.other, step.budget);
        if (!donor.ok())
            return {donor.error(), donor.error().message, step.other};
        task.step.text = donor->gtidExecuted;
        if (donor->offlineMode)
            online.emplace(jobs, step.other);
    }
    if (step.kind == StepKind::Attach) {
        const Result<Entrance> entrance = entranceTo(jobs, step.other, step.by, options.policy);
        if (!entrance.ok())
            return failed(entrance.error());
        task.entrance = *entrance;
        task.entrance.place =
            attachesBeforePromotion(step) && options.promotedAt.isEmpty() ? entrance->state.binlog : options.promotedAt;
        const Promotion promotion =
            options.promotedAt.isEmpty() ? options.replacedBy : Promotion{step.other, options.promotedAt};
        task.entrance.position = positionAt(jobs, promotion, entrance->state);
    }
    const bool goesByPlace = step.by.isValid() && step.kind != StepKind::Attach;
    if (step.kind == StepKind::Align || step.kind == StepKind::Match || goesByPlace) {
        const Result<Place> place =
            step.kind == StepKind::Match ? matchedPlace(jobs, step, options) : placeFor(jobs, step);
        if (!place.ok())
            return failed(place.error());
        task.place = *place;
    }
    if (step.kind == StepKind::Clone) {
        if (const Status ready = readyAsDonor(jobs, step.other); !ready.ok())
            return failed(ready.error());
    }
    StepOutcome outcome = runTask(jobs, task);
    if (isDeniedByMaster(step, outcome)) {
        outcome = retryWithConfiguredAccount(jobs, step, options.policy, outcome);
        if (outcome.status.ok() && step.kind == StepKind::Fetch) {
            task.options.record = [](const QJsonObject &) {
                return Status(Done{});
            }; // a rollback needs the first state
            outcome = runTask(jobs, task);
        }
    }
    outcome = task.watch->report(outcome);
    outcome.text += address->unusable;
    if (step.kind == StepKind::Attach)
        outcome.text += task.entrance.unread
            + (attachesBeforePromotion(step) ? QString() : describeOwn(jobs, step.target, step.other));
    return step.kind == StepKind::Clone && outcome.status.ok() ? cloneFrom(jobs, step, options, deadline) : outcome;
}

StepOutcome stopBeforeUndo(ServerJobs &jobs, const Step &step)
{
    return within(jobs, step.target, kUndoBudget, [step](ServerJob &job) -> StepOutcome {
        job.channel = step.channel;
        if (const Status looked = job.lookWithLock(); !looked.ok())
            return failed(looked.error());
        if (job.instance.replication.master != step.other || holdsUnfinished(job))
            return {Done{}, {}};
        const StepOutcome stopped = released(job, [&] { return ended(stopThreads(job), {}); });
        return isRefusedForBackup(stopped.status) ? StepOutcome{Done{}, {}} : stopped;
    });
}

StepOutcome undoStep(ServerJobs &jobs, const Step &step, const QJsonObject &prior, const QList<Peer> &peers,
                     const DurabilityGuard &guard)
{
    const StepRow *row = rowOf(step.kind);
    if (!row || !row->undo) // then the server need not even answer
        return {Done{}, QStringLiteral("nothing to undo")};
    const Clock &clock = jobs.clock();
    const WriteGate gate = row->undo == takeBackReadOnly ? WriteGate(jobs, step.target, peers) : WriteGate();
    const Deadline deadline{clock.now() + kUndoBudget};
    return within(jobs, step.target, kUndoBudget + 100ms, [step, prior, &clock, deadline, gate, guard](ServerJob &job) {
        return takeBack(job, Undoing{step, prior, clock, deadline, gate}, guard);
    });
}

} // namespace baton
