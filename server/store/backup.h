// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/store/sql/database.h"

class QIODevice;

namespace baton {

struct BackupSummary {
    QString created; ///< ISO 8601
    qint64 servers = 0;
    qint64 records = 0;              ///< all other rows
    QList<InstanceKey> unverified{}; ///< after a restore: the servers that have kUnverifiedTag
};

/// Writes one state of the backend: operators' decisions, the history, and the names of the servers. The format is the same for every
/// engine, with one JSON value per line: a header, for each table its name and columns and then its rows, and last the SHA-256 of all that.
/// It only reads the backend, whose schema may be older than this program's.
Result<BackupSummary> writeBackup(Database &database, QIODevice &file, Wall now);

/// For a write to the backup file that failed with this errno. After a partial write, QFile says only "Unknown error".
Error writeError(int number);

/// Reads the whole file. InvalidArgument if it is no backup, is damaged, or is from a newer version.
Status checkBackup(QIODevice &file);

/// Loads a file that has passed checkBackup(), all or nothing, and ends the plans and recoveries that were running.
/// Conflict if the backend holds data or a service is using it.
Result<BackupSummary> restoreBackup(Database &database, QIODevice &file, Wall now);

} // namespace baton
