// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/operationrows.h"

namespace baton {

// Rows read as a table.
// clang-format off
std::vector<Operation> clusterRows()
{
    return {
        {OperationId::Cluster, "cluster", Right::Read, Where::Leader,
         {"/api/cluster/:clusterHint", "/api/cluster/alias/:clusterAlias", "/api/cluster/instance/:host/:port"},
         {}, Packing::Bare, "[Instance]", "All instances of a cluster"},
        {OperationId::ClusterInfo, "cluster-info", Right::Read, Where::Leader,
         {"/api/cluster-info/:clusterHint", "/api/cluster-info/alias/:clusterAlias"},
         {}, Packing::Bare, "ClusterInfo",
         "Summary of one cluster"},
        {OperationId::Clusters, "clusters", Right::Read, Where::Leader, {"/api/clusters"}, {},
         Packing::Bare, "[string]|null", "Names of all clusters"},
        {OperationId::ClustersInfo, "clusters-info", Right::Read, Where::Leader, {"/api/clusters-info"},
         {}, Packing::Bare, "[ClusterInfo]", "Summaries of all clusters"},
        {OperationId::Masters, "masters", Right::Read, Where::Leader, {"/api/masters"},
         {}, Packing::Bare, "[Instance]|null", "One writable master per cluster"},
        {OperationId::Master, "master", Right::Read, Where::Leader, {"/api/master/:clusterHint"},
         {}, Packing::Bare, "Instance", "Master of one cluster (writable preferred)"},
        {OperationId::Topology, "topology", Right::Read, Where::Leader,
         {"/api/topology/:clusterHint", "/api/topology/:host/:port"}, {}, Packing::Response, "string",
         "Text tree of a cluster"},
        {OperationId::TopologyTabulated, "topology-tabulated", Right::Read, Where::Leader,
         {"/api/topology-tabulated/:clusterHint", "/api/topology-tabulated/:host/:port"}, {},
         Packing::Response, "string", "Text tree with pipe-aligned columns"},
        {OperationId::ClusterOscReplicas, "cluster-osc-replicas", Right::Read, Where::Leader,
         {"/api/cluster-osc-replicas/:clusterHint", "/api/cluster-osc-slaves/:clusterHint"},
         {}, Packing::Bare, "[Instance]",
         "Replicas whose lag stands for the cluster in a schema change"},
        {OperationId::Downtimed, "downtimed", Right::Read, Where::Leader,
         {"/api/downtimed", "/api/downtimed/:clusterHint"},
         {}, Packing::Bare, "[Instance]",
         "Servers that are downtimed, of one cluster or of all"},
        {OperationId::SnapshotTopologies, "snapshot-topologies", Right::Write, Where::Leader,
         {"/api/snapshot-topologies"},
         {}, Packing::Response, "string",
         "Record all topologies as they are, for looking back"},
    };
}
// clang-format on

} // namespace baton
