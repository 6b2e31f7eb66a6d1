// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

// The servers of a cluster that are outside the tree of its master.

namespace baton {

/// Whether it is reachable, writable and without a source, and no recovery has replaced it.
bool isWritableMaster(const Server &server);

/// Without an alias, the name of a present or former master stands in for it.
bool hasChosenAlias(const Cluster &tree);

/// Whether the root of the tree is a writable master with the data of its cluster.
bool isLedByWriter(const Cluster &tree);

/// The tree with its relatives, other masters and their pause. `family` may include the tree itself.
Cluster withRelatives(Cluster tree, const QList<ClusterPtr> &family);

/// The tree under which the servers of `tree` are reported: that of their cluster's master. A second master stands for itself.
ClusterPtr homeOf(const FleetSnapshot &fleet, const ClusterPtr &tree);

/// The servers that have `home` as that, and are in other trees. Ordered by key.
QList<ServerPtr> serversApart(const FleetSnapshot &fleet, const ClusterPtr &home);

/// `home` with the alias of its cluster. In a switchover, that passes to the new master only a moment after the promotion.
ClusterPtr withAliasOfCluster(const FleetSnapshot &fleet, const ClusterPtr &home);

/// For a member whose replication was reset, and that is no master: the master of its cluster. Invalid for other trees.
InstanceKey masterLeftBy(const Cluster &tree);

/// The cluster's replaced masters that were writable when they last responded. Each is a tree of its own, but applications may still
/// write to it.
QList<ServerPtr> writableOldMasters(const Cluster &tree);

/// Those of them that respond, and Cluster::otherMasters.
QList<InstanceKey> otherWriters(const Cluster &tree);
/// In a split brain: another writable master of that server's cluster. Otherwise invalid.
InstanceKey otherWriterBeside(const FleetSnapshot &fleet, const InstanceKey &server);

} // namespace baton
