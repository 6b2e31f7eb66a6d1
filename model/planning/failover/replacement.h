// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

namespace baton {

/// The replica that would be promoted if `master` died now, by what is known of its replicas; no server is queried or changed. NotFound
/// when it has no replica, or when none may be promoted; then the error gives the reason for each.
Result<ServerPtr> candidateReplica(const FleetSnapshot &fleet, const InstanceKey &master, const Policy &policy);

/// The server that should take over from `promoted`, which has just taken over from `dead`: `promoted` itself when no replica is better
/// placed. Only direct replicas of `promoted` from which it could replicate are considered; the geographic limits of the policy hold for
/// each. A better promotion rule goes first; among equals the last by host and port, as upstream has it. `dead` need not be known.
/// NotFound when `promoted` is not known.
Result<ServerPtr> suggestReplacement(const FleetSnapshot &fleet, const InstanceKey &dead, const InstanceKey &promoted,
                                     const Policy &policy);

} // namespace baton
