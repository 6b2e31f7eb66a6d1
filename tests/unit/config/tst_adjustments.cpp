// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/keys/settingsrows.h"
#include "tests/support/testmain.h"
#include "tests/unit/config/configfiles.h"

using namespace baton;
using namespace baton::test;

class TstAdjustments : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void credentials();
    void adjustments_data();
    void adjustments();
    void detachingLostReplicas_data();
    void detachingLostReplicas();
    void theBackendIsFound();
    void theBackendsHost_data();
    void theBackendsHost();
};

void TstAdjustments::credentials()
{
    Files files;
    files.environment.insert(QStringLiteral("TOPOLOGY"), QStringLiteral("from-env"));
    const QByteArray ini = files.write("my.cnf", "[client]\nuser=ini\npassword=${TOPOLOGY}\n").toUtf8();
    const Settings s = files.good("{\"MySQLTopologyUser\": \"x\", \"MySQLTopologyCredentialsConfigFile\": \"" + ini
                                  + "\", \"MySQLOrchestratorPassword\": \"a${NOT_SET}b\"}");
    QCOMPARE(s.mySqlTopologyUser, QStringLiteral("ini"));
    QCOMPARE(s.mySqlTopologyPassword, QStringLiteral("from-env"));
    QCOMPARE(s.mySqlOrchestratorPassword, QString());
    const auto missing = files.load("{\"MySQLTopologyCredentialsConfigFile\": \"/no/such/file\"}");
    QVERIFY(!missing.ok());
    QVERIFY2(missing.error().message.contains(u":1: MySQLTopologyCredentialsConfigFile: /no/such/file cannot be read"),
             qPrintable(missing.error().message));
}

void TstAdjustments::adjustments_data()
{
    QTest::addColumn<QByteArray>("content");
    QTest::addColumn<QString>("key");
    QTest::addColumn<QString>("value");
    const auto row = [](const char *content, const char *key, const char *value) {
        QTest::newRow(content) << QByteArray(content) << QString::fromLatin1(key) << QString::fromLatin1(value);
    };
    row("{\"RecoveryPeriodBlockMinutes\": 5}", "RecoveryPeriodBlockSeconds", "300");
    row("{\"RecoveryPeriodBlockMinutes\": 5, \"RecoveryPeriodBlockSeconds\": 300}", "RecoveryPeriodBlockSeconds",
        "300");
    row("{\"RecoveryPeriodBlockSeconds\": 0, \"RecoveryPeriodBlockMinutes\": 5}", "RecoveryPeriodBlockSeconds", "300");
    row("{\"SlaveLagQuery\": \"q\"}", "ReplicationLagQuery", "\"q\"");
    row("{\"SlaveLagQuery\": \"q\"}", "SlaveLagQuery", "\"\"");
    row("{\"PostponeSlaveRecoveryOnLagMinutes\": 3}", "PostponeReplicaRecoveryOnLagMinutes", "3");
    row("{\"MasterFailoverDetachSlaveMasterHost\": true}", "MasterFailoverDetachReplicaMasterHost", "true");
    row("{\"URLPrefix\": \"/a/b//\"}", "URLPrefix", "\"/a/b\"");
    row("{\"URLPrefix\": \"/\"}", "URLPrefix", "\"/\"");
    row("{}", "URLPrefix", "\"\"");
    row("{}", "RaftAdvertise", "\"127.0.0.1:10008\"");
    row("{}", "KVClusterMasterPrefix", "\"mysql/master/\"");
    row("{\"KVClusterMasterPrefix\": \"a//\"}", "KVClusterMasterPrefix", "\"a/\"");
    row("{\"KVClusterMasterPrefix\": \"/\"}", "KVClusterMasterPrefix", "\"/\"");
    row("{\"AutoPseudoGTID\": true}", "PseudoGTIDMonotonicHint", "\"asc:\"");
    row("{\"ConsulMaxKVsPerTransaction\": 100}", "ConsulMaxKVsPerTransaction", "64");
    row("{\"ConsulMaxKVsPerTransaction\": 1}", "ConsulMaxKVsPerTransaction", "5");
    row("{\"ReasonableReplicationLagSeconds\": 33}", "ReasonableLockedSemiSyncMasterSeconds", "33");
    row("{\"InstanceWriteBufferSize\": 0, \"BufferInstanceWrites\": true}", "BufferInstanceWrites", "false");
}

void TstAdjustments::adjustments()
{
    QFETCH(QByteArray, content);
    QFETCH(QString, key);
    QFETCH(QString, value);
    const Settings s = Files().good(content);
    QCOMPARE(valueText(*findSetting(key), s), value);
}

void TstAdjustments::detachingLostReplicas_data()
{
    QTest::addColumn<QByteArray>("content");
    QTest::addColumn<bool>("detaches");
    QTest::newRow("nobody says") << QByteArray("{}") << true;
    QTest::newRow("new off") << QByteArray("{\"DetachLostReplicasAfterMasterFailover\": false}") << false;
    QTest::newRow("old off") << QByteArray("{\"DetachLostSlavesAfterMasterFailover\": false}") << false;
    QTest::newRow("both off") << QByteArray(
        "{\"DetachLostSlavesAfterMasterFailover\": false, \"DetachLostReplicasAfterMasterFailover\": false}")
                              << false;
}

void TstAdjustments::detachingLostReplicas()
{
    QFETCH(QByteArray, content);
    QFETCH(bool, detaches);
    const Settings s = Files().good(content);
    QCOMPARE(s.policy.detachLostReplicas, detaches);
    QVERIFY(s.warnings.isEmpty());
}

void TstAdjustments::theBackendIsFound()
{
    Files files;
    QVERIFY(files.good("{\"MySQLTopologyUser\": \"u\"}").usesSqlite());
    QCOMPARE(files.good("{\"SQLite3DataFile\": \"/x\"}").sqlite3DataFile, QStringLiteral("/x"));
    QVERIFY(!files.good("{\"MySQLOrchestratorHost\": \"h\", \"MySQLOrchestratorDatabase\": \"o\"}").usesSqlite());
    QVERIFY(!files.good("{\"BackendDB\": \"mysql\", \"MySQLOrchestratorDatabase\": \"o\"}").usesSqlite());
    const Settings unnamed = files.good("{\"MySQLOrchestratorDatabase\": \"orchestrator\"}");
    QVERIFY(!unnamed.usesSqlite());
    QCOMPARE(unnamed.mySqlOrchestratorHost, QStringLiteral("127.0.0.1"));
    QVERIFY(files.good("{\"BackendDB\": \"SQLite3\", \"SQLite3DataFile\": \"/x\"}").usesSqlite());
}

void TstAdjustments::theBackendsHost_data()
{
    QTest::addColumn<QString>("host");
    QTest::addColumn<QString>("found"); ///< the host that is used, or a part of the error
    const auto row = [](const char *host, const char *found) {
        QTest::newRow(host) << QString::fromLatin1(host) << QString::fromLatin1(found);
    };
    row(" 127.0.0.1 ", "127.0.0.1");
    row("", "127.0.0.1");
    row("db_1.example.com", "db_1.example.com");
    row("::1", "::1");
    row("[::1]", "::1");
    row("db1:3306,db2:3306", "db1:3306,db2:3306"); // the client library tries one after the other
    row("db1:3306", "without its port, found \"db1:3306\"");
    row("db1:mysql", "of a host alone, found \"db1:mysql\"");
    row("[::1]:3306", "without its port, found \"[::1]:3306\"");
    row("tcp://127.0.0.1", "of a host alone, found \"tcp://127.0.0.1\"");
    row("mysql://a:b@db1:3306/o", "of a host alone, found \"***@db1:3306/o\"");
    row("a:b@tcp(db:3306)/o", "of a host alone, found \"***@tcp(db:3306)/o\"");
    row("/run/mysqld/mysqld.sock", "of a host alone, found \"/run/mysqld/mysqld.sock\"");
}

void TstAdjustments::theBackendsHost()
{
    QFETCH(QString, host);
    QFETCH(QString, found);
    const auto settings =
        Files().load("{\"MySQLOrchestratorDatabase\": \"o\", \"MySQLOrchestratorHost\": \"" + host.toUtf8() + "\"}");
    if (settings.ok())
        QCOMPARE(settings->mySqlOrchestratorHost, found);
    else
        QVERIFY2(settings.error().message.contains(found), qPrintable(settings.error().message));
}

BATON_TEST(TstAdjustments)
#include "tst_adjustments.moc"
