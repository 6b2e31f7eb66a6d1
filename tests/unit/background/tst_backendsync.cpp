// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/retention.h"
#include "server/store/tables/keyvaluetable.h"
#include "tests/support/testmain.h"
#include "tests/unit/background/synced.h"

#include <QTcpServer>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstBackendSync : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// A reader of the feed that connects just then gets the snapshot instead of the event.
    void whatIsPublishedIsInTheSnapshotAlready()
    {
        Synced node;
        std::atomic<bool> wasLeader = false;
        node.events.onEvent = [&](const Event &) { wasLeader = node.backendSync.node().isLeader; };
        node.tick();
        QVERIFY(wasLeader);
    }

    void whoLeadsRecovers()
    {
        Synced node;
        node.tick();
        QCOMPARE(node.told(), QStringList{u"healthy leads"_s});
        QVERIFY(node.backendSync.node().isLeader);
        QCOMPARE(node.backendSync.node().activeHostname, u"node1"_s);
        QCOMPARE(node.resumed, 1);
        node.room.masterDies();
        QCOMPARE(node.room.changed(), u"recover m of main"_s);
    }

    void aNodeDoesNotLeadUntilItHasImportedOrchestratorsHistory()
    {
        Synced node;
        node.imported = Error{ErrorCode::Storage, u"disk full"_s};
        node.tick();
        QCOMPARE(node.told(), QStringList{u"away follows"_s});
        node.imported = false;
        node.tick();
        QCOMPARE(node.told(), QStringList{u"healthy leads"_s});
    }

    void whoLosesTheLeaseStopsAndSaysSoOnce()
    {
        Synced node;
        node.tick();
        QCOMPARE(node.told(), QStringList{u"healthy leads"_s});
        VERIFY_OK(node.other.grab());
        node.tick();
        node.tick();
        QCOMPARE(node.told(), QStringList{u"healthy follows"_s});
        QCOMPARE(node.backendSync.node().activeHostname, u"node2"_s);
        QCOMPARE(node.jobs, (QList{true, false, false}));
        QCOMPARE(node.resumed, 1);
        node.room.masterDies();
        QCOMPARE(node.room.changed(), QString());
        QCOMPARE(node.room.finding(), u"DeadMaster not-leader"_s);
    }

    void theSwitchOfAllRecoveriesIsToldWhoeverPressedIt()
    {
        Synced node;
        node.tick();
        node.told();
        QVERIFY(node.log.submit(decision::disableGlobalRecoveries(u"node2"_s, node.clock.wall())).applied());
        node.tick();
        QVERIFY(node.backendSync.node().globallyDisabled);
        QCOMPARE(node.told(), QStringList{u"healthy leads"_s});
        node.tick();
        QCOMPARE(node.told(), QStringList());
    }

    void whoAsksNoServersShowsWhatOthersStored()
    {
        Synced node(false);
        FleetBuilder fleet;
        fleet.master(u"m"_s);
        VERIFY_OK(node.instances.saveAll(fleet.cluster().servers));
        node.tick();
        QCOMPARE(node.shownHosts(), QStringList{u"m"_s});
        QVERIFY(node.jobs.isEmpty());
    }

    /// By another node, or by an operator with SQL.
    void whoIsTakenOutOfTheBackendIsForgotten()
    {
        Synced node;
        node.storePair();
        node.tick();
        QCOMPARE(node.shownHosts(), (QStringList{u"b"_s, u"m"_s}));
        VERIFY_OK(node.instances.forget(keyOf(u"b"_s)));
        node.tick();
        QCOMPARE(node.shownHosts(), QStringList{u"m"_s});
    }

    /// The caller's next question must show it.
    void whatWasJustDecidedShowsAtOnce()
    {
        Synced node;
        node.storePair();
        node.tick();
        const Downtime downtime{u"dba"_s, u"backup"_s, node.clock.wall(), node.clock.wall() + 1h};
        QVERIFY(
            node.log.submit(decision::beginDowntime(u"node1"_s, node.clock.wall(), keyOf(u"m"_s), downtime)).applied());
        VERIFY_OK(node.instances.forget(keyOf(u"b"_s)));
        VERIFY_OK(node.backendSync.catchUp({keyOf(u"b"_s)}));
        const FleetPtr fleet = node.watch.fleet();
        QVERIFY(!fleet->find(keyOf(u"b"_s)));
        QVERIFY(fleet->find(keyOf(u"m"_s)) && fleet->find(keyOf(u"m"_s))->marks.downtime);
    }

    /// A replica that a recovery had given up follows again. One that an operator put into downtime stays there.
    void aLostServerThatIsWellAgainIsBackInOffice()
    {
        QVERIFY(!Synced().staysDown(kLostInRecovery.toString()));
        QVERIFY(Synced().staysDown(u"backup"_s));
    }

    /// The leading node ends it, or the service that a node in shadow mode watches.
    void whoDoesNotDecideEndsNoDowntime()
    {
        Synced follower;
        QVERIFY(follower.staysDown(kLostInRecovery.toString(), [&] { VERIFY_OK(follower.other.grab()); }));
        Synced shadow;
        shadow.changeNothing();
        QVERIFY(shadow.staysDown(kLostInRecovery.toString()));
    }

    /// Recovery filters name clusters by their aliases.
    void aShadowKnowsTheSuggestedAliasWithoutStoringIt()
    {
        Synced shadow;
        shadow.changeNothing();
        shadow.storePair();
        Server master = *shadow.pair.first();
        master.instance.suggestedClusterAlias = u"shop"_s;
        shadow.watch.show({master, *shadow.pair.last()});
        QCOMPARE(shadow.shownHosts().size(), 2);
        shadow.tick();
        QCOMPARE(shadow.shownHosts().size(), 2);
        QCOMPARE(shadow.watch.fleet()->clusterOf(master.key())->alias, u"shop"_s);
        QVERIFY(shadow.decisions.readAll(shadow.clock.wall()).valueOr({}).clusterAlias.isEmpty());
    }

    /// It could be promoted after that time, although it lacks what was written since.
    void aServerThatStaysLostIsInDowntimeForGood()
    {
        Synced node;
        node.storePair();
        const Wall begin = node.clock.wall(), soon = begin + 24h * 30;
        QVERIFY(node.log
                    .submit(decision::beginDowntime(u"node1"_s, begin, keyOf(u"b"_s),
                                                    {u"node1"_s, kLostInRecovery.toString(), begin, soon}))
                    .applied());
        for (int round = 0; round < 2; ++round) { // the first one reads the mark
            node.tick();
            QCOMPARE(node.shownHosts().size(), 2);
            node.clock.pass(10s);
        }
        const Marks marks = node.decisions.readAll(node.clock.wall()).valueOr({}).marks.value(keyOf(u"b"_s));
        QVERIFY(marks.downtime && marks.downtime->end > soon);
    }

    /// Their servers are another service's.
    void aNodeInShadowModeTakesUpNoPlans()
    {
        Synced node;
        node.changeNothing();
        node.tick();
        QCOMPARE(node.told(), QStringList{u"healthy leads"_s});
        QCOMPARE(node.resumed, 0);
    }

    void aBackendThatHangsIsToldAsAway()
    {
        Synced node;
        node.tick();
        node.told();
        Latch answer;
        node.writer.post([&answer] { answer.wait(); }); // blocks the store's thread with an unanswered question
        node.backendSync.tick();
        node.clock.pass(2s);
        node.backendSync.tick();
        QCOMPARE(node.told(), QStringList());
        node.clock.pass(1s);
        node.backendSync.tick();
        QCOMPARE(node.told(), QStringList{u"away leads"_s});
        QCOMPARE(node.backendSync.node().why, u"the backend does not respond"_s);
        node.room.masterDies();
        QCOMPARE(node.room.changed(), QString());
        QCOMPARE(node.room.finding(), u"DeadMaster backend-unavailable"_s);
        node.clock.pass(1s);
        QVERIFY(!node.backendSync.node().isLeader);
        node.backendSync.tick();
        node.backendSync.tick();
        QCOMPARE(node.told(), QStringList{u"away follows"_s});
        answer.open();
        node.settle();
        QCOMPARE(node.told(), QStringList{u"healthy leads"_s});
    }

    void aServerAddedToTheBackendIsAsked()
    {
        QTcpServer stranger;
        QVERIFY(stranger.listen(QHostAddress::LocalHost));
        Synced node;
        const Server added = ServerBuilder(u"127.0.0.1:%1"_s.arg(stranger.serverPort()), 1).server();
        VERIFY_OK(node.instances.saveAll({std::make_shared<const Server>(added)}));
        node.tick();
        QTRY_VERIFY(stranger.hasPendingConnections());
        stranger.close();
        delete stranger.nextPendingConnection();
    }

    /// Its row was written and removed between two ticks.
    void aServerTakenOutAtOnceIsForgottenToo()
    {
        Synced node(true, 1ms);
        node.storePair();
        node.writer.observe(node.pair);
        QTRY_VERIFY(node.writer.known().contains(keyOf(u"b"_s)));
        VERIFY_OK(node.instances.forget(keyOf(u"b"_s)));
        node.tick();
        QCOMPARE(node.shownHosts(), QStringList{u"m"_s});
    }

    /// The other one may recover already, and the rest of a tick may take long.
    void aNodeThatLosesTheLeaseRecoversNothingMoreInThatTick()
    {
        Synced node;
        node.tick();
        VERIFY_OK(node.other.grab());
        QString done = u"not asked"_s;
        node.leadership.onChange([&](bool) {
            node.room.masterDies();
            done = node.room.changed();
        });
        node.tick();
        QCOMPARE(done, QString());
    }

    void tasksAreStartedWithoutABackendToo()
    {
        Synced node;
        VERIFY_OK(node.store.db().write(u"pragma query_only = 1"_s));
        node.tick();
        QCOMPARE(node.ticksWithoutBackend.load(), 1);
        Latch responds;
        node.writer.post([&responds] { (void)responds.wait(); });
        node.backendSync.tick();
        node.clock.pass(4s);
        node.backendSync.tick();
        const int whileHanging = node.ticksWithoutBackend;
        responds.open();
        node.settle();
        QCOMPARE(whileHanging, 2);
    }

    /// The machine was suspended, and another node leads.
    void aLeaseEndsByTimeAlone()
    {
        Synced node;
        node.tick();
        node.room.masterDies(60'000);
        QCOMPARE(node.room.changed(), QString());
        QCOMPARE(node.room.finding(), u"DeadMaster not-leader"_s);
    }

    /// Two nodes would expire rules by two clocks.
    void onlyTheNodeThatLeadsEndsPromotionRules()
    {
        for (const bool leads : {false, true}) {
            Synced node;
            QVERIFY(node.log
                        .submit(decision::registerCandidate(u"node1"_s, node.clock.wall(), keyOf(u"b"_s),
                                                            PromotionRule::Prefer))
                        .applied());
            node.clock.pass(2h);
            if (!leads)
                VERIFY_OK(node.other.grab());
            node.tick();
            QCOMPARE(node.decisions.readAll(node.clock.wall()).valueOr({}).marks.contains(keyOf(u"b"_s)), !leads);
        }
    }

    void recordsGoWhenTheyAreOldEnough()
    {
        Synced node;
        Retention retention(node.store.db(), node.clock, {});
        node.duringJobs = [&retention] { retention.tick(); };
        const Wall begin = node.clock.wall();
        const InstanceKey m = keyOf(u"m"_s);
        VERIFY_OK(node.audit.add({0, begin, u"begin-downtime"_s, m, {}, {}}));
        QVERIFY(node.log.submit(decision::submitPool(u"dba"_s, begin, u"reports"_s, {m})).applied());
        VERIFY_OK(node.recoveries.registerRecovery(recovery("1:m", m, "m:3306", begin), {}));
        QVERIFY(node.log.submit(decision::registerAccessToken(u"dba"_s, begin, u"public"_s, u"noise"_s)).applied());
        const auto left = [&node](const QStringList &tables) {
            QStringList counts;
            for (const QString &table : tables)
                counts << node.store.value(u"select count(*) from "_s + table);
            return counts.join(u' ');
        };
        const QString active = u"topology_recovery where in_active_period = 1"_s;
        const QStringList kept{u"audit"_s, u"access_token"_s, u"baton_command"_s};
        QCOMPARE(left({u"database_instance_pool"_s, active}), u"1 1"_s);
        node.clock.pass(2h);
        node.tick();
        QCOMPARE(left({u"database_instance_pool"_s, active}), u"0 0"_s);
        QCOMPARE(left(kept), u"1 1 2"_s);
        node.clock.pass(std::chrono::hours(8 * 24));
        node.tick();
        QCOMPARE(left(kept), u"0 0 0"_s);
    }

    /// A server that vanished from the backend is not written again, unless it was forgotten here.
    void aServerThatIsFoundAgainIsStoredAgain()
    {
        Synced node(true, 1ms);
        const InstanceKey b = keyOf(u"b"_s);
        node.storePair();
        node.writer.observe(node.pair);
        QTRY_VERIFY(node.writer.known().contains(b));
        node.tick();
        VERIFY_OK(node.instances.forget(b));
        VERIFY_OK(node.backendSync.catchUp({b}));
        node.writer.observe(node.pair);
        QTRY_VERIFY(node.instances.keys().valueOr({}).contains(b));
    }

    /// Commands register themselves, too.
    void onlyServicesCountAsNodes()
    {
        Synced node;
        Node command = Synced::self(u"command"_s);
        command.mode = u"CliMode"_s;
        Claims reads;
        reads.discovers = false;
        VERIFY_OK(BackendLease(node.store.db(), node.clock, command, reads).renew());
        node.tick();
        const QList<NodeFacts::Peer> peers = node.backendSync.node().available;
        QCOMPARE(peers.size(), 1);
        QCOMPARE(peers.first().hostname, u"node1"_s);
    }

    void theFormerNamesOfAClusterAreKnown()
    {
        Synced node;
        node.storePair();
        QVERIFY(node.log
                    .submit(decision::putKeyValues(u"node2"_s, node.clock.wall(),
                                                   {{kFormerNamesUnder.toString() + u"m:3306"_s, u"old:3306"_s}}))
                    .applied());
        node.tick();
        QCOMPARE(node.shownHosts().size(), 2);
        QCOMPARE(node.watch.fleet()->clusters.value(u"m:3306"_s)->formerNames, QStringList{u"old:3306"_s});
    }

    /// A recovery could not be recorded either.
    void aBackendThatAnswersWronglyIsAway()
    {
        Synced node;
        node.tick();
        node.told();
        VERIFY_OK(node.store.db().write(u"alter table database_instance rename to hidden"_s));
        node.tick();
        QCOMPARE(node.told(), QStringList{u"away leads"_s});
        node.room.masterDies();
        QCOMPARE(node.room.changed(), QString());
        VERIFY_OK(node.store.db().write(u"alter table hidden rename to database_instance"_s));
        node.tick();
        QCOMPARE(node.told(), QStringList{u"healthy leads"_s});
    }

    /// Its disk is full, say: it can be read all the same.
    void aBackendThatTakesNoRowsIsAway()
    {
        Synced node(true, 1ms);
        BATON_ONLY_IF(node.store.backend.isSqlite(), "the statements are SQLite's");
        node.storePair();
        node.tick();
        node.told();
        for (const QString &change : {u"insert"_s, u"update"_s})
            VERIFY_OK(node.store.db().write(u"create trigger full_%1 before %1 on database_instance begin select "
                                            "raise(abort, 'no room'); end"_s.arg(change)));
        node.writer.observe(node.pair);
        QTRY_VERIFY(!node.writer.state().available);
        node.tick();
        QCOMPARE(node.told(), QStringList{u"away leads"_s});
    }
};

BATON_TEST(TstBackendSync)

#include "tst_backendsync.moc"
