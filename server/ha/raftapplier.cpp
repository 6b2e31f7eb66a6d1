// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftapplier.h"

#include "server/core/process.h"

#include <QRandomGenerator>

namespace baton {

RaftApplier::RaftApplier(ReplicatedStore &store)
    : m_store(store)
    , m_thread([this] {
        nameThread("raft-apply");
        while (const auto job = m_queue.take())
            (*job)();
    })
{
}

RaftApplier::~RaftApplier()
{
    {
        const std::lock_guard lock(m_mutex);
        m_isStopping = true;
    }
    m_stopAsked.notify_all();
    m_queue.close();
    m_thread.join();
}

RaftApplier::Ticket::Ticket(RaftApplier &applier)
    : m_applier(applier)
    , m_number(QRandomGenerator::system()->generate64() | 1)
{
    const std::lock_guard lock(m_applier.m_mutex);
    m_outcome = m_applier.m_waiting[m_number].get_future();
}

RaftApplier::Ticket::~Ticket()
{
    const std::lock_guard lock(m_applier.m_mutex);
    m_applier.m_waiting.erase(m_number);
}

std::optional<Outcome> RaftApplier::Ticket::await(Duration limit)
{
    return m_outcome.wait_for(limit) == std::future_status::ready ? std::optional(m_outcome.get()) : std::nullopt;
}

/// Repeats the attempt until it succeeds; nothing when the applier is stopped before.
template<typename T>
std::optional<T> RaftApplier::persist(const std::function<Result<T>()> &attempt)
{
    std::unique_lock lock(m_mutex);
    while (!m_isStopping) {
        m_busySince = std::chrono::steady_clock::now();
        lock.unlock();
        const Result<T> result = attempt();
        lock.lock();
        m_busySince.reset();
        m_trouble = result.ok() ? Phrase() : result.error().message;
        if (result.ok())
            return *result;
        m_stopAsked.wait_for(lock, 250ms, [this] { return m_isStopping; });
    }
    return std::nullopt;
}

void RaftApplier::apply(const LogPosition &position, quint64 ticket, const QByteArray &entry)
{
    m_queue.post([this, position, ticket, entry] {
        if (entry.isEmpty())
            return settle(ticket, {Outcome::State::Applied, {}, {}});
        const auto outcome = persist<Outcome>([&] { return m_store.apply(position, entry); });
        if (!outcome)
            return;
        m_appliedGroup = position.group;
        settle(ticket, *outcome);
    });
}

void RaftApplier::takeImage(std::function<void(const IndexedEntry &)> done)
{
    m_queue.post([this, done = std::move(done)] {
        if (const auto image = persist<QByteArray>([this] { return m_store.image(); }))
            done({m_store.index(), *image});
    });
}

void RaftApplier::settle(quint64 ticket, const Outcome &outcome)
{
    const std::lock_guard lock(m_mutex);
    if (auto waiting = m_waiting.extract(ticket))
        waiting.mapped().set_value(outcome);
}

QString RaftApplier::trouble() const
{
    const std::lock_guard lock(m_mutex);
    const bool hangs = m_busySince && std::chrono::steady_clock::now() - *m_busySince > 3s;
    return m_trouble.isEmpty() && hangs ? QStringLiteral("the backend does not respond") : m_trouble;
}

} // namespace baton
