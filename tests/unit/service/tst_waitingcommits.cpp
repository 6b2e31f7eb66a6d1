// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/service/policysite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Under a policy, commits do not wait because of Baton, and the policy is kept while a plan is open.
class TstWaitingCommits : public QObject
{
    Q_OBJECT

    struct Site : PolicySite {
        explicit Site(DurabilityPolicy wanted = DurabilityPolicy::Lossless, const QString &hosts = u"a b c"_s)
            : PolicySite(wanted, hosts)
        {
            settings.postMasterFailoverProcesses = {u"after"_s};
            settings.preGracefulTakeoverProcesses = {u"before"_s};
            world.equip = [this](Environment &environment, const KilledFlag &) {
                environment.runHook = [this](const HookCommand &command) -> Result<HookExit> {
                    hook = command.text;
                    VirtualTime::pass(command.text == slowHook ? 50s : 0s);
                    hook.clear();
                    return HookExit{0};
                };
            };
            start(wanted);
            VirtualTime::pass(10s);
        }
        ~Site() { service.reset(); }
        Q_DISABLE_COPY_MOVE(Site)

        bool waits(const QString &host) { return servers.state(host).awaitsReplicas(); }
        /// Without Baton's request for an acknowledgement, which waits too.
        qsizetype waitingClients(const QString &host)
        {
            return std::ranges::count(servers.state(host).waiting, true, &MemoryServer::Commit::isOfApplication);
        }

        QString slowHook, hook;
    };

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void init() { setLogLevel(qEnvironmentVariableIsSet("BATON_LIFE") ? LogLevel::Info : LogLevel::Fatal); }
    void cleanup() { setLogLevel(LogLevel::Error); }

    void theMasterGoesOnAloneIfAcknowledgementsAreLost_data()
    {
        QTest::addColumn<int>("seconds");
        QTest::newRow("by default") << 3;
        QTest::newRow("DurabilityAloneAfterSeconds") << 20;
    }
    void theMasterGoesOnAloneIfAcknowledgementsAreLost()
    {
        QFETCH(int, seconds);
        Site site;
        site.policy.durability.aloneAfter = std::chrono::seconds(seconds);
        site.start(DurabilityPolicy::Lossless);
        VirtualTime::pass(10s);
        for (const QString &host : {u"b"_s, u"c"_s})
            site.set(host, &MemoryServer::losesAcknowledgements, true);
        QCOMPARE(site.servers.write(u"a"_s, 3), 0);
        VirtualTime::pass(std::chrono::seconds(seconds - 1));
        QCOMPARE(site.waitingClients(u"a"_s), 3);
        VirtualTime::pass(std::chrono::seconds(seconds / 2 + 4));
        QCOMPARE(site.servers.state(u"a"_s).waiting.size(), 0);
    }

    void underStrictALostAcknowledgementIsRequestedAgain()
    {
        Site site(DurabilityPolicy::Strict, u"a b"_s);
        site.set(u"b"_s, &MemoryServer::losesAcknowledgements, true);
        QCOMPARE(site.servers.write(u"a"_s, 3), 0);
        VirtualTime::pass(30s);
        QCOMPARE(site.waitingClients(u"a"_s), 3);
        site.set(u"b"_s, &MemoryServer::losesAcknowledgements, false);
        VirtualTime::pass(10s);
        QVERIFY(site.servers.state(u"a"_s).waiting.isEmpty() && site.waits(u"a"_s));
    }

    void goingOnAloneWaitsForNoHookOfAFailover()
    {
        Site site;
        site.slowHook = u"after"_s;
        site.servers.kill(u"a"_s);
        QVERIFY(site.service->until([&site] { return site.hook == u"after"; }));
        site.servers.kill(u"c"_s);
        VirtualTime::pass(8s);
        QCOMPARE(site.hook, u"after"_s);
        QCOMPARE(site.servers.write(u"b"_s), 1);
    }

    void goingOnAloneWaitsForNoHookOfASwitchover()
    {
        Site site(DurabilityPolicy::Lossless, u"a b"_s);
        site.slowHook = u"before"_s;
        std::thread switchover(
            [&site] { (void)site.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s); });
        const bool isInHook = site.service->until([&site] { return site.hook == u"before"; });
        site.servers.kill(u"b"_s);
        VirtualTime::pass(8s);
        const int written = site.servers.write(u"a"_s);
        switchover.join();
        QVERIFY(isInHook);
        QCOMPARE(written, 1);
    }

    void whatBatonSeesDuringAHookCounts()
    {
        Site site;
        site.slowHook = u"after"_s;
        site.servers.kill(u"a"_s);
        QVERIFY(site.service->until([&site] { return site.hook == u"after"; }));
        site.servers.refuse(u"SET GLOBAL rpl_semi_sync"_s, 1000); // Baton cannot switch it on again
        site.servers.with(u"b"_s, [](MemoryServer &b) {
            b.variables[b.isMariaDb() ? u"rpl_semi_sync_master_enabled"_s : u"rpl_semi_sync_source_enabled"_s] =
                u"OFF"_s;
        });
        VirtualTime::pass(6s);
        site.set(u"c"_s, &MemoryServer::isCutOff, true);
        QCOMPARE(site.servers.write(u"b"_s, 5), 5);
        site.servers.kill(u"b"_s);
        site.servers.refuse({}, 0);
        site.set(u"c"_s, &MemoryServer::isCutOff, false);
        VirtualTime::pass(2min);
        QCOMPARE(site.servers.picture(), u"(c<b)"_s);
    }

    void theMasterGoesOnAloneBeforeItsLastReplicaStops()
    {
        Site site(DurabilityPolicy::Lossless, u"a b"_s);
        bool hasWaited = false;
        site.servers.observe(this, [&hasWaited, waits = true](const MemoryServer &one) mutable {
            waits = one.key.host == u"a" ? one.awaitsReplicas() : waits;
            hasWaited = hasWaited || (one.key.host == u"b" && waits && !one.link.acknowledges);
        });
        const Result<Plan> plan = site.service->changes.preview({u"stop-replica"_s, {u"b"_s, 3306}});
        const QString said = site.service->make(u"stop-replica"_s, u"b"_s);
        VirtualTime::pass(10s);
        site.servers.observe(this, {});
        QVERIFY(plan.ok() && plan->warnings.contains(u"a:3306 will commit alone until a replica can acknowledge"));
        QCOMPARE(said, QString());
        QVERIFY(!hasWaited);
        QCOMPARE(site.state(u"a"_s), u"alone"_s);
        QCOMPARE(site.service->make(u"start-replica"_s, u"b"_s), QString());
        QCOMPARE(site.becomes(u"a"_s, u"protected b"_s), u"protected b"_s);
    }

    void forgettingAClusterEndsItsPolicy()
    {
        Site site;
        QVERIFY(site.service->real.durability.endPolicy({u"a"_s, 3306}));
        VirtualTime::pass(5s);
        QVERIFY(!site.waits(u"a"_s));
    }

    void aPolicyDoesNotEndDuringASwitchover()
    {
        Site site;
        site.slowHook = u"before"_s;
        std::thread switchover(
            [&site] { (void)site.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s); });
        const bool isInHook = site.service->until([&site] { return site.hook == u"before"; });
        VirtualTime::pass(45s);
        const bool isEnded = site.service->real.durability.endPolicy({u"a"_s, 3306});
        switchover.join();
        QVERIFY(isInHook && !isEnded);
    }

    void anOldMasterIsSeenInItsClusterDuringAHook()
    {
        Site site;
        site.slowHook = u"after"_s;
        site.policy.instancePoll = 30s;
        site.start(DurabilityPolicy::Lossless);
        QCOMPARE(site.becomes(u"a"_s, u"protected b c"_s), u"protected b c"_s);
        std::thread switchover(
            [&site] { (void)site.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s); });
        const bool isInHook = site.service->until([&site] { return site.hook == u"after"; });
        VirtualTime::pass(2s);
        const QString state = site.state(u"b"_s);
        const bool isMember = site.service->watch.fleet()->clusterOf({u"b"_s, 3306})->find({u"a"_s, 3306}) != nullptr;
        switchover.join();
        QVERIFY(isInHook && isMember);
        QCOMPARE(state, u"protected a c"_s);
    }

    void aStopSaysThatCommitsWillWait()
    {
        Site site(DurabilityPolicy::Strict, u"a b"_s);
        const ChangeEnd end = site.service->changes.carryOut({u"stop-replica"_s, {u"b"_s, 3306}});
        QVERIFY(end.status.ok());
        QVERIFY2(end.plan.summary.contains(u"commits on a:3306 will wait"), qPrintable(end.plan.summary));
    }

    void aMasterWithWaitingCommitsKeepsItsPolicy()
    {
        Site site(DurabilityPolicy::Strict, u"a b"_s);
        site.set(u"b"_s, &MemoryServer::losesAcknowledgements, true);
        QCOMPARE(site.servers.write(u"a"_s), 0);
        VirtualTime::pass(10s);
        QVERIFY(!site.service->real.durability.endPolicy({u"a"_s, 3306}));
        QVERIFY(site.waits(u"a"_s));
        QVERIFY(warningOfForget(*site.service->watch.fleet()->find({u"a"_s, 3306})).contains(u"SET GLOBAL"));
    }

    void aReplacedMasterKeepsItsTimeout()
    {
        Site site;
        site.set(u"a"_s, &MemoryServer::isFar, true);
        QCOMPARE(site.service->becomes(u"a* b* c<b"_s), u"a* b* c<b"_s);
        VirtualTime::pass(5s);
        QVERIFY(!site.service->real.durability.endPolicy({u"a"_s, 3306}));
        QCOMPARE(warningOfForget(*site.service->watch.fleet()->find({u"a"_s, 3306})), QString());
    }
};

BATON_TEST(TstWaitingCommits)
#include "tst_waitingcommits.moc"
