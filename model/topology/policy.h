// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/binlog/logmatching.h"
#include "model/durability/durabilitypolicy.h"
#include "model/topology/instancekey.h"

#include <QList>
#include <QMap>
#include <QRegularExpression>
#include <QString>
#include <optional>

namespace baton {

/// How soon the masters of one cluster may be replaced one after the other.
struct RecoveryBlock {
    Duration period;   ///< RecoveryPeriodBlockSeconds
    int failovers = 1; ///< so many may begin within it

    template<typename Count, typename Unit>
    constexpr RecoveryBlock(std::chrono::duration<Count, Unit> lasts, int most = 1) : period(lasts)
                                                                                    , failovers(most)
    {
    }
    bool operator==(const RecoveryBlock &) const = default;
};
/// The default, when no configuration file sets the period: a successor that fails is replaced as well, but a cluster whose masters keep
/// failing is not recovered endlessly.
constexpr RecoveryBlock kShippedBlock{std::chrono::hours(1), 3};

/// Whether replicas are pointed to their master's virtual name: -skip-unresolve is Ignored, -skip-unresolve-check is Trusted.
enum class VirtualNames { Checked, Trusted, Ignored };

/// A configured kind of proxy in front of a cluster.
struct ProxyUse {
    QString alias;           ///< empty if the configuration does not say which cluster
    QStringList missingKeys; ///< without which it does not hold traffic during a switchover
};

/// The settings that decisions read, already checked. One value per configuration; passed, never global.
struct Policy {
    Duration instancePoll = 5s;                  ///< InstancePollSeconds
    Duration reasonableCheck = 1s;               ///< ReasonableInstanceCheckSeconds
    qint64 reasonableLagSeconds = 10;            ///< ReasonableReplicationLagSeconds
    Duration reasonableLockedSemiSync = 10s;     ///< ReasonableLockedSemiSyncMasterSeconds, or the reasonable lag
    qint64 reasonableMaintenanceLagSeconds = 20; ///< ReasonableMaintenanceReplicationLagSeconds
    bool reduceAnalysis = true;                  ///< ReduceReplicationAnalysisCount
    bool enforceExactSemiSync = false;           ///< EnforceExactSemiSyncReplicas
    bool recoverNonWriteableMaster = false;      ///< RecoverNonWriteableMaster
    bool hasHooksBeforeFailover = false;         ///< PreFailoverProcesses
    Duration recoverUnwritableAfter =
        Duration::zero();                  ///< RecoverUnwritableMasterAfterSeconds (Baton's own); zero: never
    bool recoverLockedSemiSync = false;    ///< RecoverLockedSemiSyncMaster
    bool promoteOtherCoMaster = true;      ///< CoMasterRecoveryMustPromoteOtherCoMaster
    bool detachPromoted = false;           ///< MasterFailoverDetachReplicaMasterHost and its synonym
    bool rejoinOldMaster = false;          ///< RejoinOldMaster (Baton's own)
    bool fenceOnIsolation = false;         ///< FenceMasterOnIsolation (Baton's own), with raft
    bool hasHooksToRebuild = false;        ///< RebuildOldMasterProcesses (Baton's own)
    QString savedTransactionsDirectory{};  ///< SavedTransactionsDirectory (Baton's own); empty: a rebuild saves nothing
    bool requireSavedTransactions = false; ///< RequireSavedTransactions (Baton's own)
    bool lacksMariaDbBinlog = false;       ///< this machine has no program for saving; set only for the doctor
    bool lacksMySqlBinlog = false;         ///< the same for MySQL
    bool lacksTaggedBinlog = false;        ///< the same for MySQL with tagged GTIDs
    bool hasHooksToFetch = false;          ///< FetchFromOldMasterProcesses (Baton's own)
    Duration fetchTimeout = 10s;           ///< FetchFromOldMasterSeconds (Baton's own)
    bool verifyReplicationFilters = false; ///< VerifyReplicationFilters
    bool preventCrossDataCenter = false;   ///< PreventCrossDataCenterMasterFailover
    bool preventCrossRegion = false;       ///< PreventCrossRegionMasterFailover
    bool failPromotionIfNotApplied = false;               ///< FailMasterPromotionIfSQLThreadNotUpToDate
    bool delayPromotion = false;                          ///< DelayMasterPromotionIfSQLThreadNotUpToDate
    bool applyPromotion = true;                           ///< ApplyMySQLPromotionAfterMasterFailover
    bool detachLostReplicas = true;                       ///< DetachLostReplicasAfterMasterFailover and its synonym
    bool useSuperReadOnly = false;                        ///< UseSuperReadOnly
    qint64 mostLostTransactions = -1;                     ///< MaxLostTransactions (Baton's own); -1: any number
    qint64 failPromotionOnLagMinutes = 0;                 ///< FailMasterPromotionOnLagMinutes
    Duration failureConfirmation = Duration::zero();      ///< FailureConfirmationMilliseconds (Baton's own)
    Duration silentMasterWait = 8s;                       ///< SilentMasterWaitMilliseconds (Baton's own)
    Duration silentLosslessMasterWait = Duration::zero(); ///< SilentLosslessMasterWaitMilliseconds (Baton's own)
    qint64 brakeMasters = 0;                              ///< FailoverBrakeMasters (Baton's own); 0: off
    Duration brakeWindow = 60s;                           ///< FailoverBrakeWindowSeconds (Baton's own)
    RecoveryBlock recoveryBlock = kShippedBlock;          ///< RecoveryPeriodBlockSeconds
    Duration detectionBlock = 3600s;                      ///< FailureDetectionPeriodBlockMinutes
    Duration drainTimeout = 10s;                          ///< InstanceBulkOperationsWaitTimeoutSeconds
    std::optional<PseudoGtidRules> pseudoGtid{};      ///< PseudoGTIDPattern and its kin; nothing when not configured
    QStringList skipBinlogEvents{};                   ///< SkipBinlogEventsContaining
    int logChunk = 10'000;                            ///< BinlogEventsChunkSize
    qint64 mostOperations = 5;                        ///< MaxConcurrentReplicaOperations
    QString credentialsQuery{};                       ///< ReplicationCredentialsQuery
    QString replicationUser{}, replicationPassword{}; ///< from ReplicationCredentialsConfigFile
    bool movesEvents = false;                         ///< MoveEventsToNewMaster
    bool noop = false;                                ///< shadow mode: decide and record, change nothing

    QList<QRegularExpression> recoveryIgnoreHosts;  ///< RecoveryIgnoreHostnameFilters, made for host and port
    QStringList recoveryIgnoreFilters;              ///< the same as configured
    QList<QRegularExpression> promotionIgnoreHosts; ///< PromotionIgnoreHostnameFilters
    QList<QRegularExpression> oscIgnoreHosts;       ///< OSCIgnoreHostnameFilters
    QList<QRegularExpression> problemIgnoreHosts;   ///< ProblemIgnoreHostnameFilters
    QStringList recoverMasterFilters;               ///< RecoverMasterClusterFilters, see clusterMatches()
    QStringList recoverIntermediateMasterFilters;   ///< RecoverIntermediateMasterClusterFilters
    QMap<QString, QString> clusterNameToAlias;      ///< ClusterNameToAlias: pattern → alias
    QList<ProxyUse> proxies;
    DurabilitySettings durability{};
    bool hasSemiSyncPriorities = false; ///< DetectSemiSyncEnforcedQuery is set
    InstanceKey backendServer{};        ///< MySQLOrchestratorHost and MySQLOrchestratorPort; invalid with SQLite
    Duration holdDrainTimeout = 2s;     ///< HoldTrafficDrainSeconds
    bool holdKillsSessions = true;      ///< HoldTrafficTimeoutAction
    VirtualNames virtualNames = VirtualNames::Checked;
    bool trustBinlogServerNames = true; ///< SkipBinlogServerUnresolveCheck
    QString lostDowntimeOwner = QStringLiteral("orchestrator");
    Duration lostDowntime = std::chrono::hours(24 * 365);
};

/// Whether a cluster is named by a list of cluster filters: its name, its alias, `alias=X`, `alias~=regex`, `*`, or a
/// regular expression that matches the name anywhere. Invalid expressions match nothing. `formerNames`: those that it had before
/// its master was replaced, which count as well.
bool clusterMatches(const QStringList &filters, const QString &name, const QString &alias,
                    const QStringList &formerNames = {});

/// Whether any expression matches `host:port` anywhere.
bool hostMatches(const QList<QRegularExpression> &filters, const InstanceKey &key);

} // namespace baton
