// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/runningplans.h"
#include "model/planning/changes/changes.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/repair/leftovers.h"
#include "model/planning/repair/repairneeds.h"
#include "model/planning/repair/repairplan.h"
#include "tests/support/testmain.h"
#include "tests/unit/durability/protectedcluster.h"

#include <QRandomGenerator>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What is stored when a plan ends, and the plan that is made of it later.
class TstPendingRepairs : public QObject
{
    Q_OBJECT

    using C = ProtectedCluster;

    static Plan failover()
    {
        C c;
        c.lose("m");
        return planDeadMaster(c.cluster(), keyOf(u"m"_s), c.policy, PlanPhase::Whole, {}).valueOr({});
    }

    /// The steps before the first one of this kind, all done.
    static QList<StepRecord> doneBefore(const Plan &plan, StepKind kind)
    {
        QList<StepRecord> records;
        for (const Stage &stage : plan.stages) {
            for (const Step &step : stage.steps) {
                if (step.kind == kind)
                    return records;
                records.emplaceBack().step = step;
                records.last().state = StepState::Done;
            }
        }
        return records;
    }

    static PendingRepair backBelowMaster()
    {
        return {.master = keyOf(u"m"_s),
                .source = keyOf(u"m"_s),
                .interimSources = {keyOf(u"b"_s)},
                .isRollback = true,
                .startsIoThread = true,
                .startsSqlThread = true};
    }

    /// The kinds of the steps, or why the repair has to wait.
    static QString planned(C &c, const char *server, const PendingRepair &repair)
    {
        const ChangeOrder order = automaticOrder(Orderer::Baton, kRepairCommand.toString(), c.server(server).key());
        const Result<Plan> plan = planRepair(snapshotOf(c.cluster()), order, c.policy, repair);
        QStringList kinds;
        for (const Stage &stage : plan.valueOr({}).stages) {
            for (const Step &step : stage.steps)
                kinds << toString(step.kind);
        }
        return plan.ok() ? kinds.join(u' ') : QString(plan.error().message);
    }

private Q_SLOTS:
    void everyRepairIsReadAsItWasStored()
    {
        QRandomGenerator random(88);
        const auto flag = [&random] { return random.bounded(2) == 1; };
        const auto maybe = [&flag](auto value) { return flag() ? std::optional(value) : std::nullopt; };
        const QList<InstanceKey> keys{{}, {u"//a"_s, 3306}, {u"::1"_s, 3307}};
        for (int round = 0; round < 200; ++round) {
            const PendingRepair repair{.since = Wall(Duration(random.bounded(qint64(1) << 51))),
                                       .master = keys[2],
                                       .source = maybe(keys[random.bounded(3)]),
                                       .interimSources = keys.mid(random.bounded(4)),
                                       .isRollback = flag(),
                                       .startsIoThread = flag(),
                                       .startsSqlThread = flag(),
                                       .usesGtid = flag(),
                                       .delay = maybe(qint64(random.bounded(2))),
                                       .received = flag() ? C::upTo(3) : QString(),
                                       .semiSyncMaster = maybe(flag()),
                                       .semiSyncReplica = maybe(flag()),
                                       .isWritable = flag(),
                                       .mustRespond = keys.mid(random.bounded(4))};
            QVERIFY(pendingRepairFrom(toJson(repair)) == repair);
        }
    }

    void aPromotionLeavesItsUnfinishedStepsAsRepairs()
    {
        const Plan plan = failover();
        const Repairs repairs =
            repairsAfter({.plan = plan, .isSuccessful = true, .steps = doneBefore(plan, StepKind::ResetReplication)});
        QCOMPARE(repairs.keys(), QList{keyOf(u"a"_s)});
        QVERIFY(repairs.first().source == InstanceKey() && repairs.first().master == keyOf(u"a"_s));
        QVERIFY(
            repairsAfter({.plan = plan, .isSuccessful = true, .steps = doneBefore(plan, StepKind::Clone)}).isEmpty());
    }

    void whatACommandMeantToStopIsNotStarted()
    {
        C c;
        for (const QString &command : {u"stop-replica"_s, u"restart-replica"_s}) {
            const Plan plan = planChange(snapshotOf(c.cluster()), {command, keyOf(u"a"_s)}, c.policy).valueOr({});
            QList<StepRecord> steps = doneBefore(plan, StepKind::Clone);
            steps.first().prior = {
                {u"master"_s, u"m:3306"_s}, {u"receiver"_s, true}, {u"gtidUse"_s, int(GtidUse::MariaDb)}};
            const Repairs repairs = repairsAfter({.plan = plan, .steps = steps, .unrestored = steps});
            QVERIFY(repairs.value(keyOf(u"a"_s)).usesGtid);
            QCOMPARE(repairs.value(keyOf(u"a"_s)).startsIoThread, command != u"stop-replica");
        }
    }

    void aRejoinThatCannotBeRolledBackIsFinished()
    {
        Plan plan;
        plan.order = {u"rejoin"_s, keyOf(u"a"_s)};
        StepRecord attach;
        attach.step.kind = StepKind::Attach;
        attach.step.target = keyOf(u"a"_s);
        attach.step.other = keyOf(u"m"_s);
        const PendingRepair expected{
            .master = keyOf(u"m"_s), .source = keyOf(u"m"_s), .startsIoThread = true, .startsSqlThread = true};
        QVERIFY(repairsAfter({.plan = plan, .steps = {attach}, .unrestored = {attach}}).value(keyOf(u"a"_s))
                == expected);
        QVERIFY(repairsAfter({.plan = plan, .steps = {attach}}).isEmpty());
    }

    void anAutomaticMoveWaitsForASlowHandshake()
    {
        C c;
        const auto budgetOf = [&c](const ChangeOrder &order) {
            const Plan plan = planChange(snapshotOf(c.cluster()), order, c.policy).valueOr({});
            const QList<StepRecord> steps = doneBefore(plan, StepKind::Clone);
            const auto move =
                std::ranges::find(steps, StepKind::PointTo, [](const StepRecord &one) { return one.step.kind; });
            return move == steps.end() ? Duration() : move->step.budget;
        };
        ChangeOrder order{u"relocate"_s, keyOf(u"a"_s), keyOf(u"b"_s)};
        QCOMPARE(budgetOf(order), Duration(5s));
        order.orderer = Orderer::RejoinOldMaster;
        QCOMPARE(budgetOf(order), Duration(15s));
    }

    void aThreadThatThePlanHasNotStoppedIsNotStarted()
    {
        C c;
        const Plan plan =
            planChange(snapshotOf(c.cluster()), {u"relocate"_s, keyOf(u"a"_s), keyOf(u"b"_s)}, c.policy).valueOr({});
        QList<StepRecord> steps = doneBefore(plan, StepKind::AwaitReceived);
        steps.first().prior = {{u"master"_s, u"m:3306"_s}, {u"receiver"_s, true}, {u"applier"_s, true}};
        const PendingRepair repair =
            repairsAfter({.plan = plan, .steps = steps, .unrestored = steps}).value(keyOf(u"a"_s));
        QVERIFY(repair.startsIoThread && !repair.startsSqlThread);
    }

    void aLaterPlanOverridesOnlyTheSettingThatItChanges()
    {
        PendingRepair repair = backBelowMaster();
        repair.delay = 60;
        const auto after = [&repair](StepKind kind) {
            Step step;
            step.kind = kind;
            return withoutOverridden(repair, {step});
        };
        QVERIFY(after(StepKind::FlushLogs) == repair);
        QVERIFY(!after(StepKind::StopReplication).startsIoThread && after(StepKind::StopReplication).source);
        QVERIFY(!after(StepKind::PointTo).source && after(StepKind::PointTo).delay);
        QVERIFY(!after(StepKind::SetDelay).delay && after(StepKind::SetDelay).startsIoThread);
    }

    void aRepairDoesOnlyWhatIsMissing()
    {
        C c;
        QCOMPARE(planned(c, "a", backBelowMaster()), u"");
        c.instance("a").replication.ioThread = ThreadState::Stopped;
        QCOMPARE(planned(c, "a", backBelowMaster()), u"start-replication");
        c.instance("a").replication.master = keyOf(u"b"_s);
        QCOMPARE(planned(c, "a", backBelowMaster()), u"point-to");
        PendingRepair movedByHand = backBelowMaster();
        movedByHand.interimSources.clear();
        QCOMPARE(planned(c, "a", movedByHand), u"");
    }

    void theOnlyCopyInARelayLogIsNotDiscarded()
    {
        C c;
        c.lose("m");
        c.instance("a").replication.gtidUse = GtidUse::None;
        PendingRepair repair{.master = keyOf(u"m"_s), .usesGtid = true, .received = C::upTo(11)};
        QVERIFY(planned(c, "a", repair).endsWith(u"is still applying its relay log"));
        repair.received = C::upTo(10);
        QCOMPARE(planned(c, "a", repair), u"change-gtid-use");
    }

    void noReplicaIsStartedBelowAMasterThatIsBeingReplaced()
    {
        C c;
        c.instance("a").replication.ioThread = ThreadState::Stopped;
        c.record.successor = keyOf(u"b"_s);
        QCOMPARE(planned(c, "a", backBelowMaster()), u"b:3306 is taking over, or has done so");
    }

    void onlyTheMasterBecomesWritableAndOnlyAlone()
    {
        C c;
        const PendingRepair repair{.master = keyOf(u"m"_s), .isWritable = true};
        c.instance("m").readOnly = true;
        QVERIFY(planned(c, "m", repair).endsWith(u"set-writeable"));
        QCOMPARE(planned(c, "a", repair), u"");
        c.instance("a").readOnly = false;
        c.instance("a").replication.master = {u"//m"_s, 3306};
        QVERIFY(!planned(c, "m", repair).contains(u"set-writeable"));
    }

    void anIoThreadIsRestartedIfItCannotReconnectSoonByItself()
    {
        const auto reconnects = [](const std::function<void(C &, Replication &)> &change) {
            C c;
            c.instance("a").replication.connectRetrySeconds = 1;
            change(c, c.instance("a").replication);
            const FleetSnapshot fleet = snapshotOf(c.cluster());
            const QList<RepairNeed> needs = repairNeedsOf(fleet, *fleet.find(keyOf(u"a"_s)), c.policy);
            return needs.size() == 1 && needs.first().kind == RepairKind::Reconnect;
        };
        const auto fail = [](Replication &link, int error, const QString &text) {
            link.ioThread = ThreadState::Other, link.lastIoErrno = error, link.lastIoError = text;
        };
        QVERIFY(!reconnects([](C &, Replication &) {}));
        QVERIFY(!reconnects([&](C &, Replication &link) { fail(link, 2003, {}); }));
        QVERIFY(reconnects([&](C &, Replication &link) { fail(link, 2003, {}), link.connectRetrySeconds = 60; }));
        QVERIFY(reconnects([&](C &, Replication &link) { fail(link, 2061, u"requires secure connection"_s); }));
        for (const qint64 uptime : {1, 5, 1000}) {
            QCOMPARE(reconnects([uptime](C &c, Replication &) {
                         c.server("a").observation.readUnchangedSince = at(-20s);
                         c.instance("m").binlog.file = u"binlog.000099"_s;
                         c.instance("m").uptimeSeconds = uptime;
                     }),
                     uptime == 5);
        }
    }

    void aPlanLeavesTheNewMasterToItsPolicyAfterThePromotion()
    {
        const Plan plan = failover();
        const auto activityBefore = [&plan](StepKind kind) {
            return activityOf({{{}, plan, doneBefore(plan, kind)}}, keyOf(u"a"_s));
        };
        QVERIFY(activityBefore(StepKind::SetWriteable).isBeforePromotion);
        QVERIFY(activityBefore(StepKind::SetWriteable).busy.contains(keyOf(u"b"_s)));
        QVERIFY(!activityBefore(StepKind::ResetReplication).isBeforePromotion);
        QVERIFY(activityBefore(StepKind::ResetReplication).mayChange(keyOf(u"a"_s)));
        QVERIFY(!activityBefore(StepKind::Clone).mayChange(keyOf(u"a"_s)));
        QVERIFY(activityBefore(StepKind::Clone).isMasterChangeOpen);
    }
};

BATON_TEST(TstPendingRepairs)
#include "tst_pendingrepairs.moc"
