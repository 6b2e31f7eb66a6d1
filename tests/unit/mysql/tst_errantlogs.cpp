// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/logs/errantlogs.h"
#include "tests/support/testmain.h"
#include "tests/unit/mysql/probeanswers.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstErrantLogs : public QObject
{
    Q_OBJECT

    static constexpr auto kUuid = "11111111-1111-1111-1111-111111111111:"_L1;

    /// Three files, which begin after no transaction, 5 and 9; 12 are executed.
    static Result<QStringList> holding(const QString &errant, ScriptedSession &session)
    {
        const auto events = [](const QString &before) {
            return table(u"Event_type|Info"_s, {u"Format_desc|v"_s, u"Previous_gtids|"_s + before});
        };
        session
            .then({table(u"Log_name"_s, {u"bin.1"_s, u"bin.2"_s, u"bin.3"_s}),
                   oneRow({{u"executed"_s, kUuid + u"1-12"_s}})})
            .then({events({})})
            .then({events(kUuid + u"1-5"_s)})
            .then({events(kUuid + u"1-9"_s)});
        return logsHolding(session, *GtidSet::parse(kUuid + errant));
    }

private Q_SLOTS:
    void onlyFilesThatATransactionWasWrittenToAreNamed_data()
    {
        QTest::addColumn<QString>("errant");
        QTest::addColumn<QStringList>("files");
        QTest::newRow("in the first") << u"5"_s << QStringList{u"bin.1"_s};
        QTest::newRow("in two") << u"5-6"_s << QStringList{u"bin.1"_s, u"bin.2"_s};
        QTest::newRow("in the one that is written") << u"12"_s << QStringList{u"bin.3"_s};
    }
    void onlyFilesThatATransactionWasWrittenToAreNamed()
    {
        QFETCH(QString, errant);
        ScriptedSession session;
        const Result<QStringList> found = holding(errant, session);
        QVERIFY2(found.ok(), found.ok() ? "" : qPrintable(found.error().message));
        QTEST(*found, "files");
    }

    void purgedFilesAreTold()
    {
        ScriptedSession session;
        const Result<QStringList> found = holding(u"13"_s, session);
        QVERIFY(!found.ok());
        QCOMPARE(found.error().code, ErrorCode::NotFound);
        QVERIFY2(found.error().message.contains(u"None of the 3 binary logs"), qPrintable(found.error().message));
    }

    void aFileThatCannotBeReadIsNoEmptyOne()
    {
        ScriptedSession session;
        session.then({table(u"Log_name"_s, {u"bin.1"_s}), oneRow({{u"executed"_s, kUuid + u"1-12"_s}})})
            .then({}, ScriptedSession::error(1227));
        const Result<QStringList> found = logsHolding(session, *GtidSet::parse(kUuid + u"5"_s));
        QVERIFY(!found.ok());
        QCOMPARE(found.error().native, 1227);
    }
};

BATON_TEST(TstErrantLogs)
#include "tst_errantlogs.moc"
