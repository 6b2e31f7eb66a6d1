// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/service/memorylife.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Lives of fleets in memory. BATON_LIFE_SEED is the first seed, BATON_LIVES the number of lives, and BATON_ACTS that of the acts in each.
/// BATON_LIFE='kill a; boot a' gives the acts.
class TstLivesInMemory : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void allIsWellAfterEachAct_data()
    {
        QTest::addColumn<int>("seed");
        const int first = std::max(1, qEnvironmentVariableIntValue("BATON_LIFE_SEED"));
        const int wanted = qEnvironmentVariableIntValue("BATON_LIVES");
        const int lives = wanted > 0 ? wanted : VirtualTime::isPossible() ? 6 : 2;
        for (int seed = first; seed < first + lives; ++seed)
            QTest::addRow("seed %d", seed) << seed;
    }
    void allIsWellAfterEachAct()
    {
        QFETCH(int, seed);
        const QStringList given = qEnvironmentVariable("BATON_LIFE").split(u"; "_s, Qt::SkipEmptyParts);
        const int wanted = qEnvironmentVariableIntValue("BATON_ACTS");
        const qsizetype acts = !given.isEmpty() ? given.size()
            : wanted > 0                        ? wanted
            : VirtualTime::isPossible()         ? 30
                                                : 8;
        live(quint32(seed), acts, given);
    }

    /// Lives that have found a fault: a server stood alone for good, or semi-sync stayed off.
    void theseEndWellByNow_data()
    {
        QTest::addColumn<int>("seed");
        QTest::addColumn<QString>("acts");
        QTest::newRow("killed at the end of a rejoin")
            << 900405
            << u"switch b; kill b; errant c; boot b; hang a; kill b & baton 153; later; go-on a; later; boot b & baton 137"_s;
        QTest::newRow("below an intermediate master that was lost with its master")
            << 146 << u"relocate b e; force d; switch e; relocate c b; hang b & 59 hang e"_s;
        QTest::newRow("a former master is promoted again")
            << 3 << u"kill a; baton; boot a; last c; rejoin a; baton; boot b; later; copy a; rejoin b; switch a"_s;
    }
    void theseEndWellByNow()
    {
        QFETCH(int, seed);
        QFETCH(QString, acts);
        const QStringList given = acts.split(u"; "_s);
        live(quint32(seed), given.size(), given);
    }

private:
    /// `given`: the acts; empty: as the seed draws them.
    static void live(quint32 seed, qsizetype acts, const QStringList &given)
    {
        MemoryLife life(flavorOfRun(), seed);
        QStringList lived, pictures;
        while (lived.size() < acts) {
            lived << (given.isEmpty() ? life.draw() : given[lived.size()]);
            const QString wrong = life.live(lived.last());
            pictures << u"%1  %2"_s.arg(lived.last(), -24).arg(life.picture());
            if (wrong.isEmpty())
                continue;
            QTest::qFail(qPrintable(wrong), __FILE__, __LINE__);
            // Not in that message, which Qt Test cuts off.
            std::printf("again: BATON_LIFE_SEED=%u BATON_LIFE='%s'\n%s\n%s\n", seed, qPrintable(lived.join(u"; "_s)),
                        qPrintable(pictures.mid(pictures.size() - 8).join(u'\n')), qPrintable(life.described()));
            return;
        }
    }
};

BATON_TEST(TstLivesInMemory)
#include "tst_livesinmemory.moc"
