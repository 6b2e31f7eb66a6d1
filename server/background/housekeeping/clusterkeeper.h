// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/policy.h"
#include "server/core/mailbox.h"
#include "server/discovery/fleetwatch.h"
#include "server/plans/clusterrecords.h"
#include "server/store/recoveries/plantable.h"

namespace baton {

/// The leader keeps the records of the clusters up to date, and adopts a master that somebody has promoted. Without a change it neither
/// reads nor writes the backend.
class ClusterKeeper
{
public:
    struct Parts {
        const Clock &clock;
        Database &database;
        FleetWatch &watch;
        PlanTable &plans;
        DecisionLog &decisions;
        QString nodeHost;
        std::function<void()> showRecords; ///< returns when the fleet has what is stored
        std::function<void(const InstanceKey &)>
            endFence; ///< and makes it writable again, if the fence has changed that
        std::function<void(const InstanceKey &)> noteMaster; ///< see Recoverer::noteAsMaster()
        std::function<std::unique_ptr<Session>(const InstanceKey &)> connect;
    };
    ClusterKeeper(Parts parts, const Policy &policy);

    /// Once a second, and before a recovery of a cluster without a record; any thread. A failure is reported with the state of the backend or the quorum, and the next tick tries again.
    void tick();
    /// From the next tick on. Any thread.
    void reconfigure(const Policy &policy) { m_policy.set(std::make_shared<const Policy>(policy)); }

private:
    ClusterRecordWriter writer() const { return {m_parts.plans, m_parts.decisions, m_parts.clock, m_parts.nodeHost}; }
    void noteUnseenMasters(const FleetSnapshot &fleet) const;
    void noteRestartedMembers(const FleetSnapshot &fleet) const;
    void tagFilteredReplicas(const FleetSnapshot &fleet) const;
    Status storeAll(const QList<RecordUpdates> &all, const FleetSnapshot &fleet, const QList<Plan> &open) const;
    Status changeMaster(const ClusterRecordPtr &record) const;

    const Parts m_parts;
    Published<Policy> m_policy;
    std::mutex m_ticking;
};

/// Brings the records up to date with the failovers and switchovers that did not know them: those of orchestrator, of Baton up to
/// version 0.11, and of a cluster that had just been discovered. It also takes over their notes on semi-sync. It asks no server.
/// Returns whether it has stored anything.
Result<bool> importPromotions(Database &database, const ClusterRecordWriter &writer);

} // namespace baton
