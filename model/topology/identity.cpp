// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/identity.h"

namespace baton {

size_t identityOf(const Instance &instance)
{
    if (instance.reportedHost.isEmpty() || instance.listenPort == 0 || instance.dataDirectory.isEmpty())
        return 0;
    return qHashMulti(0, instance.serverUuid, instance.reportedHost, instance.listenPort, instance.dataDirectory,
                      instance.serverId);
}

bool isSameServer(const Instance &one, Mono oneAt, const Instance &other, Mono otherAt)
{
    // Uptime comes in whole seconds, and an answer takes a while.
    constexpr Duration kInaccuracy = 3s;
    if (identityOf(one) == 0 || identityOf(one) != identityOf(other))
        return false;
    const Duration apart =
        (oneAt - std::chrono::seconds(one.uptimeSeconds)) - (otherAt - std::chrono::seconds(other.uptimeSeconds));
    return -kInaccuracy < apart && apart < kInaccuracy;
}

bool areDifferentServers(const Instance &one, const Instance &other)
{
    return identityOf(one) != 0 && identityOf(other) != 0 && identityOf(one) != identityOf(other);
}

bool isLoopback(const QString &host)
{
    return host == u"localhost" || host == u"::1" || host.startsWith(u"127.");
}

} // namespace baton
