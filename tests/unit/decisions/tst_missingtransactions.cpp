// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/missingtransactions.h"
#include "model/planning/changes/changes.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/completehistory.h"
#include "model/planning/failover/masterrepair.h"
#include "tests/unit/decisions/replacedmaster.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

/// `m` has written 100 transactions, and returns from a copy with 80.
class TstMissingTransactions : public QObject
{
    Q_OBJECT

    using Edit = std::function<void(Instance &)>;

    /// The old master, after it was probed with that change.
    static Server restored(const Edit &edit)
    {
        const Server before = ServerBuilder(m, 1).gtids(upTo(100)).server();
        Server after = before;
        after.instance.gtidExecuted = upTo(80);
        after.instance.readOnly = true;
        edit(after.instance);
        after.observation.past = pastAfter(before, after);
        return after;
    }

    static QString refusalOf(const Server &former, const ChangeOrder &order, const QString &purged = {})
    {
        FleetBuilder old;
        old.master(m).server() = former;
        FleetBuilder now;
        addSuccessor(now).server().instance.gtidPurged = purged;
        Policy policy;
        policy.hasHooksToRebuild = true;
        const Result<Plan> plan = planChange(snapshotOf(old, now), order, policy);
        return plan.ok() ? QString() : QString(plan.error().message);
    }

    static QString refusalOfRejoin(const Server &former, const QString &purged = {})
    {
        return refusalOf(former, {kRejoinCommand.toString(), keyOf(m)}, purged);
    }

    static QString refusalOfRepair(const FleetBuilder &fleet)
    {
        const Result<Plan> plan = planNonWriteableMaster(fleet.cluster(), keyOf(m), Policy(), PlanPhase::Whole, {});
        return plan.ok() ? QString() : QString(plan.error().message);
    }

    static void makeReadOnly(Server &server) { server.instance.readOnly = true; }

private Q_SLOTS:
    void itDoesNotRejoinWithItsUsualServerId()
    {
        const QString missing = ServerBuilder::uuid(1) + u":81-100"_s;
        QVERIFY(refusalOfRejoin(restored([](Instance &) {})).contains(missing));
        const Server withNewUuid = restored([](Instance &one) { one.serverUuid = ServerBuilder::uuid(9); });
        QVERIFY(refusalOfRejoin(withNewUuid).contains(missing));
    }

    void itRejoinsWithANewServerId()
    {
        QCOMPARE(refusalOfRejoin(restored([](Instance &one) { one.serverId = 9; })), QString());
    }

    void whatItWritesUnderTheNewServerIdIsItsOwnAgain()
    {
        Server server = restored([](Instance &one) { one.serverId = 9; });
        Server writing = server;
        writing.instance.readOnly = false;
        QCOMPARE(pastAfter(server, writing), server.observation.past);
        writing.instance.gtidExecuted = upTo(101);
        QCOMPARE(pastAfter(server, writing), ServerPast());
    }

    void aRowOfTheBackendShowsARestartAlthoughTheUptimeHasGrown()
    {
        const auto hasRestarted = [](qint64 formerUptime, Duration unseen, qint64 uptime) {
            Server stored = ServerBuilder(m, 1).server();
            stored.instance.startedAt = 0;
            stored.instance.uptimeSeconds = formerUptime;
            stored.observation.past.filtersBinlog = true; // until the next start
            Server probed = stored;
            probed.instance.uptimeSeconds = uptime;
            probed.observation.lastSeenWall += unseen;
            return !pastAfter(stored, probed).filtersBinlog;
        };
        QVERIFY(hasRestarted(3, 4s, 3));
        QVERIFY(hasRestarted(60, 10min, 300));
        QVERIFY(!hasRestarted(60, 10min, 660));
        QVERIFY(!hasRestarted(0, 5s, 3));       // rounding
        QVERIFY(!hasRestarted(600, 5min, 610)); // Baton's clock was set
    }

    void onlyAServerThatCanNeverRejoinIsRebuiltAutomatically()
    {
        const ChangeOrder order = automaticOrder(Orderer::RejoinOldMaster, kRebuildCommand.toString(), keyOf(m));
        QCOMPARE(refusalOf(restored([](Instance &) {}), order), QString());
        QVERIFY(refusalOf(restored([](Instance &one) { one.serverId = 9; }), order).startsWith(u"nothing proves"));
    }

    void aMasterThatNeverWroteRejoins()
    {
        const Server empty = ServerBuilder(m, 5).with(makeReadOnly).server();
        QCOMPARE(refusalOfRejoin(empty), QString());
        QVERIFY(refusalOfRejoin(empty, upTo(1)).contains(u"has no transactions"));
        const Server wiped = restored([](Instance &one) {
            one.gtidExecuted.clear();
            one.serverId = 5;
        });
        QVERIFY(refusalOfRejoin(wiped).contains(u"has no transactions"));
    }

    void aMariaDbIsComparedByServerId()
    {
        const auto server = [](int id, const QString &position, const QString &state) {
            Server one = ServerBuilder(m, id).mariaDb(position).server();
            one.instance.gtidBinlogState = state;
            return one;
        };
        const Instance source = server(2, u"0-2-105"_s, u"0-1-100,0-2-105"_s).instance;
        const Divergence missing = missingOwnTransactions(server(1, u"0-1-80"_s, u"0-1-80"_s), source);
        QCOMPARE(missing.count, 20);
        QCOMPARE(missing.gtids, u"up to 0-1-100"_s);
        QCOMPARE(missingOwnTransactions(server(9, u"0-1-80"_s, u"0-1-80"_s), source).count, 0);
        QCOMPARE(missingOwnTransactions(server(1, u"0-2-103"_s, {}), source).count, 0); // a later copy
        QVERIFY(mayHaveDiscardedOwn(server(1, u"0-2-105"_s, u"0-1-80,0-2-105"_s).instance, source));
        QVERIFY(!mayHaveDiscardedOwn(server(1, u"0-2-105"_s, u"0-1-100,0-2-105"_s).instance, source));
    }

    void onlyAStrictSemiSyncMariaDbGetsItsOwnTransactionsBack()
    {
        const Instance source = ServerBuilder(a, 2).mariaDb(u"0-1-100"_s).server().instance;
        const auto mayReplicate = [&source](const Edit &edit) {
            Server server = ServerBuilder(m, 1).mariaDb(u"0-1-80"_s).with(makeReadOnly).server();
            server.instance.gtidStrict = server.instance.semiSync.replicaEnabled = true;
            edit(server.instance);
            return checkHasOwnTransactions(server, source).ok();
        };
        QVERIFY(mayReplicate([](Instance &) {}));
        QVERIFY(!mayReplicate([](Instance &one) { one.gtidStrict = false; }));
        QVERIFY(!mayReplicate([](Instance &one) { one.semiSync.replicaEnabled = false; }));
        QVERIFY(!mayReplicate([](Instance &one) { one.version = ServerVersion::parse(u"10.6.8-MariaDB"_s); }));
        // A writable server may have written more since it was probed.
        QVERIFY(mayReplicate([](Instance &one) { one.gtidStrict = one.readOnly = false; }));
    }

    void aMariaDbThatResumedWithoutItsOwnTransactionsIsNotSwitchedTo()
    {
        FleetBuilder fleet;
        fleet.master(m).mariaDb(u"0-1-120"_s).server().instance.gtidBinlogState = u"0-2-100,0-1-120"_s;
        Server &replica = fleet.replica(a).mariaDb(u"0-1-120"_s, u"0-1-120"_s).server();
        replica.instance.gtidBinlogState = u"0-2-100,0-1-120"_s;
        Server before = replica;
        before.observation.contact = Contact::Unreachable;
        const auto refusal = [&] {
            replica.observation.past = pastAfter(before, replica);
            const Result<Plan> plan =
                planChange(snapshotOf(fleet), {u"graceful-master-takeover-auto"_s, keyOf(m), keyOf(a)}, Policy());
            return plan.ok() ? QString() : QString(plan.error().message);
        };
        QCOMPARE(refusal(), QString());
        replica.instance.gtidBinlogState = u"0-2-80,0-1-120"_s;
        QVERIFY2(refusal().contains(u"older copy"), qPrintable(refusal()));
        before.observation = replica.observation; // it has run all the time, as after a load from a dump
        before.observation.past = {};
        QCOMPARE(refusal(), QString());
    }

    void everyServerOfTheClusterShowsWhatTheMasterHasLost()
    {
        FleetBuilder fleet;
        fleet.master(m).gtids(upTo(80)).with(makeReadOnly);
        fleet.replica(a).gtids(upTo(80));
        fleet.replica(b).below(a).gtids(upTo(90));
        QVERIFY(refusalOfRepair(fleet).contains(u"sent to b:3306"));
        // What was only received counts, whoever wrote it. The server that is furthest ahead is named.
        fleet.find(a).gtids(upTo(80), upTo(50, ServerBuilder::uuid(8)));
        QVERIFY(refusalOfRepair(fleet).contains(u"sent to a:3306"));
    }

    void aReplicaThatHasLostItsOwnTransactionsIsNotPromoted()
    {
        FleetBuilder fleet;
        const QString own = ServerBuilder::uuid(2);
        fleet.master(m).gtids(upTo(100) + u',' + upTo(20, own)).fails();
        fleet.replica(a).gtids(upTo(100) + u',' + upTo(5, own));
        const Candidate candidate = rankCandidates(fleet.cluster(), keyOf(m), Policy()).first();
        QVERIFY(!candidate.eligible);
        QCOMPARE(candidate.why, u"it has lost transactions that it once wrote (%1:6-20)"_s.arg(own));
    }

    void aMasterWithLessThanItSentStaysReadOnly_data()
    {
        QTest::addColumn<QString>("master");
        QTest::addColumn<QString>("replica");
        QTest::addColumn<QString>("missing");
        const QString first = ServerBuilder::uuid(1);
        const QString former = ServerBuilder::uuid(8);
        QTest::newRow("complete") << upTo(100) << upTo(100) << QString();
        QTest::newRow("older copy") << upTo(80) << upTo(100) << first + u":81-100"_s;
        QTest::newRow("older copy with a new UUID") << upTo(80, former) << upTo(100, former) << former + u":81-100"_s;
        QTest::newRow("wiped") << QString() << upTo(100, former) << former + u":1-100"_s;
        QTest::newRow("errant") << upTo(100) << upTo(100) + u',' + upTo(3, ServerBuilder::uuid(2)) << QString();
        QTest::newRow("of a forgotten server") << upTo(100) << upTo(100) + u',' + upTo(3, former) << QString();
    }
    void aMasterWithLessThanItSentStaysReadOnly()
    {
        QFETCH(QString, master);
        QFETCH(QString, replica);
        QFETCH(QString, missing);
        FleetBuilder fleet;
        fleet.master(m).gtids(master).with(makeReadOnly);
        fleet.replica(a).gtids(replica).fails();
        QCOMPARE(refusalOfRepair(fleet).section(u'(', 1).section(u')', 0, 0), missing);
    }

    void theSameOnMariaDbAndWithoutGtid()
    {
        FleetBuilder mariaDb;
        mariaDb.master(m).mariaDb(u"0-1-80"_s).with(makeReadOnly);
        mariaDb.replica(a).mariaDb(u"0-2-83"_s, u"0-1-80"_s);
        QCOMPARE(refusalOfRepair(mariaDb), QString());
        mariaDb.replica(b).mariaDb(u"0-1-80"_s, u"0-1-100"_s);
        QVERIFY(refusalOfRepair(mariaDb).contains(u"sent to b:3306 (up to 0-1-100)"));

        FleetBuilder byPosition;
        byPosition.master(m).noGtid(0, 0).with(makeReadOnly);
        byPosition.replica(a).noGtid(4, 4);
        QCOMPARE(refusalOfRepair(byPosition), QString());
        byPosition.replica(b).noGtid(900, 900);
        QVERIFY(refusalOfRepair(byPosition).contains(u"(up to bin.000001:900)"));
    }

    void setWriteableForcesItWithAWarning()
    {
        FleetBuilder fleet;
        fleet.master(m).gtids(upTo(80)).with(makeReadOnly);
        fleet.replica(a).gtids(upTo(100));
        const Result<Plan> plan = planChange(snapshotOf(fleet), {u"set-writeable"_s, keyOf(m)}, Policy());
        QVERIFY(plan.ok() && plan->warnings.join(u" ").contains(u"has lost transactions"));
        const ChangeOrder automatic = automaticOrder(Orderer::Baton, u"set-writeable"_s, keyOf(m));
        QVERIFY(!planChange(snapshotOf(fleet), automatic, Policy()).ok());
    }
};

BATON_TEST(TstMissingTransactions)
#include "tst_missingtransactions.moc"
