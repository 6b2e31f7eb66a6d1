// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/finding.h"
#include "model/planning/failover/deadmaster.h"

namespace baton {

/// How one kind of change to a topology is planned.
struct Planner {
    QStringView kind;      ///< Plan::kind of what it makes
    QStringView auditType; ///< type of the audit entry that tells how the recovery ended
    AnalysisCode code;     ///< recorded when an operator asks for the recovery
    bool replacesMaster;   ///< another server takes writes afterwards, and the failed one must not
    Result<Plan> (*plan)(const Cluster &cluster, const InstanceKey &server, const Policy &policy, PlanPhase phase,
                         const FailoverTerms &terms);
};

/// Null for a kind that this program does not plan.
const Planner *plannerOf(QStringView kind);
/// The planner for the recovery from a finding; null for codes without a recovery (isActionable()).
const Planner *recoveryPlanner(AnalysisCode code);
/// The planner for the recovery from a server's death, whatever the analysis has found.
const Planner &plannerForDeathOf(const Cluster &cluster, const Server &server);

/// Names what may have only one recovery at a time: the cluster when its master is replaced, otherwise the server.
QString recoveryScope(AnalysisCode code, const InstanceKey &server, const QString &clusterName);

} // namespace baton
