// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/store/sql/database.h"

#include <QList>
#include <optional>

namespace baton {

/// One line of the audit.
struct AuditEntry {
    qint64 id = 0;
    Wall at;
    QString type;    ///< `recover-dead-master`, `begin-downtime`, …
    InstanceKey key; ///< invalid where no server is concerned
    QString clusterName;
    QString message;
};

/// `audit`. Any thread.
class AuditTable
{
public:
    static constexpr int kPageSize = 20;
    explicit AuditTable(Database &database) : m_database(database) {}
    /// Where Database::auditOutputs() says.
    Status add(const AuditEntry &entry);
    /// Newest first, 20 per page from 0; of one server when `key` is given.
    Result<QList<AuditEntry>> list(int page, const std::optional<InstanceKey> &key = std::nullopt);
    /// The same, of a cluster, by all the names that it has had.
    Result<QList<AuditEntry>> listOfClusters(int page, const QStringList &names);
    Result<QList<AuditEntry>> newest(int most) { return read(0, {}, {}, most); }

private:
    Result<QList<AuditEntry>> read(int page, const QString &where, Binds binds, int pageSize = kPageSize);
    Database &m_database;
};

} // namespace baton
