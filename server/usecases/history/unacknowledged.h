// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/usecases/explain/explanationtext.h"

#include <mutex>

namespace baton {

/// Finds the recoveries that have lost transactions, had a hook fail, or left hooks not undone, and that nobody has acknowledged. Blocking
/// (SQL); any thread.
class UnacknowledgedRecoveries
{
public:
    explicit UnacknowledgedRecoveries(Database &database) : m_database(database) {}

    /// Of all clusters, the newest first.
    Result<QList<UnacknowledgedRecovery>> all(Wall now);

private:
    Result<UnacknowledgedRecovery> read(const Recovery &recovery);

    Database &m_database;
    std::mutex m_mutex;
    /// By UID. A site that never acknowledges has many recoveries, so the plans and logs of older ones are read only once.
    QHash<QString, UnacknowledgedRecovery> m_settled;
};

} // namespace baton
