// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/replicawarnings.h"

namespace baton {

using namespace Qt::StringLiterals;

QStringList replicaWarnings(const Cluster &cluster, const InstanceKey &master, const Policy &policy,
                            const Rehearsal &rehearsal)
{
    QStringList warnings;
    const QList<ServerPtr> replicas = cluster.replicasOf(master);
    for (const ServerPtr &replica : replicas) {
        const QString name = replica->key().toString();
        const ServerTrial trial = rehearsal.servers.value(replica->key());
        if (trial.usesSourceList)
            warnings << u"%1 has SOURCE_CONNECTION_AUTO_FAILOVER=1 and may choose another master during a failover "
                        "(switch it off, as Baton does when it repoints a replica)"_s.arg(name);
        if (!policy.pseudoGtid || replica->instance.usesGtid() || replicas.size() < 2)
            continue;
        if (!trial.reordering.isEmpty())
            warnings << u"%1 has %2: Pseudo-GTID cannot use its binlog, so a replica that is behind may be lost "
                        "(preserve the commit order, or use GTID)"_s.arg(name, trial.reordering);
        if (replica->instance.replication.hasFilters)
            warnings << u"%1 has replication filters: if they drop the Pseudo-GTID entries, a replica may be lost "
                        "(check with last-pseudo-gtid -i %1)"_s.arg(name);
    }
    return warnings;
}

} // namespace baton
