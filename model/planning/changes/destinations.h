// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

namespace baton {

/// Whether a server could be put below another one, and the order that does it.
struct PossibleMaster {
    InstanceKey key;
    MoveMethod method = MoveMethod::None; ///< None: it cannot
    Phrase why;                           ///< why not
    ChangeOrder order{};                  ///< set when it can
};

/// Judges every other server of the cluster as a new master for `server`, or for all its replicas together, on what is known of them. For
/// the cluster's master, which `server` replicates from already, the order is to take over from it. A replaced master is
/// also judged for following its successor.
QList<PossibleMaster> destinationsOf(const FleetSnapshot &fleet, const InstanceKey &server, bool itsReplicas,
                                     const Policy &policy);

} // namespace baton
