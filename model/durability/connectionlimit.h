// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/upkeep.h"

namespace baton {

// A commit that waits keeps its connection, also after its client has gone. So a stall can use up max_connections, and lock out the
// replica or the session of Baton that would end it. Baton then raises the limit for a moment.

/// Whether somebody has to connect to this master to end its stall. `next` is what nextDurabilityStep() says.
bool needsConnection(const Cluster &cluster, const Server &master, DurabilityAction next);

struct LimitChange {
    std::optional<RaisedLimit> record{}; ///< is stored first
    int maxConnections = 0;              ///< 0: the server stays as it is
};

/// `isNeeded`: needsConnection() holds, or did a moment ago. Nothing if neither the server nor its record has to change.
std::optional<LimitChange> nextLimitChange(const Server &server, bool isNeeded);

} // namespace baton
