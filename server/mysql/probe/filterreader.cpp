// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/probe/filterreader.h"

namespace baton {

using namespace Qt::StringLiterals;

std::optional<QString> readConfiguredFilters(Session &session, const ServerVersion &version)
{
    if (!version.isMariaDb() && !version.isAtLeast(8))
        return std::nullopt;
    const Answer answer = session.ask(
        version.isMariaDb()
            ? u"SHOW GLOBAL VARIABLES WHERE Variable_name REGEXP '^replicate_.*(db|table)$'"_s
            : u"SELECT FILTER_NAME, FILTER_RULE FROM performance_schema.replication_applier_global_filters"_s);
    if (answer.error || answer.sets.isEmpty())
        return std::nullopt;
    const ResultSet &rows = answer.sets.first();
    QStringList filters;
    for (qsizetype row = 0; row < rows.size(); ++row) {
        if (const QString rules = rows.at(row, 1).value_or(QString()); !rules.isEmpty())
            filters << rows.at(row, 0).value_or(QString()) + u'=' + rules;
    }
    return filters.join(u"; ");
}

} // namespace baton
