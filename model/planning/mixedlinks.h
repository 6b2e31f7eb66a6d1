// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

// A MariaDB tells which GTIDs it has received only where its link uses them. Of a replica that goes by coordinates they are known once it has
// applied everything.

/// The replicas of `master` that go by coordinates, and have received more than any with GTID: they have to apply it before they can be
/// compared. Not those that are delayed or stopped.
QList<ServerPtr> replicasToCount(const Cluster &cluster, const InstanceKey &master);

/// The cluster in which they count as if they used GTID, once they have applied everything and receive nothing more. Where no replica uses
/// GTID, it is as it was.
Cluster withCountedReplicas(const Cluster &cluster, const InstanceKey &master);

} // namespace baton
