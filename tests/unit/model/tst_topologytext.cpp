// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/topologytext.h"
#include "tests/support/testmain.h"
#include "tests/unit/model/healthyservers.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

static QString drawn(const QList<Server> &servers)
{
    return drawTopology(cluster(servers), {}, kNow, kNowWall);
}

static QString described(const Server &server)
{
    return describeInstance(server, {}, kNow, kNowWall);
}

/// Only the names, to see the shape of the tree.
static QString shape(const QList<Server> &servers)
{
    QStringList lines;
    for (const QString &line : drawn(servers).split(u'\n'))
        lines << line.left(line.indexOf(u':'));
    return lines.join(u'\n');
}

static QString lines(const QStringList &texts)
{
    return texts.join(u'\n');
}

static Server lagging(Server server, qint64 seconds)
{
    server.instance.replication.secondsBehindMaster = seconds;
    server.instance.lagSeconds = seconds;
    return server;
}

static Server stopped(Server server)
{
    server.instance.replication.sqlThread = ThreadState::Stopped;
    server.instance.replication.ioThread = ThreadState::Stopped;
    server.instance.replication.secondsBehindMaster.reset();
    return server;
}

static Server without(Server server)
{
    server.instance.logBin = false;
    server.instance.gtidMode.clear();
    server.instance.replication.gtidUse = GtidUse::None;
    return server;
}

class TstTopologyText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void tree()
    {
        Server errant = lagging(replica("db3", "db2"), 3);
        errant.instance.gtidErrant = u"uuid-db3:1"_s;
        errant.marks.downtime = Downtime{};
        QCOMPARE(
            drawn({server("db1"), replica("db2", "db1"), errant, stopped(without(replica("db4", "db1")))}),
            lines({u"db1:3306     [0s,ok,8.0.36,rw,ROW,>>,GTID]"_s, u"+ db2:3306   [0s,ok,8.0.36,ro,ROW,>>,GTID]"_s,
                   u"  + db3:3306 [3s,ok,8.0.36,ro,ROW,>>,GTID:errant,downtimed]"_s,
                   u"- db4:3306   [null,nonreplicating,8.0.36,ro,nobinlog]"_s}));
    }

    void tabulated()
    {
        Server unchecked = without(replica("db3", "db1"));
        unchecked.observation.lastSent = kNow - 26s;
        Server semi = lagging(replica("db4", "db2"), 30);
        semi.instance.usingPseudoGtid = true;
        semi.instance.semiSync.replicaStatus = true;
        const Cluster tree = cluster({server("db1"), lagging(replica("db2", "db1"), 7), unchecked, semi});
        QCOMPARE(drawTopologyTabulated(tree, {}, kNow, kNowWall),
                 lines({u"db1:3306    |     0s|ok       |8.0.36|rw|ROW     |>>,GTID                    "_s,
                        u"+ db2:3306  |     7s|ok       |8.0.36|ro|ROW     |>>,GTID                    "_s,
                        u"  + db4:3306|    30s|lag      |8.0.36|ro|ROW     |>>,GTID,P-GTID,semi:replica"_s,
                        u"- db3:3306  |unknown|unchecked|8.0.36|ro|nobinlog|                           "_s}));
    }

    void nothing()
    {
        QCOMPARE(drawTopology({}, {}, kNow, kNowWall), QString());
        QCOMPARE(drawTopologyTabulated({}, {}, kNow, kNowWall), QString());
    }

    void everyRootIsDrawn()
    {
        QCOMPARE(
            shape({server("db1"), replica("db2", "db1"), server("db5"), replica("db6", "db5"), replica("db9", "gone")}),
            lines({u"db1"_s, u"+ db2"_s, u"db5"_s, u"+ db6"_s, u"db9"_s}));
    }

    void coMastersStandSideBySide()
    {
        QCOMPARE(shape({replica("db1", "db2"), replica("db2", "db1"), replica("db3", "db1"), replica("db4", "db2"),
                        replica("db5", "db3")}),
                 lines({u"+ db1"_s, u"  + db3"_s, u"    + db5"_s, u"+ db2"_s, u"  + db4"_s}));
    }

    void aRingIsDrawnOnce()
    {
        QCOMPARE(shape({replica("db1", "db3"), replica("db2", "db1"), replica("db3", "db2"), replica("db4", "db3")}),
                 lines({u"+ db1"_s, u"+ db2"_s, u"+ db3"_s, u"  + db4"_s}));
        QCOMPARE(shape({replica("db1", "db1"), replica("db2", "db1")}), lines({u"db1"_s, u"+ db2"_s}));
    }

    void rootsAndRingsTogether()
    {
        QCOMPARE(shape({replica("a", "b"), replica("b", "a"), server("x"), replica("y", "x")}),
                 lines({u"x"_s, u"+ y"_s, u"+ a"_s, u"+ b"_s}));
    }

    void groupSecondaries()
    {
        const auto member = [](const char *host) {
            Server made = server(host);
            made.instance.group = {u"grp"_s, true, u"ONLINE"_s, u"SECONDARY"_s, {}, key("db1"), {}};
            return made;
        };
        QCOMPARE(shape({member("db1"), member("db2"), replica("db3", "db2")}),
                 lines({u"db1"_s, u"‡ db2"_s, u"  + db3"_s}));
    }

    void aliasesAreAlignedByTheirWidth()
    {
        Server plain = server("db1");
        plain.instance.alias = u"shop"_s;
        Server wide = replica("db2", "db1");
        wide.instance.alias = u"商店é"_s;
        QCOMPARE(drawn({plain, wide, replica("db3", "db1")}),
                 lines({u"db1:3306 (shop)    [0s,ok,8.0.36,rw,ROW,>>,GTID]"_s,
                        u"+ db2:3306 (商店é) [0s,ok,8.0.36,ro,ROW,>>,GTID]"_s,
                        u"+ db3:3306         [0s,ok,8.0.36,ro,ROW,>>,GTID]"_s}));
    }

    void bracketsInAnAliasDoNotMisalign()
    {
        Server odd = server("db1");
        odd.instance.alias = u"a[0]"_s;
        QCOMPARE(drawn({odd, replica("db2", "db1")}),
                 lines({u"db1:3306 (a[0]) [0s,ok,8.0.36,rw,ROW,>>,GTID]"_s,
                        u"+ db2:3306      [0s,ok,8.0.36,ro,ROW,>>,GTID]"_s}));
    }

    void descriptions()
    {
        QCOMPARE(described(server("db1")), u"[0s,ok,8.0.36,rw,ROW,>>,GTID]"_s);
        QCOMPARE(described(lagging(replica("db2", "db1"), 20)), u"[20s,ok,8.0.36,ro,ROW,>>,GTID]"_s);
        QCOMPARE(described(lagging(replica("db2", "db1"), 21)), u"[21s,lag,8.0.36,ro,ROW,>>,GTID]"_s);
        QCOMPARE(described(stopped(replica("db2", "db1"))), u"[null,nonreplicating,8.0.36,ro,ROW,>>,GTID]"_s);
        Server odd = replica("db2", "db1");
        odd.instance.replication.secondsBehindMaster.reset();
        QCOMPARE(described(odd), u"[null,ok,8.0.36,ro,ROW,>>,GTID]"_s);
        odd = replica("db2", "db1");
        odd.instance.replication.executed.file = u"//bin.000001"_s;
        QCOMPARE(described(odd), u"[detached,ok,8.0.36,ro,ROW,>>,GTID]"_s);
        odd = replica("db2", "db1");
        odd.observation.contact = Contact::Unreachable;
        QCOMPARE(described(odd), u"[unknown,invalid,8.0.36,ro,ROW,>>,GTID]"_s);
        odd = replica("db2", "db1");
        odd.observation.lastSent = kNow - 26s;
        QCOMPARE(described(odd), u"[unknown,unchecked,8.0.36,ro,ROW,>>,GTID]"_s);
    }

    void extras()
    {
        Server odd = server("db1");
        odd.instance.logReplicaUpdates = false;
        odd.instance.semiSync.masterEnabled = true;
        QCOMPARE(described(odd), u"[0s,ok,8.0.36,rw,ROW,GTID]"_s);
        odd.instance.semiSync.masterStatus = true;
        odd.instance.gtidMode = u"OFF"_s;
        QCOMPARE(described(odd), u"[0s,ok,8.0.36,rw,ROW,semi:master]"_s);
        QCOMPARE(described(without(server("db1"))), u"[0s,ok,8.0.36,rw,nobinlog]"_s);
        Server maria = replica("db2", "db1");
        maria.instance.version = ServerVersion::parse(u"10.11.6-MariaDB-log"_s);
        maria.instance.gtidMode.clear();
        maria.instance.replication.gtidUse = GtidUse::MariaDb;
        QCOMPARE(described(maria), u"[0s,ok,10.11.6-MariaDB-log,ro,ROW,>>,GTID]"_s);
    }

    void markers()
    {
        Server invalid = replica("db2", "db1");
        invalid.observation.contact = Contact::Hanging;
        Server old = replica("db3", "db1");
        old.observation.lastSent = kNow - 26s;
        QCOMPARE(shape({server("db1"), invalid, old, stopped(replica("db4", "db1")), replica("db5", "db1")}),
                 lines({u"db1"_s, u"- db2"_s, u"- db3"_s, u"- db4"_s, u"+ db5"_s}));
    }

    void aServerFromTheStoreIsJudgedByItsRecordedTimes()
    {
        Server stored = replica("db2", "db1");
        stored.observation.contact = Contact::Never;
        stored.observation.lastSent = kNever;
        QCOMPARE(described(stored), u"[0s,ok,8.0.36,ro,ROW,>>,GTID]"_s);
        stored.observation.lastSeenWall -= 1s;
        QCOMPARE(described(stored), u"[unknown,invalid,8.0.36,ro,ROW,>>,GTID]"_s);
    }
};

BATON_TEST(TstTopologyText)
#include "tst_topologytext.moc"
