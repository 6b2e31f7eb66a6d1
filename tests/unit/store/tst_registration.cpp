// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/store/recoveries.h"

using namespace baton;
using namespace baton::test;

Q_DECLARE_METATYPE(baton::AnalysisCode)
Q_DECLARE_METATYPE(baton::Gate)

class TstRegistration : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aRecoveryIsRegisteredOnce();
    void whoIsHeldUpIsListedWhileThatIsRenewed();
    void onlyOneThatHasEndedHoldsUpTheNext();
    void onlyWhoLeadsRegisters();
    void marksCloseTheGate_data();
    void marksCloseTheGate();
    void repairsBlockOnlyThemselves_data();
    void repairsBlockOnlyThemselves();
    void gotcha_anEndedRecoveryBlocksItsClassAlone_data();
    void gotcha_anEndedRecoveryBlocksItsClassAlone();
    void aSuccessorThatFailsIsReplacedThreeTimesInThePeriod();
    void aForcedRecoveryPassesAllButAnOpenOne();
    void blocksEnd();
    void anOldOpenRowDoesNotBlockForEver();
};

void TstRegistration::aRecoveryIsRegisteredOnce()
{
    Recoveries store;
    const Recovery first = recovery("u1", key("db1"), "db1:3306", at(0));
    const Registration registered = store.attempt(first);
    QVERIFY(registered.registered);
    QVERIFY(registered.recovery.id > 0);
    // The same uid again is the same registration; another one is refused because of it.
    QVERIFY(store.attempt(first).registered);
    const Registration second = store.attempt(recovery("u2", key("db1"), "db1:3306", at(1)));
    QVERIFY(!second.registered);
    QCOMPARE(int(second.gate), int(Gate::RecoveryInProgress));
    QCOMPARE(second.blockingUid, QStringLiteral("u1"));
    QVERIFY(second.why.contains(u"u1"));
    QCOMPARE(store.value(QStringLiteral("select count(*) from topology_recovery")), QStringLiteral("1"));
    QCOMPARE(store.value(QStringLiteral("select blocking_recovery_id from blocked_topology_recovery")),
             QString::number(registered.recovery.id));
    const auto wrong = store.table.registerRecovery(recovery("", key("db1"), "db1:3306", at(0)), {});
    QCOMPARE(int(wrong.error().code), int(ErrorCode::InvalidArgument));
}

void TstRegistration::whoIsHeldUpIsListedWhileThatIsRenewed()
{
    Recoveries store;
    store.attempt(recovery("u1", key("db1"), "db1:3306", at(0)));
    store.attempt(recovery("u2", key("db1"), "db1:3306", at(1)));
    const auto listed = [&store](int second) {
        const Status expired = store.table.expireBlocks(1h, 1h, at(second));
        return expired.ok() ? store.value(QStringLiteral("select count(*) from blocked_topology_recovery")) : QString();
    };
    VERIFY_OK(store.table.renewBlocked(key("db1"), at(10)));
    QCOMPARE(listed(11), QStringLiteral("1"));
    QCOMPARE(listed(13), QStringLiteral("0"));
}

void TstRegistration::onlyOneThatHasEndedHoldsUpTheNext()
{
    Recoveries store;
    Server master;
    master.instance.key = key("db1");
    Cluster cluster;
    cluster.name = QStringLiteral("db1:3306");
    cluster.servers = {std::make_shared<const Server>(master)};
    const auto heldBy = [&] {
        GateContext context;
        heldUpBy(store.table.standing().valueOr({}), cluster, 1h, at(20), context);
        return context.blockingUid;
    };
    const Recovery earlier = recovery("u1", key("db1"), "db1:3306", at(0));
    store.attempt(earlier);
    QCOMPARE(heldBy(), QString());
    store.finish(earlier, at(10));
    QCOMPARE(heldBy(), QStringLiteral("u1"));
}

void TstRegistration::onlyWhoLeadsRegisters()
{
    Recoveries store;
    NodeTable nodes(store.db());
    const Recovery mine = recovery("u1", key("db1"), "db1:3306", at(0)); // node1, token1
    const auto attempt = [&](const Recovery &one) {
        return decision::registration(
            store.decide(decision::writeRecovery(QStringLiteral("me"), one, RegistrationRules{1h, false, true})));
    };
    Registration result = attempt(mine);
    QVERIFY(!result.registered && result.gate == Gate::NotLeader);
    QVERIFY2(result.why.contains(u"no node leads"), qPrintable(result.why));
    QVERIFY(*nodes.attemptElection(QStringLiteral("node2"), QStringLiteral("token2"), at(0)));
    result = attempt(mine);
    QVERIFY(!result.registered && result.gate == Gate::NotLeader);
    QVERIFY2(result.why.contains(u"node2 leads now"), qPrintable(result.why));
    QCOMPARE(store.value(QStringLiteral("select count(*) from topology_recovery")), QStringLiteral("0"));
    QVERIFY2(store.attempt(recovery("u0", key("db9"), "db9:3306", at(0))).registered, "a person may ask any node");
    VERIFY_OK(nodes.grabElection(QStringLiteral("node1"), QStringLiteral("token1"), at(0)));
    QVERIFY(attempt(mine).registered);
}

void TstRegistration::marksCloseTheGate_data()
{
    QTest::addColumn<QString>("sql");
    QTest::addColumn<Gate>("gate");
    QTest::newRow("downtime") << QStringLiteral(
        "insert into database_instance_downtime values ('db1', 3306, 1, '2026-03-01 11:00:00', "
        "'2026-03-01 12:00:01', 'o', 'r')")
                              << Gate::Downtimed;
    QTest::newRow("ended downtime") << QStringLiteral(
        "insert into database_instance_downtime values ('db1', 3306, 1, '2026-03-01 11:00:00', "
        "'2026-03-01 12:00:00', 'o', 'r')")
                                    << Gate::Open;
    QTest::newRow("downtime of another") << QStringLiteral(
        "insert into database_instance_downtime values ('db2', 3306, 1, "
        "'2026-03-01 11:00:00', '2026-03-01 13:00:00', 'o', 'r')")
                                         << Gate::Open;
    QTest::newRow("maintenance") << QStringLiteral(
        "insert into database_instance_maintenance (hostname, port, maintenance_active, owner, "
        "reason, processing_node_hostname, processing_node_token, explicitly_bounded) values ('db1', 3306, 1, 'o', 'r', "
        "'', '', 0)") << Gate::InMaintenance;
    QTest::newRow("ended maintenance") << QStringLiteral(
        "insert into database_instance_maintenance (hostname, port, maintenance_active, owner, "
        "reason, processing_node_hostname, processing_node_token, explicitly_bounded) values ('db1', 3306, null, 'o', "
        "'r', '', '', 0)") << Gate::Open;
    QTest::newRow("a fenced cluster") << QStringLiteral(
        "insert into database_instance_tags (hostname, port, tag_name, tag_value, last_updated) values ('db1', 3306, "
        "'baton-fenced', 'jane', '2026-03-01 11:00:00')")
                                      << Gate::NoCandidate;
    QTest::newRow("global disable") << QStringLiteral("insert into global_recovery_disable values (1)")
                                    << Gate::GloballyDisabled;
}

void TstRegistration::marksCloseTheGate()
{
    QFETCH(QString, sql);
    QFETCH(Gate, gate);
    Recoveries store;
    VERIFY_OK(store.db().write(sql));
    const Registration result = store.attempt(recovery("u1", key("db1"), "db1:3306", at(0)));
    QCOMPARE(int(result.gate), int(gate));
    QCOMPARE(result.registered, gate == Gate::Open);
    QCOMPARE(result.why.isEmpty(), gate == Gate::Open);
    QCOMPARE(store.table.isFenced(key("db1")).valueOr(false), gate == Gate::NoCandidate);
}

/// Recoveries without a promotion block only their own repetition.
void TstRegistration::repairsBlockOnlyThemselves_data()
{
    QTest::addColumn<AnalysisCode>("first");
    QTest::addColumn<QString>("host");
    QTest::addColumn<AnalysisCode>("code");
    QTest::addColumn<int>("after");
    QTest::addColumn<Gate>("gate");
    const auto intermediate = AnalysisCode::DeadIntermediateMaster;
    const auto tooMany = AnalysisCode::MasterWithTooManySemiSyncReplicas;
    const auto locked = AnalysisCode::LockedSemiSyncMaster;
    QTest::newRow("the same again") << intermediate << "db1" << intermediate << 30 << Gate::AntiFlapping;
    QTest::newRow("a replica of it is back") << intermediate << "db1" << intermediate << 61 << Gate::Open;
    QTest::newRow("another one of the cluster") << intermediate << "db5" << intermediate << 30 << Gate::Open;
    QTest::newRow("commits hang after replicas were told to acknowledge no more")
        << tooMany << "db1" << locked << 30 << Gate::Open;
    QTest::newRow("commits hang again") << locked << "db1" << locked << 30 << Gate::Open;
}

void TstRegistration::repairsBlockOnlyThemselves()
{
    QFETCH(AnalysisCode, first);
    QFETCH(QString, host);
    QFETCH(AnalysisCode, code);
    QFETCH(int, after);
    QFETCH(Gate, gate);
    Recoveries store;
    const Recovery ended = recovery("u1", key("db1"), "db1:3306", at(0), first);
    store.attempt(ended);
    store.finish(ended, at(2));
    QCOMPARE(int(store.attempt(recovery("u2", {host, 3306}, "db1:3306", at(after), code)).gate), int(gate));
}

void TstRegistration::gotcha_anEndedRecoveryBlocksItsClassAlone_data()
{
    QTest::addColumn<QString>("host");
    QTest::addColumn<QString>("cluster");
    QTest::addColumn<AnalysisCode>("code");
    QTest::addColumn<int>("after");
    QTest::addColumn<Gate>("gate");
    const QString same = QStringLiteral("db1:3306");
    QTest::newRow("the same cluster") << "db3" << same << AnalysisCode::DeadMasterAndSomeReplicas << 600
                                      << Gate::AntiFlapping;
    QTest::newRow("the new master") << "db2"
                                    << "db2:3306" << AnalysisCode::DeadMaster << 600 << Gate::AntiFlapping;
    QTest::newRow("the same server") << "db1"
                                     << "other" << AnalysisCode::DeadMaster << 600 << Gate::AntiFlapping;
    QTest::newRow("just before the end") << "db3" << same << AnalysisCode::DeadMaster << 3599 << Gate::AntiFlapping;
    QTest::newRow("after the period") << "db3" << same << AnalysisCode::DeadMaster << 3600 << Gate::Open;
    QTest::newRow("another cluster") << "db9"
                                     << "db9:3306" << AnalysisCode::DeadMaster << 600 << Gate::Open;
    QTest::newRow("another class") << "db3" << same << AnalysisCode::DeadIntermediateMaster << 600 << Gate::Open;
    QTest::newRow("another class, same server")
        << "db1" << same << AnalysisCode::DeadIntermediateMaster << 600 << Gate::Open;
}

void TstRegistration::gotcha_anEndedRecoveryBlocksItsClassAlone()
{
    QFETCH(QString, host);
    QFETCH(QString, cluster);
    QFETCH(AnalysisCode, code);
    QFETCH(int, after);
    QFETCH(Gate, gate);
    Recoveries store;
    const Recovery first = recovery("u1", key("db1"), "db1:3306", at(0));
    store.attempt(first);
    store.finish(first, at(2));
    Recovery next = recovery("u2", {host, 3306}, "", at(after), code);
    next.clusterName = cluster;
    const auto blocking = store.table.blocking(next.oldMaster, cluster, code, 1h, at(after));
    VERIFY_OK(blocking);
    QCOMPARE(blocking->has_value(), gate != Gate::Open);
    const Registration result = store.attempt(next);
    QCOMPARE(int(result.gate), int(gate));
    if (gate == Gate::AntiFlapping) {
        QVERIFY(result.blockLeft == std::chrono::seconds(3600 - after));
        QVERIFY((*blocking)->left == result.blockLeft);
        QCOMPARE(result.blockingUid, QStringLiteral("u1"));
    }
}

/// Default settings. Each cluster has the name of its present master.
void TstRegistration::aSuccessorThatFailsIsReplacedThreeTimesInThePeriod()
{
    Recoveries store;
    const char *masters[] = {"db1", "db2", "db3", "db4", "db5"};
    const auto death = [&](int number) {
        return recovery(QByteArray("u" + QByteArray::number(number)).constData(), key(masters[number - 1]),
                        key(masters[number - 1]).toString().toLatin1().constData(), at(100 * number));
    };
    for (int number = 1; number <= 3; ++number) {
        const Registration result = store.attempt(death(number), false, kShippedBlock);
        QVERIFY2(result.registered, qPrintable(result.why));
        QCOMPARE(result.recovery.number, number);
        store.finish(death(number), at(100 * number + 5), key(masters[number]));
    }
    const Registration fourth = store.attempt(death(4), false, kShippedBlock);
    QCOMPARE(int(fourth.gate), int(Gate::AntiFlapping));
    QCOMPARE(fourth.blockingUid, QStringLiteral("u1")); // the first one to leave its period
    QVERIFY(fourth.blockLeft == 3300s);
    QCOMPARE(store.table.blocking(key("db4"), {}, AnalysisCode::DeadMaster, kShippedBlock, at(3700))->has_value(),
             false);
    // Another node applies the same rules, whatever this one remembers.
    const Outcome elsewhere = store.decide(
        decision::writeRecovery(QStringLiteral("me"), death(4), RegistrationRules{kShippedBlock, false, false}));
    QCOMPARE(decision::registration(elsewhere).blockingUid, QStringLiteral("u1"));
    AckScope first;
    first.uid = QStringLiteral("u1");
    VERIFY_OK(store.table.acknowledge(first, QStringLiteral("anna"), QStringLiteral("seen"), at(401)));
    const Outcome again = store.decide(
        decision::writeRecovery(QStringLiteral("me"), death(4), RegistrationRules{kShippedBlock, false, false}));
    QVERIFY(decision::registration(again).registered);
    QCOMPARE(decision::registration(again).recovery.number, 3);
}

void TstRegistration::aForcedRecoveryPassesAllButAnOpenOne()
{
    Recoveries store;
    const Recovery first = recovery("u1", key("db1"), "db1:3306", at(0));
    store.attempt(first);
    QCOMPARE(int(store.attempt(recovery("u2", key("db1"), "db1:3306", at(1)), true).gate),
             int(Gate::RecoveryInProgress));
    store.finish(first, at(2));
    QVERIFY(store.decide(decision::disableGlobalRecoveries(QStringLiteral("me"), at(2))).applied());
    QVERIFY(store.attempt(recovery("u3", key("db1"), "db1:3306", at(3)), true).registered);
    QCOMPARE(
        store.value(QStringLiteral("select acknowledged || acknowledged_by from topology_recovery where uid = 'u1'")),
        QStringLiteral("1orchestrator"));
}

void TstRegistration::blocksEnd()
{
    Recoveries store;
    for (const auto &[uid, host] : {std::pair("u1", "db1"), std::pair("u2", "db5")}) {
        const Recovery r = recovery(uid, key(host), host, at(0));
        store.attempt(r);
        store.finish(r, at(2));
    }
    VERIFY_OK(store.table.expireBlocks(1h, 1h, at(3599)));
    QCOMPARE(store.value(QStringLiteral("select sum(in_active_period) from topology_recovery")), QStringLiteral("2"));
    VERIFY_OK(store.table.expireBlocks(1h, 1h, at(3600)));
    QCOMPARE(store.value(QStringLiteral("select sum(in_active_period) from topology_recovery")), QStringLiteral("0"));
    // Two recoveries of one server whose periods end in the same second are both kept.
    for (const char *uid : {"u3", "u4"}) {
        const Recovery r = recovery(uid, key("db1"), "db1", at(8000));
        QVERIFY(store.attempt(r, true).registered);
        store.finish(r, at(8000));
    }
    VERIFY_OK(store.table.expireBlocks(0s, 0s, at(8000)));
    QCOMPARE(store.value(QStringLiteral("select count(*) || sum(in_active_period) from topology_recovery")),
             QStringLiteral("40"));
}

void TstRegistration::anOldOpenRowDoesNotBlockForEver()
{
    Recoveries store;
    store.attempt(recovery("u1", key("db1"), "db1:3306", at(0)));
    VERIFY_OK(store.table.expireBlocks(1s, 1s, at(10))); // a short block period does not end what still runs
    QCOMPARE(int(store.attempt(recovery("u2", key("db1"), "db1:3306", at(11))).gate), int(Gate::RecoveryInProgress));
    VERIFY_OK(store.table.expireBlocks(1s, 1s, at(3601)));
    QVERIFY(store.attempt(recovery("u3", key("db1"), "db1:3306", at(3602))).registered);
}

BATON_TEST(TstRegistration)
#include "tst_registration.moc"
