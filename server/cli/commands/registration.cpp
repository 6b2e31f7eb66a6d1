// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/commands/registration.h"

#include "server/core/log.h"
#include "server/core/randomtoken.h"

#include <QCoreApplication>
#include <QSysInfo>

namespace baton {

using namespace Qt::StringLiterals;

RunRegistration::RunRegistration(Database &database, const Clock &clock, const QString &command)
    : m_nodes(database)
    , m_clock(clock)
{
    m_self.host = QSysInfo::machineHostName();
    m_self.token = randomToken();
    m_self.mode = u"CLIMode"_s;
    m_self.command = command;
    m_self.version = QCoreApplication::applicationVersion();
    m_self.backend = database.name();
    beat();
    m_thread = std::thread([this] { keepBeating(); });
}

RunRegistration::~RunRegistration()
{
    {
        const std::lock_guard lock(m_mutex);
        m_isOver = true;
    }
    m_over.notify_all();
    m_thread.join();
}

void RunRegistration::beat()
{
    const auto now = m_nodes.now(m_clock.wall());
    const Status written = now ? m_nodes.heartbeat(m_self, *now) : Status(now.error());
    if (!written)
        logWarning(u"This command is not registered in node_health: %1"_s.arg(written.error().message));
}

void RunRegistration::keepBeating()
{
    std::unique_lock lock(m_mutex);
    while (!m_over.wait_for(lock, std::chrono::seconds(1), [this] { return m_isOver; })) {
        lock.unlock();
        beat();
        lock.lock();
    }
}

} // namespace baton
