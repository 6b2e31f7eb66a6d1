// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/store/sql/database.h"

#include <QHash>
#include <QList>

namespace baton {

/// `database_instance`: what was last observed of each server, in upstream's columns. Any thread.
class InstanceTable
{
public:
    explicit InstanceTable(Database &database) : m_database(database) {}

    /// Writes all in one transaction. A server that ever answered gets all its columns; one that never did (a stub) is inserted
    /// when absent and never blanks a known row. `last_seen` changes only by an answer: `last_checked` ≤ `last_seen` in the backend
    /// means that the newest check succeeded (upstream's rule; at least a second apart otherwise, as the texts have no fractions).
    /// Servers in `known` were stored before: one without a row was forgotten on purpose, and is not inserted again. `known` has
    /// what was stored, or null: where nothing but columns that move has changed since, only those are written.
    Status saveAll(const QList<ServerPtr> &servers, const QHash<InstanceKey, ServerPtr> &known = {});
    /// Every row as history: `everSeen` from last_seen; of the Observation only the wall times, the latency and `partial`,
    /// `contact` is Never. The newest check of a row had failed when lastCheckedWall > lastSeenWall. Marks are not read. Threads run
    /// where slave_io_running and slave_sql_running say so.
    Result<QList<Server>> loadAll();
    /// The server with its threads as replication_io_thread_state and replication_sql_thread_state have them.
    Result<Instance> withThreadStates(const Instance &instance);
    Result<QList<InstanceKey>> keys();
    Result<qint64> count();
    /// Deletes the row; NotFound when there is none.
    Status forget(const InstanceKey &key);
    /// Deletes all rows of a cluster; how many.
    Result<int> forgetCluster(const QString &clusterName);
    /// Deletes rows last seen before `before` (UnseenInstanceForgetHours), but those in `spared`; how many.
    Result<int> forgetUnseen(Wall before, const QSet<InstanceKey> &spared = {});
    /// Forgets those of them that are known.
    Status forgetAll(const QList<InstanceKey> &keys);
    /// Inserts a row with nothing but its name for each server that has none, so that it is discovered.
    Status addStubs(const QList<InstanceKey> &keys);

private:
    Status noteLocks(QList<Server> &servers);

    Database &m_database;
};

} // namespace baton
