// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/facts.h"

#include "model/analysis/analyzer.h"
#include "model/analysis/receivererror.h"
#include "model/durability/lastcommit.h"
#include "model/durability/serverrecord.h"
#include "model/gtid/transactions.h"
#include "model/membership/memberidentity.h"
#include "model/membership/relatives.h"
#include "model/planning/failover/restartingreplicas.h"
#include "model/topology/drainedservers.h"
#include "model/topology/fedmasters.h"
#include "model/topology/fleetquestions.h"
#include "model/topology/multisource.h"
#include "model/topology/restoredservers.h"

#include <algorithm>
#include <set>

namespace baton {

namespace {

/// The definition of a master for every rule: it has no usable master itself (a detached one does not count) and is no secondary of a
/// group. A root that takes writes is a master even if it also replicates from a server outside the cluster.
bool isMaster(const Cluster &cluster, const Server &server)
{
    const Instance &instance = server.instance;
    return (!instance.replication.master.isValid() || isExternallyFedMaster(cluster, server))
        && (!instance.belongsToGroup() || instance.group.memberRole == u"PRIMARY");
}

bool isReplicating(const Instance &instance)
{
    return instance.replication.ioThread == ThreadState::Running
        && instance.replication.sqlThread == ThreadState::Running && !instance.isStalled();
}

bool isFailingToConnect(const Instance &instance)
{
    const Replication &link = instance.replication;
    return link.ioThread != ThreadState::Running && link.sqlThread == ThreadState::Running && saysFailedToConnect(link);
}

/// A delayed replica counts as behind only if it lags more than its delay.
bool isApplierBehind(const Instance &instance, const Policy &policy)
{
    const Replication &link = instance.replication;
    if (link.sqlThread != ThreadState::Running || instance.sqlThreadUpToDate())
        return false;
    return link.sqlDelay == 0 || instance.lagSeconds.value_or(0) > link.sqlDelay + policy.reasonableLagSeconds;
}

/// Whether its applier hangs because its commits wait for acknowledgements that no replica gives.
bool isLockedReplica(const Instance &instance, const Policy &policy)
{
    return instance.semiSync.lacksReplicas() && isApplierBehind(instance, policy);
}

/// Whether a recovery replaced it and it does not replicate: no other server gets what is written on it.
bool isReplaced(const Cluster &cluster, const Server &server)
{
    return isLostInRecovery(server.marks) && !server.instance.isReplica() && !isStranger(cluster, server);
}

/// The nearest master above it that takes writes and answers; invalid for none. Each of two co-masters is above the other.
InstanceKey writerAbove(const Cluster &cluster, const Server &server)
{
    ServerPtr above = cluster.find(server.instance.replication.master);
    for (qsizetype left = cluster.servers.size(); above && above->key() != server.key() && left > 0; --left) {
        if (above->observation.valid() && !above->instance.readOnly && !above->instance.isBinlogServer())
            return above->key();
        above = cluster.find(above->instance.replication.master);
    }
    return {};
}

/// Whether a master took writes until it was restarted, and is read-only since. A server without replicas does not count: it may have a
/// successor that Baton does not know.
bool isClosedByRestart(const Cluster &cluster, const Server &server, bool hasReplicas)
{
    return server.observation.closing.byRestart && hasReplicas && !isReplaced(cluster, server)
        && !isFenced(server.marks);
}

InstanceKey otherMasterOf(const Cluster &cluster, const Server &server)
{
    return server.depth == 0 && isWritableMaster(server) ? cluster.otherMasters.value(0) : InstanceKey();
}

bool hasReplacedSource(const Cluster &cluster, const Server &server)
{
    const ServerPtr source = server.depth == 1 ? cluster.find(server.instance.replication.master) : nullptr;
    return source && source->observation.valid() && isReplaced(cluster, *source);
}

void takeGroupFacts(const Instance &instance, Facts &facts)
{
    const Group &group = instance.group;
    facts.topologyKind = instance.topologyKind();
    facts.isGroupMember = group.isMember();
    facts.isCutOffFromGroup = instance.belongsToGroup() && !instance.isReplica()
        && ((!group.isMember() && instance.readOnly) || group.memberState == u"ERROR");
    facts.groupName = group.id();
    facts.groupMemberState = group.memberState;
    facts.groupMemberRole = group.memberRole;
    facts.groupPrimary = group.primary;
}

/// Whether it answers and takes writes although another server takes writes for the same data.
bool isSecondWriter(const Cluster &cluster, const Server &server)
{
    return server.observation.valid() && !server.instance.readOnly
        && (isReplaced(cluster, server) || hasHandedOver(cluster, server) || writerAbove(cluster, server).isValid()
            || otherMasterOf(cluster, server).isValid());
}

/// What was written on a read-only former master since its handover. Only an account that ignores read_only can do that.
QString writtenSince(const Cluster &cluster, const Server &server)
{
    const Instance &instance = server.instance;
    return instance.version.isMariaDb() && instance.readOnly && hasHandedOver(cluster, server) ? instance.gtidErrant
                                                                                               : QString();
}

/// For a former master that stands alone: the cluster that its successor leads. Empty if a recovery replaced it, since that has marked it
/// as lost.
QString successorCluster(const Cluster &cluster, const Server &server)
{
    const InstanceKey &master = server.instance.replication.master;
    const bool isAlone = !master.isValid() || master.isDetached();
    return isAlone && !isLostInRecovery(server.marks) ? cluster.successorCluster : QString();
}

/// Servers that a recovery has lost still suggest their alias, and do not compete for it.
QString aliasHolder(const Cluster &cluster, const Server &server)
{
    const bool competes = server.depth == 0 && !server.instance.isReplica() && !isLostInRecovery(server.marks);
    return competes ? cluster.aliasHolder : QString();
}

/// Whether the server is a master or co-master and all servers of its cluster are read-only. False for a replaced master, since no server
/// of its cluster is meant to take writes.
bool nobodyWrites(const Cluster &cluster, const Server &server)
{
    return (isMaster(cluster, server) || server.isCoMaster) && !isReplaced(cluster, server)
        && !server.instance.belongsToGroup()
        && std::all_of(cluster.servers.cbegin(), cluster.servers.cend(),
                       [](const ServerPtr &one) { return one->instance.readOnly || one->instance.isBinlogServer(); });
}

bool wasEverSeen(const Server &server)
{
    return server.everSeen || server.observation.lastAnswered != kNever;
}

void takeOwnFacts(const Cluster &cluster, const Server &server, const ClusterFacts &known, Facts &facts)
{
    const Instance &instance = server.instance;
    facts.key = server.key();
    facts.masterKey = instance.replication.master;
    facts.clusterName = cluster.name;
    facts.clusterAlias = cluster.alias.isEmpty() ? cluster.name : cluster.alias;
    facts.clusterDomain = cluster.domain.isEmpty() ? cluster.name : cluster.domain;
    facts.formerClusterNames = cluster.formerNames + cluster.outerNames;
    facts.failoverPause = known.failoverPause;
    facts.dataCenter = instance.dataCenter;
    facts.region = instance.region;
    facts.physicalEnvironment = instance.physicalEnvironment;
    facts.binlog = instance.binlog;
    facts.isMaster = isMaster(cluster, server);
    takeGroupFacts(instance, facts);
    for (const Replication &link : instance.otherChannels)
        facts.otherMasters << describeChannel(link);
    facts.isCoMaster = server.isCoMaster;
    facts.isClusterMaster = facts.key.toString() == cluster.name;
    facts.isBinlogServer = instance.isBinlogServer();
    facts.isReadOnly = instance.readOnly;
    facts.isReplaced =
        isReplaced(cluster, server) || (isUnverified(server.marks) && otherMasterOf(cluster, server).isValid());
    facts.hasHandedOver = hasHandedOver(cluster, server);
    facts.writtenSince = writtenSince(cluster, server);
    facts.nobodyWrites = instance.readOnly && nobodyWrites(cluster, server);
    facts.otherWriter = instance.readOnly ? InstanceKey() : writerAbove(cluster, server);
    facts.successorCluster = successorCluster(cluster, server);
    facts.aliasHolder = aliasHolder(cluster, server);
    facts.lastCheckValid = server.observation.valid();
    facts.lastCheckPartialSuccess = server.observation.partial;
    facts.everSeen = wasEverSeen(server);
    facts.failingToConnectToMaster = isFailingToConnect(instance);
    facts.writeTrouble = writeTroubleOf(server);
    facts.replicationDepth = server.depth;
    facts.pseudoGtidImmediateTopology = instance.usingPseudoGtid;
    facts.semiSyncMasterEnabled = instance.semiSync.masterEnabled;
    facts.semiSyncMasterStatus = instance.semiSync.masterStatus;
    facts.semiSyncMasterWaitForReplicaCount = instance.semiSync.waitForReplicaCount;
    facts.semiSyncMasterClients = instance.semiSync.clients;
    facts.gtidMode = instance.gtidMode;
    facts.isDowntimed = server.marks.downtime.has_value();
    facts.downtimeEnd = server.marks.downtime ? server.marks.downtime->end : Wall{};
    facts.inMaintenance = server.marks.inMaintenance;
    facts.hasAutomatedMasterRecovery = known.hasAutomatedMasterRecovery;
    facts.hasAutomatedIntermediateMasterRecovery = known.hasAutomatedIntermediateMasterRecovery;
}

void takeDurabilityFacts(const Server &server, Facts &facts)
{
    const DurabilityRecord *record = durabilityOf(server);
    if (!record || record->successor.isValid() || !facts.isMaster)
        return;
    facts.durability = record->policy;
    facts.hasRestoredRecord = record->isRestored;
    facts.wasRestartedUnderPolicy = server.instance.readOnly && server.instance.startedAt != 0
        && !isSameRun(record->masterStartedAt, server.instance.startedAt) && !isLostInRecovery(server.marks)
        && !isFenced(server.marks);
}

void countLogging(const Instance &replica, Facts &facts)
{
    if (!replica.logBin || !replica.logReplicaUpdates)
        return;
    ++facts.countLoggingReplicas;
    const auto isFormat = [&](QStringView name) {
        return replica.binlogFormat.compare(name, Qt::CaseInsensitive) == 0 ? 1 : 0;
    };
    facts.countStatementBasedLoggingReplicas += isFormat(u"STATEMENT");
    facts.countMixedBasedLoggingReplicas += isFormat(u"MIXED");
    facts.countRowBasedLoggingReplicas += isFormat(u"ROW");
}

void countReplica(const Server &replica, const Policy &policy, Facts &facts)
{
    const Instance &instance = replica.instance;
    const bool valid = replica.observation.valid();
    facts.replicas << replica.key();
    if (instance.isMultiSource())
        facts.multiSourceReplicas << replica.key();
    ++facts.countReplicas;
    facts.isCoMaster = facts.isCoMaster || replica.isCoMaster;
    facts.countValidReplicas += valid;
    facts.countValidReplicatingReplicas += valid && isReplicating(instance);
    facts.countReplicasFailingToConnectToMaster += valid && isFailingToConnect(instance);
    // After a restart of its master a receiver may wait for a minute before it reconnects.
    const Replication &link = instance.replication;
    facts.isFollowed = facts.isFollowed
        || (valid && link.sqlThread == ThreadState::Running
            && (link.ioThread == ThreadState::Running || link.ioThread == ThreadState::Other));
    facts.countDowntimedReplicas += replica.marks.downtime.has_value();
    facts.countLaggingReplicas += instance.lagSeconds.value_or(0) > policy.reasonableLagSeconds;
    facts.countDelayedReplicas += instance.replication.sqlDelay > 0;
    facts.countSemiSyncReplicasEnabled += instance.semiSync.replicaEnabled;
    countLogging(instance, facts);
}

/// Facts that need all replicas: what they have in common, and least and greatest values.
void summarize(const Server &source, const QList<ServerPtr> &replicas, Facts &facts)
{
    std::set<std::pair<int, int>> versions;
    bool mySql = true, mariaDb = true, binlogServers = true;
    for (const ServerPtr &replica : replicas) {
        const Instance &instance = replica->instance;
        if (instance.logBin && instance.logReplicaUpdates)
            versions.insert({instance.version.major(), instance.version.minor()});
        if (replica->observation.valid()) {
            mySql = mySql && instance.replication.gtidUse == GtidUse::MySql;
            mariaDb = mariaDb && instance.replication.gtidUse == GtidUse::MariaDb;
            binlogServers = binlogServers && instance.isBinlogServer();
        }
        const bool first = replica == replicas.first();
        facts.minReplicaGtidMode = first ? instance.gtidMode : std::min(facts.minReplicaGtidMode, instance.gtidMode);
        facts.maxReplicaGtidMode = std::max(facts.maxReplicaGtidMode, instance.gtidMode);
        if (!replica->marks.downtime)
            facts.maxReplicaGtidErrant = std::max(facts.maxReplicaGtidErrant, instance.gtidErrant);
    }
    const bool any = facts.countValidReplicas > 0;
    facts.mySqlGtidImmediateTopology = any && mySql;
    facts.mariaDbGtidImmediateTopology = any && mariaDb;
    facts.binlogServerImmediateTopology = any && binlogServers;
    facts.countDistinctMajorVersionsLoggingReplicas = int(versions.size());
    // A drain excuses a replica only while its source works, or if a repair moves it away from a drained source.
    const bool works = facts.lastCheckValid && !(facts.isMaster && facts.isReadOnly);
    const auto isExcused = [&](const ServerPtr &one) {
        return one->marks.downtime || (works && isExcusedByDrain(*one))
            || (isExcusedByDrain(source) && hasMissedSwitchover(*one));
    };
    facts.allReplicasDowntimed = !replicas.isEmpty() && std::ranges::all_of(replicas, isExcused);
}

} // namespace

WriteTrouble writeTroubleOf(const Server &server)
{
    const Contact contact = server.observation.contact;
    const bool lives = contact == Contact::Answered || contact == Contact::Alive;
    return lives && !server.instance.readOnly && !server.instance.semiSync.lacksReplicas()
        ? server.observation.writeTrouble
        : WriteTrouble{};
}

ClusterFacts::ClusterFacts(const Cluster &cluster, const Policy &policy)
{
    failoverPause = cluster.failoverPause();
    for (const ServerPtr &server : cluster.servers) {
        const InstanceKey &master = server->instance.replication.master;
        if (!master.host.isEmpty() && master != server->key())
            replicasOf[master] << server;
    }
    const QString alias = cluster.alias.isEmpty() ? cluster.name : cluster.alias;
    hasAutomatedMasterRecovery = clusterMatches(policy.recoverMasterFilters, cluster.name, alias, cluster.formerNames);
    hasAutomatedIntermediateMasterRecovery =
        clusterMatches(policy.recoverIntermediateMasterFilters, cluster.name, alias, cluster.formerNames);
}

bool isReducedAway(const Cluster &cluster, const Server &server, const ClusterFacts &known, const Policy &policy)
{
    if (!policy.reduceAnalysis || known.replicasOf.contains(server.key()) || isSecondWriter(cluster, server)
        || !writtenSince(cluster, server).isEmpty() || !successorCluster(cluster, server).isEmpty()
        || !aliasHolder(cluster, server).isEmpty() || hasReplacedSource(cluster, server))
        return false;
    const DurabilityRecord *record = durabilityOf(server);
    if (record && !record->successor.isValid() && server.instance.readOnly && isMaster(cluster, server))
        return false;
    return !(wasEverSeen(server) && !server.observation.valid()) && !isFailingToConnect(server.instance)
        && !isLockedReplica(server.instance, policy);
}

Facts countFacts(const Cluster &cluster, const Server &server, const ClusterFacts &known, const Policy &policy)
{
    Facts facts;
    takeOwnFacts(cluster, server, known, facts);
    facts.otherMaster = otherMasterOf(cluster, server);
    facts.hasReplacedSource = hasReplacedSource(cluster, server);
    facts.isSilent = server.observation.isSilent();
    facts.lastResponse = server.observation.valid() ? Wall{} : server.observation.lastSeenWall;
    facts.applierIsBehind = isApplierBehind(server.instance, policy);
    const QList<ServerPtr> replicas = known.replicasOf.value(server.key());
    if (!server.observation.valid() && !replicas.isEmpty()) {
        const LastCommit last = lastCommitOf(cluster, server);
        facts.isLossless = facts.isSilent && last.risk.text.isEmpty();
        facts.awaitedReplica = last.awaited;
    }
    takeDurabilityFacts(server, facts);
    facts.wasRestarted = isClosedByRestart(cluster, server, !replicas.isEmpty()) || facts.wasRestartedUnderPolicy;
    for (const ServerPtr &replica : replicas) {
        countReplica(*replica, policy, facts);
        if (const QString lacks = passedOver(replica->instance, server.instance);
            !lacks.isEmpty() && !replica->marks.downtime)
            facts.incompleteReplicas << QStringLiteral("%1 (%2)").arg(replica->key().toString(), lacks);
    }
    summarize(server, replicas, facts);
    return facts;
}

Facts countFacts(const Cluster &cluster, const Server &server, const Policy &policy)
{
    return countFacts(cluster, server, ClusterFacts(cluster, policy), policy);
}

} // namespace baton
