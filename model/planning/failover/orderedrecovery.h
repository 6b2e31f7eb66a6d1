// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/failover/deadmaster.h"

namespace baton {

/// Commands that replace a dead master even if transactions are lost; `recover-lite` runs no hooks.
inline constexpr QStringView kRecoverCommand = u"recover";
inline constexpr QStringView kRecoverLiteCommand = u"recover-lite";

/// An error that says why a server may not be dead: it answers (NotFound: there is nothing to recover from), or a replica is connected to
/// it.
Status looksDead(const FleetSnapshot &fleet, const Server &server);

/// The plan for a master that does not answer and that an operator wants to replace. The order sets `terms.successor`, and the loss of
/// transactions is accepted.
Result<Plan> planOrderedRecovery(const FleetSnapshot &fleet, const ChangeOrder &order, const InstanceKey &failed,
                                 const Policy &policy, PlanPhase phase, FailoverTerms terms = {});

} // namespace baton
