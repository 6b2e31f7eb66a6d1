// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of warnings in resources/docs/developers/rules.md: every row that applies, in this order.
#include "model/analysis/analyzer.h"
#include "model/analysis/rules.h"

#include <algorithm>

namespace baton {

namespace {

constexpr int kMostConditions = 6;

struct StructureRule {
    StructureCode code;
    const Condition *when[kMostConditions]; ///< the rest is null
};

constexpr Condition kMaster{u"M", u"it is a master", [](const Facts &f, const Policy &) { return f.isMaster; }};
constexpr Condition kOnTop{u"M or alone", u"it is a master, or a co-master beside which no server accepts writes",
                           [](const Facts &f, const Policy &) { return f.isMaster || f.nobodyWrites; }};
constexpr Condition kHasReplicas{u"N > 0", u"it has replicas",
                                 [](const Facts &f, const Policy &) { return f.countReplicas > 0; }};
constexpr Condition kSeveralReplicas{u"N > 1", u"it has several replicas",
                                     [](const Facts &f, const Policy &) { return f.countReplicas > 1; }};
constexpr Condition kNoneLogs{u"logging = 0", u"no replica logs what it replicates",
                              [](const Facts &f, const Policy &) { return f.countLoggingReplicas == 0; }};
constexpr Condition kNoMySqlGtid{u"no MySQL GTID", u"not all replicas that respond use MySQL GTID",
                                 [](const Facts &f, const Policy &) { return !f.mySqlGtidImmediateTopology; }};
constexpr Condition kNoMariaDbGtid{u"no MariaDB GTID", u"nor do all use MariaDB GTID",
                                   [](const Facts &f, const Policy &) { return !f.mariaDbGtidImmediateTopology; }};
constexpr Condition kNoBinlogServers{u"no binlog servers", u"nor are all binlog servers",
                                     [](const Facts &f, const Policy &) { return !f.binlogServerImmediateTopology; }};
constexpr Condition kNoPseudoGtid{u"no pseudo-GTID", u"it has no pseudo-GTID",
                                  [](const Facts &f, const Policy &) { return !f.pseudoGtidImmediateTopology; }};
constexpr Condition kSomeStatement{u"statement > 0", u"a replica logs statements", [](const Facts &f, const Policy &) {
                                       return f.countStatementBasedLoggingReplicas > 0;
                                   }};
constexpr Condition kSomeMixed{u"mixed > 0", u"a replica logs in mixed format",
                               [](const Facts &f, const Policy &) { return f.countMixedBasedLoggingReplicas > 0; }};
constexpr Condition kSomeRow{u"row > 0", u"a replica logs rows",
                             [](const Facts &f, const Policy &) { return f.countRowBasedLoggingReplicas > 0; }};
constexpr Condition kSeveralVersions{
    u"versions > 1", u"the replicas that log are of several major versions",
    [](const Facts &f, const Policy &) { return f.countDistinctMajorVersionsLoggingReplicas > 1; }};
constexpr Condition kGtidModesDiffer{
    u"modes differ", u"its gtid_mode is not that of all replicas", [](const Facts &f, const Policy &) {
        return f.gtidMode != f.minReplicaGtidMode || f.gtidMode != f.maxReplicaGtidMode;
    }};
constexpr Condition kErrant{u"errant", u"a replica that is not in downtime has errant transactions",
                            [](const Facts &f, const Policy &) { return !f.maxReplicaGtidErrant.isEmpty(); }};
constexpr Condition kIncomplete{u"incomplete",
                                u"a replica that is not in downtime has skipped transactions, by coordinates (MySQL)",
                                [](const Facts &f, const Policy &) { return !f.incompleteReplicas.isEmpty(); }};
constexpr Condition kAliasTaken{u"alias taken", u"another cluster has the alias that it suggests",
                                [](const Facts &f, const Policy &) { return !f.aliasHolder.isEmpty(); }};
constexpr Condition kReadOnly{u"read-only", u"it is read-only",
                              [](const Facts &f, const Policy &) { return f.isReadOnly; }};
constexpr Condition kSemiSyncOn{u"semi-sync enabled", u"it is a semi-sync master",
                                [](const Facts &f, const Policy &) { return f.semiSyncMasterEnabled; }};
constexpr Condition kFellBack{u"fallen back", u"semi-sync has fallen back to asynchronous",
                              [](const Facts &f, const Policy &) { return !f.semiSyncMasterStatus; }};
constexpr Condition kWaits{u"wait count > 0", u"its commits should wait for acknowledgements",
                           [](const Facts &f, const Policy &) { return f.semiSyncMasterWaitForReplicaCount > 0; }};
constexpr Condition kTooFewClients{
    u"clients < wait count", u"fewer replicas acknowledge than it should wait for",
    [](const Facts &f, const Policy &) { return f.semiSyncMasterClients < f.semiSyncMasterWaitForReplicaCount; }};

using S = StructureCode;
constexpr StructureRule kStructureRules[] = {
    {S::NoLoggingReplicas, {&kMaster, &kNoneLogs, &kSeveralReplicas}},
    {S::NoFailoverSupport,
     {&kMaster, &kSeveralReplicas, &kNoMySqlGtid, &kNoMariaDbGtid, &kNoBinlogServers, &kNoPseudoGtid}},
    {S::StatementAndMixedLoggingReplicas, {&kMaster, &kSomeStatement, &kSomeMixed}},
    {S::StatementAndRowLoggingReplicas, {&kMaster, &kSomeStatement, &kSomeRow}},
    {S::MixedAndRowLoggingReplicas, {&kMaster, &kSomeMixed, &kSomeRow}},
    {S::MultipleMajorVersionsLoggingReplicas, {&kMaster, &kSeveralVersions}},
    {S::DifferentGtidModes, {&kHasReplicas, &kGtidModesDiffer}},
    {S::ErrantGtid, {&kErrant}},
    {S::NoWriteableMaster, {&kOnTop, &kReadOnly}},
    {S::NotEnoughValidSemiSyncReplicas, {&kMaster, &kSemiSyncOn, &kFellBack, &kWaits, &kTooFewClients}},
    {S::IncompleteReplica, {&kIncomplete}},
    {S::SharedClusterAlias, {&kMaster, &kAliasTaken}},
};

} // namespace

QList<StructureCode> decideStructure(const Facts &facts)
{
    static const Policy kNone; // no row uses it
    QList<StructureCode> codes;
    for (const StructureRule &rule : kStructureRules) {
        if (std::all_of(std::begin(rule.when), std::end(rule.when),
                        [&](const Condition *condition) { return !condition || condition->holds(facts, kNone); }))
            codes << rule.code;
    }
    return codes;
}

QList<RuleRow> structureTable()
{
    QList<RuleRow> rows;
    for (const StructureRule &rule : kStructureRules) {
        RuleRow row{0, toString(rule.code), {}};
        std::copy_if(std::begin(rule.when), std::end(rule.when), std::back_inserter(row.conditions),
                     [](const Condition *condition) { return condition != nullptr; });
        rows << row;
    }
    return rows;
}

} // namespace baton
