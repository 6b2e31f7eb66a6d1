// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

#include <atomic>

namespace baton {

struct Settings;

/// Logs a warning if no account for the servers is configured.
void warnOfMissingAccount(const Settings &settings);

/// Warns, once for each master, of replicas that discovery does not find without DiscoverByShowSlaveHosts.
class MissingReplicaLog
{
public:
    explicit MissingReplicaLog(bool asksReplicaHosts) : m_asksReplicaHosts(asksReplicaHosts) {}

    /// Once a second, on one thread.
    void tick(const FleetSnapshot &fleet, Mono now);
    /// Any thread.
    void reconfigure(bool asksReplicaHosts) { m_asksReplicaHosts = asksReplicaHosts; }

private:
    struct Master {
        qsizetype explained =
            0; ///< the most readers that were found or warned of: a replica's connection lingers after it has moved
        Mono missingSince = kNever;
    };

    std::atomic<bool> m_asksReplicaHosts;
    QHash<InstanceKey, Master> m_masters;
};

} // namespace baton
