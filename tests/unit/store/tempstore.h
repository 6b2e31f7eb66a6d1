// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/recovery.h"
#include "server/store/schema/schema.h"
#include "server/store/sql/database.h"
#include "tests/support/testbackend.h"

#include <QFile>
#include <QTest>

namespace baton::test {

/// 2026-03-01 12:00:00 UTC and later.
inline Wall at(qint64 seconds)
{
    return Wall(std::chrono::seconds(1772366400 + seconds));
}

/// The bytes of a SQLite store that was just migrated. Copying them is much quicker than migrating, above all under a sanitizer.
inline const QByteArray &migratedSqlite()
{
    static const QByteArray bytes = [] {
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("store.sqlite3")));
        if (const auto database = Database::open(file.fileName()); !database.ok() || !migrate(**database).ok())
            throw std::runtime_error("no store can be made");
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }();
    return bytes;
}

/// A migrated store of its own; gone with the object.
struct TempStore {
    QTemporaryDir folder; ///< for other files of the test
    TestBackend backend{TestBackend::State::Migrated};
    QString file; ///< SQLite's
    std::unique_ptr<Database> database;

    /// `left`: what another process has left, a file of SQLite; none for an empty store.
    explicit TempStore(const QString &left = {}) : file(backend.file())
    {
        if (!left.isEmpty() && !QFile::copy(left, file))
            throw std::runtime_error("the store cannot be copied");
        if (!left.isEmpty())
            (void)QFile::copy(left + QStringLiteral("-wal"), file + QStringLiteral("-wal"));
        else if (QFile fresh(file); backend.isSqlite() && fresh.open(QIODevice::WriteOnly))
            fresh.write(migratedSqlite());
        database = backend.connect();
        if (const Status migrated = migrate(*database); !migrated.ok())
            throw std::runtime_error(migrated.error().message.toStdString());
    }
    Database &db() { return *database; }

    /// The first column of the first row as text; "(none)" without a row, "(null)" for NULL.
    QString value(const QString &sql)
    {
        QString result = QStringLiteral("(none)");
        const Status done = database->snapshot([&]() -> Status {
            if (!backend.isSqlite()) // `||` joins texts there too
                BATON_CHECK(
                    database->write(QStringLiteral("set session sql_mode = concat(@@sql_mode, ',PIPES_AS_CONCAT')")));
            BATON_CHECK(database->read(
                sql, {}, [&](const Row &row) { result = row.isNull(0) ? QStringLiteral("(null)") : row.text(0); }));
            return Done{};
        });
        return done.ok() ? result : QString(done.error().message);
    }
    /// The names of a table's columns, sorted.
    QStringList columns(const QString &table)
    {
        QStringList names;
        const auto rows = database->read(
            backend.isSqlite() ? QStringLiteral("select name from pragma_table_info(?)")
                               : QStringLiteral("select column_name from information_schema.columns where "
                                                "table_schema = database() and table_name = ?"),
            {table}, [&](const Row &row) { names.append(row.text(0)); });
        names.sort();
        return rows.ok() ? names : QStringList{rows.error().message};
    }
};

inline InstanceKey key(const char *host, int port = 3306)
{
    return {QString::fromLatin1(host), port};
}

inline Recovery recovery(const char *uid, const InstanceKey &failed, const char *cluster, Wall start,
                         AnalysisCode code = AnalysisCode::DeadMaster)
{
    Recovery r;
    r.uid = QString::fromLatin1(uid);
    r.oldMaster = failed;
    r.clusterName = QString::fromLatin1(cluster);
    r.start = start;
    r.code = code;
    r.nodeHost = QStringLiteral("node1");
    r.nodeToken = QStringLiteral("token1");
    return r;
}

} // namespace baton::test

/// Fails the test with the error's text.
#define VERIFY_OK(expression) \
    do { \
        const auto &verifiedResult = (expression); \
        QVERIFY2(verifiedResult.ok(), verifiedResult.ok() ? "" : qPrintable(verifiedResult.error().message)); \
    } while (false)
