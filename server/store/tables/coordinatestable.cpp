// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/coordinatestable.h"

namespace baton {

Status CoordinatesTable::record(const QList<ServerPtr> &servers, Wall now)
{
    QList<Binds> rows;
    for (const ServerPtr &server : servers) {
        const Coordinates &binlog = server->instance.binlog;
        const Coordinates &relay = server->instance.replication.relayLog;
        if (binlog.file.isEmpty() && relay.file.isEmpty())
            continue;
        rows.append({server->key().host, server->key().port, sqlTimeNotNull(now), sqlText(binlog.file), binlog.position,
                     sqlText(relay.file), relay.position, sqlTimeNotNull(server->observation.lastSeenWall)});
    }
    const auto store = [&] {
        return m_database.writeEach(
            QStringLiteral(
                "insert into database_instance_coordinates_history (hostname, port, recorded_timestamp, "
                "binary_log_file, binary_log_pos, relay_log_file, relay_log_pos, last_seen) values (?, ?, ?, ?, "
                "?, ?, ?, ?)"),
            rows);
    };
    return m_database.transaction(store, Sync::Later);
}

Result<Wall> CoordinatesTable::stoodSince(const InstanceKey &server, const Coordinates &relay)
{
    const QString elsewhere =
        QStringLiteral("select max(recorded_timestamp) from database_instance_coordinates_history where hostname = ? "
                       "and port = ? and (relay_log_file <> ? or relay_log_pos <> ?)");
    Wall since;
    BATON_CHECK(m_database.read(
        QStringLiteral(
            "select min(recorded_timestamp) from database_instance_coordinates_history where hostname = ? and "
            "port = ? and recorded_timestamp > coalesce((%1), '1971-01-01 00:00:00')")
            .arg(elsewhere),
        {server.host, server.port, server.host, server.port, sqlText(relay.file), relay.position},
        [&since](const Row &row) { since = row.time(0); }));
    return since;
}

Status CoordinatesTable::purge(Wall before)
{
    BATON_CHECK(m_database.write(
        QStringLiteral("delete from database_instance_coordinates_history where recorded_timestamp < ?"),
        {sqlTimeNotNull(before)}));
    return Done{};
}

Status CoordinatesTable::replaceStuck(const QList<Stuck> &all)
{
    QList<Binds> rows;
    for (const Stuck &one : all)
        rows.append(
            {one.key.host, one.key.port, sqlText(one.binlog.file), one.binlog.position, sqlTimeNotNull(one.firstSeen)});
    const auto store = [&]() -> Status {
        BATON_CHECK(m_database.write(QStringLiteral("delete from database_instance_stale_binlog_coordinates")));
        return m_database.writeEach(
            QStringLiteral("insert into database_instance_stale_binlog_coordinates (hostname, port, binary_log_file, "
                           "binary_log_pos, first_seen) values (?, ?, ?, ?, ?)"),
            rows);
    };
    return m_database.transaction(store, Sync::Later);
}

Result<QList<CoordinatesTable::Stuck>> CoordinatesTable::stuck()
{
    QList<Stuck> all;
    BATON_CHECK(
        m_database.read(QStringLiteral("select hostname, port, binary_log_file, binary_log_pos, first_seen from "
                                       "database_instance_stale_binlog_coordinates order by hostname, port"),
                        {}, [&](const Row &row) {
                            all.append({{row.text(0), int(row.number(1))}, {row.text(2), row.number(3)}, row.time(4)});
                        }));
    return all;
}

} // namespace baton
