// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/errantgtids.h"
#include "model/gtid/missingtransactions.h"
#include "model/membership/clusterrecord.h"
#include "model/membership/relatives.h"
#include "model/topology/clusternaming.h"
#include "model/topology/identity.h"
#include "model/topology/policy.h"
#include "model/topology/stalledreplicas.h"
#include "server/core/log.h"
#include "server/discovery/electedprimary.h"
#include "server/discovery/leftoverlink.h"
#include "server/discovery/watch.h"
#include "server/mysql/connection/localfault.h"
#include "server/mysql/servererror.h"

namespace baton {

static void count(Counters &counters, const ProbeDone &done, bool isLate)
{
    counters.count(Counter::Discoveries);
    counters.count(Counter::InstanceReadTopology);
    if (!done.result.answered)
        counters.count(Counter::DiscoveryFailures);
    if (done.result.error && done.result.error->native == kAccessDenied)
        counters.count(Counter::AccessDenied);
    if (isLate)
        counters.count(Counter::LateDiscoveries);
}

static void measure(Metrics &metrics, const ProbeDone &done, Mono dispatched, Duration poll)
{
    DiscoverySample sample;
    sample.at = done.times.wall;
    sample.key = done.key;
    sample.total = done.times.done - dispatched;
    sample.instance = done.times.done - done.times.sent;
    if (!done.result.answered)
        sample.error = done.result.error ? QString(done.result.error->message) : QStringLiteral("no response");
    count(metrics.counters, done, sample.total > poll);
    metrics.discoveries.add(std::move(sample));
}

/// The alias that a person has given the cluster, or the one that it keeps under a new master. Empty if the server's own counts.
static QString fixedAlias(const KnownServers &servers, const MetadataRules &rules, const QString &clusterName,
                          const Server &server)
{
    QString given = servers.marks().aliasOverride.value(clusterName);
    const bool isByPattern = !rules.clusterNameToAlias.isEmpty() && rules.queries.clusterAlias.isEmpty();
    if (!given.isEmpty() || !isByPattern || server.instance.replication.master.isValid())
        return given;
    const ClusterRecordPtr record = servers.state().recordWith(server.key());
    const ServerPtr master = record ? servers.find(record->master) : nullptr;
    const bool mayBeNew = master && (master->key() == server.key() ? record->epoch > 1 : !isWritableMaster(*master));
    if (!mayBeNew || aliasByPattern(rules.clusterNameToAlias, server.key().toString()).isEmpty())
        return {};
    return aliasToKeep(QList{record->master} + record->members.keys(), servers.marks().clusterAlias,
                       rules.clusterNameToAlias);
}

void Watch::handle(std::vector<ProbeDone> &all)
{
    for (ProbeDone &done : all)
        handle(done);
}

void Watch::handle(ProbeDone &done)
{
    const auto it = m_entries.find(done.key);
    if (it == m_entries.end())
        return;
    const bool known = m_servers.contains(done.key);
    Entry &entry = it->second;
    const bool adopted = !done.channel;
    if (!adopted)
        takeBack(done, entry);
    QList<Discovered> answering = std::exchange(entry.answering, {});
    const bool answered = done.result.answered;
    const Error error = done.result.error.value_or(Error{});
    // A new server that has not answered is no part of the fleet unless another one replicates from it; nor is a server that was forgotten
    // while it was being asked.
    const bool isIgnored = answered && !known && answering.isEmpty()
        && hasIgnoredUser(done.result.instance, m_options.filters.ignoreUsers);
    if (isIgnored)
        m_ignoredByUser << done.key;
    const bool wanted = known || (answered && !isIgnored) || !m_servers.replicasOf(done.key).isEmpty();
    if (learnt(done, std::exchange(entry.unjudged, std::nullopt)) && wanted
        && (known || !m_unfollowed.isForgotten(done.key, m_clock.now())) && !take(done, entry, answering, adopted))
        return drop(done.key);
    // Told after the next publication, since the caller may ask for the fleet next.
    const Result<ServerPtr> found = answered ? Result<ServerPtr>(m_servers.find(done.key)) : error;
    for (const Discovered &told : answering)
        m_settling.append([told, found] { told(found); });
    planNext(done.key, entry);
}

/// Takes a probe's connection back from its worker.
void Watch::takeBack(ProbeDone &done, Entry &entry)
{
    measure(m_metrics, done, entry.sent, m_options.pace.poll);
    entry.channel = std::move(done.channel);
    if (done.result.complete) {
        const std::lock_guard lock(m_memoriesMutex);
        m_memories.insert(done.key, entry.channel->memory);
    }
    entry.inFlight = false;
    setDeadline(done.key, entry, kNever);
    entry.lossNoticed = kNever;
    followConnection(done.key, entry);
}

/// Records what came of an attempt. False: the server is known by another key from now on, and the entry is to be dropped.
bool Watch::take(ProbeDone &done, Entry &entry, QList<Discovered> &answering, bool adopted)
{
    const ServerPtr before = m_servers.findOrStub(done.key);
    const bool answered = done.result.answered;
    noteLag(done.key, done.lag, entry);
    Server after = afterProbe(*before, std::move(done.result), done.times);
    if (answered && !adopted && entry.channel->session->lastAddress() != done.key.host)
        after.observation.address = entry.channel->session->lastAddress();
    const bool isLost = before->observation.failingSince == kNever && after.observation.failingSince != kNever;
    // This probe has not listed the replicas, so they keep their names and are known already.
    const bool keepsReplicas = !adopted && entry.channel->memory.extent == Extent::Witness
        && after.instance.replicas.isSharedWith(before->instance.replicas);
    if (keepsReplicas)
        after.instance.replicas = {};
    const QList<InstanceKey> next = answered ? refine(*before, after) : QList<InstanceKey>{};
    if (keepsReplicas)
        after.instance.replicas = before->instance.replicas;
    if (answered && !keepsKey(entry, after, answering))
        return false;
    after.observation.asksLagApart = asksLagApart(after.instance, entry);
    m_servers.record(std::move(after), adopted || entry.wasHurried || !answering.isEmpty());
    if (m_options.asks)
        follow(next);
    if (isLost)
        noteLoss(done.key, m_clock.now());
    return true;
}

/// Plans the next attempt after one has ended, or ends the watch over the server.
void Watch::planNext(const InstanceKey &key, Entry &entry)
{
    const Mono now = m_clock.now();
    if (!m_servers.contains(key) && entry.waiting.isEmpty()) {
        m_unfollowed.noteSilent(key, now + std::max<Duration>(10s, 2 * m_options.pace.poll));
        return drop(key);
    }
    // While a name is looked up, the lookup itself asks for the next attempt.
    const bool again = entry.again || (!entry.waiting.isEmpty() && !entry.awaitsName);
    if (!again && !m_options.asks)
        return drop(key);
    entry.hurried = again;
    schedule(key, entry, again ? now : dueAfter(key, entry.sent, now));
}

bool Watch::learnt(const ProbeDone &done, const std::optional<Observation> &unjudged)
{
    if (done.result.answered || !done.result.error || !isLocalFault(*done.result.error))
        return true;
    if (m_trouble.meets(done.result.error->message, m_clock.now()))
        logWarning(QStringLiteral("No server is taken for dead because of this: ") + done.result.error->message);
    const ServerPtr server = m_servers.find(done.key);
    if (!server)
        return false;
    Server after = *server;
    after.observation = unjudged.value_or(after.observation);
    if (after.observation.contact == Contact::Never) // for explain
        after.observation.errorText = done.result.error->message;
    if (unjudged || after.observation.errorText != server->observation.errorText)
        m_servers.record(std::move(after));
    return false;
}

static void findErrant(const Server &before, const ServerPtr &formerMaster, const ServerPtr &master,
                       const ServerPtr &clusterMaster, Server &after)
{
    if (after.observation.partial)
        return;
    if (master && formerMaster && formerMaster != master && formerMaster->observation.valid()
        && !formerMaster->instance.gtidErrant.isEmpty() && !after.instance.isMultiSource()) {
        after.instance.gtidErrant = errantAfterMove(before, after, *formerMaster, *master);
        return;
    }
    after.instance.gtidErrant = master ? errantGtids(before, after, *master) : QString();
    if (clusterMaster)
        after.instance.gtidErrant = errantBelow(after, *clusterMaster);
    const bool isCompared = before.observation.lastComplete != kNever && !after.instance.gtidErrant.isEmpty();
    if (isCompared && after.instance.gtidErrant != before.instance.gtidErrant)
        after.observation.wroteOwn = after.observation.lastComplete;
}

/// The part of a server's past that needs its neighbours or their names.
static void findPast(const KnownServers &servers, const Server &before, Server &after)
{
    after.observation.past.lostGtids = lostGtidsAfter(before, after, [&] {
        QList<ServerPtr> replicas;
        for (const InstanceKey &key : servers.replicasOf(after.key()))
            replicas << servers.find(key);
        return replicas;
    });
    const Replication &was = before.instance.replication;
    if (!was.masterGiven.isValid() && was.master != after.instance.replication.master)
        after.observation.discardedGtids.clear();
}

QList<InstanceKey> Watch::refine(const Server &before, Server &after)
{
    const ServerNames::Neighbours named = m_names.nameNeighbours(before, after);
    for (const ServerNames::Renaming &due : named.due)
        askAddress(due.address, due.key);
    after.instance.replicas.removeIf(
        [this](const InstanceKey &replica) { return hostMatches(m_options.filters.ignoreReplicas, replica); });
    const InstanceKey key = after.key();
    dropLeftOver(before, !m_servers.replicasOf(key).isEmpty(), m_servers.find(after.instance.replication.master),
                 m_clock.wall(), after);
    if (after.instance.group.isMember() && after.instance.group.singlePrimary
        && !after.instance.group.primary.isValid())
        after.instance.group.primary = electedPrimary(m_servers.state(), after);
    const ServerPtr master = m_servers.find(after.instance.replication.master);
    applyMetadata(m_options.metadata, m_queryResults.value(key), master, before.clusterName,
                  fixedAlias(m_servers, m_options.metadata, before.clusterName, after), after);
    const bool hasIntermediate = master && master->depth > 0;
    const ServerPtr clusterMaster =
        hasIntermediate ? m_servers.find(InstanceKey::fromString(master->clusterName).valueOr({})) : nullptr;
    findErrant(before, m_servers.find(before.instance.replication.master), master, clusterMaster, after);
    findPast(m_servers, before, after);
    if (!after.observation.partial && !after.instance.isStalled())
        after.instance.replication.stall =
            newStall(before, after, [this](const InstanceKey &one) { return m_servers.find(one); });
    QList<InstanceKey> next = neighbours(after.instance, m_options.filters);
    next.removeIf([&named](const InstanceKey &one) { return named.unsettled.contains(one); });
    after.instance.replicas.removeIf(
        [this](const InstanceKey &one) { return m_ignoredByUser.contains(one) && !m_servers.contains(one); });
    after.instance.replicas = withoutWrongGuesses(after.instance.replicas,
                                                  [this](const InstanceKey &one) { return m_servers.contains(one); });
    return next;
}

void Watch::handle(QueryResultsNote &note)
{
    const ServerPtr server = m_servers.find(note.key);
    if (!server)
        return;
    if (const auto it = m_entries.find(note.key); it != m_entries.end())
        it->second.lagPlace.wasAskedApart(note.results.lagAnswered, m_clock.now());
    if (!server->observation.asksLagApart) // its probes tell
        note.results.lagSeconds = m_queryResults.value(note.key).lagSeconds;
    const bool news = !(m_queryResults.value(note.key) == note.results);
    m_queryResults.insert(note.key, note.results);
    if (!news)
        return;
    Server changed = *server;
    applyMetadata(m_options.metadata, note.results, m_servers.find(changed.instance.replication.master),
                  changed.clusterName, fixedAlias(m_servers, m_options.metadata, changed.clusterName, changed),
                  changed);
    m_servers.record(std::move(changed));
}

/// Begins to watch neighbours. One that has not answered is left alone for a while, however many servers refer to it.
void Watch::follow(const QList<InstanceKey> &keys)
{
    const Mono now = m_clock.now();
    for (const InstanceKey &key : keys) {
        if (!m_unfollowed.has(key, now))
            ensure(key, now);
    }
}

/// Asks at a further address of the server `key`, to see whether it still leads there.
void Watch::askAddress(const InstanceKey &address, const InstanceKey &key)
{
    const Mono now = m_clock.now();
    if (m_options.asks && !m_unfollowed.isForgotten(key, now))
        ensure(address, now);
}

/// Carries out what the server's names are found to be. False: it is known by another key, whose entry has the callers that waited.
bool Watch::keepsKey(Entry &entry, Server &after, QList<Discovered> &answering)
{
    const ServerNames::Identity identity = m_names.identify(after);
    if (!identity.trouble.isEmpty())
        after.observation.troubles << identity.trouble;
    for (const ServerNames::Renaming &renaming : identity.renamed) {
        m_queryResults.remove(renaming.address);
        tellRenamed(renaming.address, renaming.key);
        if (renaming.key == after.key())
            absorb(renaming.address, entry);
    }
    if (identity.isOpen) { // callers are answered once it is known what the server is to be called
        entry.awaitsName = entry.awaitsName || entry.waiting.isEmpty();
        entry.waiting.append(std::exchange(answering, {}));
    }
    if (identity.key == after.key())
        return true;
    handOver(entry, identity.key, answering);
    return false;
}

void Watch::tellRenamed(const InstanceKey &address, const InstanceKey &key)
{
    for (FleetListener *listener : std::as_const(m_listeners))
        listener->renamed(address, key);
}

/// Ends the entry of another address of the same server, unless a worker has it. Its callers get this entry's next answer.
void Watch::absorb(const InstanceKey &address, Entry &entry)
{
    const auto other = m_entries.find(address);
    if (other == m_entries.end() || other->second.inFlight)
        return;
    entry.waiting.append(std::exchange(other->second.waiting, {}));
    drop(address);
}

/// Callers that wait for this entry's answer get it from the entry that stays.
void Watch::handOver(Entry &entry, const InstanceKey &to, QList<Discovered> &answering)
{
    const Mono now = m_clock.now();
    Entry &staying = ensure(to, now);
    staying.waiting.append(std::exchange(entry.waiting, {}));
    if (!staying.waiting.isEmpty() && !staying.inFlight)
        schedule(to, staying, now);
    for (const Discovered &told : std::exchange(answering, {}))
        m_settling.append([told, found = m_servers.find(to)] { told(found); });
}

void Watch::noteLag(const InstanceKey &key, const LagAnswer &lag, Entry &entry)
{
    entry.lagPlace.wentAlong(lag.kind, m_clock.now());
    if (lag.kind == LagAnswer::Kind::Answered)
        m_queryResults[key].lagSeconds = lag.seconds;
}

bool Watch::asksLagApart(const Instance &instance, const Entry &entry) const
{
    return m_lagQuery.isSet() && instance.isReplica()
        && (entry.lagPlace.isApart() || m_lagQuery.alongFor(instance.version).isEmpty());
}

void Watch::followConnection(const InstanceKey &key, Entry &entry)
{
    const ProbeSession &session = *entry.channel->session;
    const auto next = entry.connection.returned(session.opened());
    if (next == WatchedConnection::Next::Watch) {
        m_network->watch(key, session);
        if (session.opened() && m_trouble.connected(m_clock.now()))
            logInfo(QStringLiteral("Servers can be reached from here again."));
    }
    if (next == WatchedConnection::Next::Lost)
        m_mail.post(ConnectionLost{key});
}

} // namespace baton
