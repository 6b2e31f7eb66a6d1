// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/nodereport.h"

#include "server/core/log.h"

namespace baton {
namespace {

using namespace Qt::StringLiterals;

std::pair<int, int> rankOf(const ServerView &view)
{
    return {view.reachable, -view.orphans};
}

/// Empty if the leader can do the job as well as that node. Single unreachable servers are no reason: the analysis handles those.
QString reasonToHandOver(const NodeReport &own, const ServerView &other)
{
    if (!own.isHealthy)
        return other.reachable > 0 || own.view.reachable == 0 ? u"this node is not healthy"_s : QString();
    if (rankOf(other) <= rankOf(own.view))
        return {};
    if (own.view.reachable == 0 || own.view.blindClusters > other.blindClusters)
        return u"this node can connect to %1 servers and that one to %2; check the network, MySQLTopologyUser and "
               "MySQLTopologyPassword here"_s.arg(own.view.reachable)
                   .arg(other.reachable);
    return own.view.orphans > other.orphans ? u"that node knows a master that this one has never reached"_s : QString();
}

} // namespace

ServerView serverViewOf(const FleetSnapshot &fleet, const QSet<InstanceKey> &refusing)
{
    ServerView view;
    for (const ClusterPtr &cluster : fleet.clusters) {
        // New connections are tried rarely, and only to reachable replicas of the master: one refusal stands for the cluster.
        const bool isLockedOut =
            std::any_of(cluster->servers.cbegin(), cluster->servers.cend(), [&](const ServerPtr &one) {
                return one->depth == 1 && one->observation.valid() && refusing.contains(one->key());
            });
        const int before = view.reachable;
        for (const ServerPtr &server : cluster->servers) {
            if (isLockedOut || !server->observation.valid())
                continue;
            ++view.reachable;
            const ServerPtr master = fleet.find(server->instance.replication.master);
            if (server->instance.isReplica() && (!master || !master->everSeen))
                ++view.orphans;
        }
        // Servers that were never reached stand alone, whatever they replicate from.
        if (view.reachable == before && (cluster->servers.size() > 1 || !cluster->master()->everSeen))
            ++view.blindClusters;
    }
    return view;
}

QJsonObject toJson(const NodeReport &report)
{
    QJsonObject settings;
    for (const auto &[key, digest] : report.settings.asKeyValueRange())
        settings.insert(key, digest);
    QJsonObject hooks;
    for (const auto &[uid, haveSucceeded] : report.rebuildHooks.asKeyValueRange())
        hooks.insert(uid, haveSucceeded);
    return {{u"rebuildHooks"_s, hooks},
            {u"healthy"_s, report.isHealthy},
            {u"reachable"_s, report.view.reachable},
            {u"orphans"_s, report.view.orphans},
            {u"blindClusters"_s, report.view.blindClusters},
            {u"settings"_s, settings},
            {u"knowsRepairs"_s, report.knowsRepairs}};
}

NodeReport nodeReportFrom(const QJsonObject &json)
{
    NodeReport report{json[u"healthy"].toBool(true),
                      {json[u"reachable"].toInt(), json[u"orphans"].toInt(), json[u"blindClusters"].toInt()}};
    report.knowsRepairs = json[u"knowsRepairs"].toBool();
    const QJsonObject settings = json[u"settings"].toObject();
    for (const QString &key : settings.keys())
        report.settings.insert(key, settings[key].toString());
    const QJsonObject hooks = json[u"rebuildHooks"].toObject();
    for (const QString &uid : hooks.keys())
        report.rebuildHooks.insert(uid, hooks[uid].toBool());
    return report;
}

bool obeysRecords(const NodeReport &report)
{
    return report.settings.contains(u"Durability"_s); // both came with the same version
}

bool hasSameDurability(const NodeReport &one, const NodeReport &other)
{
    return !obeysRecords(other) || one.settings.value(u"Durability"_s) == other.settings.value(u"Durability"_s);
}

QStringList settingsDifferences(const NodeReport &own, const NodeReports &others)
{
    QStringList sentences;
    for (const auto &[name, other] : others.asKeyValueRange()) {
        QStringList keys;
        for (const auto &[key, digest] : own.settings.asKeyValueRange()) {
            if (other.settings.value(key, digest) != digest)
                keys << key;
        }
        if (!keys.isEmpty())
            sentences << u"The configuration of node %1 differs in %2, so a failover depends on which node leads; set "
                         "the same values on all nodes"_s.arg(name, keys.join(u", "));
    }
    return sentences;
}

std::optional<HandoverRule::Handover> HandoverRule::check(const NodeReport &own, const NodeReports &candidates,
                                                          Mono now, const QString &obstacle)
{
    std::optional<Handover> best;
    for (const auto &[name, other] : candidates.asKeyValueRange()) {
        const QString reason = obstacle.isEmpty() ? reasonToHandOver(own, other.view) : obstacle;
        if (other.isHealthy && !reason.isEmpty() && (!best || rankOf(other.view) > rankOf(candidates[best->to].view)))
            best = {name, reason};
    }
    if (!best || m_since == kNever)
        m_since = best ? now : kNever;
    if (!best || now - m_since < kPatience)
        return std::nullopt;
    m_since = kNever;
    return best;
}

void logHandover(const HandoverRule::Handover &handover)
{
    logError(u"This node has transferred leadership to %1: %2."_s.arg(handover.to, handover.reason));
}

} // namespace baton
