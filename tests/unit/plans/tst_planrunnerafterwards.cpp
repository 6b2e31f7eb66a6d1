// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/decisions/decisions.h"
#include "tests/support/testmain.h"
#include "tests/unit/plans/stagehand.h"

using namespace baton;
using namespace baton::test;

namespace {

Step checkpoint(int id)
{
    return step(id, StepKind::Checkpoint);
}

Stage forecast(const QList<Step> &steps)
{
    Stage one = stage(steps, true);
    one.forecast = true;
    return one;
}

StepRecord record(int stage, const Step &step, StepState state)
{
    StepRecord one;
    one.recoveryUid = QStringLiteral("1:a");
    one.stage = stage;
    one.step = step;
    one.state = state;
    one.started = at(1);
    return one;
}

void saved(const Status &status)
{
    if (!status.ok())
        throw std::runtime_error(status.error().message.toStdString());
}

/// The unfinished plan of a process that died after it had recorded these steps.
UnfinishedPlan leftOf(Stagehand &hand, const Plan &plan, const QList<StepRecord> &steps)
{
    saved(hand.plans.savePlan(hand.recovery.uid, plan, at(0)));
    for (const StepRecord &one : steps) {
        saved(hand.plans.beginStep(one));
        if (one.state != StepState::Started)
            saved(hand.plans.endStep(one));
    }
    auto left = hand.plans.unfinished();
    if (!left.ok() || left->size() != 1)
        throw std::runtime_error("no unfinished plan");
    UnfinishedPlan one = left->first();
    one.recovery = hand.recovery;
    return one;
}

} // namespace

/// Checkpoints, and what becomes of plans whose process died.
class TstPlanRunnerAfterwards : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// From then on it is fenced like a master that a recovery replaced.
    void anOldMasterThatFollowsNobodyIsMarked_data()
    {
        QTest::addColumn<bool>("moves");
        QTest::addColumn<bool>("isPair");
        QTest::addColumn<bool>("fails");
        QTest::addColumn<bool>("marked");
        QTest::newRow("it follows its successor") << true << false << false << false;
        QTest::newRow("it could not be attached") << true << false << true << true;
        QTest::newRow("it cannot follow a newer version") << false << false << false << true;
        QTest::newRow("one of two masters follows the other") << false << true << false << false;
    }
    void anOldMasterThatFollowsNobodyIsMarked()
    {
        QFETCH(bool, moves);
        QFETCH(bool, isPair);
        QFETCH(bool, fails);
        Stagehand hand;
        Execution end;
        end.successful = true;
        end.plan.kind = kChangeKind.toString();
        end.plan.oldMaster = key("m");
        end.plan.successor = key("r1");
        if (moves)
            end.plan.moves = {Move{key("m"), {}, key("r1")}};
        Step forget = step(1, StepKind::ResetReplication);
        forget.target = key("r1");
        if (!isPair)
            end.plan.stages = {stage({forget})};
        if (fails)
            end.lost = {key("m")};
        (void)submitInOrder(hand.decisions, marksBeforeEnd(end, hand.policy, QStringLiteral("node1"), at(0)));
        const auto marks = DecisionTable(hand.store.db()).readAll(at(1));
        QVERIFY(marks.ok());
        QTEST(isLostInRecovery(marks->marks.value(key("m"))), "marked");
    }

    /// A server that cannot apply what it received is given up, and the plan is made again without it.
    void whoeverIsUnableIsPassedOver()
    {
        Stagehand hand;
        Step drain = step(1, StepKind::Drain, OnFailure::ChooseAnother);
        drain.target = key("127.0.0.1", 1); // refuses connections
        drain.budget = 500ms;
        QStringList asked;
        hand.questions.planAgain = [&](const Lessons &lessons) -> Result<Plan> {
            for (auto it = lessons.unable.cbegin(); it != lessons.unable.cend(); ++it)
                asked.append(it.key().toString());
            return planOf({stage({hooksStep(1, "B")})});
        };
        const Execution execution =
            hand.execute(planOf({stage({hooksStep(2, "A")}), stage({drain}), stage({hooksStep(3, "C")})}));
        QVERIFY(execution.successful);
        QCOMPARE(asked, QStringList{QStringLiteral("127.0.0.1:1")});
        QCOMPARE(hand.ran(), QStringLiteral("A B"));
    }

    /// No application waits for the end of such a change, and its later steps depend on the failed one.
    void aChangeThatReplacesNobodyEndsWhereItFails()
    {
        Stagehand hand;
        Plan plan =
            planOf({stage({hooksStep(1, "A")}, true), stage({hooksStep(2, "Veto")}), stage({hooksStep(3, "B")})});
        plan.kind = kChangeKind.toString();
        plan.successor = {};
        const Execution execution = hand.execute(plan);
        QVERIFY(!execution.successful && !execution.undone);
        QCOMPARE(hand.ran(), QStringLiteral("A"));
    }

    /// Its replicas wait for their new master.
    void aSwitchGoesOnAfterAStepThatFails()
    {
        Stagehand hand;
        Plan plan =
            planOf({stage({hooksStep(1, "A")}, true), stage({hooksStep(2, "Veto")}), stage({hooksStep(3, "B")})});
        plan.kind = kChangeKind.toString();
        const Execution execution = hand.execute(plan);
        QVERIFY(execution.successful && !execution.undone);
        QCOMPARE(execution.errors.size(), 1);
        QCOMPARE(hand.ran(), QStringLiteral("A B"));
    }

    void withoutAnotherNothingIsLeftHalfDone()
    {
        Stagehand hand;
        Step drain = step(1, StepKind::Drain, OnFailure::ChooseAnother);
        drain.target = key("127.0.0.1", 1);
        drain.budget = 500ms;
        hand.questions.planAgain = [](const Lessons &) -> Result<Plan> {
            return Error{ErrorCode::Conflict, QStringLiteral("nobody else is left"), 0};
        };
        const Execution execution = hand.execute(planOf({stage({drain}), stage({hooksStep(3, "C")}, true)}));
        QVERIFY(!execution.successful && execution.undone);
        QVERIFY2(execution.errors.join(u';').contains(u"nobody else is left"), qPrintable(execution.errors.join(u';')));
        QCOMPARE(hand.ran(), QString());
    }

    void checkpoints_data()
    {
        QTest::addColumn<QString>("summary");
        QTest::addColumn<int>("loss");
        QTest::addColumn<QString>("gone"); // what the new master has no logs of
        QTest::addColumn<QString>("outcome");
        QTest::newRow("as forecast") << QStringLiteral("promote r1") << 0 << QString()
                                     << QStringLiteral("as forecast: promote r1");
        QTest::newRow("another successor") << QStringLiteral("promote r2") << 0 << QString()
                                           << QStringLiteral("other than forecast: promote r2 (was: promote r1)");
        QTest::newRow("another loss") << QStringLiteral("promote r1") << 3 << QString()
                                      << QStringLiteral(
                                             "as forecast: promote r1 Transactions known to be lost: 3, not 0.");
        QTest::newRow("a lost replica")
            << QStringLiteral("promote r1") << 0 << QStringLiteral("r1 has purged what it needs")
            << QStringLiteral("as forecast: promote r1 r3:3306 is given up: r1 has purged what it needs.");
    }
    void checkpoints()
    {
        QFETCH(QString, summary);
        QFETCH(int, loss);
        QFETCH(QString, gone);
        Stagehand hand;
        Plan again = planOf({stage({hooksStep(1, "C")}, true), stage({hooksStep(2, "D")})});
        if (summary == u"promote r2")
            again.successor = {QStringLiteral("127.0.0.2"), 1};
        again.knownLoss = loss;
        again.summary = summary;
        if (!gone.isEmpty())
            again.replicas << ReplicaAccount{key("r3"), ReplicaFate::Lost, 0, gone, 0};
        hand.questions.planAgain = [&](const Lessons &) -> Result<Plan> { return again; };
        const Execution end =
            hand.execute(planOf({stage({hooksStep(1, "A")}), stage({checkpoint(2)}), forecast({hooksStep(3, "B")})}));
        QVERIFY(end.successful);
        QVERIFY2(hand.ran() == u"A C D", "what was forecast is not carried out");
        QCOMPARE(end.plan.successor, again.successor);
        QCOMPARE(hand.plans.plan(hand.recovery.uid).valueOr({}).hash(), again.hash());
        QCOMPARE(hand.steps(), QStringLiteral("run-hooks done, checkpoint done, run-hooks done, run-hooks done"));
        const auto records = hand.plans.steps(hand.recovery.uid).valueOr({});
        QTEST(records.value(1).outcome, "outcome");
        const auto told = hand.events.of<event::RecoveryPlanned>();
        QCOMPARE(told.size(), 1);
        QCOMPARE(told.first().plan.hash(), again.hash());
    }

    /// Another process, which finds the old plan, could not finish it.
    void aPlanThatIsNotRecordedIsNotCarriedOut()
    {
        for (const char *lost : {"baton_step", "baton_plan"}) {
            Stagehand hand;
            const auto lose = [&hand, lost] {
                return hand.store.db().write(QStringLiteral("drop table %1").arg(QLatin1String(lost)));
            };
            const bool isPlan = QLatin1String(lost) == u"baton_plan";
            hand.questions.planAgain = [&](const Lessons &) -> Result<Plan> {
                if (isPlan)
                    BATON_CHECK(lose());
                return planOf({stage({hooksStep(1, "C")}, true)});
            };
            if (!isPlan)
                VERIFY_OK(lose());
            const Execution end = hand.execute(planOf({stage({checkpoint(2)}), forecast({hooksStep(3, "B")})}));
            QVERIFY(!end.successful && !end.pastNoReturn);
            QCOMPARE(hand.ran(), QString());
        }
    }

    void aPlanThatCannotBeMadeAgainIsTakenBack()
    {
        Stagehand hand;
        hand.questions.planAgain = [](const Lessons &) -> Result<Plan> {
            return Error{ErrorCode::Conflict, QStringLiteral("nobody can take over"), 0};
        };
        const Execution end =
            hand.execute(planOf({stage({hooksStep(1, "A")}), stage({checkpoint(2)}), forecast({hooksStep(3, "B")})}));
        QVERIFY(!end.successful && !end.pastNoReturn && end.undone);
        QCOMPARE(end.errors, QStringList{QStringLiteral("nobody can take over")});
        QCOMPARE(hand.ran(), QStringLiteral("A"));
        QCOMPARE(hand.steps(), QStringLiteral("run-hooks done, checkpoint failed"));
    }

    void stagesOfRecords_data()
    {
        QTest::addColumn<int>("stage");
        QTest::addColumn<int>("id");
        QTest::addColumn<QString>("target");
        QTest::addColumn<int>("found");
        // The newest revision: stage 0 has step 1 on m, stage 1 step 2 on r1.
        QTest::newRow("of this revision") << 1 << 2 << QStringLiteral("r1") << 1;
        QTest::newRow("the same id on another server: of an earlier revision") << 1 << 2 << QStringLiteral("r2") << -1;
        QTest::newRow("another id") << 1 << 7 << QStringLiteral("r1") << -1;
        QTest::newRow("the right step at the wrong stage") << 0 << 2 << QStringLiteral("r1") << -1;
        QTest::newRow("a stage that this revision has not") << 5 << 2 << QStringLiteral("r1") << -1;
        QTest::newRow("no stage") << -1 << 2 << QStringLiteral("r1") << -1;
    }
    void stagesOfRecords()
    {
        QFETCH(int, stage);
        QFETCH(int, id);
        QFETCH(QString, target);
        const Plan plan = planOf({test::stage({downtimeStep(1, "m")}), test::stage({downtimeStep(2, "r1")})});
        QTEST(stageOf(plan, record(stage, downtimeStep(id, qPrintable(target)), StepState::Done)), "found");
    }

    void anotherKindIsAnotherStep()
    {
        const Plan plan = planOf({stage({downtimeStep(1, "m")})});
        Step other = downtimeStep(1, "m");
        other.kind = StepKind::EndDowntime;
        QCOMPARE(stageOf(plan, record(0, other, StepState::Done)), -1);
    }

    void placesOfPromotion_data()
    {
        QTest::addColumn<QList<StepRecord>>("steps");
        QTest::addColumn<QString>("place");
        const auto tried = [](const char *server, StepState state, bool wasClosed, const char *binlog) {
            Step opening = step(1, StepKind::SetWriteable);
            opening.target = key(server);
            StepRecord one = record(0, opening, state);
            one.prior = {{QStringLiteral("readOnly"), wasClosed}, {QStringLiteral("binlog"), QLatin1String(binlog)}};
            return one;
        };
        const auto row = [](const char *name, const QList<StepRecord> &steps, const char *place) {
            QTest::newRow(name) << steps << QString::fromLatin1(place);
        };
        row("nobody was promoted", {}, ":0");
        row("it said so", {tried("r1", StepState::Done, true, "b.01:4")}, "b.01:4");
        row("its answer was lost", {tried("r1", StepState::Failed, true, "b.01:4")}, "b.01:4");
        row("opened by a process that ended, and again",
            {tried("r1", StepState::Started, true, "b.01:4"), tried("r1", StepState::Done, false, "b.01:900")},
            "b.01:4");
        row("an attempt that did nothing",
            {tried("r1", StepState::Failed, true, "b.01:4"), tried("r1", StepState::Done, true, "b.01:50")}, "b.01:50");
        row("it was open before", {tried("r1", StepState::Done, false, "b.01:4")}, "b.01:4");
        row("another one failed first",
            {tried("r2", StepState::Failed, true, "b.09:7"), tried("r1", StepState::Done, true, "b.01:4")}, "b.01:4");
    }
    void placesOfPromotion()
    {
        QFETCH(QList<StepRecord>, steps);
        QTEST(placeOfPromotion(steps, key("r1")).toString(), "place");
    }

    void finishingSkipsWhatIsDone()
    {
        Stagehand hand;
        const Step a = hooksStep(1, "A"), b = hooksStep(2, "B"), c = hooksStep(3, "C"), d = hooksStep(4, "D");
        const Plan plan = planOf({stage({a}), stage({b}, true), stage({c, d})});
        const UnfinishedPlan left = leftOf(hand, plan,
                                           {record(0, a, StepState::Done), record(1, b, StepState::Done),
                                            record(2, c, StepState::Done), record(2, d, StepState::Started)});
        const Execution end = hand.make().finish(left);
        QVERIFY(end.successful && end.pastNoReturn && !end.undone);
        QCOMPARE(hand.ran(), QStringLiteral("D"));
        QVERIFY(hand.auditLines().contains(QStringLiteral("Continuing where the former process stopped")));
    }

    void finishingRepeatsWhatFailedAndWhatWasInterrupted_data()
    {
        QTest::addColumn<int>("state");
        QTest::newRow("failed") << int(StepState::Failed);
        QTest::newRow("interrupted") << int(StepState::Started);
    }
    void finishingRepeatsWhatFailedAndWhatWasInterrupted()
    {
        QFETCH(int, state);
        Stagehand hand;
        const Step b = hooksStep(1, "B");
        const UnfinishedPlan left = leftOf(hand, planOf({stage({b}, true)}), {record(0, b, StepState(state))});
        QVERIFY(hand.make().finish(left).successful);
        QCOMPARE(hand.ran(), QStringLiteral("B"));
        QCOMPARE(hand.steps(), QStringLiteral("run-hooks done"));
    }

    /// The dead process may have opened it.
    void finishingTakesNothingBackWhenTheSuccessorIsNotReached()
    {
        Stagehand hand;
        Step promotion = step(1, StepKind::SetWriteable);
        promotion.target = {QStringLiteral("127.0.0.1"), 1};
        const UnfinishedPlan left =
            leftOf(hand, planOf({stage({promotion}, true)}), {record(0, promotion, StepState::Started)});
        const Execution end = hand.make().finish(left);
        QVERIFY(end.successful && end.pastNoReturn && !end.undone);
        QVERIFY(end.errors.join(u' ').contains(u"stays the new master"));
        QCOMPARE(hand.takenBack, 0);
    }

    void aStepOfAnEarlierRevisionIsNotTakenForOneOfThis()
    {
        Stagehand hand;
        // Before the checkpoint step 1 was on m; in the newest revision step 1 is on r1.
        const UnfinishedPlan left = leftOf(hand, planOf({stage({downtimeStep(1, "r1")}, true)}),
                                           {record(0, downtimeStep(1, "m"), StepState::Done)});
        QVERIFY(hand.make().finish(left).successful);
        QCOMPARE(hand.store.value(QStringLiteral("select hostname from database_instance_downtime")),
                 QStringLiteral("r1"));
    }

    void undoingClosesWhatWasInterrupted()
    {
        Stagehand hand;
        const Step a = hooksStep(1, "A"), b = hooksStep(2, "B");
        const UnfinishedPlan left = leftOf(hand, planOf({stage({a}), stage({b}), stage({hooksStep(3, "C")}, true)}),
                                           {record(0, a, StepState::Done), record(1, b, StepState::Started)});
        const Execution end = hand.make().undo(left);
        QVERIFY(end.undone && !end.successful && !end.pastNoReturn);
        QCOMPARE(end.errors, QStringList{QStringLiteral("the former process ended before the point of no return")});
        QVERIFY2(hand.ran().isEmpty(), "hooks are not run to take something back");
        QCOMPARE(hand.steps(), QStringLiteral("run-hooks done, run-hooks skipped"));
        QCOMPARE(hand.outcome(), QStringLiteral("interrupted when the process ended"));
    }

    void aSkippedTransactionStaysLeftOut()
    {
        Stagehand hand;
        Step skipped = step(1, StepKind::SkipTransaction);
        skipped.target = key("127.0.0.1", 1); // refuses connections
        StepRecord done = record(0, skipped, StepState::Done);
        done.prior.insert(QStringLiteral("receiver"), true);
        const Execution end =
            hand.make().undo(leftOf(hand, planOf({stage({skipped}), stage({hooksStep(2, "B")}, true)}), {done}));
        QVERIFY(!end.undone);
        QVERIFY(end.errors.contains(QStringLiteral("skip-transaction of 127.0.0.1:1 cannot be rolled back")));
    }

    void aStepWithoutUndoIsNeverRecordedAsUndone_data()
    {
        QTest::addColumn<int>("state");
        QTest::addColumn<bool>("mayHaveActed");
        QTest::newRow("done") << int(StepState::Done) << true;
        QTest::newRow("interrupted") << int(StepState::Started) << true;
        QTest::newRow("failed") << int(StepState::Failed) << false;
    }
    void aStepWithoutUndoIsNeverRecordedAsUndone()
    {
        QFETCH(int, state);
        QFETCH(bool, mayHaveActed);
        Stagehand hand;
        Step purge = step(1, StepKind::PurgeLogs);
        purge.target = key("127.0.0.1", 1); // refuses connections
        StepRecord left = record(0, purge, StepState(state));
        left.prior.insert(QStringLiteral("receiver"), true);
        const Execution end =
            hand.make().undo(leftOf(hand, planOf({stage({purge}), stage({hooksStep(2, "B")}, true)}), {left}));
        QCOMPARE(end.undone, !mayHaveActed);
        QCOMPARE(end.errors.contains(QStringLiteral("purge-logs of 127.0.0.1:1 cannot be rolled back")), mayHaveActed);
        QVERIFY2(!hand.steps().contains(u"undone"), qPrintable(hand.steps()));
    }

    void whatCannotBeTakenBackIsNamed()
    {
        Stagehand hand;
        Step stopped = step(1, StepKind::StopReceiver);
        stopped.target = key("127.0.0.1", 1); // refuses connections
        StepRecord done = record(0, stopped, StepState::Done);
        done.prior.insert(QStringLiteral("ioRunning"), true);
        const Execution end =
            hand.make().undo(leftOf(hand, planOf({stage({stopped}), stage({hooksStep(2, "B")}, true)}), {done}));
        QVERIFY(!end.undone);
        QCOMPARE(end.errors.size(), 2);
        QVERIFY2(end.errors.last().startsWith(QStringLiteral("could not roll back stop-receiver of 127.0.0.1:1: ")),
                 qPrintable(end.errors.last()));
    }
};

BATON_TEST(TstPlanRunnerAfterwards)

#include "tst_planrunnerafterwards.moc"
