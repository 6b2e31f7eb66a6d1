// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/restoredservers.h"

#include "model/planning/topologywalk.h"

#include <algorithm>

namespace baton {

bool isUnverified(const Marks &marks)
{
    return !marks.tags.isEmpty() && marks.tags.contains(kUnverifiedTag.toString());
}

bool wasFencedAtBackup(const Marks &marks)
{
    return marks.tags.value(kUnverifiedTag.toString()) == kWasFenced;
}

InstanceKey newMasterAtBackup(const Marks &marks)
{
    const QString value = isUnverified(marks) ? marks.tags.value(kUnverifiedTag.toString()) : QString();
    return value.contains(u':') ? InstanceKey::parse(value).valueOr({}) : InstanceKey();
}

static bool isReplicatingNow(const ServerPtr &server)
{
    return server && server->observation.valid() && server->instance.replicaRunning();
}

QList<InstanceKey> verifiedAgain(const FleetSnapshot &fleet)
{
    QList<InstanceKey> verified;
    for (const ServerPtr &server : fleet.servers) {
        if (!isUnverified(server->marks) || !server->observation.valid())
            continue;
        const ServerPtr source = fleet.find(server->instance.replication.master);
        const bool isReplica =
            isReplicatingNow(server) && source && !isUnverified(source->marks) && !isLostInRecovery(source->marks);
        const ServerPtr newMaster = fleet.find(newMasterAtBackup(server->marks));
        const bool isMasterAgain = !server->instance.readOnly && isReplicatingNow(newMaster)
            && mastersAbove(fleet, newMaster->key()).contains(server->key());
        if (isReplica || isMasterAgain)
            verified << server->key();
    }
    std::sort(verified.begin(), verified.end());
    return verified;
}

} // namespace baton
