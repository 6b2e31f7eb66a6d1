// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/serversteps.h"

namespace baton {

/// Reads the server's state before a step or its rollback. It takes the server's lock first, and calls `guard` last, if there is one.
Status lookBeforeStep(ServerJob &job, StepKind kind, Extent extent, const DurabilityGuard &guard);

} // namespace baton
