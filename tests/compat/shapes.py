# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The JSON shapes of the contract: names in their order on the wire, with types. Every answer is
held against them besides what is stored in golden/, so that a stored answer cannot be wrong in the same way as the program.

A type is one of the words of BASE, the name of a shape, `[T]` a list, `{T}` an object with names of any kind, `T?` T or
null, `A/B` either.
"""

import re

SHAPES = {
    "APIResponse": "Code:outcome Message:str Details:any",
    "InstanceKey": "Hostname:str Port:num",
    "NullInt64": "Int64:num Valid:bool",
    "BinlogCoordinates": "LogFile:str LogPos:num Type:logtype",
    "InstanceBinlogCoordinates": "Key:InstanceKey Coordinates:BinlogCoordinates",
    "Instance": """Key:InstanceKey InstanceAlias:str Uptime:num ServerID:num ServerUUID:str Version:str VersionComment:str
        FlavorName:str ReadOnly:bool Binlog_format:str BinlogRowImage:str LogBinEnabled:bool LogSlaveUpdatesEnabled:bool
        LogReplicationUpdatesEnabled:bool SelfBinlogCoordinates:BinlogCoordinates MasterKey:InstanceKey MasterUUID:str
        AncestryUUID:str IsDetachedMaster:bool Slave_SQL_Running:bool ReplicationSQLThreadRuning:bool Slave_IO_Running:bool
        ReplicationIOThreadRuning:bool ReplicationSQLThreadState:threadstate ReplicationIOThreadState:threadstate
        HasReplicationFilters:bool GTIDMode:str SupportsOracleGTID:bool UsingOracleGTID:bool UsingMariaDBGTID:bool
        UsingPseudoGTID:bool ReadBinlogCoordinates:BinlogCoordinates ExecBinlogCoordinates:BinlogCoordinates IsDetached:bool
        RelaylogCoordinates:BinlogCoordinates LastSQLError:str LastIOError:str SecondsBehindMaster:NullInt64 SQLDelay:num
        ExecutedGtidSet:str GtidPurged:str GtidErrant:str SlaveLagSeconds:NullInt64 ReplicationLagSeconds:NullInt64
        SlaveHosts:[InstanceKey] Replicas:[InstanceKey] ClusterName:str SuggestedClusterAlias:str DataCenter:str Region:str
        PhysicalEnvironment:str ReplicationDepth:num IsCoMaster:bool HasReplicationCredentials:bool
        ReplicationCredentialsAvailable:bool SemiSyncAvailable:bool SemiSyncPriority:num SemiSyncMasterEnabled:bool
        SemiSyncReplicaEnabled:bool SemiSyncMasterTimeout:num SemiSyncMasterWaitForReplicaCount:num SemiSyncMasterStatus:bool
        SemiSyncMasterClients:num SemiSyncReplicaStatus:bool LastSeenTimestamp:columntime IsLastCheckValid:bool
        IsUpToDate:bool IsRecentlyChecked:bool SecondsSinceLastSeen:NullInt64 CountMySQLSnapshots:num IsCandidate:bool
        PromotionRule:rule IsDowntimed:bool DowntimeReason:str DowntimeOwner:str DowntimeEndTimestamp:computedtime
        ElapsedDowntime:num UnresolvedHostname:str AllowTLS:bool Problems:[problem] LastDiscoveryLatency:num
        ReplicationGroupName:str ReplicationGroupIsSinglePrimary:bool ReplicationGroupMemberState:str
        ReplicationGroupMemberRole:str ReplicationGroupMembers:[InstanceKey]
        ReplicationGroupPrimaryInstanceKey:InstanceKey""",
    "ClusterInfo": """ClusterName:str ClusterAlias:str ClusterDomain:str CountInstances:num HeuristicLag:zero
        HasAutomatedMasterRecovery:bool HasAutomatedIntermediateMasterRecovery:bool""",
    "ReplicationAnalysis": """AnalyzedInstanceKey:InstanceKey AnalyzedInstanceMasterKey:InstanceKey
        ClusterDetails:ClusterInfo AnalyzedInstanceDataCenter:str AnalyzedInstanceRegion:str
        AnalyzedInstancePhysicalEnvironment:str AnalyzedInstanceBinlogCoordinates:BinlogCoordinates IsMaster:bool
        IsReplicationGroupMember:bool IsCoMaster:bool LastCheckValid:bool LastCheckPartialSuccess:bool CountReplicas:num
        CountValidReplicas:num CountValidReplicatingReplicas:num CountReplicasFailingToConnectToMaster:num
        CountDowntimedReplicas:num ReplicationDepth:num Replicas:[InstanceKey] SlaveHosts:[InstanceKey]
        IsFailingToConnectToMaster:bool Analysis:code Description:str StructureAnalysis:[structure]? IsDowntimed:bool
        IsReplicasDowntimed:bool DowntimeEndTimestamp:computedtime DowntimeRemainingSeconds:num IsBinlogServer:bool
        PseudoGTIDImmediateTopology:bool OracleGTIDImmediateTopology:bool MariaDBGTIDImmediateTopology:bool
        BinlogServerImmediateTopology:bool SemiSyncMasterEnabled:bool SemiSyncMasterStatus:bool
        SemiSyncMasterWaitForReplicaCount:num SemiSyncMasterClients:num CountSemiSyncReplicasEnabled:num
        CountLoggingReplicas:num CountStatementBasedLoggingReplicas:num CountMixedBasedLoggingReplicas:num
        CountRowBasedLoggingReplicas:num CountDistinctMajorVersionsLoggingReplicas:num CountDelayedReplicas:num
        CountLaggingReplicas:num IsActionableRecovery:bool ProcessingNodeHostname:str ProcessingNodeToken:str
        CountAdditionalAgreeingNodes:zero StartActivePeriod:columntime SkippableDueToDowntime:bool GTIDMode:str
        MinReplicaGTIDMode:str MaxReplicaGTIDMode:str MaxReplicaGTIDErrant:str CommandHint:hint IsReadOnly:bool
        SkippableDueToMaintenance?:bool""",
    "ReplicationAnalysisChangelog": "AnalyzedInstanceKey:InstanceKey Changelog:[change]",
    "TopologyRecovery": """Id:num UID:str AnalysisEntry:ReplicationAnalysis SuccessorKey:InstanceKey? SuccessorAlias:str
        SuccessorBinlogCoordinates:BinlogCoordinates? IsActive:bool IsSuccessful:bool LostReplicas:[InstanceKey]
        ParticipatingInstanceKeys:[InstanceKey] AllErrors:[str]? RecoveryStartTimestamp:columntime
        RecoveryEndTimestamp:computedtime ProcessingNodeHostname:str ProcessingNodeToken:str Acknowledged:bool
        AcknowledgedAt:columntime AcknowledgedBy:str AcknowledgedComment:str LastDetectionId:num RelatedRecoveryId:num
        Type:str RecoveryType:str""",
    "TopologyRecoveryStep": "Id:num RecoveryUID:str AuditAt:columntime Message:str",
    "BlockedTopologyRecovery": """FailedInstanceKey:InstanceKey ClusterName:str Analysis:code
        LastBlockedTimestamp:columntime BlockingRecoveryId:num""",
    "RecoveryFilters": """RecoverIntermediateMasterClusterFilters:[str] RecoverMasterClusterFilters:[str]
        RecoveryIgnoreHostnameFilters:[str]""",
    "Audit": "AuditId:num AuditTimestamp:columntime AuditType:str AuditInstanceKey:InstanceKey Message:str",
    "Maintenance": """MaintenanceId:num Key:InstanceKey BeginTimestamp:columntime SecondsElapsed:num IsActive:bool Owner:str
        Reason:str""",
    "CandidateDatabaseInstance": """Hostname:str Port:num PromotionRule:rule LastSuggestedString:columntime
        PromotionRuleExpiry:computedtime""",
    "KVPair": "Key:str Value:str",
    "CachedName": "Object:str Expiration:num",
    "HealthStatus": """Healthy:bool Hostname:str Token:token IsActiveNode:bool ActiveNode:NodeHealth Error:error
        AvailableNodes:[NodeHealth]? RaftLeader:str IsRaftLeader:bool RaftLeaderURI:str RaftAdvertise:str
        RaftHealthyMembers:[str]?""",
    "NodeHealth": """Hostname:str Token:str AppVersion:str FirstSeenActive:columntime LastSeenActive:columntime ExtraInfo:str
        Command:str DBBackend:str LastReported:moment""",
    "DiscoveryMetric": """Timestamp:moment Hostname:str Port:num BackendLatencySeconds:flt InstanceLatencySeconds:flt
        TotalLatencySeconds:flt Err:error""",
    "AggregatedDiscoveryMetrics": """FirstSeen:moment LastSeen:moment CountDistinctInstanceKeys:num
        CountDistinctOkInstanceKeys:num CountDistinctFailedInstanceKeys:num FailedDiscoveries:num SuccessfulDiscoveries:num """
    + " ".join(f"{failed}{which}{what}Seconds:flt" for which in ("Mean", "Max", "Median", "P95")
               for failed in ("", "Failed") for what in ("Total", "Backend", "Instance")),
    "QueueMetric": "Active:num Queued:num",
    "AggregatedQueueMetrics": " ".join(f"{what}{which}Entries:flt" for what in ("Active", "Queued")
                                       for which in ("Min", "Mean", "Median", "P95", "Max")),
    "QueryMetric": "Timestamp:moment WaitLatency:num ExecuteLatency:num Err:error",
    "AggregatedQueryMetrics": "Count:num " + " ".join(f"{which}{what}Seconds:flt" for what in ("Latency", "Wait")
                                                      for which in ("Max", "Mean", "Median", "P95")),
    "WriteBufferMetric": "Timestamp:moment Instances:num WaitLatency:num WriteLatency:num",
    "AggregatedWriteBufferMetric": "InstanceWriteBufferSize:num InstanceFlushIntervalMilliseconds:num CountInstances:num "
    + " ".join(f"{which}{what}:flt" for what in ("Instances", "WaitSeconds", "WriteSeconds")
               for which in ("Max", "Mean", "Median", "P95")),
}

CODES = """NoProblem DeadMasterWithoutReplicas DeadMaster DeadMasterAndReplicas DeadMasterAndSomeReplicas
    UnreachableMasterWithLaggingReplicas UnreachableMaster MasterSingleReplicaNotReplicating MasterSingleReplicaDead
    AllMasterReplicasNotReplicating AllMasterReplicasNotReplicatingOrDead LockedSemiSyncMasterHypothesis
    LockedSemiSyncMaster MasterWithTooManySemiSyncReplicas MasterWithoutReplicas DeadCoMaster DeadCoMasterAndSomeReplicas
    UnreachableCoMaster AllCoMasterReplicasNotReplicating DeadIntermediateMaster DeadIntermediateMasterWithSingleReplica
    DeadIntermediateMasterWithSingleReplicaFailingToConnect DeadIntermediateMasterAndSomeReplicas
    DeadIntermediateMasterAndReplicas UnreachableIntermediateMasterWithLaggingReplicas UnreachableIntermediateMaster
    AllIntermediateMasterReplicasFailingToConnectOrDead AllIntermediateMasterReplicasNotReplicating
    FirstTierReplicaFailingToConnectToMaster BinlogServerFailingToConnectToMaster DeadReplicationGroupMemberWithReplicas
    NoWriteableMasterStructureWarning TwoWriteableMasters LockedSemiSyncReplica UnwritableMaster
    WriteableReplica SeparatedServer ReplicaOfReplacedMaster""".split()
STRUCTURES = """StatementAndMixedLoggingReplicas StatementAndRowLoggingReplicas MixedAndRowLoggingReplicas
    MultipleMajorVersionsLoggingReplicas NoLoggingReplicas DifferentGTIDModes ErrantGTID NoFailoverSupport
    NoWriteableMaster NotEnoughValidSemiSyncReplicas IncompleteReplica SharedClusterAlias""".split()
PROBLEMS = """last_check_invalid not_recently_checked not_replicating replication_lag errant_gtid
    group_replication_member_not_online""".split()
SPACED, WIRED = r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d", r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ"


def _number(value) -> bool:
    return isinstance(value, int) and not isinstance(value, bool)


def _text(pattern: str):
    return lambda value: isinstance(value, str) and re.fullmatch(pattern, value) is not None


def base(sqlite: bool) -> dict:
    """What each word for a type demands; a column's time has its engine's form."""
    column = WIRED if sqlite else SPACED
    return {
        "any": lambda value: True, "null": lambda value: value is None, "bool": lambda value: isinstance(value, bool),
        "str": lambda value: isinstance(value, str), "num": _number,
        "flt": lambda value: _number(value) or isinstance(value, float), "zero": lambda value: _number(value) and value == 0,
        "error": lambda value: value is None or isinstance(value, dict), "token": _text("[0-9a-f]{64}"),
        "columntime": _text(f"({column})?"), "computedtime": _text(f"({SPACED})?"), "change": _text(f"{column};[A-Za-z]+,"),
        "moment": _text(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)"),
        "outcome": _text("OK|ERROR"), "rule": _text("must|prefer|neutral|prefer_not|must_not"),
        "hint": _text("|force-master-failover|force-master-takeover|graceful-master-takeover"),
        "logtype": lambda value: _number(value) and value in (0, 1),
        "threadstate": lambda value: _number(value) and -1 <= value <= 2, "code": lambda value: value in CODES,
        "structure": lambda value: isinstance(value, str) and value.removesuffix("StructureWarning") in STRUCTURES,
        "problem": lambda value: value in PROBLEMS,
    }


class Checker:
    """Holds values against shapes, and remembers which shapes it has met."""

    def __init__(self, sqlite: bool) -> None:
        self._base = base(sqlite)
        self.met: set[str] = set()

    def check(self, kind: str, value, where: str = "answer") -> list[str]:
        """What is wrong with the value, in words; empty when it has the shape."""
        if "/" in kind:
            return min((self.check(each, value, where) for each in kind.split("/")), key=len)
        if kind.endswith("?"):
            return [] if value is None else self.check(kind[:-1], value, where)
        if kind[0] == "[":
            if not isinstance(value, list):
                return [f"{where} is no list"]
            return [line for i, each in enumerate(value) for line in self.check(kind[1:-1], each, f"{where}[{i}]")]
        if kind[0] == "{":
            if not isinstance(value, dict):
                return [f"{where} is no object"]
            return [line for name, each in value.items() for line in self.check(kind[1:-1], each, f"{where}.{name}")]
        if kind in SHAPES:
            return self._object(kind, value, where)
        return [] if self._base[kind](value) else [f"{where} is not of type {kind}: {value!r}"]

    def _object(self, kind: str, value, where: str) -> list[str]:
        self.met.add(kind)
        fields = dict(field.split(":") for field in SHAPES[kind].split())
        # A name with a question mark is Baton's own and only there where it says something.
        if isinstance(value, dict):
            fields = {name.rstrip("?"): each for name, each in fields.items() if name[-1] != "?" or name[:-1] in value}
        if not isinstance(value, dict) or list(value) != list(fields):
            return [f"{where} has not the names of {kind}, in their order"]
        return [line for name, each in fields.items() for line in self.check(each, value[name], f"{where}.{name}")]
