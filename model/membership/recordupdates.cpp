// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/membership/recordupdates.h"

#include "model/durability/serverrecord.h"
#include "model/gtid/divergence.h"
#include "model/membership/currentmaster.h"
#include "model/membership/memberidentity.h"
#include "model/membership/relatives.h"
#include "model/membership/semisyncuse.h"
#include "model/topology/drainedservers.h"
#include "model/topology/fedmasters.h"
#include "model/topology/lastseen.h"
#include "model/topology/restoredservers.h"

#include <QCryptographicHash>
#include <algorithm>

namespace baton {

namespace {

using Standing = MemberStanding;

/// A replica that has only just failed may have failed together with the master.
constexpr Duration kOutlivedAfter = 2s;

void takeIds(ClusterMember &member, const Instance &instance)
{
    member.serverId = instance.serverId;
    member.uuid = instance.serverUuid;
}

void takeHistory(ClusterRecord &record, const Server &master)
{
    record.gtidSources << gtidSourcesOf(master.instance);
    record.gtidSources.sort();
    record.gtidSources.removeDuplicates();
    ClusterMember &member = record.members[master.key()];
    takeIds(member, master.instance);
    member.source = master.instance.replication.master.isValid() ? master.instance.replication.master : InstanceKey();
}

bool replicates(const ServerPtr &server)
{
    return server->observation.valid() && server->instance.replicaRunning();
}

bool isReplicatingMember(const Server &server)
{
    return server.instance.replication.master.isValid() && !isInDrain(server)
        && server.instance.replication.ioThread != ThreadState::Stopped;
}

/// A server that joins without a source may have been promoted, so it counts as a replica until the master is seen to take writes.
ClusterMember newMember(const Server &server)
{
    const InstanceKey &source = server.instance.replication.master;
    ClusterMember member{.source = source.isValid() ? source : InstanceKey(),
                         .wasReplicating = isReplicatingMember(server)};
    member.wasWritable = source.isValid() && !server.instance.readOnly;
    takeIds(member, server.instance);
    return member;
}

ClusterRecord newRecord(const Cluster &tree, Wall now)
{
    const ServerPtr root = tree.master();
    const QByteArray seed = tree.name.toUtf8() + QByteArray::number(qint64(now.time_since_epoch().count()));
    constexpr qsizetype kIdBytes = 8;
    ClusterRecord record{
        .id = QString::fromLatin1(QCryptographicHash::hash(seed, QCryptographicHash::Sha256).first(kIdBytes).toHex()),
        .created = now,
        .master = root->key(),
        .hasTakenWrites = durabilityOf(*root) != nullptr || !tree.formerNames.isEmpty()};
    for (const ServerPtr &server : tree.servers) {
        ClusterMember &member = record.members[server->key()] = newMember(*server);
        member.wasMaster = tree.formerNames.contains(server->key().toString());
    }
    takeHistory(record, *root);
    if (isWritableMaster(*root))
        record.semiSync = semiSyncUseAfter(record, *root);
    return record;
}

/// The update of one record.
class Update
{
public:
    Update(const ClusterRecordPtr &before, const FleetSnapshot &fleet, Wall now)
        : m_before(before)
        , m_record(*before)
        , m_fleet(fleet)
        , m_now(now)
    {
    }

    RecordUpdates run()
    {
        followNames();
        m_tree = m_fleet.clusterOf(m_record.master);
        if (!m_tree || m_tree->record != m_before)
            return {{m_before, std::nullopt}};
        m_master = m_tree->find(m_record.master);
        followTrees();
        if (isRedeployed()) {
            return {{m_before, newRecord(*m_tree, m_now), RecordUpdate::Kind::Redeployment}};
        }
        const CurrentMaster current = currentMaster(m_record, m_servers);
        if (current.state == MasterState::Changed) {
            m_record = withMaster(m_record, current.promoted.first(), m_now);
            m_record.isAdopted = true;
            return {{m_before, m_record, RecordUpdate::Kind::Adoption}};
        }
        if (m_record.predecessor.isValid() && current.state == MasterState::Recorded && isWritableMaster(*m_master)) {
            m_record.predecessor = {};
            m_record.plan.clear();
            m_record.isAdopted = true;
            return {{m_before, m_record, RecordUpdate::Kind::Adoption}};
        }
        RecordUpdates parts;
        noteEvidence(current);
        if (current.master != m_record.master)
            takeAsRoot(current.master);
        else if (m_master->observation.valid() && !m_master->instance.readOnly && isOfCluster(*m_master))
            parts = noteWrites();
        else if (m_master->observation.valid() && m_master->instance.readOnly)
            parts = takeBackParts();
        if (hasChosenAlias(*m_tree))
            m_record.splitFrom.clear();
        return m_record == *m_before ? RecordUpdates() : RecordUpdates{{m_before, m_record}} + parts;
    }

private:
    bool isOfCluster(const Server &server) const { return identify(m_record, server) == Identity::Member; }

    /// Drops forgotten servers, and follows those that have another name now.
    void followNames()
    {
        for (const InstanceKey &key : m_before->members.keys()) {
            if (m_fleet.servers.contains(key))
                continue;
            const ClusterMember member = m_record.members.take(key);
            const InstanceKey renamed = m_fleet.keyOf(key);
            if (m_fleet.servers.contains(renamed))
                m_record.members.insert(renamed, member);
            if (key == m_record.master)
                m_record.master = renamed;
        }
    }

    /// Members leave for the trees of other clusters, and the servers in this cluster's trees join.
    void followTrees()
    {
        QList<ClusterPtr> trees;
        for (const InstanceKey &key : m_record.members.keys()) {
            const ClusterPtr tree = m_fleet.clusterOf(key);
            if (!tree || tree->record != m_before)
                m_record.members.remove(key);
            else if (!trees.contains(tree))
                trees << tree;
        }
        for (const ClusterPtr &tree : std::as_const(trees)) {
            const bool takesMembers = tree == m_tree || !isStranger(*tree, *tree->master());
            for (const ServerPtr &server : tree->servers) {
                if (takesMembers && !m_record.members.contains(server->key()))
                    m_record.members.insert(server->key(), newMember(*server));
                if (m_record.members.contains(server->key()))
                    m_servers << server;
            }
        }
        m_otherTrees = trees;
        m_otherTrees.removeOne(m_tree);
    }

    /// New MariaDB servers with the same server_ids have some of the cluster's GTID sources, but not those of later masters.
    bool isRedeployed() const
    {
        const ServerPtr root = m_tree->master();
        const auto hasHistory = [this](const ServerPtr &one) {
            const QStringList sources = gtidSourcesOf(one->instance);
            return one->observation.valid() && isOfCluster(*one)
                && std::ranges::all_of(m_record.gtidSources, [&](const QString &id) { return sources.contains(id); });
        };
        return m_master->observation.valid() && root->observation.valid()
            && (root != m_master || identify(m_record, *m_master) == Identity::Stranger)
            && std::ranges::none_of(m_servers, hasHistory)
            && std::ranges::any_of(m_tree->replicasOf(root->key()), replicates)
            && std::ranges::all_of(m_otherTrees, [this](const ClusterPtr &tree) {
                   return !tree->master()->observation.valid() || !isOfCluster(*tree->master());
               });
    }

    /// What a new leader could not see any more.
    void noteEvidence(const CurrentMaster &current)
    {
        for (const ServerPtr &server : std::as_const(m_servers)) {
            const Observation &seen = server->observation;
            if (server == m_master)
                continue;
            ClusterMember &member = m_record.members[server->key()];
            member.isPromoted = (member.isPromoted && !seen.valid())
                || (current.promoted.contains(server->key()) && !server->instance.readOnly);
            if (!seen.valid())
                continue;
            const bool hasRestarted = lastStartOf(*server) >= member.readOnlyAt;
            if (member.standing != Standing::Replica && server->instance.readOnly && hasRestarted) {
                member.readOnlyAt = seen.lastSeenWall;
                member.wasWritable = false;
            }
        }
    }

    /// Nobody has replaced the former root, so it is no old master.
    void takeAsRoot(const InstanceKey &root)
    {
        const bool wasMaster = m_record.members.value(m_record.master).wasMaster;
        m_record = withMaster(m_record, root, m_now);
        m_record.hasTakenWrites = false;
        m_record.semiSync = {};
        (m_record.members[m_master->key()] = newMember(*m_master)).wasMaster = wasMaster;
    }

    /// Whether the master has taken writes since the server was first seen as it is now.
    bool isOutlived(const Server &server) const
    {
        const Observation &seen = server.observation;
        const Mono writing = m_master->observation.lastComplete;
        if (!seen.valid())
            return seen.failingSince != kNever && writing > seen.failingSince + kOutlivedAfter;
        return writing > seen.roleSince && seen.lastSeenWall - seen.latency > m_record.changed;
    }

    /// Somebody has moved all working replicas to another master, and may have yet to make this one read-only.
    bool isLeftFor(const Cluster &tree) const
    {
        const auto remains = [this](const ServerPtr &one) {
            const Observation &seen = one->observation;
            return one != m_master
                && (seen.valid() ? one->instance.replication.ioThread != ThreadState::Stopped
                                 : seen.failingSince == kNever);
        };
        return std::ranges::none_of(m_tree->servers, remains) && tree.servers.size() > 1
            && !tree.master()->instance.readOnly && isOfCluster(*tree.master());
    }

    void noteState(const Cluster &tree, const Server &server)
    {
        ClusterMember &member = m_record.members[server.key()];
        if (!server.observation.valid()) {
            member.wasReplicating = false;
            if (std::exchange(member.isPromoted, false) && member.standing == Standing::Replica)
                member.standing = Standing::Detached;
            return;
        }
        const Instance &instance = server.instance;
        const bool isInMasterTree = &tree == m_tree.get();
        const bool hasSource = instance.replication.master.isValid();
        if (isInMasterTree || member.standing != Standing::OldMaster)
            member.standing = isInMasterTree || hasSource ? Standing::Replica : Standing::Detached;
        member.source = hasSource ? instance.replication.master : InstanceKey();
        member.wasReplicating = isInMasterTree && isReplicatingMember(server);
        member.wasWritable = !instance.readOnly;
        member.wasFedMaster = hasSource ? isFedMaster(tree, server) : member.wasFedMaster && member.wasWritable;
        member.isPromoted = member.isPromoted && instance.replication.master.host.isEmpty();
        if (isInMasterTree && instance.replicaRunning() && instance.usesGtid())
            member.inheritedGtids = inheritedGtids(instance, m_master->instance);
        if (member.wasWritable || member.standing == Standing::Replica)
            member.readOnlyAt = {};
        const bool isKnown = member.serverId == instance.serverId && member.uuid == instance.serverUuid;
        if (!isKnown && ((isInMasterTree && instance.replicaRunning()) || isOfCluster(server)))
            takeIds(member, instance);
    }

    bool isSplitOff(const Cluster &tree) const
    {
        const ServerPtr root = tree.master();
        if (!root->observation.valid() || !isOutlived(*root) || root->instance.belongsToGroup())
            return false;
        const bool hasReplicas = tree.servers.size() > 1;
        // A member may still name it as its source, because it has missed a failover, or because its source was reinstalled.
        const auto belongsToRoot = [&](const ServerPtr &one) {
            return replicates(one)
                && (hasChosenAlias(tree) || !m_record.members.contains(one->key()) || !isOfCluster(*one));
        };
        if (identify(m_record, *root) == Identity::Stranger)
            return std::ranges::any_of(tree.replicasOf(root->key()), belongsToRoot);
        return !isLostInRecovery(root->marks)
            && ((hasChosenAlias(tree) && tree.alias != m_tree->alias) || (hasReplicas && isLedByWriter(tree)));
    }

    /// A split brain has ended in favour of a part that has no alias, so its master counts as promoted. Returns the records to delete.
    RecordUpdates takeBackParts()
    {
        RecordUpdates parts;
        for (const InstanceKey &key : m_tree->otherMasters) {
            const ClusterPtr tree = m_fleet.clusterOf(key);
            if (tree->record->splitFrom != m_record.id || tree->record->master != key)
                continue;
            for (const ServerPtr &server : tree->servers)
                m_record.members.insert(server->key(), newMember(*server));
            parts << RecordUpdate{tree->record, std::nullopt};
        }
        return parts;
    }

    /// The master takes writes. Returns the records of the parts that were split off.
    RecordUpdates noteWrites()
    {
        if (m_master->observation.lastSeenWall < m_record.changed)
            return {};
        m_record.hasTakenWrites = true;
        m_record.semiSync = semiSyncUseAfter(m_record, *m_master);
        takeHistory(m_record, *m_master);
        RecordUpdates parts;
        for (const ClusterPtr &tree : QList{m_tree} + m_otherTrees) {
            const bool isOther = tree != m_tree;
            if (isOther && isLeftFor(*tree) && !hasChosenAlias(*tree))
                continue;
            if (isOther && isSplitOff(*tree)) {
                ClusterRecord part = newRecord(*tree, m_now);
                if (isOfCluster(*tree->master()) && !hasChosenAlias(*tree))
                    part.splitFrom = familyOf(m_record);
                m_record.members.removeIf([&part](const auto &one) { return part.members.contains(one.key()); });
                parts << RecordUpdate{nullptr, part};
            }
            for (const ServerPtr &server : tree->servers) {
                if (server != m_master && m_record.members.contains(server->key()) && isOutlived(*server))
                    noteState(*tree, *server);
            }
        }
        return parts;
    }

    const ClusterRecordPtr &m_before;
    ClusterRecord m_record;
    const FleetSnapshot &m_fleet;
    const Wall m_now;
    ClusterPtr m_tree; ///< of the recorded master
    QList<ClusterPtr> m_otherTrees;
    ServerPtr m_master;
    QList<ServerPtr> m_servers;
};

/// For each tree without a record that has left a cluster: a tree of that cluster. Former names and sources count only for a cluster
/// that has no record either, because a server that was forgotten keeps them.
QHash<QString, ClusterPtr> formerTrees(const FleetSnapshot &fleet, const QList<ClusterPtr> &unrecorded)
{
    QHash<QString, ClusterPtr> successors, homes;
    for (const ClusterPtr &tree : unrecorded) {
        for (const QString &name : tree->formerNames)
            successors.insert(name, tree);
    }
    for (const ClusterPtr &tree : unrecorded) {
        const ServerPtr root = tree->master();
        const InstanceKey &source = root->instance.replication.master;
        const ClusterPtr detachedFrom = source.isDetached() ? fleet.clusterOf(source.reattached()) : nullptr;
        const InstanceKey replacedBy = newMasterAtBackup(root->marks);
        ClusterPtr home = successors.value(tree->name);
        if (!home && replacedBy.isValid())
            home = fleet.clusterOf(replacedBy);
        if (!home && !hasChosenAlias(*tree) && tree->formerNames.isEmpty()) {
            home = fleet.clusterOf(InstanceKey::fromString(root->observation.formerCluster).valueOr({}));
            if (!home && detachedFrom && !detachedFrom->record)
                home = detachedFrom;
        }
        if (home && home != tree)
            homes.insert(tree->name, home);
    }
    return homes;
}

void addTree(ClusterRecord &record, const Cluster &tree, const Cluster &home)
{
    for (const ServerPtr &server : tree.servers) {
        ClusterMember &member = record.members[server->key()] = newMember(*server);
        member.wasReplicating = false;
        member.wasMaster = home.formerNames.contains(server->key().toString()) || isUnverified(server->marks);
        if (server->depth == 0 && (member.wasMaster || isLostInRecovery(server->marks)))
            member.standing = member.wasMaster ? Standing::OldMaster : Standing::Detached;
    }
}

/// Gives a record to each tree that has replicas or former members, and adds those. This also imports what earlier versions have stored.
QList<RecordUpdates> updatesForUnrecorded(const FleetSnapshot &fleet, Wall now)
{
    QList<ClusterPtr> unrecorded = fleet.clusters.values();
    unrecorded.removeIf([](const ClusterPtr &tree) { return tree->record != nullptr; });
    const QHash<QString, ClusterPtr> homes = formerTrees(fleet, unrecorded);
    QMap<QString, RecordUpdate> updates; // by the record's id, or the name of its first tree
    const auto recordOf = [&](const ClusterPtr &tree) -> ClusterRecord & {
        std::optional<ClusterRecord> &after = updates[tree->record ? tree->record->id : tree->name].after;
        if (tree->record)
            updates[tree->record->id].before = tree->record;
        return after ? *after : after.emplace(tree->record ? *tree->record : newRecord(*tree, now));
    };
    for (const ClusterPtr &tree : std::as_const(unrecorded)) {
        QList<ClusterPtr> path{tree};
        for (ClusterPtr next = homes.value(tree->name); next && !path.contains(next); next = homes.value(next->name))
            path << next;
        // Two trees that each name the other have no first one.
        if (path.size() > 1 && !homes.contains(path.last()->name))
            addTree(recordOf(path.last()), *tree, *path.last());
        else if (tree->servers.size() > 1)
            recordOf(tree);
    }
    QList<RecordUpdates> all;
    for (const RecordUpdate &update : std::as_const(updates))
        all << RecordUpdates{update};
    return all;
}

} // namespace

RecordUpdates updatesOf(const ClusterRecordPtr &record, const FleetSnapshot &fleet, Wall now)
{
    return Update(record, fleet, now).run();
}

QList<RecordUpdates> recordUpdates(const FleetSnapshot &fleet, Wall now)
{
    QList<RecordUpdates> all = updatesForUnrecorded(fleet, now);
    QSet<QString> changed;
    for (const RecordUpdates &updates : std::as_const(all))
        changed << updates.first().after->id;
    const auto isChanged = [&changed](const RecordUpdate &one) {
        return one.before && changed.contains(one.before->id);
    };
    for (const ClusterRecordPtr &record : fleet.records) {
        const RecordUpdates updates = changed.contains(record->id) ? RecordUpdates() : updatesOf(record, fleet, now);
        if (updates.isEmpty() || std::ranges::any_of(updates, isChanged))
            continue;
        all << updates;
        for (const RecordUpdate &update : updates)
            changed << (update.before ? update.before->id : update.after->id);
    }
    return all;
}

ClusterRecords updatedRecords(const FleetSnapshot &fleet, Wall now)
{
    ClusterRecords records = fleet.records;
    for (const RecordUpdates &updates : recordUpdates(fleet, now)) {
        for (const RecordUpdate &update : updates) {
            if (update.before)
                records.remove(update.before->id);
            if (update.after)
                records.insert(update.after->id, std::make_shared<const ClusterRecord>(*update.after));
        }
    }
    return records;
}

std::optional<RecordUpdate> updateAfterNaming(const Cluster &tree, const Server &server, Wall now)
{
    const CurrentMaster current = currentMaster(tree);
    if (!tree.record || current.isSettled() || server.instance.readOnly
        || (current.doubt != MasterDoubt::Stranger && server.instance.replication.master.isValid()))
        return std::nullopt;
    if (current.promoted.contains(server.key()))
        return RecordUpdate{tree.record, withMaster(*tree.record, server.key(), now), RecordUpdate::Kind::Adoption};
    if (current.doubt == MasterDoubt::Stranger && server.key() == current.master)
        return RecordUpdate{tree.record, newRecord(tree, now), RecordUpdate::Kind::Redeployment};
    return std::nullopt;
}

} // namespace baton
