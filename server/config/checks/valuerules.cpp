// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/checks/valuerules.h"

#include <QHash>

namespace baton {
namespace {

constexpr qint64 kMany = std::numeric_limits<qint32>::max();
constexpr qint64 kDays = 100'000;
constexpr qint64 kHours = 24 * kDays;
using K = ValueKind;

constexpr ValueRule kRules[] = {
    // The service and its listener
    {u"ListenAddress", K::ListenAddress},
    {u"ListenSocket", K::FileInFolder},
    {u"AgentsServerPort", K::ListenAddress},
    {u"StatusEndpoint", K::Path, 0, 0, nullptr, u"/api/status"},
    {u"AuthenticationMethod", K::Words, 0, 0, u" ,none,basic,multi,proxy,token,oauth"},
    // Backends
    {u"BackendDB", K::Words, 0, 0, u" ,mysql,sqlite,sqlite3", u"mysql"},
    {u"MySQLOrchestratorPort", K::Range, 1, 65535},
    {u"MySQLOrchestratorMaxPoolConnections", K::Range, 0, kMany},
    {u"MySQLOrchestratorReadTimeoutSeconds", K::Range, 0, kMany},
    {u"DefaultRaftPort", K::Range, 1, 65535},
    {u"RaftBind", K::Hosts},
    {u"RaftAdvertise", K::Hosts},
    {u"RaftNodes", K::Hosts},
    // Monitored servers
    {u"DefaultInstancePort", K::Range, 1, 65535, nullptr, u"3306"},
    {u"MySQLConnectTimeoutSeconds", K::Range, 0, kMany},
    {u"MySQLDiscoveryReadTimeoutSeconds", K::Range, 0, kMany},
    {u"MySQLTopologyReadTimeoutSeconds", K::Range, 0, kMany},
    {u"InstanceFlushIntervalMilliseconds", K::Range, 0, kMany},
    {u"UnseenInstanceForgetHours", K::Range, 0, kHours},
    {u"SnapshotTopologiesIntervalHours", K::Range, 0, kHours},
    {u"DiscoveryQueueMaxStatisticsSize", K::Range, 0, kMany},
    {u"DiscoverySeeds", K::Servers},
    {u"DoctorSilencedRules", K::DoctorRules},
    {u"DiscoveryIgnoreHostnameFilters", K::HostFilters},
    {u"DiscoveryIgnoreMasterHostnameFilters", K::HostFilters},
    {u"DiscoveryIgnoreReplicaHostnameFilters", K::HostFilters},
    {u"DiscoveryIgnoreReplicationUsernameFilters", K::Expressions},
    // Names and numbers of servers
    {u"HostnameResolveMethod", K::Words, 0, 0, u" ,none,default,cname,ip", u"default"},
    {u"MySQLHostnameResolveMethod", K::Words, 0, 0, u" ,none,default,hostname,@@hostname,report_host,@@report_host",
     u"none"},
    {u"ExpiryHostnameResolvesMinutes", K::Range, 0, kMany, nullptr, u"1"},
    {u"RejectHostnameResolvePattern", K::Expression},
    {u"ReasonableReplicationLagSeconds", K::Range, 0, kMany},
    {u"ReasonableMaintenanceReplicationLagSeconds", K::Range, 0, kMany},
    {u"ProblemIgnoreHostnameFilters", K::HostFilters},
    {u"PromotionIgnoreHostnameFilters", K::HostFilters, 0, 0, nullptr, nullptr, true},
    {u"OSCIgnoreHostnameFilters", K::HostFilters},
    {u"ClusterNameToAlias", K::AliasMap},
    {u"DataCenterPattern", K::NamePattern},
    {u"RegionPattern", K::NamePattern},
    {u"PhysicalEnvironmentPattern", K::NamePattern},
    // Audit
    {u"AuditLogFile", K::FileToWrite},
    {u"AuditPurgeDays", K::Range, 0, kDays},
    {u"SnapshotTopologiesPurgeDays", K::Range, 0, kDays},
    // Agents
    {u"UnseenAgentForgetHours", K::Range, 0, kHours},
    {u"SeedWaitSecondsBeforeSend", K::Range, 0, kMany},
    // Detection and recovery
    {u"BinlogEventsChunkSize", K::Range, 1, kMany},
    {u"FailureDetectionPeriodBlockMinutes", K::Range, 0, kMany, nullptr, u"0"},
    {u"RecoveryPeriodBlockMinutes", K::Range, 0, kMany, nullptr, u"0"},
    {u"RecoveryPeriodBlockSeconds", K::Range, 0, kMany, nullptr, u"1"},
    {u"RecoveryIgnoreHostnameFilters", K::Expressions, 0, 0, nullptr, nullptr, true},
    {u"RecoverMasterClusterFilters", K::ClusterFilters},
    {u"RecoverIntermediateMasterClusterFilters", K::ClusterFilters},
    {u"ProcessesShellCommand", K::Program},
    {u"MaxConcurrentReplicaOperations", K::Range, 1, kMany},
    // Others
    {u"GraphiteAddr", K::Hosts},
    {u"ConsulAddress", K::Urls},
    {u"ConsulScheme", K::Words, 0, 0, u"http,https"},
    {u"ConsulKVStoreProvider", K::Words, 0, 0, u"consul,consul-txn,consul_txn"},
    {u"ZkAddress", K::Hosts},
    {u"EtcdAddress", K::Urls},
    {u"ProxySQLAdminAddresses", K::Hosts},
    {u"ProxySQLAdminPort", K::Range, 1, 65535},
    {u"ProxySQLPreFailoverAction", K::Words, 0, 0, u" ,offline_hard,offline_soft,weight_zero,none"},
    {u"HoldTrafficDrainSeconds", K::Range, 1, 6},
    {u"ReaderFallback", K::Words, 0, 0, u"master,best"},
    {u"FailoverBrakeMasters", K::Range, 0, 1000000},
    {u"FailoverBrakeWindowSeconds", K::Range, 1, 86400},
    {u"DurabilityAloneAfterSeconds", K::Range, 2, 3600},
    {u"RollingRestartDrainSeconds", K::Range, 0, 3600},
    {u"RollingRestartTimeoutSeconds", K::Range, 1, 36000},
    {u"HoldTrafficTimeoutAction", K::Words, 0, 0, u"kill,rollback"},
};

} // namespace

const ValueRule *valueRule(const QString &key)
{
    static const QHash<QString, const ValueRule *> byKey = [] {
        QHash<QString, const ValueRule *> rules;
        for (const ValueRule &rule : kRules)
            rules.insert(QString::fromUtf16(rule.key), &rule);
        return rules;
    }();
    return byKey.value(key);
}

static QString wordsText(const ValueRule &rule)
{
    QStringList words = QString::fromUtf16(rule.words).split(u',');
    if (words.first() == u" ")
        words.first() = QStringLiteral("empty");
    const QString last = words.takeLast();
    return words.join(QStringLiteral(", ")) + QStringLiteral(" or ") + last;
}

QString rangeText(const SettingRow &row)
{
    const ValueRule *rule = valueRule(row.name());
    if (!rule)
        return row.least == kAnyNumber ? QString() : QStringLiteral("%1 or more").arg(row.least);
    switch (rule->kind) {
    case K::Range:
        return rule->most == kMany ? QStringLiteral("%1 or more").arg(rule->least)
                                   : QStringLiteral("%1 to %2").arg(rule->least).arg(rule->most);
    case K::Words: return wordsText(*rule);
    case K::DoctorRules: return QStringLiteral("rule names");
    case K::ListenAddress: return QStringLiteral("host:port or :port");
    case K::Urls: return QStringLiteral("host:port, or a URL with http or https");
    case K::Hosts:
    case K::Servers: return QStringLiteral("host or host:port");
    case K::Path: return QStringLiteral("a path that begins with /");
    case K::Program: return QStringLiteral("a program");
    case K::Expression: return QStringLiteral("a regular expression, or empty");
    case K::NamePattern: return QStringLiteral("a regular expression with one group in brackets, or empty");
    case K::HostFilters: return QStringLiteral("IP addresses, or regular expressions on host:port");
    case K::Expressions: return QStringLiteral("regular expressions");
    case K::ClusterFilters:
        return QStringLiteral("a name, an alias, alias=X, alias~=REGEXP, *, or a regular expression on the name");
    case K::AliasMap: return QStringLiteral("regular expressions on the cluster's name");
    case K::FileToWrite:
    case K::FileInFolder: return QStringLiteral("a file in a directory that exists, or empty");
    }
    return {};
}

} // namespace baton
