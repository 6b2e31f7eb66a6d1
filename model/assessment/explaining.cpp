// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/explaining.h"

#include "model/analysis/analyzer.h"
#include "model/assessment/explainedrepairs.h"
#include "model/doctor/doctor.h"
#include "model/membership/relatives.h"
#include "model/planning/changes/changes.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/repair/repairneeds.h"
#include "model/topology/drainedservers.h"
#include "model/topology/fedmasters.h"

#include <algorithm>

namespace baton {

namespace {

bool isRoot(const Cluster &cluster, const Server &server)
{
    return server.instance.replication.master.host.isEmpty() || server.depth == 0 || isFedMaster(cluster, server);
}

/// Adds a gate, or replaces the one of the same kind.
void put(QList<GateState> &gates, const GateState &set)
{
    const auto known =
        std::find_if(gates.begin(), gates.end(), [&set](const GateState &each) { return each.gate == set.gate; });
    if (known == gates.end())
        gates.append(set);
    else
        *known = set;
}

GateState downtimeGate(const Marks &marks)
{
    if (!marks.downtime)
        return {Gate::Downtimed, true, {}, {}};
    return {Gate::Downtimed, false,
            Phrase(u"in downtime until %1: %2").arg(toSqlText(marks.downtime->end), marks.downtime->reason),
            QStringLiteral("end-downtime")};
}

GateState leaderGate(const NodeFacts &node)
{
    if (node.isLeader)
        return {Gate::NotLeader, true, {}, {}};
    if (!node.noQuorum.isEmpty())
        return {Gate::NotLeader, false, Phrase(u"no-raft-quorum", {node.noQuorum}), Phrase(u"restore-quorum")};
    if (!node.healthy && !node.isUnfit)
        return {Gate::NotLeader, false,
                QStringLiteral("which node leads is not known while the backend is unavailable"),
                Phrase(u"restore-backend")};
    if (node.activeHostname.isEmpty())
        return {Gate::NotLeader, false, nobodyLeads().why, nobodyLeads().remedy};
    return {Gate::NotLeader, false, Phrase(u"this node is not the leader; %1 is").arg(node.activeHostname), {}};
}

GateState filterGate(const Server &server, const Cluster &cluster, const Policy &policy)
{
    const bool root = isRoot(cluster, server);
    const QString setting = root ? QStringLiteral("RecoverMasterClusterFilters")
                                 : QStringLiteral("RecoverIntermediateMasterClusterFilters");
    const bool named = clusterMatches(root ? policy.recoverMasterFilters : policy.recoverIntermediateMasterFilters,
                                      cluster.name, cluster.alias, cluster.formerNames);
    return {Gate::FilteredOut, named, Phrase(u"%1 does not name cluster %2").arg(setting, cluster.name),
            Phrase(u"add the cluster, its alias or \"*\" to %1").arg(setting)};
}

QList<GateState> gatesOf(const Server &server, const Cluster &cluster, const QList<FindingView> &findings,
                         const NodeFacts &node, const Policy &policy)
{
    QList<GateState> gates{
        downtimeGate(server.marks),
        {Gate::InMaintenance, !server.marks.inMaintenance, QStringLiteral("in maintenance"),
         QStringLiteral("end-maintenance")},
        leaderGate(node),
        {Gate::BackendUnavailable, node.healthy || node.isUnfit, node.why, Phrase(u"restore-backend")},
        {Gate::GloballyDisabled, !node.globallyDisabled, QStringLiteral("recoveries are disabled for all clusters"),
         QStringLiteral("enable-global-recoveries")},
        filterGate(server, cluster, policy),
        {Gate::ShadowMode, !policy.noop, QStringLiteral("Baton runs with --noop: nothing is changed"), {}}};
    const auto add = [&gates](const GateVerdict &closed) { gates.append(closedGate(closed)); };
    if (const auto pause = cluster.failoverPause())
        add(pausedBy(*pause, cluster.alias));
    if (node.brake.holds(cluster.name, cluster.formerNames))
        add(brakedBy(node.brake, cluster.alias));
    for (const FindingView &view : findings) {
        if (!view.gate.open() && view.finding.key() == server.key())
            put(gates, closedGate(view.gate));
    }
    for (GateState &gate : gates) {
        if (gate.open)
            gate.why = gate.remedy = QString();
    }
    return gates;
}

void addPreconditions(Explanation &told, const FleetFacts &all)
{
    told.wouldAccept = [fleet = all.fleet, rules = all.policy](const ChangeOrder &order) -> Status {
        BATON_CHECK(planChange(*fleet, order, *rules));
        return Done{};
    };
    const NodeFacts &node = all.node;
    const Policy &policy = *all.policy;
    told.reasonableLagSeconds = policy.reasonableLagSeconds;
    const ServerPtr root = told.cluster->master();
    told.mayAwaitPromotion = !policy.applyPromotion && root && isLostInRecovery(root->marks)
        && told.cluster->otherMasters.isEmpty() && !successorOf(*all.fleet, root->key());
    if (told.server == root && !root->observation.valid() && root->observation.contact != Contact::Never
        && !isLostInRecovery(root->marks))
        told.failover = planDeadMaster(*told.cluster, root->key(), policy, PlanPhase::Whole, {});
    told.lacksQuorum = !node.isLeader && !node.noQuorum.isEmpty();
    told.isLedByOtherNode = !told.lacksQuorum && (node.healthy || node.isUnfit) && !node.activeHostname.isEmpty();
    told.gates = gatesOf(*told.server, *told.cluster, told.findings, node, policy);
    told.blockers = blockersAt(conditionOf(node, policy.noop), *all.fleet, told.server->key());
}

/// The finding that matters most: two masters that take writes, then one that may be recovered before one that may not.
const FindingView *foremost(const QList<FindingView> &findings)
{
    const FindingView *first = nullptr;
    for (const FindingView &view : findings) {
        if (view.finding.code == AnalysisCode::TwoWriteableMasters)
            return &view;
        if (first == nullptr || (view.finding.actionable && !first->finding.actionable))
            first = &view;
    }
    return first;
}

Explanation::Stray strayOf(const ServerPtr &server, const InstanceKey &master, const FleetSnapshot &fleet,
                           const Policy &policy)
{
    const Result<Plan> rejoin = planChange(fleet, {QStringLiteral("rejoin"), server->key(), master}, policy);
    return {server, rejoin.ok() ? Status(Done{}) : rejoin.error()};
}

/// If that server was replaced, and replicates from nobody.
void addOldMaster(Explanation &told, const ServerPtr &server, const FleetSnapshot &fleet, const Policy &policy)
{
    if (!server || !isFormerMasterAlone(*server))
        return;
    told.oldMasters << strayOf(server, {}, fleet, policy);
    if (server != told.server)
        return;
    for (GateState &gate : told.gates) // it must not be recovered
        gate.remedy.clear();
}

void addReadiness(Explanation &told, const FleetFacts &all)
{
    if (const auto found = all.readiness.constFind(told.cluster->name); found != all.readiness.cend()) {
        told.protection = found->protection;
        told.readiness = *found;
        for (const Check &check : found->checks) {
            if (check.rule == kRouteRule)
                told.wrongRoutes << check.consequence;
        }
    }
    if (told.wrongRoutes.isEmpty())
        told.wrongRoutes = all.wrongRoutes.value(told.cluster->alias);
}

Explanation explainWithStrays(const ClusterPtr &cluster, const QList<ServerPtr> &strays, const FleetFacts &all)
{
    const ServerPtr master = cluster->master();
    Explanation told{true, master, cluster, all.findings(*cluster), {}};
    addReadiness(told, all);
    if (const FindingView *first = foremost(told.findings)) {
        if (const ServerPtr subject = cluster->find(first->finding.key()))
            told.server = subject;
    }
    if (told.server)
        addPreconditions(told, all);
    for (const ServerPtr &server : cluster->servers + strays) {
        if (hasOwnDowntime(server->marks) || isExcusedByDrain(*server)
            || hostMatches(all.policy->problemIgnoreHosts, server->key()))
            told.silenced << server->key();
    }
    told.drainProblems = all.drainProblems.value(cluster->name);
    addOldMaster(told, master, *all.fleet, *all.policy);
    for (const ServerPtr &server : strays) {
        // Baton advises the host //none to an operator who gives an old master its replication account.
        const bool hasSource = server->instance.isReplica() && server->instance.replication.master.host != u"//none";
        const bool wasMaster = cluster->formerNames.contains(server->key().toString()) && !hasSource;
        if (wasMaster || isFormerMasterAlone(*server))
            told.oldMasters << strayOf(server, {}, *all.fleet, *all.policy);
        else if (master)
            told.lostReplicas << strayOf(server, master->key(), *all.fleet, *all.policy);
    }
    told.repairs = repairsToExplain(cluster->servers + strays, all);
    return told;
}

} // namespace

const NodeFacts &healthyLeader()
{
    static const NodeFacts leader = [] {
        NodeFacts node;
        node.healthy = node.isLeader = true;
        return node;
    }();
    return leader;
}

FleetFacts fleetFactsOf(const FleetPtr &fleet, const Policy &policy, Mono now)
{
    const auto kept = std::make_shared<const Policy>(policy);
    const auto findings = [kept, now](const Cluster &cluster) {
        QList<FindingView> views;
        for (const Finding &finding : analyze(cluster, {*kept, {}}, now))
            views.append({finding, admit(finding, {}, *kept, now)});
        return views;
    };
    FleetFacts all{fleet, healthyLeader(), kept, findings};
    for (const ClusterPtr &cluster : fleet->clusters) {
        if (const std::optional<Readiness> readiness = readinessOf(*cluster, {}, policy, now))
            all.readiness.insert(cluster->name, *readiness);
    }
    return all;
}

Explanation explainServer(const ClusterPtr &cluster, const InstanceKey &key, const FleetFacts &all)
{
    Explanation told{false, cluster->find(key), cluster, all.findings(*cluster), {}};
    told.findings.removeIf([&key](const FindingView &view) { return view.finding.key() != key; });
    if (told.server == cluster->master())
        addReadiness(told, all);
    addPreconditions(told, all);
    addOldMaster(told, told.server, *all.fleet, *all.policy);
    told.repairs = repairsToExplain({told.server}, all);
    return told;
}

Explanation explainCluster(const ClusterPtr &cluster, const FleetFacts &all)
{
    const ClusterPtr home = homeOf(*all.fleet, cluster);
    const ClusterPtr tree = hasChosenAlias(*cluster) && !hasChosenAlias(*home) ? home : cluster;
    return explainWithStrays(withAliasOfCluster(*all.fleet, tree), serversApart(*all.fleet, tree), all);
}

QList<Explanation> explainFleet(const FleetFacts &all)
{
    QList<Explanation> explanations;
    for (const ClusterPtr &cluster : all.fleet->clusters) {
        if (homeOf(*all.fleet, cluster) == cluster)
            explanations << explainCluster(cluster, all);
    }
    return explanations;
}

GateVerdict nobodyLeads()
{
    return {Gate::NotLeader, QStringLiteral("no node is the leader"), QStringLiteral("start the service"),
            Duration::zero()};
}

AnalysisCode recoveryMeant(const Explanation &explanation)
{
    for (const FindingView &view : explanation.findings) {
        if (explanation.server && view.finding.actionable && view.finding.key() == explanation.server->key())
            return view.finding.code;
    }
    const bool root = !explanation.server || isRoot(*explanation.cluster, *explanation.server);
    return root ? AnalysisCode::DeadMaster : AnalysisCode::DeadIntermediateMaster;
}

QList<GateState> gatesWithRecord(const Explanation &explanation, const OpenItems &history)
{
    QList<GateState> gates = explanation.gates;
    if (gates.isEmpty())
        return gates;
    const auto &blocking = history.blocking;
    const auto isKnown = [&gates](Gate gate) {
        return std::any_of(gates.cbegin(), gates.cend(), [gate](const GateState &each) { return each.gate == gate; });
    };
    if (!isKnown(Gate::RecoveryInProgress)) {
        const bool runs = blocking && blocking->open;
        gates.append({Gate::RecoveryInProgress, !runs,
                      runs ? Phrase(u"recovery %1 has not ended").arg(blocking->uid) : Phrase(),
                      runs ? QStringLiteral("wait for it; mark it as handled when no node works on it") : QString()});
    }
    if (!isKnown(Gate::AntiFlapping)) {
        const bool blocks = blocking && !blocking->open;
        const GateVerdict verdict =
            blocks ? blockedBy(blocking->uid, explanation.cluster->name, blocking->left) : GateVerdict{};
        gates.append({Gate::AntiFlapping, !blocks, verdict.why, verdict.remedy});
    }
    return gates;
}

} // namespace baton
