// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/admitting.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

using Edit = std::function<void(Server &)>;

/// `old` was replaced by `new` while its replica `late` was away.
class TstStragglers : public QObject
{
    Q_OBJECT

    HandClock m_clock;
    std::mutex m_mutex;
    QStringList m_moved; ///< guarded by m_mutex
    bool m_wasReplaced = false;

    Edit m_now; ///< changes the new master

    FleetPtr fleetWith(const Edit &change) const
    {
        FleetBuilder former;
        former.master(u"old"_s).fails().with([](Server &server) {
            server.marks.downtime = Downtime{u"baton"_s, kLostInRecovery.toString(), Wall{}, Wall(4000000000s)};
        });
        former.replica(u"late"_s).with([&](Server &server) {
            server.marks.downtime = Downtime{u"baton"_s, kLostInRecovery.toString(), Wall{}, Wall(4000000000s)};
            change(server);
        });
        FleetBuilder now;
        now.master(u"new"_s).with([this](Server &server) {
            if (m_now)
                m_now(server);
        });
        auto snapshot = std::make_shared<FleetSnapshot>();
        for (Cluster cluster : {former.cluster(), now.cluster()}) {
            if (cluster.name == keyOf(u"new"_s).toString())
                cluster.formerNames = {keyOf(u"old"_s).toString()};
            for (const ServerPtr &server : std::as_const(cluster.servers))
                snapshot->servers.insert(server->key(), server);
            snapshot->clusters.insert(cluster.name, std::make_shared<const Cluster>(cluster));
        }
        return snapshot;
    }
    std::unique_ptr<Repairer> make(const Edit &change, bool on = true)
    {
        m_moved.clear();
        Repairer::Parts parts = repairParts(
            m_clock, [fleet = fleetWith(change)] { return fleet; },
            [this](const ChangeOrder &order) -> Status {
                const std::lock_guard lock(m_mutex);
                m_moved << order.server.host + u" below "_s + order.destination.host;
                return Error{ErrorCode::Conflict, u"not now"_s, 0};
            });
        parts.wasReplaced = [this](const InstanceKey &) { return m_wasReplaced; };
        return std::make_unique<Repairer>(parts, withRejoinOldMaster(on));
    }
    qsizetype movedAtNextTick(Repairer &stragglers)
    {
        stragglers.tick(admitAll);
        const std::lock_guard lock(m_mutex);
        return m_moved.size();
    }
    /// The replicas that one tick moves.
    QStringList moved(const Edit &change, bool on = true, bool leads = true)
    {
        const auto stragglers = make(change, on);
        stragglers->tick(leads ? admitAll : refusing(AutoAction::Rejoin));
        stragglers->stop();
        return m_moved;
    }

private Q_SLOTS:
    void whoIsBackFollowsTheNewMaster()
    {
        QCOMPARE(moved([](Server &) {}), QStringList{u"late below new"_s});
    }
    /// Another process moved it there just before that master died.
    void whoWasOverlookedFollowsTheNewMasterToo()
    {
        QCOMPARE(moved([](Server &s) { s.marks.downtime.reset(); }), QStringList{u"late below new"_s});
    }
    /// A failover may have stopped its replication, and then not reached it any more.
    void whoStandsIsStartedThere()
    {
        constexpr ThreadState kRuns = ThreadState::Running, kStands = ThreadState::Stopped;
        for (const auto &[receives, applies] :
             {std::pair(kRuns, kRuns), std::pair(kStands, kRuns), std::pair(kRuns, kStands)}) {
            const ThreadState receiver = receives, applier = applies; // lambdas cannot capture parts of a pair
            QStringList done;
            const FleetPtr fleet = fleetWith([receiver, applier](Server &late) {
                late.instance.replication.ioThread = receiver;
                late.instance.replication.sqlThread = applier;
            });
            const auto carryOut = [&](const ChangeOrder &order) -> Status {
                const std::lock_guard lock(m_mutex);
                done << order.command;
                return Done{};
            };
            Repairer stragglers(repairParts(
                                    m_clock, [&fleet] { return fleet; }, carryOut),
                                withRejoinOldMaster(true));
            stragglers.tick(admitAll);
            stragglers.stop();
            QCOMPARE(done.join(u' '), receiver == applier ? u"relocate"_s : u"relocate start-replica"_s);
        }
    }
    /// Another change may have been in the way for a moment; an operator takes longer.
    void whatFailsIsTriedAgainSoonAndLaterTwiceAMinute()
    {
        const auto stragglers = make([](Server &) {});
        QTRY_COMPARE(movedAtNextTick(*stragglers), 1);
        qsizetype tries = 1;
        for (const Duration pause : {2s, 4s, 8s, 16s, 30s, 30s}) {
            m_clock.pass(pause - 1s);
            QCOMPARE(movedAtNextTick(*stragglers), tries);
            m_clock.pass(1s);
            ++tries;
            QTRY_COMPARE(movedAtNextTick(*stragglers), tries);
        }
    }
    /// It was promoted once, and may have writes of its own.
    void whoWasAMasterItselfIsLeftToPeople()
    {
        m_wasReplaced = true;
        QCOMPARE(moved([](Server &) {}), QStringList());
        m_wasReplaced = false;
    }
    /// It followed its successor again without any help, and was away when that one died.
    void whoWasAMasterItselfFollowsWhereGtidsProveThatItHasNothingMore()
    {
        const auto has = [](Server &s) {
            s.instance.gtidMode = u"ON"_s;
            s.instance.gtidExecuted = u"%1:1-100"_s.arg(ServerBuilder::uuid(1));
        };
        m_now = has;
        m_wasReplaced = true;
        QCOMPARE(moved(has), QStringList{u"late below new"_s});
        m_wasReplaced = false;
        m_now = {};
    }
    /// MySQL would let it follow, without noticing that the two differ.
    void whoHasMoreStaysWhereItIs()
    {
        const auto has = [](int last) {
            return [last](Server &s) {
                s.instance.gtidMode = u"ON"_s;
                s.instance.gtidExecuted = u"%1:1-%2"_s.arg(ServerBuilder::uuid(1)).arg(last);
            };
        };
        m_now = has(100);
        QCOMPARE(moved(has(100)), QStringList{u"late below new"_s});
        QCOMPARE(moved(has(124)), QStringList());
        m_now = {};
    }
    void onlyWhereItIsAskedFor()
    {
        QCOMPARE(moved([](Server &) {}, false), QStringList());
        QCOMPARE(moved([](Server &) {}, true, false), QStringList());
    }

    void othersAreLeftAlone_data()
    {
        QTest::addColumn<Edit>("change");
        const auto row = [](const char *name, const Edit &change) { QTest::newRow(name) << change; };
        row("still away", [](Server &s) { s.observation.contact = Contact::Unreachable; });
        row("another downtime", [](Server &s) { s.marks.downtime->reason = u"backup"_s; });
        row("follows already", [](Server &s) { s.instance.replication.master = keyOf(u"new"_s); });
        row("somebody has detached it", [](Server &s) { s.instance.replication.master.host = u"//old"_s; });
    }
    void othersAreLeftAlone()
    {
        QFETCH(Edit, change);
        QCOMPARE(moved(change), QStringList());
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstStragglers)
#include "tests/unit/background/repairparts.h"
#include "tst_stragglers.moc"
