// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/model/healthyservers.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Places servers and gathers them into clusters, as the fleet does.
static FleetSnapshot fleet(QList<Server> servers, const QHash<QString, QString> &aliases = {})
{
    const auto placements = placeAll(byKey(servers));
    FleetSnapshot snapshot;
    QHash<QString, QList<Server>> members;
    for (Server &each : servers) {
        const Placement place = placements[each.key()];
        each.clusterName = place.clusterName;
        each.depth = place.depth;
        each.isCoMaster = place.isCoMaster;
        members[place.clusterName] << each;
    }
    snapshot.servers = byKey(servers);
    for (auto it = members.cbegin(); it != members.cend(); ++it) {
        Cluster made = cluster(*it);
        made.name = it.key();
        made.alias = aliases.value(it.key(), it.key());
        snapshot.clusters.insert(made.name, std::make_shared<const Cluster>(made));
    }
    return snapshot;
}

static QStringList hosts(const QList<ServerPtr> &servers)
{
    QStringList names;
    for (const ServerPtr &server : servers)
        names << server->key().host;
    return names;
}

class TstFleet : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void finding()
    {
        const FleetSnapshot snapshot =
            fleet({server("db1"), replica("db2", "db1"), replica("db3", "db1"), replica("db4", "db3")});
        const ClusterPtr tree = snapshot.clusters.value(QStringLiteral("db1:3306"));
        QCOMPARE(hosts(tree->servers), QStringList({u"db1"_s, u"db2"_s, u"db3"_s, u"db4"_s}));
        QCOMPARE(tree->find(key("db3"))->key(), key("db3"));
        QVERIFY(!tree->find(key("db3", 3307)));
        QVERIFY(!tree->find(key("a")));
        QVERIFY(!tree->find(key("z")));
        QCOMPARE(hosts(tree->replicasOf(key("db1"))), QStringList({u"db2"_s, u"db3"_s}));
        QVERIFY(tree->replicasOf(key("db4")).isEmpty());
        QCOMPARE(tree->master()->key(), key("db1"));
        QVERIFY(!Cluster().master());
    }

    void ownReplicaIsNone()
    {
        const Cluster tree = cluster({replica("db1", "db1")});
        QVERIFY(tree.replicasOf(key("db1")).isEmpty());
    }

    void theWritableCoMasterIsTheMaster()
    {
        Server writable = replica("db2", "db1");
        writable.instance.readOnly = false;
        const FleetSnapshot snapshot = fleet({replica("db1", "db2"), writable, replica("db3", "db1")});
        QCOMPARE(snapshot.clusters.value(QStringLiteral("db1:3306"))->master()->key(), key("db2"));
        // Both read-only: the one that names the cluster.
        const FleetSnapshot readOnly = fleet({replica("db1", "db2"), replica("db2", "db1")});
        QCOMPARE(readOnly.clusters.value(QStringLiteral("db1:3306"))->master()->key(), key("db1"));
    }

    void aWritableReplicaIsNoMaster()
    {
        Server master = server("db1");
        master.instance.readOnly = true;
        Server writable = replica("db2", "db1");
        writable.instance.readOnly = false;
        const FleetSnapshot snapshot = fleet({master, writable});
        QCOMPARE(snapshot.clusters.value(QStringLiteral("db1:3306"))->master()->key(), key("db1"));
    }

    void hints()
    {
        const QList<Server> servers{server("a"), replica("b", "a"), server("x"), server("y")};
        const FleetSnapshot snapshot =
            fleet(servers, {{u"a:3306"_s, u"shop"_s}, {u"x:3306"_s, u"twice"_s}, {u"y:3306"_s, u"twice"_s}});
        const auto name = [&](const char *hint) {
            const ClusterPtr found = snapshot.findCluster(QString::fromLatin1(hint));
            return found ? found->name : QStringLiteral("none");
        };
        QCOMPARE(name("a:3306"), QStringLiteral("a:3306"));
        QCOMPARE(name("shop"), QStringLiteral("a:3306"));
        QCOMPARE(name("b:3306"), QStringLiteral("a:3306"));
        QCOMPARE(name("b"), QStringLiteral("a:3306"));
        QCOMPARE(name("twice"), QStringLiteral("none"));
        QCOMPARE(name("sho"), QStringLiteral("none"));
        QCOMPARE(name(""), QStringLiteral("none"));
        QCOMPARE(name("q:3306"), QStringLiteral("none"));
        QCOMPARE(snapshot.clusterOf(key("b"))->name, QStringLiteral("a:3306"));
        QVERIFY(!snapshot.clusterOf(key("q")));
        QCOMPARE(snapshot.find(key("b"))->key(), key("b"));
    }
};

BATON_TEST(TstFleet)
#include "tst_fleet.moc"
