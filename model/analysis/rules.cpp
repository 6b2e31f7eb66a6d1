// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// The decision table of resources/docs/developers/rules.md: first match wins, so the order is part of it.
#include "model/analysis/rules.h"

#include "model/analysis/analyzer.h"

#include <algorithm>

namespace baton {

namespace {

constexpr int kMostConditions = 7;

struct Rule {
    int number;
    AnalysisCode code;
    const Condition *when[kMostConditions]; ///< the rest is null
    bool onlyTold = false;                  ///< only reported, whatever its code, because it may be on purpose
};

constexpr Condition kMaster{u"M", u"it is a master", [](const Facts &f, const Policy &) { return f.isMaster; }};
constexpr Condition kNoMaster{u"!M", u"it is not a master", [](const Facts &f, const Policy &) { return !f.isMaster; }};
constexpr Condition kCoMaster{u"CM", u"it is a co-master", [](const Facts &f, const Policy &) { return f.isCoMaster; }};
constexpr Condition kAnswers{u"V", u"it responds", [](const Facts &f, const Policy &) { return f.lastCheckValid; }};
constexpr Condition kNoAnswer{u"!V", u"it does not respond",
                              [](const Facts &f, const Policy &) { return !f.lastCheckValid; }};
constexpr Condition kPartial{u"P", u"it responded in part",
                             [](const Facts &f, const Policy &) { return f.lastCheckPartialSuccess; }};
constexpr Condition kNotPartial{u"!P", u"not even in part",
                                [](const Facts &f, const Policy &) { return !f.lastCheckPartialSuccess; }};
constexpr Condition kNoReplicas{u"N = 0", u"it has no replicas",
                                [](const Facts &f, const Policy &) { return f.countReplicas == 0; }};
constexpr Condition kHasReplicas{u"N > 0", u"it has replicas",
                                 [](const Facts &f, const Policy &) { return f.countReplicas > 0; }};
constexpr Condition kOneReplica{u"N = 1", u"it has one replica",
                                [](const Facts &f, const Policy &) { return f.countReplicas == 1; }};
constexpr Condition kSeveralReplicas{u"N > 1", u"it has several replicas",
                                     [](const Facts &f, const Policy &) { return f.countReplicas > 1; }};
constexpr Condition kAllValid{u"v = N", u"all replicas respond",
                              [](const Facts &f, const Policy &) { return f.countValidReplicas == f.countReplicas; }};
constexpr Condition kNotAllValid{u"v < N", u"some replicas do not respond",
                                 [](const Facts &f, const Policy &) { return f.countValidReplicas < f.countReplicas; }};
constexpr Condition kNoneValid{u"v = 0", u"no replica responds",
                               [](const Facts &f, const Policy &) { return f.countValidReplicas == 0; }};
constexpr Condition kSomeValid{u"v > 0", u"at least one replica responds",
                               [](const Facts &f, const Policy &) { return f.countValidReplicas > 0; }};
constexpr Condition kNoneReplicates{u"r = 0", u"no replica replicates", [](const Facts &f, const Policy &) {
                                        return f.countValidReplicatingReplicas == 0;
                                    }};
constexpr Condition kSomeReplicate{u"r > 0", u"at least one replica replicates",
                                   [](const Facts &f, const Policy &) { return f.countValidReplicatingReplicas > 0; }};
constexpr Condition kAllFail{u"f = N", u"all replicas fail to connect to it", [](const Facts &f, const Policy &) {
                                 return f.countReplicasFailingToConnectToMaster == f.countReplicas;
                             }};
constexpr Condition kAllValidFail{
    u"f = v", u"all replicas that respond fail to connect to it",
    [](const Facts &f, const Policy &) { return f.countReplicasFailingToConnectToMaster == f.countValidReplicas; }};
constexpr Condition kSomeFail{
    u"f > 0", u"at least one replica fails to connect to it",
    [](const Facts &f, const Policy &) { return f.countReplicasFailingToConnectToMaster > 0; }};
constexpr Condition kAllLag{u"L = N", u"all replicas lag",
                            [](const Facts &f, const Policy &) { return f.countLaggingReplicas == f.countReplicas; }};
constexpr Condition kNotAllDelayed{
    u"D < N", u"not all replicas are delayed on purpose",
    [](const Facts &f, const Policy &) { return f.countDelayedReplicas < f.countReplicas; }};
constexpr Condition kSemiSyncOn{u"semi-sync enabled", u"it is a semi-sync master",
                                [](const Facts &f, const Policy &) { return f.semiSyncMasterEnabled; }};
constexpr Condition kSemiSyncActive{u"semi-sync active", u"semi-sync is in force",
                                    [](const Facts &f, const Policy &) { return f.semiSyncMasterStatus; }};
constexpr Condition kWaits{u"wait count > 0", u"its commits wait for acknowledgements",
                           [](const Facts &f, const Policy &) { return f.semiSyncMasterWaitForReplicaCount > 0; }};
constexpr Condition kTooFewClients{
    u"clients < wait count", u"fewer replicas acknowledge than it waits for", [](const Facts &f, const Policy &) {
        // No commit waits on a restarted master. The plan that makes it writable also reconnects its replicas.
        return f.semiSyncMasterClients < f.semiSyncMasterWaitForReplicaCount && !f.wasRestartedUnderPolicy;
    }};
constexpr Condition kTooManyClients{
    u"clients > wait count", u"more replicas acknowledge than it waits for",
    [](const Facts &f, const Policy &) { return f.semiSyncMasterClients > f.semiSyncMasterWaitForReplicaCount; }};
constexpr Condition kStale{u"stale", u"its binary log has stood still for ReasonableLockedSemiSyncMasterSeconds",
                           [](const Facts &f, const Policy &) { return f.staleBinlogCoordinates; }};
constexpr Condition kNotStale{u"!stale", u"its binary log has not stood still for so long yet",
                              [](const Facts &f, const Policy &) { return !f.staleBinlogCoordinates; }};
constexpr Condition kEnforceExact{u"exact", u"EnforceExactSemiSyncReplicas is set",
                                  [](const Facts &f, const Policy &p) {
                                      return p.enforceExactSemiSync && f.durability == DurabilityPolicy::Unmanaged;
                                  }};
constexpr Condition kRecoverReadOnly{
    u"recover read-only", u"RecoverNonWriteableMaster is set, or it has restarted under a durability policy",
    [](const Facts &f, const Policy &p) { return p.recoverNonWriteableMaster || f.wasRestartedUnderPolicy; }};
constexpr Condition kReadOnly{u"read-only", u"it is read-only",
                              [](const Facts &f, const Policy &) { return f.isReadOnly; }};
constexpr Condition kWasWriter{
    u"followed or restarted",
    u"a replica replicates from it or tries to, or it has replicas and accepted writes until it was restarted",
    [](const Facts &f, const Policy &) { return f.isFollowed || f.wasRestarted; }};
constexpr Condition kBinlogServer{u"binlog server", u"it is a binlog server",
                                  [](const Facts &f, const Policy &) { return f.isBinlogServer; }};
constexpr Condition kFailsToConnect{u"failing to connect", u"it fails to connect to its master",
                                    [](const Facts &f, const Policy &) { return f.failingToConnectToMaster; }};
constexpr Condition kFirstTier{u"depth = 1", u"it replicates from the master of its cluster",
                               [](const Facts &f, const Policy &) { return f.replicationDepth == 1; }};
constexpr Condition kReplaced{u"replaced", u"a recovery put another master in its place",
                              [](const Facts &f, const Policy &) { return f.isReplaced; }};
constexpr Condition kHandedOver{u"handed over", u"it was switched over to a master that accepts writes",
                                [](const Facts &f, const Policy &) { return f.hasHandedOver; }};
constexpr Condition kWrittenSince{u"written since",
                                  u"it was demoted, is read-only, and was written to since all the same (MariaDB)",
                                  [](const Facts &f, const Policy &) { return !f.writtenSince.isEmpty(); }};
constexpr Condition kOtherWriter{u"other writer", u"a master above it accepts writes, too",
                                 [](const Facts &f, const Policy &) { return f.otherWriter.isValid(); }};
constexpr Condition kTakesWrites{u"!read-only", u"it is not read-only",
                                 [](const Facts &f, const Policy &) { return !f.isReadOnly; }};
constexpr Condition kApplierIsBehind{u"behind", u"its SQL thread runs and has not applied everything",
                                     [](const Facts &f, const Policy &) { return f.applierIsBehind; }};
constexpr Condition kCannotWrite{u"stuck", u"writes fail or do not end there",
                                 [](const Facts &f, const Policy &) { return bool(f.writeTrouble); }};
constexpr Condition kSeparated{u"separated", u"it was the master of a cluster, and is now standalone",
                               [](const Facts &f, const Policy &) { return !f.successorCluster.isEmpty(); }};
constexpr Condition kGroupMember{
    u"group", u"it belongs to a replication group or Galera cluster",
    [](const Facts &f, const Policy &) { return f.isGroupMember || f.topologyKind != TopologyKind::Asynchronous; }};
constexpr Condition kCutOffFromGroup{u"left", u"it has left its group",
                                     [](const Facts &f, const Policy &) { return f.isCutOffFromGroup; }};
constexpr Condition kOtherMaster{u"other master",
                                 u"it is a writable master, and so is another server of what was one cluster",
                                 [](const Facts &f, const Policy &) { return f.otherMaster.isValid(); }};
constexpr Condition kReplacedSource{u"replaced source", u"its source is reachable and was replaced in a recovery",
                                    [](const Facts &f, const Policy &) { return f.hasReplacedSource; }};

// The semi-sync rows require that the master answers, since its figures are outdated otherwise (upstream has no such condition).
using Code = AnalysisCode;
constexpr Rule kRules[] = {
    {1, Code::DeadMasterWithoutReplicas, {&kMaster, &kNoAnswer, &kNoReplicas}},
    {2, Code::DeadMaster, {&kMaster, &kNoAnswer, &kAllValid, &kNoneReplicates}},
    {3, Code::DeadMasterAndReplicas, {&kMaster, &kNoAnswer, &kHasReplicas, &kNoneValid, &kNoneReplicates}},
    {4, Code::DeadMasterAndSomeReplicas, {&kMaster, &kNoAnswer, &kSomeValid, &kNotAllValid, &kNoneReplicates}},
    {5, Code::UnreachableMasterWithLaggingReplicas, {&kMaster, &kNoAnswer, &kAllLag, &kNotAllDelayed, &kSomeReplicate}},
    {6, Code::UnreachableMaster, {&kMaster, &kNoAnswer, &kNotPartial, &kSomeValid, &kSomeReplicate}},
    {7, Code::UnreachableMaster, {&kMaster, &kNoAnswer, &kPartial, &kSomeFail, &kSomeValid, &kSomeReplicate}},
    {8,
     Code::LockedSemiSyncMaster,
     {&kMaster, &kAnswers, &kSemiSyncOn, &kSemiSyncActive, &kWaits, &kTooFewClients, &kStale}},
    {9,
     Code::LockedSemiSyncMasterHypothesis,
     {&kMaster, &kAnswers, &kSemiSyncOn, &kSemiSyncActive, &kWaits, &kTooFewClients, &kNotStale}},
    {10,
     Code::MasterWithTooManySemiSyncReplicas,
     {&kEnforceExact, &kMaster, &kAnswers, &kSemiSyncOn, &kSemiSyncActive, &kWaits, &kTooManyClients}},
    {11, Code::NoWriteableMasterStructureWarning, {&kRecoverReadOnly, &kMaster, &kAnswers, &kReadOnly, &kWasWriter}},
    {12, Code::MasterSingleReplicaNotReplicating, {&kMaster, &kAnswers, &kOneReplica, &kAllValid, &kNoneReplicates}},
    {13, Code::MasterSingleReplicaDead, {&kMaster, &kAnswers, &kOneReplica, &kNoneValid}},
    {14, Code::AllMasterReplicasNotReplicating, {&kMaster, &kAnswers, &kSeveralReplicas, &kAllValid, &kNoneReplicates}},
    // "N > 1" is not needed: it follows from 0 < v < N.
    {15,
     Code::AllMasterReplicasNotReplicatingOrDead,
     {&kMaster, &kAnswers, &kSomeValid, &kNotAllValid, &kNoneReplicates}},
    {16, Code::DeadCoMaster, {&kCoMaster, &kNoAnswer, &kHasReplicas, &kAllValid, &kNoneReplicates}},
    {17, Code::DeadCoMasterAndSomeReplicas, {&kCoMaster, &kNoAnswer, &kSomeValid, &kNotAllValid, &kNoneReplicates}},
    {18, Code::UnreachableCoMaster, {&kCoMaster, &kNoAnswer, &kNotPartial, &kSomeValid, &kSomeReplicate}},
    {19, Code::AllCoMasterReplicasNotReplicating, {&kCoMaster, &kAnswers, &kHasReplicas, &kNoneReplicates}},
    {20,
     Code::DeadIntermediateMasterWithSingleReplicaFailingToConnect,
     {&kNoMaster, &kNoAnswer, &kOneReplica, &kAllValid, &kAllFail, &kNoneReplicates}},
    {21,
     Code::DeadIntermediateMasterWithSingleReplica,
     {&kNoMaster, &kNoAnswer, &kOneReplica, &kAllValid, &kNoneReplicates}},
    {22, Code::DeadIntermediateMaster, {&kNoMaster, &kNoAnswer, &kSeveralReplicas, &kAllValid, &kNoneReplicates}},
    {23,
     Code::DeadIntermediateMasterAndSomeReplicas,
     {&kNoMaster, &kNoAnswer, &kSomeValid, &kNotAllValid, &kNoneReplicates}},
    {24, Code::DeadIntermediateMasterAndReplicas, {&kNoMaster, &kNoAnswer, &kHasReplicas, &kNoneValid}},
    {25,
     Code::UnreachableIntermediateMasterWithLaggingReplicas,
     {&kNoMaster, &kNoAnswer, &kAllLag, &kNotAllDelayed, &kSomeReplicate}},
    {26, Code::UnreachableIntermediateMaster, {&kNoMaster, &kNoAnswer, &kNotPartial, &kSomeValid, &kSomeReplicate}},
    {27,
     Code::AllIntermediateMasterReplicasFailingToConnectOrDead,
     {&kNoMaster, &kAnswers, &kSeveralReplicas, &kNoneReplicates, &kSomeFail, &kAllValidFail}},
    {28, Code::AllIntermediateMasterReplicasNotReplicating, {&kNoMaster, &kAnswers, &kHasReplicas, &kNoneReplicates}},
    {29, Code::BinlogServerFailingToConnectToMaster, {&kBinlogServer, &kFailsToConnect}},
    {30, Code::FirstTierReplicaFailingToConnectToMaster, {&kFirstTier, &kFailsToConnect}},
};

/// The only rows that lead to a recovery for servers of a group.
constexpr Rule kGroupRules[] = {
    {31, Code::DeadReplicationGroupMemberWithReplicas, {&kGroupMember, &kNoAnswer, &kHasReplicas, &kNoneReplicates}},
    {42, Code::DeadReplicationGroupMemberWithReplicas, {&kCutOffFromGroup, &kAnswers, &kHasReplicas}},
};

/// Checked first: two masters that take writes diverge further with every write, and a master that cannot write may leave probes
/// unanswered, so that it would look dead.
constexpr Rule kFirstRules[] = {
    {32, Code::TwoWriteableMasters, {&kReplaced, &kMaster, &kAnswers, &kTakesWrites}},
    {36, Code::TwoWriteableMasters, {&kHandedOver, &kAnswers, &kTakesWrites}},
    {34, Code::UnwritableMaster, {&kMaster, &kCannotWrite}},
    {35, Code::UnwritableMaster, {&kCoMaster, &kCannotWrite}},
};
/// Reported beside orchestrator's rows, never in their place. Only these rows may have `onlyTold`.
constexpr Rule kWriterRules[] = {
    {37, Code::TwoWriteableMasters, {&kCoMaster, &kAnswers, &kTakesWrites, &kOtherWriter}, true},
    {41, Code::TwoWriteableMasters, {&kOtherMaster}, true},
    {38, Code::WriteableReplica, {&kNoMaster, &kAnswers, &kTakesWrites, &kOtherWriter}},
    {39, Code::WriteableReplica, {&kAnswers, &kWrittenSince}},
};
constexpr Rule kLastRules[] = {
    {43, Code::ReplicaOfReplacedMaster, {&kReplacedSource, &kAnswers}},
    {40, Code::SeparatedServer, {&kSeparated, &kAnswers}},
    {33,
     Code::LockedSemiSyncReplica,
     {&kNoMaster, &kAnswers, &kSemiSyncOn, &kSemiSyncActive, &kWaits, &kTooFewClients, &kApplierIsBehind}},
};

bool holds(const Rule &rule, const Facts &facts, const Policy &policy)
{
    return std::all_of(std::begin(rule.when), std::end(rule.when),
                       [&](const Condition *condition) { return !condition || condition->holds(facts, policy); });
}

template<size_t size>
const Rule *firstMatch(const Rule (&rules)[size], const Facts &facts, const Policy &policy)
{
    const auto *const rule =
        std::find_if(std::begin(rules), std::end(rules), [&](const Rule &one) { return holds(one, facts, policy); });
    return rule == std::end(rules) ? nullptr : rule;
}

/// Orchestrator has one row for members of a replication group. It takes Galera nodes and offline members for ordinary servers: what
/// it reports of them stays, but nothing that leads to a promotion.
const Rule *orchestratorRule(const Facts &facts, const Policy &policy)
{
    const Rule *ordinary = firstMatch(kRules, facts, policy);
    const bool isOfflineAndDead = !facts.isGroupMember && !facts.isMaster && !facts.isCoMaster && !facts.lastCheckValid;
    if (!kGroupMember.holds(facts, policy) || isOfflineAndDead)
        return ordinary;
    if (const Rule *rule = firstMatch(kGroupRules, facts, policy))
        return rule;
    const bool looksOrdinary = !facts.isGroupMember || facts.topologyKind == TopologyKind::Galera;
    return looksOrdinary && ordinary && !isActionable(ordinary->code) ? ordinary : nullptr;
}

/// At most one row of each table. The first one decides what Baton does.
QList<const Rule *> matchingRules(const Facts &facts, const Policy &policy)
{
    const Rule *first = firstMatch(kFirstRules, facts, policy);
    const Rule *writer =
        first && first->code == Code::TwoWriteableMasters ? nullptr : firstMatch(kWriterRules, facts, policy);
    const Rule *usual = first && !facts.lastCheckValid ? nullptr : orchestratorRule(facts, policy);
    const Rule *last = first || usual ? nullptr : firstMatch(kLastRules, facts, policy);
    QList<const Rule *> rules{first, usual, writer, last};
    rules.removeAll(nullptr);
    return rules;
}

RuleRow rowOf(const Rule &rule)
{
    RuleRow row{rule.number, toString(rule.code), {}};
    std::copy_if(std::begin(rule.when), std::end(rule.when), std::back_inserter(row.conditions),
                 [](const Condition *condition) { return condition != nullptr; });
    return row;
}

} // namespace

AnalysisCode decide(const Facts &facts, const Policy &policy, int *row)
{
    const Rule *rule = matchingRules(facts, policy).value(0);
    if (row)
        *row = rule ? rule->number : 0;
    return rule ? rule->code : AnalysisCode::NoProblem;
}

QList<RowMatch> otherMatches(const Facts &facts, const Policy &policy)
{
    QList<RowMatch> matches;
    for (const Rule *rule : matchingRules(facts, policy).mid(1))
        matches << RowMatch{rule->number, rule->code};
    return matches;
}

bool isOnlyTold(int row)
{
    return std::any_of(std::begin(kWriterRules), std::end(kWriterRules),
                       [row](const Rule &rule) { return rule.number == row && rule.onlyTold; });
}

QList<RuleRow> decisionTable()
{
    QList<RuleRow> rows;
    const auto add = [&rows](const auto &rules) {
        for (const Rule &rule : rules)
            rows << rowOf(rule);
    };
    add(kRules);
    add(kGroupRules);
    add(kFirstRules);
    add(kWriterRules);
    add(kLastRules);
    std::sort(rows.begin(), rows.end(), [](const RuleRow &a, const RuleRow &b) { return a.number < b.number; });
    return rows;
}

QStringList conditionsOf(int row)
{
    QStringList words;
    for (const RuleRow &each : decisionTable()) {
        for (const Condition *condition : each.conditions) {
            if (each.number == row)
                words << condition->words.toString();
        }
    }
    return words;
}

} // namespace baton
