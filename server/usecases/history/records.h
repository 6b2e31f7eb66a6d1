// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/recoveries/recoveryquestions.h"
#include "server/store/tables/topologyhistory.h"
#include "server/store/tables/topologytable.h"
#include "server/usecases/explain/explanationtext.h"
#include "server/usecases/history/audittrail.h"
#include "server/usecases/history/happenings.h"
#include "server/usecases/history/unacknowledged.h"

namespace baton {

/// Questions about what was recorded, and the few things that are recorded on demand. Blocking (SQL); any thread: the command
/// line calls it directly, the service through StoreWork.
class Records
{
public:
    /// A recovery is recent for this long after its end.
    static constexpr Duration kRecent = std::chrono::minutes(5);

    Records(Database &database, const Clock &clock) : m_database(database), m_clock(clock) {}

    Result<QList<DetectionRecord>> detections(const DetectionFilter &filter) const;
    Result<QList<Recovery>> unfinished(const QString &clusterName) const;
    Result<QList<Recovery>> recentOfCluster(const QString &clusterName) const;
    Result<QList<Recovery>> recentlyPromoted(const InstanceKey &key) const;
    Result<QList<AnalysisHistory>> analysisChangelog() const;
    /// What is recorded of the server or cluster that is explained.
    Result<StandingHistory> historyOf(const Explanation &told, const RecoveryBlock &block) const;
    /// For each of them, only what an assessment needs.
    Result<QList<OpenItems>> openItemsOf(const QList<Explanation> &all, const RecoveryBlock &block) const;
    /// Of a server's key, or of a cluster.
    template<typename Subject>
    Result<QList<Happening>> happenings(const Subject &subject) const
    {
        return happeningsOf(m_database, m_planned, subject);
    }
    Result<AuditTrail> trail(const QString &search, qsizetype most) const
    {
        return auditTrail(m_database, m_planned, search, most);
    }
    /// The recorded changes of the servers that have been in the cluster, oldest first.
    Result<QList<TopologyChange>> timeline(const Cluster &cluster) const;
    /// The latest plans that shadow mode has recorded, each with its time, newest first.
    Result<QList<std::pair<Wall, Plan>>> shadowPlans() const;
    Result<QList<BinlogPlace>> equivalents(const BinlogPlace &place) const;

    /// How many servers were copied into the history of topologies.
    Result<int> snapshotTopologies() const;
    /// Empties hostname_resolve.
    Status clearResolves() const;

private:
    Result<StandingHistory> ofServer(const InstanceKey &key) const;
    Result<StandingHistory> ofCluster(const Explanation &told) const;

    Database &m_database;
    const Clock &m_clock;
    mutable PlannedActs m_planned{m_database};
    mutable UnacknowledgedRecoveries m_unacknowledged{m_database};
};

} // namespace baton
