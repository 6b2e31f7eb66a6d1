// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/publishing/readers.h"

#include "model/publishing/notices.h"
#include "model/topology/drainedservers.h"
#include "model/topology/replicationfilters.h"

#include <algorithm>

namespace baton {

bool isExcludedFromReads(const Cluster &cluster, const Server &server, const ReaderRules &rules)
{
    return (lacksFilteredData(cluster, server) && !server.marks.tags.contains(kFilteredReaderTag.toString()))
        || server.marks.downtime || isInDrain(server) || server.marks.tags.contains(kDrainedTag.toString())
        || server.instance.replication.sqlDelay > rules.mostLagSeconds || server.instance.isBinlogServer();
}

static bool acceptsClients(const Server &server)
{
    const Instance &instance = server.instance;
    return server.observation.valid() && !instance.offlineMode
        && (!instance.belongsToGroup() || instance.group.isOnline());
}

/// Below an intermediate master that has stopped or lags, a replica shows no lag of its own.
static bool hasFreshData(const Cluster &cluster, const Server &server, const ReaderRules &rules)
{
    const Server *next = &server;
    for (int depth = 0; next != nullptr && depth < std::max(1, server.depth); ++depth) {
        const bool isDelayed = next->instance.replication.sqlDelay > rules.mostLagSeconds;
        if (isDelayed || !troubleOfReader(cluster, *next, rules.mostLagSeconds).isEmpty())
            return false;
        next = cluster.find(next->instance.replication.master).get();
    }
    return true;
}

/// The reader when no replica qualifies; null if no server accepts clients. The present one is preferred, so that it does not change
/// with every probe.
static ServerPtr fallbackReader(const Cluster &cluster, const ServerPtr &master, const QList<InstanceKey> &before,
                                const ReaderRules &rules)
{
    QList<ServerPtr> replicas = cluster.servers;
    replicas.removeIf([&](const ServerPtr &one) {
        return one->key() == master->key() || !acceptsClients(*one) || isExcludedFromReads(cluster, *one, rules);
    });
    if (replicas.isEmpty() || (rules.fallsBackToMaster && acceptsClients(*master)))
        return acceptsClients(*master) ? master : nullptr;
    const auto rank = [&](const ServerPtr &one) {
        return std::tuple(!one->instance.isReplicating(), !hasFreshData(cluster, *one, rules),
                          !before.contains(one->key()), one->instance.lagSeconds.value_or(0));
    };
    return *std::min_element(replicas.cbegin(), replicas.cend(),
                             [&](const ServerPtr &a, const ServerPtr &b) { return rank(a) < rank(b); });
}

ReaderChoice::Condition ReaderChoice::conditionOf(const Cluster &cluster, const Server &server, bool isFirst,
                                                  const ReaderRules &rules, Mono now) const
{
    if (isExcludedFromReads(cluster, server, rules))
        return {true, false, now};
    const bool isHealthy = acceptsClients(server) && hasFreshData(cluster, server, rules);
    const auto last = m_conditions.constFind(server.key());
    const bool isKnown = last != m_conditions.cend();
    if (isHealthy && (isFirst || (isKnown && last->isExcluded)))
        return {false, true, now - ServerNotices::kReturnedAfter};
    return {false, isHealthy, isKnown && !last->isExcluded && last->isHealthy == isHealthy ? last->since : now};
}

QList<InstanceKey> ReaderChoice::choose(const FleetSnapshot &fleet, const InstanceKey &master,
                                        const QList<InstanceKey> &before, const ReaderRules &rules, Mono now)
{
    const ServerPtr writer = fleet.find(master);
    const ClusterPtr cluster = writer ? fleet.clusterOf(writer->key()) : nullptr;
    if (!cluster || writer->observation.contact == Contact::Never)
        return before;
    // During a failover, readers are outside the cluster for a moment.
    QList<ServerPtr> servers = cluster->servers;
    for (const InstanceKey &key : before) {
        if (!cluster->find(key) && fleet.servers.contains(key))
            servers << fleet.find(key);
    }
    QList<InstanceKey> readers;
    QHash<InstanceKey, Condition> conditions;
    for (const ServerPtr &server : std::as_const(servers)) {
        const bool wasReader = before.contains(server->key());
        bool reads = wasReader;
        if (server->observation.contact != Contact::Never) {
            const Condition condition = conditionOf(*cluster, *server, before.isEmpty(), rules, now);
            conditions.insert(server->key(), condition);
            reads = condition.isHealthy
                ? wasReader || now - condition.since >= ServerNotices::kReturnedAfter
                : wasReader && !condition.isExcluded && now - condition.since < ServerNotices::kLostAfter;
        }
        if (reads && server->key() != writer->key())
            readers << server->key();
    }
    m_conditions = conditions;
    std::sort(readers.begin(), readers.end());
    if (!readers.isEmpty())
        return readers;
    const ServerPtr fallback = fallbackReader(*cluster, writer, before, rules);
    if (!fallback && !before.isEmpty())
        return before;
    return {(fallback ? fallback : writer)->key()};
}

} // namespace baton
