// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/lastseen.h"

namespace baton {

using namespace Qt::StringLiterals;

LastSeen LastSeen::of(const Server &server)
{
    return {server.observation.address, ServerIdentity::of(server.instance)};
}

LastSeen LastSeen::fromJson(const QJsonObject &json)
{
    return {json[u"address"].toString(),
            {json[u"hostname"].toString(), json[u"reportHost"].toString(), json[u"dataDirectory"].toString(),
             json[u"uuid"].toString(), json[u"port"].toInt(), quint32(json[u"serverId"].toInteger())}};
}

QJsonObject LastSeen::toJson() const
{
    return {{u"address"_s, address},
            {u"hostname"_s, identity.hostname},
            {u"reportHost"_s, identity.reportHost},
            {u"dataDirectory"_s, identity.dataDirectory},
            {u"uuid"_s, identity.uuid},
            {u"port"_s, identity.port},
            {u"serverId"_s, qint64(identity.serverId)}};
}

void LastSeen::applyTo(Server &server) const
{
    server.observation.address = address;
    server.instance.reportedHost = identity.hostname;
    server.instance.reportHost = identity.reportHost;
    server.instance.dataDirectory = identity.dataDirectory;
    server.instance.serverUuid = identity.uuid;
    server.instance.listenPort = identity.port;
    server.instance.serverId = identity.serverId;
}

Wall lastStartOf(const Server &server)
{
    return server.observation.lastSeenWall - std::chrono::seconds(server.instance.uptimeSeconds);
}

bool isInUnprovenRing(const Server &master, const ServerPtr &source)
{
    return master.isCoMaster && master.instance.readOnly && source && source->instance.readOnly
        && (!source->observation.valid() || source->observation.lastComplete < master.observation.roleSince);
}

} // namespace baton
