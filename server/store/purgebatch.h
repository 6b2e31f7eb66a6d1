// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/sql/database.h"

namespace baton {

/// Rows per purge statement. A failover waits for the statement that is running, so it must take milliseconds.
inline constexpr int kPurgeBatch = 500;

/// A table whose rows expire, and that raft does not replicate.
struct ExpiringTable {
    QStringView name;
    QStringView id;   ///< an indexed integer column; rows with the same value are deleted together
    QStringView time; ///< an indexed column
};

/// Deletes one batch of the oldest rows whose time is below `before`. True if more may be left.
Result<bool> purgeBatch(Database &database, const ExpiringTable &table, const QVariant &before);

} // namespace baton
