// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/membership/clusterrecord.h"
#include "model/planning/claims.h"
#include "model/planning/failover/planners.h"
#include "tests/unit/decisions/planscenario.h"

#include <QRandomGenerator>
#include <QSet>

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

class TstDeadMaster : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theDrainWaitsAsLongAsConfigured()
    {
        FleetBuilder fleet;
        build(fleet);
        Policy policy;
        policy.drainTimeout = 77s; // InstanceBulkOperationsWaitTimeoutSeconds
        const Result<Plan> plan = planned(fleet, policy, PlanPhase::Whole);
        QVERIFY(plan.ok());
        int drains = 0;
        for (const Stage &stage : plan->stages) {
            for (const Step &step : stage.steps) {
                if (step.kind == StepKind::Drain && step.budget == 77s)
                    ++drains;
            }
        }
        QCOMPARE(drains, 1);
    }

    void aRepeatedFailoverKeepsTheFormerNames()
    {
        FleetBuilder fleet;
        build(fleet);
        const QStringList names{u"m:3306"_s, u"first:3306"_s};
        Cluster cluster = fleet.cluster();
        cluster.formerNamesWithin.insert(u"a:3306"_s, names);
        cluster.record =
            std::make_shared<const ClusterRecord>(ClusterRecord{.master = keyOf(a), .changed = Wall::max()});
        QCOMPARE(planDeadMaster(cluster, keyOf(m), {}, PlanPhase::Whole, {}).valueOr({}).formerClusterNames, names);
    }

    /// `m` replicates from a server that Baton does not watch.
    static void feed(FleetBuilder &fleet, bool readOnly)
    {
        build(fleet);
        fleet.find(m).below(u"elsewhere"_s).with([readOnly](Server &one) {
            one.depth = 0;
            one.instance.readOnly = readOnly;
        });
    }

    void aMasterThatIsFedLeavesThatToItsSuccessor()
    {
        FleetBuilder fleet;
        feed(fleet, false);
        const Result<Plan> plan = planned(fleet);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(plan->kind, kDeadMasterKind);
        QCOMPARE(stagesOf(*plan).mid(2, 2),
                 (QStringList{u"Promote!: set-writeable a"_s,
                              u"Re-attach: point-to a -> elsewhere, point-to b -> a, point-to c -> a"_s}));
        QCOMPARE(plannerForDeathOf(fleet.cluster(), *fleet.cluster().find(keyOf(m))).kind, kDeadMasterKind);
    }

    void aTreeThatIsOnlyFedStaysReadOnly()
    {
        FleetBuilder fleet;
        feed(fleet, true);
        const Planner planner = plannerForDeathOf(fleet.cluster(), *fleet.cluster().find(keyOf(m)));
        QCOMPARE(planner.kind, kDeadIntermediateKind);
        const Result<Plan> plan = planner.plan(fleet.cluster(), keyOf(m), {}, PlanPhase::AfterCheckpoint, {});
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(plan->kind, kDeadIntermediateKind);
        QCOMPARE(stagesOf(*plan).mid(2, 2),
                 (QStringList{u"Replicate from the external source!: point-to a -> elsewhere"_s,
                              u"Re-attach: point-to b -> a, point-to c -> a"_s}));
        QVERIFY(!stagesOf(*plan).join(u' ').contains(u"set-writeable"));
    }

    /// Binlog servers pass the master's log on, and cannot become the master themselves.
    void whoIsBehindABinlogServerTakesOver()
    {
        FleetBuilder fleet;
        fleet.master(m).fails().gtids(upTo(100));
        fleet.replica(u"log"_s).with([](Server &one) {
            one.instance.version = ServerVersion::parse(u"2.5.0-maxscale"_s, QString());
            one.instance.replication.gtidUse = GtidUse::None;
        });
        fleet.replica(a, u"log"_s).gtids(upTo(99), upTo(99));
        fleet.replica(b, u"log"_s).gtids(upTo(100), upTo(100));
        const Result<Plan> plan = planned(fleet);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(fatesOf(*plan), u"b promoted, a reattached, log lost"_s);
        QVERIFY(stagesOf(*plan).contains(u"Re-attach: reset-replication b, point-to a -> b"_s));
    }

    /// `m` and `b` replicate from each other; `m` took the writes. `a` is as good a candidate.
    static void makePair(FleetBuilder &fleet)
    {
        build(fleet);
        fleet.find(m).below(b).with([](Server &one) {
            one.depth = 0;
            one.instance.readOnly = false;
        });
        fleet.find(b).with([](Server &one) { one.marks.promotionRule = PromotionRule::PreferNot; });
    }

    void aCoMasterIsReplacedByTheOtherOne()
    {
        FleetBuilder fleet;
        makePair(fleet);
        const Result<Plan> plan = planned(fleet);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(plan->kind, kDeadCoMasterKind.toString());
        QCOMPARE(fatesOf(*plan), QStringLiteral("a reattached, c reattached, b promoted"));
        QVERIFY(stagesOf(*plan).contains(
            QStringLiteral("Re-attach: reset-replication b, point-to a -> b, point-to c -> b")));
    }

    /// CoMasterRecoveryMustPromoteOtherCoMaster is off. A co-master that takes writes already is promoted all the same,
    /// because another replica would be a second master.
    void anotherReplicaOnlyWhereThatIsAllowed()
    {
        FleetBuilder fleet;
        makePair(fleet);
        Policy policy;
        policy.promoteOtherCoMaster = false;
        QCOMPARE(planned(fleet, policy)->successor, keyOf(a));
        fleet.find(b).with([](Server &one) { one.instance.readOnly = false; });
        QCOMPARE(planned(fleet, policy)->successor, keyOf(b));
        fleet.find(b).with([](Server &one) { one.marks.promotionRule = PromotionRule::MustNot; });
        refuses(planned(fleet), QStringLiteral("b:3306 cannot take over from m:3306: its promotion rule is must_not"));
    }

    /// MasterFailoverDetachReplicaMasterHost, where people make the successor writeable themselves.
    void aSuccessorThatStaysAsItIsMayBeDetached()
    {
        FleetBuilder fleet;
        build(fleet);
        Policy policy;
        policy.applyPromotion = false;
        QVERIFY(!stagesOf(*planned(fleet, policy)).join(u' ').contains(QStringLiteral("detach-master-host a")));
        policy.detachPromoted = true;
        const Result<Plan> plan = planned(fleet, policy);
        QVERIFY(stagesOf(*plan).contains(QStringLiteral("Detach the new master: detach-master-host a")));
        QVERIFY(plan->warnings.join(u" ").contains(QStringLiteral("read-only and detached from its old master")));
    }

    void nobodyTakesOverInAFencedCluster()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(m).with([](Server &one) { one.marks.tags.insert(kFenceTag.toString(), QStringLiteral("jane")); });
        refuses(planned(fleet), QStringLiteral("end that first: `baton unfence m:3306`"));
    }

    void noMoreIsLostThanIsAllowed()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(m).gtids(upTo(103));
        Policy policy;
        policy.mostLostTransactions = 3;
        QVERIFY(planned(fleet, policy).ok());
        policy.mostLostTransactions = 2;
        refuses(planned(fleet, policy),
                QStringLiteral(
                    "would lose at least 3 transactions, more than MaxLostTransactions allows (2). To accept it: "
                    "`baton recover m:3306`"));
    }

    /// With semi-sync, the last acknowledged writes are on as many replicas as the master waited for.
    void withNoLossAllowedEnoughOfThoseThatAcknowledgedMustAnswer()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(m).with([](Server &one) {
            one.instance.semiSync.masterEnabled = true;
            one.instance.semiSync.waitForReplicaCount = 2;
        });
        for (const QString &name : {a, b, c})
            fleet.find(name).with([](Server &one) { one.instance.semiSync.replicaEnabled = true; });
        Policy policy;
        policy.mostLostTransactions = 0;
        fleet.find(c).fails();
        QVERIFY(planned(fleet, policy).ok());
        fleet.find(b).fails();
        refuses(planned(fleet, policy), QStringLiteral("may be on replicas only that do not respond: b:3306, c:3306"));
        FailoverTerms terms;
        terms.lessons.askedForLogs.insert(keyOf(a), true); // it got the rest from the master's binary logs
        QVERIFY(planDeadMaster(fleet.cluster(), keyOf(m), policy, PlanPhase::AfterCheckpoint, terms).ok());
        policy.mostLostTransactions = 1;
        QVERIFY(planned(fleet, policy).ok());
    }

    void aReplicaThatHasRestartedMayHaveLostWhatItAcknowledged()
    {
        FleetBuilder fleet;
        build(fleet);
        const Wall died = Wall{} + 1000h;
        fleet.find(m).with([died](Server &one) {
            one.instance.semiSync.masterEnabled = one.instance.semiSync.masterStatus = true;
            one.instance.semiSync.masterTimeoutMs = 3'600'000;
            one.observation.lastSeenWall = died;
        });
        Policy policy;
        policy.mostLostTransactions = 0;
        for (const qint64 uptime : {61, 10}) {
            fleet.find(a).with([died, uptime](Server &one) {
                one.instance.semiSync.replicaEnabled = true;
                one.instance.uptimeSeconds = uptime;
                one.observation.lastSeenWall = died + 60s;
            });
            QCOMPARE(planned(fleet)->unknownLoss->contains(u"has restarted"), uptime == 10);
            QCOMPARE(planned(fleet, policy).ok(), uptime != 10);
        }
        // It started within the second in which the master last responded.
        for (const bool wasSeen : {false, true}) {
            fleet.find(a).with([wasSeen](Server &one) {
                one.instance.uptimeSeconds = 60;
                one.observation.wasSeenToRestart = wasSeen;
            });
            QCOMPARE(planned(fleet, policy).ok(), !wasSeen);
        }
    }

    void losslessSemiSyncWaitsForTheMasterWhenNoReplicaHasKeptItsRelayLog()
    {
        FleetBuilder fleet;
        build(fleet);
        const Wall died = Wall{} + 1000h;
        fleet.find(m).with([died](Server &one) {
            SemiSync &semiSync = one.instance.semiSync;
            semiSync.masterEnabled = semiSync.masterStatus = semiSync.waitsAfterSync = true;
            semiSync.masterTimeoutMs = 3'600'000;
            one.observation.lastSeenWall = died;
        });
        const auto seen = [&fleet, died](const QString &name, qint64 uptime, bool acknowledges) {
            fleet.find(name).with([=](Server &one) {
                one.instance.semiSync.replicaEnabled = acknowledges;
                one.instance.uptimeSeconds = uptime;
                one.observation.lastSeenWall = died + 60s;
            });
        };
        seen(a, 10, true);
        seen(b, 1000, true);
        seen(c, 1000, false);
        QVERIFY(planned(fleet).ok());
        seen(b, 10, false);
        refuses(planned(fleet), QStringLiteral("the restart of a:3306, b:3306 may have discarded the relay log"));
        seen(b, 1000, true);
        fleet.find(b).fails();
        refuses(planned(fleet), QStringLiteral("or accept the loss: `baton recover m:3306`"));

        FailoverTerms accepted, fetched;
        accepted.acceptsLoss = true;
        fetched.lessons.askedForLogs = {{keyOf(a), true}, {keyOf(c), true}};
        for (const FailoverTerms &terms : {accepted, fetched})
            QVERIFY(planDeadMaster(fleet.cluster(), keyOf(m), Policy(), PlanPhase::AfterCheckpoint, terms).ok());
        Policy policy;
        policy.mostLostTransactions = 1;
        QVERIFY(planned(fleet, policy).ok());
        fleet.find(a).server().marks.tags.insert(claimTag(ClaimKind::Restart), QStringLiteral("job 1"));
        QVERIFY(planned(fleet).ok());
        fleet.find(a).server().marks.tags.clear();
        fleet.find(m).with([](Server &one) { one.instance.semiSync.masterTimeoutMs = 10'000; });
        QVERIFY(planned(fleet).ok());
    }

    void theWholePlan()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(c).fails();
        fleet.replica(QStringLiteral("a1"), a);
        const Result<Plan> plan = planned(fleet, {}, PlanPhase::Whole);
        QVERIFY(plan.ok());
        QCOMPARE(stagesOf(*plan),
                 (QStringList{
                     QStringLiteral("Pre-failover hooks: run-hooks PreFailoverProcesses"),
                     QStringLiteral("Stop IO threads and fence: stop-receiver a, stop-receiver b, fence m"),
                     QStringLiteral("Check again: checkpoint"),
                     QStringLiteral("Apply the relay log?: drain a"),
                     QStringLiteral("Stop the new master's replication?: stop-replication a"),
                     QStringLiteral("Promote!?: set-writeable a"),
                     QStringLiteral("Re-attach?: reset-replication a, point-to b -> a"),
                     QStringLiteral("Update downtimes?: begin-downtime m, begin-downtime c, end-downtime a"),
                     QStringLiteral("Move the alias?: rename-cluster m -> a"),
                     QStringLiteral("Post-failover hooks?: run-hooks PostMasterFailoverProcesses"),
                     QStringLiteral("Final hooks?: run-hooks PostFailoverProcesses"),
                 }));
        QCOMPARE(fatesOf(*plan), QStringLiteral("a promoted, b reattached, c lost"));
        QCOMPARE(plan->summary,
                 QStringLiteral("Promote a:3306 in place of m:3306; replicas repointed: 1, replicas lost: 1."));
        QVERIFY(plan->replicas.last().why.contains(QStringLiteral("does not respond")));
        int id = 0;
        for (const Stage &stage : plan->stages) {
            for (const Step &step : stage.steps) {
                QCOMPARE(step.id, ++id);
                QVERIFY(!step.why.isEmpty() && step.budget > Duration::zero());
            }
        }
    }

    /// A write that is accepted earlier would be acknowledged without a second copy.
    void theSuccessorWaitsForAcknowledgementsBeforeItTakesWrites_data()
    {
        QTest::addColumn<QString>("master");
        QTest::newRow("of siblings that will follow it") << m;
        QTest::newRow("of replicas repointed already") << a;
    }
    void theSuccessorWaitsForAcknowledgementsBeforeItTakesWrites()
    {
        QFETCH(QString, master);
        FleetBuilder fleet;
        build(fleet);
        for (const QString &name : {b, c})
            fleet.find(name).below(master);
        for (const QString &name : {m, a, b, c}) {
            fleet.find(name).with([&](Server &server) {
                server.instance.semiSync.available = true;
                server.instance.semiSync.masterEnabled = name == m;
                server.instance.semiSync.replicaEnabled = name != m;
            });
        }
        const Result<Plan> plan = planned(fleet);
        QVERIFY(plan.ok());
        const QStringList stages = stagesOf(*plan);
        const qsizetype waits = stages.indexOf(QRegularExpression(QStringLiteral(".*enable-semi-sync a.*")));
        const qsizetype writes = stages.indexOf(QRegularExpression(QStringLiteral(".*set-writeable a.*")));
        QVERIFY2(waits >= 0 && waits < writes, qPrintable(stages.join(u'\n')));
    }

    void whoReceivesNothingAcknowledgesNothing()
    {
        FleetBuilder fleet;
        build(fleet);
        for (const QString &name : {b, c})
            fleet.find(name).below(a).threads(ThreadState::Stopped, ThreadState::Running);
        for (const QString &name : {m, a, b, c}) {
            fleet.find(name).with([&](Server &server) {
                server.instance.semiSync.available = true;
                server.instance.semiSync.masterEnabled = name == m;
                server.instance.semiSync.replicaEnabled = name != m;
            });
        }
        const Result<Plan> plan = planned(fleet);
        QVERIFY(plan.ok());
        QVERIFY(plan->warnings.join(u" ").contains(u"semi-sync stays off on a:3306"_s));
    }

    void afterTheCheckpoint()
    {
        FleetBuilder fleet;
        build(fleet);
        const Result<Plan> whole = planned(fleet, {}, PlanPhase::Whole);
        const Result<Plan> rest = planned(fleet);
        QCOMPARE(stagesOf(*rest).first(), QStringLiteral("Apply the relay log: drain a"));
        QCOMPARE(stagesOf(*whole).size(), stagesOf(*rest).size() + 3);
        QVERIFY(!rest->stages.last().forecast);
    }

    void failuresBeforeThePromotionAbortOrChooseAnother()
    {
        FleetBuilder fleet;
        build(fleet);
        const Result<Plan> plan = planned(fleet, {}, PlanPhase::Whole);
        for (const Stage &stage : plan->stages) {
            for (const Step &step : stage.steps) {
                const bool vital = step.kind == StepKind::SetWriteable || step.kind == StepKind::Checkpoint
                    || step.hooks == u"PreFailoverProcesses";
                QCOMPARE(step.onFailure == OnFailure::Abort, vital);
                const bool successors = step.kind == StepKind::Drain || step.kind == StepKind::StopReplication;
                QCOMPARE(step.onFailure == OnFailure::ChooseAnother, successors);
                const bool losesTarget = step.kind == StepKind::StopReceiver || step.kind == StepKind::PointTo;
                QCOMPARE(step.onFailure == OnFailure::LoseTarget, losesTarget);
            }
        }
    }

    void theSuccessorFetchesWhatItLacks()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(b).rule(PromotionRule::MustNot).gtids(upTo(100), upTo(103));
        const Result<Plan> plan = planned(fleet);
        QVERIFY(plan.ok());
        QCOMPARE(stagesOf(*plan).mid(0, 5),
                 (QStringList{QStringLiteral("Apply the relay log: drain a, drain b"),
                              QStringLiteral("Fetch what the new master lacks: fetch a -> b"),
                              QStringLiteral("Stop the new master's replication: stop-replication a"),
                              QStringLiteral("Promote!: set-writeable a"),
                              QStringLiteral("Re-attach: reset-replication a, point-to c -> a, point-to b -> a")}));
        QCOMPARE(plan->knownLoss, 0);
        QCOMPARE(plan->warnings, QStringList());
        QCOMPARE(fatesOf(*plan), QStringLiteral("a promoted, c reattached, b reattached"));
        QVERIFY2(plan->replicas.first().why.contains(QStringLiteral("can fetch 3 of them from b:3306")),
                 qPrintable(plan->replicas.first().why));
    }

    /// Without a promotion the successor keeps its link to the old master, but not one to a server that will follow it: a ring.
    void whoIsNotPromotedForgetsItsDonorAllTheSame()
    {
        FleetBuilder fleet;
        build(fleet);
        Policy policy;
        policy.applyPromotion = false;
        QVERIFY(!stagesOf(*planned(fleet, policy)).join(u' ').contains(QStringLiteral("reset-replication")));
        fleet.find(b).rule(PromotionRule::MustNot).gtids(upTo(103));
        const Result<Plan> plan = planned(fleet, policy);
        QVERIFY(stagesOf(*plan).contains(
            QStringLiteral("Re-attach!: reset-replication a, point-to c -> a, point-to b -> a")));
        QVERIFY(plan->warnings.first().contains(QStringLiteral("with no master configured")));
    }

    void lostReplicasAreDetachedAndDowntimed()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(b).gtids(upTo(103)).with([](Server &s) { s.instance.logReplicaUpdates = false; });
        fleet.find(c).with([](Server &s) { s.instance.version = ServerVersion::parse(QStringLiteral("8.0.36")); });
        fleet.find(a).rule(PromotionRule::Must).with([](Server &s) { s.instance.logBin = true; });
        Policy policy;
        Result<Plan> plan = planned(fleet, policy, PlanPhase::AfterCheckpoint, a);
        QVERIFY(plan.ok());
        QCOMPARE(fatesOf(*plan), QStringLiteral("c lost, a promoted, b lost"));
        QCOMPARE(plan->knownLoss, 3);
        QVERIFY2(plan->replicas.last().why.contains(QStringLiteral("3 transactions that a:3306 lacks")),
                 qPrintable(plan->replicas.last().why));
        QVERIFY(plan->warnings.first().startsWith(QStringLiteral("a:3306 loses 3 transactions")));
        QVERIFY(stagesOf(*plan).contains(QStringLiteral(
            "Update downtimes: begin-downtime m, begin-downtime c, detach-master-host c, begin-downtime b, "
            "detach-master-host b, end-downtime a")));
        policy.detachLostReplicas = false;
        plan = planned(fleet, policy, PlanPhase::AfterCheckpoint, a);
        QVERIFY(!stagesOf(*plan).join(u' ').contains(QStringLiteral("detach")));
    }

    void whoCannotFollow_data()
    {
        QTest::addColumn<QString>("says");
        QTest::newRow("purged") << QStringLiteral("a:3306 has purged 20 transactions that it has not applied");
        QTest::newRow("no GTID") << QStringLiteral("does not replicate by the GTIDs");
        QTest::newRow("other GTIDs") << QStringLiteral("does not replicate by the GTIDs");
    }
    void whoCannotFollow()
    {
        FleetBuilder fleet;
        build(fleet);
        const QString tag = QString::fromLatin1(QTest::currentDataTag());
        if (tag == u"purged") {
            fleet.find(a).with([](Server &s) { s.instance.gtidPurged = upTo(70); });
            fleet.find(b).gtids(upTo(50));
        } else if (tag == u"no GTID") {
            fleet.find(b).noGtid(2000, 2000);
        } else {
            fleet.find(b).mariaDb(QStringLiteral("0-1-9"), QStringLiteral("0-1-9"));
        }
        const Result<Plan> plan = planned(fleet, {}, PlanPhase::AfterCheckpoint, a);
        QVERIFY(plan.ok());
        for (const ReplicaAccount &replica : plan->replicas) {
            if (replica.key != keyOf(b))
                continue;
            QCOMPARE(toString(replica.fate), toString(ReplicaFate::Lost));
            QFETCH(QString, says);
            QVERIFY2(replica.why.contains(says), qPrintable(replica.why));
        }
    }

    void errantTransactionsAreNamed()
    {
        FleetBuilder fleet;
        fleet.master(m).fails().gtids(upTo(100));
        fleet.replica(a).gtids(upTo(100) + u',' + ServerBuilder::uuid(2) + QStringLiteral(":1-4"));
        const Result<Plan> plan = planned(fleet);
        QCOMPARE(plan->warnings,
                 QStringList{QStringLiteral("a:3306 brings 4 transactions of its own that no other server has")});
        QCOMPARE(plan->knownLoss, 0);
    }

    void aMariaDbSiblingThatAsksByItsOwnLog()
    {
        FleetBuilder fleet;
        fleet.master(m).fails().mariaDb(QStringLiteral("0-1-100"));
        fleet.replica(a).mariaDb(QStringLiteral("0-1-100"), QStringLiteral("0-1-100"));
        fleet.replica(b).mariaDb(QStringLiteral("0-3-105"), QStringLiteral("0-1-100"));
        QCOMPARE(fatesOf(*planned(fleet)), QStringLiteral("a promoted, b reattached"));
        fleet.find(b).with([](Server &s) { s.instance.replication.usingGtid = QStringLiteral("Current_Pos"); });
        QCOMPARE(fatesOf(*planned(fleet)), QStringLiteral("a promoted, b lost"));
    }

    /// Whatever the fleet looks like: every replica has one fate, one is promoted, and every lost one is in downtime.
    void everyReplicaIsAccountedFor()
    {
        QRandomGenerator random(11);
        int plans = 0;
        for (int round = 0; round < 300; ++round) {
            FleetBuilder fleet;
            fleet.master(m).fails().gtids(upTo(60));
            const int count = 1 + int(random.bounded(7));
            for (int i = 0; i < count; ++i) {
                ServerBuilder &replica = fleet.replica(QStringLiteral("r%1").arg(i));
                replica.gtids(upTo(50 + int(random.bounded(3))), upTo(50 + int(random.bounded(6))));
                replica.rule(PromotionRule(random.bounded(5)));
                replica.with([&](Server &s) { s.instance.logReplicaUpdates = random.bounded(6) != 0; });
                if (random.bounded(5) == 0)
                    replica.fails();
                if (random.bounded(3) == 0)
                    fleet.replica(QStringLiteral("s%1").arg(i), QStringLiteral("r%1").arg(i));
            }
            const Result<Plan> plan =
                planned(fleet, {}, random.bounded(2) ? PlanPhase::Whole : PlanPhase::AfterCheckpoint);
            if (!plan.ok())
                continue;
            ++plans;
            QSet<QString> accounted;
            int promoted = 0;
            const QString steps = stagesOf(*plan).join(QStringLiteral(", ")) + u',';
            for (const ReplicaAccount &replica : plan->replicas) {
                accounted.insert(replica.key.host);
                promoted += replica.fate == ReplicaFate::Promoted;
                const bool downtimed = steps.contains(QStringLiteral("begin-downtime %1,").arg(replica.key.host));
                QCOMPARE(downtimed, replica.fate == ReplicaFate::Lost);
                const bool moved = steps.contains(QStringLiteral("point-to %1 ->").arg(replica.key.host));
                QCOMPARE(moved, replica.fate == ReplicaFate::Reattached);
            }
            QCOMPARE(promoted, 1);
            QCOMPARE(accounted.size(), count);
            QCOMPARE(plan->replicas.size(), count);
        }
        QVERIFY(plans > 100);
    }
};

BATON_TEST(TstDeadMaster)
#include "tst_deadmaster.moc"
