// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/lineage.h"

#include <QMap>

namespace baton {

namespace {

QStringList allNamesOf(const Cluster &cluster, const Server &master)
{
    QStringList names = QStringList{cluster.name, master.observation.origin.clusterName} + cluster.formerNames;
    names.removeAll(QString());
    return names;
}

/// Without an alias, the name of a present or former master stands in for it.
bool hasChosenAlias(const Cluster &cluster)
{
    return cluster.alias != cluster.name && !cluster.formerNames.contains(cluster.alias);
}

} // namespace

bool isWritableMaster(const Server &server)
{
    return server.observation.valid() && !server.instance.readOnly && !server.instance.replication.master.isValid()
        && !server.instance.isBinlogServer() && !isLostInRecovery(server.marks);
}

Origin originAfter(const Server &before, const Server &after)
{
    if (after.instance.replication.master.isValid())
        return {};
    return before.instance.replication.master.isValid() ? Origin{before.clusterName, after.observation.lastSeenWall}
                                                        : before.observation.origin;
}

void findOtherMasters(QList<Cluster> &clusters)
{
    QHash<QString, QList<const Cluster *>> writableByName;
    for (const Cluster &cluster : clusters) {
        const ServerPtr master = cluster.master();
        for (const QString &name : isWritableMaster(*master) ? allNamesOf(cluster, *master) : QStringList())
            writableByName[name] << &cluster;
    }
    for (Cluster &cluster : clusters) {
        QMap<InstanceKey, OtherMaster> found;
        for (const QString &name : allNamesOf(cluster, *cluster.master())) {
            for (const Cluster *other : writableByName.value(name)) {
                if (other == &cluster)
                    continue;
                const ServerPtr master = other->master();
                found.insert(master->key(),
                             {master->key(), master->observation.origin.left,
                              hasChosenAlias(cluster) && hasChosenAlias(*other)});
            }
        }
        cluster.otherMasters = found.values();
    }
}

} // namespace baton
