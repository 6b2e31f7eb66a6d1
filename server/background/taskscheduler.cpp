// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/taskscheduler.h"

#include "server/core/log.h"

namespace baton {

constexpr Duration kSlowTask = 30s;

TaskScheduler::TaskScheduler(const Clock &clock, const QList<BackgroundTask> &tasks, std::atomic<qint64> &rounds)
    : m_clock(clock)
    , m_rounds(rounds)
    , m_pool(int(tasks.size()), "task")
{
    for (const BackgroundTask &task : tasks)
        m_slots.push_back({task});
}

bool TaskScheduler::hasNeeds(const Slot &slot) const
{
    const TaskNeed need = slot.task.need;
    return need == TaskNeed::Nothing || (m_hasBackend && (need == TaskNeed::Backend || m_leads));
}

void TaskScheduler::tick(bool hasBackend, bool leads)
{
    const Mono now = m_clock.now();
    const std::lock_guard lock(m_mutex);
    m_hasBackend = hasBackend;
    m_leads = leads && hasBackend;
    m_round += hasBackend ? 1 : 0;
    for (Slot &slot : m_slots) {
        slot.isDue = hasNeeds(slot);
        if (slot.isRunning && hasBackend && slot.began != kNever && now - slot.began > kSlowTask) {
            logWarning(
                QStringLiteral("The background task \"%1\" has been running for %2. Check the load of the backend.")
                    .arg(slot.task.name, toHumanText(now - std::exchange(slot.began, kNever))));
        } else if (!slot.isRunning && slot.isDue) {
            slot.isRunning = true;
            slot.began = now;
            m_pool.post([this, &slot] { run(slot); });
        } else if (!slot.isRunning) {
            slot.finishedRound = m_round;
        }
    }
    countRounds();
}

void TaskScheduler::run(Slot &slot)
{
    std::unique_lock lock(m_mutex);
    while (std::exchange(slot.isDue, false)) {
        const qint64 round = m_round;
        const bool leads = m_leads;
        slot.began = m_clock.now();
        lock.unlock();
        slot.task.run(leads);
        lock.lock();
        slot.finishedRound = round;
        countRounds();
    }
    slot.isRunning = false;
}

void TaskScheduler::countRounds()
{
    qint64 finished = m_round;
    for (const Slot &slot : m_slots)
        finished = std::min(finished, slot.finishedRound);
    m_rounds = finished;
}

} // namespace baton
