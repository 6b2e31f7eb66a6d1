// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/discovery/snapshotmaker.h"

#include <QSet>

namespace baton {

/// What people decided, as last read from the store; see Marks.
struct FleetMarks {
    QHash<InstanceKey, Marks> marks;
    QHash<QString, QString> clusterAlias;    ///< by cluster name
    QHash<QString, QString> clusterDomain;   ///< by cluster name
    QHash<QString, QString> aliasOverride;   ///< what a person called a cluster, by its name; clusterAlias has it too
    QHash<QString, QString> virtualNames;    ///< by host
    QHash<QString, QStringList> formerNames; ///< by cluster name
    ClusterRecords records{};
    friend bool operator==(const FleetMarks &, const FleetMarks &) = default;
};

/// The fleet as its one writer holds it. Changes are gathered and published together: commit() places only the trees whose
/// shape may have changed, and copies only the clusters that changed.
class FleetState
{
public:
    /// Adds or replaces a server; its place in the tree is set by commit(). `news`: see Commit.
    void put(Server server, bool news = true);
    void remove(const InstanceKey &key);
    /// Called again and again with marks that seldom differ: only servers whose own marks have changed count as changed.
    void setMarks(FleetMarks marks);
    /// Further addresses of servers, by which the published fleet finds them, too.
    void setAddresses(QHash<InstanceKey, InstanceKey> addresses) { m_addresses = std::move(addresses); }
    /// Another entry for the same running server, by the answers of both; null when there is none.
    ServerPtr twinOf(const Server &server) const;
    /// For a server that was found at an IP address: its entry under its own name, if it does not respond there. Otherwise null.
    ServerPtr unreachableEntryOf(const Server &server) const;
    /// The newest version of a server, committed or not; null when unknown.
    ServerPtr find(const InstanceKey &key) const { return m_servers.value(key); }
    /// Of the cluster that has this member; null if there is none.
    ClusterRecordPtr recordWith(const InstanceKey &key) const { return m_records.value(key); }
    bool contains(const InstanceKey &key) const { return m_servers.contains(key); }
    QList<InstanceKey> keys() const { return m_servers.keys(); }
    bool dirty() const { return !m_changed.isEmpty() || !m_stale.isEmpty(); }

    struct Commit {
        FleetPtr fleet;
        QSet<QString> changedClusters; ///< clusters whose members, or anything about them, changed; vanished ones too
        QSet<QString> news; ///< those in which a server was put as news, or that have another shape, name or mark
    };
    Commit commit();
    /// For a process without a service: if no cluster has a record, the fleet gets those that a service would store.
    FleetPtr commitWithRecords(Wall now);

private:
    /// The clusters that must be made again; nothing if that cannot be told from the trees alone.
    std::optional<QSet<QString>> reshapedClusters() const;
    /// Places `servers`, which are whole trees. The clusters in `kept` have all other servers, and keep their shape.
    void place(const QHash<InstanceKey, ServerPtr> &servers, const QHash<QString, ClusterPtr> &kept, Commit &commit);
    void placeClusters(const QSet<QString> &names, Commit &commit);
    void replaceChanged(Commit &commit);
    QList<Cluster> makeClusters(const QHash<QString, QList<ServerPtr>> &members,
                                const QHash<QString, ClusterPtr> &kept) const;
    QString inheritedBy(const InstanceKey &key) const;
    void takeRecords(const ClusterRecords &before);
    ClusterRecordPtr recordOf(const Cluster &tree) const;
    void findFamilies(QList<Cluster> &clusters);
    void updateRelatives(Commit &commit);
    QString aliasOf(const Cluster &tree) const;
    Cluster makeCluster(const QString &name, QList<ServerPtr> servers) const;
    QHash<QString, QString> aliasHolders(const QHash<QString, QList<ServerPtr>> &members) const;
    QString aliasHolder(const QString &name, const QList<ServerPtr> &servers,
                        const QHash<QString, QString> &holders) const;
    Marks marksOf(const InstanceKey &key) const;
    void applyMarks(const InstanceKey &key);
    void identify(const Server *before, const Server &now);

    QHash<InstanceKey, ServerPtr> m_servers;
    QMultiHash<size_t, InstanceKey> m_identities; ///< entries that may be one server, see identityOf()
    QHash<InstanceKey, InstanceKey> m_addresses;
    QHash<QString, ClusterPtr> m_clusters;
    FleetMarks m_marks;
    QHash<InstanceKey, ClusterRecordPtr> m_records; ///< by member
    QList<QStringList> m_families;                  ///< the names of trees that are relatives
    QSet<InstanceKey> m_changed;                    ///< added, replaced or removed
    QSet<InstanceKey> m_added;                      ///< those of m_changed that are in no cluster yet
    QSet<InstanceKey> m_news;                       ///< those of m_changed that are news
    QSet<InstanceKey> m_reshaped;                   ///< those of m_changed that may change the shape of their tree
    QSet<QString> m_stale;                          ///< clusters that have lost a server or have other names
    bool m_allDirty = false;                        ///< a group has changed, so any tree may have
    SnapshotMaker m_snapshots;
};

} // namespace baton
