// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/owndatabase.h"
#include "server/store/sql/connection.h"

#include <QCache>
#include <QSqlQuery>

namespace baton {

/// An SQLite file: WAL, synchronous NORMAL. `native` of errors is SQLite's primary result code.
class SqliteConnection final : public Connection
{
public:
    explicit SqliteConnection(QString file, bool onlyReads = false) : m_file(std::move(file)), m_onlyReads(onlyReads) {}

    Status open() override;
    Result<int> read(const QString &sql, const Binds &binds, const RowReader &row) override;
    Result<Written> write(const QString &sql, const Binds &binds) override;
    Status begin(Begin how) override;
    Status end(bool commit) override;
    bool isConflict(const Error &) const override { return false; } // the busy timeout has waited already
    bool isLost(const Error &) const override { return false; }

private:
    static constexpr qsizetype kMostQueries = 200;

    /// The query that has run the statement; its rows are still to be read.
    Result<QSqlQuery> executed(const QString &sql, const Binds &binds);
    void keep(const QString &sql, QSqlQuery query);
    Status executePatiently(const QString &sql);
    Status checkFiles();
    Error failure(const QString &doing, const QSqlError &error) const;

    const QString m_file;
    const bool m_onlyReads;
    QHash<QString, quint64> m_inodes; ///< of the file and its WAL, when they were first seen
    OwnDatabase m_database{QStringLiteral("QSQLITE")};
    /// Prepared and idle. Those unused for longest make room: creating the schema alone takes more statements than are kept.
    QCache<QString, QSqlQuery> m_queries{kMostQueries};
};

} // namespace baton
