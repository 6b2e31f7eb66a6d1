// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "server/steps/serverjobs.h"

namespace baton {

/// Asks the two servers of a clone before it deletes anything. An error if the copy would lack rows or would wait for a lock; what
/// cannot be ruled out becomes a warning. A copy that is forced without those rows gets a tag. Other plans are returned as they are.
Result<Plan> withCloneChecked(ServerJobs &jobs, Plan plan, const FleetSnapshot &fleet);

} // namespace baton
