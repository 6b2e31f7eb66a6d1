// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/topology/policy.h"
#include "server/usecases/ports.h"

namespace baton {

/// Questions about servers, answered from the fleet in memory. Main thread; never waits.
class Instances
{
public:
    Instances(const FleetView &fleet, const Policy &policy, const Clock &clock)
        : m_fleet(fleet)
        , m_policy(policy)
        , m_clock(clock)
    {
    }

    Result<ServerPtr> byKey(const InstanceKey &key) const;
    /// Direct replicas, by key; NotFound for an unknown server.
    Result<QList<ServerPtr>> replicasOf(const InstanceKey &key) const;
    /// Servers with a problem that are not downtimed; of clusters whose name or alias is `cluster` unless it is empty.
    QList<ServerPtr> problems(const QString &cluster) const;

private:
    const FleetView &m_fleet;
    const Policy &m_policy;
    const Clock &m_clock;
};

} // namespace baton
