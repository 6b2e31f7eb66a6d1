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

/// Before a rebuild by hooks changes anything: their trial for the server and its donor. Passes for other plans, and for hooks without a
/// trial. Only a person's order gets the hook's output, which may hold secrets.
Status tryRebuildHooks(const HookRunner &hooks, const Plan &plan, const QString &nodeHost,
                       const std::atomic<bool> &stopping);

/// What a change that replaces no master needs while it runs: the hooks after take-master, and for a rebuild its hooks, its tag and the
/// saving of the transactions that it deletes.
class ChangeDelegate final : public PlanDelegate
{
public:
    ChangeDelegate(const ChangeParts &parts, QString uid, const Plan &plan, ServerJobs &jobs, const Policy &policy,
                   const std::atomic<bool> &stopping)
        : m_parts(parts)
        , m_uid(std::move(uid))
        , m_plan(plan)
        , m_jobs(jobs)
        , m_policy(policy)
        , m_stopping(stopping)
    {
    }
    ~ChangeDelegate() override { m_parts.claims.noteRebuildHooks(m_uid, std::nullopt); }
    Status stillStands() override;
    void reached(const Execution &execution) override;
    Status runHooks(const Step &step) override;
    bool isEnding() const override { return m_stopping; }

    /// A sentence for the result: where the transactions were saved, or why they were not. Empty if there were none.
    const QString &savingResult() const { return m_savingResult; }
    /// Adds what a failed hook has printed, for the person who ordered the change. It may hold secrets, so it must go into no record.
    Status withHookOutput(const Status &result) const;
    /// Gives the server its former tag back, if the rebuild has ended before it changed any data.
    void restoreTag(const Execution &execution);

private:
    Status saveOwnTransactions();
    void noteInFailover(const QString &file);
    Status tagAsUnfinished();
    /// Sets the tag baton-skipped of the server that is rebuilt, or removes it.
    Outcome storeTag(const std::optional<QString> &value);
    void letHooksWrite(const InstanceKey &server);
    Status rebuild(const Step &step, const InstanceKey &successor, const HookRunner::Note &tell);
    Status runRebuildHooks(const Step &step, const InstanceKey &successor, const HookRunner::Note &tell);

    const ChangeParts &m_parts;
    const QString m_uid;
    const Plan &m_plan;
    ServerJobs &m_jobs;
    const Policy &m_policy;
    const std::atomic<bool> &m_stopping;
    QString m_savingResult;
    QString m_failedHookOutput;
    bool m_hasTagged = false;
    std::optional<QString> m_formerTag;
};

} // namespace baton
