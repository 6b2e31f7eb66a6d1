// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/recovery/recoverydelegate.h"

namespace baton {

/// A registered failover: what it replaces and why, and what it has to ask on its way. What it refers to outlives it.
struct Failover {
    Recovery recovery;
    Finding finding;
    const Plan &forecast;
    const Policy &policy;
    const HookRunner &hooks;
    QString command{}; ///< what an operator asked for, in the words of the command line; empty for Baton's own decision
    /// These functions are explained in PlanDelegate. An end of Baton before the point of no return takes everything back.
    std::function<Result<Plan>(const Lessons &)> planAgain{};
    std::function<Status()> stillStands{};
    std::function<bool()> isEnding{};
    /// For an old master that lives: stillStands() has called `demoted` for it, and nothing writes there any more.
    bool isClosedBefore = false;
    /// Called with `true` for a server that must not take writes from now on, such as the old master when the point of no return is
    /// passed; with `false` when it may after all. May be null.
    std::function<void(const InstanceKey &, bool)> demoted{};
    /// Called with the successor: it may die before anything else shows that it is the master. May be null.
    std::function<void(const InstanceKey &)> promoted{};
    /// Called with the old master before stillStands(); returns when proxies no longer send clients there. May be null.
    std::function<void(const InstanceKey &)> awaitWithdrawal{};
};

/// Carries a failover out, whether Baton decided it or an operator. Notes in the record what is left for operators to do; commits that
/// hang on the new master also count as an error. The record's end is the caller's.
Execution runFailover(const PlanRecords &records, ServerJobs &jobs, const Failover &failover);

/// Notes what is wrong on a new master: scheduled events that are off, commits that hang. The latter count as an error, too.
void lookAtSuccessor(ServerJobs &jobs, PlanDelegate &delegate, const Policy &policy, Execution &execution);

} // namespace baton
