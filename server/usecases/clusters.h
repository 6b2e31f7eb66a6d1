// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/json/clusterjson.h"
#include "model/topology/policy.h"
#include "server/usecases/ports.h"

namespace baton {

/// The master as far as is known; NotFound where Baton knows the master only by what its replicas say.
Result<ServerPtr> knownMaster(const Cluster &cluster);

/// Questions about clusters, answered from the fleet in memory. Main thread; never waits.
class Clusters
{
public:
    Clusters(const FleetView &fleet, const Policy &policy) : m_fleet(fleet), m_policy(policy) {}

    /// Ordered by name.
    QList<ClusterPtr> all() const;
    /// By name, alias or a member's `host:port`; NotFound names what was asked for.
    Result<ClusterPtr> byHint(const QString &hint) const;
    /// The same for reading: a fragment of a host name, with its port, also stands for the only known server that it fits.
    Result<ClusterPtr> toRead(const QString &hint) const;
    Result<ClusterPtr> byAlias(const QString &alias) const;
    Result<ClusterPtr> byMember(const InstanceKey &key) const;
    /// knownMaster(), writeable before read-only.
    Result<ServerPtr> master(const QString &hint) const;
    /// One writeable master per cluster, ordered by cluster name; clusters without one are left out.
    QList<ServerPtr> masters() const;
    /// With the recovery flags that the configuration gives it.
    ClusterInfo info(const Cluster &cluster) const { return clusterInfo(cluster, m_policy); }

private:
    const FleetView &m_fleet;
    const Policy &m_policy;
};

} // namespace baton
