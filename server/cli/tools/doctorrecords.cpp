// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/tools/doctorrecords.h"

#include "model/durability/serverrecord.h"
#include "model/membership/memberidentity.h"
#include "model/membership/relatives.h"
#include "model/topology/fleetquestions.h"
#include "server/config/settings.h"
#include "server/publishing/servernameindex.h"
#include "server/store/sql/database.h"

#include <QSysInfo>

namespace baton {

DoctorRecords::DoctorRecords(const Settings &settings, Wall now) : m_settings(settings)
{
    // The rule `durability` says when it has found no record.
    if (settings.usesSqlite() || !settings.mySqlOrchestratorHost.isEmpty())
        (void)load(now);
}

QStringList DoctorRecords::storedServers(const Settings &settings)
{
    QStringList names;
    // Not loadFleet(), which needs Baton's own tables.
    if (const auto database = openBackendToRead(settings))
        (void)(*database)->read(
            QStringLiteral(
                "select hostname, port from database_instance i where not exists (select 1 from "
                "database_instance_downtime d where d.hostname = i.hostname and d.port = i.port and reason = ?) "
                "order by hostname, port"),
            {kLostInRecovery.toString()}, [&names](const Row &row) {
                names << InstanceKey{row.text(0), int(row.number(1))}.toString();
            });
    return names;
}

Status DoctorRecords::load(Wall now)
{
    BATON_TRY(database, openBackendToRead(m_settings));
    BATON_TRY(stored, loadFleet(*database, now));
    BATON_TRY(protection, loadProtection(*database, stored, m_settings.policy));
    m_fleet = stored.fleet;
    m_protection = protection;
    return Done{};
}

/// The service may know a server by another name than the one that the doctor was given.
ServerPtr DoctorRecords::storedAs(const Server &server) const
{
    if (ServerPtr same = m_fleet->find(server.key()); same || !server.observation.valid())
        return same;
    const Instance &is = server.instance;
    ServerPtr found;
    for (const ServerPtr &one : allServers(*m_fleet)) {
        if (one->instance.serverId != is.serverId || one->instance.serverUuid != is.serverUuid
            || one->key().port != is.key.port)
            continue;
        if (std::exchange(found, one)) // MariaDB has no UUID, and clusters may use the same server_id
            return nullptr;
    }
    return found;
}

QList<InstanceKey> DoctorRecords::writersBeside(const QList<InstanceKey> &seeds) const
{
    QSet<InstanceKey> writers;
    for (const InstanceKey &seed : seeds) {
        const ClusterPtr tree = m_fleet->clusterOf(seed);
        for (const InstanceKey &other : tree ? otherWriters(*tree) : QList<InstanceKey>())
            writers << other;
    }
    return writers.values();
}

/// Empty unless the backend has the server as a member of a cluster.
QString DoctorRecords::familyIn(const Server &server) const
{
    const ServerPtr stored = storedAs(server);
    const ClusterPtr tree = stored ? m_fleet->clusterOf(stored->key()) : nullptr;
    return tree && tree->record && !isStranger(*tree, *stored) ? familyOf(*tree->record) : QString();
}

Cluster DoctorRecords::withMarksOfUnreachable(Cluster tree) const
{
    for (ServerPtr &server : tree.servers) {
        if (const ServerPtr stored = server->observation.valid() ? nullptr : storedAs(*server)) {
            Server marked = *server;
            marked.marks = stored->marks;
            server = std::make_shared<const Server>(std::move(marked));
        }
    }
    return tree;
}

QList<ClusterPtr> DoctorRecords::asRecorded(const QList<ClusterPtr> &surveyed) const
{
    QList<Cluster> trees;
    QMultiHash<QString, ServerPtr> absent, writers; // by family
    for (const ClusterPtr &found : surveyed) {
        const Cluster tree = withMarksOfUnreachable(*found);
        const ServerPtr root = tree.master();
        if (tree.servers.size() == 1 && !root->observation.valid())
            absent.insert(familyIn(*root), root);
        else if (isWritableMaster(*root))
            writers.insert(familyIn(*root), root);
        trees << tree;
    }
    absent.remove({});
    writers.remove({});
    QSet<InstanceKey> placed;
    for (Cluster &tree : trees) {
        const ServerPtr root = tree.master();
        const QString family = familyIn(*root);
        for (const ServerPtr &other : writers.contains(family, root) ? writers.values(family) : QList<ServerPtr>()) {
            if (other != root)
                tree.otherMasters << other->key();
        }
        if (tree.servers.size() == 1 && !isWritableMaster(*root))
            continue;
        for (const ServerPtr &server : absent.values(family)) {
            Server member = *server;
            member.depth = 1;
            member.instance.readOnly = true; // or it would look like a second master
            tree.servers << std::make_shared<const Server>(std::move(member));
            placed << server->key();
        }
        absent.remove(family);
        std::ranges::sort(tree.servers, {}, &Server::key);
    }
    QList<ClusterPtr> clusters;
    for (const Cluster &tree : std::as_const(trees)) {
        if (!placed.contains(tree.master()->key()))
            clusters << std::make_shared<const Cluster>(tree);
    }
    return clusters;
}

QString DoctorRecords::dataCenterByName(const QString &host) const
{
    return QRegularExpression(m_settings.dataCenterPattern).match(host).captured(1);
}

ClusterPtr DoctorRecords::withPlaces(Cluster cluster) const
{
    for (ServerPtr &server : cluster.servers) {
        Server placed = *server;
        const ServerPtr stored = storedAs(*server);
        placed.instance.dataCenter = stored ? stored->instance.dataCenter : dataCenterByName(server->key().host);
        placed.instance.physicalEnvironment = stored ? stored->instance.physicalEnvironment : QString();
        server = std::make_shared<const Server>(std::move(placed));
    }
    return std::make_shared<const Cluster>(std::move(cluster));
}

const DurabilityRecord *DoctorRecords::durabilityOf(const Cluster &cluster) const
{
    const ServerPtr master = cluster.master() ? storedAs(*cluster.master()) : nullptr;
    return master ? baton::durabilityOf(*master) : nullptr;
}

std::optional<Protection> DoctorRecords::protectionOf(const Cluster &cluster) const
{
    const ServerPtr master = cluster.master() ? storedAs(*cluster.master()) : nullptr;
    const Protection stored = master ? m_protection.value(master->clusterName) : Protection();
    return stored.policy == DurabilityPolicy::Unmanaged ? std::nullopt : std::optional(stored);
}

PublishedMaster DoctorRecords::entryOf(const ClusterPtr &cluster) const
{
    const ServerPtr master = cluster->master();
    PublishedMaster entry = withNames({cluster->alias, master->key()}, cluster);
    if (const ServerPtr stored = storedAs(*master)) {
        const ClusterPtr known = m_fleet->clusterOf(stored->key());
        entry.name = known->alias.isEmpty() ? known->name : known->alias;
        entry.master = stored->key();
        const PublishedMaster recorded =
            withNames({entry.name, entry.master}, known); // it has the servers that are down too
        entry.memberNames += recorded.memberNames + recorded.replacedNames;
    }
    return entry;
}

BatonSites DoctorRecords::batonSites(const Cluster &cluster) const
{
    const QString backend = m_settings.usesSqlite() ? QSysInfo::machineHostName() : m_settings.mySqlOrchestratorHost;
    BatonSites sites{m_settings.raftEnabled};
    for (const QString &address : sites.isRaft ? m_settings.raftNodes : QStringList{backend}) {
        const QString host = InstanceKey::parse(address, int(m_settings.defaultInstancePort)).valueOr({}).host;
        QSet<QString> ofServers; // that share the host
        for (const ServerPtr &server : cluster.servers) {
            if (server->key().host == host || server->observation.address == host)
                ofServers << server->instance.dataCenter;
        }
        sites.dataCenters << (ofServers.size() == 1 ? *ofServers.cbegin() : dataCenterByName(host));
    }
    return sites;
}

} // namespace baton
