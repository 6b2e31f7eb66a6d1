// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/connection/portprobe.h"

#include <cstring>
#include <netdb.h>
#include <poll.h>
#include <unistd.h>

namespace baton {

void PortProbe::lookUp()
{
    const auto now = std::chrono::steady_clock::now();
    if (m_lookedUp.time_since_epoch().count() != 0 && now - m_lookedUp < 1s)
        return;
    m_lookedUp = now;
    addrinfo wanted{};
    wanted.ai_socktype = SOCK_STREAM;
    addrinfo *found = nullptr;
    const QByteArray port = QByteArray::number(m_key.port);
    // If the lookup fails, the known addresses stay in use.
    if (::getaddrinfo(m_key.host.toUtf8().constData(), port.constData(), &wanted, &found) != 0)
        return;
    m_addresses.clear();
    for (const addrinfo *one = found; one; one = one->ai_next) {
        std::memcpy(&m_addresses.emplace_back().place, one->ai_addr, one->ai_addrlen);
        m_addresses.back().size = one->ai_addrlen;
    }
    ::freeaddrinfo(found);
}

void PortProbe::leave()
{
    for (const Attempt &attempt : m_attempts)
        ::close(attempt.socket);
    m_attempts.clear();
}

/// Begins an attempt; true if it succeeds at once.
bool PortProbe::begin()
{
    const Address &address = m_addresses.at(m_turn++ % m_addresses.size());
    const int socket = ::socket(address.place.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (socket < 0)
        return false;
    const bool taken = ::connect(socket, reinterpret_cast<const sockaddr *>(&address.place), address.size) == 0;
    if (taken || errno != EINPROGRESS) {
        ::close(socket);
        return taken;
    }
    constexpr size_t kMost = 6;
    const auto now = Steady::now();
    if (m_attempts.size() == kMost) {
        const auto oldest = m_attempts.begin();
        const auto ended = now - oldest->begun > 1s ? oldest : std::next(oldest);
        ::close(ended->socket);
        m_attempts.erase(ended);
    }
    m_attempts.push_back({socket, now});
    return false;
}

/// Waits until an attempt succeeds, for `pause` at most. Returns early when one is refused.
bool PortProbe::listen(Duration pause)
{
    std::vector<pollfd> sockets;
    for (const Attempt &attempt : m_attempts)
        sockets.push_back({attempt.socket, POLLOUT, 0});
    if (sockets.empty()
        || ::poll(sockets.data(), sockets.size(), int(std::chrono::ceil<std::chrono::milliseconds>(pause).count())) < 1)
        return false;
    bool taken = false;
    for (const pollfd &one : sockets) {
        if (one.revents == 0)
            continue;
        int error = 0;
        socklen_t size = sizeof error;
        taken = taken || (::getsockopt(one.fd, SOL_SOCKET, SO_ERROR, &error, &size) == 0 && error == 0);
        ::close(one.fd);
        std::erase_if(m_attempts, [&one](const Attempt &attempt) { return attempt.socket == one.fd; });
    }
    return taken;
}

bool PortProbe::tryConnect(Duration pause)
{
    lookUp();
    if (m_addresses.empty() || !(begin() || listen(pause)))
        return false;
    leave();
    return true;
}

} // namespace baton
