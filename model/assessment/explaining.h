// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/nodefacts.h"
#include "model/assessment/assessment.h"
#include "model/readiness/readiness.h"

#include <functional>

namespace baton {

/// One reason why a recovery may be held, and how it stands.
struct GateState {
    Gate gate = Gate::Open;
    bool open = true;
    Phrase why;    ///< empty while open
    Phrase remedy; ///< what a person may do; may be empty
    Phrase reason{};
};

inline GateState closedGate(const GateVerdict &closed)
{
    return {closed.gate, false, closed.why, closed.remedy, closed.reason};
}

/// Why a server, or a cluster, is or is not being recovered.
struct Explanation {
    bool ofCluster = false;
    /// The server that the gates are about. For a cluster: the one with the finding that matters most, else the master;
    /// null when it has neither.
    ServerPtr server;
    ClusterPtr cluster;
    QList<FindingView> findings;            ///< about the server, or about all of the cluster
    QList<GateState> gates;                 ///< each one that a recovery of the server would pass
    Blockers blockers{};                    ///< those that are present for the server
    std::optional<Protection> protection{}; ///< of the cluster; only for that as a whole, and for its master
    Phrases wrongRoutes{}; ///< likewise: a sentence for each proxy or store that may not lead to the master
    std::optional<Readiness> readiness{}; ///< likewise
    /// A server that a failover has left outside its cluster's tree.
    struct Stray {
        ServerPtr server;
        Status mayRejoin = Done{};
    };
    QList<Stray> oldMasters{};   ///< the server itself, or those of the cluster
    QList<Stray> lostReplicas{}; ///< of the cluster
    QSet<InstanceKey>
        silenced{}; ///< the cluster's servers in an operator's downtime, drained, or in ProblemIgnoreHostnameFilters
    bool lacksQuorum = false;       ///< of this raft node
    bool mayAwaitPromotion = false; ///< hooks are to promote, and no other tree has replaced this one
    bool isLedByOtherNode = false;
    qint64 reasonableLagSeconds = 0; ///< of the policy
    /// A server that Baton would repair by itself.
    struct Repair {
        ServerPtr server;
        Phrase problem;
        Phrase obstacle{}; ///< a sentence on why it does not; empty if it does
        QString failure{}; ///< what goes wrong, if it keeps failing
    };
    /// Whether the planner accepts that change now. Any thread.
    std::function<Status(const ChangeOrder &)> wouldAccept = [](const ChangeOrder &) { return Done{}; };
    /// Only for a master that is down: what an automatic failover would do if nothing blocked it.
    std::optional<Result<Plan>> failover{};
    QList<Repair> repairs{};               ///< the server itself, or those that belong to the cluster
    QList<ClusterProblem> drainProblems{}; ///< only for the cluster as a whole
};

/// What went wrong in a recovery that has succeeded, or in a switchover that was rolled back.
struct UnacknowledgedRecovery {
    InstanceKey failed, successor;
    QString clusterAlias;
    qint64 lostTransactions = 0;
    QStringList failedHooks{};
    QStringList hooksNotUndone{}; ///< the names of their lists; `successor` is then the master that has stayed
    QString savedIn{};            ///< the file and the host where a rebuild has saved the lost transactions
};

/// A plan that some process has begun, and not ended.
struct PlanInProgress {
    Plan plan;
    Duration age{};
    QString runningHooks{}; ///< the name of the list that it waits for
};

/// What only the backend knows of a cluster's present state.
struct OpenItems {
    std::optional<BlockingRecovery> blocking{};     ///< what would hold up a recovery of the explanation's server now
    QList<UnacknowledgedRecovery> unacknowledged{}; ///< only for the cluster as a whole, and for its master
    QMap<qint64, QString> pausedJobs{};             ///< a line for each id
    QList<PlanInProgress> plans{};
    QMap<qint64, QString> failedJobs{}; ///< a line for each id
    QSet<qint64> pausedOnRequest{};     ///< those of `pausedJobs`
};

/// What explanations are made from.
struct FleetFacts {
    FleetPtr fleet;
    const NodeFacts &node;
    std::shared_ptr<const Policy> policy;
    std::function<QList<FindingView>(const Cluster &)> findings;
    QHash<QString, Readiness> readiness{}; ///< by cluster name
    QHash<QString, QStringList>
        wrongRoutes{}; ///< by alias; a readiness has them too, but a replication group has no readiness
    QHash<QString, QList<ClusterProblem>> drainProblems{}; ///< by cluster name; only the leader has them
    QHash<InstanceKey, QString> failingRepairs{};          ///< what goes wrong on each server; likewise
};

const NodeFacts &healthyLeader();
/// As a healthy leader would see that fleet, without a memory of earlier probes. For previews and the console's demonstration.
FleetFacts fleetFactsOf(const FleetPtr &fleet, const Policy &policy, Mono now);

Explanation explainServer(const ClusterPtr &cluster, const InstanceKey &key, const FleetFacts &all);
Explanation explainCluster(const ClusterPtr &cluster, const FleetFacts &all);
/// Each cluster, but not the trees that have only old masters and lost replicas of other clusters.
QList<Explanation> explainFleet(const FleetFacts &all);

/// The gate that is closed while no node leads.
GateVerdict nobodyLeads();
/// The kind of recovery that the gates are about: of the first finding that has one, else of the server's death.
AnalysisCode recoveryMeant(const Explanation &explanation);
/// The gates, with those that only the record knows of.
QList<GateState> gatesWithRecord(const Explanation &explanation, const OpenItems &history);

} // namespace baton
