// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/state/facts.h"

namespace baton {

using namespace ui;

int precedenceOf(const KnownFinding &finding)
{
    if (finding.isInexcusable())
        return 3;
    return finding.onlyStructure() ? 0 : 1 + int(finding.actionable);
}

bool hasFault(const ServerFacts &facts)
{
    return facts.lostInRecovery || (!facts.downtimed && (facts.state != ServerState::Ok || !facts.problems.isEmpty()));
}

namespace {

void count(ClusterSummary &summary, const ServerFacts &facts)
{
    ++summary.serverCount;
    summary.downtimedCount += facts.downtimed;
    summary.problemCount += int(hasFault(facts));
    if (facts.downtimed && !facts.lostInRecovery)
        return;
    summary.unreachableCount += facts.state >= ServerState::Refusing;
    summary.notReplicatingCount += facts.state == ServerState::NotReplicating || facts.state == ServerState::Connecting;
    summary.laggingCount += facts.state == ServerState::Lagging;
    if (facts.lagSeconds)
        summary.worstLagSeconds = std::max(summary.worstLagSeconds.value_or(0), *facts.lagSeconds);
}

/// A root is better the more replicas it has; a writable one before a read-only one, then by key.
bool isBetterMaster(const ServerFacts &a, const ServerFacts &b)
{
    if (a.readOnly != b.readOnly)
        return !a.readOnly;
    if (a.replicaCount != b.replicaCount)
        return a.replicaCount > b.replicaCount;
    return a.key < b.key;
}

void takeFinding(ClusterSummary &summary, const KnownFinding &finding, int &first)
{
    if (precedenceOf(finding) <= first)
        return;
    first = precedenceOf(finding);
    summary.codeFrom = finding.key.toString();
    summary.code = finding.mainCode();
    summary.sentence = finding.sentence;
    summary.gate = finding.gate;
    summary.gateWhy = finding.gateWhy;
    summary.gateWhyPhrase = finding.gateWhyPhrase;
}

/// A cluster takes the name of its new master before the recovery ends.
bool isRecovering(const FleetState &state, const QString &cluster)
{
    return std::ranges::any_of(state.recoveries, [&cluster](const KnownRecovery &one) {
        return one.state == RecoveryState::Running && (one.cluster == cluster || one.plannedSuccessor == cluster);
    });
}

/// Blockers and remedies are for a cluster at rest, and would mislead while its servers are being moved.
bool isReadinessOutdated(const ClusterSummary &summary)
{
    const bool saysSo = summary.readiness && summary.readiness->statement[u"outcome"].toString() == u"replacing";
    return !saysSo && (summary.recovering || summary.switching);
}

void takeAssessment(ClusterSummary &summary, const FleetState &state)
{
    const QList<QJsonObject> problems = state.problemsOf(summary.name);
    summary.problem = problems.value(0);
    const QJsonObject advice = state.assessments.value(summary.name).advice;
    summary.cause = problems.contains(advice) ? advice : summary.problem;
    summary.problemCount = int(problems.size());
    summary.severity = problems.isEmpty() ? Severity::Ok : severityOf(summary.problem);
    summary.isAssessed = state.assessments.contains(summary.name);
    summary.figures = state.assessments.value(summary.name).figures;
}

} // namespace

ClusterSummary summaryOf(const FleetState &state, const QString &cluster)
{
    const QHash<InstanceKey, int> counts = replicaCounts(state, cluster);
    QHash<InstanceKey, ServerFacts> facts;
    for (const InstanceKey &key : state.members.value(cluster))
        facts.insert(key, factsOf(state, *state.find(key), counts.value(key)));
    return summaryOf(state, cluster, facts);
}

ClusterSummary summaryOf(const FleetState &state, const QString &cluster,
                         const QHash<InstanceKey, ServerFacts> &members)
{
    ClusterSummary summary;
    const KnownCluster known = state.clusters.value(cluster);
    summary.name = cluster;
    summary.alias = state.aliasOf(cluster);
    summary.domain = known.domain;
    if (const auto readiness = state.readiness.constFind(cluster); readiness != state.readiness.cend())
        summary.readiness = *readiness;
    const ServerFacts *master = nullptr;
    int first = -1;
    for (const ServerFacts &facts : members) {
        count(summary, facts);
        summary.switching = summary.switching || (facts.isTop() && state.isInSwitchover(facts.key));
        if (facts.isTop() && (!master || isBetterMaster(facts, *master)))
            master = &facts;
        for (const KnownFinding &finding : state.findingsOf(facts.key)) {
            if (!facts.downtimed || finding.isInexcusable()) // downtime silences
                takeFinding(summary, finding, first);
        }
    }
    if (master) {
        summary.masterKey = master->key.toString();
        summary.masterTitle = master->title;
    }
    summary.recovering = isRecovering(state, cluster);
    if (isReadinessOutdated(summary))
        summary.readiness.reset();
    if (state.isAssessed)
        takeAssessment(summary, state);
    return summary;
}

} // namespace baton
