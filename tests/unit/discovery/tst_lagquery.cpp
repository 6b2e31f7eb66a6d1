// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/queries/lagquery.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;

using Kind = LagAnswer::Kind;

class TstLagQuery : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void goesAlongAsOneSelect_data()
    {
        QTest::addColumn<QString>("configured");
        QTest::addColumn<QString>("selected");
        const auto row = [](const char *name, const char *configured, const char *selected) {
            QTest::newRow(name) << QString::fromLatin1(configured) << QString::fromLatin1(selected);
        };
        row("a query", "SELECT lag FROM meta.heartbeat", "lag FROM meta.heartbeat");
        row("in small letters, on two lines", "select lag\nfrom h", "lag\nfrom h");
        row("semicolons at its end", " SELECT lag ; ;\n", "lag");
        row("comments before it", "/* pt-heartbeat */ -- ours\n# all\nSELECT lag", "lag");
        row("a comment behind it", "SELECT lag -- in seconds", "lag -- in seconds");
        row("a comment that servers read", "/*!50700 SELECT lag */", "");
        row("several statements", "SET @a = 1; SELECT @a", "");
        row("several queries", "SELECT 1; SELECT 2", "");
        row("a semicolon in a text", "SELECT lag FROM h WHERE name = 'a;b'", "");
        row("a comment behind the semicolon", "SELECT lag; -- in seconds", "");
        row("no query", "CALL lag()", "");
        row("a word that begins like one", "SELECTED", "");
        row("nothing", " ", "");
    }
    void goesAlongAsOneSelect()
    {
        QFETCH(QString, selected);
        QFETCH(QString, configured);
        const LagQuery query(configured);
        QCOMPARE(query.isSet(), !configured.trimmed().isEmpty());
        const QString limited = QStringLiteral("SELECT /*+ MAX_EXECUTION_TIME(300) */ ");
        QCOMPARE(query.alongFor(ServerVersion::parse(QStringLiteral("8.4.6"))),
                 selected.isEmpty() ? QString() : limited + selected);
    }

    void onlyServersThatCanEndItGetItAlong()
    {
        const LagQuery query(QStringLiteral("SELECT lag"));
        QCOMPARE(query.alongFor(ServerVersion::parse(QStringLiteral("10.11.6-MariaDB"))),
                 QStringLiteral("SET STATEMENT max_statement_time=0.3 FOR SELECT lag"));
        QCOMPARE(query.alongFor(ServerVersion::parse(QStringLiteral("5.6.24"))), QString());
    }

    void leavesTheProbe_data()
    {
        QTest::addColumn<QList<Kind>>("brought");
        QTest::addColumn<bool>("leaves");
        QTest::newRow("not while it answers") << QList{Kind::Answered, Kind::Answered} << false;
        QTest::newRow("at a failure") << QList{Kind::Answered, Kind::Failed} << true;
        QTest::newRow("not when it is late twice")
            << QList{Kind::Late, Kind::Late, Kind::Answered, Kind::Late} << false;
        QTest::newRow("when it is late three times") << QList{Kind::Late, Kind::Late, Kind::Late} << true;
        QTest::newRow("a probe without it says nothing")
            << QList{Kind::Late, Kind::None, Kind::Late, Kind::None, Kind::None} << false;
    }
    void leavesTheProbe()
    {
        QFETCH(QList<Kind>, brought);
        LagQueryPlace place;
        for (const Kind kind : brought)
            place.wentAlong(kind, at(1s));
        QTEST(place.isApart(), "leaves");
    }

    void comesBackOnceItHasAnsweredForAMinute()
    {
        LagQueryPlace place;
        place.wentAlong(Kind::Failed, at(0s));
        place.wasAskedApart(true, at(1s));
        place.wasAskedApart(true, at(59s));
        place.wasAskedApart(false, at(61s));
        QVERIFY2(place.isApart(), "it did not respond once");
        place.wasAskedApart(true, at(70s));
        place.wasAskedApart(true, at(129s));
        QVERIFY(place.isApart());
        place.wasAskedApart(true, at(130s));
        QVERIFY(!place.isApart());
    }

    /// A query that works alone and fails within the probe changes between the two ever less often.
    void doesNotFlap()
    {
        LagQueryPlace place;
        int returns = 0;
        for (int second = 0; second < 24 * 3600; second += 5) {
            const bool wasApart = place.isApart();
            if (wasApart)
                place.wasAskedApart(true, at(std::chrono::seconds(second)));
            else
                place.wentAlong(Kind::Failed, at(std::chrono::seconds(second)));
            returns += wasApart && !place.isApart();
        }
        QVERIFY2(returns <= 30, qPrintable(QString::number(returns)));
    }

    void isWantedOfReplicasInPeace()
    {
        Server replica = ServerBuilder(QStringLiteral("r"), 2).below(QStringLiteral("m")).server();
        const Mono now = at(100s);
        const auto inTroubleSince = [](Mono since) {
            Urgency urgency;
            urgency.troubleSince = since;
            return urgency;
        };
        QVERIFY(isLagWanted(replica, {}, now));
        QVERIFY2(!isLagWanted(replica, inTroubleSince(now - 1s), now), "its master has just been lost");
        QVERIFY(isLagWanted(replica, inTroubleSince(now - 30s), now));
        QVERIFY2(!isLagWanted(ServerBuilder(QStringLiteral("m"), 1).server(), {}, now), "masters have no lag");
        replica.instance.version = ServerVersion::parse(QStringLiteral("22.08.4-maxscale"));
        QVERIFY2(!isLagWanted(replica, {}, now), "a binlog server answers one statement at a time");
    }
};

BATON_TEST(TstLagQuery)

#include "tst_lagquery.moc"
