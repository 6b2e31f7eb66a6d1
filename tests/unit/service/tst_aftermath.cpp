// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/loglines.h"
#include "tests/support/memoryservice.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What a service does after a recovery that did not go well, and after what people did.
class TstAftermath : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }

    /// Each attempt stops replication for a moment, and runs hooks.
    void aRecoveryThatFailsIsRepeatedAfterLongerAndLongerPauses()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        MemoryService service(world);
        QCOMPARE(service.servers.write(u"a"_s, 3), 3);
        service.servers.refuse(u"SET GLOBAL read_only = OFF"_s, 1000);
        service.servers.kill(u"a"_s);
        QVERIFY2(service.until([&] { return service.recorded().size() == 4; }), qPrintable(service.described()));
        service.servers.refuse({}, 0);
        const QList<Recovery> attempts = service.recorded();
        Duration least = 40s;
        for (int later = 0; later < 3; ++later, least /= 2) {
            const Duration pause = attempts[later].start - attempts[later + 1].end;
            QVERIFY2(pause >= least && pause < least + 8s, qPrintable(toHumanText(pause)));
        }
        QCOMPARE(service.becomes(u"b* c<b"_s), u"b* c<b"_s);
    }

    /// Its recovery had begun to close it, and a session stood in the way.
    void aMasterThatWasNotReplacedAfterAllStaysOpen()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        Policy policy = MemoryService::everywhere();
        policy.recoverUnwritableAfter = 20s;
        MemoryService service(world, policy);
        service.servers.with(u"a"_s, [](MemoryServer &a) {
            a.diskIsFull = true;
            a.clients = {{8, u"app"_s}};
            a.privileged = {8};
        });
        const InstanceKey master{u"a"_s, 3306};
        service.watch.noteWriting(master, {WriteHindrance::Storage, service.clock.now(), u"its disk is full"_s});
        QVERIFY(service.until([&] { return service.recorded().value(0).end != Wall{}; }));
        service.servers.with(u"a"_s, [](MemoryServer &a) { a.diskIsFull = false; });
        service.watch.noteWriting(master, {});
        const Mono later = service.clock.now() + 2min; // an attempt to close it may wait for a minute
        QVERIFY(service.until([&] { return service.clock.now() > later; }));
        QCOMPARE(service.servers.picture(), u"a* b<a c<a"_s);
        QCOMPARE(service.servers.write(u"a"_s), 1);
    }

    /// RecoverNonWriteableMaster: set-read-only counts until the server has taken writes again, however it was opened.
    void aMasterThatWasClosedByHandOnceIsOpenedLater()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        Policy policy = MemoryService::everywhere();
        policy.recoverNonWriteableMaster = true;
        MemoryService service(world, policy);
        service.servers.write(u"a"_s, 3);
        QCOMPARE(service.make(u"set-read-only"_s, u"a"_s), QString());
        const Mono closed = service.clock.now();
        service.servers.with(u"a"_s, [](MemoryServer &a) {
            a.variables[u"read_only"_s] = a.variables[u"super_read_only"_s] = u"OFF"_s;
        });
        QVERIFY(service.until([&] { return !service.watch.fleet()->find({u"a"_s, 3306})->instance.readOnly; }));
        QVERIFY(service.until([&] { return service.clock.now() > closed + 2min; }));
        service.servers.with(u"a"_s, [](MemoryServer &a) { a.variables[u"read_only"_s] = u"ON"_s; });
        QCOMPARE(service.becomes(u"a* b<a c<a"_s), u"a* b<a c<a"_s);
    }

    /// Without its downtime the next process would not fence the old master, and the alias would lead to it.
    void whatTheBackendMissedAfterThePromotionIsStoredLater()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        MemoryService service(world);
        VERIFY_OK(service.real.marking.setClusterAlias(u"dba"_s, u"a:3306"_s, u"shop"_s));
        service.events.onEvent = [&service](const Event &event) {
            if (const auto *step = std::get_if<event::RecoveryStep>(&event); step && step->replaces.isValid())
                service.loseBackend(3s);
        };
        service.servers.kill(u"a"_s);
        QVERIFY(service.until([&] { return service.recorded().value(0).successful; }));
        service.probeAll();
        QVERIFY(isLostInRecovery(service.watch.fleet()->find({u"a"_s, 3306})->marks));
        QCOMPARE(service.watch.fleet()->clusterOf({u"b"_s, 3306})->alias, u"shop"_s);
    }

    void aRaftLeaderFencesAnOldMasterThatItHasNeverReached()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        world.group.emplace();
        auto service = std::make_unique<MemoryService>(world);
        VirtualTime::pass(3s);
        world.servers.kill(u"a"_s);
        QCOMPARE(service->becomes(u"b* c<b"_s), u"b* c<b"_s);
        VirtualTime::pass(3s);
        world.servers.with(u"a"_s, [](MemoryServer &a) { a.dnsRecord.clear(); });
        service->kill();
        const std::unique_ptr<MemoryRemains> left = world.group->elect(*service->takeRemains());
        left->fleet = std::make_shared<const FleetSnapshot>();
        service.reset();
        MemoryService next(world, MemoryService::everywhere(), left.get());
        world.servers.start(u"a"_s);
        QVERIFY2(next.until([&] { return world.servers.state(u"a"_s).isOn(u"read_only"_s); }),
                 qPrintable(next.described()));
    }

    /// A command beside the service attaches it, and the master dies before the service's next probe.
    void anOldMasterThatHasJustRejoinedTakesPartInTheNextFailover()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        Policy policy = MemoryService::everywhere();
        policy.rejoinOldMaster = false;
        MemoryService service(world, policy);
        world.servers.write(u"a"_s);
        world.servers.kill(u"a"_s);
        QCOMPARE(service.becomes(u"b* c<b"_s), u"b* c<b"_s);
        world.servers.start(u"a"_s);
        QCOMPARE(service.becomes(u"a b* c<b"_s), u"a b* c<b"_s);
        world.clock.pass(2h);
        VirtualTime::pass(30s);
        world.servers.with(u"a"_s, [](MemoryServer &a) {
            a.link.source = {u"b"_s, 3306};
            a.startReplication(true, true);
        });
        world.servers.kill(u"b"_s);
        const QString after = service.becomesQuiet();
        QVERIFY2(after == u"a<c c*" || after == u"a* c<a", qPrintable(after));
    }

    void aProblemThatOutlastsAPlanIsLoggedThen()
    {
        const LogLines log;
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        Policy policy = MemoryService::everywhere();
        policy.recoverNonWriteableMaster = true;
        MemoryService service(world, policy);
        const Result<Plan> plan = service.changes.preview({u"graceful-master-takeover-auto"_s, {u"a"_s, 3306}});
        QVERIFY(plan.ok());
        service.servers.with(u"a"_s, [](MemoryServer &a) { a.variables[u"read_only"_s] = u"ON"_s; });
        for (int second = 0; second < 8; ++second) {
            service.monitor.noteOpenPlan(*plan, service.clock.now());
            VirtualTime::pass(1s);
        }
        QCOMPARE(log.with(u"NoWriteableMaster"_s), 0);
        QCOMPARE(service.becomes(u"a* b<a c<a"_s), u"a* b<a c<a"_s);
        QCOMPARE(log.with(u"Detected NoWriteableMaster"_s), 1);
    }

    /// Its clients wait for acknowledgements that no replica gives.
    void aNewMasterWhoseCommitsHangIsTold()
    {
        MemoryWorld world({u"a"_s, u"b"_s}, flavorOfRun());
        world.servers.with(u"b"_s, [](MemoryServer &b) { b.awaitReplicas(); });
        MemoryService service(world);
        service.servers.kill(u"a"_s);
        QVERIFY(service.until([&] { return service.recorded().value(0).end != Wall{}; }));
        QCOMPARE(service.servers.picture(), u"b*"_s);
        QVERIFY2(hasHangingCommits(service.recorded().first()), qPrintable(service.described()));
    }
};

BATON_TEST(TstAftermath)
#include "tst_aftermath.moc"
