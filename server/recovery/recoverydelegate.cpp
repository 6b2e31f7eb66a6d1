// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/recoverydelegate.h"

#include "model/planning/failedhooks.h"
#include "model/planning/failover/deadmaster.h"

namespace baton {

RecoveryDelegate::RecoveryDelegate(Recovery recovery, Finding finding, const HookRunner &hooks, DecisionLog &decisions,
                                   const Clock &clock, FailoverQuestions questions, QString command)
    : m_recovery(std::move(recovery))
    , m_finding(std::move(finding))
    , m_hooks(hooks)
    , m_decisions(decisions)
    , m_clock(clock)
    , m_questions(std::move(questions))
    , m_command(std::move(command))
{
}

Result<Plan> RecoveryDelegate::planAgain(const Lessons &lessons)
{
    BATON_TRY(plan, m_questions.planAgain ? m_questions.planAgain(lessons) : PlanDelegate::planAgain(lessons));
    choose(plan);
    return plan;
}

Status RecoveryDelegate::stillStands()
{
    return m_questions.stillStands ? m_questions.stillStands() : Status(Done{});
}

void RecoveryDelegate::passingNoReturn(const Plan &plan)
{
    if (m_questions.passingNoReturn)
        m_questions.passingNoReturn();
    m_recovery.takeSuccessorOf(plan);
}

void RecoveryDelegate::notPassed()
{
    if (m_questions.notPassed)
        m_questions.notPassed();
}

void RecoveryDelegate::reached(const Execution &soFar)
{
    m_recovery.lostReplicas = lostIn(soFar);
    if (m_questions.promoted && !soFar.successorBinlog.isEmpty())
        m_questions.promoted(soFar.plan.successor);
}

bool RecoveryDelegate::keepsClosed(const InstanceKey &successor)
{
    if (m_questions.keepClosed)
        m_questions.keepClosed(successor);
    return bool(m_questions.keepClosed);
}

void RecoveryDelegate::promotedAt(const Coordinates &binlog)
{
    m_recovery.successorBinlog = binlog;
}

/// A master that can be made read-only is not dead: promoting another one could lose what it has acknowledged since.
Status RecoveryDelegate::objectionTo(const Step &step)
{
    if (step.kind != StepKind::MakeReadOnly || step.target != m_recovery.oldMaster)
        return Done{};
    return Error{ErrorCode::Conflict,
                 QStringLiteral("%1 responds and was made read-only; it is not dead").arg(step.target.toString()), 0};
}

Status RecoveryDelegate::runHooksWithin(const Step &step, const HookPatience &patience, QStringList *failures)
{
    HookFacts facts{m_finding, m_recovery, m_command, m_recovery.nodeHost};
    facts.isOnlyChosen = step.hooks == u"PreGracefulTakeoverProcesses";
    if (facts.isOnlyChosen)
        facts.recovery = m_chosen;
    const auto tell = [this, failures](const QString &message) {
        note(message);
        for (const FailedHook &hook : failures ? failedHooks({{0, {}, {}, message}}) : QList<FailedHook>())
            *failures << hook.text;
    };
    return m_hooks.run(step.hooks, facts, step.onFailure == OnFailure::Abort, tell, patience);
}

Status RecoveryDelegate::fetchFromLogs(const Step &step, const Coordinates &from, Duration left)
{
    // The work before and after the hooks has to fit into the time, too: a hook that went on for longer would write to the new master.
    const auto limit = std::chrono::duration_cast<std::chrono::milliseconds>(
        std::min(step.budget - kAroundFetching, left - kAroundFetching / 2));
    if (limit <= std::chrono::milliseconds::zero())
        return Error{ErrorCode::Timeout, QStringLiteral("no time was left for the hooks"), 0};
    HookFacts facts{m_finding, m_recovery, m_command, m_recovery.nodeHost};
    facts.recovery.successor = step.target;
    facts.recovery.successorAlias = m_chosen.successorAlias;
    facts.failedLog = from;
    return m_hooks.run(kFetchHooks.toString(), facts, true, [this](const QString &message) { note(message); }, {limit});
}

void RecoveryDelegate::note(const QString &message)
{
    noteInRecovery(m_recovery.uid, message, m_recovery.nodeHost, m_decisions, m_clock.wall());
}

} // namespace baton
