// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/probes/connectionmonitor.h"

#include "server/core/process.h"

#include <array>
#include <cerrno>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <unistd.h>

namespace baton {

static constexpr quint64 kWake = 0; ///< no connection's number

ConnectionMonitor::ConnectionMonitor(std::function<void(const InstanceKey &)> lost)
    : m_lost(std::move(lost))
    , m_epoll(epoll_create1(EPOLL_CLOEXEC))
    , m_wake(eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK))
{
    epoll_event event{};
    event.events = EPOLLIN;
    event.data.u64 = kWake;
    epoll_ctl(m_epoll, EPOLL_CTL_ADD, m_wake, &event);
    m_thread = std::thread([this] { run(); });
}

ConnectionMonitor::~ConnectionMonitor()
{
    const quint64 one = 1;
    [[maybe_unused]] const auto written = ::write(m_wake, &one, sizeof one);
    m_thread.join();
    ::close(m_wake);
    ::close(m_epoll);
}

void ConnectionMonitor::watch(const InstanceKey &key, int socket)
{
    const std::lock_guard lock(m_mutex);
    m_keys.remove(m_numbers.take(key));
    if (socket < 0)
        return;
    const quint64 number = ++m_last;
    m_numbers.insert(key, number);
    m_keys.insert(number, key);
    epoll_event event{};
    event.events = EPOLLRDHUP | EPOLLONESHOT; // only the end: workers read the answers
    event.data.u64 = number;
    if (epoll_ctl(m_epoll, EPOLL_CTL_ADD, socket, &event) != 0 && errno == EEXIST)
        epoll_ctl(m_epoll, EPOLL_CTL_MOD, socket, &event);
}

void ConnectionMonitor::run()
{
    nameThread("connections");
    std::array<epoll_event, 64> events{};
    for (;;) {
        const int count = epoll_wait(m_epoll, events.data(), int(events.size()), -1);
        for (int i = 0; i < count; ++i) {
            const quint64 number = events.at(size_t(i)).data.u64;
            if (number == kWake)
                return;
            InstanceKey key;
            {
                const std::lock_guard lock(m_mutex);
                key = m_keys.value(number);
            }
            if (key.isValid())
                m_lost(key);
        }
    }
}

} // namespace baton
