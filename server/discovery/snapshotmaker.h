// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

#include <QSet>
#include <deque>
#include <mutex>

namespace baton {

/// Makes snapshots at the cost of what has changed. Copying the table of 10,000 servers takes milliseconds, so the table of a snapshot
/// that is no longer used is brought up to date instead. One thread makes snapshots; any thread may release them.
class SnapshotMaker
{
public:
    /// Completes `snapshot` with its version and `servers`. `changed` has the keys that were added, replaced or removed since the last call.
    FleetPtr make(FleetSnapshot snapshot, const QHash<InstanceKey, ServerPtr> &servers, QSet<InstanceKey> changed);

private:
    struct Table {
        quint64 version = 0;
        QHash<InstanceKey, ServerPtr> servers;
    };
    struct Released {
        std::mutex mutex;
        Table newest;
    };
    class Holder;

    std::shared_ptr<Released> m_released = std::make_shared<Released>();
    std::deque<QSet<InstanceKey>> m_changes; ///< of the latest versions, the newest first
    quint64 m_version = 0;
};

} // namespace baton
