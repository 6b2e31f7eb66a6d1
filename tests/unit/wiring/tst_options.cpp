// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/keys/effects.h"
#include "server/wiring/options.h"
#include "tests/support/testmain.h"

using namespace baton;

using Change = void (*)(Settings &);
Q_DECLARE_METATYPE(Change)

static Settings supported()
{
    Settings settings;
    settings.backendDb = QStringLiteral("sqlite");
    settings.sqlite3DataFile = QStringLiteral("baton.sqlite3");
    return settings;
}

class TstOptions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void raft()
    {
        Settings settings = supported();
        settings.raftBind = QStringLiteral("0.0.0.0:7000");
        settings.raftAdvertise = QStringLiteral("orc-0.orc");
        settings.defaultRaftPort = 7001;
        settings.raftNodes = QStringList{QStringLiteral("orc-1.orc"), QStringLiteral("[fd00::7]:7002")};
        settings.listenAddress = QStringLiteral(":3001");
        const RaftOptions options = raftOptions(settings, true).valueOr({});
        QCOMPARE(options.bind.toString(), QStringLiteral("0.0.0.0:7000"));
        QCOMPARE(options.advertise, QStringLiteral("orc-0.orc:7001"));
        QCOMPARE(options.nodes.join(u' '), QStringLiteral("orc-1.orc:7001 [fd00::7]:7002"));
        QCOMPARE(options.url, QStringLiteral("http://:3001"));
        settings.httpAdvertise = QStringLiteral("http://orc-0.orc:80");
        QCOMPARE(raftOptions(settings, true).valueOr({}).url, settings.httpAdvertise);
        QCOMPARE(raftOptions(settings, false).valueOr({}).url, QString());
    }

    void whatThisVersionHasNotIsRefused_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<QString>("key"); // empty: supported
        const auto row = [](const char *name, Change change, const char *key) {
            QTest::newRow(name) << change << QString::fromLatin1(key);
        };
        row(
            "SQLite on loopback", [](Settings &) {}, "");
        row(
            "SQLite by its other name", [](Settings &s) { s.backendDb = QStringLiteral("sqlite3"); }, "");
        row(
            "a MySQL backend", [](Settings &s) { s.backendDb = QStringLiteral("mysql"); }, "");
        row(
            "raft", [](Settings &s) { s.raftEnabled = true; }, "");
        row(
            "basic without a user", [](Settings &s) { s.authenticationMethod = QStringLiteral("basic"); },
            "HTTPAuthUser");
        row(
            "multi with a user",
            [](Settings &s) {
                s.authenticationMethod = QStringLiteral("Multi");
                s.httpAuthUser = QStringLiteral("dba");
            },
            "");
        row(
            "a proxy that authenticates", [](Settings &s) { s.authenticationMethod = QStringLiteral("proxy"); }, "");
        row(
            "oauth", [](Settings &s) { s.authenticationMethod = QStringLiteral("oauth"); }, "AuthenticationMethod");
        row(
            "an unknown method", [](Settings &s) { s.authenticationMethod = QStringLiteral("ldap"); },
            "AuthenticationMethod");
        row(
            "HTTPS", [](Settings &s) { s.useSsl = true; }, "");
        row(
            "client certificates", [](Settings &s) { s.useSsl = s.useMutualTls = true; }, "");
        row(
            "client certificates to servers", [](Settings &s) { s.mySqlTopologyUseMutualTls = true; }, "");
        row(
            "a socket file", [](Settings &s) { s.listenSocket = QStringLiteral("/run/baton.sock"); }, "");
    }
    void whatThisVersionHasNotIsRefused()
    {
        QFETCH(Change, change);
        QFETCH(QString, key);
        Settings settings = supported();
        change(settings);
        const Status status = checkSupported(settings);
        QCOMPARE(status.ok(), key.isEmpty());
        if (status.ok())
            return;
        QCOMPARE(status.error().code, ErrorCode::InvalidArgument);
        QVERIFY2(status.error().message.contains(key), qPrintable(status.error().message));
    }

    void links()
    {
        Settings settings;
        settings.mySqlTopologyUser = QStringLiteral("baton");
        settings.mySqlTopologyPassword = QStringLiteral("secret");
        settings.mySqlConnectTimeoutSeconds = 3;
        settings.mySqlConnectionLifetimeSeconds = 55;
        settings.mySqlDiscoveryReadTimeoutSeconds = 11;
        settings.mySqlTopologyReadTimeoutSeconds = 601;
        for (const LinkOptions &link : {probeLink(settings), operationLink(settings), watchOptions(settings).link}) {
            QCOMPARE(link.user, QStringLiteral("baton"));
            QCOMPARE(link.password, QStringLiteral("secret"));
            QCOMPARE(link.connectTimeoutSeconds, 3);
            QCOMPARE(link.lifetimeSeconds, 55);
        }
        QCOMPARE(probeLink(settings).readTimeoutSeconds, 11);
        QCOMPARE(watchOptions(settings).link.readTimeoutSeconds, 11);
        QCOMPARE(operationLink(settings).readTimeoutSeconds, 601);
    }

    void tlsToServers()
    {
        Settings settings;
        QCOMPARE(probeLink(settings).tlsUse, TlsUse::WhereRequired); // as shipped
        settings.mySqlTopologyUseMixedTls = false;
        QCOMPARE(probeLink(settings).tlsUse, TlsUse::Never);
        settings.mySqlTopologyUseMutualTls = settings.mySqlTopologyUseMixedTls = true;
        settings.mySqlTopologySslCaFile = QStringLiteral("ca.pem");
        settings.mySqlTopologySslCertFile = QStringLiteral("cert.pem");
        settings.mySqlTopologySslPrivateKeyFile = QStringLiteral("key.pem");
        const auto book = std::make_shared<TlsRequirements>();
        for (const LinkOptions &link : {probeLink(settings, book), operationLink(settings, book),
                                        watchOptions(settings, book).link, customQueryOptions(settings, book).link}) {
            QCOMPARE(link.tlsUse, TlsUse::Always);
            QCOMPARE(link.tls.authorities + link.tls.certificate + link.tls.key,
                     QStringLiteral("ca.pemcert.pemkey.pem"));
            QVERIFY(link.tls.verify);
            QCOMPARE(link.tlsRequirements, book);
        }
        settings.mySqlTopologySslSkipVerify = true;
        QVERIFY(!probeLink(settings).tls.verify);
        // Other files are other connections.
        QVERIFY(!(probeLink(settings, book) == probeLink(Settings{}, book)));
    }

    void noTimeoutIsEndless()
    {
        Settings settings;
        settings.mySqlConnectTimeoutSeconds = settings.mySqlDiscoveryReadTimeoutSeconds =
            settings.mySqlTopologyReadTimeoutSeconds = 0;
        settings.instancePollSeconds = settings.discoveryMaxConcurrency = 0;
        QCOMPARE(probeLink(settings).connectTimeoutSeconds, 1);
        QCOMPARE(probeLink(settings).readTimeoutSeconds, 1);
        QCOMPARE(operationLink(settings).readTimeoutSeconds, 1);
        QVERIFY(watchOptions(settings).pace.poll == 1s);
        QCOMPARE(watchOptions(settings).mostWorkers, 1);
    }

    void watching()
    {
        Settings settings;
        settings.instancePollSeconds = 7;
        settings.discoveryMaxConcurrency = 42;
        QVERIFY(!watchOptions(settings).questions.maxScale);
        settings.skipMaxScaleCheck = false;
        settings.discoveryIgnoreHostnameFilters = {QStringLiteral("^all")};
        settings.discoveryIgnoreReplicaHostnameFilters = {QStringLiteral("^replica"), QStringLiteral("second$")};
        settings.discoveryIgnoreMasterHostnameFilters = {QStringLiteral("^master")};
        const WatchOptions options = watchOptions(settings);
        QVERIFY(options.pace.poll == 7s);
        QCOMPARE(options.mostWorkers, 42);
        QVERIFY(options.questions.maxScale);
        QCOMPARE(options.filters.ignore, QList<QRegularExpression>{QRegularExpression(QStringLiteral("^all"))});
        QCOMPARE(options.filters.ignoreReplicas.size(), 2);
        QCOMPARE(options.filters.ignoreReplicas.last().pattern(), QStringLiteral("second$"));
        QCOMPARE(options.filters.ignoreMasters.first().pattern(), QStringLiteral("^master"));
    }

    void backendSync()
    {
        Settings settings;
        settings.candidateInstanceExpireMinutes = 7;
        settings.policy.recoveryBlock = 5s;
        const BackendSyncRules rules = backendSyncRules(settings);
        QVERIFY(rules.candidateExpiry == 7min);
        QVERIFY(rules.policy.recoveryBlock == 5s);
    }

    void maintenance()
    {
        Settings settings;
        settings.unseenInstanceForgetHours = 11;
        settings.snapshotTopologiesIntervalHours = 3;
        settings.expiryHostnameResolvesMinutes = 30;
        const MaintenanceRules rules = maintenanceRules(settings);
        QVERIFY(rules.keepUnseen == std::chrono::hours(11) && rules.snapshotEvery == std::chrono::hours(3));
        QVERIFY(rules.nameExpiry == 30min && rules.poll == 5s && !rules.noop);
    }

    void naming()
    {
        Settings settings;
        settings.hostnameResolveMethod = QStringLiteral("CNAME");
        settings.mySqlHostnameResolveMethod = QStringLiteral("@@report_host");
        settings.rejectHostnameResolvePattern = QStringLiteral("^x");
        settings.expiryHostnameResolvesMinutes = 7;
        const NameOptions names = nameOptions(settings);
        QVERIFY(names.lookup == LookupMethod::Cname && names.naming == ServerNaming::ReportHost);
        QVERIFY(names.rejectPattern == u"^x" && names.expiry == 7min);
    }

    void describing()
    {
        Settings settings;
        settings.discoverByShowSlaveHosts = settings.everyAddressIsAServer = true;
        settings.dataCenterPattern = QStringLiteral("(a)");
        settings.regionPattern = QStringLiteral("(b)");
        settings.physicalEnvironmentPattern = QStringLiteral("(c)");
        settings.detectRegionQuery = QStringLiteral("SELECT b");
        settings.detectPhysicalEnvironmentQuery = QStringLiteral("SELECT c");
        settings.instancePollSeconds = 2;
        const WatchOptions watch = watchOptions(settings);
        QVERIFY(watch.questions.replicaHosts && watch.everyAddressIsAServer);
        QCOMPARE(watch.metadata.dataCenter.pattern(), QStringLiteral("(a)"));
        QCOMPARE(watch.metadata.region.pattern(), QStringLiteral("(b)"));
        QCOMPARE(watch.metadata.physicalEnvironment.pattern(), QStringLiteral("(c)"));
        const CustomQueryOptions customQueries = customQueryOptions(settings);
        QVERIFY(customQueries.queries == watch.metadata.queries && customQueries.queries.any());
        QCOMPARE(customQueries.queries.region, QStringLiteral("SELECT b"));
        QCOMPARE(customQueries.queries.physicalEnvironment, QStringLiteral("SELECT c"));
        QVERIFY2(customQueries.limits.perQuery == 2s && customQueries.link.readTimeoutSeconds == 3,
                 "never longer than a poll");
    }

    void hooks_data()
    {
        QTest::addColumn<QString>("key");
        QTest::addColumn<Change>("change");
        const auto row = [](const char *key, Change change) {
            QTest::newRow(key) << QString::fromLatin1(key) << change;
        };
        row("OnFailureDetectionProcesses", [](Settings &s) { s.onFailureDetectionProcesses = {QStringLiteral("x")}; });
        row("PreGracefulTakeoverProcesses",
            [](Settings &s) { s.preGracefulTakeoverProcesses = {QStringLiteral("x")}; });
        row("PreFailoverProcesses", [](Settings &s) { s.preFailoverProcesses = {QStringLiteral("x")}; });
        row("PostFailoverProcesses", [](Settings &s) { s.postFailoverProcesses = {QStringLiteral("x")}; });
        row("PostUnsuccessfulFailoverProcesses",
            [](Settings &s) { s.postUnsuccessfulFailoverProcesses = {QStringLiteral("x")}; });
        row("PostMasterFailoverProcesses", [](Settings &s) { s.postMasterFailoverProcesses = {QStringLiteral("x")}; });
        row("PostIntermediateMasterFailoverProcesses",
            [](Settings &s) { s.postIntermediateMasterFailoverProcesses = {QStringLiteral("x")}; });
        row("PostGracefulTakeoverProcesses",
            [](Settings &s) { s.postGracefulTakeoverProcesses = {QStringLiteral("x")}; });
        row("PostTakeMasterProcesses", [](Settings &s) { s.postTakeMasterProcesses = {QStringLiteral("x")}; });
        row("RebuildOldMasterProcesses", [](Settings &s) { s.rebuildOldMasterProcesses = {QStringLiteral("x")}; });
        row("FetchFromOldMasterProcesses", [](Settings &s) { s.fetchFromOldMasterProcesses = {QStringLiteral("x")}; });
    }
    void hooks()
    {
        QFETCH(QString, key);
        QFETCH(Change, change);
        Settings settings;
        change(settings);
        settings.processesShellCommand = QStringLiteral("sh");
        const HookSettings hooks = hookSettings(settings);
        QCOMPARE(hooks.shell, QStringLiteral("sh"));
        for (auto it = hooks.lists.cbegin(); it != hooks.lists.cend(); ++it)
            QCOMPARE(it.value(), it.key() == key ? QStringList{QStringLiteral("x")} : QStringList{});
        QVERIFY(hooks.lists.contains(key));
    }

    void https()
    {
        Settings settings;
        settings.useSsl = true;
        settings.sslCertFile = QStringLiteral("c");
        settings.sslPrivateKeyFile = QStringLiteral("k");
        settings.sslCaFile = QStringLiteral("a");
        settings.sslKeyPassphrase = QStringLiteral("p");
        settings.sslValidOus = {QStringLiteral("dba")};
        settings.statusOuVerify = true;
        QVERIFY((*httpOptions(settings).tls
                 == TlsFiles{settings.sslCertFile, settings.sslPrivateKeyFile, {}, settings.sslKeyPassphrase}));
        settings.useMutualTls = true;
        const HttpOptions options = httpOptions(settings);
        QCOMPARE(options.tls->authorities, QStringLiteral("a"));
        QVERIFY(options.units.demanded && options.units.statusToo);
        QCOMPARE(options.units.units, settings.sslValidOus);
        settings.listenSocket = QStringLiteral("/s");
        QVERIFY(!httpOptions(settings).tls);
    }

    void http()
    {
        Settings settings;
        settings.listenAddress = QStringLiteral(":3001");
        settings.urlPrefix = QStringLiteral("/baton");
        settings.statusEndpoint = QStringLiteral("/health");
        settings.readOnly = true;
        settings.authenticationMethod = QStringLiteral("basic");
        const HttpOptions options = httpOptions(settings);
        QCOMPARE(options.listenAddress, QStringLiteral(":3001"));
        QCOMPARE(options.urlPrefix, QStringLiteral("/baton"));
        QCOMPARE(options.statusEndpoint, QStringLiteral("/health"));
        QVERIFY(options.readOnly && options.access.method == AccessMethod::Basic);
        QVERIFY(!options.tls && !options.units.demanded);
        QVERIFY(!httpOptions(Settings()).readOnly && httpOptions(Settings()).access.method == AccessMethod::Open);
    }

    void ownNames()
    {
        Settings settings;
        settings.listenAddress = QStringLiteral("db-mgr-1:3000");
        settings.httpAdvertise = QStringLiteral("http://baton.example:3000");
        for (const char *name : {"db-mgr-1", "baton.example"})
            QVERIFY(httpOptions(settings).ownNames.contains(QString::fromLatin1(name)));
        settings.authenticationMethod = QStringLiteral("basic"); // a browser has the password for one name
        QCOMPARE(httpOptions(settings).ownNames, QStringList());
    }
};

BATON_TEST(TstOptions)

#include "tst_options.moc"
