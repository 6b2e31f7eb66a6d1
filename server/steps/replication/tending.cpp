// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/tending.h"

#include "model/analysis/receivererror.h"
#include "model/durability/masterchange.h"
#include "model/gtid/gtidset.h"
#include "model/gtid/mariadbgtid.h"
#include "model/gtid/transactions.h"
#include "model/planning/repair/repairplan.h"
#include "server/steps/replication/draining.h"
#include "server/steps/replication/waitingsteps.h"
#include "server/steps/sessions/clientsessions.h"
#include "server/steps/sessions/waitingcommits.h"

#include <QRegularExpression>
#include <thread>

namespace baton {

namespace {

/// Writes an empty transaction with that GTID. GTID_NEXT is set back even after an error, because the session is used again.
Status writeEmpty(ServerJob &job, const QString &gtid)
{
    const Status written = job.link.execute(QStringLiteral("SET GTID_NEXT = %1; BEGIN; COMMIT").arg(sqlQuoted(gtid)));
    const Status automatic = job.link.execute(QStringLiteral("SET GTID_NEXT = 'AUTOMATIC'"));
    return written.ok() ? automatic : written;
}

/// The first transaction in its relay log, from where its applier stands, for which `isApplied` is false.
Result<QString> failingGtid(ServerJob &job, const QRegularExpression &form,
                            const std::function<bool(const QString &gtid)> &isApplied)
{
    constexpr int kEvents = 10'000; // parallel appliers may have applied so many beyond the recorded place
    // A restart of MariaDB's IO thread fetches the transaction again, into a later file.
    constexpr int kFiles = 4, kFirstEvent = 4;
    Coordinates place = job.instance.replication.relayLog;
    for (int file = 0; file < kFiles; ++file, place = {neighbouringLog(place.file, 1), kFirstEvent}) {
        const Answer answer = job.link.ask(wordsFor(job.instance).relayLogEvents(place, kEvents));
        if (answer.error && file == 0)
            return *answer.error;
        if (answer.error)
            break;
        const ResultSet &events = answer.sets.last(); // the channel may be named in a statement of its own
        for (qsizetype row = 0; row < events.size(); ++row) {
            const QRegularExpressionMatch match = form.match(events.text(QStringLiteral("Info"), row));
            if (match.hasMatch() && !isApplied(match.captured(1)))
                return match.captured(1);
        }
        if (events.size() == kEvents) // it may be in the rest of this file
            break;
    }
    return Error{
        ErrorCode::Conflict,
        QStringLiteral("the relay log of %1 does not report which transaction failed").arg(job.instance.key.toString()),
        0};
}

StepOutcome skipByCounter(ServerJob &job)
{
    return ended(job.link.execute(wordsFor(job.instance).skipOne()), QStringLiteral("it skips one transaction"));
}

StepOutcome skipOnMySql(ServerJob &job)
{
    static const QRegularExpression kForm(QStringLiteral("GTID_NEXT *= *'([^']+)'"));
    const QString anonymous = QStringLiteral("ANONYMOUS"); // as all are that came before gtid_mode was ON
    const GtidSet executed = GtidSet::parse(job.instance.gtidExecuted).valueOr({});
    const Result<QString> gtid = failingGtid(job, kForm, [&](const QString &one) {
        return one != anonymous && executed.contains(GtidSet::parse(one).valueOr({}));
    });
    if (!gtid.ok())
        return failed(gtid.error());
    if (*gtid == anonymous)
        return skipByCounter(job);
    const Status written = writeEmpty(job, *gtid);
    // The commit may have succeeded although its response was lost.
    const bool isSkipped = written.ok() || (job.look().ok() && hasApplied(job.instance, *gtid));
    return ended(isSkipped ? Status(Done{}) : written, QStringLiteral("it skips %1").arg(*gtid));
}

Result<MariaDbGtidPosition> replicaPosition(ServerJob &job)
{
    const Answer answer = job.link.ask(QStringLiteral("SELECT @@GLOBAL.gtid_slave_pos AS pos"));
    if (answer.error)
        return *answer.error;
    return MariaDbGtidPosition::parse(answer.sets.first().text(QStringLiteral("pos"), 0)).valueOr({});
}

/// Moves gtid_slave_pos past the transaction, because the skip counter would need SUPER.
StepOutcome skipOnMariaDb(ServerJob &job)
{
    static const QRegularExpression kForm(QStringLiteral("GTID ([0-9]+-[0-9]+-[0-9]+)"));
    const Result<MariaDbGtidPosition> applied = replicaPosition(job);
    if (!applied.ok())
        return failed(applied.error());
    const Result<QString> gtid = failingGtid(job, kForm, [&applied](const QString &one) {
        return applied->covers(MariaDbGtidPosition::parse(one).valueOr({}));
    });
    if (!gtid.ok())
        return failed(gtid.error());
    const Status skipped = whileStanding(job, [&]() -> Status {
        BATON_TRY(position, replicaPosition(job)); // other links may have applied more since
        const MariaDbGtidPosition after = position.merged(MariaDbGtidPosition::parse(*gtid).valueOr({}));
        return job.link.execute(QStringLiteral("SET GLOBAL gtid_slave_pos = %1").arg(sqlQuoted(after.toString())));
    });
    return ended(skipped, QStringLiteral("it skips %1").arg(*gtid));
}

/// The GTIDs in `executed` that are not in `errant`.
Result<GtidSet> expectedGtids(const QString &executed, const QString &errant)
{
    BATON_TRY(all, GtidSet::parse(executed));
    BATON_TRY(without, GtidSet::parse(errant));
    return all.subtracted(without);
}

} // namespace

StepOutcome skipTransaction(ServerJob &job)
{
    const Replication &link = job.instance.replication;
    if (link.lastSqlErrno == 0)
        return {Done{}, QStringLiteral("its SQL thread is no longer stopped by an error")};
    if (link.gtidUse == GtidUse::MariaDb)
        return skipOnMariaDb(job);
    if (job.instance.supportsMySqlGtid())
        return skipOnMySql(job);
    return skipByCounter(job);
}

StepOutcome changeGtidUse(ServerJob &job, bool on)
{
    const Replication &link = job.instance.replication;
    if (job.instance.usesGtid() == on)
        return {Done{}, on ? QStringLiteral("it used GTID already") : QStringLiteral("it did not use GTID")};
    const ReplicationWords words = changeWordsFor(job);
    return ended(job.link.execute(on ? words.useGtid(link.usingGtid) : words.useCoordinates(link.executed)),
                 on ? QStringLiteral("replicates by GTID")
                    : QStringLiteral("replicates by coordinates, from %1").arg(link.executed.toString()));
}

StepOutcome eraseErrant(ServerJob &job, const QString &errant)
{
    const Result<GtidSet> expected = expectedGtids(job.instance.gtidExecuted, errant);
    if (!expected.ok())
        return failed(expected.error());
    const QString reset = wordsFor(job.instance).resetLogs();
    const QString known = expected->toString();
    return ended(job.link.execute(QStringLiteral("%1; SET GLOBAL gtid_purged = %2").arg(reset, sqlQuoted(known))),
                 QStringLiteral("its binary logs were reset, after %1").arg(known));
}

StepOutcome knowAgain(ServerJob &job, const QJsonObject &prior, const QString &errant)
{
    if (!job.instance.gtidExecuted.isEmpty())
        return {Done{}, QStringLiteral("it knows what it has")};
    const Result<GtidSet> expected = expectedGtids(prior.value(u"gtids").toString(), errant);
    if (!expected.ok())
        return failed(expected.error());
    return ended(job.link.execute(QStringLiteral("SET GLOBAL gtid_purged = %1").arg(sqlQuoted(expected->toString()))),
                 QStringLiteral("it knows again that it has %1").arg(expected->toString()));
}

StepOutcome injectEmpty(ServerJob &job, const QString &gtids, const Clock &clock, Deadline deadline)
{
    const Result<GtidSet> wanted = expectedGtids(gtids, job.instance.gtidExecuted);
    if (!wanted.ok())
        return failed(wanted.error());
    qint64 written = 0;
    for (const QString &gtid : wanted->each()) {
        if (deadline.passed(clock.now()))
            return failed({ErrorCode::Timeout,
                           QStringLiteral("%1 of %2 transactions are written; once more for the rest")
                               .arg(written)
                               .arg(wanted->count()),
                           0});
        if (const Status done = writeEmpty(job, gtid); !done.ok())
            return failed(done.error());
        ++written;
    }
    return {Done{}, QStringLiteral("%1 empty transactions written").arg(written)};
}

StepOutcome flushLogs(ServerJob &job, const QString &file)
{
    constexpr qint64 kJustStartedSeconds = 60;
    const bool sparesNewLog = file == kUnlessJustStarted;
    if (sparesNewLog && job.instance.uptimeSeconds < kJustStartedSeconds)
        return {Done{}, QStringLiteral("it has just begun a new binary log")};
    const Coordinates until{file, 0};
    qint64 left = file.isEmpty() || sparesNewLog ? 1 : until.fileNumber() - job.instance.binlog.fileNumber();
    for (; left > 0; --left) {
        if (const Status flushed = job.link.execute(QStringLiteral("FLUSH BINARY LOGS")); !flushed.ok())
            return failed(flushed.error());
    }
    return {Done{}, QStringLiteral("began a new binary log")};
}

StepOutcome purgeLogs(ServerJob &job, const QString &firstToStay, const Clock &clock)
{
    const QString purge = QStringLiteral("PURGE BINARY LOGS TO %1").arg(sqlQuoted(firstToStay));
    const Deadline patience{clock.now() + 5s};
    while (true) {
        if (const Status purged = job.link.execute(purge); !purged.ok())
            return failed(purged.error());
        const Answer logs = job.link.ask(QStringLiteral("SHOW BINARY LOGS"));
        if (logs.error)
            return failed(*logs.error);
        const QString first = logs.sets.first().text(QStringLiteral("Log_name"), 0);
        if (first == firstToStay)
            return {Done{}, QStringLiteral("its binary logs begin with %1").arg(first)};
        if (patience.passed(clock.now()))
            return failed({ErrorCode::Conflict,
                           QStringLiteral(
                               "the binary logs of %1 still begin with %2, because a session reads it; try again later")
                               .arg(job.instance.key.toString(), first),
                           0});
        std::this_thread::sleep_for(50ms);
    }
}

StepOutcome purgeOldLogs(ServerJob &job, Duration age)
{
    const qint64 seconds = std::chrono::duration_cast<std::chrono::seconds>(age).count();
    // NOW() - INTERVAL would be an hour off across a change of daylight saving time.
    const QString purge = QStringLiteral("PURGE BINARY LOGS BEFORE FROM_UNIXTIME(GREATEST(UNIX_TIMESTAMP() - %1, 1))");
    if (const Status purged = job.link.execute(purge.arg(seconds)); !purged.ok())
        return failed(purged.error());
    const Answer logs = job.link.ask(QStringLiteral("SHOW BINARY LOGS"));
    if (logs.error)
        return failed(*logs.error);
    return {Done{}, QStringLiteral("its binary logs begin with %1").arg(logs.sets.first().text(u"Log_name", 0))};
}

StepOutcome setDelay(ServerJob &job, qint64 seconds)
{
    if (job.instance.replication.sqlDelay == seconds)
        return {Done{}, QStringLiteral("its delay was %1 s already").arg(seconds)};
    return ended(job.link.execute(changeWordsFor(job).setDelay(seconds)),
                 QStringLiteral("its delay is %1 s").arg(seconds));
}

StepOutcome changeSemiSync(ServerJob &job, const QString &what)
{
    const bool on = what.endsWith(u"on");
    const bool ofMaster = what.startsWith(u"master");
    const SemiSync semiSync = job.instance.semiSync;
    const QString text = QStringLiteral("semi-sync as %1").arg(what);
    const bool receives = !ofMaster && job.instance.replication.ioThread == ThreadState::Running;
    // A receiver goes by the variable only from its next connection on.
    const bool isInForce = ofMaster || !receives || semiSync.replicaStatus == on;
    if ((ofMaster ? semiSync.masterEnabled : semiSync.replicaEnabled) == on && isInForce)
        return {Done{}, text + QStringLiteral(" already")};
    const QString set = ofMaster ? ReplicationWords::setSemiSyncMaster(semiSync.sourceWords, on)
                                 : ReplicationWords::setSemiSyncReplica(semiSync.sourceWords, on);
    const ReplicationWords words = wordsFor(job.instance);
    // The start would delete a damaged relay log. Its repair does that, if the source can send it again.
    if (receives && !on && forgetsOnRestart(job.instance) && isRelayLogError(job.instance.replication.lastSqlErrno))
        return ended(runAll(job, {set, words.stopReceiver()}),
                     text + QStringLiteral("; its IO thread stays stopped, because its relay log is damaged"));
    // One request, so that the server starts the thread again even if Baton dies.
    const Status done =
        job.link.execute(receives ? QStringList{set, words.stopReceiver(), words.startReceiver()}.join(u"; ") : set);
    // MariaDB 10.5 asks for no acknowledgement of a commit that is under way at this moment, and waits for one.
    const Instance &server = job.instance;
    const bool mayHang = server.version.isMariaDb() && !server.version.isAtLeast(10, 11) && !job.isUnderPolicy;
    if (done.ok() && ofMaster && on && mayHang && !server.readOnly && !server.isReplica() && semiSync.clients > 0
        && job.link.releaseLock().ok())
        (void)releaseCommits(job);
    return ended(done, text);
}

StepOutcome releaseCommits(ServerJob &job)
{
    // The statement is written to the binary log, and does no more than open a log file again.
    // Once a replica acknowledges it, all commits before it count as acknowledged, too.
    return ended(job.link.execute(QStringLiteral("FLUSH GENERAL LOGS")), QStringLiteral("no commit waits any more"));
}

StepOutcome endStatement(ServerJob &job, qint64 session)
{
    QStringList request{QStringLiteral("KILL QUERY %1").arg(session)};
    if (job.isUnderPolicy) { // MariaDB would tell the client that its commit has succeeded
        if (const Status safe = checkAwaitsNoAcknowledgement(job.link, session); !safe.ok())
            return failed(safe.error());
        request.prepend(failIfAwaitsAcknowledgement(session));
    }
    return ended(runAll(job, request), QStringLiteral("the statement of session %1 is ended").arg(session));
}

StepOutcome startReplication(ServerJob &job, const Step &step, const Clock &clock, Deadline deadline)
{
    if (!job.instance.threadsExist())
        return {Done{}, QStringLiteral("it does not replicate")};
    if (step.text == kKeepsRelayLog)
        return restartThreads(job,
                              {{QStringLiteral("receiver"), step.starts != Threads::Applier},
                               {QStringLiteral("applier"), step.starts != Threads::Receiver}});
    const bool resets = step.text == kResetsDamagedRelayLog;
    const bool watches = resets || step.text == kUntilItApplies;
    // START does nothing to an IO thread that waits for its next attempt.
    if (job.instance.replication.ioThread == ThreadState::Other
        && job.instance.replication.sqlThread == ThreadState::Running && hasAppliedAll(job.instance))
        (void)job.link.execute(wordsFor(job.instance).stopReceiver());
    const StepOutcome started =
        pointTo(job, {.master = job.instance.replication.master, .mayResetRelayLog = resets}, clock, deadline);
    constexpr Duration kSoon = 500ms;
    const Deadline soon{clock.now() + kSoon};
    const Replication &link = job.instance.replication;
    while (watches && started.status.ok() && !hasAppliedAll(job.instance) && !soon.passed(clock.now())) {
        if (link.sqlThread == ThreadState::Stopped && link.lastSqlErrno != 0)
            return failed(
                {ErrorCode::Conflict,
                 QStringLiteral(
                     "the SQL thread of %1 has stopped again: %2. To skip that transaction: `baton skip-query %1`")
                     .arg(job.instance.key.toString(), link.lastSqlError),
                 0});
        std::this_thread::sleep_for(5ms);
        if (const Status looked = job.look(); !looked.ok())
            return failed(looked.error());
    }
    return started;
}

/// Whether the binary log before the present one ends with a Stop event, which has 19 bytes and perhaps a checksum.
static bool wasShutDownCleanly(Session &link)
{
    const ResultSet logs = link.ask(QStringLiteral("SHOW BINARY LOGS")).sets.value(0);
    const qsizetype former = logs.size() - 2;
    const auto endsWithStop = [&](int bytes) {
        const Answer last = link.ask(QStringLiteral("SHOW BINLOG EVENTS IN %1 FROM %2 LIMIT 1")
                                         .arg(sqlQuoted(logs.text(u"Log_name", former)))
                                         .arg(logs.number(u"File_size", former) - bytes));
        return !last.error && !last.sets.last().isEmpty() && last.sets.last().text(u"Event_type") == u"Stop";
    };
    return former >= 0 && (endsWithStop(23) || endsWithStop(19));
}

Result<bool> hasDamagedRelayLog(ServerJob &job)
{
    constexpr int kFirstEvent = 4;
    BATON_CHECK(job.look());
    const Replication &link = job.instance.replication;
    if (!mayHaveDamagedRelayLog(job.instance) || link.lastSqlErrno != 0)
        return mayHaveDamagedRelayLog(job.instance);
    // Then no crash has damaged it. Somebody has left it out of a copy, and skip_slave_start cannot be read.
    if (wasShutDownCleanly(job.link))
        return false;
    if (lacksRelayLogPosition(job.instance))
        return true;
    // Every relay log begins with a format description. A server that could not open its relay log shows no event.
    const Answer events = job.link.ask(wordsFor(job.instance).relayLogEvents({link.relayLog.file, kFirstEvent}, 1));
    return !events.error && !link.relayLog.file.isEmpty() && events.sets.last().isEmpty();
}

StepOutcome startAfterSkip(ServerJob &job, const QJsonObject &prior)
{
    if (!job.instance.threadsExist() || runningThreads(job.instance.replication) != Threads::None)
        return {Done{}, QStringLiteral("its threads are as they were")};
    const Threads threads = prior.value(u"receiver").toBool() ? Threads::Both : Threads::Applier;
    return ended(runAll(job, {wordsFor(job.instance).start(threads)}), QStringLiteral("its replication was started"));
}

} // namespace baton
