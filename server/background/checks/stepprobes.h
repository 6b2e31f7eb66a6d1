// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/events.h"
#include "server/discovery/fleetwatch.h"

namespace baton {

/// Has a server probed as soon as a plan has made it read-only or attached it. Otherwise an old master would be shown as a second
/// writable one, or outside its cluster, until its next poll.
class StepProbes final : public EventSink
{
public:
    explicit StepProbes(FleetWatch &watch) : m_watch(watch) {}
    void publish(Event event) override;

private:
    FleetWatch &m_watch;
};

} // namespace baton
