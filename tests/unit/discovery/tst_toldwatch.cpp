// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/watch.h"
#include "tests/support/fakeserver.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/latch.h"
#include "tests/support/testmain.h"

#include <array>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// An address of this machine that refuses connections for as long as this lives.
class ClosedDoor
{
public:
    ClosedDoor()
    {
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof address;
        ::bind(m_socket, reinterpret_cast<sockaddr *>(&address), size);
        ::getsockname(m_socket, reinterpret_cast<sockaddr *>(&address), &size);
        m_key = {u"127.0.0.1"_s, ntohs(address.sin_port)};
    }
    ~ClosedDoor() { ::close(m_socket); }
    ClosedDoor(const ClosedDoor &) = delete;
    ClosedDoor &operator=(const ClosedDoor &) = delete;
    const InstanceKey &key() const { return m_key; }

private:
    const int m_socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    InstanceKey m_key;
};

/// A watch over a master and two replicas that gets their answers from the test. Its clock stands still, so only the first server of its
/// history is due, which is another one.
class ToldWatch
{
public:
    explicit ToldWatch(const WatchOptions &options = {}) : m_watch(m_clock, options, m_names, m_metrics)
    {
        Server first = ServerBuilder(u"x"_s, 9).server();
        first.instance.key = m_doors[0].key();
        m_watch.start({first, master(), replica(1), replica(2)});
    }
    Watch &watch() { return m_watch; }
    HandClock &clock() { return m_clock; }
    const InstanceKey &away() const { return m_doors[0].key(); }
    Server master() const { return at(1, ServerBuilder(u"m"_s, 1).server()); }
    Server replica(int number) const
    {
        Server server = at(size_t(number) + 1, ServerBuilder(u"r"_s, number + 1).below(u"m"_s).server());
        server.instance.replication.master = server.instance.replication.masterGiven = m_doors[1].key();
        server.instance.replication.secondsBehindMaster = 3;
        return server;
    }
    /// What is known of a server once it has answered.
    ServerPtr answers(const Server &server, bool complete = true)
    {
        ProbeResult result;
        result.answered = true;
        result.complete = complete;
        result.instance = server.instance;
        m_watch.adopt(server.key(), result, {m_clock.now(), m_clock.now(), kNever, m_clock.wall()});
        return known(server.key());
    }
    ServerPtr known(const InstanceKey &key)
    {
        Latch latch;
        m_watch.settle([&latch] { latch.open(); });
        return latch.wait() ? m_watch.fleet()->find(key) : nullptr;
    }

private:
    Server at(size_t door, Server server) const
    {
        server.instance.key = m_doors.at(door).key();
        return server;
    }

    std::array<ClosedDoor, 4> m_doors;
    HandClock m_clock;
    HostnameResolver m_names{m_clock, {}};
    Metrics m_metrics;
    Watch m_watch;
};

WatchOptions asking(const CustomQueries &queries)
{
    WatchOptions options;
    options.metadata.queries = queries;
    return options;
}

} // namespace

/// What a watch adds to the answers of servers.
class TstToldWatch : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void whatQueriesToldOutlivesTheNextAnswer()
    {
        CustomQueries queries;
        queries.dataCenter = u"SELECT dc"_s;
        ToldWatch told(asking(queries));
        CustomQueryResults results;
        results.dataCenter = u"north"_s;
        told.watch().noteQueryResults(told.replica(1).key(), results);
        QCOMPARE(told.known(told.replica(1).key())->instance.dataCenter, u"north"_s);
        QCOMPARE(told.answers(told.replica(1))->instance.dataCenter, u"north"_s);
        QCOMPARE(told.answers(told.replica(2))->instance.dataCenter, QString());
    }

    /// MySQL 5.6 cannot end a query that takes too long, so there it is none of the probe.
    void theLagQueryIsAskedApartWhereItMust()
    {
        CustomQueries queries;
        queries.lag = u"SELECT lag"_s;
        ToldWatch told(asking(queries));
        Server old = told.replica(1);
        old.instance.version = ServerVersion::parse(u"5.6.24"_s, u"MySQL Community Server"_s);
        const Server newer = told.replica(2);
        QVERIFY(told.answers(old)->observation.asksLagApart);
        QVERIFY(!told.answers(newer)->observation.asksLagApart);
        QVERIFY2(!told.answers(told.master())->observation.asksLagApart, "masters have no lag");
        CustomQueryResults results;
        results.lagSeconds = 50;
        results.lagAnswered = true;
        for (const Server &server : {old, newer})
            told.watch().noteQueryResults(server.key(), results);
        QCOMPARE(told.known(old.key())->instance.lagSeconds, 50);
        QCOMPARE(told.answers(old)->instance.lagSeconds, 50);
        QVERIFY2(told.known(newer.key())->instance.lagSeconds.value_or(3) == 3, "its probes tell");
        told.watch().reconfigure({});
        const ServerPtr later = told.answers(old);
        QVERIFY(!later->observation.asksLagApart);
        QCOMPARE(later->instance.lagSeconds, 3);
    }

    void whatQueriesToldGoesWithThem()
    {
        CustomQueries queries;
        queries.clusterAlias = queries.semiSyncEnforced = queries.pseudoGtid = u"SELECT 1"_s;
        ToldWatch told(asking(queries));
        const Server master = told.master();
        CustomQueryResults results;
        results.clusterAlias = u"shop"_s;
        results.semiSyncPriority = 7;
        results.pseudoGtid = true;
        results.troubles = {u"DetectRegionQuery fails"_s};
        told.watch().noteQueryResults(master.key(), results);
        const ServerPtr before = told.known(master.key());
        QCOMPARE(before->instance.suggestedClusterAlias, u"shop"_s);
        QVERIFY(before->instance.usingPseudoGtid && before->instance.semiSync.priority == 7);
        QCOMPARE(before->observation.troubles, results.troubles);
        told.watch().reconfigure({});
        const ServerPtr after = told.answers(*before);
        QCOMPARE(after->instance.suggestedClusterAlias, QString());
        QVERIFY(!after->instance.usingPseudoGtid);
        QCOMPARE(after->instance.semiSync.priority, 0);
        QCOMPARE(after->observation.troubles, QStringList());
    }

    void aReplicaThatWritesIsFoundAndDated()
    {
        ToldWatch told;
        const QString common = ServerBuilder::uuid(1) + u":1-10"_s;
        const QString own = ServerBuilder::uuid(2) + u":1"_s;
        Server master = told.master(), replica = told.replica(1);
        master.instance.gtidExecuted = replica.instance.gtidExecuted = common;
        told.answers(master);
        QCOMPARE(told.answers(replica)->instance.gtidErrant, QString());
        replica.instance.gtidExecuted = common + u',' + own;
        told.clock().pass(100ms);
        told.answers(master);
        const ServerPtr found = told.answers(replica);
        QCOMPARE(found->instance.gtidErrant, own);
        const Mono wrote = told.clock().now();
        QVERIFY(found->observation.wroteOwn == wrote);
        told.clock().pass(100ms);
        replica.instance.gtidErrant = own;
        QVERIFY2(told.answers(replica)->observation.wroteOwn == wrote, "it has written nothing since");
        replica.instance.gtidExecuted = common;
        QCOMPARE(told.answers(replica, false)->instance.gtidErrant, own);
        QCOMPARE(told.answers(replica)->instance.gtidErrant, QString());
    }

    void replicasThatAreIgnoredAreNotListed()
    {
        WatchOptions options;
        options.filters.ignoreReplicas = {QRegularExpression(u"^backup"_s)};
        ToldWatch told(options);
        Server master = told.master();
        master.instance.replicas = {told.replica(1).key(), {u"backup1"_s, 3306}};
        QCOMPARE(told.answers(master)->instance.replicas, QList<InstanceKey>{told.replica(1).key()});
    }

    /// Expelled from its group, it sees no primary; the others do.
    void aMemberIsPlacedBelowThePrimaryThatTheOthersHave()
    {
        ToldWatch told;
        Server primary = told.master(), expelled = told.replica(1);
        primary.instance.group = {u"group"_s, true, u"ONLINE"_s, u"PRIMARY"_s, {}, primary.key(), {}};
        expelled.instance.replication = {};
        expelled.instance.group = {u"group"_s, true, u"ERROR"_s, {}, {}, {}, {}};
        told.answers(primary);
        QCOMPARE(told.answers(expelled)->instance.group.primary, primary.key());
    }

    void aMasterWithALeftOverLinkIsNoReplica()
    {
        ToldWatch told;
        Server old = told.master(), promoted = told.replica(1);
        old.instance.replication = promoted.instance.replication;
        old.instance.replication.master = old.instance.replication.masterGiven = promoted.key();
        promoted.instance.readOnly = false;
        promoted.instance.replication.ioThread = promoted.instance.replication.sqlThread = ThreadState::Stopped;
        told.answers(old);
        const ServerPtr now = told.answers(promoted);
        QVERIFY(!now->instance.replication.master.isValid());
        QCOMPARE(now->observation.troubles.size(), 1);
        QVERIFY2(now->observation.troubles.first().contains(u"RESET REPLICA ALL"),
                 qPrintable(now->observation.troubles.first()));
    }

    void aPersonsNameForAClusterCountsBeforeAllOthers()
    {
        WatchOptions options;
        options.metadata.clusterNameToAlias = {{u"127"_s, u"by-pattern"_s}};
        ToldWatch told(options);
        const Server master = told.master();
        told.answers(master); // then its cluster has a name
        QCOMPARE(told.answers(master)->instance.suggestedClusterAlias, u"by-pattern"_s);
        FleetMarks marks;
        marks.aliasOverride.insert(master.key().toString(), u"shop"_s);
        told.watch().setMarks(marks);
        QCOMPARE(told.answers(master)->instance.suggestedClusterAlias, u"shop"_s);
    }

    void whatOthersFoundOutIsKnown()
    {
        ToldWatch told;
        const InstanceKey master = told.master().key(), first = told.replica(1).key(), second = told.replica(2).key();
        const Mono now = told.clock().now();
        const WriteTrouble full{WriteHindrance::Storage, now, u"its disk is full"_s};
        told.watch().noteWriting(master, full);
        QVERIFY(told.known(master)->observation.writeTrouble == full);
        told.watch().noteWriting(master, {});
        QVERIFY(!told.known(master)->observation.writeTrouble);
        told.watch().noteReceiverTest(first, now, true);
        told.watch().noteFailedReceiverTest(second, now + 9s);
        const Observation restarted = told.known(first)->observation, refused = told.known(second)->observation;
        QVERIFY(restarted.receiverTested == now && restarted.testedWhileConnected && restarted.noTestUntil == kNever);
        QVERIFY(refused.receiverTested == kNever && refused.noTestUntil == now + 9s);
    }

    void anAwaitedRoundShowsWhatWasToldBefore()
    {
        ToldWatch told;
        const InstanceKey replica = told.replica(1).key();
        told.clock().pass(4s);
        const Mono now = told.clock().now();
        told.watch().noteReceiverTest(replica, now, true);
        QVERIFY(told.watch().awaitRound(1min));
        QVERIFY(told.watch().fleet()->find(replica)->observation.receiverTested == now);
        QVERIFY(told.watch().voidBefore() == now);
    }

    void aWatchThatStandsHasNoRound()
    {
        Latch held;
        ToldWatch told;
        told.watch().settle([&held] { (void)held.wait(); });
        QVERIFY(!told.watch().awaitRound(1ms));
        held.open();
        QVERIFY(told.watch().awaitRound(1min));
        told.watch().stop();
        QVERIFY(!told.watch().awaitRound(1h));
    }

    /// What a suspended process has seen before is no reason to replace a master.
    void afterAPauseAllEvidenceIsNew()
    {
        ToldWatch told;
        const Mono began = told.watch().voidBefore();
        QTRY_VERIFY(told.known(told.away())->observation.failingSince != kNever);
        QVERIFY(told.watch().voidBefore() == began);
        told.clock().pass(4s);
        const ServerPtr away = told.known(told.away());
        QVERIFY(told.watch().voidBefore() == began + 4s);
        QVERIFY(away->observation.failingSince == began + 4s);
    }
};

BATON_TEST(TstToldWatch)
#include "tst_toldwatch.moc"
