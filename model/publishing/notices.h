// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

#include <QJsonObject>

namespace baton {

/// Something that webhooks are told, before it has its id and its number.
struct Notice {
    QString type; ///< `replica.lost`, …
    Wall at;
    QJsonObject data;
};

/// Why applications should not read from it; empty if they can. A receiver that has only lost the dead master of the cluster is no reason:
/// that is so for all replicas.
QString troubleOfReader(const Cluster &cluster, const Server &server, qint64 mostLag);

/// What webhooks were last told of a server.
struct ToldServer {
    enum class Reads {
        Serves,
        Kept,     ///< lost, but no other replica of its cluster serves
        TakenOut, ///< lost
    };
    Reads reads = Reads::Serves;
    bool isInDowntime = false;
    friend bool operator==(const ToldServer &, const ToldServer &) = default;
};
using ToldServers = QHash<InstanceKey, ToldServer>;

/// Finds the changes of servers that are worth a notice: downtimes, and replicas that are lost for readers or return.
class ServerNotices
{
public:
    static constexpr Duration kLostAfter = 5s;
    /// Longer, so that a replica that comes and goes stays lost.
    static constexpr Duration kReturnedAfter = 15s;

    /// To be called about once a second. Changes `told` by what it returns. `mostLag`: ReasonableReplicationLagSeconds.
    QList<Notice> look(const FleetSnapshot &fleet, qint64 mostLag, Mono now, Wall wall, ToldServers &told);

private:
    struct Condition {
        QString trouble; ///< empty while it can serve
        Mono since = kNever;
    };
    /// A cluster, and its servers together with those that its failovers have left behind.
    struct Family {
        ClusterPtr cluster;
        QList<ServerPtr> servers;
    };
    static QList<Family> familiesOf(const FleetSnapshot &fleet);
    QList<Notice> lookAtReplicas(const Family &family, Mono now, Wall wall, ToldServers &told) const;

    QHash<InstanceKey, Condition> m_conditions; ///< of servers that have been probed
};

} // namespace baton
