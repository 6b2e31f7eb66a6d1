// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/api/changecommands.h"
#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

namespace baton {

/// The command that takes back the last move of a server; planned by planUndo().
constexpr QStringView kUndoCommand = u"undo";
/// The command that stops writes to one server.
constexpr QStringView kCloseCommand = u"set-read-only";

/// The steps that carry out an order, planned on the newest known state of the servers; or an error that names what is in the way. No
/// server is queried.
Result<Plan> planChange(const FleetSnapshot &fleet, const ChangeOrder &order, const Policy &policy);

/// The plan that takes back what `done` did. An error when one of the servers that it moved has another master by now.
Result<Plan> planUndo(const FleetSnapshot &fleet, const Plan &done, const ChangeOrder &order, const Policy &policy);

} // namespace baton
