// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/store/sql/database.h"

#include <QList>

namespace baton {

/// What the analysis said of one server, oldest first.
struct AnalysisHistory {
    struct Change {
        Wall at;
        QString code;
    };
    InstanceKey key;
    QList<Change> changes;
};

/// One change of one server's analysis.
struct AnalysisChange {
    InstanceKey key;
    Wall at;
    QString code;
};

/// `database_instance_last_analysis` and `database_instance_analysis_changelog`. Any thread; each function is one
/// transaction.
class AnalysisTable
{
public:
    explicit AnalysisTable(Database &database) : m_database(database) {}

    /// Notes that a server's analysis is `code` now; nothing changes when it was before. A server that was never noted counts
    /// as one without a problem.
    Status note(const InstanceKey &key, const QString &code, Wall at);
    /// By host and port; of one server when `key` is valid.
    Result<QList<AnalysisHistory>> history(const InstanceKey &key = {});
    /// The newest changes of the servers that database_instance has in a cluster, newest first, at most `most`.
    Result<QList<AnalysisChange>> ofCluster(const QString &clusterName, int most);
    /// Servers that had a problem when they were last noted.
    Result<QList<InstanceKey>> withProblem();
    /// Deletes one batch of what is older than `before`. True if more may be left.
    Result<bool> purge(Wall before);

private:
    Database &m_database;
};

} // namespace baton
