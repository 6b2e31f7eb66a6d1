// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/wiring/options.h"

#include "server/config/checks/listenercheck.h"
#include "server/config/checks/servertlscheck.h"
#include "server/config/commonsettings.h"
#include "server/core/clock.h"
#include "server/core/listenaddress.h"
#include "server/discovery/names/oneserver.h"
#include "server/publishing/haproxyrelay.h"
#include "server/store/tables/instancecolumns.h"

#include <QHostInfo>
#include <QSysInfo>
#include <QUrl>

namespace baton {

static TlsUse tlsUse(const Settings &settings)
{
    if (settings.mySqlTopologyUseMutualTls)
        return TlsUse::Always;
    return settings.mySqlTopologyUseMixedTls ? TlsUse::WhereRequired : TlsUse::Never;
}

static LinkOptions link(const Settings &settings, qint64 readTimeoutSeconds, const TlsRequirementsPtr &tlsRequirements)
{
    LinkOptions options;
    options.user = settings.mySqlTopologyUser;
    options.password = settings.mySqlTopologyPassword;
    options.accounts = settings.serverAccounts;
    options.accountResolver = settings.accountResolver;
    options.connectTimeoutSeconds = int(std::max<qint64>(1, settings.mySqlConnectTimeoutSeconds));
    options.readTimeoutSeconds = int(std::max<qint64>(1, readTimeoutSeconds));
    options.lifetimeSeconds = int(std::max<qint64>(0, settings.mySqlConnectionLifetimeSeconds));
    options.tlsUse = tlsUse(settings);
    options.tls = topologyTls(settings);
    options.forbidsClearText = settings.mySqlTopologyForbidClearTextPassword;
    options.tlsRequirements = tlsRequirements;
    return options;
}

LinkOptions probeLink(const Settings &settings, const TlsRequirementsPtr &tlsRequirements)
{
    return link(settings, settings.mySqlDiscoveryReadTimeoutSeconds, tlsRequirements);
}

LinkOptions operationLink(const Settings &settings, const TlsRequirementsPtr &tlsRequirements)
{
    return link(settings, settings.mySqlTopologyReadTimeoutSeconds, tlsRequirements);
}

JobSettings pseudoGtidWriting(const Settings &settings, const TlsRequirementsPtr &tlsRequirements,
                              const ServerJobs::Connect &connect)
{
    return {settings.autoPseudoGtid, operationLink(settings, tlsRequirements), connect};
}

JobSettings repairing(const Settings &settings, const TlsRequirementsPtr &tlsRequirements,
                      const ServerJobs::Connect &connect)
{
    return {true, operationLink(settings, tlsRequirements), connect};
}

JobSettings eventMoving(const Settings &settings, const TlsRequirementsPtr &tlsRequirements,
                        const ServerJobs::Connect &connect)
{
    return {settings.moveEventsToNewMaster, operationLink(settings, tlsRequirements), connect};
}

JobSettings writeWatching(const Settings &settings, const TlsRequirementsPtr &tlsRequirements,
                          const ServerJobs::Connect &connect)
{
    return {settings.detectUnwritableMaster, operationLink(settings, tlsRequirements), connect};
}

static CustomQueries customQueries(const Settings &settings)
{
    CustomQueries queries;
    queries.lag = settings.replicationLagQuery;
    queries.clusterAlias = settings.detectClusterAliasQuery;
    queries.clusterDomain = settings.detectClusterDomainQuery;
    queries.instanceAlias = settings.detectInstanceAliasQuery;
    queries.promotionRule = settings.detectPromotionRuleQuery;
    queries.dataCenter = settings.detectDataCenterQuery;
    queries.region = settings.detectRegionQuery;
    queries.physicalEnvironment = settings.detectPhysicalEnvironmentQuery;
    queries.semiSyncEnforced = settings.detectSemiSyncEnforcedQuery;
    queries.pseudoGtid = settings.detectPseudoGtidQuery;
    return queries;
}

static MetadataRules metadataRules(const Settings &settings)
{
    MetadataRules rules;
    rules.queries = customQueries(settings);
    rules.dataCenter = QRegularExpression(settings.dataCenterPattern);
    rules.region = QRegularExpression(settings.regionPattern);
    rules.physicalEnvironment = QRegularExpression(settings.physicalEnvironmentPattern);
    rules.clusterNameToAlias = settings.clusterNameToAlias;
    rules.bindsDataCenter = settings.preventCrossDataCenterMasterFailover;
    rules.bindsRegion = settings.preventCrossRegionMasterFailover;
    rules.hasCredentialsQuery = !settings.replicationCredentialsQuery.isEmpty() || !settings.replicationUser.isEmpty();
    return rules;
}

CustomQueryOptions customQueryOptions(const Settings &settings, const TlsRequirementsPtr &tlsRequirements)
{
    CustomQueryOptions options;
    options.queries = customQueries(settings);
    options.interval = std::chrono::seconds(std::max<qint64>(1, settings.instancePollSeconds));
    options.limits.perQuery = std::min<Duration>(3s, options.interval);
    // The server ends what takes too long; where it cannot, the connection does, a second later.
    options.link =
        link(settings, std::chrono::ceil<std::chrono::seconds>(options.limits.perQuery).count() + 1, tlsRequirements);
    return options;
}

static ProbeQuestions questions(const Settings &settings)
{
    return {!settings.skipMaxScaleCheck, settings.discoverByShowSlaveHosts};
}

WatchOptions watchOptions(const Settings &settings, const TlsRequirementsPtr &tlsRequirements, bool asks)
{
    WatchOptions options;
    options.asks = asks;
    options.link = probeLink(settings, tlsRequirements);
    options.pace.poll = std::chrono::seconds(std::max<qint64>(1, settings.instancePollSeconds));
    options.questions = questions(settings);
    options.metadata = metadataRules(settings);
    options.mostWorkers = int(std::max<qint64>(1, settings.discoveryMaxConcurrency));
    options.everyAddressIsAServer = settings.everyAddressIsAServer;
    options.filters.ignore = hostAndPortFilters(settings.discoveryIgnoreHostnameFilters);
    options.filters.ignoreUsers = hostAndPortFilters(settings.discoveryIgnoreReplicationUsernameFilters);
    options.filters.ignoreReplicas = hostAndPortFilters(settings.discoveryIgnoreReplicaHostnameFilters);
    options.filters.ignoreMasters = hostAndPortFilters(settings.discoveryIgnoreMasterHostnameFilters);
    return options;
}

NameOptions nameOptions(const Settings &settings)
{
    NameOptions options;
    options.lookup = parseLookupMethod(settings.hostnameResolveMethod);
    options.naming = parseServerNaming(settings.mySqlHostnameResolveMethod);
    options.rejectPattern = settings.rejectHostnameResolvePattern;
    options.expiry = std::chrono::minutes(std::max<qint64>(1, settings.expiryHostnameResolvesMinutes));
    return options;
}

static QStringList ownNames(const Settings &settings)
{
    const QString host = QSysInfo::machineHostName();
    return {host, host.section(u'.', 0, 0), host + u'.' + QHostInfo::localDomainName(),
            settings.listenAddress.section(u':', 0, 0), QUrl(settings.httpAdvertise).host()};
}

HttpOptions httpOptions(const Settings &settings)
{
    HttpOptions options;
    options.listenAddress = settings.listenAddress;
    options.urlPrefix = settings.urlPrefix;
    options.statusEndpoint = settings.statusEndpoint;
    options.servesPrometheus = settings.prometheusEnabled;
    options.readOnly = settings.readOnly || settings.isOutsideRaft;
    options.instanceWriteBufferSize = settings.instanceWriteBufferSize;
    options.instanceFlushIntervalMilliseconds = settings.instanceFlushIntervalMilliseconds;
    options.requirePostForWrites = settings.requirePostForWrites;
    options.listenSocket = settings.listenSocket;
    options.access.method = parseAccessMethod(settings.authenticationMethod).valueOr(AccessMethod::OAuth);
    options.access.user = settings.httpAuthUser;
    options.access.password = settings.httpAuthPassword;
    options.access.loginFile = settings.httpAuthFile;
    options.access.userHeader = settings.authUserHeader;
    options.access.powerUsers = settings.powerAuthUsers;
    options.access.powerGroups = settings.powerAuthGroups;
    if (settings.listenSocket.isEmpty()) // clients of a Unix socket have no address
        options.access.allowedAddresses = settings.httpAllowedAddresses;
    options.access.isInGroups = isInSystemGroups;
    options.tls = listenerFiles(settings);
    // Against DNS rebinding. Not needed with passwords or cookies, which browsers keep for each host name, nor with TLS, where the
    // certificate would not fit the foreign name.
    if (!options.tls && (options.access.method == AccessMethod::Open || options.access.method == AccessMethod::Proxy))
        options.ownNames = ownNames(settings);
    options.units = {settings.useMutualTls, settings.sslValidOus, settings.statusOuVerify};
    return options;
}

BackendSyncRules backendSyncRules(const Settings &settings)
{
    return {settings.policy, std::chrono::minutes(settings.candidateInstanceExpireMinutes),
            commonSettingDigests(settings)};
}

MaintenanceRules maintenanceRules(const Settings &settings)
{
    MaintenanceRules rules;
    rules.poll = std::chrono::seconds(std::max<qint64>(1, settings.instancePollSeconds));
    rules.nameExpiry = std::chrono::minutes(std::max<qint64>(1, settings.expiryHostnameResolvesMinutes));
    rules.candidateExpiry = std::chrono::minutes(settings.candidateInstanceExpireMinutes);
    rules.keepUnseen = std::chrono::hours(settings.unseenInstanceForgetHours);
    rules.snapshotEvery = std::chrono::hours(settings.snapshotTopologiesIntervalHours);
    rules.noop = settings.policy.noop;
    return rules;
}

GraphiteOptions graphiteOptions(const Settings &settings, QString thisHost)
{
    GraphiteOptions options;
    if (settings.graphiteConvertHostnameDotsToUnderscores)
        thisHost.replace(u'.', u'_');
    options.prefix = QString(settings.graphitePath).replace(QStringLiteral("{hostname}"), thisHost);
    options.every = std::chrono::seconds(settings.graphitePollSeconds);
    const auto place = InstanceKey::parse(settings.graphiteAddr, options.port);
    if (settings.graphitePath.isEmpty() || settings.graphitePollSeconds <= 0 || !place.ok())
        return options;
    options.host = place->host;
    options.port = quint16(place->port);
    return options;
}

Result<RaftOptions> raftOptions(const Settings &settings, bool listens)
{
    RaftOptions options;
    options.dataDir = settings.raftDataDir;
    options.relay = haProxyRelay(settings);
    options.replacesLostMajority = settings.raftReplaceLostMajority;
    options.defaultPort = int(settings.defaultRaftPort);
    const auto address = [&](const QString &key, const QString &text) -> Result<InstanceKey> {
        const auto parsed = InstanceKey::parse(text, options.defaultPort);
        return parsed.ok() ? parsed : Error{ErrorCode::InvalidArgument, settings.sentence(key, parsed.error().message)};
    };
    BATON_TRY(bind, address(QStringLiteral("RaftBind"), settings.raftBind));
    options.bind = bind;
    BATON_TRY(advertise, address(QStringLiteral("RaftAdvertise"), settings.raftAdvertise));
    options.advertise = keyToText(advertise);
    for (const QString &name : settings.raftNodes) {
        BATON_TRY(node, address(QStringLiteral("RaftNodes"), name));
        options.nodes << keyToText(node);
    }
    if (listens && !settings.httpAdvertise.isEmpty()) {
        options.url = settings.httpAdvertise;
    } else if (listens && settings.listenSocket.isEmpty()) {
        BATON_TRY(place, ListenAddress::parse(settings.listenAddress));
        options.url = QStringLiteral("%1://:%2").arg(settings.useSsl ? u"https" : u"http").arg(place.port);
    }
    if (settings.useSsl) {
        BATON_TRY(tls, raftTls(settings));
        options.tls = tls;
    }
    return options;
}

Status checkSupported(const Settings &settings)
{
    if (const auto method = parseAccessMethod(settings.authenticationMethod); !method)
        return method.error();
    return checkAccess(httpOptions(settings).access);
}

Result<Server> probeOnce(const Settings &settings, const InstanceKey &given)
{
    const SystemClock clock;
    HostnameResolver names(clock, nameOptions(settings), [&settings](const InstanceKey &one, const InstanceKey &other) {
        return isOneServer(one, other, [&settings](const InstanceKey &key) {
            return std::make_unique<Link>(key, probeLink(settings));
        });
    });
    BATON_TRY(key, names.resolveNow(given));
    Link link(key, probeLink(settings));
    ProbeMemory memory;
    memory.questions = questions(settings);
    Server before;
    before.instance.key = key;
    AttemptTimes times;
    times.sent = clock.now();
    const ProbeResult result = probe(link, memory, before.instance);
    times.done = clock.now();
    times.wall = clock.wall();
    if (!result.answered)
        return result.error.value_or(
            Error{ErrorCode::Unreachable, QStringLiteral("%1 does not respond").arg(key.toString()), 0});
    Server found = afterProbe(before, result, times);
    names.ownName(key, found.instance);
    names.stop(); // waits for the lookup that this may have begun
    found.instance.key = names.ownName(key, found.instance).key;
    if (const InstanceKey master = found.instance.replication.masterGiven; master.isValid())
        found.instance.replication.master = names.resolveNow(master).valueOr(master);
    applyMetadata(metadataRules(settings), {}, nullptr, found.key().toString(), {}, found);
    return found;
}

std::unique_ptr<Session> connectOnce(const Settings &settings, const InstanceKey &key)
{
    return std::make_unique<Link>(key, operationLink(settings));
}

} // namespace baton
