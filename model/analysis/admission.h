// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/failoverbrake.h"
#include "model/topology/fleet.h"

#include <QFlags>

namespace baton {

/// Everything that Baton does to servers, stores and proxies without a request at that moment.
enum class AutoAction {
    Recovery,
    Fencing,
    IsolationFencing,
    IsolationUnfencing,
    Rejoin,
    Rebuild,
    Repair,
    IoThreadRestart,
    SemiSyncRepair,
    LoopRepair,
    SourceListRemoval,
    EventMove,
    PseudoGtid,
    TestWrite,
    Publishing,
    TrafficRelease,
    Job,
    PlanResumption,
    Durability,
};

/// A condition that stops some automatic actions.
enum class Blocker {
    GlobalSwitch = 1 << 0,
    Pause = 1 << 1,
    Brake = 1 << 2,
    Downtime = 1 << 3, ///< any but lost-in-recovery
    LostInRecovery = 1 << 4,
    Maintenance = 1 << 5,
    ShadowMode = 1 << 6,
    NotLeader = 1 << 7,
    NoBackend = 1 << 8,
    MasterInDoubt = 1 << 9, ///< see CurrentMaster::isSettled()
    Stranger = 1 << 10,
};
using Blockers = QFlags<Blocker>;

struct AdmissionRow {
    AutoAction action;
    QStringView name; ///< in `explain`, the API and the manual
    Blockers stoppedBy;
};
/// One row for each action, in the order of the enum.
const QList<AdmissionRow> &admissionTable();

struct BlockerRow {
    Blocker blocker;
    QStringView name; ///< in `explain`, the API and the manual
    QStringView remedy;
};
const QList<BlockerRow> &blockerTable();

/// Those of the `present` blockers that stop the action. It is admitted if there are none.
Blockers blockersOf(AutoAction action, Blockers present);

/// What a node knows about itself and about the switches for all clusters. The defaults stop nothing.
struct NodeCondition {
    bool isLeader = true;
    bool isShadow = false;
    bool backendAvailable = true;
    bool globallyDisabled = false;
    FailoverBrake brake{};
};

/// The blockers that are present for all servers.
Blockers blockersAt(const NodeCondition &node);
/// The blockers that are present for one server. A pause also covers the members outside the tree of the master.
Blockers blockersAt(const NodeCondition &node, const FleetSnapshot &fleet, const InstanceKey &key);

} // namespace baton

Q_DECLARE_OPERATORS_FOR_FLAGS(baton::Blockers)
