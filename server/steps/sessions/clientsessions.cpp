// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/sessions/clientsessions.h"

#include "model/topology/readonlyrights.h"
#include "server/mysql/dialect.h"
#include "server/steps/sessions/lockholders.h"
#include "server/steps/writes/endwriting.h"

#include <QRegularExpression>
#include <QSet>
#include <algorithm>
#include <tuple>

namespace baton {

namespace {

/// Sessions that hold a lock for which SET read_only waits: the global one, which every writing session holds, or that of a LOCK TABLES.
constexpr auto kHolders =
    "SELECT DISTINCT t.PROCESSLIST_ID AS id FROM performance_schema.metadata_locks l"
    " JOIN performance_schema.threads t ON t.THREAD_ID = l.OWNER_THREAD_ID WHERE l.LOCK_STATUS = 'GRANTED'"
    " AND t.PROCESSLIST_ID IS NOT NULL AND (l.OBJECT_TYPE = 'GLOBAL'"
    " OR l.OBJECT_TYPE = 'TABLE' AND l.LOCK_TYPE IN ('SHARED_NO_READ_WRITE', 'SHARED_READ_ONLY'))";

/// `id` is 0 for a prepared XA transaction whose session has ended. InnoDB gives the time in
/// the system's time zone, whatever the session's is.
constexpr auto kTransactions =
    "SELECT trx_mysql_thread_id AS id, trx_rows_modified AS changed,"
    " TIMESTAMPDIFF(SECOND, CONVERT_TZ(trx_started, 'SYSTEM', '+00:00'), UTC_TIMESTAMP()) AS time"
    " FROM information_schema.innodb_trx WHERE trx_rows_modified > 0 ORDER BY trx_started";
constexpr auto kTableLocks =
    "SELECT DISTINCT t.PROCESSLIST_ID AS id, t.PROCESSLIST_USER AS user, t.PROCESSLIST_HOST AS host,"
    " t.PROCESSLIST_TIME AS time FROM performance_schema.metadata_locks l JOIN performance_schema.threads t"
    " ON t.THREAD_ID = l.OWNER_THREAD_ID WHERE l.LOCK_STATUS = 'GRANTED' AND l.OBJECT_TYPE = 'TABLE'"
    " AND l.LOCK_TYPE = 'SHARED_NO_READ_WRITE' AND t.PROCESSLIST_ID IS NOT NULL ORDER BY id";

constexpr auto kLockingTransactions = "SELECT trx_mysql_thread_id AS id FROM information_schema.innodb_trx"
                                      " WHERE trx_rows_modified > 0 OR trx_rows_locked > 0";
constexpr auto kReadingTransactions =
    "SELECT trx_mysql_thread_id AS id FROM information_schema.innodb_trx WHERE trx_rows_modified = 0";
const QStringList kSessions{
    QStringLiteral("SELECT CONNECTION_ID() AS id, SUBSTRING_INDEX(CURRENT_USER(), '@', 1) AS user"),
    QStringLiteral("SHOW FULL PROCESSLIST")};

/// Shows the rights of all accounts only to an account that may read the schema mysql; to others only their own.
constexpr auto kPrivileges = "SELECT GRANTEE AS account, MAX(PRIVILEGE_TYPE IN (%1)) AS ignores"
                             " FROM information_schema.USER_PRIVILEGES GROUP BY GRANTEE";
/// Super_priv stands in for READ_ONLY ADMIN, which has no column. From MariaDB 10.11 on an account may have
/// one without the other, so an idle session may be ended needlessly; that costs less than a lost write.
constexpr auto kSupers = "SELECT CONCAT('''', User, '''@''', Host, '''') AS account, Super_priv = 'Y' AS ignores"
                         " FROM mysql.user";

/// `session 12 of app@10.0.0.3:4711`
QString titleOf(const ServerSession &one)
{
    return QStringLiteral("session %1 of %2@%3").arg(one.id).arg(one.user, one.host);
}

/// `a transaction with 3 changed rows, for 40 s`
QString describeWork(const QString &work, qint64 seconds)
{
    return QStringLiteral("%1, for %2 s").arg(work).arg(seconds);
}

/// `session 12 of app@10.0.0.3:4711: a transaction with 3 changed rows, for 40 s (KILL 12)`
QString describeSession(const ServerSession &one, const QString &work, qint64 seconds)
{
    const QString withRemedy = QStringLiteral("%1 (KILL %2)").arg(describeWork(work, seconds), QString::number(one.id));
    return QStringLiteral("session %1 of %2@%3: %4").arg(one.id).arg(one.user, one.host, withRemedy);
}

/// Killing one session of a commit group that waits tells the others that their commits have succeeded.
void addWriter(BlockingSessions &found, const ServerSessions &all, const ServerSession &one, const QString &work,
               qint64 seconds)
{
    if (one.command == u"Sleep" || std::ranges::none_of(all.list, awaitsAcknowledgement)) {
        found.texts << describeSession(one, work, seconds);
        found.killable << one.id;
    } else {
        found.texts << QStringLiteral("%1: %2 (do not kill it while commits wait for semi-sync)")
                           .arg(titleOf(one), describeWork(work, seconds));
    }
}

bool changesTables(const ServerSession &one)
{
    return one.command == u"Query" && one.seconds >= 1 && executesDdl(one);
}

bool isClosing(const ServerSessions &sessions)
{
    return std::ranges::any_of(sessions.list, waitsToSetReadOnly);
}

/// The sessions of clients, without the server's own and those of Baton's account. Sessions that wait for a semi-sync acknowledgement come
/// last, because others may wait behind them. The rest is sorted by time in the present state, longest first: those usually hold the lock.
QList<ServerSession> clientsAmong(const ServerSessions &sessions)
{
    QList<ServerSession> clients = sessions.list;
    clients.removeIf([&](const ServerSession &one) {
        return one.isServersOwn() || one.user == sessions.account || one.user == u"unauthenticated user";
    });
    std::stable_sort(clients.begin(), clients.end(), [](const ServerSession &a, const ServerSession &b) {
        return std::tuple(awaitsAcknowledgement(a), -a.seconds, a.id)
            < std::tuple(awaitsAcknowledgement(b), -b.seconds, b.id);
    });
    return clients;
}

QString nameOf(const AccountRights &account)
{
    return QStringLiteral("'%1'@'%2'").arg(account.user, account.host);
}

QList<AccountRights> rightsIn(const Answer &answer)
{
    QList<AccountRights> accounts;
    for (qsizetype row = 0; !answer.error && row < answer.sets.first().size(); ++row) {
        const QString name = answer.sets.first().text(u"account", row);
        const qsizetype at = name.lastIndexOf(u"'@'");
        accounts << AccountRights{name.mid(1, at - 1), name.mid(at + 3).chopped(1),
                                  answer.sets.first().flag(u"ignores", row)};
    }
    return accounts;
}

/// The accounts, and whether each may ignore read_only. Empty where super_read_only stops them all, or the server does not tell.
QList<AccountRights> accountsOf(Session &session, const ServerVersion &version)
{
    if (closesToAll(version))
        return {};
    if (version.isMariaDb()) {
        const QString rights = version.isAtLeast(10, 11) ? QStringLiteral("'READ_ONLY ADMIN'")
                                                         : QStringLiteral("'READ_ONLY ADMIN', 'SUPER'");
        const QList<AccountRights> told = rightsIn(session.ask(QString::fromLatin1(kPrivileges).arg(rights)));
        if (told.size() > 1)
            return told;
    }
    return rightsIn(session.ask(QString::fromLatin1(kSupers)));
}

/// The account of a session if it may write although the server is read-only, else null.
const AccountRights *ignoringAccount(const ServerSession &one, const QList<AccountRights> &accounts)
{
    const AccountRights *account = accountOf({one.user, one.host}, accounts);
    return account && account->ignoresReadOnly ? account : nullptr;
}

/// Sessions that hold a lock for which read_only waits; empty where the server does not tell.
QSet<qint64> lockHolders(Session &session, const ServerVersion &version)
{
    QSet<qint64> ids;
    if (dialectFor(version).rights != RightsFamily::MySql8)
        return ids;
    const Answer answer = session.ask(QString::fromLatin1(kHolders));
    if (answer.error || answer.sets.isEmpty())
        return ids;
    for (qsizetype row = 0; row < answer.sets.first().size(); ++row)
        ids.insert(answer.sets.first().number(QStringLiteral("id"), row));
    return ids;
}

} // namespace

Status killSession(Session &session, qint64 id)
{
    constexpr int kNoSuchThread = 1094;
    const Status killed = session.execute(QStringLiteral("KILL %1").arg(id));
    return !killed.ok() && killed.error().native == kNoSuchThread ? Status(Done{}) : killed;
}

bool awaitsAcknowledgement(const ServerSession &one)
{
    return one.state.startsWith(u"Waiting for semi-sync", Qt::CaseInsensitive);
}

bool waitsToSetReadOnly(const ServerSession &one)
{
    static const QRegularExpression kSetReadOnly(QStringLiteral("SET GLOBAL.*read_only"),
                                                 QRegularExpression::CaseInsensitiveOption
                                                     | QRegularExpression::DotMatchesEverythingOption);
    return one.waitsForLock() && kSetReadOnly.match(one.statement).hasMatch();
}

bool ServerSession::isServersOwn() const
{
    // A running scheduled event is not among them: it runs as its definer, and writes like a client.
    static const QStringList kCommands{QStringLiteral("Binlog Dump"), QStringLiteral("Binlog Dump GTID"),
                                       QStringLiteral("Daemon"), QStringLiteral("Slave_IO"),
                                       QStringLiteral("Slave_SQL")};
    return user == u"system user" || user == u"event_scheduler" || kCommands.contains(command);
}

bool ServerSession::waitsForLock() const
{
    return state.startsWith(u"Waiting for", Qt::CaseInsensitive) && state.endsWith(u"lock", Qt::CaseInsensitive);
}

Result<ServerSessions> sessionsOf(Session &session)
{
    const Answer answer = session.ask(kSessions.join(u"; "));
    if (answer.error)
        return *answer.error;
    const ResultSet &own = answer.sets.first();
    const ResultSet &rows = answer.sets.last();
    ServerSessions sessions{own.text(u"user"), {}};
    for (qsizetype row = 0; row < rows.size(); ++row) {
        const ServerSession one{rows.number(u"Id", row),    rows.text(u"User", row),  rows.text(u"Host", row),
                                rows.text(u"Command", row), rows.text(u"State", row), rows.text(u"Info", row),
                                rows.number(u"Time", row)};
        if (one.id != own.number(u"id"))
            sessions.list << one;
    }
    return sessions;
}

Status endListedSession(Session &session, const ServerSession &one)
{
    if (one.isServersOwn())
        return Error{ErrorCode::Refused,
                     QStringLiteral("%1 belongs to replication or to the server itself").arg(titleOf(one))};
    if (awaitsAcknowledgement(one))
        return Error{
            ErrorCode::Refused,
            QStringLiteral("%1 waits for a semi-sync acknowledgement: ending it could commit what no replica has")
                .arg(titleOf(one))};
    return killSession(session, one.id);
}

Status endClientSession(Session &session, qint64 id)
{
    BATON_TRY(sessions, sessionsOf(session));
    for (const ServerSession &one : std::as_const(sessions.list)) {
        if (one.id == id)
            return endListedSession(session, one);
    }
    return killSession(session, id);
}

Status checkAwaitsNoAcknowledgement(Session &session, qint64 id)
{
    BATON_TRY(sessions, sessionsOf(session));
    for (const ServerSession &one : std::as_const(sessions.list)) {
        if (one.id == id && awaitsAcknowledgement(one))
            return Error{
                ErrorCode::Refused,
                QStringLiteral("%1 waits for a semi-sync acknowledgement: ending it could commit what no replica has")
                    .arg(titleOf(one))};
    }
    return Done{};
}

Result<bool> isBeingClosed(Session &session)
{
    BATON_TRY(sessions, sessionsOf(session));
    return isClosing(sessions);
}

bool isRequestOfBaton(const ServerSession &one)
{
    return one.statement == u"FLUSH GENERAL LOGS";
}

Result<EndedSessions> endClientSessions(Session &session, const ServerVersion &version, Unacknowledged commits)
{
    BATON_TRY(sessions, sessionsOf(session));
    const bool closes = isClosing(sessions);
    EndedSessions result;
    QMap<qint64, QString> refused;
    QStringList all;
    for (const ServerSession &one : clientsAmong(sessions)) {
        if (commits == Unacknowledged::SparedUntilClosed && awaitsAcknowledgement(one) && !closes) {
            result.complete = false;
            continue;
        }
        if (killSession(session, one.id).ok()) {
            ++result.ended;
            continue;
        }
        refused.insert(one.id, describeWork(titleOf(one), one.seconds));
        all << refused.value(one.id);
    }
    // On MariaDB, commits queue behind Baton's own request for an acknowledgement. They hold up read_only even after a KILL.
    for (const ServerSession &one : std::as_const(sessions.list)) {
        if (version.isMariaDb() && result.complete && refused.isEmpty() && isRequestOfBaton(one))
            (void)killSession(session, one.id);
    }
    if (refused.isEmpty())
        return result;
    for (const qint64 id : lockHolders(session, version)) {
        if (refused.contains(id))
            result.remaining << refused.value(id);
    }
    if (result.remaining.isEmpty())
        result.remaining = all;
    return result;
}

Status checkNoXProtocolClient(Session &session, const ServerVersion &version)
{
    if (version.isMariaDb())
        return Done{};
    // Not by the list of sessions, from which a killed one vanishes.
    const QString counter = QStringLiteral("Mysqlx_worker_threads_active");
    const Answer answer = session.ask(QStringLiteral("SHOW GLOBAL STATUS LIKE '%1'").arg(counter));
    if (answer.error)
        return *answer.error;
    const ResultSet status = answer.sets.value(0);
    if (status.isEmpty() || status.text(u"Variable_name") != counter || status.number(u"Value") == 0)
        return Done{};
    return Error{ErrorCode::Conflict,
                 QStringLiteral("clients of the X Protocol, which KILL does not disconnect. If semi-sync were switched "
                                "off, they would be told that their commits succeeded; end mysqld with kill -9")};
}

static bool hasWaitingSessions(Session &session)
{
    const Answer answer = session.ask(QStringLiteral("SHOW GLOBAL STATUS LIKE 'Rpl_semi_sync_%_wait_sessions'"));
    const ResultSet status = answer.sets.value(0);
    return answer.error || (status.text(u"Variable_name").endsWith(u"_wait_sessions") && status.number(u"Value") > 0);
}

Status endUnacknowledgedCommits(Session &session, const ServerVersion &version)
{
    if (const Status unheard = checkNoXProtocolClient(session, version); !unheard.ok() && hasWaitingSessions(session))
        return unheard.error().within(QStringLiteral("commits wait for semi-sync"));
    BATON_TRY(sessions, sessionsOf(session));
    const auto clients = clientsAmong(sessions);
    if (std::none_of(clients.cbegin(), clients.cend(), awaitsAcknowledgement))
        return Done{};
    BATON_TRY(result, endClientSessions(session, version, Unacknowledged::Ended));
    if (result.remaining.isEmpty())
        return Done{};
    return Error{
        ErrorCode::Conflict,
        QStringLiteral(
            "commits wait for semi-sync, and Baton may not kill %1. Do not kill sessions by hand; end mysqld with kill -9")
            .arg(nameSessions(result.remaining))};
}

Result<QStringList> endWaitingWriters(Session &session)
{
    BATON_TRY(sessions, sessionsOf(session));
    QStringList ended;
    for (const ServerSession &one : clientsAmong(sessions)) {
        if (one.waitsForLock() && killSession(session, one.id).ok())
            ended << titleOf(one);
    }
    return ended;
}

Result<QStringList> accountsIgnoringReadOnly(Session &session, const ServerVersion &version)
{
    const QList<AccountRights> accounts = accountsOf(session, version);
    if (accounts.isEmpty())
        return QStringList();
    BATON_TRY(sessions, sessionsOf(session));
    QStringList names;
    for (const ServerSession &one : clientsAmong(sessions)) {
        if (const AccountRights *account = ignoringAccount(one, accounts))
            names << nameOf(*account);
    }
    names.sort();
    names.removeDuplicates();
    return names;
}

QList<QStringList> queriesAboutWriters()
{
    return {{QString::fromLatin1(kReadingTransactions)}, kSessions, {QString::fromLatin1(kSupers)}};
}

Result<QStringList> endIdleWriters(Session &session, const ServerVersion &version)
{
    const QList<AccountRights> accounts = accountsOf(session, version);
    if (accounts.isEmpty())
        return QStringList();
    const Answer reading = session.ask(QString::fromLatin1(kReadingTransactions));
    if (reading.error)
        return *reading.error;
    QSet<qint64> spared;
    for (qsizetype row = 0; row < reading.sets.first().size(); ++row)
        spared.insert(reading.sets.first().number(u"id", row));
    BATON_TRY(sessions, sessionsOf(session));
    QStringList ended;
    for (const ServerSession &one : clientsAmong(sessions)) {
        const bool isIdle = one.command == u"Sleep" && !spared.contains(one.id);
        if (isIdle && ignoringAccount(one, accounts) && killSession(session, one.id).ok())
            ended << titleOf(one);
    }
    return ended;
}

Status endEventBodies(Session &session)
{
    BATON_TRY(sessions, sessionsOf(session));
    Status done = Done{};
    for (const ServerSession &one : clientsAmong(sessions)) {
        if (one.command != u"Connect")
            continue;
        if (const Status ended = killSession(session, one.id); !ended.ok())
            done = ended;
    }
    return done;
}

/// `query` gives the ids of the sessions.
static Result<int> endSelectedSessions(Session &session, const QString &query)
{
    const Answer answer = session.ask(query);
    if (answer.error)
        return *answer.error;
    const ResultSet list = answer.sets.value(0);
    if (list.isEmpty())
        return 0;
    BATON_TRY(sessions, sessionsOf(session));
    const bool commitsWait = std::ranges::any_of(sessions.list, awaitsAcknowledgement);
    int ended = 0;
    for (const ServerSession &one : std::as_const(sessions.list)) {
        for (qsizetype row = 0; row < list.size(); ++row) {
            if (list.number(u"id", row) == one.id && (!commitsWait || one.command == u"Sleep"))
                ended += endListedSession(session, one).ok() ? 1 : 0;
        }
    }
    return ended;
}

QString endOpenTransactions(Session &session, IdleReaders readers, const QString &text)
{
    const QString orIdle = readers == IdleReaders::Ended ? QStringLiteral(" OR trx_query IS NULL") : QString();
    const Result<int> ended = endSelectedSessions(session, QString::fromLatin1(kLockingTransactions) + orIdle);
    if (!ended.ok())
        return QStringLiteral("%1; whether transactions are open is not known: %2").arg(text, ended.error().message);
    return *ended == 0 ? text
                       : QStringLiteral("%1; %2 open transactions were ended").arg(text, QString::number(*ended));
}

/// Such a transaction has no session that could be ended. InnoDB does not tell its XID, so that is only known if there is just one.
static QString describePrepared(Session &session, const ServerVersion &version, qint64 seconds)
{
    const QString work = describeWork(QStringLiteral("a prepared XA transaction without a session"), seconds);
    const ResultSet prepared = session
                                   .ask(version.isMariaDb() ? QStringLiteral("XA RECOVER FORMAT='SQL'")
                                                            : QStringLiteral("XA RECOVER CONVERT XID"))
                                   .sets.value(0);
    if (prepared.size() != 1)
        return work + QStringLiteral(" (XA COMMIT or XA ROLLBACK, with the XID that XA RECOVER shows)");
    QString xid = prepared.text(u"data");
    if (!version.isMariaDb()) { // `0x`, and both parts in hexadecimal digits
        const qsizetype digits = 2 * prepared.number(u"gtrid_length");
        xid = QStringLiteral("X'%1',X'%2',%3").arg(xid.mid(2, digits), xid.mid(2 + digits), prepared.text(u"formatID"));
    }
    return QStringLiteral("%1 (XA COMMIT %2 or XA ROLLBACK %2)").arg(work, xid);
}

/// Transactions with changes that are older than a second.
static Result<BlockingSessions> openTransactions(Session &session, const ServerVersion &version,
                                                 const ServerSessions &sessions)
{
    const Answer answer = session.ask(QString::fromLatin1(kTransactions));
    if (answer.error)
        return *answer.error;
    BlockingSessions found;
    const ResultSet &list = answer.sets.first();
    for (qsizetype row = 0; row < list.size(); ++row) {
        const qint64 id = list.number(u"id", row);
        const qint64 age = list.number(u"time", row);
        const auto owner = std::find_if(sessions.list.cbegin(), sessions.list.cend(),
                                        [id](const ServerSession &one) { return one.id == id; });
        if (age <= 1)
            continue;
        if (id == 0)
            found.texts << describePrepared(session, version, age);
        else if (owner != sessions.list.cend() && !owner->isServersOwn())
            addWriter(found, sessions, *owner,
                      QStringLiteral("a transaction with %1 changed rows").arg(list.number(u"changed", row)), age);
    }
    return found;
}

Result<BlockingSessions> writersInTheWay(Session &session, const ServerVersion &version)
{
    BATON_TRY(sessions, sessionsOf(session));
    BATON_TRY(found, openTransactions(session, version, sessions));
    for (const ServerSession &one : clientsAmong(sessions)) {
        if (!changesTables(one))
            continue;
        if (one.waitsForLock()) {
            const LockHolders holders = lockHoldersFor(session, version, sessions, one.id);
            found.texts
                << QStringLiteral("a lock that a DDL statement waits for, held by %1").arg(describeHolders(holders));
            if (holders.sessions.size() == 1 && holders.sessions.first().command == u"Sleep")
                found.killable << holders.sessions.first().id;
        }
        addWriter(found, sessions, one, QStringLiteral("a DDL statement"), one.seconds);
    }
    // Where performance_schema is off or unreadable, locked tables show only when read_only is set and has to wait.
    if (dialectFor(version).rights != RightsFamily::MySql8)
        return found;
    const Answer locks = session.ask(QString::fromLatin1(kTableLocks));
    for (qsizetype row = 0; !locks.error && row < locks.sets.first().size(); ++row) {
        const ResultSet &list = locks.sets.first();
        const ServerSession one{list.number(u"id", row), list.text(u"user", row), list.text(u"host", row), {}, {}, {}};
        addWriter(found, sessions, one, QStringLiteral("locked tables"), list.number(u"time", row));
    }
    return found;
}

BlockingSessions whoHoldsLocks(Session &session, const ServerVersion &version)
{
    BlockingSessions writers = writersInTheWay(session, version).valueOr({});
    if (!writers.texts.isEmpty())
        return writers;
    // An idle session may have locked tables. SHOW OPEN TABLES does not help: it names no sessions, and only tables that Baton may read.
    const Result<ServerSessions> sessions = sessionsOf(session);
    if (!sessions.ok())
        return {{QStringLiteral("the server does not name the session (%1)").arg(sessions.error().message)}};
    QStringList idle;
    for (const ServerSession &one : clientsAmong(*sessions)) {
        if (one.command == u"Sleep")
            idle << describeSession(one, QStringLiteral("idle"), one.seconds);
    }
    return {{idle.isEmpty() ? QStringLiteral("the server does not name the session")
                            : QStringLiteral("LOCK TABLES, by one of these: %1").arg(nameSessions(idle))}};
}

QString nameSessions(const QStringList &sessions)
{
    constexpr int kShown = 3;
    QString text = sessions.mid(0, kShown).join(QStringLiteral("; "));
    if (sessions.size() > kShown)
        text += QStringLiteral("; and %1 more").arg(sessions.size() - kShown);
    return text;
}

} // namespace baton
