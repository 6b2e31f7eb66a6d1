// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/backendlease.h"
#include "tests/support/handclock.h"
#include "tests/support/latch.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// Tells when it was read.
class SeenClock final : public Clock
{
public:
    SeenClock(const HandClock &clock, Latch &seen) : m_clock(clock), m_seen(seen) {}
    Mono now() const override
    {
        const Mono now = m_clock.now();
        m_seen.open();
        return now;
    }
    Wall wall() const override { return m_clock.wall(); }

private:
    const HandClock &m_clock;
    Latch &m_seen;
};

/// One node with a connection of its own to the backend, and what it announces.
struct Member {
    Member(const TempStore &store, const Clock &time, const QString &name, Claims claims = {})
        : clock(time)
        , database(store.backend.connect())
        , lease(*database, time, called(name), claims)
    {
        lease.onChange([this](bool leads) { told << leads; });
    }
    static Node called(const QString &name)
    {
        Node node;
        node.host = name;
        node.token = name + u"-token"_s;
        node.mode = u"HttpMode"_s;
        return node;
    }
    /// Whether it leads after asking.
    bool renewed() { return lease.renew().ok() && leads(); }
    bool leads() const { return lease.state().leads(clock.now()); }
    /// The node that it takes for the leader.
    QString leader() const { return lease.state().leader.value_or(Node{}).host; }

    const Clock &clock;
    std::unique_ptr<Database> database;
    BackendLease lease;
    QList<bool> told;
};

} // namespace

class TstBackendLease : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// Leases are compared by its clock, and a machine's own may be set at any time.
    void theBackendsTimeIsAskedEachTime()
    {
        TempStore store;
        const HandClock clock;
        int asked = 0;
        BackendLease lease(store.db(), clock, Member::called(u"one"_s), {}, [&asked](Wall, Wall) {
            ++asked;
            return Duration::zero();
        });
        for (int renewal = 1; renewal <= 3; ++renewal) {
            VERIFY_OK(lease.renew());
            QCOMPARE(asked, renewal);
        }
    }

    /// Here the question itself sets the machine's clock, ten seconds ahead.
    void aLeaseHoldsByTheBackendsTime()
    {
        TempStore store;
        HandClock clock;
        BackendLease lease(store.db(), clock, Member::called(u"one"_s), {}, [&clock](Wall, Wall) {
            clock.pass(10s);
            return Duration(10s);
        });
        VERIFY_OK(lease.renew());
        QCOMPARE(store.value(u"select last_seen_active from active_node"_s), u"2026-03-01 12:00:00"_s);
        QCOMPARE(store.value(u"select last_seen_active from node_health"_s), u"2026-03-01 12:00:00"_s);
    }

    void anUnfitLeaderPassesTheLeaseToANodeThatCanLead()
    {
        TempStore store;
        HandClock clock;
        Member a(store, clock, u"a"_s), b(store, clock, u"b"_s), shadow(store, clock, u"c"_s, {.pretends = true});
        a.lease.report({});
        b.lease.report({true, {2}});
        shadow.lease.report({true, {3}});
        for (int second = 0; second < 15; ++second) {
            const bool firstLeads = a.renewed();
            QVERIFY(firstLeads != b.renewed());
            VERIFY_OK(shadow.lease.renew());
            clock.pass(1s);
        }
        QCOMPARE(a.told, (QList{true, false}));
        QCOMPARE(b.told, QList{true});
    }

    void aFollowerDoesNotCompeteForALeaseThatIsHeld()
    {
        TempStore store;
        const HandClock clock;
        Member a(store, clock, u"a"_s), b(store, clock, u"b"_s);
        QVERIFY(a.renewed());
        VERIFY_OK(store.db().write(
            u"create trigger held before insert on active_node begin select raise(fail, 'written'); end"_s));
        VERIFY_OK(b.lease.renew());
    }

    void aNodeWhoseFileIsDeletedStopsLeading()
    {
        for (const QString &suffix : {QString(), u"-wal"_s}) {
            const TempStore store;
            HandClock clock;
            Member a(store, clock, u"a"_s);
            QVERIFY(a.renewed() && QFile::remove(store.file + suffix));
            clock.pass(NodeTable::kLease);
            const Status renewed = a.lease.renew();
            QVERIFY(!renewed.ok() && renewed.error().message.contains(u"was deleted") && !a.leads());
        }
    }

    void aNodeIsAvailableWhileItIsHeard()
    {
        TempStore store;
        HandClock clock;
        Member a(store, clock, u"a"_s), b(store, clock, u"b"_s);
        QVERIFY(a.renewed() && !b.renewed());
        clock.pass(1s);
        QVERIFY(a.renewed());
        QCOMPARE(a.lease.state().available.size(), 2);
        clock.pass(2s);
        QVERIFY(a.renewed());
        QCOMPARE(a.lease.state().available.size(), 1);
        clock.pass(10s);
        QVERIFY(a.renewed());
        QCOMPARE(store.value(u"select count(*) from node_health"_s), u"1"_s);
    }

    void aLeadThatCannotBeRenewedRunsOut()
    {
        TempStore store;
        HandClock clock;
        Member a(store, clock, u"a"_s);
        QList<bool> alsoTold;
        a.lease.onChange([&alsoTold](bool leads) { alsoTold << leads; });
        QVERIFY(a.renewed());
        VERIFY_OK(store.db().write(u"drop table active_node"_s));
        clock.pass(1s);
        QVERIFY(!a.lease.renew().ok() && a.leads());
        clock.pass(NodeTable::kTrusted - 1s);
        QVERIFY(!a.lease.renew().ok() && !a.leads());
        QCOMPARE(a.told, (QList{true, false}));
        QCOMPARE(alsoTold, a.told);
    }

    void theLeaderIsShownEvenIfThisNodeCannotTakePart()
    {
        TempStore store;
        HandClock clock;
        Member a(store, clock, u"a"_s), b(store, clock, u"b"_s);
        QVERIFY(a.renewed());
        VERIFY_OK(store.db().write(u"drop table node_health"_s));
        QVERIFY(!b.lease.renew().ok());
        QCOMPARE(b.leader(), u"a"_s);
    }

    void aLeadIsLoggedOnce()
    {
        const LogLines log(LogLevel::Info);
        TempStore store;
        HandClock clock;
        Member a(store, clock, u"a"_s);
        for (int renewal = 0; renewal < 3; ++renewal)
            QVERIFY(a.renewed());
        QCOMPARE(log.with(u"This node is the leader."_s), 1);
    }

    void whoAsksFirstLeadsAndEverybodyKnows()
    {
        TempStore store;
        HandClock clock;
        Member a(store, clock, u"a"_s), b(store, clock, u"b"_s);
        QVERIFY(!a.leads());
        QVERIFY(a.renewed() && !b.renewed() && a.renewed());
        QCOMPARE(a.leader(), u"a"_s);
        QCOMPARE(b.leader(), u"a"_s);
        QCOMPARE(a.lease.state().available.size(), 2);
        QCOMPARE(a.told, QList{true});
        QCOMPARE(b.told, QList<bool>());
    }

    /// The lease runs from the question, as the other nodes count it; from the answer on it would overlap with the next leader's.
    void aSlowAnswerDoesNotLengthenTheLead()
    {
        TempStore store;
        HandClock clock;
        Latch asked;
        const SeenClock seen(clock, asked);
        Member a(store, seen, u"a"_s);
        const Mono before = clock.now();
        std::thread asking;
        bool waits = false, leads = false;
        VERIFY_OK(store.db().transaction([&]() -> Status { // other writers have to wait meanwhile
            asking = std::thread([&] { leads = a.renewed(); });
            waits = asked.wait();
            clock.pass(3s);
            return Done{};
        }));
        asking.join();
        QVERIFY2(waits && leads, "the clock is read before the question");
        QVERIFY(a.lease.state().leadsUntil == before + NodeTable::kTrusted);
    }

    void whoLosesTheLeaseStopsAndSaysSoOnce()
    {
        TempStore store;
        HandClock clock;
        Member a(store, clock, u"a"_s), b(store, clock, u"b"_s);
        QVERIFY(a.renewed());
        VERIFY_OK(b.lease.grab());
        QVERIFY(b.renewed());
        for (int i = 0; i < 3; ++i)
            QVERIFY(!a.renewed());
        QCOMPARE(a.told, (QList{true, false}));
        QCOMPARE(b.told, QList{true});
        QCOMPARE(a.leader(), u"b"_s);
    }

    /// A leader that cannot reach the backend stops before another node may begin.
    void twoNeverLead()
    {
        TempStore store;
        HandClock clock;
        Member a(store, clock, u"a"_s), b(store, clock, u"b"_s);
        QVERIFY(a.renewed());
        const Mono late = clock.now() + 10s;
        while (!b.renewed()) {
            clock.pass(100ms);
            a.lease.noticeChange(clock.now());
            QVERIFY(clock.now() < late);
        }
        QVERIFY(!a.leads());
        QCOMPARE(a.told, (QList{true, false}));
        QVERIFY(!a.renewed());
        QCOMPARE(a.told, (QList{true, false}));
    }

    void whoGrabsAtTheStartDoesSoOnce()
    {
        TempStore store;
        HandClock clock;
        Member a(store, clock, u"a"_s);
        QVERIFY(a.renewed());
        Claims claims;
        claims.grabsElection = true;
        Member b(store, clock, u"b"_s, claims);
        QVERIFY(b.renewed() && !a.renewed());
        VERIFY_OK(a.lease.grab());
        QVERIFY(a.renewed() && !b.renewed());
    }

    void theLeaseOfADeadProcessIsNotWaitedFor()
    {
        TempStore store;
        HandClock clock;
        Member dead(store, clock, u"a"_s);
        QVERIFY(dead.renewed());
        Claims claims;
        claims.ownsBackend = true;
        QVERIFY(Member(store, clock, u"b"_s, claims).renewed());
    }

    void nodesElectAnewWhenTheyAreTold()
    {
        TempStore store;
        HandClock clock;
        Member a(store, clock, u"a"_s), b(store, clock, u"b"_s);
        QVERIFY(a.renewed());
        VERIFY_OK(b.lease.reelect());
        QVERIFY(b.renewed() && !a.renewed());
    }

    void whoOnlyShowsNeverLeads()
    {
        TempStore store;
        HandClock clock;
        Claims claims;
        claims.discovers = false;
        Member a(store, clock, u"a"_s, claims);
        QVERIFY(!a.renewed());
        QCOMPARE(a.lease.state().available.size(), 1);
        QVERIFY(!a.lease.state().leader);
    }

    void aNodeOfAnEarlierVersionLacksRecords()
    {
        TempStore store;
        const HandClock clock;
        Member a(store, clock, u"a"_s), b(store, clock, u"b"_s);
        QVERIFY(a.renewed());
        const auto withoutRecordsAfter = [&](const NodeReport &report) {
            b.lease.report(report);
            return !b.renewed() && a.renewed() ? a.lease.state().nodesWithoutRecords
                                               : QStringList{u"a does not lead"_s};
        };
        QCOMPARE(withoutRecordsAfter({}), QStringList{u"b"_s});
        QCOMPARE(withoutRecordsAfter({.settings = {{u"Durability"_s, u"digest"_s}}}), QStringList());

        Node silent = Member::called(u"c"_s);
        silent.version = u"0.9.0"_s;
        VERIFY_OK(BackendLease(store.db(), clock, silent, {}).renew());
        QVERIFY(a.renewed());
        QCOMPARE(a.lease.state().nodesWithoutRecords, QStringList{u"c"_s});
    }

    void theLeaderKnowsWhetherAllNodesKnowRepairsAndAgreeOnDurability()
    {
        TempStore store;
        const HandClock clock;
        Member a(store, clock, u"a"_s), b(store, clock, u"b"_s);
        const NodeReport own{.settings = {{u"Durability"_s, u"digest"_s}}};
        a.lease.report(own);
        QVERIFY(a.renewed());
        const auto stateAfter = [&](const NodeReport &report) {
            b.lease.report(report);
            (void)b.renewed();
            (void)a.renewed();
            return std::pair(a.lease.state().allKnowRepairs, a.lease.state().agreeOnDurability);
        };
        QCOMPARE(stateAfter(own), std::pair(true, true));
        QCOMPARE(stateAfter({.settings = own.settings, .knowsRepairs = false}), std::pair(false, true));
        QCOMPARE(stateAfter({.settings = {{u"Durability"_s, u"another"_s}}}), std::pair(true, false));
    }

    void aRestartedNodeIsNotComparedWithItsEarlierProcess()
    {
        TempStore store;
        HandClock clock;
        Member command(store, clock, u"command"_s), earlier(store, clock, u"a"_s);
        earlier.lease.report({.settings = {{u"MaxLostTransactions"_s, u"old"_s}}});
        QVERIFY(command.renewed() && !earlier.renewed());
        Node node = Member::called(u"a"_s);
        node.token = u"restarted"_s;
        BackendLease restarted(store.db(), clock, node, {});
        restarted.report({.settings = {{u"MaxLostTransactions"_s, u"new"_s}}});
        const LogLines log;
        VERIFY_OK(restarted.renew());
        QCOMPARE(log.all(), QStringList());

        clock.pass(1s);
        QVERIFY(!earlier.renewed()); // so it is a second node on that host
        VERIFY_OK(restarted.renew());
        QCOMPARE(log.with(u"node a (a-token) differs in MaxLostTransactions"_s), 1);
    }

    void shadowModeLeavesTheLeaseToOthers()
    {
        TempStore store;
        HandClock clock;
        Claims claims;
        claims.pretends = true;
        Member shadow(store, clock, u"shadow"_s, claims), a(store, clock, u"a"_s);
        QVERIFY(shadow.renewed() && a.renewed() && shadow.renewed());
        QCOMPARE(shadow.leader(), u"a"_s);
    }
};

BATON_TEST(TstBackendLease)

#include "tst_backendlease.moc"
