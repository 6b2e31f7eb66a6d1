// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/drainedservers.h"
#include "server/background/publishing/masterpublisher.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/support/timejumps.h"
#include "tests/unit/background/publishingsite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What MasterPublisher gives to proxies and stores, and what it reports about them.
class TstPublishedRoutes : public QObject
{
    Q_OBJECT

    struct Target {
        PublishedMasters entries;
        Duration delay{};
        QString refusal, otherRoute;
        int connections = 0;
    };
    class Client final : public Destination
    {
    public:
        explicit Client(Target &target) : m_target(target) { ++target.connections; }
        Status deliver(const QString &, const PublishedMaster &entry) override
        {
            VirtualTime::pass(m_target.delay);
            if (!m_target.refusal.isEmpty())
                return Error{ErrorCode::Refused, m_target.refusal};
            m_target.entries.insert(entry.name, entry);
            return Done{};
        }
        Status checkDrained(const PublishedMaster &, const InstanceKey &) override
        {
            return m_target.otherRoute.isEmpty() ? Status(Done{}) : Error{ErrorCode::Conflict, m_target.otherRoute};
        }

    private:
        Target &m_target;
    };

    /// One node, which has published both clusters. The proxy is on the host `n2`.
    struct Site : PublishingSite {
        Target proxy, store;
        FleetPtr fleet = std::make_shared<const FleetSnapshot>(probe());
        bool leads = true;
        QList<InstanceKey> probed;
        int earlyTicks = 0;
        MasterPublisher publisher{{clock, backend.db(), *this, u"node"_s, [this] { return fleet; },
                                   [this] { return leads; }, [this](const QList<InstanceKey> &keys) { probed << keys; },
                                   [this] { ++earlyTicks; }, resolve},
                                  {destinations(), u"m/"_s}};

        explicit Site(int seconds = 4) { tick(seconds); }
        static QStringList resolve(const QString &host)
        {
            VirtualTime::pass(100ms);
            return host == u"a.dns" ? QStringList{u"fd00::1"_s, u"10.0.0.1"_s} : QStringList();
        }
        QList<DestinationSpec> destinations()
        {
            DestinationSpec routing{u"proxy"_s, 1h, [this] { return std::make_unique<Client>(proxy); }, true,
                                    [](const QString &) { return true; }};
            routing.host = u"n2"_s;
            return {routing, {u"store"_s, 1h, [this] { return std::make_unique<Client>(store); }}};
        }
        /// Virtual time passes only when all threads wait.
        static void settle() { VirtualTime::pass(1ms); }
        void tick(int seconds = 1)
        {
            for (int second = 0; second < seconds; ++second) {
                clock.pass(1s);
                fleet = std::make_shared<const FleetSnapshot>(probe());
                publisher.tick(leads);
                settle();
            }
        }
        const PublishedMaster &proxied(const QString &name = u"main"_s)
        {
            settle();
            return proxy.entries[name];
        }
        Cluster cluster() const { return servers.cluster(); }
        Plan planFor(char successor) const
        {
            Plan plan;
            plan.oldMaster = db('a');
            plan.successor = db(successor);
            return plan;
        }
        void step(const InstanceKey &target = {}, const InstanceKey &replaces = {})
        {
            StepRecord record;
            record.step.kind = StepKind::StopReceiver;
            record.step.target = target;
            record.started = clock.wall();
            publisher.publish(event::RecoveryStep{record, replaces});
        }
        void begin(char successor = 'b')
        {
            publisher.publish(event::ChangeBegun{{}, planFor(successor)});
            step();
        }
        void end(bool isRolledBack)
        {
            publisher.publish(event::ChangeEnded{{}, planFor('b'), false, isRolledBack, {}});
        }
        void record(const PublishedMaster &entry)
        {
            QVERIFY(
                submit(decision::putKeyValues(u"n2"_s, clock.wall(), KeyValueTable::rowsOf(u"m/"_s, entry))).applied());
        }
        void giveAddress(char host, const QString &address)
        {
            QVERIFY(NameTable(backend.db()).saveAddresses({{db(host).host, address, {}}}, clock.wall()).ok());
        }
        QString reports() const
        {
            QStringList lines;
            for (const ProxyFacts &wrong : publisher.wrongRoutes(cluster()))
                lines << wrong.name + u": "_s + wrong.error;
            return lines.join(u'\n');
        }
        void makeBothWritable()
        {
            server('a').isCoMaster = server('b').isCoMaster = true;
            server('b').instance.readOnly = false;
        }
    };
    static InstanceKey db(char host) { return Site::db(host); }
    static QString said(std::optional<bool> isUp) { return !isUp ? QString() : *isUp ? u"up"_s : u"down"_s; }

private Q_SLOTS:
    void init() { BATON_NEEDS_TIME_JUMPS(); }

    void aFailoverConcernsOnlyItsOwnCluster()
    {
        Site site;
        const PublishedMaster blog = site.proxied(u"blog"_s);
        site.begin();
        QVERIFY(site.proxied().isWithdrawn && !site.store.entries[u"main"_s].isWithdrawn);
        site.step(db('b'), db('a'));
        QCOMPARE(site.proxied().master, db('b'));
        QCOMPARE(site.earlyTicks, 1);
        site.end(true);
        QVERIFY(site.proxied(u"blog"_s) == blog);
    }

    void aRollbackRestoresOnlyItsOwnMaster()
    {
        Site site;
        site.begin();
        Recovery other;
        other.uid = u"other"_s;
        other.oldMaster = db('x');
        site.publisher.publish(event::RecoveryEnded{other, true});
        QVERIFY(site.proxied().isWithdrawn);
        site.end(true);
        QVERIFY(!site.proxied().isWithdrawn);
    }

    void aPlanThatReplacesNoMasterWithdrawsNone()
    {
        Site site;
        site.begin('a');
        QVERIFY(!site.proxied().isWithdrawn);
        site.end(false);
        QVERIFY(!site.proxied().isWithdrawn);
    }

    void aFailoverWaitsOnlyForTheWithdrawalOfItsMaster()
    {
        Site site;
        const LogLines log;
        site.proxy.delay = 100ms;
        site.begin();
        site.publisher.awaitWithdrawal(db('x'));
        QVERIFY(!site.proxied().isWithdrawn);
        std::jthread failover([&site] { site.publisher.awaitWithdrawal(db('a')); });
        Site::settle();
        QCOMPARE(said(site.publisher.isMaster(u"blog"_s, db('x'))), u"up"_s);
        QVERIFY2(!site.proxied().isWithdrawn, "an agent check does not wait with it");
        failover.join();
        QVERIFY(site.proxy.entries[u"main"_s].isWithdrawn);
        QCOMPARE(log.all(), QStringList());
    }

    void aFailedMasterIsKeptFromAllTrafficUntilItReplicates()
    {
        Site site;
        site.publisher.setReaders({{u"main"_s, {db('a')}}});
        site.begin();
        site.step(db('b'), db('a'));
        site.arrange(u"bac"_s);
        site.server('a').observation.contact = Contact::Unreachable;
        site.tick();
        QCOMPARE(site.proxied().replacedNames, QSet{db('a')});
        QCOMPARE(site.proxied().readers, QList{db('b')});
        site.server('a').observation.contact = Contact::Answered;
        site.tick();
        QCOMPARE(site.proxied().readers, QList{db('a')});
    }

    void afterASwitchoverTheOldMasterMayBeAReader()
    {
        Site site;
        site.publisher.setReaders({{u"main"_s, {db('a')}}});
        site.step(db('b'), db('a'));
        QCOMPARE(site.proxied().readers, QList{db('a')});
        QVERIFY(site.proxied().replacedNames.isEmpty());
    }

    void aForgottenMasterCountsAsAMemberUntilAnotherClusterHasIt()
    {
        Site site;
        QCOMPARE(site.proxied().memberNames, (QSet{db('a'), db('b'), db('c')}));
        site.arrange(u"bc"_s);
        site.tick();
        QCOMPARE(site.proxied().memberNames, (QSet{db('a'), db('b'), db('c')}));
        site.blogMaster = u"a"_s;
        site.tick();
        QCOMPARE(site.proxied().memberNames, (QSet{db('b'), db('c')}));
    }

    void aChangeOfTheMasterIsLoggedAndRecordedOnce()
    {
        Site site;
        const LogLines log(LogLevel::Info);
        site.submitted = 0;
        site.step(db('a'), db('a'));
        site.step(db('b'), db('a'));
        site.arrange(u"bac"_s);
        site.tick(3);
        QCOMPARE(log.all().filter(u"published"_s), QStringList{u"The published master of main is b:3306."_s});
        QCOMPARE(site.submitted, 1);
        QVERIFY(site.probed.isEmpty());
    }

    void theLeaderRepeatsARecordThatFailsAndLogsThatOnce()
    {
        for (const bool leads : {true, false}) {
            Site site;
            const LogLines log;
            site.leads = leads;
            site.hasQuorum = false;
            site.step(db('b'), db('a'));
            site.arrange(u"bac"_s);
            site.tick(3);
            site.hasQuorum = true;
            site.tick();
            QCOMPARE(log.with(u"The published masters cannot be recorded: no quorum"_s), leads ? 1 : 0);
            QCOMPARE(site.backend.value(u"select store_value from kv_store where store_key = 'm/main'"_s),
                     leads ? u"b:3306"_s : u"a:3306"_s);
        }
    }

    void aBackendThatCannotBeReadChangesNothing()
    {
        Site site;
        site.giveAddress('a', u"10.0.0.1"_s);
        site.tick(4);
        site.without(u"hostname_ips"_s, [&site] { site.tick(4); });
        QVERIFY(site.proxied().masterNames.contains({u"10.0.0.1"_s, 3306}));
        site.arrange(u"bac"_s);
        site.without(u"kv_store"_s, [&site] { site.tick(); });
        QCOMPARE(site.proxied().master, db('a'));
    }

    void theMasterThatAnotherNodeHasRecordedIsProbedAndDeliveredOnlyWhenItTakesWrites()
    {
        Site site;
        const qint64 generation = site.proxied().generation;
        site.record({u"main"_s, db('a'), generation + 1});
        site.tick();
        QVERIFY(site.probed.isEmpty());
        site.server('a').instance.readOnly = true;
        site.record({u"main"_s, db('b'), generation + 2});
        site.tick();
        QCOMPARE(site.probed, (QList{db('b'), db('a')}));
        QCOMPARE(site.proxied().master, db('a'));
    }

    void aNewMasterIsDeliveredWithAllItsNames()
    {
        Site site;
        site.record({u"main"_s, db('b'), site.proxied().generation + 1});
        site.arrange(u"bac"_s);
        site.server('b').instance.reportHost = u"b.reported"_s;
        site.tick();
        QCOMPARE(site.proxied().masterNames, (QSet{db('b'), keyOf(u"b.reported"_s)}));
    }

    void aClusterWithoutAnAliasIsPublishedLateAndKeepsItsFormerNames()
    {
        Site site(0);
        site.alias.clear();
        site.formerNames = {u"z:3306"_s};
        site.tick(12);
        QCOMPARE(site.store.entries.keys(), QStringList{u"blog"_s});
        site.tick();
        site.arrange(u"bc"_s);
        site.formerNames << u"a:3306"_s;
        site.tick(13);
        QCOMPARE(site.store.entries.keys(), (QStringList{u"a:3306"_s, u"b:3306"_s, u"blog"_s}));
        QCOMPARE(site.store.entries[u"a:3306"_s].master, db('b'));
    }

    void aNodeThatLeadsAgainWaitsAgainForANewCluster()
    {
        Site site(2);
        site.leads = false;
        site.tick(5);
        site.leads = true;
        site.tick();
        QVERIFY(site.store.entries.isEmpty());
    }

    void aNodeThatLeadsAgainHasForgottenItsWithdrawal()
    {
        Site site;
        site.begin();
        for (const bool leads : {false, true}) {
            site.leads = leads;
            site.tick();
        }
        QVERIFY(!site.proxied().isWithdrawn);
    }

    void onlyTheLeaderReportsDoubtsAndDestinations()
    {
        Site site;
        QCOMPARE(site.reports(), QString());
        site.makeBothWritable();
        site.proxy.refusal = u"denied"_s;
        site.publisher.setReaders({{u"main"_s, {db('c')}}});
        site.tick();
        QCOMPARE(
            site.reports(),
            u"proxy: denied\nstore: it is left as it is, because both a:3306 and b:3306 may accept writes. Once only the right master is writable, run `baton submit-masters-to-kv-stores main`"_s);
        QCOMPARE(site.publisher.publishing().destinations.size(), 2);
        site.leads = false;
        QCOMPARE(site.reports(), QString());
        QVERIFY(site.publisher.proxiesOf(db('a')).isEmpty());
        site.tick();
        const PublishingState state = site.publisher.publishing();
        QVERIFY(state.doubts.isEmpty() && state.destinations.isEmpty());
        QCOMPARE(state.entries.value(u"main"_s).readers, QList{db('c')});
    }

    void aNameThatTheClusterNoLongerHasIsInNoDoubt()
    {
        Site site;
        site.alias = u"shop"_s;
        site.makeBothWritable();
        site.tick();
        QCOMPARE(site.publisher.publishing().doubts.keys(), QStringList{u"shop"_s});
    }

    void aJobWaitsForEachRouteUnlessItsHostIsDrained()
    {
        Site site;
        QCOMPARE(site.publisher.pendingRoute(site.cluster()), QString());
        site.arrange(u"bac"_s);
        QCOMPARE(site.publisher.pendingRoute(site.cluster()), u"proxy does not lead to b:3306 yet"_s);
        site.proxy.refusal = u"denied"_s;
        site.tick();
        QCOMPARE(site.publisher.pendingRoute(site.cluster()), u"proxy: denied"_s);
        site.publisher.setDrainedHosts({u"N2"_s});
        QCOMPARE(site.publisher.pendingRoute(site.cluster()), QString());
        QCOMPARE(site.publisher.publishing().destinations.size(), 1);
    }

    void aDrainWaitsUntilEachProxyHasShownThatNothingLeadsToItsServer()
    {
        Site site;
        site.proxy.otherRoute = u"hostgroup 30"_s;
        site.server('b').marks.tags.insert(kDrainTag.toString(), toString(DrainPhase::Draining));
        QCOMPARE(site.publisher.pendingRoute(site.cluster()), u"proxy: it may still send traffic to b:3306"_s);
        site.tick();
        QCOMPARE(site.publisher.pendingRoute(site.cluster()), u"proxy: hostgroup 30"_s);
        QVERIFY(site.publisher.wrongRoutes(site.cluster()).isEmpty());
        site.server('b').marks.tags.insert(kDrainTag.toString(), toString(DrainPhase::Safe));
        QCOMPARE(site.publisher.pendingRoute(site.cluster()), QString());
    }

    void aServerIsDrainedOnceAllDestinationsHaveReadersWithoutIt()
    {
        Site site;
        site.proxy.delay = 100ms;
        site.publisher.setReaders({{u"main"_s, {db('c')}}});
        Site::settle();
        QVERIFY(!site.publisher.isDrained(db('a'), db('b')));
        VirtualTime::pass(1s);
        QVERIFY(site.publisher.isDrained(db('a'), db('b')));
        QVERIFY(!site.publisher.isDrained(db('a'), db('c')) && !site.publisher.isDrained(db('z'), db('b')));
    }

    void aHoldConcernsOneMasterAndNamesTheProxiesThatRefuseIt()
    {
        Site site;
        site.publisher.setHeld(db('a'), true);
        QVERIFY(site.publisher.awaitProxies(db('a')).isEmpty());
        QVERIFY(site.proxied().isHeld && !site.proxied(u"blog"_s).isHeld);
        site.proxy.refusal = u"denied"_s;
        site.publisher.setHeld(db('a'), false);
        QCOMPARE(site.publisher.awaitProxies(db('a')), (QMap<QString, QString>{{u"proxy"_s, u"denied"_s}}));
    }

    void theSessionsOfAProxyAreReadOverOneMoreConnection()
    {
        Site site;
        const QList<HoldingProxy> proxies = site.publisher.proxiesOf(db('a'));
        QCOMPARE(proxies.size(), 1);
        QVERIFY(proxies.first().sessions(false).ok() && proxies.first().sessions(true).ok());
        QCOMPARE(site.proxy.connections, 2);
    }

    void anAgentCheckGetsNoResponseWhileItsNameMayStillMeanAReader()
    {
        Site site;
        site.giveAddress('a', u"10.0.0.1"_s);
        site.server('c').observation.contact = Contact::Never;
        site.tick(4);
        const LogLines log;
        const auto check = [&site](const QString &host) {
            return said(site.publisher.isReader(u"main"_s, keyOf(host)));
        };
        QCOMPARE(check(u"a"_s), QString());
        site.publisher.setReaders({{u"main"_s, {db('a'), db('c')}}});
        QCOMPARE(check(u"a.dns"_s), QString());
        VirtualTime::pass(1s);
        QCOMPARE(check(u"a.dns"_s), u"up"_s);
        QCOMPARE(check(u"b"_s), u"down"_s);
        QCOMPARE(check(u"10.0.0.3"_s), QString());
        QCOMPARE(log.all(), QStringList());
    }

    void anAgentCheckKnowsNewServersAndClustersAtOnce()
    {
        Site site;
        const LogLines log;
        site.arrange(u"abcd"_s);
        site.alias = u"shop"_s;
        site.fleet = std::make_shared<const FleetSnapshot>(site.probe());
        QCOMPARE(said(site.publisher.isMaster(u"main"_s, db('d'))), u"down"_s);
        QCOMPARE(said(site.publisher.isMaster(u"shop"_s, db('a'))), QString());
        QCOMPARE(log.all(), QStringList());
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstPublishedRoutes)
#include "tst_publishedroutes.moc"
