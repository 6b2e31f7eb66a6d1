// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "server/steps/serverjobs.h"

namespace baton {

/// Asks the two servers of a clone before it deletes anything. An error if the copy would lack rows or would wait for a lock; what
/// cannot be ruled out becomes a warning of the plan. Passes for other plans.
Status checkClone(ServerJobs &jobs, Plan &plan, const FleetSnapshot &fleet);

} // namespace baton
