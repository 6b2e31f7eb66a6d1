// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"
#include "model/doctor/doctor.h"
#include "model/json/instancejson.h"
#include "model/readiness/readiness.h"
#include "model/topology/fedmasters.h"
#include "server/cli/commands/climarks.h"
#include "server/cli/commands/command.h"
#include "server/cli/output/jsonoutput.h"
#include "server/config/settings.h"
#include "server/usecases/explain/analysing.h"
#include "server/usecases/history/records.h"
#include "server/usecases/json/recordjson.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// The fleet and its analysis from the backend, judged as the leading node would judge them.
class StoredView final : public FleetView
{
public:
    StoredView(const StoredFleet &stored, const Policy &policy, const NodeFacts &leader, StoredAssessments leaders,
               QList<Readiness> readiness)
        : m_stored(stored)
        , m_policy(policy)
        , m_leaders(std::move(leaders))
        , m_readiness(std::move(readiness))
    {
        m_context.isLeader = leader.isLeader;
        m_context.globallyDisabled = leader.globallyDisabled;
        m_context.brake = leader.brake;
    }

    FleetPtr fleet() const override { return m_stored.fleet; }
    QList<FindingView> findings(const QString &clusterName) const override
    {
        AnalysisContext analysis;
        analysis.policy = m_policy;
        QList<FindingView> views;
        const ClusterPtr cluster = m_stored.fleet->clusters.value(clusterName);
        for (const Finding &finding : cluster ? analyze(*cluster, analysis, m_stored.now) : QList<Finding>()) {
            GateVerdict gate = admit(finding, m_context, m_policy, m_stored.now);
            if (gate.gate == Gate::NotLeader) // m_context.isLeader is false only when no node leads
                gate = nobodyLeads();
            views.append({finding, gate});
        }
        return cluster ? withStoredFindings(views, *cluster, m_leaders, m_policy) : views;
    }
    QList<Readiness> readiness() const override { return m_readiness; }

private:
    const StoredFleet &m_stored;
    const Policy &m_policy;
    const StoredAssessments m_leaders;
    const QList<Readiness> m_readiness;
    GateContext m_context;
};

/// The node that would recover: the one that holds the lease. Without a lease no node does.
Result<NodeFacts> leadingNode(const CommandContext &context)
{
    NodeFacts node;
    node.healthy = true; // it answered just now
    BATON_TRY(active, NodeTable(context.database).active());
    if (active && context.stored.wallNow - active->lastSeen <= NodeTable::kLease) {
        node.isLeader = true;
        node.activeHostname = active->host;
    }
    BATON_TRY(disabled, CliMarks(context).book().globalRecoveriesDisabled());
    node.globallyDisabled = disabled;
    BATON_TRY(brake, CliMarks(context).book().failoverBrake());
    node.brake = brake;
    return node;
}

Result<Explanation> explanationOf(const CommandContext &context, const Analysing &analysing, const NodeFacts &node)
{
    const Policy &policy = context.settings.policy;
    if (context.arguments.alias.isEmpty()) {
        BATON_TRY(server, knownInstance(context));
        return analysing.explain(server->key(), node, policy);
    }
    BATON_TRY(cluster, neededCluster(context));
    return analysing.explain(cluster->name, node, policy);
}

/// The clusters that are meant; all where none is named.
Result<QList<ClusterPtr>> clustersMeant(const CommandContext &context)
{
    if (context.arguments.alias.isEmpty() && !context.instance) {
        QList<ClusterPtr> all;
        for (const ClusterPtr &cluster : context.fleet().clusters)
            all << withFedTrees(cluster);
        std::sort(all.begin(), all.end(), [](const auto &one, const auto &other) { return one->name < other->name; });
        return all;
    }
    BATON_TRY(cluster, neededCluster(context));
    return withFedTrees(cluster);
}

/// Earlier recoveries of a master that is dead.
Result<QList<Recovery>> attemptsToReplace(const ServerPtr &master, const CommandContext &context)
{
    if (!master || master->observation.valid())
        return QList<Recovery>{};
    return RecoveryQuestions(context.database).ofServer(master->key());
}

void printReadiness(const CommandContext &context, Readiness told, const QList<Check> &checks, JsonWriter &json)
{
    if (context.json) {
        told.checks = withoutRepeats(checks, told);
        writeReadiness(json, told);
        return;
    }
    context.out << toText(told) << u'\n';
    for (const QString &line : told.protection.isWanted() ? protectionLines(told.protection) : QStringList())
        context.out << line << u'\n';
    if (!told.ready()) // its text has no warnings then
        told.warnings.clear();
    for (const QString &line : checkLines(withoutRepeats(checks, told)))
        context.out << line << u'\n';
}

void adoptBlockers(Readiness &told, const Server &master, const QList<FindingView> &leaders)
{
    for (GateVerdict &blocker : told.blockers) {
        if (blocker.gate == Gate::NotLeader)
            blocker = nobodyLeads();
    }
    // The leader knows more of a dead master than the backend's rows show, such as what it had written and when.
    for (const FindingView &view : leaders) {
        if (view.finding.key() == told.master && view.gate.gate == Gate::NoCandidate && told.ready()
            && !master.observation.valid())
            told.blockers << view.gate;
    }
}

/// Of the clusters that are meant, each with all checks that the leader has stored.
Result<QList<Readiness>> storedReadiness(const CommandContext &context)
{
    BATON_TRY(node, leadingNode(context));
    BATON_TRY(leaders, assessmentsOfLeader(context));
    const Rehearsal rehearsal = leaders.value({}).rehearsal;
    BATON_TRY(clusters, clustersMeant(context));
    BATON_TRY(standing, RecoveryTable(context.database).standing());
    const Policy &policy = context.settings.policy;
    BATON_TRY(protection, loadProtection(context.database, context.stored, policy));
    QList<Readiness> all;
    for (const ClusterPtr &cluster : clusters) {
        GateContext gates;
        gates.isLeader = node.isLeader;
        gates.globallyDisabled = node.globallyDisabled;
        gates.brake = node.brake;
        heldUpBy(standing, *cluster, policy.recoveryBlock, context.stored.wallNow, gates);
        BATON_TRY(attempts, attemptsToReplace(cluster->master(), context));
        auto told = readinessOf(*cluster, gates, policy, context.stored.now, rehearsal, attempts);
        if (!told)
            continue;
        adoptProtection(*told, protection.value(cluster->name, told->protection));
        adoptBlockers(*told, *cluster->master(), leaders.value(cluster->name).findings);
        told->checks = leaders.value(cluster->name).checks;
        all << *told;
    }
    return all;
}

Status readiness(const CommandContext &context)
{
    BATON_TRY(all, storedReadiness(context));
    int notReady = 0;
    JsonWriter json;
    json.beginArray();
    for (const Readiness &told : std::as_const(all)) {
        notReady += told.ready() ? 0 : 1;
        printReadiness(context, told, told.checks, json);
    }
    json.endArray();
    if (context.json)
        *context.json = json.take();
    if (notReady == 0)
        return Done{};
    const QString text = notReady == 1 ? u"1 cluster is not ready"_s : u"%1 clusters are not ready"_s.arg(notReady);
    return Error{ErrorCode::Conflict, text, 0};
}

Status explain(const CommandContext &context)
{
    BATON_TRY(node, leadingNode(context));
    const Policy &policy = context.settings.policy;
    BATON_TRY(leaders, assessmentsOfLeader(context));
    if (context.arguments.alias.isEmpty())
        BATON_CHECK(knownInstance(context));
    BATON_TRY(forecasts, storedReadiness(context));
    const StoredView view(context.stored, policy, node, leaders, forecasts);
    const Clusters clusters(view, policy);
    const Analysing analysing(view, clusters);
    BATON_TRY(told, explanationOf(context, analysing, node));
    const InstantClock clock(context.stored);
    BATON_TRY(history, Records(context.database, clock).historyOf(told, policy.recoveryBlock));
    if (context.json) {
        const WireContext wire = wireContext(context);
        const QByteArray instance = told.server ? toJson(*told.server, wire) : QByteArray();
        JsonWriter out;
        writeExplanation(out, told, history, clusters.info(*told.cluster), instance, wire);
        return printJson(context, out.take());
    }
    context.out << explanationText(told, history, context.stored.now);
    return Done{};
}

} // namespace

Result<StoredAssessments> assessmentsOfLeader(const CommandContext &context)
{
    BATON_TRY(node, leadingNode(context));
    return node.isLeader ? loadAssessments(context.database) : StoredAssessments();
}

QList<CommandFunction> explainCommands()
{
    return {{"readiness", readiness}, {"explain", explain}};
}

} // namespace baton
