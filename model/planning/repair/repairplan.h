// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/pendingrepair.h"
#include "model/planning/changes/serverchanges.h"

namespace baton {

/// The order that carries out the PendingRepair of a server. Only Baton gives it.
constexpr QStringView kRepairCommand = u"repair";
/// The order that makes an IO thread connect now, instead of after its retry interval. Likewise.
constexpr QStringView kReconnectCommand = u"reconnect";

/// Whether Baton has ordered the plan to repair a replica. A failover interrupts such a plan.
bool isRepairPlan(const Plan &plan);

/// Compares the repair with the server. A plan without stages means that nothing is left to do, or that the repair is obsolete. An
/// error says why it has to wait.
Result<Plan> planRepair(const FleetSnapshot &known, const ChangeOrder &order, const Policy &policy,
                        const PendingRepair &repair);

/// The GTIDs that a replica has received. A MariaDB that a rollback has left without GTID no longer reports them, so its repair has them.
QString receivedGtidsOf(const Server &replica);

/// Whether its IO thread has not noticed that the source has restarted, as after a power failure. It would wait for its timeout.
bool hasDeadConnection(const Server &replica, const Server &source);

Result<Plan> planReconnect(const FleetSnapshot &fleet, const ChangeOrder &order, const Policy &policy);

/// Whether a MariaDB could not read relay-log.info when it started, as after a power failure. RESET SLAVE leaves a position.
bool lacksRelayLogPosition(const Instance &replica);

/// Whether replication stands as it does with a damaged relay log. A replica that somebody has stopped can look the same.
bool mayHaveDamagedRelayLog(const Instance &replica);

/// An error if the relay log is the only copy of transactions that the source has purged.
Status checkSourceHasRelayLog(const FleetSnapshot &fleet, const Instance &replica);

/// Plans the rejoin of such a replica to its present source. Its relay log is reset only if the server cannot read it, and the
/// source can send it again. A MariaDB source must have been asked for its binary logs.
Status restartFromSource(const Change &change);

} // namespace baton
