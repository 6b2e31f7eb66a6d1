// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/markbook.h"

#include "model/topology/serverstatus.h"
#include "server/config/settings.h"
#include "server/publishing/destinations.h"
#include "server/store/tables/accesstokentable.h"
#include "server/store/tables/instancetable.h"
#include "server/store/tables/pausetable.h"
#include "server/store/tables/tagtable.h"

#include <algorithm>
#include <tuple>

namespace baton {

MarkingPolicy markingPolicy(const Settings &settings)
{
    MarkingPolicy policy;
    policy.candidateExpiry = std::chrono::minutes(settings.candidateInstanceExpireMinutes);
    policy.poolExpiry = std::chrono::minutes(settings.instancePoolExpiryMinutes);
    policy.fuzzyPoolHosts = settings.supportFuzzyPoolHostnames;
    policy.defaultPort = int(settings.defaultInstancePort);
    policy.seeds = settings.discoverySeeds;
    policy.destinations = destinationsOf(settings);
    policy.keyValuePrefix = settings.kvClusterMasterPrefix;
    if (!policy.keyValuePrefix.endsWith(u'/'))
        policy.keyValuePrefix += u'/';
    policy.tokenUse = std::chrono::seconds(settings.accessTokenUseExpirySeconds);
    policy.tokenExpiry = std::chrono::minutes(settings.accessTokenExpiryMinutes);
    return policy;
}

Result<Tags> MarkBook::tags(const InstanceKey &key) const
{
    return TagTable(m_database).of(key);
}

Result<QHash<InstanceKey, Tags>> MarkBook::allTags() const
{
    return TagTable(m_database).all();
}

Result<std::optional<QString>> MarkBook::tagValue(const InstanceKey &key, const QString &name) const
{
    BATON_TRY(all, tags(key));
    const auto found = all.constFind(name);
    return found == all.cend() ? std::optional<QString>() : std::optional<QString>(*found);
}

Result<QList<InstanceKey>> MarkBook::tagged(const TagQuery &query) const
{
    BATON_TRY(tags, allTags());
    BATON_TRY(known, InstanceTable(m_database).keys());
    for (const InstanceKey &key : known)
        tags[key]; // without tags, unless it has some
    QList<InstanceKey> found;
    for (auto it = tags.cbegin(); it != tags.cend(); ++it) {
        if (query.matches(*it))
            found.append(it.key());
    }
    std::sort(found.begin(), found.end(),
              [](const InstanceKey &a, const InstanceKey &b) { return a.toString() < b.toString(); });
    return found;
}

Result<bool> MarkBook::inMaintenance(const InstanceKey &key) const
{
    return MaintenanceTable(m_database).holds(key, m_clock.wall());
}

Result<QList<Maintenance>> MarkBook::maintenance() const
{
    return MaintenanceTable(m_database).active();
}

Result<QList<PromotionMark>> MarkBook::candidates() const
{
    return CandidateTable(m_database).all();
}

Result<QList<PooledServer>> MarkBook::pooled(const FleetSnapshot &fleet, const QString &clusterName,
                                             const QString &pool) const
{
    BATON_TRY(members, PoolTable(m_database).members(pool, m_clock.wall() - policy().poolExpiry));
    QList<PooledServer> pooled;
    for (const PoolMember &member : members) {
        const ServerPtr server = fleet.find(member.key);
        if (!server || (!clusterName.isEmpty() && server->clusterName != clusterName))
            continue;
        const ClusterPtr cluster = fleet.clusters.value(server->clusterName);
        const bool hasAlias = cluster && !cluster->alias.isEmpty();
        pooled.append({server, member.pool, hasAlias ? cluster->alias : server->clusterName});
    }
    std::stable_sort(pooled.begin(), pooled.end(), [](const PooledServer &a, const PooledServer &b) {
        return std::tie(a.server->clusterName, a.clusterAlias) < std::tie(b.server->clusterName, b.clusterAlias);
    });
    return pooled;
}

Result<QList<ServerPtr>> MarkBook::reachablePooled(const FleetSnapshot &fleet, const QString &clusterName,
                                                   const QString &pool) const
{
    BATON_TRY(members, pooled(fleet, clusterName, pool));
    QMap<InstanceKey, ServerPtr> reachable;
    for (const PooledServer &member : members) {
        // `valid` only tells whether the newest check succeeded; time and policy matter for its age alone.
        const bool valid = freshnessOf(member.server->observation, {}, m_clock.now(), m_clock.wall()).valid;
        if (valid && !member.server->instance.isBinlogServer())
            reachable.insert(member.server->key(), member.server);
    }
    return reachable.values();
}

Result<bool> MarkBook::globalRecoveriesDisabled() const
{
    BATON_TRY(rows, m_database.read(QStringLiteral("select 1 from global_recovery_disable"), {}, [](const Row &) {}));
    return rows > 0;
}

Result<FailoverBrake> MarkBook::failoverBrake() const
{
    return PauseTable(m_database).brake();
}

Result<QList<AuditEntry>> MarkBook::audit(int page, const std::optional<InstanceKey> &key) const
{
    return AuditTable(m_database).list(page, key);
}

Result<QList<BlockedRecovery>> MarkBook::blockedRecoveries(const QString &clusterName) const
{
    return BlockedTable(m_database).list(clusterName);
}

Result<QList<HostAttribute>> MarkBook::attributesNamed(const QString &name) const
{
    return AttributeTable(m_database).named(name);
}

Result<InstanceKey> MarkBook::domainWriter(const Cluster &cluster) const
{
    if (cluster.domain.isEmpty())
        return Error{
            ErrorCode::NotFound,
            QStringLiteral("Cluster %1 has no domain name; DetectClusterDomainQuery tells it").arg(cluster.name)};
    BATON_TRY(text, AttributeTable(m_database).value(AttributeTable::kEverywhere.toString(), cluster.domain));
    if (!text)
        return Error{ErrorCode::NotFound,
                     QStringLiteral("No writer is recorded for %1; set-heuristic-domain-instance records one")
                         .arg(cluster.domain)};
    return InstanceKey::parse(*text, policy().defaultPort);
}

Result<QList<Node>> MarkBook::activeNodes() const
{
    NodeTable nodes(m_database);
    BATON_TRY(now, nodes.now(m_clock.wall()));
    return nodes.available(now);
}

Result<bool> MarkBook::accessTokenIsValid(const QString &publicToken, const QString &secretToken) const
{
    return AccessTokenTable(m_database).isValid(publicToken, secretToken, m_clock.wall() - policy().tokenExpiry);
}

} // namespace baton
