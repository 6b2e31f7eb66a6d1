// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/base/time.h"
#include "tests/support/testmain.h"

using namespace baton;

Q_DECLARE_METATYPE(baton::Duration)

/// 2026-03-04 05:06:07.089 UTC.
static const Wall kSome(Duration(1'772'600'767'089'000));

class TstTime : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void texts()
    {
        QCOMPARE(toSqlText(kSome), QStringLiteral("2026-03-04 05:06:07"));
        QCOMPARE(toIsoText(kSome), QStringLiteral("2026-03-04T05:06:07.089Z"));
        QCOMPARE(toSqlText(Wall{}), QString());
        QCOMPARE(toIsoText(Wall{}), QString());
        QCOMPARE(toSqlText(Wall(-1s)), QStringLiteral("1969-12-31 23:59:59"));
        QCOMPARE(toSqlText(Wall(std::chrono::hours(24 * 366 * 10'000))), QStringLiteral("9999-12-31 23:59:59"));
    }

    void reading_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<qint64>("micros");
        const qint64 whole = 1'772'600'767'000'000;
        QTest::newRow("backend") << QStringLiteral("2026-03-04 05:06:07") << whole;
        QTest::newRow("SQLite on the wire") << QStringLiteral("2026-03-04T05:06:07Z") << whole;
        QTest::newRow("milliseconds") << QStringLiteral("2026-03-04T05:06:07.089Z") << whole + 89'000;
        QTest::newRow("microseconds") << QStringLiteral("2026-03-04 05:06:07.000001") << whole + 1;
        QTest::newRow("nanoseconds are cut") << QStringLiteral("2026-03-04 05:06:07.000001999") << whole + 1;
        QTest::newRow("blanks around") << QStringLiteral(" 2026-03-04 05:06:07\n") << whole;
        QTest::newRow("leap day") << QStringLiteral("2024-02-29 00:00:00") << qint64(1'709'164'800'000'000);
        QTest::newRow("before the epoch") << QStringLiteral("1969-12-31 23:59:59") << qint64(-1'000'000);
        for (const char *bad :
             {"", "soon", "2026-03-04", "2026-02-29 00:00:00", "0000-00-00 00:00:00", "2026-13-01 00:00:00",
              "2026-03-04 24:00:00", "2026-03-04 05:60:07", "2026-03-04 05:06:60", "2026-03-04x05:06:07",
              "2026-03-04 05:06:07.", "2026-03-04 05:06:07.x", "2026-03-04 05:06:07 CET", "2026/03/04 05:06:07",
              "2026-0a-04 05:06:07"})
            QTest::newRow(bad[0] ? bad : "empty") << QString::fromLatin1(bad) << qint64(0);
    }

    void reading()
    {
        QFETCH(QString, text);
        QFETCH(qint64, micros);
        QCOMPARE(qint64(fromSqlText(text).time_since_epoch().count()), micros);
    }

    void writtenTimesAreReadBack()
    {
        // A step that is no divisor of a day walks over all hours, months and leap days.
        for (Wall time(1s); time < Wall(std::chrono::hours(24 * 366 * 60)); time += 1'234'567s) {
            QCOMPARE(fromSqlText(toSqlText(time)), time);
            QCOMPARE(fromSqlText(toIsoText(time)), time);
        }
    }

    void human_data()
    {
        QTest::addColumn<baton::Duration>("duration");
        QTest::addColumn<QString>("text");
        QTest::newRow("zero") << Duration(0) << QStringLiteral("0 s");
        QTest::newRow("850 us") << Duration(850us) << QStringLiteral("850 µs");
        QTest::newRow("1 ms") << Duration(1ms) << QStringLiteral("1 ms");
        QTest::newRow("12.3 ms") << Duration(12'345us) << QStringLiteral("12.3 ms");
        QTest::newRow("12.4 ms") << Duration(12'350us) << QStringLiteral("12.4 ms");
        QTest::newRow("999.9 ms") << Duration(999'949us) << QStringLiteral("999.9 ms");
        QTest::newRow("never 1000 ms") << Duration(999'950us) << QStringLiteral("1 s");
        QTest::newRow("4.2 s") << Duration(4200ms) << QStringLiteral("4.2 s");
        QTest::newRow("never 60 s") << Duration(59'950ms) << QStringLiteral("1 min");
        QTest::newRow("3 min 5 s") << Duration(185s) << QStringLiteral("3 min 5 s");
        QTest::newRow("1 h") << Duration(3600s) << QStringLiteral("1 h");
        QTest::newRow("2 h 5 min") << Duration(7500s) << QStringLiteral("2 h 5 min");
        QTest::newRow("1 d 3 h") << Duration(97'200s) << QStringLiteral("1 d 3 h");
        QTest::newRow("negative") << Duration(-4200ms) << QStringLiteral("-4.2 s");
    }

    void human()
    {
        QFETCH(baton::Duration, duration);
        QTEST(toHumanText(duration), "text");
    }

    void aDeadlineShrinks()
    {
        const Mono start(10s);
        const Deadline deadline{start + 3s};
        QCOMPARE(deadline.left(start + 1s), Duration(2s));
        QCOMPARE(deadline.left(start + 4s), Duration(0));
        QVERIFY(!deadline.passed(start + 2999ms));
        QVERIFY(deadline.passed(start + 3s));
        QVERIFY(!Deadline{}.passed(start));
    }
};

BATON_TEST(TstTime)
#include "tst_time.moc"
