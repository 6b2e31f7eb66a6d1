// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/unit/recovery/monitoredcluster.h"

using namespace baton;
using namespace baton::test;

namespace {

const QString kOld = QStringLiteral("m");
const QString kGuard = QStringLiteral("guard m");
const QString kRelease = QStringLiteral("release m");

/// A master that was demoted: alone in its cluster now, answering, and open for writes.
struct Returned : MonitoredCluster {
    explicit Returned(const Policy &policy = MonitoredCluster::policy()) : MonitoredCluster(policy)
    {
        story = Story(0);
        story.server(kOld).instance.uptimeSeconds = 100;
        story.at(1000).answers(kOld);
    }
    /// The mark its recovery left on it.
    Returned &marked(const QString &reason = kLostInRecovery.toString())
    {
        story.server(kOld).marks.downtime = Downtime{QStringLiteral("baton"), reason, {}, Wall(2000000000s)};
        return *this;
    }
    ServerPtr old() { return std::make_shared<const Server>(story.server(kOld)); }
    /// The same, by the memory of the process that demoted it.
    Returned &remembered()
    {
        demoted.replaced(old(), true);
        actions.forgetGuards();
        (void)actions.take();
        return *this;
    }
};

using Change = void (*)(Returned &);

void replicates(Instance &instance, bool readOnly)
{
    instance.readOnly = readOnly;
    instance.replication.master = keyOf(QStringLiteral("new"));
    instance.replication.ioThread = instance.replication.sqlThread = ThreadState::Running;
    instance.replication.read = {QStringLiteral("bin.000001"), 4};
}

} // namespace

Q_DECLARE_METATYPE(Change)

/// Which servers are made read-only, from when on, and until when.
class TstDemotedMasters : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void who_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<bool>("fenced");
        const auto row = [](const char *name, Change change, bool fenced) { QTest::newRow(name) << change << fenced; };
        row(
            "one that this process demoted", [](Returned &r) { r.remembered(); }, true);
        row(
            "one that a former process demoted", [](Returned &r) { r.marked(); }, true);
        row(
            "one in a person's downtime", [](Returned &r) { r.marked(QStringLiteral("backup")); }, false);
        row(
            "one that nobody demoted", [](Returned &) {}, false);
        row(
            "one that is read-only",
            [](Returned &r) { r.remembered().marked().story.server(kOld).instance.readOnly = true; }, false);
        row(
            "one that replicates again, read-only",
            [](Returned &r) { replicates(r.remembered().marked().story.server(kOld).instance, true); }, false);
        row(
            "one that replicates again and accepts writes, as a co-master does",
            [](Returned &r) { replicates(r.remembered().marked().story.server(kOld).instance, false); }, true);
        row(
            "one that is away, before it takes a write", [](Returned &r) { r.marked().story.fails(kOld); }, true);
        row(
            "one that is away and was read-only",
            [](Returned &r) {
                r.marked().story.server(kOld).instance.readOnly = true;
                r.story.fails(kOld);
            },
            true);
        row(
            "one that was not asked yet", [](Returned &r) { r.marked().story.server(kOld).observation = {}; }, false);
        row(
            "one that this process demoted before it was asked",
            [](Returned &r) { r.remembered().story.server(kOld).observation = {}; }, true);
        row(
            "one that may accept writes by the records",
            [](Returned &r) {
                r.marked();
                r.actions.harmless = true;
            },
            false);
        row(
            "a candidate that is away, and whose promotion a former process gave up",
            [](Returned &r) {
                replicates(r.marked().story.server(kOld).instance, true);
                r.story.fails(kOld);
                r.actions.inDoubt = true;
            },
            true);
        row(
            "such a candidate that is read-only so far",
            [](Returned &r) {
                replicates(r.marked().story.server(kOld).instance, true);
                r.actions.inDoubt = true;
            },
            true);
        row(
            "a lost replica that is away",
            [](Returned &r) {
                replicates(r.marked().story.server(kOld).instance, true);
                r.story.fails(kOld);
            },
            false);
        row(
            "one that refuses us", [](Returned &r) { r.remembered().marked().story.refuses(kOld, 1045); }, true);
        row(
            "not by a node that does not lead",
            [](Returned &r) { r.remembered().marked().stand([](Standing &s) { s.isLeader = false; }); }, false);
        row(
            "not by one whose lease is over",
            [](Returned &r) { r.remembered().marked().stand([](Standing &s) { s.leaderUntil = at(900ms); }); }, false);
        row(
            "not after the stop", [](Returned &r) { r.remembered().marked().monitor.stop(); }, false);
        row(
            "even when recoveries are switched off",
            [](Returned &r) { r.marked().stand([](Standing &s) { s.globallyDisabled = true; }); }, true);
    }
    void who()
    {
        QFETCH(Change, change);
        QFETCH(bool, fenced);
        Returned room;
        change(room);
        QCOMPARE(room.changed(), fenced ? kGuard : QString());
    }

    /// r1 was the master, handed over to m, and follows it; its own configuration says that it takes writes.
    void oneThatHandedOver()
    {
        MonitoredCluster room;
        const QString r1 = QStringLiteral("r1"), guard = QStringLiteral("guard r1");
        const auto opens = [&](bool is) { room.story.server(r1).instance.readOnly = !is; };
        room.formerNames = {keyOf(r1).toString()};
        room.story.server(r1).instance.uptimeSeconds = 100;
        QCOMPARE(room.changedAt(1000), QString());
        room.story.at(2000).fails(r1);
        QCOMPARE(room.changed(), guard); // before it takes a write
        room.story.at(3000).answers(r1);
        QCOMPARE(room.changed(), QStringLiteral("release r1"));
        opens(true);
        room.story.at(4000).answers(r1);
        QVERIFY2(room.changed().isEmpty(), "a person opened it, or it is becoming the master");
        QCOMPARE(room.tickedAt(6100), QString());
        QCOMPARE(room.tickedAt(7200), QStringLiteral("detect TwoWriteableMasters")); // and is told
        room.story.at(8000).fails(r1);
        QCOMPARE(room.changed(), guard);
    }

    void oneThatHandedOverIsRememberedByOthers_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<bool>("fenced");
        const auto row = [](const char *name, Change change, bool fenced) { QTest::newRow(name) << change << fenced; };
        row(
            "met writeable by a new process", [](Returned &) {}, true);
        row(
            "never the master: it may be meant to accept writes", [](Returned &r) { r.formerNames.clear(); }, false);
        row(
            "its successor is read-only: somebody is switching back by hand",
            [](Returned &r) { r.story.server(kOld).instance.readOnly = true; }, false);
        row(
            "one of two masters",
            [](Returned &r) {
                r.story.server(kOld).isCoMaster = r.story.server(QStringLiteral("r1")).isCoMaster = true;
            },
            false);
        row(
            "one that only refuses us was not started again",
            [](Returned &r) {
                r.story.server(QStringLiteral("r1")).instance.readOnly = true;
                r.story.refuses(QStringLiteral("r1"), 1040);
            },
            false);
    }
    void oneThatHandedOverIsRememberedByOthers()
    {
        QFETCH(Change, change);
        QFETCH(bool, fenced);
        Returned room;
        room.story = Story(2);
        room.story.server(QStringLiteral("r1")).instance.readOnly = false;
        room.formerNames = {keyOf(QStringLiteral("r1")).toString()};
        change(room);
        QCOMPARE(room.changedAt(1000), fenced ? QStringLiteral("guard r1") : QString());
    }

    void aSecondWriterIsToldOnceAHandoverWouldBeOver()
    {
        MonitoredCluster room;
        room.story.server(QStringLiteral("r2")).instance.readOnly = false;
        QCOMPARE(room.changedAt(1000), QString());
        QVERIFY(room.monitor.findings({}).isEmpty());
        QVERIFY2(room.tickedAt(3100).isEmpty(), "no hook runs: it may be on purpose");
        QCOMPARE(room.monitor.findings({}).size(), 1);
        const FindingView found = room.monitor.findings({}).first();
        QCOMPARE(toString(found.finding.code), QStringLiteral("WriteableReplica"));
        QVERIFY(found.gate.remedy.contains(QStringLiteral("`baton set-read-only r2:3306`")));
    }

    void oneInAFencedClusterUntilTheFenceEnds()
    {
        Returned room;
        QCOMPARE(room.changed(), QString());
        room.story.server(kOld).marks.tags.insert(kFenceTag.toString(), QStringLiteral("jane"));
        QCOMPARE(room.changedAt(1100), kGuard);
        room.story.server(kOld).marks.tags.clear();
        QCOMPARE(room.changedAt(1300), QStringLiteral("release m"));
    }

    void notInShadowMode()
    {
        Policy policy = MonitoredCluster::policy();
        policy.noop = true;
        Returned room(policy);
        QCOMPARE(room.remembered().marked().changed(), QString());
    }

    /// Its failover was taken back: clients need it again.
    void oneThatWasNotReplacedAfterAllIsOpenedAgain()
    {
        for (const bool wasClosed : {true, false}) {
            Returned room;
            room.demoted.replaced(room.old(), true);
            room.actions.haveClosed = wasClosed;
            (void)room.actions.take();
            room.demoted.replaced(room.old(), false);
            QCOMPARE(room.actions.take(), wasClosed ? QStringLiteral("release m, reopen m") : kRelease);
        }
    }

    void itMayBeOpenedAgainAfterItWasMet()
    {
        Returned room;
        QCOMPARE(room.marked().changed(), kGuard);
        QCOMPARE(room.changedAt(1100), QString());
        room.story.at(1150);
        room.actions.close(keyOf(kOld));
        QVERIFY2(room.changedAt(1200).isEmpty(), "what was seen before it was fenced is old");
        QCOMPARE(room.actions.closed(), QStringList{kOld});
        room.story.at(1300).answers(kOld);
        QVERIFY2(room.changed().isEmpty(), "a person opened it");
        QVERIFY(room.monitor.findings({}).value(0).gate.why.contains(u"made it writable again"));
        room.story.at(2000).fails(kOld);
        QCOMPARE(room.changed(), kGuard);
        room.story.at(3000).answers(kOld);
        QVERIFY2(room.changed().isEmpty(), "that goes on already");
    }

    void aRestartIsNoOperator()
    {
        Returned room;
        QCOMPARE(room.marked().changed(), kGuard);
        room.actions.close(keyOf(kOld));
        room.story.server(kOld).instance.uptimeSeconds = 0;
        room.story.at(5000).answers(kOld);
        QVERIFY(room.changed().endsWith(kGuard));
    }

    void itGoesOnUntilItHolds()
    {
        Returned room;
        QCOMPARE(room.marked().changed(), kGuard);
        room.actions.hinder(keyOf(kOld), QStringLiteral("session 12"));
        for (int second = 2; second < 100; ++second)
            QVERIFY(!room.tickedAt(1000 * second).contains(kGuard));
        QVERIFY(room.actions.isGuarding(keyOf(kOld)));
    }

    void twoMastersThatTakeWritesAreTold()
    {
        Returned room;
        (void)room.marked().changed();
        room.actions.successor = keyOf(QStringLiteral("new"));
        room.actions.hinder(keyOf(kOld), QStringLiteral("session 12 of app@db1:4711, for 40 s"));
        QCOMPARE(room.tickedAt(1500), QString());
        const QList<FindingView> findings = room.monitor.findings({});
        QCOMPARE(findings.size(), 1);
        QCOMPARE(findings.first().finding.evidence.why,
                 QStringLiteral("m:3306 is not read-only yet; in the way: session 12 of app@db1:4711, for 40 s"));
        QVERIFY(findings.first().finding.evidence.remedy.startsWith(u"stop the server with kill -9"));
        QCOMPARE(room.monitor.findings(QStringLiteral("new:3306")).size(), 1);
        QCOMPARE(room.monitor.findings(QStringLiteral("other:3306")).size(), 0);
        QVERIFY(!findings.first().gate.why.contains(u"made it writable again"));
        QCOMPARE(room.tickedAt(2600), QStringLiteral("detect TwoWriteableMasters"));
        room.story.at(3000).answers(kOld);
        room.story.server(kOld).instance.readOnly = true;
        QCOMPARE(room.changed(), QString());
        QVERIFY(room.monitor.findings({}).isEmpty());
    }

    void aReplacedMasterThatTakesWritesIsNotTakenForQuiet()
    {
        Returned room;
        (void)room.remembered().marked().changed();
        QCOMPARE(room.monitor.findings({}).size(), 1);
        QVERIFY(room.monitor.findings({}).value(0).gate.gate != Gate::Downtimed);
    }

    void aWriterInTheClusterOfItsSuccessorIsListedOnce()
    {
        MonitoredCluster room;
        const InstanceKey r1 = keyOf(QStringLiteral("r1"));
        room.formerNames = {r1.toString()};
        room.story.server(r1.host).instance.readOnly = false;
        QCOMPARE(room.changedAt(1000), QStringLiteral("guard r1"));
        room.actions.successor = keyOf(kOld);
        room.actions.hinder(r1, QStringLiteral("session 12"));
        room.tickedAt(9000);
        const QList<FindingView> found = room.monitor.findings(MonitoredCluster::kCluster);
        QCOMPARE(std::count_if(found.cbegin(), found.cend(),
                               [&](const FindingView &view) { return view.finding.key() == r1; }),
                 1);
    }

    /// Its recovery has just succeeded: a report that there is none for it would alarm people.
    void oneThatIsDeadIsToldToBeReplaced()
    {
        Returned room;
        room.remembered().story.fails(kOld);
        room.changed();
        const QList<FindingView> found = room.monitor.findings({});
        QCOMPARE(found.size(), 1);
        QCOMPARE(toString(found.first().gate.gate), QStringLiteral("downtimed"));
        QVERIFY2(found.first().gate.why.startsWith(QStringLiteral("m:3306 was replaced")),
                 qPrintable(found.first().gate.why));
    }

    void whoseDowntimeEndsIsSpared()
    {
        Returned room;
        room.marked().story.fails(kOld);
        QCOMPARE(room.changed(), kGuard);
        room.story.server(kOld).marks.downtime.reset();
        QCOMPARE(room.changedAt(1500), kRelease);
    }

    void oneWhoseSuccessorRefusedIsSpared()
    {
        Returned room;
        room.remembered().demoted.replaced(room.old(), false);
        QCOMPARE(room.changed(), QString());
    }

    void oneThatWasMetReadOnlyMayBePromotedAgain()
    {
        Returned room;
        room.remembered().story.server(kOld).instance.readOnly = true;
        QCOMPARE(room.changed(), QString());
        room.story.server(kOld).instance.readOnly = false; // its own successor died, and it took over
        QVERIFY2(room.changedAt(1500).isEmpty(), "a master in office is not fenced");
    }

    void whatANodeRemembersEndsWithItsOffice()
    {
        Returned room;
        room.remembered().stand([](Standing &standing) { standing.leaderUntil = at(900ms); });
        QCOMPARE(room.changed(), QString());
        room.stand([](Standing &) {});
        QVERIFY2(room.changedAt(1500).isEmpty(), "others led meanwhile, and may have promoted it");
    }

    void whoIsForgottenIsSpared()
    {
        Returned room;
        room.marked().story.fails(kOld);
        QCOMPARE(room.changed(), kGuard);
        room.monitor.tick(std::make_shared<const FleetSnapshot>(), kNever, at(5s));
        QCOMPARE(room.actions.take(), kRelease);
        QVERIFY(!room.actions.isGuarding(keyOf(kOld)));
    }

    void whoLeadsNoMoreLeavesItToOthers()
    {
        Returned room;
        QCOMPARE(room.marked().changed(), kGuard);
        room.stand([](Standing &standing) { standing.isLeader = false; });
        QCOMPARE(room.changedAt(1500), kRelease);
    }

    void whoBecomesTheLeaderMeetsItThen()
    {
        Returned room;
        room.marked().stand([](Standing &standing) { standing.isLeader = false; });
        QCOMPARE(room.changed(), QString());
        room.stand([](Standing &) {});
        QCOMPARE(room.changedAt(1500), kGuard);
    }

    void aNewProcessRecordsOnceWhatItMeetsReadOnly()
    {
        Returned room;
        room.marked().story.server(kOld).instance.readOnly = true;
        QCOMPARE(room.changed(), QStringLiteral("record m"));
        room.story.at(1200).answers(kOld);
        QCOMPARE(room.changed(), QString());
    }

    /// An operator who opened it before the fence has no say: the fence is newer.
    void oneInAFencedClusterIsClosedAgainWhenItIsOpened()
    {
        Returned room;
        room.story.server(kOld).marks.tags.insert(kFenceTag.toString(), QStringLiteral("jane"));
        QCOMPARE(room.changed(), kGuard);
        room.story.at(1150);
        room.actions.close(keyOf(kOld));
        QVERIFY2(room.changedAt(1200).isEmpty(), "it was asked before it was closed");
        room.story.at(1300).answers(kOld);
        QCOMPARE(room.changed(), kGuard);
    }

    /// The mark of its recovery may be read after it was seen read-only, and opened by an operator.
    void whatWasSeenBeforeTheMarkCountsForAWhile()
    {
        for (const bool isLong : {false, true}) {
            Returned room;
            room.remembered().story.server(kOld).instance.readOnly = true;
            QCOMPARE(room.changed(), QString());
            QCOMPARE(room.changedAt(isLong ? 70000 : 1200), QString());
            room.story.server(kOld).instance.readOnly = false;
            room.story.at(isLong ? 71000 : 1500).answers(kOld);
            QCOMPARE(room.marked().changed().contains(kGuard), isLong);
        }
    }

    void aNewServerUnderAnOldNameIsSpared()
    {
        Returned room;
        room.remembered().story.fails(kOld);
        QCOMPARE(room.changed(), kGuard);
        room.monitor.tick(std::make_shared<const FleetSnapshot>(), kNever, at(5s));
        QCOMPARE(room.actions.take(), kRelease);
        room.story.at(6000).answers(kOld);
        QVERIFY(!room.changed().contains(kGuard));
    }

    void oneGuardIsEnoughAndNoneIsLeftAtTheEnd()
    {
        Returned room;
        room.demoted.replaced(room.old(), true);
        room.demoted.replaced(room.old(), true);
        QCOMPARE(room.actions.take(), kGuard);
        room.demoted.stop();
        QCOMPARE(room.actions.take(), kRelease);
        room.demoted.replaced(room.old(), true);
        QCOMPARE(room.actions.take(), QString());
    }

    void aGuardIsToldWhetherThisProcessReplacesTheServer()
    {
        Returned marked, replaced;
        marked.demoted.look(marked.marked().story.cluster(), true, marked.story.now());
        QCOMPARE(marked.actions.fenceReason, FenceReason::Records);
        replaced.demoted.replaced(replaced.old(), true);
        QCOMPARE(replaced.actions.fenceReason, FenceReason::Replacement);
    }

    /// Its fence ends while other servers are still being looked up.
    void oneThatIsSparedBeforeItsTurnGetsNoGuard()
    {
        Returned room;
        QList<std::function<void()>> waiting;
        DemotedMasters demoted(room.clock, room.actions,
                               [&waiting](std::function<void()> job) { waiting << std::move(job); });
        demoted.look(room.marked().story.cluster(), true, room.story.now());
        room.story.server(kOld).marks.downtime.reset();
        demoted.look(room.story.cluster(), true, room.story.now());
        QCOMPARE(waiting.size(), 3);
        for (const auto &job : std::as_const(waiting))
            job();
        QVERIFY(!room.actions.isGuarding(keyOf(kOld)));
    }

    void whatIsInTheWayIsLoggedEveryTenMinutes()
    {
        const LogLines log(LogLevel::Error);
        Returned room;
        QCOMPARE(room.marked().changed(), kGuard);
        for (int look = 0; look < 3; ++look)
            room.actions.hinder(keyOf(kOld), QStringLiteral("session 12"));
        QCOMPARE(log.with(QStringLiteral("Two servers may accept writes")), 1);
        room.story.at(700000);
        room.actions.hinder(keyOf(kOld), QStringLiteral("session 12"));
        QCOMPARE(log.with(QStringLiteral("Two servers may accept writes")), 2);
    }

    void marksThatAreReadLaterCount()
    {
        Returned room;
        QCOMPARE(room.changed(), QString());
        QCOMPARE(room.marked().changedAt(1500), kGuard);
    }
};

BATON_TEST(TstDemotedMasters)

#include "tst_demotedmasters.moc"
