// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/memoryconnection.h"

namespace baton::test {

/// The error of a receiver whose account is not remembered, and which has neither TLS nor the master's key.
inline constexpr int kLacksKey = 2061;
/// For this long, what a server has written without syncing it may be only in the page cache.
inline constexpr Duration kUnsyncedFor = 30s;
/// In place of an error number: the statement waits, and the message is its state.
inline constexpr int kWaits = -1;
inline constexpr QStringView kWaitsForUserLock = u"User lock", kWaitsForCommits = u"Waiting for commit lock";

/// What a server in memory knows of the world when it answers.
struct Neighbours {
    const MemoryServer *source = nullptr; ///< what its link leads to; null when there is no such server
    QList<const MemoryServer *> replicas; ///< those that read its binary log
    int acknowledging = 0;                ///< how many of them acknowledge its commits
    Mono now = kNever;
    int unheard = 0; ///< how many replicas are listed as acknowledging, but whose acknowledgements are lost
};

/// Cells with the names of their columns; nothing = NULL.
using Cells = QList<std::pair<QString, std::optional<QString>>>;

/// The words that MySQL and MariaDB do not share.
struct MemoryWords {
    const char *replica;       ///< in START, STOP and RESET
    const char *replicaStatus; ///< SHOW … STATUS
    const char *replicaHosts;
    const char *logStatus;
    const char *change; ///< CHANGE … TO, and the first part of its options' names
    const char *side;
    const char *positionWait;
    int purged;    ///< the error of a receiver whose source lacks what is needed
    int mustStand; ///< that of a statement for which both threads have to be stopped
    /// What only this family answers to a SELECT, by the name of the column.
    Cells (*facts)(const MemoryServer &server);
    /// The columns that only this family has in the status of a link.
    Cells (*link)(const MemoryServer &server);
    /// The error where these options of a link cannot be changed while the threads that run do; else 0.
    int (*refusesChange)(const MemoryServer::Link &link, const QStringList &options);
};
const MemoryWords &memoryWords(const MemoryServer &server);

/// SHOW FULL PROCESSLIST: its connections, waiting commits and dump threads, the sessions that a test has made up, and the applier while
/// it is busy.
ResultSet processListOf(const MemoryServer &server, const Neighbours &others);
/// Those that count against max_connections.
qsizetype sessionCountOf(const MemoryServer &server, const Neighbours &others);

/// information_schema.EVENTS, as Baton asks for it.
ResultSet eventsOf(const MemoryServer &server);

Error errorOf(int number, const QString &text);
/// What the servers' clocks show then.
qint64 unixTimeAt(Mono now);
Answer waitsFor(const QString &state);
/// Splits at each `separator` outside of quotes and brackets.
QStringList splitSql(const QString &text, QChar separator);
QString unquoted(const QString &text);
/// The statements of a text; a compound one stays whole.
QStringList statementsIn(const QString &text);
/// Carries out one statement. A syntax error names one that the model does not know.
Answer answerTo(MemoryServer &server, const Neighbours &others, const QString &statement);
/// The same for one that concerns only its session. If it waits for a lock, `due` is lowered to the time at which it gives up.
Answer answerInSession(MemoryServer &server, const Neighbours &others, MemoryConnection &session,
                       const QString &statement, SteadyTime &due);

} // namespace baton::test
