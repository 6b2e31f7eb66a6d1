// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/sessions/clientsessions.h"
#include "server/steps/writes/disabledevents.h"
#include "server/steps/writes/handover.h"
#include "tests/support/latch.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/steps/serverstage.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Masters that stop to take writes, and servers that begin to.
class TstHandoverSteps : public QObject
{
    Q_OBJECT

    static bool closes(const QString &question)
    {
        return question.contains(u"SET GLOBAL super_read_only = IF") || question.contains(u"SET GLOBAL read_only = IF");
    }
    /// What SHOW FULL PROCESSLIST has beside the question of Baton's own.
    static Answer sessions(const QList<ResultSet::Row> &rows)
    {
        return {{oneRow({{u"id"_s, u"1"_s}, {u"user"_s, u"baton"_s}}),
                 ResultSet({u"Id"_s, u"User"_s, u"Host"_s, u"Command"_s, u"Time"_s, u"State"_s, u"Info"_s}, rows)},
                {}};
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void noAccountWritesToAMasterThatHandsOver_data()
    {
        QTest::addColumn<StepKind>("kind");
        QTest::newRow("gently") << StepKind::SetReadOnly;
        QTest::newRow("by force") << StepKind::EndWriting;
    }
    /// Administrators may write to a MariaDB that is read-only.
    void noAccountWritesToAMasterThatHandsOver()
    {
        QFETCH(StepKind, kind);
        ServerStage stage;
        const StepOutcome closed = stage.run(kind, u"a"_s, u"b"_s);
        QVERIFY2(closed.status.ok(), qPrintable(closed.text));
        QCOMPARE(stage.fleet.write(u"a"_s, 1, true), 0);
        QVERIFY(stage.undo().status.ok());
        QCOMPARE(stage.fleet.write(u"a"_s, 1, true), 1);
        QCOMPARE(stage.fleet.write(u"a"_s), 1);
        // The lock ends with the connection that has it.
        QVERIFY(stage.run(kind, u"a"_s, u"b"_s).status.ok());
        stage.jobs.endSessions();
        QTRY_VERIFY(!stage.fleet.state(u"a"_s).isLocked);
        QCOMPARE(stage.fleet.write(u"a"_s, 1, true), int(flavorOfRun() == Flavor::MariaDB));
    }

    void aMasterToWhichAdministratorsGoOnWritingIsNotCalledClosed()
    {
        ServerStage stage;
        stage.fleet.refuse(u"FLUSH TABLES"_s, 2);
        const bool isMySql = flavorOfRun() == Flavor::MySQL; // it needs no lock
        const StepOutcome closed = stage.run(StepKind::SetReadOnly, u"a"_s, u"b"_s);
        QVERIFY2(closed.status.ok() == isMySql, qPrintable(closed.text));
        const StepOutcome forced = stage.run(StepKind::EndWriting, u"a"_s, u"b"_s);
        QVERIFY2(forced.text.contains(u"ignores read_only") != isMySql, qPrintable(forced.text));
    }

    void administratorsAreStoppedWhereThatIsConfigured_data()
    {
        QTest::addColumn<StepKind>("kind");
        QTest::newRow("at once") << StepKind::MakeReadOnly;
        QTest::newRow("gently") << StepKind::SetReadOnly;
        QTest::newRow("by force") << StepKind::EndWriting;
    }
    void administratorsAreStoppedWhereThatIsConfigured()
    {
        QFETCH(StepKind, kind);
        ServerStage stage;
        stage.policy.useSuperReadOnly = true;
        stage.fleet.with(u"a"_s, [](MemoryServer &a) { a.variables[u"read_only"_s] = u"ON"_s; });
        QVERIFY(stage.run(kind, u"a"_s).status.ok());
        QCOMPARE(stage.fleet.write(u"a"_s, 1, true), int(flavorOfRun() == Flavor::MariaDB));
    }

    /// After a lost connection the step may have been taken back meanwhile.
    void aMasterWhoseConnectionBreaksStaysOpen()
    {
        ServerStage stage;
        stage.fleet.with(u"a"_s, [](MemoryServer &a) { a.events = {{u"shop.tidy"_s, {}}}; });
        stage.between = [](const QString &, const QString &question, const auto &server) {
            return question.contains(u"ALTER DEFINER") ? Answer{{}, ScriptedSession::error(2013)} : server();
        };
        QVERIFY(!stage.run(StepKind::SetReadOnly, u"a"_s, u"b"_s).status.ok());
        QCOMPARE(stage.fleet.write(u"a"_s), 1);
    }

    /// Its definer may have more rights than Baton. The others are switched off all the same.
    void anEventThatCannotBeSwitchedOffIsTold()
    {
        ServerStage stage;
        stage.fleet.with(u"a"_s, [](MemoryServer &a) { a.events = {{u"shop.a"_s, {}}, {u"shop.b"_s, {}}}; });
        stage.fleet.refuse(u"ALTER DEFINER"_s, 1);
        const StepOutcome closed = stage.run(StepKind::SetReadOnly, u"a"_s, u"b"_s);
        QVERIFY2(closed.status.ok() && closed.text.contains(u"a scheduled event is still on: shop.a"),
                 qPrintable(closed.text));
        const auto events = stage.fleet.state(u"a"_s).events;
        QVERIFY(events.at(u"shop.a"_s).isOn() && !events.at(u"shop.b"_s).isOn());
    }

    void aServerThatWasClosedBeforeStaysClosed()
    {
        for (const StepKind kind : {StepKind::SetReadOnly, StepKind::EndWriting, StepKind::MakeReadOnly}) {
            ServerStage stage;
            QVERIFY(stage.run(kind, u"b"_s).status.ok());
            QVERIFY(stage.undo().status.ok());
            QCOMPARE(stage.fleet.write(u"b"_s), 0);
        }
    }

    /// MariaDB writes its tables to disk beforehand, where there is time for that.
    void workOfClientsIsWaitedFor()
    {
        ServerStage stage;
        stage.budget = 2s;
        stage.clock.stride(100ms);
        stage.fleet.with(u"a"_s, [](MemoryServer &a) { a.clients = {{21, u"app"_s}}; });
        QVERIFY(stage.run(StepKind::AwaitWriters, u"a"_s).status.ok());
        QVERIFY2(!stage.heard(u"a"_s).join(u' ').contains(u"BACKUP STAGE"), "there was no time");
        std::optional<Answer> open;
        stage.between = [&open](const QString &, const QString &question, const auto &server) {
            return open && question.contains(u"innodb_trx") ? *open : server();
        };
        open = Answer{{}, ScriptedSession::error(1227)};
        QVERIFY2(!stage.run(StepKind::AwaitWriters, u"a"_s).status.ok(), "an error is no answer");
        open = Answer{{ResultSet({u"id"_s, u"changed"_s, u"time"_s}, {{u"21"_s, u"3"_s, u"40"_s}})}, {}};
        const StepOutcome busy = stage.run(StepKind::AwaitWriters, u"a"_s);
        QVERIFY2(busy.text.startsWith(u"a:3306 is in use: session 21 of app@"), qPrintable(busy.text));
        open.reset();
        stage.budget = 60s;
        QVERIFY(stage.run(StepKind::AwaitWriters, u"a"_s).status.ok());
        const QStringList stages = stage.heard(u"a"_s).filter(u"BACKUP STAGE"_s);
        QCOMPARE(stages.isEmpty(), flavorOfRun() == Flavor::MySQL);
        QVERIFY2(stages.isEmpty() || stages.last() == u"BACKUP STAGE END", "it would hold up DDL statements");
    }

    /// MariaDB does not show LOCK TABLES. The test for it stops writes for a moment, so it is made only if something is in the way.
    void lockedTablesPreventAHandoverAndABackupDoesNot()
    {
        BATON_ONLY_IF(flavorOfRun() == Flavor::MariaDB, "MySQL shows its locks");
        for (const QString &obstacle : {u"none"_s, u"backup"_s, u"tables"_s}) {
            ServerStage stage;
            stage.between = [&obstacle](const QString &, const QString &question, const auto &server) {
                const bool waits = (obstacle != u"none" && question.contains(u"BACKUP STAGE START"))
                    || (obstacle == u"tables" && question.contains(u"WITH READ LOCK"));
                return waits ? Answer{{}, ScriptedSession::error(1205)} : server();
            };
            QCOMPARE(stage.run(StepKind::AwaitWriters, u"a"_s).text.startsWith(u"a:3306 is in use"),
                     obstacle == u"tables");
            const QStringList heard = stage.heard(u"a"_s);
            QCOMPARE(heard.filter(u"WITH READ LOCK"_s).isEmpty(), obstacle == u"none");
            QCOMPARE(heard.filter(u"lock_wait_timeout"_s).last().contains(u"WITH READ LOCK"), obstacle == u"backup");
        }
    }

    void aWriteWhileTheTablesAreUnlockedFailsTheStep()
    {
        BATON_ONLY_IF(flavorOfRun() == Flavor::MariaDB, "MySQL has super_read_only");
        for (const int writes : {0, 1}) {
            ServerStage stage;
            ServerJob job({u"a"_s, 3306}, stage.fleet.connect({u"a"_s, 3306}));
            QVERIFY(job.look().ok() && closeForHandover(job, {}).status.ok());
            const StepOutcome outcome = withoutHold(job, [&] {
                return StepOutcome{Done{}, QString::number(stage.fleet.write(u"a"_s, writes, true))};
            });
            QCOMPARE(outcome.text, writes ? u"an account that ignores read_only has written on a:3306"_s : u"0"_s);
            QCOMPARE(stage.fleet.write(u"a"_s, 1, true), 0);
        }
    }

    void theSessionThatHoldsTheLockIsNamed()
    {
        ServerStage stage;
        stage.fleet.with(u"a"_s, [](MemoryServer &a) { a.locksTables = true; });
        const StepOutcome closed = stage.run(StepKind::SetReadOnly, u"a"_s, u"b"_s);
        QVERIFY2(closed.text.contains(u"LOCK TABLES, by one of these: session 7 of app@"), qPrintable(closed.text));
        QCOMPARE(stage.fleet.write(u"a"_s), 1);
    }

    void aSuccessorSwitchesOnTheEventsThatItHadOn_data()
    {
        QTest::addColumn<bool>("opensFirst");
        QTest::newRow("opened last") << false;
        QTest::newRow("opened first") << true;
    }
    /// Not before it both takes writes and has no master any more, and not those that came with a copy of another server.
    void aSuccessorSwitchesOnTheEventsThatItHadOn()
    {
        QFETCH(bool, opensFirst);
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.events = {{u"shop.copied"_s, {u"SLAVESIDE_DISABLED"_s, u"nightly [was on]"_s, false}},
                        {u"shop.tidy"_s, {u"SLAVESIDE_DISABLED"_s, u"nightly [was on]"_s}}};
        });
        const auto event = [&stage](const QString &name) { return stage.fleet.state(u"b"_s).events.at(name); };
        QVERIFY(stage.run(opensFirst ? StepKind::SetWriteable : StepKind::ResetReplication, u"b"_s).status.ok());
        QVERIFY(!event(u"shop.tidy"_s).isOn());
        QVERIFY(stage.run(opensFirst ? StepKind::ResetReplication : StepKind::SetWriteable, u"b"_s).status.ok());
        QVERIFY(event(u"shop.tidy"_s).isOn());
        QCOMPARE(event(u"shop.tidy"_s).comment, u"nightly"_s);
        QVERIFY(!event(u"shop.copied"_s).isOn());
    }

    /// An operator decides about the others.
    void eventsThatStayOffAreNamed()
    {
        ServerStage stage;
        stage.fleet.with(u"a"_s, [](MemoryServer &a) {
            a.events = {{u"shop.new"_s, {u"SLAVESIDE_DISABLED"_s}},
                        {u"shop.tidy"_s, {u"SLAVESIDE_DISABLED"_s, u"[was on]"_s}}};
        });
        const QString told = disabledEvents(stage.jobs, {u"a"_s, 3306});
        QVERIFY2(told.contains(u"shop.new") && !told.contains(u"shop.tidy"), qPrintable(told));
        QVERIFY(stage.fleet.state(u"a"_s).events.at(u"shop.tidy"_s).isOn());
    }

    /// An account that ignores read_only could still commit them.
    void openTransactionsEndWithTheWriting()
    {
        ServerStage stage;
        stage.fleet.with(u"a"_s, [](MemoryServer &a) { a.clients = {{21, u"app"_s}}; });
        stage.between = [](const QString &, const QString &question, const auto &server) {
            return question.contains(u"innodb_trx")
                ? Answer{{ResultSet({u"id"_s, u"changed"_s, u"time"_s}, {{u"21"_s, u"3"_s, u"40"_s}})}, {}}
                : server();
        };
        QVERIFY(stage.run(StepKind::EndWriting, u"a"_s).status.ok());
        QVERIFY(stage.fleet.state(u"a"_s).clients.empty());
    }

    void sessionsThatCannotBeEndedAreNamed()
    {
        ServerStage stage;
        stage.budget = 5s;
        stage.fleet.with(u"a"_s, [](MemoryServer &a) {
            a.locksTables = true;
            a.privileged = {7};
        });
        Latch tried;
        int looks = 0;
        stage.between = [&](const QString &, const QString &question, const auto &server) {
            if (closes(question))
                tried.wait();
            else if (question.contains(u"SHOW FULL PROCESSLIST") && ++looks == 2)
                tried.open();
            return server();
        };
        const StepOutcome closed = stage.run(StepKind::EndWriting, u"a"_s);
        QVERIFY(!closed.status.ok());
        QVERIFY2(closed.text.contains(u"these sessions cannot be ended: session 7 of app@"), qPrintable(closed.text));
        QCOMPARE(stage.fleet.write(u"a"_s), 1);
    }

    /// On MySQL read_only waits for commits that wait for replicas, even if their sessions were ended.
    void aMasterWhoseCommitsWaitForReplicasIsClosed_data()
    {
        QTest::addColumn<bool>("waits");
        QTest::newRow("they wait") << true;
        QTest::newRow("something else is in the way") << false;
    }
    void aMasterWhoseCommitsWaitForReplicasIsClosed()
    {
        QFETCH(bool, waits);
        ServerStage stage;
        if (waits)
            stage.fleet.with(u"a"_s, [](MemoryServer &a) { a.awaitReplicas(); });
        Latch isFree;
        if (flavorOfRun() == Flavor::MariaDB)
            isFree.open();
        stage.between = [&isFree, waits](const QString &, const QString &question, const auto &server) {
            if (closes(question))
                isFree.waitFor(waits ? 3s : 400ms);
            const Answer answer = server();
            if (question.endsWith(u"_enabled = OFF"))
                isFree.open();
            return answer;
        };
        const StepOutcome closed = stage.run(StepKind::EndWriting, u"a"_s);
        QVERIFY2(closed.status.ok(), qPrintable(closed.text));
        QVERIFY2(stage.waits(u"a"_s) == waits, "it may become the master again");
    }

    /// Its client hears that the transaction is safe, and it is.
    void aCommitThatIsAcknowledgedInTimeIsSpared()
    {
        ServerStage stage;
        stage.budget = 5s;
        stage.fleet.with(u"a"_s, [](MemoryServer &a) { a.awaitReplicas(); });
        Latch isAcknowledged;
        int looks = 0;
        stage.between = [&](const QString &, const QString &question, const auto &server) {
            if (closes(question))
                isAcknowledged.wait();
            if (!question.contains(u"SHOW FULL PROCESSLIST"))
                return server();
            if (++looks == 3)
                isAcknowledged.open();
            if (looks >= 3)
                return server();
            return sessions({{u"21"_s, u"app"_s, u"h:21"_s, u"Query"_s, u"0"_s,
                              u"Waiting for semi-sync ACK from replica"_s, u"COMMIT"_s}});
        };
        const StepOutcome closed = stage.run(StepKind::EndWriting, u"a"_s);
        QVERIFY2(closed.status.ok(), qPrintable(closed.text));
        QCOMPARE(stage.heard(u"a"_s).filter(u"KILL 21"_s), QStringList());
        QCOMPARE(stage.heard(u"a"_s).filter(u"_enabled = OFF"_s), QStringList());
    }

    /// Sessions that ignore read_only wait for the lock of the handover. Each one that comes is ended, until none has come for a while.
    void writersOfAFormerMasterAreTurnedAway()
    {
        ServerStage stage;
        stage.fleet.with(u"a"_s, [](MemoryServer &a) { a.clients = {{21, u"app"_s}, {22, u"admin"_s}}; });
        QVERIFY(stage.run(StepKind::SetReadOnly, u"a"_s, u"b"_s).status.ok());
        int looks = 0;
        stage.between = [&looks](const QString &, const QString &question, const auto &server) {
            if (!question.contains(u"SHOW FULL PROCESSLIST"))
                return server();
            ++looks;
            const bool comes = looks == 5 || looks == 10;
            return comes ? sessions({{QString::number(20 + looks), u"admin"_s, u"h:2"_s, u"Query"_s, u"0"_s,
                                      u"Waiting for global read lock"_s, u"INSERT"_s}})
                         : server();
        };
        HandClock clock;
        clock.stride(100ms);
        const auto turnAway = [&] {
            return stage.jobs.with<QStringList>(InstanceKey{u"a"_s, 3306}, 5s,
                                                [&](ServerJob &job) { return turnWritersAway(job, clock); });
        };
        const Result<QStringList> away = turnAway();
        QVERIFY(away.ok());
        const bool isMariaDb = flavorOfRun() == Flavor::MariaDB;
        QCOMPARE(away->filter(u"admin@"_s).size(), isMariaDb ? 3 : 0);
        QCOMPARE(away->filter(u"app@"_s).size(), 0);
        QCOMPARE(stage.fleet.write(u"a"_s, 1, true), int(isMariaDb));
    }

    void aCommitThatWaitsForItsAcknowledgementIsNotInterrupted()
    {
        ServerStage stage;
        stage.between = [](const QString &, const QString &question, const auto &server) {
            return question.contains(u"SHOW FULL PROCESSLIST")
                ? sessions({{u"20"_s, u"app"_s, u"h:2"_s, u"Query"_s, u"0"_s, u"Waiting for semi-sync ACK from slave"_s,
                             u"COMMIT"_s},
                            {u"21"_s, u"app"_s, u"h:3"_s, u"Query"_s, u"0"_s, u"Sending data"_s, u"SELECT"_s}})
                : server();
        };
        const auto mayInterrupt = [&stage](qint64 id) {
            return stage.jobs
                .with<Done>({u"a"_s, 3306}, 5s,
                            [id](ServerJob &job) { return checkAwaitsNoAcknowledgement(job.link, id); })
                .ok();
        };
        QVERIFY(!mayInterrupt(20) && mayInterrupt(21));
    }

    void theLockOfAnotherProcessIsEnded()
    {
        ServerStage stage;
        ServerJob next({u"a"_s, 3306}, stage.fleet.connect({u"a"_s, 3306}));
        QCOMPARE(endForeignHold(next, true).valueOr(true), false);
        QVERIFY(stage.run(StepKind::SetReadOnly, u"a"_s, u"b"_s).status.ok());
        const bool isMariaDb = flavorOfRun() == Flavor::MariaDB;
        QCOMPARE(endForeignHold(next, true).valueOr(!isMariaDb), isMariaDb);
        QVERIFY(!stage.fleet.state(u"a"_s).isLocked);
    }

    /// Then it is not known whether all were turned away, and the lock must not stay.
    void aFormerMasterThatDoesNotTellItsSessionsIsReleased()
    {
        ServerStage stage;
        QVERIFY(stage.run(StepKind::SetReadOnly, u"a"_s, u"b"_s).status.ok());
        int looks = 0;
        stage.between = [&looks](const QString &, const QString &question, const auto &server) {
            return question.contains(u"SHOW FULL PROCESSLIST") && ++looks > 1 ? Answer{{}, ScriptedSession::error(1227)}
                                                                              : server();
        };
        const HandClock clock;
        const Result<QStringList> away = stage.jobs.with<QStringList>(
            InstanceKey{u"a"_s, 3306}, 5s, [&](ServerJob &job) { return turnWritersAway(job, clock); });
        const bool isMariaDb = flavorOfRun() == Flavor::MariaDB;
        QCOMPARE(away.ok(), !isMariaDb);
        QCOMPARE(stage.fleet.write(u"a"_s, 1, true), int(isMariaDb));
    }

    /// Servers end idle connections.
    void aConnectionThatHasEndedIsMadeAnew()
    {
        ServerStage stage;
        QVERIFY(stage.run(StepKind::StopReceiver, u"b"_s).status.ok());
        bool hasEnded = true;
        stage.between = [&hasEnded](const QString &, const QString &, const auto &server) {
            return std::exchange(hasEnded, false) ? Answer{{}, ScriptedSession::error(2006)} : server();
        };
        const StepOutcome undone = stage.undo();
        QVERIFY2(undone.status.ok(), qPrintable(undone.text));
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a"_s);
    }

    /// What it did not tell could be what matters.
    void aServerThatTellsHalfOfItsStateIsNotChanged()
    {
        ServerStage stage;
        stage.between = [](const QString &, const QString &question, const auto &server) {
            Answer answer = server();
            if (question.contains(u"SLAVES STATUS") || question.contains(u"REPLICA STATUS")) {
                answer.sets = answer.sets.mid(0, 2);
                answer.error = ScriptedSession::error(1317);
            }
            return answer;
        };
        QVERIFY(!stage.run(StepKind::StopReceiver, u"b"_s).status.ok());
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a"_s);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstHandoverSteps)
#include "tst_handoversteps.moc"
