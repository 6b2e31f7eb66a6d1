// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/taskscheduler.h"
#include "tests/support/handclock.h"
#include "tests/support/latch.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstTaskScheduler : public QObject
{
    Q_OBJECT

    /// The tasks that one tick runs, each with `!` if it was told that the node leads.
    static QString runBy(bool hasBackend, bool leads)
    {
        const HandClock clock;
        std::atomic<qint64> rounds = 0;
        std::array<QString, 3> ran;
        const auto task = [&ran](const QString &name, TaskNeed need) {
            return BackgroundTask{name, need, [&slot = ran.at(size_t(need)), name](bool isLeader) {
                                      slot = isLeader ? name + u'!' : name;
                                  }};
        };
        TaskScheduler scheduler(
            clock,
            {task(u"any"_s, TaskNeed::Nothing), task(u"backend"_s, TaskNeed::Backend), task(u"lead"_s, TaskNeed::Lead)},
            rounds);
        scheduler.tick(hasBackend, leads);
        scheduler.stop();
        return u"%1 %2 %3 %4"_s.arg(ran[0], ran[1], ran[2]).arg(rounds.load()).simplified();
    }

private Q_SLOTS:
    void aTaskRunsOnlyWithWhatItNeeds()
    {
        QCOMPARE(runBy(true, true), u"any! backend! lead! 1"_s);
        QCOMPARE(runBy(true, false), u"any backend 1"_s);
        QCOMPARE(runBy(false, true), u"any 0"_s);
    }

    void aSlowTaskDelaysNoOtherAndNeverRunsTwiceAtOnce()
    {
        const LogLines log;
        HandClock clock;
        std::atomic<qint64> rounds = 0;
        std::atomic<int> slowRuns = 0;
        std::atomic<int> quickRuns = 0;
        Latch mayEnd;
        const auto slow = [&](bool) {
            ++slowRuns;
            (void)mayEnd.wait();
        };
        TaskScheduler scheduler(
            clock, {{u"slow"_s, TaskNeed::Backend, slow}, {u"quick"_s, TaskNeed::Backend, [&](bool) { ++quickRuns; }}},
            rounds);
        for (int round = 1; round <= 4; ++round) {
            scheduler.tick(true, true);
            QTRY_VERIFY(quickRuns == round && slowRuns == 1);
            clock.pass(20s);
        }
        QCOMPARE(rounds.load(), 0);
        QCOMPARE(log.all().filter(u"\"slow\" has been running for 40"_s).size(), 1);
        QCOMPARE(log.all().size(), 1);
        mayEnd.open();
        QTRY_COMPARE(rounds.load(), 4);
        QCOMPARE(slowRuns.load(), 2);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstTaskScheduler)
#include "tst_taskscheduler.moc"
