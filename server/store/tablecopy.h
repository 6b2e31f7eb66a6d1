// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/sql/database.h"

#include <QJsonArray>

namespace baton {

/// What the backend's rows are copied into. Both hold a row as a JSON array of texts and nulls, which either engine reads.
enum class Copy { Backup, RaftImage };

/// Without `database_instance`, of which a copy has only the servers' names.
QStringList tablesIn(Copy copy);
/// The table's name; for `kv_store`, with a WHERE clause for the kinds of record that the copy has.
QString rowsIn(Copy copy, const QString &table);

/// Whether the statement may change rows that all nodes of a raft group hold alike. One on `kv_store` does, unless its first bind is the key
/// of a local record.
bool writesReplicatedRows(const QString &sql, const Binds &binds);

/// In the order in which a copy has them; none if the table does not exist.
Result<QStringList> copiedColumnsOf(Database &database, const QString &table);
/// Hands out these columns of each row of `rows`, a table or a result of rowsIn(). Returns the number of rows.
Result<int> dumpRows(Database &database, const QString &rows, const QStringList &columns,
                     const std::function<void(const QJsonArray &)> &take);

/// Inserts the dumped rows of one table.
class RowLoader
{
public:
    /// Leaves out those of the dump's `columns` that this backend lacks: an operator may have added them.
    static Result<RowLoader> begin(Database &database, const QString &table, const QStringList &columns);
    /// False if the table already has a row with the same key.
    Result<bool> load(const QJsonArray &row) const;

private:
    Database *m_database = nullptr;
    QList<qsizetype> m_positions; ///< of the columns that m_insert names
    QString m_insert;
    bool m_lacksEmoji = false;
};

} // namespace baton
