// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/logs/logcoverage.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Whether the binary logs of a server hold all that its replicas would need.
class TstLogCoverage : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aLogThatLeavesOutDatabasesIsNotWhole_data()
    {
        QTest::addColumn<QString>("only");
        QTest::addColumn<QString>("ignored");
        QTest::addColumn<bool>("inPart");
        QTest::newRow("everything") << u""_s << u""_s << false;
        QTest::newRow("binlog_do_db") << u"shop"_s << u""_s << true;
        QTest::newRow("binlog_ignore_db") << u""_s << u"audit"_s << true;
    }
    void aLogThatLeavesOutDatabasesIsNotWhole()
    {
        QFETCH(QString, only);
        QFETCH(QString, ignored);
        Instance server;
        server.version = ServerVersion::parse(u"8.4.3"_s);
        server.logBin = true;
        ScriptedSession session;
        session.then({oneRow({{u"File"_s, u"binlog.000001"_s},
                              {u"Position"_s, u"4"_s},
                              {u"Binlog_Do_DB"_s, only},
                              {u"Binlog_Ignore_DB"_s, ignored}})});
        QTEST(readLogCoverage(session, server).inPart, "inPart");
    }

    void aServerWithoutALogIsNotAsked()
    {
        Instance server;
        server.version = ServerVersion::parse(u"8.4.3"_s);
        ScriptedSession session;
        QVERIFY(!readLogCoverage(session, server).start);
        server.logBin = true;
        server.version = ServerVersion::parse(u"22.08.4-maxscale"_s);
        QVERIFY(!readLogCoverage(session, server).inPart);
        QCOMPARE(session.asked(), QStringList());
    }

    void aMariaDbTellsWhereItsLogsBegin()
    {
        Instance server;
        server.version = ServerVersion::parse(u"10.11.6-MariaDB"_s);
        server.logBin = true;
        ScriptedSession session;
        session.then({oneRow({{u"File"_s, u"binlog.000007"_s}}), oneRow({{u"Log_name"_s, u"binlog.000003"_s}})})
            .then({oneRow({{u"start"_s, u"0-1-99"_s}})});
        QCOMPARE(readLogCoverage(session, server).start.value_or(QString()), u"0-1-99"_s);
        QVERIFY(session.asked().last().contains(u"'binlog.000003'"));
    }

    void theLogsOfARestoredMariaDbBeginBeforeTheirFirstTransaction_data()
    {
        QTest::addColumn<QString>("first");
        QTest::addColumn<QString>("start");
        QTest::newRow("restored") << u"BEGIN GTID 0-7-501 cid=9"_s << u"0-7-500"_s;
        QTest::newRow("there from the beginning") << u"GTID 0-7-1"_s << QString();
        QTest::newRow("nothing logged yet") << QString() << u"0-7-900"_s;
    }
    void theLogsOfARestoredMariaDbBeginBeforeTheirFirstTransaction()
    {
        QFETCH(QString, first);
        Instance server;
        server.version = ServerVersion::parse(u"10.11.6-MariaDB"_s);
        server.logBin = true;
        server.gtidExecuted = u"0-7-900"_s;
        const ResultSet empty = oneRow({{u"Event_type"_s, u"Gtid_list"_s}, {u"Info"_s, u"[]"_s}});
        ScriptedSession session;
        session.then({oneRow({{u"File"_s, u"b.2"_s}}), ResultSet({u"Log_name"_s}, {{u"b.1"_s}, {u"b.2"_s}})})
            .then({oneRow({{u"start"_s, u""_s}}), empty})
            .then({first.isEmpty() ? empty : oneRow({{u"Event_type"_s, u"Gtid"_s}, {u"Info"_s, first}})});
        QTEST(readLogCoverage(session, server).start.value(), "start");
        QVERIFY(session.allGiven());
    }
};

BATON_TEST(TstLogCoverage)
#include "tst_logcoverage.moc"
