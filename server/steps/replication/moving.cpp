// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/moving.h"

#include "model/analysis/receivererror.h"
#include "model/gtid/transactions.h"
#include "server/mysql/servererror.h"
#include "server/steps/replication/draining.h"
#include "server/steps/replication/unfinishedtransaction.h"
#include "server/steps/replication/waitingsteps.h"

#include <thread>

namespace baton {

namespace {

/// `channel`: as in Step.
Result<Instance> stateOf(ServerJobs &jobs, const InstanceKey &key, const std::optional<QString> &channel = {})
{
    constexpr Duration kLook = 2s;
    return jobs.with<Instance>(key, kLook, [channel](ServerJob &job) -> Result<Instance> {
        job.channel = channel;
        BATON_CHECK(job.look());
        return job.instance;
    });
}

/// A text that says why a replica receives nothing more; empty while its master answers. An
/// error from the master counts as an answer: a locked server goes on sending.
QString whyNothingComes(ServerJobs &jobs, const Instance &replica)
{
    const InstanceKey master = replica.replication.master;
    if (!replica.isReplica() || master.isDetached())
        return {};
    constexpr Duration kAnswer = 1s;
    const Result<Done> answer = jobs.with<Done>(
        master, kAnswer, [](ServerJob &job) -> Result<Done> { return job.link.execute(QStringLiteral("DO 1")); });
    return answer.ok() || isProofOfLife(answer.error().native)
        ? QString()
        : QStringLiteral("; its master %1 does not respond").arg(master.toString());
}

/// A clause that says why the SQL thread of a server does not go on; empty if nothing holds it up.
QString whatHoldsUp(ServerJobs &jobs, const InstanceKey &key)
{
    const auto ask = [](ServerJob &job) -> Result<QString> {
        return describeObstacle(settledSqlThreadStateOf(job.link, job.instance.version));
    };
    const QString obstacle = jobs.with<QString>(key, 1s, ask).valueOr({});
    return obstacle.isEmpty() ? QString() : QStringLiteral("; the SQL thread of %1 %2").arg(key.toString(), obstacle);
}

/// What a replica has received, without errant transactions of its own, in a form that can be compared with what another server has.
Received receivedFromMaster(const Instance &replica, const QString &seen)
{
    // For a link by coordinates MariaDB reports transactions only once they are applied.
    if (replica.version.isMariaDb() && !replica.usesGtid())
        return {GtidUse::MariaDb, {}, MariaDbGtidPosition::parse(replica.gtidExecuted).valueOr({}), {}};
    Received received{countingOf(replica), {}, {}, replica.replication.read};
    received.set =
        GtidSet::parse(replica.replication.retrievedGtid).valueOr({}).united(GtidSet::parse(seen).valueOr({}));
    received.position = MariaDbGtidPosition::parse(replica.replication.retrievedGtid)
                            .valueOr({})
                            .merged(MariaDbGtidPosition::parse(seen).valueOr({}));
    return received;
}

/// What `server` has applied, in the form of `wanted`.
Received appliedBy(const Instance &server, const Received &wanted)
{
    Received applied{wanted.counting, {}, {}, {}};
    if (wanted.counting == GtidUse::MySql)
        applied.set = GtidSet::parse(server.gtidExecuted).valueOr({});
    else
        applied.position = appliedTowards(server, wanted.position);
    return applied;
}

/// MariaDB's links share one GTID position. This removes domains that came from other masters
/// and are applied: `master` need not have them.
void forgetOtherMasters(const Instance &replica, const Instance &master, Received &received)
{
    if (!replica.isMultiSource() || received.counting != GtidUse::MariaDb)
        return;
    const auto known = MariaDbGtidPosition::parse(master.gtidExecuted).valueOr({}).domains();
    const auto applied = appliedTowards(replica, received.position).domains();
    QStringList kept;
    for (auto it = received.position.domains().cbegin(); it != received.position.domains().cend(); ++it) {
        if (known.contains(it.key()) || applied.value(it.key()).sequence < it->sequence)
            kept << QStringLiteral("%1-%2-%3").arg(it.key()).arg(it->serverId).arg(it->sequence);
    }
    received.position = MariaDbGtidPosition::parse(kept.join(u',')).valueOr({});
}

/// Whether everything that the master lacks was written on other servers (as errant transactions of one between the two are), so that
/// waiting for it is useless. Transactions of the master's own would mean that it has lost them, and gives their numbers to new ones.
bool wereWrittenElsewhere(const Received &received, const Received &held, const Instance &master)
{
    return received.counting == GtidUse::MySql && !master.isReplica()
        && received.set.subtracted(held.set).onlyUuid(master.serverUuid).isEmpty();
}

} // namespace

StepOutcome receiveToTheEnd(ServerJob &job, const StepOutcome &stopped, const Clock &clock)
{
    // Only appliers of MySQL 8.0 and later wait for the rest, and only there the server tells which transaction is being received.
    if (dialectFor(job.instance.version).rights != RightsFamily::MySql8)
        return stopped;
    const QString question =
        QStringLiteral("SELECT queueing_transaction AS half, received_transaction_set AS received FROM "
                       "performance_schema.replication_connection_status WHERE channel_name = %1")
            .arg(sqlQuoted(job.instance.replication.channel));
    const ReplicationWords words = wordsFor(job.instance);
    const Deadline patience{clock.now() + 1s + job.roundTrips(kHandshakeRoundTrips)};
    const auto ask = [&] {
        const Answer answer = job.link.ask(question);
        return answer.error || answer.sets.isEmpty() ? ResultSet() : answer.sets.first();
    };
    ResultSet told = ask();
    while (!told.isEmpty() && !told.text(QStringLiteral("half")).isEmpty() && !patience.passed(clock.now())) {
        const QString received = told.text(QStringLiteral("received"));
        if (const Status started = job.link.execute(words.startReceiver()); !started.ok())
            return failed(started.error());
        while (told.text(QStringLiteral("received")) == received && !patience.passed(clock.now())) {
            std::this_thread::sleep_for(1ms);
            told = ask();
            if (told.isEmpty())
                break;
        }
        if (const Status again = job.link.execute(words.stopReceiver()); !again.ok())
            return failed(again.error());
        told = ask();
    }
    return stopped;
}

StepOutcome awaitReceived(ServerJobs &jobs, const Step &step, Deadline deadline)
{
    const QString name = step.target.toString();
    const QString master = step.other.toString();
    constexpr Duration kBetweenQuestions = 250ms;
    Mono nextQuestion = jobs.clock().now() + kBetweenQuestions;
    bool wasSilent = false;
    while (true) {
        const Result<Instance> replica = stateOf(jobs, step.target, step.channel);
        if (!replica.ok())
            return failed(replica.error());
        const Result<Instance> holder = stateOf(jobs, step.other);
        if (!holder.ok())
            return failed(holder.error());
        Received received = receivedFromMaster(*replica, step.text);
        forgetOtherMasters(*replica, *holder, received);
        const Received held = appliedBy(*holder, received);
        const qint64 missing = countMissing(held, received);
        if (missing == 0)
            return {Done{}, QStringLiteral("%1 has everything that %2 has received").arg(master, name)};
        const bool willCome = holder->replication.ioThread == ThreadState::Running;
        if (received.counting == GtidUse::MySql && hasAppliedAll(*replica) && willCome)
            return {Done{},
                    QStringLiteral("%1 has applied everything, and is %2 ahead of %3")
                        .arg(name, transactionsText(missing), master)};
        if (hasAppliedAll(*replica) && wereWrittenElsewhere(received, held, *holder))
            return {Done{},
                    QStringLiteral("%1 keeps %2 that %3 never had: %4")
                        .arg(name, transactionsText(missing), master, describeMissing(held, received))};
        const Mono now = jobs.clock().now();
        QString nothingComes;
        if (hasAppliedAll(*holder) && now >= nextQuestion) {
            // If the master above is dead, its failover waits for this change to end, so give up. A
            // single late answer does not count as death.
            const QString silence = whyNothingComes(jobs, *holder);
            nothingComes = wasSilent ? silence : QString();
            wasSilent = !silence.isEmpty();
            nextQuestion = now + kBetweenQuestions;
        }
        if (!nothingComes.isEmpty() || deadline.passed(now))
            return failed({ErrorCode::Conflict,
                           QStringLiteral("%1 has received %2 that %3 lacks, and can continue there only when %3 has "
                                          "them: %4%5")
                               .arg(name, transactionsText(missing), master, describeMissing(held, received),
                                    nothingComes + whatHoldsUp(jobs, step.other)),
                           0});
        std::this_thread::sleep_for(5ms);
    }
}

Result<Place> placeFor(ServerJobs &jobs, const Step &step)
{
    const InstanceKey teller = step.kind == StepKind::Align ? step.other : step.by;
    BATON_TRY(told, stateOf(jobs, teller, teller == step.target ? step.channel : std::nullopt));
    const bool isMaster = step.by == step.other;
    const Place place{isMaster ? told.binlog : told.replication.executed, isMaster ? told.gtidExecuted : QString()};
    if (!place.at.isEmpty())
        return place;
    return Error{ErrorCode::Conflict, QStringLiteral("%1 does not report its binlog position").arg(teller.toString()),
                 0};
}

/// Whether the replica has got to `place`. GTIDs tell sooner: parallel appliers update their coordinates late (replica_checkpoint_period).
static bool hasComeTo(const Instance &replica, const Place &place)
{
    return replica.replication.executed == place.at
        || (!place.gtids.isEmpty() && replica.usesGtid() && hasApplied(replica, place.gtids));
}

StepOutcome align(ServerJob &job, const Place &to, bool orFurther, SqlThreadWatch &watch)
{
    const Clock &clock = watch.clock();
    const QString name = job.instance.key.toString();
    const Coordinates &place = to.at;
    if (hasComeTo(job.instance, to))
        return {Done{}, QStringLiteral("it is at that position already")};
    if (place < job.instance.replication.executed)
        return {Done{}, QStringLiteral("it is ahead, and the other one catches up")};
    const bool isStarted = job.instance.replication.sqlThread == ThreadState::Stopped;
    if (isStarted) {
        if (const Status started = job.link.execute(wordsFor(job.instance).startUntil(place)); !started.ok())
            return failed(started.error());
    }
    const Mono began = clock.now();
    while (!hasComeTo(job.instance, to) && job.instance.replication.executed < place) {
        const Replication &link = job.instance.replication;
        if (link.sqlThread == ThreadState::Stopped && link.lastSqlErrno != 0)
            return failed({ErrorCode::Conflict,
                           QStringLiteral("the SQL thread of %1 has stopped: %2").arg(name, link.lastSqlError), 0});
        watch.observe(job);
        if (watch.deadline().passed(clock.now()))
            return failed({ErrorCode::Timeout,
                           QStringLiteral("%1 has come to %2 of its master's log in time, not to %3")
                               .arg(name, link.executed.toString(), place.toString()),
                           0});
        std::this_thread::sleep_for(pauseAfter(clock.now() - began));
        if (const Status looked = job.look(); !looked.ok())
            return failed(looked.error());
    }
    if (orFurther || hasComeTo(job.instance, to)) {
        // START … UNTIL holds for as long as the applier runs: it would stop at the next event, even after a START by an operator.
        const Status stopped = isStarted ? job.link.execute(wordsFor(job.instance).stopApplier()) : Status(Done{});
        return ended(stopped, QStringLiteral("applied up to %1").arg(place.toString()));
    }
    return failed({ErrorCode::Conflict,
                   QStringLiteral("%1 went past %2, to %3: its master accepts writes of its own")
                       .arg(name, place.toString(), job.instance.replication.executed.toString()),
                   0});
}

StepOutcome moveBackByCoordinates(ServerJob &job, const InstanceKey &master, const QJsonObject &prior)
{
    const Replication &link = job.instance.replication;
    const auto before = Coordinates::parse(prior.value(u"executed").toString());
    if (!before.ok())
        return failed(before.error());
    const ReplicationWords words = changeWordsFor(job);
    if (const Status stopped = stopThreads(job); !stopped.ok())
        return failed(stopped.error());
    if (const Status looked = job.look(); !looked.ok())
        return failed(looked.error());
    if (link.executed.toString() != prior.value(u"place").toString()) {
        if (const Status started = job.link.execute(words.startReplication()); !started.ok())
            return failed(started.error());
        return failed({ErrorCode::Conflict,
                       QStringLiteral("%1 has applied transactions of %2 since, and stays below it")
                           .arg(job.instance.key.toString(), link.master.toString()),
                       0});
    }
    return ended(runSourceChange(job, {}, words.pointAt(master, *before)),
                 QStringLiteral("below %1 again, at %2").arg(master.toString(), before->toString()));
}

StepOutcome detachMasterHost(ServerJob &job, const InstanceKey &holder, SqlThreadWatch &watch)
{
    const Replication &link = job.instance.replication;
    const InstanceKey master = link.master;
    if (master.isDetached() || master.host.isEmpty())
        return {Done{}, QStringLiteral("it was detached already")};
    // A change of the host deletes the relay log, perhaps the only copy of what is not applied
    // yet. A transaction that was received only in part is no loss.
    const auto isApplied = [&] {
        return hasAppliedAll(job.instance)
            || (link.sqlThread == ThreadState::Running && drain(job, link.retrievedGtid, watch).status.ok());
    };
    if (!holder.isValid() && !isApplied())
        return failed(
            {ErrorCode::Conflict,
             QStringLiteral("not detached, because %1 of the transactions it has received wait to be applied; "
                            "its IO thread stays stopped")
                 .arg(countUnapplied(job.instance)),
             0});
    const ReplicationWords words = changeWordsFor(job);
    const Coordinates position = link.gtidUse == GtidUse::None ? link.executed : Coordinates{};
    const bool stops = dropUnfinished(job).ok() || !position.isEmpty();
    return ended(runSourceChange(job, {stops ? words.stopReplication() : words.stopReceiver()},
                                 words.changeHost(QStringLiteral("//%1").arg(master.host), position)),
                 QStringLiteral("detached from %1").arg(master.toString()));
}

std::optional<StepOutcome> detachCaughtUpReplica(ServerJob &job)
{
    const Replication link = job.instance.replication;
    if (link.ioThread != ThreadState::Running || link.sqlThread != ThreadState::Running || !job.instance.usesGtid()
        || !hasAppliedAll(job.instance))
        return std::nullopt;
    const ReplicationWords words = changeWordsFor(job);
    const QString host = QStringLiteral("//%1").arg(link.master.host);
    const QString text = QStringLiteral("detached from %1").arg(link.master.toString());
    if (!job.instance.version.isMariaDb())
        return ended(runSourceChange(job, {words.stopReceiver()}, words.changeHost(host)), text);
    // A semi-sync IO thread that stops in the ordinary way first logs in to its master once more. The other way has a pause instead.
    constexpr Duration kFar = 20ms;
    const QString stop = job.link.roundTrip() >= kFar ? words.stopReplicationSoon() : words.stopReplication();
    const Status kept = runSourceChange(job, {stop}, words.changeHostKeepingRelayLog(host, link));
    if (kept.ok() || kept.error().code != ErrorCode::Refused)
        return ended(kept, text);
    // A privilege for the first is missing, or the relay log has been rotated since it was looked at.
    return ended(runSourceChange(job, {words.stopReplication()}, words.changeHost(host)), text);
}

StepOutcome reattachMasterHost(ServerJob &job, const Clock &clock, Deadline deadline)
{
    const Replication &link = job.instance.replication;
    if (!link.master.isDetached())
        return {Done{}, QStringLiteral("it was not detached")};
    const InstanceKey master = link.master.reattached();
    const Coordinates position = link.gtidUse == GtidUse::None ? link.executed : Coordinates{};
    const ReplicationWords words = changeWordsFor(job);
    const Status stopped = stopThreads(job);
    const Status changed = stopped.ok() ? runSourceChange(job, {}, words.changeHost(master.host, position)) : stopped;
    if (!changed.ok() && !isRelayLogError(changed.error().native)) // pointTo() resets such a relay log
        return failed(changed.error());
    if (const Status looked = job.look(); !looked.ok())
        return failed(looked.error());
    return pointTo(job, {.master = master, .mayResetRelayLog = true}, clock, deadline);
}

} // namespace baton
