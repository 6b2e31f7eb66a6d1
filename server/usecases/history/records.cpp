// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/history/records.h"

#include "model/assessment/replicationtrouble.h"
#include "model/jobs/job.h"
#include "model/json/jsontext.h"
#include "model/membership/clusterrecord.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/tables/coordinatestable.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/nametable.h"
#include "server/store/tables/recordkinds.h"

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

/// The paused jobs, and the failed ones that no later job of the same kind has replaced.
static Result<QList<Job>> stoppedJobsIn(Database &database)
{
    BATON_TRY(rows, KeyValueTable(database).valuesUnder(kJobsUnder.toString()));
    QList<Job> stopped;
    QMap<std::pair<QString, JobKind>, qint64> newest;
    for (const QString &row : std::as_const(rows)) {
        const Job job = jobFrom(jsonFrom(row));
        qint64 &id = newest[{job.order.cluster, job.order.kind}];
        id = std::max(id, job.id);
        if (job.state == JobState::Paused || job.hasFailed)
            stopped << job;
    }
    stopped.removeIf([&newest](const Job &job) {
        return job.hasFailed && job.id < newest.value({job.order.cluster, job.order.kind});
    });
    return stopped;
}

static void addJob(OpenItems &items, const Cluster &cluster, const Job &job)
{
    if (job.order.cluster != cluster.alias && !cluster.find(job.plan.master))
        return;
    if (!job.hasFailed && !job.isPausedByFault)
        items.pausedOnRequest << job.id;
    // A switchover is no longer needed once the cluster has another master.
    if (!job.hasFailed || job.order.kind != JobKind::Switchover || cluster.name == job.plan.master.toString())
        (job.hasFailed ? items.failedJobs : items.pausedJobs).insert(job.id, publicJson(job).value(u"line").toString());
}

/// A cluster changes its name with its master, and can get another alias.
static bool wasRecoveredIn(const Cluster &cluster, const QString &alias, const InstanceKey &successor)
{
    // A server that was the master of another cluster once has joined this one as a replica.
    const ClusterMember *member = memberOf(cluster, successor);
    const bool hasLed = member == nullptr || member->wasMaster || cluster.record->master == successor;
    return (!alias.isEmpty() && alias == cluster.alias) || (cluster.find(successor) && hasLed)
        || cluster.formerNames.contains(successor.toString());
}

static bool changesAnyOf(const Explanation &told, const QList<InstanceKey> &changed)
{
    const auto isChanged = [&changed](const Explanation::Stray &one) { return changed.contains(one.server->key()); };
    return std::ranges::any_of(changed, [&told](const InstanceKey &key) { return told.cluster->find(key) != nullptr; })
        || std::ranges::any_of(told.oldMasters, isChanged) || std::ranges::any_of(told.lostReplicas, isChanged);
}

static QString runningHooksOf(const Plan &plan, const QList<RunningPlan> &all)
{
    for (const RunningPlan &running : all) {
        for (const StepRecord &one : running.steps) {
            if (one.state == StepState::Started && !one.step.hooks.isEmpty() && running.plan.hash() == plan.hash())
                return one.step.hooks;
        }
    }
    return {};
}

Result<QList<OpenItems>> Records::openItemsOf(const QList<Explanation> &all, const RecoveryBlock &block) const
{
    RecoveryTable recoveries(m_database);
    BATON_TRY(jobs, stoppedJobsIn(m_database));
    BATON_TRY(unacknowledged, m_unacknowledged.all(m_clock.wall()));
    BATON_TRY(standing, recoveries.standing());
    BATON_TRY(plans, PlanTable(m_database).openPlansSince());
    BATON_TRY(running, plans.isEmpty() ? Result(QList<RunningPlan>()) : PlanTable(m_database).runningPlans());
    QList<QList<InstanceKey>> changed;
    for (const auto &[plan, since] : std::as_const(plans))
        changed << changedBy(plan);
    QList<OpenItems> histories;
    for (const Explanation &told : all) {
        const Cluster &cluster = *told.cluster;
        OpenItems &history = histories.emplaceBack();
        for (qsizetype i = 0; i < plans.size(); ++i) {
            if (changesAnyOf(told, changed.at(i)))
                history.plans.append({plans.at(i).first, m_clock.wall() - plans.at(i).second,
                                      runningHooksOf(plans.at(i).first, running)});
        }
        for (const Job &job : std::as_const(jobs))
            addJob(history, cluster, job);
        for (const UnacknowledgedRecovery &one : std::as_const(unacknowledged)) {
            if ((told.ofCluster || told.server == cluster.master())
                && wasRecoveredIn(cluster, one.clusterAlias, one.successor))
                history.unacknowledged << one;
        }
        const auto mayBlock = [&cluster](const Recovery &one) { // saves a query for most clusters
            return one.clusterName == cluster.name || cluster.find(one.oldMaster)
                || wasRecoveredIn(cluster, one.clusterAlias, one.successor);
        };
        if (told.server && std::ranges::any_of(standing, mayBlock)) {
            BATON_TRY(
                blocking,
                recoveries.blocking(told.server->key(), cluster.name, recoveryMeant(told), block, m_clock.wall()));
            history.blocking = blocking;
        }
    }
    return histories;
}

Result<StandingHistory> Records::historyOf(const Explanation &told, const RecoveryBlock &block) const
{
    BATON_TRY(past, told.ofCluster ? ofCluster(told) : ofServer(told.server->key()));
    BATON_TRY(open, openItemsOf({told}, block));
    StandingHistory history{open.first(), past.recoveries, past.analyses, past.audit};
    if (told.server && !replicationTrouble(*told.server).isEmpty()) {
        const Coordinates &applied = told.server->instance.replication.relayLog;
        BATON_TRY(since, CoordinatesTable(m_database).stoodSince(told.server->key(), applied));
        history.appliedNothingSince = since;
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
