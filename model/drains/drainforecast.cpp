// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/drainforecast.h"

#include "model/assessment/afterplan.h"
#include "model/assessment/problemrules.h"
#include "model/drains/drainhealth.h"
#include "model/durability/eligibility.h"
#include "model/durability/sharedplaces.h"
#include "model/durability/upkeep.h"
#include "model/membership/relatives.h"
#include "model/planning/changes/changes.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/switchover/masterswitch.h"
#include "model/planning/switchover/switchcandidates.h"
#include "model/planning/topologywalk.h"
#include "model/topology/drainedservers.h"
#include "model/topology/fedmasters.h"

#include <algorithm>
#include <array>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// A fleet of that cluster alone, in which all drained servers are draining. So none is ruled out only because it was called safe.
FleetSnapshot asDraining(Cluster cluster, const DrainSelection &selection, const QSet<InstanceKey> &off,
                         const FleetSnapshot &fleet)
{
    FleetSnapshot alone;
    alone.addresses = fleet.addresses;
    for (ServerPtr &server : cluster.servers) {
        if (off.contains(server->key())) {
            Server tagged = *server;
            tagged.marks.tags.insert(kDrainTag.toString(), toString(DrainPhase::Draining));
            if (selection.kind == DrainSelection::Kind::DataCenter && tagged.instance.dataCenter == selection.name)
                tagged.marks.tags.insert(kDrainedFromTag.toString(), selection.name);
            server = std::make_shared<const Server>(std::move(tagged));
        }
        alone.servers.insert(server->key(), server);
    }
    alone.clusters.insert(cluster.name, std::make_shared<const Cluster>(cluster));
    return alone;
}

/// Plans the changes one after the other, each on the state that the last one leaves.
class DrainForecast
{
public:
    DrainForecast(FleetSnapshot fleet, const QSet<InstanceKey> &off, QMap<InstanceKey, Phrase> unreliable,
                  const Policy &policy, DrainedCluster &result)
        : m_fleet(std::move(fleet))
        , m_before(cluster())
        , m_off(off)
        , m_unreliable(std::move(unreliable))
        , m_policy(policy)
        , m_result(result)
    {
    }

    /// The first obstacle; no code if there is none.
    Phrase run()
    {
        for (const auto stage : {&DrainForecast::checkServers, &DrainForecast::checkGroup, &DrainForecast::moveReplicas,
                                 &DrainForecast::moveMaster, &DrainForecast::checkPolicy, &DrainForecast::checkSemiSync,
                                 &DrainForecast::checkCandidates}) {
            if (Phrase obstacle = (this->*stage)(); !obstacle.code().isEmpty())
                return obstacle;
        }
        noteRestarts();
        return {};
    }

private:
    ClusterPtr cluster() const { return *m_fleet.clusters.cbegin(); }
    bool isOff(const Server &server) const { return m_off.contains(server.key()); }
    bool staysHealthy(const Server &server) const { return !isOff(server) && !m_unreliable.contains(server.key()); }

    /// Says why the replicas that stay are not enough.
    void noteUnreliable()
    {
        for (const auto &[key, note] : m_unreliable.asKeyValueRange()) {
            if (!m_off.contains(key) && !m_result.notes.contains(note))
                m_result.notes << note;
        }
    }

    Phrase apply(ChangeOrder order)
    {
        const Result<Plan> plan = planChange(m_fleet, order, m_policy);
        if (!plan)
            return rules::remedyAction(plan.error().message);
        order.destination = plan->successor.isValid() ? plan->successor : order.destination;
        m_result.changes << order;
        for (const Phrase &warning : plan->warnings)
            m_result.notes << rules::remedyAction(warning);
        const auto addresses = m_fleet.addresses;
        m_fleet = fleetAfter(*plan, *cluster(), m_fleet, m_policy);
        m_fleet.addresses = addresses;
        return {};
    }

    Phrase checkServers()
    {
        for (const ServerPtr &server : m_before->servers) {
            const QStringList name{server->key().toString()};
            if (!isOff(*server))
                continue;
            if (!checkHoldsNoBackend(*server, m_policy))
                return {u"drain-backend", name};
            if (server->isCoMaster || (server != m_before->master() && isFedMaster(*m_before, *server)))
                return {u"drain-other-writer", name};
        }
        return {};
    }

    Phrase checkGroup()
    {
        const ServerPtr writer = m_before->master();
        if (!writer->instance.belongsToGroup())
            return {};
        if (isOff(*writer))
            return {u"drain-group-writer", {writer->key().toString()}};
        qsizetype members = 0, staying = 0;
        for (const ServerPtr &server : m_before->servers) {
            const bool isOnline = server->observation.valid() && server->instance.group.isOnline();
            members += int(isOnline);
            staying += int(isOnline && !isOff(*server));
        }
        const bool losesMember = staying < members;
        members = std::max(members, writer->instance.group.view.size());
        return losesMember && 2 * staying <= members
            ? Phrase{u"drain-group-quorum", {QString::number(staying), QString::number(members)}}
            : Phrase();
    }

    /// Drained replicas move too, or the loss of their source would start a recovery.
    Phrase moveReplicas()
    {
        const InstanceKey master = m_before->master()->key();
        QList<ServerPtr> servers = m_before->servers;
        std::ranges::stable_sort(servers, {}, [](const ServerPtr &one) { return one->depth; });
        for (const ServerPtr &server : std::as_const(servers)) {
            QList<InstanceKey> above = mastersAbove(m_fleet, server->key());
            const bool staysDown = !server->observation.valid() && (isOff(*server) || server->marks.downtime);
            if (above.isEmpty() || above.first() == master || !m_off.contains(above.first()) || staysDown
                || hasMissedSwitchover(*server)) // a repair moves that one
                continue;
            above.removeIf([this](const InstanceKey &key) {
                return m_off.contains(key) || m_unreliable.contains(key) || isInDrainNow(key);
            });
            if (Phrase obstacle = apply({u"relocate"_s, server->key(), above.value(0, master)});
                !obstacle.code().isEmpty())
                return obstacle;
        }
        return {};
    }

    bool isInDrainNow(const InstanceKey &key) const
    {
        const ServerPtr server = m_fleet.find(key);
        return server && isInDrain(*server);
    }

    /// Whether the new master may commit alone is decided by the state after the switchover.
    Phrase moveMaster()
    {
        const ServerPtr master = cluster()->master();
        if (!isOff(*master))
            return {};
        ChangeOrder order{
            .command = kSwitchAutoCommand.toString(), .server = master->key(), .value = kAllowUnprotected.toString()};
        const Result<Plan> best = planChange(m_fleet, order, m_policy);
        if (!best || !m_unreliable.contains(best->successor))
            return apply(order);
        for (const Candidate &next : switchCandidates(m_fleet, master->key(), {}, m_policy).valueOr({})) {
            order.destination = next.server->key();
            if (staysHealthy(*next.server) && !isInDrain(*next.server) && planChange(m_fleet, order, m_policy))
                return apply(order);
        }
        noteUnreliable();
        return {u"drain-no-healthy-candidate", {master->key().toString()}};
    }

    Phrase checkPolicy()
    {
        const ClusterPtr after = cluster();
        const ServerPtr master = after->master();
        const DurabilityRecord *record = durabilityOf(*master);
        if (!record)
            return {};
        const QStringList name{master->key().toString()};
        QList<ServerPtr> staying = after->replicasOf(master->key());
        staying.removeIf([&](const ServerPtr &one) {
            return !staysHealthy(*one) || !canAcknowledgeInstead(*one, *master, m_policy);
        });
        if (!staying.isEmpty()) {
            noteSharedPlaces(bestAcknowledgers(staying, *master, *record, m_policy), *record);
            return {};
        }
        noteUnreliable();
        if (record->policy == DurabilityPolicy::Strict)
            return {u"drain-strict", name};
        m_result.needsConsent = true;
        m_result.notes.append({u"drain-alone", name});
        return {};
    }

    /// The policy avoids such replicas, unless there are no others.
    void noteSharedPlaces(const QList<ServerPtr> &acknowledgers, DurabilityRecord record)
    {
        constexpr std::array<QStringView, 3> kCodes{u"drain-one-host", u"drain-one-environment", u"drain-one-site"};
        const ClusterPtr after = cluster();
        record.phase = DurabilityPhase::Protected;
        record.replicas.clear();
        for (const ServerPtr &replica : acknowledgers)
            record.replicas.insert(replica->key(), {});
        for (const SharedPlace &place : sharedPlacesOf(*after, *after->master(), &record)) {
            if (place.isRuledOut)
                m_result.notes << Phrase(kCodes.at(size_t(place.kind)), {after->master()->key().toString()});
        }
    }

    /// For semi-sync that Baton does not manage.
    Phrase checkSemiSync()
    {
        const ClusterPtr after = cluster();
        for (const ServerPtr &source : after->servers) {
            const SemiSync &semiSync = source->instance.semiSync;
            if (isOff(*source) || durabilityOf(*source) || !semiSync.masterEnabled)
                continue;
            int staying = 0;
            bool isConcerned = source == after->master() && semiSync.masterStatus;
            for (const ServerPtr &replica : after->replicasOf(source->key())) {
                staying += int(staysHealthy(*replica) && isAcknowledging(*replica));
                isConcerned = isConcerned || (isOff(*replica) && replica->instance.semiSync.replicaEnabled);
            }
            if (const int wanted = std::max(1, semiSync.waitForReplicaCount); isConcerned && staying < wanted) {
                noteUnreliable();
                return {u"drain-semi-sync",
                        {source->key().toString(), QString::number(staying), QString::number(wanted)}};
            }
        }
        return {};
    }

    bool hasCandidate(const Cluster &tree, bool countsDrained) const
    {
        return std::ranges::any_of(rankCandidates(tree, tree.master()->key(), m_policy), [&](const Candidate &one) {
            return one.eligible
                && (isOff(*one.server) ? countsDrained && !one.server->marks.downtime : staysHealthy(*one.server))
                && one.server->instance.replication.sqlDelay == 0;
        });
    }

    Phrase checkCandidates()
    {
        const ClusterPtr after = cluster();
        if (m_result.needsConsent || after->master()->instance.belongsToGroup() || hasCandidate(*after, false)
            || (!hasCandidate(*m_before, true) && !hasCandidate(*after, true)))
            return {};
        noteUnreliable();
        m_result.needsConsent = true;
        m_result.notes.append({u"drain-no-candidate", {after->master()->key().toString()}});
        return {};
    }

    void noteRestarts()
    {
        const ClusterPtr after = cluster();
        for (const InstanceKey &key : std::as_const(m_result.servers)) {
            const ServerPtr server = after->find(key);
            // SET PERSIST is no remedy, because MySQL applies the value only after the IO thread has started.
            if (server && hasSemiSyncSource(*after, *server) && !server->observation.past.startsWithoutReplicaSide)
                m_result.notes.append({u"drain-my-cnf", {key.toString(), replicaSideOf(server->instance)}});
            if (server && server->observation.past.startsWritable)
                m_result.notes.append({u"drain-starts-writable", {key.toString()}});
            else if (server && key == m_before->master()->key())
                m_result.notes.append({u"drain-read-only", {key.toString()}});
        }
    }

    FleetSnapshot m_fleet;
    const ClusterPtr m_before;
    const QSet<InstanceKey> &m_off;
    const QMap<InstanceKey, Phrase> m_unreliable; ///< before any change, because a forecast assumes that plans succeed
    const Policy &m_policy;
    DrainedCluster &m_result;
};

/// Whether `other` goes off with `drain`.
bool precedes(const Drain &other, const Drain &drain)
{
    return other.isInForce() && (other.id < drain.id || other.wasSafe);
}

} // namespace

QList<ConcernedCluster> concernedClusters(const DrainSelection &selection, const FleetSnapshot &fleet)
{
    const QSet<InstanceKey> selected = selectedServers(selection, fleet);
    QMap<std::pair<QString, QString>, ConcernedCluster> byTitle;
    for (const ServerPtr &server : fleet.servers) {
        const InstanceKey &key = server->key();
        const bool isUnplaced = selection.kind == DrainSelection::Kind::DataCenter && !selected.contains(key)
            && server->instance.dataCenter.isEmpty();
        const ClusterPtr home = selected.contains(key) || isUnplaced ? homeOf(fleet, fleet.clusterOf(key)) : nullptr;
        if (!home || !home->master())
            continue;
        const ClusterPtr cluster = withAliasOfCluster(fleet, home);
        ConcernedCluster &concerned = byTitle[{rules::titleOf(*cluster), cluster->name}];
        concerned.cluster = cluster;
        if (!isUnplaced)
            concerned.selected.insert(std::ranges::lower_bound(concerned.selected, key, std::less()), key);
        else if (!concerned.unplaced.isValid() || key < concerned.unplaced)
            concerned.unplaced = key;
    }
    return byTitle.values();
}

QSet<InstanceKey> serversGoingOff(const Drain &drain, const QList<Drain> &all, const FleetSnapshot &fleet)
{
    QSet<InstanceKey> off = selectedServers(drain.selection, fleet);
    for (const Drain &other : all) {
        if (other.id != drain.id && precedes(other, drain))
            off += selectedServers(other.selection, fleet);
    }
    for (const ServerPtr &server : fleet.servers) {
        if (mayBeSwitchedOff(*server))
            off << server->key();
    }
    return off;
}

bool canAcknowledgeInstead(const Server &replica, const Server &master, const Policy &policy)
{
    return replica.observation.valid() && replica.instance.replication.ioThread == ThreadState::Running
        && replica.instance.replication.lastSqlErrno == 0
        && mayAcknowledge(replica, master, *durabilityOf(master), policy);
}

bool hasSemiSyncSource(const Cluster &cluster, const Server &server)
{
    const ServerPtr source = cluster.find(server.instance.replication.master);
    return source && server.instance.semiSync.available
        && (durabilityOf(*source) || source->instance.semiSync.masterEnabled);
}

DrainedCluster forecastDrain(const ConcernedCluster &concerned, const DrainSelection &selection,
                             const QSet<InstanceKey> &off, const FleetSnapshot &fleet, const Policy &policy)
{
    const Cluster &cluster = *concerned.cluster;
    DrainedCluster result{cluster.name, rules::titleOf(cluster), concerned.selected};
    const auto isInTree = [&cluster](const InstanceKey &key) { return cluster.find(key) != nullptr; };
    if (concerned.unplaced.isValid())
        result.why = {u"drain-unknown-site", {concerned.unplaced.toString()}};
    else if (std::ranges::any_of(concerned.selected, isInTree))
        result.why = DrainForecast(asDraining(cluster, selection, off, fleet), off,
                                   unreliableServers(concerned.cluster, fleet, policy), policy, result)
                         .run();
    if (!result.why.code().isEmpty()) {
        result.state = DrainState::Blocked;
        result.changes.clear();
        result.notes.removeIf(std::not_fn(namesUnreliableServer));
        result.needsConsent = false;
    }
    std::ranges::stable_partition(result.notes, [](const Phrase &note) {
        return note.code() == u"drain-alone" || note.code() == u"drain-no-candidate"; // the worst first
    });
    return result;
}

bool isGoingOff(const BatonHost &host, const Drain &drain, const QList<Drain> &all)
{
    return isSelected(drain.selection, host) || std::ranges::any_of(all, [&](const Drain &other) {
               return precedes(other, drain) && isSelected(other.selection, host);
           });
}

Phrase obstacleInBaton(const Drain &drain, const QList<Drain> &all, const BatonHosts &baton)
{
    if (!baton.allKnowDrains)
        return {u"drain-old-node"};
    if (baton.backend && isSelected(drain.selection, *baton.backend))
        return {u"drain-backend", {baton.backend->names.first()}};
    const auto own =
        std::ranges::find_if(baton.nodes, [&](const BatonHost &one) { return isSelected(drain.selection, one); });
    const qsizetype staying = std::ranges::count_if(
        baton.nodes, [&](const BatonHost &one) { return one.responds && !isGoingOff(one, drain, all); });
    if (own == baton.nodes.cend() || (baton.isRaft ? 2 * staying > baton.nodes.size() : staying > 0))
        return {};
    return baton.isRaft ? Phrase{u"drain-quorum", {QString::number(staying), QString::number(baton.nodes.size())}}
                        : Phrase{u"drain-last-node", {own->names.first()}};
}

} // namespace baton
