// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/waitingsteps.h"

#include "model/analysis/receivererror.h"
#include "model/gtid/transactions.h"
#include "server/mysql/servererror.h"
#include "server/steps/replication/unfinishedtransaction.h"
#include "server/steps/sessions/backuplock.h"

#include <thread>

namespace baton {

StepOutcome failed(const Error &error)
{
    return {error, error.message};
}

StepOutcome ended(const Status &status, const QString &text)
{
    return status.ok() ? StepOutcome{Done{}, text} : failed(status.error());
}

ReplicationWords wordsFor(const Instance &instance)
{
    return ReplicationWords(instance.version, instance.replication.channel, instance.isMultiSource());
}

ReplicationWords changeWordsFor(ServerJob &job)
{
    ReplicationWords words = wordsFor(job.instance);
    const QString channel = job.instance.replication.channel;
    if (!job.heartbeatPeriods.contains(channel)) {
        const Answer answer = job.link.ask(words.askHeartbeat());
        const bool told = !answer.error && !answer.sets.isEmpty();
        job.heartbeatPeriods.insert(channel, told ? answer.sets.last().text(QStringLiteral("Value")) : QString());
    }
    words.keepHeartbeat(job.heartbeatPeriods.value(channel));
    return words;
}

Status executeEither(ServerJob &job, const QString &hung, const QString &plain)
{
    const Status done = job.link.execute(hung);
    return !done.ok() && hung != plain && isRefusal(done.error().native) ? job.link.execute(plain) : done;
}

Status runAll(ServerJob &job, const QStringList &statements)
{
    if (job.link.isExclusive() && !statements.isEmpty())
        return job.link.execute(statements.join(u"; "));
    for (const QString &statement : statements)
        BATON_CHECK(job.link.execute(statement));
    return Done{};
}

Status runSourceChange(ServerJob &job, const QStringList &before, const QString &change, const QStringList &afterwards)
{
    // Only in one request, so that the server restores the setting even if Baton dies.
    if (!job.instance.version.isMariaDb() || !job.link.isExclusive())
        return runAll(job, before + QStringList{change} + afterwards);
    // By default, MariaDB syncs master.info only when the IO thread stops.
    const QString save = QStringLiteral("SET @baton_sync = @@GLOBAL.sync_master_info");
    const QString sync = QStringLiteral("SET GLOBAL sync_master_info = 1");
    const QString restore = QStringLiteral("SET GLOBAL sync_master_info = @baton_sync");
    const Status done = runAll(job, before + QStringList{save, sync, change, restore} + afterwards);
    if (!done.ok() && done.error().code == ErrorCode::Refused)
        (void)job.link.execute(restore);
    return done;
}

Duration pauseAfter(Duration waited)
{
    return std::clamp<Duration>(waited / 50, 2ms, 50ms);
}

Status stopThreads(ServerJob &job)
{
    (void)dropUnfinished(job);
    return job.link.execute(wordsFor(job.instance).stopReplication());
}

Threads runningThreads(const Replication &link)
{
    const bool receives = link.ioThread != ThreadState::Stopped;
    const bool applies = link.sqlThread != ThreadState::Stopped;
    if (receives && applies)
        return Threads::Both;
    return receives ? Threads::Receiver : applies ? Threads::Applier : Threads::None;
}

Status whileStanding(ServerJob &job, const std::function<Status()> &work)
{
    const Instance &before = job.instance;
    const bool replicates = before.threadsExist();
    QStringList stop, start;
    for (const Replication &link : before.version.isMariaDb() ? before.otherChannels : QList<Replication>()) {
        const ReplicationWords words(before.version, link.channel, true);
        const Threads running = runningThreads(link);
        if (running == Threads::None)
            continue;
        stop << words.stopReplication();
        start << words.start(running);
    }
    const auto standing = [&]() -> Status {
        BATON_CHECK(replicates ? stopThreads(job) : Status(Done{}));
        BATON_CHECK(runAll(job, stop));
        if (replicates || !stop.isEmpty())
            BATON_CHECK(job.look());
        return work();
    };
    const Status done = standing();
    const Status started = runAll(job, start);
    return done.ok() ? started : done;
}

namespace {

/// Waits until the IO thread is connected or reports an error. It seems to run before its master has looked for the position in its binary
/// logs; it is connected once the master has named one of them, or after a while without an error. False if it has only logged in.
Result<bool> awaitConnected(ServerJob &job, const Clock &clock, Deadline deadline, bool endsAtLogin = false)
{
    const Duration answer = 500ms + job.roundTrips(kHandshakeRoundTrips - kLoginRoundTrips);
    // If the source has died, its failover waits for this plan.
    constexpr Duration kTimeToRetry = 3s;
    Mono runsSince = kNever, mayRetryUntil = kNever;
    while (true) {
        BATON_CHECK(job.look());
        const Replication &link = job.instance.replication;
        if (mayRetryUntil == kNever || !foundNobody(link))
            mayRetryUntil = clock.now() + kTimeToRetry;
        if (link.ioThread == ThreadState::Running) {
            runsSince = runsSince == kNever ? clock.now() : runsSince;
            if (!link.read.file.isEmpty() || clock.now() - runsSince >= answer)
                return true;
        }
        if (endsAtLogin && (link.ioThread == ThreadState::Running || link.isPreparing))
            return false;
        if ((link.ioThread == ThreadState::Stopped && link.lastIoErrno != 0) || lacksKeyOfMaster(link)
            || link.lastIoErrno == kAccessDenied)
            return Error{ErrorCode::Refused,
                         QStringLiteral("%1 cannot replicate from %2: %3 (%4)")
                             .arg(job.instance.key.toString(), link.master.toString(), link.lastIoError)
                             .arg(link.lastIoErrno),
                         link.lastIoErrno}
                .because(u"io-thread-error");
        if (deadline.passed(clock.now()) || clock.now() > mayRetryUntil)
            return Error{ErrorCode::Timeout,
                         QStringLiteral("%1 has not connected to %2 yet: %3")
                             .arg(job.instance.key.toString(), link.master.toString(),
                                  link.lastIoError.isEmpty() ? QStringLiteral("no error reported") : link.lastIoError),
                         0};
        std::this_thread::sleep_for(5ms);
    }
}

/// After awaitConnected(). MySQL's IO thread also runs while the network to its master is cut.
StepOutcome outcomeOfConnecting(const Replication &link, const InstanceKey &master)
{
    const QString text = link.read.file.isEmpty() ? QStringLiteral("has logged in to %1, and has received nothing yet")
                                                  : QStringLiteral("replicates from %1");
    return {Done{}, text.arg(master.toString())};
}

} // namespace

Status checkLogsIn(ServerJob &job, const Clock &clock)
{
    const Deadline patience{clock.now() + 1s + job.roundTrips(kLoginRoundTrips)};
    const Replication &link = job.instance.replication;
    BATON_CHECK(job.look(Extent::Links));
    while (link.ioThread == ThreadState::Other && !link.isPreparing && link.lastIoErrno == 0
           && !patience.passed(clock.now())) {
        std::this_thread::sleep_for(5ms);
        BATON_CHECK(job.look(Extent::Links));
    }
    const bool hasGivenUp =
        link.ioThread == ThreadState::Stopped && link.lastIoErrno != 0 && !isConnectError(link.lastIoErrno);
    if (link.lastIoErrno != kAccessDenied && !hasGivenUp)
        return Done{};
    const QString remedy = link.lastIoErrno == kAccessDenied
        ? QStringLiteral("Give it the replication account with CHANGE MASTER")
        : QStringLiteral("Remove that cause");
    return Error{ErrorCode::Conflict,
                 QStringLiteral("%1 no longer replicates from %2: %3 (%4). %5, then: `baton start-replica %1`")
                     .arg(job.instance.key.toString(), link.master.toString(), link.lastIoError.simplified(),
                          QString::number(link.lastIoErrno), remedy)};
}

/// Whether the SQL thread commits nothing for a moment although it has work. A STOP would wait for the end of that transaction.
static bool isInLongTransaction(ServerJob &job, const Clock &clock)
{
    const Deadline patience{clock.now() + 200ms};
    const QString before = job.instance.gtidExecuted;
    const Replication &link = job.instance.replication;
    while (link.sqlThread == ThreadState::Running && link.sqlDelay == 0 && !hasAppliedAll(job.instance)
           && job.instance.gtidExecuted == before) {
        if (patience.passed(clock.now()))
            return true;
        std::this_thread::sleep_for(5ms);
        if (!job.look().ok())
            break;
    }
    return false;
}

Status awaitRepointable(ServerJob &job, NewMaster &to, SqlThreadWatch &watch)
{
    const Instance &replica = job.instance;
    if (replica.replication.master == to.master)
        return Done{};
    const bool canKeepApplying = replica.version.isMySqlFamily() && replica.version.isAtLeast(5, 7)
        && replica.usesGtid() && to.place.isEmpty() && to.delay.isEmpty();
    if (!watch.isInFailover() || !canKeepApplying)
        return watch.awaitStoppable(job);
    to.keepsApplying =
        !watch.awaitStoppable(job, kLockPatience, Duration::zero()).ok() || isInLongTransaction(job, watch.clock());
    return Done{};
}

Status changeMaster(ServerJob &job, const NewMaster &to, const QStringList &afterwards)
{
    const ReplicationWords words = changeWordsFor(job);
    const Replication &link = job.instance.replication;
    const bool mayGoOn = link.gtidUse != GtidUse::None && to.place.isEmpty() && to.delay.isEmpty();
    const auto whileApplying = [&] {
        return runSourceChange(job, {words.stopReceiver()}, words.changeMaster(to.master), afterwards);
    };
    if (mayGoOn && (to.keepsApplying || holdsUnfinished(job)))
        return whileApplying();
    if (!mayGoOn)
        (void)dropUnfinished(job);
    const QString change =
        to.place.isEmpty() ? words.pointTo(to.master, link.usingGtid, to.delay) : words.pointAt(to.master, to.place);
    const Status changed = runSourceChange(job, {words.stopReplication()}, change, afterwards);
    return mayGoOn && isRefusedForBackup(changed) ? whileApplying() : changed;
}

/// For a replica that uses GTID and cannot read its relay log, as after a crash. RESET REPLICA also clears its delay.
static Status resetRelayLogAndStart(ServerJob &job, const NewMaster &to)
{
    const Replication &link = job.instance.replication;
    const ReplicationWords words = changeWordsFor(job);
    const QString delay = to.delay.isEmpty() ? QString::number(link.sqlDelay) : to.delay;
    // The damage has stopped its SQL thread, not a person.
    const Threads starts = to.starts == Threads::Receiver ? Threads::Both : to.starts;
    return runSourceChange(job, {words.stopReplication(), words.resetRelayLog()},
                           words.pointTo(to.master, link.usingGtid, delay), wordsFor(job.instance).start(starts));
}

static Status changeAndStart(ServerJob &job, const NewMaster &to)
{
    const Replication &link = job.instance.replication;
    const bool moves = link.master != to.master || (to.isVirtual && runningThreads(link) == Threads::None);
    const bool mayReset = (moves || to.mayResetRelayLog) && job.instance.usesGtid() && to.place.isEmpty();
    if (mayReset && isRelayLogError(link.lastSqlErrno))
        return resetRelayLogAndStart(job, to);
    const QStringList start = wordsFor(job.instance).start(to.starts);
    Status started = moves ? changeMaster(job, to, start) : runAll(job, start);
    if (!started.ok() && mayReset && isRelayLogError(started.error().native))
        return resetRelayLogAndStart(job, to);
    if (started.ok() || !moves || started.error().code != ErrorCode::Refused || !job.look().ok()
        || link.master != to.master)
        return started;
    return started.error().within(
        QStringLiteral("%1 points to %2, but did not start (`baton start-replica %1` tries again)")
            .arg(job.instance.key.toString(), to.master.toString()));
}

StepOutcome pointTo(ServerJob &job, const NewMaster &to, const Clock &clock, Deadline deadline)
{
    const Replication &link = job.instance.replication;
    if (const Status started = changeAndStart(job, to); !started.ok())
        return failed(started.error());
    const QString name = to.master.toString();
    if (to.starts == Threads::Applier || to.starts == Threads::None)
        return {Done{}, QStringLiteral("points to %1; its IO thread was stopped by somebody and stays so").arg(name)};
    const Result<bool> connected = awaitConnected(job, clock, deadline, to.endsAtLogin);
    if (connected.ok() && !*connected)
        return {.text = QStringLiteral("has logged in to %1").arg(name), .isInHandshake = true};
    if (connected.ok())
        return outcomeOfConnecting(link, to.master);
    // It has left the old master, and the promotion needs no more of it.
    if (to.endsAtLogin && connected.error().code == ErrorCode::Unreachable)
        return {.text = QStringLiteral("points to %1").arg(name), .isInHandshake = true};
    if (!lacksKeyOfMaster(link))
        return failed(connected.error());
    const ReplicationWords change = changeWordsFor(job);
    if (const Status done = runAll(job, {change.stopReceiver(), change.fetchKey(), change.startReceiver()}); !done.ok())
        return failed(done.error());
    if (const Result<bool> again = awaitConnected(job, clock, deadline); !again.ok())
        return failed(again.error());
    return {Done{},
            QStringLiteral("replicates from %1; its account needs the master's public key there, which its IO thread "
                           "fetches from now on")
                .arg(name)};
}

StepOutcome awaitHandshake(ServerJobs &jobs, const Step &step)
{
    const auto await = [step, &clock = jobs.clock(),
                        deadline = Deadline{jobs.clock().now() + step.budget}](ServerJob &job) -> Result<StepOutcome> {
        job.channel = step.channel;
        BATON_CHECK(awaitConnected(job, clock, deadline));
        return outcomeOfConnecting(job.instance.replication, step.other);
    };
    const Result<StepOutcome> outcome = jobs.with<StepOutcome>(step.target, step.budget + 100ms, await);
    return outcome.ok() ? *outcome : failed(outcome.error());
}

StepOutcome fetch(ServerJob &job, const InstanceKey &donor, const QString &gtids, Deadline toConnect,
                  SqlThreadWatch &watch)
{
    const Clock &clock = watch.clock();
    const QString before = job.instance.gtidExecuted;
    if (hasApplied(job.instance, gtids) && !holdsUnfinished(job))
        return {Done{}, QStringLiteral("it has everything that %1 has").arg(donor.toString())};
    if (const StepOutcome pointed = pointTo(job, {donor}, clock, toConnect); !pointed.status.ok())
        return pointed;
    const Mono began = clock.now();
    while (!hasApplied(job.instance, gtids)) {
        watch.observe(job);
        const Replication &link = job.instance.replication;
        if (link.lastSqlErrno != 0 && link.sqlThread == ThreadState::Stopped)
            return failed({ErrorCode::Conflict,
                           QStringLiteral("the SQL thread of %1 has stopped: %2")
                               .arg(job.instance.key.toString(), link.lastSqlError),
                           0});
        if (watch.deadline().passed(clock.now())) // a Timeout is blamed on the donor
            return failed({watch.isBlocked() ? ErrorCode::Conflict : ErrorCode::Timeout,
                           QStringLiteral("%1 has not got everything from %2 in time: applied %3, wanted %4")
                               .arg(job.instance.key.toString(), donor.toString(), job.instance.gtidExecuted, gtids),
                           0});
        std::this_thread::sleep_for(pauseAfter(clock.now() - began) / 2);
        if (const Status looked = job.look(); !looked.ok())
            return failed(looked.error());
    }
    return {Done{}, QStringLiteral("had applied %1, and now everything that %2 has").arg(before, donor.toString())};
}

} // namespace baton
