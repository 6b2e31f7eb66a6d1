// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/fleetbuilder.h"

namespace baton::test {

inline InstanceKey key(const char *host, int port = 3306)
{
    return {QString::fromLatin1(host), port};
}

/// When the built servers were last checked, and 3 s later: "now".
inline const Mono kChecked = at(0s);
inline const Mono kNow = kChecked + 3s;
inline const Wall kCheckedWall(Duration(1'772'600'767'000'000)); // 2026-03-04 05:06:07
inline const Wall kNowWall = kCheckedWall + 3s;

inline QString uuidOf(const char *host)
{
    return QStringLiteral("uuid-") + QString::fromLatin1(host);
}

inline ServerBuilder described(const char *host)
{
    return ServerBuilder(QString::fromLatin1(host), 0).with([host](Server &server) {
        server.instance.serverUuid = uuidOf(host);
        server.instance.version = ServerVersion::parse(QStringLiteral("8.0.36"));
        server.observation.lastSeenWall = server.observation.lastCheckedWall = kCheckedWall;
    });
}

/// A healthy master; MySQL 8.0.36, GTID on, answered 3 s ago.
inline Server server(const char *host)
{
    return described(host).server();
}

/// A healthy, read-only replica of `master`.
inline Server replica(const char *host, const char *master)
{
    Server replica = described(host).below(QString::fromLatin1(master)).server();
    replica.instance.replication.masterUuid = uuidOf(master);
    replica.instance.replication.secondsBehindMaster = 0;
    replica.instance.lagSeconds = 0;
    return replica;
}

inline QHash<InstanceKey, ServerPtr> byKey(const QList<Server> &servers)
{
    QHash<InstanceKey, ServerPtr> map;
    for (const Server &server : servers)
        map.insert(server.key(), std::make_shared<const Server>(server));
    return map;
}

/// Puts servers into one cluster, ordered by key.
inline Cluster cluster(const QList<Server> &servers)
{
    Cluster cluster;
    for (const Server &server : servers)
        cluster.servers << std::make_shared<const Server>(server);
    std::sort(cluster.servers.begin(), cluster.servers.end(),
              [](const ServerPtr &a, const ServerPtr &b) { return a->key() < b->key(); });
    return cluster;
}

} // namespace baton::test
