// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/writebehind.h"

#include "server/core/process.h"
#include "server/core/routinework.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/instancetable.h"

namespace baton {
namespace {

constexpr std::chrono::seconds kRetry(1); ///< between attempts while the backend refuses
/// How long columns that do not move are trusted to be as they were written: a command may have written older ones since.
constexpr std::chrono::minutes kTrusted(1), kTrustedInLargeFleet(5);

/// Whether a probe's result need not be written. Masters are probed twice a second. In a fleet of more than 1,000 servers, the row of
/// a healthy server in which only positions have changed is written less often, but at least every 4 s.
bool isStoredRecently(const Server &stored, const Server &newer, qsizetype fleetSize)
{
    const auto isHealthy = [](const Server &one) { return one.observation.valid() && !one.observation.partial; };
    const Duration age = newer.observation.lastCheckedWall - stored.observation.lastCheckedWall;
    return isLargeFleet(fleetSize) && age > Duration::zero() && age < std::min<Duration>(fleetSize * 500us, 3500ms)
        && isHealthy(stored) && isHealthy(newer) && stored.observation.formerCluster == newer.observation.formerCluster
        && hasOnlyMoved(stored, newer);
}

} // namespace

WriteBehind::WriteBehind(Database &database, Duration interval, std::function<void(const StoreState &)> onState)
    : m_database(database)
    , m_interval(std::max<Duration>(interval, 1ms))
    , m_onState(std::move(onState))
    , m_thread([this] { run(); })
{
}

WriteBehind::~WriteBehind()
{
    stop();
}

void WriteBehind::observe(const QList<ServerPtr> &servers)
{
    const std::lock_guard lock(m_mutex);
    if (m_pending.isEmpty())
        m_oldest = std::chrono::steady_clock::now();
    for (const ServerPtr &server : servers)
        m_pending.insert(server->key(), server);
    m_state.pending = size_t(m_pending.size());
}

void WriteBehind::drop(const QList<InstanceKey> &keys)
{
    const std::lock_guard lock(m_mutex);
    for (const InstanceKey &key : keys) {
        m_pending.remove(key);
        m_known.remove(key);
        m_dropped.insert(key);
    }
    m_state.pending = size_t(m_pending.size());
}

bool WriteBehind::post(std::function<void()> job)
{
    return m_jobs.post(std::move(job));
}

bool WriteBehind::awaitWritten(Duration patience)
{
    const auto until = std::chrono::steady_clock::now() + patience;
    const auto written = std::make_shared<Mailbox<bool>>(); // the job may run after this call has given up
    return post([this, written] { written->post(flush()); }) && written->take(until).value_or(false);
}

QSet<InstanceKey> WriteBehind::known() const
{
    const std::lock_guard lock(m_mutex);
    return {m_known.keyBegin(), m_known.keyEnd()};
}

StoreState WriteBehind::state() const
{
    const std::lock_guard lock(m_mutex);
    return m_state;
}

void WriteBehind::stop()
{
    m_jobs.close();
    if (m_thread.joinable())
        m_thread.join();
}

void WriteBehind::run()
{
    nameThread("store");
    auto due = std::chrono::steady_clock::now() + m_interval;
    while (true) {
        // Jobs run in the order in which they came; a tick waits at most for the job that runs.
        const auto job = m_jobs.take(due);
        if (job)
            (*job)();
        else if (m_jobs.closed())
            break;
        if (const auto now = std::chrono::steady_clock::now(); now >= due)
            due = now + (flush(true) ? std::chrono::steady_clock::duration(m_interval) : kRetry);
    }
    flush();
}

QHash<InstanceKey, ServerPtr> WriteBehind::knownOf(const QHash<InstanceKey, ServerPtr> &batch, SteadyTime now) const
{
    const auto trusted = isLargeFleet(m_known.size()) ? kTrustedInLargeFleet : kTrusted;
    QHash<InstanceKey, ServerPtr> known;
    for (auto it = batch.keyBegin(); it != batch.keyEnd(); ++it) {
        if (const auto stored = m_known.constFind(*it); stored != m_known.cend())
            known.insert(*it, now - stored->whole < trusted ? stored->server : nullptr);
    }
    return known;
}

void WriteBehind::dropStoredRecently()
{
    m_pending.removeIf([this](const auto &pending) {
        const auto stored = m_known.constFind(pending.key());
        return stored != m_known.cend() && isStoredRecently(*stored->server, *pending.value(), m_known.size());
    });
    m_state.pending = size_t(m_pending.size());
}

/// A transaction holds the backend's connection, which a failover may need: so each has a few hundred rows at most.
Status WriteBehind::save(const QList<ServerPtr> &servers, const QHash<InstanceKey, ServerPtr> &known, bool yields)
{
    constexpr qsizetype kMostRows = 300;
    for (qsizetype from = 0; from < servers.size(); from += kMostRows) {
        if (yields && m_yield)
            m_yield();
        BATON_CHECK(InstanceTable(m_database).saveAll(servers.mid(from, kMostRows), known));
    }
    return Done{};
}

bool WriteBehind::flush(bool yields)
{
    QHash<InstanceKey, ServerPtr> batch;
    QHash<InstanceKey, ServerPtr> known;
    const auto begun = std::chrono::steady_clock::now();
    SteadyTime oldest;
    Metrics *metrics = nullptr;
    {
        const std::lock_guard lock(m_mutex);
        dropStoredRecently();
        if (m_pending.isEmpty()) {
            if (m_metrics)
                ++m_metrics->rounds.store;
            return m_state.available;
        }
        batch.swap(m_pending);
        known = knownOf(batch, begun);
        oldest = m_oldest;
        metrics = m_metrics;
        m_dropped.clear();
    }
    QList<ServerPtr> servers = batch.values();
    std::ranges::sort(servers, {}, &Server::key); // neighbours share the backend's pages
    const Status saved = save(servers, known, yields);
    {
        const std::lock_guard lock(m_mutex);
        for (auto it = batch.cbegin(); it != batch.cend(); ++it) {
            if (m_dropped.contains(it.key())) // forgotten while it was being written
                continue;
            if (saved.ok()) {
                Stored &stored = m_known[it.key()];
                stored.server = it.value();
                stored.whole = known.value(it.key()) ? stored.whole : begun;
            } else if (!m_pending.contains(it.key())) // a newer observation wins
                m_pending.insert(it.key(), it.value());
        }
    }
    if (metrics)
        tell(*metrics, saved, int(batch.size()), oldest, begun);
    report(saved, size_t(batch.size()));
    return saved.ok();
}

void WriteBehind::tell(Metrics &metrics, const Status &status, int rows, SteadyTime oldest, SteadyTime begun)
{
    const auto elapsed = [](auto from, auto to) { return std::chrono::duration_cast<Duration>(to - from); };
    const Duration wait = elapsed(oldest, begun);
    const Duration write = elapsed(begun, std::chrono::steady_clock::now());
    const Wall at = std::chrono::time_point_cast<Duration>(std::chrono::system_clock::now());
    metrics.backend.add({at, wait, write, status.ok() ? Phrase() : status.error().message});
    if (!status.ok())
        return;
    metrics.flushes.add({at, rows, wait, write});
    metrics.counters.count(Counter::InstanceWrite, rows);
    ++metrics.rounds.store;
}

void WriteBehind::report(const Status &status, size_t rows)
{
    StoreState now;
    bool changed = false;
    {
        const std::lock_guard lock(m_mutex);
        changed = m_state.available != status.ok();
        m_state.available = status.ok();
        m_state.lastError = status.ok() ? Phrase() : status.error().message;
        m_state.pending = size_t(m_pending.size());
        m_state.written += status.ok() ? rows : 0;
        m_state.transactions += status.ok() ? 1 : 0;
        now = m_state;
    }
    if (changed && m_onState)
        m_onState(now);
}

} // namespace baton
