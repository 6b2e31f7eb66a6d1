// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/logs/logreader.h"
#include "tests/support/loggedsession.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Everything that is left, as `file:pos..next text`.
static QStringList rest(LogReader &reader)
{
    QStringList texts;
    while (true) {
        const auto event = reader.next();
        if (!event.ok())
            return texts << event.error().message;
        if (!event.value())
            return texts;
        const LogEvent &one = *event.value();
        texts << u"%1..%2 %3"_s.arg(one.at.toString()).arg(one.next).arg(one.text);
    }
}

class TstLogReader : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void readsInChunks()
    {
        LoggedSession session;
        session.binary(u"bin.1"_s, {u"Query one"_s, u"Query two"_s, u"Query three"_s});
        LogReader reader(session, LogKind::Binary, {u"bin.1"_s}, 2);
        QCOMPARE(rest(reader),
                 (QStringList{u"bin.1:4..104 one"_s, u"bin.1:104..204 two"_s, u"bin.1:204..304 three"_s}));
        QCOMPARE(session.asked(),
                 (QStringList{u"SHOW BINLOG EVENTS IN 'bin.1' FROM 4 LIMIT 2"_s,
                              u"SHOW BINLOG EVENTS IN 'bin.1' FROM 104 LIMIT 2"_s,
                              u"SHOW BINLOG EVENTS IN 'bin.1' FROM 204 LIMIT 2"_s}));
    }

    void aChunkOfOneEndsToo()
    {
        LoggedSession session;
        session.binary(u"bin.1"_s, {u"Query one"_s, u"Query two"_s});
        LogReader reader(session, LogKind::Binary, {u"bin.1"_s}, 1);
        QCOMPARE(rest(reader).size(), 2);
    }

    void goesOnInTheNextFile()
    {
        LoggedSession session;
        session.binary(u"bin.1"_s, {u"Query one"_s}).binary(u"bin.2"_s, {u"Query two"_s});
        LogReader reader(session, LogKind::Binary, {u"bin.1"_s, u"bin.2"_s}, 10);
        QCOMPARE(rest(reader), (QStringList{u"bin.1:4..104 one"_s, u"bin.2:4..104 two"_s}));
        reader.seek({u"bin.2"_s, 4});
        QCOMPARE(rest(reader).size(), 1);
        reader.seek({u"bin.7"_s, 4});
        QVERIFY(rest(reader).isEmpty());
    }

    void quotesNames()
    {
        LoggedSession session;
        LogReader reader(session, LogKind::Binary, {u"b'in.1"_s}, 10);
        (void)reader.next();
        QCOMPARE(session.asked(), QStringList(u"SHOW BINLOG EVENTS IN 'b''in.1' FROM 4 LIMIT 10"_s));
    }

    void aRelayLogTellsItsOwnEndByWhatFollows()
    {
        // End_log_pos is the master's.
        QList<LogEvent> events = logOf(u"relay.1"_s, {u"Query one"_s, u"Query two"_s});
        events[0].end = 5000;
        events[1].end = 5100;
        LoggedSession session;
        session.relay(events);
        LogReader reader(session, LogKind::Relay, {u"relay.1"_s}, 10);
        QCOMPARE(rest(reader), (QStringList{u"relay.1:4..104 one"_s, u"relay.1:104..0 two"_s}));
        QCOMPARE(session.asked().first(), u"SHOW RELAYLOG EVENTS IN 'relay.1' FROM 4 LIMIT 10"_s);
    }

    void listsRelayLogs()
    {
        LoggedSession session;
        for (const QString &file : {u"relay.08"_s, u"relay.09"_s, u"relay.10"_s, u"relay.11"_s})
            session.relay(logOf(file, {u"Query x"_s}));
        const auto names = relayLogNames(session, u"relay.10"_s);
        QVERIFY(names.ok());
        QCOMPARE(*names, (QStringList{u"relay.08"_s, u"relay.09"_s, u"relay.10"_s, u"relay.11"_s}));
        QCOMPARE(*relayLogNames(session, {}), QStringList());
    }

    void aRelayLogWithoutANumberHasNoneBehindIt()
    {
        ScriptedSession session;
        session.then({oneRow({{u"Log_name"_s, u"relay"_s}})}).then({oneRow({{u"Log_name"_s, u"relay"_s}})});
        QCOMPARE(*relayLogNames(session, u"relay"_s), QStringList(u"relay"_s));
        QCOMPARE(session.asked().size(), 1);
    }

    void tellsErrors()
    {
        ScriptedSession session;
        session.then({}, ScriptedSession::error(1227)).then({}, ScriptedSession::error(1227));
        QCOMPARE(binaryLogNames(session).error().native, 1227);
        QCOMPARE(relayLogNames(session, u"relay.1"_s).error().native, 1227);
        session.then({}).then({}, ScriptedSession::error(2013));
        QCOMPARE(relayLogNames(session, u"relay.1"_s).error().native, 2013); // not the end of the list
    }
};

BATON_TEST(TstLogReader)
#include "tst_logreader.moc"
