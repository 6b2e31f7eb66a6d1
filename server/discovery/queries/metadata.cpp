// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/queries/metadata.h"

#include "model/topology/clusternaming.h"
#include "model/topology/multisource.h"
#include "server/discovery/leftoverlink.h"

namespace baton {

namespace {

/// Sets `value` to the query's answer, else to what the pattern's first group finds in the host name. Without either it stays if there is a
/// query, and is emptied if not.
void place(const QString &query, const std::optional<QString> &answer, const QRegularExpression &pattern,
           const QString &host, QString &value)
{
    if (answer && !answer->isEmpty() && !query.isEmpty()) {
        value = *answer;
        return;
    }
    const QString found = pattern.pattern().isEmpty() ? QString() : pattern.match(host).captured(1);
    if (!found.isEmpty() || query.isEmpty())
        value = found;
}

/// With a limit on data centres or regions, a server whose place is unknown can neither be promoted nor be replaced. Says so before it
/// matters.
void tellUnknownPlaces(const MetadataRules &rules, const CustomQueryResults &results, const Instance &instance,
                       QStringList &troubles)
{
    const bool hasQuery = !rules.queries.dataCenter.isEmpty() || !rules.queries.region.isEmpty();
    if (hasQuery && !results.haveRun)
        return;
    if (rules.bindsDataCenter && instance.dataCenter.isEmpty())
        troubles << QStringLiteral(
            "its data centre is unknown, so PreventCrossDataCenterMasterFailover lets it neither be promoted "
            "nor be replaced; DetectDataCenterQuery or DataCenterPattern tells it");
    if (rules.bindsRegion && instance.region.isEmpty())
        troubles << QStringLiteral(
            "its region is unknown, so PreventCrossRegionMasterFailover lets it neither be promoted nor be "
            "replaced; DetectRegionQuery or RegionPattern tells it");
}

QString suggestedAlias(const MetadataRules &rules, const CustomQueryResults &results, const ServerPtr &master,
                       const QString &clusterName, const QString &override, const QString &before)
{
    if (!override.isEmpty())
        return override;
    if (master && !master->instance.suggestedClusterAlias.isEmpty())
        return master->instance.suggestedClusterAlias;
    const bool isAsked = !rules.queries.clusterAlias.isEmpty();
    if (isAsked && results.clusterAlias && !results.clusterAlias->isEmpty())
        return *results.clusterAlias;
    const QString byPattern = aliasByPattern(rules.clusterNameToAlias, clusterName);
    const bool waits = isAsked && !results.clusterAlias;
    return byPattern.isEmpty() && waits ? before : byPattern;
}

} // namespace

void applyMetadata(const MetadataRules &rules, const CustomQueryResults &results, const ServerPtr &master,
                   const QString &clusterName, const QString &override, Server &server)
{
    Instance &instance = server.instance;
    const QString host = instance.key.host;
    place(rules.queries.dataCenter, results.dataCenter, rules.dataCenter, host, instance.dataCenter);
    place(rules.queries.region, results.region, rules.region, host, instance.region);
    place(rules.queries.physicalEnvironment, results.physicalEnvironment, rules.physicalEnvironment, host,
          instance.physicalEnvironment);
    place(rules.queries.instanceAlias, results.instanceAlias, {}, host, instance.alias);
    place(rules.queries.clusterDomain, results.clusterDomain, {}, host, instance.clusterDomain);
    place(rules.queries.promotionRule, results.promotionRule, {}, host, instance.detectedPromotionRule);
    if (rules.queries.semiSyncEnforced.isEmpty())
        instance.semiSync.priority = 0;
    else if (results.semiSyncPriority)
        instance.semiSync.priority = *results.semiSyncPriority;
    if (rules.queries.pseudoGtid.isEmpty())
        instance.usingPseudoGtid = false;
    else if (results.pseudoGtid)
        instance.usingPseudoGtid = *results.pseudoGtid;
    const bool isTold = results.lagSeconds && !rules.queries.lag.isEmpty() && instance.isReplica();
    instance.lagSeconds = isTold ? results.lagSeconds : instance.replication.secondsBehindMaster;
    instance.replicationCredentialsAvailable = instance.replicationCredentialsAvailable || rules.hasCredentialsQuery;
    // At its first probe a master is in no cluster yet, and it may die before the second one.
    const QString name = clusterName.isEmpty() && !instance.isReplica() ? instance.key.toString() : clusterName;
    instance.suggestedClusterAlias =
        suggestedAlias(rules, results, master, name, override, instance.suggestedClusterAlias);
    server.observation.troubles = results.troubles;
    tellUnknownPlaces(rules, results, instance, server.observation.troubles);
    for (const QString &trouble : {describeSources(instance), describeLeftOver(instance)}) {
        if (!trouble.isEmpty())
            server.observation.troubles << trouble;
    }
}

} // namespace baton
