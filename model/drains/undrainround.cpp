// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/drainround.h"

#include "model/assessment/problemrules.h"
#include "model/drains/drainhealth.h"
#include "model/drains/draintags.h"
#include "model/drains/drainwork.h"
#include "model/durability/eligibility.h"
#include "model/publishing/readers.h"
#include "model/readiness/protection.h"
#include "model/topology/drainedservers.h"
#include "model/topology/fleetquestions.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// Baton's own repairs get this long, before a server that does not replicate counts as blocked.
constexpr Duration kTimeForRepair = 20s;

/// What Baton does or has yet to do for the server. Its threads may run meanwhile, as below a master that has been replaced.
Phrase awaitOwnWork(const ServerPtr &server, const DrainView &view)
{
    if (Phrase rebuild = rebuildWith({server->key()}, view.plans); rebuild.code() == u"rebuild-running")
        return rebuild;
    if (isInShortPlan({server->key()}, view.plans))
        return {u"drain-busy"};
    const std::optional<Explanation::Repair> repair =
        server->observation.valid() ? pendingRepairOf(server, view.fleet, view.rules.policy) : std::nullopt;
    if (!repair || repair->problem.isEmpty())
        return {};
    return repair->obstacle.isEmpty() ? Phrase{u"repair-pending", {server->key().toString(), repair->problem}}
                                      : Phrase{u"remedy", {Phrases{repair->problem, repair->obstacle}.join(u" ")}};
}

Phrase awaitReplication(const Cluster &cluster, const Server &server, const DrainView &view, DrainStatus &status)
{
    const QStringList name{server.key().toString()};
    const Instance &instance = server.instance;
    const Replication &link = instance.replication;
    if (!server.observation.valid())
        return {u"server-down", name};
    if (!cluster.find(server.key()))
        return {u"undrain-detached", name};
    const ServerPtr source = cluster.find(link.master);
    if (!source)
        return {};
    if (masterAfterMissedSwitchover(view.fleet, server))
        return {u"drain-below-old-master", name};
    // Somebody may have stopped it on purpose, so Baton does not start it.
    if (link.ioThread == ThreadState::Stopped || link.sqlThread == ThreadState::Stopped)
        return {u"undrain-stopped", name};
    if (!instance.isReplicating())
        return {u"connecting", name};
    const Coordinates target = status.targets.value({server.key(), source->key()}, source->instance.binlog);
    status.targets.insert({server.key(), source->key()}, target);
    const bool isBehind = (link.sqlDelay > 0 ? link.read : link.executed) < target
        || instance.lagSeconds.value_or(0) - link.sqlDelay > view.rules.policy.reasonableLagSeconds;
    return isBehind ? Phrase{u"undrain-behind", name} : Phrase();
}

/// Whether the policy has yet to take a direct replica back. One that has restarted blocks a failover until the record has its new run.
bool awaitsPolicy(const Cluster &cluster, const Server &replica, const Policy &policy)
{
    const ServerPtr master = cluster.master();
    const DurabilityRecord *record = durabilityOf(*master);
    if (!record || replica.instance.replication.master != master->key())
        return false;
    if (replica.instance.semiSync.replicaEnabled && !isSameRun(record->replicas.value(replica.key()), replica.instance))
        return true;
    const Protection protection = protectionOf(cluster, *master, policy);
    return (record->phase != DurabilityPhase::Protected || (protection.blocksFailover && protection.remedy.isEmpty()))
        && canAcknowledgeInstead(replica, *master, policy);
}

Phrase awaitService(const Cluster &cluster, const Server &server, const DrainView &view)
{
    const QStringList name{server.key().toString()};
    const ServerPtr master = cluster.master();
    if (view.refusals.contains(server.key()))
        return {u"remedy", {view.refusals.value(server.key())}};
    if (!tagValueOf(server, kWasAcknowledgingTag).isEmpty())
        return {u"undrain-semi-sync", name};
    if (awaitsPolicy(cluster, server, view.rules.policy))
        return {u"drain-awaits-protection"};
    if (isExcusedByDrain(server) && !server.instance.gtidErrant.isEmpty() && hasHandedOver(cluster, server))
        return {u"undrain-errant", name};
    // Once its drain has ended, it would keep a dead master from being replaced.
    if (durabilityOf(*master) && server.key() != master->key() && !server.instance.readOnly
        && !server.observation.past.startsWritable)
        return {u"undrain-writable", name};
    const bool mayRead = view.rules.publishesReaders && server.key() != master->key()
        && !isExcludedFromReads(cluster, server, {view.rules.policy.reasonableLagSeconds});
    if (const QString obstacle = mayRead ? view.obstacleToReads(cluster, server.key()) : QString(); !obstacle.isEmpty())
        return {u"remedy", {obstacle}};
    return mayRead && !view.isReader(cluster, server.key()) ? Phrase{u"undrain-reader", name} : Phrase();
}

/// The first of the cluster's undrained servers that does not serve again; no code if all do.
Phrase awaitReturn(const ConcernedCluster &concerned, const DrainView &view, DrainStatus &status)
{
    for (const InstanceKey &key : concerned.selected) {
        const ServerPtr server = view.fleet.find(key);
        const auto hasIt = [&](const Drain &other) {
            return other.isInForce() && selectedServers(other.selection, view.fleet).contains(key);
        };
        if (isInDrain(*server)) {
            if (std::ranges::any_of(view.drains, hasIt))
                continue;
            return {u"drain-queued"}; // its tag is about to change
        }
        Phrase awaited = awaitOwnWork(server, view);
        if (awaited.code().isEmpty())
            awaited = awaitReplication(*concerned.cluster, *server, view, status);
        // One that was never called safe has not been switched off for this drain.
        if (!awaited.code().isEmpty() && !isExcusedByDrain(*server))
            continue;
        if (awaited.code().isEmpty())
            awaited = awaitService(*concerned.cluster, *server, view);
        if (!awaited.code().isEmpty())
            return awaited;
    }
    return {};
}

} // namespace

DrainStatus nextUndrainRound(const DrainStatus &before, const DrainView &view)
{
    DrainStatus status{.drain = before.drain, .state = DrainState::Done, .targets = before.targets};
    QStringList left;
    for (const ConcernedCluster &concerned : concernedClusters(status.drain.selection, view.fleet)) {
        if (concerned.selected.isEmpty())
            continue;
        DrainedCluster cluster{concerned.cluster->name, rules::titleOf(*concerned.cluster), concerned.selected};
        cluster.why = awaitReturn(concerned, view, status);
        const auto earlier = std::ranges::find(before.clusters, cluster.title, &DrainedCluster::title);
        cluster.waitsSince =
            earlier != before.clusters.cend() && earlier->why == cluster.why ? earlier->waitsSince : view.now;
        const bool needsPerson = cluster.why.code() == u"undrain-stopped" || cluster.why.code() == u"undrain-detached"
            || cluster.why.code() == u"undrain-errant" || cluster.why.code() == u"undrain-writable"
            || cluster.why.code() == u"remedy";
        if (cluster.why.code().isEmpty())
            cluster.state = DrainState::Done;
        else if (needsPerson && view.now - cluster.waitsSince > kTimeForRepair)
            cluster.state = DrainState::Blocked;
        if (cluster.state != DrainState::Done)
            left << u"%1: %2"_s.arg(cluster.title, toSentence(cluster.why));
        status.state = std::min(status.state, cluster.state);
        status.clusters << cluster;
    }
    for (const BatonHost &node : view.baton.nodes) {
        const auto hasIt = [&node](const Drain &other) {
            return other.isInForce() && isSelected(other.selection, node);
        };
        if (!node.responds && status.drain.wasSafe && isSelected(status.drain.selection, node)
            && std::ranges::none_of(view.drains, hasIt)) {
            status.why = {u"undrain-node", {node.names.first()}};
            status.state = DrainState::Working;
            left << toSentence(status.why);
        }
    }
    constexpr qsizetype kMostNamed = 20;
    if (left.isEmpty() || view.now - status.drain.undrained > view.rules.timeout) {
        status.drain.ended = view.now;
        status.drain.leftUndone = left.mid(0, kMostNamed).join(u' ');
        status.drain.servers.clear();
    }
    return status;
}

} // namespace baton
