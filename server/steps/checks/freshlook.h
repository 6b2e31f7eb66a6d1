// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "server/mysql/logs/logcoverage.h"
#include "server/steps/serverjobs.h"

#include <QSet>

namespace baton {

/// What a server said, and when.
struct Look {
    ProbeResult result;
    AttemptTimes times;
    LogCoverage logs; ///< empty where it was not asked for, or not told in time
};

/// Asks all of them in parallel for their present state and for what their binary logs hold.
/// The answers have the order of `servers`. Blocks, for 1.2 s at most.
std::vector<Result<Look>> lookAtLogsToo(ServerJobs &jobs, const QList<ServerPtr> &servers);

/// `before`, updated by `look`. An incomplete answer counts as none, because old values would
/// fill its gaps. `now`: when a server that did not answer was given up.
Server seenWhole(const Server &before, const Result<Look> &look, Mono now);

/// Asks these servers, and every master above them, for their present state, and puts the answers into `fleet`. Servers in
/// `asked` are skipped; those asked now are added to it. Blocks; a server that does not answer within a second counts as hanging.
void lookAt(ServerJobs &jobs, QList<InstanceKey> keys, FleetSnapshot &fleet, QSet<InstanceKey> &asked);

} // namespace baton
