// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/sql/database.h"

#include <QHash>

namespace baton {

/// What `cluster_alias` and `cluster_domain_name` hold, with their ages: for the job that keeps them fresh. Writing goes through
/// DecisionLog. Any thread.
class ClusterNameTable
{
public:
    explicit ClusterNameTable(Database &database) : m_database(database) {}

    struct Name {
        QString name;
        Wall at; ///< when it was registered last
    };
    /// By cluster name.
    Result<QHash<QString, Name>> aliases();
    Result<QHash<QString, Name>> domains();
    /// What people called clusters, by cluster name.
    Result<QHash<QString, QString>> overrides();
    /// Deletes what was not registered since.
    Status expireAliases(Wall before);
    Status expireDomains(Wall before);

private:
    Result<QHash<QString, Name>> read(const QString &sql);

    Database &m_database;
};

} // namespace baton
