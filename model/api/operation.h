// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <span>
#include <string_view>
#include <vector>

namespace baton {

/// One name per operation, for the code that serves, calls or prints it.
enum class OperationId {
    AbortJob,
    AccessToken,
    AckAllRecoveries,
    AckRecovery,
    ActiveClusterRecovery,
    Agents,
    AllInstances,
    AnalysisChangelog,
    AsyncDiscover,
    Audit,
    AuditFailureDetection,
    AuditRecovery,
    AuditRecoverySteps,
    AuditTrail,
    AutomatedRecoveryFilters,
    BackendMetrics,
    BackendMetricsAggregated,
    BeginDowntime,
    BeginMaintenance,
    BlockedRecoveries,
    BulkInstances,
    BulkPromotionRules,
    Caller,
    CanReplicateFrom,
    CanReplicateFromGtid,
    CheckGlobalRecoveries,
    PauseFailover,
    ResumeFailover,
    FailoverPauses,
    FailoverBrake,
    ReleaseFailoverBrake,
    Cluster,
    ClusterInfo,
    ClusterOscReplicas,
    ClusterPoolInstances,
    Clusters,
    ClustersInfo,
    DebugMetrics,
    DebugVars,
    DeregisterHostnameUnresolve,
    Destinations,
    FeedCluster,
    OldMasters,
    Assessments,
    PlanRuns,
    DetachReplica,
    DisableGlobalRecoveries,
    Curves,
    Discover,
    DiscoveryMetrics,
    DiscoveryMetricsAggregated,
    Downtimed,
    Drain,
    Drains,
    EnableGlobalRecoveries,
    EndDowntime,
    EndMaintenance,
    Explain,
    ExplainInstance,
    Feed,
    Findings,
    Readiness,
    Forget,
    ForgetCluster,
    GracefulMasterTakeover,
    GracefulMasterTakeoverAuto,
    ForceMasterFailover,
    ForceMasterTakeover,
    MakeMaster,
    Rejoin,
    Rebuild,
    Fence,
    Unfence,
    StartReplica,
    StopReplica,
    StopReplicaNicely,
    RestartReplica,
    ResetReplica,
    SkipQuery,
    EnableGtid,
    DisableGtid,
    EraseErrant,
    InjectEmpty,
    EnableSemiSyncMaster,
    DisableSemiSyncMaster,
    EnableSemiSyncReplica,
    DisableSemiSyncReplica,
    SetReadOnly,
    SetWriteable,
    FlushBinaryLogs,
    PurgeBinaryLogs,
    DelayReplication,
    KillQuery,
    KillSession,
    GrabElection,
    Headers,
    Health,
    HealthLeader,
    HealthLive,
    HealthReady,
    History,
    HeuristicClusterPoolInstances,
    HeuristicClusterPoolLag,
    HostnameResolveCache,
    InMaintenance,
    Instance,
    InstanceReplicas,
    InstanceTags,
    Job,
    Jobs,
    LastPseudoGtid,
    LbCheck,
    LeaderCheck,
    ListBinaryLogs,
    ListPublishedMasters,
    ListSessions,
    ListSettings,
    Shadow,
    LocateGtidErrant,
    MaintenanceList,
    MakeCoMaster,
    MakeLocalMaster,
    Master,
    MasterEquivalent,
    Masters,
    Match,
    MatchReplicas,
    MatchUp,
    MatchUpReplicas,
    MoveBelow,
    MoveEquivalent,
    MoveGtid,
    MoveReplicasGtid,
    MoveUp,
    MoveUpReplicas,
    OpenApi,
    PauseJob,
    Ping,
    PrometheusMetrics,
    Problems,
    QueueMetrics,
    QueueMetricsAggregated,
    RaftAddPeer,
    RaftFollowerHealthReport,
    RaftHealth,
    RaftLeader,
    RaftPeers,
    RaftRemovePeer,
    RaftSnapshot,
    RaftState,
    RaftStatus,
    RaftYield,
    RaftYieldHint,
    ReaderCheck,
    ReattachReplica,
    RecentlyActiveClusterRecovery,
    RecentlyActiveInstanceRecovery,
    Recover,
    RecoverLite,
    RecoveryDossier,
    Reelect,
    Refresh,
    RegisterCandidate,
    RegisterHostnameUnresolve,
    RegroupReplicas,
    RegroupReplicasGtid,
    RegroupBinlogServers,
    RegroupReplicasPseudoGtid,
    ReloadClusterAlias,
    ReloadConfiguration,
    Relocate,
    RelocateReplicas,
    ReplicationAnalysis,
    Repoint,
    RepointReplicas,
    ResetHostnameResolveCache,
    Resolve,
    RestartReplicaStatements,
    ResumeJob,
    RollingRestart,
    RoutedLeaderCheck,
    ScheduleSwitchover,
    Search,
    SetClusterAlias,
    SnapshotTopologies,
    SubmitMastersToKvStores,
    SubmitPoolInstances,
    Tagged,
    TagInstance,
    TagValue,
    TakeMaster,
    TakeSiblings,
    Timeline,
    Topology,
    TopologyTabulated,
    TopologyTags,
    Undo,
    Undrain,
    Untag,
    UntagAll,
    WebPage,
    WebRoot,
    WriteBufferMetrics,
    WriteBufferMetricsAggregated,
};

enum class Right {
    Read,
    Write, ///< refused to readers, to other sites' pages and under ReadOnly; GET and POST
};

/// Which node answers.
enum class Where {
    Here,   ///< every node for itself
    Leader, ///< other nodes pass the request on to the leader
};

/// The form of the answer.
enum class Packing {
    Bare,     ///< `shape` by itself
    Response, ///< an APIResponse with `shape` as its Details
    WebSocket,
};

struct QueryParameter {
    std::string_view name;
    std::string_view help;
};

/// One row per operation.
struct Operation {
    OperationId id;
    std::string_view name; ///< as in paths and help
    Right right;
    Where where;
    std::vector<std::string_view> paths; ///< without URLPrefix; `:x` is a parameter; synonyms behind the main one
    std::vector<QueryParameter> query;
    Packing packing;
    std::string_view shape; ///< what the answer is made of: `Instance`, `[Instance]|null`
    std::string_view summary;
};

/// The catalogue, in the order in which paths are matched: first match wins.
std::span<const Operation> operations();
/// Every id has a row.
const Operation &operation(OperationId id);

} // namespace baton
