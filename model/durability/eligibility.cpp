// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/eligibility.h"

#include "model/gtid/transactions.h"
#include "model/planning/claims.h"
#include "model/topology/drainedservers.h"
#include "model/topology/skippedtransactions.h"
#include "model/topology/stalledreplicas.h"

namespace baton {

using namespace Qt::StringLiterals;

ConfiguredDurability configuredDurability(const Cluster &cluster, const Policy &policy)
{
    const DurabilitySettings &settings = policy.durability;
    const auto matches = [&cluster](const QStringList &filters) {
        return clusterMatches(filters, cluster.name, cluster.alias, cluster.formerNames);
    };
    const auto named = [&matches]<typename Value>(const QMap<QString, Value> &byFilter) {
        std::optional<Value> strictest;
        for (const auto &[filter, value] : byFilter.asKeyValueRange()) {
            if (filter != u"*" && matches({filter}))
                strictest = std::max(strictest.value_or(value), value);
        }
        return strictest;
    };
    const std::optional<DurabilityPolicy> own = named(settings.byFilter);
    ConfiguredDurability found{own.value_or(settings.byFilter.value(u"*"_s)), own.has_value(),
                               matches(settings.acrossDataCenters), named(settings.failureDomains)};
    if (!found.failureDomain && settings.failureDomains.contains(u"*"_s))
        found.failureDomain = settings.failureDomains.value(u"*"_s);
    return found;
}

static bool holdsBackend(const Server &server, const Policy &policy)
{
    return policy.backendServer.isValid()
        && (server.key() == policy.backendServer
            || InstanceKey{server.observation.address, server.key().port} == policy.backendServer);
}

Phrase whyNoPolicy(const Cluster &cluster, const Server &master, const Policy &policy)
{
    const Instance &instance = master.instance;
    const QString name = master.key().toString();
    if (instance.belongsToGroup())
        return Phrase(u"%1 belongs to a replication group or Galera cluster").arg(name);
    if (master.isCoMaster)
        return Phrase(u"%1 is a co-master").arg(name);
    if (instance.replication.master.isValid())
        return Phrase(u"%1 replicates from %2").arg(name, instance.replication.master.toString());
    if (!instance.logBin || countingBetween(instance, instance) == GtidUse::None)
        return Phrase(u"%1 does not use GTID").arg(name);
    if (instance.hasInnoDbBinlog || (!instance.version.isMariaDb() && !instance.version.isAtLeast(5, 7)))
        return Phrase(u"%1 does not support semi-sync with AFTER_SYNC").arg(name);
    if (!instance.semiSync.available)
        return Phrase(u"%1 lacks a semi-sync plugin").arg(name);
    if (!policy.applyPromotion)
        return u"ApplyMySQLPromotionAfterMasterFailover is off, so Baton does not make a new master writable"_s;
    const auto isBackend = [&policy](const ServerPtr &server) { return holdsBackend(*server, policy); };
    if (std::ranges::any_of(cluster.servers, isBackend))
        return u"it holds Baton's backend, so Baton could not store a decision while commits wait"_s;
    return {};
}

QString whyUnfit(const Server &replica, const Policy &policy)
{
    const Instance &instance = replica.instance;
    if (mayBeSwitchedOff(replica))
        return u"it is drained"_s;
    if (instance.isBinlogServer() || !instance.logBin || !instance.logReplicaUpdates)
        return u"it does not write what it replicates to a binary log"_s;
    if (!instance.semiSync.available)
        return u"it lacks a semi-sync plugin"_s;
    if (instance.isReplica() && !instance.usesGtid())
        return u"it does not replicate by GTID"_s;
    if (leavesOutData(instance) || instance.isMultiSource())
        return u"it has replication filters or several sources"_s;
    if (instance.replication.sqlDelay > 0)
        return u"it is delayed"_s;
    if (cannotCatchUp(instance))
        return u"it cannot store what it receives"_s;
    const bool isBanned = replica.marks.promotionRule == PromotionRule::MustNot
        || hostMatches(policy.promotionIgnoreHosts, replica.key());
    if (isBanned && !instance.gtidErrant.isEmpty())
        return u"it must not be promoted, and has errant transactions"_s;
    return {};
}

bool hasServerFilters(const Server &replica)
{
    return replica.observation.past.filtersBinlog || replica.instance.skipsMarkedEvents;
}

bool hasNoPriority(const Server &replica, const Policy &policy)
{
    return policy.hasSemiSyncPriorities && replica.instance.semiSync.priority <= 0;
}

bool isRemote(const Server &replica, const Server &master)
{
    const QString &own = replica.instance.dataCenter;
    return !own.isEmpty() && !master.instance.dataCenter.isEmpty() && own != master.instance.dataCenter;
}

bool keepsUp(const Server &replica, qint64 maxLagSeconds)
{
    constexpr qint64 kSoonApplied = 1000;
    const Instance &instance = replica.instance;
    // A stopped SQL thread reports no lag.
    if (instance.replication.sqlThread == ThreadState::Stopped)
        return instance.replication.lastSqlErrno == 0 && countUnapplied(instance) <= kSoonApplied;
    return instance.lagSeconds.value_or(0) <= maxLagSeconds;
}

bool isAcknowledging(const Server &replica)
{
    return replica.observation.valid() && replica.instance.semiSync.replicaStatus
        && replica.instance.replication.ioThread == ThreadState::Running;
}

bool mayAcknowledge(const Server &replica, const Server &master, const DurabilityRecord &record, const Policy &policy)
{
    const bool needsRemote = record.acrossDataCenters && record.policy == DurabilityPolicy::Strict;
    return whyUnfit(replica, policy).isEmpty() && !hasNoPriority(replica, policy)
        && (!needsRemote || isRemote(replica, master));
}

bool isLeaving(const Server &replica)
{
    return isInDrain(replica) || !claimHolder(replica, ClaimKind::Restart).isEmpty();
}

bool isOnSameHost(const Server &one, const Server &other)
{
    const auto addressOf = [](const Server &server) {
        return server.observation.address.isEmpty() ? server.key().host : server.observation.address;
    };
    return one.key().host == other.key().host || addressOf(one) == addressOf(other);
}

AcknowledgerRank acknowledgerRank(const Server &replica, const Server &master, const DurabilityRecord &record,
                                  const Policy &policy)
{
    if (!mayAcknowledge(replica, master, record, policy))
        return kBarred;
    const QString &own = replica.instance.physicalEnvironment, &masters = master.instance.physicalEnvironment;
    const bool isApart = isRemote(replica, master) || (!own.isEmpty() && !masters.isEmpty() && own != masters);
    const bool isBeside = isOnSameHost(replica, master);
    // Binlog filters are often on all servers, so they must not leave the master without replicas.
    return {.isLeaving = isLeaving(replica),
            .sharesDataCenter = record.acrossDataCenters && !isRemote(replica, master),
            .sharesEnvironment = record.failureDomain >= FailureDomain::Environment && !isApart,
            .sharesHost = record.failureDomain >= FailureDomain::Host && isBeside,
            .isUnhealthy =
                !keepsUp(replica, policy.reasonableLagSeconds) || hasServerFilters(replica) || hasSkipped(replica)};
}

QList<ServerPtr> bestAcknowledgers(QList<ServerPtr> replicas, const Server &master, const DurabilityRecord &record,
                                   const Policy &policy)
{
    const auto rankOf = [&](const ServerPtr &one) { return acknowledgerRank(*one, master, record, policy); };
    AcknowledgerRank lowest = kBarred;
    for (const ServerPtr &replica : std::as_const(replicas))
        lowest = std::min(lowest, rankOf(replica));
    replicas.removeIf([&](const ServerPtr &one) { return lowest.isBarred || rankOf(one) != lowest; });
    return replicas;
}

Status checkHoldsNoBackend(const Server &master, const Policy &policy)
{
    if (!holdsBackend(master, policy))
        return Done{};
    return Error{
        ErrorCode::Conflict,
        Phrase(
            u"%1 holds Baton's backend, which Baton needs to replace a master. Move the backend to a server outside this cluster")
            .arg(master.key().toString())}
        .because(u"holds-backend");
}

} // namespace baton
