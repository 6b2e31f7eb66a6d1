// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <array>
#include <cstdint>
#include <functional>

// The checker's model of servers and their network. It is as small as possible, because every state of it is kept.
namespace baton::checker {

constexpr int kMaxServers = 4;
constexpr int kMaxWrites = 3;
using Mask = std::uint8_t; ///< of servers, or of writes
using Index = std::int8_t;
constexpr Index kNobody = -1;

constexpr Mask bit(int index)
{
    return index < 0 ? Mask(0) : Mask(1U << index); // kNobody is in no set
}

struct ModelServer {
    Mask log = 0;     ///< the writes in its binary log
    Mask waiting = 0; ///< those of them that wait for an acknowledgement
    Mask relay = 0;   ///< received and not applied
    Index source = kNobody;
    std::uint8_t run = 0; ///< counts its restarts
    bool isUp = true;
    bool isWritable = false;
    bool waits = false;        ///< the master side of semi-sync
    bool replicaSide = true;   ///< the variable
    bool acknowledges = false; ///< the variable as it was when the IO thread started
    bool ioRuns = false;
    bool sqlRuns = false;
    bool isConnected = false; ///< its source lists it. A partition does not end that
    bool isDetached = false;

    Mask has() const { return log | relay; }
};

/// What Baton sends to a server.
struct Statement {
    enum Kind : std::uint8_t {
        None,
        StopIoThread,
        StopThreads,
        StartThreads,
        PointTo,
        Detach,
        Reset,
        ReplicaOn,
        ReplicaOff,
        MasterOn,
        MasterOff,
        MakeWritable,
        MakeWritableWithSemiSync,
        MakeReadOnly,
        KillDumpThread,
    };
    Kind kind = None;
    Index target = kNobody;
    Index other = kNobody;
};

struct World {
    std::array<ModelServer, kMaxServers> servers{};
    std::array<Index, kMaxWrites> origins{kNobody, kNobody, kNobody}; ///< where each write was sent
    Index count = 0;
    Mask acknowledged = 0;       ///< the writes that a client saw committed
    Mask side = 0;               ///< these servers cannot reach the others
    Mask cutOff = 0;             ///< the leader cannot reach these
    Index promoted = 0;          ///< the server that Baton made writable last
    bool keepsRelayLogs = false; ///< a restart does not discard them
    enum Violation : std::uint8_t { NoViolation, LostWrite, SecondMaster } violation = NoViolation;

    bool reaches(int server) const { return server != kNobody && servers[server].isUp && (cutOff & bit(server)) == 0; }
    bool areLinked(int one, int other) const;
    /// Whether transactions can flow to this replica now.
    bool receives(int replica) const;
    int clientsOf(int master) const;
    int writes() const;

    void write(int server);
    /// The replica receives all that its source has, and acknowledges it.
    void receive(int replica);
    void apply(int replica);
    void crash(int server);
    void restart(int server);
    /// A server is the master from the moment that Baton sends the statement, whenever that arrives.
    void send(const Statement &statement);
    void execute(const Statement &statement);
    /// IO threads connect as soon as they can.
    void connect();

private:
    void complete(int server, Mask writes);
    void stopIoThread(int replica);
    void startThreads(int replica);
};

} // namespace baton::checker
