// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/doctor/serverconfig.h"
#include "model/topology/instance.h"
#include "server/mysql/session.h"

namespace baton {

/// Reads what the doctor needs of a server that was probed as `instance`. Changes nothing; blocks. What fails is in `failures`.
/// `binlogFilters`: as read earlier since the server's start, which saves a query that waits while the binlog is locked.
ServerConfig readServerConfig(Session &session, const Instance &instance,
                              const std::optional<QString> &binlogFilters = {});

} // namespace baton
