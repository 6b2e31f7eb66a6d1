// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/attempts.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/latch.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstAttempts : public QObject
{
    Q_OBJECT

    HandClock m_clock;
    int m_servers = 0;

    /// Whether an attempt on the server begins now. It fails, and has ended when this returns.
    bool failsNow(Attempts &attempts)
    {
        bool begun = false;
        attempts.begin(keyOf(u"a"_s), [&begun]() -> Attempts::End {
            begun = true;
            return {1min, u"It fails."_s};
        });
        Latch ended; // the only thread makes this attempt after the other one
        attempts.begin(keyOf(u"b%1"_s.arg(++m_servers)), [&ended]() -> Attempts::End {
            ended.open();
            return {};
        });
        return ended.wait() && begun;
    }

private Q_SLOTS:
    void eachFailureInARowDoublesThePause()
    {
        Attempts attempts(m_clock, 1, "tests");
        for (const Duration pause : {2s, 4s, 8s, 16s, 32s, 60s, 60s}) {
            QVERIFY(failsNow(attempts));
            m_clock.pass(pause - 1ms);
            QVERIFY(!failsNow(attempts));
            m_clock.pass(1ms);
        }
    }

    void aServerThatWasWellBeginsAnew()
    {
        Attempts attempts(m_clock, 1, "tests");
        for (int i = 0; i < 4; ++i) {
            QVERIFY(failsNow(attempts));
            m_clock.pass(1min);
        }
        attempts.isWell(keyOf(u"a"_s));
        const LogLines log;
        QVERIFY(failsNow(attempts));
        QCOMPARE(log.all(), QStringList{u"It fails."_s});
        m_clock.pass(2s);
        QVERIFY(failsNow(attempts));
    }

    void anUrgentAttemptOvertakesOneThatWaitsForAThread()
    {
        Latch goesOn, isDone;
        std::atomic<bool> hasOrdinaryRun = false;
        Attempts attempts(m_clock, 1, "tests");
        attempts.begin(keyOf(u"slow"_s), [&goesOn] { return goesOn.wait(), Attempts::End(); });
        attempts.begin(keyOf(u"a"_s), [&hasOrdinaryRun] { return hasOrdinaryRun = true, Attempts::End(); });
        attempts.begin(
            keyOf(u"a"_s), [&isDone] { return isDone.open(), Attempts::End(); }, Attempts::Urgency::Urgent);
        const bool hasOvertaken = isDone.wait();
        goesOn.open();
        attempts.stop();
        QVERIFY(hasOvertaken && !hasOrdinaryRun);
    }

    /// It may take longer than the pause after it.
    void aServerHasOneAttemptAtATime()
    {
        Attempts attempts(m_clock, 2, "tests");
        Latch goesOn;
        std::atomic<int> begun = 0;
        for (int i = 0; i < 2; ++i) {
            attempts.begin(keyOf(u"a"_s), [&]() -> Attempts::End {
                ++begun;
                goesOn.wait();
                return {};
            });
            m_clock.pass(10min);
            attempts.isWell(keyOf(u"a"_s)); // as it is seen meanwhile
        }
        goesOn.open();
        attempts.stop();
        QCOMPARE(begun.load(), 1);
    }

    /// The next one begins so long after the beginning of this one, and failures count from the last success.
    void aSuccessEndsALineOfFailures()
    {
        Attempts attempts(m_clock, 1, "tests");
        for (int i = 0; i < 4; ++i) {
            QVERIFY(failsNow(attempts));
            m_clock.pass(1min);
        }
        attempts.begin(keyOf(u"a"_s), [this]() -> Attempts::End {
            m_clock.pass(7s);
            return {10s};
        });
        QVERIFY(!failsNow(attempts));
        m_clock.pass(3s);
        QVERIFY(failsNow(attempts));
        m_clock.pass(2s);
        QVERIFY(failsNow(attempts));
    }

    void aTroubleThatLastsIsLoggedOnce()
    {
        Attempts attempts(m_clock, 1, "tests");
        const LogLines log;
        for (int i = 0; i < 3; ++i) {
            QVERIFY(failsNow(attempts));
            m_clock.pass(1min);
        }
        QCOMPARE(log.all(), QStringList{u"It fails."_s});
    }

    /// New settings may be what was missing.
    void withoutPausesAServerIsTriedAtOnce()
    {
        Attempts attempts(m_clock, 1, "tests");
        QVERIFY(failsNow(attempts));
        QVERIFY(!failsNow(attempts));
        attempts.forgetPauses();
        QVERIFY(failsNow(attempts));
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstAttempts)
#include "tst_attempts.moc"
