// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

#include <QSet>

namespace baton {

/// Told about every published change, on the watch's thread: must not wait for anything.
class FleetListener
{
public:
    virtual ~FleetListener() = default;
    /// `news`: the changed clusters in which more has changed than positions, lag and counters (isUrgentNews()).
    /// `voidBefore`: what was observed before this proves nothing (see weigh()).
    virtual void fleetChanged(const FleetPtr &fleet, const QSet<QString> &changedClusters, const QSet<QString> &news,
                              Mono voidBefore, Mono now) = 0;
    /// At least every 250 ms, changes or not.
    virtual void tick(const FleetPtr &fleet, Mono voidBefore, Mono now) = 0;
    /// A server that was found by the first key is known by its own name, the second, from now on.
    virtual void renamed(const InstanceKey &, const InstanceKey &) {}
};

} // namespace baton
