// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"

#include "model/analysis/facts.h"
#include "model/analysis/rules.h"
#include "model/analysis/testimony.h"
#include "model/topology/fedmasters.h"

#include <algorithm>
#include <optional>
#include <tuple>

namespace baton {

namespace {

/// Sets what follows from code, row and facts.
void classify(Finding &finding)
{
    finding.actionable = isActionable(finding.code);
    finding.replicasDowntimed = finding.facts.allReplicasDowntimed && speaksOfReplicas(finding.code);
    finding.onlyTold = isOnlyTold(finding.row);
    // A replaced master is in downtime because of its recovery. That must not silence the finding that it takes writes.
    const bool excused = finding.code != AnalysisCode::TwoWriteableMasters || finding.onlyTold;
    finding.skippableDueToDowntime = excused && (finding.facts.isDowntimed || finding.replicasDowntimed);
    finding.skippableDueToMaintenance = finding.facts.inMaintenance;
}

Finding judge(const Cluster &cluster, const Server &server, Facts facts, const AnalysisContext &context, Mono now)
{
    Finding finding;
    if (!facts.lastCheckValid && facts.countReplicas > 0) {
        finding.evidence = weigh(cluster, server.key(), context.evidence, context.voidBefore, now);
        if (finding.evidence.verdict == EvidenceVerdict::MasterDead)
            facts.countValidReplicatingReplicas = 0;
    }
    const bool contacted = server.observation.contact != Contact::Never;
    if (contacted) {
        finding.code = decide(facts, context.policy, &finding.row);
        finding.otherRows = otherMatches(facts, context.policy);
        // These warnings are about clusters, and a separated server is no longer part of one.
        if (finding.code != AnalysisCode::SeparatedServer)
            finding.structure = decideStructure(facts);
    }
    if (facts.lastCheckValid && finding.code != AnalysisCode::NoProblem)
        finding.evidence.witnesses = viewsOf(cluster, server, now);
    finding.facts = std::move(facts);
    finding.description =
        contacted ? describe(finding.code, finding.facts) : Phrase(u"The server has not been contacted yet.");
    if (finding.code == AnalysisCode::NoProblem && finding.facts.nobodyWrites && isFenced(server.marks))
        finding.description = Phrase(u"The cluster is fenced, so no server is writable; baton unfence %1 ends that.")
                                  .arg(server.key().toString());
    classify(finding);
    return finding;
}

bool isReported(const Finding &finding, const AnalysisContext &context)
{
    const bool noProblem = finding.code == AnalysisCode::NoProblem && finding.structure.isEmpty();
    if (noProblem && !context.includeNoProblem)
        return false;
    if (hostMatches(context.policy.recoveryIgnoreHosts, finding.key()))
        return false;
    return context.includeDowntimed || !finding.skippableDueToDowntime;
}

auto orderOf(const Finding &finding)
{
    const Facts &facts = finding.facts;
    return std::tuple(finding.code != AnalysisCode::TwoWriteableMasters, finding.code != AnalysisCode::WriteableReplica,
                      !facts.isMaster, !facts.isClusterMaster, -facts.countReplicas);
}

/// Whether a server's row in the store shows a check that hangs: it began long after the last answer, and no later check has ended. For
/// servers that this process probes itself, `contact` tells that.
bool isOverdue(const Observation &seen, const Policy &policy)
{
    return seen.valid() && seen.lastAttemptedWall > seen.lastSeenWall + policy.instancePoll + policy.reasonableCheck;
}

/// The cluster with this one server as hanging. When its master is judged, the server still counts by its last answer (upstream's rule),
/// so each hanging server is judged in a view of its own.
Cluster withHanging(const Cluster &cluster, const ServerPtr &server)
{
    auto hanging = std::make_shared<Server>(*server);
    Observation &seen = hanging->observation;
    seen.contact = Contact::Hanging;
    seen.failingSince = seen.lastSent = seen.lastAnswered + (seen.lastAttemptedWall - seen.lastSeenWall);
    Cluster view = cluster;
    std::replace(view.servers.begin(), view.servers.end(), server, ServerPtr(hanging));
    return view;
}

std::optional<Finding> findingOf(const Cluster &cluster, const ServerPtr &server, const ClusterFacts &known,
                                 const AnalysisContext &context, Mono now);

/// The problem of a fed master (isFedMaster()), judged with the tree below it. std::nullopt for other servers, and without a problem.
std::optional<Finding> findingOfFedMaster(const Cluster &cluster, const Server &server, const ClusterFacts &known,
                                          const AnalysisContext &context, Mono now)
{
    if (!isFedMaster(cluster, server))
        return std::nullopt;
    const Cluster tree = treeLedBy(server.key(), cluster);
    std::optional<Finding> finding = findingOf(tree, tree.find(server.key()), known, context, now);
    return finding && finding->code != AnalysisCode::NoProblem ? finding : std::nullopt;
}

std::optional<Finding> findingOf(const Cluster &cluster, const ServerPtr &server, const ClusterFacts &known,
                                 const AnalysisContext &context, Mono now)
{
    if (isOverdue(server->observation, context.policy)) {
        const Cluster view = withHanging(cluster, server);
        return findingOf(view, view.find(server->key()), known, context, now);
    }
    if (std::optional<Finding> finding = findingOfFedMaster(cluster, *server, known, context, now))
        return finding;
    if (isReducedAway(cluster, *server, known, context.policy))
        return std::nullopt;
    Facts facts = countFacts(cluster, *server, known, context.policy);
    const Mono stuck = server->observation.semiSyncStuckSince;
    facts.staleBinlogCoordinates = stuck != kNever && now - stuck > context.policy.reasonableLockedSemiSync;
    return judge(cluster, *server, std::move(facts), context, now);
}

} // namespace

bool isListedBefore(const Finding &a, const Finding &b)
{
    return orderOf(a) < orderOf(b);
}

QList<Finding> analyze(const Cluster &cluster, const AnalysisContext &context, Mono now)
{
    QList<Finding> findings;
    const ClusterFacts known(cluster, context.policy);
    for (const ServerPtr &server : cluster.servers) {
        std::optional<Finding> finding = findingOf(cluster, server, known, context, now);
        if (finding && isReported(*finding, context))
            findings << *std::move(finding);
    }
    std::stable_sort(findings.begin(), findings.end(), isListedBefore);
    return findings;
}

QList<Finding> additionalFindings(const Finding &finding)
{
    QList<Finding> findings;
    for (const RowMatch &match : finding.otherRows) {
        if (match.code == finding.code)
            continue;
        Finding other;
        other.facts = finding.facts;
        other.code = match.code;
        other.row = match.row;
        other.description = describe(other.code, other.facts);
        other.evidence.witnesses = finding.evidence.witnesses;
        classify(other);
        other.actionable = false;
        findings << other;
    }
    return findings;
}

AnalysisCode replicationAnalysisCode(const Finding &finding)
{
    const bool isOnlyWritable = finding.code == AnalysisCode::WriteableReplica && finding.facts.writtenSince.isEmpty();
    return isOnlyWritable ? AnalysisCode::NoProblem : finding.code;
}

QList<Finding> asReplicationAnalysis(const QList<Finding> &findings)
{
    QList<Finding> listed;
    for (const Finding &finding : findings) {
        for (Finding one : QList{finding} + additionalFindings(finding)) {
            if (const AnalysisCode code = replicationAnalysisCode(one); code != one.code) {
                one.code = code;
                one.description = describe(code, one.facts);
            }
            if (one.code != AnalysisCode::NoProblem || !one.structure.isEmpty())
                listed << one;
        }
    }
    std::stable_sort(listed.begin(), listed.end(), isListedBefore);
    return listed;
}

} // namespace baton
