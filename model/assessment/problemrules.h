// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// The parts of assess().
#pragma once

#include "model/assessment/assess.h"

namespace baton::rules {

/// Problems, by the part that they play in linking causes to consequences.
struct Found {
    QList<ClusterProblem> independent;
    QList<ClusterProblem> missingReplicas; ///< servers that should replicate from the master, and do not
    QList<ClusterProblem> withoutReplicas; ///< what follows if none does
    QList<ClusterProblem> effects;         ///< see Assessment::effects
    bool namesBackend = false;             ///< one of them says that the backend is unavailable
};

void addFindings(const Explanation &told, Found &found);
void addBlockers(const Explanation &told, const OpenItems &history, Found &found);
/// The servers in the cluster's tree.
void addMembers(const Explanation &told, Found &found);
/// Old masters, lost replicas, and servers that wait for a repair.
void addStrays(const Explanation &told, Found &found);
/// For a server that is a tree of its own, and should be none. Nothing else about it matters then.
std::optional<ClusterProblem> loneServerProblem(const Explanation &told);

/// After a failover that leaves the promotion to hooks, if those have not done it.
std::optional<ClusterProblem> unfinishedPromotion(const Explanation &told);
/// While it is not settled who the master is, no other advice is safe.
std::optional<ClusterProblem> masterInDoubt(const Cluster &cluster);
/// Puts a running plan in the place of the problems that it causes or is about to end.
void addPlan(const Explanation &told, const PlanInProgress &running, Assessment &assessment);

/// Both need the final list of problems, and the figures need the servers' verdicts.
QMap<InstanceKey, ServerVerdict> serverVerdicts(const Explanation &told, const Assessment &assessment);
QMap<QStringView, Figure> figuresOf(const Explanation &told, const Assessment &assessment);

/// For a replica outside its tree: it was detached or reset, and not by a failover.
bool isDetachedByHand(const Server &server);
/// The alias, or else the name.
QString titleOf(const Cluster &cluster);
Phrase startAction(const Server &server);
/// The remedy of a blocker or an error as the next step; empty for none.
Phrase remedyAction(const Phrase &remedy);
/// For a master that lacks a replica to acknowledge: `action`, unless a drain keeps one from doing so.
Phrase orUndrain(const Cluster &cluster, const Phrase &action);
bool mayLoseRows(const Plan &failover);
AdvisedCommand acknowledgeCommand(const Cluster &cluster);

} // namespace baton::rules
