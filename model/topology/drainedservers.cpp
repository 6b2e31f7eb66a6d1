// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/drainedservers.h"

#include <algorithm>
#include <array>

namespace baton {

/// Stored, and in the order of DrainPhase.
static constexpr std::array<QStringView, 4> kDrainPhases{u"", u"draining", u"safe", u"returning"};

QString tagValueOf(const Server &server, QStringView tag)
{
    return server.marks.tags.isEmpty() ? QString() : server.marks.tags.value(tag.toString());
}

QString toString(DrainPhase phase)
{
    return kDrainPhases.at(size_t(phase)).toString();
}

DrainPhase drainPhaseOf(const Server &server)
{
    const QString value = tagValueOf(server, kDrainTag);
    const auto *found = std::ranges::find(kDrainPhases, QStringView(value));
    return found == kDrainPhases.end() ? DrainPhase::None : DrainPhase(found - kDrainPhases.begin());
}

bool isInDrain(const Server &server)
{
    const DrainPhase phase = drainPhaseOf(server);
    return phase == DrainPhase::Draining || phase == DrainPhase::Safe;
}

bool mayBeSwitchedOff(const Server &server)
{
    return drainPhaseOf(server) == DrainPhase::Safe;
}

bool isExcusedByDrain(const Server &server)
{
    return drainPhaseOf(server) >= DrainPhase::Safe;
}

bool allowsUnprotected(const Server &server)
{
    return !tagValueOf(server, kUnprotectedTag).isEmpty();
}

bool isUnprotectedOnPurpose(const FleetSnapshot &fleet, const Cluster &cluster)
{
    const ServerPtr former = fleet.find(InstanceKey::fromString(cluster.formerNames.value(0)).valueOr({}));
    return (former && allowsUnprotected(*former))
        || std::ranges::any_of(cluster.servers, [](const ServerPtr &one) { return allowsUnprotected(*one); });
}

bool hasMissedSwitchover(const Server &replica)
{
    const QString former = tagValueOf(replica, kMissedSwitchoverTag);
    return !former.isEmpty() && former == replica.instance.replication.master.toString();
}

ServerPtr masterAfterMissedSwitchover(const FleetSnapshot &fleet, const Server &replica)
{
    const ClusterPtr cluster = hasMissedSwitchover(replica) ? fleet.clusterOf(replica.key()) : nullptr;
    const ServerPtr master = cluster ? fleet.find(cluster->master()->key()) : nullptr;
    return master && master->key() != replica.instance.replication.master && master->key() != replica.key() ? master
                                                                                                            : nullptr;
}

bool mayCrossSites(const Cluster &cluster, const InstanceKey &master, const InstanceKey &wanted)
{
    const ServerPtr destination = cluster.find(wanted);
    return std::ranges::any_of(cluster.servers, [&](const ServerPtr &one) {
        const QString site = tagValueOf(*one, kDrainedFromTag);
        const bool leaves = one->key() == master && isInDrain(*one);
        return !site.isEmpty() && (leaves || (destination && destination->instance.dataCenter == site));
    });
}

} // namespace baton
