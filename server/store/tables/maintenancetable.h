// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/store/sql/database.h"

#include <QList>

namespace baton {

/// An exclusive lock on a server, with its owner.
struct Maintenance {
    qint64 id = 0;
    InstanceKey key;
    Wall begin;
    Wall end;
    QString owner;
    QString reason;
    friend bool operator==(const Maintenance &, const Maintenance &) = default;
};

/// A condition on `database_instance_maintenance`: a lock that was asked for, and not one of a running plan.
inline const QString kAskedFor =
    QStringLiteral("database_instance_maintenance_id not in (select maintenance_id from baton_plan_server)");

/// `database_instance_maintenance`. Any thread. Beginning and ending go through DecisionLog.
class MaintenanceTable
{
public:
    explicit MaintenanceTable(Database &database) : m_database(database) {}
    /// Locks that are held, overdue ones too, by id.
    Result<QList<Maintenance>> active();
    /// Held and not overdue at `now`.
    Result<bool> holds(const InstanceKey &key, Wall now);
    /// Deletes locks that were ended before.
    Status purge(Wall before);

private:
    Database &m_database;
};

} // namespace baton
