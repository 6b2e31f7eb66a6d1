// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/fleetstate.h"

#include "model/durability/serverrecord.h"
#include "model/membership/recordupdates.h"
#include "model/membership/relatives.h"
#include "model/topology/identity.h"

namespace baton {

static bool sameShape(const Server &a, const Server &b)
{
    return a.instance.replication.master == b.instance.replication.master && a.instance.group == b.instance.group
        && isWritableMaster(a) == isWritableMaster(b)
        && (!a.instance.belongsToGroup() || a.observation.valid() == b.observation.valid())
        && a.instance.serverUuid == b.instance.serverUuid && a.instance.isReplica() == b.instance.isReplica()
        && a.instance.suggestedClusterAlias == b.instance.suggestedClusterAlias;
}

static void noteRole(const Server *before, Server &now)
{
    const InstanceKey &source = now.instance.replication.master;
    Observation &seen = now.observation;
    const bool isSame = before && (before->observation.valid() || !seen.valid())
        && before->instance.replication.master == source && before->instance.readOnly == now.instance.readOnly;
    seen.roleSince =
        isSame && before->observation.roleSince != kNever ? before->observation.roleSince : seen.lastAnswered;
    if (source.isValid())
        seen.formerCluster.clear();
    else if (before)
        seen.formerCluster =
            before->instance.replication.master.isValid() ? before->clusterName : before->observation.formerCluster;
}

Marks FleetState::marksOf(const InstanceKey &key) const
{
    Marks marks = m_marks.marks.value(key);
    marks.virtualName = m_marks.virtualNames.value(key.host);
    return marks;
}

QString FleetState::inheritedBy(const InstanceKey &key) const
{
    const ClusterRecordPtr record = m_records.value(key);
    return record ? record->members.value(key).inheritedGtids : QString();
}

void FleetState::put(Server server, bool news)
{
    const InstanceKey key = server.key();
    const ServerPtr before = m_servers.value(key);
    server.marks = marksOf(key);
    server.instance.gtidInherited = inheritedBy(key);
    if (!before || !before->everSeen)
        server.observation = withRecordedFacts(server, {});
    if (before) {
        server.clusterName = before->clusterName;
        server.depth = before->depth;
        server.isCoMaster = before->isCoMaster;
        server.ancestryUuid = before->ancestryUuid;
    }
    noteRole(before.get(), server);
    if (!before)
        m_added.insert(key);
    if (!before || !sameShape(*before, server))
        m_reshaped.insert(key);
    m_allDirty = m_allDirty || (before ? before->instance.group : Group()) != server.instance.group;
    identify(before.get(), server);
    m_changed.insert(key);
    if (news)
        m_news.insert(key);
    m_servers.insert(key, std::make_shared<const Server>(std::move(server)));
}

/// Keeps m_identities; `before` is null for a new server.
void FleetState::identify(const Server *before, const Server &now)
{
    const size_t was = before ? identityOf(before->instance) : 0;
    const size_t is = identityOf(now.instance);
    if (was == is)
        return;
    m_identities.remove(was, now.key());
    if (is != 0)
        m_identities.insert(is, now.key());
}

ServerPtr FleetState::twinOf(const Server &server) const
{
    const auto complete = [](const Observation &seen) { return seen.valid() && !seen.partial; };
    const size_t identity = identityOf(server.instance);
    if (identity == 0 || !complete(server.observation))
        return nullptr;
    for (auto [it, end] = m_identities.equal_range(identity); it != end; ++it) {
        const ServerPtr other = *it == server.key() ? nullptr : m_servers.value(*it);
        if (other && complete(other->observation)
            && isSameServer(other->instance, other->observation.lastAnswered, server.instance,
                            server.observation.lastAnswered))
            return other;
    }
    return nullptr;
}

ServerPtr FleetState::unreachableEntryOf(const Server &server) const
{
    for (auto [it, end] = m_identities.equal_range(identityOf(server.instance)); it != end; ++it) {
        const ServerPtr other = m_servers.value(*it);
        if (other && !other->observation.valid() && it->port == server.key().port && isIpAddress(server.key().host)
            && ServerIdentity::of(server.instance).isCalled(it->host))
            return other;
    }
    return nullptr;
}

void FleetState::remove(const InstanceKey &key)
{
    const ServerPtr known = m_servers.take(key);
    if (!known)
        return;
    m_identities.remove(identityOf(known->instance), key);
    if (!m_added.remove(key))
        m_stale.insert(known->clusterName);
    m_changed.insert(key);
    m_reshaped.remove(key);
    m_news.remove(key);
}

template<typename Key, typename Value>
static QSet<Key> differingKeys(const QHash<Key, Value> &one, const QHash<Key, Value> &other)
{
    QSet<Key> keys;
    for (const auto &[key, value] : one.asKeyValueRange()) {
        if (const auto found = other.constFind(key); found == other.cend() || !(*found == value))
            keys.insert(key);
    }
    for (auto key = other.keyBegin(); key != other.keyEnd(); ++key) {
        if (!one.contains(*key))
            keys.insert(*key);
    }
    return keys;
}

void FleetState::setMarks(FleetMarks marks)
{
    if (marks == m_marks)
        return;
    const FleetMarks before = std::exchange(m_marks, std::move(marks));
    // Names are stored under a server's key, and count for the cluster that this server is in.
    for (const QString &name : differingKeys(before.clusterAlias, m_marks.clusterAlias)
             + differingKeys(before.clusterDomain, m_marks.clusterDomain)
             + differingKeys(before.formerNames, m_marks.formerNames)) {
        const ServerPtr server = m_servers.value(InstanceKey::fromString(name).valueOr({}));
        if (server && !m_added.contains(server->key()))
            m_stale.insert(server->clusterName);
    }
    takeRecords(before.records);
    const bool hasSameHosts = before.virtualNames == m_marks.virtualNames;
    for (const InstanceKey &key : hasSameHosts ? differingKeys(before.marks, m_marks.marks).values() : keys())
        applyMarks(key);
}

void FleetState::takeRecords(const ClusterRecords &before)
{
    const QSet<QString> changed = differingKeys(before, m_marks.records);
    for (const bool isNew : {false, true}) {
        for (const QString &id : changed) {
            const ClusterRecordPtr record = (isNew ? std::as_const(m_marks.records) : before).value(id);
            for (const InstanceKey &key : record ? record->members.keys() : QList<InstanceKey>()) {
                if (isNew)
                    m_records.insert(key, record);
                else if (m_records.value(key) == record)
                    m_records.remove(key);
                if (const ServerPtr server = m_servers.value(key); server && !m_added.contains(key))
                    m_stale.insert(server->clusterName);
                if (isNew)
                    applyMarks(key);
            }
        }
    }
}

void FleetState::applyMarks(const InstanceKey &key)
{
    const ServerPtr held = m_servers.value(key);
    if (!held || (held->marks == marksOf(key) && held->instance.gtidInherited == inheritedBy(key)))
        return;
    Server server = *held;
    server.instance.gtidInherited = inheritedBy(key);
    server.marks = marksOf(key);
    server.observation = withRecordedFacts(server, held->marks.record->facts);
    if (isWritableMaster(*held) != isWritableMaster(server))
        m_reshaped.insert(key);
    m_changed.insert(key);
    m_news.insert(key);
    m_servers.insert(key, std::make_shared<const Server>(std::move(server)));
}

FleetState::Commit FleetState::commit()
{
    Commit commit;
    if (const auto reshaped = m_allDirty ? std::nullopt : reshapedClusters()) {
        replaceChanged(commit);
        if (!reshaped->isEmpty() || !m_added.isEmpty())
            placeClusters(*reshaped, commit);
    } else {
        place(QHash(m_servers), {}, commit);
    }
    updateRelatives(commit);
    m_reshaped.clear();
    m_allDirty = false;
    m_added.clear();
    m_stale.clear();
    m_news.clear();
    FleetSnapshot snapshot;
    snapshot.clusters = m_clusters;
    snapshot.addresses = m_addresses;
    snapshot.records = m_marks.records;
    commit.fleet = m_snapshots.make(std::move(snapshot), m_servers, std::exchange(m_changed, {}));
    return commit;
}

FleetPtr FleetState::commitWithRecords(Wall now)
{
    FleetPtr fleet = commit().fleet;
    if (!m_marks.records.isEmpty())
        return fleet;
    FleetMarks marks = m_marks;
    marks.records = updatedRecords(*fleet, now);
    setMarks(marks);
    return commit().fleet;
}

std::optional<QSet<QString>> FleetState::reshapedClusters() const
{
    QSet<QString> names = m_stale;
    for (const InstanceKey &key : m_reshaped) {
        for (const InstanceKey &one : {key, m_servers.value(key)->instance.replication.master}) {
            if (const ServerPtr server = m_servers.value(one); server && !m_added.contains(one))
                names.insert(server->clusterName);
        }
    }
    for (const ClusterPtr &cluster : m_added.isEmpty() ? QList<ClusterPtr>() : m_clusters.values()) {
        if (m_added.contains(cluster->master()->instance.replication.master))
            names.insert(cluster->name);
    }
    // The members of a group may be in several trees.
    const auto isInGroup = [](const ServerPtr &one) { return one->instance.belongsToGroup(); };
    for (const QString &name : std::as_const(names)) {
        if (std::ranges::any_of(m_clusters.value(name)->servers, isInGroup))
            return std::nullopt;
    }
    return names;
}

/// Placing 10,000 servers would delay a failover by several tenths of a second.
void FleetState::placeClusters(const QSet<QString> &names, Commit &commit)
{
    QHash<QString, ClusterPtr> kept = m_clusters;
    QHash<InstanceKey, ServerPtr> servers;
    for (const QString &name : names) {
        const ClusterPtr cluster = kept.take(name);
        for (const ServerPtr &member : cluster->servers) {
            if (const ServerPtr server = m_servers.value(member->key()))
                servers.insert(server->key(), server);
        }
    }
    for (const InstanceKey &key : std::as_const(m_reshaped)) {
        if (m_added.contains(key))
            servers.insert(key, m_servers.value(key));
        else
            commit.news.insert(m_servers.value(key)->clusterName);
    }
    place(servers, kept, commit);
}

void FleetState::place(const QHash<InstanceKey, ServerPtr> &servers, const QHash<QString, ClusterPtr> &kept,
                       Commit &commit)
{
    const QHash<InstanceKey, Placement> places = placeAll(servers);
    QHash<QString, QList<ServerPtr>> members;
    for (const ClusterPtr &cluster : kept)
        members.insert(cluster->name, cluster->servers);
    for (ServerPtr held : servers) {
        const Placement found = places.value(held->key());
        if (held->clusterName != found.clusterName || held->depth != found.depth || held->isCoMaster != found.isCoMaster
            || held->ancestryUuid != found.ancestryUuid) {
            Server server = *held;
            server.clusterName = found.clusterName;
            server.depth = found.depth;
            server.isCoMaster = found.isCoMaster;
            server.ancestryUuid = found.ancestryUuid;
            held = std::make_shared<const Server>(std::move(server));
            m_servers.insert(held->key(), held);
            m_changed.insert(held->key());
        }
        members[found.clusterName].append(held);
    }
    const QHash<QString, ClusterPtr> former = std::exchange(m_clusters, {});
    QSet<QString> differing;
    QList<Cluster> clusters = makeClusters(members, kept);
    findFamilies(clusters);
    for (Cluster &cluster : clusters) {
        const ClusterPtr made = std::make_shared<const Cluster>(std::move(cluster));
        const ClusterPtr before = former.value(made->name);
        // Only clusters that differ count as changed, so that a new shape of one tree does not cause hundreds to be analysed again.
        const bool same = before && before->servers == made->servers && before->alias == made->alias
            && before->domain == made->domain && before->formerNames == made->formerNames
            && before->formerNamesWithin == made->formerNamesWithin
            && before->successorCluster == made->successorCluster && before->aliasHolder == made->aliasHolder
            && before->record == made->record && before->relatives == made->relatives;
        m_clusters.insert(made->name, same ? before : made);
        if (!same)
            differing.insert(made->name);
    }
    for (auto it = former.cbegin(); it != former.cend(); ++it) {
        if (!m_clusters.contains(it.key()))
            differing.insert(it.key());
    }
    commit.changedClusters += differing;
    commit.news += differing;
}

QList<Cluster> FleetState::makeClusters(const QHash<QString, QList<ServerPtr>> &members,
                                        const QHash<QString, ClusterPtr> &kept) const
{
    QHash<QString, QString> successors;
    for (auto it = m_marks.formerNames.cbegin(); it != m_marks.formerNames.cend(); ++it) {
        for (const QString &name : members.contains(it.key()) ? it.value() : QStringList())
            successors.insert(name, it.key());
    }
    const QHash<QString, QString> holders = aliasHolders(members);
    QList<Cluster> clusters;
    for (auto it = members.cbegin(); it != members.cend(); ++it) {
        const ClusterPtr unchanged = kept.value(it.key());
        Cluster &cluster = clusters.emplace_back(unchanged ? *unchanged : makeCluster(it.key(), it.value()));
        cluster.successorCluster = it->size() == 1 ? successors.value(it.key()) : QString();
        cluster.aliasHolder = successors.contains(it.key()) ? QString() : aliasHolder(it.key(), it.value(), holders);
    }
    return clusters;
}

/// That of its root. A root that has just been found, or has just got replicas, is no member yet.
ClusterRecordPtr FleetState::recordOf(const Cluster &tree) const
{
    ClusterRecordPtr found = m_records.value(tree.master()->key());
    for (const ServerPtr &server : found ? QList<ServerPtr>() : tree.servers) {
        const ClusterRecordPtr record = m_records.value(server->key());
        if (record && (!found || record->master == server->key()))
            found = record;
    }
    return found;
}

void FleetState::findFamilies(QList<Cluster> &clusters)
{
    QHash<QString, QStringList> names;
    for (const Cluster &tree : std::as_const(clusters)) {
        if (tree.record)
            names[familyOf(*tree.record)] << tree.name;
    }
    for (Cluster &tree : clusters) {
        if (!tree.relatives.isEmpty() && (!tree.record || names.value(familyOf(*tree.record)).size() == 1))
            tree = withRelatives(tree, {});
    }
    m_families = names.values();
    m_families.removeIf([](const QStringList &family) { return family.size() == 1; });
}

void FleetState::updateRelatives(Commit &commit)
{
    for (const QStringList &family : std::as_const(m_families)) {
        const auto isIn = [&family](const QSet<QString> &names) {
            return std::ranges::any_of(family, [&names](const QString &name) { return names.contains(name); });
        };
        const auto isOutdated = [&](const QString &name) {
            const ClusterPtr tree = m_clusters.value(name);
            return std::ranges::any_of(tree->relatives,
                                       [&](const ServerPtr &one) { return m_changed.contains(one->key()); });
        };
        if (!isIn(commit.changedClusters) && std::ranges::none_of(family, isOutdated) && m_stale.isEmpty())
            continue;
        QList<ClusterPtr> trees;
        for (const QString &name : family)
            trees << m_clusters.value(name);
        const bool isNews = isIn(commit.news);
        for (const ClusterPtr &tree : std::as_const(trees)) {
            Cluster now = withRelatives(*tree, trees);
            if (now.relatives == tree->relatives && now.otherMasters == tree->otherMasters)
                continue;
            if (isNews || now.otherMasters != tree->otherMasters)
                commit.news.insert(now.name);
            commit.changedClusters.insert(now.name);
            m_clusters.insert(tree->name, std::make_shared<const Cluster>(std::move(now)));
        }
    }
}

/// An alias is stored under the master's name. During a switchover, record and topology change at different moments, and an election
/// in a group changes no record. So a cluster without an alias has that of the member which was, or is becoming, its master.
QString FleetState::aliasOf(const Cluster &tree) const
{
    const QString &name = tree.name;
    const auto root = std::ranges::find(tree.servers, 0, &Server::depth);
    if (const QString own = m_marks.clusterAlias.value(name, name); own != name || root == tree.servers.cend())
        return own;
    for (const ServerPtr &server : tree.servers) {
        const QString key = server->key().toString();
        const QString alias = m_marks.clusterAlias.value(key, key);
        const bool isSameGroup =
            server->instance.belongsToGroup() && server->instance.group.id() == (*root)->instance.group.id();
        const bool isOrWasMaster =
            tree.record && (tree.record->master == server->key() || isFormerMaster(*tree.record, server->key()));
        if (alias != key
            && (isSameGroup || isOrWasMaster || m_marks.formerNames.value(key).contains(name)
                || m_marks.formerNames.value(name).contains(key)))
            return alias;
    }
    return name;
}

/// Alias → cluster. One whose master does not answer is left out: its successor suggests the alias a moment before it has it.
QHash<QString, QString> FleetState::aliasHolders(const QHash<QString, QList<ServerPtr>> &members) const
{
    const auto leads = [](const ServerPtr &server) { return server->depth == 0 && server->observation.valid(); };
    QHash<QString, QString> holders;
    for (const auto &[name, servers] : members.asKeyValueRange()) {
        if (m_marks.clusterAlias.contains(name) && std::any_of(servers.cbegin(), servers.cend(), leads))
            holders.insert(m_marks.clusterAlias.value(name), name);
    }
    return holders;
}

QString FleetState::aliasHolder(const QString &name, const QList<ServerPtr> &servers,
                                const QHash<QString, QString> &holders) const
{
    if (m_marks.clusterAlias.value(name, name) != name)
        return {};
    for (const ServerPtr &server : servers) {
        const QString holder = server->depth == 0 ? holders.value(server->instance.suggestedClusterAlias) : QString();
        if (!holder.isEmpty() && holder != name)
            return holder;
    }
    return {};
}

void FleetState::replaceChanged(Commit &commit)
{
    QHash<QString, QList<ServerPtr>> changed;
    for (const InstanceKey &key : std::as_const(m_changed)) {
        const ServerPtr server = m_servers.value(key);
        if (!server || m_added.contains(key))
            continue;
        changed[server->clusterName].append(server);
        if (m_news.contains(key))
            commit.news.insert(server->clusterName);
    }
    for (auto it = changed.cbegin(); it != changed.cend(); ++it) {
        Cluster cluster = *m_clusters.value(it.key());
        for (const ServerPtr &server : it.value()) {
            const auto at = std::lower_bound(
                cluster.servers.begin(), cluster.servers.end(), server->key(),
                [](const ServerPtr &member, const InstanceKey &wanted) { return member->key() < wanted; });
            Q_ASSERT(at != cluster.servers.end() && (*at)->key() == server->key());
            *at = server;
        }
        m_clusters.insert(it.key(), std::make_shared<const Cluster>(std::move(cluster)));
        commit.changedClusters.insert(it.key());
    }
}

Cluster FleetState::makeCluster(const QString &name, QList<ServerPtr> servers) const
{
    std::sort(servers.begin(), servers.end(),
              [](const ServerPtr &a, const ServerPtr &b) { return a->key() < b->key(); });
    Cluster cluster;
    cluster.name = name;
    cluster.domain = m_marks.clusterDomain.value(name);
    cluster.formerNames = m_marks.formerNames.value(name);
    for (const ServerPtr &server : std::as_const(servers)) {
        const QString key = server->key().toString();
        if (const QStringList former = m_marks.formerNames.value(key); key != name && !former.isEmpty())
            cluster.formerNamesWithin.insert(key, former);
        if (server->instance.belongsToGroup() && !server->instance.isReplica())
            cluster.outerNames << key;
    }
    cluster.servers = std::move(servers);
    cluster.record = recordOf(cluster);
    cluster.alias = aliasOf(cluster);
    return cluster;
}

} // namespace baton
