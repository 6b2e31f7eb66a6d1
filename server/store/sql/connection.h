// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "server/store/sql/row.h"

namespace baton {

/// The two kinds of backend (BackendDB).
enum class Engine { Sqlite, MySql };

/// How a transaction begins.
enum class Begin {
    Write, ///< with other writers kept out from the start
    Read,  ///< one state of the backend for all reads
    Plain, ///< only all or nothing
};

/// One connection to the backend, in its engine's SQL. One thread at a time, any thread: Database sees to that. Opens by itself
/// when it is used and is not open. Errors are ErrorCode::Storage with the backend's name, what went wrong and a remedy in the text
/// and the engine's number in `native`; InvalidArgument for a value that its column cannot hold.
class Connection
{
public:
    virtual ~Connection() = default;
    virtual Status open() = 0;
    virtual Result<int> read(const QString &sql, const Binds &binds, const RowReader &row) = 0;
    virtual Result<Written> write(const QString &sql, const Binds &binds) = 0;
    /// From begin() to end() the connection is not replaced by another: a loss in between is an error of every statement.
    virtual Status begin(Begin how) = 0;
    virtual Status end(bool commit) = 0;
    /// The transaction did not take place because another one was in the way: it may be tried again.
    virtual bool isConflict(const Error &error) const = 0;
    /// The connection is gone, and with it an open transaction.
    virtual bool isLost(const Error &error) const = 0;
};

} // namespace baton
