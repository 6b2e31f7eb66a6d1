// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/serverrecord.h"
#include "model/planning/changes/changes.h"
#include "model/planning/switchover/heldtraffic.h"
#include "model/planning/switchover/masterswitch.h"
#include "model/planning/topologywalk.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

namespace {

/// `m` lives, over `a`, `b` and `c`, which replicate by GTID.
void live(FleetBuilder &fleet)
{
    fleet.master(m).gtids(upTo(100));
    for (const QString &name : {a, b, c})
        fleet.replica(name).gtids(upTo(100), upTo(100)).with([](Server &s) {
            s.instance.replication.ioThread = ThreadState::Running;
            s.instance.replication.sqlThread = ThreadState::Running;
        });
}

void semiSync(Server &server, bool isMaster, int waitsFor = 1)
{
    server.instance.semiSync.available = true;
    server.instance.semiSync.masterEnabled = isMaster;
    server.instance.semiSync.replicaEnabled = !isMaster;
    server.instance.semiSync.waitForReplicaCount = waitsFor;
}

Result<Plan> switched(const FleetBuilder &fleet, const QString &to, QStringView command = kSwitchAutoCommand)
{
    return planChange(snapshotOf(fleet), {command.toString(), keyOf(m), to.isEmpty() ? InstanceKey{} : keyOf(to)},
                      Policy());
}

/// The fleet after a fresh look at `name`, which had a cluster of its own when the clusters were drawn.
FleetSnapshot attachedLately(const FleetBuilder &fleet, const QString &name)
{
    FleetSnapshot snapshot = snapshotOf(fleet);
    Cluster all = *snapshot.clusters.constBegin().value();
    Server server = *all.find(keyOf(name));
    server.clusterName = server.key().toString();
    server.depth = 0;
    const auto lately = std::make_shared<const Server>(server);
    snapshot.servers.insert(server.key(), lately);
    Cluster own;
    own.name = server.clusterName;
    own.servers << lately;
    all.servers.removeIf([&](const ServerPtr &one) { return one->key() == server.key(); });
    snapshot.clusters.insert(own.name, std::make_shared<const Cluster>(own));
    snapshot.clusters.insert(all.name, std::make_shared<const Cluster>(all));
    placeAttachedLately(snapshot, {server.key()});
    return snapshot;
}

} // namespace

class TstMasterSwitch : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void onlyALoopThatAPlanHasLeftIsEnded()
    {
        FleetBuilder fleet;
        live(fleet);
        fleet.find(m).below(a).server().instance.readOnly = false;
        const auto resets = [&] {
            return stagesOf(switched(fleet, a).valueOr({})).join(u' ').contains(u"reset-replication a");
        };
        const Result<Plan> plan = switched(fleet, a);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QVERIFY(!resets());
        fleet.find(m).server().marks.record = SharedRecord({.repair = PendingRepair{.source = InstanceKey()}});
        QVERIFY(resets());
    }

    void whatTakesTimeComesBeforeWritesStopOrAfterTheyGoOn()
    {
        FleetBuilder fleet;
        live(fleet);
        const Result<Plan> plan = switched(fleet, a);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(stagesOf(*plan),
                 (QStringList{u"Stop IO threads: stop-receiver b, stop-receiver c"_s,
                              u"Wait for the new source: await-received b -> a, await-received c -> a"_s,
                              u"Move: point-to b -> a, point-to c -> a"_s,
                              u"Prepare the new master: flush-logs a"_s,
                              u"Catch up while writes go on: align a -> m"_s,
                              u"Wait for open transactions: await-writers m"_s,
                              u"Catch up while writes go on: align a -> m"_s,
                              u"Hooks before the switchover: run-hooks PreGracefulTakeoverProcesses"_s,
                              u"Hooks before the switchover: run-hooks OnFailureDetectionProcesses"_s,
                              u"End its downtime: end-downtime a"_s,
                              u"Stop writes: set-read-only m -> a"_s,
                              u"Catch up: align a -> m"_s,
                              u"Pre-failover hooks: run-hooks PreFailoverProcesses"_s,
                              u"Promote!: set-writeable a"_s,
                              u"Attach as a replica: attach m -> a"_s,
                              u"Reset replication: reset-replication a"_s,
                              u"Move the alias: rename-cluster m -> a"_s,
                              u"Hooks after the switchover: run-hooks PostMasterFailoverProcesses"_s,
                              u"Hooks after the switchover: run-hooks PostFailoverProcesses"_s,
                              u"Hooks after the switchover: run-hooks PostGracefulTakeoverProcesses"_s}));
        QCOMPARE(fatesOf(*plan), u"a promoted, b reattached, c reattached"_s);
        QCOMPARE(plan->oldMaster, keyOf(m));
        QVERIFY(plan->isSwitch() && plan->outage.has_value());
        const Result<Plan> stored = planFromJson(toJson(*plan));
        QVERIFY(stored.ok());
        QCOMPARE(stored->outage, plan->outage);
        QCOMPARE(stored->hash(), plan->hash());
    }

    void theChoiceDoesNotDependOnWhoIsAheadAtTheMoment()
    {
        QSet<InstanceKey> chosen;
        for (const QString &ahead : {a, b, c}) {
            FleetBuilder fleet;
            live(fleet);
            fleet.find(m).gtids(upTo(102));
            fleet.find(ahead).gtids(upTo(101), upTo(102));
            chosen << switched(fleet, {}).valueOr({}).successor;
        }
        QCOMPARE(chosen, QSet{keyOf(a)});
    }

    void trafficIsHeldOnlyWhileWritesStop()
    {
        FleetBuilder fleet;
        live(fleet);
        const QStringList proxies{u"a proxy"_s};
        const Plan plan = withHeldTraffic(*switched(fleet, a), proxies, Policy());
        QCOMPARE(stagesOf(plan).mid(9, 8),
                 (QStringList{u"End its downtime: end-downtime a"_s, u"Hold traffic: hold-traffic m"_s,
                              u"Stop writes: set-read-only m -> a"_s, u"Catch up: align a -> m"_s,
                              u"Pre-failover hooks: run-hooks PreFailoverProcesses"_s, u"Promote!: set-writeable a"_s,
                              u"Release traffic: release-traffic a"_s, u"Attach as a replica: attach m -> a"_s}));
        QCOMPARE(planFromJson(toJson(plan)).valueOr({}).hash(), plan.hash());
        QVERIFY(!holdsTraffic(withHeldTraffic(*switched(fleet, a, kForceTakeoverCommand), proxies, Policy())));
    }

    void thePlanSaysWhyTrafficIsNotHeld()
    {
        FleetBuilder fleet;
        live(fleet);
        const auto warnings = [&fleet](const ProxyUse &proxy) {
            Policy policy;
            policy.proxies = {proxy};
            return withHeldTraffic(*switched(fleet, a), {}, policy).warnings.join(u"\n");
        };
        QVERIFY(warnings({}).contains(u"only the leader"));
        QVERIFY(warnings({{}, {u"HAProxyHoldTraffic"_s}}).endsWith(u"set HAProxyHoldTraffic"));
        QCOMPARE(warnings({u"another cluster"_s, {u"HAProxyHoldTraffic"_s}}), QString());
    }

    void theOldMasterIsNotStartedUnlessThatIsAskedFor()
    {
        FleetBuilder fleet;
        live(fleet);
        const Result<Plan> plan = switched(fleet, a, kSwitchCommand);
        QVERIFY(plan.ok());
        QVERIFY(plan->warnings.join(u" ").contains(u"will point to a:3306 and not replicate"_s));
        const qsizetype attaches = stagesOf(*plan).indexOf(u"Attach as a replica: attach m -> a"_s);
        QVERIFY(attaches >= 0);
        QCOMPARE(plan->stages.at(attaches).steps.first().starts, Threads::None);
    }

    /// A replica that got the successor's first writes through the old master would not acknowledge them to the successor.
    void whoAcknowledgesStaysUntilWritesStopAndFollowsBeforeTheyGoOn()
    {
        FleetBuilder fleet;
        live(fleet);
        fleet.find(m).with([](Server &s) { semiSync(s, true, 2); });
        for (const QString &name : {a, b, c})
            fleet.find(name).with([](Server &s) { semiSync(s, false); });
        const Result<Plan> plan = switched(fleet, a);
        QVERIFY(plan.ok());
        const QStringList stages = stagesOf(*plan);
        QCOMPARE(stages.first(), u"Stop IO threads: stop-receiver c"_s);
        const qsizetype stopped = stages.indexOf(u"Stop writes: set-read-only m -> a"_s);
        const qsizetype moved = stages.indexOf(u"Move: point-to b -> a"_s);
        const qsizetype kept = stages.indexOf(u"Keep semi-sync: enable-semi-sync a"_s);
        const qsizetype promoted = stages.indexOf(u"Promote!: set-writeable a"_s);
        QVERIFY2(0 < stopped && stopped < moved && moved < kept && kept < promoted, qPrintable(stages.join(u'\n')));
        QVERIFY2(stages.indexOf(u"Attach as a replica: attach m -> a"_s) > promoted, qPrintable(stages.join(u'\n')));
    }

    void whetherItWaitsForAcknowledgements_data()
    {
        QTest::addColumn<Untidy>("make");
        QTest::addColumn<QString>("says"); // empty: it waits for them
        const auto with = [](const QString &name, const std::function<void(Server &)> &change) {
            return Untidy([=](FleetBuilder &fleet) { fleet.find(name).with(change); });
        };
        const auto none = [](Server &s) { s.instance.semiSync.replicaEnabled = false; };
        QTest::newRow("siblings acknowledge") << Untidy([](FleetBuilder &) {}) << QString();
        QTest::newRow("only one does that follows the successor already") << Untidy([=](FleetBuilder &fleet) {
            for (const QString &name : {a, b, c})
                fleet.find(name).with(none);
            fleet.find(m).with([](Server &s) { s.instance.semiSync.waitForReplicaCount = 1; });
            fleet.find(b).with([](Server &s) {
                semiSync(s, false);
                s.instance.replication.master = keyOf(a);
            });
        }) << QString();
        QTest::newRow("none does but the old master") << Untidy([=](FleetBuilder &fleet) {
            fleet.find(b).with(none);
            fleet.find(c).with(none);
        }) << u"semi-sync stays off on a:3306: too few replicas that acknowledge replicate from it"_s;
        QTest::newRow("none does that receives anything") << Untidy([](FleetBuilder &fleet) {
            for (const QString &name : {b, c})
                fleet.find(name).with([](Server &s) { s.instance.replication.ioThread = ThreadState::Stopped; });
        }) << u"semi-sync stays off on a:3306: too few replicas that acknowledge replicate from it"_s;
        QTest::newRow("the successor has no plugin for it")
            << with(a, [](Server &s) { s.instance.semiSync.available = false; })
            << u"semi-sync stays off on a:3306: it lacks a plugin"_s;
    }
    void whetherItWaitsForAcknowledgements()
    {
        QFETCH(Untidy, make);
        QFETCH(QString, says);
        FleetBuilder fleet;
        live(fleet);
        fleet.find(m).with([](Server &s) { semiSync(s, true, 2); });
        for (const QString &name : {a, b, c})
            fleet.find(name).with([](Server &s) { semiSync(s, false); });
        make(fleet);
        const Result<Plan> plan = switched(fleet, a);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        const QString stages = stagesOf(*plan).join(u'\n');
        QVERIFY2(stages.contains(u"enable-semi-sync a"_s) == says.isEmpty(), qPrintable(stages));
        QVERIFY2(plan->warnings.join(u" ").contains(says), qPrintable(plan->warnings.join(u" ")));
    }

    void refuses_data()
    {
        QTest::addColumn<Untidy>("make");
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("says");
        const auto row = [](const char *name, const Untidy &make, const QString &to, const QString &says) {
            QTest::newRow(name) << make << to << says;
        };
        const Untidy nothing = [](FleetBuilder &) {};
        const auto ofA = [](const std::function<void(Server &)> &change) {
            return Untidy([change](FleetBuilder &fleet) { fleet.find(a).with(change); });
        };
        row("the master itself", nothing, m, u"is the master already"_s);
        row("a stranger", nothing, u"x"_s, u"x:3306 must be directly replicating from the master m:3306"_s);
        row(
            "a former master that has not responded since it became a replica",
            [](FleetBuilder &fleet) { fleet.find(a).fails().with([](Server &s) { s.instance.replication = {}; }); }, a,
            u"a:3306 does not respond"_s);
        row(
            "dead", [](FleetBuilder &fleet) { fleet.find(m).fails(); }, a, u"m:3306 does not respond"_s);
        row(
            "in maintenance",
            [](FleetBuilder &fleet) { fleet.find(m).with([](Server &s) { s.marks.inMaintenance = true; }); }, a,
            u"is in maintenance"_s);
        row("stopped", ofA([](Server &s) { s.instance.replication.sqlThread = ThreadState::Stopped; }), a,
            u"its replication does not run"_s);
        row("in maintenance itself", ofA([](Server &s) { s.marks.inMaintenance = true; }), a,
            u"a:3306 cannot take over from m:3306: it is in maintenance"_s);
        row("delayed a little", ofA([](Server &s) { s.instance.replication.sqlDelay = 5; }), a,
            u"a:3306 cannot take over from m:3306: it is delayed by 5 s on purpose"_s);
        row("delayed", ofA([](Server &s) { s.instance.replication.sqlDelay = 60; }), a, u"delayed by 60 s"_s);
        row("behind", ofA([](Server &s) { s.instance.lagSeconds = 21; }), a,
            u"ReasonableMaintenanceReplicationLagSeconds"_s);
        row("errant", ofA([](Server &s) { s.instance.gtidErrant = upTo(1, ServerBuilder::uuid(3)); }), a,
            u"it has transactions of its own"_s);
        row("must not", ofA([](Server &s) { s.marks.promotionRule = PromotionRule::MustNot; }), a, u"must_not"_s);
        row(
            "a sibling that does not respond", [](FleetBuilder &fleet) { fleet.find(b).fails(); }, a,
            u"b:3306 does not respond"_s);
    }
    void refuses()
    {
        QFETCH(Untidy, make);
        QFETCH(QString, to);
        QFETCH(QString, says);
        FleetBuilder fleet;
        live(fleet);
        make(fleet);
        scenario::refuses(switched(fleet, to), says);
    }

    void aMasterThatCameBackLatelyMayTakeOver_data()
    {
        QTest::addColumn<QString>("asked");
        QTest::newRow("by the master's name") << m;
        QTest::newRow("by its own name") << a;
        QTest::newRow("by a replica's name") << b;
    }
    void aMasterThatCameBackLatelyMayTakeOver()
    {
        QFETCH(QString, asked);
        FleetBuilder fleet;
        live(fleet);
        const Result<Plan> plan =
            planChange(attachedLately(fleet, a), {kSwitchAutoCommand.toString(), keyOf(asked), keyOf(a)}, Policy());
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(plan->oldMaster, keyOf(m));
        QCOMPARE(fatesOf(*plan), u"a promoted, b reattached, c reattached"_s);
    }

    void whoIsMeantMustBeSaidOrLeftToBaton()
    {
        FleetBuilder fleet;
        live(fleet);
        scenario::refuses(switched(fleet, {}, kSwitchCommand),
                          u"GracefulMasterTakeover: target instance not indicated"_s);
        const Result<Plan> best = switched(fleet, {});
        QVERIFY(best.ok());
        QCOMPARE(best->order.destination, best->successor);
    }

    void aCandidateInDowntimeMustBeNamed()
    {
        FleetBuilder fleet;
        live(fleet);
        for (const QString &name : {a, b, c})
            fleet.find(name).downtimed();
        const Result<Plan> chosen = switched(fleet, {});
        QVERIFY(!chosen && chosen.error().message.contains(u"it is in a downtime of dba (backup)"));
        QCOMPARE(switched(fleet, a).valueOr({}).warnings,
                 {u"a:3306 is in a downtime of dba (backup), which the switchover ends"_s});
    }

    void aSiblingInDowntimeMayBeLeftBehind()
    {
        FleetBuilder fleet;
        live(fleet);
        fleet.find(b).fails().with([](Server &s) { s.marks.downtime = Downtime{}; });
        const Result<Plan> plan = switched(fleet, a);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QVERIFY(fatesOf(*plan).contains(u"b left"_s));
        QVERIFY(plan->warnings.join(u" ").contains(u"left where it is: b:3306"_s));
    }

    void soMayOneThatHasOtherMasters()
    {
        FleetBuilder fleet;
        live(fleet);
        fleet.find(b).fails().with([](Server &s) {
            Replication side;
            side.channel = u"side"_s;
            side.master = keyOf(u"elsewhere"_s);
            s.instance.otherChannels = {side};
        });
        const Result<Plan> plan = switched(fleet, a);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QVERIFY(fatesOf(*plan).contains(u"b left"_s));
    }

    void byForceNobodyIsInTheWay()
    {
        FleetBuilder fleet;
        live(fleet);
        fleet.find(m).with([](Server &s) { s.marks.inMaintenance = true; });
        fleet.find(b).fails();
        fleet.find(a).with([](Server &s) {
            s.instance.lagSeconds = 1000;
            s.instance.gtidErrant = upTo(1, ServerBuilder::uuid(3));
        });
        const Result<Plan> plan = switched(fleet, a, kForceTakeoverCommand);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        const QStringList stages = stagesOf(*plan);
        QVERIFY(stages.contains(u"Stop writes: end-writing m -> a"_s));
        QVERIFY(stages.filter(u"await-writers"_s).isEmpty() && stages.filter(u"Graceful"_s).isEmpty());
        QVERIFY(!stages.filter(u"OnFailureDetectionProcesses"_s).isEmpty());
        QVERIFY(fatesOf(*plan).contains(u"b left"_s));
        const QString warnings = plan->warnings.join(u" ");
        QVERIFY2(warnings.contains(u"a:3306 has transactions of its own, which go to every server"_s),
                 qPrintable(warnings));
        QCOMPARE(switched(fleet, {}, kForceFailoverCommand)->successor, keyOf(c));
    }

    void undoLetsTheFormerMasterTakeOverAgain()
    {
        FleetBuilder fleet;
        live(fleet);
        const Result<Plan> done = switched(fleet, a);
        QVERIFY(done.ok());
        const ChangeOrder undo{kUndoCommand.toString(), keyOf(a)};
        scenario::refuses(planUndo(snapshotOf(fleet), *done, undo, {}), u"m:3306 is the master by now"_s);
        for (const QString &name : {m, b, c})
            fleet.find(name).with([](Server &s) {
                s.instance.replication.master = keyOf(a);
                s.instance.replication.ioThread = s.instance.replication.sqlThread = ThreadState::Running;
            });
        fleet.find(a).with([](Server &s) { s.instance.replication = {}; });
        const Result<Plan> back = planUndo(snapshotOf(fleet), *done, undo, {});
        QVERIFY2(back.ok(), qPrintable(back.ok() ? QString() : QString(back.error().message)));
        QCOMPARE(back->successor, keyOf(m));
        QCOMPARE(back->order, undo);
    }
};

BATON_TEST(TstMasterSwitch)

#include "tst_masterswitch.moc"
