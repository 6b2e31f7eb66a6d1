// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/demotedmasterguard.h"

#include "model/base/clienttrouble.h"
#include "server/mysql/servererror.h"

namespace baton {

namespace {

/// The pause after a refusal. If a right is missing, asking more often does not help.
constexpr Duration kAfterRefusal = 500ms;
/// The pause after a lost connection: short, to catch a server that is starting, but not so short that it is flooded with connections.
constexpr Duration kAfterLoss = 10ms;

Duration pauseAfter(const Error &error)
{
    constexpr int kLockWaitTimeout = 1205;
    // Writes that queued behind the failed attempt go through now: the next one must follow at once.
    if (error.native == kLockWaitTimeout)
        return Duration::zero();
    // The port is open in these cases, but may be another server's for good.
    constexpr int kUnknownHost = 2005;
    const bool isElsewhere = error.native == kHostGone || error.native == kUnknownHost;
    return isConnectionError(error.native) && !isElsewhere ? kAfterLoss : kAfterRefusal;
}

} // namespace

Duration pauseBetweenAttempts(Duration tried)
{
    if (tried < 5min)
        return 5ms;
    return tried < 24h ? Duration(50ms) : Duration(1s);
}

Duration connectTimeoutFor(Duration latency, Duration beat)
{
    constexpr Duration kMost = 250ms;
    return std::clamp(latency / 2, std::min(beat, kMost), kMost);
}

DemotedMasterGuard::DemotedMasterGuard(ServerPtr demoted, std::unique_ptr<Session> link, EndWriting endWriting,
                                       Callbacks callbacks)
    : m_server(std::move(demoted))
    , m_link(std::move(link))
    , m_endWriting(std::move(endWriting))
    , m_callbacks(std::move(callbacks))
    , m_thread([this] { run(); })
{
}

bool DemotedMasterGuard::isOver() const
{
    const std::lock_guard lock(m_mutex);
    return m_over;
}

bool DemotedMasterGuard::finish()
{
    std::unique_lock lock(m_mutex);
    m_ending = true;
    m_changed.notify_all();
    // Repeated, because a connection that is just being made cannot be broken yet.
    while (!m_changed.wait_for(lock, 10ms, [this] { return m_over; }))
        m_link->canceller()();
    if (m_thread.joinable())
        m_thread.join();
    return m_held;
}

bool DemotedMasterGuard::endedWithin(Duration pause)
{
    std::unique_lock lock(m_mutex);
    return m_changed.wait_for(lock, pause, [this] { return m_ending; });
}

void DemotedMasterGuard::run()
{
    using Steady = std::chrono::steady_clock;
    const Steady::time_point began = Steady::now();
    // A replica is tried less often: clients do not look for a master there, and all replicas of a data centre may be away at once.
    const Duration least = m_server->instance.isReplica() ? Duration(50ms) : Duration::zero();
    Duration pause = Duration::zero();
    while (!endedWithin(pause)) {
        const Steady::time_point tried = Steady::now();
        const Duration beat =
            std::max(least, pauseBetweenAttempts(std::chrono::duration_cast<Duration>(tried - began)));
        if (m_link->isReachable(connectTimeoutFor(m_server->observation.latency, beat))) {
            pause = attempt();
            continue;
        }
        const auto took = std::chrono::duration_cast<Duration>(Steady::now() - tried);
        pause = std::max(Duration::zero(), beat - took);
    }
    const std::lock_guard lock(m_mutex);
    m_over = true;
    m_changed.notify_all();
}

/// Makes one attempt. Returns how long to wait before the next one.
Duration DemotedMasterGuard::attempt()
{
    const InstanceKey &key = m_server->key();
    const Result<WritingEnded> done =
        m_endWriting(*m_server, *m_link, [&](const QString &sessions) { m_callbacks.hindered(key, sessions); });
    if (done.ok()) {
        m_callbacks.closed(key, *done);
        const std::lock_guard lock(m_mutex);
        m_held = m_ending = true;
        return Duration::zero();
    }
    m_link->close();
    if (!isConnectionError(done.error().native))
        m_callbacks.hindered(key, done.error().message);
    return pauseAfter(done.error());
}

} // namespace baton
