// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "model/topology/policy.h"
#include "server/background/repair/attempts.h"
#include "server/core/mailbox.h"
#include "server/usecases/admitting.h"

namespace baton {

/// Switches semi-sync on at a new master if its predecessor had it on. A failover leaves it off where too few replicas are left
/// to acknowledge commits, but they may come back later. So this notes which masters have semi-sync on, and which ought to.
class SemiSyncKeeper
{
public:
    /// Called on other threads.
    struct Callbacks {
        /// The note about a server; empty when there is none.
        std::function<QString(const QString &server)> noted;
        std::function<Status(const QString &server, const QString &text)> note;
        /// When Baton last made that server a master; nothing if it never did.
        std::function<Result<std::optional<Wall>>(const InstanceKey &master)> promoted;
        /// Switches semi-sync on there, as master. Blocks.
        std::function<Status(const InstanceKey &master)> switchOn;
    };
    SemiSyncKeeper(const Clock &clock, std::function<FleetPtr()> fleet, Callbacks hands, const Policy &policy);

    /// Once a second.
    void tick(const Admit &admit);
    /// From the next tick on. Any thread.
    void reconfigure(const Policy &policy) { m_policy.set(std::make_shared<const Policy>(policy)); }
    /// Waits for what is under way.
    void stop() { m_attempts.stop(); }

private:
    Attempts::End seeTo(const Server &master, const QStringList &before) const;

    const Clock &m_clock;
    const std::function<FleetPtr()> m_fleet;
    const Callbacks m_callbacks;
    Published<Policy> m_policy;
    Attempts m_attempts; ///< last: they use everything above
};

} // namespace baton
