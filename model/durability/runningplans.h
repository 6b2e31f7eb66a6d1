// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/recovery.h"

#include <QSet>

namespace baton {

/// An open plan of any process.
struct RunningPlan {
    QString uid;
    Plan plan;
    QList<StepRecord> steps{}; ///< only read for a rebuild, and for a plan with a successor
};

/// What the open plans may still do, as far as it concerns the durability policy of one master.
struct PlanActivity {
    /// The servers that a step or a rollback may still change. After a promotion there is no rollback.
    QSet<InstanceKey> busy{};
    bool isBeforePromotion = false;  ///< a plan is about to replace the master, or to promote it
    bool isMasterChangeOpen = false; ///< also after the promotion, until that plan has ended

    bool mayChange(const InstanceKey &master) const { return isBeforePromotion || busy.contains(master); }
};

PlanActivity activityOf(const QList<RunningPlan> &plans, const InstanceKey &master);

/// The servers that a rebuild is copying or verifying right now. It has not attached them yet.
QSet<InstanceKey> serversBeingCopied(const QList<RunningPlan> &plans);

} // namespace baton
