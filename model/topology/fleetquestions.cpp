// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/fleetquestions.h"

#include "model/text/nearestword.h"

#include <QRegularExpression>
#include <algorithm>
#include <tuple>

namespace baton {

namespace {

/// The servers for which `wanted` holds.
template<typename Wanted>
QList<ServerPtr> serversWhere(const FleetSnapshot &fleet, Wanted wanted)
{
    QList<ServerPtr> found;
    for (const ServerPtr &server : fleet.servers) {
        if (wanted(*server))
            found << server;
    }
    return found;
}

bool mentions(const Server &server, const QString &text)
{
    const Instance &instance = server.instance;
    const QString port = QString::number(server.key().port);
    for (const QString &place : {server.key().toString(), server.clusterName, instance.version.text(),
                                 instance.versionComment, instance.suggestedClusterAlias}) {
        if (place.contains(text))
            return true;
    }
    return text == QString::number(instance.serverId) || text == port;
}

QList<ServerPtr> byClusterAndDepth(QList<ServerPtr> servers)
{
    const auto place = [](const ServerPtr &s) { return std::tie(s->clusterName, s->depth, s->key()); };
    std::sort(servers.begin(), servers.end(), [&](const auto &a, const auto &b) { return place(a) < place(b); });
    return servers;
}

/// The servers whose lag a schema change may watch, in key order.
QList<ServerPtr> oscMembers(const Cluster &cluster, const Policy &policy)
{
    QList<ServerPtr> members;
    for (const ServerPtr &server : cluster.servers) {
        if (server->observation.valid() && !server->instance.isBinlogServer()
            && !hostMatches(policy.oscIgnoreHosts, server->key()))
            members << server;
    }
    return members;
}

/// The first `most` of `members` for which `wanted` holds, without those that are in `into` already.
template<typename Wanted>
void take(QList<ServerPtr> &into, const QList<ServerPtr> &members, int most, Wanted wanted)
{
    for (const ServerPtr &server : members) {
        if (most == 0)
            return;
        if (!wanted(*server))
            continue;
        if (!into.contains(server))
            into << server;
        --most;
    }
}

} // namespace

QList<ServerPtr> inListOrder(QList<ServerPtr> servers)
{
    const auto place = [](const ServerPtr &server) {
        return std::tuple<int, qsizetype, const QString &, const InstanceKey &>(
            server->depth, -server->instance.replicas.size(), server->clusterName, server->key());
    };
    std::sort(servers.begin(), servers.end(), [&](const auto &a, const auto &b) { return place(a) < place(b); });
    return servers;
}

QList<ServerPtr> allServers(const FleetSnapshot &fleet)
{
    return inListOrder(fleet.servers.values());
}

QList<InstanceKey> serversLike(const FleetSnapshot &fleet, const InstanceKey &key)
{
    QList<InstanceKey> found;
    if (isIpAddress(key.host))
        return found;
    for (auto it = fleet.servers.keyBegin(); it != fleet.servers.keyEnd(); ++it) {
        if (it->port == key.port && it->host.contains(key.host))
            found << *it;
    }
    std::sort(found.begin(), found.end());
    return found;
}

Result<InstanceKey> completedKey(const FleetSnapshot &fleet, const InstanceKey &key)
{
    if (fleet.find(key) || isIpAddress(key.host))
        return key;
    const QString labels = key.host + u'.';
    QList<InstanceKey> found;
    for (const ServerPtr &server : fleet.servers) {
        const InstanceKey &known = server->key();
        const bool hasLabels = known.host.startsWith(labels, Qt::CaseInsensitive) && !isIpAddress(known.host);
        if (known.port == key.port && (hasLabels || server->instance.alias == key.host))
            found << known;
    }
    if (found.size() < 2)
        return found.value(0, key);
    constexpr qsizetype kMostNamed = 10;
    std::sort(found.begin(), found.end());
    QStringList names;
    for (const InstanceKey &one : found.mid(0, kMostNamed))
        names << one.toString();
    return Error{ErrorCode::InvalidArgument,
                 QStringLiteral("%1 may mean %2 servers; give the whole name: %3")
                     .arg(key.toString(), QString::number(found.size()), names.join(QStringLiteral(", ")))};
}

static QStringList namesIn(const FleetSnapshot &fleet)
{
    QStringList names;
    for (auto it = fleet.servers.keyBegin(); it != fleet.servers.keyEnd(); ++it)
        names << it->toString();
    names.sort(); // so that of two equally similar names the same one is always suggested
    return names;
}

QString didYouMean(const FleetSnapshot &fleet, const InstanceKey &key)
{
    return didYouMean(key.toString(), namesIn(fleet));
}

QString didYouMeanCluster(const FleetSnapshot &fleet, const QString &typed)
{
    QStringList names;
    for (const ClusterPtr &cluster : fleet.clusters)
        names << cluster->alias << cluster->name;
    names.sort();
    return didYouMean(typed, names);
}

QString unknownNote(const FleetSnapshot &fleet, const InstanceKey &key)
{
    return fleet.find(key) ? QString()
                           : QStringLiteral("%1 is not known%2").arg(key.toString(), didYouMean(fleet, key));
}

Error notDiscovered(const FleetSnapshot &fleet, const InstanceKey &key)
{
    const QString name = key.toString();
    const QString similar = nearestWord(name, namesIn(fleet));
    if (similar.isEmpty())
        return {ErrorCode::NotFound, Phrase(u"%1 is not known; discover it first: `baton discover %1`").arg(name)};
    return {ErrorCode::NotFound,
            Phrase(u"%1 is not known; did you mean %2? If it is new, discover it first: `baton discover %1`")
                .arg(name, similar)};
}

QList<ServerPtr> searchServers(const FleetSnapshot &fleet, const QString &text)
{
    const QString wanted = text.trimmed();
    return inListOrder(serversWhere(fleet, [&](const Server &server) { return mentions(server, wanted); }));
}

Result<QList<ServerPtr>> findServers(const FleetSnapshot &fleet, const QString &pattern)
{
    const QRegularExpression expression(pattern);
    if (!expression.isValid()) {
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("\"%1\" is not a regular expression: %2 at character %3")
                         .arg(pattern, expression.errorString(), QString::number(expression.patternErrorOffset()))};
    }
    return inListOrder(serversWhere(
        fleet, [&](const Server &server) { return expression.match(server.key().toString()).hasMatch(); }));
}

QList<ServerPtr> downtimedServers(const FleetSnapshot &fleet, const QString &clusterName)
{
    return byClusterAndDepth(serversWhere(fleet, [&](const Server &server) {
        return server.marks.downtime && (clusterName.isEmpty() || server.clusterName == clusterName);
    }));
}

QList<ServerPtr> lostServers(const FleetSnapshot &fleet)
{
    return byClusterAndDepth(serversWhere(
        fleet, [](const Server &server) { return isLostInRecovery(server.marks) && !hasOwnDowntime(server.marks); }));
}

QList<ServerPtr> oscReplicas(const Cluster &cluster, const Policy &policy)
{
    const QList<ServerPtr> members = oscMembers(cluster, policy);
    QList<ServerPtr> byReplicas = members;
    std::stable_sort(byReplicas.begin(), byReplicas.end(), [](const auto &a, const auto &b) {
        return a->instance.replicas.size() > b->instance.replicas.size();
    });
    QList<ServerPtr> chosen;
    take(chosen, byReplicas, 2, [](const Server &server) { return server.depth == 1; });
    const QList<ServerPtr> upper = chosen;
    for (const ServerPtr &above : upper) {
        take(chosen, members, upper.size() == 1 ? 2 : 1,
             [&](const Server &server) { return server.instance.replication.master == above->key(); });
    }
    take(chosen, members, 2, [](const Server &server) { return server.depth == 3; });
    take(chosen, members, 2,
         [](const Server &server) { return server.depth == 1 && server.instance.replicas.isEmpty(); });
    return chosen;
}

QList<ServerPtr> ghostReplicas(const Cluster &cluster)
{
    QList<ServerPtr> found;
    for (const ServerPtr &server : cluster.servers) {
        const Instance &instance = server->instance;
        const bool rows = instance.binlogFormat.compare(u"ROW", Qt::CaseInsensitive) == 0;
        if (server->depth > 0 && rows && instance.logBin && instance.logReplicaUpdates && server->observation.valid()
            && !instance.isBinlogServer())
            found << server;
    }
    std::stable_sort(found.begin(), found.end(), [](const auto &a, const auto &b) {
        return a->instance.replicas.size() < b->instance.replicas.size();
    });
    return found;
}

bool hasStartedSince(const Server &server, Mono then)
{
    return server.observation.lastComplete - std::chrono::seconds(server.instance.uptimeSeconds) > then;
}

std::optional<qint64> greatestLag(const QList<ServerPtr> &servers)
{
    if (servers.isEmpty())
        return std::nullopt;
    qint64 greatest = 0;
    for (const ServerPtr &server : servers)
        greatest = std::max(greatest, server->instance.lagSeconds.value_or(0));
    return greatest;
}

bool hasHandedOver(const Cluster &cluster, const Server &server)
{
    if ((cluster.formerNames.isEmpty() && cluster.formerNamesWithin.isEmpty()) || server.depth == 0
        || server.isCoMaster)
        return false;
    const auto writes = [](const ServerPtr &master) {
        return master && !master->instance.readOnly && master->observation.contact != Contact::Never;
    };
    const QString name = server.key().toString();
    if (cluster.formerNames.contains(name))
        return writes(cluster.master());
    for (auto it = cluster.formerNamesWithin.cbegin(); it != cluster.formerNamesWithin.cend(); ++it) {
        const auto leader = InstanceKey::parse(it.key());
        if (it->contains(name) && leader.ok() && writes(cluster.find(*leader)))
            return true;
    }
    return false;
}

bool isInOffice(const Server &server)
{
    const Contact contact = server.observation.contact;
    return (contact == Contact::Answered || contact == Contact::Alive) && !server.instance.readOnly
        && !server.instance.isBinlogServer() && !isLostInRecovery(server.marks);
}

} // namespace baton
