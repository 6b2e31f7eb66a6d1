// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/serverrecord.h"
#include "model/gtid/missingtransactions.h"
#include "model/jobs/jobplanning.h"
#include "model/planning/changes/changes.h"
#include "model/planning/completehistory.h"
#include "model/planning/failover/masterrepair.h"
#include "model/topology/semisyncdefects.h"
#include "model/topology/stalledreplicas.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

/// What a master's earlier responses show, and its present one does not.
class TstResetMasters : public QObject
{
    Q_OBJECT

    using Edit = std::function<void(Instance &)>;

    /// `m` and its replica `a`, with 600 transactions.
    struct Pair {
        explicit Pair(bool isMariaDb = false)
        {
            if (isMariaDb) {
                master.instance = ServerBuilder(m, 1).mariaDb({}).server().instance;
                replica.instance.version = master.instance.version;
            }
            master.instance.uptimeSeconds = 1000;
            hold(master.instance, 600);
            hold(replica.instance, 600);
        }
        static void hold(Instance &server, int count)
        {
            const bool isMariaDb = server.version.isMariaDb();
            server.gtidExecuted = count == 0 ? QString() : isMariaDb ? u"0-1-%1"_s.arg(count) : upTo(count);
            server.gtidBinlogPos = isMariaDb ? server.gtidExecuted : QString();
        }
        /// Probes the master, which has that many transactions. Returns its lostGtids.
        QString probe(int count, const Edit &edit = {})
        {
            Server after = master;
            after.observation.lastComplete = after.observation.lastSent += step;
            hold(after.instance, count);
            if (edit)
                edit(after.instance);
            after.observation.past = pastAfter(master, after);
            after.observation.past.lostGtids = lostGtidsAfter(master, after, [this] {
                return hasReplica ? QList{std::make_shared<const Server>(replica)} : QList<ServerPtr>();
            });
            master = after;
            return master.observation.past.lostGtids;
        }

        Server master = ServerBuilder(m, 1).server();
        Server replica = ServerBuilder(a, 2).below(m).server();
        bool hasReplica = true;
        Duration step = 1s;
    };

    static void restart(Instance &server) { server.uptimeSeconds = 1; }
    static void restartReadOnly(Instance &server)
    {
        restart(server);
        server.readOnly = true;
    }
    static void addBothFlavors()
    {
        QTest::addColumn<bool>("isMariaDb");
        QTest::newRow("MySQL") << false;
        QTest::newRow("MariaDB") << true;
    }

    /// A dead master whose failover loses nothing.
    static Server &buildLossless(FleetBuilder &fleet)
    {
        build(fleet);
        for (const QString &name : {a, b, c})
            fleet.find(name).server().instance.semiSync.replicaEnabled = true;
        Server &master = fleet.find(m).server();
        master.instance.semiSync = {.masterEnabled = true,
                                    .masterStatus = true,
                                    .masterTimeoutMs = 3'600'000,
                                    .waitForReplicaCount = 1,
                                    .clients = 3,
                                    .waitsAfterSync = true};
        return master;
    }
    static QString lossOf(const Result<Plan> &plan)
    {
        return plan.ok() ? plan->unknownLoss.value_or(QString()) : u"refused: "_s + plan.error().message;
    }

private Q_SLOTS:
    void aResetLastsWhenTheGtidsAreUsedAgain_data() { addBothFlavors(); }
    void aResetLastsWhenTheGtidsAreUsedAgain()
    {
        QFETCH(const bool, isMariaDb);
        Pair pair(isMariaDb);
        QCOMPARE(pair.probe(610), QString());
        const QString lost = isMariaDb ? u"0-1-600"_s : u + u":6-600"_s;
        for (const int count : {5, 599, 600, 700})
            QCOMPARE(pair.probe(count), lost);
        QCOMPARE(pair.probe(700, restartReadOnly), lost);
    }

    void aCrashCountsOnlyIfAWritableMasterLacksWhatAReplicaHas_data() { addBothFlavors(); }
    void aCrashCountsOnlyIfAWritableMasterLacksWhatAReplicaHas()
    {
        QFETCH(const bool, isMariaDb);
        Pair unacknowledged(isMariaDb);
        unacknowledged.probe(603);
        QCOMPARE(unacknowledged.probe(600, restart), QString());
        QCOMPARE(Pair(isMariaDb).probe(598, restartReadOnly), QString());
        QVERIFY(!Pair(isMariaDb).probe(598, restart).isEmpty());
    }

    void anOlderResponseIsNoReset()
    {
        Pair pair;
        pair.step = -1ms;
        QCOMPARE(pair.probe(599), QString());
    }

    void itEndsWithTheReplicasThatHadTheGtids_data() { addBothFlavors(); }
    void itEndsWithTheReplicasThatHadTheGtids()
    {
        QFETCH(const bool, isMariaDb);
        Pair pair(isMariaDb);
        QVERIFY(!pair.probe(0).isEmpty());
        Pair detached = pair;
        detached.hasReplica = false;
        QCOMPARE(detached.probe(700), QString());
        Pair::hold(pair.replica.instance, 10);
        QCOMPARE(pair.probe(10), QString());
    }

    void itEndsWhenTheMasterIsRepairedOrAnotherServer()
    {
        Pair pair;
        pair.probe(0);
        const auto purge = [](Instance &one) { one.gtidPurged = upTo(600); };
        QCOMPARE(Pair(pair).probe(600, purge), QString());
        pair.probe(5);
        QVERIFY(!Pair(pair).probe(900, purge).isEmpty());
        QCOMPARE(Pair(pair).probe(5, [](Instance &one) { one.serverUuid = ServerBuilder::uuid(9); }), QString());
        QCOMPARE(Pair(pair).probe(5, [&](Instance &one) { one.replication = pair.replica.instance.replication; }),
                 QString());
    }

    void itsReplicasAreStalledAsLongAsItLasts()
    {
        Pair pair;
        pair.probe(0);
        const FindServer find = [&pair](const InstanceKey &key) {
            return key == keyOf(m) ? std::make_shared<const Server>(pair.master) : nullptr;
        };
        Instance &replica = pair.replica.instance;
        replica.replication.stall = newStall(pair.replica, pair.replica, find);
        QVERIFY(describeStall(replica).contains(u"RESET MASTER"));
        QCOMPARE(remainingStall(replica, replica), Stall::None);
    }

    void onlyAPersonPromotesOneOfThem_data()
    {
        QTest::addColumn<bool>("hasPolicy");
        QTest::addColumn<bool>("fetchesLogs");
        QTest::newRow("unmanaged") << false << false;
        QTest::newRow("with the binlogs") << false << true;
        QTest::newRow("lossless") << true << false;
    }
    void onlyAPersonPromotesOneOfThem()
    {
        QFETCH(const bool, hasPolicy);
        QFETCH(const bool, fetchesLogs);
        FleetBuilder fleet;
        Server &master = buildLossless(fleet);
        master.observation.past.lostGtids = upTo(100);
        if (hasPolicy)
            master.marks.record = SharedRecord({DurabilityRecord{.phase = DurabilityPhase::Protected}});
        Policy policy;
        policy.hasHooksToFetch = fetchesLogs;
        refuses(planned(fleet, policy, PlanPhase::Whole), u"as after RESET MASTER"_s);
        FailoverTerms terms;
        terms.acceptsLoss = true;
        QVERIFY(lossOf(planDeadMaster(fleet.cluster(), keyOf(m), policy, PlanPhase::Whole, terms))
                    .startsWith(u"m:3306 has lost GTIDs"));
    }

    void theLossIsUnknownIfCommitsWereStalled()
    {
        const auto lossWith = [](const std::function<void(Server &)> &edit) {
            FleetBuilder fleet;
            Server &master = buildLossless(fleet);
            master.observation.unacknowledgedSince = master.observation.lastComplete;
            edit(master);
            return lossOf(planned(fleet));
        };
        const QString stalled = u"no replica acknowledged"_s;
        QCOMPARE(lossWith([](Server &) {}), QString());
        QVERIFY(lossWith([](Server &one) { one.observation.lastComplete += 1s; }).startsWith(stalled));
        QVERIFY(lossWith([](Server &one) { one.instance.binlog = {u"bin.000002"_s, 4}; }).startsWith(stalled));
        QVERIFY(lossWith([](Server &one) { one.instance.semiSync.clients = 0; }).startsWith(stalled));
    }

    void theLossIsUnknownIfAllRestartedAndTheMasterTruncatesItsBinlog()
    {
        const Wall crash(1'800'000'000s);
        Pair pair;
        pair.master.observation.lastSeenWall = crash;
        pair.master.instance.crashSafety.truncatesBinlog = true;
        pair.probe(600, restartReadOnly);
        FleetBuilder fleet;
        fleet.master(m).server() = pair.master;
        Server &replica = fleet.replica(a).gtids(upTo(600)).server();
        replica.instance.semiSync.replicaEnabled = true;
        replica.observation.lastSeenWall = crash + 60s;
        const auto repair = [&] { return planNonWriteableMaster(fleet.cluster(), keyOf(m), {}, PlanPhase::Whole, {}); };
        replica.instance.uptimeSeconds = 1000;
        QCOMPARE(lossOf(repair()), QString());
        replica.instance.uptimeSeconds = 30;
        QVERIFY(lossOf(repair()).contains(u"init_rpl_role=SLAVE"));
        QCOMPARE(lossOf(planChange(snapshotOf(fleet), {u"set-writeable"_s, keyOf(m)}, {})), lossOf(repair()));
        pair.probe(600, [](Instance &one) { one.readOnly = false; });
        QCOMPARE(pair.master.observation.past.truncatedAfter, Wall{});
    }

    void semiSyncWaitsAgainOnceItWasOffWithALongerBinlogNumber()
    {
        Pair pair;
        const auto isInDoubt = [&pair](const QString &file, bool isOn, bool readOnly = false) {
            pair.probe(600, [&](Instance &one) {
                one.binlog.file = file;
                one.semiSync.masterEnabled = isOn;
                one.readOnly = readOnly;
            });
            return !binlogNumberDoubt(pair.master).isEmpty();
        };
        QVERIFY(isInDoubt(u"bin.999999"_s, false));
        QVERIFY(isInDoubt(u"bin.1000000"_s, true));
        QVERIFY(isInDoubt(u"bin.1000001"_s, false, true));
        QVERIFY(!isInDoubt(u"bin.1000001"_s, false));
        QVERIFY(!isInDoubt(u"bin.1000002"_s, true));
        QCOMPARE(serverPastFrom(toJson(pair.master.observation.past)), pair.master.observation.past);
        QVERIFY(isInDoubt(u"bin.9999999"_s, true));
        QVERIFY(!isInDoubt(u"bin.000001"_s, true));
        QVERIFY(isInDoubt(u"bin.1000000"_s, true));
    }

    void mariaDbIsNeverTrustedWithALongerBinlogNumber()
    {
        Pair pair(true);
        pair.probe(600, [](Instance &one) { one.binlog.file = u"bin.1000000"_s; });
        QVERIFY(!pair.master.instance.semiSync.masterEnabled && !binlogNumberDoubt(pair.master).isEmpty());
    }

    void newMySqlReleasesWaitWithALongerBinlogNumber()
    {
        const auto isInDoubt = [](const QString &version) {
            Server master = Pair().master;
            master.instance.version = ServerVersion::parse(version);
            master.instance.binlog.file = u"bin.1000000"_s;
            return !binlogNumberDoubt(master).isEmpty();
        };
        for (const QString &version : u"8.4.2 9.7.3 11.8.2-MariaDB"_s.split(u' '))
            QVERIFY2(isInDoubt(version), qPrintable(version));
        for (const QString &version : u"9.7.4-2 9.7.10"_s.split(u' '))
            QVERIFY2(!isInDoubt(version), qPrintable(version));
    }

    void someReleasesTruncateAsSemiSyncReplicas()
    {
        const auto truncates = [](const QString &number) {
            return truncatesAsSemiSyncReplica(ServerVersion::parse(number + u"-MariaDB"_s));
        };
        for (const QString &number : u"10.6.18 10.9.8 10.11.8 11.0.6 11.1.5 11.2.4 11.3.2 11.4.2"_s.split(u' '))
            QVERIFY2(truncates(number), qPrintable(number));
        for (const QString &number : u"10.5.23 10.6.19 10.11.9 11.1.6 11.2.5 11.4.3 11.5.2 11.8.2"_s.split(u' '))
            QVERIFY2(!truncates(number), qPrintable(number));
    }

    void onlyAStartShowsWhetherItTruncatesAsASemiSyncReplica()
    {
        Pair pair(true);
        pair.master.everSeen = true;
        pair.master.instance.version = ServerVersion::parse(u"10.11.6-MariaDB"_s);
        pair.master.observation.lastSeenWall = Wall(1'800'000'000s);
        const auto mayTruncate = [&pair](bool isEnabled, bool hasRestarted) {
            pair.probe(600, [&](Instance &one) {
                one.semiSync.replicaEnabled = isEnabled;
                one.readOnly = hasRestarted;
                one.uptimeSeconds = hasRestarted ? 1 : 1000;
            });
            return mayTruncateAsSemiSyncReplica(pair.master);
        };
        QVERIFY(mayTruncate(false, false));
        QVERIFY(!mayTruncate(false, true));
        QCOMPARE(pair.master.observation.past.truncatedAfter, Wall{});
        QCOMPARE(serverPastFrom(toJson(pair.master.observation.past)), pair.master.observation.past);
        QVERIFY(!mayTruncate(true, false));
        QVERIFY(mayTruncate(true, true));
        QCOMPARE(pair.master.observation.past.truncatedAfter, pair.master.observation.lastSeenWall);
    }

    void onlyARestartEndsThatItStartsWritable()
    {
        const auto isKnownAfter = [](bool wasKnown, const Edit &edit) {
            Pair pair;
            pair.master.observation.past.startsWritable = wasKnown;
            pair.probe(600, edit);
            return pair.master.observation.past.startsWritable;
        };
        QVERIFY(isKnownAfter(true, [](Instance &one) { one.readOnly = true; }));
        QVERIFY(isKnownAfter(true, [](Instance &one) {
            restart(one);
            one.replication = Pair().replica.instance.replication;
        }));
        QVERIFY2(!isKnownAfter(true, restart), "a master may have started read-only");
        QVERIFY(!isKnownAfter(true, restartReadOnly));
        QVERIFY2(!isKnownAfter(false, restart), "somebody may have made it writable since its start");
    }

    void aJobDoesNotRestartAServerThatStartsWritable()
    {
        FleetBuilder fleet;
        fleet.master(m).gtids(upTo(100)).server().observation.past.startsWritable = true;
        for (const QString &name : {a, b})
            fleet.replica(name).gtids(upTo(100), upTo(100));
        const JobRules rules{Policy(), true};
        JobOrder order{JobKind::RollingRestart, u"main"_s};
        const Result<JobPlan> whole = planJob(snapshotOf(fleet), order, rules);
        QVERIFY(!whole.ok() && whole.error().message.startsWith(u"m:3306 starts writable"));
        order.exceptsMaster = true;
        Job job;
        job.plan = planJob(snapshotOf(fleet), order, rules).valueOr({});
        QVERIFY(checkMayRestart(snapshotOf(fleet), job, keyOf(a), rules).ok());
        fleet.find(a).server().observation.past.startsWritable = true;
        QVERIFY(!checkMayRestart(snapshotOf(fleet), job, keyOf(a), rules).ok());
    }
};

BATON_TEST(TstResetMasters)
#include "tst_resetmasters.moc"
