// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/writes/handover.h"

#include "model/gtid/divergence.h"
#include "model/planning/plan/plan.h"
#include "server/mysql/servererror.h"
#include "server/steps/replication/waitingsteps.h"
#include "server/steps/sessions/clientsessions.h"
#include "server/steps/writes/disabledevents.h"
#include "server/steps/writes/endwriting.h"

#include <thread>
#include <utility>

namespace baton {

static constexpr QStringView kHoldName = u"'baton: holds writers'";
static constexpr int kLockWaitTimeout = 1205;

bool isReadOnly(const Instance &instance, const Policy &policy)
{
    return instance.readOnly && (instance.superReadOnly || !policy.useSuperReadOnly);
}

/// Writes MariaDB's own tables to disk while clients still write. Locking all tables, as holdWriters() does, would do that
/// first: done beforehand, the lock takes a fraction of a millisecond instead of 20 ms and more. (Measured on 10.11.)
/// Returns whether that has waited in vain, as it does for LOCK TABLES and for a running backup.
static bool writeTablesOut(ServerJob &job)
{
    if (!job.instance.version.isMariaDb())
        return false;
    const QString patience = QStringLiteral("SET SESSION lock_wait_timeout = ");
    // 10.11 waits for LOCK TABLES in the first stage, and 10.5 only in BLOCK_DDL.
    const QString last = job.instance.version.isAtLeast(10, 11) ? QStringLiteral("FLUSH") : QStringLiteral("BLOCK_DDL");
    const Status written =
        job.link.execute(patience + QStringLiteral("1; BACKUP STAGE START; BACKUP STAGE %1").arg(last));
    (void)job.link.execute(QStringLiteral("BACKUP STAGE END"));
    (void)job.link.execute(patience + QStringLiteral("DEFAULT"));
    return !written.ok() && written.error().native == kLockWaitTimeout;
}

/// `pattern` has %1 for the server, and %2 for the sessions. The reason's third argument is a session that an operator may kill.
static Error blockedBySessions(const QString &pattern, const InstanceKey &server, const BlockingSessions &sessions)
{
    const QString id = sessions.killable.isEmpty() ? QString() : QString::number(sessions.killable.first());
    return cannotPlan(u"blocked-by-session", pattern, {server.toString(), nameSessions(sessions.texts), id});
}

/// The statements give up after a second, the shortest time that servers allow, because no client can write while they wait for a lock.
static Status executeImpatiently(ServerJob &job, const QString &statements)
{
    const QString patience = QStringLiteral("SET SESSION lock_wait_timeout = ");
    const Status done = job.link.execute(patience + QStringLiteral("1; ") + statements + QStringLiteral("; ") + patience
                                         + QStringLiteral("DEFAULT"));
    if (!done.ok() && done.error().code == ErrorCode::Refused)
        (void)job.link.execute(patience + QStringLiteral("DEFAULT"));
    return done;
}

/// MariaDB does not show LOCK TABLES, so this tries the lock that read_only needs. A backup does not block that one.
static bool hasLockedTables(ServerJob &job)
{
    if (!writeTablesOut(job))
        return false;
    const Status locked = executeImpatiently(job, QStringLiteral("FLUSH TABLES WITH READ LOCK; UNLOCK TABLES"));
    return !locked.ok() && locked.error().native == kLockWaitTimeout;
}

StepOutcome awaitWriters(ServerJob &job, const Clock &clock, Deadline deadline)
{
    const auto inUse = [&job](const BlockingSessions &sessions) {
        return failed(blockedBySessions(
            QStringLiteral("%1 is in use: %2. Wait, or run the statement in parentheses, and try again"),
            job.instance.key, sessions));
    };
    while (true) {
        const Result<BlockingSessions> writers = writersInTheWay(job.link, job.instance.version);
        if (!writers.ok())
            return failed(writers.error());
        if (writers->texts.isEmpty()) {
            constexpr Duration kLongest = 3s;
            if (!deadline.passed(clock.now() + kLongest) && hasLockedTables(job))
                return inUse(whoHoldsLocks(job.link, job.instance.version));
            return {Done{}, QStringLiteral("no session's work would be interrupted")};
        }
        constexpr Duration kLook = 500ms; // what another look may take
        if (deadline.passed(clock.now() + kLook))
            return inUse(*writers);
        std::this_thread::sleep_for(100ms);
    }
}

static StepOutcome outcomeOfReadOnly(ServerJob &job, const Status &done)
{
    if (done.ok() || done.error().native != kLockWaitTimeout)
        return ended(done, QStringLiteral("made read-only"));
    return failed(blockedBySessions(QStringLiteral("%1 accepts writes as before, because a session holds a lock: %2"),
                                    job.instance.key, whoHoldsLocks(job.link, job.instance.version)));
}

StepOutcome setReadOnly(ServerJob &job, const Policy &policy)
{
    if (isReadOnly(job.instance, policy))
        return {Done{}, QStringLiteral("it was read-only already")};
    const QString statement = ReplicationWords(job.instance.version).setReadOnly(policy.useSuperReadOnly);
    return outcomeOfReadOnly(job, executeImpatiently(job, statement));
}

/// Locks all tables, in one request with `before`. If Baton's machine is lost, wait_timeout ends this session, and the lock with it.
static Status lockAllTables(ServerJob &job, QStringList before = {})
{
    // Tells endForeignHold() which session this is. Some versions of Galera refuse it.
    const Status named = job.link.execute(QStringLiteral("DO GET_LOCK(%1, 0)").arg(kHoldName));
    if (!named.ok() && named.error().code != ErrorCode::Refused)
        return named;
    before << QStringLiteral("SET SESSION wait_timeout = 30") << QStringLiteral("FLUSH TABLES WITH READ LOCK");
    const Status locked = executeImpatiently(job, before.join(u"; "));
    job.holdsWriters = locked.ok();
    return locked;
}

static Error blockedByWriter(ServerJob &job, const Error &error)
{
    const Error blocked = blockedBySessions(QStringLiteral("a session that ignores read_only writes on %1 (%2)"),
                                            job.instance.key, whoHoldsLocks(job.link, job.instance.version));
    return error.within(blocked.message).because(blocked.reason.code(), blocked.reason.args());
}

/// For a writable MariaDB.
static StepOutcome setReadOnlyAndHoldWriters(ServerJob &job, const Policy &policy)
{
    const Status done =
        lockAllTables(job, {ReplicationWords(job.instance.version).setReadOnly(policy.useSuperReadOnly)});
    if (!done.ok() && done.error().code == ErrorCode::Refused && job.look().ok() && job.instance.readOnly)
        return failed(blockedByWriter(job, done.error()));
    return outcomeOfReadOnly(job, done);
}

StepOutcome closeForHandover(ServerJob &job, const Policy &policy)
{
    const Status events = endEvents(job);
    // After a lost connection the step may have been given up and undone meanwhile.
    if (!events.ok() && isConnectionError(events.error().native))
        return failed(events.error());
    Policy strict = policy;
    strict.useSuperReadOnly = policy.useSuperReadOnly || closesToAll(job.instance.version);
    const bool doesBoth = job.instance.version.isMariaDb() && !job.instance.readOnly;
    StepOutcome closed = doesBoth ? setReadOnlyAndHoldWriters(job, strict) : setReadOnly(job, strict);
    if (!closed.status.ok())
        return closed;
    if (const Status held = doesBoth ? Status(Done{}) : holdWriters(job); !held.ok())
        return failed(held.error());
    if (!events.ok())
        closed.text += QStringLiteral("; a scheduled event is still on: %1").arg(events.error().message);
    return closed;
}

/// On MySQL nothing is locked: super_read_only stops all accounts from 5.7 on, and in 5.6 the
/// lock would wait for every session that reads.
Status holdWriters(ServerJob &job)
{
    if (!job.instance.version.isMariaDb())
        return Done{};
    const Status locked = lockAllTables(job);
    return locked.ok() ? locked : blockedByWriter(job, locked.error());
}

Status freeWriters(ServerJob &job)
{
    return std::exchange(job.holdsWriters, false)
        ? job.link.execute(QStringLiteral("UNLOCK TABLES; SET SESSION wait_timeout = DEFAULT"))
        : Status(Done{});
}

StepOutcome withoutHold(ServerJob &job, const std::function<StepOutcome()> &work)
{
    if (!job.holdsWriters)
        return work();
    const QString before = job.instance.gtidExecuted;
    if (const Status freed = freeWriters(job); !freed.ok())
        return failed(freed.error());
    StepOutcome outcome = work();
    if (!outcome.status.ok())
        return outcome;
    Status held = holdWriters(job);
    if (held.ok())
        held = job.look();
    if (held.ok() && hasCommittedSince(job.instance, before))
        held = Error{
            ErrorCode::Conflict,
            QStringLiteral("an account that ignores read_only has written on %1").arg(job.instance.key.toString())};
    return held.ok() ? outcome : failed(held.error());
}

Result<bool> endForeignHold(ServerJob &job, bool turnsAway)
{
    BATON_CHECK(job.look());
    if (!job.instance.version.isMariaDb())
        return false;
    const Answer answer = job.link.ask(QStringLiteral("SELECT IS_USED_LOCK(%1) AS holder").arg(kHoldName));
    if (answer.error)
        return *answer.error;
    const qint64 holder = answer.sets.first().number(QStringLiteral("holder"), 0);
    if (holder <= 0)
        return false;
    if (turnsAway) {
        (void)endIdleWriters(job.link, job.instance.version);
        (void)endWaitingWriters(job.link);
    }
    BATON_CHECK(job.link.execute(QStringLiteral("KILL %1").arg(holder)));
    return true;
}

QStringList endHeldWriters(ServerJob &job)
{
    if (!job.holdsWriters)
        return {};
    job.link.prefetch(queriesAboutWriters());
    const QStringList idle = endIdleWriters(job.link, job.instance.version).valueOr({});
    return idle + endWaitingWriters(job.link).valueOr({});
}

Result<QStringList> turnWritersAway(ServerJob &job, const Clock &clock, const QStringList &ended)
{
    constexpr Duration kQuiet = 1200ms; // applications look for their master every second
    constexpr Duration kLongest = 3s;
    // Sessions that are idle now would write here later.
    QStringList all = ended;
    if (job.holdsWriters)
        all << endIdleWriters(job.link, job.instance.version).valueOr({});
    Status looked = Done{};
    const Deadline longest{clock.now() + kLongest};
    for (Mono last = all.isEmpty() ? kNever : clock.now(); job.holdsWriters && !longest.passed(clock.now());) {
        const Result<QStringList> more = endWaitingWriters(job.link);
        if (!more.ok())
            looked = more.error();
        else if (!more->isEmpty())
            last = clock.now();
        all << more.valueOr({});
        if (last == kNever || clock.now() - last > kQuiet)
            break;
        std::this_thread::sleep_for(20ms);
    }
    BATON_CHECK(freeWriters(job));
    BATON_CHECK(looked);
    all.removeDuplicates();
    return all;
}

/// The server gives up before Baton's read timeout: the statement must not succeed after this step was undone.
StepOutcome endWriting(ServerJob &job, const ServerJobs::Line &another, const Policy &policy)
{
    if (isReadOnly(job.instance, policy) && (job.instance.superReadOnly || !closesToAll(job.instance.version)))
        return {Done{}, QStringLiteral("it was read-only already")};
    constexpr int kLongest = 8;
    const int patience = std::clamp(another.options.readTimeoutSeconds - 2, 1, kLongest);
    QString inTheWay;
    const Result<WritingEnded> fenced =
        endWriting(job.link, job.instance, another.connect(), {policy.useSuperReadOnly, patience},
                   [&inTheWay](const QString &sessions) { inTheWay = sessions; });
    (void)job.link.execute(QStringLiteral("SET SESSION lock_wait_timeout = DEFAULT"));
    if (fenced.ok())
        return {Done{}, endOpenTransactions(job.link, IdleReaders::Spared, fenced->text)};
    const QString why = inTheWay.isEmpty() ? QString(fenced.error().message)
                                           : QStringLiteral("these sessions cannot be ended: %1").arg(inTheWay);
    return failed({ErrorCode::Conflict,
                   QStringLiteral("%1 accepts writes as before: %2").arg(job.instance.key.toString(), why), 0});
}

} // namespace baton
