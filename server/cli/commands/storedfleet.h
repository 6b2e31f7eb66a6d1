// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/readiness/protection.h"
#include "model/topology/fleet.h"
#include "model/topology/policy.h"

namespace baton {

class Database;
struct Settings;
struct StandingDecisions;

/// The fleet as the store has it, at one instant: for a node that does not probe.
struct StoredFleet {
    FleetPtr fleet;
    Mono now; ///< the instant all observations are relative to; of no use outside this value
    Wall wallNow;
};

/// Places the servers in their trees; marks, aliases and domains are given with them.
StoredFleet assembleFleet(QList<Server> servers, const StandingDecisions &decisions, Wall wallNow,
                          QHash<InstanceKey, InstanceKey> addresses = {});

/// Opens a backend that exists, and leaves its schema as it is.
Result<std::unique_ptr<Database>> openBackendToRead(const Settings &settings);

/// Reads servers and decisions from the store.
Result<StoredFleet> loadFleet(Database &database, Wall wallNow);

/// The protection of the stored clusters as the leader has noted it, or as it is without a leader. By cluster name.
Result<QHash<QString, Protection>> loadProtection(Database &database, const StoredFleet &stored, const Policy &policy);

} // namespace baton
