// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/gtidset.h"
#include "tests/support/testmain.h"

using namespace baton;

static const QString kA = QStringLiteral("00000000-0000-0000-0000-00000000000a");
static const QString kB = QStringLiteral("00000000-0000-0000-0000-00000000000b");

/// `A` and `B` stand for the two UUIDs above.
static QString expanded(const char *text)
{
    return QString::fromLatin1(text).replace(u'A', kA).replace(u'B', kB);
}

static GtidSet set(const char *text)
{
    return GtidSet::parse(expanded(text)).value();
}

class TstGtidSet : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void good_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("canonical");
        QTest::addColumn<qint64>("count");
        const auto row = [](const char *text, const char *canonical, qint64 count) {
            QTest::newRow(text) << expanded(text) << expanded(canonical) << count;
        };
        row("", "", 0);
        row(" \n", "", 0);
        row("A:1", "A:1", 1);
        row("A:1-5", "A:1-5", 5);
        row("A:1-5:7", "A:1-5:7", 6);
        row("A:7:1-5", "A:1-5:7", 6);
        row("A:1-3:4-5", "A:1-5", 5);
        row("A:1-3:2-5", "A:1-5", 5);
        row("A:5-5", "A:5", 1);
        row("A:1-9:3", "A:1-9", 9);
        row("A:1:3:2", "A:1-3", 3);
        row("B:1,A:1", "A:1,B:1", 2);
        row("A:1-5,\nB:2-3", "A:1-5,B:2-3", 7);
        row("A:1,A:2", "A:1-2", 2);
        row("A:1,,B:1,", "A:1,B:1", 2);
        row(" A : 1 - 5 : 7 ", "A:1-5:7", 6);
        row("A:tag:1-5", "A:tag:1-5", 5);
        row("A:1-3:tag:1-5:other:2", "A:1-3:other:2:tag:1-5", 9);
        row("A:TOG:1,A:tog:2", "A:tog:1-2", 2);
        row("A:tag:1:1-2:2", "A:tag:1-2", 2);
        // MySQL 9.1 prints the tags of one UUID behind each other.
        row("A:domain_1:1-3:15-21, A:domain_2:8-52", "A:domain_1:1-3:15-21:domain_2:8-52", 55);
        row("A:_x9:1,B:4", "A:_x9:1,B:4", 2);
        row("A:9223372036854775806", "A:9223372036854775806", 1);
        row("A:1-9223372036854775806,B:1-9223372036854775806", "A:1-9223372036854775806,B:1-9223372036854775806",
            std::numeric_limits<qint64>::max());
    }

    void good()
    {
        QFETCH(QString, text);
        const auto parsed = GtidSet::parse(text);
        QVERIFY2(parsed.ok(), parsed.ok() ? "" : qPrintable(parsed.error().message));
        QTEST(parsed->toString(), "canonical");
        QTEST(parsed->count(), "count");
        QCOMPARE(GtidSet::parse(parsed->toString()).value(), *parsed);
    }

    void bad_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("wrongPart");
        const auto row = [](const char *text, const char *wrongPart) {
            QTest::newRow(text) << expanded(text) << expanded(wrongPart);
        };
        row("A", "A");
        row("A:", "A:");
        row("A:1,x:1", "x:1");
        row("A:0", "A:0");
        row("A:5-3", "A:5-3");
        row("A:1-", "A:1-");
        row("A:-5", "A:-5");
        row("A:+5", "A:+5");
        row("A:1-2-3", "A:1-2-3");
        row("A:1 2", "A:1 2");
        row("A:tag", "A:tag");
        row("A:tag:other:1", "A:tag:other:1");
        row("A:1:tag", "A:1:tag");
        row("A:9x:1", "A:9x:1");
        row("A:t-g:1", "A:t-g:1");
        row("A:a23456789012345678901234567890123:1", "A:a23456789012345678901234567890123:1");
        row("A:9223372036854775807", "A:9223372036854775807");
        row("A1:1", "A1:1");
        row("0-1-100", "0-1-100");
        row("g0000000-0000-0000-0000-000000000000:1", "g0000000-0000-0000-0000-000000000000:1");
    }

    void bad()
    {
        QFETCH(QString, text);
        QFETCH(QString, wrongPart);
        const auto parsed = GtidSet::parse(text);
        QVERIFY(!parsed.ok());
        QCOMPARE(parsed.error().code, ErrorCode::InvalidArgument);
        QVERIFY2(parsed.error().message.contains(u'"' + wrongPart + u'"'), qPrintable(parsed.error().message));
    }

    void uppercaseUuidsAreTheSame() { QCOMPARE(GtidSet::parse(expanded("A:1-5").toUpper()).value(), set("A:1-5")); }

    void algebra_data()
    {
        QTest::addColumn<QString>("a");
        QTest::addColumn<QString>("b");
        QTest::addColumn<QString>("united");
        QTest::addColumn<QString>("subtracted");
        QTest::addColumn<QString>("intersected");
        const auto row = [](const char *a, const char *b, const char *united, const char *subtracted,
                            const char *intersected) {
            QTest::addRow("%s and %s", a, b)
                << expanded(a) << expanded(b) << expanded(united) << expanded(subtracted) << expanded(intersected);
        };
        row("A:1-5", "", "A:1-5", "A:1-5", "");
        row("", "A:1-5", "A:1-5", "", "");
        row("A:1-5", "A:1-5", "A:1-5", "", "A:1-5");
        row("A:1-9", "A:3-5", "A:1-9", "A:1-2:6-9", "A:3-5");
        row("A:3-5", "A:1-9", "A:1-9", "", "A:3-5");
        row("A:1-3", "A:4-6", "A:1-6", "A:1-3", "");
        row("A:1-4", "A:4-6", "A:1-6", "A:1-3", "A:4");
        row("A:1-3:7-9", "A:2-8", "A:1-9", "A:1:9", "A:2-3:7-8");
        row("A:1-20", "A:2:4-6:19-30", "A:1-30", "A:1:3:7-18", "A:2:4-6:19-20");
        row("A:1-5", "B:1-5", "A:1-5,B:1-5", "A:1-5", "");
        row("A:1-5,B:1", "B:1-2", "A:1-5,B:1-2", "A:1-5", "B:1");
        row("A:1-5", "A:tag:1-5", "A:1-5:tag:1-5", "A:1-5", "");
        row("A:1:tag:1-5", "A:tag:2", "A:1:tag:1-5", "A:1:tag:1:3-5", "A:tag:2");
    }

    void algebra()
    {
        QFETCH(QString, a);
        QFETCH(QString, b);
        const GtidSet left = GtidSet::parse(a).value();
        const GtidSet right = GtidSet::parse(b).value();
        QTEST(left.united(right).toString(), "united");
        QTEST(left.subtracted(right).toString(), "subtracted");
        QTEST(left.intersected(right).toString(), "intersected");
    }

    void containing()
    {
        QVERIFY(set("A:1-5").contains(set("A:2-3")));
        QVERIFY(!set("A:1-5").contains(set("A:2-6")));
        QVERIFY(!set("A:1-5:7-9").contains(set("A:5-7")));
        QVERIFY(set("A:1-5").contains(GtidSet()));
        QVERIFY(GtidSet().contains(GtidSet()));
        QVERIFY(!set("A:1").contains(set("A:tag:1")));
        QVERIFY(set("A:1-5").intersects(set("A:5-9")));
        QVERIFY(!set("A:1-5").intersects(set("A:6-9,B:1")));
    }

    void byUuid()
    {
        const GtidSet mixed = set("A:1-5:tag:7,B:2");
        QCOMPARE(mixed.onlyUuid(kA.toUpper()), set("A:1-5:tag:7"));
        QCOMPARE(mixed.withoutUuid(kA.toUpper()), set("B:2"));
        QVERIFY(mixed.onlyUuid(QString()).isEmpty());
        QCOMPARE(mixed.withoutUuid(QString()), mixed);
    }

    void adding()
    {
        GtidSet grown;
        grown.add({kA.toUpper(), {}}, {5, 6});
        grown.add({kA, {}}, {1, 2});
        grown.add({kA, {}}, {3, 4});
        grown.add({kA, QStringLiteral("T")}, {9, 9});
        QCOMPARE(grown, set("A:1-6:t:9"));
    }
};

BATON_TEST(TstGtidSet)
#include "tst_gtidset.moc"
