// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/store/sql/database.h"

#include <QRegularExpression>

namespace baton {

/// `database_instance_topology_history`: which server replicated from which at certain moments (`snapshot-topologies`,
/// SnapshotTopologiesIntervalHours). Only names, masters, cluster names and versions are kept. Any thread.
class TopologyHistory
{
public:
    explicit TopologyHistory(Database &database) : m_database(database) {}

    /// Copies what database_instance says now; how many servers. Twice in one second is once.
    Result<int> snapshot(Wall now);
    /// The moments there are snapshots of, oldest first.
    Result<QList<Wall>> times();
    /// The newest snapshot taken at `at` or before; the oldest when all are later. `servers` is empty without any.
    struct Past {
        Wall at;
        QList<Server> servers; ///< of one cluster when asked so; key, master, version and clusterName are meaningful
    };
    Result<Past> near(Wall at, const QString &clusterName = {});
    /// The newest snapshot whose time matches: as Unix seconds (upstream) or as `2006-01-02 15:04:05`, anywhere in it.
    Result<Past> near(const QRegularExpression &pattern, const QString &clusterName = {});

private:
    Result<Past> read(qint64 seconds, const QString &clusterName);
    Result<QList<qint64>> seconds();

    Database &m_database;
};

/// The servers of a past, placed in their trees as the fleet of that time, for drawing: without marks and observations.
FleetPtr fleetOf(const TopologyHistory::Past &past);

} // namespace baton
