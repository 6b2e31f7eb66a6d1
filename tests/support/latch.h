// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/hanglimit.h"

#include <chrono>
#include <condition_variable>
#include <mutex>

namespace baton::test {

/// Something that happens once, awaited by other threads.
class Latch
{
public:
    void open()
    {
        const std::lock_guard lock(m_mutex);
        m_open = true;
        m_changed.notify_all();
    }
    /// False when it did not happen within the hang limit.
    bool wait() { return waitFor(kHangLimit); }
    bool waitFor(std::chrono::milliseconds limit)
    {
        std::unique_lock lock(m_mutex);
        return m_changed.wait_for(lock, limit, [this] { return m_open; });
    }

private:
    std::mutex m_mutex;
    std::condition_variable m_changed;
    bool m_open = false;
};

} // namespace baton::test
