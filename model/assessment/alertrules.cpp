// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/alertrules.h"

#include <algorithm>
#include <array>

namespace baton {

namespace {
namespace alerttable {

using enum AlertKind::Scope;
using enum AlertRule::Severity;
using enum AlertRule::Silence;
using enum AlertRule::When;
using Alert = AlertRule::Alert;

/// A failover normally ends a problem sooner.
constexpr Duration kShort = 10s;
/// Outlasts the restart of a node or a proxy, the 15 s for which failed connections are reported, and Baton's own repairs.
constexpr Duration kLong = 30s;

// clang-format off
constexpr AlertKind kProblem{u"alert.problem", Server, kShort, u"%2 on %1"};
constexpr AlertKind kReplica{u"alert.replica", Server, 15s, u"%1 is not a healthy replica"};
constexpr AlertKind kDurability{u"alert.durability", Server, kShort, u"writes on %1 not protected"};
constexpr AlertKind kOperation{u"alert.operation", Cluster, kShort, u"an operation on %1 needs attention"};
constexpr AlertKind kRoute{u"alert.route", Fleet, kLong, u"a route may not lead to its master",
                           u"%1 routes may not lead to their masters", u"baton status"};
constexpr AlertKind kDrain{u"alert.drain", Fleet, kLong, u"a drain needs attention", u"%1 drains need attention", u"baton drains"};
constexpr AlertKind kBrake{u"alert.brake", Fleet, 0s, u"failover brake engaged", {}, u"baton failover-brake"};
constexpr AlertKind kNode{u"alert.node", Fleet, kLong, u"a Baton node is down", u"%1 Baton nodes are down", u"baton api -path raft-status"};
constexpr std::array kKinds{&kProblem, &kReplica, &kDurability, &kOperation, &kRoute, &kDrain, &kBrake, &kNode};

constexpr Alert kSplitBrain{&kProblem, kShort, Critical, u"TwoWriteableMasters", Nothing};
constexpr Alert kNoWriter{&kProblem, kShort, Critical, u"NoWriteableMasterStructureWarning"};
constexpr Alert kUnreachable{&kReplica, 5s, Warning, u"unreachable"};
constexpr Alert kNotReplicating{&kReplica, 5s, Warning, u"not-replicating"};
/// A server is outside its cluster's tree for a moment in each failover.
constexpr Alert kLeftBehind{&kReplica, 15s, Warning, u"left-behind"};
constexpr Alert kDiverged{&kReplica, kLong, Warning, u"diverged"};
constexpr Alert kNone{};

constexpr auto kRules = std::to_array<AlertRule>({
    // Two masters
    {u"split-brain", kSplitBrain},
    {u"old-master-commits-wait", kSplitBrain},
    {u"old-master-writable", kSplitBrain},
    {u"analysis", kSplitBrain, Always, u"TwoWriteableMasters"},
    // Writes fail, or a recovery is needed
    {u"analysis", {&kProblem, kShort, Warning}, Failed, u"MasterWithTooManySemiSyncReplicas"},
    {u"analysis", {&kProblem, kShort, Critical}, Failed},
    {u"commits-wait", {&kProblem, kShort, Critical, u"LockedSemiSyncMaster"}},
    {u"master-read-only", kNoWriter, Failed},
    {u"fenced", kNoWriter},
    {u"promotion-unfinished", kNoWriter, Failed},
    {u"replaced-by-hand", {&kProblem, kShort, Critical, u"MasterInDoubt"}, Failed},
    {u"stranger", {&kProblem, kShort, Critical, u"MasterInDoubt"}, Failed},
    {u"offline-mode", kNoWriter, AtMaster},
    {u"server-down", {&kProblem, kShort, Critical, u"UnreachableMaster"}, Failed},
    {u"cannot-probe", {&kProblem, kShort, Critical, u"UnreachableMaster"}, Failed},
    {u"failover-running", {&kProblem, kShort, Critical, u"DeadMaster"}, Failed},
    {u"switchover-running", {&kProblem, kShort, Critical, u"DeadMaster"}, Failed},
    {u"analysis", {&kProblem, kShort, Critical}, Always, u"AllMasterReplicasNotReplicating"},
    {u"analysis", {&kProblem, kShort, Critical}, Always, u"AllMasterReplicasNotReplicatingOrDead"},
    {u"analysis", {&kProblem, kShort, Warning}, Always, u"DeadIntermediateMasterAndReplicas"},
    {u"analysis", {&kProblem, kShort, Warning}, Always, u"UnreachableIntermediateMasterWithLaggingReplicas"},
    // Baton's own work
    {u"hooks-not-undone", {&kOperation, kShort, Critical, u"hooks-not-undone"}},
    {u"plan-overdue", {&kOperation, kShort, Warning, u"plan-overdue"}},
    {u"hook-failed", {&kOperation, kShort, Warning, u"hook-failed"}},
    {u"promotion-unfinished", {&kOperation, kLong, Warning, u"promotion-unfinished"}},
    {u"job-failed", {&kOperation, kShort, Warning, u"job-failed"}},
    {u"job-paused", {&kOperation, kShort, Warning, u"job-paused"}},
    {u"repair-failing", {&kOperation, kShort, Warning, u"repair-failing"}, AtMaster},
    {u"repair-pending", kNone, AtMaster},
    // Replicas
    {u"replica-down", kUnreachable},
    {u"old-master-down", kUnreachable},
    {u"lost-replica-down", kUnreachable},
    {u"server-down", kUnreachable},
    {u"cannot-probe", kUnreachable},
    {u"unfinished-rebuild", kLeftBehind},
    {u"stranger", kLeftBehind},
    {u"old-master-detached", kLeftBehind},
    {u"old-master-cannot-rejoin", kLeftBehind},
    {u"lost-replica", kLeftBehind},
    {u"lost-replica-cannot-rejoin", kLeftBehind},
    {u"reset-replica", kLeftBehind},
    {u"reset-replica-cannot-rejoin", kLeftBehind},
    {u"detached-replica", kLeftBehind},
    {u"analysis", kLeftBehind, Always, u"ReplicaOfReplacedMaster"},
    {u"sql-error", kNotReplicating},
    {u"not-replicating", kNotReplicating},
    {u"connecting", kNotReplicating},
    {u"analysis", kNotReplicating, Always, u"LockedSemiSyncReplica"},
    {u"member-not-online", kNotReplicating, Always, u"ERROR"},
    {u"repair-failing", {&kReplica, kShort, Warning, u"unrepaired"}},
    {u"repair-pending", {&kReplica, kLong, Warning, u"unrepaired"}},
    {u"lag", {&kReplica, 5s, Warning, u"lagging"}},
    {u"old-master-written", kDiverged},
    {u"skipped", kDiverged},
    {u"errant", kDiverged},
    // Protection
    {u"not-protected", {&kDurability, kShort, Critical, {}, Consent}, Always, u"alone"},
    {u"not-protected", {&kDurability, kShort, Warning, {}, Consent}, Always, u"unconfirmed"},
    {u"not-protected", {&kDurability, kShort, Warning}},
    {u"failover-blocked", {&kDurability, kShort, Warning, {}, Consent, u"no replica can take over from %1"}, Always, u"no-candidate"},
    // The fleet. The failure of one proxy or host concerns many clusters.
    {u"wrong-route", {&kRoute, kLong, Warning, u"wrong-route"}},
    {u"drain-not-safe", {&kDrain, kLong}, Always, u"unsafe"},
    {u"drain-not-safe", {&kDrain, kLong}, Always, u"stopped"},
    {u"drain-overdue", {&kDrain, kLong, Warning, u"overdue"}},
    {u"brake-engaged", {&kBrake, 0s, Critical, u"braked"}},
    {u"node-down", {&kNode, kLong, Warning, u"unreachable"}},
    // These explain why another problem lasts, or somebody has ordered them.
    {u"recovery-blocked"}, {u"recovery-pending"}, {u"failover-blocked"}, {u"rebuild-running"}, {u"change-running"},
    {u"alone-read-only"}, {u"no-master"}, {u"not-probed"}, {u"undrain-blocked"},
    // alert.recovery, alert.quorum and alert.backend report these.
    {u"lost-transactions"}, {u"no-quorum"}, {u"backend-unavailable"}, {u"record-unreadable"},
    // Settings, placement and load, which can wait for working hours
    {u"failover-risk"}, {u"shares-host"}, {u"shares-environment"}, {u"shares-data-center"}, {u"binlog-formats"}, {u"versions"},
    {u"no-logging-replica"}, {u"gtid-modes"}, {u"no-gtid"}, {u"semi-sync-timed-out"}, {u"errant-replica"}, {u"incomplete-replica"},
    {u"alias-taken"}, {u"starts-writable"}, {u"connection-limit"},
});
// clang-format on

bool matches(const AlertRule &rule, const ClusterProblem &problem, const InstanceKey &master)
{
    const QStringList &args = problem.what.args();
    return rule.problem == problem.what.code() && (rule.detail.isEmpty() || rule.detail == args.value(args.size() - 1))
        && (rule.when != Failed || problem.severity == ClusterState::Failed)
        && (rule.when != AtMaster || problem.servers.value(0) == master);
}

} // namespace alerttable
} // namespace

const AlertKind *alertKindOf(QStringView type)
{
    const auto *found = std::ranges::find(alerttable::kKinds, type, &AlertKind::type);
    return found == alerttable::kKinds.end() ? nullptr : *found;
}

std::span<const AlertRule> alertRules()
{
    return alerttable::kRules;
}

const AlertRule *alertRuleOf(const ClusterProblem &problem, const Assessment &assessment)
{
    Q_ASSERT(std::ranges::contains(alertRules(), problem.what.code(), &AlertRule::problem));
    const auto *rule = std::ranges::find_if(
        alerttable::kRules, [&](const AlertRule &one) { return alerttable::matches(one, problem, assessment.master); });
    return rule == alerttable::kRules.end() || !rule->alert.kind || problem.isTolerated ? nullptr : rule;
}

} // namespace baton
