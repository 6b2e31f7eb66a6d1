// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/keys/settingsrows.h"
#include "server/config/keys/settingstext.h"
#include "tests/support/testmain.h"
#include "tests/unit/config/configfiles.h"

#include <QRandomGenerator>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstVariables : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyKeyIsReachable();
    void eachTypeIsRead();
    void aListMayHaveLinesAndQuotes();
    void uselessValuesFailTheCheck();
    void aVariableOverridesTheFile();
    void aListOfAccountsOverridesTheLongKeys();
    void aPasswordIsTakenVerbatim();
    void aSecretFileMayEndWithANewline();
    void badValuesAreRefused_data();
    void badValuesAreRefused();
    void twoVariablesForOneKeyAreRefused();
    void onlyMisspellingsAreReported();
};

void TstVariables::everyKeyIsReachable()
{
    for (const SettingRow &row : settingRows()) {
        QVERIFY2(!findSetting(row.name() + u"File"_s), qPrintable(row.name() + u"_FILE is ambiguous"_s));
        Files files;
        const QString variable = u"BATON_%1_FILE"_s.arg(row.name().toUpper());
        files.environment.insert(variable, files.folder.filePath(u"missing"_s));
        const Result<Settings> settings = files.load("{}");
        QVERIFY(!settings);
        QVERIFY2(settings.error().message.startsWith(u"%1: %2: "_s.arg(variable, row.name())),
                 qPrintable(settings.error().message));
    }
}

void TstVariables::eachTypeIsRead()
{
    Files files;
    files.environment.insert(u"BATON_LISTEN_ADDRESS"_s, u":3001"_s);
    files.environment.insert(u"BATON_InstancePollSeconds"_s, u"7"_s);
    files.environment.insert(u"BATON_READ_ONLY"_s, u"True"_s);
    files.environment.insert(u"BATON_SQLITE3_DATA_FILE"_s, u"/data/x"_s);
    files.environment.insert(u"BATON_RECOVER_MASTER_CLUSTER_FILTERS"_s, u"*"_s);
    files.environment.insert(u"BATON_DISCOVERY_SEEDS"_s, u"[\"db1\", \"db2:3307\"]"_s);
    files.environment.insert(u"BATON_CLUSTER_NAME_TO_ALIAS"_s, u"{\"db\": \"shop\"}"_s);
    files.environment.insert(u"BATON_WEBHOOKS"_s, u"[{\"url\": \"http://chat.example/x\", \"format\": \"slack\"}]"_s);
    files.environment.insert(u"BATON_MYSQL_TOPOLOGY_CREDENTIALS"_s,
                             u"[{\"host\": \"db1\", \"user\": \"a\", \"password\": \"b\"}]"_s);
    const Settings settings = files.good("{}");
    QCOMPARE(settings.listenAddress, u":3001"_s);
    QCOMPARE(settings.instancePollSeconds, 7);
    QVERIFY(settings.readOnly);
    QCOMPARE(settings.sqlite3DataFile, u"/data/x"_s);
    QCOMPARE(settings.recoverMasterClusterFilters, QStringList{u"*"_s});
    QCOMPARE(settings.discoverySeeds, (QStringList{u"db1"_s, u"db2:3307"_s}));
    QCOMPARE(settings.clusterNameToAlias.value(u"db"_s), u"shop"_s);
    QCOMPARE(settings.webhooks.size(), 1);
    QCOMPARE(settings.serverAccounts.value(0).password, u"b"_s);
}

void TstVariables::aListMayHaveLinesAndQuotes()
{
    for (const QString &text : {u"db2\ndb3"_s, u"db2\r\ndb3\r"_s, u"\"db2\"\n 'db3' \n\n"_s, u"\"db2\ndb3\""_s,
                                u"'[\"db2\", \"db3\"]'\r"_s}) {
        Files files;
        files.environment.insert(u"BATON_PROMOTION_IGNORE_HOSTNAME_FILTERS"_s, text);
        files.environment.insert(u"BATON_PRE_FAILOVER_PROCESSES"_s, u"\"a\" \"b\"\nc\r"_s);
        const Settings settings = files.good("{}");
        QCOMPARE(settings.promotionIgnoreHostnameFilters, (QStringList{u"db2"_s, u"db3"_s}));
        QCOMPARE(settings.preFailoverProcesses, QStringList{u"\"a\" \"b\"\nc"_s});
        QCOMPARE(settings.warnings.filter(u"one value"_s), QStringList());
    }
}

void TstVariables::uselessValuesFailTheCheck()
{
    const auto isRefused = [](const Files &files, const QByteArray &content, const QString &words) {
        const FileCheck check = checkFiles({files.write("checked.json", content)}, files.environment);
        return !check.good && check.text.count(words) == 1 && files.good(content).warnings.filter(words).size() == 1;
    };
    Files files;
    QVERIFY(isRefused(files, R"({"mysqlTopologyCredentials": [{"host": "db1:3306", "user": "a"}]})", u"has a port"_s));
    QVERIFY(isRefused(files, R"({"mysqlTopologyCredentials": [{"host": "db1", "user": "a", "password": 123456}]})",
                      u"put it in quotes"_s));
    files.environment.insert(u"BATON_RECOVER_MASTER_CLUSTER_FILTERS"_s, u"shop blog"_s);
    QVERIFY(isRefused(files, "{}", u"taken as one value"_s));
    files.environment.insert(u"BATON_MYSQL_TOPOLOGY_PASSWORD"_s, u"secret\r"_s);
    QVERIFY(isRefused(files, "{}", u"carriage return"_s));
}

void TstVariables::aVariableOverridesTheFile()
{
    Files files;
    files.environment.insert(u"BATON_MYSQL_ORCHESTRATOR_HOST"_s, u"new"_s);
    files.environment.insert(u"BATON_MYSQL_ORCHESTRATOR_DATABASE"_s, QString());
    const Settings settings = files.good("{\"db\": {\"host\": \"old\", \"database\": \"kept\"}}");
    QCOMPARE(settings.mySqlOrchestratorHost, u"new"_s);
    QCOMPARE(settings.mySqlOrchestratorDatabase, u"kept"_s);
}

void TstVariables::aListOfAccountsOverridesTheLongKeys()
{
    Files files;
    files.environment.insert(u"BATON_MYSQL_TOPOLOGY_CREDENTIALS"_s,
                             u"[{\"user\": \"new\", \"password\": \"${HOME}\"}]"_s);
    const Settings settings = files.good("{\"MySQLTopologyUser\": \"old\", \"MySQLTopologyPassword\": \"old\"}");
    QCOMPARE(settings.mySqlTopologyUser, u"new"_s);
    QCOMPARE(settings.mySqlTopologyPassword, u"${HOME}"_s);
}

void TstVariables::aPasswordIsTakenVerbatim()
{
    const QStringList parts{u"${"_s, u"}"_s, u"HOME"_s, u"\""_s, u"\\"_s, u" "_s,
                            u"#"_s,  u"["_s, u","_s,    u"1"_s,  u"密"_s};
    QRandomGenerator random(43);
    for (int round = 0; round < 200; ++round) {
        QString password;
        for (int count = 1 + random.bounded(8); count > 0; --count)
            password += parts.at(random.bounded(parts.size()));
        Files files;
        files.environment.insert(u"BATON_MYSQL_TOPOLOGY_PASSWORD"_s, password);
        files.environment.insert(u"BATON_ETCD_PASSWORD_FILE"_s, files.write("secret", password.toUtf8()));
        const Settings settings = files.good("{}");
        QCOMPARE(settings.mySqlTopologyPassword, password);
        QCOMPARE(settings.etcdPassword, password);
    }
}

void TstVariables::aSecretFileMayEndWithANewline()
{
    for (const char *content : {"a b\n", "a b\r\n", "\xEF\xBB\xBF\x61 b\n\n"}) {
        Files files;
        files.environment.insert(u"BATON_SSL_PASSPHRASE_FILE"_s, files.write("secret", content));
        QCOMPARE(files.good("{}").sslKeyPassphrase, u"a b"_s);
    }
}

void TstVariables::badValuesAreRefused_data()
{
    QTest::addColumn<QString>("variable");
    QTest::addColumn<QString>("value");
    QTest::addColumn<QString>("message");
    QTest::newRow("boolean") << "BATON_READ_ONLY"
                             << "maybe"
                             << "ReadOnly: expected boolean, found \"maybe\"";
    QTest::newRow("unit") << "BATON_INSTANCE_POLL_SECONDS"
                          << "5s"
                          << "InstancePollSeconds: expected whole number";
    QTest::newRow("commas") << "BATON_RAFT_NODES"
                            << "a,b,c"
                            << "RaftNodes: expected a JSON array";
    QTest::newRow("trailing text") << "BATON_PRE_FAILOVER_PROCESSES"
                                   << "[ 1 ] && x"
                                   << "expected a JSON array";
    QTest::newRow("secret") << "BATON_WEBHOOKS"
                            << "[{hunter2"
                            << "Webhooks: expected JSON";
    QTest::newRow("empty file") << "BATON_HTTP_AUTH_PASSWORD_FILE"
                                << "/dev/null"
                                << "HTTPAuthPassword: /dev/null: ";
}

void TstVariables::badValuesAreRefused()
{
    QFETCH(const QString, variable);
    QFETCH(const QString, value);
    QFETCH(const QString, message);
    Files files;
    files.environment.insert(variable, value);
    const Result<Settings> settings = files.load("{}");
    QVERIFY(!settings);
    const QString text = settings.error().message;
    QVERIFY2(text.startsWith(variable + u": "_s) && text.contains(message) && !text.contains(u"hunter2"),
             qPrintable(text));
}

void TstVariables::twoVariablesForOneKeyAreRefused()
{
    Files files;
    files.environment.insert(u"BATON_ETCD_PASSWORD"_s, u"a"_s);
    files.environment.insert(u"BATON_ETCD_PASSWORD_FILE"_s, files.write("secret", "b"));
    const Result<Settings> settings = files.load("{}");
    QVERIFY(!settings);
    QCOMPARE(settings.error().message,
             u"BATON_ETCD_PASSWORD_FILE: EtcdPassword: BATON_ETCD_PASSWORD sets it too; keep one"_s);
}

void TstVariables::onlyMisspellingsAreReported()
{
    Files files;
    for (const QString &name : {u"PORT"_s, u"SERVICE_HOST"_s, u"SERVICE_PORT"_s, u"SERVICE_PORT_HTTP"_s,
                                u"PORT_3000_TCP_ADDR"_s, u"TRIAL"_s, u"HOST"_s, u"LISTEN_ADRESS"_s})
        files.environment.insert(u"BATON_"_s + name, u"x"_s);
    QCOMPARE(files.good("{}").warnings,
             QStringList{u"BATON_LISTEN_ADRESS: not a known key; it is ignored. Did you mean ListenAddress?"_s});
}

BATON_TEST(TstVariables)
#include "tst_variables.moc"
