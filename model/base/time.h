// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <chrono>

namespace baton {

using Duration = std::chrono::microseconds;
using namespace std::chrono_literals;

/// Boot time (CLOCK_BOOTTIME): counts while the machine sleeps, never jumps. All evidence, budgets and leases are
/// counted on it. The epoch of the type is never reached by a running machine and means "never".
struct BootClock {
    using duration = Duration;
    using rep = duration::rep;
    using period = duration::period;
    using time_point = std::chrono::time_point<BootClock>;
    static constexpr bool is_steady = true;
};
using Mono = BootClock::time_point;
constexpr Mono kNever{};

/// Wall time in UTC, for records that people read. Never compared with Mono.
using Wall = std::chrono::time_point<std::chrono::system_clock, Duration>;

/// Where time comes from; passed as an argument, never global, so that tests can set it. `SystemClock` in server/core reads the machine's.
class Clock
{
public:
    virtual ~Clock() = default;
    virtual Mono now() const = 0;
    virtual Wall wall() const = 0;
};

/// A budget that shrinks along a whole operation.
struct Deadline {
    Mono at = Mono::max();
    Duration left(Mono now) const { return at > now ? at - now : Duration::zero(); }
    bool passed(Mono now) const { return now >= at; }
};

/// `2006-01-02 15:04:05`, the backend's text for a time stamp (UTC). Wall{} gives an empty text.
QString toSqlText(Wall time);
/// The time of a backend's text (with a space or a `T…Z`); Wall{} for what is not one.
Wall fromSqlText(const QString &text);
/// RFC 3339 with milliseconds in UTC. Wall{} gives an empty text.
QString toIsoText(Wall time);
/// A duration as a person reads it: `850 µs`, `12.3 ms`, `4.2 s`, `3 min 5 s`.
QString toHumanText(Duration duration);

} // namespace baton
