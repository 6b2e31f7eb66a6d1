// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/durability/modelworld.h"

#include <algorithm>
#include <utility>

namespace baton::checker {

bool World::areLinked(int one, int other) const
{
    return servers[one].isUp && servers[other].isUp && ((side & bit(one)) == 0) == ((side & bit(other)) == 0);
}

bool World::receives(int replica) const
{
    return servers[replica].isConnected && areLinked(replica, servers[replica].source);
}

int World::clientsOf(int master) const
{
    return int(std::ranges::count_if(servers, [master](const ModelServer &one) {
        return one.isConnected && one.acknowledges && one.source == master;
    }));
}

int World::writes() const
{
    return int(std::ranges::count_if(origins, [](Index origin) { return origin != kNobody; }));
}

void World::complete(int server, Mask writes)
{
    servers[server].waiting &= Mask(~writes);
    acknowledged |= writes;
    if (server != promoted && (writes & ~servers[promoted].log) != 0)
        violation = SecondMaster;
}

void World::write(int server)
{
    const int number = writes();
    origins[number] = Index(server);
    servers[server].log |= bit(number);
    servers[server].waiting |= bit(number);
    if (!servers[server].waits)
        complete(server, bit(number));
}

void World::receive(int replica)
{
    ModelServer &self = servers[replica];
    const ModelServer &source = servers[self.source];
    self.relay |= Mask(source.log & ~self.log);
    if (self.acknowledges)
        complete(self.source, source.waiting);
}

void World::apply(int replica)
{
    servers[replica].log |= std::exchange(servers[replica].relay, Mask(0));
}

void World::crash(int server)
{
    ModelServer &self = servers[server];
    // Crash recovery commits what the binary log has. The clients that waited get an error.
    self = {.log = self.log,
            .relay = keepsRelayLogs ? self.relay : Mask(0),
            .source = self.source,
            .run = std::uint8_t(self.run + 1),
            .isUp = false,
            .isDetached = self.isDetached};
    for (ModelServer &replica : servers)
        replica.isConnected = replica.isConnected && replica.source != server;
}

void World::restart(int server)
{
    servers[server].isUp = true;
    startThreads(server);
}

void World::stopIoThread(int replica)
{
    servers[replica].ioRuns = servers[replica].isConnected = servers[replica].acknowledges = false;
}

void World::startThreads(int replica)
{
    ModelServer &self = servers[replica];
    if (self.source == kNobody)
        return;
    if (!std::exchange(self.ioRuns, true))
        self.acknowledges = self.replicaSide;
    self.sqlRuns = true;
}

void World::send(const Statement &statement)
{
    if (statement.kind != Statement::MakeWritable && statement.kind != Statement::MakeWritableWithSemiSync)
        return;
    promoted = statement.target;
    if ((acknowledged & ~servers[promoted].log) != 0)
        violation = LostWrite;
}

void World::execute(const Statement &statement)
{
    using enum Statement::Kind;
    const Statement::Kind kind = statement.kind;
    ModelServer &self = servers[statement.target];
    const bool restartsIoThread = (kind == ReplicaOn || kind == ReplicaOff) && self.ioRuns;
    const bool changesSource = kind == PointTo || kind == Detach || kind == Reset;
    if (kind == StopIoThread || kind == StopThreads || changesSource || restartsIoThread)
        stopIoThread(statement.target);
    if (kind == StopThreads || changesSource)
        self.sqlRuns = false;
    if (changesSource) {
        self.relay = 0;
        self.isDetached = kind == Detach;
        self.source = kind == Detach ? self.source : statement.other;
    }
    if (kind == ReplicaOn || kind == ReplicaOff)
        self.replicaSide = kind == ReplicaOn;
    if (kind == StartThreads || kind == PointTo || restartsIoThread)
        startThreads(statement.target);
    if (kind == MasterOn || kind == MasterOff || kind == MakeWritableWithSemiSync)
        self.waits = kind != MasterOff;
    if (kind == MasterOff)
        complete(statement.target, self.waiting);
    if (kind == MakeWritable || kind == MakeWritableWithSemiSync)
        self.isWritable = true;
    if (kind == MakeReadOnly) { // the clients that wait are disconnected
        self.isWritable = false;
        self.waiting = 0;
    }
    if (kind == KillDumpThread && servers[statement.other].source == statement.target)
        servers[statement.other].isConnected = false;
}

void World::connect()
{
    for (int replica = 0; replica < count; ++replica) {
        ModelServer &self = servers[replica];
        self.isConnected = self.isConnected || (self.ioRuns && !self.isDetached && areLinked(replica, self.source));
    }
}

} // namespace baton::checker
