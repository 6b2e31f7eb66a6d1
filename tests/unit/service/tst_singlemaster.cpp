// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memoryservice.h"
#include "tests/support/testmain.h"

#include <QRegularExpression>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// A cluster never gets a second writable master from Baton, and one that it has is reported.
class TstSingleMaster : public QObject
{
    Q_OBJECT

    static QStringList threeHosts() { return {u"a"_s, u"b"_s, u"c"_s}; }

    static void wait(MemoryService &service, Duration time)
    {
        const Mono end = service.clock.now() + time;
        QVERIFY(service.until([&] { return service.clock.now() > end; }));
    }

    static void makeWritable(MemoryServer &server)
    {
        server.variables[u"read_only"_s] = u"OFF"_s;
        if (!server.isMariaDb())
            server.variables[u"super_read_only"_s] = u"OFF"_s;
    }

    static void promote(MemoryServer &server)
    {
        server.link = {};
        makeWritable(server);
    }

    /// Calls `action` once, when a step of this kind is in this state.
    static void atStep(MemoryService &service, StepKind kind, StepState state, const std::function<void()> &action)
    {
        service.events.onEvent = [=, done = std::make_shared<std::atomic<bool>>(false)](const Event &event) {
            const auto *step = std::get_if<event::RecoveryStep>(&event);
            if (step && step->step.step.kind == kind && step->step.state == state && !done->exchange(true))
                action();
        };
    }

    /// Returns how many writes were acknowledged.
    static int writeEverywhere(MemoryWorld &world)
    {
        int acknowledged = 0;
        for (const QString &host : world.hosts)
            acknowledged += world.servers.write(host);
        return acknowledged;
    }

    static QString switchOver(MemoryService &service)
    {
        return service.make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s);
    }

    /// Runs a whole switchover, and returns the backend as it was when `a` had just become read-only.
    static std::unique_ptr<MemoryRemains> switchOverWithStaleRecord(MemoryWorld &world)
    {
        std::unique_ptr<MemoryRemains> stale;
        MemoryService first(world);
        atStep(first, StepKind::SetReadOnly, StepState::Done,
               [&] { stale = std::make_unique<MemoryRemains>(first.store, first.watch.fleet()); });
        (void)switchOver(first);
        return stale;
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }

    void theBackendDiesAtAnyStatement_data()
    {
        QTest::addColumn<bool>("isSwitchover");
        QTest::addColumn<bool>("isTakenOver");
        QTest::addColumn<int>("statement");
        for (int statement = (everyNth() + 1) / 2; statement < 400; statement += everyNth()) {
            for (const int kind : {0, 1, 2, 3})
                QTest::addRow("%s, %s, %d", kind < 2 ? "switchover" : "failover",
                              kind % 2 == 0 ? "taken over" : "returns", statement)
                    << (kind < 2) << (kind % 2 == 0) << statement;
        }
    }

    void theBackendDiesAtAnyStatement()
    {
        QFETCH(bool, isSwitchover);
        QFETCH(bool, isTakenOver);
        QFETCH(int, statement);
        MemoryWorld world(threeHosts(), flavorOfRun());
        int acknowledged = writeEverywhere(world);
        auto service = std::make_unique<MemoryService>(world);
        service->loseBackendAt(statement, isTakenOver);
        if (isSwitchover)
            (void)switchOver(*service);
        else
            world.servers.kill(u"a"_s);
        QVERIFY2(service->until([&] {
            acknowledged += writeEverywhere(world);
            return service->isKilled() || (!service->isBackendAway() && service->isQuiet());
        }),
                 qPrintable(service->described()));
        if (service->isKilled()) {
            const std::unique_ptr<MemoryRemains> left = service->takeRemains();
            service.reset();
            service = std::make_unique<MemoryService>(world, MemoryService::everywhere(), left.get());
        }
        const QString seen = service->becomesQuiet();
        QVERIFY2(service->isQuiet(), qPrintable(seen));
        QCOMPARE(world.servers.mostWriters(), 1);
        for (const QString &host : {u"b"_s, u"c"_s})
            QCOMPARE(world.servers.state(host).executed.count(), acknowledged);
    }

    void twoBatonsNeverPromoteTwoServers_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= 400 / everyNth(); ++seed)
            QTest::addRow("seed %d", seed) << seed;
    }

    /// Each has its own backend and prefers another candidate. The seed decides how their statements interleave.
    void twoBatonsNeverPromoteTwoServers()
    {
        QFETCH(int, seed);
        MemoryWorld world(threeHosts(), flavorOfRun(), quint32(seed));
        int acknowledged = writeEverywhere(world);
        MemoryService first(world), second(world);
        first.rule(u"b"_s, PromotionRule::Prefer);
        second.rule(u"c"_s, PromotionRule::Prefer);
        world.servers.kill(u"a"_s);
        const Mono end = world.clock.now() + 20s;
        QVERIFY(first.until([&] {
            acknowledged += writeEverywhere(world);
            return world.clock.now() > end;
        }));
        const QString seen = first.described() + second.described();
        QVERIFY2(world.servers.mostWriters() == 1 && world.servers.picture().contains(u'*'), qPrintable(seen));
        const QString master = world.servers.picture().contains(u"b*") ? u"b"_s : u"c"_s;
        QCOMPARE(world.servers.state(master).executed.count(), acknowledged);
    }

    void aGaleraNodeIsNotPromoted()
    {
        MemoryWorld world(threeHosts(), flavorOfRun());
        world.servers.with(u"b"_s, [](MemoryServer &b) { b.isGaleraNode = true; });
        MemoryService service(world);
        QVERIFY(switchOver(service).contains(u"Galera"));
        world.servers.kill(u"a"_s);
        QCOMPARE(service.becomesQuiet(), u"b<c c*"_s);
    }

    void aPromotionThatTheRecordLacksIsFinished()
    {
        MemoryWorld world(threeHosts(), flavorOfRun());
        const std::unique_ptr<MemoryRemains> stale = switchOverWithStaleRecord(world);
        MemoryService next(world, MemoryService::everywhere(), stale.get());
        QCOMPARE(next.becomesQuiet(), u"a<b b* c<b"_s);
        QCOMPARE(world.servers.mostWriters(), 1);
    }

    void anUnreachableCandidateBlocksTheRollback()
    {
        MemoryWorld world(threeHosts(), flavorOfRun());
        const std::unique_ptr<MemoryRemains> stale = switchOverWithStaleRecord(world);
        world.servers.with(u"b"_s, [](MemoryServer &b) { b.hangs = true; });
        MemoryService next(world, Policy(), stale.get());
        QVERIFY(next.until([&] { return next.described().contains(u"b:3306 may have been promoted"); }));
        QCOMPARE(world.servers.mostWriters(), 1);
    }

    void aPromotionStopsWhenASiblingBecomesWritable()
    {
        MemoryWorld world(threeHosts(), flavorOfRun());
        MemoryService service(world);
        atStep(service, StepKind::StopReplication, StepState::Done, [&] { world.servers.with(u"c"_s, promote); });
        world.servers.kill(u"a"_s);
        wait(service, 1min);
        QCOMPARE(world.servers.mostWriters(), 1);
        QVERIFY2(service.described().contains(u"c:3306 is a writable master"), qPrintable(service.described()));
        // Otherwise proxies would be pointed back to the old master.
        QVERIFY(!service.events.of<event::RecoveryEnded>().at(0).undone);
    }

    void aSiblingThatHasJustLeftIsAskedToo()
    {
        MemoryWorld world(threeHosts(), flavorOfRun());
        MemoryService service(world);
        atStep(service, StepKind::StopReplication, StepState::Done, [&] { world.servers.with(u"c"_s, makeWritable); });
        world.servers.kill(u"a"_s);
        world.servers.with(u"c"_s, [](MemoryServer &c) { c.link = {}; });
        wait(service, 30s);
        QCOMPARE(world.servers.picture(), u"(b<a) c*"_s);
    }

    void noSwitchoverFollowsAPromotionByHand()
    {
        MemoryWorld world(threeHosts(), flavorOfRun());
        MemoryService service(world);
        QCOMPARE(service.make(u"set-read-only"_s, u"a"_s), QString());
        world.servers.with(u"c"_s, promote);
        wait(service, 10s);
        QVERIFY(switchOver(service).contains(u"c:3306 is a writable master"));
    }

    void aReplicaThatBecomesWritableStopsASwitchoverButNotItsRollback()
    {
        MemoryWorld world(threeHosts(), flavorOfRun());
        MemoryService service(world);
        atStep(service, StepKind::SetReadOnly, StepState::Done, [&] { world.servers.with(u"c"_s, makeWritable); });
        QVERIFY(!switchOver(service).isEmpty());
        QCOMPARE(world.servers.picture(), u"a* b<a c*<a"_s);
    }

    void replicasThatWereAlwaysWritableBlockNothing()
    {
        MemoryWorld world(threeHosts(), flavorOfRun());
        for (const QString &host : world.hosts)
            world.servers.with(host, makeWritable);
        MemoryService service(world);
        world.servers.kill(u"a"_s);
        QCOMPARE(service.becomes(u"b* c*<b"_s), u"b* c*<b"_s);
    }

    void aServerThatWasSplitOffIsReportedAndBlocksNoFailover()
    {
        MemoryWorld world(threeHosts(), flavorOfRun());
        MemoryService service(world);
        world.servers.with(u"c"_s, promote);
        wait(service, 20s);
        for (const QString &host : {u"a"_s, u"c"_s})
            QVERIFY2(service.described().contains(host + u": TwoWriteableMasters"_s), qPrintable(service.described()));
        QCOMPARE(service.make(u"fence"_s, u"a"_s), QString());
        wait(service, 2s);
        QCOMPARE(service.make(u"unfence"_s, u"a"_s), QString());
        wait(service, 2s);
        world.servers.kill(u"a"_s);
        QCOMPARE(service.becomes(u"b* c*"_s), u"b* c*"_s);
    }

    void aStalledMasterIsNotReplacedUntilItsTimeIsOver()
    {
        MemoryWorld world(threeHosts(), flavorOfRun());
        MemoryService service(world);
        world.servers.with(u"a"_s, [](MemoryServer &a) { a.hangs = true; });
        wait(service, 6s);
        QVERIFY2(service.described().contains(u"may only be stalled"), qPrintable(service.described()));
        QVERIFY(service.recorded().isEmpty());
        QVERIFY(service.until([&] { return service.recorded().value(0).successful; }));
    }

    void aReplicaOfAReplacedMasterIsReported()
    {
        MemoryWorld world(threeHosts(), flavorOfRun());
        Policy policy = MemoryService::everywhere();
        policy.rejoinOldMaster = false;
        MemoryService service(world, policy);
        world.servers.kill(u"a"_s);
        QCOMPARE(service.becomesQuiet(), u"b* c<b"_s);
        world.servers.start(u"a"_s);
        world.servers.with(u"c"_s, [](MemoryServer &c) { c.link.source = {u"a"_s, 3306}; });
        QVERIFY(service.until([&] { return service.described().contains(u"c: ReplicaOfReplacedMaster"); }));
    }

    void aReplicaThatMovedBelowASiblingHandsOnWhatOnlyItHas()
    {
        MemoryWorld world(threeHosts(), Flavor::MySQL); // MariaDB has no source lists
        MemoryService service(world);
        world.servers.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = true; });
        QCOMPARE(world.servers.write(u"a"_s, 2), 2);
        world.servers.with(u"c"_s, [](MemoryServer &c) { c.link.source = {u"b"_s, 3306}; });
        world.servers.kill(u"a"_s);
        world.servers.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = false; });
        QCOMPARE(service.becomesQuiet(), u"b<c c*"_s);
        QCOMPARE(world.servers.state(u"b"_s).executed.count(), 2);
    }

    void aRejoinIsNotUndone()
    {
        MemoryWorld world(threeHosts(), flavorOfRun());
        MemoryService service(world);
        service.real.repairer.reconfigure(Policy());
        world.servers.write(u"a"_s);
        world.servers.kill(u"a"_s);
        QCOMPARE(service.becomesQuiet(), u"b* c<b"_s);
        world.servers.start(u"a"_s);
        QVERIFY(service.until([&] { return service.make(u"rejoin"_s, u"a"_s).isEmpty(); }));
        const QString refusal = service.make(u"undo"_s, u"a"_s);
        QVERIFY2(refusal.contains(u"was its rejoin"), qPrintable(refusal));
    }
};

BATON_TEST(TstSingleMaster)
#include "tst_singlemaster.moc"
