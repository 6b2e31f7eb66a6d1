// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/background/repair/attempts.h"
#include "server/usecases/admitting.h"

namespace baton {

/// RejoinOldMaster: lets replicas that were away while their master was replaced follow its successor, too.
/// Without that setting, only those with kMissedFailoverTag. Also reattaches what the rollback of a failover could not reach.
class Stragglers
{
public:
    /// Called on another thread.
    struct Callbacks {
        /// Carries out a command for a replica; `master` where the command takes one. Blocks.
        std::function<Status(const QString &command, const InstanceKey &replica, const InstanceKey &master)> carryOut;
        /// Whether its newest recovery replaced it.
        std::function<bool(const InstanceKey &replica)> wasReplaced;
    };
    Stragglers(const Clock &clock, std::function<FleetPtr()> fleet, Callbacks hands);

    /// Once a second.
    void tick(const Admit &admit);
    /// From the next tick on. Any thread.
    void switchOn(bool on) { m_on = on; }
    bool isOn() const { return m_on; }
    /// Waits for what is under way.
    void stop() { m_attempts.stop(); }

private:
    void reattach(const InstanceKey &replica);

    Status move(const InstanceKey &replica, const InstanceKey &master) const;

    const std::function<FleetPtr()> m_fleet;
    const Callbacks m_callbacks;
    std::atomic<bool> m_on{false};
    Attempts m_attempts; ///< last: they use everything above
};

} // namespace baton
