// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/explain/explaining.h"

#include "model/doctor/doctor.h"
#include "model/planning/changes/changes.h"
#include "model/planning/repair/repairneeds.h"
#include "model/topology/fedmasters.h"
#include "model/topology/skippedtransactions.h"
#include "server/recovery/findingviews.h"
#include "server/usecases/admitting.h"
#include "server/usecases/assessment/assess.h"
#include "server/usecases/explain/analysing.h"
#include "server/usecases/explain/explainedrepairs.h"
#include "server/usecases/explain/notedfindings.h"
#include "server/usecases/explain/replicationtrouble.h"
#include "server/usecases/explain/strayservers.h"

#include <algorithm>

namespace baton {

namespace {

constexpr QStringView kNothingWrong = u"Nothing is wrong";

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
            QStringLiteral("in downtime until %1: %2").arg(toSqlText(marks.downtime->end), marks.downtime->reason),
            QStringLiteral("end-downtime")};
}

GateState leaderGate(const NodeFacts &node)
{
    if (node.isLeader)
        return {Gate::NotLeader, true, {}, {}};
    if (!node.noQuorum.isEmpty())
        return {Gate::NotLeader, false, QStringLiteral("no raft quorum: %1").arg(node.noQuorum),
                toText(say("restore-quorum"))};
    if (!node.healthy && !node.isUnfit)
        return {Gate::NotLeader, false,
                QStringLiteral("which node leads is not known while the backend is unavailable"),
                QStringLiteral("restore the backend database")};
    if (node.activeHostname.isEmpty())
        return {Gate::NotLeader, false, nobodyLeads().why, nobodyLeads().remedy};
    return {Gate::NotLeader, false, QStringLiteral("this node is not the leader; %1 is").arg(node.activeHostname), {}};
}

GateState filterGate(const Server &server, const Cluster &cluster, const Policy &policy)
{
    const bool root = isRoot(cluster, server);
    const QString setting = root ? QStringLiteral("RecoverMasterClusterFilters")
                                 : QStringLiteral("RecoverIntermediateMasterClusterFilters");
    const bool named = clusterMatches(root ? policy.recoverMasterFilters : policy.recoverIntermediateMasterFilters,
                                      cluster.name, cluster.alias, cluster.formerNames);
    return {Gate::FilteredOut, named, QStringLiteral("%1 does not name cluster %2").arg(setting, cluster.name),
            QStringLiteral("add the cluster, its alias or \"*\" to %1").arg(setting)};
}

QList<GateState> gatesOf(const Server &server, const Cluster &cluster, const QList<FindingView> &findings,
                         const NodeFacts &node, const Policy &policy)
{
    QList<GateState> gates{
        downtimeGate(server.marks),
        {Gate::InMaintenance, !server.marks.inMaintenance, QStringLiteral("in maintenance"),
         QStringLiteral("end-maintenance")},
        leaderGate(node),
        {Gate::BackendUnavailable, node.healthy || node.isUnfit, node.why,
         QStringLiteral("restore the backend database")},
        {Gate::GloballyDisabled, !node.globallyDisabled, QStringLiteral("recoveries are disabled for all clusters"),
         QStringLiteral("enable-global-recoveries")},
        filterGate(server, cluster, policy),
        {Gate::ShadowMode, !policy.noop, QStringLiteral("Baton runs with --noop: nothing is changed"), {}}};
    const auto add = [&gates](const GateVerdict &closed) {
        gates.append({closed.gate, false, closed.why, closed.remedy});
    };
    if (const auto pause = cluster.failoverPause())
        add(pausedBy(*pause, cluster.alias));
    if (node.brake.holds(cluster.name, cluster.formerNames))
        add(brakedBy(node.brake, cluster.alias));
    for (const FindingView &view : findings) {
        if (!view.gate.open() && view.finding.key() == server.key())
            put(gates, {view.gate.gate, false, view.gate.why, view.gate.remedy});
    }
    for (GateState &gate : gates) {
        if (gate.open)
            gate.why = gate.remedy = QString();
    }
    return gates;
}

void addPreconditions(Explanation &told, const FleetSnapshot &fleet, const NodeFacts &node, const Policy &policy)
{
    told.reasonableLagSeconds = policy.reasonableLagSeconds;
    told.lacksQuorum = !node.isLeader && !node.noQuorum.isEmpty();
    told.isLedByOtherNode = !told.lacksQuorum && (node.healthy || node.isUnfit) && !node.activeHostname.isEmpty();
    told.gates = gatesOf(*told.server, *told.cluster, told.findings, node, policy);
    told.blockers = blockersAt(conditionOf(node, policy.noop), fleet, told.server->key());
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

/// Why one replica, or those of a cluster, do not replicate; of many only the first few are told.
QString stoppedReplicas(const Explanation &told)
{
    constexpr qsizetype kMostTold = 3;
    QStringList troubles;
    for (const ServerPtr &server : told.ofCluster ? told.cluster->servers : QList<ServerPtr>{told.server}) {
        if (const QString trouble = server ? replicationTrouble(*server) : QString(); !trouble.isEmpty())
            troubles << trouble;
    }
    const qsizetype more = troubles.size() - kMostTold;
    if (more > 0)
        troubles = troubles.first(kMostTold) << QStringLiteral("%1 more do not replicate.").arg(more);
    return troubles.join(u' ');
}

Explanation::Stray strayOf(const ServerPtr &server, const InstanceKey &master, const FleetSnapshot &fleet,
                           const Policy &policy)
{
    const Result<Plan> rejoin = planChange(fleet, {QStringLiteral("rejoin"), server->key(), master}, policy);
    return {server, rejoin.ok() ? QString() : rejoin.error().message};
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

QString detachedServers(const Explanation &told)
{
    QStringList sentences;
    for (const auto &[server, whyNoRejoin] : told.oldMasters) {
        const QString name = server->key().toString();
        if (isPartlyRebuilt(*server))
            sentences << QStringLiteral("The old master %1").arg(skippedText(*server));
        else if (!server->observation.valid())
            sentences
                << QStringLiteral("The old master %1 does not respond, so it is not known to be read-only").arg(name);
        else if (!server->instance.readOnly)
            sentences << QStringLiteral("The old master %1 is still writable: explain -i %1").arg(name);
        else if (!whyNoRejoin.isEmpty())
            sentences << QStringLiteral("The old master %1 is detached, and cannot rejoin: %2").arg(name, whyNoRejoin);
        else
            sentences << QStringLiteral("The old master %1 is detached, and gets no writes: rejoin -i %1").arg(name);
    }
    for (const Explanation::Stray &lost : told.lostReplicas)
        sentences << QStringLiteral("The replica %1 was lost in a failover").arg(lost.server->key().toString());
    return sentences.join(QStringLiteral(". "));
}

/// What the analysis has no code for.
QString troubleOfCluster(const Explanation &told)
{
    const Protection protection = told.protection.value_or(Protection());
    QStringList sentences{told.wrongRoutes.value(0), stoppedReplicas(told), detachedServers(told)};
    for (const Explanation::Repair &repair : told.repairs)
        sentences.insert(1, repair.problem);
    if (protection.isWanted() && protection.state != ProtectionState::Protected)
        sentences.prepend(QStringLiteral("The cluster is %1: %2.").arg(stateText(protection), protection.why));
    if (protection.commitsWait)
        sentences.prepend(QStringLiteral("Commits on the master wait, because no replica acknowledges them."));
    sentences.removeAll(QString());
    if (sentences.isEmpty() && told.ofCluster && told.cluster->servers.size() == 1 && told.server)
        return QStringLiteral("%1 has no replica that could take over.").arg(told.server->key().toString());
    return sentences.join(u' ');
}

void addReadiness(Explanation &told, const QList<Readiness> &all)
{
    const auto found = std::ranges::find(all, told.cluster->name, &Readiness::clusterName);
    if (found == all.cend())
        return;
    told.protection = found->protection;
    told.readiness = *found;
    for (const Check &check : found->checks) {
        if (check.rule == kRouteRule)
            told.wrongRoutes << check.consequence;
    }
}

QString summaryOf(const Explanation &told)
{
    const FindingView *first = foremost(told.findings);
    const QString about = told.ofCluster && first ? first->finding.key().toString() + QStringLiteral(": ") : QString();
    if (first)
        return QStringLiteral("%1%2 %3").arg(about, first->finding.description, verdictText(*first));
    if (const Contact contact = told.server ? told.server->observation.contact : Contact::Answered;
        contact != Contact::Answered) {
        const QString key = told.server->key().toString();
        const QString &error = told.server->observation.errorText;
        if (contact == Contact::Never && !error.isEmpty())
            return QStringLiteral("%1 has not been asked yet: %2").arg(key, error);
        return contact == Contact::Never ? QStringLiteral("%1 has not been asked yet.").arg(key)
            : error.isEmpty()            ? QStringLiteral("%1 does not respond.").arg(key)
                                         : QStringLiteral("%1 does not respond: %2").arg(key, error);
    }
    if (const QString trouble = troubleOfCluster(told); !trouble.isEmpty())
        return trouble;
    return told.ofCluster ? QStringLiteral("%1 in cluster %2.").arg(kNothingWrong, told.cluster->name)
                          : QStringLiteral("%1 with %2.").arg(kNothingWrong, told.server->key().toString());
}

/// What the explanations of all clusters are made from.
struct Survey {
    const FleetView &view;
    const NodeFacts &node;
    const Policy &policy;
    FleetPtr fleet = view.fleet();
    QList<Readiness> readiness = view.readiness();
    QHash<QString, QList<ServerPtr>> strays = strayServers(*fleet);
};

Explanation explainCluster(const ClusterPtr &cluster, const Survey &all)
{
    const ServerPtr master = cluster->master();
    Explanation told{true, master, cluster, withAdditionalViews(all.view.findings(cluster->name)), {}, {}};
    addReadiness(told, all.readiness);
    if (const FindingView *first = foremost(told.findings)) {
        if (const ServerPtr subject = cluster->find(first->finding.key()))
            told.server = subject;
    }
    if (told.server)
        addPreconditions(told, *all.fleet, all.node, all.policy);
    for (const ServerPtr &server : cluster->servers) {
        if (hasOwnDowntime(server->marks) || hostMatches(all.policy.problemIgnoreHosts, server->key()))
            told.silenced << server->key();
    }
    addOldMaster(told, master, *all.fleet, all.policy);
    const QList<ServerPtr> strays = all.strays.value(cluster->name);
    for (const ServerPtr &server : strays) {
        const bool wasMaster = cluster->formerNames.contains(server->key().toString()) && !server->instance.isReplica();
        if (wasMaster || isFormerMasterAlone(*server))
            told.oldMasters << strayOf(server, {}, *all.fleet, all.policy);
        else if (master)
            told.lostReplicas << strayOf(server, master->key(), *all.fleet, all.policy);
    }
    told.repairs =
        repairsToExplain(cluster->servers + strays, *all.fleet, conditionOf(all.node, all.policy.noop), all.policy);
    told.summary = summaryOf(told);
    return told;
}

} // namespace

Result<Explanation> Analysing::explain(const InstanceKey &key, const NodeFacts &node, const Policy &policy) const
{
    BATON_TRY(cluster, m_clusters.byMember(key));
    Explanation told{false, cluster->find(key), cluster, ofInstance(key), {}, {}};
    if (told.server == cluster->master())
        addReadiness(told, m_fleet.readiness());
    addPreconditions(told, *m_fleet.fleet(), node, policy);
    addOldMaster(told, told.server, *m_fleet.fleet(), policy);
    told.repairs = repairsToExplain({told.server}, *m_fleet.fleet(), conditionOf(node, policy.noop), policy);
    told.summary = summaryOf(told);
    return told;
}

Result<Explanation> Analysing::explain(const QString &hint, const NodeFacts &node, const Policy &policy) const
{
    BATON_TRY(cluster, m_clusters.byHint(hint));
    return explainCluster(cluster, {m_fleet, node, policy});
}

QList<Explanation> Analysing::explainAll(const NodeFacts &node, const Policy &policy) const
{
    const Survey all{m_fleet, node, policy};
    QSet<InstanceKey> strays;
    for (const QList<ServerPtr> &servers : all.strays) {
        for (const ServerPtr &server : servers)
            strays << server->key();
    }
    const auto isStray = [&strays](const ServerPtr &server) { return strays.contains(server->key()); };
    QList<Explanation> explanations;
    for (const ClusterPtr &cluster : all.fleet->clusters) {
        if (all.strays.contains(cluster->name) || !std::ranges::all_of(cluster->servers, isStray))
            explanations << explainCluster(cluster, all);
    }
    return explanations;
}

QString summaryWithRecord(const Explanation &explanation, const StandingHistory &history)
{
    QStringList sentences;
    for (const ClusterProblem &problem : recordedProblems(*explanation.cluster, history))
        sentences << toText(problem.what);
    if (sentences.isEmpty() || !explanation.summary.startsWith(kNothingWrong))
        sentences.prepend(explanation.summary);
    return sentences.join(u' ');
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

QList<GateState> gatesWithRecord(const Explanation &explanation, const StandingHistory &history)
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
                      runs ? QStringLiteral("recovery %1 has not ended").arg(blocking->uid) : QString(),
                      runs ? QStringLiteral("wait for it; acknowledge it when no node works on it") : QString()});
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
