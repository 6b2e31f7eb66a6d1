// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/jobs/jobplanning.h"

#include "model/durability/eligibility.h"
#include "model/planning/changes/changes.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/switchover/masterswitch.h"
#include "model/planning/topologywalk.h"
#include "model/topology/drainedservers.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// A job is one row of the backend, of 64 KiB at most.
constexpr qsizetype kMostJobServers = 100;

Status checkIsAvailable(const Server &server)
{
    const QString name = server.key().toString();
    if (!server.observation.valid())
        return cannotPlan(u"unreachable", u"%1 does not respond"_s, {name});
    if (server.marks.inMaintenance)
        return cannotPlan(u"in-maintenance", u"%1 is in maintenance; end that first: `baton end-maintenance %1`"_s,
                          {name});
    return Done{};
}

Status checkIsSupported(const Server &server, const JobRules &rules)
{
    const Instance &instance = server.instance;
    const QString name = server.key().toString();
    if (instance.belongsToGroup() || instance.isBinlogServer() || instance.isMultiSource() || server.isCoMaster)
        return cannotPlan(u"unsupported-topology",
                          u"%1 is a co-master, group member, binlog server or multi-source replica; restart this "
                          "cluster by hand"_s,
                          {name});
    if (!rules.hasRestartHooks && !(instance.version.isMySqlFamily() && instance.version.isAtLeast(8)))
        return cannotPlan(u"no-restart-statement", u"%1 has no RESTART statement; set %2"_s,
                          {name, kRestartHooks.toString()});
    return Done{};
}

/// Clients that connect to it directly could write before the job has made it read-only.
Status checkStartsReadOnly(const Server &server)
{
    if (!server.observation.past.startsWritable)
        return Done{};
    return cannotPlan(u"starts-writable",
                      u"%1 starts writable, so it could accept writes beside the master after its restart; configure "
                      u"read_only=ON there and restart it by hand, or leave it out: -except %1"_s,
                      {server.key().toString()});
}

Status checkKeepsSemiSync(const FleetSnapshot &fleet, const Server &master, const InstanceKey &absent,
                          const Policy &policy, bool mayCommitAlone)
{
    const SemiSync &semiSync = master.instance.semiSync;
    const QList<ServerPtr> replicas = fleet.replicasOf(master.key());
    if (const DurabilityRecord *record = durabilityOf(master)) { // Baton lets another replica acknowledge first
        const auto canTakeOver = [&](const ServerPtr &one) {
            return one->key() != absent && !isInDrain(*one) && mayAcknowledge(*one, master, *record, policy);
        };
        const bool isLossless = record->policy == DurabilityPolicy::Lossless;
        if (std::ranges::any_of(replicas, canTakeOver) || (isLossless && mayCommitAlone))
            return Done{};
        return cannotPlan(u"last-acknowledger",
                          u"while %1 restarts, no replica could acknowledge commits; add one"_s
                              + (isLossless ? u", or use baton restart --allow-unprotected"_s : QString()),
                          {absent.toString()});
    }
    const auto left = std::count_if(replicas.cbegin(), replicas.cend(), [&absent](const ServerPtr &one) {
        return one->key() != absent && one->instance.semiSync.replicaEnabled && one->instance.semiSync.replicaStatus;
    });
    const int wanted = std::max(1, semiSync.waitForReplicaCount);
    if (!semiSync.masterEnabled || left >= wanted)
        return Done{};
    return cannotPlan(u"too-few-acknowledgers",
                      u"while %1 restarts, the master has %2 semi-sync replicas and needs %3; add one, or turn "
                      "semi-sync off"_s,
                      {absent.toString(), QString::number(left), QString::number(wanted)});
}

bool keepsCandidate(const FleetSnapshot &fleet, const InstanceKey &master, const InstanceKey &absent,
                    const Policy &policy)
{
    const QList<Candidate> ranked = rankCandidates(clusterAround(fleet, master), master, policy);
    return std::any_of(ranked.cbegin(), ranked.cend(), [&absent](const Candidate &one) {
        return one.eligible && one.server->key() != absent && !one.server->marks.downtime && !isInDrain(*one.server)
            && one.server->instance.replication.sqlDelay == 0;
    });
}

/// `detached`: the old master, which cannot replicate from an upgraded one.
Status checkAllHealthy(const FleetSnapshot &fleet, const JobPlan &plan, const InstanceKey &detached,
                       const JobRules &rules)
{
    for (const InstanceKey &key : plan.servers) {
        const ServerPtr server = fleet.find(key);
        if (!server)
            return cannotPlan(u"unknown-server", u"%1 is no longer known"_s, {key.toString()});
        BATON_CHECK(checkIsAvailable(*server));
        if (key == plan.master && server->instance.readOnly)
            return cannotPlan(u"master-read-only", u"the master %1 is read-only"_s, {key.toString()});
        if (key != plan.master && key != detached)
            BATON_CHECK(checkReplicaIsHealthy(*server, rules));
    }
    return Done{};
}

/// Leaves first. After the switchover the master has the same replicas as without the new master, which is among those checked.
Result<JobPlan> withRestarts(const FleetSnapshot &fleet, const Cluster &cluster, const JobOrder &order, JobPlan plan,
                             const JobRules &rules)
{
    if (cluster.servers.size() > kMostJobServers)
        return cannotPlan(u"too-many-servers", u"a rolling restart takes %1 servers at most"_s,
                          {QString::number(kMostJobServers)});
    QList<ServerPtr> servers = cluster.servers;
    std::stable_sort(servers.begin(), servers.end(),
                     [](const ServerPtr &a, const ServerPtr &b) { return a->depth > b->depth; });
    const QList<JobTask> switchover = std::exchange(plan.tasks, {});
    plan.servers.clear();
    for (const ServerPtr &server : std::as_const(servers)) {
        // One that is left out may be down, or one that Baton cannot restart.
        if (server->key() != plan.master && order.except.contains(server->key()))
            continue;
        BATON_CHECK(checkIsSupported(*server, rules));
        if (server->key() != plan.master || !switchover.isEmpty())
            BATON_CHECK(checkStartsReadOnly(*server));
        plan.servers << server->key();
    }
    BATON_CHECK(checkAllHealthy(fleet, plan, {}, rules));
    for (const InstanceKey &key : std::as_const(plan.servers)) {
        if (key == plan.master)
            continue;
        const Server &master = *fleet.servers.value(plan.master);
        BATON_CHECK(checkKeepsSemiSync(fleet, master, key, rules.policy, order.allowsUnprotected));
        if (!checkKeepsSemiSync(fleet, master, key, rules.policy, false))
            plan.warnings << u"while a server restarts, the master commits alone, and the cluster is not protected"_s;
        plan.lacksCandidate = plan.lacksCandidate || !keepsCandidate(fleet, plan.master, key, rules.policy);
        plan.tasks << JobTask{key};
    }
    if (!switchover.isEmpty())
        plan.tasks << switchover << JobTask{plan.master};
    if (plan.tasks.isEmpty())
        return cannotPlan(u"nothing-to-restart", u"no server is left to restart"_s);
    return plan;
}

} // namespace

Status checkReplicaIsHealthy(const Server &replica, const JobRules &rules)
{
    const Instance &instance = replica.instance;
    const QString name = replica.key().toString();
    BATON_CHECK(checkIsAvailable(replica));
    if (!instance.isReplica() || !instance.isReplicating())
        return cannotPlan(u"not-replicating", u"replication does not run on %1"_s, {name});
    if (!instance.gtidErrant.isEmpty())
        return cannotPlan(u"errant", u"%1 has errant transactions"_s, {name});
    if (instance.lagSeconds.value_or(0) - instance.replication.sqlDelay > rules.policy.reasonableLagSeconds)
        return cannotPlan(u"lagging", u"%1 lags more than ReasonableReplicationLagSeconds"_s, {name});
    return Done{};
}

ChangeOrder switchoverOf(const JobOrder &order, const JobTask &task)
{
    return {.command = kSwitchAutoCommand.toString(),
            .server = task.server,
            .destination = task.newMaster,
            .value = order.allowsUnprotected ? kAllowUnprotected.toString() : QString()};
}

Result<JobPlan> planJob(const FleetSnapshot &fleet, const JobOrder &order, const JobRules &rules)
{
    const ClusterPtr cluster = fleet.findCluster(order.cluster);
    if (!cluster || !cluster->master())
        return Error{ErrorCode::NotFound, u"cluster %1 is not known"_s.arg(order.cluster)};
    for (const InstanceKey &key : order.except) {
        if (!cluster->find(key))
            return Error{ErrorCode::NotFound, u"%1 is not in cluster %2"_s.arg(key.toString(), order.cluster)};
    }
    if (const InstanceKey master = cluster->master()->key(); order.exceptsMaster || order.except.contains(master)) {
        if (order.destination.isValid() || order.switchesBack)
            return Error{ErrorCode::InvalidArgument,
                         u"without the master there is no switchover: leave out --to (or -d) and --switch-back"_s};
        return withRestarts(fleet, *cluster, order, {master}, rules);
    }
    BATON_TRY(switchover,
              planChange(fleet, switchoverOf(order, {cluster->master()->key(), order.destination}), rules.policy));
    const InstanceKey master = switchover.oldMaster;
    JobPlan only{master, {master, switchover.successor}, {{master, switchover.successor}}};
    for (const QString &warning : std::as_const(switchover.warnings)) {
        if (switchover.warningReasons.value(warning).code() == u"ends-downtime")
            only.warnings << warning;
    }
    if (order.kind == JobKind::Switchover)
        return only;
    BATON_TRY(plan, withRestarts(fleet, *cluster, order, only, rules));
    if (!plan.servers.contains(switchover.successor))
        return cannotPlan(u"successor-left-out",
                          u"the new master would be %1, which is left out; name another one with --to (or -d)"_s,
                          {switchover.successor.toString()});
    if (!order.switchesBack)
        return plan;
    const Server &original = *fleet.find(master);
    if (original.marks.promotionRule == PromotionRule::MustNot
        || hostMatches(rules.policy.promotionIgnoreHosts, master))
        return cannotPlan(u"must-not-promote", u"%1 must not be promoted, so there is no way back"_s,
                          {master.toString()});
    plan.tasks << JobTask{switchover.successor, master};
    for (const ServerPtr &replica : fleet.replicasOf(switchover.successor))
        plan.warnings << u"%1 will replicate from %2 afterwards, and no longer from %3"_s.arg(
            replica->key().toString(), master.toString(), switchover.successor.toString());
    return plan;
}

Status checkMayRestart(const FleetSnapshot &fleet, const Job &job, const InstanceKey &server, const JobRules &rules)
{
    const JobPlan &plan = job.plan;
    const bool followsSwitchover = plan.tasks.value(job.position() - 1).isSwitchover();
    BATON_CHECK(checkAllHealthy(fleet, plan, followsSwitchover ? server : InstanceKey{}, rules));
    BATON_CHECK(checkIsSupported(*fleet.find(server), rules));
    BATON_CHECK(checkStartsReadOnly(*fleet.find(server)));
    BATON_CHECK(checkKeepsSemiSync(fleet, *fleet.find(plan.master), server, rules.policy, job.order.allowsUnprotected));
    if (!plan.lacksCandidate && !keepsCandidate(fleet, plan.master, server, rules.policy))
        return cannotPlan(u"last-candidate", u"while %1 restarts, no replica could take over from the master"_s,
                          {server.toString()});
    for (const ServerPtr &replica : job.upgradedTo.isEmpty() ? QList<ServerPtr>() : fleet.replicasOf(server)) {
        if (std::is_lt(ServerVersion::compareMajor(replica->instance.version, ServerVersion::parse(job.upgradedTo))))
            return cannotPlan(u"older-than-source", u"%1 would be older than its source %2; upgrade it to %3 first"_s,
                              {replica->key().toString(), server.toString(), job.upgradedTo});
    }
    return Done{};
}

} // namespace baton
