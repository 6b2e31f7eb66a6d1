// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/durability/upkeep.h"
#include "server/background/jobcontext.h"
#include "server/background/repair/attempts.h"
#include "server/core/mailbox.h"
#include "server/discovery/fleetwatch.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/tables/serverrecordtable.h"
#include "server/usecases/admitting.h"

namespace baton {

/// Keeps the durability policies: carries out what nextDurabilityStep() decides. A cluster in which nothing changes costs no statement.
class DurabilityKeeper
{
public:
    struct Parts {
        const Clock &clock;
        WorkerPool &pool; ///< for work on servers
        FleetWatch &watch;
        PlanTable &plans;
        DecisionLog &decisions;
        QString nodeHost;
        std::function<bool()> mayBegin;    ///< see DurabilityView
        std::function<bool()> mayEnd;      ///< likewise
        std::function<void()> showRecords; ///< returns when the fleet has the stored records
    };
    DurabilityKeeper(Parts parts, const JobSettings &settings, const Policy &policy);

    /// Once a second. `admit` outlives this object.
    void tick(const Admit &admit);
    /// For work that begins from now on. Any thread.
    void reconfigure(const JobSettings &settings) { m_settings.set(std::make_shared<const JobSettings>(settings)); }
    void reconfigure(const Policy &policy) { m_policy.set(std::make_shared<const Policy>(policy)); }
    /// For a cluster that an operator forgets. False if the policy stays, because the master does not respond, has waiting commits or may
    /// have been replaced. Any thread; blocks.
    bool endPolicy(const InstanceKey &master);
    /// Waits for what is under way.
    void stop();

private:
    /// What Baton has lately tried for one master.
    struct History {
        Mono aloneUntil = kNever; ///< since it last went on alone, semi-sync may be switched on from then on
        QHash<InstanceKey, Mono> tried;
        Mono lastHelp = kNever;
        Mono lastTransfer = kNever;
        Mono needsRoomUntil = kNever; ///< see needsConnection()
        Mono forgottenUntil = kNever; ///< no policy begins before an operator's `forget` has taken effect
    };
    /// Of a replica whose IO thread this node has stopped, because its source was replaced.
    struct StoppedLink {
        InstanceKey source;
        InstanceKey successor;
        QString cluster; ///< the id of its record
    };
    struct Round;

    History historyOf(const InstanceKey &master);
    DurabilityView viewOf(const Cluster &cluster, const Server &master, const Policy &policy);
    Attempts::End keep(const InstanceKey &master, const Admit &admit);
    Status adjustConnectionLimit(const InstanceKey &key, const Policy &policy);
    Result<DurabilityAction> runRound(Round &round);
    Result<std::optional<Cluster>> look(Round &round, QSet<quint32> &connected, bool overridesPlan);
    void watchTransfer(Round &round, const Cluster &cluster, const Server &master);
    void releaseCommits(const Round &round);
    Result<PlanActivity> activityAt(const InstanceKey &master) const;
    Status withLock(ServerJobs &jobs, const InstanceKey &key, const std::function<Status(ServerJob &)> &work) const;
    ServerJobs newJobs() const;
    Status carryOut(Round &round, const DurabilityStep &step, const Cluster &cluster);
    Status store(const StoredRecord &before, std::optional<DurabilityRecord> record);
    Status requireReceived(const InstanceKey &master, const InstanceKey &key, const Instance &replica);
    Status changeReplica(Round &round, const DurabilityStep &step);
    Status restore(Round &round, const Cluster &cluster);
    Status tidyRecord(const InstanceKey &key);
    void watchReplicasOfReplaced(const Cluster &cluster, const Server &master);
    void releaseLockedReplicas(const Cluster &cluster, const Server &master);
    Status onIdleReplica(const InstanceKey &replica, const InstanceKey &master,
                         const std::function<Status(ServerJob &)> &work);
    Status stopAcknowledging(const InstanceKey &replica, const InstanceKey &master, const QString &cluster);
    void startRedeployedReplicas(const FleetSnapshot &fleet);
    Status startReceiving(const InstanceKey &replica, const InstanceKey &master);

    const Parts m_parts;
    Published<JobSettings> m_settings;
    Published<Policy> m_policy;
    std::atomic<bool> m_isStopping = false;
    std::mutex m_mutex; ///< guards m_histories and m_stopped
    QHash<InstanceKey, History> m_histories;
    QHash<InstanceKey, StoppedLink> m_stopped;
    Attempts m_attempts; ///< last: they use everything above
};

} // namespace baton
