// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// Whether a server only seems to be a replica, because of a CHANGE MASTER that was never reset. It takes writes, has replicas, and runs
/// neither receiver nor applier; and its `master` replicates from it, or has not answered for an hour, or never has. False for an unknown
/// master (null), and for an intermediate master that an operator has stopped for a moment.
bool isLeftOver(const Server &server, bool hasReplicas, const ServerPtr &master, Wall now);

/// Takes such a link away from a server that has just answered. `before` is the server as it was: if it counted as a master then, it does so
/// until something about it changes.
void dropLeftOver(const Server &before, bool hasReplicas, const ServerPtr &master, Wall now, Server &after);

/// What to do about it, for a server whose link was taken for a left-over: `replication.master` is empty and `masterGiven` is not.
/// Empty for all others.
QString describeLeftOver(const Instance &instance);

} // namespace baton
