// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/membership/recordupdates.h"
#include "server/steps/sessions/changelock.h"
#include "server/store/tables/serverrecordtable.h"
#include "tests/support/loglines.h"
#include "tests/support/memoryconnection.h"
#include "tests/support/testmain.h"
#include "tests/unit/recovery/duty.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Which returned masters are made read-only, by the records and by what the servers say now.
class TstReturningMasters : public QObject
{
    Q_OBJECT

    /// The record of a recovery; one without an end is under way.
    static Status record(Duty &duty, const char *uid, const InstanceKey &old, const InstanceKey &successor,
                         bool successful = true, AnalysisCode code = AnalysisCode::DeadMaster)
    {
        duty.clock.pass(1s);
        const QByteArray cluster = old.toString().toLatin1();
        BATON_TRY(registered,
                  duty.recoveries.registerRecovery(recovery(uid, old, cluster.constData(), duty.clock.wall(), code),
                                                   {Duration::zero(), true}));
        Recovery ended = registered.recovery;
        ended.successful = successful;
        ended.successor = successful ? successor : InstanceKey();
        ended.participating = {key("b"), key("c")};
        ended.end = duty.clock.wall();
        return duty.recoveries.resolve(ended);
    }
    /// That server takes writes and follows `master`.
    static void followsWriteable(Duty &duty, const QString &host, const QString &master)
    {
        duty.servers.with(host, [&master](MemoryServer &server) {
            server.variables[u"read_only"_s] = u"OFF"_s;
            if (!server.isMariaDb())
                server.variables[u"super_read_only"_s] = u"OFF"_s;
            if (!master.isEmpty()) {
                server.link.source = {master, 3306};
                server.startReplication(true, true);
            }
        });
        duty.watch.round();
    }
    /// Whether it takes writes once a guard has done its work.
    static bool writesAfterGuard(Duty &duty, const Server &master, FenceReason reason = FenceReason::Records)
    {
        std::atomic<bool> isSpared = false; // the guard of a stranger keeps trying
        const std::unique_ptr<MasterGuard> guard = duty.recoverer.guard(
            std::make_shared<const Server>(master), reason,
            {[](const InstanceKey &, const WritingEnded &) {},
             [&isSpared](const InstanceKey &, const QString &why) { isSpared = why.contains(u"left alone"); }});
        const bool ended = test::waitUntil([&] { return guard->isOver() || isSpared; });
        return !ended || !duty.servers.state(master.key().host).isOn(u"read_only"_s);
    }
    static Downtime lost() { return {u"baton"_s, kLostInRecovery.toString(), {}, Wall(4000000000s)}; }

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void whichServersAreMadeReadOnly_data()
    {
        QTest::addColumn<QString>("what");
        QTest::addColumn<bool>("writes");
        QTest::newRow("a replaced master that stands alone") << u"alone"_s << false;
        QTest::newRow("one that follows its successor") << u"follows"_s << false;
        QTest::newRow("one whose successor does not respond") << u"silent"_s << false;
        QTest::newRow("not while an operator switches back to it") << u"back"_s << true;
        QTest::newRow("a replaced one also then") << u"marked"_s << false;
        QTest::newRow("not one that was promoted since") << u"promoted"_s << true;
        QTest::newRow("one in a fenced cluster") << u"fenced"_s << false;
        QTest::newRow("not once the fence has ended") << u"ended"_s << true;
        QTest::newRow("a replaced one also then, though it was fenced") << u"both"_s << false;
        QTest::newRow("one of two masters, though the other one is read-only") << u"pair"_s << false;
    }
    void whichServersAreMadeReadOnly()
    {
        QFETCH(QString, what);
        QFETCH(bool, writes);
        Duty duty;
        const bool stands = what == u"alone" || what == u"fenced" || what == u"ended" || what == u"both";
        followsWriteable(duty, u"b"_s, {});
        duty.servers.with(u"b"_s, [](MemoryServer &b) {
            b.stopReplication(true, true);
            b.link = {};
        });
        followsWriteable(duty, u"a"_s, stands ? QString() : u"b"_s);
        Server master = *duty.server("a");
        master.isCoMaster = what == u"pair";
        if (what == u"alone" || what == u"marked" || what == u"both")
            master.marks.downtime = lost();
        if (what == u"fenced" || what == u"ended" || what == u"both")
            master.marks.tags.insert(kFenceTag.toString(), u"jane"_s);
        if (what == u"fenced")
            QVERIFY(
                duty.decisions
                    .submit(decision::putTag(u"node1"_s, duty.clock.wall(), key("a"), kFenceTag.toString(), u"jane"_s))
                    .applied());
        if (what == u"promoted")
            VERIFY_OK(record(duty, "1:a", key("b"), key("a")));
        if (what == u"silent")
            duty.servers.kill(u"b"_s);
        if (what == u"back" || what == u"marked" || what == u"pair")
            duty.servers.with(u"b"_s, [](MemoryServer &b) { b.variables[u"read_only"_s] = u"ON"_s; });
        QCOMPARE(writesAfterGuard(duty, master), writes);
    }

    /// The record has b as the master, and that is dead.
    void theFenceSparesAStrangerAndAnOldMasterThatAPersonHasPromoted()
    {
        for (const QString &what : {u"returned"_s, u"promoted"_s, u"stranger"_s}) {
            Duty duty;
            const Wall now = duty.clock.wall();
            ClusterRecord cluster = withMaster(*recordUpdates(*duty.watch.fleet(), now)[0][0].after, key("b"), now);
            if (what == u"promoted") // so somebody has moved c back to a
                cluster.members[key("c")].source = key("b");
            if (what == u"stranger") {
                cluster.gtidSources = {u"0-9"_s};
                cluster.members[key("a")].serverId = 9;
                cluster.members[key("a")].uuid.clear();
            }
            FleetMarks marks;
            marks.records.insert(cluster.id, std::make_shared<const ClusterRecord>(cluster));
            marks.marks[key("a")].downtime = lost();
            duty.watch.readMarks([&marks] { return marks; });
            duty.kill(u"b"_s);
            QCOMPARE(writesAfterGuard(duty, *duty.server("a")), what != u"returned");
        }
    }

    /// The guard knows the server as it was before the adoption.
    void anAdoptedMasterIsFencedOnlyByItsOwnFailover()
    {
        for (const bool isAdopted : {true, false}) {
            for (const FenceReason reason : {FenceReason::Records, FenceReason::Replacement}) {
                Duty duty;
                Server master = *duty.server("a");
                master.marks.downtime = lost();
                ClusterRecord cluster = *recordUpdates(*duty.watch.fleet(), duty.clock.wall())[0][0].after;
                cluster.isAdopted = isAdopted;
                FleetMarks marks;
                marks.records.insert(cluster.id, std::make_shared<const ClusterRecord>(cluster));
                duty.watch.readMarks([&marks] { return marks; });
                duty.watch.round();
                QCOMPARE(writesAfterGuard(duty, master, reason), isAdopted && reason == FenceReason::Records);
            }
        }
    }

    /// As long as its session lives, the request may arrive before any of the fence's statements.
    void aRequestThatWasGivenUpDoesNotUndoTheFence()
    {
        Duty duty;
        Server master = *duty.server("a");
        master.marks.downtime = lost();
        bool hasArrived = true;
        for (int statement = 1; std::exchange(hasArrived, false); ++statement) {
            const std::unique_ptr<Session> givenUp = duty.servers.connect(key("a"));
            QVERIFY(takeChangeLock(*givenUp).valueOr(false));
            const std::shared_ptr<MemoryConnection> session = duty.servers.state(u"a"_s).connections.last();
            duty.servers.interrupt(statement, [&hasArrived, session](MemoryServer &a) -> std::optional<Error> {
                hasArrived = !session->isEnded;
                if (hasArrived)
                    a.variables[u"read_only"_s] = u"OFF"_s;
                return {};
            });
            QVERIFY(!writesAfterGuard(duty, master));
            QVERIFY(session->isEnded);
        }
    }

    /// Lost replicas bear the same mark as replaced masters.
    void whichServersMayTakeWritesByTheRecords()
    {
        Duty duty;
        Server a = *duty.server("a"), b = *duty.server("b"), c = *duty.server("c");
        for (Server *one : {&a, &b, &c})
            one->marks.downtime = lost();
        QVERIFY(duty.recoverer.isHarmless(b) && duty.recoverer.isHarmless(c));
        QVERIFY2(!duty.recoverer.isHarmless(a), "it is not a replica");
        VERIFY_OK(record(duty, "1:a", key("a"), key("b")));
        QVERIFY(!duty.recoverer.isHarmless(a));
        QVERIFY(duty.recoverer.isHarmless(b) && duty.recoverer.isHarmless(c));
        a.instance.replication.master = key("b"); // one of two masters
        QVERIFY(!duty.recoverer.isHarmless(a));
        b.instance.replication = {};
        QVERIFY(duty.recoverer.isHarmless(b));
        b.marks.tags.insert(kFenceTag.toString(), u"jane"_s);
        QVERIFY(!duty.recoverer.isHarmless(b));
    }

    /// Only a recovery that replaced a master tells which server is the master; many others may be newer.
    void theNewestRecoveryOfAMasterCounts()
    {
        Duty duty;
        const Recoverer &by = duty.recoverer;
        QVERIFY(!by.wasReplacedLast(key("a")) && !by.wasPromotedLast(key("b")) && !by.successorOf(key("a")).isValid());
        VERIFY_OK(record(duty, "1:a", key("a"), key("b")));
        VERIFY_OK(record(duty, "2:b", key("b"), key("c"), false));
        VERIFY_OK(record(duty, "3:c", key("b"), key("c"), true, AnalysisCode::DeadIntermediateMaster));
        for (int other = 0; other < 25; ++other)
            VERIFY_OK(record(duty, qPrintable(u"%1:x"_s.arg(other + 10)), key("x", other + 1), key("y", other + 1)));
        QVERIFY(by.wasReplacedLast(key("a")) && !by.wasPromotedLast(key("a")));
        QVERIFY(by.wasPromotedLast(key("b")) && !by.wasReplacedLast(key("b")));
        QCOMPARE(by.successorOf(key("a")), key("b"));
        QVERIFY(!by.successorOf(key("b")).isValid());
        const Recovery running = recovery("90:b", key("b"), "b:3306", duty.clock.wall() + 1s);
        QVERIFY(duty.recoveries.registerRecovery(running, {Duration::zero(), true}).ok());
        QVERIFY2(by.wasReplacedLast(key("b")), "it is about to be");
    }

    void withoutARecordTheTopologyTellsWhoWasReplaced()
    {
        Duty duty;
        FleetMarks marks;
        marks.formerNames[u"a:3306"_s] = {u"b:3306"_s};
        duty.watch.readMarks([&marks] { return marks; });
        duty.watch.round();
        QVERIFY(duty.recoverer.wasReplacedLast(key("b")));
        QVERIFY(!duty.recoverer.wasReplacedLast(key("c")));
    }

    void aMasterThatIsNotReplacedAfterAllIsAsBefore()
    {
        Duty duty;
        duty.servers.with(u"a"_s, [](MemoryServer &a) { a.events[u"shop.tidy"_s] = MemoryServer::Event(); });
        Server master = *duty.server("a");
        master.marks.downtime = lost();
        QVERIFY(!writesAfterGuard(duty, master));
        QVERIFY(!duty.servers.state(u"a"_s).events.at(u"shop.tidy"_s).isOn());
        duty.recoverer.reopen(key("a"));
        QVERIFY(duty.servers.state(u"a"_s).events.at(u"shop.tidy"_s).isOn());
        QCOMPARE(duty.servers.picture(), u"a* b<a c<a"_s);
    }

    /// That replica may have been promoted.
    void aMasterStaysReadOnlyWhileAReplicaIsSilentAndTheLogSaysSo()
    {
        const LogLines log;
        Duty duty;
        VERIFY_OK(duty.servers.connect(key("a"))->execute(u"SET GLOBAL read_only = ON"_s));
        duty.kill(u"b"_s);
        duty.recoverer.reopen(key("a"));
        QVERIFY(duty.servers.state(u"a"_s).isOn(u"read_only"_s));
        QCOMPARE(log.with(u"a:3306 stays read-only after its failover was rolled back"_s), 1);
        const PendingRepair repair = duty.plans.recordOf(key("a"))->record.repair.value_or(PendingRepair());
        QVERIFY(repair.isWritable && repair.mustRespond.contains(key("b")));
    }

    void whatIsToldOfAReturn_data()
    {
        QTest::addColumn<QString>("what");
        QTest::addColumn<QString>("told");
        QTest::newRow("the new master has got everything meanwhile")
            << u"caught up"_s << u"it has no errant transactions"_s;
        QTest::newRow("it has a transaction of its own")
            << u"own"_s << u"it has 1 transaction that the new master lacks"_s;
        QTest::newRow("nothing was changed") << u"unchanged"_s << u"(null)"_s;
        QTest::newRow("the successor is no returned master") << u"successor"_s << u"(null)"_s;
    }
    void whatIsToldOfAReturn()
    {
        QFETCH(QString, what);
        QFETCH(QString, told);
        Duty duty;
        VERIFY_OK(record(duty, "1:a", key("a"), key("b")));
        for (const QString &host : {u"b"_s, u"c"_s})
            duty.servers.with(host, [](MemoryServer &replica) { replica.isCutOff = true; });
        duty.servers.write(u"a"_s);
        duty.watch.round();
        duty.watch.stand(true);
        if (what != u"own")
            duty.servers.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = false; });
        if (what == u"successor")
            duty.recoverer.recordFound(*duty.server("b"));
        else
            duty.recoverer.recordClosed(key("a"), {duty.server("a")->instance, u"closed"_s, what != u"unchanged"});
        const QString lines = duty.store.value(
            u"select group_concat(message, '|') from topology_recovery_steps where message like '% is back%'"_s);
        QVERIFY2(told == u"(null)" ? lines == told : lines.contains(told), qPrintable(lines));
    }

    void aServerThatTakesWritesInAFencedClusterIsTold()
    {
        for (const bool holds : {true, false}) {
            Duty duty;
            FleetMarks marks;
            marks.marks[key("a")].tags.insert(kFenceTag.toString(), u"jane"_s);
            duty.watch.readMarks([&marks] { return marks; });
            if (holds)
                QVERIFY(duty.decisions
                            .submit(decision::putTag(u"node1"_s, duty.clock.wall(), key("a"), kFenceTag.toString(),
                                                     u"jane"_s))
                            .applied());
            duty.recoverer.recordClosed(key("a"), {duty.server("a")->instance, u"closed"_s});
            QCOMPARE(duty.store.value(u"select audit_type from audit"_s), holds ? u"fence"_s : u"(none)"_s);
        }
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstReturningMasters)
#include "tst_returningmasters.moc"
