// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/publishing/notices.h"
#include "server/plans/planclaims.h"
#include "server/plans/serverclaims.h"
#include "server/recovery/hooks.h"
#include "server/steps/serverjobs.h"
#include "server/store/tables/audittable.h"
#include "server/store/tables/requesttable.h"

namespace baton {

class TrafficControl;

/// What TopologyChanges works with; everything outlives it.
struct ChangeParts {
    const Clock &clock;
    WorkerPool &pool; ///< for work on servers
    PlanTable &plans;
    RequestTable &requests;
    PlanClaims &claims;
    ServerClaims serverClaims;
    AuditTable &audit;
    DecisionLog &decisions;
    EventSink &events;
    const HookRunner &hooks;
    QString nodeHost, nodeToken;
    std::function<FleetPtr()> fleet; ///< as it is known; any thread
    /// Looks at these servers again, and returns when their present state is known.
    std::function<void(const QList<InstanceKey> &)> lookAgain;
    /// Called with true when a server must not take writes, above all a master that is being replaced and may come back; with false
    /// when it may after all. Null where the process ends too soon to watch over that: the service finds the server in the record.
    std::function<void(const InstanceKey &, bool)> demoted;
    /// Called with a server that has just taken over: it may die before anything else shows that it is the master. Null as above.
    std::function<void(const InstanceKey &)> promoted{};
    ServerJobs::Connect connect = ServerJobs::connectLink;      ///< to the servers
    std::function<void(const InstanceKey &)> awaitWithdrawal{}; ///< see Failover
    TrafficControl *traffic = nullptr;                          ///< null in a process that does not publish masters
    std::function<void(const Notice &)> tell{};                 ///< to the webhooks; null in a process without them
};

} // namespace baton
