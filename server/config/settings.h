// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/topology/policy.h"
#include "server/core/serveraccount.h"

#include <QHash>
#include <QJsonArray>
#include <QMap>
#include <QProcessEnvironment>
#include <QSet>
#include <QString>
#include <QStringList>
#include <memory>

namespace baton {

class AccountResolver;

/// The configuration as read and adjusted: one field per key, in the key's own unit (the key's name ends with it). The
/// initialisers are the defaults; what each key means and may be is a row in settingsrows.h. A plain value, never global.
struct Settings {
    // The service and its listener
    bool debug = false;
    bool enableSyslog = false;
    QString listenAddress = QStringLiteral("127.0.0.1:3000");
    QString listenSocket;
    QString httpAdvertise;
    QString agentsServerPort = QStringLiteral(":3001");

    // Access to the monitored servers
    QString mySqlTopologyUser;
    QString mySqlTopologyPassword;
    QString mySqlTopologyCredentialsConfigFile;
    QString mySqlTopologySslPrivateKeyFile;
    QString mySqlTopologySslCertFile;
    QString mySqlTopologySslCaFile;
    bool mySqlTopologySslSkipVerify = false;
    bool mySqlTopologyForbidClearTextPassword = false;
    bool mySqlTopologyUseMutualTls = false;
    bool mySqlTopologyUseMixedTls = true;
    qint64 tlsCacheTtlFactor = 100;

    // The backend
    QString backendDb = QStringLiteral("mysql");
    QString sqlite3DataFile;
    bool skipOrchestratorDatabaseUpdate = false;
    bool panicIfDifferentDatabaseDeploy = false;

    // Raft
    bool isOutsideRaft = false; ///< no key: RaftEnabled with -discovery=false. A write would reach no other node
    bool raftEnabled = false;
    QString raftBind = QStringLiteral("127.0.0.1:10008");
    QString raftAdvertise;
    QString raftDataDir;
    qint64 defaultRaftPort = 10008;
    QStringList raftNodes;
    bool raftReplaceLostMajority = false;
    bool expectFailureAnalysisConcensus = true;

    // The MySQL backend
    QString mySqlOrchestratorHost;
    qint64 mySqlOrchestratorMaxPoolConnections = 128;
    qint64 mySqlOrchestratorPort = 3306;
    QString mySqlOrchestratorDatabase;
    QString mySqlOrchestratorUser;
    QString mySqlOrchestratorPassword;
    QString mySqlOrchestratorCredentialsConfigFile;
    QString mySqlOrchestratorSslPrivateKeyFile;
    QString mySqlOrchestratorSslCertFile;
    QString mySqlOrchestratorSslCaFile;
    bool mySqlOrchestratorSslSkipVerify = false;
    bool mySqlOrchestratorUseMutualTls = false;
    qint64 mySqlOrchestratorReadTimeoutSeconds = 30;
    bool mySqlOrchestratorRejectReadOnly = false;

    // Talking to the monitored servers
    qint64 mySqlConnectTimeoutSeconds = 2;
    qint64 mySqlDiscoveryReadTimeoutSeconds = 10;
    qint64 mySqlTopologyReadTimeoutSeconds = 600;
    qint64 mySqlConnectionLifetimeSeconds = 0;
    qint64 defaultInstancePort = 3306;
    QString slaveLagQuery;
    QString replicationLagQuery;
    QString replicationCredentialsQuery;
    QString replicationCredentialsConfigFile;
    QString replicationUser, replicationPassword; ///< from that file
    bool discoverByShowSlaveHosts = false;
    bool useSuperReadOnly = false;

    // Probing and discovery
    qint64 instancePollSeconds = 5;
    qint64 reasonableInstanceCheckSeconds = 1;
    qint64 instanceWriteBufferSize = 100;
    bool bufferInstanceWrites = false;
    qint64 instanceFlushIntervalMilliseconds = 100;
    bool skipMaxScaleCheck = true;
    qint64 unseenInstanceForgetHours = 240;
    qint64 snapshotTopologiesIntervalHours = 0;
    qint64 snapshotTopologiesPurgeDays = 0; // Baton's own
    qint64 discoveryMaxConcurrency = 300;
    qint64 discoveryQueueCapacity = 100000;
    qint64 discoveryQueueMaxStatisticsSize = 120;
    qint64 discoveryCollectionRetentionSeconds = 120;
    QStringList discoverySeeds;
    qint64 instanceBulkOperationsWaitTimeoutSeconds = 10;

    // Names
    QString hostnameResolveMethod = QStringLiteral("default");
    QString mySqlHostnameResolveMethod = QStringLiteral("@@hostname");
    bool skipBinlogServerUnresolveCheck = true;
    qint64 expiryHostnameResolvesMinutes = 60;
    QString rejectHostnameResolvePattern;

    // Problems, candidates
    qint64 reasonableReplicationLagSeconds = 10;
    QStringList problemIgnoreHostnameFilters;
    bool verifyReplicationFilters = false;
    qint64 reasonableMaintenanceReplicationLagSeconds = 20;
    qint64 candidateInstanceExpireMinutes = 60;

    // Audit
    QString auditLogFile;
    bool auditToSyslog = false;
    bool auditToBackendDb = false;
    qint64 auditPurgeDays = 7;

    // The interface and access to it
    QString removeTextFromHostnameDisplay;
    bool readOnly = false;
    bool requirePostForWrites = false; // Baton's own
    QString authenticationMethod;
    QString oauthClientId;
    QString oauthClientSecret;
    QStringList oauthScopes;
    QString httpAuthUser;
    QString httpAuthPassword;
    QString httpAuthFile; // Baton's own
    QString authUserHeader = QStringLiteral("X-Forwarded-User");
    QStringList powerAuthUsers = {QStringLiteral("*")};
    QStringList powerAuthGroups;
    QStringList httpAllowedAddresses; // Baton's own
    qint64 accessTokenUseExpirySeconds = 60;
    qint64 accessTokenExpiryMinutes = 1440;

    // What servers and clusters are called
    QMap<QString, QString> clusterNameToAlias;
    QString detectClusterAliasQuery;
    QString detectClusterDomainQuery;
    QString detectInstanceAliasQuery;
    QString detectPromotionRuleQuery;
    QString dataCenterPattern;
    QString regionPattern;
    QString physicalEnvironmentPattern;
    QString detectDataCenterQuery;
    QString detectRegionQuery;
    QString detectPhysicalEnvironmentQuery;
    QString detectSemiSyncEnforcedQuery;
    bool supportFuzzyPoolHostnames = true;
    qint64 instancePoolExpiryMinutes = 60;
    QStringList promotionIgnoreHostnameFilters;

    // Agents and TLS
    bool serveAgentsHttp = false;
    bool agentsUseSsl = false;
    bool agentsUseMutualTls = false;
    bool agentSslSkipVerify = false;
    QString agentSslPrivateKeyFile;
    QString agentSslCertFile;
    QString agentSslCaFile;
    QStringList agentSslValidOus;
    bool useSsl = false;
    bool useMutualTls = false;
    bool sslSkipVerify = false;
    QString sslPrivateKeyFile;
    QString sslCertFile;
    QString sslCaFile;
    QStringList sslValidOus;
    QString statusEndpoint = QStringLiteral("/api/status");
    bool statusOuVerify = false;
    qint64 agentPollMinutes = 60;
    qint64 unseenAgentForgetHours = 6;
    qint64 staleSeedFailMinutes = 60;
    qint64 seedAcceptableBytesDiff = 8192;
    qint64 seedWaitSecondsBeforeSend = 2;

    // Pseudo-GTID
    bool autoPseudoGtid = false;
    QString pseudoGtidPattern;
    bool pseudoGtidPatternIsFixedSubstring = false;
    QString pseudoGtidMonotonicHint;
    QString detectPseudoGtidQuery;
    qint64 binlogEventsChunkSize = 10000;
    QStringList skipBinlogEventsContaining;

    // Detection and recovery
    bool reduceReplicationAnalysisCount = true;
    qint64 failureDetectionPeriodBlockMinutes = 60;
    qint64 recoveryPeriodBlockMinutes = 60;
    qint64 recoveryPeriodBlockSeconds = 3600;
    QStringList recoveryIgnoreHostnameFilters;
    QStringList recoverMasterClusterFilters;
    QStringList recoverIntermediateMasterClusterFilters;
    QString processesShellCommand = QStringLiteral("bash");
    QStringList onFailureDetectionProcesses;
    QStringList preGracefulTakeoverProcesses;
    QStringList preFailoverProcesses;
    QStringList postFailoverProcesses;
    QStringList postUnsuccessfulFailoverProcesses;
    QStringList postMasterFailoverProcesses;
    QStringList postIntermediateMasterFailoverProcesses;
    QStringList postGracefulTakeoverProcesses;
    QStringList postTakeMasterProcesses;
    QStringList rebuildOldMasterProcesses;
    QStringList fetchFromOldMasterProcesses;
    qint64 fetchFromOldMasterSeconds = 10;
    bool recoverNonWriteableMaster = false;
    bool rejoinOldMaster = false;
    QString savedTransactionsDirectory;
    bool requireSavedTransactions = false;
    bool fenceMasterOnIsolation = false;
    bool moveEventsToNewMaster = false;
    qint64 maxLostTransactions = -1;
    QMap<QString, QString> durability; ///< by cluster filter
    QStringList durabilityAcrossDataCenters;
    QMap<QString, QString> durabilityFailureDomain; ///< by cluster filter
    qint64 durabilityAloneAfterSeconds = 3;
    bool detectUnwritableMaster = false;
    qint64 recoverUnwritableMasterAfterSeconds = 0;
    bool coMasterRecoveryMustPromoteOtherCoMaster = true;
    bool detachLostSlavesAfterMasterFailover = true;
    bool detachLostReplicasAfterMasterFailover = false;
    bool applyMySqlPromotionAfterMasterFailover = true;
    bool preventCrossDataCenterMasterFailover = false;
    bool preventCrossRegionMasterFailover = false;
    qint64 masterFailoverLostInstancesDowntimeMinutes = 0;
    bool masterFailoverDetachSlaveMasterHost = false;
    bool masterFailoverDetachReplicaMasterHost = false;
    qint64 failMasterPromotionOnLagMinutes = 0;
    bool failMasterPromotionIfSqlThreadNotUpToDate = false;
    bool delayMasterPromotionIfSqlThreadNotUpToDate = false;
    qint64 postponeSlaveRecoveryOnLagMinutes = 0;
    qint64 postponeReplicaRecoveryOnLagMinutes = 0;
    QStringList oscIgnoreHostnameFilters;

    // Graphite and key-value stores
    QString graphiteAddr;
    QString graphitePath;
    bool graphiteConvertHostnameDotsToUnderscores = true;
    qint64 graphitePollSeconds = 60;
    QString urlPrefix;
    QStringList discoveryIgnoreReplicaHostnameFilters;
    QStringList discoveryIgnoreMasterHostnameFilters;
    QStringList discoveryIgnoreHostnameFilters;
    QString consulAddress;
    QString consulScheme = QStringLiteral("http");
    QString consulAclToken;
    bool consulCrossDataCenterDistribution = false;
    QString consulKvStoreProvider = QStringLiteral("consul");
    qint64 consulMaxKvsPerTransaction = 5;
    QString zkAddress;
    QString kvClusterMasterPrefix = QStringLiteral("mysql/master");
    QString webMessage;

    // Semi-sync and bulk operations
    qint64 maxConcurrentReplicaOperations = 5;
    bool enforceExactSemiSyncReplicas = false;
    bool recoverLockedSemiSyncMaster = false;
    qint64 reasonableLockedSemiSyncMasterSeconds = 0;

    // Baton's own
    qint64 failureConfirmationMilliseconds = 0;
    qint64 silentMasterWaitMilliseconds = 8000;
    qint64 silentLosslessMasterWaitMilliseconds = 0;
    qint64 failoverBrakeMasters = 0;
    qint64 failoverBrakeWindowSeconds = 60;
    QStringList doctorSilencedRules;
    QStringList discoveryIgnoreReplicationUsernameFilters;
    bool everyAddressIsAServer = false;
    QStringList hookHiddenVariables;
    QString etcdAddress;
    QString etcdUser;
    QString etcdPassword;
    QString kvSslCaFile;
    QString kvSslCertFile;
    QString kvSslPrivateKeyFile;
    QStringList proxySqlAdminAddresses;
    QString proxySqlAdminUser;
    QString proxySqlAdminPassword;
    QMap<QString, QString> proxySqlWriterHostgroups;
    QMap<QString, QString> proxySqlClusterAddresses;
    QString proxySqlAdminAddress;
    qint64 proxySqlAdminPort = 6032;
    qint64 proxySqlWriterHostgroup = 0;
    qint64 proxySqlReaderHostgroup = 0;
    QString proxySqlPreFailoverAction;
    bool proxySqlAdminUseTls = false;
    QString proxySqlAdminSslCaFile;
    bool proxySqlAdminSslSkipVerify = false;
    bool prometheusEnabled = true;
    bool failRecoveryOnFailedPostFailoverProcesses = false;
    QString haProxyAgentAddress;
    QStringList haProxyRuntimeSockets;
    QMap<QString, QString> haProxyWriterServers;
    QMap<QString, QString> haProxyClusterSockets;
    bool haProxyHoldTraffic = false;
    bool proxySqlHoldTraffic = true;
    qint64 holdTrafficDrainSeconds = 2;
    QString holdTrafficTimeoutAction = QStringLiteral("kill");
    bool publishReaders = false;
    qint64 readerMaxLagSeconds = 0;
    QString readerFallback = QStringLiteral("master");
    QMap<QString, QString> proxySqlReaderHostgroups;
    QMap<QString, QString> haProxyReaderBackends;
    QMap<QString, QString> haProxyWriterPorts;
    QMap<QString, QString> haProxyReaderPorts;
    QMap<QString, QString> applicationAddresses;
    QString applicationUser;
    QString applicationPassword;
    QStringList restartServerProcesses;
    QStringList drillClusters;
    QStringList drillFailProcesses;
    QStringList drillRestoreProcesses;
    qint64 rollingRestartDrainSeconds = 10;
    qint64 rollingRestartTimeoutSeconds = 900;
    QStringList webhookUrls;
    QString webhookSecret;
    QString webhookSslCaFile;
    QJsonArray webhooks; ///< objects; see webhookSettings()
    QString webPageUrl;

    // What reading found out
    Policy policy;                       ///< what decisions read, checked
    QStringList asked;                   ///< files that were named; empty for the default places
    QStringList files;                   ///< that were read, in order; empty for the built-in defaults
    QSet<QString> given;                 ///< keys that a file set, in their canonical spelling
    QHash<QString, QString> places;      ///< `FILE:LINE` of each of them
    QList<ServerAccount> serverAccounts; ///< mysqlTopologyCredentials, except a plain user and password for all
    QString sslKeyPassphrase;            ///< of SSLPrivateKeyFile, from the environment
    QStringList unusedWebhooks;          ///< the warnings about webhooks that are left out
    QStringList warnings;                ///< sentences for the log: unknown keys, patterns that do not compile, …
    /// For serverAccounts; null without them. Shared by all copies of the settings.
    std::shared_ptr<AccountResolver> accountResolver;

    bool usesSqlite() const { return backendDb.contains(QStringLiteral("sqlite"), Qt::CaseInsensitive); }
    bool isGiven(const QString &key) const { return given.contains(key); }
    /// `FILE:LINE: KEY: text`, as problems with a key are told.
    QString sentence(const QString &key, const QString &text) const;
};

/// Reads the files in order (later values win; the map merges), adjusts the settings (see adjust()) and fills the policy. With an
/// empty list: the files of defaultConfigFiles() that exist. With none at all: SQLite in the user's data folder and loopback, no
/// authentication. InvalidArgument with one line per problem in the form `FILE:LINE: KEY: expected boolean, found "yes"`, or
/// `FILE:LINE: …` for text that is not JSON. Every call starts from the defaults, so that a removed key is unset by a reload.
/// `extraFile`, if any, is read last. `environment` is where `${NAME}` in passwords, $XDG_DATA_HOME and $HOME come from.
Result<Settings> loadSettings(const QStringList &files, const QProcessEnvironment &environment,
                              const QString &extraFile = {});
/// Filters on `host:port`, for hostMatches(): an IP address means exactly that host, anything else is a regular expression.
QList<QRegularExpression> hostAndPortFilters(const QStringList &patterns);
/// SQLite3DataFile for a backend that ends with its process.
inline constexpr QStringView kInMemory = u":memory:";
/// Where configuration is looked for when no file is named.
QStringList defaultConfigFiles();
/// `$XDG_DATA_HOME/baton/baton.sqlite3`, or below `$HOME/.local/share`.
QString defaultSqliteFile(const QProcessEnvironment &environment);

} // namespace baton
