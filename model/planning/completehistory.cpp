// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/completehistory.h"

#include "model/gtid/missingtransactions.h"
#include "model/planning/plan/plan.h"
#include "model/topology/lastseen.h"
#include "model/topology/semisyncdefects.h"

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
        u"needs-rebuild",
        QStringLiteral("%1 lacks transactions that it once wrote and that %2 has (%3). A replica discards events with "
                       "its own server_id, so it would never get them. Restart it with a new server_id, or rebuild "
                       "it: `baton rebuild %1`"),
        {server.key().toString(), source.key.toString(), missing.gtids});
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
        u"lost-sent-transactions",
        QStringLiteral("%1 has lost transactions that it had sent to %2 (%3), as after a restore from an older copy. "
                       "To keep them, stop %1; if no automatic failover follows, run `baton force-master-failover %1`. "
                       "To go on without them, run `baton set-writeable %1` and rebuild the replicas"),
        {master.key().toString(), ahead->key().toString(), most.gtids});
}

Status checkKeepsGtids(const Server &master)
{
    const QString &lost = master.observation.past.lostGtids;
    if (lost.isEmpty())
        return Done{};
    return cannotPlan(
        u"lost-gtids",
        QStringLiteral(
            "%1 has lost GTIDs that its replicas have (%2), as after RESET MASTER, so they miss what it has "
            "written since. To keep that, rebuild all replicas from %1, then run `baton forget %1`. To accept "
            "the loss, stop %1 and run `baton recover %1`"),
        {master.key().toString(), lost});
}

/// Whether commits were waiting in vain at the master's last response. On a busy master, some wait at any moment.
static bool hadStalledCommits(const QList<ServerPtr> &replicas, const Server &master)
{
    const Observation &seen = master.observation;
    const auto hasReadAll = [&master](const ServerPtr &replica) {
        return !(replica->instance.replication.read < master.instance.binlog);
    };
    return seen.unacknowledgedSince != kNever
        && (seen.lastComplete > seen.unacknowledgedSince
            || (!seen.valid() && std::ranges::none_of(replicas, hasReadAll)));
}

/// Whether a semi-sync replica has run ever since that time, and so has not discarded its relay log at a start.
static bool isAnyRunningSince(const QList<ServerPtr> &replicas, Wall since)
{
    return std::ranges::any_of(replicas, [since](const ServerPtr &replica) {
        return replica->observation.valid() && replica->instance.semiSync.replicaEnabled
            && lastStartOf(*replica) < since;
    });
}

Phrase whyLossIsHidden(const Cluster &cluster, const Server &master)
{
    const QString name = master.key().toString();
    const QList<ServerPtr> replicas = cluster.replicasOf(master.key());
    const ServerPast &past = master.observation.past;
    if (!past.lostGtids.isEmpty())
        return Phrase(u"%1 has lost GTIDs and used them again, so its replicas miss what it has written since")
            .arg(name);
    if (past.truncatedAfter != Wall{} && !isAnyRunningSince(replicas, past.truncatedAfter))
        return Phrase(u"%1 has restarted with %2, which removes the last commits after a "
                      "crash, and no semi-sync replica is known to have kept its relay log")
            .arg(name,
                 truncatesAsSemiSyncReplica(master.instance.version) ? u"rpl_semi_sync_slave_enabled=ON"
                                                                     : u"init_rpl_role=SLAVE");
    if (!master.instance.readOnly && (master.instance.semiSync.lacksReplicas() || hadStalledCommits(replicas, master)))
        return Phrase(u"no replica acknowledged the commits of %1 when it last responded, and a shutdown or "
                      "KILL QUERY can report a waiting commit as successful")
            .arg(name);
    return {};
}

} // namespace baton
