// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

#include <algorithm>

namespace baton::test {

/// A moment of the hand-moved clock: so long after the test's beginning.
inline Mono at(Duration sinceStart)
{
    return Mono(1000s) + sinceStart;
}

/// Of `host`, with port 3306, or `host:port`.
inline InstanceKey keyOf(const QString &name)
{
    return InstanceKey::parse(name, 3306).valueOr({name, 3306});
}

/// Describes one server in few words. Everything else is as on a healthy MySQL 8.4 with GTID that has just answered.
class ServerBuilder
{
public:
    ServerBuilder(const QString &name, int number)
    {
        m_server.instance.key = keyOf(name);
        m_server.instance.serverId = quint32(number);
        m_server.instance.serverUuid = uuid(number);
        m_server.instance.version =
            ServerVersion::parse(QStringLiteral("8.4.3"), QStringLiteral("MySQL Community Server"));
        m_server.instance.binlogFormat = QStringLiteral("ROW");
        m_server.instance.logBin = true;
        m_server.instance.logReplicaUpdates = true;
        m_server.instance.gtidMode = QStringLiteral("ON");
        m_server.instance.binlog = {QStringLiteral("bin.000001"), 4};
        m_server.everSeen = true;
        m_server.observation.contact = Contact::Answered;
        m_server.observation.lastSent = m_server.observation.lastAnswered = m_server.observation.lastComplete = at(0s);
    }
    /// The server_uuid of the server that was built as number `number`, from 1.
    static QString uuid(int number)
    {
        return QStringLiteral("%1-0000-0000-0000-000000000000").arg(number, 8, 10, QLatin1Char('0'));
    }

    ServerBuilder &below(const QString &master)
    {
        Replication &link = m_server.instance.replication;
        link.master = keyOf(master);
        link.ioThread = link.sqlThread = ThreadState::Running;
        link.read = link.executed = {QStringLiteral("bin.000001"), 1000};
        link.gtidUse = GtidUse::MySql;
        m_server.depth = 1;
        m_server.instance.readOnly = true;
        return *this;
    }
    ServerBuilder &fails(int error = 2003)
    {
        m_server.observation.contact = Contact::Unreachable;
        m_server.observation.failingSince = m_server.observation.lastSent = at(1s);
        m_server.observation.errorNumber = error;
        m_server.observation.errorText = QStringLiteral("error %1").arg(error);
        return *this;
    }
    ServerBuilder &threads(ThreadState io, ThreadState sql)
    {
        m_server.instance.replication.ioThread = io;
        m_server.instance.replication.sqlThread = sql;
        return *this;
    }
    ServerBuilder &ioError(int number, const QString &text = {})
    {
        m_server.instance.replication.lastIoErrno = number;
        m_server.instance.replication.lastIoError = text;
        return *this;
    }
    /// Its executed and retrieved GTID sets, in MySQL's form.
    ServerBuilder &gtids(const QString &executed, const QString &retrieved = {})
    {
        m_server.instance.gtidExecuted = executed;
        m_server.instance.replication.retrievedGtid = retrieved;
        return *this;
    }
    /// A MariaDB that replicates by GTID: gtid_current_pos and Gtid_IO_Pos.
    ServerBuilder &mariaDb(const QString &executed, const QString &received = {})
    {
        m_server.instance.version = ServerVersion::parse(QStringLiteral("10.11.19-MariaDB"));
        m_server.instance.serverUuid.clear();
        m_server.instance.gtidMode.clear();
        m_server.instance.gtidExecuted = executed;
        m_server.instance.replication.retrievedGtid = received;
        m_server.instance.replication.gtidUse = GtidUse::MariaDb;
        m_server.instance.replication.usingGtid = QStringLiteral("Slave_Pos");
        return *this;
    }
    ServerBuilder &noGtid(qint64 read, qint64 executed)
    {
        Replication &link = m_server.instance.replication;
        link.gtidUse = GtidUse::None;
        m_server.instance.gtidMode = QStringLiteral("OFF");
        link.read = {QStringLiteral("bin.000001"), read};
        link.executed = {QStringLiteral("bin.000001"), executed};
        return *this;
    }
    ServerBuilder &rule(PromotionRule rule)
    {
        m_server.marks.promotionRule = rule;
        return *this;
    }
    ServerBuilder &downtimed()
    {
        m_server.marks.downtime = Downtime{QStringLiteral("dba"), QStringLiteral("backup"), Wall{}, Wall(2000000000s)};
        return *this;
    }
    /// Any other change.
    template<typename Change>
    ServerBuilder &with(Change change)
    {
        change(m_server);
        return *this;
    }
    Server &server() { return m_server; }
    const Server &server() const { return m_server; }

private:
    Server m_server;
};

/// Builds a cluster: `FleetBuilder b; b.master("m"); b.replica("r1");`. References stay good.
class FleetBuilder
{
public:
    ServerBuilder &master(const QString &name)
    {
        m_master = m_master.isEmpty() ? name : m_master;
        return add(name);
    }
    /// A replica of the first master.
    ServerBuilder &replica(const QString &name) { return add(name).below(m_master); }
    ServerBuilder &replica(const QString &name, const QString &of)
    {
        const int depth = find(of).server().depth + 1;
        return add(name).below(of).with([&](Server &server) { server.depth = depth; });
    }
    ServerBuilder &find(const QString &name)
    {
        const auto it = std::find_if(m_servers.begin(), m_servers.end(),
                                     [&](const auto &builder) { return builder->server().key() == keyOf(name); });
        Q_ASSERT(it != m_servers.end());
        return **it;
    }
    Cluster cluster() const
    {
        Cluster cluster;
        cluster.name = keyOf(m_master).toString();
        cluster.alias = QStringLiteral("main");
        for (const auto &builder : m_servers) {
            Server server = builder->server();
            server.clusterName = cluster.name;
            cluster.servers << std::make_shared<const Server>(std::move(server));
        }
        std::sort(cluster.servers.begin(), cluster.servers.end(),
                  [](const ServerPtr &a, const ServerPtr &b) { return a->key() < b->key(); });
        return cluster;
    }

private:
    ServerBuilder &add(const QString &name)
    {
        m_servers.push_back(std::make_unique<ServerBuilder>(name, int(m_servers.size()) + 1));
        return *m_servers.back();
    }

    QString m_master;
    std::vector<std::unique_ptr<ServerBuilder>> m_servers;
};

/// A fleet of that cluster alone.
inline FleetSnapshot snapshotOf(const Cluster &cluster)
{
    FleetSnapshot snapshot;
    for (const ServerPtr &server : cluster.servers)
        snapshot.servers.insert(server->key(), server);
    snapshot.clusters.insert(cluster.name, std::make_shared<const Cluster>(cluster));
    return snapshot;
}

} // namespace baton::test
