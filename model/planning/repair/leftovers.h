// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/pendingrepair.h"
#include "model/planning/recovery.h"

#include <QMap>

namespace baton {

// What a plan has left undone on each server.

using Repairs = QMap<InstanceKey, PendingRepair>;

/// How a plan has ended.
struct PlanEnd {
    const Plan &plan;
    bool isSuccessful = false;
    QList<StepRecord> steps{};      ///< all that were tried, oldest first
    QList<StepRecord> unrestored{}; ///< those whose effect should have been undone and may remain, oldest first
    QList<InstanceKey> left{};      ///< servers that the plan went on without (OnFailure::LeaveTarget)
    Wall at{};
};

bool changesReadOnly(StepKind kind);

/// Whether somebody else has given the server another source between two of these steps.
bool isRepointedBetween(const QList<StepRecord> &steps, const InstanceKey &server);

Repairs repairsAfter(const PlanEnd &end);

/// The repair without the settings that these steps have changed since. They are of plans that have succeeded.
PendingRepair withoutOverridden(PendingRepair repair, const QList<Step> &later);

/// For a server that has a repair already. The earlier one has the settings from before both plans.
PendingRepair combinedRepair(const PendingRepair &earlier, const PendingRepair &later);

} // namespace baton
