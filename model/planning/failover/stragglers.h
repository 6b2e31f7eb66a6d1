// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/topology/fleet.h"

namespace baton {

/// The new master for a replica that is still below a replaced one, because it was away during the failover or was moved there at that
/// moment, or that is cut off below an intermediate master that was lost with its master. Null for all other servers.
ServerPtr masterMissedBy(const FleetSnapshot &fleet, const Server &replica);

/// An error when `replica` has received transactions that `master` lacks: MySQL would let it replicate all the same, and their data would stay
/// different. Also an error when it `wasReplaced` as a master itself, and no GTIDs prove that it has nothing of its own since.
Status mayFollow(const Server &replica, const Server &master, bool wasReplaced);

} // namespace baton
