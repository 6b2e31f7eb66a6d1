// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/readiness/readiness.h"
#include "server/store/backup.h"
#include "tests/support/testmain.h"
#include "tests/unit/service/memoryshop.h"

#include <QBuffer>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What stops the automatic actions of a whole service, and what does not.
class TstAutomation : public QObject
{
    Q_OBJECT

    /// `how`: `pause` or `disable`.
    static bool setSwitch(const MemoryShop &shop, const QString &how, bool isOn)
    {
        Marking &marking = shop.marking();
        const ClusterPtr cluster = shop.service->watch.fleet()->findCluster(u"shop"_s);
        if (how == u"disable")
            return (isOn ? marking.disableGlobalRecoveries(u"dba"_s) : marking.enableGlobalRecoveries(u"dba"_s)).ok();
        return isOn ? marking.pauseFailover(u"dba"_s, *cluster, u"dba"_s, u"work"_s, {}).ok()
                    : marking.resumeFailover(u"dba"_s, *cluster).ok();
    }

    static void addSwitches()
    {
        QTest::addColumn<QString>("how");
        QTest::newRow("pause") << u"pause"_s;
        QTest::newRow("global switch") << u"disable"_s;
    }

    static void failWithErrantTransaction(MemoryShop &shop)
    {
        shop.world.servers.with(u"a"_s, [](MemoryServer &a) {
            a.runs = false;
            a.commit();
        });
        QCOMPARE(shop.pictureAfter(5s), u"b* c<b"_s);
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }

    void aSwitchStopsTheRebuildButNotTheFencing_data() { addSwitches(); }
    void aSwitchStopsTheRebuildButNotTheFencing()
    {
        QFETCH(QString, how);
        MemoryShop shop;
        shop.world.servers.with(u"a"_s, [](MemoryServer &a) {
            a.runs = false;
            a.commit();
        });
        QCOMPARE(shop.pictureAfter(5s), u"b* c<b"_s);
        QVERIFY(setSwitch(shop, how, true));
        shop.world.servers.start(u"a"_s);
        QCOMPARE(shop.pictureAfter(20s), u"a b* c<b"_s);
        QCOMPARE(shop.site.hookRuns.size(), 0);
        QVERIFY(setSwitch(shop, how, false));
        QCOMPARE(shop.service->becomes(u"a<b b* c<b"_s), u"a<b b* c<b"_s);
        QCOMPARE(shop.site.hookRuns.size(), 1);
    }

    void anOperatorsDowntimeOnAnOldMasterDoesNotEndTheFencing()
    {
        MemoryShop shop;
        shop.world.servers.kill(u"a"_s);
        QCOMPARE(shop.pictureAfter(5s), u"b* c<b"_s);
        VERIFY_OK(shop.marking().beginDowntime(u"dba"_s, {u"a"_s, 3306}, u"anna"_s, u"repair"_s, 2h));
        shop.world.servers.with(u"a"_s, [](MemoryServer &a) { a.configured[u"read_only"_s] = u"OFF"_s; });
        for (int start = 0; start < 2; ++start) {
            shop.world.servers.kill(u"a"_s);
            VirtualTime::pass(10s);
            shop.world.servers.start(u"a"_s);
            QCOMPARE(shop.pictureAfter(20s), u"a b* c<b"_s);
            shop.restartBaton();
        }
        VERIFY_OK(shop.marking().endDowntime(u"dba"_s, {u"a"_s, 3306}));
        QCOMPARE(shop.pictureAfter(20s), u"a<b b* c<b"_s);
        Marks marks = shop.service->watch.fleet()->find({u"a"_s, 3306})->marks;
        marks.record = {}; // it says how the server has started
        QCOMPARE(marks, Marks());
    }

    void aFormerMasterThatRestartsIsComparedWithThePresentMaster()
    {
        MemoryShop shop;
        for (const QString &host : {u"c"_s, u"a"_s}) {
            shop.world.servers.kill(host);
            VirtualTime::pass(10s);
        }
        for (const QString &host : {u"c"_s, u"a"_s}) {
            shop.world.servers.start(host);
            VirtualTime::pass(20s);
        }
        QCOMPARE(shop.pictureAfter(10s), u"a<b b* c<b"_s);
        QCOMPARE(shop.service->make(u"graceful-master-takeover-auto"_s, u"b"_s, u"c"_s), QString());
        shop.world.servers.kill(u"b"_s);
        shop.world.servers.write(u"c"_s, 2);
        VirtualTime::pass(5s);
        shop.world.servers.with(u"a"_s, [](MemoryServer &a) { a.configured[u"read_only"_s] = u"OFF"_s; });
        shop.world.servers.kill(u"a"_s);
        VirtualTime::pass(5s);
        shop.world.servers.start(u"a"_s);
        QCOMPARE(shop.pictureAfter(10s), u"a<c c*"_s);
        const QString said = shop.service->store.value(
            u"select message from topology_recovery_steps where message like '%is back%' order by recovery_step_id desc limit 1"_s);
        QVERIFY2(said.endsWith(u"it has no errant transactions"), qPrintable(said));
    }

    void aFailoverKeepsAnOperatorsDowntimeOnAReplicaThatItLoses()
    {
        MemoryShop shop;
        const InstanceKey c{u"c"_s, 3306};
        VERIFY_OK(shop.marking().beginDowntime(u"dba"_s, c, u"anna"_s, u"restore"_s, 2h));
        shop.world.servers.kill(c.host);
        VirtualTime::pass(10s);
        shop.world.servers.kill(u"a"_s);
        QCOMPARE(shop.pictureAfter(10s), u"b*"_s);
        shop.world.servers.start(c.host);
        QCOMPARE(shop.pictureAfter(30s), u"b* (c<a)"_s);
        QCOMPARE(shop.service->watch.fleet()->find(c)->marks.downtime.value_or(Downtime()).reason, u"restore"_s);
        VERIFY_OK(shop.marking().endDowntime(u"dba"_s, c));
        QCOMPARE(shop.pictureAfter(30s), u"b* c<b"_s);
    }

    void aScheduledSwitchoverDoesNotPromoteAServerThatHasADowntimeByThen()
    {
        MemoryShop shop;
        const InstanceKey c{u"c"_s, 3306};
        const Wall at = std::chrono::floor<std::chrono::seconds>(shop.world.clock.wall()) + 10s;
        VERIFY_OK(shop.jobs().submit(
            {.kind = JobKind::Switchover, .cluster = u"shop"_s, .destination = c, .at = at, .window = 10s}, {}));
        VirtualTime::pass(3s);
        VERIFY_OK(shop.marking().beginDowntime(u"dba"_s, c, u"anna"_s, u"bad disk"_s, 1h));
        QCOMPARE(shop.endOfJob(), u"dropped"_s);
        QVERIFY(shop.jobs().find(1)->status.contains(u"c:3306 has been put into downtime"));
        QCOMPARE(shop.world.servers.picture(), u"a* b<a c<a"_s);
    }

    void lostInRecoveryReturnsAfterAnOperatorsDowntimeUntilItIsEndedToo()
    {
        MemoryShop shop;
        const InstanceKey a{u"a"_s, 3306};
        const auto marksAfter = [&](Duration time) {
            VirtualTime::pass(time);
            return shop.service->watch.fleet()->find(a)->marks;
        };
        shop.world.servers.kill(a.host);
        const Downtime lost = marksAfter(5s).downtime.value_or(Downtime());
        VERIFY_OK(shop.marking().beginDowntime(u"dba"_s, a, u"anna"_s, u"repair"_s, 10s));
        QCOMPARE(marksAfter(5s).downtime.value_or(Downtime()).reason, u"repair"_s);
        const Downtime resumed = marksAfter(10s).downtime.value_or(Downtime());
        QCOMPARE(resumed.reason, kLostInRecovery);
        QCOMPARE(resumed.end, lost.end);
        VERIFY_OK(shop.marking().endDowntime(u"dba"_s, a));
        QCOMPARE(marksAfter(5s), Marks());
    }

    void aBackupFromBeforeAFailoverLeadsToNoSecondMaster()
    {
        Settings settings = MemorySite::settings();
        settings.policy.recoverNonWriteableMaster = true;
        MemoryShop shop(settings);
        QBuffer file;
        file.open(QIODevice::ReadWrite);
        VERIFY_OK(writeBackup(shop.service->database, file, shop.world.clock.wall()));
        shop.world.servers.kill(u"c"_s);
        VirtualTime::pass(10s);
        shop.world.servers.kill(u"a"_s);
        QCOMPARE(shop.pictureAfter(10s), u"b*"_s);
        shop.service->kill();
        shop.service.reset();

        shop.world.servers.with(u"a"_s, [](MemoryServer &a) { a.configured[u"read_only"_s] = u"ON"_s; });
        shop.world.servers.start(u"a"_s);
        shop.world.servers.start(u"c"_s);
        TempStore empty;
        VERIFY_OK(restoreBackup(empty.db(), file, shop.world.clock.wall()));
        const MemoryRemains restored(empty, nullptr);
        shop.service = std::make_unique<MemoryService>(shop.world, settings, &restored);
        QCOMPARE(shop.pictureAfter(30s), u"a b* c<a"_s);
        const ClusterPtr stale = shop.service->watch.fleet()->clusterOf({u"a"_s, 3306});
        const auto readiness = readinessOf(*stale, {}, settings.policy, shop.world.clock.now());
        QVERIFY(readiness && !toText(*readiness).contains(u"No server is writable"));
        const Result<Plan> forced = shop.service->changes.preview({u"set-writeable"_s, {u"a"_s, 3306}});
        QVERIFY(forced.valueOr({}).warnings.join(u" ").contains(u"b:3306 is a writable master"));

        shop.world.servers.write(u"b"_s);
        QCOMPARE(shop.service->make(u"set-read-only"_s, u"b"_s), QString());
        QCOMPARE(shop.pictureAfter(90s), u"a b c<a"_s);
        const QString said = shop.service->described();
        QVERIFY2(said.contains(u"To make it the master: `baton set-writeable b:3306`"), qPrintable(said));
        QCOMPARE(shop.service->make(u"set-writeable"_s, u"b"_s), QString());
        shop.world.servers.kill(u"a"_s);
        QCOMPARE(shop.pictureAfter(30s), u"b* c<b"_s);
    }

    /// A hook outlives a Baton that is killed, so a second one would work on the same data directory.
    void aRebuildThatDidNotFinishIsLeftToTheOperator()
    {
        MemoryShop shop;
        failWithErrantTransaction(shop);
        shop.site.hookEnds = [&shop](const MemorySite::HookRun &) {
            shop.world.servers.with(u"a"_s, [](MemoryServer &a) { a.commit(); });
            return 1;
        };
        shop.world.servers.start(u"a"_s);
        QCOMPARE(shop.pictureAfter(100s), u"a b* c<b"_s);
        shop.restartBaton();
        QCOMPARE(shop.pictureAfter(30s), u"a b* c<b"_s);
        QCOMPARE(shop.site.hookRuns.size(), 1);

        shop.site.hookEnds = [](const MemorySite::HookRun &) { return 0; };
        QCOMPARE(shop.service->make(u"rebuild"_s, u"a"_s, {}), QString());
        QCOMPARE(shop.service->real.plans.hasUnfinishedRebuild({u"a"_s, 3306}).valueOr(true), false);
        QVERIFY(shop.service->until([&shop] {
            return shop.service->watch.fleet()->find({u"a"_s, 3306})->marks.tags.isEmpty();
        }));
    }

    /// A dump sets the GTIDs first, so they do not show that its rows are missing.
    void halfACopyIsNeitherRejoinedNorPreferred()
    {
        MemoryShop shop;
        failWithErrantTransaction(shop);
        shop.site.hookEnds = [](const MemorySite::HookRun &) { return 1; };
        shop.world.servers.start(u"a"_s);
        QCOMPARE(shop.pictureAfter(1min), u"a b* c<b"_s);
        shop.restartBaton();
        QCOMPARE(shop.pictureAfter(20s), u"a b* c<b"_s);

        const Plan rejoin = shop.service->changes.preview({u"rejoin"_s, {u"a"_s, 3306}}).valueOr({});
        QVERIFY(rejoin.warnings.contains(u"a:3306 may lack rows, because its rebuild has not finished"));
        QCOMPARE(shop.service->make(u"rejoin"_s, u"a"_s), QString());
        VirtualTime::pass(10s);
        shop.world.servers.kill(u"b"_s);
        QCOMPARE(shop.pictureAfter(10s), u"a<c c*"_s);
    }

    void aCopyFollowsTheMasterThatWasPromotedMeanwhile()
    {
        MemoryShop shop;
        failWithErrantTransaction(shop);
        shop.world.servers.start(u"a"_s);
        QVERIFY(shop.service->until([&shop] { return !shop.site.runningHooks.isEmpty(); }));
        shop.world.servers.kill(u"b"_s);
        QCOMPARE(shop.pictureAfter(3s), u"a c*"_s);
        shop.world.servers.start(u"b"_s);
        QCOMPARE(shop.pictureAfter(7s), u"a b<c c*"_s); // before the copy ends
        QCOMPARE(shop.pictureAfter(1min), u"a<c b<c c*"_s);
        QVERIFY(shop.service->watch.fleet()->find({u"a"_s, 3306})->marks.tags.isEmpty());
    }

    void aSwitchStopsTheRejoinOfAReplicaThatMissedTheFailover_data() { addSwitches(); }
    void aSwitchStopsTheRejoinOfAReplicaThatMissedTheFailover()
    {
        QFETCH(QString, how);
        MemoryShop shop;
        shop.world.servers.kill(u"c"_s);
        shop.world.servers.kill(u"a"_s);
        QCOMPARE(shop.pictureAfter(5s), u"b*"_s);
        QVERIFY(setSwitch(shop, how, true));
        shop.world.servers.start(u"c"_s);
        QCOMPARE(shop.pictureAfter(20s), u"b* (c<a)"_s);
        QVERIFY(setSwitch(shop, how, false));
        QCOMPARE(shop.service->becomes(u"b* c<b"_s), u"b* c<b"_s);
    }

    void aSwitchStopsNeitherAJobNorPublishing_data() { addSwitches(); }
    void aSwitchStopsNeitherAJobNorPublishing()
    {
        QFETCH(QString, how);
        MemoryShop shop;
        QVERIFY(setSwitch(shop, how, true));
        VERIFY_OK(shop.roll());
        QCOMPARE(shop.endOfJob(), u"done"_s);
        QCOMPARE(shop.world.servers.picture(), u"a<c b<c c*"_s);
        QCOMPARE(shop.published().master.host, u"c"_s);
        QVERIFY(!shop.published().isHeld);
    }

    void aSwitchDoesNotStopPseudoGtid_data() { addSwitches(); }
    void aSwitchDoesNotStopPseudoGtid()
    {
        QFETCH(QString, how);
        Settings settings = MemorySite::settings();
        settings.autoPseudoGtid = true;
        MemoryShop shop(settings);
        QVERIFY(setSwitch(shop, how, true));
        const qsizetype before = shop.world.servers.state(u"a"_s).log.size();
        VirtualTime::pass(10s);
        QVERIFY(shop.world.servers.state(u"a"_s).log.size() > before);
    }

    void shadowModeChangesNoServerAndPublishesNothing()
    {
        Settings settings = MemorySite::settings();
        settings.policy.noop = settings.autoPseudoGtid = settings.moveEventsToNewMaster =
            settings.detectUnwritableMaster = true;
        MemoryShop shop(settings);
        QCOMPARE(shop.world.servers.state(u"a"_s).log.size(), 3);
        shop.world.servers.kill(u"a"_s);
        QCOMPARE(shop.pictureAfter(20s), u"(b<a) (c<a)"_s);
        QVERIFY(!shop.published().master.isValid());
    }

    void theBrakeStopsAFailoverButNotTheRejoin()
    {
        Settings settings = MemorySite::settings();
        settings.policy.brakeMasters = 1;
        MemoryShop shop(settings);
        shop.world.servers.kill(u"a"_s);
        QCOMPARE(shop.pictureAfter(5s), u"b* c<b"_s);
        shop.world.servers.add(u"x"_s);
        shop.world.servers.add(u"y"_s, u"x"_s);
        shop.service->discover(u"y"_s);
        VirtualTime::pass(5s);
        shop.world.servers.kill(u"x"_s);
        QCOMPARE(shop.pictureAfter(5s), u"b* c<b (y<x)"_s);
        QVERIFY(shop.site.openAlerts().contains(u"alert.brake"_s));
        shop.world.servers.start(u"a"_s);
        QCOMPARE(shop.pictureAfter(10s), u"a<b b* c<b (y<x)"_s);
        VERIFY_OK(shop.marking().releaseFailoverBrake(u"dba"_s, u"*"_s, *shop.service->watch.fleet()));
        QCOMPARE(shop.pictureAfter(5s), u"a<b b* c<b y*"_s);
        QVERIFY(!shop.site.openAlerts().contains(u"alert.brake"_s));
    }

    void theBackendAndThenTheMasterDie()
    {
        MemoryShop shop;
        shop.service->loseBackend(40s);
        VirtualTime::pass(10s);
        QCOMPARE(shop.site.openAlerts(), QStringList{u"alert.backend node"_s});
        shop.world.servers.kill(u"a"_s);
        QCOMPARE(shop.pictureAfter(15s), u"(b<a) (c<a)"_s);
        QCOMPARE(shop.site.openAlerts(), (QStringList{u"alert.backend node"_s, u"alert.problem a"_s}));
        QCOMPARE(shop.pictureAfter(40s), u"b* c<b"_s);
        QCOMPARE(shop.site.openAlerts(), (QStringList{u"alert.recovery a"_s, u"alert.replica a"_s}));
    }
};

BATON_TEST(TstAutomation)
#include "tst_automation.moc"
