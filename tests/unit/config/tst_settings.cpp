// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/config/keys/settingsrows.h"
#include "server/config/settings.h"
#include "tests/support/testmain.h"
#include "tests/unit/config/configfiles.h"

using namespace baton;
using namespace baton::test;

class TstSettings : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyUpstreamKeyHasARow();
    void theDefaultsAreUpstreams();
    void withoutAFile();
    void keysMatchInAnyCaseAndTheLastWins();
    void valuesMayBeWrittenAsTemplatesDo();
    void laterFilesWin();
    void wrongValuesAreNamed_data();
    void wrongValuesAreNamed();
    void serversMayHaveAccountsOfTheirOwn();
    void unknownKeysAreNamed();
    void theShortForm();
};

void TstSettings::everyUpstreamKeyHasARow()
{
    QFile file(QStringLiteral(BATON_TEST_DATA "/config/keys.tsv"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    int keys = 0;
    for (const QString &line : QString::fromUtf8(file.readAll()).split(u'\n', Qt::SkipEmptyParts)) {
        if (line.startsWith(u'#'))
            continue;
        const QStringList columns = line.split(u'\t');
        const SettingRow *row = findSetting(columns[0]);
        QVERIFY2(row, qPrintable(columns[0]));
        QCOMPARE(row->name() + u' ' + typeText(*row), columns[0] + u' ' + columns[1]);
        ++keys;
    }
    QCOMPARE(keys, 190);
    QCOMPARE(settingRows().size(), 271); // with those of our own
}

void TstSettings::theDefaultsAreUpstreams()
{
    const QSet<QString> ours = {QStringLiteral("ListenAddress")}; // loopback by default
    QFile file(QStringLiteral(BATON_TEST_DATA "/config/keys.tsv"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const Settings defaults;
    for (const QString &line : QString::fromUtf8(file.readAll()).split(u'\n', Qt::SkipEmptyParts)) {
        const QStringList columns = line.split(u'\t');
        if (line.startsWith(u'#') || ours.contains(columns[0]))
            continue;
        QCOMPARE(columns[0] + u'=' + valueText(*findSetting(columns[0]), defaults), columns[0] + u'=' + columns[2]);
    }
}

void TstSettings::withoutAFile()
{
    Files files;
    const QString before = QDir::currentPath();
    QVERIFY(QDir::setCurrent(files.folder.path()));
    const auto settings = loadSettings({}, files.environment);
    QVERIFY(settings.ok());
    QCOMPARE(settings->listenAddress, QStringLiteral("127.0.0.1:3000"));
    QVERIFY(settings->usesSqlite());
    QCOMPARE(settings->sqlite3DataFile, QStringLiteral("/data/baton/baton.sqlite3"));
    QVERIFY(settings->authenticationMethod.isEmpty());
    QVERIFY(settings->warnings.isEmpty());
    // The same place is found by its default name.
    files.write("orchestrator.conf.json", "{\"InstancePollSeconds\": 7}");
    QCOMPARE(loadSettings({}, files.environment)->policy.instancePoll, Duration(7s));
    QVERIFY(QDir::setCurrent(before));

    QProcessEnvironment home;
    home.insert(QStringLiteral("HOME"), QStringLiteral("/home/me"));
    QCOMPARE(defaultSqliteFile(home), QStringLiteral("/home/me/.local/share/baton/baton.sqlite3"));
    home.insert(QStringLiteral("XDG_DATA_HOME"), QStringLiteral("relative"));
    QCOMPARE(defaultSqliteFile(home), QStringLiteral("/home/me/.local/share/baton/baton.sqlite3"));
}

void TstSettings::keysMatchInAnyCaseAndTheLastWins()
{
    Files files;
    const Settings s =
        files.good("{\"#\": \"a comment\", \"instancepollSECONDS\": 3, \"#\": 5, \"InstancePollSeconds\": 4,"
                   " \"MySQLTopologyUser\": \"u\", \"MySQLTopologyUser\": null} trailing text");
    QCOMPARE(s.instancePollSeconds, 4);
    QCOMPARE(s.mySqlTopologyUser, QStringLiteral("u")); // null leaves it
    QVERIFY(s.isGiven(QStringLiteral("InstancePollSeconds")));
    QCOMPARE(s.warnings.size(), 1);
    QVERIFY(s.warnings.first().contains(u"after the closing '}' is ignored"));
}

void TstSettings::valuesMayBeWrittenAsTemplatesDo()
{
    Files files;
    const Settings s =
        files.good("{\"InstancePollSeconds\": \"7\", \"AuditPurgeDays\": 9.0, \"PublishReaders\": \"True\","
                   " \"Durability\": \"Lossless\", \"HAProxyWriterPorts\": {\"shop\": 3306}}");
    QCOMPARE(s.instancePollSeconds, 7);
    QCOMPARE(s.auditPurgeDays, 9);
    QVERIFY(s.publishReaders);
    QCOMPARE(s.durability.first(), u"lossless");
    QCOMPARE(s.haProxyWriterPorts.first(), u"3306");
}

void TstSettings::laterFilesWin()
{
    Files files;
    const QString first = files.write(
        "a.json",
        "{\"DiscoverySeeds\": [\"a\"], \"ClusterNameToAlias\": {\"a\": \"1\", \"b\": \"1\"}, \"Debug\": true}");
    const QString second =
        files.write("b.json", "{\"DiscoverySeeds\": [\"b\"], \"ClusterNameToAlias\": {\"b\": \"2\"}}");
    const auto s = loadSettings({first, second}, files.environment);
    QVERIFY(s.ok());
    QCOMPARE(s->discoverySeeds, QStringList{QStringLiteral("b")});
    QCOMPARE(s->clusterNameToAlias.size(), 2);
    QCOMPARE(s->clusterNameToAlias[QStringLiteral("b")], QStringLiteral("2"));
    QVERIFY(s->debug);
    QCOMPARE(s->files, (QStringList{first, second}));
    const auto missing = loadSettings({first, files.folder.filePath(QStringLiteral("c.json"))}, files.environment);
    QVERIFY(!missing.ok());
    QVERIFY(missing.error().message.contains(u"c.json: cannot be read"));
}

void TstSettings::wrongValuesAreNamed_data()
{
    QTest::addColumn<QByteArray>("content");
    QTest::addColumn<QString>("error");
    const auto row = [](const char *content, const char *error) {
        QTest::newRow(content) << QByteArray(content) << QString::fromLatin1(error);
    };
    row("{\"debug\": \"yes\"}", ":1: Debug: expected boolean, found \"yes\"");
    row("{\"InstancePollSeconds\": -1}", ":1: InstancePollSeconds: expected whole number, 0 or more, found -1");
    row("{\"InstancePollSeconds\": 1.5}", ":1: InstancePollSeconds: expected whole number, 0 or more, found 1.5");
    row("{\"InstancePollSeconds\": 99999999999}",
        ":1: InstancePollSeconds: expected at most 2147483647, found 99999999999");
    row("{\"ListenAddress\": 3000}", ":1: ListenAddress: expected string, found 3000");
    row("{\"ClusterNameToAlias\": []}", ":1: ClusterNameToAlias: expected object of strings, found an array");
    row("{\n\"Debug\": true\n\"EnableSyslog\": true}",
        ":3: expected ',' or '}' after the value of \"Debug\", found '\"'");
    row("[]", ":1: expected an object of keys, found an array");
    row("{\"BackendDB\": \"sqlite\"}", ": SQLite3DataFile: must name a file when BackendDB is sqlite");
    row("{\"FailMasterPromotionOnLagMinutes\": 3}",
        ":1: FailMasterPromotionOnLagMinutes: needs a ReplicationLagQuery, and none is set; set one or remove this key");
    row("{\"SlaveLagQuery\": \"a\", \"ReplicationLagQuery\": \"b\"}",
        ":1: SlaveLagQuery: is \"a\", but its new name ReplicationLagQuery is \"b\" (FILE:1); they are one setting, keep "
        "ReplicationLagQuery");
    row("{\"FailMasterPromotionIfSQLThreadNotUpToDate\": true, \"DelayMasterPromotionIfSQLThreadNotUpToDate\": true}",
        ":1: FailMasterPromotionIfSQLThreadNotUpToDate: cannot be on together with DelayMasterPromotionIfSQLThreadNotUpToDate; keep one");
    row("{\"RaftEnabled\": true}", ": RaftDataDir: must name a directory when RaftEnabled is true");
    row("{\"HTTPAdvertise\": \"http://host:3000/\"}",
        ":1: HTTPAdvertise: expected scheme, host and port without a path, such as http://host:3000, found \"http://host:3000/\"");
    row("{\"db\": {\"hots\": \"x\"}}", ":1: db: \"hots\" is not one of database, host, password, port, user");
    row("{\"db\": {\"port\": \"03306\"}}",
        ":1: MySQLOrchestratorPort: expected whole number, 0 or more, found \"03306\"");
}

void TstSettings::wrongValuesAreNamed()
{
    QFETCH(QByteArray, content);
    QFETCH(QString, error);
    Files files;
    const auto settings = files.load(content);
    QVERIFY(!settings.ok());
    QCOMPARE(int(settings.error().code), int(ErrorCode::InvalidArgument));
    const QString file = files.folder.filePath(QStringLiteral("conf.json"));
    QCOMPARE(settings.error().message, file + error.replace(QStringLiteral("FILE"), file));
}

void TstSettings::serversMayHaveAccountsOfTheirOwn()
{
    const Settings s = Files().good("{\"mysqlTopologyCredentials\": [{\"user\": \"all\", \"password\": \"a\"}, "
                                    "{\"user\": \"one\", \"password\": \"b\", \"host\": \"db1\", \"port\": 3307}]}");
    QCOMPARE(s.mySqlTopologyUser, QStringLiteral("all"));
    QCOMPARE(s.serverAccounts,
             (QList<ServerAccount>{{QStringLiteral("db1"), 3307, QStringLiteral("one"), QStringLiteral("b")}}));
    QVERIFY(s.warnings.isEmpty());
}

void TstSettings::unknownKeysAreNamed()
{
    Files files;
    const Settings s =
        files.good("{\"InstancePolSeconds\": 1, \"NothingLikeThis\": 1, \"AuditPageSize\": 20, \"#x\": 1, "
                   "\"SmartOrchestratorDatabaseUpdate\": true, \"MySQLReplicaPassword\": \"a\", "
                   "\"MySQLTopolgyPassword\": \"a\"}");
    QCOMPARE(s.warnings.size(), 4);
    QVERIFY2(s.warnings.at(2).endsWith(u"MySQLReplicaPassword: not a known key; it is ignored"),
             qPrintable(s.warnings.at(2)));
    QVERIFY2(s.warnings.at(3).endsWith(u"Did you mean MySQLTopologyPassword?"), qPrintable(s.warnings.at(3)));
    QVERIFY2(s.warnings.at(0).endsWith(
                 u"InstancePolSeconds: not a known key; it is ignored. Did you mean InstancePollSeconds?"),
             qPrintable(s.warnings.at(0)));
    QVERIFY2(s.warnings.at(1).endsWith(u"NothingLikeThis: not a known key; it is ignored"),
             qPrintable(s.warnings.at(1)));
}

void TstSettings::theShortForm()
{
    Files files;
    const Settings s = files.good(
        "{\"listenAddress\": \":80\", \"db\": {\"host\": \"h\", \"port\": 3307, \"user\": \"u\", \"password\": \"p\","
        " \"database\": \"d\"}, \"mysqlTopologyCredentials\": [{\"user\": \"tu\", \"password\": \"tp\"}, {}]}");
    QCOMPARE(s.listenAddress, QStringLiteral(":80"));
    QCOMPARE(s.mySqlOrchestratorHost + s.mySqlOrchestratorUser + s.mySqlOrchestratorPassword
                 + s.mySqlOrchestratorDatabase,
             QStringLiteral("hupd"));
    QCOMPARE(s.mySqlOrchestratorPort, 3307);
    QVERIFY(!s.usesSqlite());
    QCOMPARE(s.mySqlTopologyUser + s.mySqlTopologyPassword, QStringLiteral("tutp"));
    QCOMPARE(s.warnings.size(), 1);
}

BATON_TEST(TstSettings)
#include "tst_settings.moc"
