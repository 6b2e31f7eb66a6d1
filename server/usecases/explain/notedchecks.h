// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/doctor/check.h"
#include "server/store/sql/database.h"

#include <QHash>

namespace baton {

/// Keeps the leader's doctor results in the internal key-value store, for commands and for the other nodes. Blocking (SQL).
class NotedChecks
{
public:
    using ByCluster = QHash<QString, QList<Check>>;
    explicit NotedChecks(Database &database) : m_database(database) {}

    /// Replaces the record of a cluster; without results it has none.
    Status note(const QString &cluster, const QList<Check> &checks, Wall now);
    Result<ByCluster> all();

private:
    Database &m_database;
};

} // namespace baton
