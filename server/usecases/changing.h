// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/mailbox.h"
#include "server/usecases/masterreplacement.h"
#include "server/usecases/ports.h"

#include <condition_variable>

namespace baton {

/// Changes topologies on request: plans on the present state of the servers, keeps other changes away from them, and carries the
/// plan out. Every function blocks; any thread.
class TopologyChanges final : public ChangesByHand
{
public:
    TopologyChanges(ChangeParts parts, const LinkOptions &link, const Policy &policy);
    /// For changes that begin from now on. One thread at a time.
    void reconfigure(const LinkOptions &link);
    void reconfigure(const Policy &policy);

    Result<Plan> preview(const ChangeOrder &order) override;
    ChangeEnd carryOut(const ChangeOrder &order, const QString &confirmed = {},
                       const ChangeRequest &request = {}) override;
    /// For Baton's own orders. Planning can take seconds, so `isAdmitted` is asked just before the first step.
    ChangeEnd carryOutIf(const ChangeOrder &order, const std::function<bool()> &isAdmitted);
    ChangeEnd toldAgain(const ChangeRequest &request, const Error &why) override;
    Result<InstanceKey> successorOf(const InstanceKey &master, const Error &why) override;
    /// Accepts nothing more, and returns when the running changes have ended. Its ChangeParts must work until then.
    void stop();

private:
    struct Settings {
        LinkOptions link;
        Policy policy;
    };
    Result<Plan> planFor(const FleetSnapshot &fleet, const ChangeOrder &order, const Policy &policy);
    Result<Plan> planNow(ServerJobs &jobs, const ChangeOrder &order, const Policy &policy);
    std::optional<ChangeEnd> earlierEnd(const ChangeRequest &request);
    Result<ChangeEnd> awaitEnd(const QString &uid, Duration longest = std::chrono::minutes(10));
    ChangeEnd unlessStopping(const std::function<ChangeEnd()> &change);
    ChangeEnd planAndRun(const ChangeOrder &order, const QString &confirmed, const ChangeRequest &request,
                         const std::function<bool()> &isAdmitted);
    ChangeEnd run(ServerJobs &jobs, PlanClaim &claim, const QString &uid, const Plan &plan, const Policy &policy,
                  bool isConfirmed);
    void close(const QString &uid, const TakeoverEnd &end);
    Status noteNamedMaster(ServerJobs &jobs, const InstanceKey &server, const Policy &policy);
    void record(const ChangeEnd &end);

    const ChangeParts m_parts;
    Published<Settings> m_settings;
    std::atomic<bool> m_stopping{false};
    std::mutex m_mutex;
    std::condition_variable m_ended;
    int m_running = 0; ///< changes under way; guarded by m_mutex
};

} // namespace baton
