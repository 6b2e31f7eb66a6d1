// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/plans/planrunner.h"
#include "server/usecases/changeparts.h"

namespace baton {

/// The policy without rebuild hooks, if they are not for this server.
Policy withRebuildMethod(Policy policy, const HookRunner &hooks, const ServerPtr &server);

/// For the preview of a rebuild: whether the transactions that it deletes will be saved. Empty for other plans, and if there are none.
void addSavingForecast(const ChangeParts &parts, ServerJobs &jobs, Plan &plan, const Policy &policy);

/// What a change that replaces no master needs while it runs: the hooks after take-master, and for a rebuild its hooks and the saving of
/// the transactions that it deletes.
class ChangeDelegate final : public PlanDelegate
{
public:
    ChangeDelegate(const ChangeParts &parts, const Plan &plan, ServerJobs &jobs, const Policy &policy,
                   const std::atomic<bool> &stopping)
        : m_parts(parts)
        , m_plan(plan)
        , m_jobs(jobs)
        , m_policy(policy)
        , m_stopping(stopping)
    {
    }
    Status stillStands() override;
    void reached(const Execution &execution) override;
    Status runHooks(const Step &step) override;
    bool isEnding() const override { return m_stopping; }

    /// A sentence for the result: where the transactions were saved, or why they were not. Empty if there were none.
    const QString &savingResult() const { return m_savingResult; }
    /// Adds what a failed hook has printed, for the person who ordered the change. It may hold secrets, so it must go into no record.
    Status withHookOutput(const Status &result) const;
    /// Tags the server of a clone that has failed after it began to delete the data.
    void markBrokenClone(const QString &uid, const Execution &execution);

private:
    void letHooksWrite(const InstanceKey &server);
    Status rebuild(const Step &step, const InstanceKey &successor, const HookRunner::Note &tell);
    Status runRebuildHooks(const Step &step, const InstanceKey &successor, const HookRunner::Note &tell);

    const ChangeParts &m_parts;
    const Plan &m_plan;
    ServerJobs &m_jobs;
    const Policy &m_policy;
    const std::atomic<bool> &m_stopping;
    QString m_savingResult;
    QString m_failedHookOutput;
};

} // namespace baton
