// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/tables/maintenancetable.h"

namespace baton {

Result<QList<Maintenance>> MaintenanceTable::active()
{
    QList<Maintenance> locks;
    BATON_CHECK(m_database.read(
        QStringLiteral(
            "select database_instance_maintenance_id, hostname, port, begin_timestamp, end_timestamp, owner, "
            "reason from database_instance_maintenance where maintenance_active = 1 order by "
            "database_instance_maintenance_id"),
        {}, [&](const Row &row) {
            locks.append(
                {row.number(0), {row.text(1), int(row.number(2))}, row.time(3), row.time(4), row.text(5), row.text(6)});
        }));
    return locks;
}

Result<bool> MaintenanceTable::holds(const InstanceKey &key, Wall now)
{
    BATON_TRY(rows,
              m_database.read(QStringLiteral("select 1 from database_instance_maintenance where maintenance_active = 1 "
                                             "and hostname = ? and port = ? and end_timestamp > ?"),
                              {key.host, key.port, sqlTimeNotNull(now)}, [](const Row &) {}));
    return rows > 0;
}

Status MaintenanceTable::purge(Wall before)
{
    BATON_CHECK(m_database.write(QStringLiteral("delete from database_instance_maintenance where maintenance_active is "
                                                "null and end_timestamp < ?"),
                                 {sqlTimeNotNull(before)}));
    return Done{};
}

} // namespace baton
