// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/operationrows.h"

namespace baton {

// Rows read as a table.
// clang-format off
std::vector<Operation> instanceRows()
{
    return {
        {OperationId::Instance, "instance", Right::Read, Where::Leader, {"/api/instance/:host/:port"},
         {},
         Packing::Bare, "Instance", "One instance as last seen"},
        {OperationId::InstanceReplicas, "instance-replicas", Right::Read, Where::Leader,
         {"/api/instance-replicas/:host/:port"}, {}, Packing::Bare, "[Instance]",
         "Direct replicas of a server"},
        {OperationId::AllInstances, "all-instances", Right::Read, Where::Leader, {"/api/all-instances"},
         {}, Packing::Bare, "[Instance]", "Every known instance"},
        {OperationId::Problems, "problems", Right::Read, Where::Leader,
         {"/api/problems", "/api/problems/:clusterName"}, {}, Packing::Bare, "[Instance]|null",
         "Non-downtimed instances with problems"},
        {OperationId::Discover, "discover", Right::Write, Where::Leader, {"/api/discover/:host/:port"},
         {}, Packing::Response, "Instance", "Probe a server now and start tracking it"},
        {OperationId::AsyncDiscover, "async-discover", Right::Write, Where::Leader,
         {"/api/async-discover/:host/:port"}, {}, Packing::Response, "null",
         "Start tracking a server and return at once"},
        {OperationId::Search, "search", Right::Read, Where::Leader,
         {"/api/search/:searchString", "/api/search"},
         {{"s", "the text, where the path has none"}}, Packing::Bare, "[Instance]",
         "Servers by a part of host, cluster, version or alias, or by port or server id"},
        {OperationId::Refresh, "refresh", Right::Write, Where::Leader,
         {"/api/refresh/:host/:port"},
         {}, Packing::Response, "InstanceKey",
         "Probe a server now"},
        {OperationId::CanReplicateFrom, "can-replicate-from", Right::Read, Where::Leader,
         {"/api/can-replicate-from/:host/:port/:belowHost/:belowPort"},
         {}, Packing::Response, "InstanceKey",
         "Whether a server could replicate from another"},
        {OperationId::CanReplicateFromGtid, "can-replicate-from-gtid", Right::Read, Where::Leader,
         {"/api/can-replicate-from-gtid/:host/:port/:belowHost/:belowPort"},
         {}, Packing::Response, "InstanceKey",
         "The same by GTID"},
        {OperationId::LocateGtidErrant, "locate-gtid-errant", Right::Read, Where::Leader,
         {"/api/locate-gtid-errant/:host/:port"},
         {}, Packing::Response, "[string]",
         "Binary logs that hold transactions the master does not have"},
        {OperationId::LastPseudoGtid, "last-pseudo-gtid", Right::Write, Where::Leader,
         {"/api/last-pseudo-gtid/:host/:port"},
         {}, Packing::Response, "string",
         "The newest Pseudo-GTID entry in a server's logs"},
        {OperationId::RestartReplicaStatements, "restart-replica-statements", Right::Write, Where::Leader,
         {"/api/restart-replica-statements/:host/:port", "/api/restart-slave-statements/:host/:port"},
         {{"q", "a statement to put between stop and start"}}, Packing::Response, "[string]",
         "Statements that stop and start replication around another"},
        {OperationId::MasterEquivalent, "master-equivalent", Right::Write, Where::Leader,
         {"/api/master-equivalent/:host/:port/:logFile/:logPos"},
         {}, Packing::Response, "[InstanceBinlogCoordinates]|null",
         "Recorded coordinates that mean the same position"},
        {OperationId::Resolve, "resolve", Right::Read, Where::Leader,
         {"/api/resolve/:host/:port"},
         {}, Packing::Response, "InstanceKey",
         "Resolve a host name and try its port"},
    };
}
// clang-format on

} // namespace baton
