// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

#include <QList>
#include <optional>

namespace baton {

/// In the order in which servers are listed: depth, number of replicas (most first), cluster, host, port.
QList<ServerPtr> inListOrder(QList<ServerPtr> servers);
/// Every server, in list order.
QList<ServerPtr> allServers(const FleetSnapshot &fleet);

/// Known servers at the key's port whose host name contains the key's, in order; none for an IP address, which is never a part of a name.
QList<InstanceKey> serversLike(const FleetSnapshot &fleet, const InstanceKey &key);
/// The known server that a key names: by one of its addresses, by the leading labels of its name (`db-1` for `db-1.shop.prod`), or by its
/// InstanceAlias. The key itself if there is none; an error with the candidates if there are several.
Result<InstanceKey> completedKey(const FleetSnapshot &fleet, const InstanceKey &key);
/// `; did you mean HOST:PORT?` with the known server whose name is most like the key's; empty when all are too different.
QString didYouMean(const FleetSnapshot &fleet, const InstanceKey &key);
/// The same for a cluster's name or alias.
QString didYouMeanCluster(const FleetSnapshot &fleet, const QString &typed);
/// A warning for a mark on a server that is not known yet; empty for a known one. The mark is stored, since new servers may be marked in
/// advance, but after a typing error the server that was meant has none.
QString unknownNote(const FleetSnapshot &fleet, const InstanceKey &key);
/// The error of a command that names a server which was never discovered.
Error notDiscovered(const FleetSnapshot &fleet, const InstanceKey &key);

/// Servers whose host, cluster name, version, version comment, `host:port` or suggested cluster alias contains the text (trimmed, case
/// matters), or whose server id or port is the text. In list order; an empty text matches all.
QList<ServerPtr> searchServers(const FleetSnapshot &fleet, const QString &text);
/// Servers whose `host:port` matches the regular expression anywhere, in list order. InvalidArgument says what is wrong with it.
Result<QList<ServerPtr>> findServers(const FleetSnapshot &fleet, const QString &pattern);

/// Downtimed servers of one cluster, or of all for an empty name; ordered by cluster, depth and key.
QList<ServerPtr> downtimedServers(const FleetSnapshot &fleet, const QString &clusterName);
/// Servers that are in downtime because a recovery replaced or lost them; in the same order.
QList<ServerPtr> lostServers(const FleetSnapshot &fleet);

/// Replicas whose lag is taken for the cluster's during an online schema change: up to two depth-1 servers with most replicas, then
/// replicas of these (two of a single one, one of each of two), up to two of depth 3, up to two depth-1 servers without replicas. In
/// this order, each once; only servers that answer, no binlog servers, and none that OSCIgnoreHostnameFilters names.
QList<ServerPtr> oscReplicas(const Cluster &cluster, const Policy &policy);
/// Replicas that gh-ost can work on: they answer, and log in row format what they replicate; no binlog servers. Fewest replicas first.
QList<ServerPtr> ghostReplicas(const Cluster &cluster);
/// Whether a server can take writes now: it lives, is not read-only, is no binlog server, and was not replaced in a recovery.
bool isInOffice(const Server &server);
/// Whether a server is a former master of its cluster and now replicates below the master that takes writes: then no other server gets
/// what is written on it. False for co-masters, since both may be meant to take writes.
bool hasHandedOver(const Cluster &cluster, const Server &server);
/// By its uptime, which comes in whole seconds.
bool hasStartedSince(const Server &server, Mono then);
/// The greatest lag of these servers in seconds; an unknown lag counts as 0. std::nullopt for an empty list.
std::optional<qint64> greatestLag(const QList<ServerPtr> &servers);

} // namespace baton
