// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/drains/drain.h"
#include "model/topology/policy.h"

namespace baton {

/// A cluster that a drain concerns.
struct ConcernedCluster {
    ClusterPtr cluster;
    /// In order. They include old masters and lost replicas, which are outside its tree.
    QList<InstanceKey> selected{};
    InstanceKey unplaced{}; ///< in a drain of a data centre: a server that may be there too
};

/// Ordered by alias.
QList<ConcernedCluster> concernedClusters(const DrainSelection &selection, const FleetSnapshot &fleet);

/// The servers that go off with those of this drain: those of earlier drains, and all that were called safe. A later drain is judged with
/// this one's servers, and so cannot make it unsafe.
QSet<InstanceKey> serversGoingOff(const Drain &drain, const QList<Drain> &all, const FleetSnapshot &fleet);

/// Whether it could acknowledge in the place of a drained replica.
bool canAcknowledgeInstead(const Server &replica, const Server &master, const Policy &policy);
/// Whether it is a replica whose acknowledgements a source would count, now or once a durability policy is protected again.
bool hasSemiSyncSource(const Cluster &cluster, const Server &server);

/// What has to change before the servers `off` can be switched off, and what that gives up. The state is Blocked if something is in the
/// way, and otherwise Working. It does not depend on whether the selected servers have their tags yet.
DrainedCluster forecastDrain(const ConcernedCluster &concerned, const DrainSelection &selection,
                             const QSet<InstanceKey> &off, const FleetSnapshot &fleet, const Policy &policy);

/// Whether a node is on a host that goes off with this drain.
bool isGoingOff(const BatonHost &host, const Drain &drain, const QList<Drain> &all);
/// Why Baton could not go on without those hosts; no code if it could.
Phrase obstacleInBaton(const Drain &drain, const QList<Drain> &all, const BatonHosts &baton);

} // namespace baton
