// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/deadmaster.h"
#include "tests/support/testmain.h"
#include "tests/unit/plans/plantown.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

const QString kOpening = u"SET GLOBAL read_only = OFF"_s;

/// That server becomes the master, and `follower` follows it.
Plan promotionOf(PlanTown &town, const char *successor, const char *follower)
{
    Stage promotion = town.one(StepKind::SetWriteable, successor);
    promotion.pointOfNoReturn = true;
    Plan plan = planOf({promotion, town.one(StepKind::PointTo, follower, successor, OnFailure::LoseTarget)});
    plan.oldMaster = key("a");
    plan.successor = key(successor);
    return plan;
}

/// Calls that when a step of this kind has come to that state.
void whenStep(PlanTown &town, StepKind kind, StepState state, const std::function<void()> &happens)
{
    town.hand.events.onEvent = [=](const Event &event) {
        const auto *one = std::get_if<event::RecoveryStep>(&event);
        if (one && one->step.step.kind == kind && one->step.state == state)
            happens();
    };
}

} // namespace

/// What becomes of a plan whose steps fail, or whose answers are lost: which server takes writes then, and what is told.
class TstPromotions : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    /// Clients may write there already. What the old master lacks begins where the new one could take writes, not where it is later.
    void aPromotionWhoseAnswerIsLostHoldsIfTheServerTakesWrites()
    {
        for (const bool isLost : {false, true}) {
            PlanTown town;
            town.servers.write(u"a"_s, 3);
            town.servers.kill(u"a"_s);
            int guarded = 0;
            town.hand.questions.keepClosed = [&guarded](const InstanceKey &) { ++guarded; };
            town.hand.hook("C", u"echo {successorHost} {successorBinlogCoordinates} >> "_s + town.hand.out());
            whenStep(town, StepKind::SetWriteable, isLost ? StepState::Failed : StepState::Done,
                     [&town] { town.servers.write(u"b"_s, 2); });
            if (isLost)
                town.servers.loseAnswer(kOpening, true);
            Plan plan = promotionOf(town, "b", "c");
            plan.stages << stage({hooksStep(90, "C")});
            const Execution end = town.hand.execute(plan);
            QVERIFY2(end.successful && end.pastNoReturn, qPrintable(end.errors.join(u'\n')));
            QCOMPARE(guarded, 0);
            QCOMPARE(town.servers.picture(), u"(b*<a) c<b (d<a)"_s);
            QCOMPARE(town.hand.ran(), u"b binlog.000001:304"_s);
        }
    }

    void anotherIsPromotedOnlyIfTheCandidateSaysThatItIsReadOnly_data()
    {
        QTest::addColumn<bool>("responds");
        QTest::addColumn<bool>("isOldMasterBack");
        QTest::addColumn<QString>("successor");
        QTest::newRow("it is read-only") << true << false << "c";
        QTest::newRow("it is read-only, and the old master is back") << true << true << "";
        QTest::newRow("it does not respond") << false << false << "b";
        QTest::newRow("it does not respond, and the old master is back") << false << true << "";
    }
    void anotherIsPromotedOnlyIfTheCandidateSaysThatItIsReadOnly()
    {
        QFETCH(bool, responds);
        QFETCH(bool, isOldMasterBack);
        QFETCH(QString, successor);
        PlanTown town;
        town.servers.write(u"a"_s, 3);
        town.servers.kill(u"a"_s);
        QList<InstanceKey> fenced;
        int asked = 0;
        town.hand.questions.keepClosed = [&fenced](const InstanceKey &candidate) { fenced << candidate; };
        town.hand.questions.stillStands = [&]() -> Status {
            if (++asked > 1 && isOldMasterBack)
                return Error{ErrorCode::Conflict, u"a:3306 responds again"_s, 0};
            return Done{};
        };
        town.hand.questions.planAgain = [&](const Lessons &lessons) -> Result<Plan> {
            if (!lessons.unable.contains(key("b")))
                return Error{ErrorCode::Conflict, u"nothing was learnt"_s, 0};
            return promotionOf(town, "c", "d");
        };
        whenStep(town, StepKind::SetWriteable, StepState::Failed,
                 [&] { town.servers.with(u"b"_s, [responds](MemoryServer &b) { b.isCutFromBaton = !responds; }); });
        town.servers.loseAnswer(kOpening, false);
        const Execution end = town.hand.execute(promotionOf(town, "b", "c"));
        QCOMPARE(end.successful ? end.plan.successor.host : QString(), successor);
        QCOMPARE(fenced.contains(key("b")), successor != u"b");
        QCOMPARE(town.servers.picture().contains(u"c*"), successor == u"c");
        QCOMPARE(end.errors.contains(u"a:3306 responds again"_s), isOldMasterBack);
        QCOMPARE(town.hand.passed > town.hand.takenBack, !isOldMasterBack); // the old master may take writes again
    }

    void aSwitchWhoseSuccessorDoesNotAnswerIsNotRolledBack()
    {
        PlanTown town;
        Plan plan = promotionOf(town, "b", "c");
        plan.kind = kChangeKind.toString();
        plan.stages.prepend(town.one(StepKind::SetReadOnly, "a", "b"));
        town.servers.loseAnswer(kOpening, false);
        const Execution end = town.hand.execute(plan);
        QVERIFY(end.successful && !end.outage);
        QVERIFY2(end.errors.join(u' ').contains(u"it stays the new master"), qPrintable(end.errors.join(u'\n')));
        QCOMPARE(town.servers.picture(), u"a b<a c<b d<a"_s);
    }

    void aServerThatCannotBeMovedIsLeftAsItWas()
    {
        for (const int refused : {1, 2}) {
            PlanTown town;
            const auto move = [&town](const char *server, const char *to) {
                return town.one(StepKind::PointTo, server, to, OnFailure::LeaveTarget);
            };
            Plan plan = planOf({town.one(StepKind::StopReceiver, "d"), move("d", "b"), move("c", "b"), move("d", "c")});
            plan.kind = kChangeKind.toString();
            plan.successor = {};
            plan.moves = {Move{key("d"), key("a"), key("b")}, Move{key("c"), key("a"), key("b")}};
            town.servers.refuse(u"CHANGE "_s, refused);
            const Execution end = town.hand.execute(plan);
            const QString told = end.errors.join(u'\n');
            QVERIFY2(told.contains(u"d:3306 is left where it was"), qPrintable(told));
            QCOMPARE(end.successful, refused == 1);
            QCOMPARE(told.contains(u"no replica could be moved"), refused == 2);
            QCOMPARE(town.servers.picture(), refused == 1 ? u"a* b<a c<b d<a"_s : u"a* b<a c<a d<a"_s);
        }
    }

    /// It would go on replicating from there.
    void aNewMasterThatDoesNotForgetItsOldOneIsTold()
    {
        for (const int refusals : {1, 1000}) {
            PlanTown town;
            town.servers.refuse(u"RESET "_s, refusals);
            Plan plan = promotionOf(town, "b", "c");
            plan.stages << town.one(StepKind::ResetReplication, "b", nullptr, OnFailure::Continue);
            const Execution end = town.hand.execute(plan);
            QVERIFY(end.successful);
            QCOMPARE(end.errors.join(u' ').contains(u"`baton reset-replica b:3306`"), refusals > 1);
            QCOMPARE(town.servers.state(u"b"_s).link.exists(), refusals > 1);
        }
    }

    void onlyAServerThatFailedAtItsPartIsRuledOut_data()
    {
        QTest::addColumn<int>("ofB");
        QTest::addColumn<int>("ofD");
        QTest::addColumn<int>("asked");
        const int another = int(OnFailure::ChooseAnother);
        QTest::newRow("the other one does not matter") << another << int(OnFailure::Continue) << 1;
        QTest::newRow("the other one is lost") << another << int(OnFailure::LoseTarget) << 1;
        QTest::newRow("no other one can do it") << int(OnFailure::Abort) << another << 0;
    }
    void onlyAServerThatFailedAtItsPartIsRuledOut()
    {
        QFETCH(int, ofB);
        QFETCH(int, ofD);
        QFETCH(int, asked);
        PlanTown town;
        int times = 0;
        QString then;
        Lessons learned;
        town.hand.questions.planAgain = [&](const Lessons &lessons) -> Result<Plan> {
            ++times;
            learned = lessons;
            then = town.servers.picture();
            return Error{ErrorCode::Conflict, u"no other plan"_s, 0};
        };
        for (const QString &host : {u"b"_s, u"d"_s})
            town.servers.with(host, [](MemoryServer &server) { server.isForbidden = true; });
        Stage acting = town.one(StepKind::StopReplication, "b", nullptr, OnFailure(ofB));
        acting.steps << town.one(StepKind::StopReplication, "c", nullptr, OnFailure::ChooseAnother).steps
                     << town.one(StepKind::StopReplication, "d", nullptr, OnFailure(ofD)).steps;
        const Execution end = town.hand.execute(planOf({acting, stage({hooksStep(9, "A")}, true)}));
        QVERIFY(!end.successful && !end.pastNoReturn);
        QCOMPARE(times, asked);
        QCOMPARE(town.servers.picture(), u"a* b<a c<a d<a"_s);
        if (asked > 0) {
            QCOMPARE(learned.unable.keys(), QList{key("b")});
            QCOMPARE(then, u"a* b<a c<a d<a"_s); // nothing of the first attempt is left
        }
    }

    /// Its donor has what the successor lacks, and must stay.
    void aSuccessorThatCannotApplyIsAtFaultAndNotItsDonor()
    {
        PlanTown town;
        Lessons learned;
        town.hand.questions.planAgain = [&learned](const Lessons &lessons) -> Result<Plan> {
            learned = lessons;
            return Error{ErrorCode::Conflict, u"no other plan"_s, 0};
        };
        town.servers.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = true; });
        town.servers.write(u"a"_s, 2);
        town.servers.kill(u"a"_s);
        town.servers.with(u"b"_s, [](MemoryServer &b) {
            b.isCutOff = false;
            b.link.applierError = u"Duplicate entry '1'"_s;
        });
        const Execution end = town.hand.execute(
            planOf({town.one(StepKind::Fetch, "b", "c", OnFailure::ChooseAnother), stage({hooksStep(9, "A")}, true)}));
        QVERIFY(!end.successful);
        QCOMPARE(learned.unable.keys(), QList{key("b")});
    }

    void whatCannotBeTakenBackIsToldAsSuch()
    {
        PlanTown town;
        const Execution end =
            town.hand.execute(planOf({town.one(StepKind::StopReceiver, "c"), town.one(StepKind::ResetReplication, "b"),
                                      stage({hooksStep(9, "Veto")})}));
        QVERIFY(!end.successful && !end.undone);
        QVERIFY2(end.errors.contains(u"reset-replication of b:3306 cannot be rolled back"_s),
                 qPrintable(end.errors.join(u'\n')));
        QCOMPARE(town.servers.picture(), u"a* b c<a d<a"_s);
        QCOMPARE(town.hand.steps(), u"stop-receiver undone, reset-replication done, run-hooks failed"_s);
    }

    void aMasterThatStaysClosedIsToldWithTheRemedy()
    {
        for (const StepKind closing : {StepKind::SetReadOnly, StepKind::EndWriting}) {
            PlanTown town;
            whenStep(town, StepKind::RunHooks, StepState::Started,
                     [&town] { town.servers.with(u"a"_s, [](MemoryServer &a) { a.isForbidden = true; }); });
            const Execution end =
                town.hand.execute(planOf({town.one(closing, "a", "b"), stage({hooksStep(9, "Veto")})}));
            QVERIFY(!end.successful && !end.undone);
            QVERIFY2(end.errors.join(u' ').contains(u"`baton set-writeable a:3306`"),
                     qPrintable(end.errors.join(u'\n')));
        }
    }

    /// The plan was made while an operator had stopped it for a moment.
    void aReplicaThatRanWhenThePlanBeganRunsAfterwards()
    {
        PlanTown town;
        Stage move = town.one(StepKind::PointTo, "c", "b");
        move.steps.first().starts = Threads::None;
        QVERIFY(town.hand.execute(planOf({town.one(StepKind::StopReceiver, "c"), move})).successful);
        QCOMPARE(town.servers.picture(), u"a* b<a c<b d<a"_s);
    }

    /// Its receiver could not be stopped, and went on.
    void aReplicaThatFailedBeforeThePromotionFollowsAfterIt()
    {
        PlanTown town;
        town.servers.with(u"c"_s, [](MemoryServer &c) { c.isForbidden = true; });
        whenStep(town, StepKind::StopReceiver, StepState::Failed,
                 [&town] { town.servers.with(u"c"_s, [](MemoryServer &c) { c.isForbidden = false; }); });
        Plan plan = promotionOf(town, "b", "c");
        plan.stages.prepend(town.one(StepKind::StopReceiver, "c", nullptr, OnFailure::LoseTarget));
        QVERIFY(town.hand.execute(plan).successful);
        QCOMPARE(town.servers.state(u"c"_s).link.source, key("b"));
    }

    /// Otherwise they would be asked for the same logs again and again.
    void itIsRememberedWhetherHooksReadTheLogs()
    {
        for (const bool can : {true, false}) {
            PlanTown town;
            town.servers.write(u"a"_s, 3);
            town.servers.kill(u"a"_s);
            Lessons learned;
            town.hand.questions.planAgain = [&learned](const Lessons &lessons) -> Result<Plan> {
                learned = lessons;
                return Error{ErrorCode::Conflict, u"no other plan"_s, 0};
            };
            town.hand.hooks.lists[kFetchHooks.toString()] = {can ? u"true"_s : u"exit 1"_s};
            Stage reading = town.one(StepKind::FetchFromLogs, "b", "a", OnFailure::Continue);
            reading.steps.first().by = key("b");
            reading.steps.first().budget = 1min;
            (void)town.hand.execute(
                planOf({town.one(StepKind::StopReplication, "b"), reading, stage({step(50, StepKind::Checkpoint)}),
                        stage({hooksStep(9, "A")}, true)}));
            QCOMPARE(learned.askedForLogs.size(), 1);
            QCOMPARE(learned.askedForLogs.value(key("b")), can);
        }
    }
};

BATON_TEST(TstPromotions)
#include "tst_promotions.moc"
