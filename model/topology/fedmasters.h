// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// Whether the server wrote one of these transactions itself.
bool hasOwnWrites(const Instance &instance, const QString &gtids);

/// Whether a server that replicates from another one of its cluster is a master as well (a fed master): it is not read-only, has
/// replicas, and keeps writing transactions that its own master lacks. Its replicas have these too, so they cannot be moved below that
/// master. A former master of the cluster does not count.
bool isFedMaster(const Cluster &cluster, const Server &server);

/// The servers that matter when `server` dies: for a fed master the tree below it, as a cluster that is named after it and whose root
/// replicates from outside; for every other server the whole cluster.
Cluster treeLedBy(const InstanceKey &server, const Cluster &cluster);

/// The cluster, then the tree of each fed master in it.
QList<ClusterPtr> withFedTrees(const ClusterPtr &cluster);

/// Whether the root of a tree is a master although it replicates from a server outside. It is not if its GTIDs show that nothing was
/// ever written there: then read_only was only forgotten. A server that Baton promoted need not have written yet.
bool isExternallyFedMaster(const Cluster &cluster, const Server &server);

} // namespace baton
