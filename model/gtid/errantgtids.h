// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// The errant transactions of a replica, which its master cannot have sent, as GTID text; empty for none. `before` and `after` are the
/// replica at its previous and at its newest answer, `master` is its master at its newest answer. No server is queried. Since the two
/// servers are never seen at the same instant, a transaction that the master lacks counts as errant
/// - if the replica wrote it itself, already followed this master at its previous answer, and the master has answered since
///   (never between co-masters, which replicate from each other);
/// - if it has the master's own UUID, only below the newest number that the master has: a newer one may have overtaken the master's
///   answer (a commit that waits for acknowledgements reaches the replica before the master counts it);
/// - otherwise if the replica already had it at its previous answer, a second or more before the master was probed. With the UUID of a
///   server above the master, it must also be below the newest number that the master has.
/// Of a replica with further channels only its own writes count. A MariaDB position does not tell which server wrote what; there the
/// entries with the replica's own server id in gtid_binlog_state count, as `domain-server-sequence` of the newest.
QString errantGtids(const Server &before, const Server &after, const Server &master);

/// The same at the first probe below another master: errant transactions that it got from the former one are now its own problem.
QString errantAfterMove(const Server &before, const Server &after, const Server &formerMaster, const Server &master);

/// For a replica of an intermediate master that lags: its errant transactions without those that the cluster's master has.
QString errantBelow(const Server &replica, const Server &clusterMaster);

} // namespace baton
