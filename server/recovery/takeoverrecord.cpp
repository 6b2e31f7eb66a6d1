// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/takeoverrecord.h"

#include "model/analysis/analyzer.h"
#include "model/planning/failover/planners.h"

namespace baton {

TakeoverRecord::TakeoverRecord(const QString &uid, const Plan &plan, const QString &nodeHost, const QString &nodeToken,
                               DecisionLog &decisions, Wall now)
    : m_command(plan.order.command)
    , m_decisions(decisions)
{
    m_recovery.start = now;
    m_recovery.uid = uid;
    const Planner *planner = plannerOf(plan.kind);
    // As upstream. Hooks recognise a takeover by their {command}.
    m_recovery.code = planner ? planner->code : AnalysisCode::DeadMaster;
    m_recovery.oldMaster = plan.oldMaster;
    m_recovery.clusterName = plan.clusterName;
    m_recovery.clusterAlias = plan.clusterAlias;
    for (const ReplicaAccount &replica : plan.replicas)
        m_recovery.replicas << replica.key;
    m_recovery.countReplicas = int(m_recovery.replicas.size());
    m_recovery.nodeHost = nodeHost;
    m_recovery.nodeToken = nodeToken;
    m_finding = findingOf(m_recovery, plan.oldMaster);
    m_finding.facts.isMaster = !planner || planner->replacesMaster;
    m_finding.description =
        (plan.isSwitch() ? QStringLiteral("Planned: %1") : QStringLiteral("By hand: %1")).arg(plan.summary);
    m_finding.facts.clusterDomain = plan.clusterDomain;
    m_finding.actionable = true;
}

void TakeoverRecord::takeFacts(const Cluster &cluster, const Policy &policy)
{
    const ServerPtr server = cluster.find(m_recovery.oldMaster);
    if (!server)
        return;
    // The plan was made on newer probes.
    const Facts planned = std::exchange(m_finding.facts, countFacts(cluster, *server, policy));
    m_finding.facts.isMaster = planned.isMaster;
    m_finding.facts.clusterName = planned.clusterName;
    m_finding.facts.clusterAlias = planned.clusterAlias;
    m_finding.facts.replicas = planned.replicas;
    m_finding.facts.countReplicas = planned.countReplicas;
    m_finding.structure = decideStructure(m_finding.facts);
    m_finding.skippableDueToDowntime = m_finding.facts.isDowntimed;
}

Status TakeoverRecord::begin()
{
    const Recovery &r = m_recovery;
    const Detection ordered{0,          r.oldMaster, r.code,     r.clusterName, r.clusterAlias,
                            r.replicas, false,       r.nodeHost, r.nodeToken,   r.start};
    const Outcome detected = m_decisions.submit(decision::registerFailureDetection(r.nodeHost, r.start, ordered, 0s));
    m_recovery.detectionId = detected.result[u"id"].toInteger();
    const RegistrationRules rules{Duration::zero(), true, false};
    const Registration registration = decision::registration(m_decisions.submit(decision::writeRecovery(
        m_recovery.nodeHost, m_recovery, rules, std::nullopt, lastResponseNote(m_finding.facts))));
    if (!registration.registered)
        return Error{ErrorCode::Conflict, registration.why, 0};
    m_recovery = registration.recovery;
    return Done{};
}

Decision TakeoverRecord::ended(const Execution &execution, Wall now)
{
    m_recovery = concluded(m_recovery, execution, now);
    return decision::resolveRecovery(m_recovery.nodeHost, m_recovery, endingOf(execution));
}

} // namespace baton
