// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/stalledreplicas.h"

#include "model/gtid/gtidset.h"
#include "model/topology/identity.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// Longer than one large event takes to arrive, or a source to find a replica's position.
constexpr Duration kStallAfter = 8s;

bool hasSameGtids(const Instance &before, const Instance &now)
{
    return before.gtidExecuted == now.gtidExecuted && before.replication.retrievedGtid == now.replication.retrievedGtid;
}

/// Whether the source's binary log has grown within the last seconds, and so has everything that its GTIDs show.
bool isWriting(const Server &source)
{
    const Instance &instance = source.instance;
    const LogMark &earlier = source.observation.writtenBefore;
    return source.observation.valid() && !instance.isBinlogServer()
        && (instance.logReplicaUpdates || !instance.isReplica()) && earlier.at != kNever
        && earlier.binlog < instance.binlog;
}

Stall stallByPosition(const Server &replica, const Server &source)
{
    const Replication &link = replica.instance.replication;
    const Observation &seen = replica.observation;
    const LogMark &earlier = source.observation.writtenBefore;
    const bool standsStill = seen.readUnchangedSince != kNever
        && seen.lastComplete - seen.readUnchangedSince >= kStallAfter && earlier.at >= seen.readUnchangedSince;
    if (!standsStill || link.read.isEmpty())
        return Stall::None;
    const QString &uuid = source.instance.serverUuid;
    if (!link.masterUuid.isEmpty() && !uuid.isEmpty() && link.masterUuid != uuid)
        return Stall::OtherServer;
    if (source.instance.binlog < link.read) // the source has begun its binary log again
        return Stall::Unknown;
    if (!(link.read < earlier.binlog))
        return Stall::None;
    if (link.ioThreadWaits == Stall::RelayLogLimit)
        return link.sqlDelay > 0 ? Stall::None : Stall::RelayLogLimit;
    return Stall::Unknown;
}

/// MySQL only: MariaDB counts discarded transactions in its position.
bool discardsTransactions(const Server &before, const Server &replica, const Server &source)
{
    const Instance &now = replica.instance;
    const LogMark &first = source.observation.writtenBefore;
    const LogMark &last = source.observation.written;
    if (!hasSameGtids(before.instance, now) || first.gtids == last.gtids || now.replication.read < last.binlog
        || now.gtidMode != u"ON" || source.instance.gtidMode != u"ON" || source.instance.belongsToGroup()
        || now.replication.masterUuid != source.instance.serverUuid)
        return false;
    const auto parsed = [](const QString &text) { return GtidSet::parse(text).valueOr({}); };
    const GtidSet written = parsed(last.gtids).subtracted(parsed(first.gtids));
    return !written.isEmpty() && !written.intersects(parsed(now.gtidExecuted))
        && !written.intersects(parsed(now.replication.retrievedGtid));
}

} // namespace

Stall remainingStall(const Instance &before, const Instance &now)
{
    const Replication &link = now.replication;
    const Stall was = before.replication.stall;
    // What it has discarded stays missing below any other master.
    if (was == Stall::SameServerId && before.serverId == now.serverId && now.isReplica())
        return was;
    if (link.ioThread == ThreadState::Running && link.ioThreadWaits == Stall::DiskFull)
        return Stall::DiskFull;
    if (link.ioThread != ThreadState::Running || link.masterGiven != before.replication.masterGiven
        || was == Stall::DiskFull || was == Stall::SameServerId || was == Stall::SourceReset)
        return Stall::None;
    const bool hasMoved = was == Stall::Discarding ? !hasSameGtids(before, now) : link.read != before.replication.read;
    return hasMoved ? Stall::None : was;
}

ServerPtr masterWithSameServerId(const Instance &replica, const FindServer &find)
{
    constexpr int kMostTiers = 16; // a replication loop has no top
    ServerPtr above = replica.isBinlogServer() ? nullptr : find(replica.replication.master);
    for (int tier = 0; above && above->key() != replica.key && tier < kMostTiers; ++tier) {
        const Instance &other = above->instance;
        if (tier > 0 && other.serverId == replica.serverId && !other.readOnly && above->observation.valid()
            && areDifferentServers(other, replica))
            return above;
        above = other.replicaRunning() ? find(other.replication.master) : nullptr;
    }
    return nullptr;
}

Stall newStall(const Server &before, const Server &now, const FindServer &find)
{
    const Replication &link = now.instance.replication;
    if (link.ioThread != ThreadState::Running)
        return Stall::None;
    if (masterWithSameServerId(now.instance, find))
        return Stall::SameServerId;
    const ServerPtr source = find(link.master);
    if (source && !source->observation.past.lostGtids.isEmpty())
        return Stall::SourceReset;
    if (!source || !isWriting(*source))
        return Stall::None;
    return discardsTransactions(before, now, *source) ? Stall::Discarding : stallByPosition(now, *source);
}

bool cannotCatchUp(const Instance &replica)
{
    const Stall stall = replica.replication.stall;
    return stall == Stall::DiskFull || stall == Stall::SameServerId || stall == Stall::Discarding;
}

Phrase describeStall(const Instance &replica)
{
    const QString name = replica.key.toString();
    const QString source = replica.replication.master.toString();
    switch (replica.replication.stall) {
    case Stall::None: break;
    case Stall::DiskFull:
        return Phrase(
                   u"%1 receives nothing from %2, because its IO thread waits for disk space. Free some space there.")
            .arg(name, source);
    case Stall::RelayLogLimit:
        return Phrase(
                   u"%1 receives nothing from %2, because its relay logs have reached relay_log_space_limit. Find out "
                   "what holds up its SQL thread.")
            .arg(name, source);
    case Stall::OtherServer:
        return Phrase(u"%1 receives nothing from %2, because it is still connected to another server of that name. Run "
                      "`baton restart-replica %1`.")
            .arg(name, source);
    case Stall::SameServerId:
        return Phrase(u"%1 has discarded the transactions of a master with the same server_id (%2). Give it another "
                      "server_id, and rebuild it.")
            .arg(name, QString::number(replica.serverId));
    case Stall::Discarding:
        return Phrase(u"%1 reads the binary log of %2, but discards its transactions. Check its server_id and "
                      "IGNORE_SERVER_IDS, and rebuild it.")
            .arg(name, source);
    case Stall::SourceReset:
        return Phrase(
                   u"%1 misses what %2 writes, because %2 has lost GTIDs and uses them again, as after RESET MASTER. "
                   "If %2 has lost rows too, its replicas have the only copies. If not, rebuild all of them, then run `baton forget %2`.")
            .arg(name, source);
    case Stall::Unknown:
        return Phrase(
                   u"%1 receives nothing while %2 writes, although its IO thread runs. Check its disk and the network "
                   "between them, then run `baton restart-replica %1`.")
            .arg(name, source);
    }
    return {};
}

} // namespace baton
