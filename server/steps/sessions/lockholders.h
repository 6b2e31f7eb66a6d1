// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/sessions/clientsessions.h"

namespace baton {

/// The sessions that hold a lock for which others wait. Only MySQL 8 names them. Elsewhere they are all clients that may hold it, the
/// most likely first.
struct LockHolders {
    QList<ServerSession> sessions; ///< `seconds` is the age of a session's transaction, if it has one
    bool isCertain = false;
};

/// Who holds the metadata, table or global lock for which the session `waiter` waits.
LockHolders lockHoldersFor(Session &session, const ServerVersion &version, const ServerSessions &sessions,
                           qint64 waiter);

/// `session 12 of app@10.0.0.3:4711, for 40 s (KILL 12)`
QString describeHolders(const LockHolders &blockers);

/// `Unclear` while a thread opens tables: one that waits for a metadata lock wakes once a second, and shows that state until it waits again.
enum class LockWait { None, Unclear, Waits };

/// What the SQL threads of a replica are doing. With parallel workers, several of these can be true.
struct SqlThreadState {
    bool isWorking = false;
    bool isInDdl = false;
    LockWait wait = LockWait::None; ///< row locks count, too
    LockHolders blockers;
};

/// That of idle threads if the server does not tell. InnoDB updates its list of transactions only after 100 ms without a query.
SqlThreadState sqlThreadStateOf(Session &session, const ServerVersion &version);

/// For a caller that looks only once: looks again if the state is unclear.
SqlThreadState settledSqlThreadStateOf(Session &session, const ServerVersion &version);

/// `waits for a lock: session 12 of …`; empty if it could stop at once.
QString describeObstacle(const SqlThreadState &state);

/// Whether the session executes a statement that changes tables.
bool executesDdl(const ServerSession &one);

} // namespace baton
