// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/deadmaster.h"
#include "server/store/decisions/decisions.h"
#include "tests/support/testmain.h"
#include "tests/unit/plans/stagehand.h"

using namespace baton;
using namespace baton::test;

namespace {

/// After each successful step it objects to the plan.
class Objecting final : public PlanDelegate
{
public:
    Result<Plan> planAgain(const Lessons &) override
    {
        ++asked;
        return planOf({stage({downtimeStep(9, "m")}, true)});
    }
    Status objectionTo(const Step &) override
    {
        return Error{ErrorCode::Conflict, QStringLiteral("m:3306 responds"), 0};
    }
    int asked = 0;
};

} // namespace

/// How a plan is walked.
class TstPlanRunner : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void walksStageByStage()
    {
        Stagehand hand;
        const Execution end = hand.execute(
            planOf({stage({hooksStep(1, "A")}), stage({hooksStep(2, "B")}, true), stage({hooksStep(3, "C")})}));
        QVERIFY(end.successful && end.pastNoReturn && !end.undone);
        QVERIFY2(end.errors.isEmpty() && end.lost.isEmpty(), qPrintable(end.errors.join(u'|')));
        QCOMPARE(hand.ran(), QStringLiteral("A B C"));
        QCOMPARE(hand.passed, 1);
        QCOMPARE(hand.steps(), QStringLiteral("run-hooks done, run-hooks done, run-hooks done"));
        QCOMPARE(hand.outcome(), QStringLiteral("C done"));
        QVERIFY(hand.auditLines().contains(QStringLiteral("A: running: echo A")));
    }

    /// If the master could be fenced, it lives: another successor would not help, so the plan ends.
    void anObjectionEndsThePlan()
    {
        Stagehand hand;
        (void)hand.make();
        const Plan plan = planOf({stage({downtimeStep(1, "m")}), stage({downtimeStep(2, "r")}, true)});
        QVERIFY(hand.plans.savePlan(hand.recovery.uid, plan, hand.clock.wall()).ok());
        Objecting delegate;
        PlanRunner runner(PlanRecords{hand.plans, hand.decisions, hand.events, hand.clock, QStringLiteral("node1")},
                          hand.jobs, hand.policy, delegate);
        const Execution end = runner.execute(hand.recovery.uid, plan);
        QVERIFY(!end.successful && !end.pastNoReturn && end.undone);
        QCOMPARE(end.errors, QStringList{QStringLiteral("m:3306 responds")});
        QCOMPARE(delegate.asked, 0);
    }

    /// An operator may stop and start threads while the plan is made.
    void onlyAThreadThatStaysStoppedIsLeftSo()
    {
        Step stop = step(1, StepKind::StopReceiver);
        stop.target = key("r1");
        Step point = step(2, StepKind::PointTo);
        point.target = key("r1");
        point.starts = Threads::None;
        const auto started = [&](bool receiver, bool applier) {
            StepRecord first{QStringLiteral("1:a"), 0, stop, StepState::Done, {}, {}, {}, {}, {}};
            first.prior = {{QStringLiteral("receiver"), receiver}, {QStringLiteral("applier"), applier}};
            StepRecord later = first;
            later.prior = {{QStringLiteral("receiver"), false}, {QStringLiteral("applier"), true}};
            return threadsToStart(point, {first, later});
        };
        QCOMPARE(int(started(false, false)), int(Threads::None));
        QCOMPARE(int(started(true, false)), int(Threads::Receiver));
        QCOMPARE(int(started(false, true)), int(Threads::Applier));
        QCOMPARE(int(started(true, true)), int(Threads::Both));
        stop.target = key("r2");
        QCOMPARE(int(started(true, true)), int(Threads::None));
    }

    void hooksLearnTheSuccessorAtThePointOfNoReturn()
    {
        Stagehand hand;
        hand.recovery.successor = key("forged");
        hand.hook("A", QStringLiteral("echo {isSuccessful} >> ") + hand.out());
        hand.hook("C",
                  QStringLiteral("echo {isSuccessful} {successorHost}:{successorPort} {orchestratorHost} >> ")
                      + hand.out());
        hand.execute(
            planOf({stage({hooksStep(1, "A")}), stage({hooksStep(2, "B")}, true), stage({hooksStep(3, "C")})}));
        QCOMPARE(hand.ran(), QStringLiteral("false B true 127.0.0.1:1 node1"));
    }

    /// Later hooks get these facts also when the list that marks the point of no return is not configured.
    void hooksLearnWhatTheRecordWillHave()
    {
        Stagehand hand;
        hand.hook("D", QStringLiteral("echo {successorHost} {isSuccessful} {lostReplicas} >> ") + hand.out());
        Plan plan = planOf({stage({hooksStep(1, "Unset")}, true), stage({hooksStep(2, "D")})});
        plan.kind = kDeadIntermediateKind.toString();
        plan.replicas << ReplicaAccount{key("r3"), ReplicaFate::Left, 0, {}, 0};
        const Execution end = hand.execute(withoutIdleHooks(plan, HookRunner(hand.hooks)));
        QVERIFY(end.successful && end.pastNoReturn);
        QCOMPARE(hand.ran(), QStringLiteral("127.0.0.1 true r3:3306"));
        QCOMPARE(concluded(hand.recovery, end, at(9)).lostReplicas, QList<InstanceKey>{key("r3")});
    }

    void everyStepIsRecordedBeforeItBeginsAndAfterItEnded()
    {
        Stagehand hand;
        hand.execute(planOf({stage({downtimeStep(1, "m")})}));
        QCOMPARE(hand.decisions.seen(), QStringList{QStringLiteral("begin-downtime started")});
        QCOMPARE(hand.steps(), QStringLiteral("begin-downtime done"));
        const auto told = hand.events.of<event::RecoveryStep>();
        QCOMPARE(told.size(), 2);
        QCOMPARE(int(told.first().step.state), int(StepState::Started));
        QCOMPARE(int(told.last().step.state), int(StepState::Done));
        QCOMPARE(told.last().step.recoveryUid, hand.recovery.uid);
        QCOMPARE(told.last().step.outcome, QStringLiteral("in downtime: lost-in-recovery"));
    }

    void keepsBatonsOwnRecords()
    {
        Stagehand hand;
        Step end = step(2, StepKind::EndDowntime);
        end.target = key("r1");
        Step rename = step(3, StepKind::RenameCluster);
        rename.other = key("r1");
        Plan plan = planOf({stage({downtimeStep(1, "m")}), stage({end}), stage({rename})});
        plan.clusterAlias = QStringLiteral("shop");
        plan.clusterDomain = QStringLiteral("shop.example");
        plan.formerClusterNames = {QStringLiteral("r1:3306"), QStringLiteral("old:3306")};
        hand.execute(plan);
        QCOMPARE(hand.steps(), QStringLiteral("begin-downtime done, end-downtime done, rename-cluster done"));
        QCOMPARE(hand.store.value(QStringLiteral(
                     "select owner || ' ' || reason from database_instance_downtime where hostname = 'm'")),
                 QStringLiteral("orchestrator lost-in-recovery"));
        QCOMPARE(hand.store.value(QStringLiteral("select alias from cluster_alias where cluster_name = 'r1:3306'")),
                 QStringLiteral("shop"));
        QCOMPARE(hand.store.value(
                     QStringLiteral("select domain_name from cluster_domain_name where cluster_name = 'r1:3306'")),
                 QStringLiteral("shop.example"));
        QCOMPARE(hand.outcome(), QStringLiteral("domain shop.example is now r1:3306"));
        QCOMPARE(hand.store.value(
                     QStringLiteral("select store_value from kv_store where store_key = 'baton/former-names/r1:3306'")),
                 QStringLiteral("m:3306,old:3306"));
    }

    void marksAreOfTheServerThatTheStepNames()
    {
        Stagehand hand;
        for (const char *host : {"m", "r1"}) {
            QVERIFY(hand.decisions
                        .submit(decision::putTag(QStringLiteral("jane"), hand.clock.wall(), key(host),
                                                 QStringLiteral("old"), QString()))
                        .applied());
            QVERIFY(hand.decisions
                        .submit(decision::beginDowntime(QStringLiteral("jane"), hand.clock.wall(), key(host),
                                                        {QStringLiteral("jane"), QStringLiteral("disk"),
                                                         hand.clock.wall(), hand.clock.wall() + 1h}))
                        .applied());
        }
        const auto onR1 = [](int id, StepKind kind, const char *text) {
            Step one = step(id, kind);
            one.target = key("r1");
            one.text = QString::fromLatin1(text);
            return stage({one});
        };
        QVERIFY(hand.execute(planOf({onR1(1, StepKind::DeleteTag, "old"), onR1(2, StepKind::EndDowntime, ""),
                                     onR1(3, StepKind::PutTag, "why=a=b")}))
                    .successful);
        const auto marks = DecisionTable(hand.store.db()).readAll(hand.clock.wall());
        VERIFY_OK(marks);
        QCOMPARE(marks->tags.value(key("r1")),
                 (QMap<QString, QString>{{QStringLiteral("why"), QStringLiteral("a=b")}}));
        QCOMPARE(marks->tags.value(key("m")).keys(), QStringList{QStringLiteral("old")});
        QVERIFY(!marks->marks.value(key("r1")).downtime && marks->marks.value(key("m")).downtime);
    }

    void aMarkThatIsNotRecordedIsAFailure()
    {
        Step tag = step(1, StepKind::PutTag);
        tag.target = key("r1");
        tag.text = QStringLiteral("why=a");
        Step rename = step(1, StepKind::RenameCluster);
        rename.other = key("r1");
        for (const Step &failing : {tag, rename}) {
            Stagehand hand;
            for (const char *table : {"database_instance_tags", "cluster_alias", "kv_store"})
                VERIFY_OK(hand.store.db().write(QStringLiteral("drop table %1").arg(QLatin1String(table))));
            Plan plan = planOf({stage({failing})});
            plan.clusterAlias = QStringLiteral("shop");
            QVERIFY(!hand.execute(plan).successful);
            QVERIFY2(hand.steps().endsWith(u"failed"), qPrintable(hand.steps()));
        }
    }

    void aLostServersDowntimeLastsAsConfigured()
    {
        Stagehand hand;
        hand.policy.lostDowntime = 600s; // MasterFailoverLostInstancesDowntimeMinutes
        hand.execute(planOf({stage({downtimeStep(1, "m")})}));
        QCOMPARE(
            hand.store.value(QStringLiteral("select strftime('%s', end_timestamp) - strftime('%s', begin_timestamp) "
                                            "from database_instance_downtime where hostname = 'm'")),
            QStringLiteral("600"));
    }

    void aClusterWithoutAliasHasNothingToCarryOver()
    {
        Stagehand hand;
        Step rename = step(1, StepKind::RenameCluster);
        rename.other = key("r1");
        Plan plan = planOf({stage({rename})});
        plan.clusterAlias = plan.clusterDomain = plan.clusterName;
        QVERIFY(hand.execute(plan).successful);
        QCOMPARE(hand.outcome(), QStringLiteral("no alias or domain to carry over"));
        QCOMPARE(hand.store.value(QStringLiteral("select count(*) from cluster_alias")), QStringLiteral("0"));
    }

    void stepsOfAStageRunAtTheSameTime()
    {
        Stagehand hand;
        const QString gate = hand.store.folder.filePath(QStringLiteral("gate"));
        QCOMPARE(QProcess::execute(QStringLiteral("mkfifo"), {gate}), 0);
        // Each end of a fifo waits for the other: one after another they would never end.
        hand.hook("A", QStringLiteral("echo go > ") + gate);
        hand.hook("B", QStringLiteral("read line < ") + gate);
        hand.hooks.timeout = std::chrono::seconds(20);
        hand.policy.mostOperations = 1; // for changes by hand only
        QVERIFY(hand.execute(planOf({stage({hooksStep(1, "A"), hooksStep(2, "B")})})).successful);
    }

    void aChangeByHandDoesSoMuchAtOnceAsIsConfigured()
    {
        Stagehand hand;
        hand.policy.mostOperations = 2;
        hand.hook("A", QStringLiteral("echo + >> %1; sleep 0.02; echo - >> %1").arg(hand.out()));
        QList<Step> steps;
        for (int id = 1; id <= 5; ++id)
            steps << hooksStep(id, "A");
        Plan plan = planOf({stage(steps)});
        plan.kind = kChangeKind.toString();
        QVERIFY(hand.execute(plan).successful);
        int running = 0, ran = 0;
        for (const QString &word : hand.ran().split(u' ')) {
            running += word == u"+" ? 1 : -1;
            ran += word == u"+";
            QVERIFY2(running <= 2, qPrintable(hand.ran()));
        }
        QCOMPARE(ran, 5);
    }

    /// The second one may move the master's address.
    void aHookThatFailsEndsItsListOnlyWhereItMayStopThePlan()
    {
        for (const OnFailure onFailure : {OnFailure::Continue, OnFailure::Abort}) {
            Stagehand hand;
            hand.hooks.lists[QStringLiteral("A")] = {QStringLiteral("exit 7"),
                                                     QStringLiteral("echo second >> ") + hand.out()};
            const bool goesOn = onFailure == OnFailure::Continue;
            QCOMPARE(hand.execute(planOf({stage({hooksStep(1, "A", onFailure)})})).successful, goesOn);
            QCOMPARE(hand.ran(), goesOn ? QStringLiteral("second") : QString());
        }
    }

    void aFailureBeforeThePointOfNoReturnEndsIt()
    {
        Stagehand hand;
        const Execution end = hand.execute(
            planOf({stage({hooksStep(1, "A")}), stage({hooksStep(2, "Veto")}), stage({hooksStep(3, "B")}, true)}));
        QVERIFY(!end.successful && !end.pastNoReturn && end.undone);
        QCOMPARE(end.errors, QStringList{QStringLiteral("run-hooks: Veto: exit code 7 (hook 1)")});
        QCOMPARE(hand.ran(), QStringLiteral("A"));
        QCOMPARE(hand.passed, 0);
        QCOMPARE(hand.steps(), QStringLiteral("run-hooks done, run-hooks failed"));
    }

    void failures_data()
    {
        QTest::addColumn<int>("onFailure");
        QTest::addColumn<QString>("ran");
        QTest::addColumn<bool>("successful");
        QTest::addColumn<int>("lost");
        QTest::newRow("abort") << int(OnFailure::Abort) << QString() << false << 0;
        QTest::newRow("go on") << int(OnFailure::Continue) << QStringLiteral("B") << true << 0;
        QTest::newRow("lose the target") << int(OnFailure::LoseTarget) << QStringLiteral("B") << true << 1;
    }
    void failures()
    {
        QFETCH(int, onFailure);
        Stagehand hand;
        // A step on a server that refuses connections.
        Step fails = step(1, StepKind::StopReplication, OnFailure(onFailure));
        fails.target = key("127.0.0.1", 1);
        const Execution end = hand.execute(planOf({stage({fails}), stage({hooksStep(2, "B")})}));
        QTEST(hand.ran(), "ran");
        QTEST(end.successful, "successful");
        QTEST(int(end.lost.size()), "lost");
        QVERIFY(hand.steps().startsWith(QStringLiteral("stop-replication failed")));
    }

    void aReasonThatDoesNotStandStopsIt()
    {
        Stagehand hand;
        hand.questions.stillStands = []() -> Status {
            return Error{ErrorCode::Conflict, QStringLiteral("m:3306 responds again"), 0};
        };
        const Execution end = hand.execute(planOf({stage({hooksStep(1, "A")}), stage({hooksStep(2, "B")}, true)}));
        QVERIFY(!end.successful && !end.pastNoReturn && end.undone);
        QCOMPARE(end.errors, QStringList{QStringLiteral("m:3306 responds again")});
        QCOMPARE(hand.ran(), QStringLiteral("A"));
        QCOMPARE(hand.passed, 0);
        QVERIFY(hand.auditLines().contains(
            QStringLiteral("Stopping before the point of no return: m:3306 responds again")));
    }

    void anEndOfBatonStopsItBeforeThePointOfNoReturn()
    {
        const Plan plan = planOf({stage({hooksStep(1, "A")}), stage({hooksStep(2, "B")}, true)});
        Stagehand hand;
        hand.questions.isEnding = [] { return true; };
        const Execution end = hand.execute(plan);
        QVERIFY(!end.successful && !end.pastNoReturn && end.undone);
        QCOMPARE(end.errors, QStringList{QStringLiteral("Baton is being stopped")});
        QCOMPARE(hand.ran(), QStringLiteral("A"));
        Stagehand late;
        late.questions.isEnding = [&late] { return late.passed > 0; };
        QVERIFY2(late.execute(plan).successful, "past that point it is finished");
    }

    void isAskedOnlyBeforeThePointOfNoReturn()
    {
        Stagehand hand;
        int asked = 0;
        hand.questions.stillStands = [&] {
            ++asked;
            return Status(Done{});
        };
        hand.execute(
            planOf({stage({hooksStep(1, "A")}), stage({hooksStep(2, "B")}, true), stage({hooksStep(3, "C")}, true)}));
        QCOMPARE(asked, 1);
        QCOMPARE(hand.passed, 1);
    }

    void aRefusalAtThePointOfNoReturnHasNotPassedIt()
    {
        Stagehand hand;
        const Execution end = hand.execute(
            planOf({stage({hooksStep(1, "A")}), stage({hooksStep(2, "Veto")}, true), stage({hooksStep(3, "C")})}));
        QVERIFY(!end.successful && !end.pastNoReturn && end.undone);
        QCOMPARE(hand.ran(), QStringLiteral("A"));
        QCOMPARE(hand.passed, 1);
        QCOMPARE(hand.takenBack, 1);
    }

    /// The connection is refused, so the successor was not opened.
    void aSuccessorThatIsNotReachedHasNotPassedIt()
    {
        Stagehand hand;
        Step promotion = step(2, StepKind::SetWriteable);
        promotion.target = {QStringLiteral("127.0.0.1"), 1};
        const Execution end = hand.execute(planOf({stage({hooksStep(1, "A")}), stage({promotion}, true)}));
        QVERIFY(!end.successful && !end.pastNoReturn && end.undone);
        QCOMPARE(hand.takenBack, 1);
    }

    void whatIsNotKnownToHaveBeenRefusedHasPassedIt()
    {
        Stagehand hand;
        hand.hook("Slow", QStringLiteral("exec sleep 100"));
        hand.hooks.timeout = std::chrono::seconds(1);
        const Execution end = hand.execute(planOf({stage({hooksStep(1, "Slow")}, true), stage({hooksStep(2, "C")})}));
        QVERIFY(!end.successful && end.pastNoReturn && !end.undone);
        QCOMPARE(hand.ran(), QString());
        QCOMPARE(hand.takenBack, 0);
    }

    /// Whether it accepts writes is unknown: it must not begin to later, beside another master.
    void whoDoesNotAnswerItsPromotionIsKeptClosedAndAnotherIsPromoted()
    {
        Stagehand hand;
        const InstanceKey silent{QStringLiteral("127.0.0.1"), 1};
        QList<InstanceKey> closed;
        hand.questions.keepClosed = [&](const InstanceKey &successor) { closed << successor; };
        hand.questions.planAgain = [&](const Lessons &lessons) -> Result<Plan> {
            return lessons.unable.contains(silent)
                ? planOf({stage({hooksStep(1, "B")}, true), stage({hooksStep(2, "C")})})
                : Result<Plan>(Error{ErrorCode::Internal, QStringLiteral("too early"), 0});
        };
        Step promotion = step(2, StepKind::SetWriteable);
        promotion.target = silent;
        promotion.budget = 1s;
        Plan plan = planOf({stage({hooksStep(1, "A")}), stage({promotion}, true)});
        plan.successor = silent;
        const Execution end = hand.execute(plan);
        QVERIFY(end.successful && end.pastNoReturn);
        QCOMPARE(closed, QList{silent});
        QCOMPARE(hand.ran(), QStringLiteral("A B C"));
        QCOMPARE(hand.takenBack, 0);
    }

    void withoutAnotherSuccessorNobodyWasReplaced()
    {
        Stagehand hand;
        hand.questions.keepClosed = [](const InstanceKey &) {};
        hand.questions.planAgain = [](const Lessons &) -> Result<Plan> {
            return Error{ErrorCode::Conflict, QStringLiteral("nobody else is left"), 0};
        };
        Step promotion = step(2, StepKind::SetWriteable);
        promotion.target = {QStringLiteral("127.0.0.1"), 1};
        promotion.budget = 1s;
        const Execution end = hand.execute(planOf({stage({hooksStep(1, "A")}), stage({promotion}, true)}));
        QVERIFY(!end.successful && !end.pastNoReturn && end.undone);
        QVERIFY2(end.errors.contains(QStringLiteral("nobody else is left")), qPrintable(end.errors.join(u'|')));
        QCOMPARE(hand.takenBack, 1);
    }

    void afterThePointOfNoReturnItGoesOn()
    {
        Stagehand hand;
        const Execution end = hand.execute(
            planOf({stage({hooksStep(1, "A")}, true), stage({hooksStep(2, "Veto")}), stage({hooksStep(3, "C")})}));
        QVERIFY(end.successful && end.pastNoReturn && !end.undone);
        QCOMPARE(end.errors.size(), 1);
        QCOMPARE(hand.ran(), QStringLiteral("A C"));
    }

    /// They write to the new master, which may take writes of clients afterwards.
    void hooksFetchFromLogsOnlyWhileThereIsTime()
    {
        Stagehand hand;
        hand.hooks.lists[kFetchHooks.toString()] = {
            QStringLiteral("echo {successorHost} {failedLogFile} {failedLogPosition} >> ") + hand.out()};
        (void)hand.make();
        Step fetch = step(1, StepKind::FetchFromLogs);
        fetch.target = key("r2");
        fetch.budget = 1min;
        const Coordinates from{QStringLiteral("b.01"), 4};
        const Status late = hand.delegate->fetchFromLogs(fetch, from, kAroundFetching / 2);
        QVERIFY(!late.ok() && late.error().code == ErrorCode::Timeout);
        QCOMPARE(hand.ran(), QString());
        VERIFY_OK(hand.delegate->fetchFromLogs(fetch, from, 1min));
        QCOMPARE(hand.ran(), QStringLiteral("r2 b.01 4"));
    }

    void aPlanNeedsNoRecovery()
    {
        Stagehand hand;
        const QString uid = QStringLiteral("by-hand");
        PlanDelegate alone;
        PlanRunner runner(PlanRecords{hand.plans, hand.decisions, hand.events, hand.clock, QStringLiteral("node1")},
                          hand.jobs, hand.policy, alone);
        const Plan plan = planOf({stage({downtimeStep(1, "r1")}), stage({hooksStep(2, "A")})});
        VERIFY_OK(hand.plans.savePlan(uid, plan, hand.clock.wall()));
        const Execution end = runner.execute(uid, plan);
        QVERIFY(!end.successful && end.undone);
        QVERIFY2(end.errors.first().contains(u"has no hooks (A)"), qPrintable(end.errors.first()));
        QCOMPARE(hand.store.value(QStringLiteral("select reason from database_instance_downtime")),
                 kLostInRecovery.toString());
        QCOMPARE(hand.store.value(QStringLiteral("select count(*) from topology_recovery_steps")), QStringLiteral("0"));
    }

    void withoutARecordNothingBeginsBeforeThePointOfNoReturn()
    {
        Stagehand hand;
        hand.questions.stillStands = [&]() -> Status {
            BATON_CHECK(hand.store.db().write(QStringLiteral("drop table baton_step")));
            return Done{};
        };
        const Plan plan = planOf({stage({hooksStep(1, "A")}, true), stage({hooksStep(2, "B")})});
        QVERIFY(hand.execute(plan).successful);
        QVERIFY2(hand.ran() == u"A B", "past it, finishing matters more than the record");

        Stagehand other;
        VERIFY_OK(other.store.db().write(QStringLiteral("drop table baton_step")));
        const Execution end = other.execute(planOf({stage({hooksStep(1, "A")}), stage({hooksStep(2, "B")}, true)}));
        QVERIFY(!end.successful && !end.pastNoReturn);
        QCOMPARE(other.ran(), QString());
    }
};

BATON_TEST(TstPlanRunner)

#include "tst_planrunner.moc"
