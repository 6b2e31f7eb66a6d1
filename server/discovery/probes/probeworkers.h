// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/workerpool.h"
#include "server/discovery/probes/probing.h"

namespace baton {

/// The threads that probe servers, and the queue of probes that wait for one.
class ProbeWorkers
{
public:
    /// Both are called on a worker's thread.
    struct Told {
        std::function<void(std::vector<ProbeDone>)> done;
        DiagnosisTold diagnosis;
    };
    /// Servers that did not answer last time have a quarter of the threads: they may delay each other, but no others.
    /// Routine probes over open connections have threads of their own, so that they stay on time when many servers hang at once.
    enum class Lane { Normal, Slow, Routine };

    ProbeWorkers(const Clock &clock, int mostThreads, Told told);

    // Any thread.
    void ask(ProbeOrder order, Lane lane = Lane::Normal);
    /// Asks all of them on one thread, see askTogether().
    void askTogether(std::vector<ProbeOrder> orders);

    /// In servers, not in jobs: one job may ask many.
    int active() const { return m_active; }
    /// Servers that no thread has begun to ask.
    int queued() const { return m_queued; }

    /// Finishes all probes, also those that wait.
    void stop();

private:
    void begin(int probes);

    const Clock &m_clock;
    const Told m_told;
    std::atomic<int> m_active{0};
    std::atomic<int> m_queued{0};
    WorkerPool m_pool;
    WorkerPool m_slowPool;
    WorkerPool m_routinePool;
};

} // namespace baton
