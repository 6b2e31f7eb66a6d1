// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What happens when a successor did not say whether it accepts writes.
#include "model/durability/masterchange.h"
#include "server/plans/planrunner.h"
#include "server/steps/writes/writegate.h"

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

/// Whether a replica of the old master replicates from the candidate now. The plan has not repointed any yet, so somebody has finished the
/// promotion.
static bool hasGainedReplica(ServerJobs &jobs, const Plan &plan, const Plan &revision)
{
    return std::ranges::any_of(plan.peers, [&](const Peer &peer) {
        if (peer.key == plan.successor || std::ranges::contains(revision.replicas, peer.key, &ReplicaAccount::key))
            return false;
        const Replication link = askPeer(jobs, peer).valueOr({}).replication;
        return link.master == plan.successor && link.ioThread == ThreadState::Running;
    });
}

/// A promotion that may have happened is not rolled back. Under a policy or in a switchover, the other replicas have left the old master,
/// so the candidate stays. Another failover promotes a different replica if it can, and the delegate keeps the first one read-only.
/// Nothing if the plan has to end.
std::optional<PlanRunner::Next> PlanRunner::settleDoubt(int index, const Ended &promotion)
{
    const bool isResumed = index != m_passedAt;
    const bool mayHaveHappened = isResumed || !didNothing(promotion);
    // Somebody may have ended the outage while the step was waiting.
    if (mayHaveHappened && !isMasterAsPlanned())
        return std::nullopt;
    if (!m_result.plan.masterChange.isEmpty())
        return mayHaveHappened ? std::optional(keepCandidate()) : std::nullopt;
    if (promotion.status.error().code == ErrorCode::Refused && !isResumed)
        return std::nullopt;
    if (m_result.plan.isSwitch())
        return mayHaveHappened ? std::optional(keepCandidate()) : std::nullopt;
    m_lessons.unable.insert(m_result.plan.successor, promotion.record.outcome);
    Result<Plan> again = m_delegate.planAgain(m_lessons);
    // Planning has waited for the other replicas. If a network fault has ended meanwhile, the candidate responds too.
    if (again.ok() && acceptsWritesAllTheSame({promotion})) {
        readSuccessor();
        return Next::Stage;
    }
    const bool hasNoOther = !again.ok() && (isResumed || again.error().reason.code() == u"no-candidate");
    if (mayHaveHappened && hasNoOther && m_delegate.stillStands().ok())
        return keepCandidate();
    if (again.ok() && hasGainedReplica(m_jobs, m_result.plan, *again))
        return keepCandidate();
    if (!m_delegate.keepsClosed(m_result.plan.successor))
        return std::nullopt;
    m_result.pastNoReturn = false;
    const StepOutcome replaced = replaceBy(std::move(again));
    if (replaced.status.ok())
        return Next::NewPlan;
    m_result.errors.append(replaced.text);
    return std::nullopt;
}

} // namespace baton
