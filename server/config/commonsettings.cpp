// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/commonsettings.h"

#include "server/config/keys/settingsrows.h"

#include <QCryptographicHash>
#include <array>

namespace baton {

/// They decide what servers and clusters are called, whether a master is replaced, and by which replica.
constexpr std::array kCommonKeys{
    u"ApplyMySQLPromotionAfterMasterFailover",
    u"AutoPseudoGTID",
    u"ClusterNameToAlias",
    u"CoMasterRecoveryMustPromoteOtherCoMaster",
    u"DataCenterPattern",
    u"DelayMasterPromotionIfSQLThreadNotUpToDate",
    u"DetachLostReplicasAfterMasterFailover",
    u"DetectClusterAliasQuery",
    u"DetectDataCenterQuery",
    u"DetectPromotionRuleQuery",
    u"DetectRegionQuery",
    u"Durability",
    u"DurabilityAcrossDataCenters",
    u"DurabilityFailureDomain",
    u"DurabilityAloneAfterSeconds",
    u"EnforceExactSemiSyncReplicas",
    u"FailMasterPromotionIfSQLThreadNotUpToDate",
    u"FailMasterPromotionOnLagMinutes",
    u"FailoverBrakeMasters",
    u"FailoverBrakeWindowSeconds",
    u"FailureConfirmationMilliseconds",
    u"SilentMasterWaitMilliseconds",
    u"SilentLosslessMasterWaitMilliseconds",
    u"FenceMasterOnIsolation",
    u"HostnameResolveMethod",
    u"KVClusterMasterPrefix",
    u"MaxLostTransactions",
    u"MySQLHostnameResolveMethod",
    u"PreventCrossDataCenterMasterFailover",
    u"PreventCrossRegionMasterFailover",
    u"PromotionIgnoreHostnameFilters",
    u"PseudoGTIDPattern",
    u"RecoverIntermediateMasterClusterFilters",
    u"RecoverLockedSemiSyncMaster",
    u"RecoverMasterClusterFilters",
    u"RecoverNonWriteableMaster",
    u"RecoverUnwritableMasterAfterSeconds",
    u"RecoveryIgnoreHostnameFilters",
    u"RecoveryPeriodBlockSeconds",
    u"RegionPattern",
    u"RejoinOldMaster",
    u"UseSuperReadOnly",
};

QMap<QString, QString> commonSettingDigests(const Settings &settings)
{
    QMap<QString, QString> digests;
    for (const char16_t *key : kCommonKeys) {
        const SettingRow &row = *findSetting(QString::fromUtf16(key));
        const QByteArray hash = QCryptographicHash::hash(valueText(row, settings).toUtf8(), QCryptographicHash::Sha256);
        digests.insert(row.name(), QString::fromLatin1(hash.left(4).toHex()));
    }
    return digests;
}

} // namespace baton
