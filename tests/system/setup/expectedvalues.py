# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What each member of orchestrator's JSON must be in the fleet of values.py. The values come from the servers, not from Baton.

A value is exact, or a pattern that the whole text must match.
"""

import re
import socket

TIME = re.compile(r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\dZ?")
TOKEN, UID, TEXT = re.compile("[0-9a-f]{64}"), re.compile(r"\d+:[0-9a-f]{64}"), re.compile(r"\S.*")
COUNT, POSITIVE = re.compile(r"\d+"), re.compile(r"[1-9]\d*")
PLACE = {"LogFile": re.compile(r".+\.\d{6}"), "LogPos": POSITIVE, "Type": 0}
NODE = {"ProcessingNodeHostname": socket.gethostname(), "ProcessingNodeToken": TOKEN}
QUERIES = {"DetectClusterAliasQuery": "SELECT 'shop'", "DetectClusterDomainQuery": "SELECT 'shop.example.com'",
           "DetectInstanceAliasQuery": "SELECT CONCAT('alias-', @@port)", "DetectDataCenterQuery": "SELECT CONCAT('dc-', @@port)",
           "DetectRegionQuery": "SELECT 'north'", "DetectPhysicalEnvironmentQuery": "SELECT 'production'",
           "DetectPromotionRuleQuery": "SELECT 'prefer'", "DetectSemiSyncEnforcedQuery": "SELECT 2", "DetectPseudoGTIDQuery": "SELECT 1"}


def key(node):
    return {"Hostname": node.host, "Port": node.port} if node else {"Hostname": "", "Port": 0}


def keys(nodes):
    return [key(one) for one in sorted(nodes, key=lambda one: one.port)]


def each(names, value):
    return dict.fromkeys(names.split(), value)


def differences(found, expected, path=""):
    """A member that only one side has is a difference too."""
    if isinstance(expected, dict) and isinstance(found, dict):
        return [one for name in found | expected
                for one in differences(found.get(name, "(missing)"), expected.get(name, "(unexpected)"), f"{path}.{name}")]
    is_right = found != "(missing)" and expected.fullmatch(str(found)) if isinstance(expected, re.Pattern) else found == expected
    return [] if is_right else [f"{path}: {found!r}, not {expected!r}"]


def emptied(value):
    """The zero value of its type."""
    if isinstance(value, dict):
        return {name: emptied(one) for name, one in value.items()}
    if isinstance(value, re.Pattern):
        return 0 if value in (COUNT, POSITIVE) else ""
    return type(value)()


def place_of(node):
    return dict(zip(PLACE, (*node.binlog_position(), 0), strict=True))


def cluster_info(master, count):
    return {"ClusterName": master.address, "ClusterAlias": "shop", "ClusterDomain": "shop.example.com", "CountInstances": count,
            "HeuristicLag": 0} | each("HasAutomatedMasterRecovery HasAutomatedIntermediateMasterRecovery", True)


def instance(node, master, replicas, is_mysql):
    """A healthy intermediate master, in a downtime."""
    variables = {row["Variable_name"]: row["Value"] for row in node.sql("SHOW GLOBAL VARIABLES")}
    own_uuid, master_uuid = (one.value("SELECT @@server_uuid") if is_mysql else "" for one in (node, master))
    return {
        "Key": key(node), "InstanceAlias": f"alias-{node.port}", "ServerID": node.server_id, "ServerUUID": own_uuid,
        "Version": variables["version"], "VersionComment": variables["version_comment"], "FlavorName": "MySQL" if is_mysql else "MariaDB",
        "Binlog_format": "ROW", "BinlogRowImage": "FULL", "SelfBinlogCoordinates": place_of(node), "MasterKey": key(master),
        "MasterUUID": master_uuid or "No", "AncestryUUID": f"{master_uuid},{own_uuid}" if is_mysql else "",
        "GTIDMode": variables.get("gtid_mode", ""), "UsingMariaDBGTID": not is_mysql, "RelaylogCoordinates": PLACE | {"Type": 1},
        "ExecutedGtidSet": node.gtid_executed() if is_mysql else "", "GtidPurged": variables.get("gtid_purged", ""),
        "ClusterName": master.address, "SuggestedClusterAlias": "shop", "DataCenter": f"dc-{node.port}", "Region": "north",
        "PhysicalEnvironment": "production", "SemiSyncPriority": 2, "SemiSyncMasterTimeout": 3600000, "PromotionRule": "prefer",
        "SemiSyncMasterWaitForReplicaCount": 1, "SemiSyncMasterClients": len(replicas), "Uptime": COUNT,
        "SecondsSinceLastSeen": {"Int64": COUNT, "Valid": True}, "DowntimeReason": "backup", "DowntimeOwner": "dba",
        "ReplicationGroupPrimaryInstanceKey": key(None),
        **each("SupportsOracleGTID UsingOracleGTID", is_mysql), **each("ReadBinlogCoordinates ExecBinlogCoordinates", place_of(master)),
        **each("SecondsBehindMaster SlaveLagSeconds ReplicationLagSeconds", {"Int64": 0, "Valid": True}),
        **each("SlaveHosts Replicas", keys(replicas)), **each("LastSeenTimestamp DowntimeEndTimestamp", TIME),
        **each("ElapsedDowntime LastDiscoveryLatency", POSITIVE), **each("SQLDelay CountMySQLSnapshots", 0),
        **each("ReplicationSQLThreadState ReplicationIOThreadState ReplicationDepth", 1), **each("Problems ReplicationGroupMembers", []),
        **each("""ReadOnly LogBinEnabled LogSlaveUpdatesEnabled LogReplicationUpdatesEnabled Slave_SQL_Running ReplicationSQLThreadRuning
               Slave_IO_Running ReplicationIOThreadRuning UsingPseudoGTID HasReplicationCredentials ReplicationCredentialsAvailable
               SemiSyncAvailable SemiSyncReplicaEnabled SemiSyncReplicaStatus IsLastCheckValid IsUpToDate IsRecentlyChecked IsCandidate
               IsDowntimed""", True),
        **each("""IsDetachedMaster HasReplicationFilters IsDetached IsCoMaster SemiSyncMasterEnabled SemiSyncMasterStatus AllowTLS
               ReplicationGroupIsSinglePrimary""", False),
        **each("""LastSQLError LastIOError GtidErrant UnresolvedHostname ReplicationGroupName ReplicationGroupMemberState
               ReplicationGroupMemberRole""", "")}


def analysis(node, master, replicas, is_mysql):
    """Of a master or an intermediate master that still responds."""
    return NODE | {
        "AnalyzedInstanceKey": key(node), "AnalyzedInstanceMasterKey": key(None if node is master else master),
        "ClusterDetails": cluster_info(master, 0), "AnalyzedInstanceDataCenter": f"dc-{node.port}", "AnalyzedInstanceRegion": "north",
        "AnalyzedInstancePhysicalEnvironment": "production", "AnalyzedInstanceBinlogCoordinates": place_of(node),
        "Analysis": "DeadMaster" if node is master else "DeadIntermediateMaster", "Description": TEXT, "StructureAnalysis": None,
        "ReplicationDepth": int(node is not master), "IsReadOnly": node is not master, "CountDistinctMajorVersionsLoggingReplicas": 1,
        "OracleGTIDImmediateTopology": is_mysql, "MariaDBGTIDImmediateTopology": not is_mysql,
        "SemiSyncMasterWaitForReplicaCount": 1,
        **each("IsMaster SemiSyncMasterEnabled SemiSyncMasterStatus", node is master), **each("Replicas SlaveHosts", keys(replicas)),
        **each("GTIDMode MinReplicaGTIDMode MaxReplicaGTIDMode", "ON" if is_mysql else ""),
        **each("LastCheckValid LastCheckPartialSuccess PseudoGTIDImmediateTopology IsActionableRecovery", True),
        **each("""CountReplicas CountValidReplicas CountValidReplicatingReplicas SemiSyncMasterClients CountSemiSyncReplicasEnabled
               CountLoggingReplicas CountRowBasedLoggingReplicas""", len(replicas)),
        **each("""CountReplicasFailingToConnectToMaster CountDowntimedReplicas DowntimeRemainingSeconds CountStatementBasedLoggingReplicas
               CountMixedBasedLoggingReplicas CountDelayedReplicas CountLaggingReplicas CountAdditionalAgreeingNodes""", 0),
        **each("""IsReplicationGroupMember IsCoMaster IsFailingToConnectToMaster IsDowntimed IsReplicasDowntimed IsBinlogServer
               BinlogServerImmediateTopology SkippableDueToDowntime""", False),
        **each("DowntimeEndTimestamp StartActivePeriod MaxReplicaGTIDErrant CommandHint", "")}


def as_dead(entry):
    return entry | {"LastCheckValid": False, "LastCheckPartialSuccess": False, "CountValidReplicatingReplicas": 0,
                    "CountReplicasFailingToConnectToMaster": entry["CountReplicas"]}


def recorded_recovery(entry, successor):
    """A record keeps only a part of the analysis."""
    part = emptied(entry) | {name: entry[name] for name in ("AnalyzedInstanceKey", "Analysis", "CountReplicas", "Replicas", "SlaveHosts")}
    part["ClusterDetails"] = entry["ClusterDetails"] | {"ClusterDomain": "", "CountInstances": 0}
    return NODE | {
        "Id": 1, "UID": UID, "AnalysisEntry": part, "SuccessorKey": key(successor), "SuccessorAlias": f"alias-{successor.port}",
        "SuccessorBinlogCoordinates": None, "IsActive": True, "IsSuccessful": True, "LostReplicas": [], "AllErrors": [""],
        "ParticipatingInstanceKeys": entry["Replicas"], "Acknowledged": False, "LastDetectionId": POSITIVE, "RelatedRecoveryId": 0,
        "RecoveryType": "NotMasterRecovery", **each("RecoveryStartTimestamp RecoveryEndTimestamp", TIME),
        **each("AcknowledgedAt AcknowledgedBy AcknowledgedComment Type", "")}


def detection(record):
    return emptied(record) | NODE | {"Id": POSITIVE, "AnalysisEntry": record["AnalysisEntry"] | {"StartActivePeriod": TIME},
                                     "SuccessorKey": None, "AllErrors": None, "RecoveryStartTimestamp": TIME, "RelatedRecoveryId": 1}
