// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/operationrows.h"

namespace baton {

// Rows read as a table.
// clang-format off
std::vector<Operation> clusterRows()
{
    return {
        {OperationId::Problems, "problems", Right::Read, Where::Leader,
         {"/api/problems", "/api/problems/:clusterName"}, {}, Packing::Bare, "[Instance]|null",
         "Non-downtimed instances with problems"},
        {OperationId::Refresh, "refresh", Right::Write, Where::Leader,
         {"/api/refresh/:host/:port"},
         {}, Packing::Response, "InstanceKey",
         "Probe a server now"},
        {OperationId::MasterEquivalent, "master-equivalent", Right::Write, Where::Leader,
         {"/api/master-equivalent/:host/:port/:logFile/:logPos"},
         {}, Packing::Response, "[InstanceBinlogCoordinates]|null",
         "Recorded coordinates that mean the same position"},
        {OperationId::MaintenanceList, "maintenance", Right::Read, Where::Leader,
         {"/api/maintenance"},
         {}, Packing::Bare, "[Maintenance]",
         "Locks that are held"},
        {OperationId::SetClusterAlias, "set-cluster-alias", Right::Write, Where::Leader,
         {"/api/set-cluster-alias/:clusterName"},
         {{"alias", "the name people use; empty withdraws it"}}, Packing::Response, "null",
         "Give a cluster a name of your choice"},
        {OperationId::Audit, "audit", Right::Read, Where::Leader,
         {"/api/audit", "/api/audit/:page", "/api/audit/instance/:host/:port", "/api/audit/instance/:host/:port/:page"},
         {}, Packing::Bare, "[Audit]",
         "The audit, newest first, 20 to a page"},
        {OperationId::HeuristicClusterPoolLag, "heuristic-cluster-pool-lag", Right::Read, Where::Leader,
         {"/api/heuristic-cluster-pool-lag/:clusterName", "/api/heuristic-cluster-pool-lag/:clusterName/:pool"},
         {}, Packing::Response, "number",
         "The largest lag among them"},
        {OperationId::BlockedRecoveries, "blocked-recoveries", Right::Read, Where::Leader,
         {"/api/blocked-recoveries", "/api/blocked-recoveries/cluster/:clusterName"},
         {}, Packing::Bare, "[BlockedTopologyRecovery]",
         "Recoveries held up now by one just made"},
        {OperationId::Destinations, "destinations", Right::Read, Where::Leader,
         {"/api/v2/destinations/:host/:port"},
         {{"replicas", "1: for all its replicas together"}}, Packing::Bare, "[PossibleMaster]",
         "The servers that a server could be put below, each with the method, or with what is in the way"},
        {OperationId::OldMasters, "old-masters", Right::Read, Where::Leader, {"/api/v2/old-masters"}, {}, Packing::Bare,
         "[OldMaster]", "Replaced masters that have not rejoined, each with its cluster"},
        {OperationId::Assessments, "assessments", Right::Read, Where::Leader, {"/api/v2/assessments"}, {}, Packing::Bare,
         "[Assessment]", "The state and the problems of each cluster, the worst first"},
        {OperationId::PlanRuns, "plan-runs", Right::Read, Where::Leader, {"/api/v2/plan/:hash"}, {}, Packing::Bare,
         "[PlanRun]", "The latest runs of a plan, with their steps so far"},
    };
}
// clang-format on

} // namespace baton
