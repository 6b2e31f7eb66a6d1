// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/waitingsteps.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/steps/serverstage.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Replicas that apply what they have received: nothing of it may be lost, and their links are as before.
class TstDrainingSteps : public QObject
{
    Q_OBJECT

    using Thread = MemoryServer::Thread;

    static bool isStatus(const QString &question) { return question.contains(u" STATUS"); }
    /// What SHOW FULL PROCESSLIST has of an applier that waits for more.
    static Answer idleAppliers()
    {
        const auto thread = [](const QString &id, const QString &command, const QString &state) {
            return ResultSet::Row{id, u"system user"_s, QString(), command, u"9"_s, state, std::nullopt};
        };
        return {{oneRow({{u"id"_s, u"1"_s}, {u"user"_s, u"baton"_s}}),
                 ResultSet({u"Id"_s, u"User"_s, u"Host"_s, u"Command"_s, u"Time"_s, u"State"_s, u"Info"_s},
                           {thread(u"3"_s, u"Slave_IO"_s, u"Waiting for master to send event"_s),
                            thread(u"4"_s, u"Daemon"_s, u"InnoDB purge worker"_s),
                            thread(u"5"_s, u"Query"_s, u"Replica has read all relay log; waiting for more updates"_s),
                            thread(u"6"_s, u"Connect"_s, u"Waiting for an event from Coordinator"_s),
                            thread(u"7"_s, u"Connect"_s, u"Waiting for work from SQL thread"_s)})},
                {}};
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void aLongWaitHasFewLooksAndEndsHardlyLater()
    {
        int looks = 0;
        for (Duration waited = 0s; waited < 10s; waited += pauseAfter(waited), ++looks)
            QVERIFY(pauseAfter(waited) <= std::max<Duration>(2ms, waited / 50));
        QVERIFY(looks < 500);
    }

    /// MySQL also lists as received a transaction that was on its way when the connection broke.
    void whatIsMissingFromTheRelayLogIsNoticed()
    {
        for (const int lost : {1, 2}) {
            ServerStage stage;
            stage.budget = 60s;
            stage.clock.stride(20ms);
            stage.fleet.write(u"a"_s, 2);
            stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = true; });
            stage.fleet.write(u"a"_s, lost);
            stage.between = [](const QString &, const QString &question, const auto &server) {
                return question.contains(u"SHOW FULL PROCESSLIST") ? idleAppliers() : server();
            };
            const StepOutcome drained = stage.run(StepKind::Drain, u"b"_s, {}, stage.gtidsOf(u"a"_s));
            const bool isInPart = lost == 1 && flavorOfRun() == Flavor::MySQL;
            QVERIFY2(drained.status.ok() == isInPart, qPrintable(drained.text));
            QVERIFY2(isInPart || drained.text.contains(u"its relay log ends after"), qPrintable(drained.text));
        }
    }

    /// On MariaDB they advance gtid_current_pos past what it has received.
    void ownWritesHideNothingInTheRelayLog()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(false, true); });
        stage.fleet.write(u"a"_s, 2);
        stage.fleet.kill(u"a"_s);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            for (int own = 0; own < 3; ++own)
                b.commit();
        });
        const StepOutcome drained = stage.run(StepKind::Drain, u"b"_s);
        QVERIFY2(drained.status.ok(), qPrintable(drained.text));
        QCOMPARE(stage.fleet.state(u"b"_s).executed.count(), 5);
    }

    void ownWritesHideNothingThatADonorHas()
    {
        ServerStage stage;
        stage.fleet.write(u"a"_s);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = true; });
        stage.fleet.write(u"a"_s, 2);
        stage.fleet.kill(u"a"_s);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.isCutOff = false;
            for (int own = 0; own < 3; ++own)
                b.commit();
        });
        const StepOutcome fetched = stage.run(StepKind::Fetch, u"b"_s, u"c"_s);
        QVERIFY2(fetched.status.ok(), qPrintable(fetched.text));
        QCOMPARE(stage.fleet.state(u"b"_s).executed.count(), 6);
    }

    /// Without the right to see other sessions an applier only seems to be idle.
    void anApplierThatIsNotSeenIsWaitedFor()
    {
        ServerStage stage;
        stage.budget = 60s;
        stage.clock.stride(20ms);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.locksTables = true; });
        stage.fleet.write(u"a"_s, 3);
        int looks = 0;
        stage.between = [&](const QString &host, const QString &question, const auto &server) {
            if (host == u"b" && isStatus(question) && ++looks == 20)
                stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.locksTables = false; });
            return question.contains(u"SHOW FULL PROCESSLIST") ? idleAppliers() : server();
        };
        const StepOutcome drained = stage.run(StepKind::Drain, u"b"_s);
        QVERIFY2(drained.status.ok(), qPrintable(drained.text));
        QCOMPARE(stage.fleet.state(u"b"_s).executed.count(), 3);
    }

    /// A server whose relay log was kept says for a moment that all of it is applied.
    void aRelayLogIsNotGivenUpBecauseAllOfItSeemsApplied()
    {
        ServerStage stage;
        stage.budget = 60s;
        stage.clock.stride(20ms);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.link.usesGtid = false;
            b.link.delay = 600;
            b.says[u"gtid_mode"_s] = u"OFF"_s;
        });
        stage.fleet.write(u"a"_s, 3);
        int looks = -1;
        stage.between = [&](const QString &host, const QString &question, const auto &server) {
            if (host == u"b" && isStatus(question) && looks >= 0 && ++looks == 3)
                stage.fleet.with(u"b"_s, [](MemoryServer &b) {
                    b.says = {{u"gtid_mode"_s, u"OFF"_s}};
                    b.locksTables = false;
                });
            const Answer answer = server();
            if (question.contains(u"RELAY_LOG_FILE")) {
                looks = 0;
                stage.fleet.with(u"b"_s, [](MemoryServer &b) {
                    b.says[b.isMariaDb() ? u"Exec_Master_Log_Pos"_s : u"Exec_Source_Log_Pos"_s] = u"304"_s;
                    b.locksTables = true;
                });
            }
            return answer;
        };
        const StepOutcome drained = stage.run(StepKind::Drain, u"b"_s);
        QVERIFY2(drained.status.ok(), qPrintable(drained.text));
        const MemoryServer b = stage.fleet.state(u"b"_s);
        QCOMPARE(b.executed.count(), 3);
        QCOMPARE(b.link.delay, 600);
    }

    /// The state that was read before tells less than its idle workers have applied.
    void whatParallelWorkersHaveJustAppliedCounts()
    {
        ServerStage stage;
        stage.budget = 60s;
        stage.clock.stride(20ms);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.locksTables = true;
            b.says[b.isMariaDb() ? u"Slave_SQL_Running_State"_s : u"Replica_SQL_Running_State"_s] =
                u"Replica has read all relay log; waiting for more updates"_s;
        });
        stage.fleet.write(u"a"_s, 3);
        stage.between = [&](const QString &, const QString &question, const auto &server) {
            if (question.contains(u"SHOW FULL PROCESSLIST"))
                stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.locksTables = false; });
            return server();
        };
        const StepOutcome drained = stage.run(StepKind::Drain, u"b"_s);
        QVERIFY2(drained.status.ok(), qPrintable(drained.text));
        QCOMPARE(drained.text, u"everything received is applied"_s);
    }

    /// GTID_ONLY: such a link keeps no coordinates, and refuses to use them.
    void aLinkByGtidOnlyIsOneAgainAfterwards()
    {
        ServerStage stage;
        stage.budget = 5s;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.link.delay = 600; });
        stage.fleet.write(u"a"_s, 3);
        const bool isMySql = flavorOfRun() == Flavor::MySQL;
        bool gtidOnly = isMySql;
        stage.between = [&](const QString &, const QString &question, const auto &server) {
            if (question.startsWith(u"SELECT GTID_ONLY"))
                return Answer{{oneRow({{u"gtid_only"_s, gtidOnly ? u"1"_s : u"0"_s}})}, {}};
            if (question.contains(u"GTID_ONLY="))
                gtidOnly = question.contains(u"GTID_ONLY=1");
            return gtidOnly && question.contains(u"AUTO_POSITION=0") ? Answer{{}, ScriptedSession::error(1210)}
                                                                     : server();
        };
        const StepOutcome drained = stage.run(StepKind::Drain, u"b"_s);
        QVERIFY2(drained.status.ok(), qPrintable(drained.text));
        QCOMPARE(stage.fleet.state(u"b"_s).executed.count(), 3);
        QCOMPARE(gtidOnly, isMySql);
        // A process died before it could set the link back.
        gtidOnly = false;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.link.delay = 0;
            b.link.usesGtid = false;
        });
        QVERIFY(stage.undo().status.ok());
        QCOMPARE(gtidOnly, isMySql);
        QVERIFY(stage.fleet.state(u"b"_s).link.usesGtid);
    }

    void anApplierThatFailsIsNamed_data()
    {
        QTest::addColumn<bool>("hasFailed");
        QTest::newRow("before the step") << true;
        QTest::newRow("when it is started") << false;
    }
    /// One that has failed before is not started again.
    void anApplierThatFailsIsNamed()
    {
        QFETCH(bool, hasFailed);
        ServerStage stage;
        const auto fail = [&stage] {
            stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.link.applierError = u"Duplicate entry '7'"_s; });
        };
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(false, true); });
        stage.fleet.write(u"a"_s, 2);
        if (hasFailed)
            fail();
        stage.between = [&](const QString &, const QString &question, const auto &server) {
            if (question.startsWith(u"START "))
                fail();
            return server();
        };
        const StepOutcome drained = stage.run(StepKind::Drain, u"b"_s);
        QVERIFY2(drained.text.endsWith(u"has stopped: Duplicate entry '7'"), qPrintable(drained.text));
        QCOMPARE(stage.heard(u"b"_s).filter(u"START "_s).isEmpty(), hasFailed);
    }

    void aLinkOfAMariaDbKeepsItsWayToCount()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.link.delay = 600;
            b.says[u"Using_Gtid"_s] = u"Replica_Pos"_s;
        });
        stage.fleet.write(u"a"_s, 1);
        stage.between = [&stage](const QString &, const QString &question, const auto &server) {
            if (question.contains(u"RELAY_LOG_FILE"))
                stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.says.clear(); });
            return server();
        };
        QVERIFY(stage.run(StepKind::Drain, u"b"_s).status.ok());
        const int expected = flavorOfRun() == Flavor::MariaDB ? 1 : 0;
        QCOMPARE(stage.heard(u"b"_s).filter(u"MASTER_USE_GTID=replica_pos"_s).size(), expected);
        stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.says[u"Using_Gtid"_s] = u"Replica_Pos"_s; });
        QVERIFY(stage.run(StepKind::PointTo, u"c"_s, u"b"_s).status.ok());
        QCOMPARE(stage.heard(u"c"_s).filter(u"MASTER_USE_GTID=replica_pos"_s).size(), expected);
    }

    /// What it has received and not applied is received again.
    void aLinkThatChangesToCoordinatesGoesOnAfterWhatIsApplied()
    {
        ServerStage stage;
        QVERIFY2(stage.run(StepKind::ChangeGtidUse, u"b"_s, {}, u"on"_s).status.ok(), "it does already");
        stage.fleet.write(u"a"_s, 1);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(false, true); });
        stage.fleet.write(u"a"_s, 2);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(true, true); });
        const StepOutcome changed = stage.run(StepKind::ChangeGtidUse, u"b"_s, {}, u"off"_s);
        QVERIFY2(changed.status.ok(), qPrintable(changed.text));
        QVERIFY(!stage.fleet.state(u"b"_s).link.usesGtid);
        QCOMPARE(stage.heard(u"b"_s).filter(u"_LOG_POS=104"_s).size(), 1);
        QVERIFY(stage.undo().status.ok());
        QVERIFY(stage.fleet.state(u"b"_s).link.usesGtid);
    }

    void aDelayIsTakenAway()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.link.delay = 60;
            b.stopReplication(true, true);
        });
        QVERIFY(stage.run(StepKind::SetDelay, u"b"_s, {}, u"0"_s).status.ok());
        QCOMPARE(stage.fleet.state(u"b"_s).link.delay, 0);
    }

    /// Else it would apply again what it has applied while it was being stopped.
    void aKeptRelayLogGoesOnWhereTheApplierStopped()
    {
        ServerStage stage;
        stage.budget = 5s;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.link.delay = 600; });
        stage.fleet.write(u"a"_s, 3);
        QVERIFY(stage.run(StepKind::StopReceiver, u"b"_s).status.ok());
        bool isStopped = false;
        stage.between = [&](const QString &, const QString &question, const auto &server) {
            if (question.startsWith(u"STOP ") && !std::exchange(isStopped, true))
                stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.commitReplicated(b.link.relayLog.takeFirst()); });
            return server();
        };
        QVERIFY(stage.run(StepKind::Drain, u"b"_s).status.ok());
        QCOMPARE(stage.heard(u"b"_s).filter(u"RELAY_LOG_POS=104"_s).size(), 1);
        const MemoryServer::Link link = stage.fleet.state(u"b"_s).link;
        QCOMPARE(link.applier, Thread::Running);
        QVERIFY2(link.receiver == Thread::Stopped, "the step before has stopped it");
    }

    /// Its master is dead: what it has yet to apply is nowhere else.
    void aDelayedReplicaThatStoodKeepsItsDelayAndItsRelayLog()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.link.delay = 600; });
        stage.fleet.write(u"a"_s, 3);
        stage.fleet.kill(u"a"_s);
        QVERIFY(stage.run(StepKind::StopReplication, u"b"_s).status.ok());
        const StepOutcome undone = stage.undo();
        QVERIFY2(undone.status.ok(), qPrintable(undone.text));
        const MemoryServer b = stage.fleet.state(u"b"_s);
        QCOMPARE(b.link.delay, 600);
        QCOMPARE(b.link.relayLog.size(), 3);
        QCOMPARE(b.link.applier, Thread::Running);
    }

    /// A drain was interrupted. To use GTID again now would delete the relay log.
    void aReplicaThatAppliesByCoordinatesGoesOnWithThat()
    {
        ServerStage stage;
        QVERIFY(stage.run(StepKind::Drain, u"b"_s).status.ok());
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.stopReplication(false, true);
            b.link.usesGtid = false;
        });
        stage.fleet.write(u"a"_s, 2);
        QVERIFY(stage.undo().status.ok());
        QCOMPARE(stage.fleet.state(u"b"_s).link.relayLog.size(), 2);
    }

    void aPlaceAtWhichAnOperatorLetsTheApplierStopIsKept()
    {
        ServerStage stage;
        stage.fleet.write(u"a"_s, 1);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.stopReplication(true, true);
            b.startReplication(true, true, 2);
        });
        QVERIFY(stage.run(StepKind::StopReceiver, u"b"_s).status.ok());
        QVERIFY(stage.undo().status.ok());
        stage.fleet.write(u"a"_s, 2);
        QCOMPARE(stage.fleet.state(u"b"_s).executed.count(), 2);
    }

    /// Its applier waits for an acknowledgement that never comes, and cannot stop before it has it.
    void aReplicaWhoseCommitsWaitInVainIsFreed_data()
    {
        QTest::addColumn<StepKind>("kind");
        QTest::newRow("to be stopped") << StepKind::StopReplication;
        QTest::newRow("to forget its master") << StepKind::ResetReplication;
        QTest::newRow("to be moved") << StepKind::PointTo;
        QTest::newRow("to be detached") << StepKind::DetachMasterHost;
    }
    void aReplicaWhoseCommitsWaitInVainIsFreed()
    {
        QFETCH(StepKind, kind);
        ServerStage stage;
        stage.budget = 5s;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.awaitReplicas(); });
        stage.fleet.write(u"a"_s, 2);
        QCOMPARE(stage.fleet.state(u"b"_s).executed.count(), 0);
        const bool isToC = kind == StepKind::PointTo || kind == StepKind::DetachMasterHost;
        const StepOutcome done = stage.run(kind, u"b"_s, isToC ? u"c"_s : QString());
        QVERIFY2(done.status.ok(), qPrintable(done.text));
        QCOMPARE(stage.fleet.state(u"b"_s).executed.count(), 2);
        QVERIFY(stage.waits(u"b"_s));
    }

    /// Clients that wait for an acknowledgement would be told that they have it.
    void acknowledgementsAreAwaitedWhereNothingIsToBeApplied()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.awaitReplicas(); });
        bool always = true;
        stage.between = [&](const QString &, const QString &, const auto &server) {
            const Answer answer = server();
            always = always && stage.waits(u"b"_s);
            return answer;
        };
        QVERIFY(stage.run(StepKind::StopReplication, u"b"_s).status.ok());
        QVERIFY(always);
    }

    /// As a master it would lose transactions that it has acknowledged alone.
    void aServerThatCannotBeMadeToWaitAgainIsNotCalledDone()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.awaitReplicas();
            b.stopReplication(false, true);
        });
        stage.fleet.write(u"a"_s, 2);
        stage.between = [](const QString &, const QString &question, const auto &server) {
            return question.endsWith(u"_enabled = ON") ? Answer{{}, ScriptedSession::error(1227)} : server();
        };
        const StepOutcome drained = stage.run(StepKind::Drain, u"b"_s);
        QVERIFY2(!drained.status.ok(), qPrintable(drained.text));
        QVERIFY(!stage.undo().status.ok());
    }

    void whatIsFetchedWaitsForNoAcknowledgement()
    {
        ServerStage stage;
        stage.budget = 5s;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.isCutOff = true;
            b.awaitReplicas();
        });
        stage.fleet.write(u"a"_s, 3);
        stage.fleet.kill(u"a"_s);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = false; });
        const StepOutcome fetched = stage.run(StepKind::Fetch, u"b"_s, u"c"_s);
        QVERIFY2(fetched.status.ok(), qPrintable(fetched.text));
        QVERIFY(stage.waits(u"b"_s));
    }

    /// MariaDB always waits for one.
    void aMasterWaitsForAsManyReplicasAsItIsTold()
    {
        ServerStage stage;
        const bool isMySql = flavorOfRun() == Flavor::MySQL;
        stage.fleet.with(u"a"_s, [](MemoryServer &a) { a.awaitReplicas(); });
        QVERIFY(stage.run(StepKind::EnableSemiSync, u"a"_s, {}, u"2"_s).status.ok());
        QCOMPARE(stage.fleet.state(u"a"_s).awaitedReplicas(), isMySql ? 2 : 1);
        QVERIFY(stage.undo().status.ok());
        QCOMPARE(stage.fleet.state(u"a"_s).awaitedReplicas(), 1);
        stage.fleet.with(u"a"_s, [](MemoryServer &a) {
            std::erase_if(a.variables, [](const auto &one) { return one.first.startsWith(u"rpl_semi_sync"); });
        });
        const StepOutcome refused = stage.run(StepKind::EnableSemiSync, u"a"_s, {}, u"1"_s);
        QVERIFY2(refused.text.endsWith(u"has no semi-sync"), qPrintable(refused.text));
    }

    /// A process died while the receiver was restarted for it.
    void aReplicaAcknowledgesAndReceivesAsBefore()
    {
        ServerStage stage;
        QVERIFY(stage.run(StepKind::ChangeSemiSync, u"b"_s, {}, u"replica on"_s).status.ok());
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(true, false); });
        const StepOutcome undone = stage.undo();
        QVERIFY2(undone.status.ok(), qPrintable(undone.text));
        QVERIFY(!stage.fleet.state(u"b"_s).mayAcknowledge());
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a"_s);
    }

    /// An operator has stopped it.
    void aReceiverThatStandsIsNotStartedBySemiSync()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(true, false); });
        QVERIFY(stage.run(StepKind::ChangeSemiSync, u"b"_s, {}, u"replica on"_s).status.ok());
        QCOMPARE(stage.fleet.state(u"b"_s).link.receiver, Thread::Stopped);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstDrainingSteps)
#include "tst_drainingsteps.moc"
