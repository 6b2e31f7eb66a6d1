// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/failoverbrake.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/sql/database.h"

namespace baton {

/// Failover pauses and the failover brake, which are rows of `kv_store`. The static functions make rows for decision::putKeyValues().
/// Any thread.
class PauseTable
{
public:
    explicit PauseTable(Database &database) : m_database(database) {}

    /// Those that hold at `now`, by the server that was the cluster's master.
    Result<QHash<InstanceKey, FailoverPause>> pauses(Wall now);
    /// Without a pause, the value is empty.
    static KeyValue pauseRow(const InstanceKey &master, const std::optional<FailoverPause> &pause);
    /// Inside the transaction of a decision that gives a cluster or a server another name. Of two pauses the longer one stays.
    Status movePause(const QString &from, const QString &to);
    /// For a master that is forgotten: another server may get its name.
    Status endPause(const QString &master, Wall now);

    Result<FailoverBrake> brake();
    static KeyValue engageRow(Wall now, qint64 failedMasters);
    /// A release names the engagement that it ends, so it cannot end a later one.
    static KeyValue releaseRow(const FailoverBrake &brake, const QString &clusterName);
    static KeyValue releaseAllRow(const FailoverBrake &brake, Wall now);

private:
    Database &m_database;
};

} // namespace baton
