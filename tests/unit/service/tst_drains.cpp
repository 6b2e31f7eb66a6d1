// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/service/drainsite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Drains of a whole service on servers in memory.
class TstDrains : public QObject
{
    Q_OBJECT

    static QString readersOf(const DrainSite &site, const QString &master)
    {
        QStringList hosts;
        for (const InstanceKey &key : site.service->watch.fleet()->servers.keys()) {
            if (!site.service->real.publisher.isDrained({master, 3306}, key))
                hosts << key.host;
        }
        hosts.sort();
        return hosts.join(u' ');
    }
    /// Whether the master commits at once, and for a minute, after these servers are switched off.
    static bool survives(DrainSite &site, const QString &master, const QString &hosts)
    {
        for (const QString &host : hosts.split(u' '))
            site.servers.kill(host);
        for (int second = 0; second < 60; ++second) {
            if (site.servers.write(master) != 1)
                return false;
            VirtualTime::pass(1s);
        }
        return true;
    }
    /// The code of each problem, and of its next step.
    static QString problemsOf(const DrainSite &site)
    {
        QStringList codes;
        for (const Assessment &one : site.service->real.assessments.all()) {
            for (const ClusterProblem &problem : one.problems)
                codes << problem.what.code() << problem.action.code();
        }
        return codes.join(u' ');
    }
    static void pause(DrainSite &site, const QString &host)
    {
        const ClusterPtr cluster = site.service->watch.fleet()->clusterOf({host, 3306});
        QVERIFY(site.service->real.marking.pauseFailover(u"bob"_s, *cluster, u"bob"_s, u"audit"_s, {}).ok());
        VirtualTime::pass(2s);
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }

    void aMasterLeavesIsRestartedUnnoticedAndServesAgain()
    {
        DrainSite site(u"e1 e2 e3"_s);
        QCOMPARE(site.drain(u"e1"_s), u"safe"_s);
        QCOMPARE(site.servers.picture(), u"e1<e2 e2* e3<e2"_s);
        QVERIFY(!site.servers.state(u"e1"_s).mayAcknowledge());
        QVERIFY(!readersOf(site, u"e2"_s).contains(u"e1"));
        QVERIFY(survives(site, u"e2"_s, u"e1"_s));
        QCOMPARE(site.outcome(u"e1"_s), u"safe"_s);
        QCOMPARE(toString(site.service->real.assessments.all().first().state()), u"ok"_s);
        site.servers.start(u"e1"_s);
        QCOMPARE(site.undrain(u"e1"_s), u"ended"_s);
        QCOMPARE(site.service->becomes(u"e1<e2 e2* e3<e2"_s), u"e1<e2 e2* e3<e2"_s);
        QVERIFY(readersOf(site, u"e2"_s).contains(u"e1"));
        QVERIFY(site.service->until([&] { return site.servers.state(u"e1"_s).mayAcknowledge(); }));
        QVERIFY(site.service->until([&] {
            return site.service->watch.fleet()->find({u"e1"_s, 3306})->marks.tags.isEmpty();
        }));
        QCOMPARE(site.pages(), QStringList());
    }

    void aDrainedReplicaStopsAcknowledgingAgainAfterItsRestart()
    {
        DrainSite site(u"e1 e2 e3"_s, DurabilityPolicy::Lossless,
                       [](DrainSite &made) { made.servers.with(u"e3"_s, &MemoryServer::acknowledge); });
        const QString line = flavorOfRun() == Flavor::MySQL ? u"rpl_semi_sync_replica_enabled=OFF"_s
                                                            : u"rpl_semi_sync_slave_enabled=OFF"_s;
        QVERIFY(site.book().preview(DrainSite::orderOf(u"e3"_s))->value(u"text").toString().contains(line));
        QCOMPARE(site.drain(u"e3"_s), u"safe"_s);
        site.servers.kill(u"e3"_s);
        VirtualTime::pass(10s);
        site.servers.start(u"e3"_s);
        QVERIFY(site.servers.state(u"e3"_s).mayAcknowledge());
        VirtualTime::pass(15s);
        QVERIFY(!site.servers.state(u"e3"_s).mayAcknowledge());
        QCOMPARE(site.outcome(u"e3"_s), u"safe"_s);
    }

    void theOnlyReplicaNeedsConsentAndThenNoCommitWaits_data()
    {
        QTest::addColumn<QString>("drained");
        QTest::addColumn<QString>("master");
        QTest::newRow("the replica") << u"e2"_s << u"e1"_s;
        QTest::newRow("the master") << u"e1"_s << u"e2"_s;
    }
    void theOnlyReplicaNeedsConsentAndThenNoCommitWaits()
    {
        QFETCH(QString, drained);
        QFETCH(QString, master);
        DrainSite site(u"e1 e2"_s);
        QCOMPARE(site.drain(drained), u"needs-allow-unprotected"_s);
        QCOMPARE(site.drain(drained, true), u"safe"_s);
        QVERIFY(survives(site, master, drained));
        QCOMPARE(problemsOf(site), u"not-protected undrain-replica"_s);
        site.servers.start(drained);
        QCOMPARE(site.undrain(drained), u"ended"_s);
        QVERIFY(site.servers.state(master).awaitsReplicas());
        QCOMPARE(site.pages(), QStringList());
    }

    void anUndrainEndsOnlyWhenTheMasterCanBeReplaced_data()
    {
        QTest::addColumn<int>("delayMs");
        for (const int delay : {0, 400, 800, 1500})
            QTest::addRow("%d ms after the start", delay) << delay;
    }
    void anUndrainEndsOnlyWhenTheMasterCanBeReplaced()
    {
        QFETCH(int, delayMs);
        DrainSite site(u"e1 e2 e3"_s, DurabilityPolicy::Lossless,
                       [](DrainSite &made) { made.servers.with(u"e3"_s, &MemoryServer::acknowledge); });
        QCOMPARE(site.drain(u"e3"_s), u"safe"_s);
        site.servers.kill(u"e3"_s);
        VirtualTime::pass(8s);
        site.servers.start(u"e3"_s);
        VirtualTime::pass(delayMs * 1ms);
        QVERIFY(site.book().undrain(DrainSite::selectionOf(u"e3"_s), u"ann"_s, false).ok());
        QVERIFY(site.service->until([&] { return stateText(site.statusOf(u"e3"_s)) == u"ended"; }));
        QCOMPARE(site.servers.write(u"e1"_s), 1);
        site.servers.kill(u"e1"_s);
        QVERIFY2(site.service->until([&] {
            return site.servers.picture().contains(u"e2*") || site.servers.picture().contains(u"e3*");
        }),
                 qPrintable(site.service->described()));
    }

    void aDrainWaitsForARollingRestartWithoutStoppingIt()
    {
        DrainSite site(u"e1 e2 e3"_s);
        JobBook &jobs = site.service->real.jobBook;
        QVERIFY(jobs.submit({.cluster = u"e1:3306"_s}, {}).ok());
        QCOMPARE(site.drain(u"e3"_s, true), u"blocked drain-job"_s);
        QVERIFY(site.service->until([&] { return jobs.find(1)->state > JobState::Running; }));
        QVERIFY2(jobs.find(1)->state == JobState::Done, qPrintable(jobs.find(1)->status));
        QCOMPARE(site.outcome(u"e3"_s), u"safe"_s);
    }

    void aServerThatIsOffIsNoProblemOfTheOldMasterAboveIt()
    {
        DrainSite site(u"e1 e2 e3 e4"_s);
        QCOMPARE(site.drain(u"e4"_s), u"safe"_s);
        QVERIFY(survives(site, u"e1"_s, u"e4"_s));
        QCOMPARE(site.drain(u"e1"_s), u"safe"_s);
        VirtualTime::pass(20s);
        QCOMPARE(problemsOf(site), QString());
        QVERIFY(survives(site, u"e2"_s, u"e1"_s));
        QCOMPARE(problemsOf(site), QString());
        QCOMPARE(site.pages(), QStringList());
    }

    void aReplicaThatWasOffFollowsTheNewMaster_data()
    {
        QTest::addColumn<QString>("first");
        QTest::addColumn<bool>("isOldMasterOff");
        QTest::newRow("a replica") << u"e4"_s << false;
        QTest::newRow("a replica, and the old master is off") << u"e4"_s << true;
        QTest::newRow("an earlier master, and the old master is off") << u"e1"_s << true;
    }
    void aReplicaThatWasOffFollowsTheNewMaster()
    {
        QFETCH(QString, first);
        QFETCH(bool, isOldMasterOff);
        DrainSite site(u"e1 e2 e3 e4"_s);
        const auto master = [&site] { return site.servers.picture().section(u'*', 0, 0).right(2); };
        QCOMPARE(site.drain(first), u"safe"_s);
        const QString old = master();
        site.servers.kill(first);
        VirtualTime::pass(10s);
        QCOMPARE(site.drain(old), u"safe"_s);
        if (isOldMasterOff)
            QVERIFY(survives(site, master(), old));
        site.servers.start(first);
        QCOMPARE(site.undrain(first), u"ended"_s);
        QVERIFY2(site.servers.picture().contains(first + u'<' + master()), qPrintable(site.service->described()));
        VirtualTime::pass(60s);
        QCOMPARE(site.outcome(old), u"safe"_s);
        QCOMPARE(problemsOf(site), QString());
        QCOMPARE(site.pages(), QStringList());
        QVERIFY(site.service->watch.fleet()->find({first, 3306})->marks.tags.isEmpty());
    }

    void anUndrainWaitsForAReplicaThatHasMissedAFailover_data()
    {
        QTest::addColumn<bool>("isOldMasterBack");
        QTest::addColumn<int>("delayMs");
        for (const int delay : {0, 1500, 4000}) {
            QTest::addRow("the old master is down, after %d ms", delay) << false << delay;
            QTest::addRow("the old master is back, after %d ms", delay) << true << delay;
        }
    }
    void anUndrainWaitsForAReplicaThatHasMissedAFailover()
    {
        QFETCH(bool, isOldMasterBack);
        QFETCH(int, delayMs);
        DrainSite site(u"e1 e2 e3 e4"_s);
        QCOMPARE(site.drain(u"e4"_s), u"safe"_s);
        QVERIFY(survives(site, u"e1"_s, u"e4"_s));
        site.servers.kill(u"e1"_s);
        QVERIFY(site.service->until([&] { return site.servers.picture().contains(u"e2*"); }));
        if (isOldMasterBack)
            site.servers.start(u"e1"_s);
        VirtualTime::pass(60s);
        const QStringList pages = site.pages();
        site.servers.start(u"e4"_s);
        VirtualTime::pass(delayMs * 1ms);
        QVERIFY(site.book().undrain(DrainSite::selectionOf(u"e4"_s), u"ann"_s, false).ok());
        QVERIFY(site.service->until([&] { return stateText(site.statusOf(u"e4"_s)) != u"returning"; }));
        QCOMPARE(stateText(site.statusOf(u"e4"_s)) + site.statusOf(u"e4"_s).drain.leftUndone, u"ended"_s);
        QVERIFY2(site.servers.picture().contains(u" e4<e2"), qPrintable(site.service->described()));
        QVERIFY(readersOf(site, u"e2"_s).contains(u"e4"));
        VirtualTime::pass(60s);
        QCOMPARE(site.pages(), pages);
    }

    void anUndrainTellsOfRowsThatTheOldMasterTookAtItsRestart()
    {
        DrainSite site(u"e1 e2 e3"_s, DurabilityPolicy::Unmanaged);
        QCOMPARE(site.servers.write(u"e1"_s), 1);
        QCOMPARE(site.drain(u"e1"_s), u"safe"_s);
        site.servers.kill(u"e1"_s);
        VirtualTime::pass(10s);
        site.servers.start(u"e1"_s);
        site.servers.with(u"e1"_s, &MemoryServer::commit);
        VirtualTime::pass(30s);
        QVERIFY(problemsOf(site).contains(QRegularExpression(u"errant|old-master-written"_s)));
        QCOMPARE(site.undrain(u"e1"_s), u"blocked undrain-errant"_s);
    }

    void aDrainGoesOnAfterItsLeaderDiesAtAnyStatement()
    {
        constexpr int kStatements = 120;
        for (int statement = 1; statement < kStatements; statement += everyNth()) {
            DrainSite site(u"e1 e2 e3"_s);
            QVERIFY(site.book().submit(DrainSite::orderOf(u"e1"_s), false, {}).ok());
            site.service->killAt(statement);
            VirtualTime::pass(15s);
            site.changeLeader();
            VirtualTime::pass(30s);
            const QString outcome = site.outcome(u"e1"_s);
            QVERIFY2(outcome == u"safe",
                     qPrintable(u"%1: %2 %3"_s.arg(statement).arg(outcome, site.service->described())));
            QVERIFY(survives(site, site.servers.picture().section(u'*', 0, 0).right(2), u"e1"_s));
        }
    }

    void aDeadMasterThatWasAloneIsNotBlamedOnTheDrain()
    {
        DrainSite site(u"e1 e2"_s);
        QCOMPARE(site.drain(u"e2"_s, true), u"safe"_s);
        site.servers.kill(u"e1"_s);
        VirtualTime::pass(30s);
        const QList<Assessment> all = site.service->real.assessments.all();
        QStringList texts;
        for (const ClusterProblem &one : all.first().problems)
            texts << toSentence(one.what) << toSentence(one.action);
        const QString text = texts.join(u' ');
        QVERIFY2(text.contains(u"commits alone") && !text.contains(u"undrain"), qPrintable(text));
    }

    void commitsThatWaitLeadToTheDrainedReplica()
    {
        DrainSite site(u"e1 e2 e3"_s, DurabilityPolicy::Strict);
        QCOMPARE(site.drain(u"e3"_s), u"safe"_s);
        site.servers.kill(u"e2"_s);
        VirtualTime::pass(40s);
        QVERIFY2(problemsOf(site).contains(u"undrain-replica"), qPrintable(problemsOf(site)));
        QCOMPARE(site.undrain(u"e3"_s), u"ended"_s);
        QCOMPARE(site.servers.write(u"e1"_s), 1);
    }

    void aDrainNamesTheReplicaThatItCannotCountOn()
    {
        DrainSite site(u"e1 e2 e3"_s, DurabilityPolicy::Strict);
        QCOMPARE(site.service->make(u"stop-replica"_s, u"e2"_s), QString());
        QCOMPARE(site.drain(u"e3"_s), u"blocked drain-strict"_s);
        const QString text = toJson(site.statusOf(u"e3"_s), {}).value(u"text").toString();
        QVERIFY2(text.contains(u"The drain does not count on e2:3306. e2:3306 receives nothing"), qPrintable(text));
    }

    void aDonorIsSafeOnlyAfterItsCopy()
    {
        DrainSite site(u"e1 e2 e3 e4"_s);
        QString preview, outcome;
        site.site.hookStarts = [&](const MemorySite::HookRun &) {
            preview = site.book().preview(DrainSite::orderOf(u"e2"_s))->value(u"text").toString();
            outcome = site.drain(u"e2"_s);
        };
        QCOMPARE(site.servers.write(u"e1"_s), 1);
        QCOMPARE(site.service->make(u"detach-replica-master-host"_s, u"e4"_s), QString());
        QCOMPARE(site.service->make(u"rebuild"_s, u"e4"_s, u"e2"_s), QString());
        QVERIFY2(preview.contains(u"Blocked: The rebuild of e4:3306 needs e2:3306."), qPrintable(preview));
        QCOMPARE(outcome, u"blocked drain-rebuild"_s);
        QCOMPARE(site.outcome(u"e2"_s), u"safe"_s);
    }

    void theRebuildOfADrainedServerPagesNobody()
    {
        DrainSite site(u"e1 e2 e3"_s);
        QCOMPARE(site.drain(u"e3"_s), u"safe"_s);
        QString during;
        site.site.hookStarts = [&](const MemorySite::HookRun &) {
            VirtualTime::pass(120s);
            during = drainLine(site.statusOf(u"e3"_s));
        };
        QCOMPARE(site.servers.write(u"e1"_s), 1);
        QCOMPARE(site.service->make(u"detach-replica-master-host"_s, u"e3"_s), QString());
        QCOMPARE(site.service->make(u"rebuild"_s, u"e3"_s, u"e2"_s), QString());
        QVERIFY2(during.contains(u"not safe"), qPrintable(during));
        QCOMPARE(site.outcome(u"e3"_s), u"safe"_s);
        QCOMPARE(site.undrain(u"e3"_s), u"ended"_s);
        QCOMPARE(site.pages(), QStringList());
    }

    void aServerStaysDrainedUntilEachOwnerHasUndrainedIt()
    {
        DrainSite site(u"e1 e2 e3"_s);
        Drain second = DrainSite::orderOf(u"e1"_s);
        second.owner = u"bob"_s;
        QVERIFY(site.book().submit(DrainSite::orderOf(u"e1"_s), false, {}).ok());
        QVERIFY(site.book().submit(second, false, {}).ok());
        QCOMPARE(site.outcome(u"e1"_s), u"safe"_s);
        QVERIFY(survives(site, u"e2"_s, u"e1"_s));
        QCOMPARE(site.undrain(u"e1"_s), u"ended"_s);
        VirtualTime::pass(60s);
        QCOMPARE(drainLine(site.book().held().last()), u"Drain of e1:3306 by bob (kernel): safe to switch off."_s);
        QCOMPARE(site.pages(), QStringList());
    }

    void strictGivesUpNoProtection()
    {
        DrainSite site(u"e1 e2"_s, DurabilityPolicy::Strict);
        QCOMPARE(site.drain(u"e2"_s, true), u"blocked drain-strict"_s);
        QCOMPARE(site.servers.write(u"e1"_s), 1);
        QVERIFY(site.servers.state(u"e1"_s).awaitsReplicas());
    }

    void aSecondDrainCannotMakeTheFirstUnsafe()
    {
        DrainSite site(u"e1 e2 e3"_s, DurabilityPolicy::Strict);
        QCOMPARE(site.drain(u"e2"_s), u"safe"_s);
        QCOMPARE(site.drain(u"e3"_s), u"blocked drain-strict"_s);
        QCOMPARE(site.outcome(u"e2"_s), u"safe"_s);
        QVERIFY(survives(site, u"e1"_s, u"e2"_s));
    }

    void safeThatBecomesUntruePages()
    {
        DrainSite site(u"e1 e2 e3"_s);
        QCOMPARE(site.drain(u"e2"_s), u"safe"_s);
        site.servers.kill(u"e3"_s);
        VirtualTime::pass(60s);
        QVERIFY(site.outcome(u"e2"_s).startsWith(u"blocked"));
        QVERIFY(site.pages().contains(u"alert.drain"));
        const auto cardSaysSafe = [&site] {
            return site.service->real.assessments.all().first().servers[{u"e2"_s, 3306}].roles.contains(u"drained");
        };
        QVERIFY(!cardSaysSafe());
        site.servers.start(u"e3"_s);
        VirtualTime::pass(60s);
        QVERIFY(cardSaysSafe());
        QCOMPARE(site.outcome(u"e2"_s), u"safe"_s);
        QCOMPARE(site.site.openAlerts(), QStringList());
    }

    void replicasLeaveADrainedIntermediateMaster()
    {
        DrainSite site(u"e1 e2 e3 e4"_s, DurabilityPolicy::Unmanaged);
        QCOMPARE(site.service->make(u"relocate"_s, u"e4"_s, u"e2"_s), QString());
        QCOMPARE(site.drain(u"e2"_s), u"safe"_s);
        QCOMPARE(site.servers.picture(), u"e1* e2<e1 e3<e1 e4<e1"_s);
        QVERIFY(survives(site, u"e1"_s, u"e2"_s));
        QCOMPARE(site.pages(), QStringList());
    }

    void aFailoverFetchesFromASafeServerAndDoesNotPromoteIt()
    {
        DrainSite site(u"e1 e2 e3"_s, DurabilityPolicy::Unmanaged);
        site.service->rule(u"e2"_s, PromotionRule::Prefer);
        QCOMPARE(site.drain(u"e2"_s), u"safe"_s);
        site.servers.with(u"e3"_s, [](MemoryServer &server) { server.isCutOff = true; });
        QCOMPARE(site.servers.write(u"e1"_s, 3), 3);
        site.servers.kill(u"e1"_s);
        site.servers.with(u"e3"_s, [](MemoryServer &server) { server.isCutOff = false; });
        QVERIFY2(site.service->until([&] { return site.servers.picture().contains(u"e3*"); }),
                 qPrintable(site.service->described()));
        QCOMPARE(site.servers.state(u"e3"_s).executed, site.servers.state(u"e1"_s).executed);
        site.servers.kill(u"e3"_s);
        VirtualTime::pass(60s);
        QVERIFY(site.servers.state(u"e2"_s).isOn(u"read_only"_s));
    }

    void aPauseBlocksOnlyItsCluster()
    {
        DrainSite site(u"e1 w1 n1"_s, DurabilityPolicy::Unmanaged, [](DrainSite &made) {
            made.servers.add(u"e2"_s);
            made.servers.add(u"w2"_s, u"e2"_s);
            made.servers.add(u"n2"_s, u"e2"_s);
        });
        site.service->watch.seed({{u"e2"_s, 3306}, {u"w2"_s, 3306}, {u"n2"_s, 3306}});
        VirtualTime::pass(10s);
        pause(site, u"e1"_s);
        QCOMPARE(site.drain(u"e"_s), u"blocked drain-paused"_s);
        QVERIFY(site.servers.picture().startsWith(u"e1* e2<"));
    }

    void aSiteMayBeLeftAndReturnedToDespitePreventCross()
    {
        DrainSite site(u"e1 e2 w1 w2"_s, DurabilityPolicy::Unmanaged,
                       [](DrainSite &made) { made.settings.policy.preventCrossDataCenter = true; });
        QVERIFY(!site.service->make(u"graceful-master-takeover-auto"_s, u"e1"_s, u"w1"_s).isEmpty());
        QCOMPARE(site.drain(u"e"_s), u"safe"_s);
        QCOMPARE(site.servers.picture(), u"e1<w1 e2<w1 w1* w2<w1"_s);
        QCOMPARE(site.undrain(u"e"_s), u"ended"_s);
        QCOMPARE(site.service->make(u"graceful-master-takeover-auto"_s, u"w1"_s, u"e1"_s), QString());
        VirtualTime::pass(10s);
        QVERIFY(!site.service->make(u"graceful-master-takeover-auto"_s, u"e1"_s, u"w1"_s).isEmpty());
    }

    void aServerOfAnUnknownSiteBlocksAndAnEmptySelectionIsRefused()
    {
        DrainSite site(u"w1 e1 x1 w2"_s, DurabilityPolicy::Unmanaged);
        QCOMPARE(site.drain(u"e"_s), u"blocked drain-unknown-site"_s);
        QVERIFY(!site.book().submit(DrainSite::orderOf(u"s"_s), false, {}).ok());
        QCOMPARE(site.undrain(u"w2"_s), u"no-drain"_s);
    }

    void unmanagedSemiSyncKeepsItsReplicaAndGetsItsSettingBack()
    {
        DrainSite site(u"e1 e2 e3"_s, DurabilityPolicy::Unmanaged, [](DrainSite &made) {
            made.servers.with(u"e2"_s, &MemoryServer::acknowledge);
            made.servers.with(u"e3"_s, &MemoryServer::acknowledge);
            made.servers.with(u"e1"_s, &MemoryServer::awaitReplicas);
        });
        QCOMPARE(site.drain(u"e2"_s), u"safe"_s);
        QVERIFY(!site.servers.state(u"e2"_s).mayAcknowledge());
        QCOMPARE(site.drain(u"e3"_s, true), u"blocked drain-semi-sync"_s);
        QCOMPARE(site.undrain(u"e3"_s), u"ended"_s);
        QCOMPARE(site.undrain(u"e2"_s), u"ended"_s);
        QVERIFY(site.servers.state(u"e2"_s).mayAcknowledge() && site.servers.state(u"e3"_s).mayAcknowledge());
    }

    void aRollingRestartOfTwoServersCanBeConfirmed()
    {
        DrainSite site(u"e1 e2"_s);
        JobBook &jobs = site.service->real.jobBook;
        JobOrder order{.cluster = u"e1:3306"_s};
        const Result<Job> refused = jobs.submit(order, {});
        QVERIFY(!refused && refused.error().message.contains(u"--allow-unprotected"));
        order.allowsUnprotected = true;
        const Result<Job> planned = jobs.preview(order);
        QVERIFY(planned.ok());
        QVERIFY(jobs.submit(order, planned->plan.hash()).ok());
        QVERIFY(site.service->until([&] { return jobs.find(1)->state > JobState::Running; }));
        QVERIFY2(jobs.find(1)->state == JobState::Done, qPrintable(jobs.find(1)->status));
        QCOMPARE(site.site.hookRuns.size(), 2);
        QVERIFY(site.service->until([&] { return site.servers.state(u"e2"_s).awaitsReplicas(); }));
        QCOMPARE(site.pages(), QStringList());
    }

    void itsRecordsGiveTheDrainBack()
    {
        Drain drain = DrainSite::orderOf(u"e"_s);
        drain.id = 7;
        drain.began = Wall(1'800'000'000s);
        drain.stop = u"a \"hook\""_s;
        drain.servers = {{{u"e1"_s, 3306}, {true, false, drain.began}}, {{u"::1"_s, 3307}, {false, true}}};
        QVERIFY(drainsFrom(u"p/"_s, drainRecords(u"p/"_s, {drain})) == QList{drain});
    }
};

BATON_TEST(TstDrains)
#include "tst_drains.moc"
