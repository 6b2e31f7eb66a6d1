// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/keys/settingsrows.h"
#include "server/config/keys/settingstext.h"
#include "tests/support/testmain.h"
#include "tests/unit/config/configfiles.h"

using namespace baton;
using namespace Qt::StringLiterals;

class TstDurabilitySettings : public QObject
{
    Q_OBJECT

    static QString printed(const Settings &settings)
    {
        return valueText(*findSetting(u"Durability"_s), settings) + u' '
            + valueText(*findSetting(u"DurabilityAcrossDataCenters"_s), settings);
    }
    static QString checked(const QByteArray &content)
    {
        const test::Files files;
        return checkFiles({files.write("conf.json", content)}, files.environment).text;
    }

private Q_SLOTS:
    void valuesArePrintedAsTheyAreWritten()
    {
        const test::Files files;
        QCOMPARE(printed(files.good("{}")), u"\"unmanaged\" false"_s);
        QCOMPARE(printed(files.good("{\"Durability\": \"strict\", \"DurabilityAcrossDataCenters\": true}")),
                 u"\"strict\" true"_s);
        const Settings byFilter =
            files.good("{\"Durability\": {\"alias=a\": \"lossless\"}, \"DurabilityAcrossDataCenters\": [\"b\"]}");
        QCOMPARE(printed(byFilter), u"{\"alias=a\":\"lossless\"} [\"b\"]"_s);
        QVERIFY(byFilter.policy.durability.byFilter.value(u"alias=a"_s) == DurabilityPolicy::Lossless);
        QCOMPARE(byFilter.policy.durability.acrossDataCenters, QStringList{u"b"_s});
        const Settings apart = files.good("{\"Durability\": \"strict\", \"DurabilityFailureDomain\": \"host\"}");
        QCOMPARE(valueText(*findSetting(u"DurabilityFailureDomain"_s), apart), u"\"host\""_s);
        QVERIFY(apart.policy.durability.failureDomains.value(u"*"_s) == FailureDomain::Host);
        QCOMPARE(valueText(*findSetting(u"DurabilityFailureDomain"_s), files.good("{}")), u"\"server\""_s);
    }

    void thePolicyKnowsOfPrioritiesAndOfTheBackendsServer()
    {
        const test::Files files;
        QVERIFY(!files.good("{}").policy.hasSemiSyncPriorities);
        QVERIFY(files.good(R"({"DetectSemiSyncEnforcedQuery": "SELECT 1"})").policy.hasSemiSyncPriorities);
        const QByteArray server =
            R"({"MySQLOrchestratorHost": "db9", "MySQLOrchestratorPort": 3307, "MySQLOrchestratorDatabase": "b")";
        QCOMPARE(files.good(server + '}').policy.backendServer.toString(), u"db9:3307"_s);
        QVERIFY(!files.good(server + R"(, "BackendDB": "sqlite", "SQLite3DataFile": "/tmp/b"})")
                     .policy.backendServer.isValid());
    }

    void theDefaultEqualsNoKey()
    {
        const test::Files files;
        const Settings given = files.good("{\"Durability\": \"unmanaged\", \"DurabilityAcrossDataCenters\": false}");
        QCOMPARE(given.policy.durability.digest(), files.good("{}").policy.durability.digest());
    }

    void aLaterFileAddsFiltersOrReplacesAll()
    {
        const test::Files files;
        const QString forAll = files.write("a.json", "{\"Durability\": \"lossless\"}");
        const QString forOne = files.write("b.json", "{\"Durability\": {\"a\": \"strict\"}}");
        QCOMPARE(printed(*loadSettings({forAll, forOne}, files.environment)),
                 u"{\"*\":\"lossless\",\"a\":\"strict\"} false"_s);
        QCOMPARE(printed(*loadSettings({forOne, forAll}, files.environment)), u"\"lossless\" false"_s);
    }

    void variablesTakeTheShortForms()
    {
        test::Files files;
        files.environment.insert(u"BATON_DURABILITY"_s, u"lossless"_s);
        files.environment.insert(u"BATON_DURABILITY_ACROSS_DATA_CENTERS"_s, u"true"_s);
        QCOMPARE(printed(files.good("{}")), u"\"lossless\" true"_s);
        files.environment.insert(u"BATON_DURABILITY"_s, u"{\"a\": \"strict\"}"_s);
        files.environment.insert(u"BATON_DURABILITY_ACROSS_DATA_CENTERS"_s, u"alias=a"_s);
        QCOMPARE(printed(files.good("{}")), u"{\"a\":\"strict\"} [\"alias=a\"]"_s);
    }

    void wrongValuesAreRefused_data()
    {
        QTest::addColumn<QByteArray>("member");
        QTest::addColumn<QString>("says");
        const auto row = [](const char *member, const QString &says) {
            QTest::newRow(member) << QByteArray(member) << says;
        };
        row("\"Durability\": \"losless\"", u"expected unmanaged, lossless or strict, found \"losless\""_s);
        row("\"Durability\": \"\"", u"expected unmanaged, lossless or strict, found \"\""_s);
        row("\"Durability\": {\"a\": \"on\"}", u"or strict for \"a\", found \"on\""_s);
        row("\"Durability\": true", u"expected string, or object with a string for each cluster filter"_s);
        row("\"Durability\": {\"*.example\": \"strict\"}", u"is not a regular expression"_s);
        row("\"Durability\": {\"\": \"strict\"}", u"matches no cluster"_s);
        row("\"Durability\": \"strict\", \"DurabilityAcrossDataCenters\": \"yes\"", u"expected boolean, or array"_s);
        row("\"Durability\": \"strict\", \"DurabilityAcrossDataCenters\": [\"alias~=(\"]", u"not a regular"_s);
    }
    void wrongValuesAreRefused()
    {
        QFETCH(QByteArray, member);
        QFETCH(QString, says);
        const Result<Settings> read = test::Files().load('{' + member + '}');
        QVERIFY(!read.ok());
        QVERIFY2(read.error().message.contains(says), qPrintable(read.error().message));
    }

    void theCheckNamesTheKeysThatGiveWay()
    {
        const QByteArray older = "\"MaxLostTransactions\": 0, \"RecoverLockedSemiSyncMaster\": true, "
                                 "\"EnforceExactSemiSyncReplicas\": true, \"FetchFromOldMasterProcesses\": [\"true\"]}";
        QCOMPARE(checked("{\"Durability\": \"lossless\", " + older).count(u"with a durability policy"), 4);
        QCOMPARE(checked("{\"Durability\": {\"a\": \"unmanaged\"}, " + older).count(u"with a durability policy"), 0);
    }

    void theCheckWarnsOfKeysThatDefeatThePolicy()
    {
        QVERIFY(checked("{\"Durability\": \"strict\", \"ApplyMySQLPromotionAfterMasterFailover\": false}")
                    .contains(u"all clusters stay unmanaged"));
        QVERIFY(checked("{\"Durability\": \"strict\", \"DurabilityAcrossDataCenters\": true, "
                        "\"PreventCrossDataCenterMasterFailover\": true}")
                    .contains(u"set PreventCrossDataCenterMasterFailover to false"));
        QVERIFY(checked("{\"DurabilityAcrossDataCenters\": true}").contains(u"no effect until you set Durability"));
    }
};

BATON_TEST(TstDurabilitySettings)
#include "tst_durabilitysettings.moc"
