// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

namespace baton {

/// What an SQLite3DataFile names.
struct SqliteFile {
    QString path;           ///< kInMemory for a store without a file
    QStringList parameters; ///< of a URI, that count for nothing here
};

/// The path of the file, also from a `file:…` URI: the lock beside the file, its rights and its folder need it as SQLite does.
Result<SqliteFile> sqliteFile(const QString &name);

} // namespace baton
