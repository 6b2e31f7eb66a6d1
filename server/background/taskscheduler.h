// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "server/core/workerpool.h"

#include <atomic>

namespace baton {

enum class TaskNeed {
    Nothing,
    Backend,
    Lead, ///< and the backend
};

/// Work that a service repeats every second.
struct BackgroundTask {
    QString name; ///< for the log
    TaskNeed need = TaskNeed::Nothing;
    /// Runs on any thread, but never beside itself. It may block.
    std::function<void(bool leads)> run;
};

/// Runs each background task on a thread of its own, so that a slow one delays neither another task nor the caller. Any thread.
class TaskScheduler
{
public:
    /// `rounds` is set to the number of ticks with a backend for which every task has finished.
    TaskScheduler(const Clock &clock, const QList<BackgroundTask> &tasks, std::atomic<qint64> &rounds);

    /// Starts the tasks that have what they need, and does not wait. One that is still running is repeated when it ends.
    void tick(bool hasBackend, bool leads);
    /// Waits for the running tasks. None starts afterwards.
    void stop() { m_pool.stop(); }

private:
    struct Slot {
        BackgroundTask task;
        bool isRunning = false;
        bool isDue = false;
        Mono began = kNever; ///< kNever once it has been logged as slow
        qint64 finishedRound = 0;
    };
    bool hasNeeds(const Slot &slot) const;
    void run(Slot &slot);
    void countRounds();

    const Clock &m_clock;
    std::atomic<qint64> &m_rounds;
    std::mutex m_mutex; ///< guards what follows
    std::vector<Slot> m_slots;
    bool m_hasBackend = false;
    bool m_leads = false;
    qint64 m_round = 0;
    WorkerPool m_pool; ///< last: its work uses everything above
};

} // namespace baton
