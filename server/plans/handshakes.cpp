// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// A replica needs some 20 round trips to connect to its source. How a runner allows for them.
#include "model/durability/masterchange.h"
#include "model/topology/roundtrips.h"
#include "server/plans/planrunner.h"
#include "server/steps/replication/waitingsteps.h"

#include <future>

namespace baton {

/// What a step that starts an IO thread gets in addition to its time limit.
Duration PlanRunner::timeForHandshake(const Step &step)
{
    using enum StepKind;
    constexpr std::array kKinds{PointTo, Match, Fetch, Attach, StartReplication, ReattachMasterHost, ChangeSemiSync};
    const bool mayReconnect = step.kind == StopReceiver && step.text == kWholeTransactions;
    if (!mayReconnect && !std::ranges::contains(kKinds, step.kind))
        return {};
    const Duration toSource = step.other.isValid() ? m_jobs.roundTripTo(step.other) : Duration();
    return kHandshakeRoundTrips * std::max(m_jobs.roundTripTo(step.target), toSource);
}

/// A failover under a policy repoints the replicas before the promotion, and a switchover may attach the old master. They then wait only
/// for the login, because the first commits wait for the rest.
bool PlanRunner::overlapsPromotion(const Step &step) const
{
    const Plan &plan = m_result.plan;
    if (attachesBeforePromotion(step))
        return m_result.successorBinlog.isEmpty();
    return step.kind == StepKind::PointTo && step.other == plan.successor && !plan.masterChange.isEmpty()
        && !plan.isSwitch() && !m_result.pastNoReturn;
}

/// Ends those steps after the promotion. A replica whose handshake fails is lost.
void PlanRunner::awaitHandshakes()
{
    std::vector<std::future<Ended>> waits;
    for (const StepRecord &loggedIn : std::exchange(m_inHandshake, {})) {
        m_done.removeIf([&loggedIn](const StepRecord &one) {
            return one.step.kind == loggedIn.step.kind && one.step.target == loggedIn.step.target;
        });
        waits.push_back(std::async(std::launch::async, [this, loggedIn] {
            const StepOutcome outcome = awaitHandshake(m_jobs, loggedIn.step);
            Ended ended{loggedIn, outcome.status};
            end(ended.record, outcome);
            ended.record.step.onFailure = OnFailure::LoseTarget;
            return ended;
        }));
    }
    QList<Ended> ended;
    for (std::future<Ended> &wait : waits)
        ended << wait.get();
    (void)absorb(ended);
}

} // namespace baton
