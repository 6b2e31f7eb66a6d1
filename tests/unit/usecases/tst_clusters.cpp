// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/fleetquestions.h"
#include "server/usecases/clusters.h"
#include "server/usecases/explain/analysing.h"
#include "server/usecases/instances.h"
#include "tests/support/testmain.h"
#include "tests/unit/api/twins.h"

using namespace baton;
using namespace baton::test;

class TstClusters : public QObject
{
    Q_OBJECT

    HandClock m_clock;
    FleetTwin m_fleet;
    Policy m_policy;
    const Clusters m_clusters{m_fleet, m_policy};
    const Instances m_instances{m_fleet, m_policy, m_clock};
    const Analysing m_analysing{m_fleet, m_clusters};

private Q_SLOTS:
    void init()
    {
        m_fleet = FleetTwin();
        m_fleet.put({makeServer(m_clock, 3301), makeServer(m_clock, 3302, 3301), makeServer(m_clock, 3305)});
    }

    void ordersClustersByName()
    {
        QStringList names;
        for (const ClusterPtr &cluster : m_clusters.all())
            names.append(cluster->name);
        QCOMPARE(names, QStringList({QStringLiteral("db1:3301"), QStringLiteral("db5:3305")}));
    }

    void refusesAnAliasOfTwoClusters()
    {
        m_fleet.put({}, QStringLiteral("same"));
        const auto found = m_clusters.byAlias(QStringLiteral("same"));
        QVERIFY(!found.ok());
        QCOMPARE(found.error().code, ErrorCode::Conflict);
        QVERIFY(found.error().message.contains(QStringLiteral("db5:3305")));
    }

    void leavesReadOnlyMastersOut()
    {
        auto readOnly = makeServer(m_clock, 3305);
        readOnly->instance.readOnly = true;
        m_fleet.put({readOnly});
        const QList<ServerPtr> masters = m_clusters.masters();
        QCOMPARE(masters.size(), 1);
        QCOMPARE(masters[0]->key().port, 3301);
        QVERIFY(m_clusters.master(QStringLiteral("db5:3305")).ok()); // asked for by name it is the master all the same
    }

    void whoNeverAnsweredIsNobodysMaster()
    {
        auto named = makeServer(m_clock, 3305);
        named->everSeen = false;
        named->observation = {};
        m_fleet.put({named, makeServer(m_clock, 3306, 3305)});
        const auto master = m_clusters.master(QStringLiteral("db5:3305"));
        QVERIFY(!master.ok());
        QVERIFY2(master.error().message.startsWith(QStringLiteral("No masters found")),
                 qPrintable(master.error().message));
        QCOMPARE(m_clusters.masters().size(), 1); // db1
        named->everSeen = true;                   // it is dead, and was the master
        m_fleet.put({named, makeServer(m_clock, 3306, 3305)});
        QVERIFY(m_clusters.master(QStringLiteral("db5:3305")).ok());
    }

    void ignoresProblemsAsConfigured()
    {
        auto stuck = makeServer(m_clock, 3302, 3301);
        stuck->instance.replication.sqlThread = ThreadState::Stopped;
        m_fleet.put({stuck});
        QCOMPARE(m_instances.problems({}).size(), 1);
        m_policy.problemIgnoreHosts = {QRegularExpression(QStringLiteral("^db2:"))}; // ProblemIgnoreHostnameFilters
        QCOMPARE(m_instances.problems({}).size(), 0);
        m_policy = {};
    }

    /// Its master is known by name alone, from a replica that does not say more.
    void aReplicaIsNoMaster()
    {
        m_fleet.put({makeServer(m_clock, 3307, 3309)});
        QVERIFY(!m_clusters.master(QStringLiteral("db9:3309")).ok());
        QCOMPARE(m_clusters.masters().size(), 2);
    }

    void problemsAreThoseOfTheClusterThatIsAskedFor()
    {
        auto stuck = makeServer(m_clock, 3302, 3301);
        stuck->instance.replication.sqlThread = ThreadState::Stopped;
        m_fleet.put({stuck}, QStringLiteral("shop"));
        QCOMPARE(m_instances.problems(QStringLiteral("db1:3301")).size(), 1);
        QCOMPARE(m_instances.problems(QStringLiteral("shop")).size(), 1);
        QCOMPARE(m_instances.problems(QStringLiteral("db5:3305")).size(), 0);
    }

    /// People know of it already.
    void whoIsInDowntimeIsNoProblem()
    {
        auto stuck = makeServer(m_clock, 3302, 3301);
        stuck->instance.replication.sqlThread = ThreadState::Stopped;
        stuck->marks.downtime = Downtime{};
        m_fleet.put({stuck});
        QCOMPARE(m_instances.problems({}).size(), 0);
    }

    /// A client that asks for the master of `db` must not get that of the first cluster that has such a name.
    void aNameThatFitsSeveralServersNamesNone()
    {
        const auto put = [this](const QString &host) {
            auto server = makeServer(m_clock, 3306);
            server->instance.key.host = server->clusterName = host;
            m_fleet.put({server});
        };
        put(QStringLiteral("shop1"));
        QVERIFY(m_clusters.toRead(QStringLiteral("shop")).ok());
        put(QStringLiteral("shop2"));
        QVERIFY(!m_clusters.toRead(QStringLiteral("shop")).ok());
    }

    void ordersInstancesAsSearchesDo()
    {
        auto many = makeServer(m_clock, 3305);
        many->instance.replicas = {{QStringLiteral("x"), 1}, {QStringLiteral("y"), 1}};
        m_fleet.put({many});
        QStringList keys;
        for (const ServerPtr &server : allServers(*m_fleet.fleet()))
            keys.append(server->key().toString());
        // depth, then replicas (most first), then cluster
        QCOMPARE(keys,
                 QStringList({QStringLiteral("db5:3305"), QStringLiteral("db1:3301"), QStringLiteral("db2:3302")}));
    }

    void answersUnknownClustersAsUpstream()
    {
        m_fleet.views = {findingOf(3301, true, Gate::Open)};
        QVERIFY(m_analysing.ofCluster(QStringLiteral("nobody")).isEmpty());
        QVERIFY(m_analysing.ofInstance({QStringLiteral("nobody"), 1}).isEmpty());
        QVERIFY(!m_analysing.byHint(QStringLiteral("nobody")).ok());
        QCOMPARE(m_analysing.ofInstance({QStringLiteral("db1"), 3301}).size(), 1);
    }
};

BATON_TEST(TstClusters)
#include "tst_clusters.moc"
