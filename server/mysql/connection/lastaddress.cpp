// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/connection/lastaddress.h"

#include <QScopeGuard>
#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <netdb.h>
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
    std::array<char, NI_MAXHOST> host{};
    ::getnameinfo(reinterpret_cast<const sockaddr *>(&m_address), m_size, host.data(), host.size(), nullptr, 0,
                  NI_NUMERICHOST);
    m_text = QString::fromLatin1(host.data());
}

void LastAddress::remember(const QString &address, int port)
{
    addrinfo wanted{};
    wanted.ai_socktype = SOCK_STREAM;
    wanted.ai_flags = AI_NUMERICHOST;
    addrinfo *found = nullptr;
    if (address.isEmpty() || address == m_text
        || ::getaddrinfo(address.toLatin1().constData(), QByteArray::number(port).constData(), &wanted, &found) != 0)
        return;
    std::memcpy(&m_address, found->ai_addr, found->ai_addrlen);
    m_size = found->ai_addrlen;
    m_text = address;
    ::freeaddrinfo(found);
}

LastAddress::Reply LastAddress::tryConnect() const
{
    constexpr int kTimeoutMs = 250;
    const int socket = m_size == 0 ? -1 : ::socket(m_address.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (socket < 0)
        return Reply::Unknown;
    const auto closing = qScopeGuard([socket] { ::close(socket); });
    // An immediate failure, such as a missing route, is this machine's.
    if (::connect(socket, reinterpret_cast<const sockaddr *>(&m_address), m_size) == 0 || errno != EINPROGRESS)
        return Reply::Unknown;
    pollfd attempt{socket, POLLOUT, 0};
    const int ready = ::poll(&attempt, 1, kTimeoutMs + 2 * m_roundTripMs);
    if (ready <= 0)
        return ready == 0 ? Reply::Silent : Reply::Unknown;
    int error = 0;
    socklen_t size = sizeof error;
    ::getsockopt(socket, SOL_SOCKET, SO_ERROR, &error, &size);
    if (error == ECONNREFUSED || error == EHOSTUNREACH)
        return Reply::Refuses;
    return error == 0 ? Reply::Accepts : Reply::Unknown;
}

} // namespace baton
