// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/config/logrules.h"
#include "server/config/proxysettings.h"
#include "server/config/reading/draft.h"

#include <QRegularExpression>
#include <algorithm>

namespace baton {
namespace {

/// A filter on the host alone, made fit for `host:port`: an end anchor means the end of the host.
QList<QRegularExpression> hostFilters(const QStringList &patterns)
{
    QList<QRegularExpression> result;
    for (const QString &pattern : patterns) {
        const bool anchored = pattern.endsWith(u'$') && !pattern.endsWith(u"\\$");
        result.append(QRegularExpression(anchored ? pattern.chopped(1) + QStringLiteral("(?=:\\d+$)") : pattern));
    }
    return result;
}

std::chrono::seconds seconds(qint64 count)
{
    return std::chrono::seconds(std::max<qint64>(0, count));
}

void fillNumbers(const Settings &s, Policy &p)
{
    p.instancePoll = seconds(std::max<qint64>(1, s.instancePollSeconds));
    p.reasonableCheck = seconds(s.reasonableInstanceCheckSeconds);
    p.reasonableLagSeconds = s.reasonableReplicationLagSeconds;
    p.reasonableLockedSemiSync =
        std::chrono::seconds(s.reasonableLockedSemiSyncMasterSeconds > 0 ? s.reasonableLockedSemiSyncMasterSeconds
                                                                         : s.reasonableReplicationLagSeconds);
    p.reasonableMaintenanceLagSeconds = s.reasonableMaintenanceReplicationLagSeconds;
    p.failPromotionOnLagMinutes = s.failMasterPromotionOnLagMinutes;
    p.failureConfirmation = std::chrono::milliseconds(s.failureConfirmationMilliseconds);
    p.silentMasterWait = std::chrono::milliseconds(s.silentMasterWaitMilliseconds);
    p.silentLosslessMasterWait = std::chrono::milliseconds(s.silentLosslessMasterWaitMilliseconds);
    p.brakeMasters = s.failoverBrakeMasters;
    p.brakeWindow = std::chrono::seconds(s.failoverBrakeWindowSeconds);
    // A file that sets the period gets orchestrator's meaning: one failover in it.
    const bool isWritten = s.isGiven(QStringLiteral("RecoveryPeriodBlockSeconds"))
        || s.isGiven(QStringLiteral("RecoveryPeriodBlockMinutes"));
    p.recoveryBlock = {seconds(s.recoveryPeriodBlockSeconds), isWritten ? 1 : kShippedBlock.failovers};
    p.detectionBlock = seconds(s.failureDetectionPeriodBlockMinutes * 60);
    p.drainTimeout = seconds(s.instanceBulkOperationsWaitTimeoutSeconds);
    if (s.masterFailoverLostInstancesDowntimeMinutes > 0)
        p.lostDowntime = std::chrono::minutes(s.masterFailoverLostInstancesDowntimeMinutes);
}

void fillSwitches(const Settings &s, Policy &p)
{
    p.reduceAnalysis = s.reduceReplicationAnalysisCount;
    p.enforceExactSemiSync = s.enforceExactSemiSyncReplicas;
    p.recoverNonWriteableMaster = s.recoverNonWriteableMaster;
    p.hasHooksBeforeFailover = !s.preFailoverProcesses.isEmpty();
    p.recoverLockedSemiSync = s.recoverLockedSemiSyncMaster;
    p.promoteOtherCoMaster = s.coMasterRecoveryMustPromoteOtherCoMaster;
    p.detachPromoted = s.masterFailoverDetachReplicaMasterHost;
    p.rejoinOldMaster = s.rejoinOldMaster;
    p.fenceOnIsolation = s.fenceMasterOnIsolation && s.raftEnabled;
    p.recoverUnwritableAfter = std::chrono::seconds(s.recoverUnwritableMasterAfterSeconds);
    p.hasHooksToRebuild = !s.rebuildOldMasterProcesses.isEmpty();
    p.savedTransactionsDirectory = s.savedTransactionsDirectory;
    p.requireSavedTransactions = s.requireSavedTransactions;
    p.hasHooksToFetch = !s.fetchFromOldMasterProcesses.isEmpty();
    p.fetchTimeout = std::chrono::seconds(s.fetchFromOldMasterSeconds);
    p.mostLostTransactions = s.maxLostTransactions;
    p.verifyReplicationFilters = s.verifyReplicationFilters;
    p.preventCrossDataCenter = s.preventCrossDataCenterMasterFailover;
    p.preventCrossRegion = s.preventCrossRegionMasterFailover;
    p.failPromotionIfNotApplied = s.failMasterPromotionIfSqlThreadNotUpToDate;
    p.delayPromotion = s.delayMasterPromotionIfSqlThreadNotUpToDate;
    p.applyPromotion = s.applyMySqlPromotionAfterMasterFailover;
    p.detachLostReplicas = s.detachLostReplicasAfterMasterFailover;
    p.useSuperReadOnly = s.useSuperReadOnly;
    p.credentialsQuery = s.replicationCredentialsQuery;
    p.movesEvents = s.moveEventsToNewMaster;
    p.replicationUser = s.replicationUser;
    p.replicationPassword = s.replicationPassword;
    p.mostOperations = s.maxConcurrentReplicaOperations;
    if (const Result<PseudoGtidRules> rules = pseudoGtidRules(s); rules.ok())
        p.pseudoGtid = *rules;
    p.skipBinlogEvents = s.skipBinlogEventsContaining;
    p.trustBinlogServerNames = s.skipBinlogServerUnresolveCheck;
    p.logChunk = logChunk(s);
}

} // namespace

void fillPolicy(Settings &s)
{
    Policy &p = s.policy;
    fillNumbers(s, p);
    fillSwitches(s, p);
    p.recoveryIgnoreHosts = hostFilters(s.recoveryIgnoreHostnameFilters);
    p.recoveryIgnoreFilters = s.recoveryIgnoreHostnameFilters;
    p.promotionIgnoreHosts = hostAndPortFilters(s.promotionIgnoreHostnameFilters);
    p.oscIgnoreHosts = hostAndPortFilters(s.oscIgnoreHostnameFilters);
    p.problemIgnoreHosts = hostAndPortFilters(s.problemIgnoreHostnameFilters);
    p.recoverMasterFilters = s.recoverMasterClusterFilters;
    p.recoverIntermediateMasterFilters = s.recoverIntermediateMasterClusterFilters;
    p.clusterNameToAlias = s.clusterNameToAlias;
    p.durability = {{}, s.durabilityAcrossDataCenters, std::chrono::seconds(s.durabilityAloneAfterSeconds)};
    for (const auto &[filter, value] : s.durability.asKeyValueRange())
        p.durability.byFilter.insert(filter, parseDurabilityPolicy(value).value_or(DurabilityPolicy::Unmanaged));
    for (const auto &[filter, value] : s.durabilityFailureDomain.asKeyValueRange())
        p.durability.failureDomains.insert(filter, parseFailureDomain(value).value_or(FailureDomain::Server));
    p.hasSemiSyncPriorities = !s.detectSemiSyncEnforcedQuery.isEmpty();
    p.backendServer =
        s.usesSqlite() ? InstanceKey() : InstanceKey{s.mySqlOrchestratorHost, int(s.mySqlOrchestratorPort)};
    p.proxies = proxyUses(s);
    p.holdDrainTimeout = seconds(s.holdTrafficDrainSeconds);
    p.holdKillsSessions = s.holdTrafficTimeoutAction.trimmed().compare(u"rollback", Qt::CaseInsensitive) != 0;
}

} // namespace baton
