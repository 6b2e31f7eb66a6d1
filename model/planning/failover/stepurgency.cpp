// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/stepurgency.h"

#include <algorithm>

namespace baton {

/// Whether a replica other than this one could be promoted with everything, and without fetching. A co-master has no substitute.
static bool hasSubstitute(const Plan &plan, const InstanceKey &replica)
{
    const auto isFetched = [](const Stage &stage) {
        return std::ranges::any_of(stage.steps, [](const Step &step) { return step.kind == StepKind::Fetch; });
    };
    const bool successorFetches = std::ranges::any_of(plan.stages, isFetched);
    return plan.kind != kDeadCoMasterKind && std::ranges::any_of(plan.replicas, [&](const ReplicaAccount &one) {
               return one.key != replica && one.rank > 0 && one.missing == 0
                   && !(one.key == plan.successor && successorFetches);
           });
}

static StepUrgency::When patienceBeforePromotion(const Plan &plan, const Step &step)
{
    using enum StepUrgency::When;
    // A Fetch that is given up rules out its donor, and with it what only that one has.
    if (step.kind == StepKind::Fetch || step.onFailure == OnFailure::Abort)
        return Always;
    if (step.onFailure != OnFailure::ChooseAnother || hasSubstitute(plan, step.target))
        return Never;
    // What only an asynchronous donor has was promised to no client, and is not worth a long outage.
    return step.target == plan.successor || !plan.masterChange.isEmpty() ? Always : IfItAcknowledges;
}

StepUrgency urgencyOf(const Plan &plan, const Step &step, bool isPromoted)
{
    using enum StepUrgency::When;
    constexpr std::array kNeedSqlThread{StepKind::Drain,   StepKind::Fetch, StepKind::StopReplication,
                                        StepKind::PointTo, StepKind::Match, StepKind::DetachMasterHost};
    const bool replacesMaster = plan.kind == kDeadMasterKind || plan.kind == kDeadCoMasterKind;
    if (!replacesMaster || std::ranges::count(kNeedSqlThread, step.kind) == 0)
        return {};
    if (!isPromoted)
        return {Always, patienceBeforePromotion(plan, step)};
    if (step.kind == StepKind::StopReplication)
        return {IfItAcknowledges, Never};
    return step.other == plan.successor ? StepUrgency{IfCommitsWait, IfCommitsWait} : StepUrgency{};
}

} // namespace baton
