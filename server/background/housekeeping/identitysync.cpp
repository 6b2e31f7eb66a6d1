// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/identitysync.h"

#include "server/store/tables/keyvaluetable.h"

#include <QJsonDocument>

namespace baton {

IdentitySync::IdentitySync(const Clock &clock, Watch &watch, Database &database, DecisionLog &decisions,
                           QString nodeHost)
    : m_clock(clock)
    , m_watch(watch)
    , m_database(database)
    , m_decisions(decisions)
    , m_nodeHost(std::move(nodeHost))
{
}

void IdentitySync::tick(bool leads)
{
    // A failure is the backend's or the quorum's, and both are reported elsewhere.
    if (!leads || !sync().ok())
        m_records.reset();
}

Status IdentitySync::sync()
{
    if (!m_records) {
        BATON_TRY(rows, KeyValueTable(m_database).recordsUnder(kIdentitiesUnder));
        m_records.emplace();
        for (const KeyValueTable::Record &row : std::as_const(rows))
            m_records->insert(InstanceKey::parse(row.key.mid(kIdentitiesUnder.size())).valueOr({}),
                              {LastSeen::fromJson(QJsonDocument::fromJson(row.value.toUtf8()).object()), row.written});
    }
    constexpr qsizetype kRowsPerEntry = 200;
    const Wall now = m_clock.wall();
    const FleetPtr fleet = m_watch.fleet();
    QList<KeyValue> changed;
    for (const ServerPtr &server : fleet->servers) {
        const LastSeen seen = LastSeen::of(*server);
        const Record stored = m_records->value(server->key());
        if (seen == stored.seen)
            continue;
        if (!server->observation.valid() && stored.written > server->observation.lastSeenWall) {
            m_watch.noteLastSeen(server->key(), stored.seen);
        } else if (!seen.address.isEmpty() && changed.size() < kRowsPerEntry) {
            changed.append({kIdentitiesUnder + server->key().toString(),
                            QString::fromUtf8(QJsonDocument(seen.toJson()).toJson(QJsonDocument::Compact))});
            m_records->insert(server->key(), {seen, now});
        }
    }
    if (changed.isEmpty())
        return Done{};
    const Outcome outcome = m_decisions.submit(decision::putKeyValues(m_nodeHost, now, changed));
    return outcome.applied() ? Status(Done{}) : Status(Error{ErrorCode::Storage, outcome.message, 0});
}

} // namespace baton
