// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/recoverydispatcher.h"

#include "model/planning/failover/planners.h"
#include "model/topology/fedmasters.h"
#include "server/core/log.h"
#include "server/recovery/findingviews.h"

namespace baton {

namespace {

constexpr Duration kAskAgainAfter = 1s;
constexpr Duration kBlockedFor = 10s; ///< tick() renews it

QString scopeOf(const Finding &finding)
{
    return recoveryScope(finding.code, finding.key(), finding.facts.clusterName);
}

} // namespace

void RecoveryDispatcher::recordDetection(const FindingView &view, const ClusterPtr &cluster)
{
    m_pool.post([this, view, cluster] {
        if (const auto done = m_recoverer.registerDetection(view, treeLedBy(view.finding.key(), *cluster)); !done.ok())
            logError(QStringLiteral("Detection of %1 on %2: %3")
                         .arg(toString(view.finding.code), view.finding.key().toString(), done.error().message));
    });
}

void RecoveryDispatcher::recover(const FindingView &view, const ClusterPtr &cluster, Mono admitted)
{
    m_pool.post([this, view, cluster, admitted] {
        const QString scope = scopeOf(view.finding);
        const GateVerdict verdict = m_admit ? m_admit(view.finding) : GateVerdict{};
        const RecoveryEnd end =
            verdict.open() ? recoverFrom(view, cluster, admitted, std::nullopt) : RecoveryEnd{false, false, verdict};
        if (!end.begun) {
            const bool blocks = end.verdict.gate == Gate::AntiFlapping;
            m_monitor->refuse(scope, end.verdict, m_clock.now() + (blocks ? kBlockedFor : kAskAgainAfter));
            const std::lock_guard lock(m_mutex);
            if (blocks)
                m_blocked.insert(scope, view.finding);
        }
        if (end.begun && !end.successful && end.verdict.gate != Gate::NotLeader)
            pauseAfter(scope, end);
        m_monitor->setBusy(scope, false);
    });
}

void RecoveryDispatcher::tick()
{
    m_recoverer.closeIdle();
    QHash<QString, Finding> blocked;
    {
        const std::lock_guard lock(m_mutex);
        blocked = m_blocked;
    }
    for (auto it = blocked.cbegin(); it != blocked.cend(); ++it) {
        const GateVerdict verdict = m_recoverer.blocked(*it);
        m_monitor->refuse(it.key(), verdict, verdict.open() ? m_clock.now() : m_clock.now() + kBlockedFor);
        if (!verdict.open())
            continue;
        const std::lock_guard lock(m_mutex);
        m_blocked.remove(it.key());
    }
}

RecoveryEnd RecoveryDispatcher::recoverFrom(const FindingView &view, const ClusterPtr &cluster, Mono admitted,
                                            const std::optional<RecoveryOrder> &order)
{
    const auto replaced = [&](const InstanceKey &key, bool is) { m_demoted.replaced(cluster->find(key), is); };
    return m_recoverer.recover(view, cluster, admitted, replaced, order);
}

void RecoveryDispatcher::recoverNow(const RecoveryOrder &order, std::function<void(Result<RecoveredByHand>)> done)
{
    m_pool.post([this, order, done = std::move(done)] { done(recoverByHand(order)); });
}

void RecoveryDispatcher::planRecovery(const RecoveryOrder &order, std::function<void(Result<Plan>)> done)
{
    m_pool.post([this, order, done = std::move(done)] {
        const Result<Failure> failure = failureOf(order.failed);
        done(failure.ok() ? m_recoverer.preview(failure->view.finding, failure->cluster, order) : failure.error());
    });
}

Result<RecoveryDispatcher::Failure> RecoveryDispatcher::failureOf(const InstanceKey &failed) const
{
    const QList<FindingView> views = m_monitor->findings({});
    const FindingView *view = findView(views, failed);
    const ClusterPtr cluster = m_recoverer.clusterOf(failed);
    if (view && cluster && view->finding.actionable)
        return Failure{*view, cluster};
    return Error{ErrorCode::Conflict,
                 QStringLiteral("nothing is known of %1 that Baton recovers from (found: %2), so nothing is done")
                     .arg(failed.toString(), view ? toString(view->finding.code) : QStringLiteral("no problem")),
                 0};
}

Result<RecoveredByHand> RecoveryDispatcher::recoverByHand(const RecoveryOrder &order)
{
    const auto refuse = [&](const QString &why) { return Error{ErrorCode::Conflict, why, 0}; };
    BATON_TRY(failure, failureOf(order.failed));
    if (m_recoverer.isShadow())
        return refuse(QStringLiteral("Baton runs with --noop and changes nothing"));
    const QString scope = scopeOf(failure.view.finding);
    if (!m_monitor->occupy(scope))
        return refuse(QStringLiteral("a recovery of cluster %1 is running").arg(failure.cluster->name));
    const RecoveryEnd end = recoverFrom(failure.view, failure.cluster, m_clock.now(), order);
    m_monitor->setBusy(scope, false);
    return end.successful || end.outdated ? Result<RecoveredByHand>({end.successor, end.warnings, end.outdated})
                                          : refuse(end.verdict.why);
}

void RecoveryDispatcher::pauseAfter(const QString &scope, const RecoveryEnd &end)
{
    // Where only the plan was out of date, the next one is likely to succeed.
    const Duration first = end.verdict.gate == Gate::EvidenceLacking ? 1s : 10s;
    constexpr Duration kLongest = 160s;
    constexpr Duration kForget = 300s;
    const Mono now = m_clock.now();
    Duration pause = first;
    {
        const std::lock_guard lock(m_mutex);
        Attempts &attempts = m_attempts[scope];
        attempts.count = now - attempts.last > kForget ? 1 : attempts.count + 1;
        attempts.last = now;
        pause = std::min(kLongest, first * (1 << std::min(attempts.count - 1, 4)));
    }
    m_monitor->refuse(scope,
                      {Gate::AntiFlapping,
                       QStringLiteral("the last attempt did not succeed: %1; Baton waits %2 before it tries again")
                           .arg(end.verdict.why, toHumanText(pause)),
                       QStringLiteral("fix what stopped it, or force the recovery"), pause},
                      now + pause);
}

void RecoveryDispatcher::prepareRecovery(const ClusterPtr &cluster, const InstanceKey &master)
{
    if (!m_recoverer.isShadow())
        m_recoverer.connectAhead(cluster->replicasOf(master));
}

void RecoveryDispatcher::testReceiver(const ClusterPtr &cluster, const InstanceKey &replica)
{
    m_pool.post([this, cluster, replica] {
        m_recoverer.testReceiver(*cluster, replica);
        // In this order: an answer that comes while the test counts as running begins no recovery.
        m_monitor->receiverTested(replica);
        m_recoverer.askAfterTest(*cluster, replica);
    });
}

void RecoveryDispatcher::recordShadowPlan(const FindingView &view, const ClusterPtr &cluster)
{
    m_pool.post([this, view, cluster] { m_recoverer.recordShadowPlan(view, *cluster); });
}

void RecoveryDispatcher::resume(const QList<UnfinishedPlan> &left)
{
    for (const UnfinishedPlan &one : left) {
        if (!m_recoverer.claim(one.uid))
            continue;
        const Planner *planner = plannerOf(one.plan.kind);
        const QString scope =
            planner ? recoveryScope(planner->code, one.plan.oldMaster, one.plan.clusterName) : one.plan.clusterName;
        m_monitor->setBusy(scope, true);
        m_pool.post([this, one, scope] {
            // This process may have begun it, and lost its raft quorum just after it began to guard the old master.
            if (m_recoverer.resume(one) && one.plan.successor.isValid())
                replaced(one.plan.oldMaster, false);
            m_recoverer.release(one.uid);
            m_monitor->setBusy(scope, false);
        });
    }
}

void RecoveryDispatcher::stop()
{
    m_recoverer.stopSoon();
    m_demoted.stop();
    m_pool.stop();
}

void RecoveryDispatcher::replaced(const InstanceKey &master, bool is)
{
    const ClusterPtr cluster = m_recoverer.clusterOf(master);
    if (const ServerPtr server = cluster ? cluster->find(master) : nullptr)
        m_demoted.replaced(server, is);
}

} // namespace baton
