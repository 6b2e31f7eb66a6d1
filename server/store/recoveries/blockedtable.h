// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/store/sql/database.h"

#include <QList>

namespace baton {

/// A recovery that would be made if another had not been made just before.
struct BlockedRecovery {
    InstanceKey failed;
    QString clusterName;
    QString analysis; ///< the code's word
    Wall lastBlocked;
    qint64 blockingId = 0;
    friend bool operator==(const BlockedRecovery &, const BlockedRecovery &) = default;
};

/// `blocked_topology_recovery`, kept fresh by RecoveryTable while a block lasts. Any thread.
class BlockedTable
{
public:
    explicit BlockedTable(Database &database) : m_database(database) {}
    /// By cluster and time, of one cluster unless `clusterName` is empty.
    Result<QList<BlockedRecovery>> list(const QString &clusterName);

private:
    Database &m_database;
};

} // namespace baton
