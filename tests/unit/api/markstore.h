// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/schema/schema.h"
#include "server/store/tables/instancetable.h"
#include "server/usecases/marking.h"

#include <QFile>
#include <QTemporaryDir>

namespace baton::test {

/// The file of a migrated, empty backend, made once: migrating one for each test would take most of the time.
inline QString emptyStore()
{
    static const QTemporaryDir folder;
    static const QString file = [] {
        const QString path = folder.filePath(QStringLiteral("empty.sqlite3"));
        const auto made = Database::open(path);
        if (!made.ok() || !migrate(**made).ok())
            qFatal("cannot make a store");
        return path; // closed here, so the file is whole
    }();
    return file;
}

/// Marks servers on a backend of its own, which is removed with it.
struct MarkStore {
    explicit MarkStore(const Clock &clock)
        : database(opened(folder.filePath(QStringLiteral("store.sqlite3"))))
        , log(*database)
        , marking(*database, log, clock, {}, [this](const Decision &decision, const AuditEntry &) {
            decided.append(toString(decision.kind) + u' ' + decision.originator);
        })
    {
    }
    /// The first column of a query's rows.
    QStringList rows(const char *sql) const
    {
        QStringList all;
        const auto read =
            database->read(QString::fromLatin1(sql), {}, [&all](const Row &row) { all.append(row.text(0)); });
        if (!read)
            all = {read.error().message};
        return all;
    }

    QTemporaryDir folder;
    std::unique_ptr<Database> database;
    StoreDecisionLog log;
    QStringList decided; ///< `kind originator` of what was applied
    Marking marking;

    void run(const QString &sql)
    {
        if (const auto written = database->write(sql); !written)
            qFatal("%s", qPrintable(written.error().message));
    }
    /// Gives the backend a row for this server.
    void know(const ServerPtr &server)
    {
        if (const Status saved = InstanceTable(*database).saveAll({server}); !saved)
            qFatal("%s", qPrintable(saved.error().message));
    }

private:
    static std::unique_ptr<Database> opened(const QString &file)
    {
        if (!QFile::copy(emptyStore(), file))
            qFatal("cannot write %s", qPrintable(file));
        auto database = Database::open(file);
        if (!database.ok())
            qFatal("cannot make a store in %s", qPrintable(file));
        return std::move(database).value();
    }
};

} // namespace baton::test
