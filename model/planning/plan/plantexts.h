// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/failover/replicafates.h"

namespace baton {

/// The replicas of the plan with this fate, in the plan's order.
QList<InstanceKey> keysWith(const Plan &plan, ReplicaFate fate);

/// Whether the successor is to wait for acknowledgements as the failed master did: only when enough replicas will follow
/// that give them, because otherwise its first write would hang.
bool keepsSemiSync(const Plan &plan, const FailoverCase &c);

/// Whether it is delayed, and has not applied its relay log. To be detached, it would have to apply all of that at once.
bool holdsBackTransactions(const Instance &replica);

/// What an operator should know in advance: known loss, errant transactions, settings that limit the failover.
void addWarnings(Plan &plan, const FailoverCase &c);

/// The plan in one sentence.
Phrase summaryOf(const Plan &plan);

} // namespace baton
