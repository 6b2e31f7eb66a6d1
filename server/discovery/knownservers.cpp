// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/knownservers.h"

#include "model/planning/completehistory.h"
#include "model/topology/stalledreplicas.h"
#include "server/core/log.h"

namespace baton {

/// Once for each reason: a server that lives and does not let Baton in is no outage, but a mistake somewhere.
static void tellRefusal(const ServerPtr &before, const Observation &seen)
{
    if (seen.contact == Contact::Alive && (!before || before->observation.errorText != seen.errorText))
        logWarning(seen.errorText);
}

static void tellTroubles(const ServerPtr &before, const Server &server)
{
    for (const QString &trouble : std::as_const(server.observation.troubles)) {
        if (!before || !before->observation.troubles.contains(trouble))
            logWarning(QStringLiteral("%1: %2").arg(server.key().toString(), trouble));
    }
    for (const QString &question : std::as_const(server.instance.refused)) {
        if (!before || !before->instance.refused.contains(question))
            logWarning(QStringLiteral("%1 refuses a query: %2").arg(server.key().toString(), question));
    }
    if (server.instance.isStalled() && before
        && before->instance.replication.stall != server.instance.replication.stall)
        logWarning(describeStall(server.instance));
    if (const Status kept = checkKeepsGtids(server); !kept.ok() && before && checkKeepsGtids(*before).ok())
        logError(kept.error().message + u'.');
    tellRefusal(before, server.observation);
}

KnownServers::KnownServers(const Clock &clock, std::function<void(const InstanceKey &)> becameMaster,
                           std::shared_ptr<AddressBook> addresses)
    : m_clock(clock)
    , m_becameMaster(std::move(becameMaster))
    , m_addresses(std::move(addresses))
    , m_published(std::make_shared<const FleetSnapshot>())
{
}

ServerPtr KnownServers::findOrStub(const InstanceKey &key) const
{
    if (ServerPtr known = m_state.find(key))
        return known;
    Server stub;
    stub.instance.key = key;
    return std::make_shared<const Server>(std::move(stub));
}

void KnownServers::record(Server server, bool urgent)
{
    const InstanceKey key = server.key();
    const ServerPtr before = m_state.find(key);
    const bool news = urgent || (before && isUrgentNews(*before, server)) || urgencyOf(key).troubleSince != kNever;
    m_publishing.changed(news, m_clock.now());
    tellTroubles(before, server);
    if (const ServerIdentity identity = ServerIdentity::of(server.instance); !before
        || before->observation.address != server.observation.address
        || ServerIdentity::of(before->instance) != identity)
        m_addresses->note(key, server.observation.address, identity);
    if (const Duration unit = AddressBook::kRoundTripUnit;
        !before || before->observation.roundTrip / unit != server.observation.roundTrip / unit)
        m_addresses->noteRoundTrip(key, server.observation.roundTrip);
    place(key, before ? before->instance.replication.master : InstanceKey{}, server.instance.replication.master);
    if (server.observation.failingSince == kNever)
        m_failing.remove(key);
    else
        m_failing.insert(key);
    if (server.instance.replication.hasFilters)
        m_filtering.insert(key);
    else
        m_filtering.remove(key);
    m_state.put(std::move(server), news);
}

void KnownServers::place(const InstanceKey &key, const InstanceKey &formerMaster, const InstanceKey &master)
{
    if (formerMaster == master)
        return;
    detach(key, formerMaster);
    if (!master.isValid())
        return;
    QSet<InstanceKey> &replicas = m_replicasOf[master];
    const bool first = replicas.isEmpty();
    replicas.insert(key);
    if (first)
        m_becameMaster(master);
}

void KnownServers::detach(const InstanceKey &key, const InstanceKey &master)
{
    const auto replicas = m_replicasOf.find(master);
    if (replicas != m_replicasOf.end() && replicas->remove(key) && replicas->isEmpty())
        m_replicasOf.erase(replicas);
}

void KnownServers::remove(const InstanceKey &key)
{
    if (const ServerPtr server = m_state.find(key))
        detach(key, server->instance.replication.master);
    m_state.remove(key);
    m_addresses->remove(key);
    m_failing.remove(key);
    m_filtering.remove(key);
}

void KnownServers::setMarks(FleetMarks marks)
{
    m_marks = marks;
    m_state.setMarks(std::move(marks));
}

QSet<InstanceKey> KnownServers::concernedBy(const InstanceKey &master) const
{
    QSet<InstanceKey> keys = replicasOf(master);
    const ClusterPtr cluster = keys.isEmpty() ? nullptr : m_published->clusterOf(master);
    if (cluster) {
        for (const ServerPtr &server : cluster->servers)
            keys.insert(server->key());
        for (const QString &former : cluster->formerNames)
            keys.insert(InstanceKey::parse(former).valueOr(master));
        keys.remove(master);
    }
    return keys;
}

Urgency KnownServers::urgencyOf(const InstanceKey &key) const
{
    Urgency urgency;
    urgency.hasReplicas = m_replicasOf.contains(key);
    urgency.masters = m_replicasOf.size();
    const ServerPtr server = m_state.find(key);
    if (!server)
        return urgency;
    const auto failing = [](const ServerPtr &one) { return one->observation.failingSince; };
    urgency.failing = failing(server) != kNever;
    urgency.crowd = m_crowd;
    urgency.roundTrip = server->observation.roundTrip;
    if (urgency.roundTrip == Duration::zero()) // after a start, only the stored latency tells the distance
        urgency.roundTrip = std::min<Duration>(server->observation.latency, 500ms);
    urgency.demoted = isLostInRecovery(server->marks);
    if (urgency.hasReplicas && urgency.failing)
        urgency.troubleSince = failing(server);
    const ServerPtr master = m_failing.isEmpty() ? nullptr : m_state.find(server->instance.replication.master);
    if (master && failing(master) != kNever)
        urgency.troubleSince = std::max(urgency.troubleSince, failing(master));
    return urgency;
}

void KnownServers::countCrowd()
{
    m_crowd = 0;
    for (const InstanceKey &key : m_failing) {
        if (const auto replicas = m_replicasOf.constFind(key); replicas != m_replicasOf.cend())
            m_crowd += 1 + replicas->size();
    }
}

bool KnownServers::isPublicationDue(Mono now)
{
    if (m_state.dirty() && !m_publishing.next()) // a server was removed or marked
        m_publishing.changed(true, now);
    return m_publishing.due(now);
}

FleetState::Commit KnownServers::commit(QHash<InstanceKey, InstanceKey> addresses)
{
    m_state.setAddresses(std::move(addresses));
    FleetState::Commit commit = m_state.commit();
    m_published = commit.fleet;
    return commit;
}

} // namespace baton
