// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

#include <QMap>
#include <QSet>

namespace baton {

/// Where applications are told to write.
struct PublishedMaster {
    QString name; ///< the cluster's alias; its name while it has none
    InstanceKey master;
    qint64 generation = 0;        ///< grows with every change, so that an older value never replaces a newer one
    QString ipv4{}, ipv6{};       ///< of the master's host; empty when it has none, or none is known
    QList<InstanceKey> readers{}; ///< recorded apart; empty unless they are published
    // The rest is not recorded, and is set only for proxies that withdraw a master or hold its traffic.
    bool isHeld = false;      ///< new traffic has to wait, for a switchover
    bool isWithdrawn = false; ///< the master is being replaced, and is to get no clients
    bool onlyRestores =
        false; ///< a withdrawal is to be undone, and nothing else: the master has not been seen to take writes
    QSet<InstanceKey> masterNames{}; ///< further names and addresses of the master, in lower case
    QSet<InstanceKey> memberNames{}; ///< those of all servers of its cluster, and of the masters that it has replaced
    QHash<InstanceKey, QSet<InstanceKey>> readerNames{}; ///< those of each reader
    QSet<InstanceKey> replicaNames{};                    ///< those of the servers that are read-only and replicate
    QSet<InstanceKey>
        replacedNames{}; ///< those of the masters that failovers have replaced, until they are such replicas
    bool isMasterUnavailable = false;  ///< it is read-only, or does not respond
    QSet<InstanceKey> writableNames{}; ///< those of the writable servers other than the master
    QString masterIdentity{};          ///< `@@hostname:@@port (server_id N)`; empty while that is unknown
    /// The names of each server other than the master that a drain or a rolling restart has taken out of service.
    QHash<InstanceKey, QSet<InstanceKey>> drainedNames{};
    friend bool operator==(const PublishedMaster &, const PublishedMaster &) = default;
};
/// By name.
using PublishedMasters = QMap<QString, PublishedMaster>;

/// The generation of a change that was decided at that time: its milliseconds since 1970, so that it also grows when a backend is
/// replaced by an empty one, and above `before` even when clocks differ.
qint64 nextGeneration(qint64 before, Wall decided);

/// `key` with `host:port`, and below it `hostname`, `port`, `ipv4` and `ipv6`: orchestrator's keys, in its order.
QList<std::pair<QString, QString>> keysOf(const QString &key, const PublishedMaster &entry);

/// `host:port,host:port`
QString readersText(const QList<InstanceKey> &readers);

/// Fails for an alias whose keys could be those of another alias: `shop/hostname`, `x/../shop`.
Status checkHasOwnKeys(const QString &alias);
/// The same, and for characters that ZooKeeper does not accept.
Status checkFitsAllStores(const QString &alias);

/// What the servers of a fleet say about the master that a name should lead to.
class WriterClaims
{
public:
    /// `fleet` outlives it.
    explicit WriterClaims(const FleetSnapshot &fleet);

    /// Whether the server is at the top of its cluster, takes writes, and was not replaced by another one.
    bool isWriter(const InstanceKey &key) const;

    /// Whether the entry was decided in an earlier epoch of its cluster, whose master has been replaced since.
    bool isOutdated(const PublishedMaster &entry) const;

    struct Verdict {
        InstanceKey writer{}; ///< the name is to lead there; invalid: it stays as it is
        QString doubt{};      ///< why it stays although another server takes writes; empty otherwise
    };
    /// For a name of `cluster` that has led to `published` (invalid: nowhere) since then. Older answers of servers change nothing.
    Verdict judge(const Cluster &cluster, const InstanceKey &published, Mono since) const;

private:
    Verdict judgeMove(const Cluster &cluster, const Server &writer, const InstanceKey &published, Mono since) const;

    const FleetSnapshot &m_fleet;
    QSet<QString> m_replaced; ///< the former names of all clusters
};

} // namespace baton
