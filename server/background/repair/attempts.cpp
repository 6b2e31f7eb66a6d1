// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/attempts.h"

#include "server/core/log.h"

#include <algorithm>

namespace baton {

void Attempts::begin(const InstanceKey &server, std::function<End()> attempt, Urgency urgency)
{
    const std::lock_guard lock(m_mutex);
    State &state = m_states[server];
    const bool overtakes = state.queued && urgency == Urgency::Urgent;
    if (!overtakes && (state.runs || m_clock.now() < state.next))
        return;
    state.runs = true;
    state.began = m_clock.now();
    state.queued = std::move(attempt);
    (urgency == Urgency::Urgent ? m_urgentPool : m_pool).post([this, server] { run(server); });
}

void Attempts::run(const InstanceKey &server)
{
    std::unique_lock lock(m_mutex);
    const auto state = m_states.find(server);
    const std::function<End()> attempt = state == m_states.end() ? nullptr : std::exchange(state->queued, nullptr);
    lock.unlock();
    if (attempt)
        take(server, attempt());
}

void Attempts::stop()
{
    m_urgentPool.stop();
    m_pool.stop();
}

void Attempts::take(const InstanceKey &server, End end)
{
    const std::lock_guard lock(m_mutex);
    State &state = m_states[server];
    state.runs = false;
    constexpr Duration kFirst = 2s; // doubled by each failure
    constexpr int kDoublings = 10;
    state.failures = end.trouble.isEmpty() && end.doubt.isEmpty() ? 0 : std::min(state.failures + 1, kDoublings);
    state.next =
        state.began + (state.failures == 0 ? end.pause : std::min(end.pause, kFirst * (1 << (state.failures - 1))));
    if (!end.trouble.isEmpty() && end.trouble != state.trouble)
        logWarning(end.trouble);
    state.trouble = std::move(end.trouble);
    state.doubt = std::move(end.doubt);
}

QString Attempts::lastingTrouble(const InstanceKey &server) const
{
    constexpr int kLasting = 3;
    const std::lock_guard lock(m_mutex);
    const auto state = m_states.constFind(server);
    if (state == m_states.cend() || state->failures < kLasting)
        return {};
    return state->trouble.isEmpty() ? state->doubt : state->trouble;
}

void Attempts::isWell(const InstanceKey &server)
{
    const std::lock_guard lock(m_mutex);
    if (const auto state = m_states.find(server); state != m_states.end() && !state->runs)
        m_states.erase(state);
}

void Attempts::forgetPauses()
{
    const std::lock_guard lock(m_mutex);
    for (State &state : m_states)
        state.next = kNever;
}

} // namespace baton
