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

/// The cluster in which a replica that uses coordinates and receives nothing more counts as if it used GTID. That needs an empty relay log,
/// or a replica with GTID that has received as much. Where no replica uses GTID, the cluster is as it was.
Cluster withCountedReplicas(const Cluster &cluster, const InstanceKey &master);

} // namespace baton
