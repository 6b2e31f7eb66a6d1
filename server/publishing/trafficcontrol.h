// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/publishing/destination.h"

namespace baton {

/// A proxy that can hold the traffic of one master.
struct HoldingProxy {
    QString name;
    /// Its open sessions with that master; see Destination::sessions(). Blocks, on a connection of its own.
    std::function<Result<QList<ProxySession>>(bool withDetails)> sessions;
    std::function<std::optional<ProxyFacts>()> facts{}; ///< see factsOf()
};

/// Holds and releases a master's traffic at the proxies. A hold exists only in the memory of the leader, so whichever process leads next
/// ends it by publishing the master. Any thread.
class TrafficControl
{
public:
    virtual ~TrafficControl() = default;
    /// Empty unless this node is the leader and has published the master.
    virtual QList<HoldingProxy> proxiesOf(const InstanceKey &master) const = 0;
    /// The promotion of another master ends a hold too.
    virtual void setHeld(const InstanceKey &master, bool isHeld) = 0;
    /// Waits a moment for the proxies to apply the present state of that master. Returns why they have not, by name.
    virtual QMap<QString, QString> awaitProxies(const InstanceKey &master) const = 0;
};

} // namespace baton
