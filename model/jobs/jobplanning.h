// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/jobs/job.h"
#include "model/planning/changes/changeorder.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

namespace baton {

struct JobRules {
    Policy policy;
    bool hasRestartHooks = false;
    bool publishesReaders = false;
    Duration drainTime = 10s; ///< RollingRestartDrainSeconds
    Duration timeout = 900s;  ///< RollingRestartTimeoutSeconds
};

/// The tasks of an order, or what is in the way. Pure, as is all that follows.
Result<JobPlan> planJob(const FleetSnapshot &fleet, const JobOrder &order, const JobRules &rules);

ChangeOrder switchoverOf(const JobOrder &order, const JobTask &task);

/// Fails unless the replica responds, replicates and has no errant transactions.
Status checkReplicaIsHealthy(const Server &replica, const JobRules &rules);

/// Fails unless all servers of the job are healthy, and the master keeps enough semi-sync replicas and a candidate while `server` is down.
Status checkMayRestart(const FleetSnapshot &fleet, const Job &job, const InstanceKey &server, const JobRules &rules);

} // namespace baton
