// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// What DurabilityKeeper does about servers that were masters under a policy, and about their replicas.
#include "model/membership/currentmaster.h"
#include "model/membership/memberidentity.h"
#include "server/background/repair/durabilitykeeper.h"
#include "server/background/repair/durabilityservers.h"
#include "server/core/log.h"
#include "server/mysql/dialect.h"
#include "server/steps/replication/stopping.h"
#include "server/steps/replication/tending.h"
#include "server/steps/replication/waitingsteps.h"

namespace baton {

using namespace Qt::StringLiterals;

/// A replica that returns connects to its old master. If that one is only cut off from Baton, its commits complete again.
void DurabilityKeeper::watchReplicasOfReplaced(const Cluster &cluster, const Server &master)
{
    for (const ServerPtr &replica : acknowledgersOfReplaced(cluster, master)) {
        if (currentMaster(cluster).mayHavePassedTo(master.key()) || isStranger(cluster, master))
            return;
        const InstanceKey key = replica->key();
        // Also one that is not connected yet: its move to the new master may fail.
        if (!replica->observation.valid()) {
            m_parts.watch.probeSoon({key});
        } else if (replica->instance.replication.ioThread != ThreadState::Stopped) {
            const QString id = cluster.record ? cluster.record->id : QString();
            m_attempts.begin(key, [this, key, source = master.key(), id]() -> Attempts::End {
                const Status done = stopAcknowledging(key, source, id);
                return {500ms,
                        done.ok() ? QString()
                                  : u"Cannot stop %1 from acknowledging for the replaced master %2: %3"_s.arg(
                                      key.toString(), source.toString(), done.error().message)};
            });
        }
    }
}

Status DurabilityKeeper::stopAcknowledging(const InstanceKey &replica, const InstanceKey &master,
                                           const QString &cluster)
{
    BATON_TRY(stored, m_parts.plans.recordOf(master));
    if (!stored.record.durability || !stored.record.durability->successor.isValid())
        return Done{};
    const StoppedLink link{master, stored.record.durability->successor, cluster};
    return onIdleReplica(replica, master, [this, replica, master, link](ServerJob &job) -> Status {
        const ThreadState ioThread = job.instance.replication.ioThread;
        BATON_CHECK(stopReceiver(job).status);
        if (ioThread != ThreadState::Stopped && !link.cluster.isEmpty()) {
            const std::lock_guard lock(m_mutex);
            m_stopped.insert(replica, link);
        }
        if (ioThread != ThreadState::Running)
            return Done{};
        logError(
            u"%1 was acknowledging for the replaced master %2, so its IO thread is stopped. Commits that %2 has completed meanwhile are not on the new master."_s
                .arg(replica.toString(), master.toString()));
        return Done{};
    });
}

/// In a cluster that is deployed again, the master may look like a replaced one until that one's successor responds too.
void DurabilityKeeper::startRedeployedReplicas(const FleetSnapshot &fleet)
{
    std::unique_lock guard(m_mutex);
    const QHash<InstanceKey, StoppedLink> stopped = m_stopped;
    guard.unlock();
    for (const auto &[key, link] : stopped.asKeyValueRange()) {
        const ClusterPtr cluster = fleet.clusterOf(link.source);
        if (cluster && (!cluster->record || cluster->record->id == link.cluster))
            continue;
        // A cluster that was forgotten gets a new record too, but the successor is then a master of its own.
        const bool isRedeployed = cluster && cluster->record->master == link.source && cluster->find(link.successor);
        m_attempts.begin(key, [this, key, source = link.source, isRedeployed]() -> Attempts::End {
            if (const Status done = isRedeployed ? startReceiving(key, source) : Done{}; !done.ok())
                return {1s, u"Cannot start the IO thread of %1 again: %2"_s.arg(key.toString(), done.error().message)};
            const std::lock_guard lock(m_mutex);
            m_stopped.remove(key);
            return {};
        });
    }
}

/// Leaves the replica alone if somebody has stopped its SQL thread too.
Status DurabilityKeeper::startReceiving(const InstanceKey &replica, const InstanceKey &master)
{
    return onIdleReplica(replica, master, [replica, master](ServerJob &job) -> Status {
        const Replication &link = job.instance.replication;
        if (link.ioThread != ThreadState::Stopped || link.sqlThread == ThreadState::Stopped)
            return Done{};
        BATON_CHECK(job.link.execute(wordsFor(job.instance).startReceiver()));
        logWarning(u"%2 is the master of a new cluster, so the IO thread of %1 is started again."_s.arg(
            replica.toString(), master.toString()));
        return Done{};
    });
}

/// A former master whose semi-sync was not switched off would wait for an acknowledgement of the first transaction that it applies.
void DurabilityKeeper::releaseLockedReplicas(const Cluster &cluster, const Server &master)
{
    for (const ServerPtr &replica : durabilityOf(master) ? cluster.replicasOf(master.key()) : QList<ServerPtr>()) {
        if (!replica->observation.valid() || !replica->instance.semiSync.lacksReplicas() || replica->isCoMaster)
            continue;
        m_attempts.begin(replica->key(), [this, key = replica->key(), source = master.key()]() -> Attempts::End {
            const Status done = onIdleReplica(key, source, [](ServerJob &job) {
                return job.instance.readOnly ? changeSemiSync(job, u"master off"_s).status : Status(Done{});
            });
            return {1s,
                    done.ok() ? QString()
                              : u"Cannot switch off the master side of semi-sync on %1: %2"_s.arg(
                                  key.toString(), done.error().message)};
        });
    }
}

/// Runs `work` with the replica's lock, if it still replicates from that master, and no plan is changing it or replacing the master.
Status DurabilityKeeper::onIdleReplica(const InstanceKey &replica, const InstanceKey &master,
                                       const std::function<Status(ServerJob &)> &work)
{
    BATON_TRY(plans, m_parts.plans.runningPlans());
    const PlanActivity activity = activityOf(plans, master);
    // A hook may start its copy as a replica, and go on for a long time.
    if (activity.isBeforePromotion || (activity.busy - serversBeingCopied(plans)).contains(replica))
        return Done{};
    ServerJobs jobs = newJobs();
    Status done = withLock(jobs, replica, [fleet = m_parts.watch.fleet(), master, work](ServerJob &job) {
        return fleet->keyOf(job.instance.replication.master) == master ? work(job) : Status(Done{});
    });
    m_parts.watch.probeSoon({replica});
    return done;
}

/// For a server with a record that is no reachable master.
Status DurabilityKeeper::tidyRecord(const InstanceKey &key)
{
    BATON_TRY(stored, m_parts.plans.recordOf(key));
    BATON_TRY(activity, activityAt(key));
    // Whoever resumes an interrupted plan tells by the old master's record whether the promotion stands.
    if (!stored.record.durability || activity.isMasterChangeOpen || activity.busy.contains(key))
        return Done{};
    // It may have been promoted since its last probe.
    const Mono asked = m_parts.clock.now();
    m_parts.watch.awaitSeen({key}, asked);
    const ClusterPtr cluster = m_parts.watch.fleet()->clusterOf(key);
    const ServerPtr server = cluster ? cluster->find(key) : nullptr;
    if (!server)
        return Done{};
    if (hasLeftoverRecord(*server) && server->observation.lastComplete >= asked)
        return store(stored, std::nullopt);
    const std::optional<DurabilityRecord> noted = withDiscardedRelayLogs(*cluster, *stored.record.durability);
    return noted ? store(stored, noted) : Status(Done{});
}

} // namespace baton
