// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/events.h"
#include "server/discovery/watch.h"
#include "server/store/writebehind.h"

namespace baton {

/// Whether a person would see a difference between two states of a server; the times of probes do not count.
bool visiblyDiffers(const Server &a, const Server &b);

/// Tells the store and the event listeners what has changed in the fleet. On the watch's thread; waits for nothing.
class FleetChangePublisher final : public FleetListener
{
public:
    /// `writes`: this node makes the observations itself, so they belong into the store.
    FleetChangePublisher(WriteBehind &store, EventSink &events, bool writes = true)
        : m_store(store)
        , m_events(events)
        , m_writes(writes)
    {
    }
    void fleetChanged(const FleetPtr &fleet, const QSet<QString> &changed, const QSet<QString> &news, Mono voidBefore,
                      Mono now) override;
    void tick(const FleetPtr &, Mono, Mono) override {}

private:
    void compare(const ClusterPtr &before, const ClusterPtr &after, const FleetPtr &fleet, QList<ServerPtr> &observed);
    void tellMarks(const Server &before, const Server &after);

    WriteBehind &m_store;
    EventSink &m_events;
    const bool m_writes;
    FleetPtr m_before = std::make_shared<const FleetSnapshot>();
};

} // namespace baton
