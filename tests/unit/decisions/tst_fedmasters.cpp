// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"
#include "model/analysis/gate.h"
#include "model/planning/failover/planners.h"
#include "model/readiness/readiness.h"
#include "model/topology/fedmasters.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;

namespace {

/// The usual master, which also replicates from `ref`, a server that Baton does not watch.
FleetBuilder fedCluster()
{
    FleetBuilder fleet;
    build(fleet);
    fleet.find(m).with([](Server &server) {
        server.instance.replication.master = keyOf(QStringLiteral("ref"));
        server.instance.replication.read = {QStringLiteral("bin.000001"), 1000};
        server.instance.replication.gtidUse = GtidUse::MySql;
    });
    return fleet;
}

/// What the promoted server does at the end: it follows `ref`, or forgets its old master.
QString goesOnWith(const Plan &plan)
{
    for (const QString &stage : stagesOf(plan)) {
        if (stage.startsWith(u"Re-attach"))
            return stage.section(QStringLiteral(": "), 1).section(QStringLiteral(", "), 0, 0);
    }
    return {};
}

/// `ref` and its replica `side` are watched as well. `m`, which takes writes of its own below `ref`, is dead.
FleetBuilder watchedFeeder()
{
    const QString ref = QStringLiteral("ref");
    const QString both = upTo(500) + u',' + upTo(40, ServerBuilder::uuid(3));
    FleetBuilder fleet;
    fleet.master(ref).gtids(upTo(500));
    fleet.replica(QStringLiteral("side")).gtids(upTo(500), upTo(500));
    fleet.replica(m).fails().gtids(both).with([](Server &server) {
        server.instance.readOnly = false;
        server.instance.gtidErrant = upTo(40, server.instance.serverUuid);
        server.observation.wroteOwn = at(1s);
    });
    for (const QString &name : {a, b})
        fleet.replica(name, m).gtids(both, both).threads(ThreadState::Other, ThreadState::Running).ioError(2003);
    return fleet;
}

/// Makes `m` a living master that goes on writing.
void answers(FleetBuilder &fleet)
{
    fleet.find(m).with([](Server &server) {
        server.observation = ServerBuilder(m, 1).server().observation;
        server.observation.wroteOwn = at(1s);
    });
}

Finding foundOn(const FleetBuilder &fleet, const QString &name)
{
    for (const Finding &finding : analyze(fleet.cluster(), {}, at(2s))) {
        if (finding.key() == keyOf(name))
            return finding;
    }
    return {};
}

} // namespace

/// Masters that get a part of their data from another server, and die.
class TstFedMasters : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aRootThatNeverWroteGetsNoWritableReplacement()
    {
        FleetBuilder fleet = fedCluster();
        QVERIFY(stagesOf(*planned(fleet)).join(u' ').contains(u"set-writeable"));
        fleet.find(m).server().instance.serverUuid = ServerBuilder::uuid(9);
        QVERIFY(!stagesOf(*planned(fleet)).join(u' ').contains(u"set-writeable"));
        QVERIFY(!foundOn(fleet, m).facts.isMaster);
    }

    void itsSuccessorGoesOnWithThat()
    {
        const Result<Plan> plan = planned(fedCluster());
        QVERIFY2(plan.ok(), plan.ok() ? "" : qPrintable(plan.error().message));
        QCOMPARE(goesOnWith(*plan), QStringLiteral("point-to a -> ref"));
        QCOMPARE(plan->warnings, QStringList());
    }

    /// Without the old master's filters, foreign rows would land in the application's tables.
    void whatIsFilteredIsLeftToPeople_data()
    {
        QTest::addColumn<Untidy>("untidy");
        QTest::addColumn<QString>("why");
        const auto row = [](const char *name, const QString &server, void (*change)(Server &), const char *why) {
            QTest::newRow(name) << Untidy([server, change](FleetBuilder &fleet) { fleet.find(server).with(change); })
                                << QString::fromLatin1(why);
        };
        row(
            "the master had filters", m,
            [](Server &s) {
                s.instance.replication.hasFilters = true;
                s.instance.replication.filters = QStringLiteral("Replicate_Do_DB=ref");
            },
            "m:3306 left out a part of it (Replicate_Do_DB=ref)");
        row(
            "it had some, by its stored state", m, [](Server &s) { s.instance.replication.hasFilters = true; },
            "m:3306 left out a part of it");
        row(
            "it cannot tell", m,
            [](Server &s) {
                s.instance.version = ServerVersion::parse(QStringLiteral("5.6.24"), QStringLiteral("MySQL"));
            },
            "m:3306 does not report whether it renamed schemas (replicate-rewrite-db)");
    }
    void whatIsFilteredIsLeftToPeople()
    {
        QFETCH(Untidy, untidy);
        QFETCH(QString, why);
        FleetBuilder fleet = fedCluster();
        untidy(fleet);
        const Result<Plan> plan = planned(fleet);
        QVERIFY2(plan.ok(), plan.ok() ? "" : qPrintable(plan.error().message));
        QCOMPARE(goesOnWith(*plan), QStringLiteral("reset-replication a"));
        QCOMPARE(plan->warnings,
                 QStringList{QStringLiteral(
                                 "a:3306 does not go on replicating from ref:3306, as m:3306 did: %1. Set that up by "
                                 "hand, with the filters that m:3306 had: CHANGE REPLICATION FILTER …, CHANGE "
                                 "REPLICATION SOURCE TO SOURCE_HOST='ref', SOURCE_PORT=3306, …")
                                 .arg(why)});
    }

    void soIsWhatItsSuccessorWouldFilter()
    {
        FleetBuilder fleet = fedCluster();
        fleet.find(a).with([](Server &s) { s.instance.replication.hasFilters = true; });
        const Result<Plan> plan = planned(fleet, {}, PlanPhase::AfterCheckpoint, a);
        QVERIFY2(plan.ok(), plan.ok() ? "" : qPrintable(plan.error().message));
        QCOMPARE(goesOnWith(*plan), QStringLiteral("reset-replication a"));
        QVERIFY(plan->warnings.join(u" ").contains(QStringLiteral("a:3306 has replication filters of its own")));
    }

    void aTreeThatOnlyHandsOnGetsNoOtherRoot()
    {
        FleetBuilder fleet = fedCluster();
        fleet.find(m).with([](Server &s) { s.instance.readOnly = s.instance.replication.hasFilters = true; });
        refuses(planned(fleet), QStringLiteral("a:3306 does not go on replicating from ref:3306"));
    }

    void furtherChannelsAreNamed()
    {
        FleetBuilder fleet = fedCluster();
        fleet.find(m).with([](Server &server) {
            Replication side;
            side.channel = QStringLiteral("side");
            side.master = keyOf(QStringLiteral("db9"));
            server.instance.otherChannels = {side};
        });
        const Result<Plan> plan = planned(fleet);
        QCOMPARE(goesOnWith(*plan), QStringLiteral("point-to a -> ref"));
        QCOMPARE(plan->warnings.size(), 1);
        QVERIFY2(plan->warnings.first().startsWith(u"a:3306 does not go on replicating from db9:3306"),
                 qPrintable(plan->warnings.first()));
    }

    void oneBelowAWatchedServerDiesAsAMaster()
    {
        const FleetBuilder fleet = watchedFeeder();
        const Finding finding = foundOn(fleet, m);
        QCOMPARE(toString(finding.code), QStringLiteral("DeadMaster"));
        // Hooks and records must not take it for the master of the cluster that feeds it.
        QCOMPARE(finding.facts.clusterName, QStringLiteral("m:3306"));
        QCOMPARE(finding.facts.clusterAlias, QStringLiteral("m:3306"));
        Policy policy;
        policy.recoverMasterFilters = {QStringLiteral("main")};
        GateContext context;
        context.isLeader = context.backendAvailable = true;
        const QList<GateVerdict> closed = obstaclesTo(finding, context, policy, at(60s));
        QVERIFY2(std::none_of(closed.cbegin(), closed.cend(),
                              [](const GateVerdict &one) { return one.gate == Gate::FilteredOut; }),
                 "the cluster's alias names it as well");

        const Cluster tree = treeLedBy(keyOf(m), fleet.cluster());
        const Result<Plan> plan =
            recoveryPlanner(finding.code)->plan(tree, keyOf(m), policy, PlanPhase::AfterCheckpoint, {});
        QVERIFY2(plan.ok(), plan.ok() ? "" : qPrintable(plan.error().message));
        QCOMPARE(stagesOf(*plan).mid(2, 2),
                 (QStringList{QStringLiteral("Promote!: set-writeable a"),
                              QStringLiteral("Re-attach: point-to a -> ref, point-to b -> a")}));
        QCOMPARE(plan->clusterName, QStringLiteral("m:3306"));
        QCOMPARE(plan->formerClusterNames, QStringList());
    }

    /// Their replicas move below the server that fed them, and none is promoted.
    void othersDieAsIntermediateMasters_data()
    {
        QTest::addColumn<Untidy>("untidy");
        const auto row = [](const char *name, void (*change)(Server &)) {
            QTest::newRow(name) << Untidy([change](FleetBuilder &fleet) { fleet.find(m).with(change); });
        };
        row("read_only was forgotten, and nothing was written", [](Server &s) { s.instance.gtidErrant.clear(); });
        row("that was written once, and nothing since", [](Server &s) { s.observation.wroteOwn = kNever; });
        row("or an hour ago", [](Server &s) { s.observation.lastComplete = s.observation.wroteOwn + 1h; });
        row("it kept what its new master lost", [](Server &s) { s.instance.gtidErrant = upTo(501); });
        row("it takes no writes", [](Server &s) { s.instance.readOnly = true; });
        row("it was replaced", [](Server &s) {
            s.marks.downtime = Downtime{QStringLiteral("baton"), kLostInRecovery.toString(), Wall{}, Wall(2000000000s)};
        });
    }
    void othersDieAsIntermediateMasters()
    {
        QFETCH(Untidy, untidy);
        FleetBuilder fleet = watchedFeeder();
        untidy(fleet);
        const Finding finding = foundOn(fleet, m);
        QCOMPARE(toString(finding.code), QStringLiteral("DeadIntermediateMaster"));
        QCOMPARE(finding.facts.clusterName, QStringLiteral("ref:3306"));
        QCOMPARE(withFedTrees(std::make_shared<const Cluster>(fleet.cluster())).size(), 1);
    }

    void whileItLivesItIsJudgedAsBoth()
    {
        FleetBuilder fleet = watchedFeeder();
        answers(fleet);
        QCOMPARE(toString(foundOn(fleet, m).code), QStringLiteral("AllMasterReplicasNotReplicating"));
        for (const QString &name : {a, b})
            fleet.find(name).threads(ThreadState::Running, ThreadState::Running).ioError(0);
        const Finding beside = foundOn(fleet, m);
        QCOMPARE(toString(beside.code), QStringLiteral("WriteableReplica"));
        const QString remedy = admit(beside, {}, {}, at(2s)).remedy;
        QVERIFY2(remedy.contains(u"a downtime silences this, but then Baton does not recover"), qPrintable(remedy));
    }

    void readinessKnowsIt()
    {
        FleetBuilder fleet = watchedFeeder();
        answers(fleet);
        for (const QString &name : {a, b})
            fleet.find(name).threads(ThreadState::Running, ThreadState::Running).ioError(0);
        Policy policy;
        policy.recoverMasterFilters = {QStringLiteral("main")};
        GateContext context;
        context.isLeader = context.backendAvailable = true;
        const QList<ClusterPtr> trees = withFedTrees(std::make_shared<const Cluster>(fleet.cluster()));
        QCOMPARE(trees.size(), 2);
        const auto told = readinessOf(*trees.last(), context, policy, at(60s));
        QVERIFY(told && told->ready());
        QCOMPARE(told->master, keyOf(m));
        QCOMPARE(told->successor, keyOf(a));
    }
};

BATON_TEST(TstFedMasters)

#include "tst_fedmasters.moc"
