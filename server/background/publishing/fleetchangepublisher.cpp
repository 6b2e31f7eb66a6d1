// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/publishing/fleetchangepublisher.h"

namespace baton {

bool visiblyDiffers(const Server &a, const Server &b)
{
    const auto link = [](const Replication &r) {
        return std::tie(r.master, r.ioThread, r.sqlThread, r.lastIoErrno, r.lastIoError, r.lastSqlErrno, r.lastSqlError,
                        r.gtidUse, r.sqlDelay);
    };
    const auto self = [](const Server &server) {
        const Instance &i = server.instance;
        return std::tie(i.readOnly, i.superReadOnly, i.lagSeconds, i.gtidErrant, i.refused, i.logBin, i.binlogFormat,
                        i.replicas, i.alias, i.dataCenter, i.region, i.physicalEnvironment);
    };
    const auto place = [](const Server &server) {
        return std::tie(server.clusterName, server.depth, server.isCoMaster);
    };
    const auto semi = [](const Server &server) {
        const SemiSync &s = server.instance.semiSync;
        return std::tie(s.masterEnabled, s.masterStatus, s.replicaEnabled, s.replicaStatus, s.clients);
    };
    const auto group = [](const Server &server) {
        const Group &g = server.instance.group;
        return std::tie(g.name, g.memberState, g.memberRole, g.members, g.primary);
    };
    const auto &channels = a.instance.otherChannels, &channelsNow = b.instance.otherChannels;
    const bool sameLinks = link(a.instance.replication) == link(b.instance.replication)
        && std::equal(channels.cbegin(), channels.cend(), channelsNow.cbegin(), channelsNow.cend(),
                      [&](const Replication &one, const Replication &other) {
                          return one.channel == other.channel && link(one) == link(other);
                      });
    return a.observation.contact != b.observation.contact || a.observation.errorNumber != b.observation.errorNumber
        || a.instance.version != b.instance.version || !sameLinks || group(a) != group(b) || self(a) != self(b)
        || place(a) != place(b) || semi(a) != semi(b) || a.marks != b.marks;
}

/// Whether the server was asked again or has changed, its marks and its place aside. Older
/// observations are not written again, because a command may have stored newer ones.
static bool learned(const Server &before, const Server &now)
{
    const auto asked = [](const Observation &seen) {
        return std::tie(seen.lastSent, seen.lastSeenWall, seen.lastCheckedWall, seen.contact);
    };
    return asked(before.observation) != asked(now.observation) || before.instance != now.instance;
}

void FleetChangePublisher::fleetChanged(const FleetPtr &fleet, const QSet<QString> &changed, const QSet<QString> &,
                                        Mono, Mono)
{
    QList<ServerPtr> observed;
    for (const QString &name : changed)
        compare(m_before->clusters.value(name), fleet->clusters.value(name), fleet, observed);
    m_before = fleet;
    if (m_writes && !observed.isEmpty())
        m_store.observe(observed);
}

void FleetChangePublisher::tellMarks(const Server &before, const Server &after)
{
    m_events.publish(event::MarksChanged{after.key(), after.marks});
    if (before.marks.downtime != after.marks.downtime)
        m_events.publish(event::DowntimeChanged{after.key(), after.marks.downtime});
}

void FleetChangePublisher::compare(const ClusterPtr &before, const ClusterPtr &after, const FleetPtr &fleet,
                                   QList<ServerPtr> &observed)
{
    if (before && !after)
        m_events.publish(event::ClusterRemoved{before->name});
    const auto sameKey = [](const ServerPtr &a, const ServerPtr &b) { return a == b || a->key() == b->key(); };
    const bool members = !before || !after
        || !std::equal(before->servers.cbegin(), before->servers.cend(), after->servers.cbegin(), after->servers.cend(),
                       sameKey);
    if (after && (members || before->alias != after->alias || before->domain != after->domain))
        m_events.publish(event::ClusterChanged{after});
    if (before && members) {
        for (const ServerPtr &server : before->servers) {
            if (!fleet->servers.contains(server->key()))
                m_events.publish(event::InstanceRemoved{server->key(), before->name});
        }
    }
    if (!after)
        return;
    for (qsizetype i = 0; i < after->servers.size(); ++i) {
        const ServerPtr &server = after->servers.at(i);
        const ServerPtr was = members ? m_before->find(server->key()) : before->servers.at(i);
        if (was == server)
            continue;
        if (!was || learned(*was, *server))
            observed.append(server);
        if (!was || visiblyDiffers(*was, *server))
            m_events.publish(event::InstanceChanged{server});
        if (was && was->marks != server->marks)
            tellMarks(*was, *server);
    }
}

} // namespace baton
