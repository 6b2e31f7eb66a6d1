// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/membership/clusterrecord.h"
#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"

namespace baton {

constexpr Duration kStopBudget = 3s;
constexpr Duration kChangeBudget = 5s;

/// A plan for a cluster, without stages.
inline Plan planBegun(const Cluster &cluster, QStringView kind)
{
    Plan plan;
    plan.kind = kind.toString();
    plan.clusterName = cluster.name;
    plan.clusterAlias = cluster.alias;
    plan.clusterDomain = cluster.domain;
    plan.formerClusterNames = cluster.formerNames;
    if (cluster.record) {
        plan.clusterId = cluster.record->id;
        plan.epoch = cluster.record->epoch;
    }
    return plan;
}

/// Writes a plan's stages; numbers the steps.
class PlanWriter
{
public:
    explicit PlanWriter(Plan &plan) : m_plan(plan) {}
    void stage(const QString &title, bool pointOfNoReturn = false)
    {
        m_plan.stages << Stage{title, {}, pointOfNoReturn, m_forecast};
    }
    Step &step(StepKind kind, const InstanceKey &target, const Phrase &why, OnFailure onFailure,
               Duration budget = kChangeBudget)
    {
        m_plan.stages.last().steps << Step{++m_lastId, kind, target, {}, {}, {}, why, budget, onFailure};
        return m_plan.stages.last().steps.last();
    }
    void hooks(const QString &list, const Phrase &why, OnFailure onFailure)
    {
        constexpr Duration kHookBudget = 60s;
        step(StepKind::RunHooks, {}, why, onFailure, kHookBudget).hooks = list;
    }
    /// For replicas that get a new source. With rpl_semi_sync_master_enabled from my.cnf, their SQL threads would hang.
    void endSemiSyncWaits(const QList<ServerPtr> &replicas)
    {
        stage(QStringLiteral("Let replicas apply without waiting"));
        for (const ServerPtr &replica : replicas) {
            const SemiSync &semiSync = replica->instance.semiSync;
            const bool mayHaveClients =
                !replica->instance.readOnly && (replica->isCoMaster || !replica->instance.gtidErrant.isEmpty());
            if (semiSync.lacksReplicas() && semiSync.clients == 0 && !mayHaveClients)
                step(StepKind::ChangeSemiSync, replica->key(),
                     QStringLiteral("No replica will acknowledge what it applies."), OnFailure::Continue)
                    .text = QStringLiteral("master off");
        }
    }

    /// Adds a checkpoint: all servers concerned are probed there, and what follows is planned again.
    void lookAgain(const Phrase &why)
    {
        stage(QStringLiteral("Check again"));
        step(StepKind::Checkpoint, {}, why, OnFailure::Abort, kStopBudget);
        m_forecast = true;
    }
    void finalHooks(bool pointOfNoReturn = false)
    {
        stage(QStringLiteral("Final hooks"), pointOfNoReturn);
        hooks(QStringLiteral("PostFailoverProcesses"), QStringLiteral("The recovery has ended."), OnFailure::Continue);
    }
    void dropEmptyStages()
    {
        m_plan.stages.removeIf([](const Stage &stage) { return stage.steps.isEmpty(); });
    }

private:
    Plan &m_plan;
    int m_lastId = 0;
    bool m_forecast = false;
};

} // namespace baton
