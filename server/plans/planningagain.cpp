// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Making a plan anew while it runs: at its checkpoints, and when a server cannot do its part.
#include "model/planning/singlemaster.h"
#include "server/plans/planrunner.h"

#include <future>

namespace baton {

static QString comparedWithForecast(const Plan &plan, const Plan &forecast)
{
    QString text = plan.summary == forecast.summary
        ? QStringLiteral("as forecast: %1").arg(plan.summary)
        : QStringLiteral("other than forecast: %1 (was: %2)").arg(plan.summary, forecast.summary);
    if (plan.knownLoss != forecast.knownLoss)
        text +=
            QStringLiteral(" Transactions known to be lost: %1, not %2.").arg(plan.knownLoss).arg(forecast.knownLoss);
    for (const ReplicaAccount &replica : plan.replicas) {
        if (replica.fate == ReplicaFate::Lost)
            text += QStringLiteral(" %1 is given up: %2.").arg(replica.key.toString(), replica.why);
    }
    return text;
}

bool PlanRunner::passCheckpoint(int stage)
{
    const Step step = m_result.plan.stages.at(stage).steps.first();
    StepRecord record{m_uid, stage, step, StepState::Started, {}, {}, {}, {}, {}};
    // The servers are only probed, so that need not wait for the record.
    std::future<Status> beginning = std::async(std::launch::async, [this, &record] { return begin(record); });
    Result<Plan> again = m_delegate.planAgain(m_lessons);
    if (const Status begun = beginning.get(); !begun.ok()) {
        m_result.errors.append(begun.error().message);
        return false;
    }
    const StepOutcome outcome = replaceBy(std::move(again));
    if (m_handedOver)
        return false;
    end(record, outcome);
    if (!outcome.status.ok())
        m_result.errors.append(outcome.text);
    return outcome.status.ok();
}

/// Replaces the plan by one that is made from new answers of its servers. `silent` have just been ruled out because they did not respond.
/// The fault may have been on Baton's side, so they get a second attempt if transactions would be lost without them.
StepOutcome PlanRunner::planAgain(const QSet<InstanceKey> &silent)
{
    Result<Plan> again = m_delegate.planAgain(m_lessons);
    const QSet<InstanceKey> retried = silent - m_triedTwice;
    if (!retried.isEmpty() && again.ok() && again->knownLoss > m_result.plan.knownLoss) {
        m_triedTwice += retried;
        for (const InstanceKey &key : retried)
            m_lessons.unable.remove(key);
        again = m_delegate.planAgain(m_lessons);
    }
    return replaceBy(std::move(again));
}

StepOutcome PlanRunner::replaceBy(Result<Plan> again)
{
    StepOutcome outcome;
    if (!again.ok()) {
        outcome = {again.error(), again.error().message};
    } else {
        Plan revision = *again;
        revision.peers = peersOfRevision(m_result.plan, revision);
        again = std::move(revision);
        outcome.text = comparedWithForecast(*again, m_result.plan);
        const Status saved = m_records.plans.replacePlan(m_uid, *again, m_records.clock.wall());
        if (isTakenOver(saved) || !saved.ok())
            outcome = {saved.error(), saved.error().message};
    }
    note(QStringLiteral("Checked again; %1").arg(outcome.text));
    if (outcome.status.ok()) {
        if (again->successor != m_result.plan.successor)
            m_result.successorBinlog = {};
        m_result.plan = std::move(again).value();
        m_records.events.publish(event::RecoveryPlanned{m_uid, m_result.plan});
    }
    return outcome;
}

/// For a server that could not do its part before the promotion: undoes what that stage did, and makes the plan anew without that
/// server. False if there is no other plan, if the step allows none (OnFailure), or if no step failed and the plan itself is mistaken.
bool PlanRunner::chooseAnother(const QList<Ended> &ended)
{
    const auto isWrong = [](const Ended &one) {
        return !one.status.ok() && one.record.step.onFailure != OnFailure::Continue
            && one.record.step.onFailure != OnFailure::LoseTarget;
    };
    if (std::none_of(ended.cbegin(), ended.cend(), isWrong))
        return false;
    QSet<InstanceKey> silent;
    for (const Ended &one : ended) {
        const Step &step = one.record.step;
        if (!isWrong(one))
            continue;
        if (step.onFailure != OnFailure::ChooseAnother)
            return false;
        // Of a step's two servers the silent one is at fault, else the donor, unless the error is a Conflict: then the applier of the target
        // has stopped. A donor that is ruled out wrongly is no successor any more, and what only it has received would be lost.
        const bool others =
            step.other.isValid() && step.text != kFromNewerVersion && one.status.error().code != ErrorCode::Conflict;
        const InstanceKey atFault = one.silent.isValid() ? one.silent : others ? step.other : step.target;
        m_lessons.unable.insert(atFault, one.record.outcome);
        if (one.silent.isValid())
            silent << one.silent;
    }
    bool complete = true;
    for (const Ended &one : ended) {
        if (one.record.step.kind
            == StepKind::RecordAcknowledgers) // the next plan replaces it, or a rollback withdraws it
            continue;
        StepRecord record = one.record;
        takeBackOne(record, complete);
        // Steps and stages are numbered anew in each revision of the plan.
        m_done.removeIf([&](const StepRecord &done) {
            return done.step.id == record.step.id && done.stage == record.stage && done.step.kind == record.step.kind
                && done.step.target == record.step.target;
        });
    }
    if (m_handedOver)
        return false;
    const StepOutcome outcome = planAgain(silent);
    if (!outcome.status.ok())
        m_result.errors.append(outcome.text);
    return outcome.status.ok();
}

} // namespace baton
