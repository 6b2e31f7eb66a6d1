// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/codes.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

#include <QList>

namespace baton {

/// What the analysis needs besides the servers themselves.
struct AnalysisContext {
    Policy policy;
    EvidencePolicy evidence;
    Mono voidBefore = kNever; ///< see weigh()
    bool includeDowntimed = true;
    bool includeNoProblem = false;
};

/// The facts about one server that the decision table works on. A server's last check is valid when its newest probe got an answer, and
/// not when that failed or hangs past its deadline; masters and replicas have the same rule. The age of the check does not matter: a late
/// probe is no sign of a dead server. `staleBinlogCoordinates` stays false; analyze() sets it, since it knows the time.
Facts countFacts(const Cluster &cluster, const Server &server, const Policy &policy);

/// The code of the first row of the decision table that matches; `row` receives the row's number (0: none).
AnalysisCode decide(const Facts &facts, const Policy &policy, int *row = nullptr);
/// All that apply, in the table's order.
QList<StructureCode> decideStructure(const Facts &facts);

/// How findings are listed, whichever clusters they are of: masters first, then cluster masters, then by replica count.
bool isListedBefore(const Finding &a, const Finding &b);

/// The findings of one cluster: masters first, then cluster masters, then by replica count. Pure; 100 µs for a cluster
/// of ten. Servers not yet contacted in this process are not judged. When the evidence proves that a server is dead,
/// replicas whose receivers still claim to run (a hang, a cut network) no longer count as replicating, so that the table
/// says Dead, not Unreachable.
QList<Finding> analyze(const Cluster &cluster, const AnalysisContext &context, Mono now);

/// The other problems of the same server, each as a finding of its own.
QList<Finding> additionalFindings(const Finding &finding);

/// The code in orchestrator's interfaces, where a replica with read_only=0 is no problem.
AnalysisCode replicationAnalysisCode(const Finding &finding);

/// What `replication-analysis` lists, in its order.
QList<Finding> asReplicationAnalysis(const QList<Finding> &findings);

} // namespace baton
