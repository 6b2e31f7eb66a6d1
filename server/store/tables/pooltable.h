// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/store/sql/database.h"

#include <QList>

namespace baton {

struct PoolMember {
    QString pool;
    InstanceKey key;
    Wall registeredAt;
    friend bool operator==(const PoolMember &, const PoolMember &) = default;
};

/// `database_instance_pool`. Any thread. Submitting goes through DecisionLog.
class PoolTable
{
public:
    explicit PoolTable(Database &database) : m_database(database) {}
    /// Members registered since `oldest`, of one pool unless `pool` is empty; by pool, host, port.
    Result<QList<PoolMember>> members(const QString &pool, Wall oldest);
    /// Deletes what was registered before (InstancePoolExpiryMinutes).
    Status expire(Wall before);

private:
    Database &m_database;
};

} // namespace baton
