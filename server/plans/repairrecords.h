// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/repair/leftovers.h"
#include "server/core/clock.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/recoveries/planlog.h"

namespace baton {

/// The repair that is stored for a server, without what later plans have overridden. NotFound if there is none.
Result<PendingRepair> pendingRepairOf(PlanLog &plans, const InstanceKey &server);

/// Stores what is left undone in the records of the servers. A value; any thread.
struct RepairRecords {
    PlanLog &plans;
    DecisionLog &decisions;
    const Clock &clock;
    QString originator;

    /// Combines them with those that the servers have already.
    Status add(const Repairs &repairs) const;
};

} // namespace baton
