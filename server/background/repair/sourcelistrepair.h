// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "model/topology/policy.h"
#include "server/background/jobcontext.h"
#include "server/background/repair/attempts.h"
#include "server/core/mailbox.h"
#include "server/plans/serverclaims.h"
#include "server/usecases/admitting.h"

namespace baton {

/// Replicas with SOURCE_CONNECTION_AUTO_FAILOVER may choose each other when their master dies. That leaves a read-only replication loop, and
/// a dead master without candidates. This points them back to that master, so that the usual failover can decide.
/// A replica that chose the later successor is no part of the failover, so its list is switched off here.
class SourceListRepair
{
public:
    struct Callbacks {
        std::function<FleetPtr()> fleet;
        /// Returns when the fleet shows these servers as they are now.
        std::function<void(const QList<InstanceKey> &)> awaitSeen;
    };
    SourceListRepair(const Clock &clock, WorkerPool &work, ServerClaims claims, Callbacks callbacks,
                     const JobSettings &settings, const Policy &policy);
    /// Once a second.
    void tick(const Admit &admit);
    /// From the next tick on. Any thread.
    void reconfigure(const JobSettings &settings)
    {
        m_context.set(std::make_shared<const JobContext>(m_clock, m_work, settings));
    }
    void reconfigure(const Policy &policy) { m_policy.set(std::make_shared<const Policy>(policy)); }
    /// Waits for what is under way.
    void stop() { m_attempts.stop(); }

private:
    QList<InstanceKey> deadMasters(const FleetSnapshot &fleet, const Admit &admit) const;
    void keepAwayFrom(const std::shared_ptr<const JobContext> &context, const FleetPtr &fleet,
                      const ServerPtr &replaced, const Admit &admit);
    Status dissolve(ServerJobs &jobs, const FleetSnapshot &fleet, const Cluster &loop,
                    const QList<InstanceKey> &dead) const;
    Status pointBack(ServerJobs &jobs, const QList<InstanceKey> &replicas, const InstanceKey &master) const;

    const Clock &m_clock;
    WorkerPool &m_work;
    const ServerClaims m_claims;
    const Callbacks m_callbacks;
    Published<JobContext> m_context;
    Published<Policy> m_policy;
    Attempts m_attempts; ///< last: they use everything above
};

} // namespace baton
