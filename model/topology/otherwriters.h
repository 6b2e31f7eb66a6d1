// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// The cluster's replaced masters that were writable when they last responded. Each is a cluster of its own, but
/// applications may still write to it.
QList<ServerPtr> writableOldMasters(const FleetSnapshot &fleet, const Cluster &cluster);

/// The servers that have left the cluster and accept writes now, unless an alias shows that they are separate on purpose.
QList<InstanceKey> otherWriters(const FleetSnapshot &fleet, const Cluster &cluster);

} // namespace baton
