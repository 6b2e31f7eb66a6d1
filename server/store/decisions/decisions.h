// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/failoverbrake.h"
#include "model/topology/instance.h"
#include "server/store/sql/database.h"
#include "server/store/tables/clusterrecordtable.h"

#include <QHash>

namespace baton {

/// What people and automation decided, as stored: authoritative. The service reads it every second.
struct StandingDecisions {
    QHash<InstanceKey, Marks> marks;       ///< downtimes that still run, active maintenance, promotion rules
    QHash<QString, QString> clusterAlias;  ///< cluster name → alias; a manual override wins
    QHash<QString, QString> clusterDomain; ///< cluster name → domain
    QHash<InstanceKey, QMap<QString, QString>> tags;
    QHash<QString, QString> aliasOverride;   ///< the manual overrides alone
    QHash<QString, QString> virtualNames;    ///< host → the name to replicate from instead (hostname_unresolve)
    QHash<QString, QStringList> formerNames; ///< cluster name → those it had before its master was replaced
    ClusterRecords clusters;
    bool globallyDisabled = false; ///< global_recovery_disable has a row
    FailoverBrake brake;
};

/// Reads them. Any thread. Writing goes through DecisionLog.
class DecisionTable
{
public:
    explicit DecisionTable(Database &database) : m_database(database) {}

    /// Everything that holds at `now`, read in one transaction. A promotion rule holds as long as its row is there.
    Result<StandingDecisions> readAll(Wall now);
    /// Removes what no longer holds at `now`: ended downtimes, overdue maintenance, promotion rules older than
    /// `candidateExpiry` (CandidateInstanceExpireMinutes). The active node's to do.
    Status expire(Wall now, Duration candidateExpiry);

    /// Moves what was decided about a server to its new name, except where a decision about that name exists. `wasTwo`: the server
    /// was listed under both names; that a recovery lost one of them then says nothing about the server.
    Status rename(const InstanceKey &was, const InstanceKey &now, bool wasTwo);

    /// Deletes what is kept for a while after its end: pool memberships and access tokens made before, locks that ended before.
    Status purge(Wall pools, Wall tokens, Wall locks);

private:
    Database &m_database;
    ClusterRecordTable m_clusters{m_database};
};

} // namespace baton
