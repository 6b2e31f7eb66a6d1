// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/sessions/waitingcommits.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Which sessions are killed when commits wait, so that no client is told of a commit that no replica has.
class TstReleasingCommits : public QObject
{
    Q_OBJECT

    using Row = ResultSet::Row;

    static Row row(int id, const char *command, int seconds, const char *state, const char *statement = "")
    {
        return {QString::number(id),
                u"app"_s,
                u"h:1"_s,
                QString::fromLatin1(command),
                QString::number(seconds),
                QString::fromLatin1(state),
                QString::fromLatin1(statement)};
    }

    /// Lists these sessions, and then accepts every KILL.
    static void list(ScriptedSession &session, const QList<Row> &rows)
    {
        session.then(
            {oneRow({{u"id"_s, u"1"_s}, {u"user"_s, u"baton"_s}}),
             ResultSet({u"Id"_s, u"User"_s, u"Host"_s, u"Command"_s, u"Time"_s, u"State"_s, u"Info"_s}, rows)});
        for (qsizetype kill = 0; kill < rows.size(); ++kill)
            session.then({});
    }

    static QString killedBy(const ScriptedSession &session) { return session.asked().filter(u"KILL "_s).join(u", "); }

    static QString killedToUnblock(const QList<Row> &rows)
    {
        auto session = std::make_unique<ScriptedSession>();
        ScriptedSession &script = *session;
        list(script, rows);
        ServerJob job({u"a"_s, 3306}, std::move(session));
        return unblockBinaryLog(job).ok() ? killedBy(script) : u"failed"_s;
    }

    const Row m_leader = row(5, "Query", 20, "Waiting for semi-sync ACK from slave", "INSERT INTO t VALUES (1)");
    const Row m_follower = row(6, "Query", 20, "Commit", "INSERT INTO t VALUES (2)");
    const Row m_request = row(9, "Query", 3, "starting", "FLUSH GENERAL LOGS");

    const ResultSet::Row m_fence = row(12, "Query", 1, "Waiting for global read lock", "SET GLOBAL read_only = 1");

    static Instance mySql84()
    {
        Instance master;
        master.version = ServerVersion::parse(u"8.4.3"_s);
        return master;
    }

private Q_SLOTS:
    void theLeaderOfACommitGroupIsKilledLast()
    {
        QCOMPARE(killedToUnblock({m_leader, m_follower, row(7, "Sleep", 9, ""),
                                  row(8, "Query", 9, "Sending data", "SELECT 1"), m_request,
                                  row(10, "Binlog Dump", 2, "starting")}),
                 u"KILL 6, KILL 5");
    }

    void nothingIsKilledUnlessAReplicaHasReconnectedAndIsBlocked()
    {
        QCOMPARE(killedToUnblock({m_leader, m_follower, m_request}), u"");
        QCOMPARE(killedToUnblock({m_leader, m_follower, m_request, row(2, "Binlog Dump", 500, "")}), u"");
        QCOMPARE(killedToUnblock({m_leader, m_follower, row(10, "Binlog Dump", 2, "")}), u"");
    }

    void semiSyncStaysOnWhileAClientOfTheXProtocolIsActive()
    {
        for (const int active : {0, 1}) {
            ScriptedSession session;
            session.then({oneRow(
                {{u"Variable_name"_s, u"Mysqlx_worker_threads_active"_s}, {u"Value"_s, QString::number(active)}})});
            list(session, {m_leader, row(7, "Sleep", 9, ""), m_fence});
            QCOMPARE(releaseKilledCommits(session, mySql84(), 60).ok(), active == 0);
            QCOMPARE(killedBy(session), active == 0 ? u"KILL 5"_s : QString());
            QCOMPARE(session.asked().last().contains(u"_enabled = OFF"), active == 0);
        }
    }

    void semiSyncIsSwitchedOffAndOnInOneRequestThatTheServerChecks()
    {
        ScriptedSession session;
        session.then({ResultSet()});
        list(session, {m_leader, m_fence});
        QVERIFY(releaseKilledCommits(session, mySql84(), 60).ok());
        const QStringList request = session.asked().last().split(u"; "_s);
        QVERIFY2(request.first().contains(u"WHERE ID = 12 AND STATE LIKE 'Waiting for%lock' AND TIME <= 58"),
                 qPrintable(request.first()));
        QVERIFY(request.at(1).endsWith(u"_enabled = OFF") && request.last().endsWith(u"_enabled = ON"));
    }

    void semiSyncStaysOffOnlyIfThatIsWantedAndTheServerIsReadOnly()
    {
        for (const bool staysOff : {false, true}) {
            ScriptedSession session;
            session.then({ResultSet()});
            list(session, {m_leader, m_fence});
            QVERIFY(releaseKilledCommits(session, mySql84(), 60, staysOff).ok());
            QStringList request = session.asked().last().split(u"; "_s);
            QVERIFY(request.takeLast().endsWith(u"_enabled = ON"));
            QCOMPARE(request.last().contains(u"@@GLOBAL.read_only = 0"), staysOff);
        }
    }

    void semiSyncStaysOnWhenNothingKeepsNewWritesOut()
    {
        ScriptedSession session;
        session.then({ResultSet()});
        list(session, {m_leader});
        QVERIFY(releaseKilledCommits(session, mySql84(), 60).ok());
        QVERIFY(session.asked().filter(u"_enabled"_s).isEmpty());
    }
};

BATON_TEST(TstReleasingCommits)
#include "tst_releasingcommits.moc"
