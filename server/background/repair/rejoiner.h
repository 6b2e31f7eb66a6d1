// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/background/repair/attempts.h"
#include "server/usecases/admitting.h"

namespace baton {

/// RejoinOldMaster: lets masters that were replaced, and are back and read-only, follow their successors.
/// A server that has transactions of its own cannot, and is copied anew where there are hooks for that.
class Rejoiner
{
public:
    /// Does it for one server; blocks, and is called on another thread.
    using Rejoin = std::function<Status(const InstanceKey &former)>;
    /// The same by a new copy, after the above has failed; nothing when no copy was begun.
    using Rebuild = std::function<std::optional<Status>(const InstanceKey &former)>;
    Rejoiner(const Clock &clock, std::function<FleetPtr()> fleet, Rejoin rejoin, Rebuild rebuild);

    /// Once a second.
    void tick(const Admit &admit);
    /// From the next tick on. Any thread.
    void switchOn(bool on) { m_on = on; }
    /// Waits for what is under way.
    void stop() { m_attempts.stop(); }

private:
    Attempts::End rejoin(const InstanceKey &former, const Admit &admit);

    const std::function<FleetPtr()> m_fleet;
    const Rejoin m_rejoin;
    const Rebuild m_rebuild;
    std::atomic<bool> m_on{false};
    Attempts m_attempts; ///< last: they use everything above
};

} // namespace baton
