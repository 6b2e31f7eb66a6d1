// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/tlstable.h"

namespace baton {

Result<QList<InstanceKey>> TlsTable::required()
{
    m_database.count(Counter::TlsRead);
    QList<InstanceKey> keys;
    BATON_CHECK(m_database.read(
        QStringLiteral("select hostname, port from database_instance_tls where required = 1 order by hostname, port"),
        {}, [&](const Row &row) {
            keys.append({row.text(0), int(row.number(1))});
        }));
    return keys;
}

Status TlsTable::save(const InstanceKey &key, bool required)
{
    m_database.count(Counter::TlsWrite);
    const QStringList place{QStringLiteral("hostname"), QStringLiteral("port")};
    const QString sql = m_database.upsertSql(QStringLiteral("database_instance_tls"), place,
                                             place + QStringList{QStringLiteral("required")});
    BATON_CHECK(m_database.write(sql, {key.host, key.port, int(required)}));
    return Done{};
}

} // namespace baton
