// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/admission.h"

#include "model/membership/currentmaster.h"
#include "model/membership/memberidentity.h"

namespace baton {

const QList<AdmissionRow> &admissionTable()
{
    using enum Blocker;
    constexpr Blockers kNode = ShadowMode | NotLeader | NoBackend;
    constexpr Blockers kOperator = GlobalSwitch | Pause | Downtime | Maintenance;
    constexpr Blockers kRecord = MasterInDoubt | Stranger;
    static const QList<AdmissionRow> rows{
        {AutoAction::Recovery, u"recovery", kNode | kOperator | LostInRecovery | Brake | kRecord},
        {AutoAction::Fencing, u"fencing", ShadowMode | NotLeader | Stranger},
        // A node that is cut off neither leads nor learns that the majority has released the brake.
        {AutoAction::IsolationFencing, u"fencing on isolation", ShadowMode | kOperator | LostInRecovery},
        {AutoAction::IsolationUnfencing, u"unfencing after isolation", kNode | Maintenance | kRecord},
        {AutoAction::Rejoin, u"rejoin", kNode | kOperator | kRecord},
        {AutoAction::Rebuild, u"rebuild", kNode | kOperator | kRecord},
        {AutoAction::Repair, u"repair", kNode | kOperator | kRecord},
        {AutoAction::IoThreadRestart, u"IO thread restart", kNode | Maintenance | kRecord},
        {AutoAction::SemiSyncRepair, u"semi-sync repair", kNode | Maintenance | LostInRecovery | kRecord},
        {AutoAction::LoopRepair, u"replication loop repair", kNode | kOperator | LostInRecovery | kRecord},
        {AutoAction::SourceListRemoval, u"source list removal", kNode | GlobalSwitch | Maintenance},
        {AutoAction::EventMove, u"moving events", kNode | LostInRecovery | kRecord},
        {AutoAction::PseudoGtid, u"Pseudo-GTID", kNode | LostInRecovery | Stranger},
        {AutoAction::TestWrite, u"test write", kNode | LostInRecovery | Stranger},
        {AutoAction::Publishing, u"publishing", ShadowMode | NotLeader},
        {AutoAction::TrafficRelease, u"releasing held traffic", ShadowMode},
        {AutoAction::Job, u"jobs", kNode},
        {AutoAction::PlanResumption, u"finishing interrupted plans", kNode},
        {AutoAction::Durability, u"durability policy", kNode},
    };
    return rows;
}

const QList<BlockerRow> &blockerTable()
{
    static const QList<BlockerRow> rows{
        {Blocker::GlobalSwitch, u"global switch", u"enable-global-recoveries"},
        {Blocker::Pause, u"pause", u"resume-failover"},
        {Blocker::Brake, u"brake", u"release-failover-brake"},
        {Blocker::Downtime, u"downtime", u"end-downtime"},
        {Blocker::LostInRecovery, u"lost-in-recovery", u"rejoin"},
        {Blocker::Maintenance, u"maintenance", u"end-maintenance"},
        {Blocker::ShadowMode, u"shadow mode", u"start Baton without --noop"},
        {Blocker::NotLeader, u"not the leader",
         u"ask the leader; if there is none, start a service and check its backend"},
        {Blocker::NoBackend, u"no backend", u"restore the backend database"},
        {Blocker::MasterInDoubt, u"master in doubt",
         u"set-writeable for the master, or set-read-only for a second one"},
        {Blocker::Stranger, u"other data", u"rebuild or forget"},
    };
    return rows;
}

Blockers blockersOf(AutoAction action, Blockers present)
{
    const AdmissionRow &row = admissionTable().at(qsizetype(action));
    Q_ASSERT(row.action == action);
    return row.stoppedBy & present;
}

Blockers blockersAt(const NodeCondition &node)
{
    return Blockers()
        .setFlag(Blocker::GlobalSwitch, node.globallyDisabled)
        .setFlag(Blocker::ShadowMode, node.isShadow)
        .setFlag(Blocker::NotLeader, !node.isLeader)
        .setFlag(Blocker::NoBackend, !node.backendAvailable);
}

Blockers blockersAt(const NodeCondition &node, const FleetSnapshot &fleet, const InstanceKey &key)
{
    Blockers present = blockersAt(node);
    const ServerPtr server = fleet.find(key);
    const ClusterPtr cluster = server ? fleet.clusterOf(server->key()) : nullptr;
    if (!cluster)
        return present;
    const Marks &marks = server->marks;
    return present.setFlag(Blocker::Pause, cluster->failoverPause().has_value())
        .setFlag(Blocker::MasterInDoubt, currentMaster(*cluster).state != MasterState::Recorded)
        .setFlag(Blocker::Stranger, isStranger(*cluster, *server))
        .setFlag(Blocker::Brake, node.brake.holds(cluster->name, cluster->formerNames))
        .setFlag(Blocker::Downtime, hasOwnDowntime(marks))
        .setFlag(Blocker::LostInRecovery, isLostInRecovery(marks))
        .setFlag(Blocker::Maintenance, marks.inMaintenance);
}

} // namespace baton
