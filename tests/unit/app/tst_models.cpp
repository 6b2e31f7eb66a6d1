// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/clustersmodel.h"
#include "app/models/findingsmodel.h"
#include "app/models/latesttakeover.h"
#include "app/models/recoveriesmodel.h"
#include "app/models/serverdetails.h"
#include "tests/unit/app/storetest.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>

using namespace baton;
using namespace baton::test;
using namespace baton::ui;

class TstListModels : public StoreTest
{
    Q_OBJECT

private Q_SLOTS:
    void init() { begin(); }
    void clustersAreSortedAndFiltered();
    void clustersTellWhoWouldTakeOver();
    void onlyTheServiceGradesACluster();
    void theLatestTakeoverIsTold();
    void inspectorFollows();
    void recoveriesOfACluster();
    void troublesOfACluster();
    void manyMessagesAreOneUpdate();

private:
    /// Recovers `failed` with the successor `successor`, which ended `secondsAgo` seconds before now.
    void takeOver(const char *failed, const char *successor, int secondsAgo, QJsonObject more = {});
};

void TstListModels::clustersTellWhoWouldTakeOver()
{
    ClustersModel model;
    model.listenTo(m_store.get());
    const auto readiness = [&] {
        const int role = model.roleNames().key("readiness");
        return model.data(model.index(model.indexOf(words("m:3306"))), role).toMap();
    };
    QVERIFY2(readiness().isEmpty(), "an older service tells nothing");
    const QJsonObject successor{{words("Hostname"), words("a")}, {words("Port"), 3306}};
    const QJsonObject told{
        {words("cluster"), words("m:3306")}, {words("ready"), true}, {words("successor"), successor}};
    tell(changeOf(next(), "readiness-changed", {{words("readiness"), told}}));
    QVERIFY(readiness()[words("ready")].toBool());
    QCOMPARE(readiness()[words("successorKey")].toString(), words("a:3306"));
}

void TstListModels::onlyTheServiceGradesACluster()
{
    ClustersModel model;
    model.listenTo(m_store.get());
    tell(serverChange(next(), serverJson(words("m"), {}, words("m"), {{words("contact"), words("unreachable")}})));
    QTRY_COMPARE(model.value(0, "unreachableCount").toInt(), 1);
    QCOMPARE(model.value(0, "severity").toInt(), int(Severity::Ok));
    QVERIFY(!model.value(0, "assessed").toBool());

    const QJsonObject problem{{words("severity"), words("failed")}, {words("servers"), QJsonArray{words("m:3306")}}};
    const QJsonObject figures{{words("writes"), QJsonObject{{words("code"), words("writes-fail")}}}};
    const QJsonObject assessment{
        {words("cluster"), words("m:3306")}, {words("problems"), QJsonArray{problem}}, {words("figures"), figures}};
    tell(changeOf(next(), "assessment-changed", {{words("assessment"), assessment}}));
    QTRY_COMPARE(model.value(0, "severity").toInt(), int(Severity::Critical));
    QCOMPARE(model.value(0, "figures").toJsonObject(), figures);
}

void TstListModels::takeOver(const char *failed, const char *successor, int secondsAgo, QJsonObject more)
{
    const QString ended = QDateTime::fromMSecsSinceEpoch(kNow - secondsAgo * 1000, Qt::UTC).toString(Qt::ISODate);
    more.insert(words("UID"), words(failed));
    more.insert(words("IsSuccessful"), true);
    more.insert(words("SuccessorKey"), keyJson(words(successor)));
    more.insert(words("RecoveryEndTimestamp"), ended);
    more.insert(words("AnalysisEntry"), QJsonObject{{words("AnalyzedInstanceKey"), keyJson(words(failed))}});
    tell(changeOf(next(), "recovery-changed", {{words("recovery"), more}}));
}

void TstListModels::theLatestTakeoverIsTold()
{
    const auto told = [&](LocalMs later = 0) {
        const auto latest = latestTakeover(m_store->state(), kNow + later);
        return latest ? latest->recovery.uid : QString();
    };
    constexpr LocalMs kHour = 3600 * 1000;
    const QJsonObject planned{{words("Acknowledged"), true}, {words("AcknowledgedComment"), words("planned")}};
    QCOMPARE(told(), QString());
    takeOver("old", "m", 60, planned);
    QCOMPARE(told(), words("old"));
    QCOMPARE(told(kHour), QString()); // a switch needs no acknowledgement
    takeOver("older", "m", 120);
    QCOMPARE(told(), words("older"));
    QCOMPARE(latestTakeover(m_store->state(), kNow)->others, 1);
    QCOMPARE(told(kHour), words("older"));
    QCOMPARE(told(25 * kHour), QString());
    takeOver("older", "m", 120, {{words("Acknowledged"), true}, {words("AcknowledgedComment"), words("seen")}});
    QCOMPARE(told(), words("old"));
}

void TstListModels::clustersAreSortedAndFiltered()
{
    ClustersModel model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    model.listenTo(m_store.get());
    const auto cluster = [](const char *host, const char *alias) {
        return QJsonObject{{words("ClusterName"), words(host) + words(":3306")}, {words("ClusterAlias"), words(alias)}};
    };
    QJsonObject more{
        {words("clusters"), QJsonArray{cluster("x", "shop10"), cluster("y", "shop9"), cluster("z", "crm")}}};
    tell(snapshotOf({serverJson(words("x"), {}, words("x")), serverJson(words("y"), {}, words("y")),
                     serverJson(words("z"), {}, words("z"))},
                    2, 0, more));
    const QJsonObject failed{{words("cluster"), words("z:3306")},
                             {words("problems"), QJsonArray{QJsonObject{{words("severity"), words("failed")}}}}};
    tell(changeOf(1, "assessment-changed", {{words("assessment"), failed}}, 2));
    const auto aliases = [&] {
        QStringList list;
        for (int i = 0; i < model.count(); ++i)
            list << model.value(i, "alias").toString();
        return list;
    };
    QTRY_COMPARE(
        aliases(),
        (QStringList{words("crm"), words("shop9"), words("shop10")})); // the worst first, then in natural order
    model.setFilter(words("SHOP"));
    QCOMPARE(aliases(), (QStringList{words("shop9"), words("shop10")}));
    QCOMPARE(model.total(), 3);
    model.setFilter(words("shop x"));
    QCOMPARE(aliases(), QStringList{words("shop10")});
    QCOMPARE(model.indexOf(words("z:3306")), -1);
    model.setFilter({});
    QCOMPARE(model.indexOf(words("z:3306")), 0);
    tell(changeOf(2, "assessment-removed", {{words("cluster"), words("z:3306")}}, 2));
    QTRY_COMPARE(aliases(), (QStringList{words("crm"), words("shop9"), words("shop10")}));
    QTRY_COMPARE(model.value(0, "severity").toInt(), int(Severity::Ok));
}

void TstListModels::inspectorFollows()
{
    ServerDetails details;
    details.listenTo(m_store.get());
    QVERIFY(!details.known());
    QSignalSpy changed(&details, &ServerDetails::changed);
    details.setKey(words("b:3306"));
    QVERIFY(details.known());
    QCOMPARE(details.replicas(), QStringList{words("c:3306")});
    QCOMPARE(details.cluster(), words("m:3306"));
    QCOMPARE(details.receiver(), words("running"));
    const auto before = changed.count();
    tell(serverChange(
        next(),
        server("b", "m", {{words("LastSQLError"), words("\"broken\"")}, {words("ReplicationSQLThreadState"), 0}})));
    QVERIFY(changed.count() > before);
    QCOMPARE(details.errorText(), words("broken"));
    QCOMPARE(details.state(), int(ServerState::NotReplicating));
    QCOMPARE(details.applier(), words("stopped"));
    tell(changeOf(next(), "instance-removed", {{words("key"), keyJson(words("b"))}}));
    QVERIFY(!details.known());
    QCOMPARE(details.errorText(), words("broken")); // what was last known
    details.setKey({});
    QCOMPARE(details.title(), QString());
}

void TstListModels::recoveriesOfACluster()
{
    RecoveriesModel model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    model.listenTo(m_store.get());
    const auto recovery = [](const char *uid, const char *cluster, bool successful) {
        return QJsonObject{
            {words("UID"), words(uid)},
            {words("IsSuccessful"), successful},
            {words("RecoveryStartTimestamp"), words("2026-01-01 00:00:00")},
            {words("AnalysisEntry"),
             QJsonObject{{words("ClusterDetails"), QJsonObject{{words("ClusterName"), words(cluster)}}}}}};
    };
    tell(changeOf(next(), "recovery-ended", {{words("recovery"), recovery("old", "m:3306", true)}}));
    tell(changeOf(next(), "recovery-begun", {{words("recovery"), recovery("new", "x:3306", false)}}));
    QCOMPARE(model.count(), 2);
    QCOMPARE(model.value(0, "uid").toString(), words("new"));
    QCOMPARE(model.value(0, "state").toInt(), int(RecoveryState::Running));
    QVERIFY(model.value(0, "tookMs").isNull());
    const QJsonObject step{{words("recoveryUid"), words("new")},
                           {words("id"), 1},
                           {words("why"), words("to be sure")},
                           {words("state"), words("started")}};
    tell(changeOf(next(), "recovery-step", {{words("step"), step}}));
    QCOMPARE(model.value(0, "stepCount").toInt(), 1);
    model.setCluster(words("m:3306"));
    QCOMPARE(model.count(), 1);
    QCOMPARE(model.value(0, "uid").toString(), words("old"));
}

void TstListModels::troublesOfACluster()
{
    FindingsModel model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    model.listenTo(m_store.get());
    QCOMPARE(model.count(), 0);
    tell(serverChange(next(), server("a", "m", {{words("Problems"), QJsonArray{words("replication_lag")}}})));
    tell(serverChange(
        next(),
        server("c", "b", {{words("ReplicationSQLThreadState"), 0}, {words("LastSQLError"), words("\"no table\"")}})));
    QTRY_COMPARE(model.count(), 2);
    QCOMPARE(model.value(0, "key").toString(), words("c:3306"));
    QCOMPARE(model.value(0, "errorText").toString(), words("no table"));
    QCOMPARE(model.value(0, "code").toString(), QString());
    QCOMPARE(model.value(1, "problems").toList(), QVariantList{int(Problem::ReplicationLag)});
    model.setCluster(words("elsewhere:3306"));
    QCOMPARE(model.count(), 0);
    model.setCluster(words("m:3306"));
    QCOMPARE(model.count(), 2);
}

void TstListModels::manyMessagesAreOneUpdate()
{
    QSignalSpy updates(m_store.get(), &Store::changed);
    for (int i = 0; i < 100; ++i)
        QCOMPARE(m_store->take(serverChange(next(), server("a"))).reading, Reading::Applied);
    QCOMPARE(updates.count(), 0);
    QTRY_COMPARE(updates.count(), 1);
}

BATON_TEST(TstListModels)
#include "tst_models.moc"
