// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/recoverer.h"

#include "model/analysis/facts.h"
#include "model/durability/masterchange.h"
#include "model/membership/currentmaster.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/channels.h"
#include "model/planning/failover/logservers.h"
#include "model/planning/failover/planners.h"
#include "model/planning/singlemaster.h"
#include "model/topology/fedmasters.h"
#include "server/core/log.h"
#include "server/recovery/failedcluster.h"
#include "server/recovery/failover.h"
#include "server/steps/checks/freshlook.h"

namespace baton {

namespace {

Result<Plan> leanPlan(Result<Plan> plan, const HookRunner &hooks)
{
    return plan.ok() ? withoutIdleHooks(std::move(plan).value(), hooks) : plan;
}

/// Why a recovery begins, and what it is to do.
QStringList reasonsFor(const Finding &finding, const Plan &forecast)
{
    QStringList reasons{QStringLiteral("%1 on %2: %3")
                            .arg(toString(finding.code), finding.key().toString(),
                                 finding.evidence.why.isEmpty() ? finding.description : finding.evidence.why)};
    for (const Witness &witness : finding.evidence.witnesses)
        reasons << QStringLiteral("Evidence from %1, %2 ago: %3: %4")
                       .arg(witness.key.toString(), toHumanText(witness.age), toString(witness.testimony),
                            witness.said);
    return reasons << lastResponseNote(finding.facts) << QStringLiteral("Plan: %1").arg(forecast.summary);
}

} // namespace

PlanRecords Recoverer::records() const
{
    return {m_parts.plans, m_parts.decisions, m_parts.events, m_parts.clock, m_parts.nodeHost};
}

Recovery Recoverer::newRecovery(const Finding &finding, const Cluster &cluster) const
{
    Recovery recovery;
    recovery.start = m_parts.clock.wall();
    recovery.uid = newRecoveryUid(recovery.start);
    recovery.code = finding.code;
    recovery.oldMaster = finding.key();
    recovery.clusterName = cluster.name;
    recovery.clusterAlias = cluster.alias;
    recovery.replicas = finding.facts.replicas;
    recovery.countReplicas = finding.facts.countReplicas;
    recovery.nodeHost = m_parts.nodeHost;
    recovery.nodeToken = m_parts.nodeToken;
    return recovery;
}

Recoverer::Recoverer(RecoveryParts parts)
    : m_parts(std::move(parts))
    , m_settings(std::make_shared<const Settings>(Settings{m_parts.link, m_parts.policy}))
{
}

void Recoverer::reconfigure(const LinkOptions &link)
{
    m_settings.set(std::make_shared<const Settings>(Settings{link, settings()->policy}));
    const std::lock_guard lock(m_mutex);
    m_jobs.reset();
}

void Recoverer::reconfigure(const Policy &policy)
{
    m_settings.set(std::make_shared<const Settings>(Settings{settings()->link, policy}));
}

Result<qint64> Recoverer::registerDetection(const FindingView &view, const Cluster &cluster)
{
    return registerDetection(view, cluster, m_parts.hooks);
}

Result<qint64> Recoverer::registerDetection(const FindingView &view, const Cluster &cluster, const HookRunner &hooks)
{
    const Finding &finding = view.finding;
    Detection detection;
    detection.key = finding.key();
    detection.code = finding.code;
    detection.clusterName = cluster.name;
    detection.clusterAlias = cluster.alias;
    detection.replicas = finding.facts.replicas;
    detection.actionable = finding.actionable;
    detection.nodeHost = m_parts.nodeHost;
    detection.nodeToken = m_parts.nodeToken;
    detection.at = m_parts.clock.wall();
    const Outcome outcome = m_parts.decisions.submit(decision::registerFailureDetection(
        m_parts.nodeHost, detection.at, detection, settings()->policy.detectionBlock));
    if (!outcome.applied())
        return Error{ErrorCode::Storage, outcome.message, 0};
    const qint64 id = qint64(outcome.result.value(QStringLiteral("id")).toDouble());
    if (!outcome.result.value(QStringLiteral("isNew")).toBool())
        return id;
    logWarning(QStringLiteral("Detected %1 on %2: %3")
                   .arg(toString(finding.code), finding.key().toString(), finding.description));
    if (settings()->policy.noop || !hooks.hasHooks(QStringLiteral("OnFailureDetectionProcesses")))
        return id;
    // The backend may have kept this node waiting for longer than its lease.
    if (m_parts.recoveries.isLedByOtherThan(m_parts.nodeToken).valueOr(false))
        return Error{ErrorCode::Conflict, QStringLiteral("another node is the leader now, and runs the hooks")};
    const HookFacts facts{finding, newRecovery(finding, cluster), {}, m_parts.nodeHost};
    BATON_CHECK(hooks.run(QStringLiteral("OnFailureDetectionProcesses"), facts, true,
                          [](const QString &message) { logInfo(message); }));
    return id;
}

/// Registers the recovery; `recovery` gets its id.
RecoveryEnd Recoverer::begin(const Finding &finding, const Plan &forecast, bool forced, Recovery &recovery)
{
    const RegistrationRules rules{settings()->policy.recoveryBlock, forced, true};
    const QStringList reasons = reasonsFor(finding, forecast);
    const Outcome outcome =
        m_parts.decisions.submit(decision::writeRecovery(m_parts.nodeHost, recovery, rules, forecast, reasons));
    const Registration registration = decision::registration(outcome);
    if (registration.gate == Gate::AntiFlapping)
        return {false, false, blockedBy(registration.blockingUid, recovery.clusterName, registration.blockLeft)};
    if (registration.gate != Gate::Open)
        return {false, false, {registration.gate, registration.why, {}}};
    if (!outcome.applied() || !registration.registered)
        return {false, false, {Gate::BackendUnavailable, outcome.message, {}}};
    recovery = registration.recovery;
    m_parts.events.publish(event::RecoveryBegun{recovery, forecast});
    logWarning(QStringLiteral("Recovering %1 on %2: %3")
                   .arg(toString(finding.code), finding.key().toString(), forecast.summary));
    for (const QString &reason : reasons)
        logRecovery(recovery.uid, reason);
    if (recovery.number > 1)
        note(recovery.uid,
             QStringLiteral("This is number %1 of its kind in this cluster within %2; Baton makes %3 by itself "
                            "(RecoveryPeriodBlockSeconds)")
                 .arg(QString::number(recovery.number), toHumanText(rules.block.period),
                      QString::number(rules.block.failovers)));
    return {true, false, {}};
}

GateVerdict Recoverer::blocked(const Finding &finding) const
{
    const QString cluster = finding.facts.clusterName;
    const auto blocking = m_parts.recoveries.blocking(finding.key(), cluster, finding.code,
                                                      settings()->policy.recoveryBlock, m_parts.clock.wall());
    if (!blocking.ok() || !*blocking || (*blocking)->open)
        return {};
    if (const Status renewed = m_parts.recoveries.renewBlocked(finding.key(), m_parts.clock.wall()); !renewed.ok())
        logError(QStringLiteral("Cannot record that the recovery of %1 is held up: %2")
                     .arg(finding.key().toString(), renewed.error().message));
    return blockedBy((*blocking)->uid, cluster, (*blocking)->left);
}

/// The cluster after all other servers, and former masters that may have joined it again,
/// have answered since the failure began: operators and other programs move replicas, too.
ClusterPtr Recoverer::askedSince(const Server &failed, const ClusterPtr &cluster) const
{
    const Mono began = failed.observation.failingSince;
    QList<InstanceKey> others;
    for (const QString &name : cluster->formerNames) {
        if (const auto former = InstanceKey::parse(name); former.ok())
            others << *former;
    }
    for (const ServerPtr &server : cluster->servers) {
        if (server->key() != failed.key())
            others << server->key();
    }
    m_parts.watch.awaitSeen(others, began == kNever ? m_parts.clock.now() : began);
    const ClusterPtr now = clusterOf(failed.key());
    return now ? now : cluster;
}

/// What would be done about a failure, and what that was planned on.
struct Recoverer::Forecast {
    const Planner &planner;
    const Policy &policy;
    const HookRunner &hooks;
    Cluster everybody; ///< the tree with replicas of other clusters that follow it, too
    Cluster tree;
    FailoverTerms terms;
    Result<Plan> plan;
};

const HookRunner &Recoverer::hooksFor(const std::optional<RecoveryOrder> &order) const
{
    static const HookRunner kNoHooks{HookSettings{}};
    return order && !order->withHooks ? kNoHooks : m_parts.hooks;
}

Recoverer::Forecast Recoverer::forecast(const Planner &planner, const Finding &finding, const ClusterPtr &cluster,
                                        const Policy &policy, const std::optional<RecoveryOrder> &order) const
{
    const FleetPtr fleet = m_parts.watch.fleet();
    const Cluster members = withoutCopiedServers(*cluster, m_parts.plans);
    Cluster everybody = treeLedBy(finding.key(), withGuests(*fleet, members));
    Cluster tree = treeLedBy(finding.key(), members);
    FailoverTerms terms;
    terms.successor = order ? order->successor : InstanceKey{};
    terms.acceptsLoss = order && order->acceptsLoss;
    if (const ServerPtr successor = baton::successorOf(*fleet, finding.key()))
        terms.replacedBy = successor->key();
    const ServerPtr failed = members.find(finding.key());
    const Status mayAct = failed && !order ? checkMayActOn(members, *failed) : Status(Done{});
    Result<Plan> plan = mayAct.ok()
        ? leanPlan(planner.plan(everybody, finding.key(), policy, PlanPhase::Whole, terms), hooksFor(order))
        : mayAct.error();
    return {planner, policy, hooksFor(order), std::move(everybody), std::move(tree), std::move(terms), std::move(plan)};
}

/// A master can fail before the leader has stored the record of its cluster, or before the fleet shows its promotion there.
static ClusterPtr withRecord(const ClusterPtr &tree, const InstanceKey &failed, const RecoveryParts &parts)
{
    if (tree->record && tree->find(tree->record->master) && currentMaster(*tree).isSettled())
        return tree;
    parts.recordClusters();
    const ClusterPtr now = parts.watch.fleet()->clusterOf(failed);
    if (!now || !now->record)
        return tree;
    Cluster recorded = *tree;
    recorded.record = now->record;
    recorded.relatives = now->relatives;
    recorded.otherMasters = now->otherMasters;
    return std::make_shared<const Cluster>(std::move(recorded));
}

Result<Plan> Recoverer::preview(const Finding &finding, const ClusterPtr &tree, const RecoveryOrder &order) const
{
    const Planner *planner = recoveryPlanner(finding.code);
    if (!planner)
        return Error{ErrorCode::Conflict, QStringLiteral("Baton does not recover from %1").arg(toString(finding.code)),
                     0};
    const ClusterPtr judged = withRecord(tree, finding.key(), m_parts);
    const ServerPtr failed = judged->find(finding.key());
    return forecast(*planner, finding, failed ? askedSince(*failed, judged) : judged, settings()->policy, order).plan;
}

RecoveryEnd Recoverer::recover(const FindingView &view, const ClusterPtr &tree, Mono admitted,
                               const std::function<void(const InstanceKey &, bool)> &demoted,
                               const std::optional<RecoveryOrder> &order)
{
    const auto settings = m_settings.get(); // one recovery, one configuration
    const Finding &finding = view.finding;
    const Planner *planner = recoveryPlanner(finding.code);
    if (!planner)
        return {false, false, {Gate::NotActionable, toString(finding.code), {}}};
    const ClusterPtr judged = withRecord(tree, finding.key(), m_parts);
    const ServerPtr failed = judged->find(finding.key());
    if (!order && finding.code == AnalysisCode::NoWriteableMasterStructureWarning && isMeantToBeClosed(failed)) {
        FailoverTerms closed;
        closed.isMeantSo = true;
        const Result<Plan> refused = planner->plan(*judged, finding.key(), settings->policy, PlanPhase::Whole, closed);
        return {false, false, {Gate::NoCandidate, refused.ok() ? Phrase() : refused.error().message, {}}};
    }
    const ClusterPtr cluster = failed ? askedSince(*failed, judged) : judged;
    // These replicas were not asked yet whether they reach the failed server. An operator's order does not depend on it.
    if (const QStringList more = followersBeside(*judged, *cluster, finding.key()); !order && !more.isEmpty())
        return {false,
                false,
                {Gate::EvidenceLacking,
                 QStringLiteral("%1 was found to replicate from it, too").arg(more.join(u", ")),
                 {}}};
    if (const QString why = planner->replacesMaster ? QString() : whyOutdated(*cluster, finding, m_parts.plans);
        !why.isEmpty())
        return {false, false, {Gate::EvidenceLacking, why, {}}};
    Forecast known = forecast(*planner, finding, cluster, settings->policy, order);
    if (known.plan.ok() && order && !order->confirmed.isEmpty() && order->confirmed != known.plan->hash())
        return {false,
                false,
                {Gate::NotActionable,
                 QStringLiteral("another plan than the one that was confirmed would be right now"),
                 {}},
                {},
                {},
                *known.plan};
    return recoverAsForecast(view, known, admitted, demoted, order);
}

/// Records the failure and, if there is a plan, registers the recovery and carries it out.
RecoveryEnd Recoverer::recoverAsForecast(const FindingView &view, Forecast &known, Mono admitted,
                                         const std::function<void(const InstanceKey &, bool)> &demoted,
                                         const std::optional<RecoveryOrder> &order)
{
    const Finding &finding = view.finding;
    const Cluster &tree = known.tree;
    if (known.plan.ok())
        connectAhead(tree.replicasOf(finding.key()));
    // A failure is recorded even if no server can take over.
    const Result<qint64> detection = registerDetection(view, tree, known.hooks);
    if (!known.plan.ok()) {
        reportUnrecovered(finding, tree, known.plan.error(), known.hooks);
        return {false, false, refusedByPlanner(known.plan.error())};
    }
    if (!detection.ok())
        return {false,
                false,
                {detection.error().code == ErrorCode::Storage ? Gate::BackendUnavailable : Gate::EvidenceLacking,
                 detection.error().message,
                 {}}};
    Recovery recovery = newRecovery(finding, tree);
    const PlanClaim claim(m_parts.claims, recovery.uid);
    recovery.detectionId = *detection;
    RecoveryEnd begun = begin(finding, *known.plan, order.has_value(), recovery);
    if (!begun.begun && begun.verdict.gate != Gate::AntiFlapping && begun.verdict.gate != Gate::NotLeader
        && m_parts.plans.interruptRepairs(serversOf(*known.plan), m_parts.clock.wall()).valueOr(false))
        begun = begin(finding, *known.plan, order.has_value(), recovery);
    if (!begun.begun)
        return begun;

    const std::shared_ptr<ServerJobs> jobs = serverJobs();
    Failover failover{recovery, finding, *known.plan, known.policy, known.hooks};
    const bool isConfirmed = order && !order->confirmed.isEmpty() && known.planner.replacesMaster;
    if (isConfirmed)
        known.terms.successor = known.plan->successor;
    failover.planAgain = [&](const Lessons &lessons) -> Result<Plan> {
        BATON_TRY(again, planAgain(*jobs, finding, known, admitted, lessons));
        if (isConfirmed)
            BATON_CHECK(checkAsConfirmed(*known.plan, again));
        return again;
    };
    failover.isClosedBefore = finding.code == AnalysisCode::UnwritableMaster;
    failover.stillStands = [&]() -> Status {
        BATON_CHECK(stillStands(finding, admitted));
        return failover.isClosedBefore ? closeBefore(finding.key(), demoted) : Status(Done{});
    };
    failover.isEnding = [this] { return m_stopping.load(); };
    failover.demoted = demoted;
    failover.promoted = [this](const InstanceKey &successor) { noteAsMaster(successor); };
    failover.awaitWithdrawal = m_parts.awaitWithdrawal;
    const Execution execution = runFailover(records(), *jobs, failover);
    if (execution.handedOver)
        return {true, false, {Gate::NotLeader, QStringLiteral("another node goes on with it"), {}}};
    settle(recovery, execution, finding, known.hooks);
    return {true,
            execution.successful,
            {execution.reason.code() == kReplicaReturned ? Gate::EvidenceLacking : Gate::Open,
             execution.errors.join(u"; "),
             {}},
            execution.plan.successor,
            execution.plan.warnings};
}

Result<Plan> Recoverer::planAgain(ServerJobs &jobs, const Finding &finding, Forecast &known, Mono admitted,
                                  const Lessons &lessons)
{
    // After this, a plan that promotes no server does not check again whether the failure still stands.
    if (!known.planner.replacesMaster && !finding.facts.lastCheckValid)
        BATON_CHECK(stillStands(finding, admitted));
    FailoverTerms &terms = known.terms;
    terms.lessons = lessons;
    terms.before = &known.everybody;
    return leanPlan(known.planner.plan(probeConcerned(jobs, known.everybody, finding), finding.key(), known.policy,
                                       PlanPhase::AfterCheckpoint, terms),
                    known.hooks);
}

void Recoverer::connectAhead(const QList<ServerPtr> &replicas)
{
    for (const ServerPtr &replica : replicas) {
        if (replica->observation.valid())
            m_parts.pool.post([jobs = serverJobs(), key = replica->key()] { jobs->connectAhead(key); });
    }
}

/// Keeps a master that lives, and cannot write just now, from taking writes while it is replaced.
Status Recoverer::closeBefore(const InstanceKey &master,
                              const std::function<void(const InstanceKey &, bool)> &demoted) const
{
    demoted(master, true);
    const Status closed = cutOff(master);
    if (!closed.ok())
        demoted(master, false);
    return closed;
}

/// The cluster with new answers of all servers whose state decides, asked in parallel.
Cluster Recoverer::probeConcerned(ServerJobs &jobs, const Cluster &cluster, const Finding &finding)
{
    Cluster fresh = cluster;
    for (ServerPtr &relative : fresh.relatives)
        relative = m_parts.watch.fleet()->servers.value(relative->key(), relative);
    const QList<ServerPtr> concerned = concernedBy(cluster, finding);
    const std::vector<Result<Look>> looks = lookAtLogsToo(jobs, concerned);
    for (size_t i = 0; i < looks.size(); ++i) {
        const ServerPtr &before = concerned.at(qsizetype(i));
        const Result<Look> &look = looks[i];
        fresh.servers[fresh.servers.indexOf(before)] =
            std::make_shared<const Server>(seenWhole(*before, look, m_parts.clock.now()));
        if (look.ok() && look->result.complete)
            m_parts.watch.adopt(before->key(), look->result, look->times);
    }
    return fresh;
}

/// Called before the point of no return: an error unless the watch has gone round once more, was not
/// suspended since the gate opened, and the master still does not answer, or still cannot write.
Status Recoverer::stillStands(const Finding &finding, Mono admitted) const
{
    const InstanceKey &failed = finding.key();
    if (!m_parts.watch.awaitRound(2s))
        return Error{ErrorCode::Conflict, QStringLiteral("probing makes no progress"), 0};
    if (m_parts.watch.voidBefore() > admitted)
        return Error{ErrorCode::Conflict, QStringLiteral("Baton was suspended since the preconditions were checked"),
                     0};
    const ServerPtr master = m_parts.watch.fleet()->find(failed);
    if (finding.code == AnalysisCode::UnwritableMaster)
        return master && writeTroubleOf(*master)
            ? Status(Done{})
            : Error{ErrorCode::Conflict, QStringLiteral("%1 can write again, or is dead").arg(failed.toString()), 0};
    if (master && master->observation.failingSince == kNever)
        return Error{ErrorCode::Conflict, QStringLiteral("%1 responds again").arg(failed.toString()), 0};
    return Done{};
}

void Recoverer::note(const QString &uid, const QString &message) const
{
    noteInRecovery(uid, message, m_parts.nodeHost, m_parts.decisions, m_parts.clock.wall());
}

void Recoverer::reportUnrecovered(const Finding &finding, const Cluster &cluster, const Error &why,
                                  const HookRunner &hooks)
{
    const auto settings = m_settings.get();
    const Mono now = m_parts.clock.now();
    if (!hooks.hasHooks(QStringLiteral("PostUnsuccessfulFailoverProcesses")))
        return;
    {
        const std::lock_guard lock(m_mutex);
        const Mono told = m_unrecovered.value(finding.key(), kNever);
        if (settings->policy.noop || (told != kNever && now - told < settings->policy.detectionBlock))
            return;
        m_unrecovered.insert(finding.key(), now);
    }
    Recovery recovery = newRecovery(finding, cluster);
    recovery.errors = QStringList{why.message};
    recovery.end = recovery.start;
    (void)hooks.run(QStringLiteral("PostUnsuccessfulFailoverProcesses"), {finding, recovery, {}, m_parts.nodeHost},
                    false, [](const QString &message) { logInfo(message); });
}

static QString achievementOf(const Recovery &recovery, const Execution &execution)
{
    const Planner *planner = plannerOf(execution.plan.kind);
    return planner && !planner->replacesMaster
        ? QString(execution.plan.summary)
        : QStringLiteral("%1 took over from %2").arg(recovery.successor.toString(), recovery.oldMaster.toString());
}

/// After a rollback: false if somebody else has promoted a replica, so that applications must not be sent back to the old master.
static bool isStillMaster(const Recovery &recovery, const RecoveryParts &parts)
{
    parts.watch.awaitSeen(recovery.replicas, parts.clock.now());
    const ClusterPtr cluster = parts.watch.fleet()->clusterOf(recovery.oldMaster);
    const ServerPtr master = cluster ? cluster->find(recovery.oldMaster) : nullptr;
    return !master || checkMayActOn(*cluster, *master).ok();
}

/// Makes the final records: what came of the recovery, and which servers are lost. A recovery
/// that changed nothing does not hold up the next one.
void Recoverer::settle(Recovery recovery, const Execution &execution, const Finding &finding, const HookRunner &hooks)
{
    recovery = concluded(std::move(recovery), execution, m_parts.clock.wall());
    const Duration took = recovery.end - recovery.start;
    note(recovery.uid,
         execution.successful
             ? QStringLiteral("Recovered in %1: %2").arg(toHumanText(took), achievementOf(recovery, execution))
             : QStringLiteral("Not recovered after %1%2: %3")
                   .arg(toHumanText(took), execution.undone ? QStringLiteral(", everything rolled back") : QString(),
                        recovery.errors.join(u"; ")));
    if (execution.successful && execution.plan.knownLoss > 0)
        logWarning(QStringLiteral("The failover from %1 has lost at least %2.")
                       .arg(recovery.oldMaster.toString(), transactionsText(execution.plan.knownLoss)));
    storeEnd(recovery, execution);
    if (!execution.successful && !settings()->policy.noop)
        (void)hooks.run(QStringLiteral("PostUnsuccessfulFailoverProcesses"), {finding, recovery, {}, m_parts.nodeHost},
                        false, [this, &recovery](const QString &message) { note(recovery.uid, message); });
    QList<InstanceKey> everybody = recovery.participating;
    everybody.append(recovery.oldMaster);
    m_parts.events.publish(event::RecoveryEnded{recovery, execution.undone && isStillMaster(recovery, m_parts)});
    // The watch must have seen these servers anew: their former state would look like another failure.
    m_parts.watch.awaitSeen(everybody, m_parts.clock.now());
}

/// Records the end of a recovery. Tries for a while, because the backend may come back; if it
/// does not, the next start finishes the open plan.
void Recoverer::storeEnd(const Recovery &recovery, const Execution &execution) const
{
    const QList<Decision> end = marksBeforeEnd(execution, settings()->policy, m_parts.nodeHost, m_parts.clock.wall())
        << decision::resolveRecovery(m_parts.nodeHost, recovery, endingOf(execution));
    constexpr int kTries = 20;
    const auto store = [&] {
        const Status steps = storeMissedSteps(m_parts.plans, execution);
        return steps.ok() ? submitInOrder(m_parts.decisions, end)
                          : Outcome{Outcome::State::Unknown, steps.error().message, {}};
    };
    Outcome outcome = store();
    for (int attempt = 1; !outcome.applied() && attempt < kTries && !m_stopping; ++attempt) {
        logError(QStringLiteral("Cannot record the end of recovery %1: %2").arg(recovery.uid, outcome.message));
        std::this_thread::sleep_for(1s);
        outcome = store();
    }
    const Planner *planner = plannerOf(execution.plan.kind);
    AuditEntry entry{0,
                     recovery.end,
                     planner ? planner->auditType.toString() : execution.plan.kind,
                     recovery.oldMaster,
                     recovery.clusterName,
                     {}};
    const bool promoted = !planner || planner->replacesMaster;
    entry.message = !execution.successful ? recovery.errors.join(u"; ")
        : promoted                        ? QStringLiteral("promoted %1").arg(recovery.successor.toString())
                                          : QString(execution.plan.summary);
    if (execution.successful && !recovery.errors.isEmpty())
        entry.message += QStringLiteral("; partly done: %1").arg(recovery.errors.join(u"; "));
    if (const Status noted = m_parts.audit.add(entry); !noted.ok())
        logError(QStringLiteral("Cannot add recovery %1 to the audit: %2").arg(recovery.uid, noted.error().message));
}

void Recoverer::recordShadowPlan(const FindingView &view, const Cluster &cluster)
{
    const Planner *planner = recoveryPlanner(view.finding.code);
    if (!planner)
        return;
    const InstanceKey &failed = view.finding.key();
    const Result<Plan> planned = planner->plan(treeLedBy(failed, withGuests(*m_parts.watch.fleet(), cluster)), failed,
                                               settings()->policy, PlanPhase::Whole, FailoverTerms());
    Plan plan = planned.valueOr({});
    if (!planned.ok()) {
        plan.kind = planner->kind.toString();
        plan.clusterName = cluster.name;
        plan.oldMaster = failed;
        plan.summary = planned.error().message;
    }
    const bool tests = view.finding.evidence.asksForTests();
    logWarning(
        QStringLiteral("Shadow mode: would %1%2 %3 on %4: %5")
            .arg(tests ? QStringLiteral("restart IO threads as a test and, if they cannot connect, ") : QString(),
                 planned.ok() ? QStringLiteral("recover") : QStringLiteral("refuse to recover"),
                 toString(view.finding.code), failed.toString(), plan.summary));
    const Wall now = m_parts.clock.wall();
    const QString uid =
        QStringLiteral("shadow:%1:%2").arg(view.finding.key().toString()).arg(now.time_since_epoch().count());
    if (const Status saved = m_parts.plans.savePlan(uid, plan, now, PlanState::Shadow); !saved.ok())
        logError(QStringLiteral("Cannot record the shadow plan: %1").arg(saved.error().message));
}

} // namespace baton
