// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/donors.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;

namespace {

using Change = void (*)(ServerBuilder &);

} // namespace

Q_DECLARE_METATYPE(Change)

/// `a` lacks ten transactions that `b` has received.
class TstDonors : public QObject
{
    Q_OBJECT

    static void setUp(FleetBuilder &fleet)
    {
        fleet.master(QStringLiteral("m")).fails().gtids(upTo(100));
        fleet.replica(a).gtids(upTo(100), upTo(100));
        fleet.replica(b).gtids(upTo(105), upTo(110));
    }
    static QList<Holding> holdings(const FleetBuilder &fleet)
    {
        const Cluster cluster = fleet.cluster();
        const InstanceKey master = keyOf(QStringLiteral("m"));
        return holdingsOf(cluster.replicasOf(master), cluster.find(master).get());
    }

private Q_SLOTS:
    void givesWhatItHasReceived()
    {
        FleetBuilder fleet;
        setUp(fleet);
        const QList<Holding> all = holdings(fleet);
        QCOMPARE(all.first().server->key().host, b);
        QCOMPARE(all.last().missing, 10);
        const Holding *donor = donorFor(all.last(), all, {});
        QVERIFY(donor);
        QCOMPARE(donor->server->key().host, b);
        QCOMPARE(missingAfter(all.last(), donor, all), 0);
        QCOMPARE(missingAfter(all.last(), nullptr, all), 10);
        QVERIFY(!donorFor(all.first(), all, {}));
    }

    void aNewerVersionIsTriedOnce()
    {
        FleetBuilder fleet;
        setUp(fleet);
        fleet.find(b).server().instance.version = ServerVersion::parse(QStringLiteral("9.7.0"));
        const QList<Holding> all = holdings(fleet);
        QVERIFY(donorFor(all.last(), all, {}));
        QVERIFY(!donorFor(all.last(), all, {}, {{keyOf(QStringLiteral("another")), QStringLiteral("error 1677")}}));
    }

    void whoCannotHandOn_data()
    {
        QTest::addColumn<Change>("change");
        const auto row = [](const char *name, Change change) { QTest::newRow(name) << change; };
        row("unreachable", [](ServerBuilder &s) { s.fails(); });
        row("no binary log", [](ServerBuilder &s) { s.server().instance.logBin = false; });
        row("replicated not logged", [](ServerBuilder &s) { s.server().instance.logReplicaUpdates = false; });

        row("its applier broke", [](ServerBuilder &s) {
            s.threads(ThreadState::Running, ThreadState::Stopped).server().instance.replication.lastSqlErrno = 1062;
        });
        row("replication filters", [](ServerBuilder &s) { s.server().instance.replication.hasFilters = true; });
        row("a binary log of some databases", [](ServerBuilder &s) { s.server().instance.logsInPart = true; });
        row("errant transactions", [](ServerBuilder &s) {
            s.gtids(upTo(105) + u',' + ServerBuilder::uuid(3) + QStringLiteral(":1"), upTo(110));
        });
        row("purged", [](ServerBuilder &s) { s.server().instance.gtidPurged = upTo(101); });
        row("without GTID", [](ServerBuilder &s) { s.noGtid(2000, 2000); });
    }
    void whoCannotHandOn()
    {
        QFETCH(Change, change);
        FleetBuilder fleet;
        setUp(fleet);
        change(fleet.find(b));
        for (const QList<Holding> all = holdings(fleet); const Holding &one : all)
            QVERIFY(!donorFor(one, all, {}));
    }

    void aRestoredMariaDbHandsOnWhatComesAfterTheSuccessorsRelayLog()
    {
        for (const int restoredAt : {990, 991}) {
            FleetBuilder fleet;
            fleet.master(QStringLiteral("m")).mariaDb(QStringLiteral("0-1-1000")).fails();
            fleet.replica(QStringLiteral("slow")).mariaDb(QStringLiteral("0-1-400"), QStringLiteral("0-1-990"));
            ServerBuilder &restored = fleet.replica(b).mariaDb(QStringLiteral("0-1-1000"), QStringLiteral("0-1-1000"));
            restored.server().instance.gtidLogStart = QStringLiteral("0-1-%1").arg(restoredAt);
            const QList<Holding> all = holdings(fleet);
            QCOMPARE(donorFor(all.last(), all, {}) != nullptr, restoredAt == 990);
        }
    }

    void whatIsAppliedCanBeHandedOn()
    {
        FleetBuilder fleet;
        setUp(fleet);
        fleet.find(b).gtids(upTo(110), upTo(110)).with([](Server &s) { s.instance.replication.sqlDelay = 15; });
        const QList<Holding> all = holdings(fleet);
        QVERIFY(donorFor(all.last(), all, {}));
    }

    /// A configured delay is never waited for: what only a delayed replica has is applied ahead of time. A donor
    /// without a delay is preferred.
    void whoIsDelayedIsAskedLast()
    {
        FleetBuilder fleet;
        setUp(fleet);
        fleet.find(b).with([](Server &s) { s.instance.replication.sqlDelay = 3600; });
        QList<Holding> all = holdings(fleet);
        QCOMPARE(donorFor(all.last(), all, {})->server->key().host, b);
        fleet.replica(c).gtids(upTo(105), upTo(110));
        all = holdings(fleet);
        QCOMPARE(donorFor(all.last(), all, {})->server->key().host, c);
    }

    void whoTurnedOutUnableIsNotAskedAgain()
    {
        FleetBuilder fleet;
        setUp(fleet);
        const QList<Holding> all = holdings(fleet);
        QVERIFY(!donorFor(all.last(), all, {}, {{keyOf(b), QStringLiteral("it could not apply it")}}));
    }

    /// What stopped by itself, or was stopped by Baton as a test, is to run again.
    void onlyWhatSomebodyStoppedStaysStopped()
    {
        const auto left = [](ThreadState io, ThreadState sql, const std::function<void(Server &)> &change) {
            FleetBuilder fleet;
            setUp(fleet);
            return threadsLeftRunning(fleet.find(a).threads(io, sql).with(change).server());
        };
        const ThreadState runs = ThreadState::Running;
        const ThreadState stands = ThreadState::Stopped;
        const auto nothing = [](Server &) {};
        QCOMPARE(left(runs, runs, nothing), Threads::Both);
        QCOMPARE(left(stands, runs, nothing), Threads::Applier);
        QCOMPARE(left(runs, stands, nothing), Threads::Receiver);
        QCOMPARE(left(stands, stands, nothing), Threads::None);
        QCOMPARE(left(stands, runs, [](Server &s) { s.instance.replication.lastIoErrno = 2003; }), Threads::Both);
        QCOMPARE(left(stands, runs, [](Server &s) { s.observation.receiverTested = at(1s); }), Threads::Both);
        QCOMPARE(left(runs, stands, [](Server &s) { s.instance.replication.lastSqlErrno = 1062; }), Threads::Both);
    }

    void mariaDbToo()
    {
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m")).fails().mariaDb(QStringLiteral("0-1-100"));
        fleet.replica(a).mariaDb(QStringLiteral("0-1-100"), QStringLiteral("0-1-100"));
        fleet.replica(b).mariaDb(QStringLiteral("0-1-100"), QStringLiteral("0-1-107"));
        const QList<Holding> all = holdings(fleet);
        const Holding *donor = donorFor(all.last(), all, {});
        QVERIFY(donor);
        QCOMPARE(missingAfter(all.last(), donor, all), 0);
        QCOMPARE(all.last().missing, 7);
    }
};

BATON_TEST(TstDonors)
#include "tst_donors.moc"
