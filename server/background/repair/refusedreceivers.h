// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/background/repair/attempts.h"
#include "server/usecases/admitting.h"

namespace baton {

/// Baton restarts a receiver to test whether a silent master lives. A master that comes back may refuse that receiver (see
/// lacksKeyOfMaster()), which it would not have done to one that had stayed connected. So Baton starts it once more, with the master's key.
/// It also restarts an IO thread that connected before semi-sync was enabled on its server, and so acknowledges nothing.
class RefusedReceivers
{
public:
    /// Carries out a command for a replica. Called on another thread. Blocks.
    using Start = std::function<Status(const QString &command, const InstanceKey &replica)>;
    RefusedReceivers(const Clock &clock, std::function<FleetPtr()> fleet, Start start);

    /// Once a second.
    void tick(const Admit &admit);
    /// Waits for what is under way.
    void stop()
    {
        m_attempts.stop();
        m_semiSync.stop();
    }

private:
    void activateSemiSync(const FleetSnapshot &fleet, const Server &replica, const Admit &admit);

    const std::function<FleetPtr()> m_fleet;
    const Start m_start;
    Attempts m_attempts, m_semiSync; ///< last: they use everything above
};

} // namespace baton
