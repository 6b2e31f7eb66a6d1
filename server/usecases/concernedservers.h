// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"

// The servers that are probed before a change is planned, besides those that it changes.

namespace baton {

/// Servers that may have moved since they were last seen: replicas that this server and its master report, replicas known below it,
/// the cluster's masters and their direct replicas, and the servers that took over from this one or from its master.
QList<InstanceKey> neighboursOf(const FleetSnapshot &fleet, const InstanceKey &key);

/// The members that somebody may have promoted a moment ago. One that has been down for longer would only delay the plan.
QList<InstanceKey> possibleMasters(const FleetSnapshot &fleet, const InstanceKey &key);

/// The servers whose replication account the plan reads. If one has just failed, another one is chosen.
QList<InstanceKey> accountHoldersOf(const Plan &plan);

} // namespace baton
