// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// Whether it is reachable, writable and without a source, and no recovery has replaced it.
bool isWritableMaster(const Server &server);

/// Observation::origin for a new observation of a server.
Origin originAfter(const Server &before, const Server &after, const QHash<InstanceKey, ServerPtr> &servers);

/// For a read-only tree whose root was a replica until its replication was reset: the master of the cluster that it has left. Invalid for
/// other trees, and for one with an alias of its own.
InstanceKey masterLeftBy(const Cluster &tree);

/// For a master that is alone and accepts no writes: the former replica that somebody has promoted by hand.
InstanceKey successorByHand(const Cluster &tree);

/// Sets Cluster::otherMasters. Two trees were one cluster if they have, or have had, a name in common.
void findOtherMasters(QList<Cluster> &clusters);

} // namespace baton
