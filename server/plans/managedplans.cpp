// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a runner does differently under a durability policy.
#include "model/planning/changes/rebuilding.h"
#include "server/core/log.h"
#include "server/plans/planrunner.h"

namespace baton {

using namespace Qt::StringLiterals;

/// Comes first in a rollback. Otherwise both servers could have the record of a master.
bool PlanRunner::withdrawMasterChange(const QList<StepRecord> &done)
{
    if (std::ranges::none_of(done,
                             [](const StepRecord &one) { return one.step.kind == StepKind::RecordAcknowledgers; }))
        return true;
    const Status withdrawn = durability().withdrawMasterChange(m_result.plan);
    if (withdrawn.ok())
        return true;
    m_handedOver = true;
    m_result.errors.append(
        u"nothing was rolled back: %1; the leader does it when the backend is back"_s.arg(withdrawn.error().message));
    logError(m_result.errors.last());
    return false;
}

DurabilityGuard PlanRunner::guardOfUndo(const Step &undone) const
{
    if (m_result.plan.managedMasters.isEmpty())
        return {};
    return [records = durability(), uid = m_uid, plan = m_result.plan, undone](const Instance &target) -> Result<bool> {
        // Asked while this session has the server's lock: a later owner of the plan ends the session before it relies on the server.
        if (const Status ours = records.plans.stillOurs(uid); !ours.ok() && ours.error().code == ErrorCode::Forbidden)
            return ours.error();
        // While its copy was tried, the server may have left the record, and its master may have been replaced.
        if (plan.order.command == kRebuildCommand && undone.kind == StepKind::DetachMasterHost) {
            Step attach = undone;
            attach.kind = StepKind::Attach;
            attach.other = plan.moves.first().from;
            BATON_CHECK(records.prepare(plan, attach, target, false));
        }
        return records.needsSemiSync(target.key);
    };
}

} // namespace baton
