// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/mailbox.h"
#include "server/usecases/history/records.h"
#include <mutex>

namespace baton {

/// Keeps the verdict on each cluster for the feed, the metrics, the alerts and the web page. Any thread.
class AssessmentKeeper
{
public:
    AssessmentKeeper(Database &database, const Clock &clock, const Policy &policy, EventSink &events);
    void reconfigure(const Policy &policy) { m_policy.set(std::make_shared<const Policy>(policy)); }

    /// Assesses all clusters, and publishes what has changed. It does not wait for a backend that `node` knows to be unavailable.
    void tick(const FleetView &fleet, const NodeFacts &node);
    QList<Assessment> all() const;

private:
    const Records m_records;
    Published<Policy> m_policy;
    EventSink &m_events;
    mutable std::mutex m_mutex;
    QHash<QString, Assessment> m_known; ///< by cluster name; guarded by m_mutex
};

} // namespace baton
