// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/attaching.h"
#include "server/steps/replication/moving.h"
#include "server/steps/replication/waitingsteps.h"
#include "server/steps/sessions/changelock.h"
#include "server/steps/writes/endwriting.h"
#include "tests/support/handclock.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/steps/serverstage.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What steps must not do to a server, and what they must not forget to set back.
class TstDecidedSteps : public QObject
{
    Q_OBJECT

    using Thread = MemoryServer::Thread;

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    /// A plan that could not record a step would not take it back after a crash.
    void aStepThatCannotBeRecordedIsNotBegun()
    {
        ServerStage stage;
        stage.last.kind = StepKind::StopReceiver;
        stage.last.target = {u"b"_s, 3306};
        const StepOutcome stopped = runStep(stage.jobs, stage.last, {Policy(), [](const QJsonObject &) -> Status {
                                                                         return Error{ErrorCode::Refused, u"full"_s, 0};
                                                                     }});
        QVERIFY(!stopped.status.ok());
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a"_s);
    }

    /// Its plan has given it up, and may have taken it back.
    void aStepThatWasRecordedTooLateIsNotBegun()
    {
        HandClock clock;
        ServerStage stage;
        ServerJobs jobs{clock, stage.pool, {}, [&stage](const InstanceKey &key, const LinkOptions &) {
                            return stage.fleet.connect(key);
                        }};
        stage.last.kind = StepKind::StopReceiver;
        stage.last.target = {u"b"_s, 3306};
        const StepOutcome stopped = runStep(jobs, stage.last, {Policy(), [&clock](const QJsonObject &) -> Status {
                                                                   clock.pass(6s);
                                                                   return Done{};
                                                               }});
        QVERIFY(!stopped.status.ok());
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a"_s);
    }

    /// `b` can get them from no server: pointed there, `c` would stay ahead of its master.
    void aMasterThatReceivesNothingIsNotCalledReady()
    {
        ServerStage stage;
        stage.budget = 20ms;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(true, false); });
        stage.fleet.write(u"a"_s, 3);
        const StepOutcome awaited = stage.run(StepKind::AwaitReceived, u"c"_s, u"b"_s);
        QVERIFY2(!awaited.status.ok(), qPrintable(awaited.text));
        QVERIFY2(awaited.text.contains(u"3 transactions that b:3306 lacks"), qPrintable(awaited.text));
    }

    /// A master that was set back gives the numbers of lost transactions to new ones, and its replicas would leave those out.
    void aMasterThatHasLostItsOwnTransactionsIsNotCalledReady()
    {
        ServerStage stage;
        stage.budget = 20ms;
        stage.fleet.write(u"a"_s, 3);
        stage.fleet.with(u"a"_s, [](MemoryServer &a) {
            a.log.removeLast();
            a.executed = setOf(a.log);
        });
        const StepOutcome awaited = stage.run(StepKind::AwaitReceived, u"c"_s, u"a"_s);
        QVERIFY2(!awaited.status.ok(), qPrintable(awaited.text));
    }

    void aDelayedReplicaAppliesEverythingAndIsDelayedAgain()
    {
        ServerStage stage;
        stage.budget = 5s;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.link.delay = 600; });
        stage.fleet.write(u"a"_s, 3);
        const StepOutcome drained = stage.run(StepKind::Drain, u"b"_s);
        QVERIFY2(drained.status.ok(), qPrintable(drained.text));
        const MemoryServer b = stage.fleet.state(u"b"_s);
        QCOMPARE(b.executed.count(), 3);
        QCOMPARE(b.link.delay, 600);
        QVERIFY(b.link.usesGtid);
        QCOMPARE(b.link.applier, Thread::Running);
    }

    /// Its relay log may be the only copy, and a MariaDB that starts by GTID deletes it.
    void whatAStandingReplicaHasReceivedIsApplied_data()
    {
        QTest::addColumn<bool>("isUndone");
        QTest::newRow("by a drain") << false;
        QTest::newRow("when its threads run again") << true;
    }
    void whatAStandingReplicaHasReceivedIsApplied()
    {
        QFETCH(bool, isUndone);
        ServerStage stage;
        stage.budget = 5s;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.link.applier = Thread::Stopped; });
        stage.fleet.write(u"a"_s, 3);
        stage.fleet.kill(u"a"_s);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(true, true); });
        StepOutcome done;
        if (isUndone) {
            stage.last.kind = StepKind::StopReplication;
            stage.last.target = {u"b"_s, 3306};
            stage.prior = {{u"receiver"_s, true}, {u"applier"_s, true}};
            done = stage.undo();
        } else {
            done = stage.run(StepKind::Drain, u"b"_s);
        }
        QVERIFY2(done.status.ok(), qPrintable(done.text));
        const MemoryServer b = stage.fleet.state(u"b"_s);
        QCOMPARE(b.executed.count(), 3);
        QVERIFY(isUndone || b.link.usesGtid);
    }

    void anApplierThatAnOperatorStoppedStaysStopped()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(false, true); });
        QVERIFY(stage.run(StepKind::StopReceiver, u"b"_s).status.ok());
        QVERIFY(stage.undo().status.ok());
        const MemoryServer b = stage.fleet.state(u"b"_s);
        QCOMPARE(b.link.applier, Thread::Stopped);
        QCOMPARE(b.link.receiver, Thread::Running);
    }

    /// Servers set it to half of slave_net_timeout otherwise, and notice a dead master late.
    void aMovedReplicaKeepsItsHeartbeat()
    {
        ServerStage stage;
        stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.link.heartbeat = u"0.500"_s; });
        QVERIFY(stage.run(StepKind::PointTo, u"c"_s, u"b"_s).status.ok());
        QCOMPARE(stage.fleet.state(u"c"_s).link.heartbeat, u"0.500"_s);
    }

    /// The places of its former master's log do not count what it has applied since.
    void aReplicaMovedByCoordinatesGoesBackOnlyFromWhereItStood_data()
    {
        QTest::addColumn<int>("since");
        QTest::newRow("nothing applied since") << 0;
        QTest::newRow("more applied since") << 1;
    }
    void aReplicaMovedByCoordinatesGoesBackOnlyFromWhereItStood()
    {
        QFETCH(int, since);
        ServerStage stage;
        stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.link.usesGtid = false; });
        stage.fleet.write(u"a"_s, 2);
        stage.last.kind = StepKind::PointTo;
        stage.last.target = {u"c"_s, 3306};
        stage.last.other = stage.last.by = {u"b"_s, 3306};
        const StepOutcome pointed = stage.runLast();
        QVERIFY2(pointed.status.ok(), qPrintable(pointed.text));
        stage.fleet.write(u"a"_s, since);
        const StepOutcome undone = stage.undo();
        QVERIFY2(undone.status.ok() == (since == 0), qPrintable(undone.text));
        const MemoryServer::Link link = stage.fleet.state(u"c"_s).link;
        QCOMPARE(link.source.host, since == 0 ? u"a"_s : u"b"_s);
        QVERIFY2(!link.usesGtid, "its transactions need not have any");
        QCOMPARE(link.receiver, since == 0 ? Thread::Stopped : Thread::Running);
    }

    void anApplierThatStopsAgainIsNamed()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.link.applierError = u"Duplicate entry '7'"_s; });
        stage.fleet.write(u"a"_s);
        const StepOutcome started = stage.run(StepKind::StartReplication, u"b"_s, {}, kUntilItApplies);
        QVERIFY2(!started.status.ok() && started.text.contains(u"stopped again: Duplicate"), qPrintable(started.text));
    }

    /// Without GTIDs a change of the host alone would begin at the start of the master's log.
    void aDetachedReplicaWithoutGtidsKeepsItsPlace()
    {
        for (const bool isDetached : {false, true}) {
            auto *session = new ScriptedSession; // owned by the job
            ServerJob job({u"b"_s, 3306}, std::unique_ptr<Session>(session));
            job.instance.version = ServerVersion::parse(u"9.7.4"_s);
            job.instance.replication.master = {isDetached ? u"//a"_s : u"a"_s, 3306};
            job.instance.replication.executed = {u"bin.000007"_s, 120};
            session->then({}).then({}).then({});
            const HandClock clock;
            SqlThreadWatch watch(clock, Deadline{clock.now()});
            if (isDetached)
                (void)reattachMasterHost(job, clock, {clock.now()});
            else
                QVERIFY(detachMasterHost(job, {u"c"_s, 3306}, watch).status.ok());
            const QString change = session->asked().value(2);
            QVERIFY2(change.contains(u"SOURCE_LOG_FILE='bin.000007'") && change.contains(u"120"), qPrintable(change));
        }
    }

    /// Servers quote what they refuse, and the answer goes into records and notices.
    void aRefusedAccountIsNamedWithoutItsPassword()
    {
        auto *session = new ScriptedSession; // owned by the job
        ServerJob job({u"d"_s, 3306}, std::unique_ptr<Session>(session));
        job.instance.version = ServerVersion::parse(u"9.7.4"_s);
        Entrance to;
        to.master = {u"a"_s, 3306};
        to.state.version = job.instance.version;
        to.place = {u"bin.000007"_s, 120};
        to.secret = u"sesame"_s;
        session->then({}, Error{ErrorCode::Refused, u"near SOURCE_PASSWORD='sesame'"_s, 1064})
            .then({}, Error{ErrorCode::Refused, u"near SOURCE_PASSWORD='sesame'"_s, 1064});
        const HandClock clock;
        const StepOutcome attached = attach(job, to, Threads::Both, clock, {clock.now()});
        QVERIFY2(attached.text.contains(u"near SOURCE_PASSWORD='…'"), qPrintable(attached.text));
    }

    /// MariaDB's links share one position, so those to other masters stand for a moment.
    void linksToOtherMastersRunAgainAfterAnError()
    {
        auto *session = new ScriptedSession; // owned by the job
        ServerJob job({u"b"_s, 3306}, std::unique_ptr<Session>(session));
        job.instance.version = ServerVersion::parse(u"10.11.6-MariaDB"_s);
        Replication west;
        west.channel = u"west"_s;
        west.ioThread = west.sqlThread = ThreadState::Running;
        job.instance.otherChannels = {west};
        session->then({});
        QVERIFY(!whileStanding(job, [] { return Status(Done{}); }).ok()); // the server does not tell its state
        QVERIFY2(session->asked().last().endsWith(u"'west'; START SLAVE"), qPrintable(session->asked().last()));
    }

    /// A step that was to move `b` has ended after it had stopped the threads.
    void aReplicaThatWasStoppedAndNotMovedRunsAgain()
    {
        ServerStage stage;
        QVERIFY(stage.run(StepKind::StopReplication, u"b"_s).status.ok());
        stage.last.kind = StepKind::PointTo;
        QVERIFY(stage.undo().status.ok());
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a"_s);
    }

    /// If an earlier step has stopped them, they start when that one is rolled back.
    void aReplicaThatFetchedGetsItsFormerSourceAndThreads()
    {
        for (const bool wasStopped : {false, true}) {
            ServerStage stage;
            stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = true; });
            stage.fleet.write(u"a"_s, 3);
            stage.fleet.kill(u"a"_s);
            stage.fleet.with(u"b"_s, [wasStopped](MemoryServer &b) {
                b.isCutOff = false;
                b.stopReplication(wasStopped, wasStopped);
            });
            QVERIFY(stage.run(StepKind::Fetch, u"b"_s, u"c"_s).status.ok());
            QVERIFY(stage.undo().status.ok());
            const MemoryServer b = stage.fleet.state(u"b"_s);
            QCOMPARE(b.link.source.host, u"a"_s);
            QCOMPARE(b.link.receiver == MemoryServer::Thread::Stopped, wasStopped);
            QCOMPARE(b.link.applier == MemoryServer::Thread::Stopped, wasStopped);
        }
    }

    void whoFetchedFromLogsIsClosedAndWaitsAsBefore()
    {
        ServerStage stage;
        stage.last.kind = StepKind::FetchFromLogs;
        stage.last.target = {u"b"_s, 3306};
        stage.prior = {{u"superReadOnly"_s, flavorOfRun() == Flavor::MySQL}, {u"semiSyncMaster"_s, true}};
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            if (!b.isMariaDb())
                b.variables[u"super_read_only"_s] = u"OFF"_s;
        });
        const StepOutcome undone = stage.undo();
        QVERIFY2(undone.status.ok(), qPrintable(undone.text));
        QVERIFY(stage.waits(u"b"_s));
        const MemoryServer b = stage.fleet.state(u"b"_s);
        QVERIFY(b.isMariaDb() || b.isOn(u"super_read_only"_s));
    }

    void aReceiverThatStoodStandsAfterASkippedTransaction()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(true, true); });
        stage.last.kind = StepKind::SkipTransaction;
        stage.last.target = {u"b"_s, 3306};
        stage.prior = {{u"receiver"_s, false}, {u"applier"_s, false}};
        QVERIFY(stage.undo().status.ok());
        const MemoryServer b = stage.fleet.state(u"b"_s);
        QCOMPARE(b.link.receiver, Thread::Stopped);
        QCOMPARE(b.link.applier, Thread::Running);
    }

    /// An administrator's sessions write to a server that is only read_only.
    void aMasterThatIsHalfClosedIsClosedToEverybody()
    {
        ServerStage stage;
        stage.policy.useSuperReadOnly = false;
        stage.fleet.with(u"a"_s, [](MemoryServer &a) { a.variables[u"read_only"_s] = u"ON"_s; });
        QVERIFY(stage.run(StepKind::EndWriting, u"a"_s).status.ok());
        const MemoryServer a = stage.fleet.state(u"a"_s);
        QVERIFY(a.isMariaDb() || a.isOn(u"super_read_only"_s));
    }

    void aFenceStopsAdministratorsAndEventsToo()
    {
        ServerStage stage;
        stage.fleet.with(u"a"_s, [](MemoryServer &a) {
            if (a.isMariaDb())
                a.events[u"shop.tidy"_s] = {};
        });
        const MemoryServer before = stage.fleet.state(u"a"_s);
        Instance demoted;
        demoted.key = before.key;
        demoted.serverId = before.serverId;
        demoted.version = ServerVersion::parse(before.isMariaDb() ? u"10.11.19-MariaDB"_s : u"9.7.4"_s);
        const auto link = stage.fleet.connect(before.key);
        const auto ended =
            endWriting(*link, demoted, stage.fleet.connect(before.key), {false, 1}, [](const QString &) {});
        QVERIFY(ended.ok() && ended->instance.readOnly);
        QCOMPARE(stage.fleet.write(u"a"_s), 0);
        QCOMPARE(stage.fleet.write(u"a"_s, 1, true), int(before.isMariaDb())); // it has no super_read_only
        QVERIFY(!before.isMariaDb() || !stage.fleet.state(u"a"_s).events.at(u"shop.tidy"_s).isOn());
    }

    void aStepWithoutAPolicyEndsTheSessionOfAnEarlierOne()
    {
        ServerStage stage;
        const auto earlier = stage.fleet.connect({u"b"_s, 3306});
        QVERIFY(earlier->execute(u"DO GET_LOCK('baton-change', 0)"_s).ok());
        QVERIFY(stage.run(StepKind::StopReceiver, u"b"_s).status.ok());
        QCOMPARE(stage.heard(u"b"_s).filter(QRegularExpression(u"^KILL "_s)).size(), 1);
    }

    /// Otherwise a request of the session that has the lock meanwhile could undo the step.
    void aStepThatHasToReconnectTakesTheLockAgain()
    {
        ServerStage stage;
        QVERIFY(stage.run(StepKind::FlushLogs, u"b"_s).status.ok());
        const auto other = stage.fleet.connect({u"b"_s, 3306});
        QVERIFY(takeChangeLock(*other).valueOr(false)); // ends the step's connection
        QVERIFY(stage.run(StepKind::StopReceiver, u"b"_s).status.ok());
        QVERIFY(!other->execute(u"DO 1"_s).ok());
        QCOMPARE(stage.heard(u"b"_s).filter(QRegularExpression(u"^KILL "_s)).size(), 1);
    }

    void onlyAPolicyNeedsUserLocks()
    {
        for (const bool hasPolicy : {false, true}) {
            ServerStage stage;
            stage.between = [](const QString &, const QString &request, const std::function<Answer()> &server) {
                return request.contains(u"GET_LOCK") ? Answer{{}, Error{ErrorCode::Refused, u"not supported"_s, 1235}}
                                                     : server();
            };
            QVERIFY(stage.run(StepKind::FlushLogs, u"b"_s).status.ok()); // connects
            if (hasPolicy)
                stage.options.guard = [](const Instance &) { return Result<bool>(false); };
            QCOMPARE(stage.run(StepKind::StopReceiver, u"b"_s).status.ok(), !hasPolicy);
        }
    }

    void aRollbackRestoresTheSemiSyncThatAStepHasSwitchedOffForAMoment()
    {
        ServerStage stage;
        const QString variable =
            flavorOfRun() == Flavor::MariaDB ? u"rpl_semi_sync_master_enabled"_s : u"rpl_semi_sync_source_enabled"_s;
        stage.fleet.with(u"b"_s, [&](MemoryServer &b) { b.variables[variable] = u"ON"_s; });
        QVERIFY(stage.run(StepKind::StopReplication, u"b"_s).status.ok());
        stage.fleet.with(u"b"_s, [&](MemoryServer &b) { b.variables[variable] = u"OFF"_s; });
        QVERIFY(stage.undo().status.ok());
        QVERIFY(stage.fleet.state(u"b"_s).isOn(variable));
    }

    void aCandidateThatHasCaughtUpIsDetachedWithItsRelayLog()
    {
        ServerStage stage;
        stage.fleet.write(u"a"_s, 3);
        QVERIFY(stage.run(StepKind::DetachMasterHost, u"b"_s).status.ok());
        const MemoryServer::Link link = stage.fleet.state(u"b"_s).link;
        QVERIFY(link.source.isDetached() && link.usesGtid && link.receiver == Thread::Stopped);
        QVERIFY(!link.retrieved.isEmpty());
        QVERIFY(stage.undo().status.ok());
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a"_s);
    }

    /// An address that moves leads to the new master after a failover.
    void anotherServerAtTheAddressOfADemotedMasterStaysOpen()
    {
        ServerStage stage;
        const InstanceKey address{u"a"_s, 3306};
        const std::unique_ptr<Session> link = stage.fleet.connect(address);
        Instance demoted;
        demoted.key = address;
        demoted.serverId = 99;
        demoted.version = ServerVersion::parse(flavorOfRun() == Flavor::MySQL ? u"9.7.4"_s : u"10.11.19-MariaDB"_s);
        const auto ended = endWriting(*link, demoted, stage.fleet.connect(address), {true, 1}, [](const QString &) {});
        QVERIFY(!ended.ok());
        QVERIFY2(ended.error().message.contains(u"another server responds there now"),
                 qPrintable(ended.error().message));
        QCOMPARE(stage.fleet.write(u"a"_s), 1);
    }

    /// Somebody has set the variable, and the receiver runs as it began.
    void aReplicaThatOnlySeemsToAcknowledgeDoesSoAfterwards()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.acknowledge(); });
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.link.acknowledges = false; });
        QVERIFY(stage.run(StepKind::ChangeSemiSync, u"b"_s, {}, u"replica on"_s).status.ok());
        QVERIFY(stage.fleet.state(u"b"_s).link.acknowledges);
    }

    /// MariaDB's statement that gives up by itself needs a right of its own.
    void aReceiverStopsWithoutTheRightToLimitTheWait()
    {
        ServerStage stage;
        stage.fleet.refuse(u"BEGIN NOT ATOMIC"_s, 1);
        const StepOutcome stopped = stage.run(StepKind::StopReceiver, u"b"_s);
        QVERIFY2(stopped.status.ok(), qPrintable(stopped.text));
        QCOMPARE(stage.fleet.picture(), u"a* (b<a) c<a"_s);
    }

    /// A master whose commits wait for replicas would lack one.
    void anAttachedServerAcknowledgesAsItsSiblingsDo()
    {
        ServerStage stage;
        stage.budget = 5s;
        stage.policy.credentialsQuery = u"SELECT 'repl' AS user, 'secret' AS password"_s;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.acknowledge(); });
        stage.fleet.add(u"d"_s);
        stage.fleet.with(u"d"_s, [](MemoryServer &d) { d.variables[u"read_only"_s] = u"ON"_s; });
        stage.last.kind = StepKind::Attach;
        stage.last.target = {u"d"_s, 3306};
        stage.last.other = {u"a"_s, 3306};
        stage.last.by = {u"b"_s, 3306};
        const StepOutcome attached = stage.runLast();
        QVERIFY2(attached.status.ok(), qPrintable(attached.text));
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a d<a"_s);
        QVERIFY(stage.fleet.state(u"d"_s).link.acknowledges);
        // A process that died before it could record the step repeats it.
        stage.fleet.refuse(u"CHANGE"_s, 1);
        QVERIFY(stage.runLast().status.ok());
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstDecidedSteps)
#include "tst_decidedsteps.moc"
