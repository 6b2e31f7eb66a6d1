// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/eventtext.h"
#include "tests/support/testmain.h"
#include "tests/unit/service/memoryshop.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What a pager gets from a whole service while two servers take writes.
class TstSplitBrainAlerts : public QObject
{
    Q_OBJECT

    static Settings withoutRejoin()
    {
        Settings settings = MemorySite::settings();
        settings.policy.rejoinOldMaster = false;
        return settings;
    }

    static void setReadOnly(MemoryShop &shop, const QString &host, const QString &value)
    {
        shop.world.servers.with(host, [&value](MemoryServer &server) {
            server.variables[u"read_only"_s] = value;
            if (!server.isMariaDb())
                server.variables[u"super_read_only"_s] = value;
        });
    }

    static Status beginDowntime(const MemoryShop &shop, const QString &host)
    {
        return shop.marking().beginDowntime(u"dba"_s, {host, 3306}, u"dba"_s, u"repair"_s, 1h);
    }

    /// `SERVER CLUSTER SEVERITY` of each open alert for two writable masters, sorted.
    static QStringList paged(const MemoryShop &shop)
    {
        QStringList open;
        for (const QJsonObject &event : shop.site.pager.events()) {
            const QJsonValue data = event[u"data"];
            if (event[u"type"] != u"alert.problem"_s || data[u"code"] != u"TwoWriteableMasters"_s)
                continue;
            const QString alert = u"%1 %2 %3"_s.arg(data[u"server"].toString(), data[u"cluster"].toString(),
                                                    data[u"severity"].toString());
            open.removeAll(alert);
            if (data[u"status"] == u"firing"_s)
                open << alert;
        }
        open.sort();
        return open;
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }

    void aFenceCoversAnOldMasterAndItsEndDoesNot()
    {
        MemoryShop shop(withoutRejoin());
        shop.world.servers.kill(u"a"_s);
        QCOMPARE(shop.pictureAfter(5s), u"b* c<b"_s);
        shop.world.servers.start(u"a"_s);
        QCOMPARE(shop.pictureAfter(10s), u"a b* c<b"_s);
        setReadOnly(shop, u"a"_s, u"OFF"_s);
        QCOMPARE(shop.pictureAfter(10s), u"a* b* c<b"_s);
        QCOMPARE(shop.service->make(u"fence"_s, u"b"_s), QString());
        QCOMPARE(shop.pictureAfter(2s), u"a b c<b"_s);
        QCOMPARE(shop.service->make(u"unfence"_s, u"b"_s), QString());
        QCOMPARE(shop.pictureAfter(10s), u"a b* c<b"_s);
    }

    /// Without its backend Baton does not fence, so the split brain lasts.
    void anOldMasterIsPagedUnderTheAliasOfItsSuccessor_data()
    {
        QTest::addColumn<bool>("hasOwnDowntime");
        QTest::newRow("lost-in-recovery") << false;
        QTest::newRow("an operator's downtime") << true;
    }
    void anOldMasterIsPagedUnderTheAliasOfItsSuccessor()
    {
        QFETCH(bool, hasOwnDowntime);
        MemoryShop shop(withoutRejoin());
        shop.world.servers.kill(u"a"_s);
        QCOMPARE(shop.pictureAfter(5s), u"b* c<b"_s);
        if (hasOwnDowntime)
            VERIFY_OK(beginDowntime(shop, u"a"_s));
        shop.world.servers.start(u"a"_s);
        QCOMPARE(shop.pictureAfter(10s), u"a b* c<b"_s);
        shop.service->loseBackend(60s);
        VirtualTime::pass(10s);
        setReadOnly(shop, u"a"_s, u"OFF"_s);
        QCOMPARE(shop.pictureAfter(20s), u"a* b* c<b"_s);
        QVERIFY2(paged(shop).contains(u"a:3306 shop critical"_s), qPrintable(paged(shop).join(u',')));
        setReadOnly(shop, u"a"_s, u"ON"_s);
        VirtualTime::pass(20s);
        QCOMPARE(paged(shop), QStringList());
    }

    /// Whether or not Baton makes it read-only, there is no split brain without an alert.
    void anOldMasterThatIsOpenedInAnOperatorsDowntimeIsPagedOrFenced()
    {
        MemoryShop shop(withoutRejoin());
        shop.world.servers.kill(u"a"_s);
        QCOMPARE(shop.pictureAfter(5s), u"b* c<b"_s);
        VERIFY_OK(beginDowntime(shop, u"a"_s));
        shop.world.servers.start(u"a"_s);
        QCOMPARE(shop.pictureAfter(40s), u"a b* c<b"_s);
        setReadOnly(shop, u"a"_s, u"OFF"_s);
        const bool isSplit = shop.pictureAfter(20s) == u"a* b* c<b";
        QCOMPARE(paged(shop).contains(u"a:3306 shop critical"_s), isSplit);
        VERIFY_OK(shop.marking().endDowntime(u"dba"_s, {u"a"_s, 3306}));
        const bool isStillSplit = shop.pictureAfter(20s) == u"a* b* c<b";
        QCOMPARE(paged(shop).contains(u"a:3306 shop critical"_s), isStillSplit);
    }

    void anAlertThatADowntimeEndsIsSilencedAndNotResolved()
    {
        Settings settings = withoutRejoin();
        settings.policy.recoverMasterFilters.clear();
        MemoryShop shop(settings);
        shop.world.servers.kill(u"a"_s);
        VirtualTime::pass(30s);
        VERIFY_OK(beginDowntime(shop, u"a"_s));
        VirtualTime::pass(30s);
        QStringList texts;
        for (const QJsonObject &event : shop.site.pager.events()) {
            if (event[u"type"] == u"alert.problem"_s)
                texts << eventText(u"alert.problem"_s, event[u"data"].toObject());
        }
        QVERIFY2(texts.size() >= 2 && texts.last().startsWith(u"Silenced until "), qPrintable(texts.join(u'|')));
        QVERIFY2(texts.first().contains(u"baton failover shop"), qPrintable(texts.first()));
    }

    void aReplicaThatWasPromotedByHandIsPaged_data()
    {
        QTest::addColumn<QStringList>("inDowntime");
        QTest::newRow("no downtime") << QStringList();
        QTest::newRow("both in downtime") << QStringList{u"a"_s, u"c"_s};
    }
    void aReplicaThatWasPromotedByHandIsPaged()
    {
        QFETCH(QStringList, inDowntime);
        MemoryShop shop;
        for (const QString &host : inDowntime)
            VERIFY_OK(beginDowntime(shop, host));
        shop.world.servers.with(u"c"_s, [](MemoryServer &c) { c.link = {}; });
        setReadOnly(shop, u"c"_s, u"OFF"_s);
        QCOMPARE(shop.pictureAfter(20s), u"a* b<a c*"_s);
        QCOMPARE(paged(shop), (QStringList{u"a:3306 shop critical"_s, u"c:3306 shop critical"_s}));
        setReadOnly(shop, u"c"_s, u"ON"_s);
        QVERIFY(shop.service->until([&shop] { return paged(shop).isEmpty(); }));
        QCOMPARE(shop.site.openAlerts(), inDowntime.isEmpty() ? QStringList{u"alert.replica c"_s} : QStringList());
    }

    void writableCoMastersAreNoSplitBrain()
    {
        MemoryShop shop;
        QCOMPARE(shop.service->make(u"make-co-master"_s, u"b"_s), QString());
        setReadOnly(shop, u"b"_s, u"OFF"_s);
        VirtualTime::pass(20s);
        QVERIFY2(shop.service->described().contains(u"TwoWriteableMasters"_s), qPrintable(shop.service->described()));
        QCOMPARE(paged(shop), QStringList());
    }
};

BATON_TEST(TstSplitBrainAlerts)
#include "tst_splitbrainalerts.moc"
