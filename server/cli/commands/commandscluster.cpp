// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"
#include "model/json/findingjson.h"
#include "model/text/printable.h"
#include "model/text/textwidth.h"
#include "model/topology/topologytext.h"
#include "server/cli/commands/command.h"
#include "server/cli/output/jsonoutput.h"
#include "server/config/settings.h"
#include "server/store/tables/topologyhistory.h"
#include "server/usecases/clusters.h"

#include <algorithm>
#include <tuple>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// Every cluster, by name.
QList<ClusterPtr> sortedClusters(const FleetSnapshot &fleet)
{
    QList<ClusterPtr> clusters = fleet.clusters.values();
    std::sort(clusters.begin(), clusters.end(), [](const auto &a, const auto &b) { return a->name < b->name; });
    return clusters;
}

Status clusters(const CommandContext &context)
{
    QStringList names;
    for (const ClusterPtr &cluster : sortedClusters(context.fleet()))
        names << cluster->name;
    if (context.json)
        return printStrings(context, names);
    context.out << names.join(u'\n') << u'\n';
    return Done{};
}

Status clustersAlias(const CommandContext &context)
{
    if (context.json) {
        return printJson(
            context, jsonList(sortedClusters(context.fleet()), [&context](JsonWriter &out, const ClusterPtr &cluster) {
                write(out, clusterInfo(*cluster, context.settings.policy));
            }));
    }
    for (const ClusterPtr &cluster : sortedClusters(context.fleet()))
        context.out << cluster->name << u'\t' << printable(cluster->alias.isEmpty() ? cluster->name : cluster->alias)
                    << u'\n';
    return Done{};
}

Status allClustersMasters(const CommandContext &context)
{
    QList<ServerPtr> masters;
    for (const ClusterPtr &cluster : sortedClusters(context.fleet())) {
        const Result<ServerPtr> master = knownMaster(*cluster);
        if (master.ok() && !master.value()->instance.readOnly)
            masters << *master;
    }
    print(context, masters);
    return Done{};
}

/// The newest snapshot whose time matches -pattern; names only.
Result<QString> drawPast(const CommandContext &context, const Cluster &cluster)
{
    const QRegularExpression pattern(context.arguments.pattern);
    if (!pattern.isValid()) {
        return Error{ErrorCode::InvalidArgument,
                     u"-pattern is not a regular expression: %1"_s.arg(pattern.errorString())};
    }
    BATON_TRY(past, TopologyHistory(context.database).near(pattern, cluster.name));
    const ClusterPtr then = fleetOf(past)->clusters.value(cluster.name);
    return then ? drawTopologyNames(*then) : QString();
}

QString inOneColumn(const QString &text)
{
    QList<QStringList> rows;
    for (const QString &line : text.split(u'\n'))
        rows << QStringList(line);
    return tabulate(rows, {}).join(u'\n');
}

Status draw(const CommandContext &context, decltype(&drawTopology) drawing)
{
    BATON_TRY(cluster, chosenCluster(context));
    QString text;
    if (cluster && !context.arguments.pattern.isEmpty()) {
        BATON_TRY(past, drawPast(context, *cluster));
        // A snapshot has only names, so its table is one column, as wide as its widest cell.
        text = drawing == drawTopologyTabulated ? inOneColumn(past) : past;
    } else if (cluster) {
        text = drawing(*cluster, context.settings.policy, context.stored.now, context.stored.wallNow);
    }
    return printString(context, text);
}

Status topology(const CommandContext &context)
{
    return draw(context, drawTopology);
}

Status topologyTabulated(const CommandContext &context)
{
    return draw(context, drawTopologyTabulated);
}

Status topologyTags(const CommandContext &context)
{
    return draw(context, drawTopologyTags);
}

/// One property of a cluster; in JSON, all that cluster-info returns.
Status printOfCluster(const CommandContext &context, const ClusterPtr &cluster, const QString &property)
{
    if (context.json)
        return printJson(context,
                         cluster ? toJson(clusterInfo(*cluster, context.settings.policy)) : QByteArray("null"));
    return printString(context, property);
}

Status whichCluster(const CommandContext &context)
{
    BATON_TRY(cluster, chosenCluster(context));
    return printOfCluster(context, cluster, cluster ? cluster->name : QString());
}

Status whichClusterAlias(const CommandContext &context)
{
    BATON_TRY(cluster, neededCluster(context));
    return printOfCluster(context, cluster, printable(cluster->alias.isEmpty() ? cluster->name : cluster->alias));
}

Status whichClusterDomain(const CommandContext &context)
{
    BATON_TRY(cluster, neededCluster(context));
    return printOfCluster(context, cluster, printable(cluster->domain));
}

Status whichClusterMaster(const CommandContext &context)
{
    BATON_TRY(cluster, neededCluster(context));
    BATON_TRY(master, knownMaster(*cluster));
    print(context, master);
    return Done{};
}

Status whichClusterInstances(const CommandContext &context)
{
    BATON_TRY(cluster, chosenCluster(context));
    print(context, cluster ? cluster->servers : QList<ServerPtr>());
    return Done{};
}

Status replicationAnalysis(const CommandContext &context)
{
    AnalysisContext analysis;
    analysis.policy = context.settings.policy;
    BATON_TRY(leaders, assessmentsOfLeader(context));
    QList<Finding> findings;
    for (const ClusterPtr &cluster : sortedClusters(context.fleet())) {
        QList<FindingView> views;
        for (const Finding &finding : analyze(*cluster, analysis, context.stored.now))
            views.append({finding, {}});
        for (const FindingView &view : withStoredFindings(views, *cluster, leaders, analysis.policy))
            findings << view.finding;
    }
    findings = asReplicationAnalysis(findings);
    // Servers in downtime or maintenance are not listed here; the API and explain show them.
    findings.removeIf(
        [](const Finding &finding) { return finding.skippableDueToDowntime || finding.skippableDueToMaintenance; });
    if (context.json) {
        const WireContext wire = wireContext(context);
        return printJson(context,
                         jsonList(findings, [&wire](JsonWriter &out, const Finding &one) { write(out, one, wire); }));
    }
    for (const Finding &finding : findings) {
        context.out << u"%1 (cluster %2): %3\n"_s.arg(finding.key().toString(), finding.facts.clusterName,
                                                      finding.codesText());
    }
    return Done{};
}

} // namespace

QList<CommandFunction> clusterCommands()
{
    return {
        {"clusters", clusters},
        {"clusters-alias", clustersAlias},
        {"all-clusters-masters", allClustersMasters},
        {"topology", topology},
        {"topology-tabulated", topologyTabulated},
        {"topology-tags", topologyTags},
        {"which-cluster", whichCluster},
        {"which-cluster-alias", whichClusterAlias},
        {"which-cluster-domain", whichClusterDomain},
        {"which-cluster-master", whichClusterMaster},
        {"which-cluster-instances", whichClusterInstances},
        {"replication-analysis", replicationAnalysis},
    };
}

} // namespace baton
