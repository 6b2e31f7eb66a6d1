// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/state/facts.h"

namespace baton {

using namespace ui;

Severity::Value severityOf(const KnownFinding &finding)
{
    if (finding.isInexcusable())
        return Severity::Critical;
    if (finding.downtimed || finding.onlyStructure())
        return Severity::Notice;
    const bool grave = finding.actionable || finding.code.startsWith(u"Unreachable") || finding.code.startsWith(u"Dead")
        || finding.code.startsWith(u"All");
    return grave ? Severity::Critical : Severity::Warning;
}

namespace {

void count(ClusterSummary &summary, const ServerFacts &facts)
{
    ++summary.serverCount;
    summary.downtimedCount += facts.downtimed;
    summary.problemCount += facts.severity > Severity::Notice;
    summary.severity = std::max(summary.severity, facts.severity);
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

void takeFinding(ClusterSummary &summary, const KnownFinding &finding, Severity::Value &worst)
{
    const Severity::Value severity = severityOf(finding);
    summary.severity = std::max(summary.severity, severity);
    if (!summary.codeFrom.isEmpty() && severity <= worst)
        return;
    worst = severity;
    summary.codeFrom = finding.key.toString();
    summary.code = finding.mainCode();
    summary.sentence = finding.sentence;
    summary.gate = finding.gate;
    summary.gateWhy = finding.gateWhy;
    summary.gateWhySaid = finding.gateWhySaid;
}

bool isSilentlyUnhealthy(const ServerFacts &facts)
{
    return facts.state != ServerState::Ok && facts.severity <= Severity::Notice;
}

/// The worst obstacle of a cluster that is not ready.
Obstacle::Value obstacleAmong(const QVariantList &blockers)
{
    Obstacle::Value found = Obstacle::SwitchedOff;
    for (const QVariant &blocker : blockers) {
        const auto gate = valueOf(blocker.toMap()[QStringLiteral("gate")].toString(), ui::Gate::Other);
        if (gate == ui::Gate::GloballyDisabled)
            continue;
        if (gate == ui::Gate::Paused)
            return Obstacle::Paused;
        if (gate == ui::Gate::FailoverBrake)
            return Obstacle::Braked;
        if (gate != ui::Gate::AntiFlapping)
            return Obstacle::NoSuccessor;
        found = Obstacle::HeldByRecovery;
    }
    return blockers.isEmpty() ? Obstacle::NoSuccessor : found;
}

Obstacle::Value obstacleOf(const FleetState &state, const ClusterSummary &summary,
                           const QHash<InstanceKey, ServerFacts> &members)
{
    const auto hasReplicas = [](const ServerFacts &facts) { return facts.replicaCount > 0; };
    const auto takesWrites = [](const ServerFacts &facts) {
        return facts.isTop() && !facts.readOnly && facts.state < ServerState::Hanging
            && facts.state != ServerState::Offline;
    };
    // A master that replicates from a server elsewhere may be read-only on purpose: all writes can come from there.
    const auto isFed = [](const ServerFacts &facts) {
        return facts.role == ServerRole::Master && !facts.master.isEmpty();
    };
    const auto isInGroup = [](const ServerFacts &facts) { return !facts.group.isEmpty(); };
    const auto isSwitching = [&state](const ServerFacts &facts) {
        return facts.isTop() && state.isInSwitchover(facts.key);
    };
    const bool isGroup = std::any_of(members.begin(), members.end(), isInGroup);
    if (std::any_of(members.begin(), members.end(), isSwitching))
        return Obstacle::Switchover;
    if (!isGroup && std::none_of(members.begin(), members.end(), hasReplicas))
        return members.size() > 1 ? Obstacle::NoSuccessor : Obstacle::None;
    if (std::none_of(members.begin(), members.end(), takesWrites)
        && std::none_of(members.begin(), members.end(), isFed))
        return Obstacle::NoWriter;
    if (summary.readiness && !summary.readiness->ready)
        return obstacleAmong(summary.readiness->blockers);
    if (summary.readiness)
        return summary.readiness->lacksProtection ? Obstacle::Unprotected : Obstacle::None;
    // A replication group elects its own master.
    return isGroup ? Obstacle::None : Obstacle::NotTold;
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
    return !saysSo && (summary.recovering || summary.obstacle == Obstacle::Switchover);
}

void takeAssessment(ClusterSummary &summary, const FleetState &state)
{
    const QList<QJsonObject> problems = state.problemsOf(summary.name);
    summary.problem = problems.value(0);
    const auto cause = std::ranges::find_if(problems, [&problems](const QJsonObject &one) {
        return one[u"servers"][0] == problems.first()[u"servers"][0]
            && (one[u"action"].isObject() || one[u"commands"][0].isObject());
    });
    summary.cause = cause == problems.cend() ? summary.problem : *cause;
    summary.problemCount = int(problems.size());
    summary.severity = problems.isEmpty() ? Severity::Ok : severityOf(summary.problem);
    if (summary.obstacle != Obstacle::Switchover)
        summary.obstacle = state.assessments.contains(summary.name) ? Obstacle::None : Obstacle::NotTold;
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
    if (const auto readiness = state.readiness.constFind(cluster); readiness != state.readiness.cend()) {
        summary.readiness = *readiness;
        if (const KnownServerPtr successor = state.find(readiness->successorKey))
            summary.successorTitle = titleOf(*successor);
    }
    const ServerFacts *master = nullptr;
    Severity::Value worst = Severity::Ok;
    for (const ServerFacts &facts : members) {
        count(summary, facts);
        if (facts.isTop() && (!master || isBetterMaster(facts, *master)))
            master = &facts;
        for (const KnownFinding &finding : state.findingsOf(facts.key)) {
            if (!facts.downtimed || finding.isInexcusable()) // downtime silences
                takeFinding(summary, finding, worst);
        }
    }
    if (master) {
        summary.masterKey = master->key.toString();
        summary.masterTitle = master->title;
    }
    summary.recovering = isRecovering(state, cluster);
    summary.obstacle = obstacleOf(state, summary, members);
    if (isReadinessOutdated(summary))
        summary.readiness.reset();
    if (summary.readiness && summary.readiness->statement.value(u"level").toString() == u"critical")
        summary.severity = Severity::Critical;
    if (std::any_of(members.begin(), members.end(), isSilentlyUnhealthy))
        summary.obstacle = std::max(summary.obstacle, Obstacle::Degraded);
    if (state.isAssessed)
        takeAssessment(summary, state);
    return summary;
}

} // namespace baton
