// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/runningplans.h"

namespace baton {

namespace {

StepState stateIn(const RunningPlan &running, const Step &step)
{
    const auto newest = std::find_if(running.steps.crbegin(), running.steps.crend(), [&step](const StepRecord &one) {
        return one.step.id == step.id && one.step.kind == step.kind && one.step.target == step.target;
    });
    return newest == running.steps.crend() ? StepState::Planned : newest->state;
}

/// A promotion that has failed counts once the plan goes on after it.
bool isPastPromotion(const RunningPlan &running)
{
    bool isLater = false;
    for (const Stage &stage : running.plan.stages) {
        for (const Step &step : stage.steps) {
            const bool promotes = step.kind == StepKind::SetWriteable && step.target == running.plan.successor;
            const StepState state = stateIn(running, step);
            if (promotes ? state == StepState::Done : isLater && state != StepState::Planned)
                return true;
            isLater = isLater || promotes;
        }
    }
    return false;
}

} // namespace

PlanActivity activityOf(const QList<RunningPlan> &plans, const InstanceKey &master)
{
    PlanActivity activity;
    for (const RunningPlan &running : plans) {
        const Plan &plan = running.plan;
        const bool isPromoted = isPastPromotion(running);
        const bool changesMaster = plan.successor.isValid() && plan.successor != plan.oldMaster
            && (plan.oldMaster == master || plan.successor == master);
        activity.isMasterChangeOpen = activity.isMasterChangeOpen || changesMaster;
        activity.isBeforePromotion = activity.isBeforePromotion || (changesMaster && !isPromoted);
        bool isLater = !isPromoted;
        for (const Stage &stage : plan.stages) {
            for (const Step &step : stage.steps) {
                const StepState state = isPromoted ? stateIn(running, step) : StepState::Planned;
                if (isLater && (state == StepState::Planned || state == StepState::Started))
                    activity.busy << step.target;
                isLater = isLater || step.kind == StepKind::SetWriteable;
            }
        }
    }
    return activity;
}

QSet<InstanceKey> serversBeingCopied(const QList<RunningPlan> &plans)
{
    QSet<InstanceKey> copied;
    for (const RunningPlan &running : plans) {
        bool isCopying = false;
        for (const Stage &stage : running.plan.stages) {
            for (const Step &step : stage.steps) {
                const bool isVerification = step.kind == StepKind::AwaitCopy; // only a rebuild has it, after its copy
                if (isVerification || step.kind == StepKind::Clone || step.kind == StepKind::RunHooks)
                    isCopying = isCopying || stateIn(running, step) == StepState::Started;
                if (isVerification && isCopying)
                    copied << step.target;
            }
        }
    }
    return copied;
}

} // namespace baton
