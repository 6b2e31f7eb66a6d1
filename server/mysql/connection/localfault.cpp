// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/connection/localfault.h"

#include <QFile>
#include <cerrno>
#include <netdb.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

namespace baton {

namespace {

/// Connecting a datagram socket only looks for the route.
bool hasRoute(const InstanceKey &server)
{
    addrinfo wanted{};
    wanted.ai_socktype = SOCK_DGRAM;
    addrinfo *found = nullptr;
    if (::getaddrinfo(server.host.toUtf8().constData(), QByteArray::number(server.port).constData(), &wanted, &found)
        != 0)
        return true;
    bool reaches = false;
    for (const addrinfo *one = found; one != nullptr && !reaches; one = one->ai_next) {
        const int socket = ::socket(one->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
        reaches = socket < 0 || ::connect(socket, one->ai_addr, one->ai_addrlen) == 0;
        if (socket >= 0)
            ::close(socket);
    }
    ::freeaddrinfo(found);
    return reaches;
}

QString filesText()
{
    rlimit files{};
    ::getrlimit(RLIMIT_NOFILE, &files);
    return QStringLiteral(
               "Baton has no file descriptor left, its limit is %1: raise LimitNOFILE in its systemd unit, or "
               "ulimit -n where it is started")
        .arg(files.rlim_cur);
}

QString portsText()
{
    QFile range(QStringLiteral("/proc/sys/net/ipv4/ip_local_port_range"));
    const QString ports = range.open(QIODevice::ReadOnly)
        ? QString::fromLatin1(range.readAll()).simplified().replace(u' ', QStringLiteral(" to "))
        : QStringLiteral("unknown");
    return QStringLiteral("this machine has no port left to connect from, its range is %1: widen "
                          "net.ipv4.ip_local_port_range, or raise MySQLConnectionLifetimeSeconds")
        .arg(ports);
}

QString textOf(ClientTrouble trouble)
{
    switch (trouble) {
    case ClientTrouble::Files: return filesText();
    case ClientTrouble::Ports: return portsText();
    case ClientTrouble::Memory:
        return QStringLiteral("this machine has no memory left for connections: see net.ipv4.tcp_mem and free memory");
    case ClientTrouble::Route:
        return QStringLiteral("this machine has no route to the servers: check its network (ip route, ip link)");
    case ClientTrouble::Resolver:
        return QStringLiteral("this machine cannot look up host names: check /etc/resolv.conf and its name servers");
    case ClientTrouble::Connector:
    case ClientTrouble::None: break;
    }
    return QStringLiteral("the client library cannot connect from this machine");
}

} // namespace

ClientTrouble localFaultOf(int number, const QString &said, const InstanceKey &server)
{
    const ClientTrouble trouble = clientTroubleOf(number, said);
    const bool open = trouble == ClientTrouble::None && (number == 2002 || number == 2003);
    return open && systemErrorIn(said) == EHOSTUNREACH && !hasRoute(server) ? ClientTrouble::Route : trouble;
}

Error localFaultError(ClientTrouble trouble, int number, const QString &said)
{
    // The connector's words name a server; the same trouble must read the same for all.
    return {ErrorCode::LocalFault,
            QStringLiteral("%1 (connector error %2, system error %3)")
                .arg(textOf(trouble))
                .arg(number)
                .arg(systemErrorIn(said)),
            number};
}

bool isLocalFault(const Error &error)
{
    return error.code == ErrorCode::LocalFault || error.code == ErrorCode::InvalidArgument;
}

} // namespace baton
