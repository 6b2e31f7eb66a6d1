// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/writewatch.h"

#include "model/analysis/receivererror.h"
#include "model/topology/fleetquestions.h"
#include "server/core/log.h"
#include "server/mysql/servererror.h"
#include "server/steps/sessions/clientsessions.h"
#include "server/steps/sessions/lockholders.h"

namespace baton {

namespace {

constexpr Duration kLookEvery = 2s;
constexpr Duration kWriteEvery = 5s;
constexpr Duration kBudget = 2s;
constexpr Duration kWriteAgainAfter = 60s; ///< from a refusal to the next write

constexpr Duration kFilterAgainAfter = 60s;

const QString kCountersQuery =
    QStringLiteral("SHOW GLOBAL STATUS WHERE Variable_name IN ('Binlog_cache_use', 'Binlog_stmt_cache_use')");
/// Lists every session, but needs no temporary table, so it works with a full disk.
const QString kAllSessionsQuery = QStringLiteral("SHOW PROCESSLIST");

QString waitingSessionsQuery()
{
    QStringList states;
    for (const QStringView state : HangingWrites::states())
        states << state.toString();
    return QStringLiteral("SELECT USER AS `User`, COMMAND AS `Command`, STATE AS `State` FROM "
                          "information_schema.PROCESSLIST WHERE LOWER(STATE) IN ('%1')")
        .arg(states.join(u"', '"));
}

/// On a master only clients count: threads of Group Replication, Galera and replication keep their last state while they are idle.
/// On a candidate the SQL thread is the only writer, so nothing else would show that its disk is full.
QStringList waitingIn(const Answer &answer, bool isCandidate)
{
    QStringList states;
    if (answer.error || answer.sets.size() < 2)
        return states;
    const ResultSet &sessions = answer.sets.first();
    for (qsizetype row = 0; row < sessions.size(); ++row) {
        ServerSession session;
        session.user = sessions.text(u"User", row);
        session.command = sessions.text(u"Command", row);
        if (!session.isServersOwn() || (isCandidate && !session.command.startsWith(u"Binlog Dump")))
            states << sessions.text(u"State", row).toLower();
    }
    return states;
}

qint64 endedIn(const Answer &answer)
{
    qint64 ended = 0;
    for (qsizetype row = 0; !answer.error && row < answer.sets.last().size(); ++row)
        ended += answer.sets.last().number(u"Value", row);
    return ended;
}

/// The commit counters as the last result set. Before them the sessions, but only if the counters still stand at `ended`.
Answer askForWrites(Session &link, qint64 ended, const QString &sessionsQuery)
{
    Answer counters = link.ask(kCountersQuery);
    if (counters.error || endedIn(counters) != ended)
        return counters;
    return link.ask(sessionsQuery + QStringLiteral("; ") + kCountersQuery);
}

/// The sessions that may hold the lock for which writes wait. Without their ages, so that the text stays the same.
Result<QString> askForLockHolders(ServerJob &job)
{
    BATON_CHECK(job.look());
    BATON_TRY(sessions, sessionsOf(job.link));
    const auto waiter = std::ranges::find_if(sessions.list, &ServerSession::waitsForLock);
    if (waiter == sessions.list.end())
        return QString();
    const LockHolders holders = lockHoldersFor(job.link, job.instance.version, sessions, waiter->id);
    QStringList names;
    for (const ServerSession &one : holders.sessions)
        names << QStringLiteral("session %1 of %2@%3").arg(QString::number(one.id), one.user, one.host);
    if (names.isEmpty())
        return QString();
    return (holders.isCertain || names.size() == 1 ? QStringLiteral(": ") : QStringLiteral(", one of these: "))
        + nameSessions(names);
}

bool takesClientWrites(const Server &server)
{
    return (!server.instance.isReplica() || server.isCoMaster) && isInOffice(server);
}

/// Masters with replicas, and the replicas of one that cannot write.
QList<ServerPtr> watchedIn(const Cluster &cluster)
{
    QList<ServerPtr> watched;
    for (const ServerPtr &server : cluster.servers) {
        const QList<ServerPtr> replicas =
            takesClientWrites(*server) ? cluster.replicasOf(server->key()) : QList<ServerPtr>{};
        if (replicas.isEmpty())
            continue;
        watched << server;
        for (const ServerPtr &replica : replicas) {
            if (server->observation.writeTrouble && replica->observation.valid() && !watched.contains(replica))
                watched << replica;
        }
    }
    return watched;
}

/// Writes a row, but not to the binary log: a replica that was built without this table would stop at it.
Status write(Session &link)
{
    const QString unlogged = QStringLiteral("SET SESSION sql_log_bin = 0; ");
    const QString row = unlogged + QStringLiteral("REPLACE INTO `_baton_`.`written` VALUES (1, UTC_TIMESTAMP())");
    constexpr int kNoDatabase = 1049;
    constexpr int kNoTable = 1146;
    const Status written = link.execute(row);
    if (written.ok() || (written.error().native != kNoDatabase && written.error().native != kNoTable))
        return written;
    BATON_CHECK(
        link.execute(unlogged
                     + QStringLiteral("CREATE DATABASE IF NOT EXISTS `_baton_`; CREATE TABLE IF NOT EXISTS "
                                      "`_baton_`.`written` (id INT PRIMARY KEY, at DATETIME) ENGINE = InnoDB")));
    return link.execute(row);
}

} // namespace

WriteWatch::WriteWatch(const Clock &clock, WorkerPool &work, std::function<FleetPtr()> fleet, Tell tell,
                       const JobSettings &settings)
    : m_clock(clock)
    , m_work(work)
    , m_fleet(std::move(fleet))
    , m_tell(std::move(tell))
    , m_context(std::make_shared<const JobContext>(clock, work, settings))
    , m_pool(kMostAtOnce, "write-watch")
{
}

void WriteWatch::reconfigure(const JobSettings &settings)
{
    const std::lock_guard lock(m_mutex);
    m_context = std::make_shared<const JobContext>(m_clock, m_work, settings);
    for (Seen &seen : m_seen)
        seen.nextWrite = kNever;
}

void WriteWatch::tick(const Admit &admit)
{
    const Mono now = m_clock.now();
    const std::lock_guard lock(m_mutex);
    if (now < m_next)
        return;
    m_next = now + kLookEvery;
    const FleetPtr fleet = m_fleet();
    QSet<InstanceKey> watched;
    for (const ClusterPtr &cluster : std::as_const(fleet->clusters)) {
        for (const ServerPtr &server : watchedIn(*cluster)) {
            watched.insert(server->key());
            watch(server, isLookDue(*server, fleet->servers.size()),
                  m_context->on && !server->instance.superReadOnly && admit(AutoAction::TestWrite, server->key()));
        }
    }
    forgetOthers(watched);
}

/// In a large fleet, the probes stand in for most checks of a master whose binary log grows. Not for all: the log also grows while new
/// commits wait for a semi-sync acknowledgement. Under m_mutex.
bool WriteWatch::isLookDue(const Server &server, qsizetype fleetSize)
{
    constexpr Duration kWhileLogGrows = 10s;
    Seen &seen = m_seen[server.key()];
    const bool grows = std::exchange(seen.binlog, server.instance.binlog) != server.instance.binlog;
    const bool isWell = takesClientWrites(server) && !seen.told && !seen.refused && !seen.waits.isAnyoneWaiting();
    if (isLargeFleet(fleetSize) && grows && isWell && seen.lastLook > m_clock.now() - kWhileLogGrows)
        return false;
    seen.lastLook = m_clock.now();
    return true;
}

/// Under m_mutex.
void WriteWatch::watch(const ServerPtr &server, bool looks, bool mayWrite)
{
    const InstanceKey key = server->key();
    Seen &seen = m_seen[key];
    seen.isCandidate = !takesClientWrites(*server);
    if (looks && !std::exchange(seen.isLookedAt, true))
        m_pool.post([this, context = m_context, key, ended = seen.waits.ended(),
                     filters = m_clock.now() >= seen.nextFilter] { look(context, key, ended, filters); });
    // If other sessions wait already, a write would find out nothing new, and only wait with them.
    if (!mayWrite || seen.isWrittenTo || m_clock.now() < seen.nextWrite || seen.waits.isAnyoneWaiting())
        return;
    seen.isWrittenTo = true;
    m_pool.post([this, context = m_context, key] { tryWrite(context, key); });
}

/// Under m_mutex.
void WriteWatch::forgetOthers(const QSet<InstanceKey> &watched)
{
    for (auto it = m_seen.begin(); it != m_seen.end();) {
        if (it->isLookedAt || it->isWrittenTo || watched.contains(it.key())) {
            ++it;
            continue;
        }
        if (it->told)
            m_tell(it.key(), {});
        it = m_seen.erase(it);
    }
}

void WriteWatch::look(const std::shared_ptr<const JobContext> &context, const InstanceKey &key, qint64 ended,
                      bool filters)
{
    m_yield();
    const Mono at = m_clock.now();
    // This session may have the server's only reserved connection, which the probe needs more.
    const ServerPtr server = m_fleet()->find(key);
    const bool closes = server && server->observation.errorNumber == kTooManyConnections;
    const Result<Answer> answer =
        context->jobs.with<Answer>(key, kBudget, [ended, filters, closes](ServerJob &job) -> Result<Answer> {
            Answer writes = askForWrites(job.link, ended, filters ? waitingSessionsQuery() : kAllSessionsQuery);
            if (closes)
                job.link.close();
            return writes;
        });
    std::unique_lock lock(m_mutex);
    const bool isLocked = m_seen[key].told.hindrance == WriteHindrance::Lock;
    lock.unlock();
    const QString holders =
        isLocked ? context->jobs.with<QString>(key, kBudget, askForLockHolders).valueOr({}) : QString();
    lock.lock();
    Seen &seen = m_seen[key];
    seen.isLookedAt = false;
    // The filter may have failed for lack of temporary space, which says nothing about commits.
    if (filters && (!answer.ok() || answer->error)) {
        seen.nextFilter = at + kFilterAgainAfter;
        return;
    }
    // The probes report a server that does not answer at all.
    if (!answer.ok() || (answer->error && isConnectionError(answer->error->native)))
        return;
    WriteTrouble trouble = troubleAfter(key, *answer, at);
    if (trouble.hindrance == WriteHindrance::Lock)
        trouble.text = trouble.text + holders;
    if (trouble == seen.told)
        return;
    seen.told = trouble;
    m_tell(key, trouble);
}

/// Under m_mutex.
WriteTrouble WriteWatch::troubleAfter(const InstanceKey &key, const Answer &answer, Mono at)
{
    Seen &seen = m_seen[key];
    if (const WriteTrouble hanging = seen.waits.look(waitingIn(answer, seen.isCandidate), endedIn(answer), at))
        return hanging;
    if (answer.error && saysDiskFull(answer.error->native, answer.error->message)) {
        const Mono since = seen.refused ? seen.refused.since : at;
        seen.refused = {WriteHindrance::Storage, since, QStringLiteral("its disk is full")};
    } else if (!answer.error && !seen.isWrittenTo && m_clock.now() >= seen.nextWrite) {
        seen.refused = {};
    }
    if (seen.refused && at - seen.refused.since >= HangingWrites::kTold)
        return seen.refused;
    return seen.isOverdue ? seen.told : WriteTrouble{};
}

/// A write that does not end is found among the server's sessions. So it goes on until look() has told of it.
void WriteWatch::tryWrite(const std::shared_ptr<const JobContext> &context, const InstanceKey &key)
{
    constexpr Duration kLongEnough = HangingWrites::kTold + 3 * kLookEvery;
    m_yield();
    const Mono at = m_clock.now();
    const Result<Done> written =
        context->jobs.with<Done>(key, kLongEnough, [](ServerJob &job) { return write(job.link); });
    const std::lock_guard lock(m_mutex);
    Seen &seen = m_seen[key];
    seen.isWrittenTo = false;
    seen.isOverdue = !written.ok() && written.error().code == ErrorCode::Timeout;
    if (seen.isOverdue)
        return;
    if (written.ok()) {
        seen.refused = {};
        seen.nextWrite = at + kWriteEvery;
        return;
    }
    const Error &error = written.error();
    if (saysDiskFull(error.native, error.message)) {
        if (!seen.refused)
            seen.refused = {WriteHindrance::Storage, at, QStringLiteral("its disk is full")};
        seen.nextWrite = at + kWriteEvery;
        return;
    }
    if (isRefusal(error.native) && seen.nextWrite == kNever)
        logWarning(
            QStringLiteral("DetectUnwritableMaster: %1 was not written to: %2").arg(key.toString(), error.message));
    seen.nextWrite = at + kWriteAgainAfter;
}

} // namespace baton
