// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/serversteps.h"

// A replica whose own replication account no longer works: it was given with START REPLICA, or its password has changed since.

namespace baton {

/// Whether the step has given its target a new master, to which it cannot log in.
bool isDeniedByMaster(const Step &step, const StepOutcome &outcome);

/// Gives the target the configured replication account. Returns `denied` if there is none.
StepOutcome retryWithConfiguredAccount(ServerJobs &jobs, const Step &step, const Policy &policy,
                                       const StepOutcome &denied);

} // namespace baton
