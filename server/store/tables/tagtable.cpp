// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/tables/tagtable.h"

namespace baton {

Result<Tags> TagTable::of(const InstanceKey &key)
{
    Tags tags;
    BATON_CHECK(m_database.read(
        QStringLiteral("select tag_name, tag_value from database_instance_tags where hostname = ? and port = ?"),
        {key.host, key.port}, [&](const Row &row) { tags.insert(row.text(0), row.text(1)); }));
    return tags;
}

Result<QHash<InstanceKey, Tags>> TagTable::all()
{
    QHash<InstanceKey, Tags> tags;
    BATON_CHECK(
        m_database.read(QStringLiteral("select hostname, port, tag_name, tag_value from database_instance_tags"), {},
                        [&](const Row &row) {
                            tags[{row.text(0), int(row.number(1))}].insert(row.text(2), row.text(3));
                        }));
    return tags;
}

} // namespace baton
