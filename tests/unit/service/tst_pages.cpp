// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/service/drainsite.h"
#include "tests/unit/service/memoryshop.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What a pager gets from a whole service while people work on a cluster that is broken.
class TstPages : public QObject
{
    Q_OBJECT

    static void stopSqlThread(MemoryFleet &servers, const QString &host)
    {
        servers.with(host, [](MemoryServer &server) { server.stopReplication(false, true); });
    }

    /// `STATUS TYPE REASON` of each event of an alert about that host, a minute later.
    static QString pagesAbout(const MemorySite &site, const QString &host)
    {
        VirtualTime::pass(1min);
        QStringList pages;
        for (const QJsonObject &event : site.pager.events()) {
            const QJsonValue data = event[u"data"];
            if (data[u"server"] == QString(host + u":3306"_s) && data[u"status"].isString())
                pages << u"%1 %2 %3"_s.arg(data[u"status"].toString(), event[u"type"].toString(),
                                           data[u"reason"].toString());
        }
        return pages.join(u", ");
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }

    void aBrokenReplicaThatIsDetachedIsNotResolved()
    {
        MemoryShop shop;
        stopSqlThread(shop.world.servers, u"c"_s);
        QCOMPARE(pagesAbout(shop.site, u"c"_s), u"firing alert.replica not-replicating");
        QCOMPARE(shop.service->make(u"detach-replica-master-host"_s, u"c"_s), u"");
        QCOMPARE(pagesAbout(shop.site, u"c"_s),
                 u"firing alert.replica not-replicating, firing alert.replica left-behind");
    }

    void aBrokenReplicaIsResolvedOnlyByARebuildThatSucceeds()
    {
        MemoryShop shop;
        shop.world.servers.with(u"c"_s, [](MemoryServer &server) { server.commit(); });
        stopSqlThread(shop.world.servers, u"c"_s);
        QCOMPARE(pagesAbout(shop.site, u"c"_s), u"firing alert.replica not-replicating");
        shop.site.hookStarts = [](const MemorySite::HookRun &) { VirtualTime::pass(1min); };
        shop.site.hookEnds = [](const MemorySite::HookRun &) { return 1; };
        const QString failure = shop.service->make(u"rebuild"_s, u"c"_s);
        QVERIFY2(shop.site.hookRuns.size() == 1 && !failure.isEmpty(), qPrintable(failure));
        QCOMPARE(pagesAbout(shop.site, u"c"_s),
                 u"firing alert.replica not-replicating, firing alert.replica left-behind");
        shop.site.hookEnds = [](const MemorySite::HookRun &) { return 0; };
        QCOMPARE(shop.service->make(u"rebuild"_s, u"c"_s), u"");
        VirtualTime::pass(1min);
        QCOMPARE(shop.site.openAlerts(), QStringList());
    }

    void aDowntimeOfItsSourceDoesNotSilenceAReplica()
    {
        MemoryShop shop;
        QCOMPARE(shop.service->make(u"relocate"_s, u"c"_s, u"b"_s), u"");
        VERIFY_OK(shop.marking().beginDowntime(u"dba"_s, {u"b"_s, 3306}, u"dba"_s, u"reboot"_s, 1h));
        VirtualTime::pass(5s);
        shop.world.servers.kill(u"b"_s);
        VirtualTime::pass(1min);
        QCOMPARE(shop.site.openAlerts(), QStringList{u"alert.replica c"_s});
    }

    void aPairWithoutItsReplicaPagesForBoth()
    {
        DrainSite site(u"e1 e2"_s);
        site.servers.kill(u"e2"_s);
        QCOMPARE(pagesAbout(site.site, u"e1"_s), u"firing alert.durability alone");
        site.servers.kill(u"e1"_s);
        VirtualTime::pass(1min);
        QCOMPARE(site.site.openAlerts(),
                 (QStringList{u"alert.durability e1"_s, u"alert.problem e1"_s, u"alert.replica e2"_s}));
        for (const QJsonObject &event : site.site.pager.events()) {
            const QString summary = event[u"data"][u"summary"].toString();
            QVERIFY2(event[u"data"][u"status"] != u"firing"_s
                         || summary.contains(QRegularExpression(u" Next: .* Run: baton [^.]*$"_s)),
                     qPrintable(summary));
        }
    }

    void aReadOnlyMasterPagesAlsoWhenItsReplicasAreDetached()
    {
        MemoryShop shop;
        for (const QString &host : {u"b"_s, u"c"_s})
            QCOMPARE(shop.service->make(u"detach-replica-master-host"_s, host), u"");
        QCOMPARE(shop.service->make(u"set-read-only"_s, u"a"_s), u"");
        VirtualTime::pass(1min);
        QCOMPARE(shop.site.openAlerts(),
                 (QStringList{u"alert.problem a"_s, u"alert.replica b"_s, u"alert.replica c"_s}));
    }

    void aRollingRestartPagesOnlyIfItPausesByItself()
    {
        MemoryShop shop;
        shop.site.hookStarts = [&shop](const MemorySite::HookRun &) {
            (void)shop.jobs().control(1, JobControl::Pause, u"dba"_s);
        };
        QVERIFY(shop.roll().ok());
        QCOMPARE(shop.endOfJob(), u"paused");
        VirtualTime::pass(1min);
        QCOMPARE(shop.site.openAlerts(), QStringList());
        shop.site.hookStarts = [](const MemorySite::HookRun &) {};
        shop.site.hookEnds = [](const MemorySite::HookRun &) { return 1; };
        QVERIFY(shop.jobs().control(1, JobControl::Resume, u"dba"_s).ok());
        QCOMPARE(shop.endOfJob(), u"paused");
        VirtualTime::pass(1min);
        QCOMPARE(shop.site.openAlerts(), QStringList{u"alert.operation shop"_s});
    }

    void aFailedHookOfAFailoverPagesUntilItIsAcknowledged()
    {
        Settings settings = MemorySite::settings();
        settings.postFailoverProcesses = {u"restart c"_s};
        MemoryShop shop(settings);
        shop.site.hookEnds = [](const MemorySite::HookRun &) { return 1; };
        shop.world.servers.kill(u"a"_s);
        VirtualTime::pass(20s);
        shop.world.servers.start(u"a"_s);
        VirtualTime::pass(1min);
        QCOMPARE(shop.site.openAlerts(), (QStringList{u"alert.operation shop"_s, u"alert.recovery a"_s}));
        AckScope all;
        all.all = true;
        VERIFY_OK(shop.marking().acknowledge(u"dba"_s, all, u"seen"_s));
        VirtualTime::pass(1min);
        QCOMPARE(shop.site.openAlerts(), QStringList());
    }
};

BATON_TEST(TstPages)
#include "tst_pages.moc"
