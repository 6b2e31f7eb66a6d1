// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/replacement.h"

#include "model/planning/failover/deadmaster.h"
#include "model/topology/fleetquestions.h"

#include <algorithm>
#include <functional>

namespace baton {

namespace {

bool isCandidate(const Server &server)
{
    return server.marks.promotionRule <= PromotionRule::Prefer;
}

bool samePlace(const Server &server, const Server *other)
{
    return other && server.instance.dataCenter == other->instance.dataCenter
        && server.instance.physicalEnvironment == other->instance.physicalEnvironment;
}

/// Whether the policy lets a server in this data centre and region take over from `dead`.
bool placeAllowed(const Server &server, const Server *dead, const Policy &policy)
{
    const QString dataCenter = dead ? dead->instance.dataCenter : QString();
    const QString region = dead ? dead->instance.region : QString();
    return (!policy.preventCrossDataCenter || server.instance.dataCenter == dataCenter)
        && (!policy.preventCrossRegion || server.instance.region == region);
}

bool canTakeOver(const Server &server, const Server &promoted, const Policy &policy)
{
    const Instance &instance = server.instance;
    return server.observation.valid() && instance.logBin && instance.logReplicaUpdates && !instance.isBinlogServer()
        && server.marks.promotionRule != PromotionRule::MustNot
        && !hostMatches(policy.promotionIgnoreHosts, server.key()) && instance.replication.master == promoted.key()
        && canReplicateFrom(promoted, server, policy).ok();
}

/// Chooses between a promoted server and its replicas.
class Choice
{
public:
    Choice(const Cluster &cluster, const Server *dead, const Server &promoted, const Policy &policy)
        : m_dead(dead)
        , m_promoted(promoted)
        , m_policy(policy)
    {
        for (const ServerPtr &server : cluster.servers) {
            if ((!dead || server->key() != dead->key()) && canTakeOver(*server, promoted, policy)
                && placeAllowed(*server, dead, policy))
                m_able << server;
        }
        std::stable_sort(m_able.begin(), m_able.end(), [](const ServerPtr &a, const ServerPtr &b) {
            if (a->marks.promotionRule != b->marks.promotionRule)
                return a->marks.promotionRule < b->marks.promotionRule;
            return b->key() < a->key();
        });
    }

    /// Null when the promoted server stays.
    ServerPtr best() const
    {
        const bool preferred = isCandidate(m_promoted);
        const bool allowed = placeAllowed(m_promoted, m_dead, m_policy);
        if (preferred && samePlace(m_promoted, m_dead))
            return nullptr;
        if (const ServerPtr found = first(isCandidate, [this](const Server &s) { return samePlace(s, m_dead); }))
            return found;
        if (preferred && allowed)
            return nullptr;
        if (const ServerPtr found = nearest(isCandidate))
            return found;
        if (allowed && m_promoted.marks.promotionRule != PromotionRule::PreferNot)
            return nullptr;
        const auto neutral = [](const Server &s) { return s.marks.promotionRule == PromotionRule::Neutral; };
        if (const ServerPtr found = first(neutral, [this](const Server &s) { return samePlace(s, m_dead); }))
            return found;
        return nearest(neutral);
    }

private:
    using Condition = std::function<bool(const Server &)>;

    ServerPtr first(const Condition &wanted, const Condition &place) const
    {
        const auto found = std::find_if(m_able.begin(), m_able.end(),
                                        [&](const ServerPtr &server) { return wanted(*server) && place(*server); });
        return found == m_able.end() ? nullptr : *found;
    }
    /// The first wanted server in the same place as the promoted one, else in any place.
    ServerPtr nearest(const Condition &wanted) const
    {
        if (const ServerPtr found = first(wanted, [this](const Server &s) { return samePlace(s, &m_promoted); }))
            return found;
        return first(wanted, [](const Server &) { return true; });
    }

    const Server *m_dead;
    const Server &m_promoted;
    const Policy &m_policy;
    QList<ServerPtr> m_able; ///< best first
};

} // namespace

Result<ServerPtr> candidateReplica(const FleetSnapshot &fleet, const InstanceKey &master, const Policy &policy)
{
    const ClusterPtr cluster = fleet.clusterOf(master);
    const QList<Candidate> ranked = cluster ? rankCandidates(*cluster, master, policy) : QList<Candidate>();
    if (ranked.isEmpty())
        return Error{ErrorCode::NotFound, Phrase(u"No replicas found for %1").arg(master.toString())};
    if (ranked.first().eligible)
        return ranked.first().server;
    Phrases reasons;
    for (const Candidate &candidate : ranked)
        reasons << Phrase(u"%1: %2").arg(candidate.server->key().toString(), candidate.why);
    return Error{ErrorCode::NotFound,
                 Phrase(u"No replica of %1 may be promoted. %2").arg(master.toString(), reasons.join(u"; "))};
}

Result<ServerPtr> suggestReplacement(const FleetSnapshot &fleet, const InstanceKey &dead, const InstanceKey &promoted,
                                     const Policy &policy)
{
    const ServerPtr server = fleet.find(promoted);
    const ClusterPtr cluster = fleet.clusterOf(promoted);
    if (!server || !cluster)
        return Error{ErrorCode::NotFound, Phrase(u"Instance not found: %1").arg(promoted.toString())};
    const ServerPtr failed = fleet.find(dead);
    const ServerPtr better = Choice(*cluster, failed.get(), *server, policy).best();
    return better ? better : server;
}

} // namespace baton
