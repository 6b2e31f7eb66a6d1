// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changes.h"
#include "model/planning/claims.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/repair/leftovers.h"
#include "model/planning/repair/repairneeds.h"
#include "model/planning/repair/repairplan.h"
#include "tests/support/testmain.h"
#include "tests/unit/durability/protectedcluster.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Each setting of a repair: when it is stored, how two repairs combine, and which step gives it back.
class TstRepairSettings : public QObject
{
    Q_OBJECT

    using C = ProtectedCluster;
    using enum StepKind;

    static inline const InstanceKey m = keyOf(u"m"_s), a = keyOf(u"a"_s), b = keyOf(u"b"_s), detached{u"//m"_s, 3306};

    static Step stepOn(const InstanceKey &target, StepKind kind, const InstanceKey &other = {},
                       const QString &text = {})
    {
        Step step;
        step.kind = kind, step.target = target, step.other = other, step.text = text;
        return step;
    }
    static StepRecord doneAfter(const Step &step, const QJsonObject &prior)
    {
        StepRecord record;
        record.step = step, record.prior = prior, record.state = StepState::Done;
        return record;
    }
    /// The repair of a step that could not be rolled back.
    static PendingRepair leftBy(const Step &step, const QJsonObject &prior, const Plan &plan = {})
    {
        const QList<StepRecord> steps{doneAfter(step, prior)};
        return repairsAfter({.plan = plan, .steps = steps, .unrestored = steps}).value(step.target);
    }
    static Plan failoverTo(const InstanceKey &successor, const QList<Step> &steps = {})
    {
        Plan plan;
        plan.kind = QString(kDeadMasterKind.toString());
        plan.oldMaster = m, plan.successor = successor, plan.stages = {Stage{{}, steps}};
        return plan;
    }

    /// Each step with its other server, its text and the threads that it starts; or the code of the refusal.
    static QString textOf(const Result<Plan> &plan)
    {
        QStringList steps;
        for (const Stage &stage : plan.valueOr({}).stages) {
            for (const Step &step : stage.steps) {
                const QString threads = step.starts == Threads::Receiver ? u"io"_s
                    : step.starts == Threads::Applier                    ? u"sql"_s
                    : step.starts == Threads::None                       ? u"none"_s
                                                                         : QString();
                const QString text = step.kind == StartReplication ? QString() : step.text;
                steps << QStringList{toString(step.kind), step.other.host, text, threads}.join(u' ').simplified();
            }
        }
        return plan.ok() ? steps.join(u", ") : QString(plan.error().message);
    }
    static QString planned(const Cluster &cluster, const InstanceKey &server, const PendingRepair &repair)
    {
        const ChangeOrder order = automaticOrder(Orderer::Baton, kRepairCommand.toString(), server);
        return textOf(planRepair(snapshotOf(cluster), order, {}, repair));
    }
    static PendingRepair backFromB()
    {
        return {.master = m, .source = m, .interimSources = {b}, .isRollback = true, .startsIoThread = true};
    }

private Q_SLOTS:
    void aRollbackLeavesTheSourceThatTheServerHadAndThoseItMayHave()
    {
        const QJsonObject belowMaster{{u"master"_s, m.toString()}};
        QCOMPARE(leftBy(stepOn(a, PointTo, b), belowMaster).interimSources, QList{b});
        QCOMPARE(leftBy(stepOn(a, DetachMasterHost), belowMaster).interimSources, QList{detached});
        QCOMPARE(leftBy(stepOn(a, ReattachMasterHost), {{u"master"_s, detached.toString()}}).interimSources, QList{m});
        QVERIFY(leftBy(stepOn(a, StopReceiver), belowMaster) == (PendingRepair{.source = m, .isRollback = true}));
        QVERIFY(leftBy(stepOn(a, StopReceiver), {{u"receiver"_s, true}}) == PendingRepair()); // it had no source
        QVERIFY(leftBy(stepOn(a, PointTo, b), {}) == PendingRepair());                        // it was never reached
        QCOMPARE(leftBy(stepOn(a, Drain), {{u"master"_s, m.toString()}, {u"delay"_s, 60}}).delay, 60);
        QCOMPARE(leftBy(stepOn(a, SetDelay), belowMaster).delay, 0);
        QVERIFY(leftBy(stepOn(a, PointTo, b), belowMaster).source == m);
    }

    void eachServerGetsOnlyItsOwnSteps()
    {
        const QList<StepRecord> steps{doneAfter(stepOn(a, PointTo, b), {{u"master"_s, m.toString()}}),
                                      doneAfter(stepOn(b, SetDelay), {{u"master"_s, m.toString()}})};
        const Repairs repairs = repairsAfter({.plan = Plan(), .steps = steps, .unrestored = steps});
        QVERIFY(!repairs[a].delay && repairs[b].interimSources.isEmpty());
    }

    void semiSyncIsGivenBackOnlyWithoutAPolicyAndNotToAReadOnlyMaster()
    {
        const Step ofMaster = stepOn(m, ChangeSemiSync, {}, u"master off"_s);
        const QJsonObject wasOn{{u"semiSyncMaster"_s, true}, {u"semiSyncReplica"_s, true}};
        QVERIFY(leftBy(ofMaster, wasOn) == PendingRepair{.semiSyncMaster = true});
        QVERIFY(leftBy(stepOn(m, ChangeSemiSync, {}, u"replica off"_s), wasOn)
                == PendingRepair{.semiSyncReplica = true});
        QVERIFY(leftBy(ofMaster, {{u"semiSyncMaster"_s, true}, {u"readOnly"_s, true}}) == PendingRepair());
        Plan managed;
        managed.managedMasters = {m};
        QVERIFY(leftBy(ofMaster, wasOn, managed) == PendingRepair());
    }

    void onlyTheOldMasterIsMadeWritableAgainAndOnlyIfItsCandidateResponds()
    {
        Plan plan = failoverTo(a);
        plan.peers = {{m, false, true}, {a, false, true}, {b, false, false}};
        const QJsonObject wasWritable{{u"readOnly"_s, false}, {u"master"_s, b.toString()}};
        QVERIFY(leftBy(stepOn(m, SetReadOnly), wasWritable, plan)
                == (PendingRepair{.master = m, .isWritable = true, .mustRespond = {a}}));
        QVERIFY(leftBy(stepOn(b, SetReadOnly), wasWritable, plan) == PendingRepair());
    }

    void aReplicaThatMissedItsNewMasterGetsItLater()
    {
        Plan plan = failoverTo(a, {stepOn(b, Fetch, a), stepOn(b, PointTo, a), stepOn(m, Attach, a)});
        const QList<StepRecord> steps{doneAfter(stepOn(b, Fetch, keyOf(u"c"_s)), {}),
                                      doneAfter(stepOn(b, Drain, b), {})};
        const Repairs repairs = repairsAfter({.plan = plan, .isSuccessful = true, .steps = steps});
        QVERIFY(repairs[b].source == a && repairs[b].startsIoThread && repairs[b].startsSqlThread);
        QCOMPARE(repairs[b].interimSources, (QList{m, detached, keyOf(u"c"_s), InstanceKey{u"//c"_s, 3306}}));
        QCOMPARE(repairs[m].interimSources, QList{InstanceKey()});
        QCOMPARE(repairsAfter({.plan = plan, .isSuccessful = true, .left = {b}}).keys(), QList{m});
        QVERIFY(repairsAfter({.plan = plan}).isEmpty());
    }

    void underAPolicyALostReplicaIsRepointedAndStaysStopped()
    {
        Plan plan = failoverTo(a, {stepOn(b, DetachMasterHost)});
        plan.replicas.emplaceBack().key = b;
        plan.replicas.last().fate = ReplicaFate::Lost;
        const PlanEnd end{.plan = plan, .isSuccessful = true, .steps = {doneAfter(stepOn(b, DetachMasterHost), {})}};
        QVERIFY(repairsAfter(end).isEmpty());
        plan.masterChange.insert(u"needsProof", true);
        const PendingRepair repair = repairsAfter(end).value(b);
        QVERIFY(repair.source == a && !repair.startsIoThread && !repair.startsSqlThread);
    }

    void aRejoinThatHasSetNoSourceLeavesNothing()
    {
        Plan plan;
        plan.order.command = u"rejoin"_s;
        QVERIFY(leftBy(stepOn(a, SetReadOnly), {{u"readOnly"_s, false}}, plan) == PendingRepair());
    }

    void aLaterPlanOverridesGtidSemiSyncAndReadOnlySeparately()
    {
        const auto left = [](StepKind kind, const QString &text = {}) {
            const PendingRepair all{
                .usesGtid = true, .semiSyncMaster = true, .semiSyncReplica = true, .isWritable = true};
            const PendingRepair r = withoutOverridden(all, {stepOn(a, kind, {}, text)});
            return QList{r.usesGtid, r.semiSyncMaster.has_value(), r.semiSyncReplica.has_value(), r.isWritable};
        };
        QCOMPARE(left(ChangeGtidUse), (QList{false, true, true, true}));
        QCOMPARE(left(ChangeSemiSync, u"master on"_s), (QList{true, false, true, true}));
        QCOMPARE(left(ChangeSemiSync, u"replica on"_s), (QList{true, true, false, true}));
        QCOMPARE(left(SetReadOnly), (QList{true, true, true, false}));
    }

    void ofTwoRepairsTheEarlierKnowsTheOriginalSettings()
    {
        const PendingRepair later{
            .master = m, .source = b, .interimSources = {b, a}, .isWritable = true, .mustRespond = {a}};
        const PendingRepair both = combinedRepair(backFromB(), later);
        QVERIFY(both.source == m && both.isRollback && both.startsIoThread && both.isWritable);
        QCOMPARE(both.interimSources, (QList{b, a}));
        QVERIFY(combinedRepair({.master = m, .interimSources = {detached}}, later) == later);
        QCOMPARE(combinedRepair(later, backFromB()).mustRespond, QList{a});
        QVERIFY(combinedRepair({.master = b, .delay = 60}, later) == later); // the cluster has another master
    }

    void onlyThreadsThatHaveStoppedWithoutAnErrorAreStarted()
    {
        C c;
        const PendingRepair repair{.master = m, .source = m, .startsIoThread = true, .startsSqlThread = true};
        c.builder.find(u"a"_s).threads(ThreadState::Stopped, ThreadState::Stopped);
        QCOMPARE(planned(c.cluster(), a, repair), u"start-replication");
        c.instance("a").replication.lastIoErrno = 1236;
        QCOMPARE(planned(c.cluster(), a, repair), u"start-replication sql");
        c.instance("a").replication.lastSqlErrno = 1062;
        QCOMPARE(planned(c.cluster(), a, repair), u"");
    }

    void aRelayLogIsKeptIfItsSourceHasPurgedIt()
    {
        C c;
        Replication &link = c.instance("a").replication;
        link.sqlThread = ThreadState::Stopped, link.lastSqlErrno = 1594, link.retrievedGtid = C::upTo(12);
        const auto reset = [&c] { return textOf(planChange(snapshotOf(c.cluster()), {u"rejoin"_s, a}, c.policy)); };
        c.instance("m").gtidPurged = c.instance("a").gtidExecuted;
        QVERIFY2(reset().endsWith(u"start-replication"), qPrintable(reset()));
        c.instance("m").gtidPurged = c.instance("b").gtidPurged = C::upTo(11);
        QVERIFY2(reset().contains(u"the relay log of a:3306 is kept"), qPrintable(reset()));
        link.master = b;
        QVERIFY(planned(c.cluster(), a, backFromB()).contains(u"the relay log of a:3306 is kept"));
    }

    void aReplicaMovesBackOnlyIfThatLosesNothing()
    {
        C c;
        Replication &link = c.instance("a").replication;
        link.master = b, link.ioThread = link.sqlThread = ThreadState::Stopped;
        QCOMPARE(planned(c.cluster(), a, backFromB()), u"point-to m io");
        link.retrievedGtid = C::upTo(12);
        QCOMPARE(planned(c.cluster(), a, backFromB()), u"point-to m io");
        c.lose("b");
        QVERIFY(planned(c.cluster(), a, backFromB()).endsWith(u"its master is unreachable and cannot send it again"));
        link.gtidUse = GtidUse::None;
        QCOMPARE(planned(c.cluster(), a, backFromB()), u"start-replication io");
    }

    void eachKindOfSourceHasItsStep()
    {
        C c;
        QVERIFY(planned(c.cluster(), a, {.master = m, .source = detached, .interimSources = {m}}).contains(u"detach"));
        QCOMPARE(planned(c.cluster(), a, {.master = a, .source = InstanceKey(), .interimSources = {m}}),
                 u"reset-replication");
        QCOMPARE(planned(c.cluster(), a, {.master = m, .source = keyOf(u"forgotten"_s), .interimSources = {m}}), u"");
        QVERIFY(planned(c.cluster(), a, {.master = b, .source = b, .interimSources = {m}}).contains(u"point-to b"));
        c.instance("a").replication.master = detached;
        QVERIFY(planned(c.cluster(), a, {.master = m, .source = m, .interimSources = {detached}, .isRollback = true})
                    .contains(u"reattach"));
        c.instance("a").replication = {};
        const PendingRepair ofOldMaster{.master = m, .source = m, .interimSources = {{}}, .startsSqlThread = true};
        QVERIFY2(planned(c.cluster(), a, ofOldMaster).contains(u"attach m sql"),
                 qPrintable(planned(c.cluster(), a, ofOldMaster)));
    }

    void belowAReplacedMasterOnlyALowerReplicaKeepsItsRepair()
    {
        C c;
        c.builder.find(u"a"_s).below(u"b"_s).threads(ThreadState::Stopped, ThreadState::Running);
        c.server("m").marks.tags.insert(kLostTag.toString(), {});
        QCOMPARE(planned(c.cluster(), a, backFromB()), u"start-replication io");
        QCOMPARE(planned(c.cluster(), a, {.master = m, .source = m, .startsIoThread = true}), u"");
        QCOMPARE(planned(c.cluster(), b, {.master = m, .source = m, .delay = 60}), u"");
    }

    void delayAndSemiSyncReturnOnlyWhereTheyDiffer()
    {
        C c;
        QCOMPARE(planned(c.cluster(), a, {.master = m, .delay = 60}), u"set-delay 60");
        QCOMPARE(planned(c.cluster(), a, {.master = m, .delay = 0}), u"");
        QCOMPARE(planned(c.cluster(), m, {.master = m, .delay = 60}), u"");
        const PendingRepair semiSync{.master = m, .semiSyncMaster = true, .semiSyncReplica = false};
        QCOMPARE(planned(c.cluster(), a, semiSync), u""); // the policy decides
        c.server("m").marks.record = {};
        QCOMPARE(planned(c.builder.cluster(), a, semiSync),
                 u"change-semi-sync master on, change-semi-sync replica off");
        QCOMPARE(planned(c.builder.cluster(), a, {.master = m, .semiSyncMaster = false, .semiSyncReplica = true}), u"");
    }

    void aMasterBecomesWritableOnlyAfterAskingWhoMayHaveBeenPromoted()
    {
        C c;
        c.instance("m").readOnly = true;
        const PendingRepair repair{.master = m, .isWritable = true, .mustRespond = {a, keyOf(u"forgotten"_s)}};
        const ChangeOrder order = automaticOrder(Orderer::Baton, kRepairCommand.toString(), m);
        QList<InstanceKey> asked;
        for (const Peer &peer : planRepair(snapshotOf(c.cluster()), order, {}, repair).valueOr({}).peers) {
            if (peer.mustRespond)
                asked << peer.key;
        }
        QCOMPARE(asked, QList{a});
        c.server("a").isCoMaster = true, c.instance("a").readOnly = false;
        QCOMPARE(planned(c.cluster(), m, repair), u"");
    }

    void anIoThreadIsStoppedFirstOnlyOnADeadConnection()
    {
        C c;
        const auto reconnect = [&c] {
            const ChangeOrder order = automaticOrder(Orderer::Baton, kReconnectCommand.toString(), a);
            const Result<Plan> plan = planReconnect(snapshotOf(c.cluster()), order, {});
            return u"%1: %2"_s.arg(plan->stages.size()).arg(textOf(plan));
        };
        QCOMPARE(reconnect(), u"0: ");
        c.server("a").observation.readUnchangedSince = at(-20s);
        c.instance("m").binlog.file = u"bin.000002"_s, c.instance("m").uptimeSeconds = 5;
        QCOMPARE(reconnect(), u"2: stop-receiver, start-replication");
        c.builder.find(u"a"_s).threads(ThreadState::Other, ThreadState::Running).ioError(2003);
        QCOMPARE(reconnect(), u"1: start-replication");
    }

    void aDamagedRelayLogIsResetOnlyIfTheSourceCanSendItAgain()
    {
        C c;
        c.builder.find(u"a"_s).threads(ThreadState::Stopped, ThreadState::Stopped);
        const auto rejoin = [&c] { return planChange(snapshotOf(c.cluster()), {u"rejoin"_s, a}, c.policy); };
        QCOMPARE(textOf(rejoin()), u"await-received m, start-replication");
        QCOMPARE(rejoin()->stages.size(), 2);
        c.server("m").observation.past.lostGtids = C::upTo(1);
        QVERIFY(textOf(rejoin()).endsWith(u"has lost GTIDs that its replicas have"));
    }

    void anIoThreadThatHasGivenUpIsRestartedUnlessAnOperatorStoppedIt()
    {
        const auto reconnects = [](ThreadState sqlThread, const QString &error) {
            C c;
            c.builder.find(u"a"_s).threads(ThreadState::Stopped, sqlThread).ioError(2003, error);
            const FleetSnapshot fleet = snapshotOf(c.cluster());
            const QList<RepairNeed> needs = repairNeedsOf(fleet, *fleet.find(a), c.policy);
            return needs.size() == 1 && needs.first().kind == RepairKind::Reconnect;
        };
        QVERIFY(reconnects(ThreadState::Running, u"This was attempt 10/10"_s));
        QVERIFY(!reconnects(ThreadState::Running, u"This was attempt 3/10"_s));
        QVERIFY(!reconnects(ThreadState::Stopped, u"This was attempt 10/10"_s));
    }

    void aDelayThatHasToWaitDoesNotHoldUpTheThreads()
    {
        C c;
        c.builder.find(u"a"_s).threads(ThreadState::Stopped, ThreadState::Running);
        QCOMPARE(planned(c.cluster(), a,
                         {.master = m, .source = m, .startsIoThread = true, .delay = 60, .received = C::upTo(12)}),
                 u"start-replication io");
    }

    void noRepairIsNeededByAServerThatIsDownOrThatAJobRestarts()
    {
        C c;
        const auto need = [&c] {
            const FleetSnapshot fleet = snapshotOf(c.cluster());
            const QList<RepairNeed> needs = repairNeedsOf(fleet, *fleet.find(a), c.policy);
            return needs.isEmpty() ? std::nullopt : std::optional(needs.first().kind);
        };
        c.builder.find(u"a"_s).threads(ThreadState::Stopped, ThreadState::Running);
        QVERIFY(!need());
        c.instance("a").replication.sqlThread = ThreadState::Stopped;
        QVERIFY(!need());
        c.server("a").observation.past.wasInterrupted = true;
        QVERIFY(need() == RepairKind::ResetRelayLog);
        c.record.isRestored = true;
        QVERIFY(!need());
        c.server("a").marks.record = SharedRecord(ServerRecord{.repair = backFromB()});
        QVERIFY(need() == RepairKind::Stored);
        c.server("a").marks.tags.insert(claimTag(ClaimKind::Restart), u"job 7"_s);
        QVERIFY(!need());
        c.server("a").marks.tags.clear();
        c.lose("a");
        QVERIFY(!need());
    }

    void aMoveThatWasNotRolledBackIsCompletedIfItLedToTheNewMaster()
    {
        const auto sourceAfter = [](const InstanceKey &from, const InstanceKey &to, bool isSuccessful) {
            const QList<StepRecord> steps{doneAfter(stepOn(b, PointTo, to), {{u"master"_s, from.toString()}})};
            return repairsAfter({failoverTo(a), isSuccessful, steps, steps}).value(b).source;
        };
        const InstanceKey other = keyOf(u"c"_s);
        QVERIFY(sourceAfter(m, a, true) == a);
        QVERIFY(sourceAfter(m, a, false) == m);
        QVERIFY(sourceAfter(m, other, true) == m);
        QVERIFY(sourceAfter(other, a, true) == other);
    }

    void aPromotionLeavesReadOnlyAndSemiSyncToRepairsOnlyWithoutAPolicy()
    {
        Plan plan = failoverTo(a, {stepOn(a, SetWriteable), stepOn(m, ChangeSemiSync, {}, u"master off"_s)});
        const PlanEnd end{.plan = plan, .isSuccessful = true};
        QVERIFY(repairsAfter(end)
                == (Repairs{{a, {.master = a, .isWritable = true}}, {m, {.master = a, .semiSyncMaster = false}}}));
        plan.masterChange.insert(u"needsProof", true);
        QVERIFY(repairsAfter(end).isEmpty());
    }

    void semiSyncThatBatonHasSwitchedOnByItselfIsNotTakenBack()
    {
        Plan plan;
        plan.order.command = u"enable-semi-sync-master"_s;
        const auto left = [&plan] { return leftBy(stepOn(m, EnableSemiSync), {{u"semiSyncMaster"_s, false}}, plan); };
        QVERIFY(left() == PendingRepair{.semiSyncMaster = false});
        plan.order.orderer = Orderer::Baton;
        QVERIFY(left() == PendingRepair());
    }

    void anotherSourceBetweenTwoStepsIsSomebodyElsesUnlessTheFirstHasSetIt()
    {
        const auto found = [](const InstanceKey &server, StepKind kind, const InstanceKey &source) {
            return doneAfter(stepOn(server, kind), {{u"master"_s, source.toString()}});
        };
        QVERIFY(isRepointedBetween({found(a, StopReceiver, m), found(a, Drain, b)}, a));
        QVERIFY(!isRepointedBetween({found(a, StopReceiver, m), found(b, Drain, a), found(a, Drain, m)}, a));
        QVERIFY(!isRepointedBetween({found(a, Fetch, m), found(a, Drain, b)}, a));
    }

    void noReplicaIsTakenFromASourceThatMayBeAMaster()
    {
        C c;
        const QString refusal = u"a:3306 replicates from b:3306, which may be a master"_s;
        c.instance("a").replication.master = b;
        c.instance("b").replication = {};
        QCOMPARE(planned(c.cluster(), a, backFromB()), u"point-to m");
        c.instance("b").readOnly = false;
        QCOMPARE(planned(c.cluster(), a, backFromB()), refusal);
        c.instance("b").readOnly = true, c.lose("b"); // only the replica reaches it
        QCOMPARE(planned(c.cluster(), a, backFromB()), refusal);
    }

    void aMariaDbThatWasAheadOfItsSourceConnectsOnceThatHasCaughtUp()
    {
        C c;
        const PendingRepair repair{.master = m, .source = b, .startsIoThread = true};
        c.builder.find(u"m"_s).mariaDb(u"0-1-10"_s), c.builder.find(u"b"_s).mariaDb(u"0-1-8"_s);
        c.builder.find(u"a"_s)
            .below(u"b"_s)
            .mariaDb(u"0-1-10"_s)
            .threads(ThreadState::Stopped, ThreadState::Running)
            .ioError(1236);
        QCOMPARE(planned(c.cluster(), a, repair), u"b:3306 is still applying its relay log");
        c.instance("b").gtidExecuted = u"0-1-10"_s;
        QCOMPARE(planned(c.cluster(), a, repair), u"start-replication io");
        c.instance("a").gtidExecuted = u"0-1-11"_s; // not even the master has that
        QCOMPARE(planned(c.cluster(), a, repair), u"");
    }

    void anOldMasterWhoseSuccessorWasReplacedIsAttachedToTheNextOne()
    {
        C c;
        c.instance("a").replication = {};
        c.server("b").marks.tags.insert(kLostTag.toString(), {});
        Cluster cluster = c.cluster();
        const PendingRepair repair{.master = b, .source = b, .interimSources = {{}}, .startsSqlThread = true};
        QCOMPARE(planned(cluster, a, repair), u"");
        cluster.formerNames = {b.toString()};
        QVERIFY2(planned(cluster, a, repair).contains(u"attach m sql"), qPrintable(planned(cluster, a, repair)));
    }
};

BATON_TEST(TstRepairSettings)
#include "tst_repairsettings.moc"
