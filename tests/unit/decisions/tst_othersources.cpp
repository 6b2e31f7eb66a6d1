// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"
#include "model/gtid/transactions.h"
#include "model/planning/changes/changes.h"
#include "model/planning/channels.h"
#include "model/planning/failover/deadintermediate.h"
#include "model/planning/switchover/masterswitch.h"
#include "tests/unit/decisions/planscenario.h"
#include "tests/unit/decisions/story.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;

namespace {

/// Makes it replicate from db9 as well, by the channel `side`.
void readsElsewhere(Server &server)
{
    Replication side;
    side.channel = QStringLiteral("side");
    side.master = keyOf(QStringLiteral("db9"));
    side.ioThread = side.sqlThread = ThreadState::Running;
    server.instance.otherChannels = {side};
}

/// Adds transactions of the other master db9.
QString withSide(const QString &own)
{
    return own + QStringLiteral(",") + ServerBuilder::uuid(9) + QStringLiteral(":1-500");
}

/// What is done to one server: `point-to a by 'side'`.
QStringList stepsOn(const Plan &plan, const QString &name)
{
    QStringList steps;
    for (const Stage &stage : plan.stages) {
        for (const Step &step : stage.steps) {
            if (step.target != keyOf(name))
                continue;
            steps << toString(step.kind) + (step.other.isValid() ? u' ' + step.other.host : QString())
                    + (step.channel ? QStringLiteral(" by '%1'").arg(*step.channel) : QString());
        }
    }
    return steps;
}

/// Adds another tree: `n` over `guest`, which also replicates from `m` by the channel `side`.
FleetSnapshot withNeighbours(const FleetBuilder &here)
{
    FleetBuilder there;
    there.master(QStringLiteral("n"));
    there.replica(QStringLiteral("guest"))
        .gtids(withSide(upTo(100)), ServerBuilder::uuid(9) + QStringLiteral(":1-500"))
        .with([](Server &server) {
            readsElsewhere(server);
            Replication &side = server.instance.otherChannels.first();
            side.master = keyOf(m);
            side.gtidUse = GtidUse::MySql;
            side.retrievedGtid = upTo(100);
            server.instance.serverId = 12;
            server.instance.serverUuid = ServerBuilder::uuid(12);
        });
    FleetSnapshot fleet = snapshotOf(here);
    const FleetSnapshot others = snapshotOf(there);
    fleet.servers.insert(others.servers);
    fleet.clusters.insert(others.clusters);
    return fleet;
}

} // namespace

/// Servers that read from several masters, group members and binlog servers among the replicas of a dead master.
class TstOtherSources : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void gotcha_multiSourceReplicaFollowsByThatChannelAlone()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(b).gtids(withSide(upTo(100)), upTo(100)).with(readsElsewhere);
        const Result<Plan> plan = planned(fleet, {}, PlanPhase::Whole);
        QVERIFY2(plan.ok(), plan.ok() ? "" : qPrintable(plan.error().message));
        QCOMPARE(fatesOf(*plan), QStringLiteral("a promoted, c reattached, b reattached"));
        QCOMPARE(
            plan->replicas.last().why,
            QStringLiteral("it replicates from other masters too: channel \"side\" (db9:3306); of its channels only "
                           "the default channel (m:3306) goes on below a:3306"));
        QCOMPARE(stepsOn(*plan, b),
                 (QStringList{QStringLiteral("stop-receiver by ''"), QStringLiteral("point-to a by ''")}));
        QCOMPARE(stepsOn(*plan, c), (QStringList{QStringLiteral("stop-receiver"), QStringLiteral("point-to a")}));
        QCOMPARE(plan->knownLoss, 0);
        QCOMPARE(stepsOn(*planFromJson(toJson(*plan)), b), stepsOn(*plan, b));
    }

    void whoseOwnPlaceIsInAnotherTreeFollowsByItsFurtherChannel()
    {
        FleetBuilder here;
        build(here);
        const FleetSnapshot fleet = withNeighbours(here);
        const Cluster everybody = withGuests(fleet, here.cluster());
        const Result<Plan> plan = planDeadMaster(everybody, keyOf(m), {}, PlanPhase::Whole);
        QCOMPARE(fatesOf(*plan), QStringLiteral("a promoted, b reattached, c reattached, guest reattached"));
        QCOMPARE(stepsOn(*plan, QStringLiteral("guest")),
                 (QStringList{QStringLiteral("stop-receiver by 'side'"), QStringLiteral("point-to a by 'side'")}));
        QVERIFY2(!everybody.find(keyOf(QStringLiteral("n"))), "the others of that tree are not concerned");
        QVERIFY(everybody.find(keyOf(QStringLiteral("guest")))->clusterName != everybody.name);
    }

    void aGuestThatIsLostIsWatchedAsBefore()
    {
        FleetBuilder here;
        build(here);
        FleetSnapshot fleet = withNeighbours(here);
        Server guest = *fleet.find(keyOf(QStringLiteral("guest")));
        guest.instance.gtidMode = QStringLiteral("OFF");
        guest.instance.otherChannels.first().gtidUse = GtidUse::None;
        fleet.servers.insert(guest.key(), std::make_shared<const Server>(guest));
        const Result<Plan> plan =
            planDeadMaster(withGuests(fleet, here.cluster()), keyOf(m), {}, PlanPhase::AfterCheckpoint);
        QCOMPARE(fatesOf(*plan), QStringLiteral("a promoted, b reattached, c reattached, guest lost"));
        QCOMPARE(plan->replicas.last().why,
                 QStringLiteral(
                     "channel \"side\" (m:3306) replicates without GTID, so its position below a:3306 is not known; "
                     "point it there by hand"));
        QCOMPARE(stepsOn(*plan, QStringLiteral("guest")),
                 QStringList{QStringLiteral("detach-master-host by 'side'")}); // and no downtime
    }

    void itIsNoCandidateHoweverMuchItHas()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(b).rule(PromotionRule::Prefer).with(readsElsewhere);
        refuses(planned(fleet, {}, PlanPhase::AfterCheckpoint, b),
                QStringLiteral("it replicates from other masters too: channel \"side\" (db9:3306)"));
    }

    void whatItAloneReceivedIsAppliedBeforeItsChannelMoves()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(b).gtids(withSide(upTo(101)), upTo(103)).with(readsElsewhere);
        const Result<Plan> plan = planned(fleet);
        QCOMPARE(plan->knownLoss, 3);
        QVERIFY2(plan->replicas.last().why.endsWith(
                     QStringLiteral("; it keeps 3 transactions that a:3306 lacks: %1:101-103").arg(u)),
                 qPrintable(plan->replicas.last().why));
        QCOMPARE(stepsOn(*plan, b), (QStringList{QStringLiteral("drain by ''"), QStringLiteral("point-to a by ''")}));
        fleet.find(b).threads(ThreadState::Running, ThreadState::Stopped);
        QCOMPARE(fatesOf(*planned(fleet)), QStringLiteral("a promoted, c reattached, b lost"));
    }

    void aChannelThatBeganLaterWouldGetWhatItLeftOut()
    {
        FleetBuilder fleet;
        build(fleet);
        const QString later = u + QStringLiteral(":41-100");
        fleet.find(b).gtids(withSide(later), later).with(readsElsewhere).with([](Server &s) {
            s.instance.replication.gtidUse = GtidUse::None;
        });
        const Result<Plan> plan = planned(fleet);
        QCOMPARE(fatesOf(*plan), QStringLiteral("a promoted, c reattached, b lost"));
        QCOMPARE(
            plan->replicas.last().why,
            QStringLiteral("the default channel (m:3306) began in the middle of its master's log, so by GTID a:3306 "
                           "would send it 40 older transactions, too; point it there by hand"));
        fleet.find(b).gtids(withSide(upTo(90)), upTo(90));
        QCOMPARE(fatesOf(*planned(fleet)), QStringLiteral("a promoted, c reattached, b reattached"));
    }

    void onMariaDbTheOtherDomainsAreNoLoss()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(m).mariaDb(QStringLiteral("0-1-100"));
        for (const QString &name : {a, c})
            fleet.find(name).mariaDb(QStringLiteral("0-1-100"), QStringLiteral("0-1-100"));
        fleet.find(b)
            .mariaDb(QStringLiteral("0-1-102,7-9-500"), QStringLiteral("0-1-102,7-9-500"))
            .with(readsElsewhere);
        QCOMPARE(planned(fleet)->knownLoss, 2);
        QCOMPARE(fatesOf(*planned(fleet)), QStringLiteral("a promoted, c reattached, b lost"));
        fleet.find(b).mariaDb(QStringLiteral("0-1-100,7-9-500"), QStringLiteral("0-1-100,7-9-400"));
        QCOMPARE(fatesOf(*planned(fleet)), QStringLiteral("a promoted, c reattached, b reattached"));
    }

    /// This tree was once a part of db9's, so it has old transactions of that server.
    void whatCameFromATreeThatTheyLeftIsNoLoss()
    {
        const QString old = QStringLiteral(",") + ServerBuilder::uuid(9) + QStringLiteral(":1-50");
        FleetBuilder fleet;
        build(fleet);
        for (const QString &name : {m, a, c})
            fleet.find(name).gtids(upTo(100) + old, name == m ? QString() : upTo(100));
        fleet.find(b).gtids(withSide(upTo(100)), upTo(100)).with(readsElsewhere);
        QCOMPARE(planned(fleet)->knownLoss, 0);
        QCOMPARE(fatesOf(*planned(fleet)), QStringLiteral("a promoted, c reattached, b reattached"));
        fleet.find(b).gtids(withSide(upTo(102)), upTo(102));
        QCOMPARE(planned(fleet)->knownLoss, 2);

        fleet.find(m).mariaDb(QStringLiteral("0-1-100,9-9-50"));
        for (const QString &name : {a, c})
            fleet.find(name).mariaDb(QStringLiteral("0-1-100,9-9-50"), QStringLiteral("0-1-100"));
        fleet.find(b)
            .mariaDb(QStringLiteral("0-1-100,9-9-500"), QStringLiteral("0-1-100,9-9-400"))
            .with(readsElsewhere);
        QCOMPARE(planned(fleet)->knownLoss, 0);
        QCOMPARE(fatesOf(*planned(fleet)), QStringLiteral("a promoted, c reattached, b reattached"));
    }

    void onMariaDbADomainOfTwoMastersTellsNoPlace()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(m).mariaDb(QStringLiteral("0-1-100")).with([](Server &s) {
            s.instance.gtidBinlogState = QStringLiteral("0-1-100");
        });
        for (const QString &name : {a, c})
            fleet.find(name).mariaDb(QStringLiteral("0-1-100"), QStringLiteral("0-1-100"));
        fleet.find(b).mariaDb(QStringLiteral("0-9-70"), QStringLiteral("0-1-100")).with(readsElsewhere);
        const Result<Plan> plan = planned(fleet);
        QCOMPARE(fatesOf(*plan), QStringLiteral("a promoted, c reattached, b lost"));
        QCOMPARE(
            plan->replicas.last().why,
            QStringLiteral("the default channel (m:3306) cannot continue by GTID: another of its masters (server_id 9) "
                           "writes in GTID domain 0 too, so its position there is unknown; give each master its own "
                           "gtid_domain_id"));
    }

    void norDoesItWhenItIsMoved()
    {
        FleetBuilder fleet;
        fleet.master(m).mariaDb(QStringLiteral("0-1-100"));
        fleet.replica(a).mariaDb(QStringLiteral("0-1-100"), QStringLiteral("0-1-100")).with([](Server &s) {
            s.instance.gtidBinlogState = QStringLiteral("0-1-100");
        });
        fleet.replica(b).mariaDb(QStringLiteral("0-9-70"), QStringLiteral("0-1-100")).with(readsElsewhere);
        refuses(planChange(snapshotOf(fleet), {QStringLiteral("relocate"), keyOf(b), keyOf(a)}, {}),
                QStringLiteral("writes in GTID domain 0 too"));
    }

    void withoutGtidItStrandsNobody()
    {
        FleetBuilder fleet;
        fleet.master(m).fails();
        fleet.replica(a).noGtid(1000, 1000);
        fleet.replica(b).noGtid(1000, 1000).with(readsElsewhere);
        QCOMPARE(fatesOf(*planned(fleet)), QStringLiteral("a promoted, b lost"));
    }

    void aSwitchAndMovesTakeTheChannelThatLeadsThere()
    {
        FleetBuilder here;
        build(here);
        here.find(m).with([](Server &server) { server.observation = ServerBuilder(m, 1).server().observation; });
        const QString guest = QStringLiteral("guest");
        const FleetSnapshot fleet = withNeighbours(here);
        const auto done = [&](const char *command, const QString &server, const QString &below) {
            return planChange(fleet, {QString::fromLatin1(command), keyOf(server), keyOf(below)}, {});
        };
        const QStringList bySide{QStringLiteral("stop-receiver by 'side'"),
                                 QStringLiteral("await-received a by 'side'"), QStringLiteral("point-to a by 'side'")};
        const Result<Plan> moved = done("relocate", guest, a);
        QVERIFY2(moved.ok(), moved.ok() ? "" : qPrintable(moved.error().message));
        QCOMPARE(stepsOn(*moved, guest), bySide);
        QCOMPARE(moved->summary, QStringLiteral("Move guest:3306 from m:3306 below a:3306."));
        QCOMPARE(stepsOn(*done("relocate-replicas", m, a), guest), bySide);
        const Result<Plan> switched = planChange(fleet, {kSwitchAutoCommand.toString(), keyOf(m), keyOf(a)}, {});
        QVERIFY2(switched.ok(), switched.ok() ? "" : qPrintable(switched.error().message));
        QCOMPARE(stepsOn(*switched, guest), bySide);
        QVERIFY(fatesOf(*switched).contains(QStringLiteral("guest reattached")));

        FleetSnapshot after = fleet;
        Server there = *fleet.find(keyOf(guest));
        there.instance.otherChannels.first().master = keyOf(a);
        after.servers.insert(there.key(), std::make_shared<const Server>(there));
        const Result<Plan> undone = planUndo(after, *moved, {QStringLiteral("undo"), keyOf(guest)}, {});
        QVERIFY2(undone.ok(), undone.ok() ? "" : qPrintable(undone.error().message));
        QCOMPARE(undone->summary, QStringLiteral("Move guest:3306 from a:3306 below m:3306."));
    }

    void belowADeadIntermediateMasterItGetsAnotherOneAndIsNone()
    {
        FleetBuilder fleet;
        fleet.master(m).gtids(upTo(100));
        const QString i = QStringLiteral("i");
        for (const QString &name : {a, c, i})
            fleet.replica(name).gtids(upTo(100), upTo(100));
        fleet.replica(b, i).gtids(withSide(upTo(100)), upTo(100)).with(readsElsewhere);
        fleet.find(a).with(readsElsewhere);
        fleet.find(i).fails();
        const Result<Plan> plan = planDeadIntermediate(fleet.cluster(), keyOf(i), {}, PlanPhase::AfterCheckpoint, {});
        QVERIFY2(plan.ok(), plan.ok() ? "" : qPrintable(plan.error().message));
        QCOMPARE(stepsOn(*plan, b),
                 (QStringList{QStringLiteral("stop-receiver by ''"), QStringLiteral("await-received c by ''"),
                              QStringLiteral("point-to c by ''")}));
    }

    void aBinlogServerIsNoCandidateAndMayStay()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(a).with([](Server &s) {
            s.instance.version = ServerVersion::parse(QStringLiteral("2.5.21-maxscale"));
            s.instance.binlogFormat = QStringLiteral("INHERIT");
            s.instance.replication.gtidUse = GtidUse::None;
        });
        const Result<Plan> plan = planned(fleet);
        QCOMPARE(fatesOf(*plan), QStringLiteral("b promoted, c reattached, a lost"));
        QCOMPARE(plan->replicas.last().why, QStringLiteral("it does not replicate by the GTIDs that b:3306 uses"));
        refuses(planned(fleet, {}, PlanPhase::AfterCheckpoint, a), QStringLiteral("it is a binlog server"));
    }

    void itsReceiverIsNotRestartedAsATest()
    {
        Story story(1);
        story.at(5000).hangs(m).at(5500).hangs(m).allShow(ThreadState::Running);
        QCOMPARE(story.look().last().receiverTest.host, QStringLiteral("r1"));
        Story other(1);
        readsElsewhere(other.server(QStringLiteral("r1")));
        other.at(5000).hangs(m).at(5500).hangs(m).allShow(ThreadState::Running);
        QVERIFY(!other.look().last().receiverTest.isValid());
    }

    void theFindingSaysSo()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(b).with(readsElsewhere);
        const Facts facts = countFacts(fleet.cluster(), fleet.find(m).server(), {});
        QVERIFY(describe(AnalysisCode::DeadMaster, facts)
                    .endsWith(QStringLiteral(" Of its replicas b:3306 replicate from other masters too: these are not "
                                             "promoted, and of their channels only the one to this server is moved.")));
        const Facts own = countFacts(fleet.cluster(), fleet.find(b).server(), {});
        QVERIFY(describe(AnalysisCode::FirstTierReplicaFailingToConnectToMaster, own)
                    .endsWith(QStringLiteral(" It replicates from other masters too: channel \"side\" (db9:3306).")));
    }

    void itCountsAsAReplicaOfTheMasterThatPlacesItOnly()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.master(QStringLiteral("db9"));
        fleet.find(b).with(readsElsewhere);
        const Cluster cluster = fleet.cluster();
        QCOMPARE(countFacts(cluster, fleet.find(QStringLiteral("db9")).server(), {}).countReplicas, 0);
        QCOMPARE(countFacts(cluster, fleet.find(m).server(), {}).multiSourceReplicas, QList<InstanceKey>{keyOf(b)});
    }

    void theGroupOfADeadMemberIsNamed()
    {
        Finding finding;
        finding.facts.groupName = QStringLiteral("grp");
        QCOMPARE(describe(AnalysisCode::DeadReplicationGroupMemberWithReplicas, finding.facts),
                 QStringLiteral("The member of group grp does not respond and none of its 0 replicas replicates."));
    }
};

BATON_TEST(TstOtherSources)

#include "tst_othersources.moc"
