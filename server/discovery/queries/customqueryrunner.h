// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/workerpool.h"
#include "server/discovery/fleetlistener.h"
#include "server/discovery/queries/customqueries.h"
#include "server/mysql/connection/link.h"

#include <functional>
#include <mutex>

namespace baton {

struct CustomQueryOptions {
    LinkOptions link;
    CustomQueries queries;
    Duration interval = 5s; ///< InstancePollSeconds
    CustomQueryLimits limits;
};

/// Asks the custom queries of each server that answers, once per poll, on connections and threads of its own: whatever such a query does,
/// the probe that tells life from death does not wait for it. The lag query is asked here only where it cannot go along with the probe.
class CustomQueryRunner final : public FleetListener
{
public:
    using Tell = std::function<void(const InstanceKey &, const CustomQueryResults &)>;

    /// `tell` is called from its own threads.
    CustomQueryRunner(const Clock &clock, CustomQueryOptions options, Tell tell);
    ~CustomQueryRunner() override;

    void fleetChanged(const FleetPtr &, const QSet<QString> &, const QSet<QString> &, Mono, Mono) override {}
    /// Posts what is due; waits for nothing.
    void tick(const FleetPtr &fleet, Mono voidBefore, Mono now) override;
    /// Any thread; for what is asked from now on.
    void reconfigure(CustomQueryOptions options);
    /// What is under way is broken off.
    void stop();

private:
    struct ServerJob {
        std::unique_ptr<Link> link;
        std::shared_ptr<LinkBreaker> breaker;
        CustomQueryMemory memory;
        Mono due = kNever;
        bool busy = false;
    };
    void ask(const ServerPtr &server, const std::shared_ptr<ServerJob> &job, const CustomQueries &queries,
             const CustomQueryLimits &limits);

    const Clock &m_clock;
    const Tell m_tell;
    std::mutex m_mutex;
    CustomQueryOptions m_options;
    QHash<InstanceKey, std::shared_ptr<ServerJob>> m_seats; // shared with the thread that uses it
    WorkerPool m_pool;
};

} // namespace baton
