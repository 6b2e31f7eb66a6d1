// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/failoverbrake.h"
#include "model/analysis/finding.h"
#include "model/base/phrase.h"
#include "model/base/time.h"
#include "model/topology/policy.h"

#include <QString>

namespace baton {

/// Why a recovery does not begin. `Open`: it may.
enum class Gate {
    Open,
    NotActionable, ///< no recovery exists for this finding
    Downtimed,
    InMaintenance,
    NotLeader,
    BackendUnavailable,
    GloballyDisabled,
    Paused,             ///< pause-failover
    Braked,             ///< FailoverBrakeMasters
    FilteredOut,        ///< no Recover…ClusterFilters names the cluster
    EvidenceLacking,    ///< Evidence.why
    Confirming,         ///< FailureConfirmationMilliseconds not over yet
    RecoveryInProgress, ///< this server's recovery runs
    AntiFlapping,       ///< a recovery of this cluster is still in its block period
    NoCandidate,        ///< no server can take over; the plan says why
    ShadowMode,         ///< --noop: the plan is recorded, nothing is changed
};
/// The word used in records, the API and logs.
QString toString(Gate gate);

struct GateVerdict {
    Gate gate = Gate::Open;
    Phrase why;                          ///< one sentence; names the setting or the mark that decided
    Phrase remedy;                       ///< what a person may do; may be empty
    Duration retryIn = Duration::zero(); ///< after this time the answer may be another one; zero: unknown
    Phrase reason{};                     ///< of a planner's refusal
    bool open() const { return gate == Gate::Open; }
};

inline GateVerdict refusedByPlanner(const Error &refusal)
{
    return {Gate::NoCandidate, refusal.message, {}, {}, refusal.reason};
}

/// A finding, and whether the gate lets it be recovered.
struct FindingView {
    Finding finding;
    GateVerdict gate;
};

/// What the gates check besides the finding. Read again inside the transaction that registers the recovery.
struct GateContext {
    bool isLeader = true;
    bool backendAvailable = true;
    bool globallyDisabled = false;
    bool forced = false;     ///< an operator asked for it: filters, downtime and anti-flapping do not apply
    bool inProgress = false; ///< a recovery of this server is open
    /// The newest recovery of the same class and cluster still in its block period: its uid and time left.
    QString blockingUid;
    Duration blockLeft = Duration::zero();
    Duration standsFor = Duration::max(); ///< how long the finding has been the same; unknown counts as long enough
    QString noQuorum{};                   ///< of a raft node without one: why
    Mono nodesHeard = Mono::max(); ///< every raft node has answered since then; counts with FenceMasterOnIsolation
    FailoverBrake brake{};
};

/// The verdict for a cluster that is still in the block period of its last recovery.
GateVerdict blockedBy(const QString &uid, const QString &clusterName, Duration left);

GateVerdict pausedBy(const FailoverPause &pause, const QString &cluster);
GateVerdict brakedBy(const FailoverBrake &brake, const QString &cluster);

/// How much longer a master that looks dead may be silent before it is replaced. Zero when it refuses connections.
Duration silenceLeft(const Finding &finding, const Policy &policy, Mono now);

/// FenceMasterOnIsolation: whether the recovery waits, unless all raft nodes have answered since the evidence stands.
bool awaitsFence(const Finding &finding, const Policy &policy, Mono now);

/// May this finding be recovered now? First closed gate wins, in the order of the enum. Pure.
GateVerdict admit(const Finding &finding, const GateContext &context, const Policy &policy, Mono now);

/// Every closed gate, for telling in advance what would keep Baton from a recovery.
QList<GateVerdict> obstaclesTo(const Finding &finding, const GateContext &context, const Policy &policy, Mono now);

} // namespace baton
