// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/tables/topologytable.h"

#include <atomic>

namespace baton {

/// Records how the topology changes, whatever has changed it, so that it can be shown as it was at any moment.
class TopologyRecorder
{
public:
    /// `keep`: for how long (AuditPurgeDays).
    TopologyRecorder(Database &database, const Clock &clock, Duration keep)
        : m_table(database)
        , m_clock(clock)
        , m_keep(keep)
    {
    }
    /// Every second. `records`: no other node writes to this backend's table.
    void tick(const FleetSnapshot &fleet, bool records);
    /// Any thread.
    void reconfigure(Duration keep) { m_keep = keep; }

private:
    Status record(const FleetSnapshot &fleet);

    TopologyTable m_table;
    const Clock &m_clock;
    std::atomic<Duration> m_keep;
    std::optional<PastTopology> m_recorded; ///< nothing while the table may say something else
    Mono m_nextPurge = kNever;
    bool m_hasFailed = false;
};

} // namespace baton
