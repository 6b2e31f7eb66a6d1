// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/failover/deadmaster.h"
#include "model/planning/plan/planwriter.h"

namespace baton {

// Plans that keep a master which answers, and mend what keeps it from taking writes. Of `terms` they only use replacedBy and isMeantSo.

/// Makes a master writeable that is read-only although no server took over from it.
Result<Plan> planNonWriteableMaster(const Cluster &cluster, const InstanceKey &master, const Policy &policy,
                                    PlanPhase phase, const FailoverTerms &terms);

/// Lets as many replicas acknowledge as the master waits for: at least so many, or exactly (EnforceExactSemiSyncReplicas).
Result<Plan> planSemiSync(const Cluster &cluster, const InstanceKey &master, const Policy &policy, PlanPhase phase,
                          const FailoverTerms &terms);

/// For a master that is about to become writable: switches semi-sync on again if its restart has switched it off, and enough replicas can
/// acknowledge.
void writeSemiSyncRestore(PlanWriter &writer, const Cluster &cluster, const Server &master);

} // namespace baton
