// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/drainround.h"

#include "model/drains/drainorder.h"
#include "model/drains/draintags.h"
#include "model/drains/drainwork.h"
#include "model/durability/eligibility.h"
#include "model/planning/claims.h"
#include "model/topology/drainedservers.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// What should end by itself counts as blocked when it has lasted this long.
constexpr Duration kDrainPatience = 60s;

/// One round of one drain in one cluster.
class ClusterRound
{
public:
    ClusterRound(const ConcernedCluster &concerned, const QSet<InstanceKey> &off, const DrainView &view,
                 DrainRound &round)
        : m_cluster(*concerned.cluster)
        , m_master(m_cluster.master())
        , m_off(off)
        , m_view(view)
        , m_round(round)
        , m_drain(round.status.drain)
        , m_result(forecastDrain(concerned, m_drain.selection, off, view.fleet, view.rules.policy))
    {
        for (const InstanceKey &key : concerned.selected) {
            m_servers << view.fleet.find(key);
            if (m_drain.servers.value(key).movingSince != Wall{})
                m_mover = key;
        }
    }

    DrainedCluster run(const DrainedCluster &before)
    {
        m_result.readersLeft = before.readersLeft;
        for (const ServerPtr &server : wasCalledSafe() ? QList<ServerPtr>() : m_cluster.servers) {
            if (!m_view.jobs.contains(server->key()))
                continue;
            endMove({});
            return with(DrainState::Blocked, {u"drain-job", {QString::number(m_view.jobs.value(server->key()))}});
        }
        if (const Phrase rebuild = rebuildInTheWay(m_result, m_cluster, m_view.plans); !rebuild.code().isEmpty()) {
            endMove({});
            return with(wasCalledSafe() ? DrainState::Working : DrainState::Blocked, rebuild);
        }
        const auto isBusy = [this](const InstanceKey &key) { return m_view.busy.contains(key); };
        if (const QList<InstanceKey> all = allServers();
            std::ranges::any_of(all, isBusy) || isInShortPlan(all, m_view.plans))
            return with(DrainState::Working, {u"drain-busy"});
        for (const InstanceKey &key : std::as_const(m_result.servers)) {
            if (key != m_master->key() && m_drain.servers.contains(key))
                m_drain.servers[key].mayMove = false;
        }
        const Phrase obstacle = findObstacle();
        if (!obstacle.code().isEmpty() && (!m_mover.isValid() || m_off.contains(m_master->key()))) {
            endMove({}); // it does not hold up the other clusters
            return with(DrainState::Blocked, obstacle);
        }
        if (obstacle.code().isEmpty() && !m_result.changes.isEmpty())
            return move();
        m_result.isGivingUpProtection = obstacle.code().isEmpty() && m_result.needsConsent && m_drain.stop.isEmpty();
        const Phrase awaited = obstacle.code().isEmpty() ? findAwaited() : obstacle;
        if (awaited.code().isEmpty()) {
            endMove({});
            return with(DrainState::Done, {});
        }
        m_result.waitsSince = before.waitsSince == Wall{} ? m_view.now : before.waitsSince;
        if (m_view.now - m_result.waitsSince <= kDrainPatience + m_view.rules.drainTime)
            return with(DrainState::Working, awaited);
        endMove(toSentence(awaited));
        return with(DrainState::Blocked, awaited);
    }

private:
    DrainedCluster with(DrainState state, const Phrase &why)
    {
        m_result.state = state;
        m_result.why = why;
        return m_result;
    }

    /// Such servers may be off by now, so nothing that only prepares for that matters any more.
    bool wasCalledSafe() const
    {
        return std::ranges::all_of(m_servers, [](const ServerPtr &one) { return mayBeSwitchedOff(*one); });
    }

    /// Frees the cluster's place. With a `trouble`, the drain stops.
    void endMove(const QString &trouble)
    {
        if (!m_mover.isValid())
            return;
        m_drain.servers[std::exchange(m_mover, {})].movingSince = {};
        if (!trouble.isEmpty() && m_drain.stop.isEmpty())
            m_drain.stop = Phrase(u"%1: %2").arg(m_result.title, trouble);
    }

    Phrase findObstacle() const
    {
        if (m_result.state == DrainState::Blocked)
            return m_result.why;
        const InstanceKey &master = m_master->key();
        const bool hasChanges = !m_result.changes.isEmpty();
        if (m_off.contains(master) && !m_drain.servers.value(master).mayMove)
            return {u"drain-new-master", {master.toString()}};
        if (hasChanges && m_drain.wasSafe)
            return {u"drain-new-replica", {m_result.changes.first().server.toString()}};
        if (m_result.needsConsent && !hasConsent(allServers(), m_view.drains))
            return {u"drain-needs-consent"};
        if (hasChanges && m_cluster.failoverPause())
            return {u"drain-paused", {m_result.title}};
        for (const ServerPtr &server : m_cluster.servers) {
            if (m_view.refusals.contains(server->key()))
                return {u"remedy", {m_view.refusals.value(server->key())}};
        }
        return {};
    }

    /// Those of the cluster's tree, and the selected ones outside it.
    QList<InstanceKey> allServers() const
    {
        QList<InstanceKey> keys = m_result.servers;
        for (const ServerPtr &server : m_cluster.servers)
            keys << server->key();
        return keys;
    }

    DrainedCluster move()
    {
        if (m_view.brake.holds(m_cluster.name, m_cluster.formerNames) && m_drain.stop.isEmpty())
            m_drain.stop = u"The failover brake is engaged."_s;
        const auto moving = std::ranges::count_if(std::as_const(m_drain.servers),
                                                  [](const DrainedServer &one) { return one.movingSince != Wall{}; });
        const bool hasTags = std::ranges::all_of(m_servers, [](const ServerPtr &one) { return isInDrain(*one); });
        if (!m_drain.stop.isEmpty())
            endMove({});
        if (!m_drain.stop.isEmpty() || !hasTags || (!m_mover.isValid() && moving >= m_drain.parallel))
            return with(DrainState::Working, {u"drain-queued"});
        if (!m_mover.isValid()) {
            const InstanceKey mover =
                m_result.servers.contains(m_master->key()) ? m_master->key() : m_result.servers.first();
            m_drain.servers[mover].movingSince = std::chrono::floor<std::chrono::seconds>(m_view.now);
        }
        ChangeOrder order = m_result.changes.first();
        order.by = u"%1 (drain %2)"_s.arg(m_drain.owner, QString::number(m_drain.id));
        if (!m_result.needsConsent)
            order.value.clear();
        m_round.actions.append({DrainAction::Kind::Move, order, m_drain.id});
        return with(DrainState::Working, {u"drain-busy"});
    }

    /// What must still happen once nothing is left to move.
    Phrase findAwaited()
    {
        for (const auto check : {&ClusterRound::awaitHooks, &ClusterRound::awaitMaster, &ClusterRound::awaitRepair,
                                 &ClusterRound::awaitClaims, &ClusterRound::awaitPolicy, &ClusterRound::awaitSemiSync,
                                 &ClusterRound::awaitRoutes}) {
            if (Phrase awaited = (this->*check)(); !awaited.code().isEmpty())
                return awaited;
        }
        return {};
    }

    Phrase awaitHooks()
    {
        if (!m_mover.isValid())
            return {};
        const Result<QString> hook = m_view.failedHook(m_mover, m_drain.servers.value(m_mover).movingSince);
        if (!hook)
            return {u"remedy", {hook.error().message}};
        if (!hook->isEmpty())
            endMove(*hook + u'.');
        return {};
    }

    /// Otherwise a drained replica may have the only copy of the last commits.
    Phrase awaitMaster()
    {
        const QStringList name{m_master->key().toString()};
        if (!m_master->observation.valid())
            return {u"server-down", name};
        const bool hasMoved = m_mover.isValid() && m_master->instance.readOnly && !m_master->instance.belongsToGroup();
        return hasMoved ? Phrase{u"master-read-only", name} : Phrase();
    }

    Phrase awaitRepair()
    {
        for (const ServerPtr &server : m_cluster.servers) {
            if (hasMissedSwitchover(*server) && server->observation.valid() && !m_off.contains(server->key())
                && m_off.contains(server->instance.replication.master))
                return {u"drain-below-old-master", {server->key().toString()}};
        }
        return {};
    }

    /// Baton's work that has no plan.
    Phrase awaitClaims()
    {
        for (const ServerPtr &server : wasCalledSafe() ? QList<ServerPtr>() : m_servers) {
            for (const auto &[tag, holder] : server->marks.tags.asKeyValueRange()) {
                if (const std::optional<ClaimKind> kind = claimKindOf(tag))
                    return {u"remedy", {claimedError({server->key(), *kind, holder}).message}};
            }
        }
        return {};
    }

    Phrase awaitPolicy()
    {
        const DurabilityRecord *record = durabilityOf(*m_master);
        const QList<ServerPtr> replicas = m_cluster.replicasOf(m_master->key());
        const auto isOff = [this](const ServerPtr &one) { return m_off.contains(one->key()); };
        if (!record || (!m_mover.isValid() && std::ranges::none_of(m_cluster.servers, isOff)))
            return {};
        const bool isAlone = record->phase == DurabilityPhase::Alone && !m_master->instance.semiSync.masterEnabled;
        const bool mayBeAlone = isAlone && m_result.needsConsent;
        for (const ServerPtr &replica : replicas) {
            const bool isRecorded = !mayBeAlone && record->replicas.contains(replica->key());
            const SemiSync &semiSync = replica->instance.semiSync;
            if (isOff(replica) && (isRecorded || (replica->observation.valid() && semiSync.replicaEnabled)))
                return {u"drain-acknowledges", {replica->key().toString()}};
        }
        const auto acknowledges = [&](const ServerPtr &one) { return !isOff(one) && isAcknowledging(*one); };
        if (mayBeAlone || (record->phase == DurabilityPhase::Protected && std::ranges::any_of(replicas, acknowledges)))
            return {};
        return {u"drain-awaits-protection"};
    }

    Phrase awaitSemiSync()
    {
        for (const ServerPtr &server : std::as_const(m_servers)) {
            if (!server->observation.valid() || !hasSemiSyncSource(m_cluster, *server)
                || !server->instance.semiSync.replicaEnabled)
                continue;
            if (isInDrain(*server))
                m_round.actions.append({DrainAction::Kind::StopAcknowledging, {{}, server->key()}, m_drain.id});
            return {u"drain-acknowledges", {server->key().toString()}};
        }
        return {};
    }

    Phrase awaitRoutes()
    {
        // A host that still runs may have the last proxy that works.
        const bool mayStopProxy = m_drain.selection.kind != DrainSelection::Kind::Server
            && std::ranges::any_of(m_servers, [](const ServerPtr &one) { return one->observation.valid(); });
        if (wasCalledSafe() && !mayStopProxy)
            return {};
        if (const QString route = m_view.wrongRoute(m_cluster); !route.isEmpty())
            return {u"wrong-route", {route}};
        if (wasCalledSafe() || !m_view.rules.publishesReaders)
            return {};
        for (const ServerPtr &server : std::as_const(m_servers)) {
            if (!m_view.isReader(m_cluster, server->key()))
                continue;
            m_result.readersLeft = {};
            return {u"drain-reader", {server->key().toString()}};
        }
        if (m_result.readersLeft == Wall{})
            m_result.readersLeft = m_view.now;
        return m_view.now - m_result.readersLeft < m_view.rules.drainTime ? Phrase{u"drain-sessions"} : Phrase();
    }

    const Cluster &m_cluster;
    const ServerPtr m_master;
    const QSet<InstanceKey> &m_off;
    const DrainView &m_view;
    DrainRound &m_round;
    Drain &m_drain;
    DrainedCluster m_result;
    QList<ServerPtr> m_servers; ///< the selected ones
    InstanceKey m_mover;        ///< the one that has DrainedServer::movingSince
};

bool hasClusterIn(const DrainStatus &status, DrainState state)
{
    return std::ranges::count(status.clusters, state, &DrainedCluster::state) > 0;
}

/// Once the clusters are done, the lead leaves the drained hosts.
void handOver(DrainRound &round, const DrainView &view)
{
    DrainStatus &status = round.status;
    const auto isOff = [&](const BatonHost &node) { return isGoingOff(node, status.drain, view.drains); };
    const auto leader = std::ranges::find(view.baton.nodes, true, &BatonHost::leads);
    if (leader == view.baton.nodes.cend() || !isSelected(status.drain.selection, *leader))
        return;
    const bool isRefused = view.refusals.contains(InstanceKey());
    status.state = isRefused ? DrainState::Blocked : DrainState::Working;
    status.why =
        isRefused ? Phrase{u"remedy", {view.refusals.value({})}} : Phrase{u"drain-leader", {leader->names.first()}};
    const auto next =
        std::ranges::find_if(view.baton.nodes, [&](const BatonHost &one) { return one.responds && !isOff(one); });
    if (!isRefused && !view.busy.contains(InstanceKey()))
        round.actions.append({.kind = DrainAction::Kind::HandOver, .drain = status.drain.id, .member = next->member});
}

void conclude(DrainRound &round, const DrainStatus &before, const DrainView &view)
{
    DrainStatus &status = round.status;
    Drain &drain = status.drain;
    status.why =
        drain.stop.isEmpty() ? obstacleInBaton(drain, view.drains, view.baton) : Phrase{u"drain-stopped", {drain.stop}};
    if (drain.stop.isEmpty() && hasClusterIn(status, DrainState::Working))
        return;
    status.state = status.why.code().isEmpty() && !hasClusterIn(status, DrainState::Blocked) ? DrainState::Done
                                                                                             : DrainState::Blocked;
    if (status.state == DrainState::Done)
        handOver(round, view);
    status.isReady = status.state == DrainState::Done;
    const QSet<InstanceKey> selected = selectedServers(drain.selection, view.fleet);
    const auto hasTag = [&view](const InstanceKey &key) { return mayBeSwitchedOff(*view.fleet.find(key)); };
    // The second look rests on new probes of all its clusters.
    if (status.isReady && !(before.isReady && std::ranges::all_of(selected, hasTag)))
        status.state = DrainState::Working;
    drain.wasSafe = drain.wasSafe || status.state == DrainState::Done;
}

} // namespace

DrainRound nextDrainRound(const DrainStatus &before, const DrainView &view)
{
    DrainRound round{{before.drain}};
    Drain &drain = round.status.drain;
    const QSet<InstanceKey> selected = selectedServers(drain.selection, view.fleet);
    for (auto &&[key, server] : drain.servers.asKeyValueRange()) {
        if (!selected.contains(key)) // it was forgotten, and must not keep a place
            server.movingSince = {};
    }
    QHash<QString, DrainedCluster> earlier;
    for (const DrainedCluster &cluster : before.clusters)
        earlier.insert(cluster.title, cluster);
    const QSet<InstanceKey> off = serversGoingOff(drain, view.drains, view.fleet);
    for (const ConcernedCluster &concerned : concernedClusters(drain.selection, view.fleet)) {
        const Cluster &cluster = *concerned.cluster;
        round.status.clusters << ClusterRound(concerned, off, view, round)
                                     .run(earlier.value(cluster.alias.isEmpty() ? cluster.name : cluster.alias));
    }
    if (!drain.stop.isEmpty()) // a later cluster has stopped it in this round
        round.actions.removeIf([](const DrainAction &one) { return one.kind == DrainAction::Kind::Move; });
    conclude(round, before, view);
    return round;
}

QList<DrainAction> restoringActions(const DrainView &view)
{
    QList<DrainAction> actions;
    for (const ServerPtr &server : view.fleet.servers) {
        const InstanceKey &key = server->key();
        const bool wasChanged = !tagValueOf(*server, kWasAcknowledgingTag).isEmpty();
        if (wasChanged && !isInDrain(*server) && server->observation.valid() && !view.busy.contains(key)
            && !view.refusals.contains(key) && !isInShortPlan({key}, view.plans)
            && rebuildWith({key}, view.plans).isEmpty())
            actions.append({DrainAction::Kind::RestoreSemiSync, {{}, key}});
    }
    return actions;
}

} // namespace baton
