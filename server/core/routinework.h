// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"

#include <atomic>

namespace baton {

/// Whether routine work for this many servers takes long enough to delay a failover.
constexpr bool isLargeFleet(qsizetype servers)
{
    return servers > 1000;
}

/// Lets work that reads every server run less often in a large fleet: every 4 s at 10,000 servers and more. One thread at a time.
class RoutineInterval
{
public:
    /// Always true in a small fleet.
    bool isDue(qsizetype servers, Mono now);

private:
    Mono m_next = kNever;
};

/// Gives a failover the processors and the backend: when a master of a large fleet fails, routine work stops for a moment.
class RoutinePause
{
public:
    static constexpr Duration kLength = std::chrono::milliseconds(200);
    /// From the end of one pause to the next, so that many failures do not stop routine work.
    static constexpr Duration kGap = std::chrono::seconds(2);

    explicit RoutinePause(const Clock &clock) : m_clock(clock) {}

    /// One thread only.
    void begin();
    /// The end of the latest pause. Any thread.
    Mono end() const { return m_end; }
    /// Returns when the pause has ended. Any thread that holds no lock.
    void wait() const;

private:
    const Clock &m_clock;
    std::atomic<Mono> m_end{kNever};
};

} // namespace baton
