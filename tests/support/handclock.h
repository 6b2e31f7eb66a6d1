// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"

#include <atomic>

namespace baton::test {

/// A clock that stands still until it is moved, or moves with each look at it. Thread-safe.
class HandClock final : public Clock
{
public:
    Mono now() const override
    {
        m_passed += m_stride.load();
        return Mono(1000s) + passed();
    }
    Wall wall() const override { return Wall(1772366400s) + passed(); } // 2026-03-01 12:00:00 UTC
    void pass(Duration time) { m_passed += time.count(); }
    void stride(Duration eachLook) { m_stride = eachLook.count(); }

private:
    Duration passed() const { return Duration(m_passed.load()); }
    mutable std::atomic<Duration::rep> m_passed{0};
    std::atomic<Duration::rep> m_stride{0};
};

} // namespace baton::test
