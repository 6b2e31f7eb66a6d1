// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// How a request travels to a server of a MemoryFleet, runs there, and waits.
#include "server/core/log.h"
#include "tests/support/memoryfleet.h"

#include <QRegularExpression>

namespace baton::test {

using namespace Qt::StringLiterals;
using Stage = MemoryConnection::Stage;

namespace {

constexpr int kNoSuchSession = 1094;
constexpr int kLockTimeout = 1205;
constexpr int kNoPrivilege = 1227;

bool isWaiting(const Answer &answer)
{
    return answer.error && answer.error->native == kWaits;
}

void hangUp(MemoryConnection &connection)
{
    connection.isEnded = true;
    if (!connection.runs() || !connection.hasEffect)
        connection.stage = Stage::None;
    if (const auto lost = std::exchange(connection.lost, {}))
        lost();
}

bool hasWaitingCommit(const MemoryServer &server, qint64 session)
{
    return std::ranges::contains(server.waiting, session, &MemoryServer::Commit::session);
}

} // namespace

MemoryStatement::MemoryStatement(QString sql) : text(std::move(sql))
{
    static const QRegularExpression kOfSession(uR"(^(SET (SESSION |NAMES |@\w|GLOBAL \w+ = @\w)|DO ))"_s);
    static const QRegularExpression kReadsSession(uR"(_LOCK\(|CONNECTION_ID\(|[^@']@\w)"_s);
    static const QRegularExpression kChangesByItself(u"^SHOW GLOBAL STATUS|unix_now|PROCESSLIST"_s,
                                                     QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression kOfReplication(uR"(\b((START|STOP|RESET) (SLAVE|REPLICA)|CHANGE (MASTER|REPL)))"_s);
    static const QRegularExpression kStopsApplier(uR"(\bSTOP (SLAVE|REPLICA)\b(?! IO_THREAD))"_s);
    isQuery = text.startsWith(u"SELECT ") || text.startsWith(u"SHOW ");
    isOfSession = kOfSession.match(text).hasMatch()
        || (text.startsWith(u"SELECT ") && !text.contains(u" FROM ") && kReadsSession.match(text).hasMatch());
    isRepeatable = isQuery && !isOfSession && !kChangesByItself.match(text).hasMatch();
    isOfReplication = !isQuery && kOfReplication.match(text).hasMatch();
    stopsApplier = !isQuery && kStopsApplier.match(text).hasMatch();
}

/// Baton sends the same texts again and again.
const QList<MemoryStatement> &MemoryFleet::parsed(const QString &request, bool keepsChannel)
{
    QList<MemoryStatement> &statements = m_parsed.at(size_t(keepsChannel))[request];
    if (statements.isEmpty()) {
        for (QString &one : statementsIn(keepsChannel ? request : QString(request).remove(u" FOR CHANNEL ''"_s)))
            statements.emplace_back(std::move(one));
    }
    return statements;
}

bool MemoryFleet::changesServer(const QString &request)
{
    const std::lock_guard lock(m_mutex);
    return std::ranges::any_of(parsed(request, false), &MemoryStatement::changesServer);
}

bool MemoryFleet::reaches(const MemoryServer &server, const MemoryConnection &connection) const
{
    const bool isCut =
        connection.origin.isBaton() && (server.isCutFromBaton || (m_cutOffUntil != kNever && now() < m_cutOffUntil));
    return !server.hangs && server.isFar == connection.origin.isFar && !isCut;
}

qsizetype MemoryFleet::sessionsOn(const MemoryServer &server)
{
    return sessionCountOf(server, neighboursOf(server));
}

bool MemoryFleet::await(std::unique_lock<std::mutex> &lock, SteadyTime until, const std::function<bool()> &holds)
{
    while (!holds()) {
        const SteadyTime present = steadyNow();
        if (present >= until)
            return false;
        SteadyTime next = std::min({until, m_sessionsDue, present + 1h});
        if (m_due != Mono::max() && m_clock != nullptr)
            next = std::min<SteadyTime>(next, present + (m_due - now()));
        m_changed.wait_until(lock, next);
        flowWhenDue();
    }
    return true;
}

void MemoryFleet::send(const std::shared_ptr<MemoryConnection> &connection, const QString &request)
{
    flowWhenDue();
    connection->wasEndedBefore = connection->isEnded;
    if (connection->isEnded || connection->isClosed)
        return;
    MemoryServer &server = *find(connection->server);
    connection->request = parsed(request, !server.otherLinks.empty());
    connection->next = 0;
    connection->wasCut = false;
    connection->answer = {};
    // An interruption at the first statement comes before the request has left Baton.
    const bool goesOn = connection->request.isEmpty() || admit(server, *connection);
    connection->stage = !goesOn ? Stage::Done : connection->origin.isKilled() ? Stage::None : Stage::OnItsWay;
    const int changes = m_replications;
    (void)serve(server, connection);
    if (m_replications != changes || std::ranges::any_of(connection->request, &MemoryStatement::isOfSession))
        serveAll();
}

/// Counts the next statement, and lets a test interrupt it. Returns false if that has refused it.
bool MemoryFleet::admit(MemoryServer &server, MemoryConnection &connection)
{
    connection.hasBegun = true;
    connection.hasEffect = false;
    connection.since = steadyNow();
    if (!connection.origin.isBaton() || ++m_statements != m_interruptedAt)
        return true;
    connection.answer.error = m_interruption(server);
    replicate();
    return !connection.answer.error;
}

void MemoryFleet::serveAll()
{
    m_sessionsDue = SteadyTime::max();
    for (bool moved = true; moved;) {
        moved = false;
        for (auto &[key, server] : m_servers) {
            if (const auto timeout = server.commitTimeout())
                m_sessionsDue = std::min(m_sessionsDue, *timeout);
            for (const auto &connection : QList(server.connections))
                moved = serve(server, connection) || moved;
        }
    }
    m_changed.notify_all();
}

/// Takes a connection as far as it can get now. Returns whether that may let another one go on.
bool MemoryFleet::serve(MemoryServer &server, const std::shared_ptr<MemoryConnection> &connection)
{
    MemoryConnection &one = *connection;
    one.isClosed = one.isClosed || one.origin.isKilled();
    const auto isGone = [&] { return !server.runs || one.run != server.restarts || one.ip != server.ip; };
    if (one.stage == Stage::OnItsWay && !isGone() && hasArrived(server, one))
        one.stage = Stage::Running;
    bool moved = false;
    while (one.runs() && !isGone() && !server.hangs && runNext(server, one))
        moved = true;
    const bool isBusy = one.runs() || one.stage == Stage::OnItsWay;
    if (!isGone() && (isBusy || server.hangs))
        return moved;
    const SteadyTime idleUntil = one.waitTimeout ? one.since + *one.waitTimeout : SteadyTime::max();
    const bool hasLeft = one.isClosed && !one.isAbandoned && reaches(server, one);
    if (!isGone() && !one.isEnded && !hasLeft && steadyNow() < idleUntil) {
        m_sessionsDue = std::min(m_sessionsDue, idleUntil);
        return moved;
    }
    one.hasEffect = false;
    hangUp(one);
    one.state.clear();
    server.isLocked = server.isLocked && !one.locksTables;
    return server.connections.removeOne(connection);
}

/// A request whose client has given up is lost, or arrives late; see deliverLate().
bool MemoryFleet::hasArrived(MemoryServer &server, MemoryConnection &connection)
{
    if (connection.isClosed && !m_lateBy) {
        connection.stage = Stage::None;
        return false;
    }
    if (!reaches(server, connection)) {
        connection.wasCut = connection.wasCut || !server.hangs;
        connection.arrivesAt.reset();
        return false;
    }
    if (connection.isClosed && connection.wasCut && !connection.arrivesAt)
        connection.arrivesAt = steadyNow() + *m_lateBy;
    if (connection.arrivesAt && steadyNow() < *connection.arrivesAt) {
        m_sessionsDue = std::min(m_sessionsDue, *connection.arrivesAt);
        return false;
    }
    if (connection.isClosed && (!connection.wasCut || *m_lateBy == Duration::zero()))
        server.ranUnseenAt = now();
    connection.since = steadyNow();
    return true;
}

/// Returns false while the statement waits.
bool MemoryFleet::runNext(MemoryServer &server, MemoryConnection &connection)
{
    if (connection.answer.error || connection.isEnded ? !connection.hasEffect
                                                      : connection.next == connection.request.size()) {
        connection.stage = connection.isEnded ? Stage::None : Stage::Done;
        connection.since = steadyNow();
        return true;
    }
    if (!connection.hasBegun) // the interruption may stop the server
        return (void)admit(server, connection), true;
    const MemoryStatement statement = connection.request.at(connection.next);
    Answer result = connection.hasEffect ? finish(server, connection, statement) : start(server, connection, statement);
    if (isWaiting(result) && result.error->message == kWaitsForCommits && connection.lockWaitTimeout) {
        const SteadyTime end = connection.since + *connection.lockWaitTimeout;
        if (steadyNow() >= end)
            result.error = errorOf(kLockTimeout, u"Lock wait timeout exceeded; try restarting transaction"_s);
        else
            m_sessionsDue = std::min(m_sessionsDue, end);
    }
    // Both notice that the client has gone while they wait for a user lock, MariaDB also with other locks.
    if (isWaiting(result) && connection.isClosed && !connection.isAbandoned && reaches(server, connection)) {
        const bool isUserLock = result.error->message == kWaitsForUserLock;
        if (isUserLock && server.isMariaDb())
            result = {{ResultSet()}, {}};
        else if (isUserLock || (server.isMariaDb() && result.error->message == kWaitsForCommits))
            result.error = errorOf(kLockTimeout, u"the client has gone"_s);
    }
    if (isWaiting(result)) {
        connection.state = result.error->message;
        return false;
    }
    connection.state.clear();
    connection.hasBegun = connection.hasEffect = false;
    connection.answer.sets << result.sets;
    connection.answer.error = result.error;
    ++connection.next;
    if (statement.changesServer())
        letClientsWrite();
    return true;
}

/// The faults that a test has ordered for a statement.
std::optional<Answer> MemoryFleet::orderedFault(MemoryServer &server, MemoryConnection &connection,
                                                const MemoryStatement &statement)
{
    if (!m_unanswered.isEmpty() && statement.text.startsWith(m_unanswered)) {
        m_unanswered.clear();
        if (m_happens)
            (void)execute(server, connection, statement);
        replicate();
        connection.isClosed = true;
        return Answer{{}, errorOf(kNoPrivilege, u"the response is lost"_s)};
    }
    const bool isRefused = m_refusals > 0 && statement.text.startsWith(m_refused);
    const bool isInTurn = !statement.isQuery && ++m_changes == m_refusedChange;
    if (!isRefused && !isInTurn && (statement.isQuery || !server.isForbidden))
        return std::nullopt;
    m_refusals -= int(isRefused);
    return Answer{{}, errorOf(kNoPrivilege, u"Access denied; you need other privileges for this operation"_s)};
}

/// A statement that waits before it has any effect is started again and again.
Answer MemoryFleet::start(MemoryServer &server, MemoryConnection &connection, const MemoryStatement &statement)
{
    if (connection.state.isEmpty() && connection.origin.isBaton()) {
        if (const std::optional<Answer> fault = orderedFault(server, connection, statement))
            return *fault;
    }
    if (statement.isOfReplication && server.link.isStopping())
        return waitsFor(u"starting"_s);
    Answer result = execute(server, connection, statement);
    if (!statement.changesServer() || isWaiting(result))
        return result;
    if (static const bool isTraced = qEnvironmentVariableIsSet("BATON_LIFE"); isTraced)
        logInfo(u"%1 runs for %2: %3"_s.arg(server.key.host, connection.origin.user, statement.text));
    replicate();
    connection.hasEffect = !result.error;
    return result.error ? result : finish(server, connection, statement);
}

Answer MemoryFleet::finish(const MemoryServer &server, const MemoryConnection &connection,
                           const MemoryStatement &statement)
{
    if (statement.stopsApplier && server.link.isStopping())
        return waitsFor(u"Killing slave"_s);
    return hasWaitingCommit(server, connection.id) ? waitsFor(u"query end"_s) : Answer{{ResultSet()}, {}};
}

Answer MemoryFleet::execute(MemoryServer &server, MemoryConnection &connection, const MemoryStatement &statement)
{
    const QString &text = statement.text;
    if (statement.isOfSession && text.contains(u" GLOBAL "))
        m_answers.clear();
    if (statement.isOfSession)
        return answerInSession(server, neighboursOf(server), connection, text, m_sessionsDue);
    if (statement.isRepeatable && !server.waitsForLock()) { // the state of a waiting SQL thread changes by itself
        const auto [found, isNew] = m_answers.try_emplace({&server, text});
        if (isNew)
            found->second = answerOnLink(server, connection, statement);
        return found->second;
    }
    if (text == u"SHOW FULL PROCESSLIST")
        return {{processListOf(server, neighboursOf(server))}, {}};
    if (text.startsWith(u"KILL ") && text.mid(5).toLongLong() >= MemoryServer::kFirstSession)
        return killSession(server, text.mid(5).toLongLong());
    const bool locksTables = text == u"FLUSH TABLES WITH READ LOCK";
    if (locksTables && !server.waiting.isEmpty())
        return waitsFor(kWaitsForCommits.toString());
    Answer result = answerOnLink(server, connection, statement);
    if (locksTables || (text == u"UNLOCK TABLES" && connection.locksTables))
        server.isLocked = connection.locksTables = locksTables;
    if (!result.error && connection.logs && text.startsWith(u"ALTER "))
        server.commit();
    if (!result.error && connection.logs && text == u"FLUSH GENERAL LOGS")
        server.beginCommit(connection.id, connection.id, false);
    return result;
}

Answer MemoryFleet::killSession(MemoryServer &server, qint64 id)
{
    bool exists = hasWaitingCommit(server, id);
    tell(server, server.killCommit(id));
    for (const auto &connection : std::as_const(server.connections)) {
        if (connection->id == id) {
            hangUp(*connection);
            exists = true;
        }
    }
    for (auto &[key, replica] : m_servers) {
        MemoryServer::Link &link = replica.link;
        if (link.source == server.key && link.dumpThread == id && link.receiver == MemoryServer::Thread::Running) {
            link.receiver = MemoryServer::Thread::Connecting;
            exists = true;
        }
    }
    return exists ? Answer{{ResultSet()}, {}} : Answer{{}, errorOf(kNoSuchSession, u"Unknown thread id: %1"_s.arg(id))};
}

/// On a server with several links, a statement is for the one that it names, or on MariaDB for that of its session. Without a name,
/// MySQL's START and STOP are for all.
Answer MemoryFleet::answerOnLink(MemoryServer &server, const MemoryConnection &connection,
                                 const MemoryStatement &statement)
{
    static const QRegularExpression kChannel(u" FOR CHANNEL '(.*)'$"_s);
    const QString &text = statement.text;
    if (server.otherLinks.empty())
        return answerTo(server, neighboursOf(server), text);
    const auto named = kChannel.match(text);
    QStringList channels{named.hasMatch() ? named.captured(1) : connection.link};
    if (!server.isMariaDb() && !named.hasMatch() && (text.startsWith(u"START ") || text.startsWith(u"STOP "))) {
        for (const auto &[channel, link] : server.otherLinks)
            channels << channel;
    }
    Answer last;
    for (const QString &channel : std::as_const(channels)) {
        const auto other = server.otherLinks.find(statement.isQuery ? QString() : channel);
        if (other != server.otherLinks.end())
            std::swap(server.link, other->second);
        last = answerTo(server, neighboursOf(server), QString(text).remove(kChannel));
        if (other == server.otherLinks.end())
            continue;
        std::swap(server.link, other->second);
        if (other->second.receiver == MemoryServer::Thread::Connecting)
            other->second.receiver = MemoryServer::Thread::Running;
    }
    return last;
}

} // namespace baton::test
