// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/decisions/decisionlog.h"
#include "server/store/decisions/decisions.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/recoveries/recoverytable.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;

namespace {

const QString kUid = QStringLiteral("u1");

Step step(int id, StepKind kind, const char *host)
{
    Step result;
    result.id = id;
    result.kind = kind;
    result.target = key(host);
    result.why = QStringLiteral("because");
    return result;
}

Plan plan(const QString &summary)
{
    Plan result;
    result.kind = QStringLiteral("dead-master");
    result.clusterName = QStringLiteral("db1:3306");
    result.oldMaster = key("db1");
    result.successor = key("db2");
    result.summary = summary;
    result.stages = {Stage{QStringLiteral("stop"),
                           {step(1, StepKind::StopReceiver, "db2"), step(2, StepKind::StopReceiver, "db3")},
                           false,
                           false},
                     Stage{QStringLiteral("look"), {step(3, StepKind::Checkpoint, "db2")}, true, true}};
    return result;
}

StepRecord begun(const Step &of, Wall when)
{
    StepRecord record;
    record.recoveryUid = kUid;
    record.step = of;
    record.state = StepState::Started;
    record.started = when;
    record.prior = {{QStringLiteral("ioThread"), QStringLiteral("Yes")}};
    return record;
}

StepRecord ended(StepRecord record, StepState state)
{
    record.state = state;
    record.ended = record.started + 1500us;
    record.took = 1500us;
    record.outcome = QStringLiteral("done as said");
    return record;
}

const PlanOwner kOne{QStringLiteral("one"), QStringLiteral("t1")};
const PlanOwner kOther{QStringLiteral("other"), QStringLiteral("t2")};

/// Makes every owner's heartbeat old, as if its process had died.
void fallSilent(TempStore &store)
{
    const auto silent = store.db().write(QStringLiteral("update baton_plan_owner set heartbeat = 0"));
    if (!silent.ok() || silent->rows == 0)
        throw std::runtime_error("nobody runs a plan");
}

Plan planOn(const QList<const char *> &servers, const char *summary)
{
    Plan made = plan(QString::fromLatin1(summary));
    made.stages = {Stage{}};
    for (const char *server : servers)
        made.stages.first().steps.append(
            step(int(made.stages.first().steps.size()) + 1, StepKind::StopReceiver, server));
    return made;
}

} // namespace

class TstPlanTable : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aPromotionCountsFromTheBeginningOfItsStep();
    void aPlanComesBack();
    void stepsComeBackInOrder();
    void aStepThatNeverBeganCannotEnd();
    void aCheckpointMakesANewRevision();
    void whatADeadExecutorLeft();
    void closedPlansAreNotUnfinished();
    void whoWasTakenForDeadRecordsNothing();
    void theLivingKeepTheirPlans();
    void whatAServiceLeftIsFreeForTheOnlyOne();
    void aPlanHoldsItsServers();
    void aTestHoldsNothing();
    void whatAPersonHoldsKeepsNoPlanAway();
    void aServerStaysClosedByHandUntilItIsOpened();
    void aServerWasAttachedOnceAStepIsDone();
};

void TstPlanTable::aServerWasAttachedOnceAStepIsDone()
{
    TempStore store;
    PlanTable table(store.db());
    VERIFY_OK(table.savePlan(kUid, plan({}), at(0)));
    const auto attached = [&](int second) { return table.wasAttachedSince(key("db1"), at(second)).value(); };
    StepRecord record = begun(step(1, StepKind::Attach, "db1"), at(5));
    VERIFY_OK(table.beginStep(record));
    QVERIFY(!attached(0));
    VERIFY_OK(table.endStep(ended(record, StepState::Done)));
    QVERIFY(attached(5) && !attached(6));
    QVERIFY(!table.wasAttachedSince(key("db2"), at(0)).value());
}

void TstPlanTable::aServerStaysClosedByHandUntilItIsOpened()
{
    TempStore store;
    PlanTable table(store.db());
    const auto did = [&](const char *uid, const char *command, StepKind kind, int second) {
        Plan done;
        done.kind = QStringLiteral("change");
        done.order.command = QString::fromLatin1(command);
        done.stages = {Stage{QStringLiteral("do it"), {step(1, kind, "db1")}, false, false}};
        StepRecord record = begun(done.stages.first().steps.first(), at(second));
        record.recoveryUid = QString::fromLatin1(uid);
        return table.savePlan(record.recoveryUid, done, at(second)).ok() && table.beginStep(record).ok()
            && table.endStep(ended(record, StepState::Done)).ok()
            && table.closePlan(record.recoveryUid, PlanState::Done, at(second + 1)).ok();
    };
    const auto closed = [&](const char *host) { return table.closedByHand(key(host)).value(); };
    QVERIFY(!closed("db1"));
    QVERIFY(did("a", "graceful-master-takeover", StepKind::SetReadOnly, 1) && !closed("db1"));
    QVERIFY(did("b", "set-read-only", StepKind::SetReadOnly, 5));
    QVERIFY(closed("db1") == at(5) + 1500us && !closed("db2"));
    QVERIFY(did("c", "set-writeable", StepKind::SetWriteable, 9) && !closed("db1"));
}

void TstPlanTable::aPromotionCountsFromTheBeginningOfItsStep()
{
    TempStore store;
    PlanTable table(store.db());
    const auto opens = [&](const char *uid, const char *oldMaster, int second) {
        Plan made = plan(QStringLiteral("opens db2"));
        made.oldMaster = key(oldMaster);
        StepRecord record = begun(step(1, StepKind::SetWriteable, "db2"), at(second));
        record.recoveryUid = QString::fromLatin1(uid);
        return table.savePlan(record.recoveryUid, made, at(second)).ok() && table.beginStep(record).ok()
            && table.closePlan(record.recoveryUid, PlanState::Done, at(second + 1)).ok();
    };
    const auto promoted = [&](const char *host) { return table.lastPromotionOf(key(host)).value(); };
    QVERIFY(!promoted("db2"));
    QVERIFY(opens("a", "db1", 1) && promoted("db2") == at(1) && !promoted("db1"));
    QVERIFY(opens("b", "db2", 5) && promoted("db2") == at(1)); // a read-only master was opened again
    QVERIFY(opens("c", "db3", 9) && promoted("db2") == at(9));
}

void TstPlanTable::aPlanComesBack()
{
    TempStore store;
    PlanTable table(store.db());
    const Plan saved = plan(QStringLiteral("first"));
    VERIFY_OK(table.savePlan(kUid, saved, at(0)));
    const auto loaded = table.plan(kUid);
    VERIFY_OK(loaded);
    QCOMPARE(QJsonObject(toJson(*loaded)), QJsonObject(toJson(saved)));
    QCOMPARE(store.value(QStringLiteral("select hash from baton_plan")), saved.hash());
    QCOMPARE(int(table.savePlan(kUid, saved, at(0)).error().code), int(ErrorCode::Conflict));
    QCOMPARE(int(table.plan(QStringLiteral("u9")).error().code), int(ErrorCode::NotFound));
}

void TstPlanTable::stepsComeBackInOrder()
{
    TempStore store;
    PlanTable table(store.db());
    VERIFY_OK(table.savePlan(kUid, plan({}), at(0)));
    const StepRecord second = begun(step(2, StepKind::StopReceiver, "db3"), at(1));
    const StepRecord first = begun(step(1, StepKind::StopReceiver, "db2"), at(2));
    VERIFY_OK(table.beginStep(second));
    VERIFY_OK(table.beginStep(first));
    VERIFY_OK(table.endStep(ended(first, StepState::Failed)));
    const auto steps = table.steps(kUid);
    VERIFY_OK(steps);
    QCOMPARE(steps->size(), 2);
    QCOMPARE(steps->at(0).step.id, 2);
    QCOMPARE(int(steps->at(0).state), int(StepState::Started));
    QVERIFY(steps->at(0).ended == Wall{});
    QCOMPARE(int(steps->at(1).state), int(StepState::Failed));
    QVERIFY(steps->at(1).started == at(2) && steps->at(1).took == 1500us);
    QCOMPARE(steps->at(1).outcome, QStringLiteral("done as said"));
    QCOMPARE(steps->at(1).prior[u"ioThread"].toString(), QStringLiteral("Yes"));
    QVERIFY(steps->at(1).step.target == key("db2"));
    QCOMPARE(steps->at(1).step.why, QStringLiteral("because"));
    // Carried out again it is the same row.
    VERIFY_OK(table.beginStep(begun(step(1, StepKind::StopReceiver, "db2"), at(9))));
    QCOMPARE(table.steps(kUid)->size(), 2);
    QCOMPARE(int(table.steps(kUid)->at(1).state), int(StepState::Started));
    QVERIFY(table.steps(kUid)->at(1).outcome.isEmpty());
}

void TstPlanTable::aStepThatNeverBeganCannotEnd()
{
    TempStore store;
    PlanTable table(store.db());
    VERIFY_OK(table.savePlan(kUid, plan({}), at(0)));
    VERIFY_OK(table.beginStep(begun(step(1, StepKind::StopReceiver, "db2"), at(1))));
    QCOMPARE(
        int(table.endStep(ended(begun(step(1, StepKind::StopReceiver, "db9"), at(1)), StepState::Done)).error().code),
        int(ErrorCode::NotFound));
}

void TstPlanTable::aCheckpointMakesANewRevision()
{
    TempStore store;
    PlanTable table(store.db());
    QCOMPARE(int(table.replacePlan(kUid, plan({}), at(0)).error().code), int(ErrorCode::NotFound));
    VERIFY_OK(table.savePlan(kUid, plan(QStringLiteral("forecast")), at(0)));
    const StepRecord checkpoint = begun(step(3, StepKind::Checkpoint, "db2"), at(1));
    VERIFY_OK(table.beginStep(checkpoint));
    VERIFY_OK(table.replacePlan(kUid, plan(QStringLiteral("truth")), at(2)));
    VERIFY_OK(table.endStep(ended(checkpoint, StepState::Done)));
    QCOMPARE(table.plan(kUid)->summary, QStringLiteral("truth"));
    // The new revision counts its steps anew.
    VERIFY_OK(table.beginStep(begun(step(3, StepKind::Checkpoint, "db2"), at(3))));
    const auto steps = table.steps(kUid);
    QCOMPARE(steps->size(), 2);
    QCOMPARE(int(steps->at(0).state), int(StepState::Done));
    QCOMPARE(int(steps->at(1).state), int(StepState::Started));
    const QString state = QStringLiteral("select state from baton_plan where revision = %1");
    QCOMPARE(store.value(state.arg(1)), QStringLiteral("superseded"));
    QCOMPARE(store.value(state.arg(2)), QStringLiteral("open"));
}

void TstPlanTable::whatADeadExecutorLeft()
{
    TempStore store;
    VERIFY_OK(RecoveryTable(store.db()).registerRecovery(recovery("u1", key("db1"), "db1:3306", at(0)), {}));
    {
        PlanTable table(store.db());
        VERIFY_OK(table.savePlan(kUid, plan(QStringLiteral("left")), at(0)));
        VERIFY_OK(table.beginStep(begun(step(1, StepKind::StopReceiver, "db2"), at(1))));
        VERIFY_OK(table.savePlan(QStringLiteral("by-hand"), plan({}), at(5)));
        VERIFY_OK(table.savePlan(QStringLiteral("shadow"), plan({}), at(6), PlanState::Shadow));
    }
    // A new process.
    store.database = store.backend.connect();
    const auto left = PlanTable(store.db()).unfinished();
    VERIFY_OK(left);
    QCOMPARE(left->size(), 2);
    QCOMPARE(left->at(0).uid, kUid);
    QCOMPARE(left->at(0).plan.summary, QStringLiteral("left"));
    QCOMPARE(left->at(0).steps.size(), 1);
    QVERIFY(left->at(0).recovery.oldMaster == key("db1"));
    QCOMPARE(left->at(1).recovery.id, 0);
}

void TstPlanTable::closedPlansAreNotUnfinished()
{
    TempStore store;
    PlanTable table(store.db());
    VERIFY_OK(table.savePlan(kUid, plan({}), at(0)));
    VERIFY_OK(table.closePlan(kUid, PlanState::Undone, at(3)));
    QCOMPARE(table.unfinished()->size(), 0);
    QCOMPARE(store.value(QStringLiteral("select state from baton_plan")), QStringLiteral("undone"));
    QCOMPARE(int(table.closePlan(kUid, PlanState::Done, at(4)).error().code), int(ErrorCode::NotFound));
}

void TstPlanTable::whoWasTakenForDeadRecordsNothing()
{
    TempStore store;
    PlanTable table(store.db(), kOne);
    PlanTable theirs(store.db(), kOther);
    VERIFY_OK(table.savePlan(kUid, plan(QStringLiteral("mine")), at(0)));
    const StepRecord first = begun(step(1, StepKind::StopReceiver, "db2"), at(1));
    VERIFY_OK(table.beginStep(first));
    VERIFY_OK(table.stillOurs(kUid));

    fallSilent(store);
    QCOMPARE(theirs.unfinished()->size(), 1);
    QVERIFY(*theirs.claimPlan(kUid));
    const auto forbidden = [](const Status &status) {
        return !status.ok() && status.error().code == ErrorCode::Forbidden
            && status.error().message.contains(u"(on other)");
    };
    QVERIFY(forbidden(table.beginStep(begun(step(2, StepKind::StopReceiver, "db3"), at(3)))));
    QVERIFY(forbidden(table.endStep(ended(first, StepState::Done))));
    QVERIFY(forbidden(table.replacePlan(kUid, plan(QStringLiteral("again")), at(3))));
    QVERIFY(forbidden(table.stillOurs(kUid)));
    QCOMPARE(table.steps(kUid)->size(), 1);
    QCOMPARE(int(table.steps(kUid)->first().state), int(StepState::Started));
    QCOMPARE(table.plan(kUid)->summary, QStringLiteral("mine"));

    VERIFY_OK(theirs.endStep(ended(first, StepState::Undone)));
    VERIFY_OK(theirs.closePlan(kUid, PlanState::Undone, at(4)));
    QVERIFY(table.stillOurs(kUid).error().message.contains(u"ended it"));
}

void TstPlanTable::theLivingKeepTheirPlans()
{
    TempStore store;
    PlanTable table(store.db(), kOne);
    PlanTable theirs(store.db(), kOther);
    VERIFY_OK(table.savePlan(kUid, plan({}), at(0)));
    QCOMPARE(theirs.unfinished()->size(), 0);
    QVERIFY(!*theirs.claimPlan(kUid));
    // A process knows by itself whether it runs its own plan.
    QCOMPARE(table.unfinished()->size(), 1);
    QVERIFY(*table.claimPlan(kUid));
    // Recording a step proves that it lives.
    fallSilent(store);
    VERIFY_OK(table.beginStep(begun(step(1, StepKind::StopReceiver, "db2"), at(1))));
    QVERIFY(!*theirs.claimPlan(kUid));
}

void TstPlanTable::whatAServiceLeftIsFreeForTheOnlyOne()
{
    TempStore store;
    PlanOwner command = kOther;
    command.isService = false;
    VERIFY_OK(PlanTable(store.db(), kOne).savePlan(kUid, planOn({"db1"}, "recover"), at(0)));
    VERIFY_OK(PlanTable(store.db(), command).savePlan(QStringLiteral("by-hand"), planOn({"db7"}, "move"), at(1)));
    PlanTable next(store.db(), PlanOwner{QStringLiteral("one"), QStringLiteral("next")});
    VERIFY_OK(next.freeServicesPlans());
    const auto left = next.unfinished();
    QCOMPARE(left->size(), 1);
    QCOMPARE(left->first().uid, kUid);
}

void TstPlanTable::aPlanHoldsItsServers()
{
    TempStore store;
    PlanTable table(store.db(), kOne);
    VERIFY_OK(table.savePlan(kUid, planOn({"db1", "db2"}, "move db2 below db1"), at(0)));
    const QString locks =
        QStringLiteral("select count(*) || ' ' || max(hostname) || ' ' || max(owner) || ' ' || max(reason) from "
                       "database_instance_maintenance where maintenance_active = 1");
    QCOMPARE(store.value(locks), QStringLiteral("2 db2 one move db2 below db1"));
    const Status refused =
        PlanTable(store.db(), kOther).savePlan(QStringLiteral("u2"), planOn({"db3", "db2"}, "x"), at(5));
    QCOMPARE(int(refused.error().code), int(ErrorCode::Conflict));
    QCOMPARE(refused.error().message,
             QStringLiteral("db2:3306 is being changed by one since %1 (move db2 below db1); try again when that has "
                            "ended")
                 .arg(toSqlText(at(0))));
    QCOMPARE(store.value(QStringLiteral("select count(*) from baton_plan where recovery_uid = 'u2'")),
             QStringLiteral("0"));

    // A change may take hours: a copy, or a replica that lags.
    VERIFY_OK(DecisionTable(store.db()).expire(at(6 * 3600), 1h));
    QVERIFY(!PlanTable(store.db(), kOther).savePlan(QStringLiteral("u2"), planOn({"db2"}, "x"), at(6 * 3600)).ok());

    // This maintenance belongs to the plan: it holds back no recovery, and an operator cannot end it.
    QVERIFY(!DecisionTable(store.db()).readAll(at(1))->marks.value(key("db2")).inMaintenance);
    const QString me = QStringLiteral("ops");
    QVERIFY(StoreDecisionLog(store.db()).submit(decision::endMaintenance(me, at(2), key("db2"))).applied());
    const Outcome begun =
        StoreDecisionLog(store.db()).submit(decision::beginMaintenance(me, at(2), key("db2"), {me, me, at(2), at(90)}));
    QVERIFY(!begun.applied());
    QVERIFY2(begun.message.contains(u"by one since") && begun.message.contains(u"move db2 below db1"),
             qPrintable(begun.message));

    // Servers that a checkpoint adds are held, too; the end of the plan releases all.
    VERIFY_OK(table.replacePlan(kUid, planOn({"db2", "db4"}, "again"), at(3)));
    QVERIFY(!PlanTable(store.db(), kOther).savePlan(QStringLiteral("u3"), planOn({"db4"}, "x"), at(5)).ok());
    VERIFY_OK(table.closePlan(kUid, PlanState::Done, at(4)));
    QCOMPARE(store.value(QStringLiteral("select count(*) from database_instance_maintenance where maintenance_active "
                                        "= 1")),
             QStringLiteral("0"));
    VERIFY_OK(PlanTable(store.db(), kOther).savePlan(QStringLiteral("u3"), planOn({"db4", "db2"}, "x"), at(5)));
}

void TstPlanTable::aTestHoldsNothing()
{
    TempStore store;
    PlanTable table(store.db(), kOne);
    VERIFY_OK(table.savePlan(kUid, planOn({"db2"}, "test"), at(0), PlanState::Open, Holding::Nothing));
    VERIFY_OK(table.savePlan(QStringLiteral("u2"), planOn({"db2"}, "recover"), at(1)));
    QVERIFY(
        !table.savePlan(QStringLiteral("u3"), planOn({"db2"}, "test"), at(2), PlanState::Open, Holding::Nothing).ok());
}

void TstPlanTable::whatAPersonHoldsKeepsNoPlanAway()
{
    TempStore store;
    const QString me = QStringLiteral("ops");
    QVERIFY(StoreDecisionLog(store.db())
                .submit(decision::beginMaintenance(me, at(0), key("db2"), {me, me, at(0), at(90)}))
                .applied());
    PlanTable table(store.db(), kOne);
    VERIFY_OK(table.savePlan(kUid, planOn({"db1", "db2"}, "recover"), at(1)));
    VERIFY_OK(table.closePlan(kUid, PlanState::Done, at(4)));
    QVERIFY2(DecisionTable(store.db()).readAll(at(5))->marks.value(key("db2")).inMaintenance, "it is still theirs");
}

BATON_TEST(TstPlanTable)
#include "tst_plantable.moc"
