// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/mailbox.h"
#include "server/discovery/watch.h"
#include "server/ha/leadership.h"
#include "server/recovery/failuremonitor.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/decisions/decisions.h"
#include "server/store/recoveries/plantable.h"
#include "server/store/recoveries/recoverytable.h"
#include "server/store/tables/audittable.h"
#include "server/store/tables/instancetable.h"
#include "server/store/writebehind.h"
#include "server/usecases/ports.h"

#include <atomic>
#include <mutex>

namespace baton {

/// The settings that the tick follows.
struct BackendSyncRules {
    Policy policy;
    Duration candidateExpiry = std::chrono::minutes(60);
    QMap<QString, QString> commonSettings{}; ///< see NodeReport::settings
};

/// What the tick reads, and what it informs.
struct BackendSyncParts {
    const Clock &clock;
    Leadership &leadership;
    InstanceTable &instances;
    DecisionTable &decisions;
    RecoveryTable &recoveries;
    PlanTable &plans;
    AuditTable &audit;
    StoreDecisionLog &decisionLog;
    WriteBehind &store;
    Watch &watch;
    FailureMonitor &monitor;
    EventSink &events;
    BackendSyncRules rules; ///< at first, see BackendSync::reconfigure()
    Node self;
    bool discovers = true; ///< false: this node shows what others stored, see BackendSync::show()
    std::function<void(QList<UnfinishedPlan>)> resume;
    /// Called after every tick, and while one hangs. It must not wait.
    std::function<void(bool hasBackend, bool leads)> startTasks;
    /// See serverViewOf().
    std::function<QSet<InstanceKey>()> refusingServers = [] { return QSet<InstanceKey>(); };
    /// See importOrchestratorHistory() and importPromotions().
    std::function<Result<bool>()> importHistory = [] { return false; };
    /// False for a shadow, and while a node is of version 0.10.0 or earlier. This node then keeps them in memory.
    std::function<bool()> storesClusters = [] { return true; };
    /// See NodeReport::rebuildHooks.
    std::function<QMap<QString, bool>()> rebuildHooks = [] { return QMap<QString, bool>(); };
};

/// Keeps the service and its backend in step: every second, on the store's thread, it renews the lease of the leader,
/// reads decisions, follows servers that others added to the backend or removed from it, and ends what has expired.
class BackendSync final : public NodeView
{
public:
    explicit BackendSync(BackendSyncParts parts);
    /// Requests a tick, unless the last one still waits for a slow backend. On the main thread.
    void tick();
    /// One more tick, after the one that may be under way: the leader has changed. Any thread.
    void tickNow();
    /// This node as the last tick found it.
    NodeFacts node() const override;
    /// Reads decisions at once instead of at the next tick, drops the servers that were forgotten, and returns
    /// when the fleet shows it; after two seconds in any case. Any thread but the store's and the watch's.
    Status catchUp(const QList<InstanceKey> &forgotten);
    /// Passes the stored decisions to the watch, without waiting for it. Any thread.
    Status readDecisions();
    /// From the next tick on. Any thread.
    void reconfigure(const BackendSyncRules &rules);

private:
    Status run();
    Status show();
    Status resumeLeft();
    Status importHistory();
    bool leads() const;
    Status followLost(bool leads);
    Status followKeys();
    void conclude(const Status &status);
    void noteSilence();
    void stopLeading();
    void stand(const Standing &standing);
    void tell(const NodeFacts &facts);

    std::shared_ptr<const BackendSyncRules> rules() const { return m_rules.get(); }

    const BackendSyncParts m_parts;
    Published<BackendSyncRules> m_rules;
    std::atomic<bool> m_pending{false};
    std::atomic<bool> m_isTickWanted{false};
    std::atomic<bool> m_globallyDisabled{false};
    Published<FailoverBrake> m_brake{std::make_shared<const FailoverBrake>()};
    std::mutex m_reading;  ///< an older reading must not replace a newer one
    Mono m_asked = kNever; ///< when the tick under way began; the ticking thread only
    Published<Standing> m_standing{std::make_shared<const Standing>()}; ///< as the failure monitor was told
    // The store's thread only.
    QHash<QString, Mono> m_rebuildHooksHeard; ///< by plan: when its hooks were last known to run
    bool m_hasImported = false;
    Mono m_nextLost = kNever;
    RoutineInterval m_lostInterval;
    Mono m_nextKeys = kNever;
    QSet<InstanceKey> m_listed;
    RoutineInterval m_viewInterval;
    ServerView m_view;
    Published<NodeFacts> m_node{std::make_shared<const NodeFacts>()};
};

} // namespace baton
