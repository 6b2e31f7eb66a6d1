// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/history/unacknowledged.h"

#include "model/planning/failedhooks.h"
#include "model/planning/switchover/hooksnotundone.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/recoveries/recoveryquestions.h"

namespace baton {

Result<UnacknowledgedRecovery> UnacknowledgedRecoveries::read(const Recovery &recovery)
{
    if (!recovery.successful)
        return UnacknowledgedRecovery{
            recovery.oldMaster, recovery.oldMaster, recovery.clusterAlias, 0, {}, hooksNotUndoneIn(recovery.errors)};
    if (m_settled.contains(recovery.uid))
        return m_settled.value(recovery.uid);
    const Result<Plan> plan = PlanTable(m_database).plan(recovery.uid);
    if (!plan.ok() && plan.error().code == ErrorCode::Storage)
        return plan.error();
    UnacknowledgedRecovery found{recovery.oldMaster, recovery.successor, recovery.clusterAlias,
                                 plan.ok() ? plan->knownLoss : 0};
    BATON_TRY(log, RecoveryTable(m_database).auditLines(recovery.uid));
    for (const FailedHook &hook : failedHooks(log))
        found.failedHooks << hook.text;
    for (const RecoveryAuditLine &line : log) {
        if (line.message.startsWith(kSavedTransactionsNote))
            found.savedIn = line.message.mid(kSavedTransactionsNote.size());
    }
    return found;
}

Result<QList<UnacknowledgedRecovery>> UnacknowledgedRecoveries::all(Wall now)
{
    constexpr Duration kHooksMayRun = std::chrono::hours(1);
    BATON_TRY(recoveries, RecoveryQuestions(m_database).unacknowledged());
    const std::lock_guard lock(m_mutex);
    QHash<QString, UnacknowledgedRecovery> settled;
    QList<UnacknowledgedRecovery> faulty;
    for (const Recovery &recovery : std::as_const(recoveries)) {
        BATON_TRY(one, read(recovery));
        if (recovery.end != Wall{} && recovery.end + kHooksMayRun < now && one.lostTransactions == 0)
            settled.insert(recovery.uid, one);
        if (one.lostTransactions != 0 || !one.failedHooks.isEmpty() || !one.hooksNotUndone.isEmpty())
            faulty << one;
    }
    m_settled = settled;
    return faulty;
}

} // namespace baton
