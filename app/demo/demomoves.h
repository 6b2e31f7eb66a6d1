// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/demo/demofleet.h"
#include "model/assessment/assessment.h"
#include "model/planning/plan/plan.h"

#include <QJsonArray>

namespace baton {

FleetSnapshot demoSnapshot(const DemoFleet &fleet);
/// With what a leader would know of the clusters that have a durability policy.
FleetSnapshot demoLeaderSnapshot(const DemoFleet &fleet);
Policy demoPolicy();
/// The demo fleet has no hooks.
Result<Plan> withoutHooks(Result<Plan> plan);

/// As `/api/v2/destinations` answers for the made-up fleet.
QJsonArray demoDestinations(const DemoFleet &fleet, const InstanceKey &key, bool together);

/// What would happen in each cluster if its master died now, as the feed tells it.
QList<QJsonObject> demoReadiness(const DemoFleet &fleet, Mono now);

/// What the service would plan for an operation, given as the parts of its path; `last` is what `undo` takes back.
Result<Plan> demoPlan(const DemoFleet &fleet, const QStringList &operation, const Plan &last);

/// `running`: the failover that is being played; otherwise an empty plan.
QList<Assessment> demoAssessments(const DemoFleet &fleet, const Plan &running,
                                  const QHash<QString, QList<ClusterProblem>> &drainProblems, Mono now);
QJsonObject demoPreview(const DemoFleet &fleet, const Plan &plan, Mono now);

} // namespace baton
