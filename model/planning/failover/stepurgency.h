// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"

namespace baton {

/// What a step may do about an SQL thread that holds it up. The defaults are those of every plan but a master's failover.
struct StepUrgency {
    enum class When {
        Never,
        IfItAcknowledges, ///< the target is a semi-sync replica
        IfCommitsWait,    ///< it is one, and `Step::other` has too few
        Always,
    };
    When endsBlockers = When::Never;   ///< sessions that hold a lock for which the SQL thread waits
    When outlastsBudget = When::Never; ///< while the SQL thread is working
    friend bool operator==(const StepUrgency &, const StepUrgency &) = default;
};

/// `isPromoted`: the plan has passed its point of no return.
StepUrgency urgencyOf(const Plan &plan, const Step &step, bool isPromoted);

} // namespace baton
