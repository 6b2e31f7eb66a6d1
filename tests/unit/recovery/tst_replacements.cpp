// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/membership/recordupdates.h"
#include "model/planning/changes/changes.h"
#include "tests/support/testmain.h"
#include "tests/unit/recovery/duty.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Whole recoveries: which server takes writes afterwards, which one is kept from it, and what they do when something happens meanwhile.
class TstReplacements : public QObject
{
    Q_OBJECT

    static void begins(Duty &duty, const std::function<void()> &happens)
    {
        duty.events.onEvent = [happens](const Event &event) {
            if (std::holds_alternative<event::RecoveryBegun>(event))
                happens();
        };
    }
    /// What is said last about whether that server may take writes.
    static QString lastOf(const Duty &duty, const QString &host)
    {
        return duty.demoted.filter(host).value(duty.demoted.filter(host).size() - 1);
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void theOldMasterIsKeptClosedBeforeAnotherOneOpens()
    {
        Duty duty;
        QString then;
        duty.onDemoted = [&](const InstanceKey &, bool) { then = duty.servers.picture(); };
        duty.kill(u"a"_s);
        const RecoveryEnd end = duty.recover(AnalysisCode::DeadMaster, "a");
        QVERIFY2(end.successful, qPrintable(end.verdict.why));
        QCOMPARE(duty.demoted, QStringList{u"a"_s});
        QVERIFY2(!then.isEmpty() && !then.contains(u'*'), qPrintable(then));
        QCOMPARE(duty.servers.picture(), u"b* c<b"_s);
        QCOMPARE(duty.server("c")->instance.replication.master, key("b"));
        QCOMPARE(duty.events.of<event::RecoveryBegun>().size(), 1);
        QCOMPARE(duty.events.of<event::RecoveryEnded>().size(), 1);
        QCOMPARE(duty.store.value(u"select message from audit"_s), u"promoted b:3306"_s);
        QVERIFY(duty.recoveries.list({}).valueOr({}).value(0).detectionId > 0);
    }

    void aMasterThatIsNotReplacedAfterAllIsNotKeptClosed_data()
    {
        QTest::addColumn<bool>("isBack");
        QTest::newRow("its successors may not accept writes") << false;
        QTest::newRow("it is back before a second one is tried") << true;
    }
    void aMasterThatIsNotReplacedAfterAllIsNotKeptClosed()
    {
        QFETCH(bool, isBack);
        Duty duty;
        if (isBack) {
            duty.servers.loseAnswer(u"SET GLOBAL read_only = OFF"_s, false);
            duty.when(StepKind::SetWriteable, StepState::Failed, [&duty] { duty.servers.start(u"a"_s); });
        } else {
            duty.servers.refuse(u"SET GLOBAL read_only = OFF"_s, 1000);
        }
        duty.kill(u"a"_s);
        const RecoveryEnd end = duty.recover(AnalysisCode::DeadMaster, "a");
        QVERIFY(end.begun && !end.successful);
        QVERIFY2(duty.demoted.contains(u"a"_s), qPrintable(end.verdict.why));
        QCOMPARE(lastOf(duty, u"a"_s), u"not a"_s);
        QCOMPARE(lastOf(duty, u"b"_s), isBack ? u"b"_s : QString());
        QCOMPARE(duty.servers.picture(), isBack ? u"a* b<a c<a"_s : u"(b<a) (c<a)"_s);
        QVERIFY(!duty.store.value(u"select message from audit"_s).startsWith(u"promoted"));
    }

    void aSuccessorThatDoesNotAnswerIsKeptClosedAndAnotherTakesOver()
    {
        Duty duty;
        duty.servers.loseAnswer(u"SET GLOBAL read_only = OFF"_s, false);
        duty.kill(u"a"_s);
        const RecoveryEnd end = duty.recover(AnalysisCode::DeadMaster, "a");
        QVERIFY2(end.successful, qPrintable(end.verdict.why));
        QCOMPARE(end.successor, key("c"));
        QVERIFY(duty.servers.picture().contains(u"c*"_s) && !duty.servers.picture().contains(u"b*"_s));
        QCOMPARE(lastOf(duty, u"a"_s), u"a"_s);
        QCOMPARE(lastOf(duty, u"b"_s), u"b"_s);
    }

    /// It has no right to stop its replication.
    void aReplicaThatCannotTakeOverIsPassedOver()
    {
        Duty duty;
        duty.servers.with(u"b"_s, [](MemoryServer &b) { b.isForbidden = true; });
        duty.kill(u"a"_s);
        const RecoveryEnd end = duty.recover(AnalysisCode::DeadMaster, "a");
        QVERIFY2(end.successful, qPrintable(end.verdict.why));
        QVERIFY2(duty.servers.picture().contains(u"c*"_s), qPrintable(duty.servers.picture()));
    }

    /// Replication had stopped long before: what the master had acknowledged since may still be on its disk.
    void onlyAnOrderAcceptsThatOldTransactionsAreLost()
    {
        Duty duty;
        for (const QString &host : {u"b"_s, u"c"_s})
            duty.servers.with(host, [](MemoryServer &replica) { replica.isCutOff = true; });
        for (int second = 0; second < 20; ++second) {
            duty.servers.write(u"a"_s);
            duty.clock.pass(1s);
            duty.watch.round();
        }
        duty.kill(u"a"_s);
        for (const QString &host : {u"b"_s, u"c"_s})
            duty.servers.with(host, [](MemoryServer &replica) { replica.isCutOff = false; });
        const RecoveryEnd end = duty.recover(AnalysisCode::DeadMaster, "a");
        QVERIFY2(!end.begun && end.verdict.gate == Gate::NoCandidate, qPrintable(end.verdict.why));
        QVERIFY(duty.recover(AnalysisCode::DeadMaster, "a", RecoveryOrder{key("a"), {}}).successful);
    }

    void anOrderNamesTheSuccessorAndMayLeaveOutHooks()
    {
        for (const bool withHooks : {true, false}) {
            Duty duty;
            duty.hook(u"OnFailureDetectionProcesses"_s, u"found"_s);
            duty.hook(u"PreFailoverProcesses"_s, u"ran"_s);
            duty.kill(u"a"_s);
            RecoveryOrder order{key("a"), key("c")};
            order.withHooks = withHooks;
            const RecoveryEnd end = duty.recover(AnalysisCode::DeadMaster, "a", order);
            QVERIFY2(end.successful, qPrintable(end.verdict.why));
            QCOMPARE(duty.servers.picture(), u"b<c c*"_s);
            QCOMPARE(duty.ran(), withHooks ? u"found ran"_s : QString());
        }
    }

    void anOrderWithoutHooksRunsNoneWhenItFails()
    {
        Duty duty;
        duty.hook(u"PostUnsuccessfulFailoverProcesses"_s, u"failed"_s);
        for (const QString &host : {u"a"_s, u"b"_s, u"c"_s})
            duty.kill(host);
        QVERIFY(!duty.recover(AnalysisCode::DeadMaster, "a", RecoveryOrder{key("a"), {}, false}).successful);
        QCOMPARE(duty.ran(), QString());
        QVERIFY(!duty.recover(AnalysisCode::DeadMaster, "a").successful);
        QCOMPARE(duty.ran(), u"failed"_s);
    }

    /// The next one of the cluster waits for people, who may order it.
    void oneRecoveryBlocksTheNextUnlessItIsOrdered()
    {
        Duty duty;
        Policy policy;
        policy.recoveryBlock.failovers = 1;
        duty.recoverer.reconfigure(policy);
        duty.recoverer.reconfigure(LinkOptions());
        duty.kill(u"a"_s);
        QVERIFY(duty.recover(AnalysisCode::DeadMaster, "a").successful);
        duty.kill(u"b"_s);
        const RecoveryEnd blocked = duty.recover(AnalysisCode::DeadMaster, "b");
        QVERIFY2(!blocked.begun && blocked.verdict.gate == Gate::AntiFlapping, qPrintable(blocked.verdict.why));
        QCOMPARE(duty.servers.picture(), u"(c<b)"_s);
        const RecoveryEnd ordered = duty.recover(AnalysisCode::DeadMaster, "b", RecoveryOrder{key("b"), {}});
        QVERIFY2(ordered.successful, qPrintable(ordered.verdict.why));
        QCOMPARE(duty.servers.picture(), u"c*"_s);
    }

    void aSecondRecoveryIsToldToBeOne()
    {
        Duty duty;
        duty.kill(u"a"_s);
        QVERIFY(duty.recover(AnalysisCode::DeadMaster, "a").successful);
        duty.kill(u"b"_s);
        const RecoveryEnd end = duty.recover(AnalysisCode::DeadMaster, "b");
        QVERIFY2(end.successful, qPrintable(end.verdict.why));
        QCOMPARE(duty.store.value(
                     u"select count(*) from topology_recovery_steps where message like 'This is number 2 of%'"_s),
                 u"1"_s);
    }

    void whatStopsARecoveryBeforeItBegins_data()
    {
        QTest::addColumn<QString>("what");
        QTest::addColumn<int>("gate");
        QTest::newRow("another node leads") << u"leader"_s << int(Gate::NotLeader);
        QTest::newRow("a hook refuses") << u"hook"_s << int(Gate::EvidenceLacking);
        QTest::newRow("the failure is not recorded") << u"store"_s << int(Gate::BackendUnavailable);
    }
    void whatStopsARecoveryBeforeItBegins()
    {
        QFETCH(QString, what);
        QFETCH(int, gate);
        Duty duty;
        duty.kill(u"a"_s);
        if (what == u"hook")
            duty.hook(u"OnFailureDetectionProcesses"_s, u"no"_s, 1);
        if (what == u"store")
            VERIFY_OK(duty.store.db().write(u"drop table topology_failure_detection"_s));
        if (what == u"leader")
            VERIFY_OK(NodeTable(duty.store.db()).grabElection(u"node2"_s, u"token2"_s, duty.clock.wall()));
        const RecoveryEnd end =
            duty.recoverer.recover(duty.found(AnalysisCode::DeadMaster, "a"), duty.recoverer.clusterOf(key("a")),
                                   duty.clock.now(), [](const InstanceKey &, bool) {});
        QVERIFY(!end.begun && !end.successful);
        QVERIFY2(int(end.verdict.gate) == gate, qPrintable(end.verdict.why));
        QCOMPARE(duty.servers.picture(), u"(b<a) (c<a)"_s);
    }

    void anEndOfBatonStopsARecoveryBeforeItReplacesAnything()
    {
        Duty duty;
        duty.kill(u"a"_s);
        duty.recoverer.stopSoon();
        const RecoveryEnd end = duty.recover(AnalysisCode::DeadMaster, "a");
        QVERIFY(end.begun && !end.successful);
        QVERIFY2(end.verdict.why.contains(u"Baton is being stopped"), qPrintable(end.verdict.why));
        QCOMPARE(duty.servers.picture(), u"(b<a) (c<a)"_s);
    }

    /// This process was silent for too long. What the other one does must not be recorded as ended.
    void aRecoveryThatAnotherNodeTookOverIsLeftToIt()
    {
        Duty duty;
        duty.hook(u"PostUnsuccessfulFailoverProcesses"_s, u"failed"_s);
        duty.when(StepKind::StopReplication, StepState::Started, [&duty] {
            const QString uid = duty.recoveries.list({}).valueOr({}).value(0).uid;
            PlanTable others(duty.store.db(), PlanOwner{u"node2"_s, u"token2"_s});
            if (duty.store.db().write(u"update baton_plan_owner set heartbeat = 0"_s).ok())
                (void)others.claimPlan(uid);
        });
        duty.kill(u"a"_s);
        const RecoveryEnd end = duty.recover(AnalysisCode::DeadMaster, "a");
        QVERIFY2(end.begun && !end.successful && end.verdict.gate == Gate::NotLeader, qPrintable(end.verdict.why));
        QCOMPARE(duty.store.value(u"select count(*) from baton_plan where state = 'open'"_s), u"1"_s);
        QVERIFY(duty.recoveries.list({}).valueOr({}).value(0).end == Wall{});
        QCOMPARE(duty.ran(), QString());
    }

    /// It dies before anything but Baton's memory shows that it is the master.
    void aNewMasterThatDiesAtOnceIsKnownAsOne()
    {
        Duty duty;
        duty.when(StepKind::SetWriteable, StepState::Done, [&duty] {
            duty.servers.kill(u"b"_s);
            duty.clock.stride(100ms); // it is waited for in vain
        });
        duty.kill(u"a"_s);
        (void)duty.recover(AnalysisCode::DeadMaster, "a");
        const Instance seen = duty.server("b")->instance;
        QVERIFY(!seen.isReplica() && !seen.readOnly && !seen.superReadOnly);
    }

    /// The watch has not gone round since.
    void aPreviewIsMadeOfNewAnswers()
    {
        Duty duty;
        duty.kill(u"a"_s);
        duty.servers.kill(u"b"_s);
        const FindingView view = duty.found(AnalysisCode::DeadMaster, "a");
        const Result<Plan> plan =
            duty.recoverer.preview(view.finding, duty.recoverer.clusterOf(key("a")), RecoveryOrder{key("a"), {}});
        VERIFY_OK(plan);
        QCOMPARE(plan->successor, key("c"));
        duty.servers.start(u"b"_s);
        duty.watch.round();
        duty.servers.kill(u"b"_s);
        QVERIFY(duty.recover(AnalysisCode::DeadMaster, "a").successful);
        QCOMPARE(duty.events.of<event::RecoveryBegun>().value(0).plan.successor, key("c"));
    }

    void aReplicaThatWasStoppedOnPurposeStaysSo()
    {
        Duty duty(u"a"_s, u"a"_s);
        duty.servers.with(u"c"_s, [](MemoryServer &c) { c.stopReplication(true, true); });
        duty.watch.round();
        duty.kill(u"a"_s);
        const RecoveryEnd end = duty.recover(AnalysisCode::DeadMaster, "a");
        QVERIFY2(end.successful, qPrintable(end.verdict.why));
        QCOMPARE(duty.servers.picture(), u"b* (c<b) d<b"_s);
    }

    /// It was the best new master when the plan was made.
    void aSiblingThatDiesMeanwhileGetsNoReplicas()
    {
        Duty duty(u"b"_s, u"a"_s);
        begins(duty, [&duty] { duty.servers.kill(u"d"_s); });
        duty.kill(u"b"_s);
        const RecoveryEnd end = duty.recover(AnalysisCode::DeadIntermediateMaster, "b");
        QVERIFY2(end.successful, qPrintable(end.verdict.why));
        QCOMPARE(duty.servers.picture(), u"a* c<a"_s);
        QCOMPARE(duty.demoted, QStringList());
    }

    /// The master's last packets may arrive after its death.
    void whatAReplicaReceivesLateIsNotLost()
    {
        Duty duty;
        duty.servers.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = true; });
        duty.servers.with(u"c"_s, [](MemoryServer &c) { c.isCutOff = true; });
        duty.servers.write(u"a"_s);
        duty.kill(u"a"_s);
        begins(duty, [&duty] {
            const QString last = duty.servers.state(u"a"_s).log.last();
            duty.servers.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = false; });
            duty.servers.with(u"c"_s, [&last](MemoryServer &c) {
                c.isCutOff = false;
                c.link.relayLog << last;
                c.link.retrieved = c.link.retrieved.united(setOf(last));
                c.link.newest = last;
            });
        });
        const RecoveryEnd end = duty.recover(AnalysisCode::DeadMaster, "a");
        QVERIFY2(end.successful, qPrintable(end.verdict.why));
        QCOMPARE(duty.servers.state(end.successor.host).executed.count(), 4);
    }

    void aMasterWithAFullDiskIsClosedFirst_data()
    {
        QTest::addColumn<QString>("what");
        QTest::addColumn<QString>("picture");
        QTest::newRow("its sessions can be ended") << u"nothing"_s << u"a* b* c<b"_s;
        QTest::newRow("a session cannot be ended") << u"session"_s << u"a* b<a c<a"_s;
        QTest::newRow("it can write again") << u"room"_s << u"a* b<a c<a"_s;
    }
    /// Its clients wait for room, and none may be told later that it has written. The statement that closes it waits for room, too.
    void aMasterWithAFullDiskIsClosedFirst()
    {
        QFETCH(QString, what);
        QFETCH(QString, picture);
        Duty duty;
        duty.servers.with(u"a"_s, [&what](MemoryServer &a) {
            a.diskIsFull = true;
            a.clients = {{8, u"app"_s}};
            if (what == u"session")
                a.privileged = {8};
        });
        const WriteTrouble trouble{WriteHindrance::Storage, duty.clock.now(), u"its disk is full"_s};
        duty.watch.noteWriting(key("a"), trouble);
        duty.onDemoted = [&duty](const InstanceKey &master, bool is) {
            duty.servers.with(master.host, [is](MemoryServer &one) { one.isClosing = is; });
            duty.clock.stride(is && !duty.servers.state(u"a"_s).privileged.empty() ? 100ms
                                                                                   : 1ms); // it is waited for in vain
        };
        if (what == u"room")
            begins(duty, [&duty] { duty.watch.noteWriting(key("a"), {}); });
        const RecoveryEnd end = duty.recover(AnalysisCode::UnwritableMaster, "a");
        QVERIFY2(end.successful == (what == u"nothing"), qPrintable(end.verdict.why));
        QCOMPARE(duty.servers.picture(), picture);
        QCOMPARE(duty.servers.state(u"a"_s).clients.empty(), end.successful);
        QCOMPARE(lastOf(duty, u"a"_s), what == u"nothing" ? u"a"_s : what == u"session" ? u"not a"_s : QString());
    }

    void aReadOnlyMasterIsOpenedUnlessAnotherWrites_data()
    {
        QTest::addColumn<QString>("what");
        QTest::addColumn<bool>("opens");
        QTest::newRow("nothing is in the way") << u"nothing"_s << true;
        QTest::newRow("a former master accepts writes") << u"former"_s << false;
        QTest::newRow("a former master begins to take them") << u"begins"_s << false;
        QTest::newRow("it was replaced itself") << u"replaced"_s << false;
        QTest::newRow("an operator closed it") << u"closed"_s << false;
        QTest::newRow("an operator closed it, and orders its recovery") << u"ordered"_s << true;
        QTest::newRow("it has taken writes since an operator closed it") << u"reopened"_s << true;
    }
    void aReadOnlyMasterIsOpenedUnlessAnotherWrites()
    {
        QFETCH(QString, what);
        QFETCH(bool, opens);
        Duty duty(u"a"_s, QString());
        const auto set = [&duty](const QString &host, const QString &readOnly) {
            duty.servers.with(host, [&](MemoryServer &server) {
                server.variables[u"read_only"_s] = readOnly;
                if (!server.isMariaDb())
                    server.variables[u"super_read_only"_s] = readOnly;
            });
            duty.watch.round();
        };
        FleetMarks marks;
        if (what == u"former" || what == u"begins")
            marks.formerNames[u"a:3306"_s] = {u"d:3306"_s};
        if (what == u"replaced")
            marks.formerNames[u"d:3306"_s] = {u"a:3306"_s};
        duty.watch.readMarks([&marks] { return marks; });
        duty.watch.round();
        marks.records = updatedRecords(*duty.watch.fleet(), duty.clock.wall());
        if (what != u"former")
            set(u"d"_s, u"ON"_s);
        set(u"a"_s, u"ON"_s);
        if (what == u"closed" || what == u"ordered" || what == u"reopened") {
            StepRecord closed;
            closed.recoveryUid = u"2:b"_s;
            closed.step.kind = StepKind::SetReadOnly;
            closed.step.target = key("a");
            closed.state = StepState::Done;
            closed.started = closed.ended = duty.clock.wall();
            Plan plan;
            plan.kind = kChangeKind.toString();
            plan.order.command = kCloseCommand.toString();
            VERIFY_OK(duty.plans.savePlan(closed.recoveryUid, plan, duty.clock.wall()));
            VERIFY_OK(duty.plans.beginStep(closed));
            VERIFY_OK(duty.plans.endStep(closed));
            VERIFY_OK(duty.plans.closePlan(closed.recoveryUid, PlanState::Done, duty.clock.wall()));
        }
        if (what == u"reopened") {
            set(u"a"_s, u"OFF"_s);
            duty.clock.pass(2min);
            set(u"a"_s, u"ON"_s);
        }
        if (what == u"begins")
            begins(duty, [&set] { set(u"d"_s, u"OFF"_s); });
        std::optional<RecoveryOrder> order;
        if (what == u"ordered")
            order = RecoveryOrder{key("a"), {}};
        const RecoveryEnd end = duty.recover(AnalysisCode::NoWriteableMasterStructureWarning, "a", order);
        QVERIFY2(end.successful == opens, qPrintable(end.verdict.why));
        QCOMPARE(duty.servers.picture().startsWith(u"a*"), opens);
    }

    /// If it were open for good, the next start would carry out what is left of it.
    void theEndOfARecoveryIsRecordedWhenTheBackendIsBack()
    {
        Duty duty;
        duty.decisions.ends = 1;
        duty.kill(u"a"_s);
        QVERIFY(duty.recover(AnalysisCode::DeadMaster, "a").successful);
        QVERIFY(duty.recoveries.list({}).valueOr({}).value(0).end != Wall{});
        QCOMPARE(duty.store.value(u"select count(*) from baton_plan where state = 'open'"_s), u"0"_s);
    }

    /// It has its place in the tree of another master, and reads from this one by a further channel.
    void aReplicaWithSeveralMastersIsPartOfThePlan()
    {
        Duty duty;
        duty.kill(u"a"_s);
        duty.watch.stand(true);
        const ServerPtr known = duty.server("c");
        ProbeResult answer;
        answer.answered = answer.complete = true;
        answer.instance = known->instance;
        Replication other = answer.instance.replication;
        other.channel = u"shop"_s;
        answer.instance.replication.master = key("x");
        answer.instance.replication.channel = u"east"_s;
        answer.instance.otherChannels = {other};
        const Observation &seen = known->observation;
        duty.watch.adopt(key("c"), answer, {seen.lastComplete, seen.lastAnswered, kNever, seen.lastSeenWall});
        const ClusterPtr cluster = duty.recoverer.clusterOf(key("a"));
        QVERIFY(!cluster->find(key("c")));
        const FindingView view = duty.found(AnalysisCode::DeadMaster, "a");
        duty.recoverer.recordShadowPlan(view, *cluster);
        const Plan shadow = duty.plans.plan(duty.store.value(u"select recovery_uid from baton_plan"_s)).valueOr({});
        const Plan preview = duty.recoverer.preview(view.finding, cluster, RecoveryOrder{key("a"), {}}).valueOr({});
        for (const Plan &plan : {shadow, preview}) {
            QVERIFY(std::any_of(plan.replicas.cbegin(), plan.replicas.cend(),
                                [](const ReplicaAccount &one) { return one.key == key("c"); }));
        }
    }

    /// Baton only watches: the next start must not carry it out.
    void aShadowPlanStaysARecord()
    {
        Duty duty;
        duty.kill(u"a"_s);
        duty.recoverer.recordShadowPlan(duty.found(AnalysisCode::DeadMaster, "a"), *duty.recoverer.clusterOf(key("a")));
        QCOMPARE(duty.planState(), u"shadow"_s);
        const auto open = duty.plans.unfinished();
        QVERIFY(open.ok() && open->isEmpty());
        QCOMPARE(duty.servers.picture(), u"(b<a) (c<a)"_s);
    }
};

BATON_TEST(TstReplacements)
#include "tst_replacements.moc"
