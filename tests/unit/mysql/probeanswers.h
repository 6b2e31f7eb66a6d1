// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/probe/probescript.h"
#include "tests/support/scriptedsession.h"

namespace baton::test {

inline ResultSet vital(const QString &version, const QString &host = QStringLiteral("db1"))
{
    return oneRow({{QStringLiteral("version"), version},
                   {QStringLiteral("version_comment"), QStringLiteral("Community")},
                   {QStringLiteral("hostname"), host},
                   {QStringLiteral("account"), QStringLiteral("baton@10.%")}});
}

/// Columns and rows as texts with `|` between the cells.
inline ResultSet table(const QString &columns, const QStringList &rows)
{
    QList<ResultSet::Row> cells;
    for (const QString &row : rows) {
        ResultSet::Row texts;
        for (const QString &text : row.split(u'|'))
            texts.append(text);
        cells.append(texts);
    }
    return ResultSet(columns.split(u'|'), cells);
}

constexpr auto kMariaDb = "10.11.6-MariaDB";
constexpr auto kMySql = "8.4.6";

inline ProbeMemory knows(const char *version)
{
    ProbeMemory memory;
    memory.version = ServerVersion::parse(QString::fromLatin1(version), QStringLiteral("Community"));
    return memory;
}

/// A complete answer of `sections` result sets, the vital one first.
inline QList<ResultSet> answers(const char *version, int sections)
{
    QList<ResultSet> sets{vital(QString::fromLatin1(version))};
    while (sets.size() < sections)
        sets.append(ResultSet());
    return sets;
}

constexpr int kMariaDbSections = 6;
constexpr auto kMySql56 = "5.6.24";
constexpr int kMySql56Sections = 8;
constexpr int kMySqlSections = 9;

inline Instance before()
{
    Instance instance;
    instance.key = {QStringLiteral("db1"), 3306};
    instance.replicas = {{QStringLiteral("db2"), 3306}};
    return instance;
}

} // namespace baton::test
