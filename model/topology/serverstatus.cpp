// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/serverstatus.h"

#include <cstdlib>

namespace baton {

static Freshness fromAge(bool valid, Duration sinceChecked, const Policy &policy)
{
    // Whole seconds, since the recorded times have no fraction.
    const auto age = std::chrono::floor<std::chrono::seconds>(sinceChecked);
    return {valid, age <= policy.instancePoll, age <= 5 * policy.instancePoll, std::nullopt};
}

Freshness freshnessOf(const Observation &observation, const Policy &policy, Mono now, Wall wallNow)
{
    Freshness freshness;
    const Wall seen = observation.lastSeenWall;
    const Wall checked = observation.lastCheckedWall;
    if (observation.contact != Contact::Never)
        freshness = fromAge(observation.valid(), now - observation.lastSent, policy);
    else if (checked != Wall{})
        freshness = fromAge(seen != Wall{} && checked <= seen, wallNow - checked, policy);
    if (seen != Wall{})
        freshness.secondsSinceLastSeen = std::chrono::floor<std::chrono::seconds>(wallNow - seen).count();
    return freshness;
}

bool hasReasonableMaintenanceLag(const Instance &instance, const Policy &policy)
{
    const Replication &replication = instance.replication;
    const qint64 behind = replication.secondsBehindMaster.value_or(0);
    const qint64 lag = replication.sqlDelay > 0 ? std::abs(behind - replication.sqlDelay) : behind;
    return lag <= policy.reasonableMaintenanceLagSeconds;
}

static bool hasStoppedChannel(const Instance &instance)
{
    return std::ranges::any_of(instance.otherChannels, [](const Replication &link) {
        return link.ioThread != ThreadState::Running || link.sqlThread != ThreadState::Running;
    });
}

QStringList problemsOf(const Instance &instance, const Policy &policy, const Freshness &freshness)
{
    QStringList problems;
    const std::optional<qint64> lag = instance.lagSeconds;
    if (!freshness.valid)
        problems << QStringLiteral("last_check_invalid");
    else if (!freshness.recentlyChecked)
        problems << QStringLiteral("not_recently_checked");
    else if ((instance.threadsExist() && !instance.isReplicating()) || hasStoppedChannel(instance))
        problems << QStringLiteral("not_replicating");
    else if (lag && std::abs(*lag - instance.replication.sqlDelay) > policy.reasonableLagSeconds)
        problems << QStringLiteral("replication_lag");
    if (!instance.gtidErrant.isEmpty())
        problems << QStringLiteral("errant_gtid");
    if (instance.offlineMode)
        problems << QStringLiteral("offline_mode");
    if (!instance.group.name.isEmpty() && instance.group.memberState != u"ONLINE")
        problems << QStringLiteral("group_replication_member_not_online");
    return problems;
}

} // namespace baton
