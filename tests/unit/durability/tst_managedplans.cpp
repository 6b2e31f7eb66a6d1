// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/masterchange.h"
#include "model/planning/changes/changes.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/failover/masterrepair.h"
#include "tests/support/testmain.h"
#include "tests/unit/durability/protectedcluster.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What the planners do differently under a durability policy.
class TstManagedPlans : public QObject
{
    Q_OBJECT

    using C = ProtectedCluster;

    static Result<Plan> change(C &c, const QString &command, const char *server, const char *destination = nullptr)
    {
        const InstanceKey to = destination ? c.server(destination).key() : InstanceKey();
        return planChange(snapshotOf(c.cluster()), {command, c.server(server).key(), to}, c.policy);
    }

    static Result<Plan> failover(C &c, bool acceptsLoss = false)
    {
        c.lose("m");
        FailoverTerms terms;
        terms.acceptsLoss = acceptsLoss;
        return planDeadMaster(c.cluster(), keyOf(u"m"_s), c.policy, PlanPhase::Whole, terms);
    }

    static QString refusalOf(const Result<Plan> &plan) { return plan.ok() ? QString() : QString(plan.error().message); }

    /// The steps of these kinds up to the promotion. `!` marks one whose failure ends the plan.
    static QString stepsOf(const Plan &plan, const QList<StepKind> &kinds)
    {
        QStringList steps;
        for (const Stage &stage : plan.stages) {
            for (const Step &step : stage.steps) {
                if (kinds.contains(step.kind))
                    steps << u"%1 %2%3"_s.arg(toString(step.kind), step.target.host,
                                              step.onFailure == OnFailure::Abort ? u"!"_s : QString());
            }
            if (stage.pointOfNoReturn)
                break;
        }
        return steps.join(u", ");
    }

    static inline const QList<StepKind> kFencing{StepKind::RecordAcknowledgers, StepKind::DetachMasterHost,
                                                 StepKind::PointTo, StepKind::ChangeSemiSync};

private Q_SLOTS:
    void aFailoverTakesEveryRecordedReplicaAwayBeforeThePromotion()
    {
        C c;
        const Result<Plan> plan = failover(c);
        QCOMPARE(refusalOf(plan), QString());
        QCOMPARE(stepsOf(*plan, kFencing), u"record-acknowledgers a!, detach-master-host a!, point-to b!");
        const MasterChange records = masterChangeFrom(plan->masterChange);
        QVERIFY(records.needsProof && records.from.successor == keyOf(u"a"_s));
        QCOMPARE(records.to.replicas.keys(), QList{keyOf(u"b"_s)});
        QCOMPARE(records.to.required, C::upTo(10));
        QCOMPARE(records.from.required, C::upTo(10));
        QCOMPARE(plan->unknownLoss, std::optional(QString()));
    }

    void aSwitchoverPassesOverAReplicaThatFiltersOutWrites()
    {
        const QString automatic = u"graceful-master-takeover-auto"_s;
        for (const bool skips : {true, false}) {
            C c;
            (skips ? c.instance("a").skipsMarkedEvents : c.server("a").observation.past.filtersBinlog) = true;
            QCOMPARE(change(c, automatic, "m").valueOr({}).successor, keyOf(u"b"_s));
            QVERIFY(refusalOf(change(c, automatic, "m", "a")).contains(u"filters out part of the data"));
            const Plan forced = change(c, u"force-master-takeover"_s, "m", "a").valueOr({});
            QVERIFY(forced.unknownLoss.value_or(QString()).contains(u"filters out part of the data"));
            c.server("b").observation.past.filtersBinlog = true;
            QCOMPARE(change(c, automatic, "m", "a").ok(), !skips);
        }
    }

    void aReplicaThatCannotFollowIsDetached()
    {
        C c;
        c.instance("b").version = ServerVersion::parse(u"5.7.44"_s);
        c.server("b").marks.promotionRule = PromotionRule::MustNot;
        const Result<Plan> plan = failover(c);
        QCOMPARE(refusalOf(plan), QString());
        QVERIFY(stepsOf(*plan, kFencing).contains(u"detach-master-host b!"));
        QVERIFY(plan->warnings.join(u" ").contains(u"a:3306 will commit alone"));
    }

    void aPersonWhoAcceptsTheLossIsToldWhatIsUnknown()
    {
        C c;
        c.lose("b");
        QVERIFY(refusalOf(failover(c))
                    .contains(u"or b:3306 without a restart, which can delete the relay log; copy that first. "
                              "To accept the loss, and the risk of a second master"));
        const Result<Plan> plan = failover(c, true);
        QCOMPARE(refusalOf(plan), QString());
        QVERIFY(!masterChangeFrom(plan->masterChange).needsProof);
        QVERIFY(plan->unknownLoss.value_or(QString()).contains(u"may be only on b:3306"));
        QVERIFY(plan->warnings.join(u" ").contains(u"two masters"));
    }

    void aReplicaThatHasLeftIsNotCalledUnreachable()
    {
        C c;
        c.record.replicas.insert(keyOf(u"x"_s), {9, C::kStartedAt});
        QVERIFY(refusalOf(failover(c))
                    .contains(u"x:3306, which could acknowledge and has left the cluster. Bring m:3306 back."));
    }

    void whatAMySqlMasterHadCommittedIsRequired()
    {
        C c;
        c.instance("m").gtidExecuted = C::upTo(12);
        QVERIFY(refusalOf(failover(c)).contains(u"that m:3306 had committed"));
    }

    void maxLostTransactionsIsIgnored()
    {
        C c;
        c.policy.mostLostTransactions = 1000;
        c.lose("b");
        QVERIFY(!failover(c).ok());
    }

    void aSwitchoverRecordsAndDetachesBeforeThePromotion()
    {
        C c;
        c.record.acrossDataCenters = c.instance("m").semiSync.replicaEnabled = true;
        c.instance("m").dataCenter = u"east"_s;
        c.instance("a").dataCenter = c.instance("b").dataCenter = u"west"_s;
        const Result<Plan> plan = change(c, u"graceful-master-takeover-auto"_s, "m", "a");
        QCOMPARE(refusalOf(plan), QString());
        QVERIFY2(
            stepsOf(*plan, kFencing).endsWith(u"record-acknowledgers a!, change-semi-sync b!, detach-master-host a!"),
            qPrintable(stepsOf(*plan, kFencing)));
        const MasterChange records = masterChangeFrom(plan->masterChange);
        QCOMPARE(records.to.replicas.keys(), QList{keyOf(u"m"_s)});
        QCOMPARE(stepsOf(*plan, {StepKind::Attach}), u"attach m!");
        QCOMPARE(records.from.successor, keyOf(u"a"_s));
    }

    void aSwitchoverNeverLeavesTheNewMasterAlone()
    {
        C c;
        c.instance("b").replication.sqlDelay = 60;
        QVERIFY(
            refusalOf(change(c, u"graceful-master-takeover"_s, "m", "a")).contains(u"no replica could acknowledge"));
        QCOMPARE(refusalOf(change(c, u"graceful-master-takeover-auto"_s, "m", "a")), QString());
        c.instance("m").logReplicaUpdates = false;
        QCOMPARE(refusalOf(change(c, u"force-master-takeover"_s, "m", "a")), QString());
        c.record.policy = DurabilityPolicy::Strict;
        QVERIFY(refusalOf(change(c, u"force-master-takeover"_s, "m", "a")).contains(u"no replica could acknowledge"));
    }

    void aChangeOfAReplicaKeepsTheRecordOfItsMaster()
    {
        C c;
        for (const Result<Plan> &plan : {change(c, u"stop-replica"_s, "a"), change(c, u"relocate"_s, "a", "b")})
            QCOMPARE(plan.valueOr({}).managedMasters, QList{keyOf(u"m"_s)});
        c.instance("a").replication.master = keyOf(u"b"_s);
        QCOMPARE(change(c, u"relocate"_s, "a", "m").valueOr({}).managedMasters, QList{keyOf(u"m"_s)});
    }

    void aChangeThatLeavesAnAcknowledgingReplicaNeedsNoPreparation()
    {
        C c;
        const Plan plan = change(c, u"relocate"_s, "a", "b").valueOr({});
        QCOMPARE(stepsOf(plan, kFencing), u"point-to a!");
        QVERIFY(plan.warnings.isEmpty());
    }

    void anotherReplicaAcknowledgesBeforeTheLastOneLeaves()
    {
        C c;
        c.instance("b").semiSync.replicaEnabled = c.instance("b").semiSync.replicaStatus = false;
        c.record.policy = DurabilityPolicy::Strict;
        QCOMPARE(stepsOf(change(c, u"relocate"_s, "a", "b").valueOr({}), kFencing),
                 u"change-semi-sync b!, point-to a!");
        QCOMPARE(stepsOf(change(c, u"stop-replica"_s, "a").valueOr({}), kFencing), u"change-semi-sync b");
    }

    void aServerInMaintenanceIsNotChangedToKeepCommitsFlowing()
    {
        C c;
        c.instance("b").semiSync.replicaEnabled = c.instance("b").semiSync.replicaStatus = false;
        QVERIFY(change(c, u"relocate"_s, "a", "b").valueOr({}).warnings.isEmpty());
        QCOMPARE(stepsOf(change(c, u"restart-replica"_s, "a").valueOr({}), kFencing), u"");
        c.server("b").marks.inMaintenance = true;
        QCOMPARE(stepsOf(change(c, u"stop-replica"_s, "a").valueOr({}), kFencing), u"change-semi-sync m");
        c.server("m").marks.inMaintenance = true;
        const Plan plan = change(c, u"stop-replica"_s, "a").valueOr({});
        QCOMPARE(stepsOf(plan, kFencing), u"");
        QCOMPARE(plan.warnings,
                 (QStringList{u"m:3306 will commit alone until a replica can acknowledge"_s,
                              u"until then, Baton does not replace m:3306 if it fails"_s}));
    }

    void theLastRemoteReplicaLeavesOnlyUnderLossless()
    {
        C c;
        c.record.acrossDataCenters = true;
        c.instance("m").dataCenter = c.instance("b").dataCenter = u"east"_s;
        c.instance("a").dataCenter = u"west"_s;
        c.instance("b").semiSync.replicaEnabled = c.instance("b").semiSync.replicaStatus = false;
        const Plan plan = change(c, u"relocate"_s, "a", "b").valueOr({});
        QCOMPARE(stepsOf(plan, kFencing), u"change-semi-sync b!, point-to a!");
        QVERIFY(plan.warnings.join(u" ").contains(u"cannot fail over if that data centre is lost"));
        c.record.policy = DurabilityPolicy::Strict;
        QVERIFY(refusalOf(change(c, u"relocate"_s, "a", "b")).contains(u"no replica could acknowledge"));
        QVERIFY(change(c, u"stop-replica"_s, "a").valueOr({}).warnings.join(u" ").contains(u"will wait"));
    }

    void strictRefusesToMakeTheLastReplicaUnfit()
    {
        C c;
        c.record.policy = DurabilityPolicy::Strict;
        c.instance("b").semiSync.replicaEnabled = c.instance("b").semiSync.replicaStatus = false;
        c.instance("b").replication.sqlDelay = 60;
        ChangeOrder delay{u"delay-replication"_s, keyOf(u"a"_s)};
        delay.value = u"30"_s;
        QVERIFY(
            refusalOf(planChange(snapshotOf(c.cluster()), delay, c.policy)).contains(u"no replica could acknowledge"));
        QVERIFY(refusalOf(change(c, u"disable-gtid"_s, "a")).contains(u"no replica could acknowledge"));
    }

    void withoutAnotherReplicaTheMasterGoesOnAloneFirst()
    {
        C c;
        c.instance("b").semiSync.replicaEnabled = c.instance("b").semiSync.replicaStatus = false;
        c.instance("b").replication.sqlDelay = 60;
        const Plan plan = change(c, u"stop-replica"_s, "a").valueOr({});
        QCOMPARE(stepsOf(plan, kFencing), u"change-semi-sync m");
        QVERIFY(plan.warnings.join(u" ").contains(u"m:3306 will commit alone"));
        const Step &first = plan.stages.first().steps.first();
        QVERIFY(recordBeforeStep(c.record, first.target, plan, first, c.instance("m"))->phase
                == DurabilityPhase::Alone);
        c.record.successor = keyOf(u"a"_s);
        QVERIFY(!recordBeforeStep(c.record, first.target, plan, first, c.instance("m")).ok());
    }

    void nothingElseDecidesAboutSemiSync()
    {
        C c;
        QVERIFY(refusalOf(change(c, u"make-co-master"_s, "a")).contains(u"durability policy"));
        QVERIFY(refusalOf(planSemiSync(c.cluster(), keyOf(u"m"_s), c.policy, PlanPhase::Whole, {}))
                    .contains(u"durability policy"));
    }

    void aRestartedMasterIsMadeWritableUnlessItIsReplaced()
    {
        C c;
        c.instance("m").readOnly = true;
        const auto repair = [&c] {
            return planNonWriteableMaster(c.cluster(), keyOf(u"m"_s), c.policy, PlanPhase::Whole, {});
        };
        QCOMPARE(repair().valueOr({}).managedMasters, QList{keyOf(u"m"_s)});
        c.record.successor = keyOf(u"a"_s);
        QVERIFY(refusalOf(repair()).contains(u"another server took over"));
    }
};

BATON_TEST(TstManagedPlans)
#include "tst_managedplans.moc"
