// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/sharedplaces.h"

#include "model/durability/eligibility.h"
#include "model/durability/lastcommit.h"

namespace baton {

QList<SharedPlace> sharedPlacesOf(const Cluster &cluster, const Server &master, const DurabilityRecord *record)
{
    if (!record || record->phase != DurabilityPhase::Protected)
        return {};
    QList<SharedPlace> places;
    const auto add = [&](SharedPlace place, const auto &isThere) {
        for (const ServerPtr &replica : cluster.replicasOf(master.key())) {
            if (record->replicas.contains(replica->key()) && isThere(replica))
                place.replicas << replica->key();
        }
        if (!place.name.isEmpty() && !place.replicas.isEmpty())
            places << place;
    };
    const Instance &own = master.instance;
    const auto isOnHost = [&master](const ServerPtr &one) { return isOnSameHost(*one, master); };
    // `init` chooses `host` also for a test cluster on one machine.
    const bool hasSeveralHosts = !std::ranges::all_of(cluster.servers, isOnHost);
    using enum SharedPlace::Kind;
    add({Host, master.key().host, {}, record->failureDomain >= FailureDomain::Host && hasSeveralHosts}, isOnHost);
    add({Environment, own.physicalEnvironment, {}, record->failureDomain == FailureDomain::Environment},
        [&](const ServerPtr &one) {
            return one->instance.physicalEnvironment == own.physicalEnvironment && !isRemote(*one, master);
        });
    add({DataCenter, own.dataCenter, {}, record->acrossDataCenters},
        [&own](const ServerPtr &one) { return one->instance.dataCenter == own.dataCenter; });
    return places;
}

QString toText(const SharedPlace &place)
{
    const QString sentence = place.kind == SharedPlace::Kind::Host
        ? QStringLiteral("The master shares the host %1 with %2, so Baton cannot fail over if that host is lost.")
        : place.kind == SharedPlace::Kind::Environment
        ? QStringLiteral(
            "The master shares the environment %1 with %2, so Baton cannot fail over if that environment is lost.")
        : QStringLiteral(
            "The master shares the data centre %1 with %2, so Baton cannot fail over if that data centre is lost.");
    return sentence.arg(place.name, serverNames(place.replicas));
}

} // namespace baton
