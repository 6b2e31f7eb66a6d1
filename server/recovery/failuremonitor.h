// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/analyzer.h"
#include "server/core/events.h"
#include "server/core/mailbox.h"
#include "server/discovery/fleetlistener.h"
#include "server/recovery/demotedmasters.h"

#include <QHash>
#include <QSet>
#include <mutex>

namespace baton {

/// What the failure monitor asks to be done. Called on the watch's thread: implementations start something and return.
class FailureActions
{
public:
    virtual ~FailureActions() = default;
    virtual void recordDetection(const FindingView &view, const ClusterPtr &cluster) = 0;
    virtual void recover(const FindingView &view, const ClusterPtr &cluster, Mono admitted) = 0;
    /// The recovery of that master may be about to begin.
    virtual void prepareRecovery(const ClusterPtr &cluster, const InstanceKey &master) = 0;
    virtual void testReceiver(const ClusterPtr &cluster, const InstanceKey &replica) = 0;
    virtual void recordShadowPlan(const FindingView &view, const ClusterPtr &cluster) = 0;
};

/// What the failure monitor must know besides the fleet; set by the code that reads the backend.
struct Standing {
    bool isLeader = false;
    Mono leaderUntil = kNever; ///< the lease ends then, whatever isLeader says
    bool backendAvailable = false;
    bool globallyDisabled = false;
    QString noQuorum{}; ///< of a raft node without one: why
    FailoverBrake brake{};
};

/// Analyses what has changed, keeps the findings with the reasons why nothing is done about them, and
/// requests what has to be done. The decisions are made in model/; only what has to be remembered between
/// them is here. fleetChanged() and tick() run on the watch's thread, everything else may be called from any.
class FailureMonitor final : public FleetListener
{
public:
    /// `actions`, `demoted` and `events` outlive it.
    FailureMonitor(Policy policy, EvidencePolicy evidence, FailureActions &actions, DemotedMasters &demoted,
                   EventSink &events);

    void fleetChanged(const FleetPtr &fleet, const QSet<QString> &changed, const QSet<QString> &news, Mono voidBefore,
                      Mono now) override;
    void tick(const FleetPtr &fleet, Mono voidBefore, Mono now) override;

    /// With raft, before the watch starts. `nodesHeard` returns GateContext::nodesHeard, and asks the nodes if that is before `wanted`;
    /// it must not wait.
    void askNodesBy(std::function<Mono(Mono wanted)> nodesHeard) { m_nodesHeard = std::move(nodesHeard); }
    /// Holds from the next analysis on.
    void reconfigure(const Policy &policy);
    void setStanding(const Standing &standing);
    /// A recovery has begun or ended; none of the same recoveryScope() is begun while one runs.
    void setBusy(const QString &scope, bool busy);
    /// The same for a recovery that the failure monitor did not request: false when one runs already.
    bool occupy(const QString &scope);
    /// An attempt was refused: `verdict` is shown with the finding, and no other attempt begins before `until`.
    void refuse(const QString &scope, const GateVerdict &verdict, Mono until);
    /// Every second, for each plan that any process has open.
    void noteOpenPlan(const Plan &plan, Mono now);
    /// Whether this is a state that a running failover, switchover or rebuild passes through. It is shown, but not logged or recorded.
    bool isCausedByPlan(const FindingView &view, Mono now) const;
    void receiverTested(const InstanceKey &replica);
    /// No action is requested any more.
    void stop();

    /// The newest findings of a cluster, of all for an empty name, with what the gate says.
    QList<FindingView> findings(const QString &cluster) const;

private:
    struct Refusal {
        GateVerdict verdict;
        Mono until;
    };
    struct Known { ///< per cluster; the watch's thread only
        QList<FindingView> views;
        QHash<InstanceKey, Mono> since;
        QHash<InstanceKey, AnalysisCode> recorded;
        QSet<InstanceKey> shadowed;       ///< servers whose shadow plan is recorded
        QHash<InstanceKey, Mono> writers; ///< since when these servers seem to take writes beside another one
    };
    void assess(const ClusterPtr &cluster, Mono voidBefore, Mono now);
    static void dropFleetingWriters(QList<Finding> &findings, Known &known, Mono now);
    GateVerdict gateOf(const Finding &finding, const Known &known, Mono now);
    QList<FindingView> withRecentRefusals(QList<FindingView> views, Mono now);
    void act(const FindingView &view, const ClusterPtr &cluster, Known &known, Mono now);
    void publish(const QList<FindingView> &before, const QList<FindingView> &after);
    bool isTestingReceiver(const InstanceKey &master) const;
    void testReceivers(const Evidence &evidence, const ClusterPtr &cluster, const InstanceKey &master);
    void lookAtDemoted(const Cluster &cluster, Mono now);
    void explainWriting(Finding &finding) const;
    void addWritersBeside(const QString &cluster, QList<FindingView> &views) const;
    bool leads(Mono now) const;

    Published<Policy> m_policy;
    const EvidencePolicy m_evidence;
    FailureActions &m_actions;
    DemotedMasters &m_demoted;
    EventSink &m_events;
    std::function<Mono(Mono)> m_nodesHeard;

    QHash<QString, Known> m_known;
    Mono m_nextSweep = kNever;
    QStringList m_unswept; ///< clusters that wait for their turn

    mutable std::mutex m_mutex; ///< guards what follows
    QHash<QString, QList<FindingView>> m_views;
    Standing m_standing;
    QSet<QString> m_busy;                      ///< by recoveryScope()
    QHash<QString, Refusal> m_refused;         ///< likewise
    QHash<InstanceKey, InstanceKey> m_testing; ///< replicas whose receiver is being restarted, and their master
    QHash<InstanceKey, Mono> m_inPlanUntil;
    bool m_stopped = false;
};

} // namespace baton
