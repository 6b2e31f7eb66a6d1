// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/membership/clusterrecord.h"
#include "server/background/publishing/masterpublisher.h"
#include "server/store/tables/keyvaluetable.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/latch.h"
#include "tests/support/loglines.h"
#include "tests/support/memorykeyvalues.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// The cluster `main`, in which `b` replicates from `a` at first.
class TstMasterPublisher : public QObject
{
    Q_OBJECT

    /// Says `host`, or `no host` for a master that is withdrawn.
    class Proxy final : public Destination
    {
    public:
        explicit Proxy(MemoryKeyValues &table) : m_table(table) {}
        Status deliver(const QString &, const PublishedMaster &entry) override
        {
            if (m_table.beforeWrite)
                m_table.beforeWrite();
            m_table.put(entry.name,
                        (entry.isWithdrawn  ? u"no "_s
                             : entry.isHeld ? u"held "_s
                                            : QString())
                            + entry.master.host);
            return Done{};
        }

    private:
        MemoryKeyValues &m_table;
    };

    /// What nodes share.
    struct Site {
        HandClock clock;
        TempStore backend;
        StoreDecisionLog decisions{backend.db()};
        MemoryKeyValues store, proxy;
        FleetPtr fleet;

        Site() { see(u"a"_s, u"b"_s); }
        /// Both answer now.
        void see(const QString &master, const QString &replica, bool bothWrite = false)
        {
            FleetBuilder servers;
            for (ServerBuilder *one : {&servers.master(master), &servers.replica(replica)}) {
                one->server().observation.lastSent = one->server().observation.lastComplete = clock.now();
                one->server().isCoMaster = bothWrite;
                one->server().instance.reportHost = one->server().key().host + u".reported"_s;
                one->server().instance.reportedHost = u"cloned"_s;
            }
            servers.find(replica).server().instance.readOnly = !bothWrite;
            fleet = std::make_shared<const FleetSnapshot>(snapshotOf(servers.cluster()));
        }
        QString recorded() { return KeyValueTable(backend.db()).value(u"m/main"_s).valueOr({}).value_or(QString()); }
        QString stored() const { return store.value(u"m/main"_s); }
        QString proxied() const { return proxy.value(u"main"_s); }
        DestinationSpec proxyDestination()
        {
            return {u"proxy"_s, 1h, [this] { return std::make_unique<Proxy>(proxy); }, true,
                    [](const QString &) { return true; }};
        }
    };

    static Plan failoverOfA()
    {
        Plan plan;
        plan.oldMaster = keyOf(u"a"_s);
        plan.successor = keyOf(u"b"_s);
        return plan;
    }

    struct Node {
        Site &site;
        std::atomic<bool> leads = true;
        std::atomic<int> backendReads = 0; ///< that the publisher has asked for
        MasterPublisher publisher{
            {site.clock, site.backend.db(), site.decisions, u"node"_s, [this] { return site.fleet; },
             [this] { return leads.load(); }, [](const QList<InstanceKey> &) {}, [this] { ++backendReads; },
             [](const QString &host) { return QStringList(host == u"a.dns" ? 1 : 0, u"10.0.0.7"_s); }},
            {{site.store.destination(), site.proxyDestination()}, u"m/"_s}};

        void tick(int seconds = 1)
        {
            for (int second = 0; second < seconds; ++second) {
                site.clock.pass(1s);
                publisher.tick(leads);
            }
        }
        void startStep(StepKind kind, const QString &uid = {})
        {
            StepRecord step;
            step.recoveryUid = uid;
            step.step.kind = kind;
            publisher.publish(event::RecoveryStep{step});
        }
        void beginFailover(StepKind upTo = StepKind::StopReceiver)
        {
            publisher.publish(event::RecoveryBegun{{}, failoverOfA()});
            startStep(upTo);
        }
        void endFailover(bool isRolledBack)
        {
            Recovery ended;
            ended.oldMaster = keyOf(u"a"_s);
            publisher.publish(event::RecoveryEnded{ended, isRolledBack});
        }
        void promote(const QString &successor, const QString &old, Wall started)
        {
            StepRecord step;
            step.step.target = keyOf(successor);
            step.started = started;
            publisher.publish(event::RecoveryStep{step, keyOf(old)});
        }
    };

private Q_SLOTS:
    /// The recovery has moved the alias, and the next tick of a large fleet may be seconds away.
    void theBackendIsReadWhenARecoveryEnds()
    {
        Site site;
        Node node{site};
        node.tick(4);
        node.beginFailover();
        const int before = node.backendReads;
        node.endFailover(false);
        QCOMPARE(node.backendReads.load(), before + 1);
    }

    void aNewClusterIsPublishedOnceItStands()
    {
        Site site;
        Node node{site};
        node.tick(3);
        QCOMPARE(site.recorded(), QString());
        QCOMPARE(node.publisher.isMaster(u"main"_s, keyOf(u"a"_s)), std::optional<bool>());
        node.tick();
        QCOMPARE(site.recorded(), u"a:3306"_s);
        QCOMPARE(node.publisher.isMaster(u"main"_s, keyOf(u"a"_s)), std::optional(true));
        QCOMPARE(node.publisher.isMaster(u"main"_s, keyOf(u"b"_s)), std::optional(false));
        QTRY_COMPARE(site.stored(), u"a:3306"_s);
        node.tick(100);
        node.publisher.stop();
        QCOMPARE(site.store.written().size(), 6);
    }

    /// Somebody has promoted `c`, and the routes do not follow. With another prefix, the store lacks the entry.
    void anEntryOfAnEarlierEpochChangesNoRoute()
    {
        for (const bool isReplaced : {false, true}) {
            Site site;
            Node node{site};
            node.tick(5);
            Cluster cluster = *site.fleet->clusters.cbegin().value();
            const ClusterRecord record{.master = keyOf(u"a"_s)};
            cluster.record = std::make_shared<const ClusterRecord>(
                isReplaced ? withMaster(record, keyOf(u"c"_s), site.clock.wall()) : record);
            site.fleet = std::make_shared<const FleetSnapshot>(snapshotOf(cluster));
            node.tick();
            node.publisher.reconfigure({{}, u"n/"_s});
            node.tick();
            node.publisher.stop();
            QCOMPARE(site.store.value(u"n/main"_s), isReplaced ? QString() : u"a:3306"_s);
        }
    }

    void aPromotionNeedsNeitherTheFleetNorTheBackend()
    {
        Site site;
        Node node{site};
        node.tick(4);
        node.leads = false; // its lease has ended with the backend
        node.promote(u"b"_s, u"a"_s, site.clock.wall());
        QTRY_COMPARE(site.stored(), u"b:3306"_s);
        node.leads = true;
        QCOMPARE(site.recorded(), u"a:3306"_s);
        node.tick(10); // the fleet still shows `a` as the writer
        QCOMPARE(site.recorded(), u"b:3306"_s);
        QCOMPARE(node.publisher.isMaster(u"main"_s, keyOf(u"a"_s)), std::optional(false));
    }

    void aMasterLeavesProxiesWhenItsFailoverBegins()
    {
        const LogLines log;
        Site site;
        Node node{site};
        node.tick(4);
        node.beginFailover();
        node.publisher.awaitWithdrawal(keyOf(u"a"_s));
        QVERIFY(site.proxied() == u"no a" || log.with(u"the failover goes on"_s) == 1);
        QTRY_COMPARE(site.proxied(), u"no a"_s);
        QTRY_COMPARE(site.stored(), u"a:3306"_s);
        node.promote(u"b"_s, u"a"_s, site.clock.wall());
        QTRY_COMPARE(site.proxied(), u"b"_s);
    }

    void aHoldOutlastsCorrectionsAndEndsWithThePromotionOrTheLeadership()
    {
        Site site;
        Node node{site};
        QVERIFY(node.publisher.proxiesOf(keyOf(u"a"_s)).isEmpty());
        node.tick(4);
        QCOMPARE(node.publisher.proxiesOf(keyOf(u"a"_s)).size(), 1);
        node.publisher.setHeld(keyOf(u"a"_s), true);
        node.tick(3);
        QTRY_COMPARE(site.proxied(), u"held a"_s);

        node.leads = false;
        node.tick();
        QVERIFY(node.publisher.proxiesOf(keyOf(u"a"_s)).isEmpty());
        QTRY_COMPARE(site.proxied(), u"a"_s); // although nobody leads
        Node next{site};
        next.tick();

        next.publisher.setHeld(keyOf(u"a"_s), true);
        QTRY_COMPARE(site.proxied(), u"held a"_s);
        next.promote(u"b"_s, u"a"_s, site.clock.wall());
        QTRY_COMPARE(site.proxied(), u"b"_s);
    }

    void aProxyThatHangsHoldsUpNoFailover()
    {
        const LogLines log;
        Latch back;
        Site site;
        site.proxy.beforeWrite = [&back] { back.wait(); };
        Node node{site};
        node.tick(4);
        node.publisher.publish(event::ChangeBegun{u"forced"_s, failoverOfA()});
        node.startStep(StepKind::StopReceiver, u"forced"_s);
        node.publisher.awaitWithdrawal(keyOf(u"a"_s));
        back.open();
        QCOMPARE(log.with(u"proxy has not taken a:3306 out of service"_s), 1);
    }

    void aMasterThatWasNotReplacedReturnsToProxiesWhenItAnswers_data()
    {
        QTest::addColumn<bool>("endsHere");
        QTest::newRow("ended here without a rollback") << true;
        QTest::newRow("taken back by another node") << false;
    }
    void aMasterThatWasNotReplacedReturnsToProxiesWhenItAnswers()
    {
        QFETCH(bool, endsHere);
        Site site;
        Node node{site};
        node.tick(4);
        node.beginFailover();
        if (endsHere)
            node.endFailover(false);
        node.tick(endsHere ? 1 : 20);
        QTRY_COMPARE(site.proxied(), u"no a"_s);
        site.see(u"a"_s, u"b"_s);
        node.tick();
        QTRY_COMPARE(site.proxied(), u"a"_s);
    }

    void aMasterStaysInProxiesWhileHooksMayRefuse()
    {
        Site site;
        Node node{site};
        node.tick(4);
        node.beginFailover(StepKind::RunHooks);
        node.publisher.stop();
        QCOMPARE(site.proxied(), u"a"_s);
    }

    void aRollbackLeavesProxiesAsTheyWere()
    {
        Site site;
        Node node{site};
        node.tick(4);
        node.beginFailover();
        QTRY_COMPARE(site.proxied(), u"no a"_s);
        node.endFailover(true);
        QTRY_COMPARE(site.proxied(), u"a"_s);
        for (const bool isRolledBack : {false, true}) { // the first one may have promoted its candidate
            node.beginFailover();
            node.endFailover(isRolledBack);
        }
        node.publisher.stop();
        QCOMPARE(site.proxied(), u"no a"_s);
    }

    void theNextLeaderRestoresAMasterThatItCannotReach()
    {
        Site site;
        Node first{site}, next{site};
        first.tick(4);
        first.beginFailover();
        first.publisher.stop();
        FleetBuilder servers;
        servers.master(u"a"_s).fails();
        site.fleet = std::make_shared<const FleetSnapshot>(snapshotOf(servers.cluster()));
        next.tick();
        QCOMPARE(site.proxied(), u"no a"_s);
        next.endFailover(true);
        QTRY_COMPARE(site.proxied(), u"a"_s);
    }

    void aPromotionPublishesAClusterWithoutAnEntry()
    {
        Site site;
        Node node{site};
        node.tick();
        node.promote(u"c"_s, u"b"_s, site.clock.wall()); // of an intermediate master
        QVERIFY(node.publisher.publishing().entries.isEmpty());
        node.beginFailover();
        site.see(u"b"_s, u"a"_s);
        node.promote(u"b"_s, u"a"_s, site.clock.wall());
        QTRY_COMPARE(site.stored(), u"b:3306"_s);
    }

    void aPromotionMovesAnEntryThatHasMissedAChange()
    {
        Site site;
        Node node{site};
        node.tick(5);
        site.see(u"b"_s, u"a"_s);
        node.promote(u"c"_s, u"b"_s, site.clock.wall());
        QTRY_COMPARE(site.stored(), u"c:3306"_s);
    }

    void theAgentKnowsEveryNameOfAServerAndLogsOthersOnce()
    {
        const LogLines log;
        Site site;
        Node node{site};
        QVERIFY(NameTable(site.backend.db()).saveAddresses({{u"a"_s, u"10.0.0.7"_s, {}}}, site.clock.wall()).ok());
        node.tick(4);
        for (const QString &host : {u"A"_s, u"a.reported"_s, u"10.0.0.7"_s, u"a.dns"_s})
            QTRY_COMPARE(node.publisher.isMaster(u"main"_s, {host, 3306}), std::optional(true));
        for (const QString &host : {u"b.reported"_s, u"cloned"_s, u"typo"_s, u"typo"_s})
            QTRY_COMPARE(node.publisher.isMaster(u"main"_s, {host, 3306}), std::optional(false));
        QCOMPARE(log.with(u"unknown server"_s), 2);
        QCOMPARE(node.publisher.isMaster(u"mian"_s, keyOf(u"a"_s)), std::optional<bool>());
        QCOMPARE(log.with(u"unknown cluster mian"_s), 1);
    }

    void aSwitchByOtherHandsIsFollowed()
    {
        Site site;
        Node node{site};
        node.tick(4);
        site.see(u"b"_s, u"a"_s);
        node.tick();
        QTRY_COMPARE(site.stored(), u"b:3306"_s);
    }

    void aNameThatTheClusterNoLongerHasFollowsItsMaster()
    {
        Site site;
        Node node{site};
        node.tick(4);
        site.see(u"b"_s, u"a"_s);
        Cluster renamed = **site.fleet->clusters.cbegin();
        renamed.alias = u"shop"_s;
        site.fleet = std::make_shared<const FleetSnapshot>(snapshotOf(renamed));
        node.tick();
        QCOMPARE(site.recorded(), u"b:3306"_s);
    }

    void twoWritersAreToldOnceAndChangeNothing()
    {
        const LogLines log;
        Site site;
        Node node{site};
        node.tick(4);
        site.see(u"b"_s, u"a"_s, true);
        node.tick(5);
        QCOMPARE(site.recorded(), u"a:3306"_s);
        QCOMPARE(node.publisher.publishing().doubts.keys(), QStringList{u"main"_s});
        QCOMPARE(log.with(u"both a:3306 and b:3306 may accept writes"_s), 1);
    }

    void aNodeThatWakesUpDoesNotUndoALaterFailover()
    {
        const LogLines log;
        Site site;
        Node suspended{site}, next{site};
        suspended.tick(4);
        const Wall started = site.clock.wall();
        next.tick(5);
        site.see(u"c"_s, u"a"_s);
        next.tick();
        QTRY_COMPARE(site.stored(), u"c:3306"_s);
        suspended.promote(u"b"_s, u"a"_s, started);
        suspended.publisher.stop();
        QCOMPARE(site.stored(), u"c:3306"_s);
    }

    void aFollowerWritesToNoStoreButAnswersProxies()
    {
        Site site;
        Node leader{site}, follower{site};
        follower.leads = false;
        leader.tick(4);
        leader.publisher.stop();
        follower.tick();
        follower.promote(u"b"_s, u"a"_s, site.clock.wall() - 1min); // it was suspended meanwhile
        follower.tick();
        follower.publisher.stop();
        QCOMPARE(site.stored(), u"a:3306"_s);
        QCOMPARE(site.recorded(), u"b:3306"_s);
        QCOMPARE(follower.publisher.isMaster(u"main"_s, keyOf(u"b"_s)), std::optional(true));
        site.clock.pass(4s); // its backend does not answer
        QCOMPARE(follower.publisher.isMaster(u"main"_s, keyOf(u"b"_s)), std::optional<bool>());
    }

    /// Its predecessor may have published a successor, and died before it recorded that.
    void aNewLeaderDeliversNoMasterThatTakesNoWrites()
    {
        Site site;
        Node first{site}, second{site};
        first.tick(4);
        first.publisher.stop();
        site.store.put(u"m/main"_s, u"b:3306"_s);
        FleetBuilder servers;
        servers.master(u"a"_s).fails();
        site.fleet = std::make_shared<const FleetSnapshot>(snapshotOf(servers.cluster()));
        second.tick(5);
        second.publisher.stop();
        QCOMPARE(site.stored(), u"b:3306"_s);
    }

    void aNewAddressOfTheMasterIsPublished()
    {
        Site site;
        Node node{site};
        node.tick(4);
        QVERIFY(NameTable(site.backend.db()).saveAddresses({{u"a"_s, u"10.0.0.7"_s, {}}}, site.clock.wall()).ok());
        node.tick(4);
        QTRY_COMPARE(site.store.value(u"m/main/ipv4"_s), u"10.0.0.7"_s);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstMasterPublisher)
#include "tst_masterpublisher.moc"
