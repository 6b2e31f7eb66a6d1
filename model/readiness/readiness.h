// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/gate.h"
#include "model/doctor/check.h"
#include "model/planning/recovery.h"
#include "model/readiness/protection.h"
#include "model/readiness/serverproblems.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

#include <QStringList>
#include <optional>

namespace baton {

/// What would happen if the master of a cluster died now.
struct Readiness {
    QString clusterName, clusterAlias;
    InstanceKey master;
    InstanceKey successor;                ///< invalid when no server could take over
    Duration expected = Duration::zero(); ///< time without writes when the master's process dies
    /// The same when the master hangs and every step until the promotion uses its whole budget.
    Duration worst = Duration::zero();
    bool nobodyWrites = false; ///< the master is read-only now
    bool mayLose = false;      ///< a failover can lose acknowledged writes
    Phrase whyMayLose;
    Duration silentWait = Duration::zero(); ///< how long the master may be unresponsive before it is replaced
    QList<GateVerdict> blockers;            ///< everything that would keep Baton from the failover
    Phrases warnings;                       ///< what else would go wrong
    QList<Check> checks{};                  ///< the doctor's other results; readinessOf() leaves this empty

    QList<ServerProblem> problems{}; ///< those of the blockers and warnings that lie in the servers
    QStringView lossRule{};          ///< the doctor's name for whyMayLose
    Protection protection{};
    bool lacksTransactions = false; ///< with nobodyWrites: a replica has transactions that the master has lost
    bool isMasterDown = false;      ///< and no failover is running
    bool isFailingOver = false;
    bool isWorstUnknown = false; ///< `worst` is no bound, because the candidate lags

    bool ready() const { return blockers.isEmpty(); }
};

/// std::nullopt for a cluster without a master, for a master that was replaced in a recovery, and for a replication group, which elects
/// its own primary. `context` is that of the node that would recover the cluster. `attempts`: recoveries from a failure of its master,
/// newest first; they count only while the master does not answer.
std::optional<Readiness> readinessOf(const Cluster &known, const GateContext &context, const Policy &policy, Mono now,
                                     const Rehearsal &rehearsal = {}, const QList<Recovery> &attempts = {});

/// Replaces the protection that was judged from rows of the backend with the leader's own result.
void adoptProtection(Readiness &readiness, const Protection &leaders);

/// Whether a switchover has just begun to hand over between two servers that respond. The probes then show parts of both trees, and
/// neither part would be ready by itself.
bool isHandingOver(const Cluster &cluster, Wall now);

/// Whether the configuration lets Baton replace the cluster's master when it dies.
bool hasAutomaticFailover(const Cluster &cluster, const Policy &policy);

/// The accounts that the other replicas of its master replicate with: they log in to `replica` with the same ones if it takes over.
QStringList accountsNeededAt(const Cluster &cluster, const Server &replica);

/// `shop: db2:3306 would take over from db1:3306, in about 200 ms, at worst 23.3 s.`
QString toText(const Readiness &readiness);

/// Whether both tell an operator the same; durations in their texts may differ.
bool saysTheSame(const Readiness &a, const Readiness &b);

} // namespace baton
