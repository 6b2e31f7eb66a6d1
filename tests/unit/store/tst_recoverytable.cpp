// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "model/planning/failover/planners.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/recoveries.h"

using namespace baton;
using namespace baton::test;

namespace {

const QString kMe = QStringLiteral("me");

} // namespace

class TstRecoveryTable : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// By its class a replaced master is known when it returns, also after a restart of Baton.
    void whatReplacesAMasterIsOfThatClass()
    {
        for (int i = 0; i <= int(kLastAnalysisCode); ++i) {
            const auto code = AnalysisCode(i);
            const Planner *planner = recoveryPlanner(code);
            QVERIFY2(!planner || planner->replacesMaster == (recoveryClassOf(code) == RecoveryClass::Master),
                     qPrintable(toString(code)));
        }
    }
    void resolvingRecordsEverything();
    void acknowledging_data();
    void acknowledging();
    void listsByPageAndFilter();
    void gotcha_aDetectionIsReportedOncePerCode();
    void aSecondFailureAfterARecoveryIsNew();
    void aFurtherAttemptIsNoNewFailure();
    void auditLinesKeepTheirOrder();
    void purgingKeepsWhatStands();
};

void TstRecoveryTable::resolvingRecordsEverything()
{
    Recoveries store;
    Recovery r = recovery("u1", key("db1"), "db1:3306", at(0));
    r.clusterAlias = QStringLiteral("shop");
    r.replicas = {key("db2"), key("db3")};
    r.countReplicas = 2;
    r.detectionId = 7;
    store.attempt(r);
    r.end = at(1);
    r.successful = true;
    r.successor = key("db2");
    r.successorAlias = QStringLiteral("second");
    r.lostReplicas = {key("db3")};
    r.participating = {key("db2"), key("db3")};
    r.errors = {QStringLiteral("one"), QStringLiteral("two")};
    VERIFY_OK(store.table.resolve(r));
    const auto list = store.table.list({});
    VERIFY_OK(list);
    QCOMPARE(list->size(), 1);
    const Recovery &stored = list->first();
    QCOMPARE(stored.uid, r.uid);
    QCOMPARE(int(stored.code), int(AnalysisCode::DeadMaster));
    QVERIFY(stored.oldMaster == r.oldMaster && stored.successor == r.successor && stored.replicas == r.replicas);
    QVERIFY(stored.lostReplicas == r.lostReplicas && stored.participating == r.participating);
    QCOMPARE(stored.errors, r.errors);
    QCOMPARE(stored.countReplicas, 2);
    QVERIFY(stored.start == at(0) && stored.end == at(1));
    QVERIFY(stored.active && stored.successful && !stored.acknowledged);
    QCOMPARE(stored.nodeHost + stored.nodeToken + stored.clusterAlias + stored.successorAlias,
             QStringLiteral("node1token1shopsecond"));
    QCOMPARE(stored.detectionId, 7);
    // Upstream's spelling in the columns.
    QCOMPARE(store.value(QStringLiteral("select slave_hosts || '/' || all_errors from topology_recovery")),
             QStringLiteral("db2:3306,db3:3306/one\ntwo"));
    r.uid = QStringLiteral("unknown");
    QCOMPARE(int(store.table.resolve(r).error().code), int(ErrorCode::NotFound));
    r.end = {};
    QCOMPARE(int(store.table.resolve(r).error().code), int(ErrorCode::InvalidArgument));
}

void TstRecoveryTable::acknowledging_data()
{
    QTest::addColumn<QString>("scope");
    QTest::addColumn<int>("count");
    QTest::newRow("all") << "all" << 3;
    QTest::newRow("uid") << "uid" << 1;
    QTest::newRow("id") << "id" << 1;
    QTest::newRow("server") << "server" << 1;
    QTest::newRow("cluster") << "cluster" << 2;
    QTest::newRow("alias") << "alias" << 2;
    QTest::newRow("nothing said") << "none" << -1;
}

void TstRecoveryTable::acknowledging()
{
    QFETCH(QString, scope);
    QFETCH(int, count);
    Recoveries store;
    for (const char *host : {"db1", "db2", "db9"}) {
        const bool shop = QByteArray(host) != "db9";
        Recovery r =
            recovery(host, key(host), shop ? "shop:3306" : "db9:3306", at(0), AnalysisCode::DeadIntermediateMaster);
        r.clusterAlias = shop ? QStringLiteral("shop") : QString();
        QVERIFY(store.attempt(r, true).registered);
        store.finish(r, at(1), key("x"));
    }
    AckScope ack;
    ack.all = scope == u"all";
    ack.uid = scope == u"uid" ? QStringLiteral("db1") : QString();
    ack.id = scope == u"id"
        ? store.value(QStringLiteral("select recovery_id from topology_recovery where uid = 'db1'")).toLongLong()
        : 0;
    ack.key = scope == u"server" ? key("db1") : InstanceKey{};
    ack.clusterName = scope == u"cluster" ? QStringLiteral("shop:3306") : QString();
    ack.clusterAlias = scope == u"alias" ? QStringLiteral("shop") : QString();
    QCOMPARE(store.table.acknowledge(ack, kMe, QStringLiteral("seen"), at(5)).valueOr(-1), std::min(count, 3));
    RecoveryFilter open;
    open.unacknowledgedOnly = true;
    QCOMPARE(store.table.list(open)->size(), count < 0 ? 3 : 3 - count);
    QCOMPARE(store.value(QStringLiteral(
                 "select count(*) from topology_recovery where in_active_period = 0 and acknowledged_by = 'me' "
                 "and acknowledged_at = '2026-03-01 12:00:05'")),
             QString::number(std::max(count, 0)));
}

void TstRecoveryTable::listsByPageAndFilter()
{
    Recoveries store;
    for (int i = 0; i < 25; ++i) {
        const QByteArray name = "db" + QByteArray::number(i);
        QVERIFY(store.attempt(recovery(name.constData(), key(name.constData()), name.constData(), at(i))).registered);
    }
    QCOMPARE(store.table.list({})->size(), 20);
    QCOMPARE(store.table.list({})->first().uid, QStringLiteral("db24"));
    RecoveryFilter filter;
    filter.page = 1;
    QCOMPARE(store.table.list(filter)->size(), 5);
    filter = {};
    filter.clusterName = QStringLiteral("db7");
    QCOMPARE(store.table.list(filter)->size(), 1);
    filter.uid = QStringLiteral("db8");
    QCOMPARE(store.table.list(filter)->size(), 0);
}

void TstRecoveryTable::gotcha_aDetectionIsReportedOncePerCode()
{
    Recoveries store;
    Detection d;
    d.key = key("db1");
    d.code = AnalysisCode::UnreachableMaster;
    d.clusterName = QStringLiteral("db1:3306");
    d.replicas = {key("db2")};
    d.at = at(0);
    const auto first = store.table.registerDetection(d, 1h);
    VERIFY_OK(first);
    QVERIFY(first->isNew);
    QVERIFY(!store.table.registerDetection(d, 1h)->isNew);
    QCOMPARE(store.table.registerDetection(d, 1h)->id, first->id);
    d.code = AnalysisCode::DeadMaster;
    d.actionable = true;
    d.at = at(1);
    const auto other = store.table.registerDetection(d, 1h);
    QVERIFY(other->isNew);
    // Back and forth: no third report.
    d.code = AnalysisCode::UnreachableMaster;
    d.actionable = false;
    d.at = at(2);
    QCOMPARE(store.table.registerDetection(d, 1h)->id, first->id);
    d.at = at(3601);
    QVERIFY(store.table.registerDetection(d, 1h)->isNew);
    const auto list = store.table.detections(0, key("db1"));
    VERIFY_OK(list);
    QCOMPARE(list->size(), 3);
    QCOMPARE(int(list->at(1).code), int(AnalysisCode::DeadMaster));
    QVERIFY(list->at(1).replicas == QList<InstanceKey>{key("db2")});
    QCOMPARE(store.table.detections(0, key("db2"))->size(), 0);
}

void TstRecoveryTable::aSecondFailureAfterARecoveryIsNew()
{
    Recoveries store;
    Detection d;
    d.key = key("db1");
    d.code = AnalysisCode::DeadMaster;
    d.at = at(0);
    QVERIFY(store.table.registerDetection(d, 1h)->isNew);
    const Recovery r = recovery("u1", key("db1"), "db1:3306", at(0));
    store.attempt(r);
    store.finish(r, at(1));
    d.at = at(60);
    QVERIFY(store.table.registerDetection(d, 1h)->isNew);
}

void TstRecoveryTable::aFurtherAttemptIsNoNewFailure()
{
    Recoveries store;
    Detection d;
    d.key = key("db1");
    d.code = AnalysisCode::DeadMaster;
    d.at = at(0);
    QVERIFY(store.table.registerDetection(d, 1h)->isNew);
    for (const char *uid : {"u1", "u2"}) {
        Recovery r = recovery(uid, key("db1"), "db1:3306", at(1));
        QVERIFY(store.attempt(r, false, kShippedBlock).registered);
        r.end = at(2);
        VERIFY_OK(store.table.resolve(r));
        d.at = at(20);
        QVERIFY(!store.table.registerDetection(d, 1h)->isNew);
    }
}

void TstRecoveryTable::auditLinesKeepTheirOrder()
{
    Recoveries store;
    for (const char *line : {"first", "second", "third"})
        VERIFY_OK(store.table.addAuditLine(QStringLiteral("u1"), at(0), QString::fromLatin1(line)));
    VERIFY_OK(store.table.addAuditLine(QStringLiteral("u2"), at(0), QStringLiteral("of another")));
    const auto lines = store.table.auditLines(QStringLiteral("u1"));
    VERIFY_OK(lines);
    QCOMPARE(lines->size(), 3);
    QCOMPARE(lines->at(2).message, QStringLiteral("third"));
    QVERIFY(lines->at(0).at == at(0));
}

void TstRecoveryTable::purgingKeepsWhatStands()
{
    Recoveries store;
    const Recovery ended = recovery("ended", key("db1"), "a", at(0));
    store.attempt(ended);
    store.finish(ended, at(1));
    VERIFY_OK(store.table.addAuditLine(QStringLiteral("ended"), at(0), QStringLiteral("line")));
    store.attempt(recovery("open", key("db9"), "b", at(0)));
    VERIFY_OK(store.table.addAuditLine(QStringLiteral("open"), at(0), QStringLiteral("line")));
    VERIFY_OK(store.table.purge(at(100)));
    QCOMPARE(store.value(QStringLiteral("select count(*) from topology_recovery")),
             QStringLiteral("2")); // one is still active
    VERIFY_OK(store.table.expireBlocks(10s, 10s, at(50)));
    VERIFY_OK(store.table.purge(at(100)));
    QCOMPARE(store.value(QStringLiteral("select group_concat(uid) from topology_recovery")), QStringLiteral("open"));
    QCOMPARE(store.value(QStringLiteral("select group_concat(recovery_uid) from topology_recovery_steps")),
             QStringLiteral("open"));
}

BATON_TEST(TstRecoveryTable)
#include "tst_recoverytable.moc"
