// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/deadmaster.h"

namespace baton {

namespace {

/// STATEMENT < MIXED < ROW; formats that are none of these compare with nothing.
int formatLevel(const QString &format)
{
    if (format.compare(u"STATEMENT", Qt::CaseInsensitive) == 0)
        return 0;
    if (format.compare(u"MIXED", Qt::CaseInsensitive) == 0)
        return 1;
    return format.compare(u"ROW", Qt::CaseInsensitive) == 0 ? 2 : -1;
}

enum class Obstacle { None, Itself, NoLog, NoLoggedUpdates, Version, Format, Filtered, ServerId, ServerUuid, Delay };

/// `masterDelay`: the replication delay that the master is taken to have.
Obstacle obstacleBetween(const Instance &replica, const Instance &master, qint64 masterDelay, const Policy &policy)
{
    const bool isServer = !replica.isBinlogServer();
    if (replica.key == master.key)
        return Obstacle::Itself;
    if (!master.logBin)
        return Obstacle::NoLog;
    if (!master.logReplicaUpdates && master.replication.master.isValid())
        return Obstacle::NoLoggedUpdates;
    if (isServer && ServerVersion::compareMajor(replica.version, master.version) < 0)
        return Obstacle::Version;
    if (replica.logBin && replica.logReplicaUpdates && replica.binlogFormat != master.binlogFormat) {
        const int level = formatLevel(replica.binlogFormat);
        if (level >= 0 && level < formatLevel(master.binlogFormat))
            return Obstacle::Format;
    }
    if (policy.verifyReplicationFilters && master.replication.hasFilters && !replica.replication.hasFilters)
        return Obstacle::Filtered;
    if (isServer && replica.serverId == master.serverId)
        return Obstacle::ServerId;
    if (isServer && !replica.serverUuid.isEmpty() && replica.serverUuid == master.serverUuid)
        return Obstacle::ServerUuid;
    if (replica.replication.sqlDelay < masterDelay && masterDelay > policy.reasonableMaintenanceLagSeconds)
        return Obstacle::Delay;
    return Obstacle::None;
}

Status explained(Obstacle obstacle, const Instance &replica, const Instance &master)
{
    const auto no = [](const Phrase &why) { return Error{ErrorCode::Conflict, why}; };
    const QString lower = replica.key.toString(), upper = master.key.toString();
    switch (obstacle) {
    case Obstacle::None: break;
    case Obstacle::Itself: return no(Phrase(u"%1 cannot replicate from itself").arg(lower));
    case Obstacle::NoLog: return no(Phrase(u"%1 has no binary log").arg(upper));
    case Obstacle::NoLoggedUpdates:
        return no(Phrase(u"%1 does not log what it replicates (log_replica_updates)").arg(upper));
    case Obstacle::Version:
        return no(Phrase(u"%1 runs %2, older than %3 of %4")
                      .arg(lower, replica.version.majorText(), master.version.majorText(), upper));
    case Obstacle::Format:
        return no(Phrase(u"%1 logs %2 and cannot take %3 from %4")
                      .arg(lower, replica.binlogFormat, master.binlogFormat, upper));
    case Obstacle::Filtered:
        return no(Phrase(u"%1 has replication filters and %2 has none (VerifyReplicationFilters)").arg(upper, lower));
    case Obstacle::ServerId:
        return no(Phrase(u"%1 and %2 both have server_id %3").arg(lower, upper).arg(replica.serverId));
    case Obstacle::ServerUuid:
        return no(Phrase(u"%1 and %2 both have server_uuid %3").arg(lower, upper, replica.serverUuid));
    case Obstacle::Delay:
        return no(
            Phrase(u"%1 is delayed by %2 s, more than %3").arg(upper).arg(master.replication.sqlDelay).arg(lower));
    }
    return Done{};
}

} // namespace

Status canReplicateFrom(const Server &replica, const Server &master, const Policy &policy)
{
    const Instance &upper = master.instance;
    return explained(obstacleBetween(replica.instance, upper, upper.replication.sqlDelay, policy), replica.instance,
                     upper);
}

Status canFollow(const Server &replica, const Server &promoted, const Policy &policy)
{
    return explained(obstacleBetween(replica.instance, promoted.instance, 0, policy), replica.instance,
                     promoted.instance);
}

bool isAbleToFollow(const Server &replica, const Server &promoted, const Policy &policy)
{
    return obstacleBetween(replica.instance, promoted.instance, 0, policy) == Obstacle::None;
}

} // namespace baton
