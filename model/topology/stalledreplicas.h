// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

// Replicas whose IO thread runs, but which do not get what their source writes.

namespace baton {

using FindServer = std::function<ServerPtr(const InstanceKey &)>;

/// The stall that a replica's own response shows, or the one that it had before, unless it has made progress.
Stall remainingStall(const Instance &before, const Instance &now);

/// The stall that a comparison with the servers above the replica shows. Unless its source responds and has been writing for several
/// seconds, positions prove nothing.
Stall newStall(const Server &before, const Server &now, const FindServer &find);

/// The writable server above a replica's source that has the replica's server_id; null if there is none.
ServerPtr masterWithSameServerId(const Instance &replica, const FindServer &find);

/// Whether the replica has skipped transactions for good, or could not store any that it fetched.
bool cannotCatchUp(const Instance &replica);

/// Two sentences: the likely cause, and the remedy. Empty for a server that is not stalled.
Phrase describeStall(const Instance &replica);

} // namespace baton
