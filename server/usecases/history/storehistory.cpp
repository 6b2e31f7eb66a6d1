// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/history/storehistory.h"

#include "model/planning/failedhooks.h"

namespace baton {

Result<RecoveryDossier> StoreRecoveryHistory::dossier(const QString &uid)
{
    RecoveryFilter filter;
    filter.uid = uid;
    BATON_TRY(recoveries, m_recoveries.list(filter));
    if (recoveries.isEmpty())
        return Error{ErrorCode::NotFound, QStringLiteral("No recovery has the uid %1.").arg(uid)};
    RecoveryDossier dossier{recoveries.first(), std::nullopt, {}, {}};
    auto plan = m_plans.plan(uid);
    if (plan.ok())
        dossier.plan = std::move(plan).value();
    else if (plan.error().code != ErrorCode::NotFound)
        return plan.error();
    BATON_TRY(steps, m_plans.steps(uid));
    BATON_TRY(lines, m_recoveries.auditLines(uid));
    dossier.steps = withFailedHooks(std::move(steps), lines);
    dossier.audit = std::move(lines);
    return dossier;
}

} // namespace baton
