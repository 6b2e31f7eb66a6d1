// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/background/checks/failovertrials.h"
#include "server/core/events.h"
#include "server/core/mailbox.h"
#include "server/core/metrics.h"
#include "server/store/recoveries/recoveryquestions.h"
#include "server/usecases/explain/storedassessment.h"

#include <functional>
#include <mutex>

namespace baton {

/// Keeps track of what would happen in each cluster if its master died now, and tells when that changes.
class ReadinessKeeper
{
public:
    struct Sources {
        std::function<FleetPtr()> fleet;
        std::function<NodeFacts()> node;
        std::function<QList<Check>(const Cluster &, const QList<ServerProblem> &)> checks = [](const auto &...) {
            return QList<Check>();
        };
    };
    ReadinessKeeper(Database &database, const Clock &clock, Sources sources, FailoverTrials &trials,
                    const Policy &policy, EventSink &events, Metrics &metrics);

    void reconfigure(const Policy &policy) { m_policy.set(std::make_shared<const Policy>(policy)); }
    /// Every second: judges the clusters that have changed, and then the others in turn, for a limited time.
    /// `leads`: this node would make the failovers, so it tries
    /// beforehand what they need.
    void tick(bool leads);
    /// Adds that blocker to every cluster, until tick() judges it again. Any thread, since tick() may hang then.
    void noteBackendUnavailable();
    /// By cluster name. Any thread.
    QList<Readiness> all() const;

private:
    /// What counts for all clusters.
    struct Circumstances {
        bool leads = false, globallyDisabled = false;
        qsizetype standingRecoveries = 0;
        std::shared_ptr<const Policy> policy;
        Rehearsal rehearsal;
        FailoverBrake brake;
        bool operator==(const Circumstances &) const = default;
    };
    /// What a cluster looked like when it was judged.
    struct Judged {
        ClusterPtr cluster;
        QList<InstanceKey> otherWriters;
        Mono until = kNever; ///< the end of its pause
    };
    QList<ClusterPtr> urgentClusters(const FleetSnapshot &fleet);
    void noteCircumstances(const Circumstances &now);
    void forEachDue(const FleetSnapshot &fleet, const std::function<void(const ClusterPtr &)> &update);
    GateContext contextFor(const Cluster &cluster, const NodeFacts &node, const QList<Recovery> &standing) const;
    std::optional<Readiness> judge(const Cluster &cluster, const GateContext &context, const Rehearsal &rehearsal);
    void tryOut(const ClusterPtr &cluster, const Readiness &readiness);
    void adoptStoredProtection(const Cluster &cluster, Readiness &readiness);
    void forgetWhatIsGone(const FleetSnapshot &fleet);
    void keep(const QString &cluster, const std::optional<Readiness> &now);

    RecoveryTable m_recoveries;
    RecoveryQuestions m_questions;
    Database &m_database;
    const Clock &m_clock;
    const Sources m_sources;
    FailoverTrials &m_trials;
    Published<Policy> m_policy;
    EventSink &m_events;
    Metrics &m_metrics;
    QStringList m_waiting;                     ///< clusters of this round that are yet to be judged
    std::optional<StoredAssessments> m_stored; ///< of this tick; nothing until that is needed
    Circumstances m_circumstances;
    QHash<QString, Judged> m_judged; ///< by cluster name
    bool m_isRoundUrgent = false;    ///< something has changed for all clusters
    std::atomic<bool> m_wasWithoutBackend = false;
    mutable std::mutex m_mutex;
    QMap<QString, Readiness> m_known; ///< guarded by m_mutex
};

} // namespace baton
