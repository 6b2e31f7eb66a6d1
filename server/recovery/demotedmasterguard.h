// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/steps/writes/endwriting.h"

#include <condition_variable>
#include <functional>
#include <thread>

namespace baton {

/// The time between two attempts to reach a demoted master that is away. It grows with the time for which that has been tried.
Duration pauseBetweenAttempts(Duration tried);
/// How long an attempt to reach it may take: the round trip to a distant server needs more than the pause between two attempts.
Duration connectTimeoutFor(Duration latency, Duration beat);

/// Makes a server read-only, and goes on until that holds.
class MasterGuard
{
public:
    struct Callbacks {
        /// Called once the server is read-only.
        std::function<void(const InstanceKey &, const WritingEnded &)> closed;
        /// Called again and again while the server answers and is not read-only, with the reason.
        std::function<void(const InstanceKey &, const QString &why)> hindered;
    };
    virtual ~MasterGuard() = default;
    /// Whether its work is done, or was ended.
    virtual bool isOver() const = 0;
    /// Ends its work, and waits for an attempt in progress. Returns whether the server was made read-only.
    virtual bool finish() = 0;
};

/// Makes one demoted master read-only, if possible before it takes a write: tries to reach it every few
/// milliseconds while it is away, and goes on until read_only is set. If the server hangs, the statement waits
/// there for it to go on. Uses a thread and a connection, and a second one while sessions are in the way.
class DemotedMasterGuard final : public MasterGuard
{
public:
    /// Makes one attempt over a patient connection. After an error it is called again. On the guard's thread, as the callbacks.
    using EndWriting = std::function<Result<WritingEnded>(const Server &, Session &, const InTheWay &)>;
    /// `link` has LinkOptions::patient set, and is not open yet.
    DemotedMasterGuard(ServerPtr demoted, std::unique_ptr<Session> link, EndWriting endWriting, Callbacks callbacks);
    ~DemotedMasterGuard() override { DemotedMasterGuard::finish(); }
    DemotedMasterGuard(const DemotedMasterGuard &) = delete;
    DemotedMasterGuard &operator=(const DemotedMasterGuard &) = delete;

    bool isOver() const override;
    bool finish() override;

private:
    void run();
    Duration attempt();
    bool endedWithin(Duration pause);

    const ServerPtr m_server;
    const std::unique_ptr<Session> m_link;
    const EndWriting m_endWriting;
    const Callbacks m_callbacks;
    mutable std::mutex m_mutex; ///< guards what follows
    std::condition_variable m_changed;
    bool m_ending = false;
    bool m_held = false;
    bool m_over = false;
    std::thread m_thread; ///< last: it uses everything above
};

} // namespace baton
