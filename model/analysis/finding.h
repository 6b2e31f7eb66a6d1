// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/evidence.h"
#include "model/base/time.h"
#include "model/base/writetrouble.h"
#include "model/binlog/coordinates.h"
#include "model/durability/durabilitypolicy.h"
#include "model/topology/instancekey.h"

#include <QList>
#include <QString>

namespace baton {

/// The analysis codes of the API. toString() gives upstream's spelling.
enum class AnalysisCode {
    NoProblem,
    DeadMasterWithoutReplicas,
    DeadMaster,
    DeadMasterAndReplicas,
    DeadMasterAndSomeReplicas,
    UnreachableMasterWithLaggingReplicas,
    UnreachableMaster,
    MasterSingleReplicaNotReplicating,
    MasterSingleReplicaDead,
    AllMasterReplicasNotReplicating,
    AllMasterReplicasNotReplicatingOrDead,
    LockedSemiSyncMasterHypothesis,
    LockedSemiSyncMaster,
    MasterWithTooManySemiSyncReplicas,
    DeadCoMaster,
    DeadCoMasterAndSomeReplicas,
    UnreachableCoMaster,
    AllCoMasterReplicasNotReplicating,
    DeadIntermediateMaster,
    DeadIntermediateMasterWithSingleReplica,
    DeadIntermediateMasterWithSingleReplicaFailingToConnect,
    DeadIntermediateMasterAndSomeReplicas,
    DeadIntermediateMasterAndReplicas,
    UnreachableIntermediateMasterWithLaggingReplicas,
    UnreachableIntermediateMaster,
    AllIntermediateMasterReplicasFailingToConnectOrDead,
    AllIntermediateMasterReplicasNotReplicating,
    FirstTierReplicaFailingToConnectToMaster,
    BinlogServerFailingToConnectToMaster,
    DeadReplicationGroupMemberWithReplicas,
    NoWriteableMasterStructureWarning,
    TwoWriteableMasters,     ///< Baton's own code, as all that follow
    LockedSemiSyncReplica,   ///< the applier hangs, since its commits wait for acknowledgements
    UnwritableMaster,        ///< it answers, but writes there fail or hang
    WriteableReplica,        ///< it takes writes, and so does a master above it
    SeparatedServer,         ///< it does not replicate, and its former cluster has another master
    ReplicaOfReplacedMaster, ///< it replicates from a master that a recovery has replaced
};
constexpr AnalysisCode kLastAnalysisCode = AnalysisCode::ReplicaOfReplacedMaster;
QString toString(AnalysisCode code);

enum class StructureCode {
    StatementAndMixedLoggingReplicas,
    StatementAndRowLoggingReplicas,
    MixedAndRowLoggingReplicas,
    MultipleMajorVersionsLoggingReplicas,
    NoLoggingReplicas,
    DifferentGtidModes,
    ErrantGtid,
    NoFailoverSupport,
    NoWriteableMaster,
    NotEnoughValidSemiSyncReplicas,
    IncompleteReplica,  ///< Baton's own: a replica has skipped transactions of its master
    SharedClusterAlias, ///< Baton's own: another cluster has the alias that this master suggests
};
/// Upstream's spelling, `…StructureWarning`.
QString toString(StructureCode code);

/// What the rules know of one server and its replicas. Fields that the API has too are named as there.
struct Facts {
    InstanceKey key;
    InstanceKey masterKey;
    QString clusterName;
    QString clusterAlias;
    QString clusterDomain;
    QStringList formerClusterNames;
    std::optional<FailoverPause> failoverPause;
    QString dataCenter, region, physicalEnvironment;
    Coordinates binlog;
    bool isMaster = false;
    bool isGroupMember = false;
    TopologyKind topologyKind = TopologyKind::Asynchronous;
    bool isCutOffFromGroup =
        false; ///< it is configured for a group, and gets no transactions from there or from a source
    bool isCoMaster = false;
    bool isClusterMaster = false;
    bool isBinlogServer = false;
    bool isReadOnly = false;
    bool isReplaced = false;    ///< a recovery promoted another master, and this one does not replicate
    bool hasHandedOver = false; ///< it was the master, and now replicates below the one that takes writes
    /// For a read-only former master on MariaDB: the newest transactions that were written there since its handover, despite read_only.
    QString writtenSince;
    /// It is a read-only master, and every other server of its cluster is read-only too, as of its last answer.
    bool nobodyWrites = false;
    bool isFollowed = false;    ///< a replica replicates from it, or tries to
    bool wasRestarted = false;  ///< it took writes until it was restarted, and has been read-only since
    InstanceKey otherWriter;    ///< a master above it, or its co-master, that takes writes; invalid for none
    QString successorCluster;   ///< for a former master that stands alone: the cluster its successor leads; else empty
    QString aliasHolder;        ///< for a master: another cluster that has the alias which it suggests; else empty
    InstanceKey otherMaster;    ///< for a writable master: another one in what was the same cluster
    InstanceKey awaitedReplica; ///< for an unreachable master: see LastCommit::awaited
    bool hasReplacedSource = false; ///< its source is reachable, and was replaced in a recovery
    bool isSilent = false;          ///< see Observation::isSilent()
    bool isLossless = false;        ///< for a silent server: see LastCommit::risk
    DurabilityPolicy durability = DurabilityPolicy::Unmanaged; ///< for a master: the policy in effect
    bool hasRestoredRecord = false;                            ///< see DurabilityRecord::isRestored
    bool wasRestartedUnderPolicy = false; ///< it is such a master, and has not been seen writable since it started
    bool lastCheckValid = false;
    bool lastCheckPartialSuccess = false;
    Wall lastResponse{}; ///< only for a server that does not respond
    bool everSeen = false;
    bool failingToConnectToMaster = false;
    bool applierIsBehind = false; ///< the applier runs and lags more than its configured delay
    WriteTrouble writeTrouble;    ///< see writeTroubleOf()
    int replicationDepth = 0;
    int countReplicas = 0;
    int countValidReplicas = 0;
    int countValidReplicatingReplicas = 0;
    int countReplicasFailingToConnectToMaster = 0;
    int countDowntimedReplicas = 0;
    int countLaggingReplicas = 0;
    int countDelayedReplicas = 0;
    int countLoggingReplicas = 0;
    int countStatementBasedLoggingReplicas = 0;
    int countMixedBasedLoggingReplicas = 0;
    int countRowBasedLoggingReplicas = 0;
    int countDistinctMajorVersionsLoggingReplicas = 0;
    int countSemiSyncReplicasEnabled = 0;
    bool mySqlGtidImmediateTopology = false;
    bool mariaDbGtidImmediateTopology = false;
    bool binlogServerImmediateTopology = false;
    bool pseudoGtidImmediateTopology = false;
    bool semiSyncMasterEnabled = false;
    bool semiSyncMasterStatus = false;
    int semiSyncMasterWaitForReplicaCount = 0;
    int semiSyncMasterClients = 0;
    bool staleBinlogCoordinates = false;
    QString gtidMode, minReplicaGtidMode, maxReplicaGtidMode, maxReplicaGtidErrant;
    QStringList incompleteReplicas; ///< not in downtime; each with the transactions that it will never get
    bool isDowntimed = false;
    bool allReplicasDowntimed = false;
    bool inMaintenance = false;
    Wall downtimeEnd;
    bool hasAutomatedMasterRecovery = false;
    bool hasAutomatedIntermediateMasterRecovery = false;
    QList<InstanceKey> replicas;
    QList<InstanceKey> multiSourceReplicas; ///< those of `replicas` that have other masters too
    QStringList otherMasters;               ///< the server's further channels, as describeChannel() puts them
    QString groupName, groupMemberState, groupMemberRole;
    InstanceKey groupPrimary;
};

struct RowMatch {
    int row = 0;
    AnalysisCode code = AnalysisCode::NoProblem;
    bool operator==(const RowMatch &) const = default;
};

/// One entry of the analysis: what is wrong with one server, by which rule, and on what evidence.
struct Finding {
    Facts facts;
    AnalysisCode code = AnalysisCode::NoProblem;
    int row = 0;               ///< the row of the decision table that fired, 0 for none
    QList<RowMatch> otherRows; ///< further rows that apply; they are only reported, see additionalFindings()
    Phrase description;        ///< one sentence for a person
    QList<StructureCode> structure;
    bool skippableDueToDowntime = false;
    bool skippableDueToMaintenance = false;
    bool replicasDowntimed = false;
    bool actionable = false; ///< a recovery exists for this code
    bool onlyTold = false; ///< only reported, since it may be on purpose; no detection is registered, whatever the code
    Evidence evidence;     ///< weighed when a server with replicas does not answer; otherwise only its witnesses

    const InstanceKey &key() const { return facts.key; }
    /// The codes for a text: the main code unless NoProblem, then the structure codes, joined by `, `.
    QString codesText() const;
};

} // namespace baton
