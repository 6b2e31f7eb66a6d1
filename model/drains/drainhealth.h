// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/assessment/explaining.h"

// What the assessment says of single servers. A drain has no rules of its own for that.

namespace baton {

/// For each server of the cluster but its master that a drain must not count on: a note that says why.
QMap<InstanceKey, Phrase> unreliableServers(const ClusterPtr &cluster, const FleetSnapshot &fleet,
                                            const Policy &policy);
bool namesUnreliableServer(const Phrase &note);

/// What Baton has yet to repair there.
std::optional<Explanation::Repair> pendingRepairOf(const ServerPtr &server, const FleetSnapshot &fleet,
                                                   const Policy &policy);

} // namespace baton
