// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/tables/attributetable.h"

namespace baton {

Result<std::optional<QString>> AttributeTable::value(const QString &host, const QString &name)
{
    std::optional<QString> value;
    BATON_CHECK(m_database.read(
        QStringLiteral("select attribute_value from host_attributes where hostname = ? and attribute_name = ?"),
        {host, name}, [&](const Row &row) { value = row.text(0); }));
    return value;
}

Result<QList<HostAttribute>> AttributeTable::named(const QString &name)
{
    QList<HostAttribute> attributes;
    BATON_CHECK(
        m_database.read(QStringLiteral("select hostname, attribute_name, attribute_value, submit_timestamp, "
                                       "expire_timestamp from host_attributes where attribute_name = ? order by "
                                       "hostname"),
                        {name}, [&](const Row &row) {
                            attributes.append({row.text(0), row.text(1), row.text(2), row.time(3), row.time(4)});
                        }));
    return attributes;
}

} // namespace baton
