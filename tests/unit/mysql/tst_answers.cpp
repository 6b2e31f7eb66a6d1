// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/mysql/probeanswers.h"

using namespace baton;
using namespace baton::test;

using Cells = QList<std::pair<QString, QString>>;
Q_DECLARE_METATYPE(Cells)

namespace {

/// What a replica says that has these cells in its status.
Instance replica(const Cells &cells, const QString &localNow = QStringLiteral("260301 12:00:00"))
{
    const ResultSet vital =
        oneRow({{QStringLiteral("version"), QStringLiteral("8.4.6")}, {QStringLiteral("local_now"), localNow}});
    return readAnswers({{Section::Vital, Section::ReplicaStatus}, {}}, {vital, oneRow(cells)}, Instance{});
}

Cells cell(const char *column, const char *value)
{
    return {{QString::fromLatin1(column), QString::fromLatin1(value)}};
}

/// `name=value` pairs as SHOW VARIABLES and SHOW STATUS give them.
ResultSet named(const QStringList &pairs)
{
    QList<ResultSet::Row> rows;
    for (const QString &pair : pairs)
        rows.append({pair.section(u'=', 0, 0), pair.section(u'=', 1)});
    return ResultSet({QStringLiteral("Variable_name"), QStringLiteral("Value")}, rows);
}

} // namespace

class TstAnswers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void errorAges_data()
    {
        QTest::addColumn<QString>("stamp");
        QTest::addColumn<QString>("now");
        QTest::addColumn<int>("age"); // -1: unknown
        const auto row = [](const char *name, const char *stamp, const char *now, int age) {
            QTest::newRow(name) << QString::fromLatin1(stamp) << QString::fromLatin1(now) << age;
        };
        row("seconds ago", "260301 11:59:50", "260301 12:00:00", 10);
        row("this second", "260301 12:00:00", "260301 12:00:00", 0);
        row("before ten the hour is padded with a blank", "260301  9:59:50", "260301 10:00:00", 10);
        row("both before ten", "260301  9:59:50", "260301 09:59:55", 5);
        row("yesterday", "260228 23:59:59", "260301 00:00:00", 1);
        row("a padded midnight", "260301  0:00:01", "260301 00:00:03", 2);
        row("no error, no stamp", "", "260301 12:00:00", -1);
        row("a server without the stamp's clock", "260301 11:59:50", "", -1);
        row("rubbish", "yesterday", "260301 12:00:00", -1);
    }
    void errorAges()
    {
        QFETCH(QString, stamp);
        QFETCH(QString, now);
        QFETCH(int, age);
        const auto read =
            replica({{QStringLiteral("Last_IO_Error_Timestamp"), stamp}}, now).replication.lastIoErrorAgeSeconds;
        QCOMPARE(int(read.value_or(-1)), age);
    }

    void errorAgesDoNotDependOnBatonsTimeZone()
    {
        // The clock of Baton's machine jumps from 02:00 to 03:00 on the 108th day; the servers' need not.
        const QByteArray before = qgetenv("TZ");
        qputenv("TZ", "AAA0BBB,J108/2,J300");
        const auto read = replica({{QStringLiteral("Last_IO_Error_Timestamp"), QStringLiteral("260418  1:59:50")}},
                                  QStringLiteral("260418 03:00:05"))
                              .replication.lastIoErrorAgeSeconds;
        if (before.isNull())
            qunsetenv("TZ");
        else
            qputenv("TZ", before);
        QCOMPARE(int(read.value_or(-1)), 3615);
    }

    void threads_data()
    {
        QTest::addColumn<QString>("word");
        QTest::addColumn<int>("state");
        const auto row = [](const char *word, ThreadState state) {
            QTest::newRow(word) << QString::fromLatin1(word) << int(state);
        };
        row("Yes", ThreadState::Running);
        row("No", ThreadState::Stopped);
        row("Connecting", ThreadState::Other);
        row("Preparing", ThreadState::Other);
    }
    void threads()
    {
        QFETCH(QString, word);
        const Replication old =
            replica({{QStringLiteral("Slave_IO_Running"), word}, {QStringLiteral("Slave_SQL_Running"), word}})
                .replication;
        const Replication newer =
            replica({{QStringLiteral("Replica_IO_Running"), word}, {QStringLiteral("Replica_SQL_Running"), word}})
                .replication;
        for (const Replication &link : {old, newer}) {
            QTEST(int(link.ioThread), "state");
            QTEST(int(link.sqlThread), "state");
        }
    }

    void gtidUse_data()
    {
        QTest::addColumn<Cells>("cells");
        QTest::addColumn<int>("use");
        QTest::newRow("MySQL with auto position") << cell("Auto_Position", "1") << int(GtidUse::MySql);
        QTest::newRow("MySQL without") << cell("Auto_Position", "0") << int(GtidUse::None);
        QTest::newRow("MariaDB by slave_pos") << cell("Using_Gtid", "Slave_Pos") << int(GtidUse::MariaDb);
        QTest::newRow("MariaDB by current_pos") << cell("Using_Gtid", "Current_Pos") << int(GtidUse::MariaDb);
        QTest::newRow("MariaDB without") << cell("Using_Gtid", "No") << int(GtidUse::None);
        QTest::newRow("neither is said") << cell("Master_Host", "db1") << int(GtidUse::None);
    }
    void gtidUse()
    {
        QFETCH(Cells, cells);
        QTEST(int(replica(cells).replication.gtidUse), "use");
    }

    void filters_data()
    {
        QTest::addColumn<QString>("column");
        for (const char *column : {"Replicate_Do_DB", "Replicate_Ignore_DB", "Replicate_Do_Table",
                                   "Replicate_Ignore_Table", "Replicate_Wild_Do_Table", "Replicate_Wild_Ignore_Table",
                                   "Replicate_Rewrite_DB", "Replicate_Do_Domain_Ids", "Replicate_Ignore_Domain_Ids"})
            QTest::newRow(column) << QString::fromLatin1(column);
    }
    void filters()
    {
        QFETCH(QString, column);
        QVERIFY(replica({{column, QStringLiteral("shop")}}).replication.hasFilters);
        QCOMPARE(replica({{column, QStringLiteral("shop")}}).replication.filters, column + QStringLiteral("=shop"));
        QVERIFY(!replica({{column, QString()}}).replication.hasFilters);
    }

    void lagIsNeverBelowZero()
    {
        QCOMPARE(replica(cell("Seconds_Behind_Master", "-3")).lagSeconds, std::optional<qint64>(0));
        QCOMPARE(replica(cell("Seconds_Behind_Source", "7")).lagSeconds, std::optional<qint64>(7));
        QCOMPARE(replica(cell("Seconds_Behind_Source", "")).lagSeconds, std::optional<qint64>());
    }

    void whoWasToldToStopAtAPlaceDoesSo()
    {
        QVERIFY(replica(cell("Until_Condition", "Master")).replication.stopsAtPlace);
        QVERIFY(!replica(cell("Until_Condition", "None")).replication.stopsAtPlace);
        QVERIFY(!replica(cell("Until_Condition", "")).replication.stopsAtPlace);
    }

    void credentialsAndTls()
    {
        const Replication plain = replica(cell("Master_SSL_Allowed", "No")).replication;
        QVERIFY(!plain.hasCredentials && !plain.usesTls);
        const Replication secure = replica({{QStringLiteral("Source_User"), QStringLiteral("repl")},
                                            {QStringLiteral("Source_SSL_Allowed"), QStringLiteral("Yes")}})
                                       .replication;
        QVERIFY(secure.hasCredentials && secure.usesTls);
        QCOMPARE(secure.user, QStringLiteral("repl"));
    }

    void aGtidSetOverSeveralLinesIsOne()
    {
        const ResultSet vital = oneRow({{QStringLiteral("version"), QStringLiteral("8.4.6")},
                                        {QStringLiteral("gtid_executed"), QStringLiteral("a:1-5,\nb:1")},
                                        {QStringLiteral("gtid_purged"), QStringLiteral("a:1,\nb:1")}});
        const Instance read = readAnswers({{Section::Vital, Section::ReplicaStatus}, {}},
                                          {vital, oneRow(cell("Retrieved_Gtid_Set", "a:1,\nb:2"))}, Instance{});
        QCOMPARE(read.gtidExecuted, QStringLiteral("a:1-5,b:1"));
        QCOMPARE(read.gtidPurged, QStringLiteral("a:1,b:1"));
        QCOMPARE(read.replication.retrievedGtid, QStringLiteral("a:1,b:2"));
    }

    void semiSync_data()
    {
        QTest::addColumn<QStringList>("variables");
        QTest::addColumn<bool>("available");
        QTest::addColumn<bool>("masterEnabled");
        QTest::addColumn<bool>("sourceWords");
        QTest::addColumn<int>("wait");
        const auto row = [](const char *name, const QString &variables, bool available, bool enabled, bool words,
                            int wait) {
            QTest::newRow(name) << variables.split(u' ', Qt::SkipEmptyParts) << available << enabled << words << wait;
        };
        row("old names",
            QStringLiteral("rpl_semi_sync_master_enabled=ON rpl_semi_sync_slave_enabled=OFF"
                           " rpl_semi_sync_master_wait_for_slave_count=2"),
            true, true, false, 2);
        row("new names",
            QStringLiteral("rpl_semi_sync_source_enabled=ON rpl_semi_sync_replica_enabled=OFF"
                           " rpl_semi_sync_source_wait_for_replica_count=3"),
            true, true, true, 3);
        row("MariaDB waits for one", QStringLiteral("rpl_semi_sync_master_enabled=ON rpl_semi_sync_slave_enabled=ON"),
            true, true, false, 1);
        row("only one of the two plugins", QStringLiteral("rpl_semi_sync_master_enabled=ON"), false, true, false, 0);
        row("no plugin", QString(), false, false, false, 0);
    }
    void semiSync()
    {
        QFETCH(QStringList, variables);
        const SemiSync read = readAnswers({{Section::SemiSync}, {}}, {named(variables)}, Instance{}).semiSync;
        QTEST(read.available, "available");
        QTEST(read.masterEnabled, "masterEnabled");
        QTEST(read.sourceWords, "sourceWords");
        QTEST(read.waitForReplicaCount, "wait");
    }

    void replicasAreSortedAndNamedOnce()
    {
        const ResultSet hosts = table(QStringLiteral("Host|Port"),
                                      {QStringLiteral("db3|3306"), QStringLiteral("|3306"), QStringLiteral("db2|3306"),
                                       QStringLiteral("db3|3306")});
        Instance before;
        before.replicas = {{QStringLiteral("gone"), 3306}};
        const QList<InstanceKey> expected{{QStringLiteral("db2"), 3306}, {QStringLiteral("db3"), 3306}};
        QCOMPARE(readAnswers({{Section::Replicas}, {}}, {hosts}, before).replicas, expected);
    }

    void aServerThatIsNoReplicaAnyMoreHasNoLink()
    {
        Instance before;
        before.replication.master = {QStringLiteral("db1"), 3306};
        before.lagSeconds = 4;
        const Instance read = readAnswers({{Section::ReplicaStatus}, {}}, {ResultSet()}, before);
        QVERIFY(!read.replication.master.isValid());
        QCOMPARE(int(read.replication.ioThread), int(ThreadState::None));
        QVERIFY(!read.lagSeconds);
    }

    /// The statement for its position would wait behind commits that wait for an acknowledgement.
    void mariaDbTellsItsPositionAmongTheStatus()
    {
        const ProbeScript script{{Section::GlobalStatus}, {}};
        const Instance read = readAnswers(script,
                                          {named({QStringLiteral("Binlog_snapshot_file=binlog.000002"),
                                                  QStringLiteral("Binlog_snapshot_position=379")})},
                                          {});
        QCOMPARE(read.binlog, (Coordinates{QStringLiteral("binlog.000002"), 379}));
    }

    void commitsAndTheStartAreReadFromTheStatus()
    {
        for (const char *side : {"master", "source"}) {
            const QString prefix = QStringLiteral("Rpl_semi_sync_%1_").arg(QLatin1StringView(side));
            const ResultSet vital = oneRow({{QStringLiteral("version"), QStringLiteral("8.4.6")},
                                            {QStringLiteral("unix_now"), QStringLiteral("500")}});
            const ResultSet status = named({QStringLiteral("Uptime=20"), prefix + QStringLiteral("wait_sessions=1"),
                                            prefix + QStringLiteral("yes_tx=2"), prefix + QStringLiteral("no_tx=3")});
            const Instance read = readAnswers({{Section::Vital, Section::GlobalStatus}, {}}, {vital, status}, {});
            QVERIFY(read.commits == (CommitCounts{1, 2, 3}));
            QCOMPARE(read.startedAt, 480);
            QVERIFY(!read.crashSafety.truncatesBinlog);
        }
        QVERIFY(readAnswers({{Section::GlobalStatus}, {}}, {named({QStringLiteral("Rpl_status=IDLE_SLAVE")})}, {})
                    .crashSafety.truncatesBinlog);
    }

    void whatACrashLosesIsReadFromTheVariables()
    {
        const auto safetyWith = [](const char *pairs) {
            return readAnswers({{Section::SemiSync}, {}}, {named(QString::fromLatin1(pairs).split(u' '))}, {})
                .crashSafety;
        };
        QVERIFY(safetyWith("sync_binlog=1").syncsBinlog && !safetyWith("sync_binlog=100").syncsBinlog);
        QVERIFY(safetyWith("innodb_flush_log_at_trx_commit=3").flushesLog
                && !safetyWith("innodb_flush_log_at_trx_commit=2").flushesLog);
        QVERIFY(safetyWith("relay_log_recovery=OFF sync_relay_log=1").keepsRelayLog);
        QVERIFY(!safetyWith("relay_log_recovery=ON sync_relay_log=1").keepsRelayLog);
        QVERIFY(!safetyWith("relay_log_recovery=OFF sync_relay_log=10000").keepsRelayLog);
    }

    void whatWasNotAnsweredKeepsItsValue()
    {
        Instance before;
        before.binlog = {QStringLiteral("bin.000007"), 99};
        before.semiSync.available = true;
        const ProbeScript script{{Section::GlobalStatus, Section::BinlogStatus, Section::SemiSync}, {}};
        const Instance read = readAnswers(script, {named({QStringLiteral("Uptime=12")})}, before);
        QCOMPARE(read.uptimeSeconds, qint64(12));
        QCOMPARE(read.binlog, before.binlog);
        QVERIFY(read.semiSync.available);
    }
};

BATON_TEST(TstAnswers)

#include "tst_answers.moc"
