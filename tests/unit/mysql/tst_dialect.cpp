// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/dialect.h"
#include "tests/support/testmain.h"

using namespace baton;
using Say = QString (*)(const ReplicationWords &);
Q_DECLARE_METATYPE(Say)

static ServerVersion version(const QString &text)
{
    const QString comment =
        text.contains(u'-') || text.isEmpty() ? QString() : QStringLiteral("MySQL Community Server");
    return ServerVersion::parse(text, comment);
}

class TstDialect : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void rows_data()
    {
        QTest::addColumn<ServerVersion>("version");
        QTest::addColumn<QString>("name");
        const auto row = [](const char *what, const char *text, const char *comment, const char *name) {
            QTest::newRow(what) << ServerVersion::parse(QString::fromLatin1(text), QString::fromLatin1(comment))
                                << QString::fromLatin1(name);
        };
        for (const char *text :
             {"10.5.27-MariaDB", "10.6.20-MariaDB", "10.11.6-MariaDB-0+deb12u1-log", "5.5.5-10.5.4-MariaDB"})
            row(text, text, "", "mariadb");
        for (const char *text : {"11.4.5-MariaDB", "11.8.6-MariaDB-0+deb13u1 from Debian", "12.0.1-MariaDB"})
            row(text, text, "", "mariadb-11");
        row("MariaDB that only its comment names", "10.6.4", "MariaDB Server", "mariadb");
        row("MariaDB 5.5, below every row of its family", "5.5.68-MariaDB", "", "mariadb");
        row("MySQL 5.5, below every row of its family", "5.5.62", "MySQL Community Server", "mysql-5.6");
        row("MySQL 5.6", "5.6.24", "MySQL Community Server (GPL)", "mysql-5.6");
        row("MySQL 5.7 before super_read_only", "5.7.7", "MySQL Community Server", "mysql-5.6");
        row("MySQL 5.7", "5.7.44-log", "MySQL Community Server", "mysql-5.7");
        row("MySQL 8.0 at first", "8.0.11", "MySQL Community Server", "mysql-8.0");
        row("MySQL 8.0.22 knows REPLICA, but not CHANGE REPLICATION SOURCE", "8.0.22", "MySQL Community Server",
            "mysql-8.0.22");
        row("MySQL 8.0.21 knows neither", "8.0.21", "MySQL Community Server", "mysql-8.0");
        row("MySQL 8.0.23", "8.0.23", "MySQL Community Server", "mysql-8.0.23");
        row("MySQL 8.0.25", "8.0.25", "MySQL Community Server", "mysql-8.0.23");
        row("MySQL 8.0.26", "8.0.26", "MySQL Community Server", "mysql-8.0.26");
        row("MySQL 8.0 at last", "8.0.43", "MySQL Community Server", "mysql-8.0.26");
        row("MySQL 8.1", "8.1.0", "MySQL Community Server", "mysql-8.0.26");
        row("MySQL 8.2", "8.2.0", "MySQL Community Server", "mysql-8.2");
        row("MySQL 8.4", "8.4.6", "MySQL Community Server", "mysql-8.2");
        row("MySQL 9.7", "9.7.4", "MySQL Community Server", "mysql-8.2");
        row("Percona Server 5.7", "5.7.44-48-log", "Percona Server (GPL)", "mysql-5.7");
        row("Percona Server 8.0", "8.0.36-28", "Percona Server (GPL)", "mysql-8.0.26");
        row("Percona Server 5.6", "5.6.51-91.0-log", "Percona Server (GPL)", "percona-5.6");
        row("Percona Server 5.6 before super_read_only", "5.6.20-68.0", "Percona Server (GPL)", "mysql-5.6");
        row("Percona Server 8.4", "8.4.2-2", "Percona Server (GPL)", "mysql-8.2");
        row("a server nobody knows", "rubbish", "", "mysql-8.2");
        row("no version at all", "", "", "mysql-8.2");
    }
    void rows()
    {
        QFETCH(ServerVersion, version);
        QTEST(QString::fromLatin1(dialectFor(version).name), "name");
    }

    void questions_data()
    {
        QTest::addColumn<QString>("version");
        QTest::addColumn<QStringList>("questions");
        QTest::addColumn<bool>("heartbeatsApart");
        const auto row = [](const char *text, const char *replica, const char *binlog, const char *hosts, bool apart) {
            QTest::newRow(text) << QString::fromLatin1(text)
                                << QStringList{QString::fromLatin1(replica), QString::fromLatin1(binlog),
                                               QString::fromLatin1(hosts)}
                                << apart;
        };
        row("10.11.6-MariaDB", "SHOW ALL SLAVES STATUS", "", "SHOW SLAVE HOSTS", false);
        row("5.6.24", "SHOW SLAVE STATUS", "SHOW MASTER STATUS", "SHOW SLAVE HOSTS", false);
        row("5.7.44", "SHOW SLAVE STATUS", "SHOW MASTER STATUS", "SHOW SLAVE HOSTS", true);
        row("8.0.21", "SHOW SLAVE STATUS", "SHOW MASTER STATUS", "SHOW SLAVE HOSTS", true);
        row("8.0.22", "SHOW REPLICA STATUS", "SHOW MASTER STATUS", "SHOW REPLICAS", true);
        row("8.0.23", "SHOW REPLICA STATUS", "SHOW MASTER STATUS", "SHOW REPLICAS", true);
        row("8.4.6", "SHOW REPLICA STATUS", "SHOW BINARY LOG STATUS", "SHOW REPLICAS", true);
        row("9.7.4", "SHOW REPLICA STATUS", "SHOW BINARY LOG STATUS", "SHOW REPLICAS", true);
    }
    void questions()
    {
        QFETCH(QString, version);
        const Dialect dialect = dialectFor(::version(version));
        const QStringList asked{QString::fromLatin1(dialect.replicaStatus), QString::fromLatin1(dialect.binlogStatus),
                                QString::fromLatin1(dialect.replicaHosts)};
        QTEST(asked, "questions");
        QTEST(*dialect.heartbeats.received != '\0', "heartbeatsApart");
    }

    void statements_data()
    {
        QTest::addColumn<Say>("say");
        QTest::addColumn<QString>("mariaDb");
        QTest::addColumn<QString>("old");
        QTest::addColumn<QString>("newer");
        const auto row = [](const char *name, Say say, const char *mariaDb, const char *old, const char *newer) {
            QTest::newRow(name) << say << QString::fromLatin1(mariaDb) << QString::fromLatin1(old)
                                << QString::fromLatin1(newer);
        };
        row(
            "stop the receiver", [](const ReplicationWords &w) { return w.stopReceiver(); }, "STOP SLAVE IO_THREAD",
            "STOP SLAVE IO_THREAD", "STOP REPLICA IO_THREAD");
        row(
            "start the IO thread", [](const ReplicationWords &w) { return w.startReceiver(); }, "START SLAVE IO_THREAD",
            "START SLAVE IO_THREAD", "START REPLICA IO_THREAD");
        row(
            "stop both", [](const ReplicationWords &w) { return w.stopReplication(); }, "STOP SLAVE", "STOP SLAVE",
            "STOP REPLICA");
        row(
            "start both", [](const ReplicationWords &w) { return w.startReplication(); }, "START SLAVE", "START SLAVE",
            "START REPLICA");
        row(
            "start the applier", [](const ReplicationWords &w) { return w.startApplier(); }, "START SLAVE SQL_THREAD",
            "START SLAVE SQL_THREAD", "START REPLICA SQL_THREAD");
        row(
            "forget the master", [](const ReplicationWords &w) { return w.resetReplication(); }, "RESET SLAVE ALL",
            "RESET SLAVE ALL", "RESET REPLICA ALL");
        row(
            "point to a master",
            [](const ReplicationWords &w) {
                return w.pointTo({QStringLiteral("db2"), 3307}, QStringLiteral("Slave_Pos"));
            },
            "CHANGE MASTER TO MASTER_HOST='db2', MASTER_PORT=3307, MASTER_USE_GTID=slave_pos",
            "CHANGE MASTER TO MASTER_HOST='db2', MASTER_PORT=3307, MASTER_AUTO_POSITION=1",
            "CHANGE REPLICATION SOURCE TO SOURCE_HOST='db2', SOURCE_PORT=3307, SOURCE_AUTO_POSITION=1");
        row(
            "point to a place, and keep the heartbeat period",
            [](const ReplicationWords &w) {
                ReplicationWords keeping = w;
                keeping.keepHeartbeat(QStringLiteral("7.5"));
                return keeping.pointAt({QStringLiteral("db2"), 3307}, {QStringLiteral("bin.000007"), 120});
            },
            "CHANGE MASTER TO MASTER_HOST='db2', MASTER_PORT=3307, MASTER_LOG_FILE='bin.000007', MASTER_LOG_POS=120, "
            "MASTER_HEARTBEAT_PERIOD=7.5",
            "CHANGE MASTER TO MASTER_HOST='db2', MASTER_PORT=3307, MASTER_LOG_FILE='bin.000007', MASTER_LOG_POS=120, "
            "MASTER_HEARTBEAT_PERIOD=7.5",
            "CHANGE REPLICATION SOURCE TO SOURCE_HOST='db2', SOURCE_PORT=3307, SOURCE_LOG_FILE='bin.000007', "
            "SOURCE_LOG_POS=120, SOURCE_HEARTBEAT_PERIOD=7.5");
        row(
            "apply up to a place",
            [](const ReplicationWords &w) {
                return w.startUntil({QStringLiteral("bin.000007"), 120});
            },
            "START SLAVE UNTIL MASTER_LOG_FILE='bin.000007', MASTER_LOG_POS=120",
            "START SLAVE UNTIL MASTER_LOG_FILE='bin.000007', MASTER_LOG_POS=120",
            "START REPLICA UNTIL SOURCE_LOG_FILE='bin.000007', SOURCE_LOG_POS=120");
        row(
            "attach by GTID, and say how it connects",
            [](const ReplicationWords &w) {
                return w.attach({QStringLiteral("db2"), 3307}, {},
                                {{QStringLiteral("%1_USER"), QStringLiteral("'repl'"), true},
                                 {QStringLiteral("%1_SSL"), QStringLiteral("0"), true},
                                 {QStringLiteral("GET_%1_PUBLIC_KEY"), QStringLiteral("1"), true, true}});
            },
            "CHANGE MASTER TO MASTER_HOST='db2', MASTER_PORT=3307, MASTER_USE_GTID=slave_pos, MASTER_DELAY=0, "
            "MASTER_USER='repl', MASTER_SSL=0",
            "CHANGE MASTER TO MASTER_HOST='db2', MASTER_PORT=3307, MASTER_AUTO_POSITION=1, MASTER_DELAY=0, "
            "MASTER_USER='repl', MASTER_SSL=0, GET_MASTER_PUBLIC_KEY=1",
            "CHANGE REPLICATION SOURCE TO SOURCE_HOST='db2', SOURCE_PORT=3307, SOURCE_AUTO_POSITION=1, SOURCE_DELAY=0, "
            "SOURCE_USER='repl', SOURCE_SSL=0, GET_SOURCE_PUBLIC_KEY=1");
        row(
            "attach at a place",
            [](const ReplicationWords &w) {
                return w.attach({QStringLiteral("db2"), 3307}, {QStringLiteral("bin.000007"), 120}, {});
            },
            "CHANGE MASTER TO MASTER_HOST='db2', MASTER_PORT=3307, MASTER_USE_GTID=no, MASTER_LOG_FILE='bin.000007', "
            "MASTER_LOG_POS=120, MASTER_DELAY=0",
            "CHANGE MASTER TO MASTER_HOST='db2', MASTER_PORT=3307, MASTER_AUTO_POSITION=0, MASTER_LOG_FILE='bin.000007', "
            "MASTER_LOG_POS=120, MASTER_DELAY=0",
            "CHANGE REPLICATION SOURCE TO SOURCE_HOST='db2', SOURCE_PORT=3307, SOURCE_AUTO_POSITION=0, "
            "SOURCE_LOG_FILE='bin.000007', SOURCE_LOG_POS=120, SOURCE_DELAY=0");
        row(
            "change only the host", [](const ReplicationWords &w) { return w.changeHost(QStringLiteral("//db1")); },
            "CHANGE MASTER TO MASTER_HOST='//db1'", "CHANGE MASTER TO MASTER_HOST='//db1'",
            "CHANGE REPLICATION SOURCE TO SOURCE_HOST='//db1'");
        row(
            "change the host of who counts by coordinates",
            [](const ReplicationWords &w) {
                return w.changeHost(QStringLiteral("//db1"), {QStringLiteral("bin.000007"), 120});
            },
            "CHANGE MASTER TO MASTER_HOST='//db1', MASTER_LOG_FILE='bin.000007', MASTER_LOG_POS=120",
            "CHANGE MASTER TO MASTER_HOST='//db1', MASTER_LOG_FILE='bin.000007', MASTER_LOG_POS=120",
            "CHANGE REPLICATION SOURCE TO SOURCE_HOST='//db1', SOURCE_LOG_FILE='bin.000007', SOURCE_LOG_POS=120");
        row(
            "keep the relay log",
            [](const ReplicationWords &w) {
                return w.keepRelayLog({QStringLiteral("relay.000002"), 664}, 0);
            },
            "CHANGE MASTER TO MASTER_USE_GTID=no, MASTER_DELAY=0, RELAY_LOG_FILE='relay.000002', RELAY_LOG_POS=664",
            "CHANGE MASTER TO MASTER_AUTO_POSITION=0, MASTER_DELAY=0, RELAY_LOG_FILE='relay.000002', RELAY_LOG_POS=664",
            "CHANGE REPLICATION SOURCE TO SOURCE_AUTO_POSITION=0, SOURCE_DELAY=0, RELAY_LOG_FILE='relay.000002', "
            "RELAY_LOG_POS=664");
        row(
            "read-only for all but super", [](const ReplicationWords &w) { return w.setReadOnly(false); },
            "SET GLOBAL read_only = ON", "SET GLOBAL read_only = ON", "SET GLOBAL read_only = ON");
        row(
            "read-only for everybody, where that exists", [](const ReplicationWords &w) { return w.setReadOnly(true); },
            "SET GLOBAL read_only = ON", "SET GLOBAL read_only = ON",
            "SET GLOBAL super_read_only = ON; SET GLOBAL read_only = ON");
        row(
            "writeable", [](const ReplicationWords &w) { return w.setWriteable(); }, "SET GLOBAL read_only = OFF",
            "SET GLOBAL read_only = OFF", "SET GLOBAL read_only = OFF");
    }
    void statements()
    {
        QFETCH(Say, say);
        const auto in = [say](const char *text) { return say(ReplicationWords(version(QString::fromLatin1(text)))); };
        QTEST(in("10.5.27-MariaDB"), "mariaDb");
        QTEST(in("11.8.2-MariaDB"), "mariaDb");
        QTEST(in("5.6.24"), "old");
        QTEST(in("8.0.23"), "newer");
        QTEST(in("9.7.4"), "newer");
    }

    void mySql8022HasReplicaWordsAndChangesTheMaster()
    {
        const ReplicationWords words(version(QStringLiteral("8.0.22")));
        QCOMPARE(words.stopReceiver(), QStringLiteral("STOP REPLICA IO_THREAD"));
        QCOMPARE(words.changeHost(QStringLiteral("a")), QStringLiteral("CHANGE MASTER TO MASTER_HOST='a'"));
    }

    void waitingForAPosition_data()
    {
        QTest::addColumn<QString>("version");
        QTest::addColumn<QString>("function");
        for (const char *old : {"5.6.24", "5.7.44", "8.0.25", "10.11.6-MariaDB", "11.8.6-MariaDB"})
            QTest::newRow(old) << QString::fromLatin1(old) << QStringLiteral("MASTER_POS_WAIT");
        for (const char *newer : {"8.0.26", "8.4.6", "9.7.4"})
            QTest::newRow(newer) << QString::fromLatin1(newer) << QStringLiteral("SOURCE_POS_WAIT");
    }
    void waitingForAPosition()
    {
        QFETCH(QString, version);
        QFETCH(QString, function);
        QCOMPARE(ReplicationWords(::version(version)).waitFor({QStringLiteral("b.1"), 42}),
                 QStringLiteral("SELECT %1('b.1', 42, 1) AS waited").arg(function));
    }

    void statementsThatTakeTooLong_data()
    {
        QTest::addColumn<QString>("version");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("select");
        QTest::newRow("MariaDB counts seconds")
            << QStringLiteral("10.11.6-MariaDB") << QStringLiteral("SET SESSION max_statement_time=1.5")
            << QStringLiteral("SET STATEMENT max_statement_time=1.5 FOR SELECT");
        QTest::newRow("MySQL counts milliseconds")
            << QStringLiteral("8.4.6") << QStringLiteral("SET SESSION max_execution_time=1500")
            << QStringLiteral("SELECT /*+ MAX_EXECUTION_TIME(1500) */");
        QTest::newRow("MySQL 5.6 has nothing") << QStringLiteral("5.6.24") << QStringLiteral("DO 0") << QString();
    }
    void statementsThatTakeTooLong()
    {
        QFETCH(QString, version);
        QTEST(statementLimit(dialectFor(::version(version)), 1.5), "text");
        QTEST(limitedSelect(dialectFor(::version(version)), 1.5), "select");
    }

    /// Operators who ask for a statement get the plain one; only the form for a hung master has a time limit.
    void aReceiverOfMariaDb11LetsGoOfAHungMaster_data()
    {
        QTest::addColumn<Say>("say");
        QTest::addColumn<Say>("plain");
        QTest::addColumn<QString>("variable");
        const auto timeout = QStringLiteral("rpl_semi_sync_slave_kill_conn_timeout");
        QTest::newRow("stop the receiver")
            << Say([](const ReplicationWords &w) { return w.stopReceiverSoon(); })
            << Say([](const ReplicationWords &w) { return w.stopReceiver(); }) << timeout;
        QTest::newRow("stop both") << Say([](const ReplicationWords &w) { return w.stopReplicationSoon(); })
                                   << Say([](const ReplicationWords &w) { return w.stopReplication(); }) << timeout;
        QTest::newRow("start the IO thread")
            << Say([](const ReplicationWords &w) { return w.startReceiverBriefly(); })
            << Say([](const ReplicationWords &w) { return w.startReceiver(); }) << QStringLiteral("slave_net_timeout");
    }
    void aReceiverOfMariaDb11LetsGoOfAHungMaster()
    {
        QFETCH(Say, say);
        QFETCH(Say, plain);
        QFETCH(QString, variable);
        const auto in = [](Say ask, const char *text) {
            return ask(ReplicationWords(version(QString::fromLatin1(text))));
        };
        for (const char *other : {"5.6.24", "8.4.6", "9.7.4"})
            QCOMPARE(in(say, other), in(plain, other));
        const QString text = in(say, "11.8.6-MariaDB");
        QVERIFY2(text.contains(in(plain, "11.8.6-MariaDB") + u';'), qPrintable(text));
        const QString restored = QStringLiteral("SET GLOBAL %1 = usual; ").arg(variable);
        QVERIFY2(text.contains(restored + QStringLiteral("RESIGNAL"))
                     && text.endsWith(restored + QStringLiteral("END")),
                 qPrintable(text));
        // Else it could be ended half-way, or be no statement at all.
        QVERIFY(text.startsWith(QStringLiteral("SET SESSION sql_mode = ''; BEGIN NOT ATOMIC ")));
    }

    void superReadOnlyCameWith578()
    {
        QCOMPARE(ReplicationWords(version(QStringLiteral("5.7.8"))).setReadOnly(true),
                 QStringLiteral("SET GLOBAL super_read_only = ON; SET GLOBAL read_only = ON"));
    }

    void mariaDbGtid_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::newRow("keeps slave_pos") << QStringLiteral("Slave_Pos") << QStringLiteral("slave_pos");
        QTest::newRow("replaces current_pos") << QStringLiteral("Current_Pos") << QStringLiteral("slave_pos");
        QTest::newRow("keeps the newer word") << QStringLiteral("Replica_Pos") << QStringLiteral("replica_pos");
        QTest::newRow("begins with slave_pos") << QStringLiteral("No") << QStringLiteral("slave_pos");
        QTest::newRow("begins with slave_pos when nothing is known") << QString() << QStringLiteral("slave_pos");
    }
    void mariaDbGtid()
    {
        QFETCH(QString, before);
        QFETCH(QString, after);
        const QString text =
            ReplicationWords(version(QStringLiteral("10.11.6-MariaDB"))).pointTo({QStringLiteral("a"), 1}, before);
        QVERIFY2(text.endsWith(QStringLiteral("MASTER_USE_GTID=") + after), qPrintable(text));
    }

    void semiSync_data()
    {
        QTest::addColumn<bool>("sourceWords");
        QTest::addColumn<bool>("on");
        QTest::addColumn<QString>("text");
        QTest::newRow("old words on") << false << true
                                      << QStringLiteral("SET GLOBAL rpl_semi_sync_master_enabled = ON");
        QTest::newRow("old words off") << false << false
                                       << QStringLiteral("SET GLOBAL rpl_semi_sync_master_enabled = OFF");
        QTest::newRow("new words on") << true << true << QStringLiteral("SET GLOBAL rpl_semi_sync_source_enabled = ON");
        QTest::newRow("new words off") << true << false
                                       << QStringLiteral("SET GLOBAL rpl_semi_sync_source_enabled = OFF");
    }
    void semiSync()
    {
        QFETCH(bool, sourceWords);
        QFETCH(bool, on);
        QTEST(ReplicationWords::setSemiSyncMaster(sourceWords, on), "text");
    }

    void quoting_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("quoted");
        QTest::newRow("plain") << QStringLiteral("db1") << QStringLiteral("'db1'");
        QTest::newRow("empty") << QString() << QStringLiteral("''");
        QTest::newRow("a quote is doubled") << QStringLiteral("o'hara") << QStringLiteral("'o''hara'");
        QTest::newRow("a backslash is doubled") << QStringLiteral("a\\") << QStringLiteral("'a\\\\'");
        QTest::newRow("both") << QStringLiteral("\\'; DROP") << QStringLiteral("'\\\\''; DROP'");
        QTest::newRow("double quotes stay") << QStringLiteral("a\"b") << QStringLiteral("'a\"b'");
    }
    void quoting()
    {
        QFETCH(QString, text);
        QTEST(sqlQuoted(text), "quoted");
    }
};

BATON_TEST(TstDialect)

#include "tst_dialect.moc"
