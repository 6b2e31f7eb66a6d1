// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"

namespace baton {

// The rule that a cluster has one writable master. server/steps/writes/writegate.h applies it to the servers.

/// The reachable replicas of `master`, and those that have just left it: the servers that anybody would promote in its place.
QList<Peer> peersBelow(const Cluster &cluster, const InstanceKey &master);

/// The peers for a new revision of a running plan. A server that has left the cluster meanwhile stays a peer, and what counts as a
/// writable replica is decided once, at the beginning.
QList<Peer> peersOfRevision(const Plan &former, const Plan &revision);

/// A replica that restarts with read_only=0 during a switchover stops the promotion, but must not leave the cluster without a master.
QList<Peer> peersOfRollback(const Plan &plan);

/// Whether the peer is a master now: writable, and without a source or read-only until lately.
bool actsAsMaster(const Peer &peer, const Instance &now);

/// An error when this peer keeps `target` from becoming writable. `now`: its response.
Status checkNotAnotherMaster(const InstanceKey &target, const Peer &peer, const Result<Instance> &now);

/// An error when somebody else has replaced `master` already. A server that was split off while `master` was writable is no replacement.
Status checkNotReplaced(const Cluster &cluster, const Server &master);

/// An error if `replacedBy` is valid; see FailoverTerms.
Status checkHasNoSuccessor(const InstanceKey &master, const InstanceKey &replacedBy);

/// An error if somebody has made a replica writable in the place of `master`, without resetting its replication.
Status checkNoReplicaTakesWrites(const Cluster &cluster, const Server &master, const Server &candidate);

/// A server that left the cluster while `master` was down or read-only, and may have transactions that it lacks; otherwise an invalid key.
InstanceKey formerReplicaWithMore(const FleetSnapshot &fleet, const Cluster &cluster, const InstanceKey &master);

/// An error when a restore has left it open whether `master` may be a master. For what Baton does by itself.
Status checkVerified(const Server &master);

/// After a restore: a former replica that has not responded since, and so may have replaced this read-only master. Invalid if there is
/// none, or if Baton has seen the master writable.
InstanceKey unseenFormerReplica(const FleetSnapshot &fleet, const InstanceKey &master);

} // namespace baton
