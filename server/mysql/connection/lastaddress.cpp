// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/connection/lastaddress.h"

#include <QScopeGuard>
#include <algorithm>
#include <cerrno>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <unistd.h>

namespace baton {

void LastAddress::remember(int connectedSocket)
{
    m_size = sizeof m_address;
    if (::getpeername(connectedSocket, reinterpret_cast<sockaddr *>(&m_address), &m_size) != 0)
        m_size = 0;
    tcp_info info{};
    socklen_t size = sizeof info;
    ::getsockopt(connectedSocket, IPPROTO_TCP, TCP_INFO, &info, &size);
    m_roundTripMs = int(info.tcpi_rtt / 1000);
    m_timeouts = 0;
}

bool LastAddress::isGone()
{
    constexpr int kTimeoutMs = 250, kTimeouts = 3;
    const int socket = m_size == 0 ? -1 : ::socket(m_address.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (socket < 0)
        return false;
    const auto closing = qScopeGuard([socket] { ::close(socket); });
    // An immediate failure, such as a missing route, is this machine's.
    if (::connect(socket, reinterpret_cast<const sockaddr *>(&m_address), m_size) == 0 || errno != EINPROGRESS)
        return false;
    pollfd attempt{socket, POLLOUT, 0};
    const int ready = ::poll(&attempt, 1, kTimeoutMs + 2 * m_roundTripMs);
    m_timeouts = ready == 0 ? std::min(m_timeouts + 1, kTimeouts) : 0;
    if (ready <= 0)
        return m_timeouts == kTimeouts;
    int error = 0;
    socklen_t size = sizeof error;
    ::getsockopt(socket, SOL_SOCKET, SO_ERROR, &error, &size);
    return error == ECONNREFUSED || error == EHOSTUNREACH;
}

} // namespace baton
