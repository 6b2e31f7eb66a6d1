// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/clock.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/recoveries/planlog.h"

namespace baton {

/// Keeps the records of the cluster and of Plan::managedMasters while a plan runs. A value; any thread.
struct DurabilityRecords {
    PlanLog &plans;
    DecisionLog &decisions;
    const Clock &clock;
    QString originator;

    /// Before the promotion: the successor is the cluster's master, in a new epoch. Under a policy, that is the step RecordAcknowledgers.
    Status storeMasterChange(const QString &uid, const Plan &plan) const;
    /// The beginning of a rollback: the old master is the master again, and its successor has no record.
    Status withdrawMasterChange(const QString &uid, const Plan &plan) const;
    /// Whether the master change is stored, and not withdrawn. True in doubt.
    bool isMasterChangeStored(const Plan &plan) const;
    /// Stores what must be stored before the step changes its target. Returns whether that may be writable only with semi-sync.
    Result<bool> prepare(const Plan &plan, const Step &step, const Instance &target, bool isPromoted) const;
    /// The latter alone, for a rollback. True in doubt.
    bool needsSemiSync(const InstanceKey &server) const;
    /// Gives DurabilityKeeper a moment to take the server out of its master's record, because it would block a failover while it is down.
    void awaitRemoval(const Plan &rebuild) const;
};

} // namespace baton
