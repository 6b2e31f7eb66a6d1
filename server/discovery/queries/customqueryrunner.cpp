// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/queries/customqueryrunner.h"

namespace baton {

namespace {

constexpr int kThreads = 32;

} // namespace

CustomQueryRunner::CustomQueryRunner(const Clock &clock, CustomQueryOptions options, Tell tell)
    : m_clock(clock)
    , m_tell(std::move(tell))
    , m_options(std::move(options))
    , m_pool(kThreads)
{
}

CustomQueryRunner::~CustomQueryRunner()
{
    stop();
}

void CustomQueryRunner::reconfigure(CustomQueryOptions options)
{
    const std::lock_guard lock(m_mutex);
    const bool relink = !(options.link == m_options.link);
    const bool forget = relink || !(options.queries == m_options.queries);
    m_options = std::move(options);
    if (forget) // a thread that uses one finishes with it
        m_seats.clear();
}

void CustomQueryRunner::stop()
{
    {
        const std::lock_guard lock(m_mutex);
        m_options.queries = {};
        for (const auto &job : std::as_const(m_seats)) {
            if (job->busy)
                job->breaker->breakNow();
        }
    }
    m_pool.stop();
}

void CustomQueryRunner::tick(const FleetPtr &fleet, Mono, Mono now)
{
    const std::lock_guard lock(m_mutex);
    if (!m_options.queries.any())
        return;
    CustomQueries withoutLag = m_options.queries;
    withoutLag.lag.clear();
    const auto isAsked = [asksAll = withoutLag.any()](const ServerPtr &server) {
        return (asksAll || server->observation.asksLagApart) && !server->instance.isBinlogServer();
    };
    for (const ServerPtr &server : fleet->servers) {
        if (!server->observation.valid() || !isAsked(server))
            continue;
        std::shared_ptr<ServerJob> &job = m_seats[server->key()];
        if (!job) {
            job = std::make_shared<ServerJob>();
            job->link = std::make_unique<Link>(server->key(), m_options.link);
            job->breaker = job->link->breaker();
        }
        if (job->busy || now < job->due)
            continue;
        job->busy = true;
        job->due = now + m_options.interval;
        const CustomQueries &queries = server->observation.asksLagApart ? m_options.queries : withoutLag;
        m_pool.post(
            [this, server, held = job, queries, limits = m_options.limits] { ask(server, held, queries, limits); });
    }
    m_seats.removeIf([&](const auto &entry) {
        const ServerPtr server = fleet->servers.value(entry.key());
        return !entry.value()->busy && (!server || !isAsked(server));
    });
}

void CustomQueryRunner::ask(const ServerPtr &server, const std::shared_ptr<ServerJob> &job,
                            const CustomQueries &queries, const CustomQueryLimits &limits)
{
    const bool isRoot = server->depth == 0 || server->isCoMaster;
    job->link->lease();
    const CustomQueryResults results =
        askCustomQueries(*job->link, queries, limits, server->instance, isRoot, job->memory, m_clock);
    m_tell(server->key(), results);
    const std::lock_guard lock(m_mutex);
    job->busy = false;
}

} // namespace baton
