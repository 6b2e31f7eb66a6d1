// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/recovery/duty.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What a recovery refuses, and what people and hooks are told of it.
class TstRecoveriesInMemory : public QObject
{
    Q_OBJECT

    /// The record of a recovery in which `b` took over from `a`, and `c` was lost.
    static Status recordPast(Duty &duty, AnalysisCode code = AnalysisCode::DeadMaster)
    {
        Recovery past = recovery("1:a", key("a"), "a:3306", duty.clock.wall(), code);
        BATON_TRY(registered, duty.recoveries.registerRecovery(past, {}));
        past = registered.recovery;
        past.successful = true;
        past.successor = key("b");
        past.participating = {key("b"), key("c")};
        past.lostReplicas = {key("c")};
        past.end = duty.clock.wall();
        return duty.recoveries.resolve(past);
    }
    static QString returnsTold(Duty &duty)
    {
        return duty.store.value(
            u"select count(*) from topology_recovery_steps where message like '%a:3306 is back%'"_s);
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void hooksAreToldOfAFailureOnce_data()
    {
        QTest::addColumn<bool>("noop");
        QTest::newRow("recovers") << false;
        QTest::newRow("only watches") << true;
    }
    void hooksAreToldOfAFailureOnce()
    {
        QFETCH(bool, noop);
        Duty duty;
        Policy policy;
        policy.noop = noop;
        duty.recoverer.reconfigure(policy);
        duty.hook(u"OnFailureDetectionProcesses"_s, u"{failedHost}"_s);
        duty.kill(u"a"_s);
        for (int time = 0; time < 2; ++time)
            VERIFY_OK(duty.recoverer.registerDetection(duty.found(AnalysisCode::DeadMaster, "a"),
                                                       *duty.recoverer.clusterOf(key("a"))));
        QCOMPARE(duty.ran(), noop ? QString() : u"a"_s);
    }

    /// A dead cluster is found again every second.
    void hooksAreToldOnceAnHourThatNobodyCanTakeOver()
    {
        Duty duty;
        duty.hook(u"PostUnsuccessfulFailoverProcesses"_s, u"{failedHost} {isSuccessful}"_s);
        for (const QString &host : {u"a"_s, u"b"_s, u"c"_s})
            duty.kill(host);
        for (int time = 0; time < 2; ++time)
            QVERIFY(duty.recover(AnalysisCode::DeadMaster, "a").verdict.gate == Gate::NoCandidate);
        QCOMPARE(duty.ran(), u"a false"_s);
        duty.clock.pass(Policy().detectionBlock);
        QVERIFY(!duty.recover(AnalysisCode::DeadMaster, "a").begun);
        QCOMPARE(duty.ran(), u"a false a false"_s);
    }

    void hooksAreToldOfARecoveryThatFailed()
    {
        Duty duty;
        duty.hook(u"PreFailoverProcesses"_s, u"no"_s, 1);
        duty.hook(u"PostUnsuccessfulFailoverProcesses"_s, u"{failedHost} {isSuccessful}"_s);
        duty.kill(u"a"_s);
        const RecoveryEnd end = duty.recover(AnalysisCode::DeadMaster, "a");
        QVERIFY(end.begun && !end.successful);
        QCOMPARE(duty.ran(), u"no a false"_s);
        QCOMPARE(duty.servers.picture(), u"(b<a) (c<a)"_s);
    }

    /// Whether that one reaches the master was not asked yet.
    void aReplicaThatAppearsMeanwhileHoldsItUp()
    {
        Duty duty;
        Cluster judged = *duty.recoverer.clusterOf(key("a"));
        judged.servers.removeIf([](const ServerPtr &server) { return server->key() == key("c"); });
        const auto before = std::make_shared<const Cluster>(judged);
        duty.kill(u"a"_s);
        const RecoveryEnd end = duty.recover(AnalysisCode::DeadMaster, "a", before, duty.clock.now());
        QVERIFY(!end.begun && end.verdict.gate == Gate::EvidenceLacking);
        QVERIFY2(end.verdict.why.contains(u"c:3306 was found to replicate from it"), qPrintable(end.verdict.why));
        const RecoveryOrder order{key("a"), {}};
        const RecoveryEnd ordered = duty.recover(AnalysisCode::DeadMaster, "a", before, duty.clock.now(), order);
        QVERIFY2(ordered.successful, qPrintable(ordered.verdict.why));
        QCOMPARE(duty.servers.picture(), u"b* c<b"_s);
    }

    /// The master may have come back while Baton stood still.
    void whatWasSeenBeforeASuspensionReplacesNobody()
    {
        Duty duty;
        duty.kill(u"a"_s);
        const Mono admitted = duty.clock.now();
        duty.watch.wakeUp();
        const RecoveryEnd end =
            duty.recover(AnalysisCode::DeadMaster, "a", duty.recoverer.clusterOf(key("a")), admitted);
        QVERIFY(end.begun && !end.successful);
        QVERIFY2(end.verdict.why.contains(u"suspended since the preconditions were checked"),
                 qPrintable(end.verdict.why));
        QCOMPARE(duty.servers.picture(), u"(b<a) (c<a)"_s);
    }

    void anIntermediateMasterThatIsBackKeepsItsReplicas()
    {
        Duty duty(u"b"_s);
        duty.kill(u"b"_s);
        duty.events.onEvent = [&duty](const Event &event) {
            if (std::holds_alternative<event::RecoveryBegun>(event))
                duty.servers.start(u"b"_s);
        };
        const RecoveryEnd end = duty.recover(AnalysisCode::DeadIntermediateMaster, "b");
        QVERIFY(end.begun && !end.successful);
        QVERIFY2(end.verdict.why.contains(u"b:3306 responds again"), qPrintable(end.verdict.why));
        QCOMPARE(duty.servers.picture(), u"a* b<a c<b"_s);
    }

    void onlyThePlanThatWasConfirmedIsCarriedOut()
    {
        Duty duty;
        duty.kill(u"a"_s);
        RecoveryOrder order{key("a"), {}};
        order.confirmed = QString(64, u'0');
        const RecoveryEnd refused = duty.recover(AnalysisCode::DeadMaster, "a", order);
        QVERIFY(!refused.begun && refused.outdated);
        QCOMPARE(duty.servers.picture(), u"(b<a) (c<a)"_s);
        order.confirmed = refused.outdated->hash();
        QVERIFY(duty.recover(AnalysisCode::DeadMaster, "a", order).successful);
        QCOMPARE(duty.servers.picture(), u"b* c<b"_s);
    }

    void aFormerCoMasterStopsIfItHasItsOwnTransactions_data()
    {
        QTest::addColumn<AnalysisCode>("code");
        QTest::addColumn<bool>("hasOwn");
        QTest::newRow("with its own") << AnalysisCode::DeadCoMaster << true;
        QTest::newRow("with its own, and some replicas died, too") << AnalysisCode::DeadCoMasterAndSomeReplicas << true;
        QTest::newRow("with none") << AnalysisCode::DeadCoMaster << false;
        QTest::newRow("no co-master") << AnalysisCode::DeadMaster << true;
    }
    /// It has followed its successor all the time, and would mix two histories. A lost replica has them, too, and does not count.
    void aFormerCoMasterStopsIfItHasItsOwnTransactions()
    {
        QFETCH(AnalysisCode, code);
        QFETCH(bool, hasOwn);
        Duty duty;
        VERIFY_OK(recordPast(duty, code));
        duty.servers.with(u"b"_s, [](MemoryServer &b) { b.link = {}; });
        duty.servers.with(u"a"_s, [hasOwn](MemoryServer &a) {
            if (hasOwn)
                a.commit();
        });
        duty.servers.with(u"a"_s, [](MemoryServer &a) {
            a.link.source = key("b");
            a.startReplication(true, true);
        });
        duty.watch.round();
        duty.recoverer.recordClosed(key("a"), {duty.server("a")->instance, u"closed"_s});
        const bool stops = hasOwn && code != AnalysisCode::DeadMaster;
        QCOMPARE(duty.servers.picture().contains(u"(a*<b)"), stops);
        QCOMPARE(returnsTold(duty), u"1"_s);
    }

    /// The audit is searched by server.
    void theAuditTellsOfTheServerThatFailed()
    {
        const auto audited = [](Duty &duty, const QString &type) {
            return duty.store.value(
                u"select hostname || ' ' || cluster_name || ' ' || message from audit where audit_type = '%1'"_s.arg(
                    type));
        };
        for (const bool succeeds : {true, false}) {
            Duty duty;
            if (!succeeds)
                duty.hook(u"PreFailoverProcesses"_s, u"no"_s, 1);
            duty.kill(u"a"_s);
            QCOMPARE(duty.recover(AnalysisCode::DeadMaster, "a").successful, succeeds);
            const QString told = audited(duty, u"recover-dead-master"_s);
            QVERIFY2(told.startsWith(u"a a:3306 "_s), qPrintable(told));
            QVERIFY2(told.contains(succeeds ? u"promoted b:3306"_s : u"PreFailoverProcesses"_s), qPrintable(told));
        }
        Duty duty;
        VERIFY_OK(recordPast(duty));
        duty.recoverer.recordClosed(key("a"), {duty.server("a")->instance, u"closed"_s});
        const QString told = audited(duty, u"fence-demoted-master"_s);
        QVERIFY2(told.startsWith(u"a a:3306 the demoted master a:3306 is back: closed"_s), qPrintable(told));
    }

    /// It may have writes that no other server has.
    void aReplacedMasterStandsSoWhileTheBackendDoesNotTell()
    {
        Duty duty;
        VERIFY_OK(recordPast(duty));
        for (const QString &table : {u"baton_step"_s, u"baton_plan"_s})
            VERIFY_OK(duty.store.db().write(u"drop table "_s + table));
        QVERIFY(duty.recoverer.standsReplaced(key("a")));
        QVERIFY(!duty.recoverer.wasPromotedLast(key("a")));
    }

    /// After a planned switch the old master has not been away.
    void aReturnIsToldOnceAndOnlyAfterARecovery()
    {
        for (const bool planned : {false, true}) {
            Duty duty;
            VERIFY_OK(recordPast(duty));
            AckScope all;
            all.all = planned;
            QVERIFY(duty.recoveries.acknowledge(all, u"node1"_s, u"planned"_s, duty.clock.wall()).ok() == planned);
            for (int time = 0; time < 2; ++time)
                duty.recoverer.recordFound(*duty.server("a"));
            QCOMPARE(returnsTold(duty), planned ? u"0"_s : u"1"_s);
        }
    }

    /// A server that was attached by hand since may be moved again.
    void aReplacedMasterStandsSoUntilItIsAttached()
    {
        Duty duty;
        QVERIFY(!duty.recoverer.standsReplaced(key("a")));
        VERIFY_OK(recordPast(duty));
        QVERIFY(
            !duty.recoverer.standsReplaced(key("a"))); // without a plan it is orchestrator's, and a is the master again
        VERIFY_OK(
            duty.plans.savePlan(duty.recoveries.list({})->first().uid, Plan(), duty.clock.wall(), PlanState::Done));
        QVERIFY(duty.recoverer.standsReplaced(key("a")));
        QVERIFY(!duty.recoverer.standsReplaced(key("b")));
        StepRecord attached;
        attached.recoveryUid = u"2:b"_s;
        attached.step.kind = StepKind::Attach;
        attached.step.target = key("a");
        attached.state = StepState::Done;
        attached.started = duty.clock.wall();
        VERIFY_OK(duty.plans.savePlan(attached.recoveryUid, Plan(), duty.clock.wall()));
        VERIFY_OK(duty.plans.beginStep(attached));
        VERIFY_OK(duty.plans.endStep(attached));
        QVERIFY(!duty.recoverer.standsReplaced(key("a")));
    }
};

BATON_TEST(TstRecoveriesInMemory)
#include "tst_recoveriesinmemory.moc"
