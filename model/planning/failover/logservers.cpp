// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/logservers.h"

namespace baton {

QList<ServerPtr> readersOf(const Cluster &cluster, const InstanceKey &master)
{
    QList<ServerPtr> readers = cluster.replicasOf(master);
    for (qsizetype i = 0; i < readers.size(); ++i) { // grows meanwhile: binlog servers may follow each other
        if (!readers.at(i)->instance.isBinlogServer())
            continue;
        for (const ServerPtr &behind : cluster.replicasOf(readers.at(i)->key())) {
            if (!readers.contains(behind) && behind->key() != master)
                readers << behind;
        }
    }
    return readers;
}

Cluster withoutLogServersBetween(const Cluster &cluster, const InstanceKey &master)
{
    Cluster flat = cluster;
    for (const ServerPtr &reader : readersOf(cluster, master)) {
        if (reader->instance.replication.master == master)
            continue;
        Server direct = *reader;
        direct.instance.replication.master = master;
        flat.servers[flat.servers.indexOf(reader)] = std::make_shared<const Server>(std::move(direct));
    }
    return flat;
}

} // namespace baton
