// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/admission.h"

#include "model/planning/changes/rejoining.h"

namespace baton {

const QList<AdmissionRow> &admissionTable()
{
    using enum Blocker;
    constexpr Blockers kNode = ShadowMode | NotLeader | NoBackend;
    constexpr Blockers kOperator = GlobalSwitch | Pause | Downtime | Maintenance;
    static const QList<AdmissionRow> rows{
        {AutoAction::Recovery, u"recovery", kNode | kOperator | LostInRecovery | Brake},
        {AutoAction::Fencing, u"fencing", ShadowMode | NotLeader},
        // A node that is cut off neither leads nor learns that the majority has released the brake.
        {AutoAction::IsolationFencing, u"fencing on isolation", ShadowMode | kOperator | LostInRecovery},
        {AutoAction::IsolationUnfencing, u"unfencing after isolation", kNode | Maintenance},
        {AutoAction::Rejoin, u"rejoin", kNode | kOperator},
        {AutoAction::Rebuild, u"rebuild", kNode | kOperator},
        {AutoAction::Repair, u"repair", kNode | kOperator},
        {AutoAction::IoThreadRestart, u"IO thread restart", kNode | Maintenance},
        {AutoAction::SemiSyncRepair, u"semi-sync repair", kNode | Maintenance | LostInRecovery},
        {AutoAction::LoopRepair, u"replication loop repair", kNode | kOperator | LostInRecovery},
        {AutoAction::SourceListRemoval, u"source list removal", kNode | GlobalSwitch | Maintenance},
        {AutoAction::EventMove, u"moving events", kNode | LostInRecovery},
        {AutoAction::PseudoGtid, u"Pseudo-GTID", kNode | LostInRecovery},
        {AutoAction::TestWrite, u"test write", kNode | LostInRecovery},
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

/// The cluster of the new master, if a failover has left this one behind; otherwise null.
static ClusterPtr clusterThatTookOver(const FleetSnapshot &fleet, const Cluster &cluster, const Server &server)
{
    const ServerPtr root = cluster.master();
    // successorOf() reads all clusters, so it is not asked for the ordinary ones.
    if (!root
        || (cluster.successorCluster.isEmpty() && !isLostInRecovery(root->marks) && !isLostInRecovery(server.marks)))
        return nullptr;
    const ServerPtr successor = successorOf(fleet, root->key());
    return successor ? fleet.clusterOf(successor->key()) : nullptr;
}

Blockers blockersAt(const NodeCondition &node, const FleetSnapshot &fleet, const InstanceKey &key)
{
    Blockers present = blockersAt(node);
    const ServerPtr server = fleet.find(key);
    const ClusterPtr cluster = server ? fleet.clusterOf(server->key()) : nullptr;
    if (!cluster)
        return present;
    const Marks &marks = server->marks;
    const ClusterPtr successor = clusterThatTookOver(fleet, *cluster, *server);
    return present.setFlag(Blocker::Pause, cluster->failoverPause() || (successor && successor->failoverPause()))
        .setFlag(Blocker::Brake, node.brake.holds(cluster->name, cluster->formerNames))
        .setFlag(Blocker::Downtime, hasOwnDowntime(marks))
        .setFlag(Blocker::LostInRecovery, isLostInRecovery(marks))
        .setFlag(Blocker::Maintenance, marks.inMaintenance);
}

} // namespace baton
