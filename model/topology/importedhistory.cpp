// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/importedhistory.h"

#include "model/planning/topologywalk.h"
#include "model/topology/restoredservers.h"

#include <algorithm>

namespace baton {

namespace {

/// The recovery that replaced the server, with the last successor of the recoveries since. It has none if the server was promoted again.
Recovery lastReplacementOf(const InstanceKey &server, const QList<Recovery> &latestFirst)
{
    Recovery last;
    for (qsizetype index = latestFirst.size() - 1; index >= 0; --index) {
        const Recovery &one = latestFirst.at(index);
        if (!one.successful || !one.successor.isValid())
            continue;
        if (one.successor == server)
            last = {};
        else if (one.oldMaster == server)
            last = one;
        else if (one.oldMaster == last.successor)
            last.successor = one.successor;
    }
    return last;
}

/// People may have replaced the successor since, and forgotten it.
InstanceKey presentMasterAfter(const FleetSnapshot &fleet, const Recovery &recovery)
{
    for (const InstanceKey &key : fleet.find(recovery.successor) ? QList{recovery.successor} : recovery.replicas) {
        const ClusterPtr cluster = recovery.lostReplicas.contains(key) ? nullptr : fleet.clusterOf(key);
        if (cluster && cluster->master()->key() != recovery.oldMaster)
            return cluster->master()->key();
    }
    return recovery.successor;
}

bool wasSeenWritableSince(const ServerPtr &server, Wall since)
{
    return server && server->observation.valid() && server->observation.lastSeenWall > since
        && !server->instance.readOnly;
}

bool isMasterAgain(const FleetSnapshot &fleet, const ServerPtr &old, const Recovery &recovery)
{
    if (old->instance.isReplica())
        return false;
    const ServerPtr next = fleet.find(presentMasterAfter(fleet, recovery));
    if (next && next->instance.readOnly && next->instance.replicaRunning()
        && next->observation.lastSeenWall > recovery.end && mastersAbove(fleet, next->key()).contains(old->key()))
        return true;
    if (!wasSeenWritableSince(old, recovery.end))
        return false;
    const bool hasReplica = std::ranges::any_of(fleet.replicasOf(old->key()), [&recovery](const ServerPtr &replica) {
        return !isLostInRecovery(replica->marks) && !recovery.lostReplicas.contains(replica->key());
    });
    const auto responds = [](const ServerPtr &server) { return server->observation.valid(); };
    if (!isLostInRecovery(old->marks))
        return hasReplica || !next || std::ranges::none_of(fleet.clusterOf(next->key())->servers, responds);
    return hasReplica && !wasSeenWritableSince(next, {}) && fleet.clusterOf(old->key())->otherMasters.isEmpty();
}

/// orchestrator marks a master as lost even if its recovery fails. A person may have promoted a replica then.
bool keptAllReplicas(const FleetSnapshot &fleet, const InstanceKey &master, const QList<Recovery> &latestFirst)
{
    const auto failed = std::ranges::find(latestFirst, master, &Recovery::oldMaster);
    const auto isStillReplica = [&](const InstanceKey &key) {
        const ServerPtr replica = fleet.find(key);
        return replica && replica->observation.valid() && replica->instance.readOnly
            && mastersAbove(fleet, key).contains(master);
    };
    return failed != latestFirst.end() && !failed->successful && !failed->replicas.isEmpty()
        && std::ranges::all_of(failed->replicas, isStillReplica);
}

/// Whether Baton had managed it as a master before orchestrator ran, and has records that belong to its successor now.
bool hasClusterRecords(const FleetSnapshot &fleet, const Server &server)
{
    return server.marks.failoverPause
        || fleet.clusterOf(server.key())->formerNamesWithin.contains(server.key().toString());
}

} // namespace

ImportedHistory importedHistory(const FleetSnapshot &fleet, const QList<Recovery> &recoveries,
                                const QList<InstanceKey> &servers)
{
    ImportedHistory history;
    for (const InstanceKey &key : servers) {
        const Recovery recovery = lastReplacementOf(key, recoveries);
        const ServerPtr old = fleet.find(key);
        if (old && isUnverified(old->marks))
            continue;
        const bool wasNotReplaced = !recovery.successor.isValid() && keptAllReplicas(fleet, key, recoveries);
        if (old && (wasNotReplaced || isMasterAgain(fleet, old, recovery))) {
            if (isLostInRecovery(old->marks))
                history.mastersAgain << key;
            continue;
        }
        const bool hasRejoined = old && old->instance.isReplica() && !isLostInRecovery(old->marks);
        if (recovery.successor.isValid() && (!hasRejoined || hasClusterRecords(fleet, *old)))
            history.formerMasters[presentMasterAfter(fleet, recovery)] << key.toString();
        if (old && !hasRejoined && !isLostInRecovery(old->marks) && !old->observation.valid()
            && old->observation.lastSeenWall != Wall{} && old->observation.lastSeenWall < recovery.end)
            history.stillDown << key;
    }
    return history;
}

} // namespace baton
