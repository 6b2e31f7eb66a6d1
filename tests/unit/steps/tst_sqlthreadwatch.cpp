// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/sqlthreadwatch.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/steps/serverstage.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Steps that wait for an SQL thread which is blocked, or which is working.
class TstSqlThreadWatch : public QObject
{
    Q_OBJECT

    using When = StepUrgency::When;

    /// Session 7 holds a lock on `b`, whose SQL thread waits for it, until `holder` is ended.
    static void block(ServerStage &stage, int holder = 7)
    {
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.locksTables = true; });
        stage.fleet.write(u"a"_s, 3);
        stage.between = [&stage, holder](const QString &, const QString &question, const auto &server) {
            Answer answer = server();
            if (question == u"KILL %1"_s.arg(holder) && !answer.error)
                stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.locksTables = false; });
            return answer;
        };
    }
    static StepOutcome run(ServerStage &stage, StepKind kind, const StepUrgency &urgency)
    {
        Step step;
        step.kind = kind;
        step.target = {u"b"_s, 3306};
        if (kind == StepKind::PointTo)
            step.other = {u"c"_s, 3306};
        return runStep(stage.jobs, step, {stage.policy, [](const QJsonObject &) { return Status(Done{}); }}, urgency);
    }
    static QList<ResultSet> processList(const QList<ResultSet::Row> &rows)
    {
        return {oneRow({{u"id"_s, u"1"_s}, {u"user"_s, u"baton"_s}}),
                ResultSet({u"Id"_s, u"User"_s, u"Host"_s, u"Command"_s, u"Time"_s, u"State"_s, u"Info"_s}, rows)};
    }
    static ResultSet::Row sqlThread(const QString &state)
    {
        return {u"3"_s, u"system user"_s, u""_s, u"Connect"_s, u"9"_s, state, std::nullopt};
    }
    static ResultSet::Row idle(int id, int seconds)
    {
        return {QString::number(id), u"app"_s, u"h"_s, u"Sleep"_s, QString::number(seconds), u""_s, std::nullopt};
    }
    static ResultSet transactions(const QList<ResultSet::Row> &rows)
    {
        return ResultSet({u"id"_s, u"waits"_s, u"locks_rows"_s, u"time"_s}, rows);
    }
    static QString obstacleOn(ScriptedSession &session, const QString &version = u"10.11.6-MariaDB"_s)
    {
        return describeObstacle(sqlThreadStateOf(session, ServerVersion::parse(version)));
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void aFailoverEndsTheSessionThatBlocksIt_data()
    {
        QTest::addColumn<StepKind>("kind");
        QTest::newRow("drain") << StepKind::Drain;
        QTest::newRow("stop") << StepKind::StopReplication;
        QTest::newRow("repoint") << StepKind::PointTo;
        QTest::newRow("detach") << StepKind::DetachMasterHost;
    }
    void aFailoverEndsTheSessionThatBlocksIt()
    {
        QFETCH(StepKind, kind);
        ServerStage stage;
        block(stage);
        const StepOutcome outcome = run(stage, kind, {When::Always, When::Always});
        QVERIFY2(outcome.status.ok(), qPrintable(outcome.text));
        QVERIFY2(outcome.text.endsWith(u"waited for a lock: session 7 of app@10.0.0.7:4711"), qPrintable(outcome.text));
        QCOMPARE(stage.heard(u"b"_s).filter(QRegularExpression(u"^KILL"_s)), QStringList{u"KILL 7"_s});
    }

    void otherPlansNameItAndStopNothing_data() { aFailoverEndsTheSessionThatBlocksIt_data(); }
    void otherPlansNameItAndStopNothing()
    {
        QFETCH(StepKind, kind);
        ServerStage stage;
        block(stage);
        const StepOutcome outcome = run(stage, kind, {});
        QVERIFY(!outcome.status.ok());
        QVERIFY2(outcome.status.error().message.contains(u"(KILL 7)"), qPrintable(outcome.text));
        QCOMPARE(stage.heard(u"b"_s).filter(QRegularExpression(u"KILL|STOP "_s)), QStringList());
    }

    void suspectsAreEndedUntilTheThreadGoesOn()
    {
        ServerStage stage;
        stage.fleet.with(u"b"_s, [](MemoryServer &b) {
            for (const int id : {2, 3, 4, 5, 6})
                b.clients[id] = u"app"_s;
        });
        block(stage, 3);
        QVERIFY(run(stage, StepKind::Drain, {When::Always, When::Never}).status.ok());
        QCOMPARE(stage.heard(u"b"_s).filter(u"KILL"_s), (QStringList{u"KILL 2"_s, u"KILL 3"_s, u"KILL 4"_s}));
    }

    void afterThePromotionItIsEndedOnlyIfCommitsWait_data()
    {
        QTest::addColumn<bool>("commitsWait");
        QTest::newRow("they wait") << true;
        QTest::newRow("they do not") << false;
    }
    void afterThePromotionItIsEndedOnlyIfCommitsWait()
    {
        QFETCH(bool, commitsWait);
        ServerStage stage;
        block(stage);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.acknowledge(); });
        if (commitsWait)
            stage.fleet.with(u"c"_s, [](MemoryServer &c) { c.awaitReplicas(); });
        const StepOutcome outcome = run(stage, StepKind::PointTo, {When::IfCommitsWait, When::IfCommitsWait});
        QCOMPARE(stage.heard(u"b"_s).contains(u"KILL 7"_s), commitsWait);
        QVERIFY2(outcome.text.contains(u"session 7 of app@"), qPrintable(outcome.text));
        QVERIFY2(outcome.status.ok() == (commitsWait || flavorOfRun() == Flavor::MySQL), qPrintable(outcome.text));
    }

    /// MySQL can be repointed while its SQL thread runs.
    void aSessionThatCannotBeEndedIsNamed()
    {
        ServerStage stage;
        block(stage);
        stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.privileged = {7}; });
        const StepOutcome outcome = run(stage, StepKind::PointTo, {When::Always, When::Always});
        QVERIFY2(outcome.status.ok() == (flavorOfRun() == Flavor::MySQL), qPrintable(outcome.text));
        QVERIFY2(outcome.text.contains(u"(KILL 7); Baton could not end it"), qPrintable(outcome.text));
    }

    void aThreadThatWorksWithoutCommittingIsAwaited_data()
    {
        QTest::addColumn<QString>("state");
        QTest::addColumn<int>("when");
        QTest::addColumn<bool>("succeeds");
        QTest::newRow("needed") << u"altering table"_s << int(When::Always) << true;
        QTest::newRow("not needed") << u"altering table"_s << int(When::Never) << false;
        QTest::newRow("asynchronous") << u"altering table"_s << int(When::IfItAcknowledges) << false;
        QTest::newRow("a full disk") << u"Waiting for disk space"_s << int(When::Always) << false;
    }
    /// The transaction takes three times the step's budget.
    void aThreadThatWorksWithoutCommittingIsAwaited()
    {
        QFETCH(QString, state);
        QFETCH(int, when);
        ServerStage stage;
        block(stage);
        const Mono ends = stage.clock.now() + 15s;
        stage.between = [&](const QString &, const QString &question, const auto &server) {
            if (stage.clock.now() >= ends)
                stage.fleet.with(u"b"_s, [](MemoryServer &b) { b.locksTables = false; });
            return question.contains(u"SHOW FULL PROCESSLIST") ? Answer{processList({sqlThread(state)}), {}} : server();
        };
        QTEST(run(stage, StepKind::Drain, {When::Always, When(when)}).status.ok(), "succeeds");
    }

    void mySql8NamesTheHolder()
    {
        ScriptedSession session;
        session.then(processList({sqlThread(u"Waiting for table metadata lock"_s), idle(6, 40), idle(7, 2)}))
            .then({oneRow({{u"id"_s, u"7"_s}})});
        QCOMPARE(obstacleOn(session, u"8.4.2"_s),
                 u"waits for a lock: it is held by session 7 of app@h, for 2 s (KILL 7)"_s);
    }

    void elsewhereAnOpenTransactionIsTheFirstSuspect()
    {
        ScriptedSession session;
        session.then(processList({sqlThread(u"Waiting for table metadata lock"_s), idle(6, 40), idle(7, 2)}))
            .then({transactions({{u"7"_s, u"0"_s, u"0"_s, u"12"_s}})});
        QVERIFY(obstacleOn(session).contains(u"one of these: session 7 of app@h, for 12 s (KILL 7); session 6 "));
    }

    void onlyTransactionsWithRowLocksHoldRows()
    {
        ScriptedSession session;
        session.then(processList({sqlThread(u"Updating"_s), idle(6, 40), idle(7, 2)}))
            .then({transactions({{u"3"_s, u"1"_s, u"1"_s, u"1"_s},
                                 {u"6"_s, u"0"_s, u"0"_s, u"40"_s},
                                 {u"7"_s, u"0"_s, u"1"_s, u"2"_s}})});
        QCOMPARE(obstacleOn(session), u"waits for a lock: it is held by session 7 of app@h, for 2 s (KILL 7)"_s);
    }

    void aClientThatWaitsDoesNotHoldUpTheThread()
    {
        ScriptedSession session;
        session.then(processList({sqlThread(u"Commit"_s),
                                  {u"6"_s, u"app"_s, u"h"_s, u"Query"_s, u"9"_s, u"Waiting for backup lock"_s, {}}}));
        QCOMPARE(obstacleOn(session), QString());
    }

    void aWaitingDdlStatementIsNamedAfterWhatItWaitsFor()
    {
        ScriptedSession session;
        session
            .then(processList({idle(7, 20),
                               {u"8"_s, u"dba"_s, u"h"_s, u"Query"_s, u"9"_s, u"Waiting for table metadata lock"_s,
                                u"ALTER TABLE t FORCE"_s}}))
            .then({ResultSet()})
            .then({oneRow({{u"id"_s, u"7"_s}})});
        QCOMPARE(writersInTheWay(session, ServerVersion::parse(u"8.4.2"_s)).valueOr({}).texts,
                 (QStringList{u"a lock that a DDL statement waits for, held by session 7 of app@h, for 20 s (KILL 7)"_s,
                              u"session 8 of dba@h: a DDL statement, for 9 s (KILL 8)"_s}));
    }

    void aPreparedTransactionIsNamedWithItsXid()
    {
        ScriptedSession session;
        session.then(processList({}))
            .then({oneRow({{u"id"_s, u"0"_s}, {u"changed"_s, u"1"_s}, {u"time"_s, u"9"_s}})})
            .then({oneRow({{u"formatID"_s, u"1"_s}, {u"gtrid_length"_s, u"2"_s}, {u"data"_s, u"0x616263"_s}})});
        const QString said = writersInTheWay(session, ServerVersion::parse(u"8.4.2"_s)).valueOr({}).texts.value(0);
        QVERIFY2(said.endsWith(u"or XA ROLLBACK X'6162',X'63',1)"), qPrintable(said));
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstSqlThreadWatch)
#include "tst_sqlthreadwatch.moc"
