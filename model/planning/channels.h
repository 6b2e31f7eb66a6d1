// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"

#include <functional>

namespace baton {

// A replica with several masters has one channel into each of their trees. A plan for one tree sees it with that tree's channel only.

/// The fleet as seen from one cluster: a replica that reads from this cluster by a further channel has that channel as its main link.
FleetSnapshot seenFrom(const FleetSnapshot &fleet, const QString &clusterName);

/// The cluster together with its guests: multi-source replicas that read from it, but have their place in another tree. They keep the name
/// of their own cluster.
Cluster withGuests(const FleetSnapshot &fleet, Cluster cluster);

/// Sets the channel of every step on a multi-source replica: that of its main link, as `find` shows the server.
void nameChannels(Plan &plan, const std::function<ServerPtr(const InstanceKey &)> &find);

/// Why the GTID position of a multi-source `replica` does not tell its place in the tree of these servers: on MariaDB all channels share
/// one position for each GTID domain, and another of its masters writes in the same domain. Empty when none does, or that is unknown.
Phrase sharedDomain(const Instance &replica, const QList<const Instance *> &tree);

/// Why a MySQL `replica` that uses coordinates cannot change to GTID below `master`: it began to replicate in the middle of a binary log,
/// and by GTID it would now get the older transactions that it left out. Empty when it can.
Phrase leftOutObstacle(const Instance &replica, const Instance &master);

} // namespace baton
