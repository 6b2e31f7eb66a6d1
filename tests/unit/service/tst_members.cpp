// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/assess.h"
#include "model/assessment/explaining.h"
#include "model/readiness/protection.h"
#include "server/core/log.h"
#include "server/store/tables/serverrecordtable.h"
#include "server/usecases/explain/analysing.h"
#include "tests/support/memoryclient.h"
#include "tests/support/testmain.h"
#include "tests/unit/service/policysite.h"
#include "tests/unit/service/printedadvice.h"

#include <future>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// The records of clusters, in a whole service on servers in memory.
class TstMembers : public QObject
{
    Q_OBJECT

    static InstanceKey key(const char *host) { return {QLatin1StringView(host), 3306}; }

    struct Site : PolicySite {
        explicit Site(DurabilityPolicy wanted = DurabilityPolicy::Lossless) : PolicySite(wanted)
        {
            servers.write(u"a"_s);
            (void)service->real.marking.setClusterAlias(u"dba"_s, u"a:3306"_s, u"shop"_s);
            VirtualTime::pass(10s);
        }

        StoredCluster stored(const char *member) const
        {
            const ClusterRecordPtr record = service->watch.fleet()->clusterOf(key(member))->record;
            return service->plans.clusterRecord(record ? record->id : QString()).valueOr({});
        }
        Status store(const StoredCluster &before, const std::optional<ClusterRecord> &after) const
        {
            return changeRecords(service->real.decisionLog, u"test"_s, world.clock.wall(), {}, {{before, after}});
        }

        void sql(const QString &host, const QString &statements)
        {
            for (const QString &one : statements.split(u"; "_s)) {
                const QString word = flavorOfRun() == Flavor::MariaDB ? u"SLAVE"_s : u"REPLICA"_s;
                VERIFY_OK(
                    MemoryClient(servers, {host, 3306}, {u"dba"_s}).execute(QString(one).replace(u"REPLICA"_s, word)));
            }
        }
        void repoint(const QString &replica, const char *source)
        {
            servers.with(replica, [source](MemoryServer &one) {
                one.stopReplication(true, true);
                one.link = {};
                one.link.source = key(source);
                one.startReplication(true, true);
            });
        }
        ClusterProblem mainProblem() const
        {
            const Services &real = service->real;
            const NodeFacts node = real.backendSync.node();
            const FleetFacts all = fleetFactsOf(real.watched, node, policy);
            const Assessment one = assess(explainCluster(all.fleet->findCluster(u"shop"_s), all), OpenItems());
            return one.problems.value(0, {ClusterState::Ok, {}});
        }

        /// The alias, the number of servers and the state of each cluster that is listed.
        QStringList listed() const
        {
            const Services &real = service->real;
            const QList<Explanation> all = explainFleet(fleetFactsOf(real.watched, real.backendSync.node(), policy));
            const QList<OpenItems> histories = real.records.openItemsOf(all, policy.recoveryBlock).valueOr({});
            QStringList lines;
            for (qsizetype i = 0; i < histories.size(); ++i) {
                const Assessment one = assess(all.at(i), histories.at(i));
                const qsizetype members = all.at(i).cluster->servers.size() + one.detached.size();
                lines << u"%1 %2 %3"_s.arg(one.alias).arg(members).arg(toString(one.state()));
            }
            lines.sort();
            return lines;
        }
    };

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void init() { setLogLevel(LogLevel::Fatal); }
    void cleanup() { setLogLevel(LogLevel::Error); }

    void aClusterKeepsItsNameAndItsMembersThroughoutASwitchover()
    {
        for (const DurabilityPolicy policy : {DurabilityPolicy::Unmanaged, DurabilityPolicy::Lossless}) {
            Site site(policy);
            QSet<QString> seen;
            std::atomic<bool> isDone = false;
            auto watching = std::async(std::launch::async, [&] {
                for (; !isDone; VirtualTime::pass(500us))
                    seen << site.listed().join(u", ");
            });
            const QString error = site.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s);
            isDone = true;
            watching.get();
            QCOMPARE(error, u"");
            seen -= {u"shop 3 ok"_s, u"shop 3 warning"_s, u"shop 3 not-ready"_s};
            QCOMPARE(seen.values().join(u"; "), u"");
        }
    }

    void aMasterThatDiesUnseenAfterASwitchoverBySqlIsNoCoMaster()
    {
        Site site;
        site.service->kill();
        site.sql(u"a"_s, u"SET GLOBAL read_only = ON"_s);
        site.sql(u"b"_s, u"STOP REPLICA; RESET REPLICA ALL; SET GLOBAL read_only = OFF"_s);
        site.servers.write(u"b"_s);
        site.servers.kill(u"b"_s);
        site.repoint(u"a"_s, "b");
        site.repoint(u"c"_s, "b");
        site.start(DurabilityPolicy::Lossless);
        VirtualTime::pass(1min);
        QVERIFY2(!site.servers.picture().contains(u'*'), qPrintable(site.service->described()));
        site.servers.start(u"b"_s);
        VirtualTime::pass(20s);
        QCOMPARE(site.service->make(u"set-writeable"_s, u"b"_s), u"");
        QCOMPARE(site.service->becomes(u"a<b b* c<b"_s), u"a<b b* c<b");
        QCOMPARE(site.stored("a").record.value_or(ClusterRecord()).master, key("b"));
    }

    void aMasterDoesNotCommitAloneBesideAPromotedMember()
    {
        Site site;
        site.sql(u"b"_s, u"STOP REPLICA; RESET REPLICA ALL; SET GLOBAL read_only = OFF"_s);
        site.repoint(u"c"_s, "b");
        site.servers.write(u"b"_s);
        site.servers.write(u"a"_s);
        VirtualTime::pass(1min);
        QCOMPARE(site.servers.state(u"a"_s).waiting.size(), 1);
    }

    void anOldMasterGetsNoReplicaBackBesideAPromotedMember_data()
    {
        QTest::addColumn<bool>("isBackFirst");
        QTest::newRow("by a rollback") << true;
        QTest::newRow("by a repair") << false;
    }
    void anOldMasterGetsNoReplicaBackBesideAPromotedMember()
    {
        QFETCH(bool, isBackFirst);
        Site site;
        site.servers.with(u"c"_s, [](MemoryServer &c) { c.lag = 1h; }); // what it lacks keeps Baton from adopting it
        site.servers.write(u"a"_s);
        site.set(u"a"_s, &MemoryServer::isFar, true);
        QVERIFY(site.awaitBetweenStatements([&] { return site.servers.state(u"b"_s).link.source.isDetached(); }));
        site.service->kill();
        site.sql(u"c"_s, u"STOP REPLICA; RESET REPLICA ALL; SET GLOBAL read_only = OFF"_s);
        site.servers.write(u"c"_s);
        site.set(u"a"_s, &MemoryServer::isFar, !isBackFirst);
        site.start(DurabilityPolicy::Lossless);
        VirtualTime::pass(30s);
        site.set(u"a"_s, &MemoryServer::isFar, false);
        site.servers.write(u"a"_s);
        VirtualTime::pass(1min);
        QCOMPARE(site.servers.state(u"a"_s).waiting.size(), 1);
        QCOMPARE(site.service->make(u"set-read-only"_s, u"c"_s), u"");
        QVERIFY2(site.service->until([&] { return site.servers.state(u"a"_s).waiting.isEmpty(); }),
                 qPrintable(site.service->described()));
    }

    void noReplicaIsReattachedToAReplacedMaster()
    {
        Site site;
        QCOMPARE(site.service->make(u"detach-replica-master-host"_s, u"c"_s), u"");
        QCOMPARE(site.becomes(u"a"_s, u"protected b"_s), u"protected b");
        site.set(u"a"_s, &MemoryServer::isFar, true);
        QVERIFY(site.service->until([&] { return site.service->recorded().value(0).successful; }));
        VirtualTime::pass(10s);
        QVERIFY(
            site.service->make(u"reattach-replica-master-host"_s, u"c"_s).contains(u"baton rejoin c:3306 --to b:3306"));
        QVERIFY(site.servers.state(u"c"_s).link.source.isDetached());
    }

    void noSwitchoverBeginsBesideASplitBrain()
    {
        Site site;
        site.sql(u"c"_s, u"STOP REPLICA; RESET REPLICA ALL; SET GLOBAL read_only = OFF"_s);
        site.servers.write(u"c"_s);
        VirtualTime::pass(20s);
        const auto plan = site.service->changes.preview({u"graceful-master-takeover-auto"_s, key("a"), key("b")});
        QVERIFY(!plan.ok() && plan.error().message.contains(u"baton set-read-only c:3306"));
    }

    void aRelayLogThatWasDeletedWhileBatonWasDownPreventsTheFailover()
    {
        for (const bool isDeleted : {false, true}) {
            PolicySite site(DurabilityPolicy::Lossless, u"a b"_s);
            QCOMPARE(site.becomes(u"a"_s, u"protected b"_s), u"protected b");
            VirtualTime::pass(20s);
            site.service->kill();
            site.servers.with(u"b"_s, [](MemoryServer &b) { b.lag = 30s; });
            QCOMPARE(site.servers.write(u"a"_s), 1);
            site.servers.kill(u"a"_s);
            site.servers.with(u"b"_s, [isDeleted](MemoryServer &b) {
                b.stopReplication(isDeleted, isDeleted);
                if (isDeleted)
                    b.dropRelayLog();
                b.startReplication(true, true);
            });
            site.start(DurabilityPolicy::Lossless);
            VirtualTime::pass(2min);
            QCOMPARE(site.servers.picture().contains(u"b*"), !isDeleted);
        }
    }

    void confirmingAMasterThatLacksTransactionsIsRisky()
    {
        Site site;
        site.sql(u"b"_s, u"STOP REPLICA"_s);
        site.servers.write(u"a"_s);
        VirtualTime::pass(1s);
        site.service->kill();
        site.servers.kill(u"a"_s);
        site.sql(u"b"_s, u"RESET REPLICA ALL; SET GLOBAL read_only = OFF"_s);
        site.start(DurabilityPolicy::Lossless);
        VirtualTime::pass(20s);
        const ClusterProblem problem = site.mainProblem();
        QCOMPARE(problem.price.code(), u"gives-up-transactions");
        QVERIFY(problem.commands.isEmpty());
        QCOMPARE(site.listed(), {u"shop 3 failed"_s});
        const ClusterPtr tree = site.service->watch.fleet()->clusterOf(key("a"));
        QCOMPARE(protectionOf(*tree, *tree->master(), site.policy).reason, u"master-in-doubt");
    }

    void aPromotionThatIsUnfinishedKeepsTheOldMasterReadOnly_data()
    {
        QTest::addColumn<bool>("isReset");
        QTest::addColumn<bool>("restarts");
        QTest::newRow("it keeps its source") << false << false;
        QTest::newRow("and restarts") << false << true;
        QTest::newRow("it is reset, and restarts") << true << true;
    }
    void aPromotionThatIsUnfinishedKeepsTheOldMasterReadOnly()
    {
        QFETCH(const bool, isReset);
        QFETCH(const bool, restarts);
        Site site;
        site.service->kill();
        site.servers.kill(u"a"_s);
        site.sql(u"b"_s, u"STOP REPLICA; %1SET GLOBAL read_only = OFF"_s.arg(isReset ? u"RESET REPLICA ALL; " : u""));
        site.repoint(u"c"_s, "b");
        site.servers.write(u"b"_s);
        VirtualTime::pass(5s);
        if (restarts) {
            site.servers.kill(u"b"_s);
            site.servers.start(u"b"_s);
        }
        site.servers.start(u"a"_s);
        site.start(DurabilityPolicy::Lossless);
        VirtualTime::pass(1min);
        QVERIFY(site.servers.state(u"a"_s).isOn(u"read_only"_s));
        const ClusterProblem problem = site.mainProblem();
        QCOMPARE(problem.what.code(), u"replaced-by-hand");
        for (const AdvisedCommand &command : problem.commands)
            QCOMPARE(runPrinted(*site.service, command), u"");
        QCOMPARE(site.service->becomes(u"a<b b* c<b"_s), u"a<b b* c<b");
    }

    void aReplicaThatWasRestoredWithoutItsRelayLogStaysStopped()
    {
        Site site;
        site.servers.kill(u"c"_s);
        site.servers.with(u"c"_s, [](MemoryServer &c) {
            c.link.isDamaged = true;
            c.restarts -= 1; // the copy has the binary logs from before the last start
        });
        VirtualTime::pass(10s);
        site.servers.start(u"c"_s);
        VirtualTime::pass(1min);
        QCOMPARE(site.servers.picture(), u"a* b<a (c<a)");
        QCOMPARE(site.service->make(u"rejoin"_s, u"c"_s), u"");
        QCOMPARE(site.servers.picture(), u"a* b<a c<a");
    }

    void aForgottenOldMasterIsLeftAlone()
    {
        Site site;
        site.servers.kill(u"a"_s);
        QCOMPARE(site.service->becomes(u"b* c<b"_s), u"b* c<b");
        VirtualTime::pass(10s);
        VERIFY_OK(site.service->real.marking.forget(u"dba"_s, key("a")));
        VirtualTime::pass(10s);
        site.servers.with(u"a"_s, [](MemoryServer &a) { a.configured[u"read_only"_s] = u"OFF"_s; });
        site.servers.start(u"a"_s);
        site.settings.discoverySeeds = {u"a"_s};
        site.start(DurabilityPolicy::Lossless);
        VirtualTime::pass(30s);
        QCOMPARE(site.servers.picture(), u"a* b* c<b");
        QCOMPARE(site.listed().last(), u"shop 2 ok");
        QVERIFY(site.service->real.marking.warningOfSeed(key("a")).startsWith(u"Remove \"a\" from DiscoverySeeds"));
        QCOMPARE(site.service->real.marking.warningOfSeed(key("b")), u"");
    }

    void anOldMasterThatReplicatesInAnotherClusterIsNoLongerLost()
    {
        Site site(DurabilityPolicy::Unmanaged);
        site.servers.kill(u"a"_s);
        QCOMPARE(site.service->becomes(u"b* c<b"_s), u"b* c<b");
        site.servers.add(u"x"_s, {});
        site.servers.add(u"y"_s, u"x"_s);
        site.service->discover(u"x"_s);
        site.service->discover(u"y"_s);
        VirtualTime::pass(10s);
        site.servers.with(u"a"_s, [y = site.servers.state(u"y"_s)](MemoryServer &a) {
            a.executed = {};
            a.log.clear();
            a.link = y.link;
        });
        site.servers.start(u"a"_s);
        VirtualTime::pass(2min);
        QVERIFY(!isLostInRecovery(site.service->watch.fleet()->find(key("a"))->marks));
        QCOMPARE(site.stored("b").record->members.size(), 2);
        QCOMPARE(site.stored("x").record->members.size(), 3);
    }

    void aNewLeaderImportsThePromotionsOfEarlierVersions()
    {
        Site site;
        const ClusterRecord before = *site.stored("a").record;
        site.servers.kill(u"a"_s);
        QCOMPARE(site.service->becomes(u"b* c<b"_s), u"b* c<b");
        VirtualTime::pass(10s);
        site.servers.kill(u"b"_s);
        VERIFY_OK(site.store(site.stored("b"), before));
        site.start(DurabilityPolicy::Lossless);
        QCOMPARE(site.service->becomes(u"c*"_s), u"c*");
        QCOMPARE(site.stored("c").record->epoch, 3);
    }

    void aLongRecordIsStoredInParts()
    {
        Site site;
        ClusterRecord small{.id = u"long"_s, .master = key("m")};
        small.members.insert(small.master, {});
        ClusterRecord large = small;
        for (int i = 0; i < 1000; ++i)
            large.members.insert({u"replica-%1.example.com"_s.arg(i), 3306}, {.serverId = quint32(i)});
        const auto read = [&site] { return site.service->plans.clusterRecord(u"long"_s).valueOr({}); };
        VERIFY_OK(site.store(read(), large));
        const StoredCluster inParts = read();
        QVERIFY(inParts.rows.size() > 1 && inParts.record == large);
        VERIFY_OK(site.store(inParts, small));
        QVERIFY(read().rows.size() == 1 && read().record == small);
        QCOMPARE(site.store(inParts, std::nullopt).error().code, ErrorCode::Conflict);
    }
};

BATON_TEST(TstMembers)
#include "tst_members.moc"
