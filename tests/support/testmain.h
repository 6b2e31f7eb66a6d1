// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/hanglimit.h"

#include <QTest>

// Qt's own limit is five seconds, which a busy machine can exceed.
#undef QTRY_VERIFY
#undef QTRY_COMPARE
#define QTRY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, baton::test::kHangLimitMs)
#define QTRY_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT(actual, expected, baton::test::kHangLimitMs)

/// Ends a test that is for another server or backend than that of this row. The summary counts it as neither passed nor skipped.
#define BATON_ONLY_IF(condition, why) \
    do { \
        if (!(condition)) \
            QSKIP("does not apply: " why); \
    } while (false)

namespace baton::test {

/// Makes `create` part of this room's test binary. Used through BATON_TEST; returns a value only so that it can
/// initialise a static.
bool registerTest(QObject *(*create)(), bool inVirtualTime = false);

/// Processes events until the condition holds. Returns false at the hang limit.
template<typename Condition>
[[nodiscard]] bool waitUntil(Condition condition)
{
    return QTest::qWaitFor(condition, kHangLimitMs);
}

} // namespace baton::test

/// Registers a Qt Test class with the room's binary: one binary holds all test classes of a room, so that a full
/// build links few programs.
#define BATON_TEST(Class) \
    static const bool registered##Class = baton::test::registerTest([]() -> QObject * { return new Class; });

/// The same for a class whose tests run in virtual time (virtualtime.h). For tests with threads or timers, but without sockets or
/// child processes. `BATON_TEST_SEED` chooses another order of the threads.
#define BATON_TEST_IN_VIRTUAL_TIME(Class) \
    static const bool registered##Class = baton::test::registerTest([]() -> QObject * { return new Class; }, true);
