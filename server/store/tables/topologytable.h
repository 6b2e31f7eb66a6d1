// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/topologychange.h"
#include "server/store/sql/database.h"

namespace baton {

/// `baton_topology`: a row whenever a server gets another master or state. With raft each node has its own. Any thread.
class TopologyTable
{
public:
    explicit TopologyTable(Database &database) : m_database(database) {}

    /// All of them, or none.
    Status add(const QList<TopologyChange> &changes);
    Result<PastTopology> newest();
    /// All changes of the servers that have been in a cluster of one of these names, oldest first.
    Result<QList<TopologyChange>> ofClusters(const QStringList &names);
    /// Deletes one batch of what is not needed to tell the topologies from `before` on. True if more is left.
    Result<bool> purge(Wall before);

private:
    Status compact(Wall before);
    Result<QList<TopologyChange>> read(const QString &choice, const Binds &binds);

    Database &m_database;
};

} // namespace baton
