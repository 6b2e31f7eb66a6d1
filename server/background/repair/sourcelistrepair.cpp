// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/sourcelistrepair.h"

#include "model/gtid/transactions.h"
#include "model/planning/changes/rejoining.h"
#include "model/readiness/readiness.h"
#include "server/core/log.h"
#include "server/steps/replication/sourcelist.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr Duration kLoopBudget = 5s;

bool isReadOnlyLoop(const Cluster &cluster)
{
    const auto fits = [](const ServerPtr &one) {
        return one->observation.valid() && one->instance.readOnly && !one->marks.inMaintenance
            && one->instance.replication.gtidUse == GtidUse::MySql;
    };
    return std::any_of(cluster.servers.cbegin(), cluster.servers.cend(),
                       [](const ServerPtr &one) { return one->isCoMaster; })
        && std::all_of(cluster.servers.cbegin(), cluster.servers.cend(), fits);
}

/// The list of a replica that may be pointed elsewhere now: that deletes its relay log.
Result<QList<InstanceKey>> listOfIdleReplica(ServerJob &job)
{
    BATON_CHECK(job.look());
    BATON_TRY(sources, sourceListOf(job.link, job.instance));
    if (!sources.isEmpty() && !(job.instance.readOnly && job.instance.replicaRunning() && hasAppliedAll(job.instance)))
        return Error{ErrorCode::Conflict,
                     u"%1 is writable, stopped, or has not applied its relay log"_s.arg(job.instance.key.toString())};
    return sources;
}

Claim sourceListClaim(const InstanceKey &server)
{
    return {server, ClaimKind::SourceListRepair, u"the repair of source lists"_s};
}

Status pointBackStopped(ServerJobs &jobs, const InstanceKey &replica, const InstanceKey &master)
{
    logWarning(u"%1 left its dead master %2 for a replication loop; pointing it back"_s.arg(replica.toString(),
                                                                                            master.toString()));
    return jobs.with<Done>(replica, kLoopBudget, [master, &clock = jobs.clock()](ServerJob &job) -> Status {
        BATON_CHECK(job.lookWithLock());
        return pointWithoutSourceList(job, {master, Threads::None}, clock, {clock.now() + kLoopBudget}).status;
    });
}

Status startBothThreads(ServerJob &job)
{
    BATON_CHECK(job.lookWithLock());
    return job.link.execute(wordsFor(job.instance).startReplication());
}

Result<bool> listNames(ServerJob &job, const FleetSnapshot &fleet, const InstanceKey &source)
{
    BATON_CHECK(job.look());
    BATON_TRY(sources, sourceListOf(job.link, job.instance));
    return std::ranges::any_of(std::as_const(sources),
                               [&](const InstanceKey &one) { return fleet.keyOf(one) == source; });
}

Status endListThatNames(ServerJob &job, const FleetSnapshot &fleet, const Instance &replaced)
{
    BATON_TRY(isNamed, listNames(job, fleet, replaced.key));
    if (!isNamed)
        return Done{};
    const GtidSet received = GtidSet::parse(job.instance.replication.retrievedGtid).valueOr({});
    if (!job.instance.replicaRunning() || !hasApplied(job.instance, received.onlyUuid(replaced.serverUuid).toString()))
        return Error{ErrorCode::Conflict, u"it is stopped, or has not applied all that it received from there"_s};
    const Status off = endSourceList(job, {}).status;
    const Status started = startBothThreads(job);
    return off.ok() ? started : off;
}

/// Claims the server only if its list has to be ended, since this runs every few seconds while the old master is lost.
Status keepListAway(ServerJobs &jobs, const ServerClaims &claims, const InstanceKey &server, const FleetPtr &fleet,
                    const ServerPtr &replaced)
{
    const Result<bool> isNamed = jobs.with<bool>(
        server, kLoopBudget, [fleet, replaced](ServerJob &job) { return listNames(job, *fleet, replaced->key()); });
    if (!isNamed.ok())
        return isNamed.error();
    if (!*isNamed)
        return Done{};
    return claims.whileHolding({sourceListClaim(server)}, [&] {
        return jobs.with<Done>(server, kLoopBudget, [fleet, replaced](ServerJob &job) {
            return endListThatNames(job, *fleet, replaced->instance);
        });
    });
}

} // namespace

SourceListRepair::SourceListRepair(const Clock &clock, WorkerPool &work, ServerClaims claims, Callbacks callbacks,
                                   const JobSettings &settings, const Policy &policy)
    : m_clock(clock)
    , m_work(work)
    , m_claims(claims)
    , m_callbacks(std::move(callbacks))
    , m_context(std::make_shared<const JobContext>(clock, work, settings))
    , m_policy(std::make_shared<const Policy>(policy))
    , m_attempts(clock, 1, "source-lists")
{
}

void SourceListRepair::tick(const Admit &admit)
{
    const std::shared_ptr<const JobContext> context = m_context.get();
    const FleetPtr fleet = m_callbacks.fleet();
    for (const ClusterPtr &cluster : fleet->clusters) {
        if (const ServerPtr master = cluster->master(); master && isLostInRecovery(master->marks))
            keepAwayFrom(context, fleet, master, admit);
        if (!isReadOnlyLoop(*cluster))
            continue;
        const QList<InstanceKey> dead = deadMasters(*fleet, admit);
        if (dead.isEmpty())
            continue;
        m_attempts.begin(cluster->servers.first()->key(), [this, context, fleet, cluster, dead]() -> Attempts::End {
            const Status done = dissolve(context->jobs, *fleet, *cluster, dead);
            return {2s,
                    done.ok()
                        ? QString()
                        : u"Cannot end the replication loop of %1: %2"_s.arg(cluster->name, done.error().message)};
        });
    }
}

void SourceListRepair::keepAwayFrom(const std::shared_ptr<const JobContext> &context, const FleetPtr &fleet,
                                    const ServerPtr &replaced, const Admit &admit)
{
    const ServerPtr successor = successorOf(*fleet, replaced->key());
    const ClusterPtr cluster =
        successor && successor->observation.valid() ? fleet->clusters.value(successor->clusterName) : nullptr;
    for (const ServerPtr &server : cluster ? cluster->servers : QList<ServerPtr>()) {
        if (!server->observation.valid() || server->instance.replication.gtidUse != GtidUse::MySql
            || !admit(AutoAction::SourceListRemoval, server->key()))
            continue;
        m_attempts.begin(server->key(), [this, context, fleet, replaced, key = server->key()]() -> Attempts::End {
            const Status done = keepListAway(context->jobs, m_claims, key, fleet, replaced);
            return {10s,
                    done.ok() ? QString()
                              : u"Cannot make sure that no source list leads %1 back to %2: %3"_s.arg(
                                  key.toString(), replaced->key().toString(), done.error().message)};
        });
    }
}

/// Unreachable masters that have not been replaced, and that Baton may replace by itself.
QList<InstanceKey> SourceListRepair::deadMasters(const FleetSnapshot &fleet, const Admit &admit) const
{
    QList<InstanceKey> dead;
    for (const ClusterPtr &cluster : fleet.clusters) {
        const ServerPtr master = cluster->master();
        if (master && !master->observation.valid() && !master->instance.readOnly
            && hasAutomaticFailover(*cluster, *m_policy.get()) && admit(AutoAction::LoopRepair, master->key()))
            dead << master->key();
    }
    return dead;
}

Status SourceListRepair::dissolve(ServerJobs &jobs, const FleetSnapshot &fleet, const Cluster &loop,
                                  const QList<InstanceKey> &dead) const
{
    QHash<InstanceKey, QList<InstanceKey>> replicasOf;
    for (const ServerPtr &server : loop.servers) {
        BATON_TRY(sources, jobs.with<QList<InstanceKey>>(server->key(), kLoopBudget, listOfIdleReplica));
        for (const InstanceKey &source : std::as_const(sources)) {
            if (dead.contains(fleet.keyOf(source)))
                replicasOf[fleet.keyOf(source)] << server->key();
        }
    }
    if (replicasOf.isEmpty())
        return Done{};
    if (replicasOf.size() > 1)
        return Error{ErrorCode::Conflict,
                     u"its source lists name several dead masters; point the replicas to the right one"_s};
    const QList<InstanceKey> replicas = replicasOf.cbegin().value();
    QList<Claim> claims;
    for (const InstanceKey &replica : replicas)
        claims << sourceListClaim(replica);
    return m_claims.whileHolding(claims, [&] { return pointBack(jobs, replicas, replicasOf.cbegin().key()); });
}

Status SourceListRepair::pointBack(ServerJobs &jobs, const QList<InstanceKey> &replicas,
                                   const InstanceKey &master) const
{
    // A change may have moved one of them just before they were claimed.
    for (const InstanceKey &replica : replicas) {
        BATON_TRY(sources, jobs.with<QList<InstanceKey>>(replica, kLoopBudget, listOfIdleReplica));
        if (sources.isEmpty())
            return Error{ErrorCode::Conflict, u"%1 no longer has a source list"_s.arg(replica.toString())};
    }
    Status done = Done{};
    for (const InstanceKey &replica : replicas) {
        if (done.ok())
            done = m_claims.check(sourceListClaim(replica));
        if (done.ok())
            done = pointBackStopped(jobs, replica, master);
    }
    // The first IO thread that fails to connect starts the failover, which must know all candidates by then.
    m_callbacks.awaitSeen(replicas);
    for (const InstanceKey &replica : replicas) {
        // A failover may have taken it. A backend that is down is no reason to leave it stopped.
        Status started = m_claims.check(sourceListClaim(replica));
        if (started.ok() || started.error().code != ErrorCode::Conflict)
            started = jobs.with<Done>(replica, kLoopBudget, startBothThreads);
        done = done.ok() ? started : done;
    }
    return done;
}

} // namespace baton
