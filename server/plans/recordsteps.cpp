// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/plans/planrunner.h"

namespace baton {

namespace {

/// Gives the alias and the domain of the plan's cluster to the cluster `name`.
Decision carryNamesOver(const QString &originator, Wall now, const Plan &plan, const QString &name)
{
    // The cluster of two co-masters may be named after the successor already.
    decision::ClusterNames names{{plan.clusterName, plan.oldMaster.toString()}, plan.formerClusterNames, {}, {}};
    names.formerly.removeDuplicates();
    names.formerly.removeAll(name);
    if (plan.clusterAlias != plan.clusterName)
        names.alias = plan.clusterAlias;
    if (plan.clusterDomain != plan.clusterName)
        names.domain = plan.clusterDomain;
    return decision::renameCluster(originator, now, name, names);
}

StepOutcome outcomeOfRenaming(const Outcome &renamed, const QString &name)
{
    if (!renamed.applied())
        return {Error{ErrorCode::Storage, renamed.message, 0}, renamed.message};
    const QString alias = renamed.result.value(u"alias").toString();
    const QString domain = renamed.result.value(u"domain").toString();
    if (alias.isEmpty() && domain.isEmpty())
        return {Done{}, QStringLiteral("no alias or domain to carry over")};
    return {Done{},
            domain.isEmpty() ? QStringLiteral("alias %1 is now %2").arg(alias, name)
                             : QStringLiteral("domain %1 is now %2").arg(domain, name)};
}

} // namespace

Status storeMissedSteps(PlanTable &plans, const Execution &execution)
{
    for (const StepRecord &step : execution.unstoredSteps) {
        const Status begun = plans.beginStep(step);
        const Status stored = begun.ok() ? plans.endStep(step) : begun;
        // Any other error means that the plan is closed, or belongs to another process.
        if (!stored.ok() && stored.error().code == ErrorCode::Storage)
            return stored;
    }
    return Done{};
}

/// The plan does not wait for a backend that is down, because its later steps may be hooks that lead clients to the new master.
Outcome PlanRunner::submit(const Step &step, const Decision &decision)
{
    Outcome outcome = m_records.decisions.submit(decision);
    if (outcome.state == Outcome::State::Unknown && step.onFailure == OnFailure::Continue)
        m_unstored.post(decision);
    return outcome;
}

/// Steps on Baton's own records, and on the proxies.
StepOutcome PlanRunner::keepRecord(const Step &step)
{
    const Wall now = m_records.clock.wall();
    const auto store = [this, &step](const Decision &decision, const QString &text) -> StepOutcome {
        const Outcome outcome = submit(step, decision);
        if (outcome.applied())
            return {Done{}, text};
        return {Error{ErrorCode::Storage, outcome.message, 0}, outcome.message};
    };
    switch (step.kind) {
    case StepKind::BeginDowntime: {
        const Downtime downtime{m_policy.lostDowntimeOwner, step.text, now, now + m_policy.lostDowntime};
        return store(decision::beginDowntime(m_records.originator, now, step.target, downtime),
                     QStringLiteral("in downtime: %1").arg(step.text));
    }
    case StepKind::PutTag: {
        const QString name = step.text.section(u'=', 0, 0);
        return store(decision::putTag(m_records.originator, now, step.target, name, step.text.section(u'=', 1)),
                     QStringLiteral("tagged: %1").arg(name));
    }
    case StepKind::DeleteTag:
        return store(decision::deleteTag(m_records.originator, now, step.target, step.text, std::nullopt),
                     QStringLiteral("no longer tagged: %1").arg(step.text));
    case StepKind::EndDowntime:
        return store(decision::endDowntime(m_records.originator, now, step.target), QStringLiteral("no downtime"));
    case StepKind::RenameCluster:
        return outcomeOfRenaming(
            submit(step, carryNamesOver(m_records.originator, now, m_result.plan, step.other.toString())),
            step.other.toString());
    case StepKind::RecordAcknowledgers: {
        const Status stored = durability().storeMasterChange(m_uid, m_result.plan);
        return {stored, stored.ok() ? QStringLiteral("recorded") : QString(stored.error().message)};
    }
    case StepKind::HoldTraffic: return m_delegate.holdTraffic(step);
    case StepKind::ReleaseTraffic: return m_delegate.releaseTraffic(step.target);
    // Named one by one, so that the compiler asks where a new step belongs.
    case StepKind::RunHooks:
    case StepKind::StopReceiver:
    case StepKind::Drain:
    case StepKind::Fetch:
    case StepKind::FetchFromLogs:
    case StepKind::MakeReadOnly:
    case StepKind::StopReplication:
    case StepKind::ResetReplication:
    case StepKind::EnableSemiSync:
    case StepKind::SetWriteable:
    case StepKind::AwaitWriters:
    case StepKind::FlushLogs:
    case StepKind::SetReadOnly:
    case StepKind::EndWriting:
    case StepKind::Match:
    case StepKind::PointTo:
    case StepKind::Clone:
    case StepKind::AwaitCopy:
    case StepKind::Attach:
    case StepKind::StartReplication:
    case StepKind::AwaitReceived:
    case StepKind::Align:
    case StepKind::DetachMasterHost:
    case StepKind::ReattachMasterHost:
    case StepKind::SkipTransaction:
    case StepKind::ChangeGtidUse:
    case StepKind::EraseErrant:
    case StepKind::InjectEmpty:
    case StepKind::PurgeLogs:
    case StepKind::SetDelay:
    case StepKind::ChangeSemiSync:
    case StepKind::EndStatement:
    case StepKind::EndSession:
    case StepKind::ReleaseCommits:
    case StepKind::Checkpoint: break;
    }
    return {Error{ErrorCode::Internal, QStringLiteral("%1 is no step on records").arg(toString(step.kind)), 0}, {}};
}

} // namespace baton
