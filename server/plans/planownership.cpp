// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// How a runner makes sure that its plan has not been taken over by another process.
#include "model/planning/repair/repairplan.h"
#include "server/core/log.h"
#include "server/plans/planrunner.h"

namespace baton {

/// With raft, a step that has begun is broken off when this node has ceased to lead, also if it was suspended meanwhile: the next leader
/// may have finished the plan by then. A repair is broken off when a failover has closed it, which can happen at any moment.
void PlanRunner::permitStatements()
{
    constexpr Duration kProven = 700ms; // less than an election timeout
    const bool isRepair = isRepairPlan(m_result.plan);
    if (!m_records.plans.isReplicated() && !isRepair)
        return;
    m_jobs.permitBy([&plans = m_records.plans, &clock = m_records.clock, uid = m_uid, ownership = m_ownership,
                     proven = isRepair ? Duration::zero() : kProven] {
        const Mono asked = clock.now();
        if (asked < ownership->recorded.load() + proven)
            return Status(Done{});
        const Status ours = plans.stillOurs(uid);
        if (ours.ok())
            ownership->recorded = asked;
        else
            ownership->isRefused = true;
        return ours;
    });
}

/// A step that was broken off has not failed: its plan stays open for the leader, even if that is this node again.
void PlanRunner::noticeRefusal()
{
    if (m_ownership->isRefused)
        isTakenOver(Error{ErrorCode::Forbidden,
                          m_records.plans.isReplicated() && !isRepairPlan(m_result.plan)
                              ? QStringLiteral("no majority has confirmed this raft leader in time")
                              : QStringLiteral("a recovery needs its servers, or the backend is unavailable")});
}

/// A failed plan whose end cannot be recorded stays open. The node that takes it over runs its hooks, so this one must not.
void PlanRunner::confirmOwnership()
{
    if (m_handedOver)
        return;
    if (const Status ours = m_records.plans.stillOurs(m_uid); !ours.ok()) {
        m_handedOver = true;
        logWarning(QStringLiteral("\"%1\" has failed (%2); the leader concludes it when the backend is available: %3")
                       .arg(m_result.plan.summary, m_result.errors.join(u"; "), ours.error().message));
    }
}

/// Whether another process has taken the plan over. From then on nothing more is done here.
bool PlanRunner::isTakenOver(const Status &recorded)
{
    if (recorded.ok() || recorded.error().code != ErrorCode::Forbidden)
        return false;
    if (!m_handedOver.exchange(true))
        note(QStringLiteral("Stopping here: %1").arg(recorded.error().message));
    return true;
}

/// Records that a step begins. If that took as long as PlanLog::kTrusted, it is recorded again:
/// this process may have been suspended, and another one may have taken it for dead meanwhile.
Status PlanRunner::recordBegin(const StepRecord &record)
{
    constexpr int kTries = 3;
    for (int attempt = 0; attempt < kTries; ++attempt) {
        const Mono asked = m_records.clock.now();
        BATON_CHECK(m_records.plans.beginStep(record));
        if (m_records.clock.now() - asked >= PlanLog::kTrusted)
            continue;
        m_ownership->recorded = asked;
        return Done{};
    }
    return Error{ErrorCode::Storage, QStringLiteral("the backend takes longer for a record than a plan may be silent"),
                 0};
}

/// Whether this process may still undo steps. If the backend does not answer, the newest
/// record counts, for as long as no other process takes this one for dead.
bool PlanRunner::mayTakeBack()
{
    if (m_handedOver)
        return false;
    const Status ours = m_records.plans.stillOurs(m_uid);
    if (isTakenOver(ours))
        return false;
    if (ours.ok() || m_records.clock.now() < m_ownership->recorded.load() + PlanLog::kTrusted)
        return true;
    m_handedOver = true;
    m_result.errors.append(
        QStringLiteral("nothing was rolled back, because the plan may be another process's by now: %1; "
                       "the node that leads when the backend is back does it")
            .arg(ours.error().message));
    logError(m_result.errors.last());
    return false;
}

} // namespace baton
