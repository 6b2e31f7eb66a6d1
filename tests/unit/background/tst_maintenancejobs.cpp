// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/membership/clusterrecord.h"
#include "server/background/housekeeping/maintenancejobs.h"
#include "server/store/tables/nametable.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/latch.h"
#include "tests/support/memorydecisionlog.h"
#include "tests/support/memorygroup.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;

namespace {

/// Maintenance jobs on a watch whose servers the test sets.
struct Maintained {
    HandClock clock;
    HostnameResolver names{clock, {}};
    Metrics metrics;
    TempStore store;
    WriteBehind writer{store.db(), 1h};
    MemoryDecisionLog decisions;
    Watch watch{clock, shown(), names, metrics};
    MaintenanceJobs maintenanceJobs{{clock, store.db(), decisions, writer, watch, names, QStringLiteral("node1")}, {}};

    Maintained() { watch.start({}); }
    ~Maintained()
    {
        watch.stop();
        writer.stop(); // its last jobs are those of maintenanceJobs
    }
    static WatchOptions shown()
    {
        WatchOptions options;
        options.asks = false;
        options.mostWorkers = 1;
        return options;
    }
    void show(const FleetBuilder &fleet)
    {
        QList<Server> servers;
        for (const ServerPtr &server : fleet.cluster().servers)
            servers << *server;
        watch.show(servers);
        Latch latch;
        watch.settle([&latch] { latch.open(); });
        QVERIFY(latch.wait());
    }
    /// The record of a cluster with these servers.
    void record(const QString &master, const QString &other)
    {
        const ClusterRecord stored{
            .id = QStringLiteral("id"), .master = keyOf(master), .members = {{keyOf(master), {}}, {keyOf(other), {}}}};
        FleetMarks marks;
        marks.records.insert(stored.id, std::make_shared<const ClusterRecord>(stored));
        watch.setMarks(marks);
    }
    /// A service that has been restarted on the same store, and knows these names.
    std::unique_ptr<MaintenanceJobs> restarted(HostnameResolver &known)
    {
        return std::make_unique<MaintenanceJobs>(
            MaintenanceParts{clock, store.db(), decisions, writer, watch, known, QStringLiteral("node1")},
            MaintenanceRules());
    }
    /// A name of a cluster, registered so long ago.
    Status name(const char *table, const char *column, const QString &cluster, const QString &name, Duration age)
    {
        const auto done =
            store.db().write(QStringLiteral("insert into %1 (cluster_name, %2, last_registered) values (?, ?, ?)")
                                 .arg(QLatin1StringView(table), QLatin1StringView(column)),
                             {cluster, name, sqlTimeNotNull(clock.wall() - age)});
        return done.ok() ? Status(Done{}) : Status(done.error());
    }
    /// Waits for what is written behind.
    bool isWritten()
    {
        Latch latch;
        writer.post([&latch] { latch.open(); });
        return latch.wait();
    }
    bool knows(const InstanceKey &key)
    {
        Latch latch;
        watch.settle([&latch] { latch.open(); });
        return latch.wait() && watch.fleet()->servers.contains(key);
    }
    QStringList stuck()
    {
        QStringList lines;
        const auto all = CoordinatesTable(store.db()).stuck();
        for (const CoordinatesTable::Stuck &one : all.valueOr({}))
            lines << one.key.host + u' ' + one.binlog.toString();
        return lines;
    }
};

FleetBuilder locked(Mono since)
{
    FleetBuilder fleet;
    fleet.master(QStringLiteral("m")).with([since](Server &server) { server.observation.semiSyncStuckSince = since; });
    return fleet;
}

} // namespace

class TstMaintenanceJobs : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void positionsOfLocksAreKeptByTheActiveNodeAlone()
    {
        Maintained node;
        node.show(locked(node.clock.now()));
        node.maintenanceJobs.tick(false);
        QCOMPARE(node.stuck(), QStringList());
        node.maintenanceJobs.tick(true);
        QCOMPARE(node.stuck(), QStringList{QStringLiteral("m bin.000001:4")});
        node.show(locked(kNever));
        node.maintenanceJobs.tick(true);
        QCOMPARE(node.stuck(), QStringList());
    }

    /// A node that takes over replaces what another one has left in the backend.
    void whoTakesOverWritesWhatItSees()
    {
        Maintained node;
        node.show(locked(node.clock.now()));
        node.maintenanceJobs.tick(true);
        node.maintenanceJobs.tick(false);
        QVERIFY(CoordinatesTable(node.store.db()).replaceStuck({}).ok());
        node.maintenanceJobs.tick(true);
        QCOMPARE(node.stuck(), QStringList{QStringLiteral("m bin.000001:4")});
    }

    /// An operator made m a replica of r: the cluster is named after r from now on, and its alias moves with it.
    void whatPeopleCallAClusterGoesWithIt()
    {
        Maintained node;
        const QString m = QStringLiteral("m:3306"), r = QStringLiteral("r:3306"), shop = QStringLiteral("shop");
        VERIFY_OK(node.store.db().write(
            QStringLiteral("insert into cluster_alias_override (cluster_name, alias) values (?, ?)"), {m, shop}));
        FleetBuilder before;
        before.master(QStringLiteral("m"));
        before.replica(QStringLiteral("r"));
        node.show(before);
        node.maintenanceJobs.tick(true);
        QVERIFY(!node.decisions.decisions(node.clock.wall()).aliasOverride.contains(r));
        FleetBuilder after;
        after.master(QStringLiteral("r"));
        after.replica(QStringLiteral("m"));
        node.show(after);
        node.clock.pass(10s);
        node.maintenanceJobs.tick(true);
        QVERIFY(!node.decisions.decisions(node.clock.wall()).aliasOverride.contains(r)); // it may be out of date
        node.maintenanceJobs.tick(true);
        QVERIFY(!node.decisions.decisions(node.clock.wall()).aliasOverride.contains(r));
        QVERIFY(node.decisions.submit(decision::setClusterAliasOverride(m, node.clock.wall(), m, shop)).applied());
        node.clock.pass(10s);
        node.maintenanceJobs.tick(true);
        QCOMPARE(node.decisions.decisions(node.clock.wall()).aliasOverride.value(r), shop);
        QVERIFY2(!node.decisions.decisions(node.clock.wall()).aliasOverride.contains(m), "it would name two");
    }

    /// A command has switched over from m to r, and this node has not probed the servers since.
    void anAliasDoesNotMoveBackOnAnOlderProbe()
    {
        Maintained node;
        const QString r = QStringLiteral("r:3306"), shop = QStringLiteral("shop");
        const auto showProbeAt = [&](Wall seen) {
            FleetBuilder fleet;
            fleet.master(QStringLiteral("m")).with([&](Server &server) {
                server.instance.suggestedClusterAlias = shop;
                server.observation.lastSeenWall = seen;
            });
            fleet.replica(QStringLiteral("r"));
            node.show(fleet);
            for (int poll = 0; poll < 2; ++poll) {
                node.clock.pass(10s);
                node.maintenanceJobs.tick(true);
            }
            return node.decisions.decisions(node.clock.wall());
        };
        VERIFY_OK(node.name("cluster_alias", "alias", r, shop, 0s));
        VERIFY_OK(node.store.db().write(
            QStringLiteral("insert into cluster_alias_override (cluster_name, alias) values (?, ?)"), {r, shop}));
        QVERIFY(showProbeAt(node.clock.wall() + 500ms).clusterAlias.isEmpty());
        QCOMPARE(showProbeAt(node.clock.wall()).aliasOverride.value(QStringLiteral("m:3306")), shop);
    }

    /// Its master may be dead, and never be probed again.
    void aReplicaThatWasFoundFirstDoesNotHoldUpTheAlias()
    {
        Maintained node;
        const QString r = QStringLiteral("r:3306"), shop = QStringLiteral("shop");
        VERIFY_OK(node.name("cluster_alias", "alias", r, r, 0s));
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m")).with([&](Server &server) {
            server.instance.suggestedClusterAlias = shop;
            server.observation.lastSeenWall = node.clock.wall();
        });
        fleet.replica(QStringLiteral("r"));
        node.show(fleet);
        node.maintenanceJobs.tick(true);
        QCOMPARE(node.decisions.decisions(node.clock.wall()).clusterAlias.value(QStringLiteral("m:3306")), shop);
    }

    /// The switchover may store the alias at any moment, and the cluster's name would overwrite it.
    void aPromotedServerWaitsForItsAlias()
    {
        Maintained node;
        const QString m = QStringLiteral("m:3306");
        VERIFY_OK(node.name("cluster_alias", "alias", m, QStringLiteral("shop"), 1h));
        FleetBuilder fleet;
        fleet.master(QStringLiteral("r"));
        fleet.master(m).fails();
        node.record(m, QStringLiteral("r"));
        node.show(fleet);
        node.maintenanceJobs.tick(true);
        QVERIFY(!node.decisions.decisions(node.clock.wall()).clusterAlias.contains(QStringLiteral("r:3306")));
    }

    void aDeadMasterLosesItsAliasOnlyToItsSuccessor()
    {
        const QString m = QStringLiteral("m:3306"), r = QStringLiteral("r:3306"), shop = QStringLiteral("shop");
        const auto newHolder = [&](const QString &holder, const QString &recorded,
                                   const std::function<void(ServerBuilder &, Wall)> &shape) {
            Maintained node;
            (void)node.name("cluster_alias", "alias", holder, shop, 1min);
            FleetBuilder fleet;
            fleet.master(m).with([&](Server &server) {
                server.instance.suggestedClusterAlias = shop;
                server.observation.contact = Contact::Unreachable;
                server.observation.lastSeenWall = node.clock.wall() - 2min;
            });
            ServerBuilder &other = fleet.master(r);
            other.server().instance.suggestedClusterAlias = shop;
            node.record(recorded, recorded == m ? r : m);
            shape(other, node.clock.wall());
            node.show(fleet);
            node.maintenanceJobs.tick(true);
            return node.decisions.decisions(node.clock.wall()).clusterAlias.key(shop, holder);
        };
        QCOMPARE(newHolder(m, r, [](ServerBuilder &, Wall) {}), r);
        QCOMPARE(newHolder(m, r, [](ServerBuilder &candidate, Wall) { candidate.server().instance.readOnly = true; }),
                 m);
        QCOMPARE(newHolder(m, m, [](ServerBuilder &, Wall) {}), m);
        const auto rolledBack = [&m](ServerBuilder &candidate, Wall now) {
            candidate.below(m).server().observation.lastSeenWall = now;
        };
        QCOMPARE(newHolder(r, m, rolledBack), m);
    }

    /// A server has moved to another cluster and become its master, and ClusterNameToAlias still has its name.
    void anUnrelatedClusterDoesNotTakeTheAliasOfOneInUse()
    {
        const QString m = QStringLiteral("m:3306"), x = QStringLiteral("x:3306"), shop = QStringLiteral("shop");
        const auto newHolder = [&](const std::function<void(Server &, Server &)> &shape) {
            Maintained node;
            (void)node.name("cluster_alias", "alias", m, shop, 1min);
            FleetBuilder fleet;
            Server &master = fleet.master(m).server();
            Server &replica = fleet.replica(QStringLiteral("r")).server();
            master.instance.suggestedClusterAlias = fleet.master(x).server().instance.suggestedClusterAlias = shop;
            shape(master, replica);
            node.show(fleet);
            node.maintenanceJobs.tick(true);
            return node.decisions.decisions(node.clock.wall()).clusterAlias.key(shop, m);
        };
        QCOMPARE(newHolder([](Server &, Server &) {}), m);
        QCOMPARE(newHolder([](Server &master, Server &) { master.observation.contact = Contact::Unreachable; }), m);
        QCOMPARE(newHolder([](Server &master, Server &) { master.instance.readOnly = true; }), x);
        QCOMPARE(newHolder([](Server &master, Server &replica) {
                     master.observation.contact = replica.observation.contact = Contact::Unreachable;
                 }),
                 x);
    }

    void whatPeopleCallTheOtherClusterCounts()
    {
        Maintained node;
        for (const auto &[cluster, alias] : {std::pair("m:3306", "shop"), std::pair("r:3306", "store")})
            VERIFY_OK(node.store.db().write(
                QStringLiteral("insert into cluster_alias_override (cluster_name, alias) values (?, ?)"),
                {QString::fromLatin1(cluster), QString::fromLatin1(alias)}));
        FleetBuilder fleet;
        fleet.master(QStringLiteral("r"));
        fleet.replica(QStringLiteral("m"));
        node.show(fleet);
        for (int poll = 0; poll < 3; ++poll) {
            node.maintenanceJobs.tick(true);
            node.clock.pass(10s);
        }
        QVERIFY(node.decisions.decisions(node.clock.wall()).aliasOverride.isEmpty());
    }

    /// ClusterNameToAlias fits the name of the old master alone: the cluster keeps the alias that its recovery carried over.
    void anAliasThatNothingSuggestsAnyMoreStays()
    {
        Maintained node;
        const QString m = QStringLiteral("m:3306");
        VERIFY_OK(node.store.db().write(
            QStringLiteral("insert into cluster_alias (cluster_name, alias, last_registered) values (?, ?, ?)"),
            {m, QStringLiteral("shop"), sqlTimeNotNull(node.clock.wall())}));
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.replica(QStringLiteral("r"));
        node.show(fleet);
        node.maintenanceJobs.tick(true);
        QVERIFY(!node.decisions.decisions(node.clock.wall()).clusterAlias.contains(m));
    }

    /// Another cluster is called so now.
    void anAliasThatAnotherClusterHasDoesNotStay()
    {
        Maintained node;
        const QString m = QStringLiteral("m:3306"), shop = QStringLiteral("shop");
        VERIFY_OK(node.name("cluster_alias", "alias", m, shop, 0s));
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.master(QStringLiteral("x")).with([&](Server &server) { server.instance.suggestedClusterAlias = shop; });
        node.show(fleet);
        node.maintenanceJobs.tick(true);
        const auto aliases = node.decisions.decisions(node.clock.wall()).clusterAlias;
        QCOMPARE(aliases.value(m), m);
        QCOMPARE(aliases.value(QStringLiteral("x:3306")), shop);
    }

    /// Clients that go by them would find no master.
    void namesThatHoldAreRenewedAndOthersExpire()
    {
        Maintained node;
        const QString m = QStringLiteral("m:3306"), domain = QStringLiteral("db.example.com");
        VERIFY_OK(node.name("cluster_alias", "alias", m, QStringLiteral("shop"), 100h));
        VERIFY_OK(node.name("cluster_domain_name", "domain_name", m, domain, 40min));
        VERIFY_OK(node.name("cluster_domain_name", "domain_name", QStringLiteral("gone:3306"), domain, 2h));
        NameTable names(node.store.db());
        VERIFY_OK(names.saveResolves({{QStringLiteral("old"), m, node.clock.wall() - 3h},
                                      {QStringLiteral("new"), m, node.clock.wall() - 90min}}));
        QVERIFY(StoreDecisionLog(node.store.db())
                    .submit(decision::registerHostnameUnresolve(QStringLiteral("dba"), node.clock.wall() - 2h,
                                                                QStringLiteral("m"), QStringLiteral("vip")))
                    .applied());
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m")).with([&](Server &server) { server.instance.clusterDomain = domain; });
        node.show(fleet);
        node.maintenanceJobs.tick(true);
        const StandingDecisions now = node.decisions.decisions(node.clock.wall());
        QCOMPARE(now.clusterAlias.value(m), QStringLiteral("shop"));
        QCOMPARE(now.clusterDomain.value(m), domain);
        QCOMPARE(node.store.value(QStringLiteral("select count(*) from cluster_alias")), QStringLiteral("1"));
        QCOMPARE(node.store.value(QStringLiteral("select count(*) from cluster_domain_name")), QStringLiteral("1"));
        QCOMPARE(names.resolves().valueOr({}).size(), 1);
        QCOMPARE(names.virtualNames().valueOr({{}}).size(), 0);
    }

    /// It may come from a backup of another cluster.
    void theTablesOfAReplicaNameNoDomain()
    {
        Maintained node;
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.replica(QStringLiteral("r")).with([](Server &server) {
            server.instance.clusterDomain = QStringLiteral("db.example.com");
        });
        node.show(fleet);
        node.maintenanceJobs.tick(true);
        QVERIFY(node.decisions.decisions(node.clock.wall()).clusterDomain.isEmpty());
    }

    /// All rows look 11 days old then.
    void aJumpOfTheTimeOfDayForgetsNoServerThatAnswers()
    {
        Maintained node;
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.replica(QStringLiteral("failing")).with([&](Server &server) {
            server.observation.failingSince = node.clock.now();
        });
        fleet.replica(QStringLiteral("gone")).with([&](Server &server) {
            server.observation.failingSince = node.clock.now() - std::chrono::hours(250);
        });
        fleet.replica(QStringLiteral("silent")).with([&](Server &server) { server.observation.lastAnswered = kNever; });
        QList<ServerPtr> rows;
        for (const ServerPtr &server : fleet.cluster().servers) {
            auto row = std::make_shared<Server>(*server);
            row->observation.lastSeenWall = row->observation.lastCheckedWall =
                node.clock.wall() - std::chrono::hours(264);
            rows << row;
        }
        InstanceTable table(node.store.db());
        VERIFY_OK(table.saveAll(rows));
        node.show(fleet);
        node.maintenanceJobs.tick(false);
        QCOMPARE(table.keys().valueOr({}).size(), 4); // the active node's work
        node.maintenanceJobs.tick(true);
        const QList<InstanceKey> left = table.keys().valueOr({});
        QVERIFY(left == (QList{keyOf(QStringLiteral("failing")), keyOf(QStringLiteral("m"))}));
    }

    /// In shadow mode the names are another service's.
    void aNodeInShadowModeNamesNothing()
    {
        for (const bool noop : {true, false}) {
            Maintained node;
            MaintenanceRules rules;
            rules.noop = noop;
            node.maintenanceJobs.reconfigure(rules);
            FleetBuilder fleet;
            fleet.master(QStringLiteral("m")).with([](Server &server) {
                server.instance.suggestedClusterAlias = QStringLiteral("shop");
            });
            node.show(fleet);
            node.maintenanceJobs.tick(true);
            QCOMPARE(node.decisions.decisions(node.clock.wall()).clusterAlias.isEmpty(), noop);
        }
    }

    /// Its tables tell the domain that its successor has now. Clients that ask for the writer of the domain would get this server.
    void aReplacedMasterClaimsNoDomain()
    {
        const InstanceKey m = keyOf(QStringLiteral("m")), r = keyOf(QStringLiteral("r"));
        FleetMarks lost, succeeded; // by a failover, and by a switch
        lost.marks[m].downtime =
            Downtime{QStringLiteral("baton"), kLostInRecovery.toString(), Wall{}, Wall(4000000000s)};
        succeeded.formerNames[r.toString()] = {m.toString()};
        for (const FleetMarks &marks : {lost, succeeded, FleetMarks()}) {
            Maintained node;
            node.watch.setMarks(marks);
            FleetBuilder fleet;
            fleet.master(m.host).with(
                [](Server &server) { server.instance.clusterDomain = QStringLiteral("db.example.com"); });
            fleet.master(r.host);
            node.show(fleet);
            node.maintenanceJobs.tick(true);
            QCOMPARE(node.decisions.decisions(node.clock.wall()).clusterDomain.isEmpty(), marks != FleetMarks());
        }
    }

    /// Its old name leads to a server that answers under another one. As long as that does not answer either, nothing is certain.
    void aServerThatWasRenamedIsKnownOnce()
    {
        for (const bool answers : {true, false}) {
            Maintained node;
            FleetBuilder fleet;
            fleet.master(QStringLiteral("was")).fails();
            ServerBuilder &now = fleet.master(QStringLiteral("now"));
            if (!answers)
                now.fails();
            node.names.lead(keyOf(QStringLiteral("was")), keyOf(QStringLiteral("now")));
            node.show(fleet);
            node.maintenanceJobs.tick(true);
            Latch latch;
            node.watch.settle([&latch] { latch.open(); });
            QVERIFY(latch.wait());
            QCOMPARE(!node.watch.fleet()->servers.contains(keyOf(QStringLiteral("was"))), answers);
        }
    }

    void aRaftNodeThatComesToLeadMovesTheMarksOfAServerThatWasRenamedBefore()
    {
        MemoryGroup group;
        Maintained node;
        const auto isFollower = std::make_shared<std::atomic<bool>>(false);
        MemoryGroup::Leader log(group, node.store, node.clock, {}, isFollower);
        const InstanceKey was = keyOf(QStringLiteral("was"));
        const QString word = QStringLiteral("dba"),
                      tagged = QStringLiteral("select hostname from database_instance_tags");
        QVERIFY(StoreDecisionLog(node.store.db())
                    .submit(decision::putTag(word, node.clock.wall(), was, word, word))
                    .applied());
        *isFollower = true;
        node.maintenanceJobs.renamed(was, keyOf(QStringLiteral("now")));
        QVERIFY(node.isWritten());
        node.maintenanceJobs.tick(false);
        QCOMPARE(node.store.value(tagged), u"was");
        *isFollower = false;
        node.maintenanceJobs.tick(true);
        QCOMPARE(node.store.value(tagged), u"now");
    }

    void whereAnAddressLeadsIsKnownAfterARestart()
    {
        Maintained node;
        const InstanceKey address = keyOf(QStringLiteral("10.0.0.1")), server = keyOf(QStringLiteral("m"));
        node.names.lead(address, server);
        node.maintenanceJobs.tick(false);
        HostnameResolver names(node.clock, {});
        VERIFY_OK(node.restarted(names)->begin());
        QCOMPARE(names.resolve(address).key.toString(), server.toString());
    }

    /// Clients that cannot resolve names find a master by them.
    void theAddressesOfServersAreStored()
    {
        Maintained node;
        HostnameResolver names(node.clock, {}, {}, {}, [](const QString &host) -> Result<HostAddresses> {
            return HostAddresses{host, QStringLiteral("192.0.2.7"), {}};
        });
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        node.show(fleet);
        const auto jobs = node.restarted(names);
        const auto isStored = [&] {
            jobs->tick(true);
            return NameTable(node.store.db()).addresses().valueOr({}).value(0).ipv4 == u"192.0.2.7";
        };
        QTRY_VERIFY(isStored());
    }

    /// A server that was renamed has the marks of its old name, and is stored once.
    void whatWasDecidedOfAServerGoesWithItsName()
    {
        Maintained node;
        const InstanceKey was = keyOf(QStringLiteral("was")), now = keyOf(QStringLiteral("now"));
        FleetBuilder fleet;
        fleet.master(was.host);
        VERIFY_OK(InstanceTable(node.store.db()).saveAll(fleet.cluster().servers));
        QVERIFY(StoreDecisionLog(node.store.db())
                    .submit(decision::putTag(QStringLiteral("dba"), node.clock.wall(), was, QStringLiteral("role"),
                                             QStringLiteral("backup")))
                    .applied());
        node.maintenanceJobs.renamed(was, now);
        QVERIFY(node.isWritten());
        QCOMPARE(node.store.value(QStringLiteral("select hostname from database_instance_tags")), now.host);
        QVERIFY(InstanceTable(node.store.db()).keys().valueOr({was}).isEmpty());
    }

    void theHistoryOfTopologiesGrowsAsConfigured()
    {
        Maintained node;
        MaintenanceRules rules;
        rules.snapshotEvery = 1h;
        node.maintenanceJobs.reconfigure(rules);
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        VERIFY_OK(InstanceTable(node.store.db()).saveAll(fleet.cluster().servers));
        node.show(fleet);
        qsizetype expected = 1;
        for (const Duration passed : {0min, 30min, 31min}) {
            node.clock.pass(passed);
            expected += passed == 31min;
            node.maintenanceJobs.tick(true);
            QCOMPARE(TopologyHistory(node.store.db()).times().valueOr({}).size(), expected);
        }
        QCOMPARE(node.store.value(QStringLiteral("select count(*) from database_instance_coordinates_history")),
                 QStringLiteral("1")); // which serve searches in the newest past
    }

    /// Otherwise it would expire, and the server could be promoted. Somebody may also have deleted it.
    void aDetectedRuleIsRegisteredAgainInTime()
    {
        Maintained node;
        const InstanceKey m = keyOf(QStringLiteral("m"));
        FleetBuilder fleet;
        fleet.master(m.host).with(
            [](Server &server) { server.instance.detectedPromotionRule = QStringLiteral("prefer_not"); });
        const auto ruleAfter = [&](Duration time) {
            node.clock.pass(time);
            node.maintenanceJobs.tick(true);
            const auto rule = node.decisions.decisions(node.clock.wall()).marks.value(m).promotionRule;
            (void)node.decisions.submit(
                decision::registerCandidate(QStringLiteral("dba"), node.clock.wall(), m, PromotionRule::Neutral));
            return toString(rule);
        };
        FleetMarks marks;
        marks.marks[m].promotionRule = PromotionRule::PreferNot;
        node.watch.setMarks(marks);
        node.show(fleet);
        QCOMPARE(ruleAfter(0s), QStringLiteral("prefer_not"));
        QCOMPARE(ruleAfter(6s), QStringLiteral("neutral"));
        QCOMPARE(ruleAfter(31min), QStringLiteral("prefer_not"));
        node.watch.setMarks({});
        node.show(fleet);
        QCOMPARE(ruleAfter(6s), QStringLiteral("prefer_not"));
    }

    /// Orchestrator registers the rule under the name by which the server was looked up.
    void gotcha_aDetectedRuleIsRegisteredUnderTheServersName()
    {
        Maintained node;
        FleetBuilder fleet;
        fleet.master(QStringLiteral("db1.example.com")).with([](Server &server) {
            server.instance.detectedPromotionRule = QStringLiteral("prefer_not");
        });
        node.show(fleet);
        node.maintenanceJobs.tick(true);
        const auto marks = node.decisions.decisions(node.clock.wall()).marks;
        QCOMPARE(marks.keys(), QList{keyOf(QStringLiteral("db1.example.com"))});
        QVERIFY(marks.begin()->promotionRule == PromotionRule::PreferNot);
    }
};

BATON_TEST(TstMaintenanceJobs)
#include "tst_maintenancejobs.moc"
