// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/keys/effects.h"

#include "server/config/keys/settingsrows.h"

#include <QHash>

namespace baton {
namespace {

struct EffectRow {
    const char16_t *key;
    const char16_t *reason;
};

constexpr const char16_t *kOneTransaction = u"the keys of a cluster are always written in one transaction of their own";
constexpr const char16_t *kOrchestratorNeverUsed = u"orchestrator never used it";

/// Only keys that lack an effect; every other works.
constexpr EffectRow kLacking[] = {
    {u"TLSCacheTTLFactor", u"orchestrator never read it after its cache was made"},
    {u"ExpectFailureAnalysisConcensus",
     u"orchestrator never used it; here the replicas of a dead master must always agree"},
    {u"MySQLOrchestratorMaxPoolConnections", u"two connections are enough for one backend: one writes, one reads"},
    {u"InstanceWriteBufferSize",
     u"writes are always batched: one transaction holds everything observed since the last"},
    {u"BufferInstanceWrites", u"writes are always batched: one transaction holds everything observed since the last"},
    {u"DiscoveryQueueCapacity", u"at most one probe per server waits, so the queue cannot grow beyond the fleet"},
    {u"RemoveTextFromHostnameDisplay", u"The web page shows full names, and the console shortens them itself"},
    {u"OAuthClientId", kOrchestratorNeverUsed},
    {u"OAuthClientSecret", kOrchestratorNeverUsed},
    {u"OAuthScopes", kOrchestratorNeverUsed},
    {u"SeedAcceptableBytesDiff", kOrchestratorNeverUsed},
    {u"PostponeReplicaRecoveryOnLagMinutes",
     u"no recovery waits for a replica that lags: all get their new master at the same time"},
    {u"ConsulKVStoreProvider", kOneTransaction},
    {u"ConsulMaxKVsPerTransaction", kOneTransaction},
    {u"FailRecoveryOnFailedPostFailoverProcesses",
     u"a recovery that has promoted a master stays successful; its steps show the failed hook"},
    {u"WebMessage", u"The web page has no banner"},
};

} // namespace

KeyEffect effectOf(const QString &key)
{
    static const QHash<QString, const EffectRow *> byKey = [] {
        QHash<QString, const EffectRow *> rows;
        for (const EffectRow &row : kLacking)
            rows.insert(QString::fromUtf16(row.key), &row);
        return rows;
    }();
    const SettingRow *setting = findSetting(key);
    const bool oldName = setting && setting->use == SettingUse::OldName;
    const EffectRow *row = byKey.value(oldName ? QString::fromUtf16(setting->other) : key);
    return row ? KeyEffect{Effect::None, QString::fromUtf16(row->reason)} : KeyEffect{};
}

static bool hasHooks(const Settings &settings)
{
    return std::any_of(settingRows().cbegin(), settingRows().cend(), [&settings](const SettingRow &row) {
        const auto *list = std::get_if<QStringList Settings::*>(&row.member);
        return list && row.name().endsWith(u"Processes") && !(settings.**list).isEmpty();
    });
}

bool hasDurabilityPolicy(const Settings &settings)
{
    return std::ranges::any_of(settings.durability,
                               [](const QString &value) { return value != toString(DurabilityPolicy::Unmanaged); });
}

QString overriddenByDurability(const QString &key)
{
    if (key == u"MaxLostTransactions")
        return QStringLiteral("it is ignored, because Baton fails over only if nothing is lost");
    if (key == u"RecoverLockedSemiSyncMaster" || key == u"EnforceExactSemiSyncReplicas")
        return QStringLiteral("it is ignored, because the policy chooses the replicas that acknowledge");
    if (key == u"FetchFromOldMasterProcesses")
        return QStringLiteral("these hooks run only for `recover`, and not in an automatic failover");
    return {};
}

QString whyUnused(const QString &key, const Settings &settings)
{
    if (key.startsWith(u"MySQLOrchestrator") && settings.usesSqlite())
        return QStringLiteral("BackendDB is sqlite");
    const bool needsRaft = key.startsWith(u"Raft") || key == u"DefaultRaftPort" || key == u"FenceMasterOnIsolation";
    if (key != u"RaftEnabled" && needsRaft && !settings.raftEnabled)
        return QStringLiteral("RaftEnabled is not set");
    const bool needsAgents = key.startsWith(u"Agent") || key == u"UnseenAgentForgetHours"
        || key == u"StaleSeedFailMinutes" || key == u"SeedWaitSecondsBeforeSend";
    if (needsAgents && !settings.serveAgentsHttp)
        return QStringLiteral("ServeAgentsHttp is not set");
    if ((key == u"DurabilityAcrossDataCenters" || key == u"DurabilityFailureDomain"
         || key == u"DurabilityAloneAfterSeconds")
        && !hasDurabilityPolicy(settings))
        return QStringLiteral("Durability is unmanaged");
    if (key == u"ProcessesShellCommand" && !hasHooks(settings))
        return QStringLiteral("there are no hooks");
    return {};
}

} // namespace baton
