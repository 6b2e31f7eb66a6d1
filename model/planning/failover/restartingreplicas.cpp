// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/restartingreplicas.h"

#include "model/planning/claims.h"

namespace baton {

/// Whether a reachable replica has read as far as the master had written at some time after `since`.
static bool isReceivedElsewhere(const Server &master, const QList<ServerPtr> &replicas, Mono since)
{
    const Observation &seen = master.observation;
    for (const LogMark &mark :
         {seen.writtenBefore, seen.written, LogMark{seen.lastComplete, {}, master.instance.binlog}}) {
        const auto hasRead = [&mark](const ServerPtr &one) {
            return one->observation.valid() && !(one->instance.replication.read < mark.binlog);
        };
        if (mark.at > since && std::ranges::any_of(replicas, hasRead))
            return true;
    }
    return false;
}

bool isDownForRestart(const Server &replica)
{
    return !replica.observation.valid() && !claimHolder(replica, ClaimKind::Restart).isEmpty();
}

InstanceKey awaitedReplica(const Server &master, const QList<ServerPtr> &replicas)
{
    const SemiSync &semiSync = master.instance.semiSync;
    QList<ServerPtr> down = replicas;
    down.removeIf(
        [](const ServerPtr &one) { return one->observation.valid() || !one->instance.semiSync.replicaEnabled; });
    if (!semiSync.masterEnabled || !semiSync.masterStatus || down.size() < semiSync.waitForReplicaCount)
        return {};
    for (const ServerPtr &replica : std::as_const(down)) {
        const Mono since = std::max(replica->observation.failingSince, replica->observation.lastAnswered);
        if (isDownForRestart(*replica) && !isReceivedElsewhere(master, replicas, since))
            return replica->key();
    }
    return {};
}

bool hasMissedFailover(const Server &replica)
{
    return !replica.marks.tags.isEmpty()
        && replica.marks.tags.value(kMissedFailoverTag.toString()) == replica.instance.replication.master.toString();
}

} // namespace baton
