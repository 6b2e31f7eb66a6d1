// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/recovery/monitoredcluster.h"

using namespace baton;
using namespace baton::test;

using Stand = void (*)(Standing &);
using Rule = void (*)(Policy &);
Q_DECLARE_METATYPE(Stand)
Q_DECLARE_METATYPE(Rule)

/// The failure monitor asks for nothing that a gate forbids.
class TstFailureMonitorGates : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void standings_data()
    {
        QTest::addColumn<Stand>("stand");
        QTest::addColumn<QString>("gate");
        QTest::newRow("another node leads")
            << Stand([](Standing &s) { s.isLeader = false; }) << QStringLiteral("not-leader");
        QTest::newRow("the lease is over")
            << Stand([](Standing &s) { s.leaderUntil = at(5s); }) << QStringLiteral("not-leader");
        QTest::newRow("the lease was never had")
            << Stand([](Standing &s) { s.leaderUntil = kNever; }) << QStringLiteral("not-leader");
        QTest::newRow("the backend is unavailable")
            << Stand([](Standing &s) { s.backendAvailable = false; }) << QStringLiteral("backend-unavailable");
        QTest::newRow("recoveries are switched off")
            << Stand([](Standing &s) { s.globallyDisabled = true; }) << QStringLiteral("globally-disabled");
    }
    void standings()
    {
        QFETCH(Stand, stand);
        QFETCH(QString, gate);
        MonitoredCluster room;
        room.stand(stand);
        room.masterDies();
        QCOMPARE(room.changed(), QString());
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster ") + gate);
        room.stand([](Standing &) {});
        QCOMPARE(room.tickedAt(5250), QStringLiteral("recover m of main"));
    }

    void aNodeThatDoesNotLeadRecordsNothing()
    {
        MonitoredCluster room(Policy{});
        room.stand([](Standing &standing) { standing.isLeader = false; });
        room.masterDies();
        room.changed();
        QCOMPARE(room.tickedAt(9000), QString());
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster not-leader"));
    }

    void gotcha_whatCannotBeReadRecoversNothing()
    {
        WrittenActions actions;
        EventLog events;
        MonitoredCluster room;
        FailureMonitor monitor(MonitoredCluster::policy(), {}, actions, room.demoted, events);
        room.masterDies();
        monitor.fleetChanged(room.fleet(), {MonitoredCluster::kCluster}, {MonitoredCluster::kCluster}, kNever, at(6s));
        QCOMPARE(actions.take(), QString());
    }

    void noReceiverTestWhereSomethingElseIsInTheWay_data()
    {
        QTest::addColumn<Stand>("stand");
        QTest::addColumn<Rule>("rule");
        const Stand leads = [](Standing &) {};
        const Rule asUsual = [](Policy &) {};
        QTest::newRow("another node leads") << Stand([](Standing &s) { s.isLeader = false; }) << asUsual;
        QTest::newRow("the lease is over") << Stand([](Standing &s) { s.leaderUntil = at(5s); }) << asUsual;
        QTest::newRow("the backend is unavailable")
            << Stand([](Standing &s) { s.backendAvailable = false; }) << asUsual;
        QTest::newRow("recoveries are switched off")
            << Stand([](Standing &s) { s.globallyDisabled = true; }) << asUsual;
        QTest::newRow("the cluster may not be recovered")
            << leads << Rule([](Policy &p) { p.recoverMasterFilters.clear(); });
        QTest::newRow("shadow mode") << leads << Rule([](Policy &p) { p.noop = true; });
    }
    void noReceiverTestWhereSomethingElseIsInTheWay()
    {
        QFETCH(Stand, stand);
        QFETCH(Rule, rule);
        Policy policy = MonitoredCluster::policy();
        rule(policy);
        MonitoredCluster room(policy);
        room.stand(stand);
        room.masterHangs();
        QVERIFY(!room.changed().contains(u"restart"));
        QVERIFY(!room.tickedAt(9000).contains(u"restart"));
    }

    void aDowntimedMasterIsLeftAlone()
    {
        MonitoredCluster room;
        room.story.downtime(QStringLiteral("m"));
        room.masterHangs();
        QCOMPARE(room.changed(), QString());
        room.story.at(6000).allShow(ThreadState::Other, 2003);
        QCOMPARE(room.changed(), QString());
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster downtimed"));
    }

    /// Findings about servers in downtime are not reported, however long they stand.
    void aDowntimedMasterIsNoDetection()
    {
        MonitoredCluster room;
        room.story.downtime(QStringLiteral("m"));
        room.masterDies();
        room.changed();
        QCOMPARE(room.tickedAt(9000), QString());
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster downtimed"));
    }

    /// A master that dies while an operator moves its replicas is detected and reported, but left to the operator.
    void gotcha_aDeadMasterInMaintenanceIsDetected()
    {
        MonitoredCluster room;
        room.story.server(QStringLiteral("m")).marks.inMaintenance = true;
        room.masterDies();
        QCOMPARE(room.changed(), QString());
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster in-maintenance"));
        QCOMPARE(room.tickedAt(9000), QStringLiteral("detect DeadMaster"));
        room.story.server(QStringLiteral("m")).marks.inMaintenance = false;
        QCOMPARE(room.changed(), QStringLiteral("recover m of main"));
    }

    /// Upstream's followers restart replication as well: as many times as there are nodes.
    void gotcha_onlyTheLeaderRestartsReceivers()
    {
        MonitoredCluster room;
        room.stand([](Standing &standing) { standing.isLeader = false; });
        room.masterHangs();
        QCOMPARE(room.changed(), QString());
        QCOMPARE(room.tickedAt(9000), QString());
        room.stand([](Standing &) {});
        QVERIFY(room.tickedAt(9250).contains(u"restart r"));
    }

    /// A short read-only moment may be part of a switch by another tool.
    void aMasterThatIsReadOnlyIsOpenedWhenItStaysSo()
    {
        Policy policy = MonitoredCluster::policy();
        policy.recoverNonWriteableMaster = true;
        MonitoredCluster room(policy);
        room.story.at(5000).answers(QStringLiteral("m")).allShow(ThreadState::Running);
        room.story.server(QStringLiteral("m")).instance.readOnly = true;
        room.changed();
        QCOMPARE(room.finding(), QStringLiteral("NoWriteableMasterStructureWarning confirming"));
        QVERIFY(!room.tickedAt(9900).contains(u"recover"));
        QCOMPARE(room.tickedAt(10000), QStringLiteral("recover m of main"));
        // That recovery does not block its replacement.
        room.masterDies(11000);
        QCOMPARE(room.changed(), QStringLiteral("recover m of main"));
    }

    /// It was away before: only from now on it is seen to be read-only.
    void aMasterThatComesBackReadOnlyIsNotOpenedAtOnce()
    {
        Policy policy = MonitoredCluster::policy();
        policy.recoverNonWriteableMaster = true;
        MonitoredCluster room(policy);
        room.masterDies();
        room.changed();
        room.monitor.setBusy(MonitoredCluster::kCluster, false);
        room.story.at(15000).answers(QStringLiteral("m")).allShow(ThreadState::Running);
        room.story.server(QStringLiteral("m")).instance.readOnly = true;
        QCOMPARE(room.changed(), QString());
        QCOMPARE(room.finding(), QStringLiteral("NoWriteableMasterStructureWarning confirming"));
    }

    void receiversAreTestedAsTheRulesOfEvidenceSay()
    {
        MonitoredCluster room;
        WrittenActions actions;
        EvidencePolicy evidence;
        evidence.testDelay = 5s;
        FailureMonitor monitor(MonitoredCluster::policy(), evidence, actions, room.demoted, room.events);
        Standing standing;
        standing.isLeader = standing.backendAvailable = true;
        standing.leaderUntil = at(1h);
        monitor.setStanding(standing);
        room.masterHangs();
        monitor.fleetChanged(room.fleet(), {MonitoredCluster::kCluster}, {MonitoredCluster::kCluster}, kNever,
                             room.story.now());
        QCOMPARE(actions.take(), QString());
    }

    void noReceiverTestWhileTheClusterIsBusy()
    {
        MonitoredCluster room;
        room.monitor.setBusy(MonitoredCluster::kCluster, true);
        room.masterHangs();
        QCOMPARE(room.changed(), QString());
        QCOMPARE(room.tickedAt(9000), QString());
    }

    /// Where a receiver would be restarted as a test, shadow mode restarts none, and records the plan that would follow.
    void shadowModeRecordsThePlanOfATestItDoesNotMake()
    {
        Policy policy = MonitoredCluster::policy();
        policy.noop = true;
        MonitoredCluster room(policy);
        room.masterHangs();
        QCOMPARE(room.changed(), QStringLiteral("shadow m"));
        QCOMPARE(room.changed(), QString());
    }

    void shadowModeRecordsItsPlanOnce()
    {
        Policy policy = MonitoredCluster::policy();
        policy.noop = true;
        MonitoredCluster room(policy);
        room.masterDies();
        QCOMPARE(room.changed(), QStringLiteral("shadow m"));
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster shadow-mode"));
        QCOMPARE(room.tickedAt(9000), QStringLiteral("detect DeadMaster"));
        QCOMPARE(room.tickedAt(9500), QString());
        room.story.at(10000).answers(QStringLiteral("m")).allShow(ThreadState::Running);
        room.changed();
        room.masterDies(12000);
        QCOMPARE(room.changed(), QStringLiteral("shadow m"));
    }

    void stoppedItAsksForNothing()
    {
        MonitoredCluster room;
        room.monitor.stop();
        room.masterDies();
        QCOMPARE(room.changed(), QString());
        QCOMPARE(room.tickedAt(9000), QString());
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster open"));
    }
};

BATON_TEST(TstFailureMonitorGates)

#include "tst_failuremonitorgates.moc"
