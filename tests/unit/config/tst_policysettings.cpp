// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/config/keys/effects.h"
#include "server/config/keys/settingsrows.h"
#include "server/config/keys/settingstext.h"
#include "server/config/settings.h"
#include "tests/support/testmain.h"
#include "tests/unit/config/configfiles.h"

#include <QFile>
#include <QTemporaryDir>

using namespace baton;
using namespace Qt::StringLiterals;

namespace {

QString written(const QTemporaryDir &folder, const QByteArray &content)
{
    QFile file(folder.filePath(QStringLiteral("conf.json")));
    if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size())
        throw std::runtime_error("cannot write a test file");
    return file.fileName();
}

Settings loaded(const QByteArray &content)
{
    QTemporaryDir folder;
    const auto settings = loadSettings({written(folder, content)}, {});
    if (!settings.ok())
        throw std::runtime_error(settings.error().message.toStdString());
    return *settings;
}

} // namespace

class TstPolicySettings : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void thePolicyIsFilled();
    void filtersMatchAsUpstreams_data();
    void filtersMatchAsUpstreams();
    void theSampleLoadsToTheDefaults();
    void allowedAddressesAreChecked();
    void everyKeyIsExplained();
    void documentedDefaultsAreThoseOfAnEmptyFile();
    void aFileIsChecked();
    void allMistakesOfAFileAreToldAtOnce();
    void secretsAreNotPrinted();
};

void TstPolicySettings::thePolicyIsFilled()
{
    const Policy p =
        loaded("{\"InstancePollSeconds\": 2, \"ReasonableInstanceCheckSeconds\": 3, \"RecoveryPeriodBlockSeconds\": 60,"
               " \"FailureDetectionPeriodBlockMinutes\": 2, \"InstanceBulkOperationsWaitTimeoutSeconds\": 4,"
               " \"FailureConfirmationMilliseconds\": 1500, \"MasterFailoverLostInstancesDowntimeMinutes\": 10,"
               " \"UseSuperReadOnly\": true, \"PreventCrossRegionMasterFailover\": true,"
               " \"RecoverMasterClusterFilters\": [\"*\"], \"ApplyMySQLPromotionAfterMasterFailover\": false,"
               " \"ReasonableReplicationLagSeconds\": 11, \"ReplicationLagQuery\": \"q\","
               " \"FailMasterPromotionOnLagMinutes\": 9, \"ClusterNameToAlias\": {\"^db\": \"shop\"}}")
            .policy;
    QVERIFY(p.instancePoll == 2s && p.reasonableCheck == 3s && p.recoveryBlock == 60s && p.detectionBlock == 120s);
    QVERIFY(p.drainTimeout == 4s && p.failureConfirmation == 1500ms && p.lostDowntime == 600s);
    QVERIFY(p.useSuperReadOnly && p.preventCrossRegion && !p.preventCrossDataCenter && !p.applyPromotion
            && p.detachLostReplicas);
    QCOMPARE(p.recoverMasterFilters, QStringList{QStringLiteral("*")});
    QCOMPARE(p.reasonableLagSeconds, 11);
    QCOMPARE(p.failPromotionOnLagMinutes, 9);
    QCOMPARE(p.clusterNameToAlias.value(QStringLiteral("^db")), QStringLiteral("shop"));
    const Policy defaults = loaded("{}").policy;
    QVERIFY(defaults.instancePoll == 5s && defaults.recoveryBlock == kShippedBlock && defaults.detectionBlock == 1h);
    // The default value, when written into the file, allows one failover in the period, as with orchestrator.
    QVERIFY(loaded("{\"RecoveryPeriodBlockSeconds\": 3600}").policy.recoveryBlock == 1h);
    QVERIFY(loaded("{\"RecoveryPeriodBlockMinutes\": 60}").policy.recoveryBlock == 1h);
    const Policy silent =
        loaded("{\"SilentMasterWaitMilliseconds\": 3000, \"SilentLosslessMasterWaitMilliseconds\": 500}").policy;
    QVERIFY(silent.silentMasterWait == 3s && silent.silentLosslessMasterWait == 500ms
            && defaults.silentMasterWait == 8s);
    QVERIFY(defaults.lostDowntime == std::chrono::hours(24 * 365) && defaults.failureConfirmation == 0s);
}

void TstPolicySettings::filtersMatchAsUpstreams_data()
{
    QTest::addColumn<QString>("key");
    QTest::addColumn<QString>("pattern");
    QTest::addColumn<QString>("host");
    QTest::addColumn<bool>("matches");
    const QString promotion = QStringLiteral("PromotionIgnoreHostnameFilters");
    const QString recovery = QStringLiteral("RecoveryIgnoreHostnameFilters");
    QTest::newRow("anywhere") << promotion << "stag"
                              << "db1.staging:3306" << true;
    QTest::newRow("port") << promotion << ":3307$"
                          << "db1:3307" << true;
    QTest::newRow("address") << promotion << "10.0.0.1"
                             << "10.0.0.1:3306" << true;
    QTest::newRow("address, exactly") << promotion << "10.0.0.1"
                                      << "110.0.0.1:3306" << false;
    QTest::newRow("address, no dots") << promotion << "10.0.0.1"
                                      << "10x0x0x1:3306" << false;
    QTest::newRow("host's end") << recovery << "\\\\.staging$"
                                << "db1.staging:3306" << true;
    QTest::newRow("not the host's end") << recovery << "\\\\.staging$"
                                        << "db1.staging.net:3306" << false;
    QTest::newRow("host's begin") << recovery << "^db"
                                  << "db1:3306" << true;
}

void TstPolicySettings::filtersMatchAsUpstreams()
{
    QFETCH(QString, key);
    QFETCH(QString, pattern);
    QFETCH(QString, host);
    QFETCH(bool, matches);
    const Policy p = loaded(QStringLiteral("{\"%1\": [\"%2\"]}").arg(key, pattern).toUtf8()).policy;
    const auto &filters = key.startsWith(u"Promotion") ? p.promotionIgnoreHosts : p.recoveryIgnoreHosts;
    QCOMPARE(hostMatches(filters, InstanceKey::parse(host, 0).value()), matches);
    QCOMPARE(p.recoveryIgnoreFilters.isEmpty(), key.startsWith(u"Promotion"));
}

void TstPolicySettings::theSampleLoadsToTheDefaults()
{
    const Settings sample = loaded(printSample().toUtf8());
    QVERIFY2(sample.warnings.isEmpty(), qPrintable(sample.warnings.join(u'\n')));
    const Settings defaults = loaded("{}");
    for (const SettingRow &row : settingRows())
        QCOMPARE(row.name() + valueText(row, sample), row.name() + valueText(row, defaults));
    QCOMPARE(sample.policy.recoveryBlock.failovers, defaults.policy.recoveryBlock.failovers);
    QVERIFY(sample.policy.detachLostReplicas);
}

void TstPolicySettings::allowedAddressesAreChecked()
{
    const test::Files files;
    const auto loads = [&files](const QByteArray &address) {
        return files.load("{\"HTTPAllowedAddresses\": [\"" + address + "\"]}").ok();
    };
    for (const char *good : {"10.0.0.7", "10.0.0.0/24", "::1", "fd00::/8"})
        QVERIFY2(loads(good), good);
    for (const char *bad : {"", "proxy", "10.1", "10.0.0.", "10.0.0.0/33", "10.0.0.7:80"})
        QVERIFY2(!loads(bad), bad);
}

void TstPolicySettings::documentedDefaultsAreThoseOfAnEmptyFile()
{
    const test::Files files;
    const auto settings = files.load("{}");
    QVERIFY(settings.ok());
    for (const QString &key : {QStringLiteral("BackendDB"), QStringLiteral("DetachLostReplicasAfterMasterFailover")}) {
        const QString value = valueText(*findSetting(key), *settings);
        QVERIFY2(explain(key)->contains(QStringLiteral("default:      %1\n").arg(value)), qPrintable(key));
        QVERIFY2(printManual().contains(QStringLiteral("`%1` (`%2`)").arg(key, value)), qPrintable(key));
    }
}

void TstPolicySettings::everyKeyIsExplained()
{
    const QString manual = printManual();
    for (const SettingRow &row : settingRows()) {
        const auto text = explain(row.name().toLower());
        QVERIFY2(text.ok(), qPrintable(row.name()));
        QVERIFY(text->startsWith(row.name() + u'\n'));
        QVERIFY(manual.contains(QStringLiteral("`%1`").arg(row.name())));
        QVERIFY2(!QString::fromUtf16(row.help).isEmpty() && !QString::fromUtf16(row.help).endsWith(u'.'),
                 qPrintable(row.name()));
        if (effectOf(row.name()).effect != Effect::Works)
            QVERIFY2(text->contains(effectOf(row.name()).reason), qPrintable(*text));
        QVERIFY(explainAll().contains(row.name() + u' '));
        if (row.use == SettingUse::OldName)
            QVERIFY2(findSetting(QString::fromUtf16(row.other)), qPrintable(row.name()));
    }
    QCOMPARE(explain(QStringLiteral("ListenAdress")).error().message,
             QStringLiteral("\"ListenAdress\" is not a known key; did you mean ListenAddress?"));
    QVERIFY(explain(QStringLiteral("InstancePollSeconds"))->contains(u"whole number, 0 or more"));
    const QString method = *explain(QStringLiteral("ReplicationLagQuery"));
    QVERIFY2(method.contains(u"old name:     SlaveLagQuery")
                 && method.contains(u"is read:      at start and on reload"),
             qPrintable(method));
}

void TstPolicySettings::aFileIsChecked()
{
    QTemporaryDir folder;
    const FileCheck good = checkFiles(
        {written(folder, "{\"SQLite3DataFile\": \"/x\", \"ListenAddres\": \"\", \"WebMessage\": \"hi\"}")}, {});
    QVERIFY(good.good);
    const QStringList lines = good.text.split(u'\n', Qt::SkipEmptyParts);
    QCOMPARE(lines.size(), 3);
    QVERIFY2(lines[0].startsWith(u"warning: ") && lines[0].endsWith(u"Did you mean ListenAddress?"),
             qPrintable(lines[0]));
    QVERIFY2(lines[1].startsWith(u"note: ") && lines[1].contains(u"WebMessage: no effect: "), qPrintable(lines[1]));
    QVERIFY2(lines[2].endsWith(u"good; 2 keys set; backend /x; listening on 127.0.0.1:3000"), qPrintable(lines[2]));
    const FileCheck bad = checkFiles({written(folder, "{\"Debug\": 1, \"ReadOnly\": 1}")}, {});
    QVERIFY(!bad.good);
    QCOMPARE(bad.text.count(QStringLiteral("error: ")), 2);
    const FileCheck inFolder =
        checkFiles({written(folder, "{\"SQLite3DataFile\": \"" + folder.path().toUtf8() + "\"}")}, {});
    QVERIFY(!inFolder.good);
    QVERIFY2(inFolder.text.contains(u"is a directory; name a file in it"), qPrintable(inFolder.text));
}

/// Mistakes of all kinds, so that the file has to be corrected only once.
void TstPolicySettings::allMistakesOfAFileAreToldAtOnce()
{
    QTemporaryDir folder;
    const QString file = written(folder,
                                 "{\n\"Debug\": yes,\n"
                                 "\"ReadOnly\": 1\n"
                                 "\"AuditPurgeDays\": 100001,\n"
                                 "\"ReplicationLagQuery\": select,\n"
                                 "\"FailMasterPromotionOnLagMinutes\": 1,\n" // it needs that query, which is told
                                 "\"FailMasterPromotionIfSQLThreadNotUpToDate\": true,\n"
                                 "\"DelayMasterPromotionIfSQLThreadNotUpToDate\": true}");
    QStringList told = checkFiles({file}, {}).text.split(u'\n', Qt::SkipEmptyParts);
    for (QString &line : told)
        line = line.mid(line.indexOf(file) + file.size() + 1).left(20);
    QCOMPARE(told,
             (QStringList{u"2: expected a value,"_s, u"4: expected ',' or '"_s, u"5: expected a value,"_s,
                          u"3: ReadOnly: expecte"_s, u"4: AuditPurgeDays: e"_s, u"7: FailMasterPromoti"_s}));
}

void TstPolicySettings::secretsAreNotPrinted()
{
    Settings s;
    s.mySqlTopologyPassword = QStringLiteral("s3cret");
    QCOMPARE(valueText(*findSetting(QStringLiteral("MySQLTopologyPassword")), s), QStringLiteral("\"***\""));
    QCOMPARE(valueText(*findSetting(QStringLiteral("MySQLTopologyPassword")), Settings{}), QStringLiteral("\"\""));
    for (const SettingRow &row : settingRows()) {
        if (row.name().endsWith(u"Password") || row.name().endsWith(u"Secret") || row.name().endsWith(u"Token"))
            QVERIFY2(row.secret || typeText(row) == u"boolean", qPrintable(row.name()));
    }
}

BATON_TEST(TstPolicySettings)
#include "tst_policysettings.moc"
