// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/probe/probescript.h"
#include "tests/support/testmain.h"
#include "tests/unit/mysql/probeanswers.h"

using namespace baton;
using namespace baton::test;

class TstProbe : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void scripts_data()
    {
        QTest::addColumn<QString>("version");
        QTest::addColumn<int>("sections");
        QTest::addColumn<QStringList>("has");
        QTest::addColumn<QStringList>("hasNot");
        const auto row = [](const char *name, const char *version, int sections, const QStringList &has,
                            const QStringList &hasNot) {
            QTest::newRow(name) << QString::fromLatin1(version) << sections << has << hasNot;
        };
        row("an unknown server is asked what every server answers", "", 1, {QStringLiteral("@@global.version")},
            {QStringLiteral(";"), QStringLiteral("gtid"), QStringLiteral("server_uuid")});
        row("MariaDB tells heartbeats with the replica status", kMariaDb, kMariaDbSections,
            {QStringLiteral("gtid_binlog_state"), QStringLiteral("SHOW ALL SLAVES STATUS")},
            {QStringLiteral("performance_schema"), QStringLiteral("server_uuid"), QStringLiteral("super_read_only")});
        row("MySQL 5.6 has no super_read_only", kMySql56, kMySql56Sections,
            {QStringLiteral("server_uuid"), QStringLiteral("SHOW SLAVE STATUS")},
            {QStringLiteral("super_read_only"), QStringLiteral("performance_schema")});
        row("MySQL 8.4 has everything", kMySql, kMySqlSections,
            {QStringLiteral("super_read_only"), QStringLiteral("SHOW REPLICA STATUS"),
             QStringLiteral("performance_schema")},
            {QStringLiteral("SLAVE STATUS")});
    }
    void scripts()
    {
        QFETCH(QString, version);
        QFETCH(QStringList, has);
        QFETCH(QStringList, hasNot);
        ProbeMemory memory;
        if (!version.isEmpty())
            memory = knows(qPrintable(version));
        const ProbeScript script = composeScript(memory);
        QTEST(int(script.sections.size()), "sections");
        QCOMPARE(script.sections.first(), Section::Vital);
        QCOMPARE(script.text.count(QStringLiteral("; ")) + 1, script.sections.size());
        for (const QString &part : std::as_const(has))
            QVERIFY2(script.text.contains(part), qPrintable(part));
        for (const QString &part : std::as_const(hasNot))
            QVERIFY2(!script.text.contains(part), qPrintable(part));
    }

    void theFirstContactTakesTwoRounds()
    {
        ScriptedSession session;
        session.then({vital(QString::fromLatin1(kMariaDb))}).then(answers(kMariaDb, kMariaDbSections));
        ProbeMemory memory;
        const ProbeResult result = probe(session, memory, before());
        QVERIFY(result.answered && result.complete && !result.error);
        QCOMPARE(session.asked().size(), 2);
        QVERIFY(!session.asked().at(0).contains(u';'));
        QVERIFY(memory.version.isMariaDb());
        QVERIFY(result.instance.version.isMariaDb());
    }

    void afterThatOneRoundIsEnough()
    {
        ScriptedSession session;
        session.then(answers(kMariaDb, kMariaDbSections));
        ProbeMemory memory = knows(kMariaDb);
        QVERIFY(probe(session, memory, before()).complete);
        QCOMPARE(session.asked().size(), 1);
    }

    void whatNobodyChangesIsAskedOnceOverAConnection()
    {
        const auto isAsked = [](const ScriptedSession &session) {
            return session.asked().last().contains(u"@@global.hostname");
        };
        QList<ResultSet> changing = answers(kMariaDb, kMariaDbSections);
        changing.first() = oneRow({{QStringLiteral("server_id"), QStringLiteral("7")}});
        ScriptedSession session;
        session.then(answers(kMariaDb, kMariaDbSections)).then(changing).then(answers(kMariaDb, kMariaDbSections));
        ProbeMemory memory = knows(kMariaDb);
        const ProbeResult first = probe(session, memory, before());
        QVERIFY(isAsked(session));

        const ProbeResult second = probe(session, memory, first.instance);
        QVERIFY(!isAsked(session));
        QVERIFY(second.complete);
        QCOMPARE(second.instance.serverId, 7U);
        QCOMPARE(second.instance.reportedHost, QStringLiteral("db1"));
        QVERIFY(second.instance.version.isMariaDb());

        session.reconnect();
        QVERIFY(probe(session, memory, second.instance).complete);
        QVERIFY2(isAsked(session), "it may have been restarted with other settings");
        QCOMPARE(session.asked().size(), 3);
    }

    void whoDoesNotKnowTheServerYetAsksForAll()
    {
        ScriptedSession session;
        session.then(answers(kMariaDb, kMariaDbSections)).then(answers(kMariaDb, kMariaDbSections));
        ProbeMemory memory = knows(kMariaDb);
        QVERIFY(probe(session, memory, before()).complete);
        QCOMPARE(probe(session, memory, before()).instance.reportedHost, QStringLiteral("db1"));
        QVERIFY(session.asked().last().contains(u"@@global.hostname"));
    }

    void aConnectionMadeAnewWhileAskingMayLeadToAnotherServer()
    {
        ScriptedSession session;
        session.then(answers(kMariaDb, kMariaDbSections))
            .then(answers(kMariaDb, kMariaDbSections))
            .reconnecting()
            .then({vital(QString::fromLatin1(kMariaDb), QStringLiteral("new-name"))});
        ProbeMemory memory = knows(kMariaDb);
        const ProbeResult first = probe(session, memory, before());
        QCOMPARE(probe(session, memory, first.instance).instance.reportedHost, QStringLiteral("new-name"));
        QCOMPARE(session.asked().size(), 3);
    }

    void anotherVersionIsAskedInItsOwnWords()
    {
        ScriptedSession session;
        session.then(answers("8.4.6", kMariaDbSections)).then(answers(kMySql, kMySqlSections));
        ProbeMemory memory = knows("5.7.44");
        memory.refused.insert(int(Section::Replicas));
        const ProbeResult result = probe(session, memory, before());
        QVERIFY(result.complete);
        QCOMPARE(session.asked().size(), 2);
        QVERIFY(session.asked().at(1).contains(u"SHOW REPLICA STATUS"));
        QVERIFY2(memory.refused.isEmpty(), "what the old version refused the new one may know");
    }

    void aVersionThatWasMisreadIsForgotten()
    {
        ScriptedSession session;
        session.then({}, ScriptedSession::error(1193))
            .then({vital(QStringLiteral("5.7.5"))})
            .then(answers("5.7.5", kMySql56Sections));
        ProbeMemory memory = knows(kMySql);
        const ProbeResult result = probe(session, memory, before());
        QVERIFY(result.complete);
        QCOMPARE(session.asked().size(), 3);
        QCOMPARE(memory.version.majorText(), QStringLiteral("5.7"));
    }

    void aRefusedStatementIsLearnedAndLeftOut()
    {
        ScriptedSession session;
        session.then(answers(kMySql56, 3), ScriptedSession::error(1227)).then(answers(kMySql56, kMySql56Sections - 1));
        ProbeMemory memory = knows(kMySql56);
        const ProbeResult result = probe(session, memory, before());
        QVERIFY(result.answered && result.complete);
        QVERIFY(!result.error);
        QCOMPARE(memory.refused, QSet<int>{int(Section::BinlogStatus)});
        QCOMPARE(result.instance.refused,
                 QStringList{QStringLiteral("SHOW MASTER STATUS: error 1227; remedy: GRANT "
                                            "REPLICATION CLIENT ON *.* TO 'baton'@'10.%'")});
        QVERIFY(session.asked().at(0).contains(u"SHOW MASTER STATUS"));
        QVERIFY(!session.asked().at(1).contains(u"SHOW MASTER STATUS"));

        ScriptedSession next;
        next.then(answers(kMySql56, kMySql56Sections - 2)); // credentials are not asked every time
        const ProbeResult again = probe(next, memory, before());
        QCOMPARE(next.asked().size(), 1);
        QCOMPARE(again.instance.refused.size(), 1);
    }

    void severalRefusalsAreLearnedInOneProbe()
    {
        ScriptedSession session;
        session.then(answers(kMySql, 3), ScriptedSession::error(1227))
            .then(answers(kMySql, 4), ScriptedSession::error(1142))
            .then(answers(kMySql, kMySqlSections - 2));
        ProbeMemory memory = knows(kMySql);
        const ProbeResult result = probe(session, memory, before());
        QVERIFY(result.complete);
        QCOMPARE(memory.refused, (QSet<int>{int(Section::BinlogStatus), int(Section::Heartbeats)}));
        QCOMPARE(result.instance.refused.size(), 2);
    }

    /// An account without rights to performance_schema may well have PROCESS.
    void whoReadsTheLogIsAskedInTheProcessListWhereThreadsAreRefused()
    {
        ScriptedSession session;
        ProbeMemory memory = knows(kMySql);
        memory.introduced = session.opened();
        Instance known = before();
        known.version = memory.version;
        const qsizetype place = composeScript(memory).sections.indexOf(Section::Dumpers);
        session.then(answers(kMySql, int(place)), ScriptedSession::error(1142)).then(answers(kMySql, kMySqlSections));
        QVERIFY(probe(session, memory, known).complete);
        QVERIFY(memory.refused.isEmpty());
        QVERIFY(session.asked().at(0).contains(u"performance_schema.threads"));
        QVERIFY(session.asked().at(1).contains(u"information_schema.PROCESSLIST"));
    }

    /// Without performance_schema its table of threads is empty, and no replica would be found.
    void whoReadsTheLogIsAskedInTheProcessListWhereNoThreadsAreWatched()
    {
        QList<ResultSet> sets = answers(kMySql, kMySqlSections);
        sets.first() = oneRow({{QStringLiteral("version"), QString::fromLatin1(kMySql)},
                               {QStringLiteral("version_comment"), QStringLiteral("Community")},
                               {QStringLiteral("performance_schema"), QStringLiteral("0")}});
        ScriptedSession session;
        session.then(sets);
        ProbeMemory memory = knows(kMySql);
        QVERIFY(probe(session, memory, before()).complete);
        QVERIFY(composeScript(memory).text.contains(u"information_schema.PROCESSLIST"));
    }

    void newRightsAreTriedAtOnce()
    {
        ProbeMemory memory = knows(kMariaDb);
        memory.refused.insert(int(Section::Replicas));
        QVERIFY(!takesSeveralRounds(memory));
        askRefusedAgain(memory);
        QVERIFY(takesSeveralRounds(memory));
    }

    void aRefusedStatementIsAskedAgainEverySixtyProbes()
    {
        ProbeMemory memory = knows(kMariaDb);
        memory.refused.insert(int(Section::Replicas));
        memory.refusedTexts.append(QStringLiteral("SHOW SLAVE HOSTS: no"));
        int askedAt = 0;
        for (int i = 1; i <= 60 && askedAt == 0; ++i) {
            ScriptedSession session;
            session.then(answers(kMariaDb, kMariaDbSections));
            QVERIFY(probe(session, memory, before()).complete);
            if (session.asked().first().contains(u"SHOW SLAVE HOSTS"))
                askedAt = i;
        }
        QCOMPARE(askedAt, 60);
        QVERIFY(memory.refused.isEmpty());
        QVERIFY(memory.refusedTexts.isEmpty());
    }

    void aServerNobodyKnowsIsNotAsked_data()
    {
        QTest::addColumn<QString>("version");
        QTest::newRow("an unreadable version") << QStringLiteral("rubbish");
        QTest::newRow("an empty version") << QString();
    }
    void aServerNobodyKnowsIsNotAsked()
    {
        QFETCH(QString, version);
        ScriptedSession session;
        session.then({vital(version)});
        ProbeMemory memory;
        const ProbeResult result = probe(session, memory, before());
        QVERIFY(!result.answered);
        QCOMPARE(result.error->code, ErrorCode::Refused);
        QVERIFY2(result.error->message.contains(QStringLiteral("db1:3306")), qPrintable(result.error->message));
        QVERIFY(result.error->message.contains(QStringLiteral("\"%1\"").arg(version)));
        QCOMPARE(session.asked().size(), 1);
    }

    void anErrorMidwayKeepsWhatWasSaid_data()
    {
        QTest::addColumn<int>("number");
        QTest::newRow("the connection broke after the vital part") << 2013;
        QTest::newRow("a statement was killed") << 1317;
    }
    void anErrorMidwayKeepsWhatWasSaid()
    {
        QFETCH(int, number);
        ScriptedSession session;
        session.then({vital(QString::fromLatin1(kMariaDb), QStringLiteral("new-name"))},
                     ScriptedSession::error(number));
        ProbeMemory memory = knows(kMariaDb);
        const ProbeResult result = probe(session, memory, before());
        QVERIFY(result.answered);
        QVERIFY(!result.complete);
        QCOMPARE(result.error->native, number);
        QCOMPARE(result.instance.reportedHost, QStringLiteral("new-name"));
        QCOMPARE(result.instance.replicas, before().replicas);
        QVERIFY(memory.refused.isEmpty());
        QCOMPARE(session.asked().size(), 1);
    }

    void aDeadServerSaysNothing_data()
    {
        QTest::addColumn<int>("number");
        for (const int number : {2002, 2003, 2005, 2006, 2013, 1040, 1045, 1053})
            QTest::addRow("error %d", number) << number;
    }
    void aDeadServerSaysNothing()
    {
        QFETCH(int, number);
        ScriptedSession session;
        session.then({}, ScriptedSession::error(number));
        ProbeMemory memory = knows(kMariaDb);
        const ProbeResult result = probe(session, memory, before());
        QVERIFY(!result.answered);
        QVERIFY(!result.complete);
        QCOMPARE(result.error->native, number);
        QCOMPARE(session.asked().size(), 1);
        QVERIFY2(memory.version.isMariaDb(), "what is known of it outlives the loss");
    }

    void noAnswerAndNoErrorIsAnError()
    {
        ScriptedSession session;
        session.then({});
        ProbeMemory memory;
        QVERIFY(probe(session, memory, before()).error.has_value());
    }

    void aServerThatRefusesForEverEndsTheProbe()
    {
        ScriptedSession session;
        for (int i = 0; i < 40; ++i)
            session.then({}, ScriptedSession::error(1227));
        ProbeMemory memory = knows(kMariaDb);
        const ProbeResult result = probe(session, memory, before());
        QVERIFY(!result.answered);
        QVERIFY(result.error.has_value());
        QVERIFY(session.asked().size() < 15);
    }
};

BATON_TEST(TstProbe)

#include "tst_probe.moc"
