// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/membership/clusterrecord.h"

namespace baton {

/// What responds under the name of a member.
enum class Identity {
    Member,
    Empty, ///< it has no transactions, although the cluster has. It may be rejoined or rebuilt, but is never the master
    Stranger, ///< it has other data. Baton leaves it alone
};

/// The servers that have written its transactions: MySQL's UUIDs, or MariaDB's `domain-server_id`. Sorted.
QStringList gtidSourcesOf(const Instance &instance);

/// A MariaDB server that is known only from the backend, whose rows lack its GTID state.
bool hasUnknownGtids(const Server &server);

/// By the last response of `server`. One that the record lacks, or whose GTIDs this node has not seen, counts as a member.
Identity identify(const ClusterRecord &record, const Server &server);
Identity identify(const Cluster &tree, const Server &server);
bool isStranger(const Cluster &tree, const Server &server);

/// Whether the server that responds now is no stranger to the one that gave the earlier response.
bool isSameMember(const Instance &before, const Instance &now);

} // namespace baton
