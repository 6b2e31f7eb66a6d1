// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/lostservers.h"

#include "model/json/wire.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/topologywalk.h"
#include "model/topology/serverstatus.h"

#include <algorithm>

namespace baton {

static constexpr Duration kYear = std::chrono::hours(24 * 365);
/// Renewing once a day is enough, and every renewal is a write.
static constexpr Duration kRenewBefore = kYear - std::chrono::hours(24);

std::optional<Wall> lostDowntimeToResume(const Marks &marks)
{
    if (marks.downtime || !isLostInRecovery(marks))
        return {};
    return timeFromWire(marks.tags.value(kLostTag.toString()));
}

/// How many roots suggest each alias.
static QHash<QString, int> rootsPerAlias(const FleetSnapshot &fleet)
{
    QHash<QString, int> roots;
    for (const ServerPtr &server : fleet.servers) {
        if (server->depth == 0)
            ++roots[server->instance.suggestedClusterAlias];
    }
    return roots;
}

/// A replica of a replaced master gets no new writes. Nor does a former master, unless it replicates from its successor.
static bool followsWhoWrites(const FleetSnapshot &fleet, const Server &server, const ServerPtr &successor)
{
    const ServerPtr master = fleet.find(server.instance.replication.master);
    return server.instance.replicaRunning() && !(master && isLostInRecovery(master->marks))
        && (!successor || mastersAbove(fleet, server.key()).contains(successor->key()));
}

/// Whether the server and its source were both probed after the recovery marked it. Stored times have whole seconds.
static bool isProbedSinceLost(const FleetSnapshot &fleet, const Server &server)
{
    const ServerPtr master = fleet.find(server.instance.replication.master);
    const Wall marked = server.marks.downtime->begin + 2s;
    return master && master->observation.valid()
        && std::min(master->observation.lastSeenWall, server.observation.lastSeenWall) > marked;
}

QList<InstanceKey> foundAgain(const FleetSnapshot &fleet, const Policy &policy, Mono now, Wall wallNow)
{
    QList<InstanceKey> found;
    const QHash<QString, int> roots = rootsPerAlias(fleet);
    for (const ServerPtr &server : fleet.servers) {
        // A plan that holds the server in maintenance may still be rolled back.
        if (!server->marks.downtime || !isLostInRecovery(server->marks) || server->marks.inMaintenance
            || (wallNow - server->marks.downtime->begin < kLostAtLeast && !isProbedSinceLost(fleet, *server))
            || !freshnessOf(server->observation, policy, now, wallNow).valid)
            continue;
        const ServerPtr successor = successorOf(fleet, server->key());
        const QString &alias = server->instance.suggestedClusterAlias;
        // Not a replaced master: its configured alias may simply follow from its host name, although another server has taken over.
        // Nor a read-only one: orchestrator's record of its successor may have been purged.
        const bool onlyRoot = !successor && server->depth == 0 && !server->instance.readOnly && !alias.isEmpty()
            && roots.value(alias) == 1;
        if (followsWhoWrites(fleet, *server, successor) || onlyRoot)
            found.append(server->key());
    }
    std::sort(found.begin(), found.end());
    return found;
}

bool lostNeedRenewal(const FleetSnapshot &fleet, const Policy &policy, Wall wallNow)
{
    if (policy.lostDowntime < kYear)
        return false;
    return std::any_of(fleet.servers.begin(), fleet.servers.end(), [&](const ServerPtr &server) {
        return server->marks.downtime && !hasOwnDowntime(server->marks)
            && server->marks.downtime->end < wallNow + kRenewBefore;
    });
}

} // namespace baton
