// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"
#include "server/steps/serversteps.h"

namespace baton {

/// For each server that the plan attaches and for which no working replication account can be found: why, and the remedy.
Phrases missingAccounts(ServerJobs &jobs, const Plan &plan, const FleetSnapshot &fleet, const Policy &policy);

} // namespace baton
