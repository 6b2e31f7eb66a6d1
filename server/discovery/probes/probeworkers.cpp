// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/probes/probeworkers.h"

namespace baton {

static int slowThreads(int most)
{
    return most / 4;
}

ProbeWorkers::ProbeWorkers(const Clock &clock, int mostThreads, Told told)
    : m_clock(clock)
    , m_told(std::move(told))
    , m_pool(mostThreads - slowThreads(mostThreads), "probe")
    , m_slowPool(std::max(1, slowThreads(mostThreads)), "probe-slow")
    , m_routinePool(mostThreads, "probe")
{
}

void ProbeWorkers::begin(int probes)
{
    m_queued -= probes;
    m_active += probes;
}

void ProbeWorkers::ask(ProbeOrder order, Lane lane)
{
    ++m_queued;
    WorkerPool &pool = lane == Lane::Slow ? m_slowPool : lane == Lane::Routine ? m_routinePool : m_pool;
    pool.post([this, order = std::move(order)]() mutable {
        begin(1);
        std::vector<ProbeDone> done;
        done.push_back(askOne(std::move(order), m_clock, m_told.diagnosis));
        --m_active;
        m_told.done(std::move(done));
    });
}

void ProbeWorkers::askTogether(std::vector<ProbeOrder> orders)
{
    m_queued += int(orders.size());
    m_routinePool.post([this, orders = std::move(orders)]() mutable {
        begin(int(orders.size()));
        baton::askTogether(
            std::move(orders), m_clock,
            [this](std::vector<ProbeDone> done) {
                m_active -= int(done.size());
                m_told.done(std::move(done));
            },
            [this](ProbeOrder order) {
                --m_active;
                const bool isConnected = order.channel->link->isOpen();
                ask(std::move(order), isConnected ? Lane::Routine : Lane::Normal);
            });
    });
}

void ProbeWorkers::stop()
{
    m_routinePool.stop();
    m_pool.stop();
    m_slowPool.stop();
}

} // namespace baton
