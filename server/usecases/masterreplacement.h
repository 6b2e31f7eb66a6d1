// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/recovery/takeoverrecord.h"
#include "server/usecases/changeparts.h"

namespace baton {

/// How a master's replacement ended.
struct TakeoverEnd {
    Execution execution;
    Recovery recovery{};      ///< as it is to be recorded
    QList<Decision> record{}; ///< the last one closes it, and its plan; empty when it never began
    RecoveryAnalysis analysis{};
};

/// The hooks that run for an order; none for recover-lite.
const HookRunner &hooksFor(const ChangeParts &parts, const ChangeOrder &order);

/// Runs the steps of a plan. Record and hooks of a takeover are the caller's.
Execution execute(const ChangeParts &parts, ServerJobs &jobs, const QString &uid, const Plan &plan,
                  const Policy &policy, PlanDelegate &delegate);

/// Carries out a plan that replaces a master on a person's request, whether the master lives or not, with its record and hooks.
/// Does nothing while another recovery is under way. When `stopping` is set before its point of no return, everything is taken back.
/// `isConfirmed`: a failover promotes the plan's successor, or no server. Blocks; any thread.
TakeoverEnd replaceMaster(const ChangeParts &parts, ServerJobs &jobs, const QString &uid, const Plan &plan,
                          const Policy &policy, const std::atomic<bool> &stopping, bool isConfirmed);

} // namespace baton
