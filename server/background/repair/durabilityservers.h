// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/serverrecord.h"
#include "model/topology/fleet.h"
#include "server/steps/serverjobs.h"

namespace baton {

// Which servers DurabilityKeeper works on.

QList<ServerPtr> reachableReplicas(const Cluster &cluster, const InstanceKey &master);

/// The master's replicas, and those in its record. One of these may just have been attached, and still be shown in another cluster.
QList<InstanceKey> replicasToAsk(const Cluster &cluster, const InstanceKey &master, const ServerRecord &record);

/// Whether it is a former master, or a candidate that was not promoted, with a record that it no longer needs.
bool hasLeftoverRecord(const Server &server);

/// For a MariaDB whose threads are both stopped, so that a start would discard its relay log. Asks the servers for up to a second whether
/// those transactions are elsewhere too, and warns if not.
bool awaitRelayLogElsewhere(ServerJobs &jobs, FleetSnapshot fleet, const InstanceKey &master,
                            const InstanceKey &replica);

/// Waits for up to a second until the master has fewer than `clients` semi-sync clients. MySQL counts a replica's former connection
/// until the new one asks for the binary log. If the replica no longer acknowledges, that would look like an unknown client.
void awaitFewerClients(ServerJobs &jobs, const InstanceKey &master, int clients);

/// confirmedEntry() of those that respond.
QHash<InstanceKey, AckReplica> runsOf(const QList<ServerPtr> &replicas);
/// Whether one of them has semi-sync enabled, and `runs` lacks its present run.
bool hasNewRun(const QList<ServerPtr> &replicas, const QHash<InstanceKey, AckReplica> &runs);

} // namespace baton
