// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/changes/changeorder.h"
#include "model/planning/repair/repairneeds.h"
#include "server/background/repair/attempts.h"
#include "server/core/mailbox.h"
#include "server/usecases/admitting.h"

namespace baton {

/// Carries out what repairNeedsOf() finds, as ordinary plans. After a failure it tries again with growing pauses, which end when the
/// server or its master responds again.
class Repairer
{
public:
    /// All but `fleet` are called on other threads, and block.
    struct Parts {
        const Clock &clock;
        std::function<FleetPtr()> fleet;
        /// Does not begin if the function returns false once the order is planned.
        std::function<Status(const ChangeOrder &, const std::function<bool()> &isAdmitted)> carryOut;
        /// For an old master that cannot rejoin. Nothing if no rebuild was begun.
        std::function<std::optional<Status>(const InstanceKey &)> rebuild;
        /// Whether its newest recovery replaced it.
        std::function<bool(const InstanceKey &)> wasReplaced;
        /// Deletes its PendingRepair if nothing is left of it, and no earlier statement can still change that. Returns whether a plan can do the rest now.
        std::function<Result<bool>(const InstanceKey &)> reviewRepair;
        std::function<Result<bool>(const InstanceKey &)> hasDamagedRelayLog;
    };
    Repairer(Parts parts, const Policy &policy);

    /// Once a second, on one thread.
    void tick(const Admit &admit);
    /// From the next tick on. Any thread.
    void reconfigure(const Policy &policy) { m_policy.set(std::make_shared<const Policy>(policy)); }
    /// What goes wrong on each server whose repair keeps failing, as of the last tick. Any thread.
    QHash<InstanceKey, QString> failing() const { return *m_failing.get(); }
    /// Waits for what is under way.
    void stop() { m_attempts.stop(); }

private:
    Attempts::End attemptAll(const InstanceKey &server, const QList<RepairNeed> &needs, const Admit &admit) const;
    Attempts::End attempt(const InstanceKey &server, const RepairNeed &need, const Admit &admit) const;
    Status rejoin(const InstanceKey &server, const Admit &admit) const;
    Status move(const InstanceKey &replica, const InstanceKey &master, const Admit &admit) const;
    Attempts::End finishStored(const InstanceKey &server, const InstanceKey &master, const Admit &admit) const;

    const Parts m_parts;
    Published<Policy> m_policy;
    Published<QHash<InstanceKey, QString>> m_failing{std::make_shared<const QHash<InstanceKey, QString>>()};
    QHash<InstanceKey, QList<RepairNeed>> m_needs; ///< of the last tick
    Attempts m_attempts;                           ///< last: they use everything above
};

} // namespace baton
