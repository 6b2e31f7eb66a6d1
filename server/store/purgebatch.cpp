// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/purgebatch.h"

namespace baton {

using namespace Qt::StringLiterals;

Result<bool> purgeBatch(Database &database, const ExpiringTable &table, const QVariant &before)
{
    // Two statements, because SQLite has no DELETE with LIMIT, and MySQL no LIMIT in an IN subquery.
    Binds ids;
    BATON_TRY(
        found,
        database.read(u"select %1 from %2 where %3 < ? order by %3 limit ?"_s.arg(table.id, table.name, table.time),
                      {before, kPurgeBatch}, [&ids](const Row &row) { ids << row.number(0); }));
    if (found == 0)
        return false;
    while (ids.size() < kPurgeBatch) // always the same prepared statement
        ids << ids.constFirst();
    const QString places = QStringList(ids.size(), u"?"_s).join(u',');
    BATON_CHECK(database.write(u"delete from %1 where %2 in (%3)"_s.arg(table.name, table.id, places), ids));
    return found == kPurgeBatch;
}

} // namespace baton
