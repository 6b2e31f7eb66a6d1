// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/assessment/assess.h"
#include "tests/unit/decisions/drainedshop.h"

namespace baton::test::scenario {

/// The master `m` with its replicas `a` and `b`. A case first changes the servers, and then what Baton has concluded from them.
struct JudgedShop : DrainedShop {
    ServerBuilder stray{c, 9};
    QHash<InstanceKey, QString> failingRepairs;
    OpenItems items;
    Plan plan;

    JudgedShop()
    {
        rules.policy.recoverMasterFilters = {QStringLiteral("*")};
        is(a).lagSeconds = is(b).lagSeconds = 0;
        stray.server().instance.readOnly = true;
    }

    Explanation &told()
    {
        if (!m_told) {
            look();
            FleetFacts all = fleetFactsOf(std::make_shared<const FleetSnapshot>(snapshot), rules.policy, at(2s));
            all.failingRepairs = failingRepairs;
            m_told = explainCluster(*snapshot.clusters.cbegin(), all);
            m_told->wouldAccept = Explanation().wouldAccept;
        }
        return *m_told;
    }
    Assessment assessed() { return assess(told(), items); }

    void stop(const QString &name) { fleet.find(name).threads(ThreadState::Stopped, ThreadState::Stopped); }
    /// The only finding.
    FindingView &find(AnalysisCode code)
    {
        told().findings = {FindingView()};
        told().findings.first().finding.code = code;
        Facts &facts = told().findings.first().finding.facts;
        facts.key = keyOf(m);
        facts.isMaster = true;
        facts.lastCheckValid = server(m).observation.valid();
        return told().findings.first();
    }
    /// The master is dead, and only that gate holds up its failover, which would lose so many transactions.
    void holdFailover(Gate gate, qint64 loss = 0, const Phrase &remedy = {}, const Phrase &reason = {})
    {
        fleet.find(m).fails();
        find(AnalysisCode::DeadMaster).finding.actionable = true;
        told().gates = {{gate, false, QStringLiteral("why"), remedy, reason}};
        plan.knownLoss = loss;
        told().failover = plan;
    }
    void foresee(Gate gate, const Phrase &reason = {})
    {
        told().readiness->blockers = {{gate, QStringLiteral("why"), {}, {}, reason}};
    }
    void judgeProtection(ProtectionState state)
    {
        told().protection = told().readiness->protection = {DurabilityPolicy::Strict, DurabilityPolicy::Strict, state};
    }
    void runPromotion(QStringView kind)
    {
        plan.kind = kind.toString();
        plan.oldMaster = keyOf(m);
        plan.successor = keyOf(a);
        items.plans = {{plan}};
    }
    void addStep(StepKind kind, const QString &name)
    {
        Step &step = plan.stages.emplaceBack().steps.emplaceBack();
        step.kind = kind;
        step.target = plan.order.server = keyOf(name);
    }
    void addOldMaster(const Status &mayRejoin = Done{})
    {
        told().oldMasters.append({std::make_shared<const Server>(stray.server()), mayRejoin});
    }
    void addLostReplica(const Status &mayRejoin = Done{})
    {
        told().lostReplicas.append({std::make_shared<const Server>(stray.server()), mayRejoin});
    }
    /// Gives the cluster the record that it had before anything happened.
    void remember(const QString &master = m)
    {
        ClusterRecord former{.master = keyOf(master), .changed = Wall::min(), .gtidSources = {u}};
        for (const QString &name : {m, a, b, c})
            former.members[keyOf(name)].source = name == master ? InstanceKey() : keyOf(master);
        Cluster cluster = *told().cluster;
        cluster.record = std::make_shared<const ClusterRecord>(former);
        told().cluster = std::make_shared<const Cluster>(cluster);
    }

private:
    std::optional<Explanation> m_told;
};

} // namespace baton::test::scenario
