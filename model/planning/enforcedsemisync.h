// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

namespace baton {

/// Adds the steps that DetectSemiSyncEnforcedQuery asks for to a finished plan: the replicas that it starts acknowledge, and then the
/// master that it makes writable waits for them. Adds nothing under a durability policy.
void enforceSemiSync(Plan &plan, const FleetSnapshot &fleet, const Policy &policy);
void enforceSemiSync(Plan &plan, const Cluster &cluster, const Policy &policy);

} // namespace baton
