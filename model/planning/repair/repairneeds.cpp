// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/repair/repairneeds.h"

#include "model/analysis/receivererror.h"
#include "model/durability/serverrecord.h"
#include "model/membership/semisyncuse.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/claims.h"
#include "model/planning/failover/restartingreplicas.h"
#include "model/planning/failover/stragglers.h"
#include "model/planning/repair/repairplan.h"
#include "model/topology/drainedservers.h"
#include "model/topology/fleetquestions.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

RepairNeed needOf(RepairKind kind, const ServerPtr &master)
{
    return {kind, master ? master->key() : InstanceKey(), master && master->observation.valid()};
}

/// A test that has timed out leaves the IO thread waiting for its next attempt. A source that has restarted may also refuse it.
bool isDisconnectedByTest(const Server &replica)
{
    constexpr int kConnectionLost = 2013;
    const Replication &link = replica.instance.replication;
    const Observation &seen = replica.observation;
    if (seen.receiverTested == kNever)
        return false;
    return lacksKeyOfMaster(link)
        || (link.ioThread == ThreadState::Other && link.lastIoErrno == kConnectionLost
            && link.sqlThread == ThreadState::Running && seen.lastComplete - seen.receiverTested < 1min);
}

/// STOP REPLICA also stops the SQL thread, and STOP REPLICA IO_THREAD leaves at most the error of an attempt that was not the last.
bool waitsToConnect(const Replication &link)
{
    constexpr qint64 kShortRetrySeconds = 3;
    static const QRegularExpression kLastAttempt(uR"(attempt (\d+)/\1\b)"_s);
    const int error = link.lastIoErrno;
    if (error == 0 || link.sqlThread != ThreadState::Running || link.ioThread == ThreadState::Running)
        return false;
    const bool isOfNetwork = isConnectError(error) || isLostConnection(error);
    if (link.ioThread == ThreadState::Other)
        return lacksKeyOfMaster(link)
            || ((isOfNetwork || error == kTooManyConnections) && link.connectRetrySeconds > kShortRetrySeconds);
    return isOfNetwork ? link.lastIoError.contains(kLastAttempt) : isHandshakeError(error);
}

bool hasPolicyInEffect(const FleetSnapshot &fleet, const Server &replica)
{
    const ClusterPtr cluster = fleet.clusterOf(replica.key());
    const ServerPtr master = cluster ? cluster->master() : nullptr;
    const DurabilityRecord *record = master ? durabilityOf(*master) : nullptr;
    return record && !record->successor.isValid() && !record->isRestored;
}

bool mayEnableSemiSync(const FleetSnapshot &fleet, const Server &master, const Policy &policy)
{
    const SemiSync &semiSync = master.instance.semiSync;
    if (semiSync.masterEnabled || semiSync.clients < std::max(1, semiSync.waitForReplicaCount) || !isInOffice(master))
        return false;
    const ClusterPtr cluster = fleet.clusterOf(master.key());
    return cluster && cluster->record && lacksSemiSync(*cluster->record, master)
        && clusterMatches(policy.recoverMasterFilters, cluster->name, cluster->alias, cluster->formerNames);
}

} // namespace

bool isFormerMasterAlone(const Server &server)
{
    if (!isLostInRecovery(server.marks))
        return false;
    const DurabilityRecord *record = durabilityOf(server);
    return !server.instance.isReplica()
        || (server.instance.replication.master.isDetached() && record && record->successor.isValid());
}

/// For a server that belongs below another source, where repairing its present link would do harm. The list is empty while it has to wait.
static std::optional<QList<RepairNeed>> needsForNewSource(const FleetSnapshot &fleet, const Server &server,
                                                          const Policy &policy)
{
    using enum RepairKind;
    const Instance &instance = server.instance;
    if (policy.rejoinOldMaster && instance.readOnly && isFormerMasterAlone(server)) {
        const ServerPtr successor = successorOf(fleet, server.key());
        const bool waits = successor && !successor->observation.valid();
        return waits ? QList<RepairNeed>() : QList{needOf(Rejoin, successor)};
    }
    if ((policy.rejoinOldMaster || hasMissedFailover(server)) && claimHolder(server, ClaimKind::Restart).isEmpty()) {
        const std::optional<PendingRepair> &pending = server.marks.record->repair;
        const bool needsGtidFirst = pending && pending->usesGtid && !instance.usesGtid();
        if (const ServerPtr successor = masterMissedBy(fleet, server))
            return QList{needOf(needsGtidFirst ? Stored : Move, successor)};
    }
    if (const ServerPtr master = masterAfterMissedSwitchover(fleet, server); master && master->observation.valid())
        return QList{needOf(MoveAfterSwitchover, master)};
    return std::nullopt;
}

QList<RepairNeed> repairNeedsOf(const FleetSnapshot &fleet, const Server &server, const Policy &policy)
{
    using enum RepairKind;
    if (!server.observation.valid())
        return {};
    if (const auto needs = needsForNewSource(fleet, server, policy))
        return *needs;
    const Instance &instance = server.instance;
    const ServerPtr source = fleet.find(instance.replication.master);
    const bool hasLiveSource = source && source->observation.valid() && !isLostInRecovery(source->marks);
    QList<RepairNeed> needs;
    if (hasLiveSource && isDisconnectedByTest(server))
        needs << needOf(RestartAfterTest, source);
    if (hasLiveSource && instance.semiSync.replicaEnabled && !instance.semiSync.replicaStatus
        && instance.replicaRunning() && source->instance.semiSync.masterEnabled && !durabilityOf(*source))
        needs << needOf(ActivateSemiSync, source);
    if (mayEnableSemiSync(fleet, server, policy))
        needs << RepairNeed{EnableSemiSync};
    if (!claimHolder(server, ClaimKind::Restart).isEmpty())
        return needs;
    if (const std::optional<PendingRepair> &repair = server.marks.record->repair)
        needs << needOf(Stored, fleet.find(repair->master));
    const bool isOnDeadConnection = hasLiveSource && hasDeadConnection(server, *source);
    if (!hasLiveSource || (instance.replicaRunning() && !isOnDeadConnection) || instance.isMultiSource()
        || !hasPolicyInEffect(fleet, server))
        return needs;
    if (isOnDeadConnection || waitsToConnect(instance.replication))
        needs << needOf(Reconnect, source);
    // A copy that was restored without its relay logs looks the same, and may be meant to stay behind.
    const bool isMeantToRun = instance.replication.lastSqlErrno != 0 || server.observation.past.wasInterrupted
        || server.marks.record->repair.has_value();
    if (isMeantToRun && mayHaveDamagedRelayLog(instance))
        needs << needOf(ResetRelayLog, source);
    return needs;
}

AutoAction actionOf(RepairKind kind)
{
    using enum RepairKind;
    if (kind == Rejoin || kind == Move)
        return AutoAction::Rejoin;
    if (kind == EnableSemiSync)
        return AutoAction::SemiSyncRepair;
    return kind == RestartAfterTest || kind == ActivateSemiSync ? AutoAction::IoThreadRestart : AutoAction::Repair;
}

} // namespace baton
