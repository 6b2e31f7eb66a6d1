// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/operationrows.h"

namespace baton {

// Rows read as a table.
// clang-format off
std::vector<Operation> recoveryRows()
{
    static constexpr QueryParameter kUnacknowledged{"unacknowledged", "true: only those nobody acknowledged"};
    return {
        {OperationId::ReplicationAnalysis, "replication-analysis", Right::Read, Where::Leader,
         {"/api/replication-analysis", "/api/replication-analysis/:clusterName",
          "/api/replication-analysis/instance/:host/:port"},
         {}, Packing::Response, "[ReplicationAnalysis]", "Problems seen, downtimed ones too"},
        {OperationId::Recover, "recover", Right::Write, Where::Leader,
         {"/api/recover/:host/:port", "/api/recover/:host/:port/:candidateHost/:candidatePort"},
         {{"skipProcesses", "true: no hooks run"}, kPlan, kConfirm, kRequestId}, Packing::Response, "InstanceKey",
         "Recover a dead master now, although something may be missing; answers the new master"},
        {OperationId::RecoverLite, "recover-lite", Right::Write, Where::Leader,
         {"/api/recover-lite/:host/:port", "/api/recover-lite/:host/:port/:candidateHost/:candidatePort"}, {kPlan, kConfirm, kRequestId},
         Packing::Response, "InstanceKey", "The same without hooks"},
        {OperationId::AuditRecovery, "audit-recovery", Right::Read, Where::Leader,
         {"/api/audit-recovery", "/api/audit-recovery/:page", "/api/audit-recovery/id/:id",
          "/api/audit-recovery/uid/:uid", "/api/audit-recovery/cluster/:clusterName",
          "/api/audit-recovery/cluster/:clusterName/:page", "/api/audit-recovery/alias/:clusterAlias",
          "/api/audit-recovery/alias/:clusterAlias/:page"},
         {kUnacknowledged}, Packing::Bare, "[TopologyRecovery]", "Recoveries, newest first, 20 to a page"},
        {OperationId::AuditRecoverySteps, "audit-recovery-steps", Right::Read, Where::Leader,
         {"/api/audit-recovery-steps/:uid"}, {}, Packing::Bare, "[TopologyRecoveryStep]",
         "Lines logged by one recovery"},
        {OperationId::RecoveryDossier, "recovery", Right::Read, Where::Leader, {"/api/v2/recovery/:uid"}, {},
         Packing::Bare, "RecoveryDossier", "One recovery with its plan, its steps as executed and its log"},
        {OperationId::Findings, "findings", Right::Read, Where::Leader,
         {"/api/v2/findings", "/api/v2/findings/:clusterHint"}, {}, Packing::Bare, "[FindingView]",
         "Problems seen, each with its evidence and the gate"},
        {OperationId::Readiness, "readiness", Right::Read, Where::Leader,
         {"/api/v2/readiness", "/api/v2/readiness/:clusterHint"}, {}, Packing::Bare, "[Readiness]",
         "What would happen in each cluster if its master died now"},
        {OperationId::ListPublishedMasters, "published-masters", Right::Read, Where::Leader, {"/api/v2/masters"},
         {}, Packing::Bare, "PublishedMasters", "The masters that applications are told of, and which store or proxy lacks one"},
        {OperationId::History, "history", Right::Read, Where::Leader,
         {"/api/v2/history/instance/:host/:port", "/api/v2/history/:clusterHint"}, {}, Packing::Bare, "[Happening]",
         "Recoveries and audited operations of a server or a cluster, newest first"},
        {OperationId::Explain, "explain", Right::Read, Where::Leader, {"/api/v2/explain/:clusterHint"},
         {}, Packing::Bare, "Explanation", "Why a cluster is, or is not, being recovered"},
        {OperationId::AuditFailureDetection, "audit-failure-detection", Right::Read, Where::Leader,
         {
          "/api/audit-failure-detection",
          "/api/audit-failure-detection/:page",
          "/api/audit-failure-detection/id/:id",
          "/api/audit-failure-detection/alias/:clusterAlias",
          "/api/audit-failure-detection/alias/:clusterAlias/:page"},
         {}, Packing::Bare, "[TopologyRecovery]",
         "Failures detected, newest first, 20 to a page"},
        {OperationId::AnalysisChangelog, "replication-analysis-changelog", Right::Read, Where::Leader,
         {"/api/replication-analysis-changelog"},
         {}, Packing::Bare, "[ReplicationAnalysisChangelog]|null",
         "How the analysis of each server changed"},
        {OperationId::ActiveClusterRecovery, "active-cluster-recovery", Right::Read, Where::Leader,
         {"/api/active-cluster-recovery/:clusterName"},
         {}, Packing::Bare, "[TopologyRecovery]",
         "Recoveries of a cluster that have not ended"},
        {OperationId::RecentlyActiveClusterRecovery, "recently-active-cluster-recovery", Right::Read, Where::Leader,
         {"/api/recently-active-cluster-recovery/:clusterName"},
         {}, Packing::Bare, "[TopologyRecovery]",
         "Recoveries of a cluster that ended within five minutes"},
        {OperationId::RecentlyActiveInstanceRecovery, "recently-active-instance-recovery", Right::Read, Where::Leader,
         {"/api/recently-active-instance-recovery/:host/:port"},
         {}, Packing::Bare, "[TopologyRecovery]",
         "Recoveries within five minutes that promoted a server"},
        {OperationId::AutomatedRecoveryFilters, "automated-recovery-filters", Right::Read, Where::Leader,
         {"/api/automated-recovery-filters"},
         {}, Packing::Response, "RecoveryFilters",
         "The filters of automatic recovery as configured"},
        {OperationId::ExplainInstance, "explain-instance", Right::Read, Where::Leader,
         {"/api/v2/explain/instance/:host/:port"},
         {}, Packing::Bare, "Explanation",
         "What is known of a server, and why it is, or is not, being recovered"},
    };
}
// clang-format on

} // namespace baton
