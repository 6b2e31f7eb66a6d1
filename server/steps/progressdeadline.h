// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"

#include <memory>
#include <mutex>

namespace baton {

/// A deadline that progress postpones. Copies share their state, so a step and its caller agree on it. Any thread.
class ProgressDeadline
{
public:
    /// `stall`: how long it lasts after each progress; zero for a fixed deadline.
    ProgressDeadline(Deadline first, Duration stall = Duration::zero())
    {
        m_state->deadline = first;
        m_state->stall = stall;
    }
    bool passed(Mono now) const
    {
        const std::lock_guard lock(m_state->mutex);
        return m_state->deadline.passed(now);
    }
    Deadline current() const
    {
        const std::lock_guard lock(m_state->mutex);
        return m_state->deadline;
    }
    /// Has no effect once the deadline has passed: the caller may have given up.
    void noteProgress(Mono now) const
    {
        const std::lock_guard lock(m_state->mutex);
        if (!m_state->deadline.passed(now))
            m_state->deadline.at = std::max(m_state->deadline.at, now + m_state->stall);
    }
    void expire(Mono now) const
    {
        const std::lock_guard lock(m_state->mutex);
        m_state->deadline.at = std::min(m_state->deadline.at, now);
    }

private:
    struct State {
        std::mutex mutex;
        Deadline deadline;
        Duration stall{};
    };
    std::shared_ptr<State> m_state = std::make_shared<State>();
};

} // namespace baton
