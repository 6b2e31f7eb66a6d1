// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/topologyhistory.h"

#include <algorithm>

namespace baton {

namespace {

qint64 toSeconds(Wall time)
{
    return std::chrono::floor<std::chrono::seconds>(time.time_since_epoch()).count();
}

Wall fromSeconds(qint64 seconds)
{
    return Wall(std::chrono::seconds(seconds));
}

} // namespace

Result<int> TopologyHistory::snapshot(Wall now)
{
    const QStringList columns = {QStringLiteral("snapshot_unix_timestamp"),
                                 QStringLiteral("hostname"),
                                 QStringLiteral("port"),
                                 QStringLiteral("master_host"),
                                 QStringLiteral("master_port"),
                                 QStringLiteral("cluster_name"),
                                 QStringLiteral("version")};
    QList<Binds> rows;
    const auto store = [&]() -> Status {
        BATON_CHECK(m_database.read(
            QStringLiteral("select hostname, port, master_host, master_port, cluster_name, version from "
                           "database_instance"),
            {}, [&](const Row &row) {
                rows.append({toSeconds(now), row.text(0), row.number(1), sqlText(row.text(2)), row.number(3),
                             sqlText(row.text(4)), sqlText(row.text(5))});
            }));
        return m_database.writeEach(
            m_database.insertIgnoreSql(QStringLiteral("database_instance_topology_history"), columns), rows);
    };
    const Status copied = m_database.transaction(store, Sync::Later);
    if (!copied.ok())
        return copied.error();
    return int(rows.size());
}

Result<QList<qint64>> TopologyHistory::seconds()
{
    QList<qint64> all;
    BATON_CHECK(m_database.read(QStringLiteral("select distinct snapshot_unix_timestamp from "
                                               "database_instance_topology_history order by snapshot_unix_timestamp"),
                                {}, [&](const Row &row) { all.append(row.number(0)); }));
    return all;
}

Result<QList<Wall>> TopologyHistory::times()
{
    BATON_TRY(all, seconds());
    QList<Wall> list;
    for (const qint64 one : all)
        list.append(fromSeconds(one));
    return list;
}

Result<TopologyHistory::Past> TopologyHistory::near(Wall at, const QString &clusterName)
{
    BATON_TRY(all, seconds());
    if (all.isEmpty())
        return Past{};
    const auto later = std::upper_bound(all.cbegin(), all.cend(), toSeconds(at));
    return read(later == all.cbegin() ? all.first() : *std::prev(later), clusterName);
}

Result<TopologyHistory::Past> TopologyHistory::near(const QRegularExpression &pattern, const QString &clusterName)
{
    BATON_TRY(all, seconds());
    for (auto it = all.crbegin(); it != all.crend(); ++it) {
        if (pattern.match(QString::number(*it)).hasMatch() || pattern.match(toSqlText(fromSeconds(*it))).hasMatch())
            return read(*it, clusterName);
    }
    return Past{};
}

Result<TopologyHistory::Past> TopologyHistory::read(qint64 seconds, const QString &clusterName)
{
    Past past{fromSeconds(seconds), {}};
    const QString all = QStringLiteral("select hostname, port, master_host, master_port, cluster_name, version from "
                                       "database_instance_topology_history where snapshot_unix_timestamp = ?");
    const QString order = QStringLiteral(" order by hostname, port");
    const auto take = [&](const Row &row) {
        Server server;
        server.instance.key = {row.text(0), int(row.number(1))};
        server.instance.replication.master = {row.text(2), int(row.number(3))};
        server.instance.version = ServerVersion::parse(row.text(5));
        server.clusterName = row.text(4);
        past.servers.append(server);
    };
    if (clusterName.isEmpty())
        BATON_CHECK(m_database.read(all + order, {seconds}, take));
    else
        BATON_CHECK(
            m_database.read(all + QStringLiteral(" and cluster_name = ?") + order, {seconds, clusterName}, take));
    return past;
}

FleetPtr fleetOf(const TopologyHistory::Past &past)
{
    FleetSnapshot fleet;
    QHash<InstanceKey, ServerPtr> servers;
    for (const Server &server : past.servers)
        servers.insert(server.key(), std::make_shared<const Server>(server));
    const QHash<InstanceKey, Placement> places = placeAll(servers);
    QHash<QString, Cluster> clusters;
    for (const Server &server : past.servers) { // ordered by key
        const Placement place = places.value(server.key());
        Server placed = server;
        placed.clusterName = server.clusterName.isEmpty() ? place.clusterName : server.clusterName;
        placed.depth = place.depth;
        placed.isCoMaster = place.isCoMaster;
        const auto shared = std::make_shared<const Server>(placed);
        fleet.servers.insert(placed.key(), shared);
        Cluster &cluster = clusters[placed.clusterName];
        cluster.name = cluster.alias = placed.clusterName;
        cluster.servers.append(shared);
    }
    for (auto it = clusters.begin(); it != clusters.end(); ++it) {
        std::sort(it->servers.begin(), it->servers.end(),
                  [](const ServerPtr &a, const ServerPtr &b) { return a->key() < b->key(); });
        fleet.clusters.insert(it.key(), std::make_shared<const Cluster>(std::move(*it)));
    }
    return std::make_shared<const FleetSnapshot>(std::move(fleet));
}

} // namespace baton
