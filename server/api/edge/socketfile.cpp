// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/edge/socketfile.h"

#include <cerrno>
#include <cstring>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

namespace baton {

static Error cannot(const QString &path, const QString &why, ErrorCode code = ErrorCode::InvalidArgument)
{
    return Error{code, QStringLiteral("Cannot listen on ListenSocket %1: %2.").arg(path, why)};
}

static QString systemText(int number)
{
    return QString::fromLocal8Bit(std::strerror(number));
}

/// Makes room for a new socket: removes the file of one on which no process listens.
static Status clear(const QString &path, const sockaddr_un &address)
{
    struct stat file {
    };
    if (::lstat(address.sun_path, &file) != 0)
        return Done{};
    if (!S_ISSOCK(file.st_mode))
        return cannot(path, QStringLiteral("a file that is not a socket is there; remove it or name another path"));
    const int probe = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    const bool answered = probe >= 0
        && (::connect(probe, reinterpret_cast<const sockaddr *>(&address), sizeof address) == 0 || errno == EAGAIN);
    if (probe >= 0)
        ::close(probe);
    if (answered)
        return cannot(path, QStringLiteral("another program listens there; stop it or name another path"),
                      ErrorCode::Conflict);
    if (::unlink(address.sun_path) != 0)
        return cannot(path, systemText(errno), ErrorCode::Forbidden);
    return Done{};
}

Result<int> listenOnSocketFile(const QString &path)
{
    const QByteArray name = path.toLocal8Bit();
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    if (name.size() >= qsizetype(sizeof address.sun_path))
        return cannot(
            path,
            QStringLiteral("the path is longer than the %1 bytes that sockets allow").arg(sizeof address.sun_path - 1));
    std::memcpy(address.sun_path, name.constData(), size_t(name.size()));
    BATON_CHECK(clear(path, address));
    const int descriptor = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (descriptor < 0)
        return cannot(path, systemText(errno));
    const mode_t mask = ::umask(0117); // the file must never be open to others, not even for a moment
    const int bound = ::bind(descriptor, reinterpret_cast<const sockaddr *>(&address), sizeof address);
    const int number = errno;
    ::umask(mask);
    if (bound != 0 || ::listen(descriptor, 512) != 0) {
        const QString why = systemText(bound != 0 ? number : errno);
        ::close(descriptor);
        return cannot(path, why);
    }
    return descriptor;
}

} // namespace baton
