// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/operationrows.h"

namespace baton {

// Rows read as a table.
// clang-format off
std::vector<Operation> recoveryRows()
{
    static constexpr QueryParameter kUnacknowledged{"unacknowledged", "true: only those that nobody has marked as handled"};
    return {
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
         "Problems seen, each with its evidence and blocker"},
        {OperationId::ListPublishedMasters, "published-masters", Right::Read, Where::Leader, {"/api/v2/masters"},
         {}, Packing::Bare, "PublishedMasters", "The masters that applications are notified of, and which store or proxy lacks one"},
        {OperationId::ReaderCheck, "reader-check", Right::Read, Where::Here, {"/api/v2/reader-check/:clusterAlias/:host/:port"},
         {}, Packing::Bare, "text", "For load balancers: 200 if the server is a published reader, else 503"},
        {OperationId::AuditTrail, "audit-trail", Right::Read, Where::Leader, {"/api/v2/audit"},
         {{"search", "words, all of which have to occur"}}, Packing::Bare, "AuditTrail",
         "Who did what, when and from where, newest first"},
        {OperationId::Timeline, "timeline", Right::Read, Where::Leader, {"/api/v2/timeline/:clusterHint"}, {},
         Packing::Bare, "[TopologyChange]", "How a cluster's servers changed their masters and states, oldest first"},
        {OperationId::Curves, "curves", Right::Read, Where::Leader,
         {"/api/v2/curves/instance/:host/:port", "/api/v2/curves/:clusterHint"}, {}, Packing::Bare, "Curves",
         "Lag and response time over the last six hours"},
        {OperationId::ListSessions, "sessions", Right::Write, Where::Leader, {"/api/v2/sessions/:host/:port"}, {},
         Packing::Bare, "[Session]", "The sessions of a server, with their statements"},
        {OperationId::ListBinaryLogs, "binary-logs", Right::Read, Where::Leader, {"/api/v2/binary-logs/:host/:port"}, {},
         Packing::Bare, "[BinaryLog]", "The binary logs of a server with their sizes, oldest first"},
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
    };
}
// clang-format on

} // namespace baton
