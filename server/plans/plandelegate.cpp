// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/log.h"
#include "server/plans/planrunner.h"

namespace baton {

Result<Plan> PlanDelegate::planAgain(const Lessons &)
{
    return Error{ErrorCode::Conflict, QStringLiteral("a plan of this kind is not made again"), 0};
}

Status PlanDelegate::runHooks(const Step &step)
{
    return Error{ErrorCode::Internal, QStringLiteral("a plan of this kind has no hooks (%1)").arg(step.hooks), 0};
}

Status PlanDelegate::fetchFromLogs(const Step &, const Coordinates &, Duration)
{
    return Error{ErrorCode::Internal, QStringLiteral("a plan of this kind has no hooks that read logs"), 0};
}

void PlanDelegate::note(const QString &message)
{
    logInfo(message);
}

StepOutcome PlanDelegate::holdTraffic(const Step &)
{
    const QString text = QStringLiteral("this process cannot hold traffic");
    return {Error{ErrorCode::Internal, text}, text};
}

/// For a process that continues another one's plan: the leader ends every hold that is not its own.
StepOutcome PlanDelegate::releaseTraffic(const InstanceKey &)
{
    return {Done{}, QStringLiteral("the leader publishes the master")};
}

} // namespace baton
