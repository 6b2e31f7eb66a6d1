// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/lossestimate.h"

#include "model/topology/losslessness.h"

namespace baton {

namespace {

/// What the master had written, counted as for its successor. Transactions that the master has purged are left out: a replica that lacks
/// them has always replicated without them.
Received writtenBy(const Instance &master, const LogMark &written, GtidUse counting)
{
    Received all;
    all.counting = counting;
    all.coordinates = written.binlog;
    if (counting == GtidUse::MySql)
        all.set = GtidSet::parse(written.gtids).valueOr({}).subtracted(GtidSet::parse(master.gtidPurged).valueOr({}));
    else if (counting == GtidUse::MariaDb)
        all.position = MariaDbGtidPosition::parse(written.gtids).valueOr({});
    return all;
}

} // namespace

LossEstimate LossEstimate::between(const Server &master, const Received &successor)
{
    const Instance &instance = master.instance;
    const Observation &seen = master.observation;
    const LogMark last{seen.lastComplete, instance.gtidExecuted, instance.binlog};
    const LogMark &before = seen.lastComplete == kNever ? last : seen.writtenBefore;
    LossEstimate more;
    more.transactions = countMissing(successor, writtenBy(instance, last, successor.counting));
    const Received old = writtenBy(instance, before, successor.counting);
    more.old = countMissing(successor, old);
    if (more.old > 0) {
        more.which = describeMissing(successor, old);
        more.age = seen.lastComplete - before.at;
    }
    return more;
}

bool mayHaveDiscardedRelayLog(const Server &replica, const Server &master)
{
    // Uptime comes in whole seconds, so the start may be a second earlier or later. A restart that Baton saw counts in case of doubt.
    const std::chrono::seconds uptime(replica.instance.uptimeSeconds + (replica.observation.wasSeenToRestart ? -1 : 1));
    const Wall started = replica.observation.lastSeenWall - uptime;
    return master.observation.lastSeenWall != Wall{} && started > master.observation.lastSeenWall;
}

QString whyLossIsUnknown(const Server &master, const Cluster &now, const Cluster &before)
{
    const QString name = master.key().toString();
    const SemiSync &semiSync = master.instance.semiSync;
    if (!semiSync.masterEnabled || !semiSync.masterStatus)
        return QStringLiteral("semi-sync was not active on %1, so its last transactions may be on no replica")
            .arg(name);
    if (semiSync.masterTimeoutMs < kLosslessTimeoutMs)
        return QStringLiteral(
                   "%1 may have fallen back to asynchronous replication: its semi-sync timeout is below one hour")
            .arg(name);
    int acknowledging = 0;
    for (const ServerPtr &replica : now.replicasOf(master.key())) {
        if (!replica->instance.semiSync.replicaEnabled)
            continue;
        if (!replica->observation.valid())
            return QStringLiteral("the last transactions may be only on %1, a semi-sync replica that is unreachable")
                .arg(replica->key().toString());
        if (mayHaveDiscardedRelayLog(*replica, master))
            return QStringLiteral("%1, a semi-sync replica, has restarted and may have discarded its relay log")
                .arg(replica->key().toString());
        // Without connected replicas a master may stop waiting (rpl_semi_sync_master_wait_no_slave).
        const ServerPtr earlier = before.find(replica->key());
        if (earlier && earlier->instance.replication.ioThread != ThreadState::Stopped)
            ++acknowledging;
    }
    if (acknowledging < std::max({1, semiSync.clients, semiSync.waitForReplicaCount}))
        return QStringLiteral("a semi-sync replica of %1 is stopped, or not known to Baton").arg(name);
    return whyWritesMayBeLost(now, master);
}

} // namespace baton
