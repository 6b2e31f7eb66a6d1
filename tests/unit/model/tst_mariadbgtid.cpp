// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/mariadbgtid.h"
#include "tests/support/testmain.h"

#include <QRandomGenerator>
#include <map>

using namespace baton;

static MariaDbGtidPosition position(const char *text)
{
    return MariaDbGtidPosition::parse(QString::fromLatin1(text)).value();
}

class TstMariaDbGtid : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void parsing()
    {
        QCOMPARE(position(" 1-2-5,\n0-1-100 ").toString(), QStringLiteral("0-1-100,1-2-5"));
        QVERIFY(position("").isEmpty());
        QVERIFY(position(" , ").isEmpty());
        QCOMPARE(position("0-4294967295-18446744073709551615").domains().value(0).sequence,
                 std::numeric_limits<quint64>::max());
        for (const char *bad : {"0-1", "0-1-2-3", "a-1-2", "0-1-", "0-1-x", "-1-1-1", "4294967296-1-1",
                                "0-1-18446744073709551616", "0-1-5,0-2-6", "0-1-5;1-1-1"}) {
            const auto refused = MariaDbGtidPosition::parse(QString::fromLatin1(bad));
            QVERIFY2(!refused.ok(), bad);
            QCOMPARE(refused.error().code, ErrorCode::InvalidArgument);
        }
    }

    void comparing_data()
    {
        QTest::addColumn<QString>("a");
        QTest::addColumn<QString>("b");
        QTest::addColumn<bool>("covers");
        QTest::addColumn<quint64>("missing");
        const auto row = [](const char *a, const char *b, bool covers, quint64 missing) {
            QTest::addRow("%s of %s", a, b) << QString::fromLatin1(a) << QString::fromLatin1(b) << covers << missing;
        };
        row("0-1-100", "0-1-100", true, 0);
        row("0-1-100", "0-2-90", true, 0);
        row("0-1-100", "0-1-103", false, 3);
        row("0-1-100", "0-1-90,1-1-4", false, 4);
        row("0-1-100,1-1-4", "0-1-100", true, 0);
        row("0-1-9", "0-1-10", false, 1);
        row("", "", true, 0);
        row("0-1-1", "", true, 0);
        row("", "0-1-7,1-1-3", false, 10);
        row("", "0-1-18446744073709551615,1-1-3", false, std::numeric_limits<quint64>::max());
    }

    void comparing()
    {
        QFETCH(QString, a);
        QFETCH(QString, b);
        const auto mine = MariaDbGtidPosition::parse(a).value();
        const auto other = MariaDbGtidPosition::parse(b).value();
        QTEST(mine.covers(other), "covers");
        QTEST(mine.countMissingFrom(other), "missing");
    }

    void mergingKeepsTheLater()
    {
        QCOMPARE(position("0-1-5,1-1-9").merged(position("0-2-7,1-2-8,2-3-1")), position("0-2-7,1-1-9,2-3-1"));
        QCOMPARE(position("0-1-5").merged(position("0-2-5")), position("0-1-5"));
        QCOMPARE(position("0-1-5,1-1-9").movedTo(position("0-2-3,2-2-1")), position("0-2-3,1-1-9,2-2-1"));
    }

    void whatIsMissingDoesNotWrap()
    {
        const QString both = QStringLiteral("0-1-18446744073709551615,1-1-18446744073709551615");
        constexpr quint64 kMost = std::numeric_limits<quint64>::max();
        QCOMPARE(MariaDbGtidPosition().countMissingFrom(MariaDbGtidPosition::parse(both).value()), kMost);
        QCOMPARE(MariaDbBinlogState().countMissingFrom(MariaDbBinlogState::parse(both).value()), kMost);
    }

    /// A server restored from a dump has a GTID position, and binary logs that begin after it. Which servers wrote the
    /// transactions before it, only the dumped server knows.
    void theLogOfACopyBeginsWhereItWasTaken()
    {
        const auto state = [](const char *text) {
            return MariaDbBinlogState::parse(QString::fromLatin1(text)).value();
        };
        const MariaDbBinlogState donor = state("0-1-300,0-3-450,0-2-520,1-3-9,2-1-4");
        const MariaDbGtidPosition place = position("0-2-400,1-3-9");
        QCOMPARE(donor.textAt(place), QStringLiteral("0-1-300,0-2-400,1-3-9"));
        QCOMPARE(donor.textAt({}), QString());
        const MariaDbBinlogState copy = state("0-2-520");
        const MariaDbBinlogState told = MariaDbBinlogState::parse(donor.textAt(place)).value().merged(copy);
        QCOMPARE(copy.countMissingFrom(state("0-1-300,0-2-520")), quint64(300));
        QCOMPARE(told.countMissingFrom(state("0-1-300,0-2-520")), quint64(0));
        // The position is past these two, but the copy lacks them: a former master wrote them after it had been replaced.
        QCOMPARE(told.countMissingFrom(state("0-1-302,0-2-520")), quint64(2));
    }

    /// Server 1 was the master, then server 2 until 48, and server 1 again.
    void aMasterThatWasOneBeforeIsNotTakenForTheWriterOfAll()
    {
        const auto state = [](const char *text) {
            return MariaDbBinlogState::parse(QString::fromLatin1(text)).value();
        };
        QCOMPARE(state("0-1-1,0-2-48").countMissingFrom(state("0-2-48,0-1-49")), quint64(1));
        QCOMPARE(state("0-1-1,0-2-48").countMissingFrom(state("0-2-48,0-1-1")), quint64(0));
    }

    /// Two writers at the same time give out the same numbers. Either may have written the transactions before their last.
    void whatCameBeforeASharedNumberIsCountedOnce()
    {
        const auto state = [](const char *text) {
            return MariaDbBinlogState::parse(QString::fromLatin1(text)).value();
        };
        const MariaDbBinlogState both = state("0-1-100,0-2-100");
        QCOMPARE(state("").countMissingFrom(both), quint64(101));
        QCOMPARE(state("0-2-90").countMissingFrom(both), quint64(11));
        QCOMPARE(state("0-1-100").countMissingFrom(both), quint64(1));
        QCOMPARE(state("0-2-100").countMissingFrom(both), quint64(1));
        QCOMPARE(state("0-1-100").countMissingFrom(state("0-1-100,1-2-100")), quint64(100));
    }

    void lawsHoldForRandomPositions()
    {
        QRandomGenerator random(20260304);
        const auto any = [&] {
            QStringList parts;
            for (int domain = 0; domain < 4; ++domain) {
                if (random.bounded(3) > 0)
                    parts
                        << QStringLiteral("%1-%2-%3").arg(domain).arg(random.bounded(1, 4)).arg(random.bounded(1, 12));
            }
            return MariaDbGtidPosition::parse(parts.join(u',')).value();
        };
        for (int round = 0; round < 2000; ++round) {
            const auto a = any();
            const auto b = any();
            QCOMPARE(MariaDbGtidPosition::parse(a.toString()).value(), a);
            quint64 missing = 0;
            for (auto it = b.domains().cbegin(); it != b.domains().cend(); ++it)
                missing += it->sequence - std::min(it->sequence, a.domains().value(it.key()).sequence);
            QCOMPARE(a.countMissingFrom(b), missing);
            QCOMPARE(a.covers(b), missing == 0);
            const auto both = a.merged(b);
            QVERIFY(both.covers(a) && both.covers(b));
            QCOMPARE(both.countMissingFrom(a), quint64(0));
            QCOMPARE(a.countMissingFrom(both), missing);
        }
    }
};

BATON_TEST(TstMariaDbGtid)
#include "tst_mariadbgtid.moc"
