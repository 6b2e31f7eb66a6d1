// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/singlemaster.h"

#include "model/durability/serverrecord.h"
#include "model/gtid/divergence.h"
#include "model/topology/fedmasters.h"
#include "model/topology/lineage.h"
#include "model/topology/restoredservers.h"

#include <algorithm>

namespace baton {

static Error secondMaster(const InstanceKey &master)
{
    return cannotPlan(
        u"other-master",
        QStringLiteral(
            "%1 is a writable master, and a second one would mean split brain. Move the other servers below it, or make it read-only first: set-read-only -i %1"),
        {master.toString()});
}

/// Whether it left the cluster while `master` was down or read-only.
static bool mayReplace(const OtherMaster &other, const Server &master)
{
    return other.since != Wall{}
    && (master.instance.readOnly || (!master.observation.valid() && other.since >= master.observation.lastSeenWall));
}

QList<Peer> peersBelow(const Cluster &cluster, const InstanceKey &master)
{
    QList<Peer> peers;
    for (const ServerPtr &replica : cluster.replicasOf(master)) {
        if (replica->observation.valid() && !replica->instance.isBinlogServer())
            peers << Peer{replica->key(), !replica->instance.readOnly};
    }
    for (const OtherMaster &other : cluster.otherMasters) {
        if (const ServerPtr server = cluster.find(master); server && mayReplace(other, *server))
            peers << Peer{other.key};
    }
    return peers;
}

QList<Peer> peersOfRevision(const Plan &former, const Plan &revision)
{
    const auto has = [](const auto &list, const InstanceKey &key) {
        return std::any_of(list.cbegin(), list.cend(), [&key](const auto &one) { return one.key == key; });
    };
    QList<Peer> peers = former.peers;
    // These have become unreachable; asking them again would only delay the promotion.
    peers.removeIf(
        [&](const Peer &peer) { return has(revision.replicas, peer.key) && !has(revision.peers, peer.key); });
    for (const Peer &peer : revision.peers) {
        if (!has(peers, peer.key))
            peers << peer;
    }
    return peers;
}

QList<Peer> peersOfRollback(const Plan &plan)
{
    QList<Peer> peers = plan.peers;
    for (Peer &peer : peers)
        peer.wasWritableReplica = peer.wasWritableReplica || (plan.isSwitch() && peer.key != plan.successor);
    return peers;
}

bool actsAsMaster(const Peer &peer, const Instance &now)
{
    return !now.readOnly && !(peer.wasWritableReplica && now.replication.master.isValid());
}

Status checkNotAnotherMaster(const InstanceKey &target, const Peer &peer, const Result<Instance> &now)
{
    if (now.ok() && actsAsMaster(peer, *now))
        return secondMaster(peer.key);
    if (now.ok() || !peer.mustRespond)
        return Done{};
    return cannotPlan(
        u"may-be-promoted",
        QStringLiteral(
            "%1 may have been promoted and is not reachable. Make sure that it is down or read-only, then: set-writeable -i %2"),
        {peer.key.toString(), target.toString()});
}

Status checkNotReplaced(const Cluster &cluster, const Server &master)
{
    // A fresh probe can show a member as a master before the clusters are formed again.
    for (const ServerPtr &server : cluster.servers) {
        const bool hasLeft =
            server->depth > master.depth && isWritableMaster(*server) && !server->instance.belongsToGroup();
        if (hasLeft && (master.instance.readOnly || !master.observation.valid()))
            return secondMaster(server->key());
    }
    for (const OtherMaster &other : cluster.otherMasters) {
        if (other.isWritable && mayReplace(other, master))
            return secondMaster(other.key);
    }
    return Done{};
}

Status checkHasNoSuccessor(const InstanceKey &master, const InstanceKey &replacedBy)
{
    if (!replacedBy.isValid())
        return Done{};
    return cannotPlan(
        u"replaced-by",
        QStringLiteral("%2 took over from %1; let it replicate from that one: rejoin -i %1 -d %2; or, if %2 is gone "
                       "for good and %1 is the master again: forget -i %2"),
        {master.toString(), replacedBy.toString()});
}

/// Whether somebody may have run STOP REPLICA after `master` last responded.
static bool mayBeStoppedSince(const ServerPtr &replica, const Server &master)
{
    const Replication &link = replica->instance.replication;
    if (link.sqlThread != ThreadState::Stopped || !link.lastSqlError.isEmpty())
        return false;
    if (link.ioThread == ThreadState::Stopped)
        return replica->observation.ioStoppedSeen != kNever
            && replica->observation.ioStoppedSeen >= master.observation.lastComplete;
    // A test of the master, or a rollback, may have started its IO thread again. After an earlier stop, it would be behind.
    return divergenceFrom({replica}, master.instance).value_or(Divergence()).count == 0;
}

/// Instance::gtidErrant does not grow while the master is down, so it lacks such writes.
static bool hasWrittenSince(const Cluster &cluster, const Server &replica, const Server &master,
                            const Server &candidate)
{
    const std::optional<Divergence> own =
        divergenceFrom({cluster.find(master.key()), cluster.find(candidate.key())}, replica.instance);
    return own && replica.observation.lastComplete > master.observation.lastComplete
        && master.observation.lastComplete != kNever && hasOwnWrites(replica.instance, own->gtids);
}

/// Whether a writable replica may have taken the place of `master`, rather than having been writable beside it.
static bool mayBePromoted(const Cluster &cluster, const ServerPtr &replica, const Server &master,
                          const Server &candidate)
{
    const Replication &link = replica->instance.replication;
    const bool hasPolicy = durabilityOf(master) != nullptr, hasErrant = !replica->instance.gtidErrant.isEmpty();
    if (master.instance.readOnly && (hasPolicy || hasErrant)
        && (link.sqlThread == ThreadState::Stopped || link.master == master.key()))
        return true;
    if (!hasErrant && hasWrittenSince(cluster, *replica, master, candidate))
        return true;
    if (replica->observation.past.startsWritable && !hasErrant)
        return false;
    if (hasPolicy && replica->observation.valid() && !hasOwnDowntime(replica->marks) && !isFedMaster(cluster, *replica))
        return true;
    // Without a policy, all replicas may have read_only=0.
    return (hasPolicy || hasErrant || candidate.instance.readOnly) && mayBeStoppedSince(replica, master);
}

Status checkNoReplicaTakesWrites(const Cluster &cluster, const Server &master, const Server &candidate)
{
    for (const ServerPtr &replica : cluster.servers) {
        const bool isOther = replica->depth > master.depth && replica->key() != candidate.key();
        if (isOther && !replica->instance.readOnly && !replica->isCoMaster && !replica->instance.isBinlogServer()
            && mayBePromoted(cluster, replica, master, candidate))
            return cannotPlan(
                u"writable-replica",
                QStringLiteral(
                    "%1 is a writable replica, and somebody may have promoted it. If not, make it read-only: set-read-only -i %1"),
                {replica->key().toString()});
    }
    return Done{};
}

InstanceKey formerReplicaWithMore(const FleetSnapshot &fleet, const Cluster &cluster, const InstanceKey &master)
{
    const ServerPtr own = cluster.find(master);
    const auto hasMore = [&own](const Server &server) {
        return divergenceFrom({own}, server.instance).value_or(Divergence()).count > 0;
    };
    for (const OtherMaster &other : cluster.otherMasters) {
        const ServerPtr server = own && mayReplace(other, *own) ? fleet.find(other.key) : nullptr;
        if (server && hasMore(*server))
            return other.key;
    }
    if (!own || !own->instance.readOnly)
        return {};
    // Cluster::otherMasters loses a server once it is unreachable. If it was last seen writable, it may have committed anything since.
    for (const ServerPtr &server : fleet.servers) {
        const Origin &origin = server->observation.origin;
        const bool isCandidate = origin.left != Wall{} && origin.clusterName == cluster.name && server->key() != master
            && server->everSeen && !isLostInRecovery(server->marks);
        if (isCandidate && ((!server->observation.valid() && !server->instance.readOnly) || hasMore(*server)))
            return server->key();
    }
    return {};
}

InstanceKey unseenFormerReplica(const FleetSnapshot &fleet, const InstanceKey &master)
{
    const ServerPtr own = fleet.find(master);
    if (!own || !own->instance.readOnly || own->observation.closing.seen != kNever)
        return {};
    for (const ServerPtr &server : fleet.servers) {
        if (!server->everSeen && server->observation.origin.clusterName == master.toString())
            return server->key();
    }
    return {};
}

Status checkVerified(const Server &master)
{
    if (!isUnverified(master.marks))
        return Done{};
    return cannotPlan(
        u"unverified",
        QStringLiteral(
            "%1 was replaced, lost or fenced when the restored backup was made. Make it a replica of the master; or, if it is the master: set-writeable -i %1"),
        {master.key().toString()});
}

} // namespace baton
