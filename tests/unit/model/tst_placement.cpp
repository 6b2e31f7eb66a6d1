// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/model/healthyservers.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// One line per server, by key: `db2 > db1:3306 depth 1 [uuid-db1,uuid-db2]`, with `co` for co-masters.
static QString placed(const QList<Server> &servers)
{
    const auto placements = placeAll(byKey(servers));
    QList<InstanceKey> keys = placements.keys();
    std::sort(keys.begin(), keys.end());
    QStringList lines;
    for (const InstanceKey &key : std::as_const(keys)) {
        const Placement &place = placements[key];
        lines << QStringLiteral("%1 > %2 depth %3%4 [%5]")
                     .arg(key.host, place.clusterName)
                     .arg(place.depth)
                     .arg(place.isCoMaster ? QStringLiteral(" co") : QString(), place.ancestryUuid);
    }
    return lines.join(u'\n').replace(QStringLiteral("uuid-"), QString());
}

static QString expected(const QStringList &lines)
{
    return lines.join(u'\n');
}

static Server named(Server server, const char *clusterName)
{
    server.clusterName = QString::fromLatin1(clusterName);
    return server;
}

class TstPlacement : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void nothing() { QVERIFY(placeAll({}).isEmpty()); }

    void star()
    {
        QCOMPARE(placed({server("db1"), replica("db2", "db1"), replica("db3", "db1")}),
                 expected({u"db1 > db1:3306 depth 0 [db1]"_s, u"db2 > db1:3306 depth 1 [db1,db2]"_s,
                           u"db3 > db1:3306 depth 1 [db1,db3]"_s}));
    }

    void chainAndTree()
    {
        QCOMPARE(placed({replica("db3", "db2"), replica("db4", "db2"), server("db1"), replica("db2", "db1"),
                         replica("db5", "db4")}),
                 expected({u"db1 > db1:3306 depth 0 [db1]"_s, u"db2 > db1:3306 depth 1 [db1,db2]"_s,
                           u"db3 > db1:3306 depth 2 [db1,db2,db3]"_s, u"db4 > db1:3306 depth 2 [db1,db2,db4]"_s,
                           u"db5 > db1:3306 depth 3 [db1,db2,db4,db5]"_s}));
    }

    void severalTrees()
    {
        QCOMPARE(placed({server("a"), replica("b", "a"), server("x"), replica("y", "x")}),
                 expected({u"a > a:3306 depth 0 [a]"_s, u"b > a:3306 depth 1 [a,b]"_s, u"x > x:3306 depth 0 [x]"_s,
                           u"y > x:3306 depth 1 [x,y]"_s}));
    }

    void anUnknownMasterEndsTheWalk()
    {
        QCOMPARE(placed({replica("db2", "gone"), replica("db3", "db2")}),
                 expected({u"db2 > db2:3306 depth 0 [db2]"_s, u"db3 > db2:3306 depth 1 [db2,db3]"_s}));
    }

    void aDetachedMasterIsUnknown()
    {
        Server detached = replica("db2", "db1");
        detached.instance.replication.master.host.prepend(QStringLiteral("//"));
        QCOMPARE(placed({server("db1"), detached}),
                 expected({u"db1 > db1:3306 depth 0 [db1]"_s, u"db2 > db2:3306 depth 0 [db2]"_s}));
    }

    void oneThatReplicatesFromItselfIsARoot()
    {
        QCOMPARE(placed({replica("db1", "db1"), replica("db2", "db1")}),
                 expected({u"db1 > db1:3306 depth 0 [db1]"_s, u"db2 > db1:3306 depth 1 [db1,db2]"_s}));
    }

    void coMasters()
    {
        QCOMPARE(placed({replica("db1", "db2"), replica("db2", "db1"), replica("db3", "db2"), replica("db4", "db1")}),
                 expected({u"db1 > db1:3306 depth 0 co [db2,db1]"_s, u"db2 > db1:3306 depth 1 co [db1,db2]"_s,
                           u"db3 > db1:3306 depth 2 [db1,db2,db3]"_s, u"db4 > db1:3306 depth 1 [db2,db1,db4]"_s}));
    }

    void coMastersKeepTheNameTheyHad()
    {
        QCOMPARE(placed({named(replica("db1", "db2"), "db2:3306"), named(replica("db2", "db1"), "db2:3306")}),
                 expected({u"db1 > db2:3306 depth 1 co [db2,db1]"_s, u"db2 > db2:3306 depth 0 co [db1,db2]"_s}));
        // A name that is no member's key does not last.
        QCOMPARE(placed({named(replica("db1", "db2"), "old:3306"), named(replica("db2", "db1"), "old:3306")}),
                 expected({u"db1 > db1:3306 depth 0 co [db2,db1]"_s, u"db2 > db1:3306 depth 1 co [db1,db2]"_s}));
        // Two clusters that join into a ring: the smaller key.
        QCOMPARE(placed({named(replica("db1", "db2"), "db1:3306"), named(replica("db2", "db1"), "db2:3306")}),
                 expected({u"db1 > db1:3306 depth 0 co [db2,db1]"_s, u"db2 > db1:3306 depth 1 co [db1,db2]"_s}));
    }

    void ringOfThree()
    {
        // db1 ← db2 ← db3 ← db1: none is a co-master; depth is counted from the head down.
        QCOMPARE(placed({replica("db2", "db1"), replica("db3", "db2"), replica("db1", "db3"), replica("db9", "db3")}),
                 expected({u"db1 > db1:3306 depth 0 [db1]"_s, u"db2 > db1:3306 depth 1 [db1,db2]"_s,
                           u"db3 > db1:3306 depth 2 [db1,db2,db3]"_s, u"db9 > db1:3306 depth 3 [db1,db2,db3,db9]"_s}));
    }

    void groupSecondariesHangBelowThePrimary()
    {
        const auto member = [](Server server) {
            server.instance.group.name = QStringLiteral("grp");
            server.instance.group.memberState = QStringLiteral("ONLINE");
            server.instance.group.primary = key("db1");
            return server;
        };
        QCOMPARE(placed({member(server("db1")), member(server("db2"))}),
                 expected({u"db1 > db1:3306 depth 0 [db1,grp]"_s, u"db2 > db1:3306 depth 1 [db1,grp,db2,grp]"_s}));
    }

    void uuidsThatAreUnknownLeaveNoGap()
    {
        Server middle = replica("db2", "db1");
        middle.instance.serverUuid.clear();
        QCOMPARE(placed({server("db1"), middle, replica("db3", "db2")}),
                 expected({u"db1 > db1:3306 depth 0 [db1]"_s, u"db2 > db1:3306 depth 1 [db1]"_s,
                           u"db3 > db1:3306 depth 2 [db1,db3]"_s}));
    }

    void silenceRenamesNobody()
    {
        QList<Server> servers{server("db1"), replica("db2", "db1"), replica("db3", "db2")};
        const QString before = placed(servers);
        for (Server &each : servers) {
            each.observation.contact = Contact::Unreachable;
            each.everSeen = false;
        }
        QCOMPARE(placed(servers), before);
    }

    void aLongChainIsPlaced()
    {
        QList<Server> servers{server("db10000")};
        for (int i = 10001; i < 15000; ++i)
            servers << replica(qPrintable(QStringLiteral("db%1").arg(i)),
                               qPrintable(QStringLiteral("db%1").arg(i - 1)));
        for (Server &each : servers)
            each.instance.serverUuid.clear();
        const auto placements = placeAll(byKey(servers));
        QCOMPARE(placements[key("db14999")].depth, 4999);
        QCOMPARE(placements[key("db14999")].clusterName, QStringLiteral("db10000:3306"));
    }
};

BATON_TEST(TstPlacement)
#include "tst_placement.moc"
