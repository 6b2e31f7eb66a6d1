// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/completehistory.h"

#include "model/gtid/missingtransactions.h"
#include "model/planning/plan/plan.h"

namespace baton {

/// A MariaDB semi-sync replica in strict mode applies events with its own server_id that its binlog lacks (MDEV-28609).
static bool acceptsOwnEvents(const Instance &server)
{
    return server.version.isMariaDb() && server.version.isAtLeast(10, 6, 9) && server.gtidStrict
        && server.semiSync.replicaEnabled && (!server.isReplica() || server.usesGtid());
}

Status checkHasOwnTransactions(const Server &server, const Instance &source)
{
    if (acceptsOwnEvents(server.instance))
        return Done{};
    const Divergence missing = server.instance.readOnly ? missingOwnTransactions(server, source) : Divergence();
    if (missing.count == 0)
        return Done{};
    return cannotPlan(
        QStringLiteral("%1 lacks transactions that it once wrote and that %2 has (%3). A replica discards events with "
                       "its own server_id, so it would never get them. Restart it with a new server_id, or rebuild "
                       "it: rebuild -i %1")
            .arg(server.key().toString(), source.key.toString(), missing.gtids));
}

Status checkHasSentTransactions(const Cluster &cluster, const Server &master)
{
    if (!master.instance.readOnly || master.instance.isReplica() || master.instance.belongsToGroup())
        return Done{};
    ServerPtr ahead;
    Divergence most;
    for (const ServerPtr &server : cluster.servers) {
        if (server->key() == master.key() || server->instance.isBinlogServer())
            continue;
        const Divergence missing = server->instance.replication.master == master.key()
            ? missingSentTransactions(master.instance, server->instance)
            : missingOwnTransactions(master, server->instance);
        if (missing.count > most.count) {
            most = missing;
            ahead = server;
        }
    }
    if (!ahead)
        return Done{};
    return cannotPlan(
        QStringLiteral("%1 has lost transactions that it had sent to %2 (%3), as after a restore from an older copy. "
                       "To keep them, stop %1; if no automatic failover follows, run force-master-failover -i %1. "
                       "To go on without them, run set-writeable -i %1 and rebuild the replicas")
            .arg(master.key().toString(), ahead->key().toString(), most.gtids));
}

} // namespace baton
