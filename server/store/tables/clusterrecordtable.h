// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/membership/clusterrecord.h"
#include "server/store/decisions/decisionlog.h"

#include <mutex>

namespace baton {

/// A cluster's record as it was read.
struct StoredCluster {
    QString id{};
    std::optional<ClusterRecord> record{};
    QList<KeyValue> rows{}; ///< a record that is too long for one value of a MySQL backend has several
};

struct ClusterChange {
    StoredCluster before;
    std::optional<ClusterRecord> after;

    /// Appends the arguments of decision::replaceKeyValues().
    void addTo(QList<KeyValue> &expected, QList<KeyValue> &rows) const;
};

/// The records of clusters, in `kv_store`. Any thread.
class ClusterRecordTable
{
public:
    explicit ClusterRecordTable(Database &database) : m_database(database) {}

    Result<StoredCluster> read(const QString &id);
    /// A record that is as at the last call keeps its address, and is not parsed again.
    Result<ClusterRecords> readAll();

private:
    Database &m_database;
    std::mutex m_mutex; ///< guards what follows
    QHash<QString, QString> m_rows;
    ClusterRecords m_records;
};

} // namespace baton
