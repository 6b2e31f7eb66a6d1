// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/watch.h"

#include "server/core/log.h"

namespace baton {

void Watch::dispatchDue(Mono now)
{
    constexpr size_t kMostTogether = 128;
    std::vector<ProbeOrder> together;
    while (!m_due.empty() && m_due.begin()->first <= now) {
        const InstanceKey key = m_due.begin()->second;
        m_due.erase(m_due.begin());
        const auto it = m_entries.find(key);
        if (it == m_entries.end() || it->second.inFlight)
            continue;
        if (!mayAskWithOthers(key, it->second)) {
            dispatch(key, it->second, now);
            continue;
        }
        if (now < m_routinePause.end()) {
            schedule(key, it->second, m_routinePause.end());
            continue;
        }
        together.push_back(begin(key, it->second, now));
        if (together.size() == kMostTogether)
            m_workers.askTogether(std::exchange(together, {}));
    }
    if (!together.empty())
        m_workers.askTogether(std::move(together));
}

/// Only servers that are connected and not urgent. Binlog servers take one statement at a time, so each server is asked alone when these
/// are looked for.
bool Watch::mayAskWithOthers(const InstanceKey &key, const Entry &entry) const
{
    const Urgency urgency = m_servers.urgencyOf(key);
    const bool lacksSpare = urgency.hasReplicas && entry.channel->spare.isWanted(m_clock.now());
    return !lacksSpare && !areFiltersDue(key, entry) && !entry.hurried && entry.waiting.isEmpty()
        && entry.statement.isEmpty() && !entry.relink && !m_options.questions.maxScale && entry.channel->link
        && entry.channel->link->isOpen() && entry.channel->unanswered == 0 && urgency.troubleSince == kNever
        && !urgency.failing;
}

/// Once a minute for a master, if one of its replicas has replication filters.
bool Watch::areFiltersDue(const InstanceKey &key, const Entry &entry) const
{
    return (entry.askedFilters == kNever || m_clock.now() - entry.askedFilters >= 1min)
        && m_servers.hasReplicaWithFilters(key);
}

/// True for a server that did not answer last time, unless a failover may depend on it or a caller waits for its answer. In a large
/// outage, the unreachable replicas of unreachable masters wait there too: they would take all threads from other failovers.
bool Watch::waitsInSlowLane(const InstanceKey &key, const Entry &entry) const
{
    const Urgency urgency = m_servers.urgencyOf(key);
    const bool mayWait = urgency.troubleSince == kNever || urgency.crowd > m_options.mostWorkers / 2;
    return urgency.failing && !urgency.hasReplicas && mayWait && !urgency.demoted && entry.answering.isEmpty();
}

/// Lends the server's connection to a worker, and starts the deadline.
ProbeOrder Watch::begin(const InstanceKey &key, Entry &entry, Mono now)
{
    m_due.erase({entry.due, key});
    if (std::exchange(entry.relink, false))
        giveChannel(key, entry);
    const ServerPtr known = m_servers.findOrStub(key);
    const Urgency urgency = m_servers.urgencyOf(key);
    const bool isRequested = !entry.waiting.isEmpty() || (entry.hurried && urgency.troubleSince == kNever);
    entry.channel->memory.extent = extentFor(urgency, *known, isRequested ? Duration::max() : now - entry.askedWhole);
    if (entry.channel->memory.extent == Extent::Whole)
        entry.askedWhole = now;
    entry.inFlight = true;
    entry.again = false;
    entry.wasHurried = std::exchange(entry.hurried, false);
    entry.awaitsName = false;
    entry.lives = false;
    entry.sent = now;
    setDeadline(key, entry, now + deadlineFor(urgency, m_options.pace));
    entry.answering.append(std::exchange(entry.waiting, {}));
    entry.begun->store(0);
    entry.isNeeded->store(false);
    ProbeOrder order;
    order.key = key;
    order.channel = std::exchange(entry.channel, nullptr);
    order.before = known;
    order.lossNoticed = entry.lossNoticed;
    order.hasReplicas = urgency.hasReplicas;
    order.readsFilters = urgency.troubleSince == kNever && areFiltersDue(key, entry);
    if (order.readsFilters)
        entry.askedFilters = now;
    order.statement = std::exchange(entry.statement, {});
    order.begun = entry.begun;
    order.lag = lagQueryFor(key, entry);
    order.isNeeded = entry.isNeeded;
    return order;
}

QString Watch::lagQueryFor(const InstanceKey &key, const Entry &entry) const
{
    const ServerPtr server = m_lagQuery.isSet() ? m_servers.find(key) : nullptr;
    if (!server || entry.lagPlace.isApart() || !isLagWanted(*server, m_servers.urgencyOf(key), m_clock.now()))
        return {};
    return m_lagQuery.alongFor(server->instance.version);
}

void Watch::dispatch(const InstanceKey &key, Entry &entry, Mono now)
{
    ProbeOrder order = begin(key, entry, now);
    const bool slow = waitsInSlowLane(key, entry);
    m_workers.ask(std::move(order), slow ? ProbeWorkers::Lane::Slow : ProbeWorkers::Lane::Normal);
}

/// Sent by a worker before its attempt ends. Recorded only for a server that has missed its deadline.
void Watch::handle(DiagnosisNote &note)
{
    const auto it = m_entries.find(note.key);
    if (it == m_entries.end() || !it->second.inFlight)
        return;
    Entry &entry = it->second;
    entry.lives = note.lives;
    if (note.lives) // whatever else it is asked may hang again
        setDeadline(note.key, entry, note.at + deadlineFor(m_servers.urgencyOf(note.key), m_options.pace));
    const ServerPtr server = m_servers.find(note.key);
    if (server && server->observation.contact == Contact::Hanging)
        m_servers.record(afterDiagnosis(*server, note));
}

void Watch::handle(ConnectionLost &lost)
{
    const auto it = m_entries.find(lost.key);
    if (it == m_entries.end() || !it->second.connection.ended(it->second.inFlight))
        return;
    const Mono now = m_clock.now();
    it->second.lossNoticed = now;
    dispatch(lost.key, it->second, now);
    alarm(lost.key, now);
}

/// A server that is being asked is asked once more: its question may have been sent before the event that this call is about.
void Watch::askAtOnce(const InstanceKey &key, Entry &entry, Mono now)
{
    (entry.inFlight ? entry.again : entry.hurried) = true;
    entry.isNeeded->store(true);
    if (!entry.inFlight)
        schedule(key, entry, now);
}

/// Once for each loss: what orchestrator calls an emergent reading of a topology.
void Watch::noteLoss(const InstanceKey &key, Mono now)
{
    const qsizetype replicas = m_servers.replicasOf(key).size();
    if (replicas > 0)
        logInfo(QStringLiteral("%1 does not respond: asking it and its %2 again, at once and often.")
                    .arg(key.toString(),
                         replicas == 1 ? QStringLiteral("replica") : QStringLiteral("%1 replicas").arg(replicas)));
    alarm(key, now);
}

/// A server that others replicate from may be in trouble: its whole cluster is asked at once.
void Watch::alarm(const InstanceKey &master, Mono now)
{
    const QSet<InstanceKey> concerned = m_servers.concernedBy(master);
    if (!concerned.isEmpty() && isLargeFleet(qsizetype(m_entries.size())))
        m_routinePause.begin();
    for (const InstanceKey &key : concerned) {
        if (const auto it = m_entries.find(key); it != m_entries.end())
            askAtOnce(key, it->second, now);
    }
}

void Watch::checkDeadlines(Mono now)
{
    while (!m_deadlines.empty() && m_deadlines.begin()->first <= now) {
        const InstanceKey key = m_deadlines.begin()->second;
        Entry &entry = m_entries.at(key);
        // The deadline counts from when the server is asked, not from when its probe began to wait for a worker.
        const Duration begun(entry.begun->load());
        const Mono ends =
            (begun == Duration::zero() ? now : Mono(begun)) + deadlineFor(m_servers.urgencyOf(key), m_options.pace);
        setDeadline(key, entry, ends > now ? ends : kNever);
        if (ends > now)
            continue;
        // The worker is freed and tries once more on a new connection: an old one may be dead where the server is not.
        entry.cancel();
        if (entry.lives)
            continue;
        const ServerPtr server = m_servers.find(key);
        if (!server)
            continue;
        const bool wasFailing = server->observation.failingSince != kNever;
        if (!wasFailing)
            entry.unjudged = server->observation;
        m_servers.record(afterMissedDeadline(*server, Mono(begun), now));
        if (!wasFailing)
            noteLoss(key, now);
    }
}

/// For a server that has got its first replica.
void Watch::askAsMaster(const InstanceKey &key)
{
    if (const auto it = m_entries.find(key); it != m_entries.end() && !it->second.inFlight)
        schedule(key, it->second, std::min(it->second.due, m_clock.now() + m_options.pace.masterPoll));
}

Mono Watch::dueAfter(const InstanceKey &key, Mono sent, Mono now)
{
    const Duration pause = pauseBetween(m_servers.urgencyOf(key), m_options.pace, now);
    // Urgent servers are not rounded to a beat, and pause after each answer.
    if (pause < std::min(m_options.pace.masterPoll, m_options.pace.poll))
        return now + pause;
    // Counted from the question: otherwise the time that answers take would make every pause longer.
    const Mono from = std::max(sent, now - 50ms);
    // A cluster's servers share their master, their snapshot and pages of the backend, so probing them together is cheaper.
    if (const ServerPtr server = isLargeFleet(qsizetype(m_entries.size())) ? m_servers.find(key) : nullptr;
        server && !server->clusterName.isEmpty() && server->observation.valid())
        return nextAtPhase(from, pause, m_options.pace.poll, qHash(server->clusterName));
    return nearestBeat(from + jittered(pause, qHash(key, ++m_rounds)), m_options.pace.poll);
}

} // namespace baton
