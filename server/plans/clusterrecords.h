// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/membership/currentmaster.h"
#include "model/membership/recordupdates.h"
#include "server/core/clock.h"
#include "server/steps/serverjobs.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/recoveries/planlog.h"

namespace baton {

struct Policy;

/// Stores the changes of clusters' records that no plan makes. A value; any thread.
struct ClusterRecordWriter {
    PlanLog &plans;
    DecisionLog &decisions;
    const Clock &clock;
    QString originator;

    /// All or none, for updates of the kind Members. Conflict if a record is no longer the one that its update is based on.
    Status store(const RecordUpdates &updates) const;
    /// For the other kinds. It also stores the alias, the downtimes and the servers' records, as a failover does.
    Status changeMaster(const RecordUpdate &update, const FleetSnapshot &fleet, const Policy &policy) const;
};

/// Asks all members in parallel, for a second at most. `down` is known not to respond.
CurrentMaster askCurrentMaster(ServerJobs &jobs, const ClusterRecord &record, const InstanceKey &down = {});

/// checkMajority() for the recorded master, on fresh responses. The other members are asked only if it has restarted.
Status askForMajority(ServerJobs &jobs, const ClusterRecord &record, const ServerRecord &ofMaster);

} // namespace baton
