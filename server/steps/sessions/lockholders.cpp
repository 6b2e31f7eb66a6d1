// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/sessions/lockholders.h"

#include "server/mysql/dialect.h"

#include <QRegularExpression>
#include <algorithm>
#include <tuple>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// The locks of ordinary reads and writes conflict only with an exclusive one.
constexpr auto kConflictingLocks =
    "SELECT DISTINCT holder.PROCESSLIST_ID AS id FROM performance_schema.metadata_locks AS wanted"
    " JOIN performance_schema.threads AS waiter ON waiter.THREAD_ID = wanted.OWNER_THREAD_ID"
    " JOIN performance_schema.metadata_locks AS held ON held.OBJECT_TYPE = wanted.OBJECT_TYPE"
    " AND held.OBJECT_SCHEMA <=> wanted.OBJECT_SCHEMA AND held.OBJECT_NAME <=> wanted.OBJECT_NAME"
    " JOIN performance_schema.threads AS holder ON holder.THREAD_ID = held.OWNER_THREAD_ID"
    " WHERE waiter.PROCESSLIST_ID = %1 AND holder.PROCESSLIST_ID <> %1"
    " AND wanted.LOCK_STATUS = 'PENDING' AND held.LOCK_STATUS = 'GRANTED' AND (wanted.LOCK_TYPE = 'EXCLUSIVE'"
    " OR held.LOCK_TYPE NOT IN ('INTENTION_EXCLUSIVE', 'SHARED_HIGH_PRIO', 'SHARED_READ', 'SHARED_WRITE'))";

constexpr auto kAllTransactions =
    "SELECT trx_mysql_thread_id AS id, trx_state = 'LOCK WAIT' AS waits, trx_rows_locked > 0 AS locks_rows,"
    " TIMESTAMPDIFF(SECOND, CONVERT_TZ(trx_started, 'SYSTEM', '+00:00'), UTC_TIMESTAMP()) AS time"
    " FROM information_schema.innodb_trx";

struct OpenTransaction {
    qint64 seconds = 0;
    bool waitsForRow = false;
    bool locksRows = false;
};
using OpenTransactions = QHash<qint64, OpenTransaction>; ///< by session

OpenTransactions transactionsOf(Session &session)
{
    const ResultSet rows = session.ask(QString::fromLatin1(kAllTransactions)).sets.value(0);
    OpenTransactions open;
    for (qsizetype row = 0; row < rows.size(); ++row)
        open.insert(rows.number(u"id", row),
                    {rows.number(u"time", row), rows.flag(u"waits", row), rows.flag(u"locks_rows", row)});
    return open;
}

/// The clients that wait for no lock themselves. Open transactions and long statements come first, then the rest, each the oldest first.
LockHolders suspectsAmong(const ServerSessions &sessions, const OpenTransactions &open)
{
    QList<ServerSession> suspects;
    for (ServerSession one : sessions.list) {
        if (one.isServersOwn() || one.user == sessions.account || one.user == u"unauthenticated user"
            || one.waitsForLock())
            continue;
        one.seconds = std::max(one.seconds, open.value(one.id).seconds);
        suspects << one;
    }
    std::ranges::sort(suspects, {}, [&open](const ServerSession &one) {
        const bool isActive = one.command == u"Sleep" ? open.contains(one.id) : one.seconds >= 1;
        return std::tuple(!isActive, -one.seconds, one.id);
    });
    return {suspects, false};
}

LockHolders holdersOfRowLocks(const ServerSessions &sessions, const OpenTransactions &open)
{
    LockHolders holders = suspectsAmong(sessions, open);
    holders.sessions.removeIf([&open](const ServerSession &one) { return !open.value(one.id).locksRows; });
    return holders;
}

bool waitsForTable(const ServerSession &thread)
{
    return thread.waitsForLock() || thread.state == u"Waiting for table flush";
}

/// Also leaves out the IO thread, whose command does not tell it apart on MySQL.
bool isAtWork(const ServerSession &thread)
{
    static const QRegularExpression kIdle(u"^$|^Waiting |has read all relay log|connecting"_s,
                                          QRegularExpression::CaseInsensitiveOption);
    static const QStringList kOtherCommands{u"Daemon"_s, u"Slave_IO"_s, u"Sleep"_s};
    return !kOtherCommands.contains(thread.command) && !kIdle.match(thread.state).hasMatch();
}

} // namespace

bool executesDdl(const ServerSession &one)
{
    static const QRegularExpression kDdl(u"^(\\s|/[*][^*]*[*]/)*(ALTER|CREATE|DROP|TRUNCATE|RENAME|OPTIMIZE)\\s"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    return kDdl.match(one.statement).hasMatch();
}

LockHolders lockHoldersFor(Session &session, const ServerVersion &version, const ServerSessions &sessions,
                           qint64 waiter)
{
    const ResultSet named = dialectFor(version).rights == RightsFamily::MySql8
        ? session.ask(QString::fromLatin1(kConflictingLocks).arg(waiter)).sets.value(0)
        : ResultSet();
    if (named.isEmpty())
        return suspectsAmong(sessions, transactionsOf(session));
    LockHolders holders{{}, true};
    for (qsizetype row = 0; row < named.size(); ++row) {
        const auto holder = std::ranges::find(sessions.list, named.number(u"id", row), &ServerSession::id);
        if (holder != sessions.list.cend() && !holder->isServersOwn())
            holders.sessions << *holder;
    }
    return holders;
}

QString describeHolders(const LockHolders &blockers)
{
    QStringList texts;
    for (const ServerSession &one : blockers.sessions)
        texts << u"session %1 of %2@%3, for %4 s (KILL %1)"_s.arg(QString::number(one.id), one.user, one.host,
                                                                  QString::number(one.seconds));
    if (texts.isEmpty())
        return u"a session that the server does not name"_s;
    return blockers.isCertain || texts.size() == 1 ? nameSessions(texts)
                                                   : u"one of these: %1"_s.arg(nameSessions(texts));
}

SqlThreadState sqlThreadStateOf(Session &session, const ServerVersion &version)
{
    const ServerSessions sessions = sessionsOf(session).valueOr({});
    QList<ServerSession> threads = sessions.list;
    threads.removeIf([](const ServerSession &one) { return one.user != u"system user"; });
    const OpenTransactions open = std::ranges::any_of(threads, isAtWork) ? transactionsOf(session) : OpenTransactions();
    SqlThreadState state;
    for (const ServerSession &thread : std::as_const(threads)) {
        if (waitsForTable(thread) || open.value(thread.id).waitsForRow) {
            if (state.blockers.sessions.isEmpty())
                state.blockers = waitsForTable(thread) ? lockHoldersFor(session, version, sessions, thread.id)
                                                       : holdersOfRowLocks(sessions, open);
            state.wait = LockWait::Waits;
        } else if (thread.state.startsWith(u"Opening table", Qt::CaseInsensitive)) {
            state.wait = std::max(state.wait, LockWait::Unclear);
        } else if (isAtWork(thread)) {
            state.isWorking = true;
            state.isInDdl = state.isInDdl || executesDdl(thread);
        }
    }
    return state;
}

SqlThreadState settledSqlThreadStateOf(Session &session, const ServerVersion &version)
{
    const SqlThreadState state = sqlThreadStateOf(session, version);
    return state.wait == LockWait::Unclear ? sqlThreadStateOf(session, version) : state;
}

QString describeObstacle(const SqlThreadState &state)
{
    if (state.wait == LockWait::Waits)
        return u"waits for a lock: it is held by %1"_s.arg(describeHolders(state.blockers));
    return state.isInDdl ? u"executes a DDL statement"_s : QString();
}

} // namespace baton
