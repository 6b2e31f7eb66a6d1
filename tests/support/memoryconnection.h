// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/session.h"
#include "tests/support/memoryserver.h"

#include <atomic>

namespace baton::test {

/// Set when a process is killed. Nothing that it does from then on may reach the world.
using KilledFlag = std::shared_ptr<const std::atomic<bool>>;

/// Who connects to a server in memory.
struct MemoryOrigin {
    QString user = QStringLiteral("baton");
    bool isFar = false;  ///< see MemoryServer::isFar
    KilledFlag killed{}; ///< of its process; may be null

    bool isBaton() const { return user == u"baton"; }
    bool isKilled() const { return killed && *killed; }
};

/// One statement of a request.
struct MemoryStatement {
    explicit MemoryStatement(QString sql);

    QString text;
    bool isQuery = false;         ///< SELECT or SHOW
    bool isOfSession = false;     ///< it reads or changes only the session and its user locks
    bool isRepeatable = false;    ///< its result is the same until a server changes
    bool isOfReplication = false; ///< it starts, stops, changes or resets replication
    bool stopsApplier = false;

    bool changesServer() const { return !isQuery && !isOfSession; }
};

/// A TCP connection to a server in memory, and the session at its end. Its fleet's mutex guards it.
struct MemoryConnection {
    /// Where the newest request is.
    enum class Stage { None, OnItsWay, Running, Done };

    InstanceKey server;
    MemoryOrigin origin;
    qint64 id = 0; ///< 0 until the server has accepted it
    int run = 0;   ///< MemoryServer::restarts at that time
    QString ip{};

    bool isClosed = false;        ///< by its client. The server learns that after everything that was sent before
    bool isAbandoned = false;     ///< its client's host has lost power, so the server never learns it
    bool isEnded = false;         ///< by the server. A statement that KILL cannot end still runs, and keeps the locks
    std::function<void()> lost{}; ///< called once when it is ended or broken

    Stage stage = Stage::None;
    QList<MemoryStatement> request{};
    qsizetype next = 0;          ///< the statement that runs
    bool wasEndedBefore = false; ///< the request was sent on a connection that the server had ended
    bool wasCut = false;         ///< the request has met a partition
    std::optional<SteadyTime> arrivesAt{};
    bool hasBegun = false;  ///< that statement was counted
    bool hasEffect = false; ///< it only waits for the server to finish, and KILL does not end it
    QString state{};        ///< what it waits for, as the list of sessions shows it
    SteadyTime since{};     ///< when it began, or when the last request ended
    Answer answer{};

    QStringList userLocks{};  ///< each once for each GET_LOCK()
    bool locksTables = false; ///< FLUSH TABLES WITH READ LOCK
    bool logs = true;         ///< sql_log_bin
    QString link{};           ///< default_master_connection
    std::optional<Duration> lockWaitTimeout{}, waitTimeout{};
    std::map<QString, std::optional<QString>> userVariables{};

    bool runs() const { return stage == Stage::Running; }
    /// Whether it waits to stop all writes. New commits queue behind it.
    bool waitsToStopWrites() const { return runs() && state == u"Waiting for commit lock"; }
};

} // namespace baton::test
