// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/session.h"
#include "tests/support/memoryserver.h"

namespace baton::test {

/// The error of a receiver whose account is not remembered, and which has neither TLS nor the master's key.
inline constexpr int kLacksKey = 2061;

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

/// SHOW FULL PROCESSLIST: the session that has locked tables, idle clients, one that closes the server, dump threads, and the applier while it is busy.
ResultSet processListOf(const MemoryServer &server, const Neighbours &others);
/// The session of a replica's dump thread is this plus its server_id.
inline constexpr qint64 kDumpThreads = 50'000;

/// information_schema.EVENTS, as Baton asks for it.
ResultSet eventsOf(const MemoryServer &server);

Error errorOf(int number, const QString &text);
/// The statements of a text; a compound one stays whole.
QStringList statementsIn(const QString &text);
/// Carries out one statement. A syntax error names one that the model does not know.
Answer answerTo(MemoryServer &server, const Neighbours &others, const QString &statement);

} // namespace baton::test
