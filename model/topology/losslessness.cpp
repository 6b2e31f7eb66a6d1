// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/losslessness.h"

#include <algorithm>

namespace baton {

namespace {

LossReason lossReasonOf(const SemiSync &semiSync)
{
    if (!semiSync.masterEnabled || !semiSync.masterStatus)
        return {u"semi-sync", QStringLiteral("no semi-sync")};
    if (semiSync.masterTimeoutMs < kLosslessTimeoutMs)
        return {u"semi-sync-timeout", QStringLiteral("the semi-sync timeout is less than an hour")};
    if (!semiSync.waitsAfterSync)
        return {u"semi-sync-wait-point", QStringLiteral("semi-sync needs wait_point=AFTER_SYNC and wait_no_slave=ON")};
    return {};
}

} // namespace

bool hasLosslessSettings(const Server &master)
{
    return lossReasonOf(master.instance.semiSync).text.isEmpty();
}

LossReason lossReasonOf(const Cluster &cluster, const Server &master)
{
    const SemiSync &semiSync = master.instance.semiSync;
    if (!hasLosslessSettings(master))
        return lossReasonOf(semiSync);
    int reachable = 0, unreachable = 0;
    for (const ServerPtr &replica : cluster.replicasOf(master.key())) {
        if (replica->instance.semiSync.replicaEnabled)
            ++(replica->observation.valid() ? reachable : unreachable);
    }
    // Each commit is on this many replicas, so one fewer may be missing. The master also counts replicas that Baton does not know.
    const int copies = std::max(1, semiSync.waitForReplicaCount);
    const bool isCovered = reachable > 0 && std::max(unreachable, semiSync.clients - reachable) < copies;
    return {{}, isCovered ? QString() : QStringLiteral("a semi-sync replica is not reachable")};
}

QString whyWritesMayBeLost(const Cluster &cluster, const Server &master)
{
    return lossReasonOf(cluster, master).text;
}

} // namespace baton
