// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/recovery/failuremonitor.h"
#include "server/recovery/recoverer.h"
#include "server/usecases/ports.h"

namespace baton {

/// Runs what the failure monitor requests on threads of their own, and tells it when that has ended.
class RecoveryDispatcher final : public FailureActions, public RecoveryByHand
{
public:
    RecoveryDispatcher(const Clock &clock, Recoverer &recoverer, DemotedMasters &demoted)
        : m_clock(clock)
        , m_recoverer(recoverer)
        , m_demoted(demoted)
        , m_pool(kMostAtOnce)
    {
    }
    /// To be called once the failure monitor exists: it is made after the dispatcher, which it needs.
    void report(FailureMonitor &monitor) { m_monitor = &monitor; }
    /// Before the watch starts. `admit` may refuse an automatic recovery, on that recovery's thread.
    void checkWith(std::function<GateVerdict(const Finding &)> admit) { m_admit = std::move(admit); }

    void recordDetection(const FindingView &view, const ClusterPtr &cluster) override;
    void recover(const FindingView &view, const ClusterPtr &cluster, Mono admitted) override;
    void prepareRecovery(const ClusterPtr &cluster, const InstanceKey &master) override;
    void testReceiver(const ClusterPtr &cluster, const InstanceKey &replica) override;
    void recordShadowPlan(const FindingView &view, const ClusterPtr &cluster) override;
    void recoverNow(const RecoveryOrder &order, std::function<void(Result<RecoveredByHand>)> done) override;
    void planRecovery(const RecoveryOrder &order, std::function<void(Result<Plan>)> done) override;
    /// For plans that are run elsewhere: see DemotedMasters::replaced().
    void replaced(const InstanceKey &master, bool is);
    /// Finishes or undoes plans that another process left and that do not run here; their clusters are busy meanwhile.
    void resume(const QList<UnfinishedPlan> &left);
    /// Once a second: frees clusters whose block period is over, or whose blocking recovery was acknowledged, and catches up with
    /// promotions by other nodes.
    void tick();
    /// Waits for everything under way: what has not passed its point of no return is taken back.
    void stop();

private:
    static constexpr int kMostAtOnce = 64;
    const Clock &m_clock;
    Recoverer &m_recoverer;
    DemotedMasters &m_demoted;
    FailureMonitor *m_monitor = nullptr;
    std::function<GateVerdict(const Finding &)> m_admit;
    /// For automatic recoveries and those by hand: the failed master counts as replaced from the point of no return on.
    RecoveryEnd recoverFrom(const FindingView &view, const ClusterPtr &cluster, Mono admitted,
                            const std::optional<RecoveryOrder> &order);
    Result<RecoveredByHand> recoverByHand(const RecoveryOrder &order);
    /// What an operator wants to recover from: the finding about a failed server, and its cluster.
    struct Failure {
        FindingView view;
        ClusterPtr cluster;
    };
    Result<Failure> failureOf(const InstanceKey &failed) const;
    /// A recovery that was taken back is not begun again at once: the pause doubles from attempt to attempt.
    void pauseAfter(const QString &scope, const RecoveryEnd &end);
    struct Attempts {
        int count = 0;
        Mono last = kNever;
    };
    std::mutex m_mutex;
    QHash<QString, Attempts> m_attempts; ///< by recoveryScope(), guarded by m_mutex
    QHash<QString, Finding> m_blocked;   ///< what waits for the end of a block period, likewise; guarded by m_mutex
    WorkerPool m_pool;
};

} // namespace baton
