// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/log.h"
#include "tests/support/testmain.h"
#include "tests/unit/service/memorylife.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Lives of fleets in memory. BATON_LIFE_SEED is the first seed, BATON_LIVES the number of lives, and BATON_ACTS that of the acts in each.
/// BATON_LIFE='kill a; boot a' gives the acts, and shows Baton's log. BATON_LIFE_NODES is 1, or 3 for raft; without it there are lives of both kinds.
class TstLivesInMemory : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void allIsWellAfterEachAct_data()
    {
        QTest::addColumn<int>("seed");
        QTest::addColumn<int>("nodes");
        const int nodes = qEnvironmentVariableIntValue("BATON_LIFE_NODES");
        const int first = std::max(1, qEnvironmentVariableIntValue("BATON_LIFE_SEED"));
        const int wanted = qEnvironmentVariableIntValue("BATON_LIVES");
        const int lives = wanted > 0 ? wanted : kIsSanitized ? 2 : 6;
        for (int seed = first; seed < first + lives; ++seed) {
            if (nodes != 3)
                QTest::addRow("seed %d", seed) << seed << 1;
            if (nodes == 3 || (nodes == 0 && seed < first + (lives + 1) / 2))
                QTest::addRow("seed %d, raft", seed) << seed << 3;
        }
    }
    void allIsWellAfterEachAct()
    {
        QFETCH(int, seed);
        QFETCH(int, nodes);
        const QStringList given = qEnvironmentVariable("BATON_LIFE").split(u"; "_s, Qt::SkipEmptyParts);
        const int wanted = qEnvironmentVariableIntValue("BATON_ACTS");
        const qsizetype acts = !given.isEmpty() ? given.size() : wanted > 0 ? wanted : kIsSanitized ? 8 : 30;
        if (!given.isEmpty())
            setLogLevel(LogLevel::Info);
        live(quint32(seed), nodes, acts, given);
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
        live(quint32(seed), 1, given.size(), given);
    }

private:
    /// `given`: the acts; empty: as the seed draws them.
    static void live(quint32 seed, int nodes, qsizetype acts, const QStringList &given)
    {
        MemoryLife life(flavorOfRun(), seed, nodes > 1);
        QStringList lived, pictures;
        while (lived.size() < acts) {
            lived << (given.isEmpty() ? life.draw() : given[lived.size()]);
            const QString wrong = life.live(lived.last());
            pictures << u"%1  %2"_s.arg(lived.last(), -24).arg(life.picture());
            if (wrong.isEmpty())
                continue;
            QTest::qFail(qPrintable(wrong), __FILE__, __LINE__);
            // Not in that message, which Qt Test cuts off.
            std::printf("again: BATON_LIFE_NODES=%d BATON_LIFE_SEED=%u BATON_LIFE='%s'\n%s\n%s\n", nodes, seed,
                        qPrintable(lived.join(u"; "_s)), qPrintable(pictures.mid(pictures.size() - 8).join(u'\n')),
                        qPrintable(life.described()));
            return;
        }
    }
};

BATON_TEST(TstLivesInMemory)
#include "tst_livesinmemory.moc"
