// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/readiness/serverproblems.h"
#include "server/mysql/session.h"

namespace baton {

// Finds out, without changing anything, what a failover would meet on a server.

/// The result on one server; nothing when it did not answer. `accounts`: those with which its siblings replicate.
std::optional<ServerTrial> trialOf(Session &session, const ServerVersion &version, const QStringList &accounts);

/// Whether a replica lags enough to look for a session that blocks it.
bool mayBeBlocked(const Instance &replica);

/// trialOf(), and the replica's settings and locks that would disturb a failover.
std::optional<ServerTrial> trialOfReplica(Session &session, const Instance &replica, const QStringList &accounts);
ServerTrial trialOfMaster(Session &session, const ServerVersion &version);

} // namespace baton
