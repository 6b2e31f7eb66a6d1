// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/mailbox.h"
#include "server/ha/raftentries.h"
#include "server/store/raft/replicatedstore.h"

#include <atomic>
#include <future>
#include <map>
#include <thread>

namespace baton {

/// Runs committed entries on the store, in order, on a thread of its own: a slow backend must not hold up raft's heartbeats. What the
/// backend does not take is tried again until it does. Any thread.
class RaftApplier
{
public:
    explicit RaftApplier(ReplicatedStore &store);
    /// Entries that are not run yet stay in the log for the next start.
    ~RaftApplier();

    /// The caller's right to hear what became of one entry.
    class Ticket
    {
    public:
        explicit Ticket(RaftApplier &applier);
        ~Ticket();
        Ticket(const Ticket &) = delete;
        Ticket &operator=(const Ticket &) = delete;
        quint64 number() const { return m_number; }
        /// Nothing when the time passed.
        std::optional<Outcome> await(Duration limit);

    private:
        RaftApplier &m_applier;
        const quint64 m_number;
        std::future<Outcome> m_outcome;
    };

    /// An empty entry changes nothing, and only tells that all before it are run.
    void apply(const LogPosition &position, quint64 ticket, const QByteArray &entry);
    /// Calls `done`, on the applier's thread, with the store's image after at least everything that was queued so far.
    void takeImage(std::function<void(const IndexedEntry &)> done);
    /// Ends the wait for that ticket, if it is this node's.
    void settle(quint64 ticket, const Outcome &outcome);

    /// Whether the store has come to an entry of the group's log since the start.
    bool hasGroupTables() const { return m_appliedGroup != 0 && m_appliedGroup != m_leftGroup; }
    /// Entries of that group no longer count for hasGroupTables().
    void leave(quint64 group) { m_leftGroup = group; }
    /// Why the store does not follow the log; empty while it does.
    QString trouble() const;

private:
    template<typename T>
    std::optional<T> persist(const std::function<Result<T>()> &attempt);

    ReplicatedStore &m_store;
    std::atomic<quint64> m_appliedGroup{0}, m_leftGroup{0};
    mutable std::mutex m_mutex; ///< guards what follows, but for the queue
    std::condition_variable m_stopAsked;
    bool m_isStopping = false;
    QString m_trouble;
    std::optional<std::chrono::steady_clock::time_point> m_busySince;
    std::map<quint64, std::promise<Outcome>> m_waiting;
    Mailbox<std::function<void()>> m_queue;
    std::thread m_thread; ///< last: it uses everything above
};

} // namespace baton
