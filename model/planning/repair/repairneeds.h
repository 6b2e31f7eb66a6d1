// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/admission.h"
#include "model/topology/policy.h"

namespace baton {

/// What Baton does by itself so that a server replicates, or has the settings that a plan meant it to have.
enum class RepairKind {
    Rejoin,              ///< a replaced master is back
    Move,                ///< a replica has missed a failover
    MoveAfterSwitchover, ///< a drained replica was off during a switchover
    RestartAfterTest,    ///< an IO thread has not reconnected after Baton restarted it as a test
    ActivateSemiSync,    ///< an IO thread connected before semi-sync was enabled on its server
    EnableSemiSync,      ///< without a policy: a master lacks semi-sync, and enough replicas can acknowledge now
    Stored,              ///< its record has a PendingRepair
    Reconnect,     ///< under a policy: an IO thread waits for its next attempt, has given up, or has a dead connection
    ResetRelayLog, ///< under a policy: its relay log may be damaged
};

struct RepairNeed {
    RepairKind kind;
    InstanceKey master{}; ///< the other server that it depends on, if there is one
    bool isMasterReachable = false;

    bool operator==(const RepairNeed &) const = default;
};

/// The repairs that the server needs and that are possible now, in the order in which to try them. One that fails or has to wait must not
/// keep the later ones from being tried, because they may remove its obstacle.
QList<RepairNeed> repairNeedsOf(const FleetSnapshot &fleet, const Server &server, const Policy &policy);

/// The row of the admission table for that repair.
AutoAction actionOf(RepairKind kind);

/// Whether it is a replaced master without a source. One whose own promotion was interrupted may still have a detached one.
bool isFormerMasterAlone(const Server &server);

} // namespace baton
