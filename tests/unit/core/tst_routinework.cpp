// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/routinework.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;

class TstRoutineWork : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void onlyALargeFleetIsReadLessOften()
    {
        const auto runsInAMinute = [](qsizetype servers) {
            RoutineInterval interval;
            int runs = 0;
            for (int second = 1; second <= 60; ++second)
                runs += interval.isDue(servers, Mono(second * 1s)) ? 1 : 0;
            return runs;
        };
        QCOMPARE(runsInAMinute(1000), 60);
        QCOMPARE(runsInAMinute(5000), 30);
        QCOMPARE(runsInAMinute(10'000), 15);
        QCOMPARE(runsInAMinute(100'000), 15);
    }

    void constantFailuresStopRoutineWorkForATenthOfTheTimeAtMost()
    {
        HandClock clock;
        RoutinePause pause(clock);
        int paused = 0;
        for (int step = 0; step < 2200; ++step) {
            pause.begin();
            paused += clock.now() < pause.end() ? 1 : 0;
            clock.pass(10ms);
        }
        QCOMPARE(paused, 200);
    }
};

BATON_TEST(TstRoutineWork)
#include "tst_routinework.moc"
