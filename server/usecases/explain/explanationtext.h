// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/assessment/explaining.h"
#include "server/store/recoveries/analysistable.h"
#include "server/store/tables/audittable.h"
#include "server/usecases/clusters.h"

namespace baton {

/// What the record says of a server or a cluster; each list is limited, and has the newest first.
struct StandingHistory : OpenItems {
    QList<Recovery> recoveries; ///< in which it failed or was promoted
    QList<AnalysisChange> analyses;
    QList<AuditEntry> audit;
    Wall appliedNothingSince{}; ///< of a replica that does not replicate; Wall{}: not known
};

/// The most urgent problems in one line, or that there is none.
QString summaryText(const Explanation &explanation, const Assessment &assessment);

/// `DeadMaster, promoted db2:3306, 1 lost` and what went wrong.
QString outcomeText(const Recovery &recovery);
/// All of it for a person to read, in lines that each end with a line feed. `now` is the instant of the observations.
QString explanationText(const Explanation &explanation, const StandingHistory &history, Mono now);

} // namespace baton
