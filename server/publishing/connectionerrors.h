// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/publishing/publishedmaster.h"

namespace baton {

/// Tells from a proxy's counters whether its connections to a master fail.
class ConnectionErrors
{
public:
    using Time = std::chrono::steady_clock::time_point;
    /// Fails if `failures` has grown lately, and `successes` has not grown since. Errors from a master's outage do not count.
    Status check(const PublishedMaster &entry, qint64 failures, qint64 successes,
                 Time now = std::chrono::steady_clock::now());

private:
    struct Counters {
        qint64 generation = -1, failures = 0, successes = 0;
        Time read{}, failsUntil{};
    };
    QHash<QString, Counters> m_last; ///< by the entry's name
};

} // namespace baton
