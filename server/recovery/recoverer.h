// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/membership/clusterrecord.h"
#include "model/planning/failover/planners.h"
#include "server/core/events.h"
#include "server/discovery/fleetwatch.h"
#include "server/plans/planclaims.h"
#include "server/recovery/demotedmasters.h"
#include "server/recovery/recoverydelegate.h"
#include "server/steps/writes/endwriting.h"
#include "server/store/recoveries/recoverytable.h"
#include "server/store/tables/audittable.h"

#include <atomic>
#include <mutex>

namespace baton {

/// What a recovery works with; all outlive it.
struct RecoveryParts {
    const Clock &clock;
    FleetWatch &watch;
    WorkerPool &pool; ///< for work on servers
    LinkOptions link; ///< at first, see reconfigure()
    Policy policy;    ///< at first, see reconfigure()
    const HookRunner &hooks;
    PlanTable &plans;
    PlanClaims &claims;
    RecoveryTable &recoveries;
    AuditTable &audit;
    DecisionLog &decisions;
    EventSink &events;
    QString nodeHost;
    QString nodeToken;
    ServerJobs::Connect connect = ServerJobs::connectLink;      ///< to the servers
    std::function<void(const InstanceKey &)> awaitWithdrawal{}; ///< see Failover
    std::function<void()> recordClusters = [] {}; ///< returns when the records in the fleet are up to date
};

/// The kind of plan that restarts one receiver to test the master, as it is stored.
inline const QString kReceiverTestKind = QStringLiteral("canary");

/// What became of an attempt to recover.
struct RecoveryEnd {
    bool begun = false; ///< registered; otherwise the verdict says why not
    bool successful = false;
    GateVerdict verdict;
    InstanceKey successor{};        ///< the server that took over, when successful
    QStringList warnings{};         ///< of the plan that was carried out
    std::optional<Plan> outdated{}; ///< nothing was done, because this would be the plan now, and not the confirmed one
};

/// Recovers: registers, plans, executes, records. Every function blocks and is called on a thread of its own; several recover
/// different clusters at once.
class Recoverer final : public DemotedMasterWork
{
public:
    explicit Recoverer(RecoveryParts parts);

    /// New settings for everything that begins from now on; a recovery in progress keeps those it began with. One thread at a time.
    void reconfigure(const LinkOptions &link);
    void reconfigure(const Policy &policy);

    /// Records a failure and, when it is new, runs OnFailureDetectionProcesses. An error means
    /// that a hook refused or, as Storage, that the backend could not record it.
    Result<qint64> registerDetection(const FindingView &view, const Cluster &cluster);
    /// Recovers from findings for which recoveryPlanner() has a planner. `admitted`: when the gate was found open; if evidence
    /// is voided after that, the recovery stops before its point of no return. `demoted` is called with the failed server when
    /// that point is passed, and again with `false` if it was not passed after all. `order`: set when a person asked for it.
    RecoveryEnd recover(const FindingView &view, const ClusterPtr &tree, Mono admitted,
                        const std::function<void(const InstanceKey &, bool)> &demoted,
                        const std::optional<RecoveryOrder> &order = std::nullopt);
    /// The plan of the recovery that `order` asks for. Nothing is changed or recorded.
    Result<Plan> preview(const Finding &finding, const ClusterPtr &tree, const RecoveryOrder &order) const;
    /// Whether an earlier recovery holds up one for this finding, and why; open when none does,
    /// or the backend does not tell. Asking also renews the record that this one is held up.
    GateVerdict blocked(const Finding &finding) const;
    bool isShadow() const { return settings()->policy.noop; }
    /// The cluster of a server as the watch sees it now; null when it is not known.
    ClusterPtr clusterOf(const InstanceKey &key) const { return m_parts.watch.fleet()->clusterOf(key); }
    /// Restarts one receiver to test the master. What it has received and not applied yet is kept.
    void testReceiver(const Cluster &cluster, const InstanceKey &replica);
    /// Begins to connect to those that respond, for their recovery. Does not block.
    void connectAhead(const QList<ServerPtr> &replicas);
    /// Has the tested replica probed, and then its siblings: they count as witnesses once they were asked after its answer.
    void askAfterTest(const Cluster &cluster, const InstanceKey &replica) const;
    /// Closes connections to servers that no receiver test or recovery has wanted for a while. Every second.
    void closeIdle();
    /// Whether its newest recovery promoted it: even if it was replaced before, a master in office may take writes.
    bool wasPromotedLast(const InstanceKey &key) const;
    /// Whether its newest recovery replaced it, or is about to.
    bool wasReplacedLast(const InstanceKey &key) const;
    /// The same, and it was not attached to another master since: it may have writes that no other server has. Blocks; any thread.
    bool standsReplaced(const InstanceKey &key) const;
    bool isHarmless(const Server &demoted) const override;
    bool isPromotionInDoubt(const InstanceKey &server) const override;
    std::unique_ptr<MasterGuard> guard(const ServerPtr &demoted, FenceReason reason,
                                       MasterGuard::Callbacks callbacks) const override;
    void recordClosed(const InstanceKey &demoted, const WritingEnded &ended) const override;
    void recordFound(const Server &demoted) const override;
    void reopen(const InstanceKey &master) const override;
    InstanceKey successorOf(const InstanceKey &master) const override;
    /// Shadow mode: records the plan that would have been executed. A refusal is a plan without stages, whose summary is the reason.
    void recordShadowPlan(const FindingView &view, const Cluster &cluster);
    /// Notes that a server has taken over from a master. Until its next answer the fleet shows it as a replica; it is to be replaced as a master
    /// if it dies before that.
    void noteAsMaster(const InstanceKey &successor) const;
    /// Finishes or undoes a plan that a dead process left. The plan must have been claimed. True when it was taken back here.
    bool resume(const UnfinishedPlan &found);
    /// Claims a plan before it is executed; false when this process executes it already. release() ends the claim. Any thread.
    bool claim(const QString &uid) { return m_parts.claims.claim(uid); }
    void release(const QString &uid) { m_parts.claims.release(uid); }

    /// From now on recoveries stop before their point of no return.
    void stopSoon() { m_stopping = true; }

private:
    Result<WritingEnded> close(const Server &demoted, FenceReason reason, Session &link,
                               const InTheWay &inTheWay) const;
    struct Forecast;
    Forecast forecast(const Planner &planner, const Finding &finding, const ClusterPtr &cluster, const Policy &policy,
                      const std::optional<RecoveryOrder> &order) const;
    RecoveryEnd recoverAsForecast(const FindingView &view, Forecast &known, Mono admitted,
                                  const std::function<void(const InstanceKey &, bool)> &demoted,
                                  const std::optional<RecoveryOrder> &order);
    Result<Plan> planAgain(ServerJobs &jobs, const Finding &finding, Forecast &known, Mono admitted,
                           const Lessons &lessons);
    const HookRunner &hooksFor(const std::optional<RecoveryOrder> &order) const;
    Result<qint64> registerDetection(const FindingView &view, const Cluster &cluster, const HookRunner &hooks);
    RecoveryEnd begin(const Finding &finding, const Plan &forecast, bool forced, Recovery &recovery);
    bool isMeantToBeClosed(const ServerPtr &master) const;
    PlanRecords records() const;
    Recovery newRecovery(const Finding &finding, const Cluster &cluster) const;
    ClusterPtr askedSince(const Server &failed, const ClusterPtr &cluster) const;
    Cluster probeConcerned(ServerJobs &jobs, const Cluster &cluster, const Finding &finding);
    Status stillStands(const Finding &finding, Mono admitted) const;
    Status cutOff(const InstanceKey &master) const;
    Status closeBefore(const InstanceKey &master, const std::function<void(const InstanceKey &, bool)> &demoted) const;
    /// For a failed server that no other one can replace: runs the hooks for failovers that did not succeed, once per detection period.
    void reportUnrecovered(const Finding &finding, const Cluster &cluster, const Error &why, const HookRunner &hooks);
    void settle(Recovery recovery, const Execution &execution, const Finding &finding, const HookRunner &hooks);
    void storeEnd(const Recovery &recovery, const Execution &execution) const;
    std::shared_ptr<ServerJobs> serverJobs();
    void noteReceiverTest(const InstanceKey &replica, const Status &restarted, bool wasConnected) const;
    ServerPtr asNow(const InstanceKey &key) const;
    Status endGivenUpRequests(const InstanceKey &key, Session &link) const;
    bool isMasterAgain(const InstanceKey &key, FenceReason reason) const;
    bool isWrittenAbove(const InstanceKey &key) const;
    std::optional<ClusterMember> formerMasterEntry(const InstanceKey &key) const;
    std::optional<Recovery> lastRecoveryOf(const InstanceKey &key) const;
    std::optional<Recovery> endedRecoveryOf(const InstanceKey &key) const;
    void note(const QString &uid, const QString &message) const;

    struct Settings {
        LinkOptions link;
        Policy policy;
    };
    std::shared_ptr<const Settings> settings() const { return m_settings.get(); }

    const RecoveryParts m_parts;
    Published<Settings> m_settings;
    std::atomic<bool> m_stopping{false};
    std::mutex m_mutex;
    /// Receiver tests open connections with which the recovery that follows goes on. Guarded by m_mutex, as the next is.
    std::shared_ptr<ServerJobs> m_jobs;
    Mono m_jobsWanted = kNever;
    QHash<InstanceKey, Mono> m_unrecovered; ///< when reportUnrecovered() last told of it; guarded by m_mutex
};

} // namespace baton
