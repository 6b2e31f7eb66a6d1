// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/serverversion.h"
#include "server/mysql/session.h"

namespace baton {

/// One session of a server, from SHOW PROCESSLIST. Unlike information_schema, that needs no temporary table, so it works with a full disk.
struct ServerSession {
    qint64 id = 0;
    QString user, host, command, state, statement;
    qint64 seconds = 0; ///< for how long it has been in this state
    /// Whether it belongs to replication or to the server itself, not to a client.
    bool isServersOwn() const;
    /// Whether it waits for a lock above row level: a metadata, table or global lock.
    bool waitsForLock() const;
};

bool awaitsAcknowledgement(const ServerSession &one);
/// See requestAcknowledgement().
bool isRequestOfBaton(const ServerSession &one);
/// While such a statement waits, no new write can begin.
bool waitsToSetReadOnly(const ServerSession &one);

/// Sends KILL without any check. A session that has ended by itself meanwhile counts as ended.
Status killSession(Session &session, qint64 id);

/// All sessions except the one that asks.
struct ServerSessions {
    QString account; ///< the user that asks
    QList<ServerSession> list;
};
Result<ServerSessions> sessionsOf(Session &session);

/// Whether a statement that sets read_only is waiting for locks; no new transaction can commit from then on.
Result<bool> isBeingClosed(Session &session);

/// What came of ending the sessions of a server's clients.
struct EndedSessions {
    int ended = 0;
    QStringList remaining; ///< sessions that Baton may not end: id, account, and time in their state
    bool complete = true;  ///< no session was spared
};

/// What happens to sessions that wait for a semi-sync acknowledgement. MariaDB commits in groups, and one
/// session waits for the whole group: when that one is ended, the other clients of the group are told
/// that their commits succeeded. So it is ended last, and only once no new commit can join the group.
enum class Unacknowledged { SparedUntilClosed, Ended };

/// Ends the sessions of clients, but not those of replication, of the server itself or of
/// Baton's own account, except its requests for an acknowledgement. Of the sessions that may not be ended, only those that hold a lock are
/// named, where the server tells that (MySQL 8.0 and later). Their statements are never named.
Result<EndedSessions> endClientSessions(Session &session, const ServerVersion &version, Unacknowledged commits);

/// An error if a client of the X Protocol is connected. It would still get the result of a commit after its session was killed.
Status checkNoXProtocolClient(Session &session, const ServerVersion &version);

/// Ends all client sessions if one of them waits for a semi-sync acknowledgement; an error if any remains.
Status endUnacknowledgedCommits(Session &session, const ServerVersion &version);

/// Ends client sessions that wait for a lock, and returns their names. While Baton has locked all
/// tables of a read-only server, these are the sessions that ignore read_only and try to write.
Result<QStringList> endWaitingWriters(Session &session);

/// Ends one session, unless it is the server's own or waits for a semi-sync acknowledgement (see Unacknowledged). One that is not there
/// any more counts as ended.
Status endClientSession(Session &session, qint64 id);
/// The same for a session that has just been listed.
Status endListedSession(Session &session, const ServerSession &one);

/// An error if the session waits for a semi-sync acknowledgement.
Status checkAwaitsNoAcknowledgement(Session &session, qint64 id);

/// Ends the scheduled events that are running.
Status endEventBodies(Session &session);

/// A transaction that has only read, such as that of a backup, blocks nothing but DDL statements.
enum class IdleReaders { Spared, Ended };

/// For a master that has been made read-only: ends the sessions whose transactions have changed or locked rows. Some accounts could still
/// commit, and the locks would block its SQL thread. While a commit waits for semi-sync, only idle sessions are ended (see Unacknowledged).
/// Returns `text`, with what came of it.
QString endOpenTransactions(Session &session, IdleReaders readers, const QString &text);

/// The connected accounts that may write although the server is read-only, as `'app'@'%'`. Empty where Baton
/// sets super_read_only, which stops them too, and where Baton's account may not see the rights of others.
Result<QStringList> accountsIgnoringReadOnly(Session &session, const ServerVersion &version);

/// Ends the idle sessions of those accounts, because they could write at any time. Sessions with an open
/// transaction that has changed nothing, such as backups, are spared. Returns the names of those ended.
Result<QStringList> endIdleWriters(Session &session, const ServerVersion &version);
/// What that and endWaitingWriters() ask after their first question, for PermittedSession::prefetch().
QList<QStringList> queriesAboutWriters();

struct BlockingSessions {
    QStringList texts;
    QList<qint64> killable{}; ///< those that are certainly in the way, and whose end releases no waiting commit
};

/// The work that would be broken off, or waited for, if the server became read-only now:
/// transactions with changes, prepared XA transactions and statements that change tables, each once
/// it has run for a second, and locked tables where the server tells of them (MySQL 8.0 and later).
Result<BlockingSessions> writersInTheWay(Session &session, const ServerVersion &version);
/// The same for a server that could not be made read-only. If the server does not
/// tell which session has locked tables, idle sessions are named, since one of them may have.
BlockingSessions whoHoldsLocks(Session &session, const ServerVersion &version);

/// `session 12 of app@db1:4711, for 40 s, and 3 more`
QString nameSessions(const QStringList &sessions);

} // namespace baton
