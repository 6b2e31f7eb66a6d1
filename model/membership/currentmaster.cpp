// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/membership/currentmaster.h"

#include "model/durability/lastcommit.h"
#include "model/durability/serverrecord.h"
#include "model/gtid/divergence.h"
#include "model/membership/memberidentity.h"
#include "model/topology/fedmasters.h"
#include "model/topology/lastseen.h"
#include "model/topology/skippedtransactions.h"

#include <algorithm>

namespace baton {

namespace {

bool takesWrites(const Server &server)
{
    const Contact contact = server.observation.contact;
    return (contact == Contact::Answered || contact == Contact::Alive) && !server.instance.readOnly;
}

bool isConnectedOrTrying(const Server &replica)
{
    return replica.observation.valid() && replica.instance.replication.master.isValid()
        && replica.instance.replication.ioThread != ThreadState::Stopped;
}

/// Whether `server` has transactions that `other` lacks. What either has written as a writable server beside the master is left out.
bool hasMoreOfHistory(const Server &server, const ServerPtr &other, bool isMaster)
{
    const QString more = divergenceFrom({other}, server.instance).value_or(Divergence()).gtids;
    return std::ranges::any_of(more.split(u',', Qt::SkipEmptyParts), [&](const QString &gtids) {
        return !hasOwnWrites(other->instance, gtids) && (isMaster || !hasOwnWrites(server.instance, gtids));
    });
}

/// Uptime has whole seconds, so the start can seem later than a response from the first second of that run.
bool wasReadOnlyInThisRun(const Server &server, const ClusterMember &member)
{
    return lastStartOf(server) - 1s < member.readOnlyAt;
}

class Members
{
public:
    Members(const ClusterRecord &record, const QList<ServerPtr> &servers) : m_record(record), m_servers(servers)
    {
        for (const ServerPtr &server : servers)
            m_byKey.insert(server->key(), server);
        m_master = m_byKey.value(record.master);
    }

    CurrentMaster judge() const
    {
        if (!m_master)
            return {MasterState::Recorded, m_record.master};
        const ServerPtr master = presentMaster();
        CurrentMaster found{MasterState::Recorded, master->key(), promotedBeside(*master)};
        if (found.promoted.isEmpty()) {
            if (master->observation.valid() && identify(m_record, *master) == Identity::Stranger)
                found = {MasterState::InDoubt, master->key(), {}, MasterDoubt::Stranger};
            return found;
        }
        const bool isReplica =
            found.promoted.size() == 1 && replicatesFrom(*master, m_byKey.value(found.promoted.first()));
        if (takesWrites(*master) && !isReplica && identify(m_record, *master) == Identity::Member) {
            found.promoted.removeIf(
                [this](const InstanceKey &key) { return !m_byKey.contains(key) || !takesWrites(*m_byKey.value(key)); });
            found.state = found.promoted.isEmpty() ? MasterState::Recorded : MasterState::TwoMasters;
            return found;
        }
        std::tie(found.doubt, found.cause) = found.promoted.size() > 1
            ? std::pair(MasterDoubt::SecondCandidate, found.promoted.at(1))
            : doubtAbout(m_byKey.value(found.promoted.first()), master);
        found.state = found.doubt == MasterDoubt::None ? MasterState::Changed : MasterState::InDoubt;
        return found;
    }

    QList<InstanceKey> missingForMajority() const
    {
        QList<InstanceKey> missing;
        qsizetype voters = 1;
        for (const auto &[key, member] : m_record.members.asKeyValueRange()) {
            if (key == m_record.master || !member.wasReplicating)
                continue;
            ++voters;
            if (!confirmsMaster(m_byKey.value(key)))
                missing << key;
        }
        if (2 * missing.size() < voters)
            return {};
        QList<InstanceKey> silent = missing;
        silent.removeIf([this](const InstanceKey &key) {
            return m_byKey.contains(key) && m_byKey.value(key)->observation.valid();
        });
        return silent.isEmpty() ? missing : silent;
    }

private:
    /// Its source, that one's source, and so on, as far as they are known. A ring is walked once.
    QList<ServerPtr> above(const Server &server) const
    {
        QList<ServerPtr> sources;
        for (ServerPtr one = m_byKey.value(server.instance.replication.master); one && !sources.contains(one);
             one = m_byKey.value(one->instance.replication.master))
            sources << one;
        return sources;
    }

    bool replicatesFrom(const Server &replica, const ServerPtr &top) const
    {
        return isConnectedOrTrying(replica) && above(replica).contains(top);
    }

    bool isNewerThanRecord(const Server &server) const
    {
        return server.observation.lastSeenWall - server.observation.latency > m_record.changed;
    }

    /// Whether the recorded master only has its former source because its plan has yet to reset that. Otherwise a person has made it a
    /// replica again. A source that is writable or unreachable suggests a person, unless one of the two has restarted since the promotion.
    bool awaitsReset(const Server &server) const
    {
        if (server.key() != m_record.master)
            return false;
        if (const std::optional<PendingRepair> &repair = server.marks.record->repair;
            repair && repair->source == InstanceKey())
            return true;
        const InstanceKey former = m_record.members.value(server.key()).source;
        // A candidate that has fetched replicates from its donor, and that one from the old master.
        const ServerPtr donor = m_byKey.value(server.instance.replication.master);
        const bool hasDonor = donor && donor->key() != former && donor->observation.valid() && donor->instance.readOnly;
        const Replication &link = (hasDonor ? donor->instance : server.instance).replication;
        const ServerPtr source = m_byKey.value(link.master);
        if (m_record.plan.isEmpty() || !source || !former.isValid())
            return false;
        if (!source->observation.valid()) // a restart starts its threads again
            return (source->key() == former || source->key() == m_record.donor)
                && lastStartOf(server) > m_record.changed && link.ioThread != ThreadState::Running;
        if (source->key() != former)
            return false;
        if (source->instance.readOnly)
            return !hasMoreOfHistory(*source, m_master, true);
        return takesWrites(server) && lastStartOf(server) < m_record.changed && lastStartOf(*source) > m_record.changed;
    }

    bool isInUnprovenRing() const
    {
        const InstanceKey &key = m_master->instance.replication.master;
        return m_record.hasTakenWrites && key != m_record.members.value(m_record.master).source
            && baton::isInUnprovenRing(*m_master, m_byKey.value(key));
    }

    /// Whether the recorded master is only a name in an old CHANGE MASTER of this server, which nobody has promoted.
    bool hasOnlyNamedMaster(const Server &server) const
    {
        const ClusterMember member = m_record.members.value(server.key());
        const Replication &link = server.instance.replication;
        const bool wasItsReplica = member.source.isValid() && !member.wasWritable;
        return !m_master->everSeen && !wasItsReplica && link.masterGiven.isValid() && link.master.host.isEmpty();
    }

    /// Co-masters and groups choose their writer themselves. And the source of a master that goes on writing only feeds it.
    ServerPtr presentMaster() const
    {
        const auto isTop = [this](const ServerPtr &one) { return hasOnlyNamedMaster(*one); };
        if (!m_record.hasTakenWrites && std::ranges::count_if(m_servers, isTop) == 1)
            return *std::ranges::find_if(m_servers, isTop);
        const QList<ServerPtr> sources = above(*m_master);
        if ((m_master->isCoMaster && !isInUnprovenRing()) || m_master->instance.belongsToGroup()) {
            Cluster tree;
            std::ranges::copy_if(m_servers, std::back_inserter(tree.servers),
                                 [this](const ServerPtr &one) { return one->clusterName == m_master->clusterName; });
            // A switchover makes a ring for a moment, and its new master may not have been seen writable yet.
            const bool hasNoWriter =
                m_master->isCoMaster && m_record.hasTakenWrites && tree.master()->instance.readOnly;
            return isNewerThanRecord(*m_master) && !hasNoWriter ? tree.master() : m_master;
        }
        if (sources.isEmpty() || sources.contains(m_master) || !isNewerThanRecord(*m_master))
            return m_master;
        const bool isFed = !m_master->instance.readOnly && !isFormerMaster(m_record, sources.last()->key());
        return isFed || !m_record.hasTakenWrites ? sources.last() : m_master;
    }

    bool hasGainedReplicas(const Server &server) const
    {
        return std::ranges::any_of(m_servers, [&](const ServerPtr &one) {
            const bool isNew =
                one == m_master ? !awaitsReset(*one) : m_record.members.value(one->key()).source != server.key();
            return one->instance.replication.master == server.key() && isNew && isConnectedOrTrying(*one)
                && isNewerThanRecord(*one);
        });
    }

    /// Whether it completes commits that the master lacks, and nobody has detached it for that.
    bool isSplitBrain(const Server &server, const ServerPtr &master) const
    {
        const Instance &instance = server.instance;
        return server.observation.valid() && instance.replication.master.host.isEmpty()
            && !instance.semiSync.lacksReplicas()
            && hasOwnWrites(instance, divergenceFrom({master}, instance).value_or(Divergence()).gtids);
    }

    /// For a member that has a source or is read-only. Its source was not reset, or it has restarted since it was the master.
    bool wasPromotedInPart(const Server &server, const ClusterMember &member) const
    {
        const Instance &instance = server.instance;
        if (member.standing != MemberStanding::Replica || member.wasWritable || server.isCoMaster)
            return false;
        if (!instance.readOnly && instance.replication.ioThread == ThreadState::Stopped)
            return hasGainedReplicas(server);
        const bool isMasterClosed = m_master->observation.valid() && m_master->instance.readOnly;
        return isMasterClosed && (instance.replication.master.host.isEmpty() || hasGainedReplicas(server))
            && hasOwnWrites(instance, divergenceFrom({m_master}, instance).value_or(Divergence()).gtids)
            && identify(m_record, server) == Identity::Member;
    }

    /// A server also becomes writable by a restart, and Baton detaches a candidate that may have been writable all along.
    bool hasBecomeMaster(const Server &server, const ClusterMember &member) const
    {
        const Instance &instance = server.instance;
        if (!server.observation.valid() && member.isPromoted)
            return true;
        if (instance.belongsToGroup() || instance.isBinlogServer() || !isNewerThanRecord(server))
            return false;
        if (instance.readOnly || instance.replication.master.isValid())
            return wasPromotedInPart(server, member);
        if (identify(m_record, server) != Identity::Member)
            return false;
        if (hasGainedReplicas(server))
            return true;
        if (isPartlyRebuilt(server) || member.wasFedMaster)
            return false;
        if (member.standing == MemberStanding::Replica)
            return !member.wasWritable || !instance.replication.master.isDetached();
        return wasReadOnlyInThisRun(server, member) || (member.wasWritable && isSplitBrain(server, m_master));
    }

    /// The server at the top, if somebody has made the master a replica.
    ServerPtr followedBy(const Server &master) const
    {
        if (isInUnprovenRing() && isNewerThanRecord(master))
            return m_byKey.value(master.instance.replication.master);
        const QList<ServerPtr> sources = above(master);
        const bool follows = master.instance.readOnly && isConnectedOrTrying(master) && isNewerThanRecord(master)
            && !awaitsReset(master) && !master.isCoMaster && !sources.isEmpty() && !sources.contains(m_master);
        return follows ? sources.last() : nullptr;
    }

    QList<InstanceKey> promotedBeside(const Server &master) const
    {
        QList<InstanceKey> promoted;
        for (const auto &[key, member] : m_record.members.asKeyValueRange()) {
            const ServerPtr server = m_byKey.value(key);
            if (key != master.key() && key != m_record.master
                && (server ? hasBecomeMaster(*server, member) : member.isPromoted))
                promoted << key;
        }
        // That one may not be writable yet, or may have a source of its own.
        if (const ServerPtr top = followedBy(master);
            top && promoted.isEmpty() && !isLostInRecovery(top->marks) && identify(m_record, *top) == Identity::Member)
            promoted << top->key();
        return promoted;
    }

    bool mayStillWrite(const Server &master, const Server &promoted) const
    {
        if (master.instance.readOnly || identify(m_record, master) != Identity::Member)
            return master.observation.contact == Contact::Never;
        const ClusterMember member = m_record.members.value(promoted.key());
        const bool wasBesideIt = member.standing != MemberStanding::Replica && member.wasWritable;
        return master.observation.failingSince == kNever || wasBesideIt
            || master.observation.lastComplete > promoted.observation.roleSince;
    }

    /// A member that has transactions which `promoted` lacks, or the master if its record requires such; otherwise invalid.
    InstanceKey holderOfMore(const ServerPtr &promoted, const ServerPtr &master) const
    {
        for (const ServerPtr &server : m_servers) {
            // What an earlier old master has of its own was lost in its failover.
            const bool isOld = m_record.members.value(server->key()).standing == MemberStanding::OldMaster;
            if (server->observation.valid() && server != promoted && (server == master || !isOld)
                && identify(m_record, *server) == Identity::Member
                && hasMoreOfHistory(*server, promoted, server == master))
                return server->key();
        }
        const DurabilityRecord *durability = durabilityOf(*master);
        const Received has = committedOn(promoted->instance);
        return durability && countMissing(has, receivedFromText(durability->required, has.counting)) > 0
            ? master->key()
            : InstanceKey();
    }

    std::pair<MasterDoubt, InstanceKey> doubtAbout(const ServerPtr &promoted, const ServerPtr &master) const
    {
        const bool isUnfinished =
            promoted && (promoted->instance.readOnly || promoted->instance.replication.master.isValid());
        if (!promoted || isInUnprovenRing()
            || (!promoted->observation.valid() && (isUnfinished || !hasGainedReplicas(*promoted))))
            return {MasterDoubt::Unreachable, {}};
        if (const InstanceKey holder = holderOfMore(promoted, master); holder.isValid())
            return {MasterDoubt::LacksTransactions, holder};
        if (replicatesFrom(*master, promoted))
            return {MasterDoubt::None, {}};
        if (mayStillWrite(*master, *promoted))
            return {MasterDoubt::MasterMayWrite, master->key()};
        for (const ServerPtr &server : m_servers) {
            if (server->observation.valid() && server != promoted
                && server->instance.replication.master == master->key()
                && identify(m_record, *server) == Identity::Member)
                return {MasterDoubt::ReplicaRemains, server->key()};
        }
        return {isUnfinished ? MasterDoubt::Unfinished : MasterDoubt::None, {}};
    }

    bool confirmsMaster(const ServerPtr &server) const
    {
        if (!server || !server->observation.valid() || identify(m_record, *server) != Identity::Member)
            return false;
        const InstanceKey &source = server->instance.replication.master;
        if (!source.isValid() || source == m_record.members.value(server->key()).source)
            return true;
        const QList<ServerPtr> sources = above(*server);
        return sources.contains(m_master)
            && std::ranges::all_of(sources, [](const ServerPtr &one) { return one->observation.valid(); });
    }

    const ClusterRecord &m_record;
    const QList<ServerPtr> &m_servers;
    QHash<InstanceKey, ServerPtr> m_byKey;
    ServerPtr m_master; ///< the recorded one
};

/// The tree and those of its relatives that have the same record.
QList<ServerPtr> membersOf(const Cluster &tree)
{
    QList<ServerPtr> servers = tree.servers;
    std::ranges::copy_if(tree.relatives, std::back_inserter(servers), [&tree](const ServerPtr &one) {
        return memberOf(tree, one->key()) != nullptr && !tree.find(one->key());
    });
    return servers;
}

} // namespace

CurrentMaster currentMaster(const ClusterRecord &record, const QList<ServerPtr> &servers)
{
    return Members(record, servers).judge();
}

CurrentMaster currentMaster(const Cluster &tree)
{
    if (tree.record)
        return currentMaster(*tree.record, membersOf(tree));
    const ServerPtr root = tree.master();
    ClusterRecord placed{.master = root ? root->key() : InstanceKey(), .changed = Wall::min()};
    for (const ServerPtr &server : tree.servers)
        placed.members.insert(server->key(), {});
    return currentMaster(placed, tree.servers);
}

ClusterRecord withRestartedMembers(ClusterRecord record, const QList<ServerPtr> &servers,
                                   const std::function<bool(const Server &)> &wasMadeWritable)
{
    for (const ServerPtr &server : servers) {
        const ClusterMember member = record.members.value(server->key());
        const bool isWritableAlone =
            server->observation.valid() && !server->instance.readOnly && !server->instance.replication.master.isValid();
        if (isWritableAlone && server->key() != record.master && member.standing != MemberStanding::Replica
            && !member.wasWritable && lastStartOf(*server) > record.changed && !wasReadOnlyInThisRun(*server, member)
            && wasMadeWritable(*server))
            record.members[server->key()].readOnlyAt = server->observation.lastSeenWall;
    }
    return record;
}

QList<InstanceKey> missingForMajority(const Cluster &tree)
{
    return tree.record ? Members(*tree.record, membersOf(tree)).missingForMajority() : QList<InstanceKey>();
}

} // namespace baton
