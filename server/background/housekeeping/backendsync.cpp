// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/backendsync.h"

#include "model/analysis/admission.h"
#include "model/membership/currentmaster.h"
#include "model/membership/recordupdates.h"
#include "model/planning/changes/rebuilding.h"
#include "model/topology/clusternaming.h"
#include "model/topology/lostservers.h"
#include "server/core/log.h"

#include <condition_variable>

namespace baton {

namespace {

/// A backend that takes longer than this for the work of one second hangs.
constexpr Duration kPatience = std::chrono::seconds(3);

/// Lets one thread wait until another one opens it, once.
struct Gateway {
    std::mutex mutex;
    std::condition_variable opened;
    bool open = false;

    void unlock()
    {
        const std::lock_guard lock(mutex);
        open = true;
        opened.notify_all();
    }
    void waitFor(Duration most)
    {
        std::unique_lock lock(mutex);
        opened.wait_for(lock, most, [this] { return open; });
    }
};

/// A shadow stores no aliases, because its backend may be another service's. Yet recovery filters need them.
void addSuggestedAliases(QHash<QString, QString> &aliases, const FleetSnapshot &fleet)
{
    const QSet<QString> stored(aliases.cbegin(), aliases.cend());
    const QHash<QString, QString> suggested = suggestedAliases(fleet);
    for (const auto &[cluster, alias] : suggested.asKeyValueRange()) {
        if (alias != cluster && !aliases.contains(cluster) && !stored.contains(alias))
            aliases.insert(cluster, alias);
    }
}

void addNodes(NodeFacts &facts, const LeaderState &nodes)
{
    if (nodes.leader) {
        facts.activeHostname = nodes.leader->host;
        facts.activeToken = nodes.leader->token;
        facts.activeFirstSeen = nodes.leader->firstSeen;
        facts.activeLastSeen = nodes.leader->lastSeen;
    }
    for (const Node &node : nodes.available) {
        if (node.mode == u"HttpMode")
            facts.available.append({node.host, node.token, node.version, node.backend, node.firstSeen, node.lastSeen});
    }
}

} // namespace

BackendSync::BackendSync(BackendSyncParts parts)
    : m_parts(std::move(parts))
    , m_rules(std::make_shared<const BackendSyncRules>(m_parts.rules))
{
    m_parts.leadership.onChange([this](bool leads) {
        if (!leads)
            stopLeading();
    });
}

void BackendSync::reconfigure(const BackendSyncRules &rules)
{
    m_rules.set(std::make_shared<const BackendSyncRules>(rules));
}

void BackendSync::tick()
{
    if (m_pending.exchange(true))
        return noteSilence();
    m_asked = m_parts.clock.now();
    const bool posted = m_parts.store.post([this] {
        conclude(run());
        m_pending = false;
    });
    if (!posted)
        m_pending = false;
}

void BackendSync::tickNow()
{
    if (!m_isTickWanted.exchange(true))
        m_parts.store.post([this] {
            m_isTickWanted = false;
            conclude(run());
        });
}

/// A backend that hangs blocks the store's thread until the read timeout. So it is reported here, long before that.
void BackendSync::noteSilence()
{
    if (m_parts.clock.now() - m_asked < kPatience)
        return;
    Standing standing = *m_standing.get();
    standing.backendAvailable = false;
    stand(standing);
    NodeFacts facts = *m_node.get();
    facts.healthy = facts.isUnfit = false;
    facts.isLeader = facts.isLeader && leads();
    facts.why = QStringLiteral("%1 does not respond").arg(m_parts.self.backend);
    tell(facts);
    m_parts.leadership.noticeChange(m_parts.clock.now());
    if (m_parts.discovers)
        m_parts.startTasks(false, false);
}

/// Takes effect at once. Leading begins only at the end of a tick, when decisions are read and abandoned plans are taken up.
void BackendSync::stopLeading()
{
    Standing standing = *m_standing.get();
    standing.isLeader = false;
    stand(standing);
}

void BackendSync::stand(const Standing &standing)
{
    m_standing.set(std::make_shared<const Standing>(standing));
    m_parts.monitor.setStanding(standing);
}

/// Keeps the facts, and publishes them if they have changed.
void BackendSync::tell(const NodeFacts &facts)
{
    const NodeFacts before = *m_node.get();
    m_node.set(std::make_shared<const NodeFacts>(facts)); // first: a snapshot of the feed replaces earlier events
    const bool changed = before.healthy != facts.healthy || before.why != facts.why;
    if (changed || before.isLeader != facts.isLeader || before.globallyDisabled != facts.globallyDisabled
        || before.noQuorum != facts.noQuorum) {
        if (changed && facts.isUnfit)
            logError(QStringLiteral("This node is not healthy: %1.").arg(facts.why));
        else if (changed && !facts.healthy)
            logError(
                QStringLiteral("The backend is unavailable: %1; no recovery begins until it is back.").arg(facts.why));
        else if (changed && !before.why.isEmpty())
            logInfo(before.isUnfit ? QStringLiteral("This node is healthy again.")
                                   : QStringLiteral("The backend is back."));
        m_parts.events.publish(event::NodeHealth{facts});
    }
}

NodeFacts BackendSync::node() const
{
    NodeFacts facts = *m_node.get();
    facts.isLeader = facts.isLeader && leads();  // the lease may have ended since the last tick
    facts.globallyDisabled = m_globallyDisabled; // a request may have changed it since
    return facts;
}

Status BackendSync::run()
{
    BATON_CHECK(m_parts.leadership.renew());
    if (!m_parts.discovers)
        return show();
    const bool leading = leads();
    // Another leader may be of an earlier version.
    if (const std::optional<Node> leader = m_parts.leadership.state().leader;
        leader && leader->token != m_parts.self.token)
        m_hasImported = false;
    if (leading && !m_hasImported && !rules()->policy.noop)
        BATON_CHECK(importHistory());
    BATON_CHECK(readDecisions());
    BATON_CHECK(followKeys());
    const Wall now = m_parts.clock.wall();
    if (leading)
        BATON_CHECK(m_parts.decisions.expire(now, rules()->candidateExpiry));
    if (leading)
        BATON_CHECK(
            m_parts.recoveries.expireBlocks(rules()->policy.recoveryBlock.period, rules()->policy.detectionBlock, now));
    BATON_CHECK(followLost(leading));
    for (const Plan &plan : m_parts.plans.openPlans().valueOr({}))
        m_parts.monitor.noteOpenPlan(plan, m_parts.clock.now());
    return resumeLeft();
}

/// Waits until the fleet shows the result, because this node begins to act at the end of the tick.
Status BackendSync::importHistory()
{
    BATON_TRY(hasStored, m_parts.importHistory());
    const bool mayHaveBeenInterrupted = !m_node.get()->why.isEmpty();
    if (hasStored || mayHaveBeenInterrupted) {
        BATON_CHECK(readDecisions());
        const auto shown = std::make_shared<Gateway>();
        m_parts.watch.settle([shown] { shown->unlock(); });
        shown->waitFor(2s);
    }
    m_hasImported = true;
    return Done{};
}

bool BackendSync::leads() const
{
    return m_parts.leadership.state().leads(m_parts.clock.now());
}

static bool isInRebuildHooks(const UnfinishedPlan &left)
{
    return std::ranges::any_of(left.steps, [](const StepRecord &one) {
        return one.step.hooks == kRebuildHooks && one.state == StepState::Started;
    });
}

/// Takes up plans that no process executes: those of a former process, of a node that no
/// longer leads, or of this one from before the backend was away.
Status BackendSync::resumeLeft()
{
    if (blockersOf(AutoAction::PlanResumption, blockersAt({leads(), rules()->policy.noop})))
        return Done{};
    BATON_TRY(left, m_parts.plans.unfinished());
    const LeaderState state = m_parts.leadership.state();
    const Mono now = m_parts.clock.now();
    const QHash<QString, Mono> heard = std::exchange(m_rebuildHooksHeard, {});
    QList<UnfinishedPlan> due;
    for (UnfinishedPlan one : left) {
        // The load that has cost a node its leadership may keep it from responding for a while.
        constexpr Duration kPatience = 10s;
        const Mono lastHeard = state.rebuildHooks.contains(one.uid) ? now : heard.value(one.uid, now);
        one.haveRebuildHooksSucceeded = state.rebuildHooks.value(one.uid);
        if (!state.isRaft || !isInRebuildHooks(one) || one.haveRebuildHooksSucceeded || now - lastHeard > kPatience) {
            due << one;
            continue;
        }
        m_rebuildHooksHeard.insert(one.uid, lastHeard);
        if (!heard.contains(one.uid) && !m_parts.rebuildHooks().contains(one.uid))
            logInfo(QStringLiteral("\"%1\" waits for the rebuild hooks of a former leader.").arg(one.plan.summary));
    }
    m_parts.resume(due);
    return Done{};
}

/// For a node without discovery: shows what others stored. Such a node never leads, and nothing is followed, expires or is cleaned up.
Status BackendSync::show()
{
    BATON_CHECK(readDecisions());
    BATON_TRY(servers, m_parts.instances.loadAll());
    for (Server &server : servers)
        server.observation = observationFromRecord(server.observation, m_parts.clock.now(), m_parts.clock.wall());
    m_parts.watch.show(servers);
    return Done{};
}

Status BackendSync::readDecisions()
{
    const std::lock_guard lock(m_reading);
    BATON_TRY(decisions, m_parts.decisions.readAll(m_parts.clock.wall()));
    m_globallyDisabled = decisions.globallyDisabled;
    m_brake.set(std::make_shared<const FailoverBrake>(decisions.brake));
    if (rules()->policy.noop)
        addSuggestedAliases(decisions.clusterAlias, *m_parts.watch.fleet());
    if (m_parts.discovers && !m_parts.storesClusters() && decisions.clusters.isEmpty())
        decisions.clusters = updatedRecords(*m_parts.watch.fleet(), m_parts.clock.wall());
    m_parts.watch.setMarks({decisions.marks, decisions.clusterAlias, decisions.clusterDomain, decisions.aliasOverride,
                            decisions.virtualNames, decisions.formerNames, decisions.clusters});
    return Done{};
}

Status BackendSync::catchUp(const QList<InstanceKey> &forgotten)
{
    if (!forgotten.isEmpty()) {
        // Removed before the next tick compares the keys, which would take them for removed by others.
        m_parts.store.post([this, forgotten] {
            for (const InstanceKey &key : forgotten)
                m_listed.remove(key);
        });
    }
    for (const InstanceKey &key : forgotten)
        m_parts.watch.forget(key);
    BATON_CHECK(readDecisions());
    // Shared, because the watch may call this after the wait below has ended.
    const auto shown = std::make_shared<Gateway>();
    m_parts.watch.settle([this, shown, forgotten] {
        m_parts.store.drop(forgotten); // not earlier: the watch may still have observed it
        shown->unlock();
    });
    shown->waitFor(2s);
    return Done{};
}

/// Discovers servers that others added to the backend, and forgets those that were removed from it.
Status BackendSync::followKeys()
{
    // In a large fleet the keys are compared when their number has changed, and otherwise every ten seconds.
    if (isLargeFleet(m_listed.size()) && m_parts.clock.now() < m_nextKeys) {
        BATON_TRY(rows, m_parts.instances.count());
        if (rows == m_listed.size())
            return Done{};
    }
    m_nextKeys = m_parts.clock.now() + 10s;
    // Read before the rows, so that a row that was written and removed between two ticks is missed, too.
    const QSet<InstanceKey> written = m_parts.store.known();
    BATON_TRY(keys, m_parts.instances.keys());
    const QSet<InstanceKey> listed(keys.cbegin(), keys.cend());
    const FleetPtr fleet = m_parts.watch.fleet();
    const bool isRaft = m_parts.leadership.state().isRaft;
    for (const InstanceKey &key : listed) {
        if (fleet->servers.contains(key) || m_listed.contains(key) || !key.isValid())
            continue;
        // The raft leader has seen it. It may be away just now, and this node may lead when it is back.
        if (isRaft)
            m_parts.watch.seed({key});
        else
            m_parts.watch.discover(key, [](const Result<ServerPtr> &) {});
    }
    QList<InstanceKey> gone;
    for (const InstanceKey &key : m_listed + written) {
        if (listed.contains(key))
            continue;
        logInfo(QStringLiteral("%1 was taken out of the backend: forgetting it.").arg(key.toString()));
        m_parts.watch.forget(key);
        gone.append(key);
    }
    // Dropped only after the watch has forgotten them: until then the store knows that their
    // rows were removed, and does not write them again.
    if (!gone.isEmpty())
        m_parts.watch.settle([this, gone] { m_parts.store.drop(gone); });
    m_listed = listed;
    return Done{};
}

/// Every second: servers that a recovery has marked as lost stay in downtime until they are well again.
Status BackendSync::followLost(bool leads)
{
    const Mono now = m_parts.clock.now();
    const auto held = rules();
    const Policy &policy = held->policy;
    const FleetPtr fleet = m_parts.watch.fleet();
    if (!leads || policy.noop || now < m_nextLost || !m_lostInterval.isDue(fleet->servers.size(), now))
        return Done{};
    m_nextLost = now + 1s;
    const Wall wall = m_parts.clock.wall();
    for (const ServerPtr &server : fleet->servers) {
        if (const std::optional<Wall> end = lostDowntimeToResume(server->marks)) {
            const Downtime lost{policy.lostDowntimeOwner, kLostInRecovery.toString(), wall, *end};
            (void)m_parts.decisionLog.submit(
                *end > wall ? decision::beginDowntime(m_parts.self.host, wall, server->key(), lost)
                            : decision::endDowntime(m_parts.self.host, wall, server->key(), lost.reason));
        }
    }
    for (const InstanceKey &key : foundAgain(*fleet, policy, now, wall)) {
        if (const ClusterPtr cluster = fleet->clusterOf(key); cluster && !currentMaster(*cluster).isSettled())
            continue;
        const Outcome ended =
            m_parts.decisionLog.submit(decision::endDowntime(m_parts.self.host, wall, key, kLostInRecovery.toString()));
        if (!ended.applied())
            return Error{ErrorCode::Storage, ended.message};
        if (!ended.result[u"ended"].toBool())
            continue;
        const QString message = QStringLiteral("lost in a recovery, and healthy again: its downtime is ended");
        logInfo(QStringLiteral("%1 was %2.").arg(key.toString(), message));
        const ServerPtr server = fleet->find(key);
        BATON_CHECK(m_parts.audit.add({0, wall, QStringLiteral("end-downtime"), key, server->clusterName, message}));
    }
    if (lostNeedRenewal(*fleet, policy, wall))
        (void)m_parts.decisionLog.submit(
            decision::renewLostInRecovery(m_parts.self.host, wall, wall + policy.lostDowntime));
    return Done{};
}

void BackendSync::conclude(const Status &status)
{
    const LeaderState nodes = m_parts.leadership.state();
    // Fencing needs no backend, and before the import a real master may still be marked as lost.
    const bool mayLead = m_hasImported || rules()->policy.noop;
    Standing standing;
    standing.isLeader = mayLead && nodes.leadsUntil != kNever;
    standing.leaderUntil = nodes.leadsUntil;
    standing.backendAvailable = status.ok() && m_parts.store.state().available;
    standing.globallyDisabled = m_globallyDisabled;
    standing.brake = *m_brake.get();
    standing.noQuorum = nodes.noQuorum;
    stand(standing);

    NodeFacts facts;
    facts.isUnfit = standing.backendAvailable && !nodes.unfit.isEmpty();
    facts.healthy = standing.backendAvailable && !facts.isUnfit;
    facts.why = status.ok() ? m_parts.store.state().lastError : QString(status.error().message);
    if (facts.isUnfit)
        facts.why = nodes.unfit;
    facts.hostname = m_parts.self.host;
    facts.token = m_parts.self.token;
    facts.isLeader = mayLead && nodes.leads(m_parts.clock.now());
    facts.version = m_parts.self.version;
    facts.backend = m_parts.self.backend;
    facts.globallyDisabled = m_globallyDisabled;
    facts.brake = standing.brake;
    facts.isRaft = nodes.isRaft;
    facts.noQuorum = nodes.noQuorum;
    facts.nodesHeard = nodes.nodesHeard;
    addNodes(facts, nodes);
    tell(facts);
    if (const FleetPtr fleet = m_parts.watch.fleet(); m_viewInterval.isDue(fleet->servers.size(), m_parts.clock.now()))
        m_view = serverViewOf(*fleet, m_parts.refusingServers());
    m_parts.leadership.report({facts.healthy, m_view, rules()->commonSettings, m_parts.rebuildHooks()});
    if (m_parts.discovers)
        m_parts.startTasks(status.ok(), facts.isLeader);
}

} // namespace baton
