// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/admission.h"
#include "model/durability/protection.h"
#include "server/store/recoveries/analysistable.h"
#include "server/store/tables/audittable.h"
#include "server/usecases/clusters.h"

namespace baton {

/// One reason why a recovery may be held, and how it stands.
struct GateState {
    Gate gate = Gate::Open;
    bool open = true;
    QString why;    ///< empty while open
    QString remedy; ///< what a person may do; may be empty
};

/// Why a server, or a cluster, is or is not being recovered.
struct Explanation {
    bool ofCluster = false;
    /// The server that summary and gates are about. For a cluster: the one with the finding that matters most, else the master;
    /// null when it has neither.
    ServerPtr server;
    ClusterPtr cluster;
    QList<FindingView> findings;            ///< about the server, or about all of the cluster
    QList<GateState> gates;                 ///< each one that a recovery of the server would pass
    QString summary;                        ///< one sentence
    Blockers blockers{};                    ///< those that are present for the server
    std::optional<Protection> protection{}; ///< of the cluster; only for that as a whole, and for its master
    QStringList wrongRoutes{}; ///< likewise: a sentence for each proxy or store that may not lead to the master
    std::optional<Readiness> readiness{}; ///< likewise
    /// A server that a failover has left outside its cluster's tree.
    struct Stray {
        ServerPtr server;
        QString whyNoRejoin; ///< empty if it can rejoin
    };
    QList<Stray> oldMasters{};   ///< the server itself, or those of the cluster
    QList<Stray> lostReplicas{}; ///< of the cluster
    QSet<InstanceKey>
        silenced{};           ///< the cluster's servers in an operator's downtime, or in ProblemIgnoreHostnameFilters
    bool lacksQuorum = false; ///< of this raft node
    bool isLedByOtherNode = false;
    qint64 reasonableLagSeconds = 0; ///< of the policy
    /// A server that Baton would repair by itself.
    struct Repair {
        ServerPtr server;
        QString problem;
        QString obstacle{}; ///< a sentence on why it does not; empty if it does
    };
    QList<Repair> repairs{}; ///< the server itself, or those that belong to the cluster
};

/// What went wrong in a recovery that has succeeded.
struct UnacknowledgedRecovery {
    InstanceKey failed, successor;
    QString clusterAlias;
    qint64 lostTransactions = 0;
    QStringList failedHooks{};
};

/// What the record says of a server or a cluster; each list is limited, and has the newest first.
struct StandingHistory {
    QList<Recovery> recoveries; ///< in which it failed or was promoted
    QList<AnalysisChange> analyses;
    QList<AuditEntry> audit;
    std::optional<BlockingRecovery> blocking;       ///< what would hold up a recovery of the explanation's server now
    QList<UnacknowledgedRecovery> unacknowledged{}; ///< of the cluster; only for that as a whole, and for its master
    Wall appliedNothingSince{};                     ///< of a replica that does not replicate; Wall{}: not known
    QMap<qint64, QString> pausedJobs{};             ///< of the cluster: a line for each id
};

/// The gate that is closed while no node leads.
GateVerdict nobodyLeads();
/// The kind of recovery that the gates are about: of the first finding that has one, else of the server's death.
AnalysisCode recoveryMeant(const Explanation &explanation);
/// The gates, with those that only the record knows of.
QList<GateState> gatesWithRecord(const Explanation &explanation, const StandingHistory &history);

/// The summary, with the problems that only the record knows of.
QString summaryWithRecord(const Explanation &explanation, const StandingHistory &history);

/// `DeadMaster, promoted db2:3306, 1 lost` and what went wrong.
QString outcomeText(const Recovery &recovery);
/// All of it for a person to read, in lines that each end with a line feed. `now` is the instant of the observations.
QString explanationText(const Explanation &explanation, const StandingHistory &history, Mono now);

} // namespace baton
