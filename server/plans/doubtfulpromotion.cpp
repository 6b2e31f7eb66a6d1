// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What happens when a successor did not say whether it accepts writes.
#include "server/plans/planrunner.h"

namespace baton {

bool PlanRunner::isPromotion(const QList<Ended> &ended)
{
    return ended.size() == 1 && ended.first().record.step.kind == StepKind::SetWriteable;
}

/// Asks the successor itself: only the answer to the promotion may have been lost, and clients may write there already.
bool PlanRunner::acceptsWritesAllTheSame(const QList<Ended> &ended)
{
    // A step without a record has sent nothing; its target may simply be a replica with read_only=0.
    if (!isPromotion(ended) || ended.first().record.prior.isEmpty())
        return false;
    const InstanceKey &successor = m_result.plan.successor;
    const Result<bool> writeable = m_jobs.with<bool>(successor, 1s, [](ServerJob &job) -> Result<bool> {
        BATON_CHECK(job.lookWithLock());
        return !job.instance.readOnly;
    });
    if (!writeable.ok() || !*writeable)
        return false;
    note(QStringLiteral("%1 accepts writes all the same").arg(successor.toString()));
    const StepRecord &record = ended.first().record;
    m_records.events.publish(event::RecoveryStep{record, replacedBy(record.step)});
    return true;
}

/// A promotion that may have happened is not rolled back in a switchover, or under a policy: the old master takes no writes, and the other
/// replicas have left it. If the new master is down, a failover of its own replaces it; if it is read-only, Baton makes it writable.
bool PlanRunner::isMasterAllTheSame(int index, const QList<Ended> &ended)
{
    const Plan &plan = m_result.plan;
    if ((plan.masterChange.isEmpty() && !plan.isSwitch()) || !isPromotion(ended)
        || (index == m_passedAt && didNothing(ended.first())))
        return false;
    m_result.errors.append(
        QStringLiteral("%1 may have accepted writes, so it stays the new master").arg(plan.successor.toString()));
    note(m_result.errors.last());
    return true;
}

/// Promotes another server, with a new plan. The one that did not answer may still become
/// writeable later, so the delegate keeps it read-only.
bool PlanRunner::promotesAnother(const QList<Ended> &ended)
{
    if (!isPromotion(ended) || ended.first().status.error().code == ErrorCode::Refused
        || !m_delegate.keepsClosed(m_result.plan.successor))
        return false;
    m_result.pastNoReturn = false;
    m_lessons.unable.insert(m_result.plan.successor, ended.first().record.outcome);
    const StepOutcome again = planAgain();
    if (!again.status.ok())
        m_result.errors.append(again.text);
    return again.status.ok();
}

} // namespace baton
