// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

#include <QList>

namespace baton {

/// Whether `replica` could replicate from `master`; the error says which condition fails.
Status canReplicateFrom(const Server &replica, const Server &master, const Policy &policy);

/// The same once `promoted` is a master, or has applied everything: its replication delay does not matter then.
Status canFollow(const Server &replica, const Server &promoted, const Policy &policy);
/// The same without the reason, for callers that compare each replica with each other one.
bool isAbleToFollow(const Server &replica, const Server &promoted, const Policy &policy);

/// The setting that lists the hooks which fetch what the dead master's binary logs still hold.
constexpr QStringView kFetchHooks = u"FetchFromOldMasterProcesses";
/// How much the budget of a FetchFromLogs exceeds the time of these hooks, for changes to the successor before and after them.
constexpr Duration kAroundFetching = 5s;

/// Conditions of a failover besides the policy, from the operator who asks for it, from an earlier attempt, or from the fleet.
struct FailoverTerms {
    /// The only server that may take over, whatever replication filters it has; invalid: the best one does.
    InstanceKey successor;
    bool acceptsLoss = false; ///< an operator accepts the loss of transactions
    Lessons lessons{};
    InstanceKey replacedBy{}; ///< the server that took over from the master and is in another cluster now
    bool isMeantSo = false; ///< an operator made the master read-only (set-read-only), and it has taken no writes since
    /// The cluster as it was before the failover changed it: replication threads that were stopped then stay stopped. Null: the cluster
    /// that the plan is made for.
    const Cluster *before = nullptr;
};

/// A replica's standing as successor.
struct Candidate {
    ServerPtr server;
    bool eligible = false;
    Phrase why;         ///< why eligible and in this place, or what vetoes it
    qint64 missing = 0; ///< transactions it lacks that some other replica has received
    ServerPtr donor;    ///< the replica from which it can fetch them; null when none can give any
    qint64 lost = 0;    ///< those that no replica can give it: lost if it takes over
};

/// The other one of two masters that replicate from each other; null when there is none.
ServerPtr coMasterOf(const Cluster &cluster, const Server &server);

/// Ranks the direct replicas of `failed`, best first. Durability comes before everything: the fewest transactions lost, which are those
/// that other replicas have received and cannot hand on. Then replicas that are not far behind, delayed or in downtime; then the
/// promotion rule, the number of transactions to fetch, log_replica_updates, lower version, binlog format, same data centre, no errant
/// transactions, key. Vetoes (rule must_not, PromotionIgnoreHostnameFilters, no binlog, no log_replica_updates, parts of the data left
/// out, unreachable, geography, lag) make a replica ineligible. A strict, stable order.
QList<Candidate> rankCandidates(const Cluster &cluster, const InstanceKey &failed, const Policy &policy,
                                const FailoverTerms &terms = {});

/// How far a failover is when it is planned: the plan is made again at its checkpoint.
enum class PlanPhase {
    Whole,           ///< nothing is done: stop receivers, checkpoint, the rest as a forecast
    AfterCheckpoint, ///< receivers are stopped and all servers were probed: drain, promote, re-attach
};

/// For a failover that an operator has confirmed by its hash, when it is planned again for the same successor: an error if it would
/// now lose more.
Status checkAsConfirmed(const Plan &confirmed, const Plan &revision);

/// The plan for a master that is dead, or an error that says why no server can take over. Vetoes are decided before any server is
/// changed. Every replica of the failed master appears in Plan::replicas. A replica that would lack transactions which the master had
/// written some seconds before it last answered is not promoted, unless the terms accept that loss.
Result<Plan> planDeadMaster(const Cluster &cluster, const InstanceKey &failed, const Policy &policy, PlanPhase phase,
                            const FailoverTerms &terms = {});

} // namespace baton
