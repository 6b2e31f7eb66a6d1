// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/proxyfacts.h"
#include "model/planning/plan/plan.h"
#include "model/topology/policy.h"

namespace baton {

/// A switchover that has held traffic for this long is rolled back, because a proxy lets clients wait for about ten seconds.
constexpr Duration kLongestHold = 8s;

/// Step::text of a HoldTraffic that kills the sessions that remain after its budget. Without it, the step fails.
inline constexpr QStringView kKillsSessions = u"kill";

/// Adds the steps that hold and release traffic to a graceful switchover, and warnings about the proxies that do not hold it.
/// `proxies`: the names of those at which this process can hold the master's traffic now. Other plans are returned as they are.
Plan withHeldTraffic(Plan plan, const QStringList &proxies, const Policy &policy);

bool holdsTraffic(const Plan &plan);

/// What will not drain at a proxy, and why.
Phrases drainWarnings(const ProxyFacts &proxy);

/// The settings that are missing for all proxies of the cluster to hold its traffic.
QStringList missingForHold(const QString &alias, const Policy &policy);

} // namespace baton
