// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/instances.h"

#include "model/gtid/divergence.h"
#include "model/planning/changes/rejoining.h"
#include "model/topology/fleetquestions.h"
#include "model/topology/serverstatus.h"

namespace baton {

/// Probes compare a server only with its source. An old master has none, so it is compared with the new master here.
static ServerPtr withErrantOfOldMaster(const FleetSnapshot &fleet, const ServerPtr &server)
{
    const Instance &instance = server->instance;
    const bool isIdle =
        isLostInRecovery(server->marks) || (instance.readOnly && fleet.replicasOf(server->key()).isEmpty());
    const ServerPtr master =
        isIdle && !instance.replication.master.isValid() ? successorOf(fleet, server->key()) : nullptr;
    const std::optional<Divergence> own = master ? divergenceFrom({master}, instance) : std::nullopt;
    if (!own || own->gtids.isEmpty())
        return server;
    Server compared = *server;
    compared.instance.gtidErrant = own->gtids;
    return std::make_shared<const Server>(std::move(compared));
}

Result<ServerPtr> Instances::byKey(const InstanceKey &key) const
{
    const FleetPtr fleet = m_fleet.fleet();
    if (const ServerPtr server = fleet->find(key))
        return withErrantOfOldMaster(*fleet, server);
    return Error{ErrorCode::NotFound,
                 QStringLiteral("Cannot read instance: %1. It is not known; discover it first.").arg(key.toString())};
}

Result<QList<ServerPtr>> Instances::replicasOf(const InstanceKey &key) const
{
    const FleetPtr fleet = m_fleet.fleet();
    BATON_TRY(server, byKey(key));
    const ClusterPtr cluster = fleet->clusterOf(server->key());
    return cluster ? cluster->replicasOf(server->key()) : QList<ServerPtr>();
}

QList<ServerPtr> Instances::problems(const QString &cluster) const
{
    const FleetPtr fleet = m_fleet.fleet();
    const Mono now = m_clock.now();
    const Wall wall = m_clock.wall();
    QList<ServerPtr> list;
    for (const ServerPtr &server : allServers(*m_fleet.fleet())) {
        if (server->marks.downtime)
            continue;
        if (!cluster.isEmpty() && server->clusterName != cluster) {
            const ClusterPtr owner = fleet->clusters.value(server->clusterName);
            if (!owner || owner->alias != cluster)
                continue;
        }
        if (hostMatches(m_policy.problemIgnoreHosts, server->key()))
            continue;
        if (!problemsOf(server->instance, m_policy, freshnessOf(server->observation, m_policy, now, wall)).isEmpty())
            list.append(server);
    }
    return list;
}

} // namespace baton
