// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/log.h"
#include "server/recovery/findingviews.h"
#include "tests/support/testmain.h"
#include "tests/unit/recovery/monitoredcluster.h"

using namespace baton;
using namespace baton::test;

namespace {

const QString kMaster = QStringLiteral("m");
const QString kRecover = QStringLiteral("recover m of main");

} // namespace

/// What the failure monitor asks for, and what it tells.
class TstFailureMonitor : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aHealthyClusterIsLeftAlone()
    {
        MonitoredCluster room;
        QCOMPARE(room.changedAt(1000), QString());
        QCOMPARE(room.tickedAt(9000), QString());
        QVERIFY(room.events.takeLines().isEmpty());
        QVERIFY(room.monitor.findings({}).isEmpty());
    }

    void aDeadMasterIsRecoveredOnce()
    {
        MonitoredCluster room;
        room.masterDies();
        QCOMPARE(room.changed(), kRecover);
        QVERIFY(room.actions.admitted() == at(5010ms));
        QCOMPARE(room.changedAt(5020), QString());
        QCOMPARE(room.tickedAt(9000), QString());
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster recovery-in-progress"));
        room.monitor.setBusy(MonitoredCluster::kCluster, false);
        QCOMPARE(room.tickedAt(9250), kRecover);
    }

    /// A reload comes from another thread, in the middle of a finding.
    void aNewPolicyCountsFromTheNextLook()
    {
        MonitoredCluster room(Policy{});
        room.masterDies();
        QCOMPARE(room.changed(), QString());
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster filtered-out"));
        std::thread([&room] { room.monitor.reconfigure(MonitoredCluster::policy()); }).join();
        QCOMPARE(room.tickedAt(5250), kRecover);
    }

    void aClusterThatIsBusyWaits()
    {
        MonitoredCluster room;
        room.monitor.setBusy(MonitoredCluster::kCluster, true);
        room.masterDies();
        QCOMPARE(room.changed(), QString());
        room.monitor.setBusy(QStringLiteral("other:3306"), true);
        room.monitor.setBusy(MonitoredCluster::kCluster, false);
        QCOMPARE(room.ticked(), kRecover);
    }

    /// A change by hand, say. Only one of them may have the cluster.
    void aClusterThatIsTakenIsNotRecovered()
    {
        MonitoredCluster room;
        QVERIFY(room.monitor.occupy(MonitoredCluster::kCluster));
        QVERIFY(!room.monitor.occupy(MonitoredCluster::kCluster));
        room.masterDies();
        QCOMPARE(room.changed(), QString());
        room.monitor.setBusy(MonitoredCluster::kCluster, false);
        QCOMPARE(room.ticked(), kRecover);
        QVERIFY(!room.monitor.occupy(MonitoredCluster::kCluster));
    }

    /// Its replicas may be needed for the new master.
    void anIntermediateMasterWaitsForTheRecoveryOfItsCluster()
    {
        Policy policy = MonitoredCluster::policy();
        policy.recoverIntermediateMasterFilters = {QStringLiteral("*")};
        MonitoredCluster room(policy);
        room.story.server(QStringLiteral("r2")).instance.replication.master = keyOf(QStringLiteral("r1"));
        room.monitor.setBusy(MonitoredCluster::kCluster, true);
        room.story.at(5000).fails(QStringLiteral("r1")).at(5010).shows(QStringLiteral("r2"), ThreadState::Other, 2003);
        QCOMPARE(room.changed(), QString());
        room.monitor.setBusy(MonitoredCluster::kCluster, false);
        QCOMPARE(room.tickedAt(5250), QStringLiteral("recover r1 of main"));
        QCOMPARE(room.tickedAt(5500), QString());
    }

    /// How long it hung before does not count.
    void anotherFailureIsConfirmedAnew()
    {
        Policy policy = MonitoredCluster::policy();
        policy.failureConfirmation = 2s;
        MonitoredCluster room(policy);
        room.masterHangs();
        room.changed();
        room.tickedAt(8000);
        room.monitor.receiverTested(keyOf(QStringLiteral("r2")));
        room.story.at(8500).fails(kMaster).allShow(ThreadState::Other, 2003);
        QVERIFY(!room.changed().contains(kRecover));
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster confirming"));
        QVERIFY(!room.tickedAt(10400).contains(kRecover));
        QVERIFY(room.tickedAt(10600).contains(kRecover));
    }

    void aMasterWhoseReplacementIsUnderWayIsToldSo()
    {
        MonitoredCluster room;
        room.masterDies();
        QCOMPARE(room.changed(), kRecover);
        room.demoted.replaced(std::make_shared<const Server>(room.story.server(kMaster)), true);
        room.tickedAt(5250);
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster recovery-in-progress"));
    }

    void timeAloneOpensTheGate()
    {
        Policy policy = MonitoredCluster::policy();
        policy.failureConfirmation = 2s;
        MonitoredCluster room(policy);
        room.masterDies();
        QCOMPARE(room.changed(), QString());
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster confirming"));
        QCOMPARE(room.tickedAt(6900), QStringLiteral("detect DeadMaster"));
        QCOMPARE(room.tickedAt(7100), kRecover);
    }

    void aClusterWithoutFindingsIsLookedAtEverySecond()
    {
        MonitoredCluster room;
        QCOMPARE(room.tickedAt(1000), QString());
        room.masterDies(1100);
        QCOMPARE(room.tickedAt(1500), QString());
        QCOMPARE(room.tickedAt(2000), kRecover);
    }

    void aRefusalStandsAsTheGateUntilItsTime()
    {
        MonitoredCluster room;
        room.masterDies();
        QCOMPARE(room.changed(), kRecover);
        room.monitor.refuse(MonitoredCluster::kCluster,
                            {Gate::AntiFlapping, QStringLiteral("it was just recovered"), {}, {}}, at(15s));
        room.monitor.setBusy(MonitoredCluster::kCluster, false);
        QCOMPARE(room.tickedAt(5250), QString());
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster anti-flapping"));
        QCOMPARE(room.monitor.findings(MonitoredCluster::kCluster).first().gate.why,
                 QStringLiteral("it was just recovered"));
        QCOMPARE(room.tickedAt(14999), QString());
        QCOMPARE(room.tickedAt(15000), kRecover);
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster anti-flapping")); // this attempt may be refused too
    }

    void aRefusalDoesNotHideAClosedGate()
    {
        MonitoredCluster room;
        room.monitor.refuse(MonitoredCluster::kCluster, {Gate::AntiFlapping, {}, {}, {}}, at(15s));
        room.stand([](Standing &standing) { standing.globallyDisabled = true; });
        room.masterDies();
        room.changed();
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster globally-disabled"));
    }

    void aDetectionIsRecordedWhenItHasStoodASecond()
    {
        MonitoredCluster room(Policy{}); // no cluster may be recovered
        room.masterDies();
        QCOMPARE(room.changed(), QString());
        QCOMPARE(room.tickedAt(6009), QString());
        QCOMPARE(room.tickedAt(6010), QStringLiteral("detect DeadMaster"));
        QCOMPARE(room.tickedAt(60000), QString());
    }

    /// A finding without a recovery is only reported: a recorded recovery would block a real one.
    void gotcha_aLockedMasterLeavesNoRecoveryBehind()
    {
        MonitoredCluster room;
        SemiSync &semiSync = room.story.server(QStringLiteral("m")).instance.semiSync;
        semiSync.masterEnabled = semiSync.masterStatus = true;
        semiSync.waitForReplicaCount = 1;
        room.story.server(QStringLiteral("m")).observation.semiSyncStuckSince = at(0s);
        QCOMPARE(room.changedAt(30000), QString());
        QCOMPARE(room.finding(), QStringLiteral("LockedSemiSyncMaster not-actionable"));
        QCOMPARE(room.tickedAt(31500), QStringLiteral("detect LockedSemiSyncMaster"));
        room.masterDies(32000);
        QCOMPARE(room.changed(), QStringLiteral("recover m of main"));
    }

    /// A finding without consequences is logged once while it stands.
    void whatIsOnlyToldIsLogged()
    {
        QStringList lines;
        setLogLevel(LogLevel::Info);
        setLogSink([&lines](LogLevel, const QString &text) { lines << text; });
        MonitoredCluster room;
        room.story.at(5000).answers(QStringLiteral("m")).shows(QStringLiteral("r1"), ThreadState::Other, 2003);
        QString asked = room.changed();
        asked += room.tickedAt(6500);
        asked += room.tickedAt(9000);
        setLogSink({});
        setLogLevel(LogLevel::Error);
        QCOMPARE(asked, QString());
        QCOMPARE(lines,
                 QStringList{QStringLiteral("Found FirstTierReplicaFailingToConnectToMaster on r1:3306: The replica "
                                            "cannot connect to its master.")});
    }

    void anotherCodeIsAnotherDetection()
    {
        Policy policy;
        policy.silentMasterWait = 0s;
        MonitoredCluster room(policy);
        room.masterHangs();
        QCOMPARE(room.changedAt(5500), QString());
        QCOMPARE(room.finding(), QStringLiteral("UnreachableMaster filtered-out"));
        room.story.at(6000).allShow(ThreadState::Other, 2003);
        QCOMPARE(room.changed(), QString());
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster filtered-out"));
        QCOMPARE(room.tickedAt(6999), QString());
        QCOMPARE(room.tickedAt(7000), QStringLiteral("detect DeadMaster"));
    }

    void aFindingThatWentAndCameIsRecordedAgain()
    {
        MonitoredCluster room(Policy{});
        room.masterDies();
        room.changed();
        QCOMPARE(room.tickedAt(7000), QStringLiteral("detect DeadMaster"));
        room.story.at(8000).answers(kMaster).allShow(ThreadState::Running);
        QCOMPARE(room.changed(), QString());
        QCOMPARE(room.finding(), QString());
        room.masterDies(9000);
        QCOMPARE(room.changed(), QString());
        QCOMPARE(room.tickedAt(10500), QStringLiteral("detect DeadMaster"));
    }

    void aReceiverIsTestedForASilentMaster()
    {
        MonitoredCluster room;
        room.masterHangs();
        QCOMPARE(room.changed(), QStringLiteral("restart r2"));
        QCOMPARE(room.finding(), QStringLiteral("UnreachableMaster evidence-lacking"));
        QVERIFY2(!room.tickedAt(5600).contains(u"restart"), "one at a time");
        room.monitor.receiverTested(keyOf(QStringLiteral("r2")));
        room.story.restartsReceiver(QStringLiteral("r2"));
        QVERIFY2(!room.tickedAt(5700).contains(u"restart"), "and one in 30 s");
    }

    /// The first one has not started again yet, though another could be tested by now.
    void whileOneReceiverIsTestedNoOtherIs()
    {
        MonitoredCluster room;
        room.masterHangs();
        QCOMPARE(room.changed(), QStringLiteral("restart r2"));
        room.story.server(QStringLiteral("r2")).observation.noTestUntil = at(1h);
        QVERIFY(!room.tickedAt(5600).contains(u"restart"));
        room.monitor.receiverTested(keyOf(QStringLiteral("r2")));
        QVERIFY(room.tickedAt(5700).contains(u"restart"));
    }

    void receiversThatWaitTryAgainEachOnce()
    {
        MonitoredCluster room;
        room.story.at(5000).fails(kMaster).at(5400).allShow(ThreadState::Other, 2013);
        QCOMPARE(room.changed(), QStringLiteral("restart r1, restart r2, restart r3"));
        QCOMPARE(room.tickedAt(5500), QString());
        room.monitor.receiverTested(keyOf(QStringLiteral("r1")));
        room.story.restartsReceiver(QStringLiteral("r1"));
        QVERIFY(!room.tickedAt(5600).contains(u"restart"));
    }

    void noRecoveryBeginsWhileAReceiverIsBeingRestarted()
    {
        MonitoredCluster room;
        room.masterHangs();
        QCOMPARE(room.changed(), QStringLiteral("restart r2"));
        room.story.at(5700).fails(kMaster).allShow(ThreadState::Other, 2003);
        QCOMPARE(room.changed(), QString());
        QCOMPARE(room.finding(), QStringLiteral("DeadMaster open"));
        room.monitor.receiverTested(keyOf(QStringLiteral("r2")));
        QCOMPARE(room.ticked(), kRecover);
    }

    void whatItFindsIsTold()
    {
        MonitoredCluster room;
        room.masterHangs();
        room.changed();
        QCOMPARE(room.told(), QStringList{QStringLiteral("opened m:3306 UnreachableMaster, gate evidence-lacking")});
        room.ticked();
        QVERIFY2(room.told().isEmpty(), "nothing has changed");
        room.monitor.receiverTested(keyOf(QStringLiteral("r2")));
        room.story.at(5700).fails(kMaster).allShow(ThreadState::Other, 2003);
        room.changed();
        QCOMPARE(room.told(), QStringList{QStringLiteral("now m:3306 DeadMaster, gate open")});
        room.story.at(6000).answers(kMaster).allShow(ThreadState::Running);
        room.changed();
        QCOMPARE(room.told(), QStringList{QStringLiteral("closed m:3306 of m:3306")});
    }

    void whatPeopleCanSeeIsNews()
    {
        FindingView before;
        before.finding.evidence.witnesses = {Witness{}};
        const auto differs = [&before](const std::function<void(FindingView &)> &change) {
            FindingView after = before;
            change(after);
            return !looksTheSame(before, after);
        };
        QVERIFY(!differs([](FindingView &view) { view.finding.facts.countReplicas = 9; }));
        QVERIFY(differs([](FindingView &view) { view.finding.code = AnalysisCode::DeadMaster; }));
        QVERIFY(differs([](FindingView &view) { view.gate.gate = Gate::Downtimed; }));
        QVERIFY(differs([](FindingView &view) { view.finding.evidence.verdict = EvidenceVerdict::MasterDead; }));
        QVERIFY(differs([](FindingView &view) { view.finding.evidence.witnesses.clear(); }));
        QVERIFY(differs([](FindingView &view) { view.finding.evidence.witnesses[0].key = keyOf(kMaster); }));
        QVERIFY(
            differs([](FindingView &view) { view.finding.evidence.witnesses[0].testimony = Testimony::MasterDead; }));
    }

    void findingsOfAllClustersAreListedMastersFirst()
    {
        const auto view = [](const char *host, bool isMaster, int replicas) {
            FindingView made;
            made.finding.facts.key = keyOf(QString::fromLatin1(host));
            made.finding.facts.isMaster = isMaster;
            made.finding.facts.countReplicas = replicas;
            return made;
        };
        QHash<QString, QList<FindingView>> byCluster;
        byCluster[QStringLiteral("c")] = {view("c1", true, 2), view("c2", false, 1)};
        byCluster[QStringLiteral("a")] = {view("a1", true, 2), view("a2", false, 3)};
        byCluster[QStringLiteral("b")] = {view("b1", true, 5)};
        QStringList hosts;
        for (const FindingView &each : inListOrder(byCluster))
            hosts.append(each.finding.key().host);
        QCOMPARE(hosts.join(u' '), QStringLiteral("b1 a1 c1 a2 c2"));
    }

    void aVanishedClusterTakesItsFindingsAlong()
    {
        MonitoredCluster room;
        room.masterDies();
        room.changed();
        QCOMPARE(room.monitor.findings({}).size(), room.monitor.findings(MonitoredCluster::kCluster).size());
        QVERIFY(!room.finding().isEmpty());
        room.told();
        room.monitor.fleetChanged(std::make_shared<const FleetSnapshot>(), {MonitoredCluster::kCluster},
                                  {MonitoredCluster::kCluster}, kNever, at(6s));
        QVERIFY(room.monitor.findings({}).isEmpty());
        QVERIFY(room.monitor.findings(MonitoredCluster::kCluster).isEmpty());
        QCOMPARE(room.told(), QStringList{QStringLiteral("closed m:3306 of m:3306")});
    }

    /// Positions and counters change with every answer; findings that follow from them alone may come a little later.
    void whatIsNoNewsIsLeftToTheSweep()
    {
        MonitoredCluster room;
        room.masterDies();
        room.monitor.fleetChanged(room.fleet(), {MonitoredCluster::kCluster}, {}, kNever, room.story.now());
        QCOMPARE(room.finding(), QString());
        room.ticked();
        QVERIFY(!room.finding().isEmpty());
    }

    void whatWasSeenBeforeASuspensionRecoversNothing()
    {
        MonitoredCluster room;
        room.masterDies();
        room.monitor.fleetChanged(room.fleet(), {MonitoredCluster::kCluster}, {MonitoredCluster::kCluster}, at(5500ms),
                                  at(5600ms));
        QCOMPARE(room.actions.take(), QString());
    }
};

BATON_TEST(TstFailureMonitor)

#include "tst_failuremonitor.moc"
