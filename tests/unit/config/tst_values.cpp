// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/checks/valuerules.h"
#include "tests/support/testmain.h"
#include "tests/unit/config/configfiles.h"

using namespace baton;
using namespace baton::test;

class TstValues : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyRuleHasItsKey();
    void badValues_data();
    void badValues();
    void goodValues_data();
    void goodValues();
    void allProblemsAreTold();
    void doubtfulValues_data();
    void doubtfulValues();
    void theValueThatCounts_data();
    void theValueThatCounts();
    void oneSettingUnderTwoNames_data();
    void oneSettingUnderTwoNames();
    void namesInTwoFiles();
    void anUnsetVariableIsWarnedOf();
    void gotcha_aPatternNeedsAGroup();
};

void TstValues::everyRuleHasItsKey()
{
    int rules = 0;
    for (const SettingRow &row : settingRows()) {
        if (!valueRule(row.name()))
            continue;
        ++rules;
        QVERIFY2(!rangeText(row).isEmpty(), qPrintable(row.name()));
    }
    QVERIFY(rules > 50);
    QCOMPARE(rangeText(*findSetting(QStringLiteral("HostnameResolveMethod"))),
             QStringLiteral("empty, none, default, cname or ip"));
    QCOMPARE(rangeText(*findSetting(QStringLiteral("DefaultInstancePort"))), QStringLiteral("1 to 65535"));
    QCOMPARE(rangeText(*findSetting(QStringLiteral("InstancePollSeconds"))), QStringLiteral("0 or more"));
}

void TstValues::badValues_data()
{
    QTest::addColumn<QByteArray>("entry");
    QTest::addColumn<QString>("text");
    const auto row = [](const char *entry, const char *text) {
        QTest::newRow(entry) << QByteArray(entry) << QString::fromLatin1(text);
    };
    row("\"ListenAddress\": \"3000\"", "is not an address to listen on");
    row("\"ListenAddress\": \"127.0.0.1:99999\"", "is not an address to listen on");
    row("\"ListenAddress\": \"http://a:3000\"", "is not an address to listen on");
    row("\"MySQLOrchestratorPort\": 70000", "expected a whole number, 1 to 65535, found 70000");
    row("\"ReasonableReplicationLagSeconds\": -1", "expected a whole number, 0 or more, found -1");
    row("\"AuditPurgeDays\": 100001", "expected a whole number, 0 to 100000, found 100001");
    row("\"MaxConcurrentReplicaOperations\": 0", "expected a whole number, 1 or more, found 0");
    row("\"AuthenticationMethod\": \"ldap\"",
        "expected empty, none, basic, multi, proxy, token or oauth, found \"ldap\"");
    row("\"ProcessesShellCommand\": \" \", \"PreFailoverProcesses\": [\"a\"]", "must not be empty");
    row("\"ProcessesShellCommand\": \"/no/such/shell\", \"PostTakeMasterProcesses\": [\"a\"]",
        "is no program on this machine");
    row("\"BackendDB\": \"postgres\"", "MySQLOrchestratorDatabase: the backend's database is not named");
    row("\"PromotionIgnoreHostnameFilters\": [\"*.a.com\"]", "\"*.a.com\" is not a regular expression: ");
    row("\"RecoveryIgnoreHostnameFilters\": [\"*.a.com\"]", "\"*.a.com\" is not a regular expression: ");
    row("\"AuthenticationMethod\": \"basic \", \"HTTPAuthUser\": \"a\"", "found \"basic \"");
    row("\"BackendDB\": \"mysql\"", "MySQLOrchestratorDatabase: the backend's database is not named");
    row("\"DiscoverySeeds\": [\"db1:port\"]", "expected host or host:port, found \"db1:port\"");
    row("\"PromotionIgnoreHostnameFilters\": [\"ok\", \"a(\"]", "\"a(\" is not a regular expression: ");
    row("\"RecoveryIgnoreHostnameFilters\": [\"[\"]", "\"[\" is not a regular expression: ");
    row("\"RecoverMasterClusterFilters\": [\"*\", \"alias=(\", \"b(\"]", "write alias=b( if it is an alias");
    row("\"RecoverIntermediateMasterClusterFilters\": [\"alias~=(\"]", "\"(\" is not a regular expression: ");
    row("\"ClusterNameToAlias\": {\"c(\": \"x\"}", "\"c(\" is not a regular expression: ");
    row("\"DataCenterPattern\": \"no group\"", "\"no group\" has no group in brackets to take the value from");
    row("\"RegionPattern\": \"(\"", "\"(\" is not a regular expression: ");
    row("\"RejectHostnameResolvePattern\": \"*\"", "\"*\" is not a regular expression: ");
    row("\"MySQLTopologyUseMutualTLS\": true, \"MySQLTopologySSLCAFile\": \"/no\"", "\"/no\" is not a file");
    row("\"AuthenticationMethod\": \"basic\"", "must be set when AuthenticationMethod is basic");
    row("\"AuthenticationMethod\": \"proxy\", \"AuthUserHeader\": \"\"", "must name a header");
    row("\"WebhookSecret\": \"whsec_!!!\"", "what follows whsec_ must be Base64");
    row("\"WebhookURLs\": [\"https://a/b\", \"a/b\"]", "number 2 is no URL with http or https");
    row("\"EtcdAddress\": \"https://e1:2379,e2\"", "a URL with http or https, found \"e2\"");
    row("\"ProxySQLAdminAddresses\": [\"p1\"]", "needs ProxySQLWriterHostgroups, too");
    row("\"ProxySQLWriterHostgroups\": {\"shop\": \"1 OR 1\"}", "expected a value such as \"10\" for shop");
    row("\"ProxySQLAdminAddresses\": [\"p\"], \"ProxySQLWriterHostgroups\": {\"a\": \"1\", \"b\": \"1\"}",
        "a and b both have \"1\"");
    row("\"HAProxyWriterServers\": {\"shop\": \"a/b; disable\"}", "expected a value such as \"backend/server\"");
    row("\"HAProxyRuntimeSockets\": [\"haproxy.sock\"]", "expected a path that begins with /, or host:port");
    row("\"HAProxyWriterServers\": {\"shop\": \"a/b\"}", "or shop in HAProxyClusterSockets");
    row("\"HAProxyClusterSockets\": {\"shop\": \"/a,b\"}", "or host:port, found \"b\"");
    row("\"ProxySQLClusterAddresses\": {\"shop\": \"p\"}", "needs shop in ProxySQLWriterHostgroups");
    row("\"HAProxyWriterPorts\": {\"shop\": 3306, \"blog\": \"3306\"}", "shop has port 3306, and so has blog");
    row("\"HAProxyReaderPorts\": {\"shop\": 3306}, \"HAProxyWriterPorts\": {\"blog\": 3306}",
        "and so has blog in HAProxyWriterPorts");
    row("\"HAProxyReaderPorts\": {\"shop\": 70000}", "expected a port from 2 to 65535");
    row("\"ApplicationAddresses\": {\"shop\": \"proxy1:3306\"}", "needs ApplicationUser");
    row("\"ApplicationAddresses\": {\"shop\": \"app:secret@proxy1\"}", "expected host:port or user@host:port");
    row("\"ApplicationAddresses\": {\"shop\": \"app@p\", \"blog\": \"app@p\"}", "is listed twice");
    row("\"HAProxyReaderBackends\": {\"shop\": \"r\"}", "needs PublishReaders, too");
    row("\"HAProxyReaderBackends\": {\"shop\": \"r; disable\"}", "expected a value such as \"readers\"");
    row("\"ProxySQLReaderHostgroups\": {\"shop\": \"2\"}", "needs shop in ProxySQLWriterHostgroups");
    row("\"ProxySQLAdminAddresses\": [\"p\"], \"ProxySQLWriterHostgroups\": {\"a\": \"1\"}, "
        "\"ProxySQLReaderHostgroups\": {\"a\": \"1\"}",
        "the readers of a need their own");
    row("\"ProxySQLPreFailoverAction\": \"drain\"", "weight_zero or none");
    row("\"ProxySQLAdminAddress\": \"p\", \"ProxySQLWriterHostgroup\": 1, \"ProxySQLReaderHostgroup\": 1",
        "must differ");
    row("\"HAProxyAgentAddress\": \"a b\"", "expected host:port or :port");
}

void TstValues::badValues()
{
    QFETCH(QByteArray, entry);
    QFETCH(QString, text);
    const auto settings = Files().load("{" + entry + "}");
    QVERIFY(!settings.ok());
    QVERIFY2(settings.error().message.contains(text), qPrintable(settings.error().message));
    QVERIFY(settings.error().message.contains(u"conf.json"));
}

/// What orchestrator starts with is no reason to stay down.
void TstValues::doubtfulValues_data()
{
    QTest::addColumn<QByteArray>("entry");
    QTest::addColumn<QString>("warning");
    const auto row = [](const char *entry, const char *warning) {
        QTest::newRow(entry) << QByteArray(entry) << QString::fromLatin1(warning);
    };
    row("\"AgentsServerPort\": \"\"", "it is not used, as ServeAgentsHttp is not set");
    row("\"WebMessage\": 3001", "it is ignored, as the key has no effect");
    row("\"ConsulAddress\": \"unix://run/consul\"", "expected host:port, or a URL with http or https");
    row("\"ConsulScheme\": \"\"", "expected http or https, found \"\"");
    row("\"WebhookSSLCAFile\": \"/no\"", "\"/no\" cannot be read by this user");
    row("\"DefaultRaftPort\": 0", "expected a whole number, 1 to 65535, found 0");
    row("\"RaftNodes\": [\"a\", \"b c\"]", "expected host or host:port, found \"b c\"");
    row("\"ZkAddress\": \"zk1:2181,zk2:x\"", "expected host or host:port, found \"zk2:x\"");
    row("\"ProxySQLAdminAddress\": \"p\"", "has no effect without ProxySQLWriterHostgroup");
    row("\"FailRecoveryOnFailedPostFailoverProcesses\": true", "has no effect");
    row("\"GraphiteAddr\": \"graphite\"", "without a GraphitePath nothing is written");
    row("\"GraphiteAddr\": \"http://graphite:2003\", \"GraphitePath\": \"\"",
        "without a GraphitePath nothing is written");
    row("\"BackendDB\": \"sqlite\", \"SQLite3DataFile\": \"a\", \"MySQLOrchestratorPort\": 0",
        "found 0; it is not used, as BackendDB is sqlite");
    row("\"BackendDB\": \"sqlite\", \"SQLite3DataFile\": \"a\", \"MySQLOrchestratorReadTimeoutSeconds\": -1",
        "found -1; it is not used, as BackendDB is sqlite");
    row("\"ProcessesShellCommand\": \"\"", "must not be empty; it is not used, as there are no hooks");
    row("\"ProcessesShellCommand\": \"/bin/bash -e\"", "it is not used, as there are no hooks");
    row("\"DiscoverySeeds\": [\"db1:\", \"db2\"]",
        "\"db1:\" names no server: the port \"\" is not a number; write host, host:port or [address]:port; it is skipped");
    row("\"DiscoverySeeds\": [\"db1:0\"]", "the port 0 is outside 1..65535");
    row("\"DiscoverySeeds\": [\"db1,db2\"]", "\"db1,db2\" names no server: it has a comma inside");
    row("\"DiscoveryIgnoreHostnameFilters\": [\"\"]", "\"\" matches every server, and Baton watches none; take it out");
    row("\"RecoveryIgnoreHostnameFilters\": [\"\"]", "\"\" matches every server; take it out");
    row("\"AuditLogFile\": \"/no/such/folder/audit.log\"", "does not exist; make it first");
    row("\"MySQLConnectionLifetimeSeconds\": -1", "a negative number is taken as 0");
    row("\"RecoveryPeriodBlockSeconds\": 0", "0 is taken as 3600, as by orchestrator");
    row("\"AuthenticationMethod\": \"basic\", \"HTTPAuthUser\": \"dba\"",
        "whoever knows the name dba may change everything");
}

void TstValues::doubtfulValues()
{
    QFETCH(QByteArray, entry);
    QFETCH(QString, warning);
    const Settings settings = Files().good("{" + entry + "}");
    QCOMPARE(settings.warnings.size(), 1);
    QVERIFY2(settings.warnings.first().contains(warning), qPrintable(settings.warnings.first()));
}

void TstValues::goodValues_data()
{
    QTest::addColumn<QByteArray>("entry");
    for (const char *entry :
         {"\"ListenAddress\": \":3000\"", "\"ListenAddress\": \"[::1]:0\"", "\"ListenAddress\": \"db.example.com:80\"",
          "\"ListenAddress\": \"\", \"ListenSocket\": \"/tmp/baton.sock\"", "\"HostnameResolveMethod\": \"CNAME\"",
          "\"MySQLHostnameResolveMethod\": \"\"", "\"RaftNodes\": [\"10.0.0.1\", \"b:10008\"]",
          "\"ZkAddress\": \"zk1:2181, zk2\"", "\"DiscoverySeeds\": [\"db1\", \"[fe80::1]:3306\", \"2001:db8::5\"]",
          "\"DataCenterPattern\": \"[.]([^.]+)[.]\"", "\"ClusterNameToAlias\": {\"^db1:\": \"shop\"}",
          "\"RecoverMasterClusterFilters\": [\"*\", \"alias=a(\", \"alias~=^x\", \"db1:3306\"]",
          "\"SSLCertFile\": \"/no\"", "\"GraphitePollSeconds\": -1", "\"ConsulAddress\": \"127.0.0.1:8500\"",
          "\"PowerAuthGroups\": null"})
        QTest::newRow(entry) << QByteArray(entry);
}

void TstValues::goodValues()
{
    QFETCH(QByteArray, entry);
    const auto settings = Files().load("{" + entry + "}");
    QVERIFY2(settings.ok(), settings.ok() ? "" : qPrintable(settings.error().message));
}

void TstValues::allProblemsAreTold()
{
    Files files;
    const auto wrongTypes = files.load("{\n\"Debug\": 1,\n\"ReadOnly\": 2,\n\"MySQLTopologyPassword\": 12345}");
    QVERIFY(!wrongTypes.ok());
    const QStringList lines = wrongTypes.error().message.split(u'\n');
    QCOMPARE(lines.size(), 3);
    QVERIFY2(lines[1].endsWith(u"conf.json:3: ReadOnly: expected boolean, found 2"), qPrintable(lines[1]));
    QVERIFY2(lines[2].endsWith(u"MySQLTopologyPassword: expected string, found ***"), qPrintable(lines[2]));
    const auto wrongValues =
        files.load("{\"AuditPurgeDays\": 100001, \"RegionPattern\": \"x\", \"RaftEnabled\": true}");
    QCOMPARE(wrongValues.error().message.count(u'\n'), 2);
}

/// Where orchestrator starts with a wrong value, Baton says what it makes of it.
void TstValues::theValueThatCounts_data()
{
    QTest::addColumn<QByteArray>("entry");
    QTest::addColumn<QString>("value");
    QTest::addColumn<QString>("warning");
    const auto row = [](const char *entry, const char *value, const char *warning) {
        QTest::newRow(entry) << QByteArray(entry) << QString::fromLatin1(value) << QString::fromLatin1(warning);
    };
    row("\"BackendDB\": \"mariadb\", \"MySQLOrchestratorDatabase\": \"o\"", "\"mysql\"",
        "found \"mariadb\"; mysql is used");
    row("\"BackendDB\": \"sqlite3 \", \"SQLite3DataFile\": \"a\"", "\"sqlite\"", "found \"sqlite3 \"; sqlite is used");
    row("\"HostnameResolveMethod\": \"fqdn\"", "\"default\"", "found \"fqdn\"; default is used");
    row("\"MySQLHostnameResolveMethod\": \"report-host\"", "\"none\"", "found \"report-host\"; none is used");
    row("\"StatusEndpoint\": \"\"", "\"/api/status\"", "found \"\"; /api/status is used");
    row("\"StatusEndpoint\": \"a/b\"", "\"/a/b\"", "found \"a/b\"; /a/b is used");
    row("\"DefaultInstancePort\": 0", "3306", "1 to 65535, found 0; 3306 is used");
    row("\"RecoveryPeriodBlockSeconds\": -1", "1", "found -1; 1 is used");
    row("\"FailureDetectionPeriodBlockMinutes\": -1", "0", "found -1; 0 is used");
    row("\"ExpiryHostnameResolvesMinutes\": -1", "1", "found -1; 1 is used");
    row("\"PowerAuthUsers\": [null, \"a\"]", "[\"a\"]", "null is left out");
    row("\"ClusterNameToAlias\": {\"a\": null, \"b\": \"c\"}", "{\"b\":\"c\"}", "null is left out");
    row("\"ClusterNameToAlias\": {\"*.a\": \"b\"}", "{}",
        "\"*.a\" matches nothing as a regular expression and is skipped; write .*[.]a");
    row("\"DiscoveryIgnoreHostnameFilters\": [\"*.example.com\", \"a\"]", "[\"a\"]",
        "\"*.example.com\" matches nothing as a regular expression and is skipped; write .*[.]example[.]com");
    row("\"RecoverMasterClusterFilters\": [\"*\", \"*shop\"]", "[\"*\"]", "\"*shop\" matches nothing");
}

void TstValues::theValueThatCounts()
{
    QFETCH(QByteArray, entry);
    QFETCH(QString, value);
    QFETCH(QString, warning);
    const Settings settings = Files().good("{" + entry + "}");
    const QString key = QString::fromUtf8(entry.split('"').at(1));
    QCOMPARE(valueText(*findSetting(key), settings), value);
    QCOMPARE(settings.warnings.size(), 1);
    QVERIFY2(settings.warnings.first().contains(warning), qPrintable(settings.warnings.first()));
}

void TstValues::oneSettingUnderTwoNames_data()
{
    QTest::addColumn<QByteArray>("entries");
    QTest::addColumn<bool>("good");
    const auto row = [](const char *entries, bool good) { QTest::newRow(entries) << QByteArray(entries) << good; };
    row("\"SlaveLagQuery\": \"a\", \"ReplicationLagQuery\": \"b\"", false);
    row("\"SlaveLagQuery\": \"a\", \"ReplicationLagQuery\": \"a\"", true);
    row("\"SlaveLagQuery\": \"\", \"ReplicationLagQuery\": \"b\"", true);
    row("\"RecoveryPeriodBlockMinutes\": 5, \"RecoveryPeriodBlockSeconds\": 301", true);
    row("\"RecoveryPeriodBlockMinutes\": 5, \"RecoveryPeriodBlockSeconds\": 300", true);
    row("\"RecoveryPeriodBlockMinutes\": 5, \"RecoveryPeriodBlockSeconds\": 0", true);
    row("\"DetachLostSlavesAfterMasterFailover\": true, \"DetachLostReplicasAfterMasterFailover\": false", true);
    row("\"DetachLostSlavesAfterMasterFailover\": false, \"DetachLostReplicasAfterMasterFailover\": true", true);
    row("\"MasterFailoverDetachSlaveMasterHost\": true, \"MasterFailoverDetachReplicaMasterHost\": false", true);
    row("\"MasterFailoverDetachSlaveMasterHost\": true, \"MasterFailoverDetachReplicaMasterHost\": true", true);
    row("\"PostponeSlaveRecoveryOnLagMinutes\": 1, \"PostponeReplicaRecoveryOnLagMinutes\": 2", true);
    row("\"PostponeSlaveRecoveryOnLagMinutes\": 0, \"PostponeReplicaRecoveryOnLagMinutes\": 2", true);
    row("\"db\": {\"host\": \"a\"}, \"MySQLOrchestratorHost\": \"b\"", false);
    row("\"db\": {\"host\": \"a\", \"database\": \"o\"}, \"mysqlorchestratorhost\": \"a\"", true);
    row("\"MySQLTopologyUser\": \"a\", \"mysqlTopologyCredentials\": {\"user\": \"b\"}", false);
    row("\"MySQLTopologyUser\": \"a\", \"mysqltopologyuser\": \"b\"", true); // one name twice: the last wins
}

void TstValues::oneSettingUnderTwoNames()
{
    QFETCH(QByteArray, entries);
    QFETCH(bool, good);
    const auto settings = Files().load("{" + entries + "}");
    QCOMPARE(settings.ok(), good);
    if (!good)
        QVERIFY2(settings.error().message.contains(u"they are one setting, keep"),
                 qPrintable(settings.error().message));
}

void TstValues::namesInTwoFiles()
{
    Files files;
    const QString first = files.write("a.json", "{\n\"SlaveLagQuery\": \"x\"}");
    const QString second = files.write("b.json", "{\n\n\"ReplicationLagQuery\": \"y\"}");
    const auto settings = loadSettings({first, second}, files.environment);
    QVERIFY(!settings.ok());
    QCOMPARE(settings.error().message,
             QStringLiteral(
                 "%1:2: SlaveLagQuery: is \"x\", but its new name ReplicationLagQuery is \"y\" (%2:3); they are one "
                 "setting, keep ReplicationLagQuery")
                 .arg(first, second));
}

void TstValues::anUnsetVariableIsWarnedOf()
{
    const Settings s = Files().good("{\"MySQLTopologyPassword\": \"${NO_SUCH}\"}");
    QVERIFY(s.mySqlTopologyPassword.isEmpty());
    QCOMPARE(s.warnings.size(), 1);
    QVERIFY(
        s.warnings.first().endsWith(u"MySQLTopologyPassword: the environment has no NO_SUCH; the password is empty"));
}

/// Orchestrator takes the first group of a pattern that has none, at every probe.
void TstValues::gotcha_aPatternNeedsAGroup()
{
    for (const char *key : {"DataCenterPattern", "RegionPattern", "PhysicalEnvironmentPattern"}) {
        const auto settings = Files().load("{\"" + QByteArray(key) + "\": \"^db\"}");
        QVERIFY2(!settings.ok() && settings.error().message.contains(u"no group in brackets"), key);
    }
}

BATON_TEST(TstValues)
#include "tst_values.moc"
