// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What happens when a successor did not say whether it accepts writes.
#include "model/durability/masterchange.h"
#include "server/plans/planrunner.h"

namespace baton {

bool PlanRunner::isPromotion(const QList<Ended> &ended)
{
    return ended.size() == 1 && ended.first().record.step.kind == StepKind::SetWriteable;
}

/// An error if the server does not tell. Taking its lock ends a request that is still on its way.
static Result<bool> acceptsWrites(ServerJobs &jobs, const InstanceKey &server)
{
    return jobs.with<bool>(server, 1s, [](ServerJob &job) -> Result<bool> {
        BATON_CHECK(job.lookWithLock());
        return !job.instance.readOnly;
    });
}

/// If the new master is down, a failover of its own replaces it. If it is read-only, Baton makes it writable.
PlanRunner::Next PlanRunner::keepCandidate()
{
    m_result.errors.append(QStringLiteral("%1 may have accepted writes, so it stays the new master")
                               .arg(m_result.plan.successor.toString()));
    note(m_result.errors.last());
    readSuccessor();
    return Next::Stage;
}

/// For a switchover that attaches the old master first, if that or the promotion has failed. The old master may take writes again only
/// without its new source. If it cannot be rid of that, the switchover goes on. Nothing for other plans, or if the promotion was sent.
std::optional<PlanRunner::Next> PlanRunner::settleEarlyAttach(const QList<Ended> &ended)
{
    const bool isAttach = attachesBeforePromotion(ended.first().record.step);
    const auto attach =
        std::ranges::find_if(m_done, [](const StepRecord &one) { return attachesBeforePromotion(one.step); });
    if (attach == m_done.end())
        return std::nullopt;
    bool mayRollBack = m_former.isEmpty() && (isAttach || didNothing(ended.first()));
    if (mayRollBack)
        takeBackOne(*attach, mayRollBack);
    if (!mayRollBack) {
        m_unrestored.removeIf([](const StepRecord &one) { return attachesBeforePromotion(one.step); });
        return m_isAbandoned ? Next::Stop : isAttach ? std::optional(Next::Stage) : std::nullopt;
    }
    m_result.pastNoReturn = false;
    takeBack(m_done);
    return Next::Stop;
}

/// After a promotion that has failed. A candidate that may be writable stays the new master, because a second promotion could make two.
/// Nothing if the plan has to end.
std::optional<PlanRunner::Next> PlanRunner::settleDoubt(int index, const Ended &promotion)
{
    const Plan &plan = m_result.plan;
    // A step without a prior state has sent nothing; its target may simply be a replica with read_only=0.
    const Result<bool> isWritable = promotion.record.prior.isEmpty() ? false : acceptsWrites(m_jobs, plan.successor);
    if (isWritable.valueOr(false)) {
        note(QStringLiteral("%1 accepts writes all the same").arg(plan.successor.toString()));
        m_records.events.publish(event::RecoveryStep{promotion.record, replacedBy(promotion.record.step)});
        readSuccessor();
        return Next::Stage;
    }
    const bool isResumed = index != m_passedAt;
    const bool mayHaveHappened = isResumed || !didNothing(promotion);
    // Somebody may have ended the outage while the step was waiting.
    if (mayHaveHappened && !isMasterAsPlanned())
        return std::nullopt;
    // The other replicas have left the old master already.
    if (!plan.masterChange.isEmpty() || plan.isSwitch())
        return mayHaveHappened ? std::optional(keepCandidate()) : std::nullopt;
    if (promotion.status.error().code == ErrorCode::Refused && !isResumed)
        return std::nullopt;
    m_lessons.unable.insert(plan.successor, promotion.record.outcome);
    const bool mayBeWritable = isResumed || !isWritable.ok();
    Result<Plan> again = mayBeWritable ? promotion.status.error() : m_delegate.planAgain(m_lessons);
    const bool hasNoOther = mayBeWritable || (!again.ok() && again.error().reason.code() == u"no-candidate");
    if (mayHaveHappened && hasNoOther) {
        const Status stands = m_delegate.stillStands();
        if (stands.ok())
            return keepCandidate();
        again = stands.error();
    }
    if (!m_delegate.keepsClosed(plan.successor))
        return std::nullopt;
    m_result.pastNoReturn = false;
    const StepOutcome replaced = replaceBy(std::move(again));
    if (replaced.status.ok())
        return Next::NewPlan;
    m_result.errors.append(replaced.text);
    return std::nullopt;
}

} // namespace baton
