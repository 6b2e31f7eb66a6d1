// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/rejoining.h"
#include "server/store/tables/serverrecordtable.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/unit/service/policysite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What a plan or its rollback could not do is done once the fault has ended, without an operator.
class TstRepairsInMemory : public QObject
{
    Q_OBJECT

    using Thread = MemoryServer::Thread;

    struct Site : PolicySite {
        explicit Site(DurabilityPolicy wanted = DurabilityPolicy::Lossless, const QString &hosts = u"a b c"_s)
            : PolicySite(wanted, hosts)
        {
            VirtualTime::pass(10s);
        }

        /// Baton reaches no server from the moment at which the condition holds.
        void isolateBaton(const QString &host, const std::function<bool(const MemoryServer &)> &holds)
        {
            if (!awaitBetweenStatements([&] { return holds(servers.state(host)); }))
                throw std::runtime_error("the moment has not come");
            servers.cutOffBatonAt(1, 90s);
            awaitBetweenStatements([this] { return servers.isBatonCutOff(); });
        }

        /// `c` stays below `a` with its IO thread stopped, because the rollback of its move cannot reach it.
        void failMove()
        {
            std::thread move([this] { (void)service->make(u"relocate"_s, u"c"_s, u"b"_s); });
            awaitBetweenStatements([this] { return servers.state(u"c"_s).link.receiver == Thread::Stopped; });
            set(u"c"_s, &MemoryServer::hangs, true);
            move.join();
        }

        bool hasRepair(const QString &host) const
        {
            return service->plans.recordOf({host, 3306})->record.repair.has_value();
        }

        /// The picture of the servers, at the latest a minute after Baton reaches them again.
        QString withinAMinute(const QString &wanted)
        {
            while (servers.isBatonCutOff())
                VirtualTime::pass(1s);
            for (int second = 0; second < 60 && servers.picture() != wanted; ++second)
                VirtualTime::pass(1s);
            return servers.picture() == wanted ? wanted : service->described();
        }
    };

    static void addPolicies()
    {
        QTest::addColumn<int>("policy");
        QTest::newRow("lossless") << int(DurabilityPolicy::Lossless);
        QTest::newRow("strict") << int(DurabilityPolicy::Strict);
        QTest::newRow("unmanaged") << int(DurabilityPolicy::Unmanaged);
    }
    static DurabilityPolicy policyOfRow()
    {
        QFETCH(int, policy);
        return DurabilityPolicy(policy);
    }
    static inline const QString kWhole = u"a* b<a c<a"_s;

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void init() { setLogLevel(qEnvironmentVariableIsSet("BATON_LIFE") ? LogLevel::Info : LogLevel::Fatal); }
    void cleanup() { setLogLevel(LogLevel::Error); }

    void ioThreadsThatAFailoverStoppedAreStarted_data() { addPolicies(); }
    void ioThreadsThatAFailoverStoppedAreStarted()
    {
        Site site(policyOfRow());
        site.servers.kill(u"a"_s);
        site.isolateBaton(u"c"_s, [&site](const MemoryServer &c) {
            return c.link.receiver == Thread::Stopped && !site.service->recorded().isEmpty();
        });
        QCOMPARE(site.withinAMinute(u"b* c<b"_s), u"b* c<b"_s);
        QVERIFY(site.service->until([&site] { return !site.hasRepair(u"b"_s) && !site.hasRepair(u"c"_s); }));
    }

    void aRepairOutlivesTheProcess_data() { addPolicies(); }
    void aRepairOutlivesTheProcess()
    {
        Site site(policyOfRow());
        site.failMove();
        QVERIFY(site.hasRepair(u"c"_s));
        site.start(policyOfRow());
        site.set(u"c"_s, &MemoryServer::hangs, false);
        QCOMPARE(site.withinAMinute(kWhole), kWhole);
        QVERIFY(site.service->until([&site] { return !site.hasRepair(u"c"_s); }));
    }

    void aPauseStopsARepairAndAnOperatorOverridesIt()
    {
        Site site;
        site.failMove();
        QVERIFY(site.service->real.marking.disableGlobalRecoveries(u"dba"_s).ok());
        site.set(u"c"_s, &MemoryServer::hangs, false);
        VirtualTime::pass(1min);
        QCOMPARE(site.servers.picture(), u"a* b<a (c<a)"_s);
        QVERIFY(site.hasRepair(u"c"_s));
        QCOMPARE(site.service->make(u"stop-replica"_s, u"c"_s), QString());
        QVERIFY(site.service->real.marking.enableGlobalRecoveries(u"dba"_s).ok());
        VirtualTime::pass(1min);
        QVERIFY(site.servers.state(u"c"_s).link.stands() && !site.hasRepair(u"c"_s));
    }

    void aReplicaThatSomebodyHasRepointedIsLeftAlone()
    {
        Site site;
        site.failMove();
        site.servers.with(u"c"_s, [](MemoryServer &c) {
            c.link.source.host = u"b"_s;
            c.hangs = false;
        });
        QVERIFY(site.service->until([&site] { return !site.hasRepair(u"c"_s); }));
        QCOMPARE(site.servers.picture(), u"a* b<a (c<b)"_s);
    }

    void aRestoreDropsRepairs()
    {
        Site site;
        site.failMove();
        QVERIFY(site.hasRepair(u"c"_s));
        QVERIFY(ServerRecordTable(site.service->database).unconfirmAll(site.world.clock.wall()).ok());
        QVERIFY(!site.hasRepair(u"c"_s));
    }

    void aMasterThatASwitchoverLeftReadOnlyBecomesWritable_data() { addPolicies(); }
    void aMasterThatASwitchoverLeftReadOnlyBecomesWritable()
    {
        Site site(policyOfRow());
        std::thread switchover(
            [&site] { (void)site.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s); });
        site.isolateBaton(u"a"_s, [](const MemoryServer &a) { return a.isOn(u"read_only"_s); });
        switchover.join();
        QCOMPARE(site.withinAMinute(kWhole), kWhole);
        QCOMPARE(site.servers.mostWriters(), 1);
        QCOMPARE(site.servers.write(u"a"_s), 1);
    }

    void aRepairMakesNoSecondMaster()
    {
        Site site(DurabilityPolicy::Unmanaged);
        std::thread switchover(
            [&site] { (void)site.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s); });
        site.isolateBaton(u"a"_s, [](const MemoryServer &a) { return a.isOn(u"read_only"_s); });
        switchover.join();
        QVERIFY(site.hasRepair(u"a"_s));
        site.servers.with(u"b"_s, [](MemoryServer &b) {
            b.link = {};
            b.variables[u"read_only"_s] = u"OFF"_s;
        });
        VirtualTime::pass(3min);
        QCOMPARE(site.servers.mostWriters(), 1);
    }

    void aReplicaThatARollbackLeftWithoutGtidIsPromoted()
    {
        Site site(DurabilityPolicy::Lossless, u"a b"_s);
        site.servers.with(u"b"_s, [](MemoryServer &b) {
            b.stopReplication(false, true);
            b.lag = 8s;
        });
        QCOMPARE(site.servers.write(u"a"_s, 3), 3);
        site.servers.kill(u"a"_s);
        QVERIFY(site.awaitBetweenStatements(
            [&site] { return site.servers.state(u"b"_s).link.applier == Thread::Running; }));
        site.start(DurabilityPolicy::Lossless);
        QCOMPARE(site.withinAMinute(u"b*"_s), u"b*"_s);
        QCOMPARE(site.servers.state(u"b"_s).executed.count(), 3);
    }

    void aNewMasterThatWasUnreachableLosesItsSource()
    {
        Site site;
        site.servers.kill(u"a"_s);
        site.isolateBaton(u"b"_s, [](const MemoryServer &b) { return !b.isOn(u"read_only"_s); });
        QCOMPARE(site.withinAMinute(u"b* c<b"_s), u"b* c<b"_s);
    }

    void aFormerMasterWithADetachedSourceRejoins()
    {
        Site site;
        site.servers.kill(u"a"_s);
        site.awaitBetweenStatements([&site] { return !site.servers.state(u"b"_s).isOn(u"read_only"_s); });
        site.servers.kill(u"b"_s);
        QCOMPARE(site.withinAMinute(u"c*"_s), u"c*"_s);
        site.servers.start(u"b"_s);
        QCOMPARE(site.withinAMinute(u"b<c c*"_s), u"b<c c*"_s);
    }

    void aRejoinWaitsForASlowConnectionAndIsRepeated_data()
    {
        QTest::addColumn<int>("seconds");
        QTest::newRow("within its time limit") << 8;
        QTest::newRow("beyond it") << 40;
    }
    void aRejoinWaitsForASlowConnectionAndIsRepeated()
    {
        QFETCH(int, seconds);
        Site site;
        site.servers.kill(u"a"_s);
        QCOMPARE(site.withinAMinute(u"b* c<b"_s), u"b* c<b"_s);
        site.servers.with(u"a"_s, [seconds](MemoryServer &a) { a.handshake = std::chrono::seconds(seconds); });
        site.servers.start(u"a"_s);
        VirtualTime::pass(2min);
        QCOMPARE(site.servers.picture() == u"a<b b* c<b", seconds == 8);
        site.servers.with(u"a"_s, [](MemoryServer &a) { a.handshake = {}; });
        QCOMPARE(site.withinAMinute(u"a<b b* c<b"_s), u"a<b b* c<b"_s);
    }

    void aFailoverDoesNotWaitForARepair()
    {
        Site site(DurabilityPolicy::Lossless, u"a b c d"_s);
        site.servers.kill(u"a"_s);
        QCOMPARE(site.withinAMinute(u"b* c<b d<b"_s), u"b* c<b d<b"_s);
        VirtualTime::pass(10s);
        site.servers.with(u"a"_s, [](MemoryServer &a) { a.handshake = 14s; });
        site.servers.start(u"a"_s);
        QVERIFY(site.service->until([&site] { return site.servers.state(u"a"_s).link.exists(); }));
        VirtualTime::pass(3s);
        site.servers.with(u"a"_s, [](MemoryServer &a) { a.handshake = {}; });
        site.servers.kill(u"b"_s);
        VirtualTime::pass(5s);
        QCOMPARE(site.servers.picture().count(u'*'), 1);
    }

    void aCommandWaitsForARepairOfItsServer()
    {
        Site site;
        site.servers.kill(u"a"_s);
        QCOMPARE(site.withinAMinute(u"b* c<b"_s), u"b* c<b"_s);
        site.servers.with(u"a"_s, [](MemoryServer &a) { a.handshake = 8s; });
        site.servers.start(u"a"_s);
        QVERIFY(site.service->until([&site] { return site.servers.state(u"a"_s).link.exists(); }));
        QVERIFY(!site.service->plans.areFree({{u"a"_s, 3306}}).ok());
        QCOMPARE(site.service->make(u"stop-replica"_s, u"a"_s), QString());
        QCOMPARE(site.servers.picture(), u"(a<b) b* c<b"_s);
    }

    void replicasThatWaitToReconnectAreHurried_data() { addPolicies(); }
    void replicasThatWaitToReconnectAreHurried()
    {
        Site site(policyOfRow(), u"a b c"_s);
        QCOMPARE(site.service->make(u"relocate"_s, u"c"_s, u"b"_s), QString());
        site.servers.with(u"c"_s, [](MemoryServer &c) { c.connectRetry = 10min; });
        site.servers.kill(u"b"_s);
        site.servers.start(u"b"_s);
        VirtualTime::pass(20s);
        QCOMPARE(site.servers.state(u"c"_s).link.receiver == Thread::Running,
                 policyOfRow() != DurabilityPolicy::Unmanaged);
    }

    void aDamagedRelayLogIsReset_data() { addPolicies(); }
    void aDamagedRelayLogIsReset()
    {
        Site site(policyOfRow());
        QCOMPARE(site.service->make(u"stop-replica"_s, u"b"_s), QString());
        site.servers.with(u"c"_s, [](MemoryServer &c) {
            c.link.isDamaged = true;
            c.link.delay = 600;
        });
        site.servers.start(u"c"_s);
        VirtualTime::pass(1min);
        if (policyOfRow() == DurabilityPolicy::Unmanaged) {
            QVERIFY(site.servers.state(u"c"_s).link.stands());
            QCOMPARE(site.service->make(kRejoinCommand.toString(), u"c"_s), QString());
        }
        QCOMPARE(site.servers.picture(), u"a* (b<a) c<a"_s);
        QCOMPARE(site.servers.state(u"c"_s).link.delay, 600);
    }

    void aMasterWithoutReplicasIsMadeWritableAfterItsRestart()
    {
        Site site(DurabilityPolicy::Lossless, u"a b"_s);
        site.servers.kill(u"a"_s);
        QCOMPARE(site.withinAMinute(u"b*"_s), u"b*"_s);
        VirtualTime::pass(10s);
        site.servers.kill(u"b"_s);
        VirtualTime::pass(10s);
        site.servers.start(u"b"_s);
        QCOMPARE(site.withinAMinute(u"b*"_s), u"b*"_s);
    }

    void theOnlyReplicaIsTestedIfItsMasterHangs()
    {
        Site site(DurabilityPolicy::Lossless, u"a b"_s);
        site.set(u"a"_s, &MemoryServer::hangs, true);
        VirtualTime::pass(20s);
        QCOMPARE(site.servers.picture(), u"a* b*"_s);
    }

    void aHookBeforeASwitchoverDoesNotDelayARecovery_data()
    {
        QTest::addColumn<int>("policy");
        QTest::addColumn<bool>("restarts");
        QTest::newRow("dead") << int(DurabilityPolicy::Lossless) << false;
        QTest::newRow("restarted") << int(DurabilityPolicy::Strict) << true;
        QTest::newRow("no policy") << int(DurabilityPolicy::Unmanaged) << false;
    }
    void aHookBeforeASwitchoverDoesNotDelayARecovery()
    {
        QFETCH(bool, restarts);
        Site site(policyOfRow());
        bool isInHook = false;
        site.world.equip = [&isInHook](Environment &environment, const KilledFlag &) {
            environment.runHook = [&isInHook](const HookCommand &command) -> Result<HookExit> {
                isInHook = true;
                for (int second = 0; second < 55 && !command.mustStop(); ++second)
                    VirtualTime::pass(1s);
                isInHook = false;
                return command.mustStop() ? HookExit{} : HookExit{0};
            };
        };
        site.settings.preGracefulTakeoverProcesses = {u"wait"_s};
        site.start(policyOfRow());
        VirtualTime::pass(10s);
        QString said;
        std::jthread switchover([&] { said = site.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s); });
        VirtualTime::pass(15s);
        QVERIFY(isInHook);
        site.servers.kill(u"a"_s);
        if (restarts)
            site.servers.start(u"a"_s);
        VirtualTime::pass(15s);
        const bool hasPolicy = policyOfRow() != DurabilityPolicy::Unmanaged;
        QCOMPARE(isInHook, !hasPolicy);
        QCOMPARE(site.servers.picture().contains(u'*'), hasPolicy);
        switchover.join();
        QVERIFY2(!hasPolicy || said.contains(u"the master a:3306 does not respond"), qPrintable(said));
        const QString end = restarts ? kWhole : u"b* c<b"_s;
        QCOMPARE(site.withinAMinute(end), end);
    }

    void aSwitchoverByHandGetsNoSecondMaster_data()
    {
        QTest::addColumn<int>("policy");
        QTest::addColumn<bool>("isReset");
        QTest::addColumn<bool>("restarts");
        for (const DurabilityPolicy policy : {DurabilityPolicy::Lossless, DurabilityPolicy::Unmanaged}) {
            const QByteArray name = toString(policy).toUtf8();
            QTest::addRow("%s, unreachable, the old master restarts", name.data()) << int(policy) << true << true;
            QTest::addRow("%s, unreachable, the old master dies", name.data()) << int(policy) << true << false;
            QTest::addRow("%s, only stopped, the old master dies", name.data()) << int(policy) << false << false;
        }
    }
    void aSwitchoverByHandGetsNoSecondMaster()
    {
        QFETCH(bool, isReset);
        QFETCH(bool, restarts);
        Site site(policyOfRow());
        site.policy.recoverNonWriteableMaster = true;
        site.start(policyOfRow());
        site.servers.write(u"a"_s);
        VirtualTime::pass(10s);
        site.servers.with(u"a"_s, [](MemoryServer &a) { a.variables[u"read_only"_s] = u"ON"_s; });
        site.servers.with(u"b"_s, [isReset](MemoryServer &b) {
            b.stopReplication(true, true);
            if (isReset)
                b.link = {};
            b.variables[u"read_only"_s] = u"OFF"_s;
            b.commit();
        });
        VirtualTime::pass(20s);
        site.set(u"b"_s, &MemoryServer::hangs, isReset);
        VirtualTime::pass(15s);
        site.servers.kill(u"a"_s);
        if (restarts)
            site.servers.start(u"a"_s);
        VirtualTime::pass(40s);
        const QString said = site.service->described();
        QVERIFY2(site.servers.mostWriters() == 1, qPrintable(said));
        QVERIFY2(said.contains(isReset ? u"b:3306 is a writable master" : u"b:3306 is a writable replica"),
                 qPrintable(said));
        if (!restarts)
            return;
        site.servers.kill(u"b"_s);
        site.set(u"b"_s, &MemoryServer::hangs, false);
        site.servers.start(u"b"_s);
        VirtualTime::pass(40s);
        QCOMPARE(site.servers.picture(), u"a b c<a"_s); // `a` lacks the commit of `b`
    }

    void aPromotionByHandBetweenTwoProbesGetsNoSecondMaster_data()
    {
        QTest::addColumn<int>("policy");
        QTest::addColumn<QString>("how");
        QTest::addColumn<bool>("isPromotion");
        const auto row = [](DurabilityPolicy policy, const char *how, bool isPromotion) {
            QTest::addRow("%s, %s", qPrintable(toString(policy)), how)
                << int(policy) << QString::fromLatin1(how) << isPromotion;
        };
        row(DurabilityPolicy::Lossless, "IO and SQL stopped", true);
        row(DurabilityPolicy::Lossless, "still replicating", true);
        row(DurabilityPolicy::Lossless, "in downtime, long before", false);
        row(DurabilityPolicy::Unmanaged, "IO and SQL stopped", true);
        row(DurabilityPolicy::Unmanaged, "SQL stopped", true);
        row(DurabilityPolicy::Unmanaged, "IO and SQL stopped, long before", false);
        row(DurabilityPolicy::Unmanaged, "SQL stopped, long before", false);
        row(DurabilityPolicy::Unmanaged, "still replicating", false);
    }
    void aPromotionByHandBetweenTwoProbesGetsNoSecondMaster()
    {
        QFETCH(QString, how);
        QFETCH(bool, isPromotion);
        Site site(policyOfRow());
        site.servers.write(u"a"_s);
        if (how.contains(u"downtime"))
            QVERIFY(
                site.service->real.marking.beginDowntime(u"dba"_s, {u"c"_s, 3306}, u"dba"_s, u"reports"_s, 1h).ok());
        VirtualTime::pass(10s);
        site.servers.with(u"c"_s, [&how](MemoryServer &c) {
            c.stopReplication(how.contains(u"IO"), how.contains(u"SQL"));
            c.variables[u"read_only"_s] = u"OFF"_s;
        });
        if (how.endsWith(u"long before")) {
            site.servers.write(u"a"_s);
            VirtualTime::pass(30s);
        }
        site.servers.kill(u"a"_s);
        VirtualTime::pass(40s);
        const QString said = site.service->described();
        QVERIFY2(site.servers.picture().contains(u"b*") != isPromotion, qPrintable(said));
        QCOMPARE(said.contains(u"c:3306 is a writable replica"), isPromotion);
    }

    void aReplicaThatHasTakenWritesSinceTheMasterDiedGetsNoSecondMaster()
    {
        Site site(DurabilityPolicy::Unmanaged);
        site.servers.write(u"a"_s);
        QVERIFY(site.service->real.marking.disableGlobalRecoveries(u"dba"_s).ok());
        VirtualTime::pass(10s);
        site.servers.kill(u"a"_s);
        VirtualTime::pass(10s);
        site.servers.with(u"c"_s, [](MemoryServer &c) { c.variables[u"read_only"_s] = u"OFF"_s; });
        QCOMPARE(site.servers.write(u"c"_s), 1);
        QVERIFY(site.service->real.marking.enableGlobalRecoveries(u"dba"_s).ok());
        VirtualTime::pass(40s);
        QVERIFY2(site.servers.mostWriters() == 1, qPrintable(site.service->described()));
    }

    void aRejoinDoesNotAskAReplicaThatHasJustHung()
    {
        Site site(DurabilityPolicy::Unmanaged);
        site.servers.write(u"a"_s);
        QCOMPARE(site.service->make(u"reset-replica"_s, u"c"_s), QString());
        site.set(u"b"_s, &MemoryServer::hangs, true);
        QCOMPARE(site.service->make(kRejoinCommand.toString(), u"c"_s, u"a"_s), QString());
    }

    void aFormerMasterThatReplicatedAllAlongIsNotSaidToBeBack()
    {
        Site site;
        QCOMPARE(site.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s), QString());
        const LogLines log;
        for (int seconds = 20; seconds < 29; seconds += 3) {
            site.servers.cutOffBatonAt(1, std::chrono::seconds(seconds));
            VirtualTime::pass(1min);
        }
        QCOMPARE(site.servers.picture(), u"a<b b* c<b"_s);
        QCOMPARE(log.all().filter(u"the demoted master"_s), QStringList());
    }
};

BATON_TEST(TstRepairsInMemory)
#include "tst_repairsinmemory.moc"
