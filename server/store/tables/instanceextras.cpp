// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/instanceextras.h"

#include "model/gtid/missingtransactions.h"
#include "model/topology/lastseen.h"
#include "server/store/sql/sqltext.h"
#include "server/store/tables/keyvaluetable.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace baton {

namespace {

QString extrasKey(const Server &server)
{
    return kExtrasUnder.toString() + server.key().toString();
}

/// The other channels that do not replicate, so that commands beside the service can explain them.
QJsonArray stoppedChannelsOf(const Instance &instance)
{
    QJsonArray channels;
    for (const Replication &link : instance.otherChannels) {
        if (link.ioThread != ThreadState::Running || link.sqlThread != ThreadState::Running)
            channels << QJsonObject{{u"name"_s, link.channel},        {u"source"_s, link.master.toString()},
                                    {u"io"_s, int(link.ioThread)},    {u"sql"_s, int(link.sqlThread)},
                                    {u"ioErrno"_s, link.lastIoErrno}, {u"sqlErrno"_s, link.lastSqlErrno},
                                    {u"ioError"_s, link.lastIoError}, {u"sqlError"_s, link.lastSqlError}};
    }
    return channels;
}

Replication channelFrom(const QJsonValue &json)
{
    Replication link;
    link.channel = json[u"name"].toString();
    link.master = InstanceKey::parse(json[u"source"].toString()).valueOr({});
    link.ioThread = ThreadState(json[u"io"].toInt());
    link.sqlThread = ThreadState(json[u"sql"].toInt());
    link.lastIoErrno = json[u"ioErrno"].toInt();
    link.lastSqlErrno = json[u"sqlErrno"].toInt();
    link.lastIoError = json[u"ioError"].toString();
    link.lastSqlError = json[u"sqlError"].toString();
    return link;
}

auto extrasOf(const Server &server)
{
    const Instance &instance = server.instance;
    // Only the server's record has that. A node that was down when it ended must not bring it back.
    ServerPast past = server.observation.past;
    past.startsWritable = past.filtersBinlog = past.startsWithoutReplicaSide = false;
    return std::tuple(server.observation.formerCluster, instance.group.offlineFrom, instance.group.isGalera,
                      instance.group.hasOwnGtids, instance.offlineMode,
                      instance.semiSync.masterEnabled && instance.semiSync.waitsAfterSync, past,
                      instance.replication.stall,
                      server.observation.address.isEmpty() ? LastSeen() : LastSeen::of(server),
                      stoppedChannelsOf(instance), instance.hasInnoDbBinlog, instance.isAtConnectionLimit);
}

/// Empty when all have their defaults.
QString extrasText(const Server &server)
{
    if (extrasOf(server) == extrasOf({}))
        return {};
    const auto [origin, offlineFrom, isGalera, hasOwnGtids, offlineMode, afterSync, past, stall, lastSeen, channels,
                innoDbBinlog, atConnectionLimit] = extrasOf(server);
    QJsonObject json{{u"origin"_s, origin},        {u"offlineFrom"_s, offlineFrom}, {u"galera"_s, isGalera},
                     {u"ownGtids"_s, hasOwnGtids}, {u"offlineMode"_s, offlineMode}, {u"afterSync"_s, afterSync},
                     {u"stall"_s, int(stall)}};
    // Also in the server's record, which is not written while a node of an earlier version runs.
    const QJsonObject pastJson = toJson(past);
    for (auto member = pastJson.begin(); member != pastJson.end(); ++member)
        json.insert(member.key(), member.value());
    if (!lastSeen.address.isEmpty())
        json.insert(u"lastSeen", lastSeen.toJson());
    if (innoDbBinlog)
        json.insert(u"innoDbBinlog", true);
    if (atConnectionLimit)
        json.insert(u"atConnectionLimit", true);
    if (!channels.isEmpty())
        json.insert(u"stoppedChannels", channels);
    return QString::fromUtf8(QJsonDocument(json).toJson(QJsonDocument::Compact));
}

} // namespace

Status saveInstanceExtras(Database &database, const QList<ServerPtr> &servers,
                          const QHash<InstanceKey, ServerPtr> &stored)
{
    QList<ServerPtr> changed = servers;
    changed.removeIf([&stored](const ServerPtr &server) {
        const ServerPtr before = stored.value(server->key());
        return !server->everSeen || (before && before->everSeen && extrasOf(*before) == extrasOf(*server));
    });
    if (changed.isEmpty())
        return Done{};
    BATON_TRY(rows, KeyValueTable(database).valuesUnder(kExtrasUnder.toString()));
    for (const ServerPtr &server : std::as_const(changed)) {
        const QString key = extrasKey(*server);
        const QString text = extrasText(*server);
        if (rows.value(key) != text)
            BATON_CHECK(KeyValueTable(database).set(key, text, server->observation.lastSeenWall));
    }
    return Done{};
}

Status saveFormerCluster(Database &database, const InstanceKey &key, const QString &name, Wall now)
{
    Server server;
    server.instance.key = key;
    server.observation.formerCluster = name;
    return KeyValueTable(database).set(extrasKey(server), extrasText(server), now);
}

Status loadInstanceExtras(Database &database, QList<Server> &servers)
{
    BATON_TRY(rows, KeyValueTable(database).valuesUnder(kExtrasUnder.toString()));
    for (Server &server : servers) {
        const auto row = rows.constFind(extrasKey(server));
        if (row == rows.cend())
            continue;
        const QJsonDocument json = QJsonDocument::fromJson(row->toUtf8());
        server.observation.formerCluster = json[u"origin"].toString();
        server.instance.group.offlineFrom = json[u"offlineFrom"].toString();
        server.instance.group.isGalera = json[u"galera"].toBool();
        server.instance.group.hasOwnGtids = json[u"ownGtids"].toBool();
        server.instance.hasInnoDbBinlog = json[u"innoDbBinlog"].toBool();
        server.instance.isAtConnectionLimit = json[u"atConnectionLimit"].toBool();
        server.instance.offlineMode = json[u"offlineMode"].toBool();
        server.instance.semiSync.waitsAfterSync = json[u"afterSync"].toBool();
        server.instance.replication.stall = Stall(json[u"stall"].toInt());
        if (const QJsonObject last = json[u"lastSeen"].toObject(); !last.isEmpty())
            LastSeen::fromJson(last).applyTo(server);
        for (const QJsonValue channel : json[u"stoppedChannels"].toArray())
            server.instance.otherChannels << channelFrom(channel);
        server.observation.past = serverPastFrom(json.object());
    }
    return Done{};
}

} // namespace baton
