// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/silentreplicalog.h"

#include "server/core/log.h"

namespace baton {

/// A single late answer is no news.
constexpr Duration kSilentFor = 5s;

void SilentReplicaLog::tick(const FleetSnapshot &fleet, Mono now)
{
    m_told.removeIf([&fleet](const InstanceKey &key) { return !fleet.servers.contains(key); });
    for (const ServerPtr &server : fleet.servers) {
        const Observation &seen = server->observation;
        const InstanceKey &key = server->key();
        // After a fault of this machine, such as a failed name lookup, the observation from before the silence is restored.
        if (seen.valid() && seen.lastAnswered > now - kSilentFor && m_told.remove(key))
            logWarning(QStringLiteral("The replica %1 is reachable again.").arg(key.toString()));
        const bool isSilent = (seen.contact == Contact::Unreachable || seen.contact == Contact::Hanging)
            && now - seen.failingSince >= kSilentFor;
        if (!isSilent || server->depth == 0 || server->marks.downtime || m_told.contains(key)
            || !fleet.clusterOf(key)->replicasOf(key).isEmpty())
            continue;
        m_told.insert(key);
        logWarning(QStringLiteral("The replica %1 is unreachable: %2").arg(key.toString(), seen.errorText));
    }
}

} // namespace baton
