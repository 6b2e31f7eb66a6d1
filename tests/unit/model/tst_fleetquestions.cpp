// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/fleetquestions.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

static QString names(const QList<ServerPtr> &servers)
{
    QStringList list;
    for (const ServerPtr &server : servers)
        list << server->key().host;
    return list.join(u' ');
}

static FleetSnapshot fleetOf(const Cluster &cluster)
{
    FleetSnapshot fleet;
    fleet.clusters.insert(cluster.name, std::make_shared<const Cluster>(cluster));
    for (const ServerPtr &server : cluster.servers)
        fleet.servers.insert(server->key(), server);
    return fleet;
}

/// The replicas that a server names.
static auto followedBy(const QStringList &hosts)
{
    return [hosts](Server &server) {
        for (const QString &host : hosts)
            server.instance.replicas << keyOf(host);
    };
}

/// m → a (3 replicas: d, e, f), b (1: g), c; d → h (depth 3).
static FleetBuilder tree()
{
    FleetBuilder b;
    b.master(u"m"_s).with(followedBy({u"a"_s, u"b"_s, u"c"_s}));
    b.replica(u"a"_s).with(followedBy({u"d"_s, u"e"_s, u"f"_s}));
    b.replica(u"b"_s).with(followedBy({u"g"_s}));
    b.replica(u"c"_s);
    for (const auto &[name, of] : {std::pair(u"d"_s, u"a"_s), std::pair(u"e"_s, u"a"_s), std::pair(u"f"_s, u"a"_s)})
        b.replica(name, of);
    b.replica(u"g"_s, u"b"_s);
    b.replica(u"h"_s, u"d"_s);
    b.find(u"d"_s).with(followedBy({u"h"_s}));
    return b;
}

class TstFleetQuestions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void listsByDepthAndReplicas()
    {
        QCOMPARE(names(allServers(fleetOf(tree().cluster()))), u"m a b c d e f g h"_s);
        FleetBuilder b = tree();
        b.find(u"c"_s).with(followedBy({u"x"_s, u"y"_s}));
        QCOMPARE(names(allServers(fleetOf(b.cluster()))), u"m a c b d e f g h"_s);
    }

    void searches_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("found");
        QTest::newRow("a host") << u"d"_s << u"d"_s;
        QTest::newRow("host and port across the colon") << u"d:33"_s << u"d"_s;
        QTest::newRow("blanks around it") << u"  d:3306 "_s << u"d"_s;
        QTest::newRow("the port, whole") << u"3306"_s << u"m a b c d e f g h"_s;
        QTest::newRow("the version") << u"8.4"_s << u"m a b c d e f g h"_s;
        QTest::newRow("the version's comment") << u"Percona Serv"_s << u"g"_s;
        QTest::newRow("case matters") << u"percona"_s << QString();
        QTest::newRow("the suggested alias") << u"sales"_s << u"e"_s;
        QTest::newRow("its own alias is not searched") << u"reports"_s << QString();
        QTest::newRow("the stored alias is not searched") << u"main"_s << QString();
        QTest::newRow("a server id, whole") << u"5"_s << u"d"_s;
        QTest::newRow("a percent sign is itself") << u"%"_s << QString();
        QTest::newRow("nothing") << QString() << u"m a b c d e f g h"_s;
    }

    void searches()
    {
        QFETCH(QString, text);
        FleetBuilder b = tree();
        b.find(u"e"_s).with([](Server &s) { s.instance.suggestedClusterAlias = u"sales-eu"_s; });
        b.find(u"g"_s).with([](Server &s) { s.instance.versionComment = u"Percona Server (GPL)"_s; });
        b.find(u"f"_s).with([](Server &s) { s.instance.alias = u"reports"_s; });
        QTEST(names(searchServers(fleetOf(b.cluster()), text)), "found");
    }

    void finds()
    {
        const FleetSnapshot fleet = fleetOf(tree().cluster());
        QCOMPARE(names(*findServers(fleet, u"^[ab]:"_s)), u"a b"_s);
        QCOMPARE(names(*findServers(fleet, u":3307$"_s)), QString());
        const auto wrong = findServers(fleet, u"(db"_s);
        QVERIFY(!wrong.ok());
        QVERIFY2(wrong.error().message.contains(u"\"(db\" is not a regular expression"_s),
                 qPrintable(wrong.error().message));
    }

    void tellsReplicasOfUnknownMasters()
    {
        FleetSnapshot fleet = fleetOf(tree().cluster());
        QCOMPARE(names(fleet.replicasOf(keyOf(u"a"_s))), u"d e f"_s);
        fleet.servers.remove(keyOf(u"a"_s));
        QCOMPARE(names(fleet.replicasOf(keyOf(u"a"_s))), u"d e f"_s);
        QCOMPARE(names(fleet.replicasOf(keyOf(u"nobody"_s))), QString());
    }

    void tellsWhoIsDowntimed()
    {
        FleetBuilder b = tree();
        b.find(u"h"_s).downtimed();
        b.find(u"b"_s).downtimed().with([](Server &s) { s.marks.downtime->reason = u"lost-in-recovery"_s; });
        const FleetSnapshot fleet = fleetOf(b.cluster());
        QCOMPARE(names(downtimedServers(fleet, {})), u"b h"_s);
        QCOMPARE(names(downtimedServers(fleet, u"m:3306"_s)), u"b h"_s);
        QCOMPARE(names(downtimedServers(fleet, u"other:3306"_s)), QString());
        QCOMPARE(names(lostServers(fleet)), u"b"_s);
    }

    void choosesReplicasForSchemaChanges()
    {
        FleetBuilder b = tree();
        // a and b have most replicas; d and g one of each; h is at depth 3; c is the only leaf at depth 1.
        QCOMPARE(names(oscReplicas(b.cluster(), {})), u"a b d g h c"_s);
        Policy policy;
        policy.oscIgnoreHosts = {QRegularExpression(u"^[bc]:"_s)};
        // a alone: two of its replicas.
        QCOMPARE(names(oscReplicas(b.cluster(), policy)), u"a d e h"_s);
        b.find(u"a"_s).fails();
        b.find(u"h"_s).with([](Server &s) { s.instance.version = ServerVersion::parse(u"2.5.0-maxscale"_s); });
        QCOMPARE(names(oscReplicas(b.cluster(), {})), u"b c g"_s);
    }

    void namesNoReplicaTwice()
    {
        FleetBuilder b;
        b.master(u"m"_s);
        for (const QString &name : {u"a"_s, u"b"_s, u"c"_s})
            b.replica(name);
        QCOMPARE(names(oscReplicas(b.cluster(), {})), u"a b"_s);
        FleetBuilder alone;
        alone.master(u"m"_s);
        QCOMPARE(names(oscReplicas(alone.cluster(), {})), QString());
    }

    void choosesReplicasForGhost()
    {
        FleetBuilder b = tree();
        QCOMPARE(names(ghostReplicas(b.cluster())), u"c e f g h b d a"_s);
        b.find(u"c"_s).with([](Server &s) { s.instance.binlogFormat = u"MIXED"_s; });
        b.find(u"e"_s).with([](Server &s) { s.instance.logReplicaUpdates = false; });
        b.find(u"f"_s).fails();
        b.find(u"g"_s).with([](Server &s) { s.instance.logBin = false; });
        QCOMPARE(names(ghostReplicas(b.cluster())), u"h b d a"_s);
    }

    void completesAShortName()
    {
        FleetBuilder b;
        b.master(u"db-1.shop.prod"_s);
        b.replica(u"db-2.shop.prod"_s).server().instance.alias = u"second"_s;
        b.replica(u"db-2.blog.prod"_s);
        const auto completed = [fleet = snapshotOf(b.cluster())](const QString &name) {
            const Result<InstanceKey> key = completedKey(fleet, keyOf(name));
            return key.ok() ? key->toString() : QString(key.error().message);
        };
        QCOMPARE(completed(u"db-1"_s), u"db-1.shop.prod:3306"_s);
        QCOMPARE(completed(u"db-2.shop"_s), u"db-2.shop.prod:3306"_s);
        QCOMPARE(completed(u"second"_s), u"db-2.shop.prod:3306"_s);
        QCOMPARE(completed(u"db"_s), u"db:3306"_s);
        QCOMPARE(completed(u"db-1:3307"_s), u"db-1:3307"_s);
        QVERIFY(completed(u"db-2"_s).endsWith(u"db-2.blog.prod:3306, db-2.shop.prod:3306"));
    }

    void tellsTheGreatestLag()
    {
        QVERIFY(!greatestLag({}));
        FleetBuilder b = tree();
        const auto lag = [](std::optional<qint64> seconds) {
            return [seconds](Server &server) { server.instance.lagSeconds = seconds; };
        };
        QCOMPARE(*greatestLag(b.cluster().servers), 0);
        b.find(u"a"_s).with(lag(7));
        b.find(u"b"_s).with(lag(-3));
        QCOMPARE(*greatestLag(b.cluster().servers), 7);
        b.find(u"a"_s).with(lag(std::nullopt));
        QCOMPARE(*greatestLag(b.cluster().servers), 0);
    }
};

BATON_TEST(TstFleetQuestions)
#include "tst_fleetquestions.moc"
