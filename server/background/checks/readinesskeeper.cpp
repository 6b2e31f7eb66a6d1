// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/readinesskeeper.h"

#include "model/doctor/doctor.h"
#include "model/membership/relatives.h"
#include "model/topology/fedmasters.h"

namespace baton {

ReadinessKeeper::ReadinessKeeper(Database &database, const Clock &clock, Sources sources, FailoverTrials &trials,
                                 const Policy &policy, EventSink &events, Metrics &metrics)
    : m_recoveries(database)
    , m_questions(database)
    , m_database(database)
    , m_clock(clock)
    , m_sources(std::move(sources))
    , m_trials(trials)
    , m_policy(std::make_shared<const Policy>(policy))
    , m_events(events)
    , m_metrics(metrics)
{
}

/// Any active node counts as the leader, because it would recover the cluster.
GateContext ReadinessKeeper::contextFor(const Cluster &cluster, const NodeFacts &node,
                                        const QList<Recovery> &standing) const
{
    GateContext context;
    context.isLeader = node.isLeader || !node.activeHostname.isEmpty();
    context.noQuorum = node.noQuorum;
    context.nodesHeard = node.nodesHeard;
    context.globallyDisabled = node.globallyDisabled;
    context.brake = node.brake;
    heldUpBy(standing, cluster, m_policy.get()->recoveryBlock, m_clock.wall(), context);
    return context;
}

/// readinessOf() sees only the cluster, which an old master has left.
static void noteOtherWriter(Readiness &readiness, const InstanceKey &writer)
{
    Protection &protection = readiness.protection;
    readiness.nobodyWrites = false;
    if (protection.reason == u"replaced" || protection.reason == u"restored")
        return;
    if (protection.state == ProtectionState::Protected)
        protection.state = ProtectionState::NotProtected;
    protection.survivesDataCenter = false;
    protection.reason = QStringLiteral("split-brain");
    protection.why = Phrase(u"the old master %1 accepts writes").arg(writer.toString());
    protection.remedy = QStringLiteral("Make it read-only.");
    protection.ifServerFails = QStringLiteral("Each master lacks the writes of the other.");
}

std::optional<Readiness> ReadinessKeeper::judge(const Cluster &cluster, const GateContext &context,
                                                const Rehearsal &rehearsal)
{
    const ServerPtr master = cluster.master();
    QList<Recovery> attempts;
    if (master && !master->observation.valid())
        attempts = m_questions.ofServer(master->key()).valueOr({});
    auto readiness = readinessOf(cluster, context, *m_policy.get(), m_clock.now(), rehearsal, attempts);
    if (readiness) {
        const auto problems = problemsWithoutMarks(cluster, *m_policy.get(), rehearsal, &readiness->problems);
        readiness->checks = withoutRepeats(m_sources.checks(cluster, problems), *readiness);
        for (const ServerPtr &old : writableOldMasters(cluster)) {
            if (old->observation.valid())
                noteOtherWriter(*readiness, old->key());
        }
    }
    return readiness;
}

/// Tries what a failover would need, but not while the master does not answer: then a
/// failover may be in progress, which must not wait for this.
void ReadinessKeeper::tryOut(const ClusterPtr &cluster, const Readiness &readiness)
{
    const ServerPtr master = cluster->find(readiness.master);
    if (!master || !master->observation.valid())
        return;
    m_trials.tryMaster(*master);
    for (const ServerPtr &replica : cluster->replicasOf(master->key())) {
        if (replica->observation.valid())
            m_trials.tryServer(cluster, replica, replica->key() == readiness.successor);
    }
}

/// For a node that does not probe the servers.
void ReadinessKeeper::adoptStoredProtection(const Cluster &cluster, Readiness &readiness)
{
    if (!isKnownOnlyFromBackend(*cluster.master()))
        return;
    if (!m_stored)
        m_stored = loadAssessments(m_database).valueOr({});
    if (const std::optional<Protection> protection = m_stored->value(cluster.name).protection)
        adoptProtection(readiness, *protection);
}

static bool looksTheSame(const Cluster &before, const Cluster &now)
{
    const auto outline = [](const ServerPtr &server) {
        const Instance &is = server->instance;
        return std::tuple(std::tie(is.key, is.readOnly, is.replication.master, is.replication.ioThread,
                                   is.replication.sqlThread, is.semiSync, is.gtidErrant, server->marks),
                          server->observation.valid());
    };
    return std::ranges::equal(before.servers, now.servers, [&outline](const ServerPtr &one, const ServerPtr &other) {
        return one == other || outline(one) == outline(other);
    });
}

/// Judging compares each replica with each other one. So a cluster that looks the same pauses by the square of its size, or by the size of
/// the fleet if that is longer.
static Duration pauseOf(const Cluster &cluster, qsizetype fleetSize)
{
    constexpr Duration kEachPair = 500us, kLongest = 20s, kEachServer = 5ms, kLongestByFleet = 5s;
    const qsizetype size = cluster.servers.size();
    const Duration pause = std::max(std::min<Duration>(size * size * kEachPair, kLongest),
                                    std::min<Duration>(fleetSize * kEachServer, kLongestByFleet));
    return pause < 1s ? Duration::zero() : pause;
}

/// The clusters that do not wait for their turn: first those that have changed, then new ones and those whose master is down.
QList<ClusterPtr> ReadinessKeeper::urgentClusters(const FleetSnapshot &fleet)
{
    const Mono now = m_clock.now();
    QList<ClusterPtr> urgent;
    for (const ClusterPtr &cluster : fleet.clusters) {
        const auto last = m_judged.find(cluster->name);
        if (last == m_judged.end()) {
            urgent.append(cluster);
        } else if (!looksTheSame(*last->cluster, *cluster) || last->otherWriters != otherWriters(*cluster)) {
            urgent.prepend(cluster);
        } else {
            last->cluster = cluster; // frees the older probes
            if (const ServerPtr master = cluster->master();
                master && !master->observation.valid() && now >= last->until)
                urgent.append(cluster);
        }
    }
    return urgent;
}

/// Any change ends all pauses. One that is certain to affect every cluster also starts an urgent round.
void ReadinessKeeper::noteCircumstances(const Circumstances &now)
{
    const auto forAll = [](const Circumstances &one) {
        return std::tie(one.leads, one.globallyDisabled, one.policy, one.rehearsal.hooks, one.brake);
    };
    const Circumstances before = std::exchange(m_circumstances, now);
    if (m_wasWithoutBackend.exchange(false) || forAll(before) != forAll(now)) {
        m_isRoundUrgent = true;
        m_waiting.clear();
    } else if (before == now) {
        return;
    }
    for (Judged &one : m_judged)
        one.until = kNever;
}

void ReadinessKeeper::forEachDue(const FleetSnapshot &fleet, const std::function<void(const ClusterPtr &)> &update)
{
    constexpr Duration kRoutineTime = 20ms, kUrgentTime = 200ms;
    const auto take = [&](const ClusterPtr &cluster) {
        const Mono until = m_clock.now() + pauseOf(*cluster, fleet.servers.size());
        m_judged.insert(cluster->name, {cluster, otherWriters(*cluster), until});
        update(cluster);
    };
    QList<ClusterPtr> urgent = urgentClusters(fleet);
    if (m_waiting.isEmpty() || !urgent.isEmpty())
        forgetWhatIsGone(fleet);
    if (m_waiting.isEmpty())
        m_waiting = fleet.clusters.keys();
    const Mono urgentEnd = m_clock.now() + kUrgentTime;
    while (!urgent.isEmpty() && m_clock.now() < urgentEnd) {
        m_waiting.removeOne(urgent.first()->name);
        take(urgent.takeFirst());
    }
    const Mono routineEnd = m_clock.now() + kRoutineTime;
    const Mono end = m_isRoundUrgent ? std::max(urgentEnd, routineEnd) : routineEnd;
    for (Mono now = m_clock.now(); !m_waiting.isEmpty() && now < end; now = m_clock.now()) {
        const ClusterPtr cluster = fleet.clusters.value(m_waiting.takeFirst());
        if (cluster && now >= m_judged.value(cluster->name).until)
            take(cluster);
    }
    m_isRoundUrgent = m_isRoundUrgent && !m_waiting.isEmpty();
}

void ReadinessKeeper::forgetWhatIsGone(const FleetSnapshot &fleet)
{
    QSet<QString> names;
    for (const ClusterPtr &cluster : fleet.clusters) {
        for (const ClusterPtr &tree : withFedTrees(cluster))
            names.insert(tree->name);
    }
    m_judged.removeIf([&names](const auto &one) { return !names.contains(one.key()); });
    const std::lock_guard lock(m_mutex);
    m_known.removeIf([&names](const auto &one) { return !names.contains(one.key()); });
}

void ReadinessKeeper::noteBackendUnavailable()
{
    for (Readiness known : all()) {
        if (known.blockers.value(0).gate == Gate::BackendUnavailable)
            continue;
        known.blockers.prepend({Gate::BackendUnavailable, {u"backend-away"}, {u"restore-backend"}});
        keep(known.clusterName, known);
    }
    m_wasWithoutBackend = true;
}

void ReadinessKeeper::tick(bool leads)
{
    const FleetPtr fleet = m_sources.fleet();
    m_stored.reset();
    const auto standing = m_recoveries.standing();
    if (!standing.ok())
        return noteBackendUnavailable();
    const NodeFacts node = m_sources.node();
    const Rehearsal rehearsal = leads ? m_trials.found() : Rehearsal{}; // those of a former leader are out of date
    if (leads)
        m_trials.tryHooks();
    noteCircumstances({leads, node.globallyDisabled, standing->size(), m_policy.get(), rehearsal, node.brake});
    // A node that has handed over because it was refused goes on trying, so that it can get the lead again.
    const bool triesServers = leads || !m_trials.refusing().isEmpty();
    forEachDue(*fleet, [&](const ClusterPtr &cluster) {
        for (const ClusterPtr &tree : withFedTrees(cluster)) {
            auto readiness = judge(*tree, contextFor(*tree, node, *standing), rehearsal);
            if (readiness && !readiness->ready() && readiness->protection.isWanted()
                && isHandingOver(*tree, m_clock.wall()))
                continue;
            if (readiness && !leads)
                adoptStoredProtection(*tree, *readiness);
            if (triesServers && readiness)
                tryOut(tree, *readiness);
            keep(tree->name, readiness);
        }
    });
    const std::lock_guard lock(m_mutex);
    m_metrics.clustersNotReady =
        std::count_if(m_known.cbegin(), m_known.cend(), [](const Readiness &one) { return !one.ready(); });
}

void ReadinessKeeper::keep(const QString &cluster, const std::optional<Readiness> &now)
{
    {
        const std::lock_guard lock(m_mutex);
        if (!now) {
            m_known.remove(cluster);
            return;
        }
        const auto before = m_known.constFind(cluster);
        const bool isNews = before == m_known.cend() || !saysTheSame(*before, *now);
        m_known.insert(cluster, *now);
        if (!isNews)
            return;
    }
    m_events.publish(event::ReadinessChanged{*now});
}

QList<Readiness> ReadinessKeeper::all() const
{
    const std::lock_guard lock(m_mutex);
    return m_known.values();
}

} // namespace baton
