// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/gtid/transactions.h"

namespace baton {

/// What a failed master is known to have written and its successor will not have. Losing the last moments before a death cannot be
/// avoided, but if older transactions are missing, replication had stopped before.
struct LossEstimate {
    qint64 transactions = 0;         ///< by its last answer; without GTID 1 stands for "some"
    qint64 old = 0;                  ///< those of them that it had some seconds before that already
    QString which;                   ///< the old ones, in words
    Duration age = Duration::zero(); ///< how long before its last answer it had the old ones, at least

    /// `successor`: what it has received, and what it can fetch from other replicas. If the master has not answered in this process, all
    /// that the store knows of it counts as old.
    static LossEstimate between(const Server &master, const Received &successor);
};

/// Whether a replica has restarted since its master last responded. relay_log_recovery, and MariaDB with GTID, then discard what it had
/// acknowledged and not yet applied.
bool mayHaveDiscardedRelayLog(const Server &replica, const Server &master);

/// Why `master` may have acknowledged transactions that no reachable replica has; empty when semi-sync rules that out.
/// `before`: the cluster before the failover stopped any IO thread.
QString whyLossIsUnknown(const Server &master, const Cluster &now, const Cluster &before);

} // namespace baton
