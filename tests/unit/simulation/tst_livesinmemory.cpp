// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/log.h"
#include "tests/support/testmain.h"
#include "tests/unit/simulation/memorylife.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Lives of fleets in memory; resources/docs/developers/simulation.md has the variables BATON_LIFE….
class TstLivesInMemory : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void init() { setLogLevel(qEnvironmentVariableIsSet("BATON_LIFE") ? LogLevel::Info : LogLevel::Fatal); }
    void cleanup() { setLogLevel(LogLevel::Error); }

    void allIsWellAfterEachAct_data()
    {
        QTest::addColumn<int>("seed");
        const int first = numberIn("BATON_LIFE_SEED", 1);
        const int lives = numberIn("BATON_LIVES", kIsSanitized || qEnvironmentVariableIsSet("BATON_LIFE") ? 1 : 4);
        for (int seed = first; seed < first + lives; ++seed)
            QTest::addRow("seed %d", seed) << seed;
    }
    void allIsWellAfterEachAct()
    {
        QFETCH(int, seed);
        liveAsOrdered(seed, DurabilityPolicy::Unmanaged);
    }

    void allIsWellUnderAPolicy_data() { allIsWellAfterEachAct_data(); }
    void allIsWellUnderAPolicy()
    {
        QFETCH(int, seed);
        liveAsOrdered(seed, seed % 5 == 4 ? DurabilityPolicy::Strict : DurabilityPolicy::Lossless);
    }

    void livesThatHaveFoundAFaultEndWell_data()
    {
        QTest::addColumn<QStringList>("cells");
        QFile table(u"tests/data/simulation/found.tsv"_s);
        QVERIFY(table.open(QIODevice::ReadOnly));
        constexpr int kEvery = kIsSanitized ? 8 : 1; // a life takes about 25 seconds under a sanitizer
        int row = 0;
        for (const QString &line : QString::fromUtf8(table.readAll()).split(u'\n', Qt::SkipEmptyParts)) {
            if (!line.startsWith(u'#') && row++ % kEvery == 0)
                QTest::newRow(qPrintable(line.section(u'\t', 0, 0))) << line.split(u'\t');
        }
    }
    void livesThatHaveFoundAFaultEndWell()
    {
        QFETCH(QStringList, cells);
        const DurabilityPolicy policy = cells.at(1) == u"unmanaged" ? DurabilityPolicy::Unmanaged
            : cells.at(1).startsWith(u"strict")                     ? DurabilityPolicy::Strict
                                                                    : DurabilityPolicy::Lossless;
        LifeSetup setup{flavorOfRun(), cells.at(4).toUInt(), cells.at(2).toInt(), cells.at(3).toInt(), policy};
        setup.startsWithReplicaSide = !cells.at(1).endsWith(u" off");
        const QStringList steps = cells.at(5).split(u"; "_s);
        report(setup, run(setup, steps.size(), steps, false));
    }

private:
    static int numberIn(const char *variable, int otherwise)
    {
        const int given = qEnvironmentVariableIntValue(variable);
        return given > 0 ? given : otherwise;
    }

    struct Outcome {
        QStringList acts{}; ///< up to the one after which something was wrong
        QString wrong{};
        QString details{};

        /// The same for the same fault on other servers.
        QString kind() const
        {
            return wrong.section(u'\n', 0, 0)
                .section(u';', 0, 0)
                .remove(QRegularExpression(uR"(\b[a-e]\b|[\d:,-]+)"_s));
        }
    };
    /// `given`: the acts; empty: as the seed draws them. With `skipsImpossible`, those that make no sense at their turn are left out.
    static Outcome run(const LifeSetup &setup, qsizetype acts, const QStringList &given, bool skipsImpossible)
    {
        MemoryLife life(setup);
        Outcome outcome;
        QStringList pictures;
        for (qsizetype number = 0; number < acts && outcome.wrong.isEmpty(); ++number) {
            const QString act = given.isEmpty() ? life.draw() : given[number];
            if (skipsImpossible && !life.isPossible(act))
                continue;
            outcome.acts << act;
            logInfo(u"---- "_s + act);
            outcome.wrong = life.live(act);
            pictures << u"%1  %2"_s.arg(act, -24).arg(life.picture());
        }
        if (outcome.wrong.isEmpty())
            outcome.wrong = life.storeDifferences().join(u'\n');
        if (!outcome.wrong.isEmpty())
            outcome.details = pictures.mid(pictures.size() - 8).join(u'\n') + u'\n' + life.described();
        return outcome;
    }
    /// Leaves out acts, many at first and then single ones, and then what happens beside each, for as long as the same fault remains.
    static Outcome shortest(const LifeSetup &setup, Outcome failed)
    {
        const auto failsToo = [&](const QStringList &fewer) {
            Outcome again = run(setup, fewer.size(), fewer, true);
            return again.kind() == failed.kind() && (failed = std::move(again), true);
        };
        (void)(failed.acts.size() > 1 && (failsToo(failed.acts.last(1)) || failsToo(failed.acts.last(2))));
        for (qsizetype count = failed.acts.size() / 2; count > 0;) {
            const qsizetype before = failed.acts.size();
            for (qsizetype first = 0; first + count < failed.acts.size();)
                first += failsToo(failed.acts.first(first) + failed.acts.mid(first + count)) ? 0 : count;
            count = count > 1 ? count / 2 : qsizetype(failed.acts.size() < before);
        }
        for (qsizetype step = 0; step < failed.acts.size(); ++step) {
            for (qsizetype part = failed.acts.at(step).count(u" & "_s); part > 0 && step < failed.acts.size(); --part) {
                QStringList fewer = failed.acts, parts = fewer.at(step).split(u" & "_s);
                parts.remove(part);
                fewer[step] = parts.join(u" & "_s);
                (void)failsToo(fewer);
            }
        }
        return failed;
    }
    static void liveAsOrdered(int seed, DurabilityPolicy policy)
    {
        constexpr std::array kNodes{1, 1, 3, 2};
        LifeSetup setup{flavorOfRun(), quint32(seed),
                        numberIn("BATON_LIFE_NODES", kNodes.at(size_t(seed) % kNodes.size())),
                        numberIn("BATON_LIFE_SERVERS", 2 + (seed + seed / 4) % 4), policy};
        setup.startsWithReplicaSide = seed % 3 == 0;
        if (!qEnvironmentVariableIsEmpty("BATON_LIFE_WITH"))
            setup.with = qEnvironmentVariable("BATON_LIFE_WITH").split(u',');
        const QStringList given = qEnvironmentVariable("BATON_LIFE").split(u"; "_s, Qt::SkipEmptyParts);
        const qsizetype acts = given.isEmpty() ? numberIn("BATON_ACTS", kIsSanitized ? 8 : 30) : given.size();
        Outcome outcome = run(setup, acts, given, false);
        std::printf("steps: %lld\n", outcome.acts.size());
        const QRegularExpression wanted(qEnvironmentVariable("BATON_LIFE_FIND"));
        if (outcome.wrong.isEmpty() || !(outcome.acts.last() + u": "_s + outcome.wrong).contains(wanted))
            return;
        const bool shortens = numberIn("BATON_LIFE_SHORTEN", 0) > 0
            || (given.isEmpty() && !qEnvironmentVariableIsSet("BATON_LIFE_SHORTEN"));
        report(setup, shortens ? shortest(setup, outcome) : outcome);
    }
    static void report(const LifeSetup &setup, const Outcome &outcome)
    {
        if (outcome.wrong.isEmpty())
            return;
        QTest::qFail(qPrintable(outcome.wrong), __FILE__, __LINE__);
        // Not in that message, which Qt Test cuts off.
        const QString with =
            setup.with == LifeSetup().with ? QString() : u"BATON_LIFE_WITH=%1 "_s.arg(setup.with.join(u','));
        std::printf("again: %sBATON_LIFE_NODES=%d BATON_LIFE_SERVERS=%d BATON_LIFE_SEED=%u BATON_LIFE='%s'\n%s\n",
                    qPrintable(with), setup.nodes, setup.servers, setup.seed, qPrintable(outcome.acts.join(u"; "_s)),
                    qPrintable(outcome.details));
    }
};

BATON_TEST(TstLivesInMemory)
#include "tst_livesinmemory.moc"
