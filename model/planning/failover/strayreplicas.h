// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

namespace baton {

/// The cluster with those replicas back below `failed` that moved to a sibling (SOURCE_CONNECTION_AUTO_FAILOVER) while the failover stopped
/// their IO threads, or earlier with transactions that the sibling lacks: they are still candidates, and need the new master.
/// `before`: the cluster when the failover began; may be null.
Cluster withStrayReplicas(Cluster cluster, const InstanceKey &failed, const Cluster *before);

} // namespace baton
