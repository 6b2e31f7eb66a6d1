// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/clock.h"
#include "server/store/tables/nodetable.h"

#include <condition_variable>
#include <mutex>
#include <thread>

namespace baton {

/// Registers a running command in node_health: at once, and every second until it ends. The command runs also when the backend
/// cannot be written.
class RunRegistration
{
public:
    RunRegistration(Database &database, const Clock &clock, const QString &command);
    ~RunRegistration();
    RunRegistration(const RunRegistration &) = delete;
    RunRegistration &operator=(const RunRegistration &) = delete;

private:
    void beat();
    void keepBeating();

    NodeTable m_nodes;
    const Clock &m_clock;
    Node m_self;
    std::mutex m_mutex;
    std::condition_variable m_over;
    bool m_isOver = false;
    std::thread m_thread;
};

} // namespace baton
