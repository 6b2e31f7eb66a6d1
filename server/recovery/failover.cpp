// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/failover.h"

#include "model/planning/failover/planners.h"
#include "server/steps/writes/disabledevents.h"

#include <thread>

namespace baton {

namespace {

/// Why commits on the new master hang: it waits for more semi-sync acknowledgements than it has replicas to give them. Empty when
/// they do not.
QString whyCommitsHang(ServerJobs &jobs, const InstanceKey &master)
{
    static constexpr Duration kPatience = 3s;
    const auto seen =
        jobs.with<SemiSync>(master, 2 * kPatience, [&clock = jobs.clock()](ServerJob &job) -> Result<SemiSync> {
            const Deadline patience{clock.now() + kPatience};
            BATON_CHECK(job.look());
            while (job.instance.semiSync.lacksReplicas() && !patience.passed(clock.now())) {
                std::this_thread::sleep_for(20ms);
                BATON_CHECK(job.look());
            }
            return job.instance.semiSync;
        });
    return seen.ok() && seen->lacksReplicas() ? hangingCommits(master, seen->waitForReplicaCount, seen->clients)
                                              : QString();
}

FailoverQuestions questionsOf(const Failover &failover, bool replacesMaster)
{
    FailoverQuestions questions;
    questions.planAgain = failover.planAgain;
    questions.isEnding = failover.isEnding;
    if (!replacesMaster)
        return questions;
    questions.stillStands = [&failover] {
        if (failover.awaitWithdrawal)
            failover.awaitWithdrawal(failover.forecast.oldMaster);
        return failover.stillStands ? failover.stillStands() : Status(Done{});
    };
    if (failover.policy.applyPromotion)
        questions.promoted = failover.promoted;
    if (!failover.demoted)
        return questions;
    const auto &demoted = failover.demoted;
    const InstanceKey &master = failover.forecast.oldMaster;
    if (!failover.isClosedBefore)
        questions.passingNoReturn = [&demoted, &master] { demoted(master, true); };
    questions.notPassed = [&demoted, &master] { demoted(master, false); };
    questions.keepClosed = [&demoted](const InstanceKey &successor) { demoted(successor, true); };
    return questions;
}

} // namespace

void lookAtSuccessor(ServerJobs &jobs, PlanDelegate &delegate, const Policy &policy, Execution &execution)
{
    const InstanceKey successor = execution.plan.successor;
    if (const QString events = disabledEvents(jobs, successor); !events.isEmpty()) {
        delegate.note(events);
        if (!policy.movesEvents)
            execution.offEvents = events + (events.endsWith(u'.') ? QString() : QStringLiteral("."));
    }
    const QString hanging = whyCommitsHang(jobs, successor);
    if (hanging.isEmpty())
        return;
    delegate.note(hanging);
    execution.errors << hanging;
}

Execution runFailover(const PlanRecords &records, ServerJobs &jobs, const Failover &failover)
{
    const Planner *planner = plannerOf(failover.forecast.kind);
    const bool replacesMaster = !planner || planner->replacesMaster;
    const FailoverQuestions questions = questionsOf(failover, replacesMaster);
    RecoveryDelegate delegate(failover.recovery, failover.finding, failover.hooks, records.decisions, records.clock,
                              questions, failover.command);
    Execution execution =
        PlanRunner(records, jobs, failover.policy, delegate).execute(failover.recovery.uid, failover.forecast);
    if (execution.handedOver || !execution.successful || !replacesMaster)
        return execution;
    if (questions.promoted)
        questions.promoted(execution.plan.successor);
    for (const QString &warning : std::as_const(execution.plan.warnings))
        delegate.note(warning);
    lookAtSuccessor(jobs, delegate, failover.policy, execution);
    return execution;
}

} // namespace baton
