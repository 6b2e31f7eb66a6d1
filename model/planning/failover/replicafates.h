// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/lastcommit.h"
#include "model/gtid/transactions.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/failover/lossestimate.h"

namespace baton {

/// A failed master, its successor, and what else the plan of the failover depends on.
struct FailoverCase {
    const Cluster &cluster;
    const Policy &policy;
    const FailoverTerms &terms;
    ServerPtr failed;
    QList<ServerPtr> replicas;
    QList<Candidate> candidates;
    ServerPtr successor;
    ServerPtr donor;     ///< the successor fetches from it what it lacks; null when there is nothing to fetch
    Received received;   ///< by the successor, with what it fetches
    qint64 lost = 0;     ///< transactions that other replicas have received and the successor will never have
    LossEstimate more{}; ///< what only the failed master had
    LastCommit last{};
};

/// Whether a server answers and can be changed.
inline bool isReachable(const Server &server)
{
    return server.observation.valid();
}

/// Which replication threads of a replica are started below its new master: those that an operator had stopped before stay stopped.
Threads threadsOf(const InstanceKey &replica, const FailoverCase &failover);

/// Whether a replica follows the successor although it has received transactions that the successor lacks. A multi-source replica of MySQL
/// may: it is never promoted, so no other server gets them from it. MariaDB refuses such a replica.
bool keepsMore(const Server &replica, const FailoverCase &failover);

/// Whether a replica has no GTIDs and finds its place below the successor by Pseudo-GTID.
bool isMatched(const Server &replica, const FailoverCase &failover);

/// The delay in seconds that a replica had before the failover and has lost, because it had to apply its relay log at once. Empty for none.
QString lostDelayOf(const InstanceKey &replica, const FailoverCase &failover);

/// Why the successor must not replicate from the failed master's own master outside the cluster: the filters of the two may differ, so
/// that they would not get the same data. Empty when it may.
Phrase feedObstacle(const FailoverCase &failover);

/// A warning for each master outside the cluster that the failed master replicated from and its successor will not: why, and how an
/// operator can set that up.
Phrases feedsLeftToPeople(const FailoverCase &failover);

/// What becomes of every replica of the failed master, in the order of the candidates; none is left out.
QList<ReplicaAccount> accountReplicas(const FailoverCase &failover);

} // namespace baton
