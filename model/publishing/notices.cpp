// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/publishing/notices.h"
#include "model/membership/relatives.h"

namespace baton {

using namespace Qt::StringLiterals;

QString troubleOfReader(const Cluster &cluster, const Server &server, qint64 mostLag)
{
    const Replication &link = server.instance.replication;
    if (!server.observation.valid())
        return u"unreachable"_s;
    if (!cluster.find(server.key()))
        return u"left-behind"_s;
    const ServerPtr master = cluster.find(link.master);
    if (!master)
        return {};
    const bool awaitsFailover = !master->observation.valid() && master == cluster.master();
    if (server.instance.isStalled() || link.sqlThread != ThreadState::Running
        || (link.ioThread != ThreadState::Running && !awaitsFailover))
        return u"not-replicating"_s;
    return server.instance.lagSeconds.value_or(0) - link.sqlDelay > mostLag ? u"lagging"_s : QString();
}

static QJsonObject aboutServer(const Cluster &cluster, const Server &server)
{
    return {{u"cluster"_s, cluster.alias.isEmpty() ? cluster.name : cluster.alias},
            {u"server"_s, server.key().toString()}};
}

static Notice downtimeNotice(const Cluster &cluster, const Server &server, Wall wall)
{
    QJsonObject data = aboutServer(cluster, server);
    const std::optional<Downtime> &downtime = server.marks.downtime;
    if (!downtime)
        return {u"downtime.ended"_s, wall, data};
    data.insert(u"owner", downtime->owner);
    data.insert(u"reason", downtime->reason);
    data.insert(u"until", toIsoText(downtime->end));
    return {u"downtime.begun"_s, wall, data};
}

QList<ServerNotices::Family> ServerNotices::familiesOf(const FleetSnapshot &fleet)
{
    QMap<QString, Family> families;
    for (const ClusterPtr &cluster : fleet.clusters) {
        const ClusterPtr home = homeOf(fleet, cluster);
        families[home->name].cluster = home;
        families[home->name].servers << cluster->servers;
    }
    for (Family &family : families)
        std::sort(family.servers.begin(), family.servers.end(),
                  [](const auto &a, const auto &b) { return a->key() < b->key(); });
    return families.values();
}

QList<Notice> ServerNotices::look(const FleetSnapshot &fleet, qint64 mostLag, Mono now, Wall wall, ToldServers &told)
{
    QList<Notice> notices;
    QHash<InstanceKey, Condition> conditions;
    const QList<Family> families = familiesOf(fleet);
    for (const Family &family : families) {
        const Cluster &cluster = *family.cluster;
        for (const ServerPtr &server : family.servers) {
            const bool isInDowntime = server->marks.downtime.has_value();
            if (std::exchange(told[server->key()].isInDowntime, isInDowntime) != isInDowntime)
                notices << downtimeNotice(cluster, *server, wall);
            if (server->observation.contact == Contact::Never)
                continue;
            QString trouble = troubleOfReader(cluster, *server, mostLag);
            const Condition before = m_conditions.value(server->key());
            // A dead master excuses an IO thread that does not run, but does not repair one that was reported before.
            if (trouble.isEmpty() && before.trouble == u"not-replicating" && server != cluster.master()
                && server->instance.replication.ioThread != ThreadState::Running
                && told[server->key()].reads != ToldServer::Reads::Serves)
                trouble = before.trouble;
            const bool lasts = before.since != kNever && before.trouble.isEmpty() == trouble.isEmpty();
            conditions.insert(server->key(), {trouble, lasts ? before.since : now});
        }
    }
    m_conditions = conditions;
    for (const Family &family : families)
        notices << lookAtReplicas(family, now, wall, told);
    // A forgotten replica that was taken out is remembered, so that its return is told if it is discovered again.
    told.removeIf([&fleet](const auto &one) {
        return !fleet.servers.contains(one.key()) && one.value().reads != ToldServer::Reads::TakenOut;
    });
    return notices;
}

/// Returns come first, so that a receiver that acts in order always has a reader.
QList<Notice> ServerNotices::lookAtReplicas(const Family &family, Mono now, Wall wall, ToldServers &told) const
{
    using Reads = ToldServer::Reads;
    QList<Notice> notices;
    QList<ServerPtr> lost;
    bool anyServes = false;
    const Cluster &cluster = *family.cluster;
    const ServerPtr writer = cluster.master();
    for (const ServerPtr &server : family.servers) {
        const auto condition = m_conditions.constFind(server->key());
        if (condition == m_conditions.cend())
            continue;
        Reads &reads = told[server->key()].reads;
        const Duration held = now - condition->since;
        const bool isWell = condition->trouble.isEmpty();
        if (isWell && reads != Reads::Serves && held >= kReturnedAfter) {
            reads = Reads::Serves;
            notices << Notice{u"replica.returned"_s, wall, aboutServer(cluster, *server)};
        }
        if (server == writer)
            continue;
        anyServes = anyServes || (isWell && reads != Reads::TakenOut);
        if (!isWell && held >= kLostAfter)
            lost << server;
    }
    for (const ServerPtr &server : std::as_const(lost)) {
        Reads &reads = told[server->key()].reads;
        if (reads == Reads::TakenOut || (reads == Reads::Kept && !anyServes))
            continue;
        reads = anyServes ? Reads::TakenOut : Reads::Kept;
        QJsonObject data = aboutServer(cluster, *server);
        data.insert(u"reason", m_conditions.value(server->key()).trouble);
        data.insert(u"takeOut", anyServes);
        notices << Notice{u"replica.lost"_s, wall, data};
    }
    return notices;
}

} // namespace baton
