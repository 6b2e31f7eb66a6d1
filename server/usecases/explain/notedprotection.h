// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/readiness/protection.h"
#include "server/store/sql/database.h"

#include <QHash>

namespace baton {

/// Keeps the leader's Protection of each cluster in the internal key-value store, because the rows of the backend do not tell it. A cluster
/// without a policy has a record only while its commits wait. Blocking (SQL).
class NotedProtection
{
public:
    using ByCluster = QHash<QString, Protection>;
    explicit NotedProtection(Database &database) : m_database(database) {}

    /// Replaces or deletes the record of a cluster.
    Status note(const QString &cluster, const std::optional<Protection> &protection, Wall now);
    Result<ByCluster> all();

private:
    Database &m_database;
};

} // namespace baton
