// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/finding.h"
#include "model/topology/fleet.h"
#include "server/store/recoveries/plantable.h"

namespace baton {

// The cluster of a failed server, as its recovery has to see it.

/// A server can go down for its rebuild before a probe has seen that it has left the cluster. The rebuild has locked it, so a recovery
/// that included it could not start.
Cluster withoutCopiedServers(Cluster cluster, PlanTable &plans);

/// The servers whose state decides: the failed server's replicas, itself if it answers, the members
/// of its group and, if it is a replica, its master and siblings, which could take its replicas.
QList<ServerPtr> concernedBy(const Cluster &cluster, const Finding &finding);

/// Replicas of the failed server that it did not have before.
QStringList followersBeside(const Cluster &before, const Cluster &now, const InstanceKey &failed);

/// Why the finding may be out of date; empty if it is not. A candidate that dies at its promotion was last seen as a replica.
QString whyOutdated(const Cluster &cluster, const Finding &finding, PlanTable &plans);

} // namespace baton
