// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/doctor/serverconfig.h"
#include "model/topology/instance.h"
#include "server/mysql/session.h"

namespace baton {

struct ConfigRequest {
    QString credentialsQuery{};
    /// As read earlier since the server's start, which saves a query that waits while the binlog is locked.
    std::optional<QString> binlogFilters{};
    bool isThorough = false; ///< also what is too costly to read every minute
};

/// Reads what the doctor needs of a server that was probed as `instance`. Changes nothing; blocks. What fails is in `failures`.
ServerConfig readServerConfig(Session &session, const Instance &instance, const ConfigRequest &request);

} // namespace baton
