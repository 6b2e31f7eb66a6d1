// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memoryservice.h"
#include "tests/support/testmain.h"

#include <QRegularExpression>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Whole failovers, from the death of a server to what comes after, without any real one.
class TstFailoversInMemory : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void aDeadMasterIsReplacedAndFollowsWhenItIsBack()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        MemoryService service(world);
        QCOMPARE(service.servers.write(u"a"_s, 10), 10);
        service.servers.kill(u"a"_s);
        QCOMPARE(service.becomes(u"b* c<b"_s), u"b* c<b"_s);
        QCOMPARE(service.servers.write(u"b"_s, 5), 5);
        service.servers.start(u"a"_s);
        QCOMPARE(service.becomes(u"a<b b* c<b"_s), u"a<b b* c<b"_s);
        service.servers.with(u"a"_s, [](const MemoryServer &a) { QCOMPARE(a.executed.count(), 15); });
        QCOMPARE(service.recorded().size(), 1);
    }

    /// MySQL's appliers hold what came of it until they hear from another server. With only one replica there is none, so theirs is killed.
    void aMasterThatDiesWhileItSendsATransactionIsReplaced()
    {
        for (const QStringList &hosts : {QStringList{u"a"_s, u"b"_s, u"c"_s}, QStringList{u"a"_s, u"b"_s}}) {
            MemoryWorld world(hosts, flavorOfRun());
            MemoryService service(world);
            QCOMPARE(service.servers.write(u"a"_s, 3), 3);
            service.servers.killWhileSending(u"a"_s);
            const QString wanted = hosts.size() == 3 ? u"b* c<b"_s : u"b*"_s;
            QCOMPARE(service.becomes(wanted), wanted);
            QVERIFY2(service.recorded().first().end - service.recorded().first().start < 2s,
                     qPrintable(service.described()));
            QCOMPARE(service.recorded().size(), 1);
        }
    }

    /// Its configuration lets it take writes each time it starts. Baton may see nothing of a restart but the uptime.
    void aFormerMasterIsClosedAfterEachRestart()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        MemoryService service(world);
        QCOMPARE(service.servers.write(u"a"_s, 3), 3);
        service.servers.kill(u"a"_s);
        QCOMPARE(service.becomes(u"b* c<b"_s), u"b* c<b"_s);
        service.servers.start(u"a"_s);
        for (int restart = 0; restart < 3; ++restart) {
            QCOMPARE(service.becomes(u"a<b b* c<b"_s), u"a<b b* c<b"_s);
            service.clock.pass(10s * restart);
            service.servers.start(u"a"_s);
            QVERIFY(service.servers.picture().contains(u"a*"_s));
        }
        QCOMPARE(service.becomes(u"a<b b* c<b"_s), u"a<b b* c<b"_s);
    }

    /// The new master dies, too, while the old one is away; each follows when it is back.
    void twoMastersDieOneAfterTheOther()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s, u"d"_s}, flavorOfRun());
        MemoryService service(world);
        QCOMPARE(service.servers.write(u"a"_s, 10), 10);
        service.servers.kill(u"a"_s);
        QCOMPARE(service.becomes(u"b* c<b d<b"_s), u"b* c<b d<b"_s);
        QCOMPARE(service.servers.write(u"b"_s, 5), 5);
        service.clock.pass(2h); // RecoveryPeriodBlockSeconds
        service.servers.kill(u"b"_s);
        QCOMPARE(service.becomes(u"c* d<c"_s), u"c* d<c"_s);
        QCOMPARE(service.servers.write(u"c"_s, 5), 5);
        service.servers.start(u"a"_s);
        service.servers.start(u"b"_s);
        QCOMPARE(service.becomes(u"a<c b<c c* d<c"_s), u"a<c b<c c* d<c"_s);
        for (const QString &host : {u"a"_s, u"b"_s, u"c"_s, u"d"_s})
            service.servers.with(host, [](const MemoryServer &one) { QCOMPARE(one.executed.count(), 20); });
    }

    void aNewProcessTellsWhatAFormerMasterHasAlone_data()
    {
        QTest::addColumn<bool>("restarts");
        QTest::newRow("the same process") << false;
        QTest::newRow("another process") << true;
    }
    void aNewProcessTellsWhatAFormerMasterHasAlone()
    {
        QFETCH(bool, restarts);
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        auto service = std::make_unique<MemoryService>(world);
        QCOMPARE(world.servers.write(u"a"_s, 3), 3);
        world.servers.with(u"a"_s, [](MemoryServer &a) {
            a.runs = false;
            a.commit(); // acknowledged, and received by no replica
            a.configured[u"read_only"_s] = u"ON"_s;
        });
        QCOMPARE(service->becomes(u"b* c<b"_s), u"b* c<b"_s);
        if (restarts) {
            service->kill();
            const std::unique_ptr<MemoryRemains> left = service->takeRemains();
            service.reset();
            world.servers.start(u"a"_s);
            service = std::make_unique<MemoryService>(world, MemoryService::everywhere(), left.get());
        } else {
            world.servers.start(u"a"_s);
        }
        const QString told = u"select count(*) from topology_recovery_steps where message like "
                             "'%a:3306 is back%1 transaction that the new master lacks%'"_s;
        QVERIFY2(service->until([&] { return service->store.value(told) == u"1"; }), "no record names it");
    }

    /// RecoveryPeriodBlockSeconds keeps failovers apart, not a failover from a switch.
    void aPlannedSwitchBlocksNoFailover()
    {
        Policy written = MemoryService::everywhere();
        written.recoveryBlock = 1h; // as by a file
        for (const Policy &policy : {MemoryService::everywhere(), written}) {
            MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
            MemoryService service(world, policy);
            QCOMPARE(service.make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s), QString());
            QCOMPARE(service.becomes(u"a<b b* c<b"_s), u"a<b b* c<b"_s);
            service.servers.kill(u"b"_s);
            const Mono killed = service.clock.now();
            QCOMPARE(service.becomes(u"a* c<a"_s), u"a* c<a"_s);
            QVERIFY(service.clock.now() - killed < 5min);
        }
    }

    /// RecoverNonWriteableMaster opens a master again, unless it was closed by set-read-only.
    void aMasterThatWasClosedByHandStaysClosed()
    {
        for (const bool byHand : {true, false}) {
            MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
            Policy policy = MemoryService::everywhere();
            policy.recoverNonWriteableMaster = true;
            MemoryService service(world, policy);
            service.servers.write(u"a"_s, 3);
            if (!byHand) {
                service.servers.with(u"a"_s, [](MemoryServer &a) { a.variables[u"read_only"_s] = u"ON"_s; });
                QCOMPARE(service.becomes(u"a* b<a c<a"_s), u"a* b<a c<a"_s);
                continue;
            }
            QCOMPARE(service.make(u"set-read-only"_s, u"a"_s), QString());
            const Mono later = service.clock.now() + 10s;
            QVERIFY(service.until([&] { return service.clock.now() > later; }));
            QCOMPARE(service.servers.picture(), u"a b<a c<a"_s);
        }
    }

    /// What changes them is for this server alone: as a transaction of its own it would keep the server from its successor.
    void theEventsOfAFormerMasterRest()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        world.servers.with(u"a"_s, [](MemoryServer &a) { a.events = {{u"shop.tidy"_s, {}}}; });
        MemoryService service(world);
        QCOMPARE(service.servers.write(u"a"_s, 3), 3);
        service.servers.kill(u"a"_s);
        QCOMPARE(service.becomes(u"b* c<b"_s), u"b* c<b"_s);
        service.servers.start(u"a"_s);
        QCOMPARE(service.becomes(u"a<b b* c<b"_s), u"a<b b* c<b"_s);
        const MemoryServer former = service.servers.state(u"a"_s);
        QVERIFY(!former.events.at(u"shop.tidy"_s).isOn());
        QCOMPARE(former.executed.toString(), service.servers.state(u"b"_s).executed.toString());
    }

    /// Its successor waits for as many acknowledgements as before.
    void anOldMasterAcknowledgesWhereTheOthersDo()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        for (const QString &host : {u"b"_s, u"c"_s})
            world.servers.with(host, [](MemoryServer &server) { server.acknowledge(); });
        world.servers.with(u"a"_s, [](MemoryServer &server) { server.awaitReplicas(); });
        MemoryService service(world);
        QCOMPARE(service.servers.write(u"a"_s, 3), 3);
        service.servers.kill(u"a"_s);
        QCOMPARE(service.becomes(u"b* c<b"_s), u"b* c<b"_s);
        service.servers.start(u"a"_s);
        QCOMPARE(service.becomes(u"a<b b* c<b"_s), u"a<b b* c<b"_s);
        QVERIFY(service.servers.state(u"a"_s).mayAcknowledge());
    }

    /// Accounts with SUPER would go on writing to it.
    void aFormerMasterIsClosedToEverybody()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        Policy policy = MemoryService::everywhere();
        policy.rejoinOldMaster = false;
        MemoryService service(world, policy);
        service.servers.write(u"a"_s, 3);
        service.servers.kill(u"a"_s);
        QCOMPARE(service.becomes(u"b* c<b"_s), u"b* c<b"_s);
        service.servers.start(u"a"_s);
        QCOMPARE(service.becomes(u"a b* c<b"_s), u"a b* c<b"_s);
        const MemoryServer former = service.servers.state(u"a"_s);
        QVERIFY(former.isOn(former.isMariaDb() ? u"read_only"_s : u"super_read_only"_s));
    }

    /// Two masters would take writes.
    void aFormerMasterIsNotOpened()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        Policy policy = MemoryService::everywhere();
        policy.rejoinOldMaster = false;
        MemoryService service(world, policy);
        const auto refusal = [&service](const QString &server) { return service.make(u"set-writeable"_s, server); };
        service.servers.write(u"a"_s, 3);
        QCOMPARE(service.make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s), QString());
        QCOMPARE(service.becomes(u"a<b b* c<b"_s), u"a<b b* c<b"_s);
        QVERIFY2(refusal(u"a"_s).contains(u"two masters would"), "it follows its successor");
        service.servers.kill(u"b"_s);
        QCOMPARE(service.becomes(u"a* c<a"_s), u"a* c<a"_s);
        service.servers.start(u"b"_s);
        QCOMPARE(service.becomes(u"a* b c<a"_s), u"a* b c<a"_s);
        QVERIFY(service.until([&] { // the recovery has let go of it, and is known
            return service.recorded().first().end != Wall{} && service.plans.unfinished().valueOr({}).isEmpty()
                && isLostInRecovery(service.watch.fleet()->find({u"b"_s, 3306})->marks);
        }));
        const QString alone = refusal(u"b"_s);
        QVERIFY2(alone.contains(u"two masters would"), qPrintable(alone));
        QCOMPARE(service.servers.picture(), u"a* b c<a"_s);
    }

    void aPromotionRuleIsObeyed()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        MemoryService service(world);
        service.rule(u"b"_s, PromotionRule::MustNot);
        service.servers.kill(u"a"_s);
        QCOMPARE(service.becomes(u"b<c c*"_s), u"b<c c*"_s);
    }

    /// Somebody lifts the rule that stood in the way.
    void aRefusedRecoveryByHandBlocksNoLaterOne()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        MemoryService service(world);
        service.rule(u"b"_s, PromotionRule::MustNot);
        service.rule(u"c"_s, PromotionRule::MustNot);
        service.servers.kill(u"a"_s);
        QVERIFY(service.until([&] { return service.recover(u"a"_s).contains(u"must_not"_s); }));
        QCOMPARE(service.servers.picture(), u"(b<a) (c<a)"_s);
        service.rule(u"b"_s, PromotionRule::Neutral);
        QCOMPARE(service.becomes(u"b* c<b"_s), u"b* c<b"_s);
    }

    /// An operator had stopped the receiver of one replica. The failover stops all of them.
    void aReplicaThatWasStoppedOnPurposeStaysSo()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s, u"d"_s}, flavorOfRun());
        Policy policy = MemoryService::everywhere();
        policy.recoverMasterFilters.clear();
        MemoryService service(world, policy);
        service.servers.write(u"a"_s, 3);
        service.servers.with(u"c"_s, [](MemoryServer &c) { c.stopReplication(true, false); });
        service.servers.kill(u"a"_s);
        QVERIFY(service.until([&] { return service.make(u"force-master-failover"_s, u"a"_s).isEmpty(); }));
        QCOMPARE(service.servers.picture(), u"b* (c<b) d<b"_s);
    }

    /// Sessions that are idle would write to the old master later: MariaDB lets accounts with READ_ONLY ADMIN do so.
    void noSessionThatMayWriteStaysOnTheOldMaster()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        MemoryService service(world);
        service.servers.with(u"a"_s, [](MemoryServer &a) { a.clients = {{21, u"app"_s}, {22, u"admin"_s}}; });
        QCOMPARE(service.make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s), QString());
        const MemoryServer old = service.servers.state(u"a"_s);
        QCOMPARE(old.clients.size(), old.isMariaDb() ? 1 : 2);
        QVERIFY(old.clients.contains(21));
    }

    void aMasterWithAFullDiskIsReplaced_data()
    {
        QTest::addColumn<bool>("mayEndAll");
        QTest::newRow("its sessions are ended") << true;
        QTest::newRow("a session may not be ended") << false;
    }
    /// Its clients wait for room. None of them may be told afterwards that it has written.
    void aMasterWithAFullDiskIsReplaced()
    {
        QFETCH(bool, mayEndAll);
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        Policy policy = MemoryService::everywhere();
        policy.recoverUnwritableAfter = 20s;
        MemoryService service(world, policy);
        QCOMPARE(service.servers.write(u"a"_s, 3), 3);
        service.servers.with(u"a"_s, [mayEndAll](MemoryServer &a) {
            a.diskIsFull = true;
            a.clients = {{8, u"app"_s}};
            if (!mayEndAll)
                a.privileged = {8};
        });
        service.watch.noteWriting({u"a"_s, 3306},
                                  {WriteHindrance::Storage, service.clock.now(), u"its disk is full"_s});
        if (!mayEndAll) {
            QVERIFY(service.until([&] { return !service.recorded().value(0).errors.isEmpty(); }));
            const QString why = service.recorded().first().errors.join(u' ');
            QVERIFY2(why.contains(u"a:3306 may accept writes again at any moment: session 8 of app@"), qPrintable(why));
            QCOMPARE(service.servers.picture(), u"a* b<a c<a"_s);
            return;
        }
        QCOMPARE(service.becomes(u"a* b* c<b"_s), u"a* b* c<b"_s);
        QVERIFY(service.servers.state(u"a"_s).clients.empty());
        QCOMPARE(service.servers.write(u"b"_s), 1);
        service.servers.with(u"a"_s, [](MemoryServer &a) { a.diskIsFull = false; });
        service.watch.noteWriting({u"a"_s, 3306}, {});
        QCOMPARE(service.becomes(u"a<b b* c<b"_s), u"a<b b* c<b"_s);
    }

    void withNoopNothingIsRecoveredByHandEither()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        Policy policy = MemoryService::everywhere();
        policy.noop = true;
        MemoryService service(world, policy);
        service.servers.kill(u"a"_s);
        QVERIFY(service.until([&] { return service.recover(u"a"_s).contains(u"--noop"); }));
        QCOMPARE(service.servers.picture(), u"(b<a) (c<a)"_s);
    }

    /// The next one of this cluster waits for people, who say that it may begin.
    void anAcknowledgedRecoveryBlocksNoLaterOne()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        Policy policy = MemoryService::everywhere();
        policy.recoveryBlock.failovers = 1;
        MemoryService service(world, policy);
        QCOMPARE(service.servers.write(u"a"_s, 3), 3);
        service.servers.kill(u"a"_s);
        QCOMPARE(service.becomes(u"b* c<b"_s), u"b* c<b"_s);
        service.servers.start(u"a"_s);
        QCOMPARE(service.becomes(u"a<b b* c<b"_s), u"a<b b* c<b"_s);
        service.servers.kill(u"b"_s);
        QVERIFY(service.until([&] { return service.described().contains(toString(Gate::AntiFlapping)); }));
        AckScope all;
        all.all = true;
        QVERIFY(service.recoveries.acknowledge(all, u"dba"_s, u"seen"_s, service.clock.wall()).ok());
        const Mono acknowledged = service.clock.now();
        QVERIFY(service.until([&] { return service.recorded().size() == 2; }));
        QVERIFY(service.clock.now() - acknowledged < 5s);
        QVERIFY(service.until([&] { return service.isQuiet(); }));
        QVERIFY(service.clock.now() - acknowledged < 1min);
    }

    /// It takes longer than a process may be silent before another one takes its plan for abandoned.
    void aSlowSwitchIsNotTakenForAbandoned()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        MemoryService service(world);
        service.servers.with(u"b"_s, [](MemoryServer &b) { b.lag = 4s; });
        QCOMPARE(service.servers.write(u"a"_s, 3), 3);
        QCOMPARE(service.make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s), QString());
        QCOMPARE(service.becomes(u"a<b b* c<b"_s), u"a<b b* c<b"_s);
    }

    /// The master comes back while a failover prepares, and the watch, which would notice, has stopped.
    void withoutAWatchNoMasterIsReplaced_data()
    {
        QTest::addColumn<int>("steps"); // that have begun or ended until then
        for (int steps = 1; steps <= 12; steps += kIsSanitized ? 5 : 1)
            QTest::addRow("%d", steps) << steps;
    }
    void withoutAWatchNoMasterIsReplaced()
    {
        QFETCH(int, steps);
        std::atomic<int> left = steps; // they end on several threads
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        MemoryService service(world);
        service.events.onEvent = [&](const Event &event) {
            if (!std::holds_alternative<event::RecoveryStep>(event) || --left != 0)
                return;
            service.freezeWatch(true);
            service.clock.pass(1ms); // its last round lies in the past now
            service.servers.start(u"a"_s);
        };
        service.servers.kill(u"a"_s);
        QVERIFY(service.until([&] { return service.recorded().value(0, {}).end != Wall{}; }));
        QCOMPARE(service.servers.picture().count(u'*'), 1);
        service.freezeWatch(false);
        QCOMPARE(service.becomes(u"a* b<a c<a"_s), u"a* b<a c<a"_s);
    }

    /// Replication has stood for a while, which nobody has noticed: people decide whether that much may be lost.
    void whatReplicasHaveLongLackedIsNotGivenUp()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        MemoryService service(world);
        for (const QString &host : {u"b"_s, u"c"_s})
            service.servers.with(host, [](MemoryServer &replica) { replica.isCutOff = true; });
        for (int second = 0; second < 20; ++second) {
            service.servers.write(u"a"_s);
            const Mono next = service.clock.now() + 1s;
            QVERIFY(service.until([&] { return service.clock.now() > next; }));
        }
        service.servers.kill(u"a"_s);
        for (const QString &host : {u"b"_s, u"c"_s})
            service.servers.with(host, [](MemoryServer &replica) { replica.isCutOff = false; });
        const Mono later = service.clock.now() + 1min;
        QVERIFY(service.until([&] { return service.clock.now() > later; }));
        QCOMPARE(service.servers.picture(), u"(b<a) (c<a)"_s);
        QVERIFY(service.until([&] { return service.recover(u"a"_s).isEmpty(); }));
        QCOMPARE(service.becomes(u"b* c<b"_s), u"b* c<b"_s);
    }

    /// Baton restarts its receiver to see whether a silent master lives. When that goes on, it may not know the account any more.
    void aReceiverThatWasTestedIsLetInAgain()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        MemoryService service(world);
        service.servers.with(u"a"_s, [](MemoryServer &a) {
            a.knowsReplicas = false;
            a.hangs = true;
        });
        QVERIFY(service.until([&] {
            const QList<ServerPtr> servers = service.watch.fleet()->servers.values();
            return std::any_of(servers.cbegin(), servers.cend(),
                               [](const ServerPtr &one) { return one->observation.receiverTested != kNever; });
        }));
        service.servers.with(u"a"_s, [](MemoryServer &a) { a.hangs = false; });
        QCOMPARE(service.becomes(u"a* b<a c<a"_s), u"a* b<a c<a"_s);
    }

    /// The test ends, and its plan stays open until the receiver runs again.
    void aReceiverThatDidNotStartAfterItsTestIsStartedLater()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        MemoryService service(world);
        service.servers.refuse(u"START "_s, 1);
        service.servers.with(u"a"_s, [](MemoryServer &a) { a.hangs = true; });
        QVERIFY(service.until([&] { return service.servers.picture().contains(u'('); }));
        service.servers.with(u"a"_s, [](MemoryServer &a) { a.hangs = false; });
        QCOMPARE(service.becomes(u"a* b<a c<a"_s), u"a* b<a c<a"_s);
    }

    void aReplicaThatDiesIsNoMaster()
    {
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        MemoryService service(world);
        service.servers.kill(u"b"_s);
        const Mono later = service.clock.now() + 10s;
        QVERIFY(service.until([&] { return service.clock.now() > later; }));
        QCOMPARE(service.servers.picture(), u"a* c<a"_s);
        service.servers.start(u"b"_s);
        QCOMPARE(service.becomes(u"a* b<a c<a"_s), u"a* b<a c<a"_s);
        QCOMPARE(service.recorded().size(), 0);
    }

    /// It would replicate from its old master, which replicates from it.
    void aNewMasterForgetsItsOldOneOrTellsOfIt()
    {
        for (const int refusals : {1, 1000}) {
            MemoryWorld world({u"a"_s, u"b"_s}, flavorOfRun());
            MemoryService service(world);
            service.servers.refuse(u"RESET"_s, refusals);
            const ChangeEnd end =
                service.changes.carryOut({u"graceful-master-takeover-auto"_s, {u"a"_s, 3306}, {u"b"_s, 3306}});
            QVERIFY2(end.status.ok(), qPrintable(end.errors.join(u'\n')));
            QCOMPARE(end.errors.join(u' ').contains(u"`baton reset-replica b:3306`"), refusals > 1);
            QCOMPARE(service.servers.picture(), refusals > 1 ? u"a<b (b*<a)"_s : u"a<b b*"_s);
        }
    }

    /// Whichever statement a server does not survive, or refuses: one server takes writes in the end, all that run follow it, and nothing
    /// is lost, also when those that died are back.
    void everyEndIsWell_data()
    {
        QTest::addColumn<QString>("command"); // empty: the master dies
        QTest::addColumn<int>("statement");
        QTest::addColumn<bool>("dies");
        for (const QString &command : {QString(), u"graceful-master-takeover-auto"_s, u"force-master-takeover"_s}) {
            for (int statement = (everyNth() + 1) / 2; statement < 400; statement += everyNth()) {
                QTest::addRow("%s, death at %d", qPrintable(command), statement) << command << statement << true;
                QTest::addRow("%s, refusal at %d", qPrintable(command), statement) << command << statement << false;
            }
        }
    }
    void everyEndIsWell()
    {
        QFETCH(QString, command);
        QFETCH(int, statement);
        QFETCH(bool, dies);
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s, u"d"_s}, flavorOfRun());
        MemoryService service(world);
        QCOMPARE(service.servers.write(u"a"_s, 3), 3);
        QString lost;
        const auto interruption = [&](MemoryServer &server) -> std::optional<Error> {
            if (!dies)
                return Error{ErrorCode::Refused, u"Access denied"_s, 1227};
            server.runs = false;
            lost = server.key.host;
            return std::nullopt;
        };
        if (command.isEmpty())
            service.servers.kill(u"a"_s);
        service.servers.interrupt(statement, interruption);
        const QString error = command.isEmpty() ? QString() : service.make(command, u"a"_s, u"b"_s);
        // Whether its successor takes writes is not known: the error says what to do once it does not.
        if (error.contains(u"`baton set-writeable a:3306`"_s))
            (void)service.until(
                [&] { return service.isQuiet() || service.make(u"set-writeable"_s, u"a"_s).isEmpty(); });
        // It was attached, and its replication was not started: that is left to people, who are told. They wait for a master.
        if (error.contains(u"a:3306 is lost"_s))
            (void)service.until([&] {
                const bool hasMaster = service.servers.picture().contains(u'*');
                return service.isQuiet() || (hasMaster && service.make(u"start-replica"_s, u"a"_s).isEmpty());
            });
        // The same for a replica in a failover, whose record names the command.
        static const QRegularExpression kRemedy(u"baton start-replica (\\w):3306"_s);
        (void)service.until([&] {
            const QRegularExpressionMatch named = kRemedy.match(service.recorded().value(0).errors.join(u' '));
            return service.isQuiet()
                || (named.hasMatch() && service.make(u"start-replica"_s, named.captured(1)).isEmpty());
        });
        const QString seen = service.becomesQuiet();
        QVERIFY2(service.isQuiet(), qPrintable(u"%1 died: %2; %3"_s.arg(lost, seen, error)));
        service.servers.interrupt(0, {});
        const QString master = seen.left(seen.indexOf(u'*')).section(u' ', -1);
        QCOMPARE(service.servers.write(master, 2), 2);
        for (const QString &host : {u"a"_s, u"b"_s, u"c"_s, u"d"_s}) {
            if (!service.servers.picture().contains(QRegularExpression(u"\\b%1[*<]"_s.arg(host))))
                service.servers.start(host);
        }
        const QString later = service.becomesQuiet();
        QVERIFY2(service.isQuiet(), qPrintable(u"%1 is back: %2; %3"_s.arg(lost, later, error)));
        for (const QString &host : {u"a"_s, u"b"_s, u"c"_s, u"d"_s})
            service.servers.with(host, [&](const MemoryServer &server) {
                QVERIFY2(server.executed.count() == 5, qPrintable(host + u' ' + later));
            });
    }

    /// Baton is killed before each statement in turn, and started again: what it left is finished or taken back.
    void aKilledBatonGoesOn_data()
    {
        QTest::addColumn<QString>("command"); // empty: the master dies
        QTest::addColumn<int>("statement");
        for (const QString &command : {QString(), u"graceful-master-takeover-auto"_s, u"force-master-takeover"_s}) {
            for (int statement = (everyNth() + 1) / 2; statement < 400; statement += everyNth())
                QTest::addRow("%s, %d", qPrintable(command), statement) << command << statement;
        }
    }
    void aKilledBatonGoesOn()
    {
        QFETCH(QString, command);
        QFETCH(int, statement);
        MemoryWorld world({u"a"_s, u"b"_s, u"c"_s}, flavorOfRun());
        QCOMPARE(world.servers.write(u"a"_s, 3), 3);
        auto killed = std::make_unique<MemoryService>(world);
        if (command.isEmpty())
            world.servers.kill(u"a"_s);
        killed->killAt(statement);
        if (!command.isEmpty())
            (void)killed->make(command, u"a"_s, u"b"_s);
        (void)killed->until([&] { return killed->isKilled() || killed->isQuiet(); });
        if (!killed->isKilled())
            killed->kill();
        const QString then = world.servers.picture();
        const std::unique_ptr<MemoryRemains> left = killed->takeRemains();
        killed.reset();
        MemoryService next(world, MemoryService::everywhere(), left.get());
        const QString seen = next.becomesQuiet();
        QVERIFY2(next.isQuiet(), qPrintable(then + u" became "_s + seen));
        const QString master = seen.left(seen.indexOf(u'*')).section(u' ', -1);
        QCOMPARE(world.servers.write(master, 2), 2);
        if (command.isEmpty())
            world.servers.start(u"a"_s);
        const QString later = next.becomesQuiet();
        QVERIFY2(next.isQuiet(), qPrintable(then + u" became "_s + seen + u" and then "_s + later));
        for (const QString &host : world.hosts)
            world.servers.with(host, [&](const MemoryServer &server) {
                QVERIFY2(server.executed.count() == 5, qPrintable(host + u' ' + later));
            });
    }
};

BATON_TEST(TstFailoversInMemory)
#include "tst_failoversinmemory.moc"
