// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/serverversion.h"
#include "server/mysql/session.h"

namespace baton {

/// The replication filters of a server that need not be a replica, in the form of Replication::filters. Nothing if it does not show them:
/// MySQL before 8.0, or without SELECT on performance_schema.
std::optional<QString> readConfiguredFilters(Session &session, const ServerVersion &version);

} // namespace baton
