// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"
#include "model/topology/observation.h"

#include <QHash>
#include <QList>
#include <memory>

namespace baton {

/// A server as the fleet knows it. Immutable once published.
struct Server {
    Instance instance;
    Observation observation;
    Marks marks;
    QString clusterName;
    int depth = 0; ///< 0 for the root of its tree
    bool isCoMaster = false;
    QString ancestryUuid;  ///< comma list, upstream's form
    bool everSeen = false; ///< answered at least once, ever (the store's last_seen)

    const InstanceKey &key() const { return instance.key; }
};
using ServerPtr = std::shared_ptr<const Server>;

struct ClusterRecord;
using ClusterRecordPtr = std::shared_ptr<const ClusterRecord>;
using ClusterRecords = QHash<QString, ClusterRecordPtr>; ///< by id

/// One replication tree.
struct Cluster {
    QString name;  ///< the root's `host:port`
    QString alias; ///< the cluster's name when it has no alias
    QString domain;
    QStringList formerNames; ///< before its master was replaced, the latest first
    /// The same for each tree within the cluster that has a master of its own (isFedMaster()), by that master's name.
    QHash<QString, QStringList> formerNamesWithin;
    QStringList
        outerNames; ///< filters match these too: the members of a group, or the whole cluster around treeLedBy()
    /// For a former master that stands alone: the cluster that its successor leads. Empty for every other cluster.
    QString successorCluster;
    /// For a cluster without an alias: another cluster that has the one which this one's master suggests. Empty otherwise.
    QString aliasHolder;
    ClusterRecordPtr record; ///< of the cluster that the tree belongs to; null until the leader has stored one
    /// The servers in that cluster's other trees, and in those that were split off from it and have no alias yet. Ordered by key.
    QList<ServerPtr> relatives;
    QList<InstanceKey>
        otherMasters;         ///< those of them that are writable masters, if this tree's root has the cluster's data
    QList<ServerPtr> servers; ///< ordered by key
    /// That of a relative in the same cluster; or that of the whole cluster around treeLedBy().
    std::optional<FailoverPause> outerPause{};

    /// Null when the key is not a member.
    ServerPtr find(const InstanceKey &key) const;
    /// Members whose configured master is `key`, ordered by key.
    QList<ServerPtr> replicasOf(const InstanceKey &key) const;
    /// The root: depth 0, writable before read-only; null for an empty cluster.
    ServerPtr master() const;
    std::optional<FailoverPause> failoverPause() const;
};
/// The master of a tree's root, when the root replicates from a server outside the cluster. Invalid for every other server.
InstanceKey feederOf(const Cluster &cluster, const Server &server);
using ClusterPtr = std::shared_ptr<const Cluster>;

/// All known servers at one instant. A value: copies share what did not change.
struct FleetSnapshot {
    quint64 version = 0; ///< grows with every change
    QHash<InstanceKey, ServerPtr> servers;
    QHash<QString, ClusterPtr> clusters;       ///< by name
    QHash<InstanceKey, InstanceKey> addresses; ///< further addresses of servers → the key that the server is known by
    ClusterRecords records;

    /// Finds a server by any of its addresses; null when there is none.
    ServerPtr find(const InstanceKey &key) const;
    /// The key of the server that `address` leads to; `address` itself when it is not a further address of a known server.
    InstanceKey keyOf(const InstanceKey &address) const
    {
        return servers.contains(address) ? address : addresses.value(address, address);
    }
    /// The servers that replicate from `key`, by whichever of its addresses, ordered by key.
    QList<ServerPtr> replicasOf(const InstanceKey &key) const;
    /// The cluster a hint names: exact name, then alias, then the instance `host:port`. Null when none or several.
    ClusterPtr findCluster(const QString &hint) const;
    ClusterPtr clusterOf(const InstanceKey &key) const;
};
using FleetPtr = std::shared_ptr<const FleetSnapshot>;

/// Where a server stands in its replication tree.
struct Placement {
    QString clusterName;
    int depth = 0;
    bool isCoMaster = false;
    QString ancestryUuid;
};
/// Places every server in its tree by walking up its masters, until one has no master or its master is not known. A ring's cluster is
/// named after the member with the smallest key, unless a member's cluster already has the name of one of them. Whether servers answer
/// does not matter, so a cluster keeps its name while its master is down.
QHash<InstanceKey, Placement> placeAll(const QHash<InstanceKey, ServerPtr> &servers);

} // namespace baton
