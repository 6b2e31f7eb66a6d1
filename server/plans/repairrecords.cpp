// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/plans/repairrecords.h"

#include "server/store/tables/serverrecordtable.h"

namespace baton {

using namespace Qt::StringLiterals;

Result<PendingRepair> pendingRepairOf(PlanLog &plans, const InstanceKey &server)
{
    BATON_TRY(stored, plans.recordOf(server));
    const std::optional<PendingRepair> &repair = stored.record.repair;
    if (!repair)
        return Error{ErrorCode::NotFound, u"%1 needs no repair"_s.arg(server.toString())};
    BATON_TRY(later, plans.stepsDoneSince(server, repair->since));
    return withoutOverridden(*repair, later);
}

Status RepairRecords::add(const Repairs &repairs) const
{
    constexpr int kAttempts = 20;
    for (int attempt = 1; !repairs.isEmpty() && plans.storesRepairs(); ++attempt) {
        QList<RecordChange> changes;
        for (const auto &[server, repair] : repairs.asKeyValueRange()) {
            BATON_TRY(stored, plans.recordOf(server));
            const Result<PendingRepair> earlier = pendingRepairOf(plans, server);
            if (!earlier.ok() && earlier.error().code != ErrorCode::NotFound)
                return earlier.error();
            changes << withRepair(stored, earlier.ok() ? combinedRepair(*earlier, repair) : repair);
        }
        Status done = changeRecords(decisions, originator, clock.wall(), changes);
        if (done.ok() || done.error().code != ErrorCode::Conflict || attempt == kAttempts)
            return done;
    }
    return Done{};
}

} // namespace baton
