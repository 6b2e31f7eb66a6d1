// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/waitingsteps.h"
#include "tests/support/latch.h"
#include "tests/support/loggedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/steps/serverstage.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Steps that bring a replica to where another server stands, or wait until it can go on there.
class TstMovingSteps : public QObject
{
    Q_OBJECT

    using Thread = MemoryServer::Thread;

    /// Each look at the clock takes so long that a minute is soon over.
    static void hurry(ServerStage &stage)
    {
        stage.budget = 60s;
        stage.clock.stride(50ms);
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    /// One late answer is no death, and neither is an error.
    void aMasterIsWaitedForWhileItsOwnMasterLives()
    {
        ServerStage stage;
        hurry(stage);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = true; });
        stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.stopReplication(false, true); });
        stage.fleet.write(u"a"_s, 3);
        int asked = 0;
        stage.between = [&](const QString &, const QString &question, const auto &server) {
            if (question != u"DO 1" || ++asked > 3)
                return server();
            if (asked < 3)
                return Answer{{}, ScriptedSession::error(asked == 1 ? 2013 : 1205)};
            stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = false; });
            return server();
        };
        const StepOutcome awaited = stage.run(StepKind::AwaitReceived, u"c"_s, u"b"_s);
        QVERIFY2(awaited.status.ok(), qPrintable(awaited.text));
    }

    /// The failover of that dead master waits for the change to end.
    void aMasterThatGetsNothingMoreIsSoonGivenUp()
    {
        ServerStage stage;
        hurry(stage);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = true; });
        stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.stopReplication(false, true); });
        stage.fleet.write(u"a"_s, 3);
        stage.fleet.kill(u"a"_s);
        const Mono began = stage.clock.now();
        const StepOutcome awaited = stage.run(StepKind::AwaitReceived, u"c"_s, u"b"_s);
        QVERIFY2(awaited.text.endsWith(u"its master a:3306 does not respond"), qPrintable(awaited.text));
        QVERIFY(stage.clock.now() - began < 30s);
    }

    void whatAMasterHasYetToApplyIsWaitedForThoughItsOwnMasterIsDead()
    {
        ServerStage stage;
        hurry(stage);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.locksTables = true; });
        stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.stopReplication(false, true); });
        stage.fleet.write(u"a"_s, 3);
        stage.fleet.kill(u"a"_s);
        int asked = 0;
        stage.between = [&](const QString &host, const QString &, const auto &server) {
            if (host == u"b" && ++asked == 20)
                stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.locksTables = false; });
            return server();
        };
        const StepOutcome awaited = stage.run(StepKind::AwaitReceived, u"c"_s, u"b"_s);
        QVERIFY2(awaited.status.ok(), qPrintable(awaited.text));
    }

    /// MariaDB tells what came over such a link only once it is applied. A replica on MySQL may go on below a master that is behind.
    void aLinkWithoutGtidIsJudgedByWhatIsApplied()
    {
        for (const bool isReady : {true, false}) {
            ServerStage stage;
            stage.budget = 20ms;
            stage.fleet.with(u"b"_s, [=](MemoryServer &b) { b.isCutOff = !isReady; });
            stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.link.usesGtid = false; });
            stage.fleet.write(u"a"_s, 3);
            const StepOutcome awaited = stage.run(StepKind::AwaitReceived, u"c"_s, u"b"_s);
            QVERIFY2(awaited.status.ok() == (isReady || flavorOfRun() == Flavor::MySQL), qPrintable(awaited.text));
        }
    }

    /// Servers forget what they have received when they are restarted.
    void whatAReplicaWasSeenToHaveReceivedCounts()
    {
        ServerStage stage;
        stage.budget = 20ms;
        for (const QString &host : {u"b"_s, u"c"_s})
            stage.fleet.with(host, [](MemoryServer &server) { server.stopReplication(true, false); });
        stage.fleet.write(u"a"_s, 3);
        QVERIFY(stage.run(StepKind::AwaitReceived, u"c"_s, u"b"_s).status.ok());
        const StepOutcome awaited = stage.run(StepKind::AwaitReceived, u"c"_s, u"b"_s, stage.gtidsOf(u"a"_s));
        QVERIFY2(awaited.text.contains(u"3 transactions that b:3306 lacks"), qPrintable(awaited.text));
    }

    /// A move deletes the relay log, and `b` would never get them.
    void aReplicaIsNotReadyWhileOnlyItsRelayLogHasSomething()
    {
        ServerStage stage;
        stage.budget = 20ms;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = true; });
        stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.stopReplication(false, true); });
        stage.fleet.write(u"a"_s, 3);
        QVERIFY(!stage.run(StepKind::AwaitReceived, u"c"_s, u"b"_s).status.ok());
    }

    /// On MariaDB they advance gtid_current_pos past what the new master has never received.
    void ownWritesOfTheNewMasterHideNothingThatItLacks()
    {
        ServerStage stage;
        stage.budget = 20ms;
        stage.fleet.write(u"a"_s);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = true; });
        stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.stopReplication(false, true); });
        stage.fleet.write(u"a"_s, 2);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            for (int own = 0; own < 3; ++own)
                b.commit();
        });
        const StepOutcome awaited = stage.run(StepKind::AwaitReceived, u"c"_s, u"b"_s);
        QVERIFY2(awaited.text.contains(u"2 transactions that b:3306 lacks"), qPrintable(awaited.text));
    }

    /// `b`, between `a` and `c`, has written something itself. MySQL's replicas keep it, once they have applied it.
    void whatWasWrittenBetweenIsKept()
    {
        ServerStage stage;
        stage.budget = 20ms;
        stage.fleet.with(u"c"_s, [](MemoryServer &c) {
            c.link.source = {u"b"_s, 3306};
            c.stopReplication(false, true);
        });
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.commit(); });
        QVERIFY(!stage.run(StepKind::AwaitReceived, u"c"_s, u"a"_s).status.ok());
        stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.startReplication(false, true); });
        const StepOutcome awaited = stage.run(StepKind::AwaitReceived, u"c"_s, u"a"_s);
        QVERIFY2(awaited.status.ok() == (flavorOfRun() == Flavor::MySQL), qPrintable(awaited.text));
    }

    /// An applier that was told to stop at a place stops at the next event, even if it is started again.
    void aReplicaThatCameToItsPlaceGoesOnWhenItIsStarted()
    {
        ServerStage stage;
        stage.budget = 5s;
        stage.fleet.with(u"c"_s, [](MemoryServer &c) {
            c.link.usesGtid = false;
            c.stopReplication(false, true);
        });
        stage.fleet.write(u"a"_s, 2);
        const StepOutcome aligned = stage.run(StepKind::Align, u"c"_s, u"b"_s);
        QVERIFY2(aligned.status.ok(), qPrintable(aligned.text));
        QCOMPARE(stage.fleet.state(u"c"_s).executed.count(), 2);
        stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.startReplication(true, true); });
        stage.fleet.write(u"a"_s, 2);
        QCOMPARE(stage.fleet.state(u"c"_s).executed.count(), 4);
    }

    /// It would apply twice below `b` what it has and `b` has not.
    void aReplicaThatWentPastItsPlaceIsNotCalledAligned()
    {
        for (const bool mayBePast : {false, true}) {
            ServerStage stage;
            stage.budget = 5s;
            stage.fleet.with(u"c"_s, [](MemoryServer &c) {
                c.link.usesGtid = false;
                c.locksTables = true;
            });
            stage.fleet.write(u"a"_s, 2);
            stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(false, true); });
            stage.fleet.write(u"a"_s, 1);
            int asked = 0;
            stage.between = [&](const QString &host, const QString &, const auto &server) {
                if (host == u"c" && ++asked == 15)
                    stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.locksTables = false; });
                return server();
            };
            const StepOutcome aligned = stage.run(StepKind::Align, u"c"_s, u"b"_s, mayBePast ? kThatFar : QString());
            QCOMPARE(aligned.status.ok(), mayBePast);
            QCOMPARE(stage.fleet.state(u"c"_s).link.applier, Thread::Running);
            QVERIFY2(mayBePast || aligned.text.contains(u"went past"), qPrintable(aligned.text));
        }
    }

    /// With parallel appliers its coordinates come later.
    void gtidsTellThatAReplicaHasComeToItsPlace()
    {
        ServerStage stage;
        stage.fleet.write(u"a"_s, 2);
        stage.fleet.with(u"c"_s, [](MemoryServer &c) {
            c.says = {{u"Exec_Source_Log_Pos"_s, u"4"_s}, {u"Exec_Master_Log_Pos"_s, u"4"_s}};
        });
        stage.last.kind = StepKind::Align;
        stage.last.target = {u"c"_s, 3306};
        stage.last.other = stage.last.by = {u"a"_s, 3306};
        stage.last.budget = stage.budget;
        const StepOutcome aligned = stage.runLast();
        QVERIFY2(aligned.status.ok(), qPrintable(aligned.text));
    }

    void anApplierThatFailsOnItsWayToAPlaceIsNamed()
    {
        ServerStage stage;
        stage.fleet.with(u"c"_s, [](MemoryServer &c) {
            c.stopReplication(false, true);
            c.link.usesGtid = false;
            c.link.applierError = u"Duplicate entry '7'"_s;
        });
        stage.fleet.write(u"a"_s, 1);
        const StepOutcome aligned = stage.run(StepKind::Align, u"c"_s, u"b"_s);
        QVERIFY2(aligned.text.endsWith(u"has stopped: Duplicate entry '7'"), qPrintable(aligned.text));
    }

    /// `b` has not applied yet what tells where `c` goes on: first not the entry itself, then not what follows it.
    void aPlaceThatIsYetToBeWrittenIsWaitedFor()
    {
        const QStringList all{u"Query mark 1"_s, u"Query x"_s, u"Query mark 2"_s, u"Query y"_s};
        ServerStage stage;
        stage.budget = 5s;
        stage.policy.pseudoGtid = *PseudoGtidRules::make(u"mark"_s, true, {});
        stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.link.usesGtid = false; });
        stage.fleet.write(u"a"_s, 1);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(false, true); });
        stage.fleet.write(u"a"_s, 3);
        stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.stopReplication(true, true); });
        QHash<QString, LoggedSession> logs;
        logs[u"c"_s].binary(u"binlog.000001"_s, all);
        QList<qsizetype> written{1, 3, 4};
        stage.between = [&](const QString &host, const QString &question, const auto &server) {
            if (host == u"b" && question == u"SHOW BINARY LOGS") {
                const qsizetype events = written.takeFirst();
                logs[host] = LoggedSession();
                logs[host].binary(u"binlog.000001"_s, all.mid(0, events));
                if (written.isEmpty())
                    stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.startReplication(false, true); });
            }
            return question.startsWith(u"SHOW BIN") ? logs[host].ask(question) : server();
        };
        const StepOutcome matched = stage.run(StepKind::Match, u"c"_s, u"b"_s);
        QVERIFY2(matched.status.ok(), qPrintable(matched.text));
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<b"_s);
        QCOMPARE(stage.heard(u"c"_s).filter(u"LOG_POS=404"_s).size(), 1);
    }

    /// Its relay log may be the only copy.
    void aReplicaWhoseApplierAnOperatorStoppedIsNotDetached()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.stopReplication(false, true); });
        stage.fleet.write(u"a"_s, 3);
        const StepOutcome detached = stage.run(StepKind::DetachMasterHost, u"b"_s);
        QVERIFY(!detached.status.ok());
        const MemoryServer b = stage.fleet.state(u"b"_s);
        QCOMPARE(b.link.applier, Thread::Stopped);
        QCOMPARE(b.link.relayLog.size(), 3);
    }

    void aRollbackOfADetachFailsIfTheSourceRefusesTheLogin()
    {
        constexpr int kWhileConnecting = 30, kAccessDenied = 1045;
        ServerStage stage;
        QVERIFY(stage.run(StepKind::DetachMasterHost, u"b"_s).status.ok());
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = true; });
        stage.fleet.interrupt(kWhileConnecting, [](MemoryServer &b) {
            b.link.receiverError = kAccessDenied;
            return std::nullopt;
        });
        const StepOutcome undone = stage.undo();
        QVERIFY2(!undone.status.ok() && undone.text.contains(u"1045"), qPrintable(undone.text));
    }

    void theReplicationAccountIsAdvisedOnlyIfTheLoginIsRefused()
    {
        constexpr int kAccessDenied = 1045, kBinlogPurged = 1236, kUnreachable = 2003;
        for (const int error : {kAccessDenied, kBinlogPurged, kUnreachable}) {
            ServerStage stage;
            stage.fleet.with(u"b"_s, [error](MemoryServer &b) {
                b.stopReplication(true, false);
                b.link.receiverError = error;
            });
            ServerJob job({u"b"_s, 3306}, stage.fleet.connect({u"b"_s, 3306}));
            const Status checked = checkLogsIn(job, stage.clock);
            const QString told = checked.ok() ? QString() : QString(checked.error().message);
            QCOMPARE(told.endsWith(u"then: `baton start-replica b:3306`"), error != kUnreachable);
            QCOMPARE(told.contains(u"replication account"), error == kAccessDenied);
            QCOMPARE(told.contains(u"(1236). Remove that cause"), error == kBinlogPurged);
        }
    }

    void aDetachedReplicaWithoutGtidFollowsAgain()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.link.usesGtid = false; });
        stage.fleet.write(u"a"_s, 2);
        for (int times = 0; times < 2; ++times) {
            QVERIFY(stage.run(StepKind::DetachMasterHost, u"b"_s).status.ok());
            QCOMPARE(stage.fleet.state(u"b"_s).link.source.host, u"//a"_s);
        }
        const StepOutcome attached = stage.run(StepKind::ReattachMasterHost, u"b"_s);
        QVERIFY2(attached.status.ok(), qPrintable(attached.text));
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a"_s);
        QVERIFY(!stage.fleet.state(u"b"_s).link.usesGtid);
        QVERIFY(stage.undo().status.ok());
        QCOMPARE(stage.fleet.state(u"b"_s).link.source.host, u"//a"_s);
    }

    void aReplicaIsDetachedAtOnceWhereAnotherServerHasAll()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.lag = 60s; });
        stage.fleet.write(u"a"_s, 3);
        const StepOutcome detached = stage.run(StepKind::DetachMasterHost, u"b"_s, u"c"_s);
        QVERIFY2(detached.status.ok(), qPrintable(detached.text));
        QCOMPARE(stage.fleet.state(u"b"_s).link.source.host, u"//a"_s);
    }

    /// What the server itself reports as the cause is told, and the donor where that is the one that is gone.
    void theServerThatDoesNotAnswerIsNamed()
    {
        for (const QString &gone : {u"b"_s, u"c"_s}) {
            ServerStage stage;
            stage.fleet.write(u"a"_s, 1);
            stage.fleet.kill(gone);
            const StepOutcome fetched = stage.run(StepKind::Fetch, u"b"_s, u"c"_s);
            QVERIFY(!fetched.status.ok());
            QCOMPARE(fetched.silent.host, gone);
        }
        ServerStage slow;
        slow.clock.stride(1s); // the budget ends by this clock, long before the job would be abandoned
        slow.fleet.with(u"b"_s, [](MemoryServer &b) { b.locksTables = true; });
        slow.fleet.write(u"a"_s, 1);
        const StepOutcome drained = slow.run(StepKind::Drain, u"b"_s);
        QVERIFY(!drained.status.ok());
        QVERIFY2(!drained.silent.isValid(), "it responds");
    }

    void aServerThatHangsIsNamed()
    {
        Latch isOver; // outlives the stage, whose threads still look at it
        ServerStage stage;
        stage.budget = 20ms;
        stage.between = [&isOver](const QString &, const QString &, const auto &server) {
            isOver.wait();
            return server();
        };
        const StepOutcome stopped = stage.run(StepKind::StopReceiver, u"b"_s);
        isOver.open();
        QVERIFY(!stopped.status.ok());
        QCOMPARE(stopped.silent, stage.last.target);
    }

    void aReplicaThatDoesNotReachItsNewMasterIsNotCalledMoved()
    {
        ServerStage stage;
        stage.budget = 200ms;
        stage.fleet.kill(u"b"_s);
        QVERIFY(!stage.run(StepKind::PointTo, u"c"_s, u"b"_s).status.ok());
    }

    /// It would go on as soon as the dead master is back.
    void aReceiverThatLooksForItsMasterStops()
    {
        ServerStage stage;
        stage.fleet.kill(u"a"_s);
        QVERIFY(stage.run(StepKind::StopReceiver, u"b"_s).status.ok());
        stage.fleet.with(u"a"_s, [](MemoryServer &a) { a.runs = true; });
        QCOMPARE(stage.fleet.picture(), u"a* (b<a) c<a"_s);
    }

    /// An applier of MySQL 8.0 would wait for the rest of it.
    void aReceiverOfALivingMasterStopsBetweenTransactions()
    {
        ServerStage stage;
        bool isHalf = true;
        stage.between = [&isHalf](const QString &, const QString &question, const auto &server) {
            if (question.startsWith(u"SELECT queueing_transaction"))
                return Answer{{oneRow({{u"half"_s, isHalf ? u"x:8"_s : QString()},
                                       {u"received"_s, isHalf ? u"x:1-7"_s : u"x:1-8"_s}})},
                              {}};
            isHalf = isHalf && !question.startsWith(u"START ");
            return server();
        };
        QVERIFY(stage.run(StepKind::StopReceiver, u"b"_s, {}, kWholeTransactions).status.ok());
        QCOMPARE(isHalf, flavorOfRun() == Flavor::MariaDB);
        QCOMPARE(stage.fleet.picture(), u"a* (b<a) c<a"_s);
    }

    /// The transactions of a donor may not suit the replica that gets them.
    void anApplierThatFailsOnFetchedTransactionsIsNamed()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = true; });
        stage.fleet.write(u"a"_s, 3);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.isCutOff = false;
            b.stopReplication(true, true);
            b.link.applierError = u"Duplicate entry '7'"_s;
        });
        const StepOutcome fetched = stage.run(StepKind::Fetch, u"b"_s, u"c"_s);
        QVERIFY2(fetched.text.endsWith(u"has stopped: Duplicate entry '7'"), qPrintable(fetched.text));
    }

    /// What only the other one has would be lost with the next step.
    void aReplicaThatHasNotFetchedEverythingIsNotCalledDone()
    {
        ServerStage stage;
        stage.budget = 5s;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.isCutOff = true; });
        stage.fleet.write(u"a"_s, 3);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.isCutOff = false;
            b.stopReplication(true, true);
            b.lag = 1h;
        });
        stage.clock.stride(20ms);
        const StepOutcome fetched = stage.run(StepKind::Fetch, u"b"_s, u"c"_s);
        QVERIFY(!fetched.status.ok());
        QVERIFY2(fetched.text.contains(u"has not got everything from c:3306 in time"), qPrintable(fetched.text));
    }

    /// A receiver seems to run before its new master has looked for the place in its binary logs.
    void aReceiverThatOnlyBeginsToReadIsNotCalledConnected()
    {
        ServerStage stage;
        stage.budget = 5s;
        stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.link.receiver = Thread::Stopped; });
        stage.fleet.write(u"a"_s, 5);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.purged = b.executed;
            b.log.clear();
        });
        int looks = -1;
        stage.between = [&](const QString &host, const QString &question, const auto &server) {
            if (host == u"c" && question.contains(u" STATUS") && looks >= 0 && ++looks == 3)
                stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.says.clear(); });
            const Answer answer = server();
            if (host == u"c" && question.startsWith(u"START ")) {
                looks = 0;
                stage.fleet.with(u"c"_s, [](MemoryServer &c) {
                    const QString io = c.isMariaDb() ? u"Slave_IO_Running"_s : u"Replica_IO_Running"_s;
                    const QString file = c.isMariaDb() ? u"Master_Log_File"_s : u"Source_Log_File"_s;
                    c.says = {{io, u"Yes"_s}, {file, QString()}, {u"Last_IO_Errno"_s, u"0"_s}};
                });
            }
            return answer;
        };
        const StepOutcome pointed = stage.run(StepKind::PointTo, u"c"_s, u"b"_s);
        QVERIFY2(pointed.text.contains(u"c:3306 cannot replicate from b:3306"), qPrintable(pointed.text));
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstMovingSteps)
#include "tst_movingsteps.moc"
