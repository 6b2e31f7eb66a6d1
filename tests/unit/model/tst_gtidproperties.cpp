// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/gtidset.h"
#include "tests/support/testmain.h"

#include <QRandomGenerator>
#include <iterator>
#include <set>
#include <tuple>

using namespace baton;

/// The simplest thing that could be a GTID set: every transaction by itself.
using Naive = std::set<std::tuple<QString, QString, qint64>>;

struct Pair {
    GtidSet set;
    Naive naive;
};

/// Few UUIDs, few tags and small numbers, so that intervals meet, overlap and touch often.
static Pair randomSet(QRandomGenerator &random)
{
    static const QStringList tags{QString(), QString(), QStringLiteral("a"), QStringLiteral("b_2")};
    Pair pair;
    const int intervals = random.bounded(0, 9);
    for (int i = 0; i < intervals; ++i) {
        const GtidSet::Origin origin{QStringLiteral("00000000-0000-0000-0000-00000000000%1").arg(random.bounded(3)),
                                     tags.at(random.bounded(int(tags.size())))};
        const qint64 first = random.bounded(1, 40);
        const qint64 last = first + random.bounded(0, 12);
        pair.set.add(origin, {first, last});
        for (qint64 number = first; number <= last; ++number)
            pair.naive.emplace(origin.uuid, origin.tag, number);
    }
    return pair;
}

/// One transaction per part, in the order of the naive set: parse() has all merging to do.
static GtidSet fromNaive(const Naive &naive)
{
    QStringList parts;
    for (const auto &[uuid, tag, number] : naive)
        parts.prepend(uuid + (tag.isEmpty() ? QString() : u':' + tag) + u':' + QString::number(number));
    return GtidSet::parse(parts.join(u',')).value();
}

class TstGtidProperties : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void agreesWithTheNaiveModel()
    {
        QRandomGenerator random(20260101);
        for (int round = 0; round < 3000; ++round) {
            const Pair a = randomSet(random);
            const Pair b = randomSet(random);
            Naive united = a.naive;
            united.insert(b.naive.cbegin(), b.naive.cend());
            Naive subtracted;
            std::set_difference(a.naive.cbegin(), a.naive.cend(), b.naive.cbegin(), b.naive.cend(),
                                std::inserter(subtracted, subtracted.end()));
            Naive intersected;
            std::set_intersection(a.naive.cbegin(), a.naive.cend(), b.naive.cbegin(), b.naive.cend(),
                                  std::inserter(intersected, intersected.end()));
            QCOMPARE(a.set, fromNaive(a.naive));
            QCOMPARE(a.set.count(), qint64(a.naive.size()));
            QCOMPARE(a.set.isEmpty(), a.naive.empty());
            QCOMPARE(a.set.united(b.set), fromNaive(united));
            QCOMPARE(a.set.subtracted(b.set), fromNaive(subtracted));
            QCOMPARE(a.set.intersected(b.set), fromNaive(intersected));
            QCOMPARE(a.set.intersects(b.set), !intersected.empty());
            QCOMPARE(a.set.contains(b.set),
                     std::includes(a.naive.cbegin(), a.naive.cend(), b.naive.cbegin(), b.naive.cend()));
        }
    }

    void lawsHold()
    {
        QRandomGenerator random(20260102);
        for (int round = 0; round < 1000; ++round) {
            const GtidSet a = randomSet(random).set;
            const GtidSet b = randomSet(random).set;
            const GtidSet c = randomSet(random).set;
            QCOMPARE(GtidSet::parse(a.toString()).value(), a);
            QCOMPARE(a.united(b), b.united(a));
            QCOMPARE(a.united(b).united(c), a.united(b.united(c)));
            QCOMPARE(a.subtracted(b).united(a.intersected(b)), a);
            QCOMPARE(a.united(b).count(), a.count() + b.count() - a.intersected(b).count());
            QVERIFY(!a.subtracted(b).intersects(b));
            QVERIFY(a.united(b).contains(a));
            QVERIFY(a.contains(a.intersected(b)));
        }
    }

    void textHasNoAdjacentIntervals()
    {
        QRandomGenerator random(20260103);
        for (int round = 0; round < 1000; ++round) {
            const QString text = randomSet(random).set.toString();
            qint64 previousLast = -1;
            for (const QString &field : text.split(QRegularExpression(QStringLiteral("[:,]")))) {
                bool isNumber = false;
                const qint64 first = field.section(u'-', 0, 0).toLongLong(&isNumber);
                const bool isInterval = isNumber && field.size() < 36;
                if (isInterval)
                    QVERIFY2(previousLast < 0 || first > previousLast + 1, qPrintable(text));
                previousLast = isInterval ? field.section(u'-', -1).toLongLong() : -1;
            }
        }
    }
};

BATON_TEST(TstGtidProperties)
#include "tst_gtidproperties.moc"
