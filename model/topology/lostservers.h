// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "model/topology/policy.h"

namespace baton {

/// Baton does not end the downtime that a recovery began before it is this old, unless newer probes show that the server replicates.
constexpr Duration kLostAtLeast = 60s;

/// The end of `lost-in-recovery` for a server that has kLostTag and no downtime; otherwise nothing. It may have passed.
std::optional<Wall> lostDowntimeToResume(const Marks &marks);

/// Servers that a recovery marked as lost and that work again: their newest check is valid, and either
/// they replicate from a server that is not lost itself, or they are a root and the only one that suggests its cluster alias. A master
/// that was replaced works again only when it replicates, directly or not, from the server that took its place.
QList<InstanceKey> foundAgain(const FleetSnapshot &fleet, const Policy &policy, Mono now, Wall wallNow);

/// Whether the downtime of a lost server needs renewal: Baton keeps its end about a year ahead, unless
/// MasterFailoverLostInstancesDowntimeMinutes sets a shorter one.
bool lostNeedRenewal(const FleetSnapshot &fleet, const Policy &policy, Wall wallNow);

} // namespace baton
