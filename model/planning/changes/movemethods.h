// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

namespace baton {

/// Which methods a command allows.
enum class MethodsAllowed {
    Any,
    GtidOnly, ///< a replica that has GTIDs but uses coordinates changes to GTID
    PseudoGtidOnly,
    SameLogToo, ///< a person says that the binary logs are the same (repoint)
};

struct MethodChoice {
    MoveMethod method = MoveMethod::None; ///< None: there is no way
    QList<MethodNotChosen> others;
    /// All reasons why there is no way; empty when there is one.
    Phrase obstacle() const;
};

/// How `replica` could be moved below `master` at once. By coordinates that is only possible to its master's master, or below a sibling.
MethodChoice chooseMethod(const FleetSnapshot &fleet, const Server &replica, const Server &master, const Policy &policy,
                          MethodsAllowed allowed = MethodsAllowed::Any);

/// Whether `replica` may be moved below `master` at all, however; the error names what is in the way.
Status mayMoveBelow(const FleetSnapshot &fleet, const Server &replica, const Server &master, const Policy &policy);

/// Whether it is known from where a server without a master has to replicate below `master`: by GTID, or because `master` is its own
/// read-only replica and has written nothing else. The error names the remedy.
Status knowsItsPlace(const Instance &server, const Instance &master);

/// Whether it answers, as it must to be changed or followed.
Status answersNow(const Server &server);

} // namespace baton
