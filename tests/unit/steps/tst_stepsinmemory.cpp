// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/steps/serverstage.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

using Thread = MemoryServer::Thread;

/// What steps do to servers, and what taking them back does, on servers in memory.
class TstStepsInMemory : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void aReceiverStopsAndRunsAgain()
    {
        ServerStage stage;
        QVERIFY(stage.run(StepKind::StopReceiver, u"b"_s).status.ok());
        QCOMPARE(stage.fleet.picture(), u"a* (b<a) c<a"_s);
        QVERIFY(stage.undo().status.ok());
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a"_s);
    }

    /// A receiver that an operator had stopped before stays stopped.
    void aReceiverThatStoodBeforeStandsAfterwards()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &server) { server.link.receiver = Thread::Stopped; });
        QVERIFY(stage.run(StepKind::StopReceiver, u"b"_s).status.ok());
        QVERIFY(stage.undo().status.ok());
        QCOMPARE(stage.fleet.picture(), u"a* (b<a) c<a"_s);
    }

    void aReplicaGetsAnotherMasterAndItsFormerOneBack()
    {
        ServerStage stage;
        QCOMPARE(stage.fleet.write(u"a"_s, 3), 3);
        const StepOutcome pointed = stage.run(StepKind::PointTo, u"c"_s, u"b"_s);
        QVERIFY2(pointed.status.ok(), qPrintable(pointed.text));
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<b"_s);
        QVERIFY(stage.undo().status.ok());
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a"_s);
    }

    void aSourceListIsOffAfterAMoveAndOnAfterItsUndo()
    {
        for (const StepKind kind : {StepKind::PointTo, StepKind::DetachMasterHost}) {
            bool isOn = true;
            ServerStage stage(Flavor::MySQL);
            stage.between = [&isOn](const QString &, const QString &statement, const std::function<Answer()> &server) {
                if (statement.contains(u"AUTO_FAILOVER="))
                    isOn = statement.contains(u"AUTO_FAILOVER=1");
                if (isOn && statement.contains(u"asynchronous_connection_failover"))
                    return Answer{{ResultSet({u"HOST"_s, u"PORT"_s}, {{u"a"_s, u"3306"_s}})}, {}};
                return server();
            };
            QVERIFY(stage.run(kind, u"c"_s, u"b"_s).text.contains(u"AUTO_FAILOVER is now off on c:3306"));
            QVERIFY(!isOn);
            QVERIFY(stage.undo().status.ok());
            QVERIFY(isOn);
            QCOMPARE(stage.fleet.picture(), u"a* b<a c<a"_s);
        }
    }

    /// A replica that is to come to where another one stands applies up to there. Interrupted, it must not stop there later.
    void aReplicaThatWasToStopAtAPlaceGoesOn()
    {
        ServerStage stage;
        stage.fleet.write(u"a"_s, 1);
        QVERIFY(stage.run(StepKind::StopReplication, u"b"_s).status.ok());
        stage.fleet.with(u"b"_s, [](MemoryServer &server) { server.startReplication(true, true, 2); });
        QVERIFY(stage.undo().status.ok());
        stage.fleet.write(u"a"_s, 2);
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a"_s);
        QCOMPARE(stage.fleet.state(u"b"_s).executed.count(), 3);
    }

    /// MySQL's caching_sha2_password lets an account in without TLS only where it is remembered, or by the master's public key.
    void aReplicaLogsInWhereItsAccountIsNotRemembered()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &server) { server.knowsReplicas = false; });
        const StepOutcome pointed = stage.run(StepKind::PointTo, u"c"_s, u"b"_s);
        QVERIFY2(pointed.status.ok(), qPrintable(pointed.text));
        QVERIFY2(pointed.text.contains(u"public key") == (flavorOfRun() == Flavor::MySQL), qPrintable(pointed.text));
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<b"_s);
    }

    void aSkipWhoseResponseIsLostIsReportedAsDone()
    {
        ServerStage stage(Flavor::MySQL);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.link.applierError = u"Duplicate entry '7'"_s; });
        stage.fleet.write(u"a"_s);
        stage.between = [](const QString &, const QString &statement, const std::function<Answer()> &server) {
            const Answer answer = server();
            return statement.endsWith(u"COMMIT") ? Answer{{}, Error{ErrorCode::Unreachable, u"lost"_s, 2013}} : answer;
        };
        QVERIFY(stage.run(StepKind::SkipTransaction, u"b"_s).status.ok());
        QCOMPARE(stage.gtidsOf(u"b"_s), stage.gtidsOf(u"a"_s));
    }

    void aMasterThatHasPurgedWhatIsNeededIsNamed()
    {
        ServerStage stage;
        stage.fleet.with(u"c"_s, [](MemoryServer &server) { server.link.receiver = Thread::Stopped; });
        stage.fleet.write(u"a"_s, 5);
        stage.fleet.with(u"b"_s, [](MemoryServer &server) {
            server.purged = server.executed;
            server.log.clear();
        });
        const StepOutcome pointed = stage.run(StepKind::PointTo, u"c"_s, u"b"_s);
        QVERIFY(!pointed.status.ok());
        QVERIFY2(pointed.text.contains(u"c:3306 cannot replicate from b:3306"), qPrintable(pointed.text));
    }

    void theEventsOfAMasterRestWhileItHandsOver_data()
    {
        QTest::addColumn<StepKind>("kind");
        QTest::newRow("gently") << StepKind::SetReadOnly;
        QTest::newRow("by force") << StepKind::EndWriting;
    }
    /// They would write on, or write on two servers.
    void theEventsOfAMasterRestWhileItHandsOver()
    {
        QFETCH(StepKind, kind);
        ServerStage stage;
        const auto eventIsOn = [&stage](const QString &name) {
            return stage.fleet.state(u"a"_s).events.at(name).isOn();
        };
        stage.fleet.with(u"a"_s, [](MemoryServer &server) {
            server.events = {{u"shop.tidy"_s, {}}, {u"shop.yearly"_s, {u"DISABLED"_s}}};
        });
        QVERIFY(stage.run(kind, u"a"_s, u"b"_s).status.ok());
        QVERIFY(!eventIsOn(u"shop.tidy"_s));
        QVERIFY(stage.undo().status.ok());
        QVERIFY(eventIsOn(u"shop.tidy"_s));
        QVERIFY2(!eventIsOn(u"shop.yearly"_s), "an operator had switched it off");
    }

    void aMasterIsClosedAndOpenedAgain()
    {
        ServerStage stage;
        QVERIFY(stage.run(StepKind::MakeReadOnly, u"a"_s).status.ok());
        QCOMPARE(stage.fleet.write(u"a"_s), 0);
        QVERIFY(stage.undo().status.ok());
        QCOMPARE(stage.fleet.write(u"a"_s), 1);
    }

    /// A replica that is also a semi-sync master must not wait for acknowledgements while it applies. That is undone
    /// after a failure, too.
    void semiSyncIsAsBeforeWhenADrainFails()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &server) {
            server.awaitReplicas();
            server.locksTables = true;
        });
        stage.budget = 100ms;
        stage.fleet.write(u"a"_s, 2);
        const StepOutcome drained = stage.run(StepKind::Drain, u"b"_s);
        QVERIFY2(!drained.status.ok(), qPrintable(drained.text));
        QTRY_VERIFY(stage.waits(u"b"_s));
    }

    void everythingReceivedIsApplied()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &server) { server.link.applier = Thread::Stopped; });
        stage.fleet.write(u"a"_s, 4);
        const StepOutcome drained = stage.run(StepKind::Drain, u"b"_s);
        QVERIFY2(drained.status.ok(), qPrintable(drained.text));
        stage.fleet.with(u"b"_s, [](const MemoryServer &server) { QCOMPARE(server.executed.count(), 4); });
    }

    /// Its coordinator has read everything, and a worker still has the last transaction in hand.
    void aBusyWorkerIsWaitedFor()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &server) { server.lag = 100ms; });
        stage.fleet.write(u"a"_s, 1);
        const StepOutcome drained = stage.run(StepKind::Drain, u"b"_s);
        QVERIFY2(drained.status.ok(), qPrintable(drained.text));
        QCOMPARE(stage.fleet.state(u"b"_s).executed.count(), 1);
    }

    /// The master died while it sent a transaction, and STOP would wait for the rest.
    void anApplierDropsWhatIsNotFinished()
    {
        for (const StepKind kind :
             {StepKind::StopReplication, StepKind::ResetReplication, StepKind::DetachMasterHost}) {
            ServerStage stage;
            stage.budget = 5s;
            stage.fleet.killWhileSending(u"a"_s);
            const StepOutcome ended = stage.run(kind, u"b"_s);
            QVERIFY2(ended.status.ok(), qPrintable(toString(kind) + u": "_s + ended.text));
        }
    }

    /// STOP would wait for that lock, too, and whatever came after it. Some of the step's looks do not show the wait.
    void anApplierThatWaitsForALockRunsOn()
    {
        ServerStage stage;
        stage.budget = 10s;
        stage.clock.stride(50ms);
        stage.fleet.with(u"b"_s, [](MemoryServer &server) { server.locksTables = true; });
        stage.fleet.write(u"a"_s);
        const StepOutcome stopped = stage.run(StepKind::StopReplication, u"b"_s);
        QVERIFY2(stopped.text.contains(u"cannot stop while it waits for a lock"), qPrintable(stopped.text));
        QVERIFY2(stopped.text.contains(u"session 7 of app@"), qPrintable(stopped.text));
        stage.fleet.with(u"b"_s, [](MemoryServer &server) { server.locksTables = false; });
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a"_s);
    }

    /// Its clients would write beside the new master.
    void aMasterThatIsKeptOpenIsNotCalledClosed()
    {
        ServerStage stage;
        stage.fleet.with(u"a"_s, [](MemoryServer &server) { server.locksTables = true; });
        const StepOutcome closed = stage.run(StepKind::SetReadOnly, u"a"_s);
        QVERIFY2(!closed.status.ok() && closed.text.contains(u"accepts writes as before"), qPrintable(closed.text));
        QCOMPARE(stage.fleet.write(u"a"_s), 1);
    }

    /// Only one replica has received what its dead master wrote last.
    void aReplicaGetsWhatOnlyAnotherOneHas()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &server) { server.isCutOff = true; });
        stage.fleet.write(u"a"_s, 3);
        stage.fleet.kill(u"a"_s);
        stage.fleet.with(u"b"_s, [](MemoryServer &server) { server.isCutOff = false; });
        const StepOutcome fetched = stage.run(StepKind::Fetch, u"b"_s, u"c"_s);
        QVERIFY2(fetched.status.ok(), qPrintable(fetched.text));
        QCOMPARE(stage.fleet.state(u"b"_s).executed.count(), 3);
    }

    /// A change of the host deletes the relay log, perhaps the only copy.
    void aLaggingReplicaIsDetachedOnlyWhenItHasAppliedEverything()
    {
        for (const Duration lag : {Duration(50ms), Duration(10s)}) {
            ServerStage stage;
            stage.budget = lag < 1s ? Duration(20s) : Duration(200ms);
            stage.fleet.with(u"b"_s, [lag](MemoryServer &server) { server.lag = lag; });
            stage.fleet.write(u"a"_s, 3);
            stage.fleet.kill(u"a"_s);
            const StepOutcome detached = stage.run(StepKind::DetachMasterHost, u"b"_s);
            QCOMPARE(detached.status.ok(), lag < 1s);
            const MemoryServer b = stage.fleet.state(u"b"_s);
            QCOMPARE(b.executed.count() + b.link.relayLog.size(), 3);
        }
    }

    void semiSyncOfAMasterIsSwitchedOnAndOffAgain()
    {
        ServerStage stage;
        QVERIFY(stage.run(StepKind::EnableSemiSync, u"b"_s, {}, u"1"_s).status.ok());
        QVERIFY(stage.waits(u"b"_s));
        QVERIFY(stage.undo().status.ok());
        QVERIFY(!stage.waits(u"b"_s));
    }

    /// A former master stops waiting for replicas before it follows its successor, and waits again where it could not follow.
    void semiSyncThatWasChangedIsAsBefore()
    {
        ServerStage stage;
        stage.fleet.with(u"a"_s, [](MemoryServer &server) { server.awaitReplicas(); });
        QVERIFY(stage.run(StepKind::ChangeSemiSync, u"a"_s, {}, u"master off"_s).status.ok());
        QVERIFY(!stage.waits(u"a"_s));
        QVERIFY(stage.undo().status.ok());
        QVERIFY(stage.waits(u"a"_s));
    }

    /// A receiver takes the setting over only when it connects.
    void semiSyncOfAReplicaIsInForceAtOnce()
    {
        ServerStage stage;
        for (const bool on : {true, false}) {
            QVERIFY(
                stage.run(StepKind::ChangeSemiSync, u"b"_s, {}, on ? u"replica on"_s : u"replica off"_s).status.ok());
            QCOMPARE(stage.fleet.state(u"b"_s).link.acknowledges, on);
            QCOMPARE(stage.fleet.picture(), u"a* b<a c<a"_s);
        }
    }

    /// Administrators would go on writing to it otherwise.
    void aMasterThatHandsOverIsClosedToEverybody()
    {
        ServerStage stage;
        QVERIFY(stage.run(StepKind::SetReadOnly, u"a"_s, u"b"_s).status.ok());
        const MemoryServer a = stage.fleet.state(u"a"_s);
        QVERIFY(a.isOn(a.isMariaDb() ? u"read_only"_s : u"super_read_only"_s));
    }

    void aServerThatIsGoneIsNamed()
    {
        ServerStage stage;
        stage.fleet.kill(u"b"_s);
        const StepOutcome stopped = stage.run(StepKind::StopReceiver, u"b"_s);
        QVERIFY(!stopped.status.ok());
        QVERIFY2(stopped.text.startsWith(u"b:3306"), qPrintable(stopped.text));
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstStepsInMemory)
#include "tst_stepsinmemory.moc"
