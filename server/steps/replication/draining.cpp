// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/draining.h"

#include "model/durability/serverrecord.h"
#include "model/gtid/transactions.h"
#include "server/mysql/dialect.h"
#include "server/steps/replication/unfinishedtransaction.h"
#include "server/steps/replication/waitingsteps.h"

#include <algorithm>
#include <thread>

namespace baton {

namespace {

bool isStopped(ThreadState thread)
{
    return thread == ThreadState::Stopped;
}

/// Whether the next start of a thread would discard received transactions: MariaDB would
/// begin anew at gtid_slave_pos, and delete the relay log.
bool discardsOnStart(const Instance &instance)
{
    const Replication &link = instance.replication;
    return link.gtidUse == GtidUse::MariaDb && isStopped(link.ioThread) && isStopped(link.sqlThread)
        && !hasAppliedAll(instance);
}

/// The link can go on by its place in the relay log only if one GTID domain is left to apply:
/// several may be applied out of order, and one place does not tell how far each has come.
Status checkOneDomain(const Instance &instance)
{
    const auto received = MariaDbGtidPosition::parse(instance.replication.retrievedGtid).valueOr({});
    const MariaDbGtidPosition applied = appliedTowards(instance, received);
    int behind = 0;
    for (auto it = received.domains().cbegin(); it != received.domains().cend(); ++it)
        behind += applied.domains().value(it.key()).sequence < it->sequence;
    if (behind <= 1 || instance.replication.gtidUse != GtidUse::MariaDb)
        return Done{};
    return Error{ErrorCode::Conflict,
                 QStringLiteral("%1 has transactions of %2 domains to apply, and its SQL thread is stopped")
                     .arg(instance.key.toString())
                     .arg(behind),
                 0};
}

/// Stops both threads and keeps the relay log: whenever the applier is started, it goes on from its place there.
Status keepRelayLog(ServerJob &job, qint64 delay)
{
    const ReplicationWords words = changeWordsFor(job);
    BATON_CHECK(stopThreads(job));
    BATON_CHECK(job.look());
    BATON_CHECK(checkOneDomain(job.instance));
    return job.link.execute(words.keepRelayLog(job.instance.replication.relayLog, delay, keepsGtidOnly(job)));
}

/// What is to be applied, and how far that has come.
class Backlog
{
public:
    Backlog(const Instance &instance, const QString &received, Mono now) : m_moved(now)
    {
        Instance seen = instance;
        seen.replication.retrievedGtid = received;
        m_goal = remembering(instance, seen).replication.retrievedGtid;
        m_counted = countingOf(instance) != GtidUse::None;
        m_trusted =
            !instance.version.isMariaDb() || hasApplied(instance, received); // keepRelayLog() may have run earlier
    }
    const QString &goal() const { return m_goal; }
    /// From now on coordinates prove nothing: servers report them wrongly for a moment after keepRelayLog().
    void distrustCoordinates() { m_trusted = false; }
    bool isApplied(const Instance &instance) const
    {
        return m_counted ? hasApplied(instance, m_goal) : m_trusted && hasAppliedAll(instance);
    }
    /// How long nothing has been applied.
    Duration stillFor(const Instance &instance, Mono now)
    {
        if (instance.gtidExecuted != m_executed || instance.replication.executed != m_coordinates) {
            m_executed = instance.gtidExecuted;
            m_coordinates = instance.replication.executed;
            m_moved = now;
        }
        return now - m_moved;
    }
    /// The outcome once nothing moves any more. One transaction that was received only in part may
    /// be left; if more is missing, the server has lost it from its relay log, which is an error.
    StepOutcome judgeRest(const Instance &instance) const
    {
        // MariaDB lists a transaction as received once it is complete; MySQL may also list the one that was on its way.
        const qint64 left =
            GtidSet::parse(m_goal).valueOr({}).subtracted(GtidSet::parse(instance.gtidExecuted).valueOr({})).count();
        if (!m_counted || (!instance.version.isMariaDb() && left <= 1))
            return {Done{}, QStringLiteral("everything received whole is applied")};
        return failed({ErrorCode::Conflict,
                       QStringLiteral("%1 had received %2, and its relay log ends after %3")
                           .arg(instance.key.toString(), m_goal, instance.gtidExecuted),
                       0});
    }

private:
    QString m_goal;
    bool m_counted = false;
    bool m_trusted = true;
    QString m_executed;
    Coordinates m_coordinates;
    Mono m_moved;
};

Status applierError(const Instance &instance)
{
    const Replication &link = instance.replication;
    if (!isStopped(link.sqlThread) || link.lastSqlErrno == 0)
        return Done{};
    return Error{ErrorCode::Conflict,
                 QStringLiteral("the SQL thread of %1 has stopped: %2").arg(instance.key.toString(), link.lastSqlError),
                 0};
}

/// After keepRelayLog(), MariaDB's coordinates say that everything is applied until the first transaction is.
bool isApplyingByCoordinates(ServerJob &job)
{
    const Instance &instance = job.instance;
    return instance.version.isMariaDb() && !instance.usesGtid() && !instance.isBinlogServer()
        && instance.replication.sqlThread == ThreadState::Running && !areAppliersIdle(job).valueOr(false);
}

StepOutcome awaitApplied(ServerJob &job, Backlog &backlog, SqlThreadWatch &watch)
{
    const Clock &clock = watch.clock();
    constexpr Duration kStill = 300ms;
    const Mono began = clock.now();
    while (!backlog.isApplied(job.instance)) {
        const Mono now = clock.now();
        if (const Status error = applierError(job.instance); !error.ok())
            return failed(error.error());
        watch.observe(job);
        if (backlog.stillFor(job.instance, now) > kStill) {
            const Result<bool> idle = areAppliersIdle(job);
            if (!idle.ok())
                return failed(idle.error());
            if (*idle) { // look again: the state read before may be older than the last transactions
                if (const Status looked = job.look(); !looked.ok())
                    return failed(looked.error());
                if (backlog.isApplied(job.instance))
                    break;
                return backlog.judgeRest(job.instance);
            }
        }
        if (watch.deadline().passed(now))
            return failed({ErrorCode::Timeout,
                           QStringLiteral("%1 has received more than it could apply in %2: applied %3, received %4")
                               .arg(job.instance.key.toString(), toHumanText(now - began), job.instance.gtidExecuted,
                                    backlog.goal()),
                           0});
        std::this_thread::sleep_for(pauseAfter(now - began));
        if (const Status looked = job.look(); !looked.ok())
            return failed(looked.error());
    }
    return {Done{}, QStringLiteral("everything received is applied")};
}

} // namespace

QJsonObject linkState(const Instance &instance)
{
    const Replication &link = instance.replication;
    return {{QStringLiteral("delay"), link.sqlDelay},
            {QStringLiteral("gtidUse"), int(link.gtidUse)},
            {QStringLiteral("usingGtid"), link.usingGtid},
            {QStringLiteral("receiver"), link.ioThread != ThreadState::Stopped && instance.threadsExist()},
            {QStringLiteral("applier"), link.sqlThread != ThreadState::Stopped && instance.threadsExist()},
            {QStringLiteral("stopsAtPlace"), link.stopsAtPlace}};
}

bool keepsGtidOnly(ServerJob &job)
{
    const Instance &instance = job.instance;
    if (!instance.version.isMySqlFamily() || !instance.version.isAtLeast(8, 0, 27)
        || instance.replication.sqlDelay == 0)
        return false;
    const Answer answer = job.link.ask(
        QStringLiteral("SELECT GTID_ONLY AS gtid_only FROM performance_schema.replication_connection_configuration "
                       "WHERE CHANNEL_NAME = %1")
            .arg(sqlQuoted(instance.replication.channel)));
    return !answer.error && !answer.sets.isEmpty() && answer.sets.first().flag(u"gtid_only");
}

Status restoreLink(ServerJob &job, const QJsonObject &prior)
{
    Replication link = job.instance.replication;
    const qint64 delay = prior.value(u"delay").toInteger(link.sqlDelay);
    const auto gtidUse = GtidUse(prior.value(u"gtidUse").toInt(int(link.gtidUse)));
    if (!job.instance.threadsExist() || (delay == link.sqlDelay && gtidUse == link.gtidUse))
        return Done{};
    link.sqlDelay = delay;
    link.gtidUse = gtidUse;
    link.usingGtid = prior.value(u"usingGtid").toString();
    const ReplicationWords words = changeWordsFor(job);
    const bool gtidOnly = prior.value(u"gtidOnly").toBool();
    BATON_CHECK(stopThreads(job));
    BATON_CHECK(job.link.execute(words.restoreLink(link, gtidOnly)));
    if (prior.value(u"applier").toBool())
        BATON_CHECK(job.link.execute(words.startApplier()));
    return job.look();
}

/// Whether the threads can be started as before only by coordinates, because a start with GTID would discard the relay log.
static bool startsByCoordinates(const Instance &replica, const QJsonObject &prior)
{
    const bool anyRan = prior.value(u"applier").toBool() || prior.value(u"receiver").toBool();
    return anyRan && replica.threadsExist() && discardsOnStart(replica);
}

static StepOutcome startThreadsOf(ServerJob &job, const QJsonObject &prior)
{
    if (!job.instance.threadsExist())
        return {Done{}, QStringLiteral("it does not replicate any more")};
    const ReplicationWords words = wordsFor(job.instance);
    const Replication &link = job.instance.replication;
    // An interrupted Align has started the applier with UNTIL, which a START changes only while the applier stands.
    if (link.stopsAtPlace && link.sqlThread != ThreadState::Stopped && !prior.value(u"stopsAtPlace").toBool()) {
        if (const Status stopped = job.link.execute(words.stopApplier()); !stopped.ok())
            return failed(stopped.error());
        if (const Status looked = job.look(); !looked.ok())
            return failed(looked.error());
    }
    const bool byCoordinates = startsByCoordinates(job.instance, prior);
    if (byCoordinates) {
        if (const Status kept = keepRelayLog(job, job.instance.replication.sqlDelay); !kept.ok())
            return failed(kept.error());
    }
    const bool bothRan = prior.value(u"applier").toBool() && prior.value(u"receiver").toBool();
    // One statement for both threads, where START does not give up by itself: the server carries
    // it out even if a lock delays it for longer than Baton waits.
    if (bothRan && words.startReceiverBriefly() == words.startReceiver() && !byCoordinates)
        return ended(job.link.execute(words.startReplication()), QStringLiteral("its threads run as before"));
    if (prior.value(u"applier").toBool()) {
        if (const Status started = job.link.execute(words.startApplier()); !started.ok())
            return failed(started.error());
    }
    if (!prior.value(u"receiver").toBool())
        return {Done{}, QStringLiteral("its IO thread was stopped before")};
    return ended(executeEither(job, words.startReceiverBriefly(), words.startReceiver()),
                 QStringLiteral("its threads run as before"));
}

StepOutcome restartThreads(ServerJob &job, const QJsonObject &prior)
{
    const bool losesGtid = startsByCoordinates(job.instance, prior);
    // A process that ended during this rollback may have switched it off, and not stored the repair.
    const bool hasLostGtid = GtidUse(prior.value(u"gtidUse").toInt()) != GtidUse::None && !job.instance.usesGtid();
    StepOutcome outcome = startThreadsOf(job, prior);
    outcome.isIncomplete = losesGtid || hasLostGtid;
    if (losesGtid && outcome.status.ok())
        outcome.text += QStringLiteral(
            "; by coordinates until it has applied its relay log, which a start with GTID would discard");
    return outcome;
}

StepOutcome resumeThreads(ServerJob &job, const QJsonObject &prior)
{
    const QJsonObject is = linkState(job.instance);
    const auto stands = [&](QStringView thread) { return prior.value(thread).toBool() && !is.value(thread).toBool(); };
    if (stands(u"receiver") || stands(u"applier"))
        return restartThreads(job, prior);
    return {Done{}, QStringLiteral("it replicates from %1 as before").arg(job.instance.replication.master.toString())};
}

StepOutcome whileApplied(ServerJob &job, SqlThreadWatch &watch, const std::function<StepOutcome()> &change)
{
    if (runningThreads(job.instance.replication) == Threads::None)
        return change();
    const QJsonObject before = linkState(job.instance);
    const auto stopAndChange = [&]() -> StepOutcome {
        Status ready = job.link.execute(wordsFor(job.instance).stopReceiver());
        ready = ready.ok() ? job.look() : ready;
        ready = ready.ok() ? drain(job, job.instance.replication.retrievedGtid, watch).status : ready;
        ready = ready.ok() ? stopThreads(job) : ready;
        ready = ready.ok() ? job.look() : ready;
        return ready.ok() ? change() : failed(ready.error());
    };
    const StepOutcome changed = stopAndChange();
    const Status looked = job.look();
    const StepOutcome started = looked.ok() ? restartThreads(job, before) : failed(looked.error());
    return changed.status.ok() && !started.status.ok() ? started : changed;
}

StepOutcome withoutAcknowledgements(ServerJob &job, const std::function<StepOutcome()> &work)
{
    const SemiSync before = job.instance.semiSync;
    const auto set = [&](bool on) {
        return job.link.execute(ReplicationWords::setSemiSyncMaster(before.sourceWords, on));
    };
    // Under a policy, clients of a writable server would be told of commits that no replica has.
    const bool protectsClients = !job.instance.readOnly && hasPolicySettings(before);
    // If the statement is refused, commits wait no longer than the server's timeout.
    if (!before.masterEnabled || protectsClients || !set(false).ok())
        return work();
    const StepOutcome outcome = work();
    const Status on = set(true);
    return outcome.status.ok() && !on.ok() ? failed(on.error()) : outcome;
}

StepOutcome drain(ServerJob &job, const QString &received, SqlThreadWatch &watch)
{
    Backlog backlog(job.instance, received, watch.clock().now());
    if (backlog.isApplied(job.instance) && isApplyingByCoordinates(job))
        backlog.distrustCoordinates();
    if (backlog.isApplied(job.instance))
        return {Done{}, QStringLiteral("everything received is applied")};
    if (const Status error = applierError(job.instance); !error.ok())
        return failed(error.error());
    QJsonObject prior = linkState(job.instance);
    prior.insert(QStringLiteral("gtidOnly"), keepsGtidOnly(job));
    return withoutAcknowledgements(job, [&]() -> StepOutcome {
        if (job.instance.replication.sqlDelay > 0 || discardsOnStart(job.instance)) {
            if (const Status kept = keepRelayLog(job, 0); !kept.ok())
                return failed(kept.error());
            backlog.distrustCoordinates();
        }
        if (isStopped(job.instance.replication.sqlThread)) {
            if (const Status started = job.link.execute(wordsFor(job.instance).startApplier()); !started.ok())
                return failed(started.error());
        }
        if (const Status looked = job.look(); !looked.ok())
            return failed(looked.error());
        const StepOutcome applied = awaitApplied(job, backlog, watch);
        const Status restored = applied.status.ok() ? restoreLink(job, prior) : Status(Done{});
        return restored.ok() ? applied : failed(restored.error());
    });
}

StepOutcome takeBackDrain(ServerJob &job, const QJsonObject &prior)
{
    if (prior.value(u"semiSyncMaster").toBool() && !job.instance.semiSync.masterEnabled) {
        const QString on = ReplicationWords::setSemiSyncMaster(job.instance.semiSync.sourceWords, true);
        if (const Status set = job.link.execute(on); !set.ok())
            return failed(set.error());
    }
    const bool changed = linkState(job.instance).value(u"gtidUse") != prior.value(u"gtidUse")
        || job.instance.replication.sqlDelay != prior.value(u"delay").toInteger(job.instance.replication.sqlDelay);
    // See isApplyingByCoordinates().
    const bool isApplied = hasAppliedAll(job.instance)
        && (job.instance.usesGtid() || hasApplied(job.instance, prior.value(u"received").toString()));
    if (changed && !isApplied)
        return {Done{},
                QStringLiteral("it goes on applying what it has received, by coordinates and without its delay of %1 s")
                    .arg(prior.value(u"delay").toInteger()),
                {},
                true};
    return ended(restoreLink(job, prior), QStringLiteral("its replication settings are restored"));
}

std::shared_ptr<SqlThreadWatch> watchFor(ServerJobs &jobs, const Step &step, const Policy &policy, StepUrgency urgency)
{
    const bool catchesUp = step.kind == StepKind::Drain || step.kind == StepKind::Fetch;
    Duration stall = step.budget;
    if (policy.delayPromotion && catchesUp && step.onFailure == OnFailure::ChooseAnother) {
        stall = std::max<Duration>(stall, std::chrono::seconds(policy.reasonableLagSeconds));
        urgency.outlastsBudget = StepUrgency::When::Always;
    }
    return std::make_shared<SqlThreadWatch>(jobs.clock(), ProgressDeadline({jobs.clock().now() + stall}, stall),
                                            powersOf(urgency, jobs.lineTo(step.other)));
}

} // namespace baton
