// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

namespace baton {

/// Whether the purpose of the command is that the replica receives nothing, or no longer meets the policy's requirements.
bool endsAcknowledging(const ChangeOrder &order);

/// For a change that takes the last acknowledging replica from a master with a durability policy. Puts a stage in front of the plan that
/// lets another replica acknowledge, or else the master go on alone, and warns of what is given up. Under `strict`, a change without
/// another replica is an error, unless its purpose is to stop the replica. `fleet`: the topology before the change.
Status keepCommitsFlowing(Plan &plan, const FleetSnapshot &fleet, const Policy &policy);

} // namespace baton
