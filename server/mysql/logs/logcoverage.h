// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"
#include "server/mysql/session.h"

namespace baton {

/// What a server's binary logs can give to a replica.
struct LogCoverage {
    std::optional<QString> start; ///< MariaDB: the GTIDs written before its oldest log; MySQL tells that as gtid_purged
    bool inPart = false;          ///< binlog_do_db or binlog_ignore_db is set
};

/// Asks the server for it. May be delayed by commits that wait for a semi-sync acknowledgement: they may hold the lock that these questions
/// need.
LogCoverage readLogCoverage(Session &session, const Instance &instance);

} // namespace baton
