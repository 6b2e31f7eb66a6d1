// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/assessmentkeeper.h"
#include "model/assessment/assess.h"
#include "server/usecases/explain/analysing.h"

namespace baton {

AssessmentKeeper::AssessmentKeeper(Database &database, const Clock &clock, const Policy &policy, EventSink &events)
    : m_records(database, clock)
    , m_policy(std::make_shared<const Policy>(policy))
    , m_events(events)
{
}

void AssessmentKeeper::tick(const FleetView &fleet, const NodeFacts &node)
{
    const auto policy = m_policy.get();
    const auto assessFleet = [&] {
        const QList<Explanation> clusters = explainFleet(fleetFactsOf(fleet, node, *policy));
        return assessAll(clusters,
                         conditionOf(node, policy->noop).backendAvailable
                             ? m_records.openItemsOf(clusters, policy->recoveryBlock)
                             : Error{ErrorCode::Storage, node.why});
    };
    const auto hasNewStrays = [this](const Assessment &one) {
        const std::lock_guard lock(m_mutex);
        return !one.detached.isEmpty() && m_known.value(one.cluster).detached != one.detached;
    };
    QList<Assessment> assessments = assessFleet();
    // A failover may have ended between the snapshot and the query for open plans. The replicas that it was moving would seem lost.
    if (std::ranges::any_of(assessments, hasNewStrays))
        assessments = assessFleet();
    const std::lock_guard lock(m_mutex);
    QHash<QString, Assessment> before = std::exchange(m_known, {});
    for (const Assessment &one : assessments) {
        m_known.insert(one.cluster, one);
        if (before.take(one.cluster) != one)
            m_events.publish(event::AssessmentChanged{one});
    }
    for (const Assessment &gone : std::as_const(before))
        m_events.publish(event::AssessmentRemoved{gone.cluster});
}

QList<Assessment> AssessmentKeeper::all() const
{
    const std::lock_guard lock(m_mutex);
    return m_known.values();
}

} // namespace baton
