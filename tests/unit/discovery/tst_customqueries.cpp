// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/queries/customqueries.h"
#include "tests/support/handclock.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace baton;
using namespace baton::test;

namespace {

ResultSet cell(const char *value)
{
    return oneRow({{QStringLiteral("x"), QString::fromLatin1(value)}});
}

Instance ofVersion(const char *version)
{
    Instance instance;
    instance.version = ServerVersion::parse(QString::fromLatin1(version), QStringLiteral("Community"));
    return instance;
}

/// One server that is asked; the first set of every answer is that of the limit.
struct Asking {
    HandClock clock;
    CustomQueryMemory memory;
    CustomQueries queries;
    ScriptedSession session;
    bool isRoot = true;

    CustomQueryResults ask(const char *version = "8.4.6")
    {
        return askCustomQueries(session, queries, {}, ofVersion(version), isRoot, memory, clock);
    }
};

} // namespace

class TstCustomQueries : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everythingIsAskedInOneRoundTrip()
    {
        Asking a;
        a.queries.dataCenter = QStringLiteral("SELECT dc;  ");
        a.queries.clusterAlias = QStringLiteral("SELECT alias");
        a.queries.promotionRule = QStringLiteral("SELECT rule");
        a.queries.pseudoGtid = QStringLiteral("SELECT 1");
        a.queries.lag = QStringLiteral("SELECT lag");
        a.session.then({ResultSet(), cell("north"), cell("prefer_not"), cell("1"), cell("shop"), cell("2.6")});
        const CustomQueryResults results = a.ask();
        QCOMPARE(a.session.asked().size(), 1);
        QCOMPARE(a.session.asked().first(),
                 QStringLiteral("SET SESSION max_execution_time=3000;\nSELECT dc;\nSELECT rule;\nSELECT 1;\nSELECT "
                                "alias;\nSELECT lag"));
        QCOMPARE(results.dataCenter, QStringLiteral("north"));
        QCOMPARE(results.promotionRule, QStringLiteral("prefer_not"));
        QCOMPARE(results.clusterAlias, QStringLiteral("shop"));
        QCOMPARE(results.pseudoGtid, true);
        QCOMPARE(results.lagSeconds, 3);
        QVERIFY(!results.region && results.troubles.isEmpty());
    }

    /// No row, NULL and an empty text: the last answer stays.
    void noAnswerTakesNothingBack()
    {
        Asking a;
        a.queries.region = QStringLiteral("SELECT region");
        a.queries.promotionRule = QStringLiteral("SELECT rule");
        a.queries.semiSyncEnforced = QStringLiteral("SELECT priority");
        a.session.then({ResultSet(), cell("eu"), cell("prefer"), cell("300")});
        const CustomQueryResults before = a.ask();
        QCOMPARE(before.region, QStringLiteral("eu"));
        a.session.then({ResultSet(), ResultSet(), ResultSet(), ResultSet()});
        QCOMPARE(a.ask(), before);
        a.session.then({ResultSet(), cell(""), cell(""), cell("300")});
        QCOMPARE(a.ask(), before);
    }

    void theServerEndsWhatTakesTooLongWhereItCan_data()
    {
        QTest::addColumn<QByteArray>("version");
        QTest::addColumn<QString>("limit");
        QTest::newRow("MariaDB") << QByteArray("10.11.6-MariaDB") << QStringLiteral("SET SESSION max_statement_time=3");
        QTest::newRow("MySQL") << QByteArray("5.7.44") << QStringLiteral("SET SESSION max_execution_time=3000");
        QTest::newRow("MySQL 5.6 cannot") << QByteArray("5.6.24") << QStringLiteral("DO 0");
    }
    void theServerEndsWhatTakesTooLongWhereItCan()
    {
        QFETCH(QByteArray, version);
        QFETCH(QString, limit);
        Asking a;
        a.queries.lag = QStringLiteral("SELECT lag");
        a.session.then({ResultSet(), cell("1")});
        a.ask(version.constData());
        QCOMPARE(a.session.asked().first(), limit + QStringLiteral(";\nSELECT lag"));
    }

    void gotcha_onlyRootsAreAskedForTheCluster()
    {
        Asking a;
        a.isRoot = false;
        a.queries.clusterAlias = a.queries.clusterDomain = QStringLiteral("SELECT cluster");
        a.queries.region = QStringLiteral("SELECT region");
        a.session.then({ResultSet(), cell("eu")});
        QCOMPARE(a.ask().region, QStringLiteral("eu"));
        QVERIFY(!a.session.asked().first().contains(u"cluster"));
    }

    void aBrokenQueryIsLeftAloneAndTheOthersAreAsked()
    {
        Asking a;
        a.queries.dataCenter = QStringLiteral("SELECT dc");
        a.queries.region = QStringLiteral("SELECT region");
        a.queries.lag = QStringLiteral("SELECT lag");
        a.session.then({ResultSet(), cell("north")}, ScriptedSession::error(1146)).then({ResultSet(), cell("7")});
        CustomQueryResults results = a.ask();
        QCOMPARE(a.session.asked().size(), 2);
        QCOMPARE(results.dataCenter, QStringLiteral("north"));
        QCOMPARE(results.lagSeconds, 7);
        QCOMPARE(results.troubles.size(), 1);
        QVERIFY(results.troubles.first().startsWith(u"DetectRegionQuery fails"));
        // It rests for a minute, and is then asked and believed again.
        a.session.then({ResultSet(), cell("north"), cell("8")});
        results = a.ask();
        QVERIFY(!a.session.asked().last().contains(u"region"));
        QCOMPARE(results.troubles.size(), 1);
        a.clock.pass(61s);
        a.session.then({ResultSet(), cell("north"), cell("eu"), cell("9")});
        results = a.ask();
        QCOMPARE(results.region, QStringLiteral("eu"));
        QVERIFY(results.troubles.isEmpty());
    }

    void aQueryThatHangsIsEndedAndRests_data()
    {
        QTest::addColumn<int>("number");
        QTest::newRow("ended by MariaDB") << 1969;
        QTest::newRow("ended by MySQL") << 3024;
        QTest::newRow("the connection timed out") << 2013;
    }
    void aQueryThatHangsIsEndedAndRests()
    {
        QFETCH(int, number);
        Asking a;
        a.queries.dataCenter = QStringLiteral("SELECT dc");
        a.queries.lag = QStringLiteral("SELECT lag");
        a.memory.results.lagSeconds = 12;
        a.session.then({ResultSet(), cell("north")}, ScriptedSession::error(number));
        const CustomQueryResults results = a.ask();
        QVERIFY2(!results.lagSeconds, "an old lag is none");
        QCOMPARE(results.dataCenter, QStringLiteral("north"));
        QVERIFY(results.troubles.first().startsWith(u"ReplicationLagQuery takes longer than"));
        a.session.then({ResultSet(), cell("north")});
        a.ask();
        QVERIFY(!a.session.asked().last().contains(u"lag"));
    }

    void aServerThatCannotBeReachedBlamesNoQuery()
    {
        Asking a;
        a.queries.lag = QStringLiteral("SELECT lag");
        a.session.then({}, ScriptedSession::error(2003));
        QVERIFY(a.ask().troubles.isEmpty());
        QCOMPARE(a.session.asked().size(), 1);
    }

    void answersThatMakeNoSenseAreTold_data()
    {
        QTest::addColumn<QString>("key");
        QTest::addColumn<QByteArray>("answer");
        QTest::addColumn<QString>("says");
        QTest::newRow("lag") << QStringLiteral("lag") << QByteArray("soon") << QStringLiteral("not a number");
        QTest::newRow("priority") << QStringLiteral("priority") << QByteArray("yes") << QStringLiteral("not a number");
        QTest::newRow("rule") << QStringLiteral("rule") << QByteArray("best") << QStringLiteral("not a promotion rule");
        QTest::newRow("must") << QStringLiteral("rule") << QByteArray("must") << QStringLiteral("must cannot");
    }
    void answersThatMakeNoSenseAreTold()
    {
        QFETCH(QString, key);
        QFETCH(QByteArray, answer);
        QFETCH(QString, says);
        Asking a;
        (key == u"lag"        ? a.queries.lag
             : key == u"rule" ? a.queries.promotionRule
                              : a.queries.semiSyncEnforced) = QStringLiteral("SELECT x");
        a.session.then({ResultSet(), cell(answer.constData())});
        const CustomQueryResults results = a.ask();
        QVERIFY(!results.lagSeconds && !results.promotionRule && !results.semiSyncPriority);
        QVERIFY2(results.troubles.value(0).contains(says), qPrintable(results.troubles.value(0)));
    }

    void aNegativeLagIsNone()
    {
        Asking a;
        a.queries.lag = QStringLiteral("SELECT lag");
        a.session.then({ResultSet(), cell("-3")});
        QCOMPARE(a.ask().lagSeconds, 0);
    }

    void blanksAreNoQuery()
    {
        CustomQueries queries;
        QVERIFY(!queries.any());
        queries.lag = QStringLiteral("  ");
        QVERIFY(!queries.any());
        queries.region = QStringLiteral("SELECT 1");
        QVERIFY(queries.any());
    }
};

BATON_TEST(TstCustomQueries)
#include "tst_customqueries.moc"
