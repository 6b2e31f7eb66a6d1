// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"

#include <atomic>

namespace baton {

/// The machine's clocks, with `wall` corrected to the backend's clock, which all nodes share: a downtime that one node begins ends at the
/// same moment for all of them. Thread-safe.
class SharedClock final : public Clock
{
public:
    explicit SharedClock(const Clock &own) : m_own(own) {}
    Mono now() const override { return m_own.now(); }
    Wall wall() const override { return m_own.wall() + ahead(); }
    /// How far the backend's clock is ahead of the machine's; zero while they agree.
    Duration ahead() const { return Duration(m_ahead.load()); }

    /// Corrects wall() by the backend's time `theirs` (whole seconds), which was asked for at `asked` by this clock. Returns how far wall()
    /// has jumped: zero when rounding and the answer's delay explain the difference.
    Duration follow(Wall theirs, Wall asked)
    {
        constexpr Duration kAgreed = 1s;
        const Duration least = theirs - wall();
        const Duration most = theirs + 1s - asked;
        if (least <= kAgreed && most >= -kAgreed)
            return Duration::zero();
        const Duration jump = (least + most) / 2;
        m_ahead += jump.count();
        return jump;
    }

private:
    const Clock &m_own;
    std::atomic<Duration::rep> m_ahead{0};
};

} // namespace baton
