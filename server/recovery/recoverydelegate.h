// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/recovery/hooks.h"
#include "server/recovery/recoveryrecord.h"

namespace baton {

/// What a recovery asks of the code that began it. A function that is not set is not called.
struct FailoverQuestions {
    /// These functions are explained in PlanDelegate.
    std::function<Result<Plan>(const Lessons &lessons)> planAgain;
    std::function<Status()> stillStands;
    std::function<void()> passingNoReturn;
    std::function<void()> notPassed;
    std::function<void(const InstanceKey &)> keepClosed;
    /// Called with the successor before each stage that comes after its promotion.
    std::function<void(const InstanceKey &)> promoted;
    std::function<bool()> isEnding;
};

/// What a recovery adds to its plan: hooks that are told of the failure and of the successor, and an audit line for everything that
/// happens.
class RecoveryDelegate final : public PlanDelegate
{
public:
    /// `hooks` and `decisions` outlive it. `command`: what a person asked for, in the words of the command line.
    RecoveryDelegate(Recovery recovery, Finding finding, const HookRunner &hooks, DecisionLog &decisions,
                     const Clock &clock, FailoverQuestions questions = {}, QString command = {});

    /// Notes the successor, for the hooks that are told of it before its promotion.
    void choose(const Plan &plan) { m_chosen.takeSuccessorOf(plan); }
    Result<Plan> planAgain(const Lessons &lessons) override;
    Status stillStands() override;
    void passingNoReturn(const Plan &plan) override;
    void notPassed() override;
    void reached(const Execution &soFar) override;
    bool keepsClosed(const InstanceKey &successor) override;
    void promotedAt(const Coordinates &binlog) override;
    Status objectionTo(const Step &step) override;
    Status runHooks(const Step &step) override { return runHooksWithin(step, {}); }
    /// `failures` gets a text for each hook that has failed.
    Status runHooksWithin(const Step &step, const HookPatience &patience, QStringList *failures = nullptr);
    Status fetchFromLogs(const Step &step, const Coordinates &from, Duration left) override;
    bool isEnding() const override { return m_questions.isEnding && m_questions.isEnding(); }
    void note(const QString &message) override;

private:
    Recovery m_recovery;
    Recovery m_chosen = m_recovery; ///< with the successor that the latest plan has
    const Finding m_finding;
    const HookRunner &m_hooks;
    DecisionLog &m_decisions;
    const Clock &m_clock;
    const FailoverQuestions m_questions;
    const QString m_command;
};

} // namespace baton
