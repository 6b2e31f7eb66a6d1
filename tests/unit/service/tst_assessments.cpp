// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/service/assessedsite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// The verdict of a whole service on servers in memory.
class TstAssessments : public QObject
{
    Q_OBJECT

    using Site = AssessedSite;

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void init() { setLogLevel(LogLevel::Fatal); }
    void cleanup() { setLogLevel(LogLevel::Error); }

    void theCauseComesWithItsConsequences()
    {
        Site site;
        QCOMPARE(site.verdict(), u"ok");
        site.stop(u"b"_s);
        QCOMPARE(site.verdict(), u"warning, not-replicating b");
        QVERIFY(site.last.problems.first().consequences.isEmpty());
        site.servers.kill(u"c"_s);
        QCOMPARE(site.verdict(), u"not-ready, not-replicating b, replica-down c");
        QCOMPARE(site.last.problems.first().consequences.last().code(), u"failover-unproven");
        QCOMPARE(site.followAdvice(), u"");
        QCOMPARE(site.verdict(), u"warning, replica-down c");
        site.servers.start(u"c"_s);
        QCOMPARE(site.verdict(), u"ok");
    }

    void withoutAPolicyDeadReplicasAreTheOnlyProblemsToo()
    {
        Site site(DurabilityPolicy::Unmanaged);
        QCOMPARE(site.verdict(), u"ok");
        site.servers.kill(u"b"_s);
        site.servers.kill(u"c"_s);
        QCOMPARE(site.verdict(), u"not-ready, replica-down b, replica-down c");
    }

    void waitingCommitsComeFirst()
    {
        Site site(DurabilityPolicy::Strict, u"a b"_s);
        QCOMPARE(site.verdict(), u"ok");
        site.servers.kill(u"b"_s);
        QCOMPARE(site.servers.write(u"a"_s), 0);
        QCOMPARE(site.verdict(), u"failed, analysis a, replica-down b");
    }

    void aMoveBelowAStoppedReplicaIsNotAllClear()
    {
        Site site(DurabilityPolicy::Unmanaged);
        site.servers.with(u"b"_s, [](MemoryServer &server) { server.stopReplication(false, true); });
        QCOMPARE(site.verdict(), u"warning, not-replicating b");
        const Result<Plan> plan = site.service->changes.preview({u"relocate"_s, {u"c"_s, 3306}, {u"b"_s, 3306}});
        QCOMPARE(plan->warningReasons.value(plan->warnings.value(0)).code(), u"stopped-source");
    }

    void aWritableOldMasterIsOneProblemAndItsOwnRowsAreErrant()
    {
        Site site(DurabilityPolicy::Unmanaged);
        site.policy.rejoinOldMaster = false;
        site.start(DurabilityPolicy::Unmanaged);
        site.servers.write(u"a"_s);
        QCOMPARE(site.verdict(), u"ok");
        site.servers.kill(u"a"_s);
        QCOMPARE(site.verdict(), u"warning, old-master-down a");
        site.servers.start(u"a"_s);
        QCOMPARE(site.verdict(), u"warning, old-master-detached a");
        site.servers.with(u"a"_s, [](MemoryServer &server) {
            server.variables[u"read_only"_s] = server.variables[u"super_read_only"_s] = u"OFF"_s;
        });
        QCOMPARE(site.servers.write(u"a"_s), 1);
        QVERIFY2(!site.verdict().contains(u"failover-blocked"), qPrintable(site.verdict()));
        QVERIFY(site.last.servers.value({u"a"_s, 3306}).roles.contains(u"errant"));
    }

    void aRefusedFailoverHasItsRiskyCommandApart()
    {
        Site site;
        QCOMPARE(site.verdict(), u"ok");
        site.servers.kill(u"c"_s);
        site.servers.kill(u"a"_s);
        QCOMPARE(site.verdict(), u"failed, analysis a, recovery-blocked a, replica-down c");
        const ClusterProblem refusal = site.last.problems.at(1);
        QVERIFY(refusal.commands.isEmpty());
        QVERIFY(refusal.riskyCommand.value().options.contains(u"accept-loss"_s));
        QCOMPARE(refusal.price.code(), u"may-lose-rows");
        QCOMPARE(site.last.adviceAt(), 1);
    }

    void anOldMasterAndALostReplicaStayInTheirCluster()
    {
        Site site(DurabilityPolicy::Unmanaged, u"a b c d"_s);
        site.policy.rejoinOldMaster = false;
        site.start(DurabilityPolicy::Unmanaged);
        site.servers.write(u"a"_s);
        QCOMPARE(site.verdict(), u"ok");
        site.servers.kill(u"d"_s);
        site.servers.kill(u"a"_s);
        QCOMPARE(site.verdict(), u"warning, old-master-down a, lost-replica-down d");
        site.servers.start(u"a"_s);
        QCOMPARE(site.verdict(), u"warning, old-master-detached a, lost-replica-down d");
        QCOMPARE(site.followAdvice(), u"");
        site.servers.start(u"d"_s);
        QCOMPARE(site.verdict(), u"ok");
    }

    void aDetachedReplicaIsNotSentBackToAReplacedMaster()
    {
        Site site;
        site.servers.write(u"a"_s);
        QCOMPARE(site.verdict(), u"ok");
        QCOMPARE(site.service->make(u"detach-replica-master-host"_s, u"c"_s), u"");
        QCOMPARE(site.verdict(), u"warning, detached-replica c");
        QCOMPARE(site.last.problems.first().commands.first().name, u"reattach-replica-master-host");
        site.servers.kill(u"a"_s);
        const QString verdict = site.verdict();
        QVERIFY2(verdict.contains(u"detached-replica c"), qPrintable(verdict));
        site.last.problems.removeIf([](const ClusterProblem &one) { return one.what.code() != u"detached-replica"; });
        QCOMPARE(site.followAdvice(), u"");
        QCOMPARE(site.servers.picture(), u"b* c<b");
    }

    /// It would fetch what only the old master has.
    void aStoppedReplicaOfAReplacedMasterIsNotStarted()
    {
        Site site(DurabilityPolicy::Unmanaged);
        site.policy.rejoinOldMaster = false;
        site.start(DurabilityPolicy::Unmanaged);
        site.servers.write(u"a"_s);
        QCOMPARE(site.verdict(), u"ok");
        site.servers.kill(u"c"_s);
        site.servers.kill(u"a"_s);
        QCOMPARE(site.verdict(), u"not-ready, old-master-down a, lost-replica-down c");
        const Services &real = site.service->real;
        site.servers.start(u"a"_s);
        site.servers.start(u"c"_s);
        site.stop(u"c"_s);
        site.servers.with(u"c"_s, [](MemoryServer &c) { c.commit(); }); // so that Baton does not move it
        (void)site.verdict();
        const Clusters clusters(real.watched, site.policy);
        const Explanation told =
            *Analysing(real.watched, clusters).explain(InstanceKey{u"c"_s, 3306}, real.backendSync.node(), site.policy);
        const QList<ClusterProblem> problems = assess(told, OpenItems()).problems;
        const auto stopped =
            std::ranges::find_if(problems, [](const auto &one) { return one.what.code() == u"not-replicating"; });
        QVERIFY(stopped != problems.end());
        QVERIFY(stopped->commands.isEmpty());
    }

    void aLossStaysUntilItIsAcknowledged()
    {
        Site site(DurabilityPolicy::Unmanaged);
        site.servers.write(u"a"_s);
        QCOMPARE(site.verdict(), u"ok");
        const auto cutOff = [&site](bool is) {
            site.set(u"b"_s, &MemoryServer::isCutOff, is);
            site.set(u"c"_s, &MemoryServer::isCutOff, is);
        };
        cutOff(true);
        site.servers.write(u"a"_s, 32);
        VirtualTime::pass(10s);
        site.servers.kill(u"a"_s);
        cutOff(false);
        VirtualTime::pass(10s);
        QCOMPARE(site.service->recover(u"a"_s), u"");
        QCOMPARE(site.verdict(), u"warning, lost-transactions a, old-master-down a");
        QCOMPARE(site.service->make(u"graceful-master-takeover-auto"_s, u"b"_s, u"c"_s), u"");
        site.world.clock.pass(2h);
        QCOMPARE(site.verdict(), u"warning, lost-transactions a, old-master-down a");
        QCOMPARE(site.last.problems.first().what.args().last(), u"32 transactions");
        AckScope scope;
        scope.key = {u"a"_s, 3306};
        QVERIFY(site.service->real.marking.acknowledge(u"dba"_s, scope, u"checked"_s).ok());
        QCOMPARE(site.verdict(), u"warning, old-master-down a");
    }

    void liftingABlockerIsTheSecondChoiceIfTheFailoverCanLoseRows()
    {
        for (const DurabilityPolicy policy : {DurabilityPolicy::Unmanaged, DurabilityPolicy::Lossless}) {
            Site site(policy);
            site.servers.write(u"a"_s);
            QCOMPARE(site.verdict(), u"ok");
            QVERIFY(site.service->real.marking.beginDowntime(u"dba"_s, {u"a"_s, 3306}, u"dba"_s, u"work"_s, 1h).ok());
            VirtualTime::pass(5s);
            site.servers.kill(u"a"_s);
            QVERIFY(site.verdict().endsWith(u"recovery-blocked a"));
            const ClusterProblem &blocker = site.last.problems.last();
            QCOMPARE(blocker.riskyCommand.value_or(blocker.commands.value(0)).name, u"end-downtime");
            QCOMPARE(blocker.commands.isEmpty(), policy == DurabilityPolicy::Unmanaged);
        }
    }

    void doingAsAdvisedEndsAllProblems_data()
    {
        QTest::addColumn<quint32>("seed");
        for (quint32 seed = 1; seed <= 6; ++seed)
            QTest::addRow("%u", seed) << seed;
    }
    void doingAsAdvisedEndsAllProblems()
    {
        QFETCH(quint32, seed);
        QRandomGenerator random(seed);
        Site site(DurabilityPolicy(seed % 3), u"a b c d"_s);
        QCOMPARE(site.verdict(), u"ok");
        QCOMPARE(site.servers.write(u"a"_s), 1);
        for (int count = 0; count < 4; ++count)
            site.disturb(random);
        QStringList verdicts;
        while ((verdicts << site.verdict()).last() != u"ok") {
            QVERIFY2(verdicts.size() < 8, qPrintable(verdicts.join(u'\n')));
            for (const ClusterProblem &problem : std::as_const(site.last.problems)) {
                if (problem.action.code() == u"start-server")
                    site.servers.start(problem.servers.first().host);
                for (const AdvisedCommand &command : problem.commands)
                    QCOMPARE(runPrinted(*site.service, command), u"");
            }
        }
        QVERIFY(verdicts.size() > 1);
        QCOMPARE(site.servers.picture().count(u'*'), 1);
        QVERIFY(site.servers.write(u"a"_s) > 0);
        VirtualTime::pass(2s);
        for (const QString &host : site.world.hosts)
            QCOMPARE(site.servers.state(host).executed.toString(), site.servers.state(u"a"_s).executed.toString());
    }

    void aPreviewSaysWhatTheServersShowAfterwards()
    {
        Site site;
        QCOMPARE(site.verdict(), u"ok");
        site.servers.write(u"a"_s);
        QCOMPARE(site.preview(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s), u"stops-writes protected");
        QCOMPARE(site.preview(u"reset-replica"_s, u"c"_s), u"resets-replication protected leaves-cluster");
        QCOMPARE(site.preview(u"relocate"_s, u"c"_s, u"b"_s), u"harmless protected");
        QCOMPARE(site.service->make(u"relocate"_s, u"c"_s, u"b"_s), u"");
        QCOMPARE(site.verdict(), u"ok");
        QVERIFY(site.preview(u"set-writeable"_s, u"c"_s).startsWith(u"adds-writer two-writers"));
        QVERIFY(site.service->changes.preview({u"set-writeable"_s, {u"c"_s, 3306}})
                    ->warnings.join(u" ")
                    .contains(u"a:3306 accepts writes"));
        QCOMPARE(site.preview(u"stop-replica"_s, u"b"_s), u"ends-protection unprotected not-replicating");
        QCOMPARE(site.service->make(u"stop-replica"_s, u"b"_s), u"");
        QCOMPARE(site.verdict(), u"not-ready, not-replicating b");
        QCOMPARE(site.preview(u"start-replica"_s, u"b"_s), u"harmless protected");
    }

    void aPreviewSaysThatCommitsWillWait()
    {
        Site site(DurabilityPolicy::Strict, u"a b"_s);
        QCOMPARE(site.verdict(), u"ok");
        QCOMPARE(site.preview(u"stop-replica"_s, u"b"_s).section(u' ', 0, 1), u"blocks-commits unprotected");
        QCOMPARE(site.service->make(u"stop-replica"_s, u"b"_s), u"");
        QCOMPARE(site.servers.write(u"a"_s), 0);
    }

    void aMasterWithTheBackendIsNotReplaced()
    {
        Site site(DurabilityPolicy::Unmanaged);
        site.policy.backendServer = {u"a"_s, 3306};
        site.start(DurabilityPolicy::Unmanaged);
        QCOMPARE(site.verdict(), u"not-ready, failover-blocked a");
        QVERIFY(site.preview(u"graceful-master-takeover-auto"_s, u"a"_s).contains(u"holds Baton's backend"));
    }

    void aPromotionThatIsLeftToHooksCanBeFinishedAsAdvised()
    {
        Site site(DurabilityPolicy::Unmanaged, u"a b"_s);
        QStringList hooks;
        site.world.equip = [&hooks](Environment &environment, const KilledFlag &) {
            environment.runHook = [&hooks](const HookCommand &command) {
                hooks << command.text;
                return Result<HookExit>(HookExit{0});
            };
        };
        site.policy.applyPromotion = false;
        site.settings.postMasterFailoverProcesses = {u"promote {successorHost} {isSuccessful}"_s};
        site.start(DurabilityPolicy::Unmanaged);
        site.servers.write(u"a"_s);
        VirtualTime::pass(10s);
        site.servers.kill(u"a"_s);
        QCOMPARE(site.verdict(), u"failed, promotion-unfinished b");
        QCOMPARE(hooks, QStringList{u"promote b true"_s});
        QCOMPARE(site.followAdvice(), u"");
        QCOMPARE(site.verdict(), u"not-ready, old-master-down a");
        QCOMPARE(site.servers.picture(), u"b*");
    }

    void anUnfinishedPromotionWaitsForTheRowsOfTheReturnedMaster()
    {
        Site site(DurabilityPolicy::Unmanaged, u"a b"_s);
        site.policy.applyPromotion = false;
        site.start(DurabilityPolicy::Unmanaged);
        site.servers.write(u"a"_s);
        VirtualTime::pass(10s);
        site.servers.kill(u"a"_s);
        QCOMPARE(site.verdict(), u"failed, promotion-unfinished b");
        site.servers.start(u"a"_s);
        site.servers.with(u"a"_s, [](MemoryServer &server) { server.variables[u"read_only"_s] = u"OFF"_s; });
        QCOMPARE(site.servers.write(u"a"_s), 1);
        site.servers.with(u"a"_s, [](MemoryServer &server) { server.variables[u"read_only"_s] = u"ON"_s; });
        for (const QString &action : {u"catch-up-first"_s, u"finish-promotion"_s}) {
            QCOMPARE(site.verdict(), u"failed, promotion-unfinished b");
            QCOMPARE(site.last.problems.first().action.code(), action);
            QCOMPARE(site.followAdvice(), u"");
        }
        QCOMPARE(site.servers.state(u"b"_s).executed.toString(), site.servers.state(u"a"_s).executed.toString());
        QCOMPARE(site.servers.write(u"b"_s), 1);
    }

    void aClusterWithoutAWritableServerPages_data()
    {
        QTest::addColumn<QString>("code");
        QTest::newRow("nobody promotes") << "promotion-unfinished";
        QTest::newRow("the replicas are stopped too") << "master-read-only";
    }
    void aClusterWithoutAWritableServerPages()
    {
        QFETCH(QString, code);
        Settings settings = MemorySite::settings();
        settings.policy.applyPromotion = false;
        MemoryShop shop(settings);
        if (code == u"master-read-only") {
            shop.world.servers.with(u"a"_s, [](MemoryServer &server) { server.variables[u"read_only"_s] = u"ON"_s; });
            for (const QString &host : {u"b"_s, u"c"_s})
                shop.world.servers.with(host, [](MemoryServer &server) { server.stopReplication(true, true); });
        } else {
            shop.world.servers.kill(u"a"_s);
        }
        VirtualTime::pass(60s);
        QCOMPARE(shop.service->real.assessments.all().first().problems.first().what.code(), code);
        QVERIFY(std::ranges::any_of(shop.site.pager.events(), [](const QJsonObject &event) {
            return event[u"type"] == u"alert.problem"_s && event[u"data"][u"severity"] == u"critical"_s;
        }));
    }

    void aFailoverPagesOnlyWhenItIsOverdue_data()
    {
        QTest::addColumn<int>("seconds");
        QTest::newRow("slow") << 25;
        QTest::newRow("overdue") << 55;
    }
    void aFailoverPagesOnlyWhenItIsOverdue()
    {
        QFETCH(int, seconds);
        Settings settings = MemorySite::settings();
        settings.preFailoverProcesses = QStringList(seconds > 30 ? 2 : 1, u"announce"_s);
        settings.policy.hasHooksBeforeFailover = true;
        MemoryShop shop(settings);
        shop.site.failoverHookTime = seconds * 1s;
        shop.world.servers.kill(u"a"_s);
        VirtualTime::pass(22s);
        QCOMPARE(shop.service->real.assessments.all().first().problems.first().what.code(), u"failover-running");
        const auto namesHook = [&shop](QStringView code) {
            return std::ranges::contains(shop.service->real.assessments.all().first().problems,
                                         Phrase(code, {u"PreFailoverProcesses"_s}), &ClusterProblem::action);
        };
        QVERIFY(namesHook(u"await-hook"));
        QCOMPARE(shop.site.openAlerts(), QStringList());
        VirtualTime::pass(50s);
        const auto isProblem = [](const QJsonObject &event) { return event[u"type"] == u"alert.problem"_s; };
        QCOMPARE(std::ranges::any_of(shop.site.pager.events(), isProblem), seconds > 30);
        QCOMPARE(namesHook(u"check-hook"), seconds > 30);
    }

    void aReplicaThatWasResetStaysInItsCluster()
    {
        MemoryShop shop;
        shop.world.servers.with(u"c"_s, [](MemoryServer &server) { server.link = {}; });
        VirtualTime::pass(60s);
        const QList<Assessment> all = shop.service->real.assessments.all();
        QCOMPARE(all.size(), 1);
        QVERIFY(all.first().state() == ClusterState::Warning);
        QCOMPARE(all.first().problems.first().what.code(), u"reset-replica");
        QCOMPARE(shop.site.openAlerts(), QStringList{u"alert.replica c"_s});
        QCOMPARE(runPrinted(*shop.service, all.first().problems.first().commands.first()), u"");
        VirtualTime::pass(60s);
        QVERIFY(shop.service->real.assessments.all().first().state() == ClusterState::Ok);
        QCOMPARE(shop.site.openAlerts(), QStringList());
    }

    void aServerWithHalfACopyIsOnlyRebuilt_data()
    {
        QTest::addColumn<bool>("hasSource");
        QTest::newRow("a copy of a replica") << true;
        QTest::newRow("a copy of the master") << false;
    }
    void aServerWithHalfACopyIsOnlyRebuilt()
    {
        QFETCH(bool, hasSource);
        Site site;
        QCOMPARE(site.verdict(), u"ok");
        site.stop(u"b"_s);
        if (!hasSource)
            site.servers.with(u"b"_s, [](MemoryServer &b) { b.link = {}; });
        QVERIFY(site.service->real.decisionLog
                    .submit(decision::putTag(u"node"_s, site.world.clock.wall(), {u"b"_s, 3306}, kSkippedTag.toString(),
                                             kUnfinishedRebuild.toString()))
                    .applied());
        QCOMPARE(site.verdict(), u"warning, unfinished-rebuild b");
        QVERIFY(site.last.problems.first().commands.isEmpty());
        QVERIFY(site.service->make(hasSource ? u"start-replica"_s : u"set-writeable"_s, u"b"_s)
                    .contains(u"its rebuild has not finished"));
        const Result<Plan> again = site.service->changes.preview({u"rebuild"_s, {u"b"_s, 3306}});
        QVERIFY(again.ok() || again.error().reason.code() == u"no-clone");
    }

    void aResetReplicaIsNoMasterUntilSomebodyPromotesIt()
    {
        Site site(DurabilityPolicy::Lossless, u"a b"_s);
        site.policy.recoverNonWriteableMaster = true;
        site.start(DurabilityPolicy::Lossless);
        site.servers.write(u"a"_s);
        QCOMPARE(site.verdict(), u"ok");
        site.servers.with(u"b"_s, [](MemoryServer &server) { server.link = {}; });
        QCOMPARE(site.verdict(), u"not-ready, reset-replica b");
        site.servers.kill(u"a"_s);
        QVERIFY(site.verdict().endsWith(u" a, reset-replica-cannot-rejoin b"));
        QCOMPARE(site.service->make(u"set-writeable"_s, u"b"_s), u"");
        VirtualTime::pass(10s);
        site.servers.start(u"a"_s);
        VirtualTime::pass(60s);
        QVERIFY(site.servers.state(u"a"_s).isOn(u"read_only"_s));
        QCOMPARE(site.servers.picture(), u"a<b b*");
        QCOMPARE(site.verdict(), u"ok");
    }

    void promotingAResetReplicaWarnsOfWhatItLacks()
    {
        Site site(DurabilityPolicy::Unmanaged, u"a b"_s);
        site.servers.write(u"a"_s);
        QCOMPARE(site.verdict(), u"ok");
        site.servers.with(u"b"_s, [](MemoryServer &server) { server.link = {}; });
        site.servers.write(u"a"_s);
        QCOMPARE(site.verdict(), u"not-ready, reset-replica b");
        site.servers.kill(u"a"_s);
        QVERIFY(site.verdict().startsWith(u"failed"));
        QVERIFY(site.service->changes.preview({u"set-writeable"_s, {u"b"_s, 3306}})
                    ->warnings.contains(u"b:3306 lacks transactions of its former master a:3306, at least 1"));
    }

    void aServerWithoutFreeConnectionsIsAProblem()
    {
        Site site;
        VirtualTime::pass(20s); // beginning the policy needs connections
        site.servers.with(u"a"_s, [](MemoryServer &server) {
            server.variables[u"max_connections"_s] = u"20"_s;
            for (int id = 100; id < 120; ++id)
                server.clients[id] = u"app"_s;
        });
        VirtualTime::pass(2min);
        QCOMPARE(site.verdict(), u"warning, connection-limit a");
        site.servers.with(u"a"_s, [](MemoryServer &server) { server.clients.clear(); });
        QCOMPARE(site.verdict(), u"ok");
    }

    void theMasterComesBeforeAStoppedReplicaThatWouldLoseRows()
    {
        Site site(DurabilityPolicy::Unmanaged, u"a b"_s);
        site.stop(u"b"_s);
        site.servers.write(u"a"_s);
        VirtualTime::pass(10s);
        site.servers.kill(u"a"_s);
        QVERIFY(site.verdict().startsWith(u"failed"));
        QCOMPARE(site.last.problems.last().action.code(), u"start-server");
        QCOMPARE(site.last.problems.last().price.code(), u"failover-needs-io-thread");
    }

    void aDroppedJobIsAProblemUntilItIsAborted()
    {
        Site site;
        QCOMPARE(site.verdict(), u"ok");
        JobBook &jobs = site.service->real.jobBook;
        const JobOrder order{.kind = JobKind::Switchover,
                             .cluster = u"a:3306"_s,
                             .destination = {u"b"_s, 3306},
                             .at = site.world.clock.wall() + 10s,
                             .window = 60s};
        QVERIFY(jobs.submit(order, {}).ok());
        site.servers.kill(u"b"_s);
        VirtualTime::pass(80s);
        site.servers.start(u"b"_s);
        QCOMPARE(site.verdict(), u"warning, job-failed ");
        QCOMPARE(parsePrinted(site.last.problems.first().commands.first())->command, u"abort-job");
        QVERIFY(jobs.control(1, JobControl::Abort, u"dba"_s)->state == JobState::Dropped);
        QCOMPARE(site.verdict(), u"ok");
    }

    void theRemedyNamesWhyTheOnlyReplicaCannotAcknowledge()
    {
        Site site(DurabilityPolicy::Lossless, u"a b"_s);
        QCOMPARE(site.verdict(), u"ok");
        site.servers.with(u"b"_s, [](MemoryServer &server) { server.link.delay = 3600; });
        QCOMPARE(site.verdict(), u"not-ready, not-protected a");
        QVERIFY(toSentence(site.last.problems.first().action).contains(u"because it is delayed"));
    }

    void aForcedFailoverIsAdvisedOnlyIfRowsMayBeLostAndWithItsPrice()
    {
        for (const DurabilityPolicy policy : {DurabilityPolicy::Lossless, DurabilityPolicy::Unmanaged}) {
            Site site(policy, u"a b"_s);
            QCOMPARE(site.verdict(), u"ok");
            QVERIFY(site.service->real.marking.beginDowntime(u"dba"_s, {u"b"_s, 3306}, u"dba"_s, u"work"_s, 1h).ok());
            if (policy == DurabilityPolicy::Unmanaged)
                site.stop(u"b"_s);
            VirtualTime::pass(5s);
            site.servers.kill(u"a"_s);
            QVERIFY(site.verdict().startsWith(u"failed"));
            const auto isForced = [](const ClusterProblem &one) {
                return one.riskyCommand && one.riskyCommand->name == u"force-master-failover"
                    && one.price.code() == u"may-lose-rows";
            };
            QCOMPARE(std::ranges::any_of(site.last.problems, isForced), policy == DurabilityPolicy::Unmanaged);
        }
    }

    void aStoppedReplicaWithTheOnlyCopyIsPromotedAndNotStarted()
    {
        Site site(DurabilityPolicy::Lossless, u"a b"_s);
        QCOMPARE(site.verdict(), u"ok");
        site.servers.with(u"b"_s, [](MemoryServer &server) { server.stopReplication(false, true); });
        QCOMPARE(site.servers.write(u"a"_s), 1);
        site.stop(u"b"_s);
        site.servers.kill(u"a"_s);
        QVERIFY(site.verdict().startsWith(u"failed"));
        const ClusterProblem &blocker = site.last.problems.last();
        QCOMPARE(blocker.action.code(), u"confirm-failure");
        QCOMPARE(blocker.commands.value(0).name, u"failover");
    }

    void besideASplitBrainNobodyIsToldToReleaseCommits()
    {
        Site site(DurabilityPolicy::Lossless, u"a b"_s);
        site.servers.write(u"a"_s);
        QCOMPARE(site.verdict(), u"ok");
        site.servers.with(u"b"_s, [](MemoryServer &b) {
            b.link = {};
            b.variables[u"read_only"_s] = b.variables[u"super_read_only"_s] = u"OFF"_s;
        });
        site.servers.write(u"b"_s);
        site.servers.write(u"a"_s);
        QVERIFY(site.verdict().startsWith(u"failed, split-brain a, analysis a,"));
        const QList<Assessment> all = site.service->real.assessments.all();
        const auto ofMaster = std::ranges::find(all, InstanceKey{u"a"_s, 3306}, &Assessment::master);
        QCOMPARE(ofMaster->problems.last().action.code(), u"end-split-brain");
    }

    void refusalsAndWarningsHaveCodes()
    {
        Site site;
        QCOMPARE(site.verdict(), u"ok");
        auto &changes = site.service->changes;
        QCOMPARE(reasonJson(changes.preview({u"skip-query"_s, {u"b"_s, 3306}}).error().reason),
                 reasonJson({u"nothing-to-skip", {u"b:3306"_s}}));
        const Plan plan = *changes.preview({u"set-read-only"_s, {u"a"_s, 3306}});
        const QJsonObject json = previewJson(plan, *site.service->watch.fleet(), site.policy, site.world.clock.now());
        QCOMPARE(json[u"warningReasons"].toArray().size(), plan.warnings.size());
        QCOMPARE(json[u"warningReasons"][0][u"code"].toString(), u"stops-writes");
        QCOMPARE(json[u"warningReasons"][0][u"args"][0].toString(), u"a:3306");
    }

    void argumentsStayText()
    {
        QCOMPARE(toSentence(Phrase{u"errant", {u"%2"_s, u"100%"_s}}),
                 u"%2 has transactions that its source lacks: 100%.");
        QCOMPARE(shellLine({u"resume"_s, {}, u"a b;c"_s}), u"baton resume 'a b;c'");
    }
};

BATON_TEST(TstAssessments)
#include "tst_assessments.moc"
