// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/binlog/logmatching.h"
#include "tests/support/logtexts.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstLogMatching : public QObject
{
    Q_OBJECT

    static QStringList lines(const QString &text) { return text.split(u'|', Qt::SkipEmptyParts); }

private Q_SLOTS:
    void finds_data()
    {
        QTest::addColumn<QString>("from");
        QTest::addColumn<QString>("target");
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("answer"); ///< or a part of the error
        const QString some = u"Query mark|Query a|Query b"_s;
        QTest::newRow("everything is the same") << some << u"x.1:304"_s << some << u"y.1:304"_s;
        QTest::newRow("the other has more") << some << u"x.1:304"_s << (some + u"|Query c"_s) << u"y.1:304"_s;
        QTest::newRow("up to an event") << some << u"x.1:204"_s << some << u"y.1:204"_s;
        QTest::newRow("the other ends exactly there")
            << some << u"x.1:204"_s << u"Query mark|Query a"_s << u"y.1:204"_s;
        QTest::newRow("the other is behind") << some << u"x.1:304"_s << u"Query mark|Query a"_s << u"it is behind"_s;
        QTest::newRow("another text") << some << u"x.1:304"_s << u"Query mark|Query a|Query c"_s
                                      << u"The logs differ"_s;
        QTest::newRow("another type") << some << u"x.1:304"_s << u"Query mark|Intvar a|Query b"_s
                                      << u"The logs differ"_s;
        QTest::newRow("another at the target")
            << some << u"x.1:204"_s << u"Query mark|Query a|Query c"_s << u"The logs differ"_s;
        QTest::newRow("no event begins there") << some << u"x.1:250"_s << some << u"No event begins at x.1:250"_s;
        QTest::newRow("the log ends before") << some << u"x.1:900"_s << some << u"The log ends at x.1:304"_s;
        QTest::newRow("nothing before") << some << u"x.1:4"_s << some << u"Not one event"_s;
        QTest::newRow("an empty log") << QString() << u"x.1:4"_s << some << u"Not one event"_s;
        const QString noisy = u"Query mark|Stop -|Format_desc v|Gtid_list g|Query a|Query only-here|Query b"_s;
        QTest::newRow("what is only in the other") << some << u"x.1:304"_s << noisy << u"y.1:704"_s;
        QTest::newRow("what is only in this one") << noisy << u"x.1:704"_s << some << u"y.1:304"_s;
        QTest::newRow("up to a file's own event") << noisy << u"x.1:104"_s << some << u"y.1:104"_s;
        QTest::newRow("a marker without a name")
            << u"Query mark|Anonymous_Gtid g|Query a"_s << u"x.1:304"_s << u"Query mark|Query a"_s << u"y.1:204"_s;
        const QString analyzed = u"Query mark|Query use `shop`; analyze table t|Query a|Query b"_s;
        QTest::newRow("maintenance in the other") << some << u"x.1:304"_s << analyzed << u"y.1:404"_s;
        QTest::newRow("maintenance in this one") << analyzed << u"x.1:404"_s << some << u"y.1:304"_s;
        QTest::newRow("maintenance in both") << analyzed << u"x.1:204"_s << analyzed << u"y.1:204"_s;
        const QString counted = u"Query mark|Gtid 0-1-5|Query a"_s;
        QTest::newRow("maintenance with a GTID")
            << counted << u"x.1:304"_s << u"Query mark|Gtid 0-2-5|Query FLUSH TABLES|Gtid 0-1-5|Query a"_s
            << u"y.1:504"_s;
        QTest::newRow("MariaDB's ANALYZE that writes")
            << counted << u"x.1:304"_s << u"Query mark|Gtid 0-2-5|Query ANALYZE DELETE FROM t|Gtid 0-1-5|Query a"_s
            << u"The logs differ"_s;
        QTest::newRow("annotations") << u"Query mark|Annotate_rows insert|Write_rows_v1 table_id: 7"_s << u"x.1:304"_s
                                     << u"Query mark|Rows_query x|Write_rows_v1 table_id: 18"_s << u"y.1:304"_s;
    }

    void finds()
    {
        QFETCH(QString, from);
        QFETCH(QString, target);
        QFETCH(QString, to);
        QFETCH(QString, answer);
        const auto place = matchLogs({sourceOf(logOf(u"x.1"_s, lines(from))),
                                      *Coordinates::parse(target),
                                      sourceOf(logOf(u"y.1"_s, lines(to))),
                                      {u"only-here"_s}});
        if (place.ok())
            QCOMPARE(place->toString(), answer);
        else
            QVERIFY2(place.error().message.contains(answer), qPrintable(place.error().message));
    }

    void goesOnInTheNextFile()
    {
        const auto from =
            logOf(u"x.9"_s, {u"Query mark"_s, u"Rotate x.10"_s}) + logOf(u"x.10"_s, {u"Format_desc v"_s, u"Query a"_s});
        const auto to =
            logOf(u"y.1"_s, {u"Query mark"_s, u"Query a"_s}) + logOf(u"y.2"_s, {u"Format_desc v"_s, u"Query b"_s});
        const auto place = [&](const QString &target) {
            return matchLogs({sourceOf(from), *Coordinates::parse(target), sourceOf(to), {}})->toString();
        };
        QCOMPARE(place(u"x.10:204"_s), u"y.1:204"_s);
        QCOMPARE(place(u"x.10:104"_s), u"y.1:104"_s);
        QCOMPARE(place(u"x.9:204"_s), u"y.1:104"_s); // where a file ends no event begins
    }

    void aRelayLogNeedNotTellWhereItEnds()
    {
        auto from = logOf(u"relay.1"_s, {u"Query mark"_s, u"Query a"_s});
        from.last().next = 0;
        const auto to = logOf(u"y.1"_s, {u"Query mark"_s, u"Query a"_s, u"Query b"_s});
        const auto place = matchLogs({sourceOf(from), {u"relay.1"_s, 204}, sourceOf(to), {}});
        QCOMPARE(place->toString(), u"y.1:204"_s);
    }

    void tellsErrorsOfReading()
    {
        const LogSource broken = []() -> Result<std::optional<LogEvent>> {
            return Error{ErrorCode::Unreachable, u"away"_s};
        };
        const auto some = sourceOf(logOf(u"x.1"_s, {u"Query mark"_s}));
        QCOMPARE(matchLogs({broken, {u"x.1"_s, 104}, some, {}}).error().message, u"away"_s);
        QCOMPARE(matchLogs({some, {u"x.1"_s, 104}, broken, {}}).error().message, u"away"_s);
    }

    void comparesTexts_data()
    {
        QTest::addColumn<QString>("one");
        QTest::addColumn<QString>("other");
        QTest::addColumn<bool>("same");
        QTest::newRow("commits") << u"COMMIT /* xid=12 */"_s << u"COMMIT /* xid=9876 */"_s << true;
        QTest::newRow("tables") << u"table_id: 12 (db.t)"_s << u"table_id: 108 (db.t)"_s << true;
        QTest::newRow("other tables") << u"table_id: 12 (db.t)"_s << u"table_id: 12 (db.u)"_s << false;
        QTest::newRow("group commit") << u"BEGIN GTID 0-1-5 cid=77"_s << u"BEGIN GTID 0-1-5"_s << true;
        QTest::newRow("another transaction") << u"BEGIN GTID 0-1-5 cid=77"_s << u"BEGIN GTID 0-1-6"_s << false;
        QTest::newRow("hexadecimal") << u"@`a`=_utf8mb4 0x6162 COLLATE utf8mb4_bin"_s
                                     << u"@`a`=_utf8mb4 X'6162' COLLATE utf8mb4_bin"_s << true;
        QTest::newRow("a statement") << u"drop view if exists `a` /* xid=3 */"_s << u"drop view if exists `a`"_s
                                     << true;
    }

    void comparesTexts()
    {
        QFETCH(QString, one);
        QFETCH(QString, other);
        QTEST(comparableText(one) == comparableText(other), "same");
    }

    void knowsEntries()
    {
        const auto event = [](const QString &text) { return LogEvent{{}, 0, 0, u"Query"_s, text}; };
        const auto substring = PseudoGtidRules::make(u"view `asc:"_s, true, u"asc:"_s);
        QVERIFY(substring->isEntry(event(u"drop view `asc:1`"_s)));
        QVERIFY(!PseudoGtidRules::make(u"view .asc.:"_s, true, {})->isEntry(event(u"drop view `asc:1`"_s)));
        QVERIFY(PseudoGtidRules::make(u"view .asc:"_s, false, {})->isEntry(event(u"drop view `asc:1`"_s)));
        QVERIFY(substring->isLater(event(u"drop view `asc:2`"_s), u"drop view `asc:1`"_s));
        QVERIFY(!substring->isLater(event(u"drop view `asc:1`"_s), u"drop view `asc:2`"_s));
        QVERIFY(!PseudoGtidRules::make(u"asc"_s, true, {})->isLater(event(u"asc:2"_s), u"asc:1"_s));
        QCOMPARE(PseudoGtidRules::make({}, true, {}).error().code, ErrorCode::InvalidArgument);
        QVERIFY(PseudoGtidRules::make(u"("_s, false, {}).error().message.startsWith(u"PseudoGTIDPattern:"));
    }

    void namesNeighbours()
    {
        QCOMPARE(neighbouringLog(u"relay-bin.000009"_s, 1), u"relay-bin.000010"_s);
        QCOMPARE(neighbouringLog(u"bin.999999"_s, 1), u"bin.1000000"_s);
        QCOMPARE(neighbouringLog(u"bin.10"_s, -1), u"bin.09"_s);
        QCOMPARE(neighbouringLog(u"bin.000001"_s, -1), QString());
        QCOMPARE(neighbouringLog(u"bin"_s, 1), QString());
        QCOMPARE(neighbouringLog(u"bin.9223372036854775806"_s, 1), u"bin.9223372036854775807"_s);
        QCOMPARE(neighbouringLog(u"bin.9223372036854775807"_s, 1), QString());
    }
};

BATON_TEST(TstLogMatching)
#include "tst_logmatching.moc"
