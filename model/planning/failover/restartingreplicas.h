// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"

// A master that dies while a rolling restart has taken one of its replicas down.

namespace baton {

/// How long a failover waits for LastCommit::awaited, from the master's failure.
constexpr Duration kRestartingReplicaWait = 1min;

/// The tag of a replica that missed a failover because Baton had taken it down, or under a durability policy.
/// Baton moves it below the new master when it is back. The value is the replaced master.
constexpr QStringView kMissedFailoverTag = u"baton-missed-failover";

/// Whether it is down while a job restarts it, or after a drain.
bool isDownForRestart(const Server &replica);

/// Whether it has that tag, and still replicates from the master that it names.
bool hasMissedFailover(const Server &replica);

} // namespace baton
