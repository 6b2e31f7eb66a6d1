// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/readinesskeeper.h"
#include "tests/support/eventlog.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/memoryfleet.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/recoveries.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// Clusters of two servers each, and a keeper that looks at them.
struct Room {
    HandClock clock;
    Recoveries store;
    EventLog events;
    Metrics metrics;
    FleetSnapshot fleet;
    RecoveryTable recoveries{store.db()};
    std::atomic<int> connected{0};
    std::atomic<bool> isLetIn{false};
    std::function<std::unique_ptr<Session>(const InstanceKey &)>
        instead{}; ///< another connection; null: none for that server
    std::mutex mutex;
    QHash<QString, int> tries; ///< by host; guarded by mutex
    FailoverTrials trials;
    NodeFacts node;
    ReadinessKeeper keeper;

    explicit Room(const QStringList &masters)
        : trials(clock,
                 [this](const InstanceKey &key) -> std::unique_ptr<Session> {
                     ++connected;
                     {
                         const std::lock_guard lock(mutex);
                         ++tries[key.host];
                     }
                     if (std::unique_ptr<Session> other = instead ? instead(key) : nullptr)
                         return other;
                     auto session = std::make_unique<ScriptedSession>();
                     if (isLetIn)
                         session->then({oneRow({{u"account"_s, u"b@%"_s}}),
                                        oneRow({{u"Grants"_s, u"GRANT ALL PRIVILEGES ON *.* TO `b`@`%`"_s}})});
                     else
                         session->then({}, ScriptedSession::error(1045));
                     return session;
                 },
                 {})
        , keeper(store.db(), clock,
                 {[this] { return std::make_shared<const FleetSnapshot>(fleet); }, [this] { return node; }}, trials,
                 policy(), events, metrics)
    {
        node.isLeader = true;
        for (const QString &master : masters) {
            FleetBuilder builder;
            builder.master(master);
            builder.replica(master + u'r');
            add(builder);
        }
    }
    void add(const FleetBuilder &builder)
    {
        const Cluster cluster = builder.cluster();
        fleet.clusters.insert(cluster.name, std::make_shared<const Cluster>(cluster));
    }
    /// The newest word on the only cluster; its trials go on meanwhile.
    Readiness judged()
    {
        keeper.tick(true);
        return keeper.all().value(0);
    }
    int triesAt(const QString &host)
    {
        const std::lock_guard lock(mutex);
        return tries.value(host);
    }
    static Policy policy()
    {
        Policy policy;
        policy.recoverMasterFilters = {u"*"_s};
        return policy;
    }
    QList<event::ReadinessChanged> told() const { return events.of<event::ReadinessChanged>(); }
};

QStringList manyMasters()
{
    QStringList names;
    for (int number = 10; number < 40; ++number)
        names << u"m%1"_s.arg(number);
    return names;
}

} // namespace

class TstReadinessKeeper : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aLargeClusterPausesUntilSomethingHappens()
    {
        Room room({});
        const auto successorWith = [&room](const std::function<void(Server &)> &ofFirst) {
            FleetBuilder builder;
            builder.master(u"m"_s);
            builder.replica(u"r100"_s).with(ofFirst);
            for (int number = 101; number < 160; ++number)
                builder.replica(u"r%1"_s.arg(number));
            room.add(builder);
            room.keeper.tick(false);
            return room.keeper.all().value(0).successor.host;
        };
        const auto unlogged = [](Server &one) { one.instance.logReplicaUpdates = false; };
        QCOMPARE(successorWith([](Server &) {}), u"r100"_s);
        QCOMPARE(successorWith(unlogged), u"r100"_s);
        room.clock.pass(2s);
        QCOMPARE(successorWith(unlogged), u"r101"_s);
        QCOMPARE(successorWith([](Server &one) { one.marks.promotionRule = PromotionRule::Prefer; }), u"r100"_s);
        room.node.globallyDisabled = true;
        (void)successorWith([](Server &one) { one.marks.promotionRule = PromotionRule::Prefer; });
        QVERIFY(!room.keeper.all().value(0).ready());
    }

    void inALargeFleetASmallClusterPausesToo()
    {
        Room room({});
        for (int number = 0; number < 1000; ++number)
            room.fleet.servers.insert({u"other%1"_s.arg(number), 3306}, std::make_shared<const Server>());
        const auto successorWith = [&room](const std::function<void(Server &)> &ofFirst) {
            FleetBuilder builder;
            builder.master(u"m"_s);
            builder.replica(u"r1"_s).with(ofFirst);
            builder.replica(u"r2"_s);
            room.add(builder);
            room.keeper.tick(false);
            return room.keeper.all().value(0).successor.host;
        };
        const auto unlogged = [](Server &one) { one.instance.logReplicaUpdates = false; };
        QCOMPARE(successorWith([](Server &) {}), u"r1"_s);
        room.clock.pass(4s);
        QCOMPARE(successorWith(unlogged), u"r1"_s);
        room.clock.pass(1s);
        QCOMPARE(successorWith(unlogged), u"r2"_s);
        QCOMPARE(successorWith([](Server &one) { one.marks.promotionRule = PromotionRule::Prefer; }), u"r1"_s);
    }

    void changesAreToldOnce()
    {
        Room room({u"m"_s});
        room.keeper.tick(false);
        room.keeper.tick(false);
        QCOMPARE(room.told().size(), 1);
        QVERIFY(room.told().first().readiness.ready());
        QCOMPARE(room.metrics.clustersNotReady.load(), 0);
        room.keeper.reconfigure(Policy());
        room.keeper.tick(false);
        QCOMPARE(room.told().size(), 2);
        QVERIFY(!room.keeper.all().first().ready());
        QCOMPARE(room.metrics.clustersNotReady.load(), 1);
        room.fleet.clusters.clear();
        room.keeper.tick(false);
        QVERIFY(room.keeper.all().isEmpty());
    }

    /// By disable-global-recoveries.
    void whereRecoveriesAreDisabledNoClusterIsReady()
    {
        Room room({u"m"_s});
        room.node.globallyDisabled = true;
        room.keeper.tick(false);
        const QList<GateVerdict> blockers = room.keeper.all().first().blockers;
        QCOMPARE(blockers.size(), 1);
        QCOMPARE(toString(blockers.first().gate), toString(Gate::GloballyDisabled));
    }

    void aRecoveryOfLateKeepsItFromTheNext()
    {
        Room room({u"m"_s});
        Recovery earlier = recovery("u1", keyOf(u"x"_s), "m:3306", room.clock.wall() - 60s);
        QVERIFY(room.store.attempt(earlier).registered);
        earlier.end = room.clock.wall();
        earlier.successful = true;
        QVERIFY(room.recoveries.resolve(earlier).ok());
        room.keeper.tick(false);
        QVERIFY(room.keeper.all().first().ready());
        Policy written = Room::policy();
        written.recoveryBlock = 1h; // as by a file
        room.keeper.reconfigure(written);
        room.keeper.tick(false);
        const QList<GateVerdict> blockers = room.keeper.all().first().blockers;
        QCOMPARE(blockers.size(), 1);
        QCOMPARE(toString(blockers.first().gate), toString(Gate::AntiFlapping));
    }

    /// Which recoveries stand in the way is not known then.
    void anUnavailableBackendBlocksAReadyCluster()
    {
        Room room({u"m"_s});
        room.keeper.tick(false);
        QVERIFY(room.keeper.all().value(0).ready());
        VERIFY_OK(room.store.db().write(u"alter table topology_recovery rename to away"_s, {}));
        room.keeper.tick(false);
        room.keeper.tick(false);
        QCOMPARE(room.keeper.all().value(0).blockers.size(), 1);
        QVERIFY(room.keeper.all().value(0).blockers.value(0).gate == Gate::BackendUnavailable);
    }

    void whileTheBackendIsAwayNoClusterBecomesReady()
    {
        Room room({u"m"_s});
        room.node.globallyDisabled = true;
        room.keeper.tick(false);
        QVERIFY(!room.keeper.all().value(0).ready());
        VERIFY_OK(room.store.db().write(u"alter table topology_recovery rename to away"_s, {}));
        room.node.globallyDisabled = false;
        room.keeper.tick(false);
        QVERIFY(!room.keeper.all().value(0).ready());
        VERIFY_OK(room.store.db().write(u"alter table away rename to topology_recovery"_s, {}));
        room.keeper.tick(false);
        QVERIFY(room.keeper.all().value(0).ready());
    }

    /// Probes go on over open connections, which were made with the old password.
    void aPasswordThatHoldsNoLongerIsFoundBeforeItIsNeeded()
    {
        Room room({u"m"_s});
        room.keeper.tick(true);
        QVERIFY(room.keeper.all().first().ready());
        QTRY_COMPARE(room.trials.found().servers.size(), 1);
        room.keeper.tick(true);
        const Readiness told = room.keeper.all().first();
        QVERIFY(!told.ready());
        QVERIFY2(told.blockers.first().why.contains(u"mr:3306 refuses new connections: error 1045"_s),
                 qPrintable(told.blockers.first().why));
        QTRY_COMPARE(room.connected.load(), 2); // the replica and the master
        const auto isTriedAgain = [&room] {     // half a minute after the first trial has ended
            room.clock.pass(31s);
            room.keeper.tick(true);
            return room.connected.load() > 2;
        };
        QTRY_VERIFY(isTriedAgain());
        room.isLetIn = true; // it was mended
        const auto isReady = [&room] {
            room.clock.pass(31s);
            room.keeper.tick(true);
            return room.keeper.all().first().ready();
        };
        QTRY_VERIFY(isReady());
        room.trials.stop();
    }

    void aNodeThatDoesNotLeadTriesNothing()
    {
        Room room({u"m"_s});
        room.keeper.tick(false);
        room.trials.stop();
        QCOMPARE(room.connected.load(), 0);
    }

    /// It makes no trials any more, and would not notice when what they found is mended.
    void whoNoLongerLeadsDoesNotGoByItsOldTrials()
    {
        Room room({u"m"_s});
        room.keeper.tick(true);
        QTRY_COMPARE(room.trials.found().servers.size(), 1);
        room.keeper.tick(true);
        QVERIFY(!room.keeper.all().first().ready());
        room.keeper.tick(false);
        QVERIFY(room.keeper.all().first().ready());
        room.trials.stop();
    }

    /// A failover may be under way, which needs the connections.
    void whileAMasterIsAwayNothingIsTried()
    {
        Room room({u"well"_s});
        FleetBuilder builder;
        builder.master(u"m"_s).fails();
        builder.replica(u"mr"_s);
        room.add(builder);
        const auto isTriedSometimes = [&room] { // the other cluster
            room.clock.pass(31s);
            room.keeper.tick(true);
            return room.connected.load() > 4;
        };
        QTRY_VERIFY(isTriedSometimes());
        room.trials.stop();
        QCOMPARE(room.trials.found().servers.keys(), QList{keyOf(u"wellr"_s)});
    }

    /// The one that would take over is needed first; one that is away would only refuse.
    void theSuccessorIsTriedMoreOftenThanOthers()
    {
        Room room({});
        room.isLetIn = true;
        FleetBuilder builder;
        builder.master(u"m"_s);
        for (const QString &host : {u"r1"_s, u"r2"_s})
            builder.replica(host);
        builder.replica(u"gone"_s).fails();
        room.add(builder);
        const QString successor = room.judged().successor.host;
        const QString other = successor == u"r1" ? u"r2"_s : u"r1"_s;
        QTRY_COMPARE(room.triesAt(other), 1);
        for (int minute = 2; minute <= 4; ++minute) {
            room.clock.pass(61s);
            QTRY_VERIFY(room.judged().ready() && room.triesAt(successor) >= minute);
        }
        QCOMPARE(room.triesAt(other), 1);
        room.trials.stop();
        QCOMPARE(room.triesAt(u"gone"_s), 0);
    }

    void aHookThatCannotRunIsFoundBeforeItIsNeeded()
    {
        Room room({u"m"_s});
        room.isLetIn = true;
        HookSettings hooks;
        hooks.lists[u"PreFailoverProcesses"_s] = {u"/no/such/program"_s};
        room.trials.reconfigure(hooks);
        QTRY_VERIFY(!room.judged().ready());
        const auto isMended = [&room] { // by a reload
            room.trials.reconfigure({});
            return room.judged().ready();
        };
        QTRY_VERIFY(isMended());
        room.trials.stop();
    }

    /// They could go on writing to the old master.
    void accountsThatIgnoreReadOnlyAreNamed()
    {
        MemoryFleet servers(Flavor::MariaDB);
        servers.add(u"m"_s);
        servers.with(u"m"_s, [](MemoryServer &m) { m.clients = {{8, u"admin"_s}}; });
        Room room({});
        room.isLetIn = true;
        room.instead = [&servers](const InstanceKey &key) { return key.host == u"m" ? servers.connect(key) : nullptr; };
        FleetBuilder builder;
        builder.master(u"m"_s).mariaDb(u"0-1-5"_s);
        builder.replica(u"r"_s).mariaDb(u"0-1-5"_s, u"0-1-5"_s);
        room.add(builder);
        QTRY_VERIFY(room.judged().warnings.join(u" ").contains(u"admin"));
        room.trials.stop();
    }

    /// People would wait for the next one in vain.
    void aFailoverThatFailedIsNamedWhileTheMasterIsDead()
    {
        Room room({});
        Recovery failed = recovery("u1", keyOf(u"m"_s), "m:3306", room.clock.wall());
        QVERIFY(room.store.attempt(failed).registered);
        failed.end = room.clock.wall();
        failed.errors = {u"it could not be promoted"_s};
        QVERIFY(room.recoveries.resolve(failed).ok());
        const auto isTold = [&room](bool lives) {
            FleetBuilder builder;
            ServerBuilder &master = builder.master(u"m"_s);
            if (!lives)
                master.fails();
            builder.replica(u"r"_s);
            room.add(builder);
            room.keeper.tick(false);
            const QList<GateVerdict> blockers = room.keeper.all().value(0).blockers;
            return std::any_of(blockers.cbegin(), blockers.cend(), [](const GateVerdict &one) {
                return one.why.contains(u"the last attempt failed") && one.why.contains(u"could not be promoted");
            });
        };
        QVERIFY(isTold(false));
        QVERIFY(!isTold(true));
    }

    void anyActiveNodeMakesAClusterReady()
    {
        Room room({u"m"_s});
        room.node.isLeader = false;
        room.keeper.tick(false);
        QVERIFY(!room.keeper.all().first().ready());
        room.node.activeHostname = u"node2"_s;
        room.keeper.tick(false);
        QVERIFY(room.keeper.all().first().ready());
    }

    void aClusterThatChangesDoesNotWaitForItsTurn()
    {
        Room room(manyMasters());
        room.keeper.tick(false);
        room.clock.stride(5ms);
        for (const QString &master : manyMasters()) {
            FleetBuilder builder;
            builder.master(master);
            builder.replica(master + u'r').fails();
            room.add(builder);
            const qint64 before = room.metrics.clustersNotReady;
            room.keeper.tick(false);
            QCOMPARE(room.metrics.clustersNotReady.load(), before + 1);
        }
    }

    void aSwitchoverReplacesTheStatementInTheMiddleOfARound()
    {
        Room room(manyMasters());
        room.keeper.tick(false);
        room.clock.stride(5ms);
        room.keeper.tick(false);
        FleetBuilder builder;
        builder.master(u"m10r"_s);
        builder.replica(u"m10"_s);
        QVERIFY(room.fleet.clusters.remove(u"m10:3306"_s));
        room.add(builder);
        room.keeper.tick(false);
        QCOMPARE(room.keeper.all().first().master.host, u"m10r"_s);
        QCOMPARE(room.keeper.all().size(), manyMasters().size());
    }

    void aSwitchForAllClustersGetsMoreTime()
    {
        Room room(manyMasters());
        room.keeper.tick(false);
        room.clock.stride(1ms);
        room.keeper.tick(false);
        room.node.globallyDisabled = true;
        room.keeper.tick(false);
        QCOMPARE(room.metrics.clustersNotReady.load(), manyMasters().size());
    }

    void clustersThatLookTheSameTakeTurns()
    {
        Room room(manyMasters());
        room.keeper.tick(false);
        for (const QString &master : manyMasters()) {
            FleetBuilder builder;
            builder.master(master);
            builder.replica(master + u'r').with([](Server &one) { one.instance.logBin = false; });
            room.add(builder);
        }
        room.clock.stride(1ms);
        room.keeper.tick(false);
        const qint64 first = room.metrics.clustersNotReady;
        QVERIFY(first > 0 && first < manyMasters().size());
        for (qsizetype tick = 0; tick < manyMasters().size(); ++tick)
            room.keeper.tick(false);
        QCOMPARE(room.metrics.clustersNotReady.load(), manyMasters().size());
    }

    /// Probes and failovers need the processors.
    void aLargeFleetIsLookedAtBitByBit()
    {
        Room room({u"a"_s, u"b"_s, u"c"_s, u"d"_s, u"e"_s, u"f"_s});
        room.clock.stride(50ms);
        room.keeper.tick(false);
        const qsizetype first = room.keeper.all().size();
        QVERIFY(first > 0 && first < 6);
        for (int i = 0; i < 6; ++i)
            room.keeper.tick(false);
        QCOMPARE(room.keeper.all().size(), 6);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstReadinessKeeper)
#include "tst_readinesskeeper.moc"
