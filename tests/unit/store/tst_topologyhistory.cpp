// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/topologyhistory.h"

#include "server/store/tables/instancetable.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;

class TstTopologyHistory : public QObject
{
    Q_OBJECT

private:
    static ServerPtr server(const char *host, const char *master = "", const char *cluster = "db1:3306")
    {
        Server one;
        one.instance.key = key(host);
        if (*master)
            one.instance.replication.master = key(master);
        one.instance.version = ServerVersion::parse(QStringLiteral("8.4.6"));
        one.clusterName = QString::fromLatin1(cluster);
        one.observation.lastSeenWall = at(0);
        one.everSeen = true;
        return std::make_shared<const Server>(one);
    }
    static QStringList drawn(const TopologyHistory::Past &past)
    {
        QStringList lines;
        for (const Server &one : past.servers)
            lines << one.key().toString() + u'<' + one.instance.replication.master.host;
        return lines;
    }

private Q_SLOTS:
    void theTopologyOfATimeIsReadBack()
    {
        TempStore store;
        InstanceTable instances(store.db());
        TopologyHistory history(store.db());
        QVERIFY(history.near(at(0))->servers.isEmpty());
        QVERIFY(instances.saveAll({server("db1"), server("db2", "db1"), server("x1", "", "x1:3306")}).ok());
        QCOMPARE(*history.snapshot(at(10)), 3);
        QCOMPARE(*history.snapshot(at(10)), 3);
        QVERIFY(instances.saveAll({server("db2"), server("db1", "db2")}).ok());
        QCOMPARE(*history.snapshot(at(20)), 3);
        QCOMPARE(*history.times(), (QList<Wall>{at(10), at(20)}));

        const QStringList before{QStringLiteral("db1:3306<"), QStringLiteral("db2:3306<db1")};
        const QStringList after{QStringLiteral("db1:3306<db2"), QStringLiteral("db2:3306<")};
        const QString cluster = QStringLiteral("db1:3306");
        QCOMPARE(drawn(*history.near(at(0), cluster)), before);
        QCOMPARE(drawn(*history.near(at(19), cluster)), before);
        QCOMPARE(drawn(*history.near(at(20), cluster)), after);
        QCOMPARE(history.near(at(99))->servers.size(), 3);
        QCOMPARE(history.near(at(99))->at, at(20));
    }

    void aPatternChoosesTheNewestTimeItMatches()
    {
        TempStore store;
        TopologyHistory history(store.db());
        QVERIFY(InstanceTable(store.db()).saveAll({server("db1")}).ok());
        QVERIFY(history.snapshot(at(10)).ok());
        QVERIFY(history.snapshot(at(20)).ok());
        const auto matched = [&](const char *pattern) {
            return history.near(QRegularExpression(QString::fromLatin1(pattern)))->at;
        };
        QCOMPARE(matched("177236641"), at(10));
        QCOMPARE(matched("2026-03-01 12:00:1"), at(10));
        QCOMPARE(matched("2026-03-01"), at(20));
        QCOMPARE(matched("2025"), Wall{});
    }

    void thePastCanBeDrawn()
    {
        TopologyHistory::Past past;
        past.servers = {*server("db1"), *server("db2", "db1"), *server("db3", "db2")};
        const FleetPtr fleet = fleetOf(past);
        QCOMPARE(fleet->clusters.size(), 1);
        const ClusterPtr cluster = fleet->findCluster(QStringLiteral("db1:3306"));
        QVERIFY(cluster);
        QCOMPARE(cluster->master()->key(), key("db1"));
        QCOMPARE(cluster->find(key("db3"))->depth, 2);
        QCOMPARE(cluster->replicasOf(key("db2")).size(), 1);
    }
};

BATON_TEST(TstTopologyHistory)
#include "tst_topologyhistory.moc"
