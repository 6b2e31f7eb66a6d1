// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/service/memorysite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What stops the automatic actions of a whole service, and what does not.
class TstAutomation : public QObject
{
    Q_OBJECT

    static inline const InstanceKey kA{u"a"_s, 3306};

    struct Shop {
        MemoryWorld world{{u"a"_s, u"b"_s, u"c"_s}, flavorOfRun()};
        MemorySite site{world};
        MemoryService service;
        Marking &marking = service.real.marking;

        explicit Shop(const Settings &settings = MemorySite::settings()) : service(world, settings)
        {
            world.servers.write(u"a"_s, 3);
            (void)marking.setClusterAlias(u"dba"_s, kA.toString(), u"shop"_s);
            VirtualTime::pass(6s); // until its master is published, and jobs run
        }
        /// `how`: `pause` or `disable`.
        bool setSwitch(const QString &how, bool isOn)
        {
            const ClusterPtr cluster = service.watch.fleet()->findCluster(u"shop"_s);
            if (how == u"disable")
                return (isOn ? marking.disableGlobalRecoveries(u"dba"_s) : marking.enableGlobalRecoveries(u"dba"_s))
                    .ok();
            return isOn ? marking.pauseFailover(u"dba"_s, *cluster, u"dba"_s, u"work"_s, {}).ok()
                        : marking.resumeFailover(u"dba"_s, *cluster).ok();
        }
        QString pictureAfter(Duration time)
        {
            VirtualTime::pass(time);
            return world.servers.picture();
        }
    };

    static void addSwitches()
    {
        QTest::addColumn<QString>("how");
        QTest::newRow("pause") << u"pause"_s;
        QTest::newRow("global switch") << u"disable"_s;
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }

    void aSwitchStopsTheRebuildButNotTheFencing_data() { addSwitches(); }
    void aSwitchStopsTheRebuildButNotTheFencing()
    {
        QFETCH(QString, how);
        Shop shop;
        shop.world.servers.with(u"a"_s, [](MemoryServer &a) {
            a.runs = false;
            a.commit();
        });
        QCOMPARE(shop.pictureAfter(5s), u"b* c<b"_s);
        QVERIFY(shop.setSwitch(how, true));
        shop.world.servers.start(u"a"_s);
        QCOMPARE(shop.pictureAfter(20s), u"a b* c<b"_s);
        QCOMPARE(shop.site.hookRuns.size(), 0);
        QVERIFY(shop.setSwitch(how, false));
        QCOMPARE(shop.service.becomes(u"a<b b* c<b"_s), u"a<b b* c<b"_s);
        QCOMPARE(shop.site.hookRuns.size(), 1);
    }

    void aSwitchStopsTheRejoinOfAReplicaThatMissedTheFailover_data() { addSwitches(); }
    void aSwitchStopsTheRejoinOfAReplicaThatMissedTheFailover()
    {
        QFETCH(QString, how);
        Shop shop;
        shop.world.servers.kill(u"c"_s);
        shop.world.servers.kill(u"a"_s);
        QCOMPARE(shop.pictureAfter(5s), u"b*"_s);
        QVERIFY(shop.setSwitch(how, true));
        shop.world.servers.start(u"c"_s);
        QCOMPARE(shop.pictureAfter(20s), u"b* (c<a)"_s);
        QVERIFY(shop.setSwitch(how, false));
        QCOMPARE(shop.service.becomes(u"b* c<b"_s), u"b* c<b"_s);
    }

    void aSwitchStopsNeitherAJobNorPublishing_data() { addSwitches(); }
    void aSwitchStopsNeitherAJobNorPublishing()
    {
        QFETCH(QString, how);
        Shop shop;
        QVERIFY(shop.setSwitch(how, true));
        VERIFY_OK(shop.service.real.jobBook.submit({.cluster = u"shop"_s, .destination = {u"c"_s, 3306}}, {}));
        QVERIFY(shop.service.until([&] { return shop.service.real.jobBook.find(1)->state != JobState::Running; }));
        QCOMPARE(toString(shop.service.real.jobBook.find(1)->state), u"done"_s);
        QCOMPARE(shop.world.servers.picture(), u"a<c b<c c*"_s);
        QCOMPARE(shop.site.published(u"shop"_s).master.host, u"c"_s);
        QVERIFY(!shop.site.published(u"shop"_s).isHeld);
    }

    void aSwitchDoesNotStopPseudoGtid_data() { addSwitches(); }
    void aSwitchDoesNotStopPseudoGtid()
    {
        QFETCH(QString, how);
        Settings settings = MemorySite::settings();
        settings.autoPseudoGtid = true;
        Shop shop(settings);
        QVERIFY(shop.setSwitch(how, true));
        const qsizetype before = shop.world.servers.state(u"a"_s).log.size();
        VirtualTime::pass(10s);
        QVERIFY(shop.world.servers.state(u"a"_s).log.size() > before);
    }

    void shadowModeChangesNoServerAndPublishesNothing()
    {
        Settings settings = MemorySite::settings();
        settings.policy.noop = settings.autoPseudoGtid = settings.moveEventsToNewMaster =
            settings.detectUnwritableMaster = true;
        Shop shop(settings);
        QCOMPARE(shop.world.servers.state(u"a"_s).log.size(), 3);
        shop.world.servers.kill(u"a"_s);
        QCOMPARE(shop.pictureAfter(20s), u"(b<a) (c<a)"_s);
        QVERIFY(!shop.site.published(u"shop"_s).master.isValid());
    }

    void theBackendAndThenTheMasterDie()
    {
        Shop shop;
        shop.service.loseBackend(40s);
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
