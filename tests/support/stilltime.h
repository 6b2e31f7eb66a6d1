// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"

namespace baton::test {

/// As long as such an object lives, the monotonic clock of its thread stands still, and a sleep moves it on at once. So polling costs
/// nothing, and a busy machine causes no timeout. Other threads run in real time, which lets sockets work, unlike in VirtualTime.
///
/// Under ThreadSanitizer it does nothing.
class StillTime
{
public:
    StillTime();
    ~StillTime();
    StillTime(const StillTime &) = delete;
    StillTime &operator=(const StillTime &) = delete;

    /// Moves the clock of the calling thread.
    static void pass(Duration time);
};

} // namespace baton::test
