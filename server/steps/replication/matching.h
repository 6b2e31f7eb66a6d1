// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/replication/moving.h"

namespace baton {

/// Where the successor stood when these steps made it writable; empty if they did not, or if it was writable before.
PromotionPoint promotionPointIn(const QList<StepRecord> &steps, const InstanceKey &successor);

/// The position in the binlog of `step.other` from which the target of a Match continues. The target's replication is stopped.
Result<Place> matchedPlace(ServerJobs &jobs, const Step &step, const StepOptions &options);

} // namespace baton
