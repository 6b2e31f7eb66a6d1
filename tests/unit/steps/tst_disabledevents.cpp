// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/writes/disabledevents.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;

namespace {

ScheduledEvent eventCalled(const QString &name, const QString &charset)
{
    return {QStringLiteral("shop"), name, QStringLiteral("app@%"), {}, charset, charset + QStringLiteral("_bin")};
}

/// As scheduledEvents() reads them, each with a comment of 60 characters.
ResultSet eventsThatAreOn(int count)
{
    const QStringList columns{QStringLiteral("db"),        QStringLiteral("name"),    QStringLiteral("definer"),
                              QStringLiteral("status"),    QStringLiteral("comment"), QStringLiteral("charset"),
                              QStringLiteral("collation"), QStringLiteral("plain"),   QStringLiteral("own")};
    QList<ResultSet::Row> rows;
    for (int i = 0; i < count; ++i)
        rows << ResultSet::Row{QStringLiteral("shop"),
                               QStringLiteral("tidy%1").arg(i),
                               QStringLiteral("app@%"),
                               QStringLiteral("ENABLED"),
                               QString(60, u'x'),
                               QStringLiteral("utf8mb4"),
                               QStringLiteral("utf8mb4_bin"),
                               QStringLiteral("1"),
                               QStringLiteral("1")};
    return ResultSet(columns, rows);
}

/// A server with super_read_only, which answers what it is told to.
struct ClosedServer {
    ScriptedSession *session = new ScriptedSession; ///< owned by the job
    ServerJob job{{QStringLiteral("db1"), 3306}, std::unique_ptr<Session>(session)};
    ClosedServer() { job.instance.readOnly = job.instance.superReadOnly = true; }
};

} // namespace

class TstDisabledEvents : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void isAlteredInTheCharacterSetOfItsText();
    void oneThatCannotBeNamedInItsCharacterSetIsLeftAlone();
    void isSwitchedOffOnThisServerOnly();
    void noneIsAlteredAfterALostConnection();
    void theSchedulerOfAnOldServerRunsAgain();
};

void TstDisabledEvents::isAlteredInTheCharacterSetOfItsText()
{
    ScriptedSession session;
    session.then({}).then({});
    QVERIFY(switchOn(session, eventCalled(QStringLiteral("tick"), QStringLiteral("gbk"))).ok());
    QCOMPARE(session.asked(),
             (QStringList{QStringLiteral("SET SESSION character_set_client = 'gbk', collation_connection = 'gbk_bin'; "
                                         "ALTER DEFINER=`app`@`%` EVENT `shop`.`tick` ENABLE"),
                          QStringLiteral("SET NAMES utf8mb4")}));
}

void TstDisabledEvents::oneThatCannotBeNamedInItsCharacterSetIsLeftAlone()
{
    const QString name = QStringLiteral("größe");
    ScriptedSession session;
    const Status refused = switchOn(session, eventCalled(name, QStringLiteral("latin1")));
    QVERIFY(!refused.ok());
    QVERIFY2(refused.error().message.startsWith(u"shop.größe was created in the character set latin1"),
             qPrintable(refused.error().message));
    QCOMPARE(session.asked(), QStringList());
    session.then({}).then({});
    QVERIFY(switchOn(session, eventCalled(name, QStringLiteral("utf8mb3"))).ok());
    ScheduledEvent plain = eventCalled(name, QStringLiteral("latin1"));
    plain.isPlain = true;
    session.then({}).then({});
    QVERIFY(switchOn(session, plain).ok());
    QVERIFY2(session.asked().contains(QStringLiteral("ALTER DEFINER=`app`@`%` EVENT `shop`.`größe` ENABLE")),
             qPrintable(session.asked().join(u'|')));
    plain.definer = QStringLiteral("me@home@%");
    session.then({}).then({});
    QVERIFY(switchOn(session, plain).ok());
    QVERIFY(session.asked().filter(QStringLiteral("DEFINER=`me@home`@`%` ")).size() == 1);
}

/// In the binary log it would be an errant transaction, and the server stays closed to all accounts.
void TstDisabledEvents::isSwitchedOffOnThisServerOnly()
{
    ClosedServer server;
    const QList<ResultSet> nobody{oneRow({{QStringLiteral("id"), QStringLiteral("1")}}), ResultSet()};
    server.session->then({eventsThatAreOn(1)}).then({}).then({}).then({}).then({}).then({}).then({}).then(nobody);
    QVERIFY(endEvents(server.job).ok());
    const QStringList asked = server.session->asked();
    QVERIFY2(asked.value(2).startsWith(u"SET SESSION sql_log_bin = 0"), qPrintable(asked.value(2)));
    // The mark does not fit into a comment of 60 characters.
    QVERIFY2(asked.value(3).endsWith(u"EVENT `shop`.`tidy0` DISABLE ON SLAVE"), qPrintable(asked.value(3)));
    QVERIFY2(asked.value(5).startsWith(u"SET SESSION sql_log_bin = 1"), qPrintable(asked.value(5)));
    QCOMPARE(asked.value(6), QStringLiteral("SET GLOBAL super_read_only = @@GLOBAL.read_only"));
    QVERIFY2(asked.value(7).contains(u"PROCESSLIST"), "what runs of them goes on");
}

/// Up to 8.0.25 it ends where super_read_only refuses what an event writes.
void TstDisabledEvents::theSchedulerOfAnOldServerRunsAgain()
{
    ClosedServer server;
    server.job.instance.version = ServerVersion::parse(QStringLiteral("5.7.44"));
    server.session->then({eventsThatAreOn(0)}).then({oneRow({{QStringLiteral("scheduler"), QStringLiteral("ON")}})});
    server.session->then({});
    QVERIFY(resumeEvents(server.job).ok());
    QCOMPARE(server.session->asked().last(), QStringLiteral("SET GLOBAL event_scheduler = ON"));
}

/// The next connection would write to the binary log.
void TstDisabledEvents::noneIsAlteredAfterALostConnection()
{
    ClosedServer server;
    server.session->then({eventsThatAreOn(2)}).then({}).then({}).then({}, ScriptedSession::error(2013));
    QVERIFY(!endEvents(server.job).ok());
    QCOMPARE(server.session->asked().filter(QStringLiteral("ALTER ")).size(), 1);
}

BATON_TEST(TstDisabledEvents)

#include "tst_disabledevents.moc"
