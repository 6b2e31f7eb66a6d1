// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/format/fragments.h"

#include "model/json/instancejson.h"

namespace baton {

const QByteArray &Fragments::instance(const ServerPtr &server)
{
    const WireContext &context = m_context();
    const qint64 second = std::chrono::duration_cast<std::chrono::seconds>(context.wall.time_since_epoch()).count();
    Entry &entry = m_entries[server->key()];
    if (entry.server != server || entry.second != second)
        entry = {server, second, toJson(*server, context)};
    return entry.json;
}

QByteArray Fragments::list(const QList<ServerPtr> &servers)
{
    QByteArray out;
    out.reserve(servers.size() * 2600 + 2);
    out += '[';
    for (const ServerPtr &server : servers) {
        if (out.size() > 1)
            out += ',';
        out += instance(server);
    }
    out += ']';
    return out;
}

QByteArray Fragments::listOrNull(const QList<ServerPtr> &servers)
{
    return servers.isEmpty() ? QByteArrayLiteral("null") : list(servers);
}

void Fragments::prune(const FleetSnapshot &fleet)
{
    if (m_entries.size() > fleet.servers.size())
        m_entries.removeIf([&fleet](const auto &entry) { return !fleet.servers.contains(entry.key()); });
}

} // namespace baton
