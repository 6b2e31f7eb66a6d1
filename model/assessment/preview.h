// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/assessment/assessment.h"
#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

namespace baton {

/// The plan as JSON, with `afterwards` and `danger`, which api.md describes. A pure function.
QJsonObject previewJson(const Plan &plan, const FleetSnapshot &fleet, const Policy &policy, Mono now);

/// The error's own reason, or else its kind, with its message as the argument.
Phrase reasonOf(const Error &error);

/// For a terminal: a line for each problem that the plan of that preview adds.
QStringList afterwardsLines(const QJsonObject &preview);

/// `name` is what the user types to confirm. Null without a code.
QJsonValue dangerJson(const Phrase &danger, const QString &name);

bool hasStepOf(const Plan &plan, StepKind kind);

} // namespace baton
