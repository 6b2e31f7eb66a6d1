// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/tables/pooltable.h"

namespace baton {

Result<QList<PoolMember>> PoolTable::members(const QString &pool, Wall oldest)
{
    QString sql = QStringLiteral("select pool, hostname, port, registered_at from database_instance_pool where "
                                 "registered_at >= ?");
    Binds binds = {sqlTimeNotNull(oldest)};
    if (!pool.isEmpty()) {
        sql += QStringLiteral(" and pool = ?");
        binds << pool;
    }
    QList<PoolMember> members;
    BATON_CHECK(m_database.read(sql + QStringLiteral(" order by pool, hostname, port"), binds, [&](const Row &row) {
        members.append({row.text(0), {row.text(1), int(row.number(2))}, row.time(3)});
    }));
    return members;
}

Status PoolTable::expire(Wall before)
{
    BATON_CHECK(m_database.write(QStringLiteral("delete from database_instance_pool where registered_at < ?"),
                                 {sqlTimeNotNull(before)}));
    return Done{};
}

} // namespace baton
