// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/writes/startupreadonly.h"
#include "tests/contract/serverpair.h"
#include "tests/support/testmain.h"

#include <QFileInfo>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Sessions, locks and waiting commits behave alike in memory and on real servers. Each test leaves the pair as it has found it.
class TstMemorySessionsContract : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QString>("pair");
        QTest::newRow("MariaDB in memory") << u"mariadb"_s;
        QTest::newRow("MySQL in memory") << u"mysql97"_s;
        for (const QString &pair : qEnvironmentVariable("BATON_TEST_PAIRS").split(u' ', Qt::SkipEmptyParts))
            QTest::newRow(flavorOfPair(pair) == Flavor::MySQL ? "MySQL" : "MariaDB") << pair;
    }
    void init()
    {
        QFETCH_GLOBAL(QString, pair);
        m_admin.reset();
        if (QFileInfo::exists(pair))
            m_pair = std::make_unique<RealPair>(pair);
        else
            m_pair = std::make_unique<MemoryPair>(flavorOfPair(pair));
        m_isMariaDb = flavorOfPair(pair) == Flavor::MariaDB;
        m_admin = m_pair->connect(kA, kPatience);
        QTRY_COMPARE(status(u"clients"_s), u"1"_s);
    }

    void aUserLockExcludesOthersUntilItsSessionIsKilled()
    {
        const auto holder = m_pair->connect(kA, kPatience);
        const QString id = ask(*holder, u"SELECT GET_LOCK('x', 0) AS taken; SELECT CONNECTION_ID() AS id"_s);
        QCOMPARE(ask(u"SELECT GET_LOCK('x', 0) AS taken"_s), u"0"_s);
        QCOMPARE(ask(u"SELECT IS_USED_LOCK('x') AS holder"_s), id);
        QCOMPARE(
            ask(u"SET SESSION autocommit = IF(IS_USED_LOCK('x') = CONNECTION_ID(), 1, 2); SET GLOBAL read_only = ON"_s),
            u"error 1231"_s);
        QCOMPARE(readOnly(), u"0"_s);
        QCOMPARE(ask(u"KILL %1; SELECT GET_LOCK('x', 50) AS taken"_s.arg(id)), u"1"_s);
        QVERIFY(ask(*holder, u"SELECT 1"_s).startsWith(u"error 20"));
        QCOMPARE(ask(*holder, u"SELECT RELEASE_LOCK('x') AS released"_s), u"0"_s); // on a new connection
        QCOMPARE(ask(u"KILL 999999"_s), u"error 1094"_s);
        m_admin->close();
        QCOMPARE(ask(*holder, u"SELECT GET_LOCK('x', 50) AS taken"_s), u"1"_s);
    }

    void readOnlyWaitsForACommitAndThatForAReplica()
    {
        const QString history = m_isMariaDb ? u"SELECT @@GLOBAL.gtid_binlog_pos AS gtid_binlog_pos"_s
                                            : u"SELECT @@GLOBAL.gtid_executed AS gtid_executed"_s;
        const QString before = ask(history);
        const int acknowledged = status(u"yes_tx"_s).toInt();
        beginWaitingCommit();
        QCOMPARE(ask(history) != before, m_isMariaDb);
        QCOMPARE(ask(u"SET SESSION lock_wait_timeout = 1; SET GLOBAL read_only = ON"_s), u"error 1205"_s);
        setReceiver(true);
        QVERIFY(m_pair->endWrite());
        QCOMPARE(status(u"yes_tx"_s).toInt(), acknowledged + 1);
    }

    void aRequestGoesOnWithoutItsClient()
    {
        setReceiver(false);
        QCOMPARE(ask(*m_pair->connect(kA, 1), u"FLUSH GENERAL LOGS; SET GLOBAL read_only = ON"_s), u"error 2013"_s);
        QCOMPARE(readOnly(), u"0"_s);
        setReceiver(true);
        QTRY_COMPARE(readOnly(), u"1"_s);
        QCOMPARE(ask(u"SET GLOBAL read_only = OFF"_s), QString());
    }

    void onlyMySqlWaitsForALockWithoutItsClient()
    {
        beginWaitingCommit();
        QCOMPARE(ask(*m_pair->connect(kA, 1), u"SET GLOBAL read_only = ON"_s), u"error 2013"_s);
        QTRY_COMPARE(sessionWith(u"Info", u"SET GLOBAL read_only").isEmpty(), m_isMariaDb);
        setReceiver(true);
        QVERIFY(m_pair->endWrite());
        QTRY_COMPARE(readOnly(), m_isMariaDb ? u"0"_s : u"1"_s);
        QCOMPARE(ask(u"SET GLOBAL read_only = OFF"_s), QString());
    }

    void switchingSemiSyncOffTellsAWaitingClientOk()
    {
        const int unacknowledged = status(u"no_tx"_s).toInt();
        beginWaitingCommit();
        QCOMPARE(ask(ReplicationWords::setSemiSyncMaster(!m_isMariaDb, false)), QString());
        QVERIFY(m_pair->endWrite());
        QCOMPARE(ask(ReplicationWords::setSemiSyncMaster(!m_isMariaDb, true)), QString());
        QCOMPARE(status(u"no_tx"_s).toInt(), unacknowledged + 1);
        setReceiver(true);
    }

    void aKilledCommitWaitsOnOnlyInMySql()
    {
        beginWaitingCommit();
        QCOMPARE(ask(u"KILL "_s + sessionWith(u"State", u"Waiting for semi-sync")), QString());
        QVERIFY(!m_pair->endWrite());
        QTRY_COMPARE(status(u"wait_sessions"_s), m_isMariaDb ? u"0"_s : u"1"_s);
        setReceiver(true);
        QTRY_COMPARE(status(u"wait_sessions"_s), u"0"_s);
    }

    void aNewSourceHasNoPositionsUntilItIsReached()
    {
        const auto replica = m_pair->connect(kB, kPatience);
        const QString word = m_isMariaDb ? u"SLAVE"_s : u"REPLICA"_s, side = m_isMariaDb ? u"Master"_s : u"Source"_s;
        const QString change = (m_isMariaDb ? u"CHANGE MASTER"_s : u"CHANGE REPLICATION SOURCE"_s)
            + u" TO %1_HOST='%2'"_s.arg(side.toUpper(), u"%1"_s);
        const QString host = m_pair->keyOf(kA).host;
        QCOMPARE(ask(*replica, u"STOP %1; "_s.arg(word) + change.arg(u"//"_s + host)), QString());
        const ResultSet link =
            replica->ask(m_isMariaDb ? u"SHOW ALL SLAVES STATUS"_s : u"SHOW REPLICA STATUS"_s).sets.value(0);
        QCOMPARE(ask(*replica, change.arg(host) + u"; START "_s + word), QString());
        QCOMPARE(link.text(u"%1_Log_File"_s.arg(side)), QString());
        QCOMPARE(link.number(u"Read_%1_Log_Pos"_s.arg(side)), 4);
        QCOMPARE(link.number(u"Exec_%1_Log_Pos"_s.arg(side)), 0);
    }

    void aSettingIsRestoredFromAUserVariable()
    {
        const QString name = m_isMariaDb ? u"sync_master_info"_s : u"rpl_semi_sync_source_timeout"_s;
        const QString query = u"SELECT @@GLOBAL.%1 AS %1"_s.arg(name), before = ask(query);
        const QString restore = u"SET GLOBAL %1 = @kept"_s.arg(name);
        QVERIFY(ask(restore).startsWith(u"error 123"));
        QCOMPARE(ask(u"SET @kept = @@GLOBAL.%1, GLOBAL %1 = 1; "_s.arg(name) + query), u"1"_s);
        QCOMPARE(ask(restore + u"; "_s + query), before);
    }

    void aServerTellsThatSomebodyHasMadeItWritable()
    {
        const ServerVersion version = ServerVersion::parse(m_isMariaDb ? u"10.11.0-MariaDB"_s : u"8.4.0"_s);
        QCOMPARE(ask(u"SET GLOBAL read_only = ON"_s), QString());
        QVERIFY(!wasMadeWritable(*m_admin, version));
        QCOMPARE(ask(u"SET GLOBAL read_only = OFF"_s), QString());
        QVERIFY(wasMadeWritable(*m_admin, version));
    }

private:
    static constexpr int kPatience = 60;

    /// The first value of the last result, or the error.
    static QString ask(Session &session, const QString &request)
    {
        const Answer answer = session.ask(request);
        if (answer.error)
            return u"error %1"_s.arg(answer.error->native);
        return answer.sets.last().isEmpty() ? QString() : answer.sets.last().first().value_or(u"NULL"_s);
    }
    QString ask(const QString &request) { return ask(*m_admin, request); }
    QString readOnly() { return ask(u"SELECT @@GLOBAL.read_only AS read_only"_s); }
    /// The first row whose `column` begins with that text gives its cell `wanted`.
    QString find(const QString &query, ColumnName column, QStringView text, ColumnName wanted)
    {
        const ResultSet rows = m_admin->ask(query).sets.value(0);
        for (qsizetype row = 0; row < rows.size(); ++row) {
            if (rows.text(column, row).startsWith(text))
                return rows.text(wanted, row);
        }
        return {};
    }
    QString status(const QString &counter)
    {
        const QString name = (m_isMariaDb ? u"Rpl_semi_sync_master_"_s : u"Rpl_semi_sync_source_"_s) + counter;
        return find(u"SHOW GLOBAL STATUS LIKE '%1'"_s.arg(name), u"Variable_name", name, u"Value");
    }
    QString sessionWith(ColumnName column, QStringView text)
    {
        return find(u"SHOW FULL PROCESSLIST"_s, column, text, u"Id");
    }
    void setReceiver(bool runs)
    {
        const QString statement =
            u"%1 %2 IO_THREAD"_s.arg(runs ? u"START" : u"STOP").arg(m_isMariaDb ? u"SLAVE" : u"REPLICA");
        QCOMPARE(ask(*m_pair->connect(kB, kPatience), statement), QString());
    }
    void beginWaitingCommit()
    {
        setReceiver(false);
        m_pair->beginWrite(kA);
        QTRY_COMPARE(status(u"wait_sessions"_s), u"1"_s);
    }

    std::unique_ptr<ServerPair> m_pair;
    std::unique_ptr<Session> m_admin; ///< on the master
    bool m_isMariaDb = false;
};

BATON_TEST(TstMemorySessionsContract)
#include "tst_memorysessions.moc"
