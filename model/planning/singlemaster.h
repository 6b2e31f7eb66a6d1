// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"

namespace baton {

// The rule that a cluster has one writable master. server/steps/writes/writegate.h applies it to the servers.

/// The reachable replicas of `master`, and the members that have left it since it last took writes. They are asked once more, just
/// before a server becomes writable.
QList<Peer> peersOf(const Cluster &cluster, const InstanceKey &master);

/// The peers for a new revision of a running plan. A server that has left the cluster meanwhile stays a peer, and what counts as a
/// writable replica is decided once, at the beginning.
QList<Peer> peersOfRevision(const Plan &former, const Plan &revision);

/// A replica that restarts with read_only=0 during a switchover stops the promotion, but must not leave the cluster without a master.
QList<Peer> peersOfRollback(const Plan &plan);

/// Whether the peer is a master now: writable, and without a source or read-only until lately.
bool actsAsMaster(const Peer &peer, const Instance &now);

/// An error when this peer keeps `target` from becoming writable. `now`: its response.
Status checkNotAnotherMaster(const InstanceKey &target, const Peer &peer, const Result<Instance> &now);

/// An error while it is not settled who the master is, or if that server is not of the cluster.
Status checkMayActOn(const Cluster &cluster, const Server &server);

/// An error unless `master` is the master now, as currentMaster() says.
Status checkIsMaster(const Cluster &cluster, const Server &master);

/// An error if `master` has restarted under a policy, and too few members confirm that nobody has replaced it meanwhile.
Status checkMajority(const Cluster &cluster, const Server &master);

/// An error if a member that has left `master` since it last took writes has transactions that none of `holders` has.
Status checkDetachedHaveNoMore(const Cluster &cluster, const Server &master, const QList<ServerPtr> &holders);

/// An error if `replacedBy` is valid; see FailoverTerms.
Status checkHasNoSuccessor(const InstanceKey &master, const InstanceKey &replacedBy);

/// An error if somebody has made a replica writable in the place of `master`, without resetting its replication.
Status checkNoReplicaTakesWrites(const Cluster &cluster, const Server &master, const Server &candidate);

/// An error when a restore has left it open whether `master` may be a master. For what Baton does by itself.
Status checkVerified(const Server &master);

} // namespace baton
