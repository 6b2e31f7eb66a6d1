// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/failuremonitor.h"

#include "model/analysis/admission.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/failover/planners.h"
#include "model/topology/fleetquestions.h"
#include "server/core/log.h"
#include "server/recovery/findingviews.h"

namespace baton {

namespace {

constexpr Duration kSweep = 1s;
/// A finding without a recovery is recorded once it has stood this long: a dying master causes other findings for a moment.
constexpr Duration kRecordAfter = 1s;

/// Whether shadow mode records a plan now. It makes no receiver tests: where one would come next, the plan is recorded already.
bool wouldRecover(const FindingView &view)
{
    return view.gate.gate == Gate::ShadowMode
        && (isActionable(view.finding.code) || view.finding.evidence.asksForTests());
}

QString scopeOf(const Finding &finding)
{
    return recoveryScope(finding.code, finding.key(), finding.facts.clusterName);
}

} // namespace

FailureMonitor::FailureMonitor(Policy policy, EvidencePolicy evidence, FailureActions &actions, DemotedMasters &demoted,
                               EventSink &events)
    : m_policy(std::make_shared<const Policy>(std::move(policy)))
    , m_evidence(evidence)
    , m_actions(actions)
    , m_demoted(demoted)
    , m_events(events)
{
}

void FailureMonitor::reconfigure(const Policy &policy)
{
    m_policy.set(std::make_shared<const Policy>(policy));
}

/// Analyses the clusters with news. Positions, lag and counters change with every answer, and are left to tick().
void FailureMonitor::fleetChanged(const FleetPtr &fleet, const QSet<QString> &changed, const QSet<QString> &news,
                                  Mono voidBefore, Mono now)
{
    for (const QString &name : changed) {
        if (const ClusterPtr cluster = fleet->clusters.value(name)) {
            if (!news.contains(name))
                continue;
            assess(cluster, voidBefore, now);
            lookAtDemoted(*cluster, now);
            continue;
        }
        const Known gone = m_known.take(name);
        publish(gone.views, {});
        const std::lock_guard lock(m_mutex);
        m_views.remove(name);
    }
}

/// Evidence and gates change with time alone: clusters with a problem are analysed at every tick. The others take turns, so that no
/// tick delays a failover: each is analysed every second, and every 4 s in a fleet of a thousand clusters or more.
void FailureMonitor::tick(const FleetPtr &fleet, Mono voidBefore, Mono now)
{
    constexpr qsizetype kFewestPerTick = 64, kMostTicks = 16;
    const bool sweep = now >= m_nextSweep;
    if (sweep) {
        m_nextSweep = now + kSweep;
        m_demoted.forgetOthersThan(*fleet);
        if (m_unswept.isEmpty())
            m_unswept = fleet->clusters.keys();
    }
    QHash<QString, bool> due; // whether its old masters are checked, too
    for (const auto &[name, known] : std::as_const(m_known).asKeyValueRange()) {
        if (!known.views.isEmpty() || (sweep && !known.writers.isEmpty()))
            due.insert(name, sweep);
    }
    const qsizetype turns = std::max(kFewestPerTick, fleet->clusters.size() / kMostTicks + 1);
    for (qsizetype left = std::min(turns, m_unswept.size()); left > 0; --left)
        due.insert(m_unswept.takeLast(), true);
    for (const auto &[name, checksOldMasters] : due.asKeyValueRange()) {
        const ClusterPtr cluster = fleet->clusters.value(name);
        if (cluster)
            assess(cluster, voidBefore, now);
        if (cluster && checksOldMasters)
            lookAtDemoted(*cluster, now);
    }
}

void FailureMonitor::assess(const ClusterPtr &cluster, Mono voidBefore, Mono now)
{
    AnalysisContext context;
    context.policy = *m_policy.get();
    context.evidence = m_evidence;
    context.voidBefore = voidBefore;
    Known &known = m_known[cluster->name];
    QList<FindingView> views;
    QList<Finding> findings = analyze(*cluster, context, now);
    dropFleetingWriters(findings, known, now);
    for (Finding &finding : findings) {
        explainWriting(finding);
        const GateVerdict gate = gateOf(finding, known, now);
        views.append({std::move(finding), gate});
    }
    if (views.isEmpty() && known.views.isEmpty())
        return;
    const QList<FindingView> shown = withRecentRefusals(views, now);
    publish(known.views, shown);
    {
        const std::lock_guard lock(m_mutex);
        m_views.insert(cluster->name, shown);
    }
    QHash<InstanceKey, Mono> since;
    for (const FindingView &view : std::as_const(views)) {
        const FindingView *before = findView(known.views, view.finding.key());
        const bool same = before && before->finding.code == view.finding.code;
        since.insert(view.finding.key(), same ? known.since.value(view.finding.key(), now) : now);
        if (!same) {
            known.recorded.remove(view.finding.key());
            known.shadowed.remove(view.finding.key());
        }
    }
    known.since = since;
    known.views = shown;
    for (const FindingView &view : std::as_const(views))
        act(view, cluster, known, now);
}

/// Drops findings of a second writeable server that are younger than two seconds: during a
/// handover both seem writeable, because their newest answers are of different moments.
void FailureMonitor::dropFleetingWriters(QList<Finding> &findings, Known &known, Mono now)
{
    constexpr Duration kHandover = 2s;
    QHash<InstanceKey, Mono> writers;
    for (const Finding &finding : std::as_const(findings)) {
        const bool isBeside = finding.code == AnalysisCode::WriteableReplica
            || (finding.code == AnalysisCode::TwoWriteableMasters && !finding.facts.isReplaced);
        if (isBeside)
            writers.insert(finding.key(), known.writers.value(finding.key(), now));
    }
    known.writers = writers;
    findings.removeIf([&](const Finding &finding) { return now - writers.value(finding.key(), kNever) < kHandover; });
}

GateVerdict FailureMonitor::gateOf(const Finding &finding, const Known &known, Mono now)
{
    const FindingView *before = findView(known.views, finding.key());
    const bool isNew = !before || before->finding.code != finding.code;
    const QString scope = scopeOf(finding);
    const DemotedMasters::State demoted = m_demoted.stateOf(finding.key());
    GateContext context;
    if (m_nodesHeard && awaitsFence(finding, *m_policy.get(), now))
        context.nodesHeard = m_nodesHeard(finding.evidence.standingSince);
    const std::lock_guard lock(m_mutex);
    context.standsFor = isNew ? Duration::zero() : now - known.since.value(finding.key(), now);
    context.isLeader = leads(now);
    context.noQuorum = m_standing.noQuorum;
    context.backendAvailable = m_standing.backendAvailable;
    context.globallyDisabled = m_standing.globallyDisabled;
    context.brake = m_standing.brake;
    context.inProgress = m_busy.contains(scope);
    const GateVerdict verdict = admit(finding, context, *m_policy.get(), now);
    if (finding.code == AnalysisCode::TwoWriteableMasters && !finding.onlyTold && demoted.wasClosed) {
        const Phrase why = Phrase(u"opened-again", {finding.key().toString()});
        return {Gate::NotActionable, why, verdict.remedy};
    }
    // This process has just demoted it. The downtime that says so is not in the fleet yet, so there may be a finding for a moment.
    if (!context.inProgress && !finding.facts.lastCheckValid && demoted.isReplaced) {
        const Phrase why = Phrase(u"make-read-only", {finding.key().toString()});
        return {Gate::Downtimed, why, {}};
    }
    const auto refusal = m_refused.constFind(scope);
    return refusal != m_refused.cend() && verdict.open() && now < refusal->until ? refusal->verdict : verdict;
}

/// The attempt after a refusal first probes the servers, and is usually refused again. Meanwhile the refusal is still shown.
QList<FindingView> FailureMonitor::withRecentRefusals(QList<FindingView> views, Mono now)
{
    const std::lock_guard lock(m_mutex);
    for (FindingView &view : views) {
        const auto refusal = m_refused.constFind(scopeOf(view.finding));
        const bool isAttempt = view.gate.open() || view.gate.gate == Gate::RecoveryInProgress;
        if (isAttempt && refusal != m_refused.cend() && now >= refusal->until && now < refusal->until + 2s)
            view.gate = refusal->verdict;
    }
    return views;
}

void FailureMonitor::act(const FindingView &view, const ClusterPtr &cluster, Known &known, Mono now)
{
    const Finding &finding = view.finding;
    const InstanceKey key = finding.key();
    {
        const std::lock_guard lock(m_mutex);
        if (m_stopped || !leads(now) || m_busy.contains(cluster->name) || m_busy.contains(scopeOf(finding)))
            return;
    }
    if (view.gate.open() && finding.actionable) {
        // A receiver test in progress would start a receiver that the recovery has stopped. When it
        // ends, the cluster is analysed again at once.
        if (isTestingReceiver(key) || isCausedByPlan(view, now))
            return;
        known.recorded.insert(key, finding.code);
        setBusy(scopeOf(finding), true);
        m_actions.recover(view, cluster, now);
        return;
    }
    if (wouldRecover(view) && !known.shadowed.contains(key)) {
        known.shadowed.insert(key);
        m_actions.recordShadowPlan(view, cluster);
    }
    const bool awaitsProof = view.gate.gate == Gate::EvidenceLacking || view.gate.gate == Gate::Confirming;
    if (awaitsProof && finding.facts.isMaster && !finding.facts.lastCheckValid && known.since.value(key, now) == now)
        m_actions.prepareRecovery(cluster, key);
    // Receiver tests serve recoveries, so they are made only where nothing but missing evidence prevents one.
    if (view.gate.gate == Gate::EvidenceLacking)
        testReceivers(finding.evidence, cluster, key);
    // The failure of a server in downtime is not recorded; that of one in maintenance is.
    const bool stands = now - known.since.value(key, now) >= kRecordAfter
        && silenceLeft(finding, *m_policy.get(), now) == Duration::zero();
    if (!stands || known.recorded.contains(key) || finding.skippableDueToDowntime || isCausedByPlan(view, now))
        return;
    known.recorded.insert(key, finding.code);
    if (isDetection(finding.code) && !finding.onlyTold)
        m_actions.recordDetection(view, cluster);
    else if (finding.code != AnalysisCode::NoProblem)
        logInfo(QStringLiteral("Found %1 on %2: %3").arg(toString(finding.code), key.toString(), finding.description));
}

void FailureMonitor::noteOpenPlan(const Plan &plan, Mono now)
{
    constexpr Duration kUntilProbed = 3s;
    const std::lock_guard lock(m_mutex);
    m_inPlanUntil.removeIf([now](const auto &one) { return one.value() < now; });
    if (plan.order.command == kRebuildCommand)
        m_inPlanUntil.insert(plan.order.server, now + kUntilProbed);
    if (plan.successor.isValid() && plan.successor != plan.oldMaster) {
        for (const InstanceKey &key : serversOf(plan) + QList{plan.oldMaster})
            m_inPlanUntil.insert(key, now + kUntilProbed);
    }
}

bool FailureMonitor::isCausedByPlan(const FindingView &view, Mono now) const
{
    using enum AnalysisCode;
    static const QList kPassing{NoWriteableMasterStructureWarning,
                                LockedSemiSyncMasterHypothesis,
                                DeadMasterWithoutReplicas,
                                UnreachableMaster,
                                MasterSingleReplicaNotReplicating,
                                AllMasterReplicasNotReplicating,
                                AllIntermediateMasterReplicasNotReplicating,
                                FirstTierReplicaFailingToConnectToMaster,
                                ReplicaOfReplacedMaster,
                                SeparatedServer};
    const std::lock_guard lock(m_mutex);
    // While the old and the new master are apart, only one of them has the alias that the filters name.
    return now < m_inPlanUntil.value(view.finding.key(), kNever)
        && (kPassing.contains(view.finding.code) || view.gate.gate == Gate::FilteredOut);
}

bool FailureMonitor::isTestingReceiver(const InstanceKey &master) const
{
    const std::lock_guard lock(m_mutex);
    return std::find(m_testing.cbegin(), m_testing.cend(), master) != m_testing.cend();
}

/// Restarts the receivers that the evidence asks for, except those that are being restarted.
/// Connected ones are tested one at a time per master.
void FailureMonitor::testReceivers(const Evidence &evidence, const ClusterPtr &cluster, const InstanceKey &master)
{
    QList<InstanceKey> replicas = evidence.receiverRetries;
    {
        const std::lock_guard lock(m_mutex);
        const bool isFree = std::find(m_testing.cbegin(), m_testing.cend(), master) == m_testing.cend();
        if (evidence.receiverTest.isValid() && isFree && replicas.isEmpty())
            replicas.append(evidence.receiverTest);
        replicas.removeIf([this](const InstanceKey &replica) { return m_testing.contains(replica); });
        for (const InstanceKey &replica : std::as_const(replicas))
            m_testing.insert(replica, master);
    }
    for (const InstanceKey &replica : std::as_const(replicas))
        m_actions.testReceiver(cluster, replica);
}

void FailureMonitor::publish(const QList<FindingView> &before, const QList<FindingView> &after)
{
    for (const FindingView &view : after) {
        const FindingView *was = findView(before, view.finding.key());
        if (!was)
            m_events.publish(event::FindingOpened{view});
        else if (!looksTheSame(*was, view))
            m_events.publish(event::FindingChanged{view});
    }
    for (const FindingView &view : before) {
        if (!findView(after, view.finding.key()))
            m_events.publish(event::FindingClosed{view.finding.key(), view.finding.facts.clusterName});
    }
}

/// Under m_mutex.
bool FailureMonitor::leads(Mono now) const
{
    return m_standing.isLeader && now < m_standing.leaderUntil;
}

void FailureMonitor::setStanding(const Standing &standing)
{
    const std::lock_guard lock(m_mutex);
    m_standing = standing;
}

void FailureMonitor::setBusy(const QString &scope, bool busy)
{
    const std::lock_guard lock(m_mutex);
    if (busy)
        m_busy.insert(scope);
    else
        m_busy.remove(scope);
}

bool FailureMonitor::occupy(const QString &scope)
{
    const std::lock_guard lock(m_mutex);
    if (m_busy.contains(scope))
        return false;
    m_busy.insert(scope);
    return true;
}

void FailureMonitor::refuse(const QString &scope, const GateVerdict &verdict, Mono until)
{
    const std::lock_guard lock(m_mutex);
    m_refused.insert(scope, {verdict, until});
}

void FailureMonitor::receiverTested(const InstanceKey &replica)
{
    const std::lock_guard lock(m_mutex);
    m_testing.remove(replica);
}

void FailureMonitor::stop()
{
    const std::lock_guard lock(m_mutex);
    m_stopped = true;
}

QList<FindingView> FailureMonitor::findings(const QString &cluster) const
{
    const std::lock_guard lock(m_mutex);
    if (cluster.isEmpty())
        return inListOrder(m_views);
    QList<FindingView> views = m_views.value(cluster);
    addWritersBeside(cluster, views);
    return views;
}

void FailureMonitor::lookAtDemoted(const Cluster &cluster, Mono now)
{
    bool isOurs = false;
    {
        const std::lock_guard lock(m_mutex);
        isOurs = !m_stopped
            && !blockersOf(AutoAction::Fencing,
                           blockersAt({leads(now), m_policy.get()->noop, m_standing.backendAvailable,
                                       m_standing.globallyDisabled}));
    }
    m_demoted.look(cluster, isOurs, now);
}

/// Adds to the finding about a demoted master that takes writes what prevents it from being made read-only.
void FailureMonitor::explainWriting(Finding &finding) const
{
    if (finding.code != AnalysisCode::TwoWriteableMasters)
        return;
    const QString inTheWay = m_demoted.stateOf(finding.key()).inTheWay;
    if (inTheWay.isEmpty())
        return;
    Evidence &evidence = finding.evidence;
    evidence.why = Phrase(u"in-the-way", {finding.key().toString(), inTheWay});
    evidence.remedy = Phrase(u"clear-the-way");
}

/// A replaced master is a cluster of its own. A request for its successor's cluster must show all the same that it takes writes.
void FailureMonitor::addWritersBeside(const QString &cluster, QList<FindingView> &views) const
{
    for (const InstanceKey &writer : m_demoted.writersBeside(cluster)) {
        for (const QList<FindingView> &others : m_views) {
            const FindingView *view = findView(others, writer);
            if (view && view->finding.code == AnalysisCode::TwoWriteableMasters && !findView(views, writer))
                views.prepend(*view);
        }
    }
}

} // namespace baton
