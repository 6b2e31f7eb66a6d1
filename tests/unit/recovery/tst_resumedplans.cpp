// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/rebuilding.h"
#include "model/planning/changes/rejoining.h"
#include "server/plans/clusterrecords.h"
#include "server/recovery/recoveryrecord.h"
#include "server/store/decisions/decisions.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/unit/plans/stagehand.h"
#include "tests/unit/recovery/duty.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What a process does with the plans of one that died: on servers in memory.
class TstResumedPlans : public QObject
{
    Q_OBJECT

    static Stage one(int id, StepKind kind, const char *target, const char *other = nullptr)
    {
        Step made = step(id, kind);
        made.target = key(target);
        made.budget = 1s;
        if (other)
            made.other = key(other);
        return stage({made});
    }
    /// Another process has begun that plan, and came to these states of its first steps. This process goes on with it.
    static Status resume(Duty &duty, const Plan &plan, const QList<StepState> &states, const QJsonObject &prior = {},
                         bool isRecovery = false, bool haveRebuildHooksSucceeded = false)
    {
        const QString uid = u"1:a"_s;
        if (isRecovery)
            BATON_CHECK(
                duty.recoveries.registerRecovery(recovery("1:a", plan.oldMaster, "a:3306", duty.clock.wall()), {}));
        PlanTable theirs(duty.store.db(), PlanOwner{u"node1"_s, u"token0"_s});
        BATON_CHECK(theirs.savePlan(uid, plan, duty.clock.wall()));
        for (qsizetype i = 0; i < states.size(); ++i) {
            StepRecord begun;
            begun.recoveryUid = uid;
            begun.stage = int(i);
            begun.step = plan.stages.at(i).steps.first();
            begun.state = states.at(i);
            begun.started = duty.clock.wall();
            begun.prior = prior;
            BATON_CHECK(theirs.beginStep(begun));
            if (begun.state != StepState::Started)
                BATON_CHECK(theirs.endStep(begun));
        }
        BATON_CHECK(duty.store.db().write(u"update baton_plan_owner set heartbeat = 0"_s));
        UnfinishedPlan left;
        left.uid = uid;
        left.haveRebuildHooksSucceeded = haveRebuildHooksSucceeded;
        duty.recoverer.resume(left);
        return Done{};
    }
    static Plan change(const QList<Stage> &stages)
    {
        Plan plan = planOf(stages);
        plan.kind = kChangeKind.toString();
        plan.oldMaster = plan.successor = {};
        return plan;
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    /// Only its end was not recorded.
    void aChangeIsDoneWhenAllItsStepsAre()
    {
        const QJsonObject prior{{u"master"_s, u"a:3306"_s}, {u"receiver"_s, true}, {u"applier"_s, true}};
        for (const bool isWhole : {true, false}) {
            Duty duty;
            duty.servers.with(u"c"_s, [](MemoryServer &c) { c.stopReplication(true, true); });
            const Plan plan = change({one(1, StepKind::StopReplication, "c"), one(2, StepKind::PointTo, "c", "b")});
            if (isWhole)
                duty.servers.with(u"c"_s, [](MemoryServer &c) {
                    c.link.source = key("b");
                    c.startReplication(true, true);
                });
            VERIFY_OK(
                resume(duty, plan, isWhole ? QList{StepState::Done, StepState::Done} : QList{StepState::Done}, prior));
            QCOMPARE(duty.planState(), isWhole ? u"done"_s : u"undone"_s);
            QCOMPARE(duty.servers.picture(), isWhole ? u"a* b<a c<b"_s : u"a* b<a c<a"_s);
        }
    }

    /// The former process had pointed it at its master, and had not started it.
    void aCopyThatWasFoundWholeIsAttached()
    {
        Duty duty;
        duty.servers.with(u"c"_s, [](MemoryServer &c) { c.stopReplication(true, true); });
        Stage copy = one(1, StepKind::Clone, "c", "a"), attach = one(3, StepKind::Attach, "c", "a");
        copy.pointOfNoReturn = true;
        attach.steps.first().by = key("b");
        attach.steps.first().budget = 20s;
        const Plan plan = change({copy, one(2, StepKind::AwaitCopy, "c", "a"), attach});
        VERIFY_OK(resume(duty, plan, {StepState::Done, StepState::Done, StepState::Started}));
        QCOMPARE(duty.planState(), u"done"_s);
        QCOMPARE(duty.servers.picture(), u"a* b<a c<a"_s);
    }

    /// The node that ran them could not record their end.
    void aRebuildGoesOnOnlyIfItsHooksAreKnownToHaveSucceeded()
    {
        for (const bool isKnown : {true, false}) {
            Duty duty;
            duty.servers.with(u"c"_s, [](MemoryServer &c) { c.stopReplication(true, true); });
            const Plan plan = change({stage({hooksStep(1, "Other", OnFailure::Continue)}),
                                      stage({hooksStep(2, qPrintable(kRebuildHooks.toString()))}, true),
                                      one(3, StepKind::Attach, "c", "a")});
            VERIFY_OK(resume(duty, plan, {StepState::Failed, StepState::Started}, {}, false, isKnown));
            QCOMPARE(duty.planState(), isKnown ? u"done"_s : u"failed"_s);
            QCOMPARE(duty.servers.picture(), isKnown ? u"a* b<a c<a"_s : u"a* b<a (c<a)"_s);
            QVERIFY(duty.plans.steps(u"1:a"_s)->first().state == StepState::Failed);
        }
    }

    /// A hook that moves the master's address must not act for another kind of server.
    void hooksAreToldWhatKindOfServerFailed()
    {
        const auto typeFor = [](AnalysisCode code) {
            Recovery recorded;
            recorded.code = code;
            return hookEnvironment({findingOf(recorded, key("a")), recorded, {}, {}}).value(u"ORC_INSTANCE_TYPE"_s);
        };
        QCOMPARE(typeFor(AnalysisCode::DeadMaster), u"master"_s);
        QCOMPARE(typeFor(AnalysisCode::DeadCoMaster), u"co-master"_s);
        QCOMPARE(typeFor(AnalysisCode::DeadIntermediateMaster), u"intermediate-master"_s);
        QCOMPARE(typeFor(AnalysisCode::DeadReplicationGroupMemberWithReplicas), u"group-member"_s);
    }

    /// The new master may have taken writes, whatever step came last.
    void aRecoveryThatHadPromotedIsFinished()
    {
        Duty duty;
        duty.kill(u"a"_s);
        followsNothing(duty);
        Stage promotion = one(1, StepKind::SetWriteable, "b");
        promotion.pointOfNoReturn = true;
        Plan plan =
            planOf({promotion, one(2, StepKind::PointTo, "c", "b"), stage({hooksStep(3, "PostFailoverProcesses")})});
        plan.oldMaster = key("a");
        plan.successor = key("b");
        duty.hook(u"PostFailoverProcesses"_s, u"{successorHost} {successorBinlogCoordinates}"_s);
        const QJsonObject prior{{u"readOnly"_s, true}, {u"binlog"_s, u"b.01:4"_s}, {u"master"_s, u"a:3306"_s}};
        VERIFY_OK(resume(duty, plan, {StepState::Done, StepState::Started}, prior, true));
        QCOMPARE(duty.planState(), u"done"_s);
        QCOMPARE(duty.servers.picture(), u"b* c<b"_s);
        QCOMPARE(duty.ran(), u"b b.01:4"_s);
        const Recovery ended = duty.recoveries.list({}).valueOr({}).value(0);
        QVERIFY(ended.successful && ended.successor == key("b"));
    }

    void theLogTellsWhatBecomesOfAFailover_data()
    {
        QTest::addColumn<QString>("meanwhile");
        QTest::addColumn<QString>("told");
        QTest::addColumn<QString>("picture");
        const auto row = [](const char *meanwhile, const char *told, const char *picture) {
            QTest::newRow(meanwhile) << meanwhile << told << picture;
        };
        row("b has taken over", "finishing it", "b* c<b");
        row("b has restarted writable", "rolling it back", "(b*<a) (c<a)");
        row("b has taken over beside a", "b:3306 has taken over, and another server is writable too", "a* b* c<a");
        row("b has taken over, and c too", "it is given up", "b* c*");
        row("b has taken over, and c is recorded", "it is given up", "b* (c<a)");
        row("b has taken over, and the backend fails", "Cannot finish", "b* (c<a)");
    }
    void theLogTellsWhatBecomesOfAFailover()
    {
        QFETCH(const QString, meanwhile);
        QFETCH(const QString, told);
        QFETCH(const QString, picture);
        const LogLines log;
        Duty duty;
        ClusterRecord record = *recordUpdates(*duty.watch.fleet(), duty.clock.wall()).first().first().after;
        Plan plan = planOf({one(1, StepKind::StopReceiver, "b"), one(2, StepKind::SetWriteable, "b"),
                            one(3, StepKind::PointTo, "c", "b")});
        plan.stages[1].pointOfNoReturn = true;
        plan.kind = kDeadMasterKind.toString(), plan.clusterId = record.id, plan.epoch = record.epoch;
        plan.oldMaster = key("a"), plan.successor = key("b");
        if (meanwhile.endsWith(u"recorded"))
            record = withMaster(record, key("c"), duty.clock.wall());
        VERIFY_OK((ClusterRecordWriter{duty.plans, duty.decisions, duty.clock, {}}.store({{nullptr, record}})));
        if (!meanwhile.endsWith(u"beside a"))
            duty.kill(u"a"_s);
        if (meanwhile.contains(u"taken over"))
            followsNothing(duty);
        else
            VERIFY_OK(duty.servers.connect(key("b"))->execute(u"SET GLOBAL read_only = OFF"_s));
        if (meanwhile.endsWith(u"c too"))
            followsNothing(duty, u"c"_s);
        if (meanwhile.endsWith(u"fails"))
            VERIFY_OK(duty.store.db().write(u"drop table kv_store"_s));
        VERIFY_OK(resume(duty, plan, {StepState::Done}, {{u"master"_s, u"a:3306"_s}, {u"receiver"_s, true}}));
        QVERIFY2(log.with(told) == 1, qPrintable(log.all().join(u'\n')));
        QCOMPARE(log.with(u"is left as it is"_s), meanwhile.endsWith(u"beside a") ? 1 : 0);
        QCOMPARE(duty.servers.picture(), picture);
    }

    /// It had begun to follow its successor, and was no longer marked. Alone again, it must be kept from taking writes.
    void anOldMasterWhoseReturnIsTakenBackIsMarkedAgain()
    {
        for (const bool isReturn : {true, false}) {
            Duty duty;
            duty.servers.with(u"c"_s, [](MemoryServer &c) { c.stopReplication(true, true); });
            Plan plan = change({one(1, StepKind::Attach, "c", "b"), stage({hooksStep(2, "Veto")}, true)});
            plan.order.command = isReturn ? kRejoinCommand.toString() : u"relocate"_s;
            plan.order.server = key("c");
            VERIFY_OK(resume(duty, plan, {StepState::Started}, {{u"master"_s, QString()}}));
            QCOMPARE(duty.planState(), u"undone"_s);
            QCOMPARE(duty.servers.picture(), u"a* b<a c"_s);
            const auto marks = DecisionTable(duty.store.db()).readAll(duty.clock.wall());
            QVERIFY(marks.ok());
            QCOMPARE(isLostInRecovery(marks->marks.value(key("c"))), isReturn);
        }
    }

    /// Each of its masters matters, and the step had stopped them all for a moment.
    void linksToOtherMastersThatMayBeStoppedAreTold()
    {
        const QJsonObject prior{{u"otherLinks"_s, QJsonObject{{u"east"_s, int(Threads::Both)}}},
                                {u"master"_s, QString()}};
        for (const bool passed : {true, false}) {
            Duty duty;
            duty.servers.kill(u"c"_s);
            Stage attaching = one(1, StepKind::SkipTransaction, "c");
            attaching.pointOfNoReturn = passed;
            Plan plan = planOf({attaching, stage({hooksStep(2, "None")}, !passed)});
            plan.oldMaster = key("a");
            plan.successor = key("b");
            VERIFY_OK(resume(duty, plan, {StepState::Started}, prior, true));
            const Recovery ended = duty.recoveries.list({}).valueOr({}).value(0);
            const QString told = ended.errors.join(u'\n');
            QVERIFY2(told.contains(u"replication from other masters may be stopped on c:3306"), qPrintable(told));
        }
    }

private:
    /// That server has forgotten its master and takes writes.
    static void followsNothing(Duty &duty, const QString &host = u"b"_s)
    {
        duty.servers.with(host, [](MemoryServer &server) {
            server.stopReplication(true, true);
            server.link = {};
            for (auto &[name, value] : server.variables) {
                if (name.endsWith(u"read_only"_s))
                    value = u"OFF"_s;
            }
        });
    }
};

BATON_TEST(TstResumedPlans)
#include "tst_resumedplans.moc"
