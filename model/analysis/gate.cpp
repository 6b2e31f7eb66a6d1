// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/gate.h"

#include "model/analysis/admission.h"
#include "model/analysis/analyzer.h"
#include "model/analysis/isolation.h"
#include "model/durability/lastcommit.h"
#include "model/planning/failover/restartingreplicas.h"

#include <algorithm>
#include <array>

namespace baton {

namespace {

/// Everything a gate looks at.
struct Question {
    const Finding &finding;
    const GateContext &context;
    const Policy &policy;
    Mono now;
    Blockers blockers;
};

/// What the admission table holds against this recovery. No switch and no mark stops one that an operator has forced.
Blockers blockersOfRecovery(const Finding &finding, const GateContext &context, const Policy &policy)
{
    const Facts &facts = finding.facts;
    Blockers present =
        blockersAt({context.isLeader && context.noQuorum.isEmpty(), policy.noop, context.backendAvailable});
    if (!context.forced)
        present.setFlag(Blocker::GlobalSwitch, context.globallyDisabled)
            .setFlag(Blocker::Pause, facts.failoverPause.has_value())
            .setFlag(Blocker::Brake, context.brake.holds(facts.clusterName, facts.formerClusterNames))
            .setFlag(Blocker::Downtime, finding.skippableDueToDowntime)
            .setFlag(Blocker::Maintenance, finding.skippableDueToMaintenance);
    return blockersOf(AutoAction::Recovery, present);
}

/// Codes without a recovery that a dead server gets until a receiver test has proved its death: the gate then tells what the evidence
/// lacks, not that there is no recovery. With `forced` they have none: a server that only looks dead cannot be recovered by force.
bool suspectsDeath(AnalysisCode code)
{
    using C = AnalysisCode;
    return code == C::UnreachableMaster || code == C::UnreachableMasterWithLaggingReplicas
        || code == C::UnreachableCoMaster || code == C::UnreachableIntermediateMaster
        || code == C::UnreachableIntermediateMasterWithLaggingReplicas;
}

/// Only findings about a server that does not answer need the testimony of replicas; the others rest on the server's own answer.
bool needsEvidence(const Question &q)
{
    return !q.context.forced && !q.finding.facts.lastCheckValid && q.finding.code != AnalysisCode::UnwritableMaster;
}

GateVerdict closed(Gate gate, const Phrase &why, const Phrase &remedy = {}, Duration retryIn = Duration::zero())
{
    return {gate, why, remedy, retryIn};
}

GateVerdict noRecovery(const Question &q)
{
    const QString key = q.finding.key().toString();
    if (q.finding.code == AnalysisCode::TwoWriteableMasters && q.finding.facts.otherMaster.isValid())
        return closed(Gate::NotActionable, Phrase(u"not-chosen", {key}), Phrase(u"keep-one-master"));
    if (q.finding.onlyTold || q.finding.code == AnalysisCode::WriteableReplica)
        return closed(Gate::NotActionable, Phrase(u"may-be-meant", {key}),
                      Phrase(q.finding.facts.countReplicas > 0 ? QStringView(u"close-master") : u"close-it", {key}));
    if (q.finding.code == AnalysisCode::TwoWriteableMasters && q.blockers.testFlag(Blocker::NoBackend))
        return closed(Gate::NotActionable, Phrase(u"not-fenced", {key}), Phrase(u"restore-backend"));
    if (q.finding.code == AnalysisCode::TwoWriteableMasters)
        return closed(Gate::NotActionable, Phrase(u"make-read-only", {key}),
                      q.finding.facts.hasHandedOver ? Phrase(u"switch-back", {key}) : Phrase(u"office", {key}));
    if (q.finding.code == AnalysisCode::NoProblem && q.finding.facts.nobodyWrites)
        return closed(Gate::NotActionable,
                      q.policy.recoverNonWriteableMaster || q.finding.facts.isCoMaster
                          ? Phrase(u"not-chosen", {key})
                          : Phrase(u"not-set", {QStringLiteral("RecoverNonWriteableMaster")}),
                      Phrase(u"allow-writes", {key}));
    const Phrase none = Phrase(u"no-recovery", {toString(q.finding.code), key});
    if (q.finding.code == AnalysisCode::LockedSemiSyncReplica)
        return closed(Gate::NotActionable, none, Phrase(u"stop-waiting"));
    if (q.finding.code == AnalysisCode::ReplicaOfReplacedMaster)
        return closed(Gate::NotActionable, none, Phrase(u"rejoin-replica", {key}));
    if (q.finding.code == AnalysisCode::SeparatedServer)
        return closed(Gate::NotActionable, none, Phrase(u"take-back", {key}));
    return closed(Gate::NotActionable, none);
}

GateVerdict marksGate(const Question &q)
{
    const QString key = q.finding.key().toString();
    if (!q.finding.actionable && (q.context.forced || !suspectsDeath(q.finding.code)))
        return noRecovery(q);
    if (q.blockers.testFlag(Blocker::Downtime)) {
        const bool own = q.finding.facts.isDowntimed;
        return closed(Gate::Downtimed,
                      own ? Phrase(u"in-downtime", {key, toSqlText(q.finding.facts.downtimeEnd)})
                          : Phrase(u"replicas-in-downtime", {QString::number(q.finding.facts.countReplicas), key}),
                      Phrase(u"end-downtime"));
    }
    if (q.blockers.testFlag(Blocker::Maintenance)) {
        return closed(Gate::InMaintenance, Phrase(u"in-maintenance", {key}), Phrase(u"end-maintenance"));
    }
    return {};
}

GateVerdict serviceGate(const Question &q)
{
    // This comes first: while the backend is away no lease is renewed, and it is not known which node leads.
    if (q.blockers.testFlag(Blocker::NoBackend))
        return closed(Gate::BackendUnavailable, Phrase(u"backend-away"), Phrase(u"restore-backend"));
    if (q.blockers.testFlag(Blocker::NotLeader))
        return q.context.noQuorum.isEmpty()
            ? closed(Gate::NotLeader, Phrase(u"not-leader"))
            : closed(Gate::NotLeader, Phrase(u"no-raft-quorum", {q.context.noQuorum}), Phrase(u"restore-quorum"));
    if (q.blockers.testFlag(Blocker::GlobalSwitch))
        return closed(Gate::GloballyDisabled, Phrase(u"disabled"), Phrase(u"enable"));
    return {};
}

GateVerdict pauseGate(const Question &q)
{
    const Facts &facts = q.finding.facts;
    return q.blockers.testFlag(Blocker::Pause) ? pausedBy(*facts.failoverPause, facts.clusterAlias) : GateVerdict{};
}

GateVerdict brakeGate(const Question &q)
{
    return q.blockers.testFlag(Blocker::Brake) ? brakedBy(q.context.brake, q.finding.facts.clusterAlias)
                                               : GateVerdict{};
}

GateVerdict filterGate(const Question &q)
{
    if (q.context.forced)
        return {};
    const Facts &facts = q.finding.facts;
    const bool intermediate = filtersFor(q.finding.code) == ClusterFilters::IntermediateMasters;
    const QStringList &filters =
        intermediate ? q.policy.recoverIntermediateMasterFilters : q.policy.recoverMasterFilters;
    if (clusterMatches(filters, facts.clusterName, facts.clusterAlias, facts.formerClusterNames))
        return {};
    const QString setting = intermediate ? QStringLiteral("RecoverIntermediateMasterClusterFilters")
                                         : QStringLiteral("RecoverMasterClusterFilters");
    return closed(Gate::FilteredOut, Phrase(u"not-named", {setting, facts.clusterName, facts.clusterAlias}),
                  Phrase(u"name-it", {setting, facts.key.toString()}));
}

/// Shadow mode (--noop) restarts no receiver, so evidence that needs a receiver test stays incomplete.
GateVerdict shadowTestGate(const Evidence &evidence)
{
    const QList<InstanceKey> receivers =
        evidence.receiverRetries.isEmpty() ? QList{evidence.receiverTest} : evidence.receiverRetries;
    QStringList names;
    for (const InstanceKey &receiver : receivers)
        names.append(receiver.toString());
    return closed(Gate::ShadowMode, Phrase(u"noop-test", {names.join(QStringLiteral(", "))}));
}

/// What a server says of itself may hold for a moment only (a switch by another tool, a restart, a network failure): wait until it lasts.
GateVerdict patienceGate(const Question &q)
{
    constexpr Duration kPatience = 5s;
    const Facts &facts = q.finding.facts;
    const bool isUnwritable = q.finding.code == AnalysisCode::UnwritableMaster;
    const bool isReplaceable = facts.writeTrouble.hindrance == WriteHindrance::Storage;
    const Duration patience = !isUnwritable ? kPatience
        : isReplaceable                     ? q.policy.recoverUnwritableAfter
                                            : Duration::zero();
    const Duration stands = isUnwritable ? q.now - facts.writeTrouble.since : q.context.standsFor;
    // A semi-sync lock is only found after ReasonableLockedSemiSyncMasterSeconds, so it has lasted long enough.
    const bool isSettled = facts.staleBinlogCoordinates || stands >= patience;
    if (q.context.forced || isSettled || !q.finding.actionable)
        return {};
    return closed(Gate::Confirming, Phrase(u"settling", {toHumanText(stands), toHumanText(patience)}), {},
                  patience - stands);
}

/// A raft node that does not answer may be cut off together with the master, and needs time to make it read-only.
GateVerdict fenceGate(const Question &q)
{
    const Mono since = q.finding.evidence.standingSince;
    if (!awaitsFence(q.finding, q.policy, q.now) || q.context.nodesHeard >= since)
        return {};
    return closed(Gate::Confirming, Phrase(u"site-closes", {q.finding.key().toString(), toHumanText(kFenceWait)}), {},
                  since + kFenceWait - q.now);
}

GateVerdict evidenceGate(const Question &q)
{
    if (q.context.inProgress) // the recovery stops the IO threads that gave the evidence
        return {};
    if (!needsEvidence(q))
        return patienceGate(q);
    const Evidence &evidence = q.finding.evidence;
    if (evidence.verdict != EvidenceVerdict::MasterDead) {
        if (q.policy.noop && evidence.asksForTests())
            return shadowTestGate(evidence);
        if (evidence.why.isEmpty())
            return closed(Gate::EvidenceLacking, Phrase(u"nobody-asked", {q.finding.key().toString()}));
        return {Gate::EvidenceLacking, evidence.why, evidence.remedy};
    }
    if (const Duration left = silenceLeft(q.finding, q.policy, q.now); left > Duration::zero()) {
        const QString setting = q.finding.facts.isLossless ? QStringLiteral("SilentLosslessMasterWaitMilliseconds")
                                                           : QStringLiteral("SilentMasterWaitMilliseconds");
        return closed(Gate::Confirming,
                      Phrase(u"may-be-stalled", {q.finding.key().toString(), toHumanText(left), setting}), {}, left);
    }
    if (const Duration left = evidence.lostAt + kRestartingReplicaWait - q.now;
        q.finding.facts.awaitedReplica.isValid() && left > Duration::zero())
        return closed(Gate::Confirming,
                      Phrase(u"replica-restarts", {q.finding.facts.awaitedReplica.toString(), toHumanText(left)}), {},
                      left);
    const Mono ready = evidence.standingSince + q.policy.failureConfirmation;
    if (q.now >= ready)
        return fenceGate(q);
    return closed(Gate::Confirming,
                  Phrase(u"not-standing",
                         {toHumanText(std::max(q.now - evidence.standingSince, Duration::zero())),
                          toHumanText(q.policy.failureConfirmation)}),
                  {}, ready - q.now);
}

/// How to release waiting commits when no replica can be brought back, and at which price.
Phrase emergencyExit(const Facts &facts)
{
    if (facts.hasRestoredRecord)
        return Phrase(u"verify-restored").then({u"semi-sync-off"});
    if (facts.durability == DurabilityPolicy::Strict)
        return Phrase(u"leave-strict");
    return facts.durability == DurabilityPolicy::Lossless ? Phrase(u"goes-alone") : Phrase(u"semi-sync-off");
}

/// The recovery only enables semi-sync on replicas that replicate. Under a durability policy Baton does that anyway.
GateVerdict lockedGate(const Question &q)
{
    const Facts &facts = q.finding.facts;
    const bool hasSpare = facts.countValidReplicatingReplicas > facts.semiSyncMasterClients;
    const bool isAllowed = q.policy.enforceExactSemiSync || q.policy.recoverLockedSemiSync;
    if (facts.durability == DurabilityPolicy::Unmanaged && hasSpare) {
        const QString setting = QStringLiteral("RecoverLockedSemiSyncMaster");
        return isAllowed ? GateVerdict{}
                         : closed(Gate::NotActionable, Phrase(u"not-set", {setting}), Phrase(u"set-it", {setting}));
    }
    const Phrase start = facts.replicas.isEmpty() || hasSpare ? Phrase(u"start-acknowledging")
                                                              : Phrase(u"start-one-of", {serverNames(facts.replicas)});
    const bool lacksOnlyReplicas = isAllowed && facts.durability == DurabilityPolicy::Unmanaged;
    return closed(lacksOnlyReplicas ? Gate::NoCandidate : Gate::NotActionable,
                  Phrase(u"unacknowledged", {q.finding.key().toString()}), start.then(emergencyExit(facts)));
}

/// A master that cannot write is replaced only if another server could write, and if the operator has set after how long.
GateVerdict unwritableGate(const Question &q)
{
    const WriteTrouble &trouble = q.finding.facts.writeTrouble;
    const QString key = q.finding.key().toString();
    if (q.finding.facts.topologyKind != TopologyKind::Asynchronous)
        return closed(Gate::NotActionable, Phrase(u"group-decides", {key}));
    if (trouble.hindrance == WriteHindrance::Lock)
        return closed(Gate::NotActionable, Phrase(u"locked", {key}), Phrase(u"end-lock", {key}));
    if (trouble.hindrance == WriteHindrance::Acknowledgement)
        return closed(Gate::NotActionable, Phrase(u"unacknowledged", {key}),
                      Phrase(u"start-acknowledging").then(emergencyExit(q.finding.facts)));
    const QString setting = QStringLiteral("RecoverUnwritableMasterAfterSeconds");
    return q.policy.recoverUnwritableAfter > Duration::zero() || q.context.forced
        ? GateVerdict{}
        : closed(Gate::NotActionable, Phrase(u"not-set", {setting}), Phrase(u"set-seconds", {setting, key}));
}

/// Comes after the evidence gate, so that missing evidence is told before a recovery that is switched off or does not exist.
GateVerdict recoveryGate(const Question &q)
{
    if (!q.finding.actionable)
        return noRecovery(q);
    if (q.finding.code == AnalysisCode::UnwritableMaster)
        return unwritableGate(q);
    return q.finding.code == AnalysisCode::LockedSemiSyncMaster ? lockedGate(q) : GateVerdict{};
}

GateVerdict historyGate(const Question &q)
{
    const QString key = q.finding.key().toString();
    if (q.context.inProgress)
        return closed(Gate::RecoveryInProgress, Phrase(u"recovery-running", {key}));
    if (q.context.blockingUid.isEmpty() || q.context.forced)
        return {};
    return blockedBy(q.context.blockingUid, q.finding.facts.clusterName, q.context.blockLeft);
}

GateVerdict shadowGate(const Question &q)
{
    if (!q.blockers.testFlag(Blocker::ShadowMode))
        return {};
    return closed(Gate::ShadowMode, Phrase(u"noop"));
}

struct GateName {
    Gate gate;
    QStringView name;
};
constexpr std::array kGateNames{
    GateName{Gate::Open, u"open"},
    GateName{Gate::NotActionable, u"not-actionable"},
    GateName{Gate::Downtimed, u"downtimed"},
    GateName{Gate::InMaintenance, u"in-maintenance"},
    GateName{Gate::NotLeader, u"not-leader"},
    GateName{Gate::BackendUnavailable, u"backend-unavailable"},
    GateName{Gate::GloballyDisabled, u"globally-disabled"},
    GateName{Gate::Paused, u"paused"},
    GateName{Gate::Braked, u"failover-brake"},
    GateName{Gate::FilteredOut, u"filtered-out"},
    GateName{Gate::EvidenceLacking, u"evidence-lacking"},
    GateName{Gate::Confirming, u"confirming"},
    GateName{Gate::RecoveryInProgress, u"recovery-in-progress"},
    GateName{Gate::AntiFlapping, u"anti-flapping"},
    GateName{Gate::NoCandidate, u"no-candidate"},
    GateName{Gate::ShadowMode, u"shadow-mode"},
};

} // namespace

GateVerdict blockedBy(const QString &uid, const QString &clusterName, Duration left)
{
    return closed(Gate::AntiFlapping, Phrase(u"recovered-lately", {uid, clusterName, toHumanText(left)}),
                  Phrase(u"acknowledge"), left);
}

GateVerdict pausedBy(const FailoverPause &pause, const QString &cluster)
{
    return closed(Gate::Paused,
                  pause.end == Wall{} ? Phrase(u"paused", {pause.owner, pause.reason})
                                      : Phrase(u"paused-until", {pause.owner, pause.reason, toSqlText(pause.end)}),
                  Phrase(u"resume", {cluster}));
}

GateVerdict brakedBy(const FailoverBrake &brake, const QString &cluster)
{
    return closed(Gate::Braked, Phrase(u"braked", {toSqlText(brake.since), QString::number(brake.failedMasters)}),
                  Phrase(u"release-brake", {cluster}));
}

Duration silenceLeft(const Finding &finding, const Policy &policy, Mono now)
{
    if (!finding.facts.isSilent || finding.evidence.verdict != EvidenceVerdict::MasterDead
        || filtersFor(finding.code) != ClusterFilters::Masters)
        return Duration::zero();
    const Duration wait = finding.facts.isLossless ? policy.silentLosslessMasterWait : policy.silentMasterWait;
    return std::max(finding.evidence.lostAt + wait - now, Duration::zero());
}

bool awaitsFence(const Finding &finding, const Policy &policy, Mono now)
{
    const Evidence &evidence = finding.evidence;
    return policy.fenceOnIsolation && finding.actionable && filtersFor(finding.code) == ClusterFilters::Masters
        && evidence.verdict == EvidenceVerdict::MasterDead && now < evidence.standingSince + kFenceWait;
}

QList<GateVerdict> obstaclesTo(const Finding &finding, const GateContext &context, const Policy &policy, Mono now)
{
    const Question question{finding, context, policy, now, blockersOfRecovery(finding, context, policy)};
    QList<GateVerdict> closed;
    for (auto *ask : {marksGate, serviceGate, pauseGate, brakeGate, filterGate, evidenceGate, recoveryGate, historyGate,
                      shadowGate}) {
        if (const GateVerdict verdict = ask(question); !verdict.open())
            closed << verdict;
    }
    return closed;
}

GateVerdict admit(const Finding &finding, const GateContext &context, const Policy &policy, Mono now)
{
    return obstaclesTo(finding, context, policy, now).value(0);
}

QString toString(Gate gate)
{
    for (const GateName &row : kGateNames) {
        if (row.gate == gate)
            return row.name.toString();
    }
    return {};
}

} // namespace baton
