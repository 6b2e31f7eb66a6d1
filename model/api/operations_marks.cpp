// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/operationrows.h"

namespace baton {

// Rows read as a table.
// clang-format off
std::vector<Operation> markRows()
{
    return {
        {OperationId::BeginDowntime, "begin-downtime", Right::Write, Where::Leader,
         {"/api/begin-downtime/:host/:port/:owner/:reason", "/api/begin-downtime/:host/:port/:owner/:reason/:duration"},
         {}, Packing::Response, "InstanceKey",
         "Keep a server out of automatic recovery for 30s, 10m, 2h, 1d, 1w; ten minutes without a duration"},
        {OperationId::EndDowntime, "end-downtime", Right::Write, Where::Leader,
         {"/api/end-downtime/:host/:port"},
         {}, Packing::Response, "InstanceKey",
         "Let a server be recovered again"},
        {OperationId::BeginMaintenance, "begin-maintenance", Right::Write, Where::Leader,
         {"/api/begin-maintenance/:host/:port/:owner/:reason"},
         {}, Packing::Response, "InstanceKey",
         "Lock a server against other operations for ten minutes"},
        {OperationId::EndMaintenance, "end-maintenance", Right::Write, Where::Leader,
         {"/api/end-maintenance/:host/:port", "/api/end-maintenance/:maintenanceKey"},
         {}, Packing::Response, "InstanceKey|number",
         "Unlock a server, by name or by the id of the lock"},
        {OperationId::InMaintenance, "in-maintenance", Right::Read, Where::Leader,
         {"/api/in-maintenance/:host/:port"},
         {}, Packing::Response, "string",
         "Whether a server is locked"},
        {OperationId::MaintenanceList, "maintenance", Right::Read, Where::Leader,
         {"/api/maintenance"},
         {}, Packing::Bare, "[Maintenance]",
         "Locks that are held"},
        {OperationId::RegisterCandidate, "register-candidate", Right::Write, Where::Leader,
         {"/api/register-candidate/:host/:port/:promotionRule"},
         {}, Packing::Response, "InstanceKey",
         "Set a promotion rule: prefer, neutral, prefer_not, must_not"},
        {OperationId::RegisterHostnameUnresolve, "register-hostname-unresolve", Right::Write, Where::Leader,
         {"/api/register-hostname-unresolve/:host/:port/:virtualname"},
         {}, Packing::Response, "InstanceKey",
         "Give a server's host the virtual name that replicas are pointed to"},
        {OperationId::DeregisterHostnameUnresolve, "deregister-hostname-unresolve", Right::Write, Where::Leader,
         {"/api/deregister-hostname-unresolve/:host/:port"},
         {}, Packing::Response, "InstanceKey",
         "Remove a host's virtual name"},
        {OperationId::BulkPromotionRules, "bulk-promotion-rules", Right::Read, Where::Leader,
         {"/api/bulk-promotion-rules"},
         {}, Packing::Bare, "[CandidateDatabaseInstance]|null",
         "All registered promotion rules"},
        {OperationId::BulkInstances, "bulk-instances", Right::Read, Where::Leader,
         {"/api/bulk-instances"},
         {}, Packing::Bare, "[InstanceKey]|null",
         "Keys of all servers"},
        {OperationId::Forget, "forget", Right::Write, Where::Leader,
         {"/api/forget/:host/:port"},
         {}, Packing::Response, "InstanceKey",
         "Stop monitoring a server"},
        {OperationId::ForgetCluster, "forget-cluster", Right::Write, Where::Leader,
         {"/api/forget-cluster/:clusterHint"},
         {}, Packing::Response, "null",
         "Stop monitoring all servers of a cluster"},
        {OperationId::SetClusterAlias, "set-cluster-alias", Right::Write, Where::Leader,
         {"/api/set-cluster-alias/:clusterName"},
         {{"alias", "the name people use; empty withdraws it"}}, Packing::Response, "null",
         "Give a cluster a name of your choice"},
        {OperationId::Audit, "audit", Right::Read, Where::Leader,
         {"/api/audit", "/api/audit/:page", "/api/audit/instance/:host/:port", "/api/audit/instance/:host/:port/:page"},
         {}, Packing::Bare, "[Audit]",
         "The audit, newest first, 20 to a page"},
    };
}

std::vector<Operation> groupMarkRows()
{
    static constexpr QueryParameter kTag{"tag", "name or name=value; wins over the path"};
    static constexpr QueryParameter kQuery{"tag", "comma-separated terms: name, name=value, ~name, ~name=value"};
    return {
        {OperationId::Tagged, "tagged", Right::Read, Where::Leader,
         {"/api/tagged"},
         {kQuery}, Packing::Bare, "[InstanceKey]",
         "Servers for which every term holds"},
        {OperationId::InstanceTags, "tags", Right::Read, Where::Leader,
         {"/api/tags/:host/:port"},
         {}, Packing::Bare, "[string]",
         "All tags of a server, as name=value"},
        {OperationId::TagValue, "tag-value", Right::Read, Where::Leader,
         {"/api/tag-value/:host/:port", "/api/tag-value/:host/:port/:tagName"},
         {kTag}, Packing::Bare, "string",
         "The value of one tag"},
        {OperationId::TagInstance, "tag", Right::Write, Where::Leader,
         {"/api/tag/:host/:port", "/api/tag/:host/:port/:tagName/:tagValue"},
         {kTag}, Packing::Response, "InstanceKey",
         "Add a tag, or overwrite it"},
        {OperationId::Untag, "untag", Right::Write, Where::Leader,
         {"/api/untag/:host/:port", "/api/untag/:host/:port/:tagName"},
         {kTag}, Packing::Response, "[InstanceKey]",
         "Remove a tag from a server"},
        {OperationId::UntagAll, "untag-all", Right::Write, Where::Leader,
         {"/api/untag-all", "/api/untag-all/:tagName/:tagValue"},
         {kTag}, Packing::Response, "[InstanceKey]",
         "Remove name=value from every server"},
        {OperationId::TopologyTags, "topology-tags", Right::Read, Where::Leader,
         {"/api/topology-tags/:clusterHint", "/api/topology-tags/:host/:port"},
         {}, Packing::Response, "string",
         "Text tree with tags"},
        {OperationId::SubmitPoolInstances, "submit-pool-instances", Right::Write, Where::Leader,
         {"/api/submit-pool-instances/:pool"},
         {{"instances", "comma-separated; empty clears the pool"}}, Packing::Response, "string",
         "Replace the members of a pool"},
        {OperationId::ClusterPoolInstances, "cluster-pool-instances", Right::Read, Where::Leader,
         {"/api/cluster-pool-instances/:clusterName", "/api/cluster-pool-instances/:clusterName/:pool"},
         {}, Packing::Response, "PoolInstancesMap",
         "Members of pools in a cluster"},
        {OperationId::HeuristicClusterPoolInstances, "heuristic-cluster-pool-instances", Right::Read, Where::Leader,
         {"/api/heuristic-cluster-pool-instances/:clusterName", "/api/heuristic-cluster-pool-instances/:clusterName/:pool"},
         {}, Packing::Response, "[Instance]",
         "Reachable servers of a cluster that are in a pool"},
        {OperationId::HeuristicClusterPoolLag, "heuristic-cluster-pool-lag", Right::Read, Where::Leader,
         {"/api/heuristic-cluster-pool-lag/:clusterName", "/api/heuristic-cluster-pool-lag/:clusterName/:pool"},
         {}, Packing::Response, "number",
         "The largest lag among them"},
        {OperationId::SubmitMastersToKvStores, "submit-masters-to-kv-stores", Right::Write, Where::Leader,
         {"/api/submit-masters-to-kv-stores", "/api/submit-masters-to-kv-stores/:clusterHint"},
         {}, Packing::Response, "[KVPair]|null",
         "Publish masters in kv_store, and in every store and proxy"},
    };
}

std::vector<Operation> acknowledgementRows()
{
    static constexpr QueryParameter kComment{"comment", "why; required"};
    return {
        {OperationId::AckRecovery, "ack-recovery", Right::Write, Where::Leader,
         {"/api/ack-recovery/cluster/:clusterHint", "/api/ack-recovery/cluster/alias/:clusterAlias", "/api/ack-recovery/instance/:host/:port", "/api/ack-recovery/:recoveryId", "/api/ack-recovery/uid/:uid"},
         {kComment}, Packing::Response, "string|InstanceKey",
         "Acknowledge the recoveries of a cluster or a server, or one by id or uid"},
        {OperationId::AckAllRecoveries, "ack-all-recoveries", Right::Write, Where::Leader,
         {"/api/ack-all-recoveries"},
         {kComment}, Packing::Response, "string",
         "Acknowledge every recovery"},
        {OperationId::BlockedRecoveries, "blocked-recoveries", Right::Read, Where::Leader,
         {"/api/blocked-recoveries", "/api/blocked-recoveries/cluster/:clusterName"},
         {}, Packing::Bare, "[BlockedTopologyRecovery]",
         "Recoveries held up now by one just made"},
        {OperationId::DisableGlobalRecoveries, "disable-global-recoveries", Right::Write, Where::Leader,
         {"/api/disable-global-recoveries"},
         {}, Packing::Response, "\"disabled\"",
         "Disable automatic recovery for all clusters"},
        {OperationId::EnableGlobalRecoveries, "enable-global-recoveries", Right::Write, Where::Leader,
         {"/api/enable-global-recoveries"},
         {}, Packing::Response, "\"enabled\"",
         "Enable automatic recovery again"},
        {OperationId::CheckGlobalRecoveries, "check-global-recoveries", Right::Read, Where::Leader,
         {"/api/check-global-recoveries"},
         {}, Packing::Response, "\"enabled\"|\"disabled\"",
         "Whether automatic recovery is disabled"},
    };
}

// clang-format on

} // namespace baton
