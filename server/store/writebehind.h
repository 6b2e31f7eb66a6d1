// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/core/mailbox.h"
#include "server/core/metrics.h"
#include "server/store/sql/database.h"

#include <QHash>
#include <QList>
#include <QSet>
#include <functional>
#include <mutex>
#include <thread>

namespace baton {

/// How the backend does, as its writer sees it.
struct StoreState {
    bool available = true;    ///< the newest write succeeded
    QString lastError;        ///< of the newest failed write; empty while available
    size_t pending = 0;       ///< servers observed and not written yet
    quint64 written = 0;      ///< rows written since the start
    quint64 transactions = 0; ///< it took
};

/// Writes observations behind the service's back: one thread of its own, short transactions, the newest value of
/// each server only (so it holds at most one per server). What cannot be written is kept and tried again, once a second.
/// Only awaitWritten() and stop() block the caller.
class WriteBehind
{
public:
    /// Starts the thread. `interval` is InstanceFlushIntervalMilliseconds; `onState` is called from the store thread
    /// when `available` changes.
    WriteBehind(Database &database, Duration interval = std::chrono::milliseconds(100),
                std::function<void(const StoreState &)> onState = {});
    /// stop()
    ~WriteBehind();

    /// Where each batch is told from now on; `metrics` outlives this. Any thread.
    void measure(Metrics &metrics)
    {
        const std::lock_guard lock(m_mutex);
        m_metrics = &metrics;
    }
    /// `wait` is called before each transaction of the periodic writes, and may block. Set before the first observe().
    void yieldBy(std::function<void()> wait) { m_yield = std::move(wait); }
    /// Any thread.
    void observe(const QList<ServerPtr> &servers);
    /// Servers that were forgotten: what is pending of them is dropped. A server once written whose row vanished is never
    /// inserted again until it was dropped here and observed anew. Any thread.
    void drop(const QList<InstanceKey> &keys);
    /// Runs `job` on the store thread, in order: for callers that must not wait for the backend (reading decisions every
    /// second). Dropped (false) after stop(). Any thread.
    bool post(std::function<void()> job);
    /// Has what is pending written now, and waits for that. False when the backend refuses, or takes longer than `patience`: the
    /// observations then stay pending. Not on the store thread.
    bool awaitWritten(Duration patience);
    /// Servers that were written and not dropped since: when one of them has no row, it was deleted outside this process. Any
    /// thread.
    QSet<InstanceKey> known() const;
    StoreState state() const;
    /// Runs the jobs that wait, writes what is pending once, and ends the thread. Idempotent.
    void stop();

private:
    using SteadyTime = std::chrono::steady_clock::time_point;
    void run();
    bool flush(bool yields = false);
    Status save(const QList<ServerPtr> &servers, const QHash<InstanceKey, ServerPtr> &known, bool yields);
    /// Holding the mutex.
    void dropStoredRecently();
    /// What saveAll() has to know of the batch. Holding the mutex.
    QHash<InstanceKey, ServerPtr> knownOf(const QHash<InstanceKey, ServerPtr> &batch, SteadyTime now) const;
    void report(const Status &status, size_t rows);
    static void tell(Metrics &metrics, const Status &status, int rows, SteadyTime oldest, SteadyTime begun);

    Database &m_database;
    const Duration m_interval;
    const std::function<void(const StoreState &)> m_onState;
    std::function<void()> m_yield;
    mutable std::mutex m_mutex;
    Metrics *m_metrics = nullptr;
    SteadyTime m_oldest{}; ///< when the oldest of m_pending came
    QHash<InstanceKey, ServerPtr> m_pending;
    struct Stored {
        ServerPtr server;
        SteadyTime whole; ///< when all of its columns were written
    };
    QHash<InstanceKey, Stored> m_known; ///< written at least once
    QSet<InstanceKey> m_dropped;        ///< since the newest batch was taken
    StoreState m_state;
    Mailbox<std::function<void()>> m_jobs;
    std::thread m_thread;
};

} // namespace baton
