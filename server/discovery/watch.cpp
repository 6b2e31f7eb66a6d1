// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/watch.h"

#include "model/topology/policy.h"
#include "server/core/log.h"
#include "server/core/process.h"

namespace baton {

namespace {

constexpr Duration kTick = 250ms;
/// A round of the loop that comes later than this was delayed by more than a busy machine: the process was suspended.
constexpr Duration kSuspendedAfter = 2s;

} // namespace

Watch::Watch(const Clock &clock, WatchOptions options, HostnameResolver &names, Metrics &metrics,
             const ProbeNetwork::Make &network, std::shared_ptr<AddressBook> addresses)
    : m_clock(clock)
    , m_options(std::move(options))
    , m_lagQuery(m_options.metadata.queries.lag)
    , m_metrics(metrics)
    , m_fleet(std::make_shared<const FleetSnapshot>())
    , m_servers(
          clock, [this](const InstanceKey &key) { askAsMaster(key); }, std::move(addresses))
    , m_names(
          names, m_servers, [this](const InstanceKey &key) { m_mail.post(ProbeRequest{{key}}); },
          m_options.everyAddressIsAServer)
    , m_network(network([this](const InstanceKey &key) { m_mail.post(ConnectionLost{key}); }))
    , m_workers(clock, m_options.mostWorkers,
                {[this](std::vector<ProbeDone> all) { m_mail.post(std::move(all)); },
                 [this](DiagnosisNote note) { m_mail.post(std::move(note)); }})
{
}

Watch::~Watch()
{
    stop();
}

void Watch::start(const QList<Server> &history)
{
    const Mono now = m_clock.now();
    m_lastRound = now.time_since_epoch().count();
    m_voidBefore = now.time_since_epoch().count();
    for (qsizetype i = 0; i < history.size(); ++i) {
        m_servers.record(history.at(i));
        if (m_options.asks)
            ensure(history.at(i).key(), now + firstPause(i, history.size(), m_options.pace));
    }
    m_thread = std::thread([this] { run(); });
}

void Watch::stop()
{
    m_mail.close();
    if (m_thread.joinable())
        m_thread.join();
    for (auto &[key, entry] : m_entries) {
        if (entry.inFlight)
            entry.cancel();
    }
    m_workers.stop();
    for (const auto &[key, entry] : m_entries)
        m_network->unwatch(key);
    m_entries.clear();
}

void Watch::discover(const InstanceKey &key, Discovered done)
{
    m_mail.post(DiscoverRequest{key, std::move(done)});
}

void Watch::awaitSeen(const QList<InstanceKey> &keys, Mono since)
{
    const auto isOld = [&](const InstanceKey &key) {
        const ServerPtr server = fleet()->find(key);
        return !server || server->observation.lastSent < since;
    };
    // Servers that do not answer are not waited for.
    const auto isAwaited = [&](const InstanceKey &key) {
        const ServerPtr server = fleet()->find(key);
        return server && server->observation.contact == Contact::Answered && isOld(key);
    };
    QList<InstanceKey> missing = keys;
    missing.removeIf([&](const InstanceKey &key) { return !isOld(key); });
    if (missing.isEmpty())
        return;
    probeSoon(missing);
    std::unique_lock lock(m_publishing);
    m_published.wait_for(lock, 1s, [&] { return std::none_of(missing.cbegin(), missing.cend(), isAwaited); });
}

bool Watch::awaitRound(Duration patience)
{
    const Mono asked = m_clock.now();
    const auto until = std::chrono::steady_clock::now() + patience;
    const auto rounds = std::make_shared<Mailbox<Mono>>(); // the watch may answer after this call has given up
    // A round that is under way takes the request, too, but has looked for a suspension before it.
    while (m_mail.post(SettleRequest{[this, rounds] { rounds->post(lastRound()); }})) {
        const std::optional<Mono> begun = rounds->take(until);
        if (!begun || *begun >= asked)
            return begun.has_value();
    }
    return false;
}

ProbeMemory Watch::recall(const InstanceKey &key) const
{
    const std::lock_guard lock(m_memoriesMutex);
    return m_memories.value(key);
}

void Watch::probeSoon(const QList<InstanceKey> &keys)
{
    m_mail.post(ProbeRequest{keys});
}

void Watch::sendWithProbe(const InstanceKey &key, const QString &statement)
{
    m_mail.post(ProbeRequest{{key}, statement});
}

void Watch::tickNow()
{
    settle([this] { m_nextTick = kNever; });
}

void Watch::seed(const QList<InstanceKey> &keys)
{
    m_mail.post(SeedRequest{keys});
}

void Watch::noteQueryResults(const InstanceKey &key, const CustomQueryResults &results)
{
    m_mail.post(QueryResultsNote{key, results});
}

void Watch::forget(const InstanceKey &key)
{
    m_mail.post(ForgetRequest{key});
}

void Watch::reconfigure(WatchOptions options)
{
    m_mail.post(std::move(options));
}

void Watch::setMarks(FleetMarks marks)
{
    m_mail.post(std::move(marks));
}

void Watch::show(const QList<Server> &recorded)
{
    m_mail.post(RecordsNote{recorded});
}

void Watch::settle(std::function<void()> done)
{
    m_mail.post(SettleRequest{std::move(done)});
}

void Watch::adopt(const InstanceKey &key, const ProbeResult &result, const AttemptTimes &times)
{
    m_mail.post(ProbeDone{key, nullptr, result, times});
}

void Watch::noteLastSeen(const InstanceKey &key, const LastSeen &seen)
{
    m_mail.post(LastSeenNote{key, seen});
}

void Watch::noteStart(const InstanceKey &key, bool ServerPast::*fact, bool value)
{
    m_mail.post(StartNote{key, fact, value});
}

void Watch::noteWriting(const InstanceKey &key, const WriteTrouble &trouble)
{
    m_mail.post(WritingNote{key, trouble});
}

void Watch::noteReceiverTest(const InstanceKey &replica, Mono restarted, bool wasConnected)
{
    m_mail.post(ReceiverTestNote{replica, restarted, wasConnected});
}

void Watch::noteFailedReceiverTest(const InstanceKey &replica, Mono until)
{
    m_mail.post(ReceiverTestNote{replica, until, std::nullopt});
}

void Watch::run()
{
    nameThread("watch");
    while (!m_mail.closed()) {
        const Mono before = m_clock.now();
        const Duration wait = std::max(Duration::zero(), nextWake(before) - before);
        auto mail = m_mail.take(std::chrono::steady_clock::now() + wait);
        const Mono now = m_clock.now();
        noticeSuspension(now);
        while (mail) {
            std::visit([this](auto &message) { handle(message); }, *mail);
            mail = m_mail.tryTake();
        }
        checkDeadlines(now);
        m_servers.countCrowd();
        if (m_servers.published()->version == 0) // the first logins look up their clusters
            publish(now);
        dispatchDue(now);
        if (m_servers.isPublicationDue(now) || !m_settling.isEmpty())
            publish(m_clock.now());
        for (const auto &done : std::exchange(m_settling, {}))
            done();
        if (now >= m_nextTick) {
            m_nextTick = now + kTick;
            measureQueue(now);
            for (FleetListener *listener : std::as_const(m_listeners))
                listener->tick(m_fleet.get(), voidBefore(), now);
            ++m_metrics.rounds.analysis;
        }
    }
}

void Watch::noticeSuspension(Mono now)
{
    const Duration gap = now - lastRound();
    m_lastRound = now.time_since_epoch().count();
    if (gap < kSuspendedAfter)
        return;
    logWarning(
        QStringLiteral("Baton was suspended or starved for %1; all evidence is gathered again.").arg(toHumanText(gap)));
    m_voidBefore = now.time_since_epoch().count();
    for (auto &[key, entry] : m_entries) {
        if (entry.deadline != kNever)
            setDeadline(key, entry, now + deadlineFor(m_servers.urgencyOf(key), m_options.pace));
        const ServerPtr server = m_servers.find(key);
        if (server && server->observation.failingSince != kNever) {
            Server restarted = *server;
            restarted.observation.failingSince = now;
            m_servers.record(std::move(restarted));
        }
    }
}

void Watch::measureQueue(Mono now)
{
    if (now < m_nextMeasure)
        return;
    m_nextMeasure = now + 1s;
    m_metrics.queue.add({m_clock.wall(), m_workers.active(), m_workers.queued()});
    m_unfollowed.tidy(now);
}

void Watch::publish(Mono now)
{
    if (!m_servers.isChanged())
        return;
    const FleetState::Commit commit = m_servers.commit(m_names.addresses());
    {
        const std::lock_guard lock(m_publishing);
        m_fleet.set(commit.fleet);
    }
    m_newsCount += commit.news.isEmpty() ? 0 : 1;
    for (FleetListener *listener : std::as_const(m_listeners))
        listener->fleetChanged(commit.fleet, commit.changedClusters, commit.news, voidBefore(), now);
    m_published.notify_all();
    m_servers.notePublication(now, m_clock.now());
}

Mono Watch::nextWake(Mono now) const
{
    Mono next = std::max(m_nextTick, now);
    if (!m_due.empty())
        next = std::min(next, m_due.begin()->first);
    if (!m_deadlines.empty())
        next = std::min(next, m_deadlines.begin()->first);
    next = std::min(next, m_servers.nextPublication().value_or(next));
    return std::min(next, now + kTick);
}

Watch::Entry &Watch::ensure(const InstanceKey &key, Mono due)
{
    const auto it = m_entries.find(key);
    if (it != m_entries.end())
        return it->second;
    Entry &entry = m_entries[key];
    giveChannel(key, entry);
    schedule(key, entry, due);
    return entry;
}

void Watch::giveChannel(const InstanceKey &key, Entry &entry)
{
    LinkOptions link = m_options.link;
    link.addressBook = m_servers.addressBook();
    entry.channel = std::make_shared<ProbeChannel>(*m_network, key, link, m_options.questions);
    entry.cancel = entry.channel->session->canceller();
}

void Watch::schedule(const InstanceKey &key, Entry &entry, Mono due)
{
    m_due.erase({entry.due, key});
    entry.due = due;
    m_due.insert({due, key});
}

void Watch::setDeadline(const InstanceKey &key, Entry &entry, Mono deadline)
{
    m_deadlines.erase({entry.deadline, key});
    entry.deadline = deadline;
    if (deadline != kNever)
        m_deadlines.insert({deadline, key});
}

/// Ends the watch over a server that no worker is asking.
void Watch::drop(const InstanceKey &key)
{
    const auto it = m_entries.find(key);
    m_network->unwatch(key);
    m_due.erase({it->second.due, key});
    setDeadline(key, it->second, kNever);
    m_entries.erase(it);
    const std::lock_guard lock(m_memoriesMutex);
    m_memories.remove(key);
}

void Watch::handle(DiscoverRequest &request)
{
    HostnameResolver::Found found = m_names.resolve(request.key, [this, request] { m_mail.post(request); });
    // The name of a Kubernetes service or a proxy leads to another server once the first one has died.
    if (const ServerPtr led = m_servers.find(found.key);
        led && led->observation.failingSince != kNever && m_names.addresses().contains(request.key))
        found = {request.key, true};
    if (found.due)
        askAddress(request.key, found.key);
    if (!found.settled)
        return; // the lookup posts it again
    if (const InstanceKey address = std::exchange(request.key, found.key); address != found.key)
        tellRenamed(address, found.key); // the store may have it by its address
    if (hostMatches(m_options.filters.ignore, request.key)) {
        request.done(Error{
            ErrorCode::Forbidden,
            QStringLiteral("%1 matches DiscoveryIgnoreHostnameFilters and is never probed").arg(request.key.toString()),
            0});
        return;
    }
    m_unfollowed.remember(request.key);
    const Mono now = m_clock.now();
    Entry &entry = ensure(request.key, now);
    entry.waiting.append(std::move(request.done));
    if (!entry.inFlight)
        schedule(request.key, entry, now);
}

void Watch::handle(ProbeRequest &request)
{
    const Mono now = m_clock.now();
    for (const InstanceKey &key : std::as_const(request.keys)) {
        const auto it = m_entries.find(key);
        if (it == m_entries.end())
            continue;
        if (!request.statement.isEmpty())
            it->second.statement = request.statement;
        askAtOnce(key, it->second, now);
    }
}

void Watch::handle(ForgetRequest &request)
{
    m_unfollowed.forget(request.key, m_clock.now() + 3 * m_options.pace.poll);
    m_queryResults.remove(request.key);
    const auto it = m_entries.find(request.key);
    if (it != m_entries.end() && !it->second.inFlight)
        drop(request.key);
    m_servers.remove(request.key);
}

void Watch::handle(SeedRequest &request)
{
    const Mono now = m_clock.now();
    for (qsizetype i = 0; i < request.keys.size(); ++i) {
        const InstanceKey key = request.keys.at(i);
        const HostnameResolver::Found found = m_names.resolve(key, [this, key] { m_mail.post(SeedRequest{{key}}); });
        if (!found.settled || hostMatches(m_options.filters.ignore, found.key))
            continue;
        m_unfollowed.remember(found.key);
        if (!m_servers.contains(found.key)) {
            Server stub;
            stub.instance.key = found.key;
            m_servers.record(std::move(stub));
        }
        ensure(found.key, now + firstPause(i, request.keys.size(), m_options.pace));
    }
}

void Watch::handle(RecordsNote &note)
{
    QSet<InstanceKey> listed;
    for (Server &server : note.servers) {
        listed.insert(server.key());
        m_servers.record(std::move(server));
    }
    for (const InstanceKey &key : m_servers.state().keys()) {
        if (!listed.contains(key))
            m_servers.remove(key);
    }
}

void Watch::handle(LastSeenNote &note)
{
    const ServerPtr server = m_servers.find(note.key);
    if (!server || server->observation.valid())
        return;
    Server after = *server;
    note.seen.applyTo(after);
    m_servers.record(std::move(after));
}

void Watch::handle(StartNote &note)
{
    const ServerPtr server = m_servers.find(note.key);
    if (!server)
        return;
    Server after = *server;
    after.observation.past.*note.fact = note.value;
    m_servers.record(std::move(after), true);
}

void Watch::handle(WritingNote &note)
{
    const ServerPtr server = m_servers.find(note.key);
    if (!server || server->observation.writeTrouble == note.trouble)
        return;
    Server after = *server;
    after.observation.writeTrouble = std::move(note.trouble);
    m_servers.record(std::move(after));
}

void Watch::handle(ReceiverTestNote &note)
{
    if (const ServerPtr server = m_servers.find(note.key))
        m_servers.record(note.wasConnected ? afterReceiverTest(*server, note.at, *note.wasConnected)
                                           : afterFailedReceiverTest(*server, note.at));
}

void Watch::handle(FleetMarks &marks)
{
    // A master that was just lost in a recovery must be met soon after it returns, but its next probe was planned before it was marked.
    const Mono soon = m_clock.now() + m_options.pace.masterPoll;
    for (auto it = marks.marks.cbegin(); it != marks.marks.cend(); ++it) {
        const auto entry = m_entries.find(it.key());
        if (isLostInRecovery(*it) && entry != m_entries.end() && !entry->second.inFlight && entry->second.due > soon)
            schedule(it.key(), entry->second, soon);
    }
    m_servers.setMarks(std::move(marks));
}

/// A shorter interval counts at once: servers do not wait for the end of the old one.
void Watch::handle(WatchOptions &options)
{
    options.asks = m_options.asks;
    const bool relink = !(options.link == m_options.link && options.questions == m_options.questions);
    if (options.metadata.queries != m_options.metadata.queries)
        m_queryResults.clear(); // they are asked anew, and what a removed one told or complained of is over
    const bool asksOtherwise = options.metadata.queries.lag != m_options.metadata.queries.lag;
    m_options = std::move(options);
    m_lagQuery = LagQuery(m_options.metadata.queries.lag);
    m_names.setEveryAddressIsAServer(m_options.everyAddressIsAServer);
    const Mono now = m_clock.now();
    for (auto &[key, entry] : m_entries) {
        entry.relink = entry.relink || relink;
        if (asksOtherwise)
            entry.lagPlace = {};
        const Mono latest = now + pauseBetween(m_servers.urgencyOf(key), m_options.pace, now);
        if (!entry.inFlight && entry.due > latest)
            schedule(key, entry, latest);
    }
}

} // namespace baton
