// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

#include <QSet>

namespace baton {

/// The server that `key` replicates from, by its newest answer; null when it has no master, or one that is not known.
ServerPtr masterOf(const FleetSnapshot &fleet, const InstanceKey &key);

/// The masters above a server, the nearest first, those that are not known included. In a ring each is named once.
QList<InstanceKey> mastersAbove(const FleetSnapshot &fleet, const InstanceKey &key);

/// The nearest master above `replica` that is `other` or a master above `other`; invalid when there is none.
InstanceKey commonMaster(const FleetSnapshot &fleet, const InstanceKey &replica, const InstanceKey &other);

/// The cluster of a server, with its servers as the fleet has them now; empty when `key` is not known.
Cluster clusterAround(const FleetSnapshot &fleet, const InstanceKey &key);

/// Puts servers that have got a master in another cluster into that one: the fleet's clusters may be older than its servers.
void placeAttachedLately(FleetSnapshot &fleet, const QSet<InstanceKey> &keys);

/// The fleet with one server replicating from another master.
void placeBelow(FleetSnapshot &fleet, const InstanceKey &key, const InstanceKey &master);

} // namespace baton
