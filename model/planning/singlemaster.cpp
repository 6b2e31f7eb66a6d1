// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/singlemaster.h"

#include "model/durability/lastcommit.h"
#include "model/durability/serverrecord.h"
#include "model/gtid/divergence.h"
#include "model/membership/currentmaster.h"
#include "model/membership/memberidentity.h"
#include "model/topology/drainedservers.h"
#include "model/topology/fedmasters.h"
#include "model/topology/fleetquestions.h"
#include "model/topology/lastseen.h"
#include "model/topology/restoredservers.h"

#include <algorithm>

namespace baton {

static Error secondMaster(const InstanceKey &master)
{
    return cannotPlan(
        u"other-master",
        QStringLiteral(
            "%1 is a writable master, and a second one would mean split brain. Move the other servers below it, or make it read-only first: `baton set-read-only %1`"),
        {master.toString()});
}

/// The members without a source that still had one when the master last took writes, and the read-only old master of a switchover since
/// which it has taken none.
static QList<ServerPtr> detachedLately(const Cluster &cluster)
{
    QList<ServerPtr> found = cluster.relatives;
    found.removeIf([&](const ServerPtr &one) {
        const ClusterMember *member = memberOf(cluster, one->key());
        const bool awaitsAttach = member && member->wasReplicating && one->instance.readOnly;
        return !member || (member->standing != MemberStanding::Replica && !awaitsAttach)
            || one->key() == cluster.record->master || one->instance.replication.master.isValid()
            || one->instance.belongsToGroup() || identify(cluster, *one) != Identity::Member;
    });
    return found;
}

QList<Peer> peersOf(const Cluster &cluster, const InstanceKey &master)
{
    QList<Peer> peers;
    for (const ServerPtr &server : cluster.replicasOf(master) + detachedLately(cluster)) {
        if (server->observation.valid() && !server->instance.isBinlogServer())
            peers << Peer{server->key(), !server->instance.readOnly && server->instance.replication.master.isValid()};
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
            "%1 may have been promoted and is not reachable. Make sure that it is down or read-only, then: `baton set-writeable %2`"),
        {peer.key.toString(), target.toString()});
}

Status checkMayActOn(const Cluster &cluster, const Server &server)
{
    const CurrentMaster current = currentMaster(cluster);
    if (!current.promoted.isEmpty()) {
        const InstanceKey &key = current.promoted.first();
        const auto isReadOnly = [&key](const ServerPtr &one) { return one->key() == key && one->instance.readOnly; };
        if (std::ranges::none_of(cluster.servers + cluster.relatives, isReadOnly))
            return secondMaster(key);
        return cannotPlan(
            u"may-be-promoted",
            QStringLiteral(
                "somebody may have promoted %1 in place of %2. To make it the master: `baton set-writeable %1`"),
            {key.toString(), current.master.toString()});
    }
    const InstanceKey stranger = current.isSettled() ? server.key() : current.master;
    if (current.isSettled() && !(server.observation.valid() && isStranger(cluster, server)))
        return Done{};
    return cannotPlan(u"stranger", QStringLiteral("%1 has other data than the cluster, so Baton leaves it alone"),
                      {stranger.toString()});
}

Status checkIsMaster(const Cluster &cluster, const Server &master)
{
    const CurrentMaster current = currentMaster(cluster);
    if (current.state == MasterState::Changed && current.promoted.first() == master.key())
        return Done{};
    BATON_CHECK(checkMayActOn(cluster, master));
    if (cluster.find(current.master) || master.instance.belongsToGroup())
        return Done{};
    return cannotPlan(u"not-the-master", QStringLiteral("%2 is the master of the cluster, and %1 is not"),
                      {master.key().toString(), current.master.toString()});
}

Status checkMajority(const Cluster &cluster, const Server &master)
{
    const DurabilityRecord *record = durabilityOf(master);
    const bool hasRestarted = record && lastStartOf(master) > record->confirmed
        && !isSameRun(record->masterStartedAt, master.instance.startedAt);
    const QList<InstanceKey> missing = hasRestarted ? missingForMajority(cluster) : QList<InstanceKey>();
    if (missing.isEmpty())
        return Done{};
    return cannotPlan(
        u"no-majority",
        QStringLiteral("%1 has restarted, and somebody may have promoted another server meanwhile. Baton waits for %2. "
                       "If no other server is the master: `baton set-writeable %1`"),
        {master.key().toString(), serverNames(missing)});
}

Status checkDetachedHaveNoMore(const Cluster &cluster, const Server &master, const QList<ServerPtr> &holders)
{
    for (const ServerPtr &server : detachedLately(cluster)) {
        const QString more = divergenceFrom(holders, server->instance).value_or(Divergence()).gtids;
        // Errant transactions from its time as a replica are no reason to refuse a failover.
        const auto counts = [&](const QString &gtids) {
            return master.instance.readOnly || !hasOwnWrites(server->instance, gtids)
                || memberOf(cluster, server->key())->standing == MemberStanding::OldMaster;
        };
        if (std::ranges::any_of(more.split(u',', Qt::SkipEmptyParts), counts))
            return cannotPlan(
                u"detached-has-more",
                QStringLiteral("%1 has left the cluster with transactions that %2 lacks. To make it the master: "
                               "`baton set-writeable %1`; to give them up: `baton forget %1`"),
                {server->key().toString(), holders.first()->key().toString()});
    }
    return Done{};
}

Status checkHasNoSuccessor(const InstanceKey &master, const InstanceKey &replacedBy)
{
    if (!replacedBy.isValid())
        return Done{};
    return cannotPlan(
        u"replaced-by",
        QStringLiteral(
            "%2 took over from %1; let it replicate from that one: `baton rejoin %1 --to %2`; or, if %2 is gone "
            "for good and %1 is the master again: `baton forget %2`"),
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
    const bool isWorkedOn = hasOwnDowntime(replica->marks) || drainPhaseOf(*replica) != DrainPhase::None;
    if (hasPolicy && replica->observation.valid() && !isWorkedOn && !isFedMaster(cluster, *replica))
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
                    "%1 is a writable replica, and somebody may have promoted it. If not, make it read-only: `baton set-read-only %1`"),
                {replica->key().toString()});
    }
    return Done{};
}

Status checkVerified(const Server &master)
{
    if (!isUnverified(master.marks))
        return Done{};
    return cannotPlan(
        u"unverified",
        QStringLiteral(
            "%1 was replaced, lost or fenced when the restored backup was made. Make it a replica of the master; or, if it is the master: `baton set-writeable %1`"),
        {master.key().toString()});
}

} // namespace baton
