// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/masterchange.h"
#include "model/durability/upkeep.h"
#include "tests/unit/durability/modelstate.h"

#include <deque>
#include <unordered_map>

namespace baton::checker {

/// Shows the model to Baton's own decision functions, and remembers their results.
class Decisions
{
public:
    explicit Decisions(const Bounds &bounds);

    struct KeeperStep {
        bool acts = false;
        Id record = 0; ///< 0: nothing is stored
        Statement statement{};
    };
    /// nextDurabilityStep(), after the replicas have responded. `patience`: 0 while no time limit has passed, 2 long after all have.
    KeeperStep keep(const State &state, const KeeperRound &round, int patience);

    /// The round with what activityOf() says of the open plan added.
    KeeperRound besidePlan(const State &state, KeeperRound round) const;

    /// The plans; 0 if Baton refuses.
    Id failover(const State &state);
    Id failoverAtCheckpoint(const State &state);
    Id switchover(const State &state, int successor);
    Result<Plan> planFailover(const State &state);
    /// planRepair() for a replica that a rollback should have left running below the master.
    Id repair(const State &state, int replica);
    Id makeWritable(const State &state, int master);

    struct ModelPlan {
        Plan plan;
        QList<Step> steps; ///< those that matter to the model
    };
    const ModelPlan &plan(Id id) const { return m_plans.at(id); }
    const DurabilityRecord &record(Id id) const { return m_records.at(id); }
    /// Revisions and times are left out, so that the number of records is finite.
    Id idOf(DurabilityRecord record);

    /// recordBeforeStep() for the plan's next step; 0 if that is refused.
    Id beforeStep(const State &state, int master);
    /// The record as a failover would read it if it lacked the safeguard.
    Id withoutSafeguard(const World &world, Id record);
    bool isOfPresentRun(const World &world, int server, const AckReplica &entry) const;
    /// What GTIDs the text names.
    static Mask writesIn(const World &world, const QString &gtids);

    static InstanceKey keyOf(int server);
    static Index indexOf(const InstanceKey &key);
    static qint64 startedAt(const ModelServer &server);

private:
    Server serverOf(const World &world, int index, Id record) const;
    Cluster clusterOf(const World &world, int root, Id record) const;
    Cluster withKeeperView(const State &state, const KeeperRound &round, int patience) const;

    Id idOf(const Result<Plan> &plan);
    template<typename Make>
    Id remembered(char kind, const State &state, int argument, Make make);

    const Bounds m_bounds;
    Policy m_policy;
    std::deque<DurabilityRecord> m_records{1};
    std::deque<ModelPlan> m_plans{1};
    QHash<QByteArray, Id> m_recordIds, m_planIds;
    std::unordered_map<std::string, KeeperStep> m_keeperSteps;
    std::unordered_map<std::string, Id> m_results;
};

} // namespace baton::checker
