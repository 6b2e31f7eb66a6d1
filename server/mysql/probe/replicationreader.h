// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"
#include "server/mysql/resultset.h"

namespace baton {

/// Every link that SHOW … STATUS lists, one for each channel (connection on MariaDB): the default channel drives the tree,
/// without one the first by name; the others become Instance::otherChannels. What a group runs for itself is left out.
/// `localNow`: the server's own clock, as it dates errors.
void readReplication(const ResultSet &set, const QString &localNow, Instance &to);

/// Reads the heartbeats of each channel by itself: those from another master are no sign of life of this one.
void readHeartbeats(const ResultSet &set, Instance &to);

/// Replicas as they report themselves (report_host, report_port), in order.
QList<InstanceKey> readReplicaHosts(const ResultSet &set);
/// The ports of those that report no host, each once.
QList<int> portsWithoutHost(const ResultSet &set);

} // namespace baton
