// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/identity.h"

namespace baton {

static bool haveOtherUuids(const ServerIdentity &one, const ServerIdentity &other)
{
    return !one.uuid.isEmpty() && !other.uuid.isEmpty() && one.uuid != other.uuid;
}

ServerIdentity ServerIdentity::of(const Instance &instance)
{
    return {instance.reportedHost, instance.reportHost, instance.dataDirectory,
            instance.serverUuid,   instance.listenPort, instance.serverId};
}

bool ServerIdentity::isSameAs(const ServerIdentity &other) const
{
    return hostname == other.hostname && reportHost == other.reportHost && dataDirectory == other.dataDirectory
        && port == other.port && serverId == other.serverId && !haveOtherUuids(*this, other);
}

bool ServerIdentity::isCalled(const QString &host) const
{
    const auto begins = [](const QString &name, const QString &labels) {
        return QString(name + u'.').startsWith(labels + u'.', Qt::CaseInsensitive);
    };
    if (isIpAddress(host) || !isKnown())
        return false;
    // Pods of two namespaces can have the same host name, so a report_host with that host name and a domain decides.
    if (reportHost.contains(u'.') && begins(reportHost, hostname))
        return begins(host, reportHost) || begins(reportHost, host);
    return host.compare(reportHost, Qt::CaseInsensitive) == 0 || begins(host, hostname) || begins(hostname, host);
}

bool leadsToAnotherServer(const QString &host, const ServerIdentity &expected, const ServerIdentity &found,
                          bool isKnownElsewhere)
{
    return found.isKnown() && expected.isCalled(host) && !found.isCalled(host)
        && (isKnownElsewhere || found.serverId != expected.serverId || haveOtherUuids(expected, found));
}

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

QList<InstanceKey> withoutWrongGuesses(QList<InstanceKey> replicas,
                                       const std::function<bool(const InstanceKey &)> &isKnown)
{
    if (std::ranges::all_of(replicas, isKnown))
        return replicas;
    QSet<QString> hosts;
    QSet<int> ports;
    for (const InstanceKey &replica : std::as_const(replicas)) {
        if (isKnown(replica)) {
            hosts << replica.host;
            ports << replica.port;
        }
    }
    replicas.removeIf(
        [&](const InstanceKey &one) { return hosts.contains(one.host) && ports.contains(one.port) && !isKnown(one); });
    return replicas;
}

bool isLoopback(const QString &host)
{
    return host == u"localhost" || host == u"::1" || host.startsWith(u"127.");
}

} // namespace baton
