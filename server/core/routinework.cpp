// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/routinework.h"

#include <algorithm>
#include <thread>

namespace baton {

bool RoutineInterval::isDue(qsizetype servers, Mono now)
{
    constexpr Duration kEachServer = 400us, kLongest = 4s;
    if (isLargeFleet(servers) && now < m_next)
        return false;
    m_next = now + std::min<Duration>(servers * kEachServer, kLongest);
    return true;
}

void RoutinePause::begin()
{
    if (const Mono now = m_clock.now(); now - kGap >= end())
        m_end = now + kLength;
}

void RoutinePause::wait() const
{
    if (const Mono now = m_clock.now(), until = end(); now < until)
        std::this_thread::sleep_for(until - now);
}

} // namespace baton
