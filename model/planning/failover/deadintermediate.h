// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/failover/deadmaster.h"

namespace baton {

/// Gives the replicas of a dead intermediate master, or of a dead member of a replication group, other masters: each the best one that
/// can take it. An error when none can be moved. `terms.successor`: only below that server.
Result<Plan> planDeadIntermediate(const Cluster &cluster, const InstanceKey &failed, const Policy &policy,
                                  PlanPhase phase, const FailoverTerms &terms);

} // namespace baton
