// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/failoverbrake.h"
#include "model/topology/fleet.h"
#include "model/topology/tag.h"
#include "server/core/mailbox.h"
#include "server/publishing/destination.h"
#include "server/store/recoveries/blockedtable.h"
#include "server/store/tables/attributetable.h"
#include "server/store/tables/audittable.h"
#include "server/store/tables/candidatetable.h"
#include "server/store/tables/maintenancetable.h"
#include "server/store/tables/nodetable.h"
#include "server/store/tables/pooltable.h"

namespace baton {

struct Settings;

/// The settings that marks depend on.
struct MarkingPolicy {
    Duration defaultSpan = std::chrono::minutes(10);          ///< of a downtime or maintenance begun without a duration
    Duration candidateExpiry = std::chrono::minutes(60);      ///< CandidateInstanceExpireMinutes
    Duration poolExpiry = std::chrono::minutes(60);           ///< InstancePoolExpiryMinutes
    bool fuzzyPoolHosts = true;                               ///< SupportFuzzyPoolHostnames
    int defaultPort = 3306;                                   ///< DefaultInstancePort
    QString keyValuePrefix = QStringLiteral("mysql/master/"); ///< KVClusterMasterPrefix, ends with a slash
    QList<DestinationSpec> destinations{};
    QStringList seeds{};                               ///< DiscoverySeeds
    Duration tokenUse = std::chrono::seconds(60);      ///< AccessTokenUseExpirySeconds
    Duration tokenExpiry = std::chrono::minutes(1440); ///< AccessTokenExpiryMinutes
};
MarkingPolicy markingPolicy(const Settings &settings);

/// A pool's member that is a known server.
struct PooledServer {
    ServerPtr server;
    QString pool;
    QString clusterAlias;
};

/// What people have written about servers and clusters, read from the backend. Blocking (SQL); any thread: the command line
/// calls it directly, the service through StoreWork.
class MarkBook
{
public:
    MarkBook(Database &database, const Clock &clock, MarkingPolicy policy)
        : m_database(database)
        , m_clock(clock)
        , m_policy(std::make_shared<const MarkingPolicy>(std::move(policy)))
    {
    }
    MarkingPolicy policy() const { return *m_policy.get(); }
    /// For what is asked from now on.
    void reconfigure(const MarkingPolicy &policy) { m_policy.set(std::make_shared<const MarkingPolicy>(policy)); }

    Result<Tags> tags(const InstanceKey &key) const;
    Result<QHash<InstanceKey, Tags>> allTags() const;
    /// Nothing when the server has no such tag.
    Result<std::optional<QString>> tagValue(const InstanceKey &key, const QString &name) const;
    /// Servers for which the query holds, ordered by their text: those known, and those that only have tags.
    Result<QList<InstanceKey>> tagged(const TagQuery &query) const;

    /// Whether the server's lock is held and not overdue; false for unknown servers.
    Result<bool> inMaintenance(const InstanceKey &key) const;
    Result<QList<Maintenance>> maintenance() const;
    /// Promotion rules that have not expired, by host and port.
    Result<QList<PromotionMark>> candidates() const;

    /// Members of pools that are known servers, by cluster, alias, pool, host and port. Empty filters do not restrict.
    Result<QList<PooledServer>> pooled(const FleetSnapshot &fleet, const QString &clusterName,
                                       const QString &pool) const;
    /// Those among them that answer and are no binlog servers, each once, by host and port.
    Result<QList<ServerPtr>> reachablePooled(const FleetSnapshot &fleet, const QString &clusterName,
                                             const QString &pool) const;

    Result<bool> globalRecoveriesDisabled() const;
    Result<FailoverBrake> failoverBrake() const;
    /// Newest first, 20 per page from 0.
    Result<QList<AuditEntry>> audit(int page, const std::optional<InstanceKey> &key) const;
    Result<QList<BlockedRecovery>> blockedRecoveries(const QString &clusterName) const;
    Result<QList<HostAttribute>> attributesNamed(const QString &name) const;
    /// The writer recorded for a cluster's domain. NotFound when the cluster has no domain, or none was recorded.
    Result<InstanceKey> domainWriter(const Cluster &cluster) const;
    /// Processes heard of within two seconds, by host.
    Result<QList<Node>> activeNodes() const;
    /// Whether an access token's pair was handed out and has not expired.
    Result<bool> accessTokenIsValid(const QString &publicToken, const QString &secretToken) const;

private:
    Database &m_database;
    const Clock &m_clock;
    Published<MarkingPolicy> m_policy;
};

} // namespace baton
