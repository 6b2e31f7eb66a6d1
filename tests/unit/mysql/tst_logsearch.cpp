// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/logs/logsearch.h"
#include "server/mysql/positionwait.h"
#include "tests/support/handclock.h"
#include "tests/support/loggedsession.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

static EventTest text(const QString &wanted)
{
    return [wanted](const LogEvent &event) { return event.text == wanted; };
}

static Instance replica(const Coordinates &relayed)
{
    Instance instance;
    instance.key = {u"db2"_s, 3306};
    instance.replication.master = {u"db1"_s, 3306};
    instance.replication.read = {u"bin.1"_s, 4};
    instance.replication.relayLog = relayed;
    return instance;
}

/// A relay log of events that end at 1104, 1204… in the master's log.
static QList<LogEvent> relayed(const QString &file, const QStringList &lines)
{
    QList<LogEvent> events = logOf(file, lines);
    for (LogEvent &event : events)
        event.end += 1000;
    return events;
}

class TstLogSearch : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void findsTheNewest()
    {
        LoggedSession session;
        session.binary(u"bin.1"_s, {u"Query mark"_s})
            .binary(u"bin.2"_s, {u"Query mark"_s, u"Query mark"_s, u"Query other"_s})
            .binary(u"bin.3"_s, {u"Query other"_s});
        auto logs = binaryLogs(session, 10);
        QVERIFY(logs.ok());
        QCOMPARE(findLast(*logs, text(u"mark"_s)).value()->at.toString(), u"bin.2:104"_s);
        QVERIFY(!findLast(*logs, text(u"none"_s)).value());
        SearchedLogs before = *logs;
        before.upTo = {u"bin.2"_s, 104};
        QCOMPARE(findLast(before, text(u"mark"_s)).value()->at.toString(), u"bin.2:4"_s);
        before.upTo = {u"bin.2"_s, 4};
        QCOMPARE(findLast(before, text(u"mark"_s)).value()->at.toString(), u"bin.1:4"_s);
    }

    void leavesAFileThatIsTooNew()
    {
        LoggedSession session;
        session.binary(u"bin.1"_s, {u"Query asc:1"_s}).binary(u"bin.2"_s, {u"Query asc:2"_s, u"Query asc:1"_s});
        const auto logs = binaryLogs(session, 10);
        const auto found = findLast(*logs, text(u"asc:1"_s), text(u"asc:2"_s));
        QCOMPARE(found.value()->at.toString(), u"bin.1:4"_s);
    }

    void choosesTheLogs()
    {
        LoggedSession session;
        session.binary(u"bin.1"_s, {u"Query x"_s}).relay(relayed(u"relay.1"_s, {u"Query x"_s}));
        Instance instance = replica({u"relay.1"_s, 104});
        instance.logBin = true;
        QCOMPARE(deedsOf(session, instance, 10, false)->kind, LogKind::Relay); // its binary log has only its own writes
        instance.logReplicaUpdates = true;
        QCOMPARE(deedsOf(session, instance, 10, false)->kind, LogKind::Binary);
        QCOMPARE(deedsOf(session, instance, 10, true)->upTo.toString(), u"relay.1:104"_s);
        instance.otherChannels = {{}};
        const auto ofOneChannel = deedsOf(session, instance, 10, true);
        QCOMPARE(ofOneChannel->kind, LogKind::Relay);
        QVERIFY(findLast(*ofOneChannel, text(u"x"_s)).value().has_value());
        QVERIFY2(session.asked().last().endsWith(u" FOR CHANNEL ''"), qPrintable(session.asked().last()));
        Instance master;
        master.logBin = true;
        QCOMPARE(deedsOf(session, master, 10, false)->kind, LogKind::Binary);
        QCOMPARE(deedsOf(session, master, 10, true).error().code, ErrorCode::Conflict);
    }

    void findsWhatWasExecutedLast()
    {
        LoggedSession session;
        session.relay(relayed(u"relay.1"_s, {u"Format_desc v"_s, u"Query a"_s, u"Query b"_s, u"Query c"_s}));
        const auto last = [&](const Coordinates &at) { return lastExecuted(*relayLogs(session, replica(at), 10)); };
        QCOMPARE(last({u"relay.1"_s, 304})->text, u"b"_s);
        QCOMPARE(last({u"relay.1"_s, 304})->next, 304);
        QCOMPARE(last({u"relay.1"_s, 404})->text, u"c"_s);
        QCOMPARE(last({u"relay.1"_s, 404})->next, 404); // only the applier's position tells it
        QCOMPARE(last({u"relay.1"_s, 104}).error().code, ErrorCode::NotFound);
    }

    void findsTheSameOnASibling()
    {
        LoggedSession one, other;
        one.relay(relayed(u"relay.1"_s, {u"Query a"_s, u"Query b"_s, u"Query c"_s}));
        QList<LogEvent> events = relayed(u"r.5"_s, {u"Rotate x"_s, u"Query a"_s, u"Query b"_s});
        events[1].end = 1104;
        events[2].end = 1204;
        other.relay(events);
        const auto logs = relayLogs(one, replica({u"relay.1"_s, 204}), 10);
        const auto theirs = relayLogs(other, replica({u"r.5"_s, 4}), 10); // received, not executed
        const auto own = lastExecuted(*logs);
        const auto twin = sameRelayed(*theirs, *own);
        QCOMPARE(twin->at.toString(), u"r.5:204"_s);
        QCOMPARE(twin->next, 304);
        QCOMPARE(eventAt(*logs, {u"relay.1"_s, 204})->text, u"c"_s);
        QCOMPARE(eventAt(*relayLogs(one, replica({u"relay.1"_s, 304}), 10), {u"relay.1"_s, 204})->next, 304);
        QCOMPARE(eventAt(*logs, {u"relay.1"_s, 205}).error().code, ErrorCode::NotFound);
        QCOMPARE(sameRelayed(*theirs, *eventAt(*logs, {u"relay.1"_s, 204})).error().code, ErrorCode::NotFound);
    }

    /// Applications write the same again and again; a replica that began behind the wrong twin would lose transactions.
    void equalEventsAreToldApartByTheirPlaceOnTheMaster()
    {
        LoggedSession session;
        session.relay(relayed(u"relay.1"_s, {u"Query a"_s, u"Query b"_s, u"Query a"_s}));
        const auto logs = relayLogs(session, replica({u"relay.1"_s, 304}), 10);
        const auto first = eventAt(*logs, {u"relay.1"_s, 4});
        QVERIFY(first.ok());
        QCOMPARE(sameRelayed(*logs, *first)->at.toString(), u"relay.1:4"_s);
    }

    void correlatesBinaryLogs()
    {
        LoggedSession one, other;
        one.binary(u"x.1"_s, {u"Query asc:1"_s, u"Query a"_s, u"Query asc:2"_s, u"Query b"_s, u"Query c"_s});
        other.binary(u"y.1"_s, {u"Query asc:1"_s, u"Query a"_s})
            .binary(u"y.2"_s, {u"Format_desc v"_s, u"Query asc:2"_s, u"Query b"_s, u"Query c"_s, u"Query asc:3"_s});
        const auto rules = PseudoGtidRules::make(u"asc:"_s, true, u"asc:"_s);
        const auto to = binaryLogs(other, 2);
        auto from = binaryLogs(one, 2);
        QVERIFY(from.ok() && to.ok());
        SearchedLogs upTo = *from;
        const auto place = [&](const QString &at) {
            upTo.upTo = *Coordinates::parse(at);
            const auto found = correlate(upTo, *to, *rules, {});
            return found.ok() ? found->toString() : QString(found.error().message);
        };
        QCOMPARE(place(u"x.1:504"_s), u"y.2:404"_s);
        QCOMPARE(place(u"x.1:404"_s), u"y.2:304"_s);
        QCOMPARE(place(u"x.1:204"_s), u"y.2:104"_s);
        QCOMPARE(place(u"x.1:104"_s), u"y.1:104"_s);
        QCOMPARE(place(u"x.1:4"_s), u"No Pseudo-GTID entry before x.1:4"_s);
        const auto none = PseudoGtidRules::make(u"Query"_s, true, {});
        QVERIFY(!correlate(upTo, *to, *none, {}).ok());
    }

    void locatesTransactions_data()
    {
        QTest::addColumn<QString>("wanted");
        QTest::addColumn<QStringList>("files");
        QTest::newRow("in the first") << u"22222222-2222-2222-2222-222222222222:1"_s << QStringList{u"bin.1"_s};
        QTest::newRow("in two") << u"22222222-2222-2222-2222-222222222222:1-3"_s << QStringList{u"bin.1"_s, u"bin.3"_s};
        QTest::newRow("in the last") << u"22222222-2222-2222-2222-222222222222:3"_s << QStringList{u"bin.3"_s};
        QTest::newRow("nowhere") << u"22222222-2222-2222-2222-222222222222:9"_s << QStringList{};
    }

    void locatesTransactions()
    {
        QFETCH(QString, wanted);
        const QString master = u"11111111-1111-1111-1111-111111111111:1-5"_s;
        const QString own = u"22222222-2222-2222-2222-222222222222:1-"_s;
        const QStringList later{u"Format_desc v"_s, u"Start_encryption k"_s,
                                u"Previous_gtids "_s + master + u",\n"_s + own + u'2', u"Gtid x"_s};
        LoggedSession session;
        session.binary(u"bin.1"_s, {u"Format_desc v"_s, u"Previous_gtids"_s, u"Gtid x"_s})
            .binary(u"bin.2"_s, later)
            .binary(u"bin.3"_s, later);
        const auto found = binlogsWith(session, *GtidSet::parse(wanted), *GtidSet::parse(master + u',' + own + u"3"_s));
        QVERIFY(found.ok());
        QTEST(*found, "files");
    }

    void waitsForAPosition()
    {
        HandClock clock;
        const auto waited = [](std::optional<QString> value) {
            return ResultSet({u"waited"_s}, {ResultSet::Row{std::move(value)}});
        };
        QString channel;
        const auto wait = [&](ScriptedSession &session, const QString &version, Duration patience) {
            Instance replica;
            replica.version = ServerVersion::parse(version);
            replica.replication.channel = channel;
            return waitForPosition(session, replica, {u"b'in.1"_s, 77}, clock, {clock.now() + patience});
        };
        ScriptedSession reached;
        reached.then({waited(u"-1"_s)}).then({waited(u"0"_s)});
        QVERIFY(wait(reached, u"10.11.6-MariaDB"_s, 1s).ok());
        QCOMPARE(reached.asked().first(), u"SELECT MASTER_POS_WAIT('b''in.1', 77, 1) AS waited"_s);
        ScriptedSession stopped, late, away;
        stopped.then({waited({})});
        QCOMPARE(wait(stopped, u"9.7.0"_s, 1s).error().code, ErrorCode::Conflict);
        QCOMPARE(stopped.asked().first(), u"SELECT SOURCE_POS_WAIT('b''in.1', 77, 1) AS waited"_s);
        late.then({waited(u"-1"_s)});
        QCOMPARE(wait(late, u"5.6.51-log"_s, 0s).error().code, ErrorCode::Timeout);
        QCOMPARE(wait(away, u"5.6.51-log"_s, 1s).error().native, 2006);
        ScriptedSession named;
        channel = u"east"_s;
        named.then({waited(u"0"_s)});
        QVERIFY(wait(named, u"9.7.0"_s, 1s).ok());
        QCOMPARE(named.asked().first(), u"SELECT SOURCE_POS_WAIT('b''in.1', 77, 1, 'east') AS waited"_s);
    }
};

BATON_TEST(TstLogSearch)
#include "tst_logsearch.moc"
