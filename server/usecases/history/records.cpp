// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/history/records.h"

#include "model/gtid/transactions.h"
#include "model/jobs/job.h"
#include "model/json/jsontext.h"
#include "server/recovery/failedhooks.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/tables/coordinatestable.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/nametable.h"
#include "server/store/tables/recordkinds.h"
#include "server/usecases/explain/replicationtrouble.h"

namespace baton {

/// How many changes of the analysis are told.
static constexpr int kMost = 20;

Result<QList<DetectionRecord>> Records::detections(const DetectionFilter &filter) const
{
    return RecoveryQuestions(m_database).detections(filter);
}

Result<QList<Recovery>> Records::unfinished(const QString &clusterName) const
{
    return RecoveryQuestions(m_database).unfinished(clusterName);
}

Result<QList<Recovery>> Records::recentOfCluster(const QString &clusterName) const
{
    return RecoveryQuestions(m_database).endedSince(clusterName, m_clock.wall() - kRecent);
}

Result<QList<Recovery>> Records::recentlyPromoted(const InstanceKey &key) const
{
    return RecoveryQuestions(m_database).promotedSince(key, m_clock.wall() - kRecent);
}

Result<QList<AnalysisHistory>> Records::analysisChangelog() const
{
    return AnalysisTable(m_database).history();
}

/// Adds what went wrong in the last failover to `master`, unless somebody has acknowledged it.
static Status addLastFailover(Database &database, const InstanceKey &master, StandingHistory &history)
{
    const auto last = std::ranges::find(std::as_const(history.recoveries), true, &Recovery::successful);
    if (last == history.recoveries.cend() || last->acknowledged || last->successor != master)
        return Done{};
    if (const Result<Plan> plan = PlanTable(database).plan(last->uid); plan.ok() && plan->knownLoss != 0)
        history.knownLoss = QStringLiteral("WARNING: the failover from %1 has lost %2, and nobody has acknowledged it.")
                                .arg(last->oldMaster.toString(), transactionsText(plan->knownLoss));
    BATON_TRY(log, RecoveryTable(database).auditLines(last->uid));
    for (const FailedHook &hook : failedHooks(log))
        history.failedHooks << hook.text;
    return Done{};
}

static Status addPausedJobs(Database &database, const Cluster &cluster, StandingHistory &history)
{
    BATON_TRY(rows, KeyValueTable(database).valuesUnder(kJobsUnder.toString()));
    for (const QString &row : std::as_const(rows)) {
        const Job job = jobFrom(jsonFrom(row));
        if (job.state == JobState::Paused && (job.order.cluster == cluster.alias || cluster.find(job.plan.master)))
            history.pausedJobs.insert(job.id, publicJson(job).value(u"line").toString());
    }
    return Done{};
}

Result<StandingHistory> Records::historyOf(const Explanation &told, const RecoveryBlock &block) const
{
    BATON_TRY(history, told.ofCluster ? ofCluster(told) : ofServer(told.server->key()));
    BATON_CHECK(addPausedJobs(m_database, *told.cluster, history));
    if (told.server) {
        BATON_TRY(blocking,
                  RecoveryTable(m_database)
                      .blocking(told.server->key(), told.cluster->name, recoveryMeant(told), block, m_clock.wall()));
        history.blocking = blocking;
        BATON_CHECK(addLastFailover(m_database, told.server->key(), history));
        if (!replicationTrouble(*told.server).isEmpty()) {
            const Coordinates &applied = told.server->instance.replication.relayLog;
            BATON_TRY(since, CoordinatesTable(m_database).stoodSince(told.server->key(), applied));
            history.appliedNothingSince = since;
        }
    }
    return history;
}

Result<StandingHistory> Records::ofServer(const InstanceKey &key) const
{
    StandingHistory history;
    BATON_TRY(recoveries, RecoveryQuestions(m_database).ofServer(key));
    history.recoveries = recoveries;
    BATON_TRY(analyses, AnalysisTable(m_database).history(key));
    const QList<AnalysisHistory::Change> changes = analyses.value(0).changes;
    for (auto change = changes.crbegin(); change != changes.crend() && history.analyses.size() < kMost; ++change)
        history.analyses.append({key, change->at, change->code});
    BATON_TRY(audit, AuditTable(m_database).list(0, key));
    history.audit = audit;
    return history;
}

Result<StandingHistory> Records::ofCluster(const Explanation &told) const
{
    const Cluster &cluster = *told.cluster;
    const ServerPtr master = cluster.master();
    StandingHistory history;
    BATON_TRY(
        recoveries,
        RecoveryQuestions(m_database).ofCluster(cluster.name, cluster.alias, master ? master->key() : InstanceKey()));
    history.recoveries = recoveries;
    BATON_TRY(analyses, AnalysisTable(m_database).ofCluster(cluster.name, kMost));
    history.analyses = analyses;
    QStringList names{cluster.name};
    for (const Recovery &recovery : recoveries) {
        if (!names.contains(recovery.clusterName))
            names.append(recovery.clusterName);
    }
    BATON_TRY(audit, AuditTable(m_database).listOfClusters(0, names));
    history.audit = audit;
    return history;
}

Result<QList<TopologyChange>> Records::timeline(const Cluster &cluster) const
{
    constexpr qsizetype kMostChanges = 10'000;
    QStringList names = QStringList{cluster.name} + cluster.formerNames;
    // After a switch by other tools the former name is that of a member.
    BATON_TRY(ofMembers, TopologyTable(m_database).ofClusters(names));
    for (const TopologyChange &change : std::as_const(ofMembers)) {
        if (cluster.find(InstanceKey::parse(change.clusterName).valueOr({})) && !names.contains(change.clusterName))
            names << change.clusterName;
    }
    BATON_TRY(changes, TopologyTable(m_database).ofClusters(names));
    return newestChanges(changes, kMostChanges);
}

Result<QList<std::pair<Wall, Plan>>> Records::shadowPlans() const
{
    constexpr int kMostPlans = 500;
    PlanTable table(m_database);
    BATON_TRY(recorded, table.newest(kMostPlans, QStringLiteral("")));
    QList<std::pair<Wall, Plan>> plans;
    for (const RecordedPlan &one : std::as_const(recorded)) {
        if (one.state != PlanState::Shadow)
            continue;
        BATON_TRY(plan, table.plan(one.uid));
        plans.append({one.at, std::move(plan)});
    }
    return plans;
}

Result<QList<BinlogPlace>> Records::equivalents(const BinlogPlace &place) const
{
    return RecoveryQuestions(m_database).equivalents(place);
}

Result<int> Records::snapshotTopologies() const
{
    return TopologyHistory(m_database).snapshot(m_clock.wall());
}

Status Records::clearResolves() const
{
    return NameTable(m_database).clearResolves();
}

} // namespace baton
