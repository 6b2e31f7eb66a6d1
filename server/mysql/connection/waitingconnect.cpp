// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/connection/waitingconnect.h"

#include "server/mysql/connection/link.h"

#include <mysql.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

namespace baton {

namespace {

thread_local LinkBreaker *t_connecting = nullptr; ///< of the connection that this thread is making
thread_local int t_socket = -1;                   ///< the one that its breaker knows

/// The kernel asks the other machine every second whether it still knows the connection.
void noticeLostMachines(int socket)
{
    const auto set = [socket](int level, int option, int value) {
        (void)::setsockopt(socket, level, option, &value, sizeof value);
    };
    set(SOL_SOCKET, SO_KEEPALIVE, 1);
    set(IPPROTO_TCP, TCP_KEEPIDLE, 1);
    set(IPPROTO_TCP, TCP_KEEPINTVL, 1);
    set(IPPROTO_TCP, TCP_KEEPCNT, 3);
    set(IPPROTO_TCP, TCP_USER_TIMEOUT, 4000);
}

/// Waits as the connector itself does, for `timeout` milliseconds, but without limit for what a server sends during the login.
int waitFor(my_socket socket, my_bool isRead, int timeout)
{
    if (t_connecting && t_socket != socket) {
        t_socket = socket;
        noticeLostMachines(socket);
        t_connecting->set(socket);
    }
    pollfd one{socket, short(isRead ? POLLIN : POLLOUT), 0};
    const bool endless = timeout == 0 || (t_connecting && isRead);
    int ready = -1;
    do
        ready = ::poll(&one, 1, endless ? -1 : timeout);
    while (ready < 0 && errno == EINTR);
    return ready;
}

} // namespace

WaitingConnect::WaitingConnect(MYSQL *mysql, LinkBreaker &breaker) : m_breaker(breaker)
{
    mysql_optionsv(mysql, MARIADB_OPT_IO_WAIT, reinterpret_cast<void *>(&waitFor));
    t_connecting = &m_breaker;
    t_socket = -1;
}

WaitingConnect::~WaitingConnect()
{
    t_connecting = nullptr;
    m_breaker.set(-1);
}

} // namespace baton
