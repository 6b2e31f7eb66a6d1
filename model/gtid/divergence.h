// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/gtid/mariadbgtid.h"
#include "model/topology/fleet.h"

#include <optional>

namespace baton {

/// Transactions that a server has and others have not.
struct Divergence {
    qint64 count = 0;
    QString gtids; ///< as the server writes them; on MariaDB the newest of each domain and server
};

/// What a MariaDB has logged or applied. A server that was seeded from a dump has the dump's position only in gtid_slave_pos, and
/// what came before that only in Instance::gtidInherited.
MariaDbBinlogState loggedOrApplied(const Instance &server);

/// For a MariaDB that replicates below `master`: the last transactions of earlier masters that are before its position, and whose
/// server_id its binlog state lacks.
QString inheritedGtids(const Instance &replica, const Instance &master);

/// The transactions that `server` has and none of `others` has; std::nullopt when their GTIDs do not tell.
std::optional<Divergence> divergenceFrom(const QList<ServerPtr> &others, const Instance &server);

/// Whether the server has written transactions of its own that are not in `gtids`, an earlier Instance::gtidExecuted.
bool hasCommittedSince(const Instance &server, const QString &gtids);

} // namespace baton
