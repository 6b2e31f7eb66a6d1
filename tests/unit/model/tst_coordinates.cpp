// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/binlog/coordinates.h"
#include "tests/support/testmain.h"

using namespace baton;

static Coordinates at(const char *file, qint64 position)
{
    return {QString::fromLatin1(file), position};
}

class TstCoordinates : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void parsing()
    {
        const auto parsed = Coordinates::parse(QStringLiteral(" mysql-bin.000012:345 "));
        QVERIFY(parsed.ok());
        QCOMPARE(*parsed, at("mysql-bin.000012", 345));
        QCOMPARE(parsed->toString(), QStringLiteral("mysql-bin.000012:345"));
        QCOMPARE(parsed->fileNumber(), 12);
        QCOMPARE(Coordinates::parse(QStringLiteral("c:/log/bin.1:4")).value(), at("c:/log/bin.1", 4));
        QCOMPARE(Coordinates::parse(QStringLiteral("//bin.1:4")).value(), at("//bin.1", 4));
        for (const char *bad : {"", ":4", "bin.000001", "bin.000001:", "bin.000001:x", "bin.000001:-4", "bin 1:4",
                                "bin.1:99999999999999999999"}) {
            const auto refused = Coordinates::parse(QString::fromLatin1(bad));
            QVERIFY2(!refused.ok(), bad);
            QCOMPARE(refused.error().code, ErrorCode::InvalidArgument);
        }
    }

    void order_data()
    {
        QTest::addColumn<QString>("smaller");
        QTest::addColumn<QString>("larger");
        const auto row = [](const char *smaller, const char *larger) {
            QTest::addRow("%s < %s", smaller, larger) << QString::fromLatin1(smaller) << QString::fromLatin1(larger);
        };
        row("bin.000001:4", "bin.000001:5");
        row("bin.000001:999", "bin.000002:4");
        row("bin.999999:4", "bin.1000000:4");
        row("bin.9:4", "bin.10:4");
        row("a-bin.000009:9", "b-bin.000001:1");
        row("bin:4", "bin.000001:4");
        row("bin.000001:9", "bin.000001:10");
        row("bin.9223372036854775806:1", "bin.9223372036854775807:1");
    }

    void order()
    {
        QFETCH(QString, smaller);
        QFETCH(QString, larger);
        const Coordinates a = Coordinates::parse(smaller).value();
        const Coordinates b = Coordinates::parse(larger).value();
        QVERIFY(a < b);
        QVERIFY(b > a);
        QVERIFY(!(b < a));
        QVERIFY(!(a < a));
    }

    void fileNumbers()
    {
        QCOMPARE(at("bin", 1).fileNumber(), -1);
        QCOMPARE(at("", 1).fileNumber(), -1);
        QCOMPARE(at("bin.99999999999999999999", 1).fileNumber(), -1);
        QVERIFY(Coordinates{}.isEmpty());
        // Written differently, the same place: neither before the other, yet not the same value.
        QVERIFY((at("bin.01", 4) <=> at("bin.1", 4)) == 0);
        QVERIFY(at("bin.01", 4) != at("bin.1", 4));
    }
};

BATON_TEST(TstCoordinates)
#include "tst_coordinates.moc"
