// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

namespace baton {

/// The cluster that the plan changes; for a rejoin, the one that the server joins. Null if the fleet does not have it.
ClusterPtr clusterChangedBy(const Plan &plan, const FleetSnapshot &fleet);

/// That cluster once each step has succeeded, the replicas have caught up, and a durability policy has chosen who acknowledges.
/// The result has one cluster. Its `servers` also include those that have left it.
FleetSnapshot fleetAfter(const Plan &plan, const Cluster &cluster, const FleetSnapshot &fleet, const Policy &policy);

} // namespace baton
