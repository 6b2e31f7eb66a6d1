// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/leftoverlink.h"

#include "server/mysql/dialect.h"

namespace baton {

bool isLeftOver(const Server &server, bool hasReplicas, const ServerPtr &master, Wall now)
{
    constexpr Duration kLongGone = std::chrono::hours(1);
    const Instance &instance = server.instance;
    const Replication &link = instance.replication;
    const bool stopped = link.ioThread == ThreadState::Stopped && link.sqlThread == ThreadState::Stopped;
    if (instance.readOnly || !hasReplicas || !stopped || instance.isMultiSource() || instance.group.isMember()
        || !master)
        return false;
    const Observation &seen = master->observation;
    if (seen.failingSince == kNever)
        return master->instance.replication.master == server.key()
            && master->instance.replication.ioThread != ThreadState::Stopped;
    return !master->everSeen || now - seen.lastSeenWall > kLongGone;
}

void dropLeftOver(const Server &before, bool hasReplicas, const ServerPtr &master, Wall now, Server &after)
{
    Replication &link = after.instance.replication;
    const bool wasOne = before.instance.replication.masterGiven == link.masterGiven
        && !describeLeftOver(before.instance).isEmpty() && link.ioThread == ThreadState::Stopped
        && link.sqlThread == ThreadState::Stopped && !after.instance.readOnly;
    if (link.masterGiven.isValid() && (wasOne || isLeftOver(after, hasReplicas, master, now)))
        link.master = {};
}

QString describeLeftOver(const Instance &instance)
{
    const Replication &link = instance.replication;
    if (link.master.isValid() || !link.masterGiven.isValid())
        return {};
    return QStringLiteral(
               "it accepts writes and has replicas, so it counts as a master; what is left of its replication from %1 is "
               "removed by: %2")
        .arg(link.masterGiven.toString(), ReplicationWords(instance.version).resetReplication());
}

} // namespace baton
