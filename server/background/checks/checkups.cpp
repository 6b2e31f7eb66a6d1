// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/checkups.h"

#include "model/topology/fedmasters.h"
#include "server/mysql/probe/configreader.h"
#include "server/steps/rebuild/binlogprogram.h"

namespace baton {

Checkups::Checkups(Database &database, const Clock &clock, FailoverTrials::Connect connect, const Policy &policy,
                   const QStringList &silenced)
    : m_database(database)
    , m_clock(clock)
    , m_connect(std::move(connect))
    , m_policy(std::make_shared<const Policy>(policy))
    , m_silenced(std::make_shared<const QStringList>(silenced))
    , m_attempts(clock, 1, "doctor")
{
}

void Checkups::reconfigure(const QStringList &silenced)
{
    m_silenced.set(std::make_shared<const QStringList>(silenced));
    m_attempts.forgetPauses();
}

void Checkups::stop()
{
    m_stopping = true;
    m_attempts.stop();
}

void Checkups::tick(const FleetSnapshot &fleet, bool probes)
{
    constexpr Duration kShortestInterval = 60s;
    constexpr Duration kPerServer = 600ms;
    constexpr Duration kSyncInterval = 10s;
    m_interval = std::max<Duration>(kShortestInterval, fleet.servers.size() * kPerServer);
    if (probes)
        m_policyWithPrograms = withBinlogPrograms(*m_policy.get());
    if (probes == m_probes && m_clock.now() < m_nextSync)
        return;
    if (!probes || !m_probes) {
        m_probes = false; // until it has the results of the former leader
        const auto stored = loadAssessments(m_database);
        if (!stored.ok())
            return;
        m_results.clear();
        for (const auto &[cluster, assessment] : stored->asKeyValueRange())
            m_results.insert(cluster, assessment.checks);
    }
    m_probes = probes;
    m_nextSync = m_clock.now() + kSyncInterval;
    m_fleetSize = fleetSizeOf(fleet.clusters.values());
    if (probes)
        forgetWhatIsGone(fleet);
}

void Checkups::forgetWhatIsGone(const FleetSnapshot &fleet)
{
    auto gone = m_results;
    for (const ClusterPtr &cluster : fleet.clusters) {
        for (const ClusterPtr &tree : withFedTrees(cluster))
            gone.remove(tree->name);
    }
    for (const QString &name : gone.keys())
        m_results.remove(name);
    const std::lock_guard lock(m_mutex);
    m_readings.removeIf([&fleet](const auto &one) { return !fleet.servers.contains(one.key()); });
}

QList<Check> Checkups::of(const Cluster &cluster, const QList<ServerProblem> &problems,
                          const QList<ProxyFacts> &proxies)
{
    const ServerPtr master = cluster.master();
    if (!m_probes || !master)
        return m_results.value(cluster.name);
    ServerConfigs configs;
    for (const ServerPtr &server : cluster.servers) {
        if (master->observation.valid() && server->observation.valid() && !server->instance.isBinlogServer())
            readIfDue(server);
        const std::lock_guard lock(m_mutex);
        if (const auto reading = m_readings.constFind(server->key()); reading != m_readings.cend())
            configs.insert(server->key(), reading->config);
    }
    QList<Check> checks =
        checkCluster({cluster, configs, m_policyWithPrograms, *m_silenced.get(), m_fleetSize, problems, proxies});
    m_results.insert(cluster.name, checks);
    return checks;
}

/// A server that is new, was restarted or has another source is due at once.
void Checkups::readIfDue(const ServerPtr &server)
{
    constexpr Duration kUptimeInaccuracy = 3s;
    const Instance &instance = server->instance;
    const Mono start = server->observation.lastComplete - std::chrono::seconds(instance.uptimeSeconds);
    std::optional<QString> binlogFilters;
    {
        const std::lock_guard lock(m_mutex);
        const auto last = m_readings.constFind(instance.key);
        const bool isSameRun = last != m_readings.cend() && start < last->serverStart + kUptimeInaccuracy;
        if (isSameRun)
            binlogFilters = last->config.binlogFilters;
        if (!isSameRun || last->source != instance.replication.master)
            m_attempts.isWell(instance.key);
    }
    m_attempts.begin(instance.key, [this, server, start, binlogFilters, interval = m_interval]() -> Attempts::End {
        if (m_stopping)
            return {};
        const ServerConfig config = readServerConfig(*m_connect(server->key()), server->instance,
                                                     {m_policy.get()->credentialsQuery, binlogFilters});
        const std::lock_guard lock(m_mutex);
        m_readings.insert(server->key(), {config, start, server->instance.replication.master});
        return {interval};
    });
}

} // namespace baton
