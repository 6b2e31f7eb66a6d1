// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/servernameindex.h"

#include "model/publishing/readers.h"
#include "model/topology/drainedservers.h"

namespace baton {

ServerNameIndex::ServerNameIndex(const FleetSnapshot &fleet, const QHash<QString, QStringList> &addresses)
{
    for (const ServerPtr &server : fleet.servers) {
        const InstanceKey &key = server->key();
        const QStringList reported{server->instance.reportedHost, server->instance.reportHost};
        for (const QString &host : reported + addresses.value(key.host)) {
            if (const InstanceKey name{host.toLower(), key.port}; name.isValid())
                m_servers.insert(name, m_servers.value(name, key) == key ? key : InstanceKey{});
        }
        if (server->observation.contact != Contact::Never)
            m_probed.insert(key);
    }
    for (const InstanceKey &known : fleet.addresses.keys() + fleet.servers.keys())
        m_servers.insert({known.host.toLower(), known.port}, fleet.keyOf(known));
    for (auto name = m_servers.cbegin(); name != m_servers.cend(); ++name) {
        if (name->isValid())
            m_names[*name].append(name.key());
    }
}

QSet<InstanceKey> ServerNameIndex::namesOf(const InstanceKey &server) const
{
    const QList<InstanceKey> names = m_names.value(serverOf(server), {InstanceKey{server.host.toLower(), server.port}});
    return {names.cbegin(), names.cend()};
}

void ServerNameIndex::addTo(PublishedMaster &entry, const FleetSnapshot &fleet) const
{
    entry.memberNames = entry.masterNames = namesOf(entry.master);
    for (const InstanceKey &reader : std::as_const(entry.readers))
        entry.readerNames.insert(reader, namesOf(reader));
    const ClusterPtr cluster = fleet.clusterOf(fleet.keyOf(entry.master));
    if (!cluster)
        return;
    QList<ServerPtr> members = cluster->servers;
    for (const QString &name : cluster->formerNames) {
        if (const InstanceKey key = InstanceKey::parse(name).valueOr({});
            key.isValid() && !serverOf(key).isValid() && !fleet.find(key))
            entry.replacedNames += namesOf(key); // it was forgotten, and is no member
        // A former master may serve another cluster by now.
        const ClusterPtr former = fleet.clusters.value(name);
        const ServerPtr old = former && former != cluster ? former->master() : nullptr;
        if (old && (former->successorCluster == cluster->name || isLostInRecovery(old->marks)))
            members << former->servers;
    }
    for (const ServerPtr &server : std::as_const(members)) {
        const Instance &instance = server->instance;
        entry.memberNames += namesOf(server->key());
        if (server->key() != entry.master && server->everSeen && !instance.readOnly)
            entry.writableNames += namesOf(server->key());
        const bool isRestarted = server->marks.tags.contains(kDrainedTag.toString());
        if (server->key() != entry.master && (isRestarted || drainPhaseOf(*server) != DrainPhase::None))
            entry.drainedNames.insert(server->key(), namesOf(server->key()));
        if (server->key() == entry.master && !instance.reportedHost.isEmpty())
            entry.masterIdentity = QStringLiteral("%1:%2 (server_id %3)")
                                       .arg(instance.reportedHost, QString::number(instance.listenPort),
                                            QString::number(instance.serverId));
        if (server->key() == entry.master)
            entry.isMasterUnavailable = instance.readOnly || !server->observation.valid();
        else if (server->observation.valid() && instance.readOnly && instance.isReplicating())
            entry.replicaNames += namesOf(server->key());
        else if (isLostInRecovery(server->marks) && cluster->formerNames.contains(server->key().toString()))
            entry.replacedNames += namesOf(server->key());
    }
}

PublishedMaster withNames(PublishedMaster entry, const ClusterPtr &cluster)
{
    FleetSnapshot fleet;
    fleet.clusters.insert(cluster->name, cluster);
    for (const ServerPtr &server : cluster->servers)
        fleet.servers.insert(server->key(), server);
    ServerNameIndex(fleet, {{entry.master.host, {entry.ipv4, entry.ipv6}}}).addTo(entry, fleet);
    return entry;
}

} // namespace baton
