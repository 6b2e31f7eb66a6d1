// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/durabilitykeeper.h"

#include "model/durability/connectionlimit.h"
#include "model/durability/eligibility.h"
#include "model/durability/masterchange.h"
#include "model/gtid/transactions.h"
#include "model/membership/currentmaster.h"
#include "model/planning/claims.h"
#include "model/readiness/protection.h"
#include "server/background/repair/durabilityservers.h"
#include "server/core/log.h"
#include "server/mysql/servererror.h"
#include "server/plans/repairrecords.h"
#include "server/steps/replication/stopping.h"
#include "server/steps/replication/tending.h"
#include "server/steps/replication/waitingsteps.h"
#include "server/steps/sessions/waitingcommits.h"
#include "server/steps/writes/semisyncsettings.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr int kPoliciesAtOnce = 32;
/// When a data centre fails, many masters lose their replicas at once.
constexpr int kStalledAtOnce = 96;
constexpr Duration kStatementBudget = 3s;
constexpr Duration kLongestRound = 6s;
constexpr Duration kRetryReplicaAfter = 20s;
/// A replica can seem well although its acknowledgements are lost. If commits stall again at once, they get this long before the next try.
constexpr Duration kStaysAloneFor = 15s;
/// Once commits have waited for too long, a plan that works on the master still gets this long. One that takes longer may be waiting for those commits.
constexpr Duration kTimeForPlan = 500ms;

} // namespace

/// The work for one master, until there is nothing left to do.
struct DurabilityKeeper::Round {
    InstanceKey master;
    const Policy &policy;
    ServerJobs &jobs;
    StoredRecord stored{};
    QSet<InstanceKey> silent{}; ///< replicas that have not responded in time once, and are not waited for again
    /// opened() of the connection that had the master's lock when the record was read.
    std::optional<std::chrono::steady_clock::time_point> locked{};
    QHash<InstanceKey, AckReplica> earlierRuns{}; ///< see DurabilityView
    Mono masterBusySince = kNever; ///< when a plan was first seen to work on the master; kNever while none does

    bool waitsForPlan(bool isMasterBusy, Mono now)
    {
        if (!isMasterBusy)
            masterBusySince = kNever;
        else if (masterBusySince == kNever)
            masterBusySince = now;
        return isMasterBusy && now - masterBusySince < kTimeForPlan;
    }

    /// Runs `work` on the connection that has the master's lock, or not at all.
    Status onMaster(const std::function<Status(ServerJob &)> &work, Duration budget = kStatementBudget) const
    {
        return jobs.with<Done>(master, budget, [work, connection = locked](ServerJob &job) -> Status {
            BATON_CHECK(job.look());
            job.link.continueExclusive(connection);
            return work(job);
        });
    }
};

DurabilityKeeper::DurabilityKeeper(Parts parts, const JobSettings &settings, const Policy &policy)
    : m_parts(std::move(parts))
    , m_settings(std::make_shared<const JobSettings>(settings))
    , m_policy(std::make_shared<const Policy>(policy))
    , m_attempts(m_parts.clock, kPoliciesAtOnce, "durability", kStalledAtOnce)
{
}

void DurabilityKeeper::stop()
{
    m_isStopping = true;
    m_attempts.stop();
}

ServerJobs DurabilityKeeper::newJobs() const
{
    const auto settings = m_settings.get();
    return {m_parts.clock, m_parts.pool, settings->link, settings->connect,
            [this](const InstanceKey &key) { return m_parts.watch.recall(key); }};
}

Result<PlanActivity> DurabilityKeeper::activityAt(const InstanceKey &master) const
{
    BATON_TRY(plans, m_parts.plans.runningPlans());
    return activityOf(plans, master);
}

/// A plan is stored before it takes a lock. So if no plan changes the server once the lock is found to be held, its holder is no plan.
static std::function<bool()> unlessPlanChanges(PlanTable &plans, const InstanceKey &key)
{
    return [&plans, key] {
        const Result<QList<RunningPlan>> running = plans.runningPlans();
        return running.ok() && !activityOf(*running, key).mayChange(key);
    };
}

/// Runs `work` with the server's lock, after a new look at the server.
Status DurabilityKeeper::withLock(ServerJobs &jobs, const InstanceKey &key,
                                  const std::function<Status(ServerJob &)> &work) const
{
    return jobs.with<Done>(key, kStatementBudget, [work, key, &plans = m_parts.plans](ServerJob &job) -> Status {
        Status locked = job.link.beginExclusive(unlessPlanChanges(plans, key));
        if (!locked.ok() && locked.error().code == ErrorCode::Forbidden)
            return Error{ErrorCode::Conflict, locked.error().message};
        if (!locked.ok())
            return locked;
        BATON_CHECK(job.look());
        return work(job);
    });
}

DurabilityKeeper::History DurabilityKeeper::historyOf(const InstanceKey &master)
{
    const std::lock_guard lock(m_mutex);
    return m_histories.value(master);
}

DurabilityView DurabilityKeeper::viewOf(const Cluster &cluster, const Server &master, const Policy &policy)
{
    const History history = historyOf(master.key());
    DurabilityView view{.cluster = cluster,
                        .master = master,
                        .policy = policy,
                        .now = m_parts.clock.now(),
                        .lastHelp = history.lastHelp,
                        .lastTransfer = history.lastTransfer};
    view.isForgotten = view.now < history.forgottenUntil;
    view.mayEnd = master.marks.record->durability && m_parts.mayEnd();
    view.mayBegin = !master.marks.record->durability && hasRecordedMaster(cluster) && m_parts.mayBegin();
    view.hasSecondMaster = unacknowledgedFor(master) > 0s && !currentMaster(cluster).promoted.isEmpty();
    for (const auto &[key, at] : history.tried.asKeyValueRange()) {
        // A forgotten replica that is still listed after that is alive, and would only reconnect again and again.
        const ServerPtr replica = cluster.find(key);
        const bool hasReturned = replica && replica->observation.valid() && replica->observation.roleSince > at;
        if (!replica || (view.now - at < kRetryReplicaAfter && !hasReturned))
            view.triedLately << key;
        if (view.now - at < kReconnectsWithin)
            view.reconnecting << key;
    }
    return view;
}

void DurabilityKeeper::tick(const Admit &admit)
{
    if (!admit(AutoAction::Durability, {}))
        return;
    const auto policy = m_policy.get();
    const FleetPtr fleet = m_parts.watch.fleet();
    startRedeployedReplicas(*fleet);
    const bool isConfigured = std::ranges::any_of(
        policy->durability.byFilter, [](DurabilityPolicy one) { return one != DurabilityPolicy::Unmanaged; });
    for (const ClusterPtr &cluster : fleet->clusters) {
        for (const ServerPtr &server : cluster->servers) {
            const std::optional<DurabilityRecord> &record = server->marks.record->durability;
            const bool hasRaisedLimit = server->observation.valid() && server->marks.record->connectionLimit;
            if (!record && !hasRaisedLimit && (!isConfigured || server->depth > 0))
                continue;
            const InstanceKey key = server->key();
            watchReplicasOfReplaced(*cluster, *server);
            releaseLockedReplicas(*cluster, *server);
            const bool isMaster = server->isCoMaster || !server->instance.replication.master.isValid();
            if (hasLeftoverRecord(*server)
                || (record && !server->observation.valid() && withDiscardedRelayLogs(*cluster, *record))) {
                m_attempts.begin(key, [this, key]() -> Attempts::End {
                    const Status done = tidyRecord(key);
                    return {1s, done.ok() ? Phrase() : done.error().message};
                });
            } else if (hasRaisedLimit
                       || (isMaster && server->observation.valid()
                           && (nextDurabilityStep(viewOf(*cluster, *server, *policy)).action != DurabilityAction::None
                               || needsConnection(*cluster, *server, DurabilityAction::None)))) {
                const bool mayGoAlone = record && record->policy == DurabilityPolicy::Lossless
                    && server->observation.unacknowledgedSince != kNever;
                m_attempts.begin(
                    key, [this, key, &admit] { return keep(key, admit); },
                    mayGoAlone ? Attempts::Urgency::Urgent : Attempts::Urgency::Ordinary);
            }
        }
    }
}

bool DurabilityKeeper::endPolicy(const InstanceKey &master)
{
    constexpr Duration kPatience = 10s;
    // The policy passes to another server in a master change, which may begin at any moment.
    const auto keepsMaster = [&] {
        const ServerPtr now = m_parts.watch.fleet()->find(master);
        const auto activity = activityAt(master);
        return now && (now->isCoMaster || !now->instance.replication.master.isValid()) && !isLostInRecovery(now->marks)
            && activity.ok() && !activity->isMasterChangeOpen;
    };
    m_parts.watch.awaitSeen({master}, m_parts.clock.now());
    const ServerPtr server = m_parts.watch.fleet()->find(master);
    const std::optional<DurabilityRecord> record = m_parts.plans.recordOf(master).valueOr({}).record.durability;
    if (!server || !keepsMaster() || !record || record->successor.isValid() || record->isRestored)
        return false;
    const Instance &instance = server->instance;
    if (!server->observation.valid() || hasWaitingCommits(*server)
        || (instance.commits.waiting > 0 && instance.semiSync.clients == 0))
        return false;
    const auto forgetUntil = [this, &master](Mono end) {
        const std::lock_guard lock(m_mutex);
        m_histories[master].forgottenUntil = end;
    };
    forgetUntil(m_parts.clock.now() + 2 * kPatience);
    const Admit always = [](AutoAction, const InstanceKey &) { return true; };
    for (const Deadline deadline{m_parts.clock.now() + kPatience}; !deadline.passed(m_parts.clock.now());) {
        m_attempts.begin(
            master, [this, master, always] { return keep(master, always); }, Attempts::Urgency::Urgent);
        std::this_thread::sleep_for(50ms);
        if (const Result<StoredRecord> stored = m_parts.plans.recordOf(master);
            stored.ok() && !stored->record.durability)
            return keepsMaster();
    }
    forgetUntil(kNever);
    return false;
}

/// Whether a rolling restart explains the error.
static bool isOfRestart(const Error &error, const QList<ServerPtr> &replicas)
{
    return isConnectionError(error.native) && std::ranges::any_of(replicas, [](const ServerPtr &one) {
               return !claimHolder(*one, ClaimKind::Restart).isEmpty();
           });
}

Status DurabilityKeeper::adjustConnectionLimit(const InstanceKey &key, const Policy &policy)
{
    constexpr Duration kTimeToConnect = 5s;
    const ClusterPtr cluster = m_parts.watch.fleet()->clusterOf(key);
    const ServerPtr known = cluster ? m_parts.watch.fleet()->find(key) : nullptr;
    if (!known || !known->observation.valid()
        || !(known->instance.isAtConnectionLimit || known->marks.record->connectionLimit))
        return Done{};
    const Mono now = m_parts.clock.now();
    if (needsConnection(*cluster, *known, nextDurabilityStep(viewOf(*cluster, *known, policy)).action)) {
        const std::lock_guard lock(m_mutex);
        m_histories[key].needsRoomUntil = now + kTimeToConnect;
    }
    BATON_TRY(stored, m_parts.plans.recordOf(key));
    m_parts.watch.awaitSeen({key}, now);
    const ServerPtr seen = m_parts.watch.fleet()->find(key);
    if (!seen || seen->observation.lastComplete < now)
        return Done{};
    Server server = *seen;
    server.marks.record = SharedRecord(stored.record);
    const std::optional<LimitChange> change = nextLimitChange(server, now < historyOf(key).needsRoomUntil);
    if (!change)
        return Done{};
    ServerRecord record = stored.record;
    record.connectionLimit = change->record;
    BATON_CHECK(changeRecords(m_parts.decisions, m_parts.nodeHost, m_parts.clock.wall(), {{stored, record}}));
    m_parts.showRecords();
    if (change->maxConnections == 0)
        return Done{};
    const QString name = key.toString(), value = QString::number(change->maxConnections);
    if (change->maxConnections > server.instance.maxConnections)
        logWarning(
            u"Waiting commits have used up the connections of %1. Baton raises max_connections to %2 for a moment."_s
                .arg(name, value));
    else
        logInfo(u"Baton restores max_connections=%2 on %1."_s.arg(name, value));
    m_parts.watch.sendWithProbe(key, u"SET GLOBAL max_connections = "_s + value);
    m_parts.watch.awaitSeen({key}, m_parts.clock.now());
    return Done{};
}

Attempts::End DurabilityKeeper::keep(const InstanceKey &master, const Admit &admit)
{
    const auto policy = m_policy.get();
    ServerJobs jobs = newJobs();
    Round round{master, *policy, jobs};
    const Mono began = m_parts.clock.now();
    while (!m_isStopping && m_parts.clock.now() - began < kLongestRound && admit(AutoAction::Durability, master)) {
        const Status adjusted = adjustConnectionLimit(master, *policy);
        const Result<DurabilityAction> action = adjusted.ok() ? runRound(round) : adjusted.error();
        if (!action.ok() && isOfRestart(action.error(), m_parts.watch.fleet()->replicasOf(master)))
            break;
        if (!action.ok())
            return {500ms,
                    u"Cannot keep the durability policy of %1: %2"_s.arg(master.toString(), action.error().message)};
        if (*action == DurabilityAction::None)
            break;
        if (*action == DurabilityAction::Look)
            std::this_thread::sleep_for(200ms);
    }
    return {500ms};
}

/// Also adds those of `others` that have just become replicas of the master.
static Cluster withNewestServers(Cluster cluster, const FleetSnapshot &fleet, const Server &master,
                                 const QList<InstanceKey> &others)
{
    for (const InstanceKey &key : others) {
        const ServerPtr server = fleet.find(key);
        if (server && !cluster.find(key) && server->instance.replication.master == master.key())
            cluster.servers.insert(std::ranges::lower_bound(cluster.servers, key, {}, &Server::key), server);
    }
    for (ServerPtr &server : cluster.servers) {
        const ServerPtr newest = fleet.find(server->key());
        server = server->key() == master.key() ? std::make_shared<const Server>(master) : newest ? newest : server;
    }
    return cluster;
}

/// The cluster with the stored record, a response of the master that is newer than that, and even newer ones of the other servers.
/// Nothing if the master does not respond. Forbidden if a plan has its lock, unless `overridesPlan`.
Result<std::optional<Cluster>> DurabilityKeeper::look(Round &round, QSet<quint32> &connected, bool overridesPlan)
{
    using Listed = std::pair<QSet<quint32>, std::optional<std::chrono::steady_clock::time_point>>;
    const std::function<bool()> mayEndHolder = overridesPlan ? nullptr : unlessPlanChanges(m_parts.plans, round.master);
    const auto lockAndList = [mayEndHolder](ServerJob &job) -> Result<Listed> {
        BATON_CHECK(job.link.beginExclusive(mayEndHolder));
        BATON_CHECK(job.look());
        BATON_TRY(ids, connectedReplicas(job));
        return Listed{ids, job.link.opened()};
    };
    BATON_TRY(first, round.jobs.with<Listed>(round.master, kStatementBudget, lockAndList));
    round.locked = first.second;
    BATON_TRY(stored, m_parts.plans.recordOf(round.master));
    round.stored = stored;

    round.earlierRuns = runsOf(m_parts.watch.fleet()->replicasOf(round.master));
    const Mono asked = m_parts.clock.now();
    m_parts.watch.awaitSeen({round.master}, asked);
    const ClusterPtr known = m_parts.watch.fleet()->clusterOf(round.master);
    const ServerPtr seen = known ? known->find(round.master) : nullptr;
    if (!seen || !seen->observation.valid() || seen->observation.partial || seen->observation.lastComplete < asked)
        return std::optional<Cluster>();
    BATON_TRY(second, round.jobs.with<QSet<quint32>>(round.master, kStatementBudget, connectedReplicas));
    connected = first.first + second;

    QList<InstanceKey> others = replicasToAsk(*known, round.master, stored.record);
    others.removeIf(
        [&](const InstanceKey &key) { return round.silent.contains(key) || !m_parts.watch.fleet()->find(key); });
    const Mono later = m_parts.clock.now();
    m_parts.watch.awaitSeen(others, later);
    // That does not wait for a server that was down. If the master lists it again, it is probably back.
    const auto isReturning = [&](const InstanceKey &key) {
        const ServerPtr server = m_parts.watch.fleet()->find(key);
        return server && !server->observation.valid() && connected.contains(server->instance.serverId)
            && stored.record.durability && !stored.record.durability->replicas.contains(key);
    };
    while (std::ranges::any_of(others, isReturning) && m_parts.clock.now() < later + 500ms)
        std::this_thread::sleep_for(20ms);
    Server master = *seen;
    master.marks.record = SharedRecord(stored.record);
    const Cluster cluster = withNewestServers(*known, *m_parts.watch.fleet(), master, others);
    for (const ServerPtr &server : cluster.servers) {
        if (others.contains(server->key()) && server->observation.lastComplete < later)
            round.silent << server->key();
    }
    return std::optional(cluster);
}

/// Asks whether commits wait only because a large event is still on its way, shortly before that would count as a failure.
void DurabilityKeeper::watchTransfer(Round &round, const Cluster &cluster, const Server &master)
{
    constexpr Duration kBudget = 1s;
    const Duration limit = patienceForReplicas(master, cluster.replicasOf(round.master), round.policy);
    if (master.instance.commits.waiting == 0 || unacknowledgedFor(master) < limit - 500ms)
        return;
    // The end of the event is still in the network when the master has sent it.
    const bool wasSending = historyOf(round.master).lastTransfer > m_parts.clock.now() - limit / 2;
    if (!wasSending && !round.jobs.with<bool>(round.master, kBudget, isSendingEvent).valueOr(false))
        return;
    for (const ServerPtr &replica : cluster.replicasOf(round.master)) {
        if (isAcknowledging(*replica) && !round.silent.contains(replica->key())
            && round.jobs.with<bool>(replica->key(), kBudget, isReceivingData).valueOr(false)) {
            const std::lock_guard lock(m_mutex);
            m_histories[round.master].lastTransfer = m_parts.clock.now();
            return;
        }
    }
}

static Result<DurabilityAction> logOutcome(const DurabilityStep &step, const Status &done)
{
    if (!done.ok())
        return done.error().code == ErrorCode::Conflict ? Result<DurabilityAction>(DurabilityAction::Look)
                                                        : done.error();
    if (!step.why.isEmpty())
        (step.action == DurabilityAction::GoAlone ? logWarning : logInfo)(step.why + u'.');
    return step.action;
}

Result<DurabilityAction> DurabilityKeeper::runRound(Round &round)
{
    // Taking the master's lock would end the session of a plan that works there. That is done only for commits that have waited too long.
    BATON_TRY(earlier, m_parts.plans.runningPlans());
    const bool isMasterBusy = activityOf(earlier, round.master).mayChange(round.master);
    const ServerPtr known = m_parts.watch.fleet()->find(round.master);
    const bool isReplica = known && known->instance.replication.master.isValid() && !known->isCoMaster;
    if (!known || isReplica
        || (isMasterBusy && (!known->observation.valid() || known->observation.unacknowledgedSince == kNever)))
        return DurabilityAction::None;
    if (round.waitsForPlan(isMasterBusy, m_parts.clock.now())
        || (isMasterBusy
            && unacknowledgedFor(*known)
                < patienceForReplicas(*known, m_parts.watch.fleet()->replicasOf(round.master), round.policy))) {
        m_parts.watch.awaitSeen({round.master}, m_parts.clock.now());
        return DurabilityAction::Look;
    }
    QSet<quint32> connected;
    Result<std::optional<Cluster>> looked = look(round, connected, isMasterBusy);
    // A replica that has just come back can be confirmed only by a later response of the master. Until then it would block a failover.
    if (looked.ok() && *looked && hasNewRun((*looked)->replicasOf(round.master), round.earlierRuns))
        looked = look(round, connected, isMasterBusy);
    if (!looked.ok() && looked.error().code == ErrorCode::Forbidden)
        return DurabilityAction::Look;
    BATON_TRY(cluster, looked);
    // A plan changes the record before it changes a replica, so its replicas are either busy here, or the record is not stored.
    BATON_TRY(plans, m_parts.plans.runningPlans());
    const PlanActivity activity = activityOf(plans + earlier, round.master);
    const ServerPtr master = cluster ? cluster->find(round.master) : nullptr;
    if (!master || (master->instance.replication.master.isValid() && !master->isCoMaster))
        return DurabilityAction::None;
    watchTransfer(round, *cluster, *master);
    DurabilityView view = viewOf(*cluster, *master, round.policy);
    view.connected = connected;
    view.earlierRuns = round.earlierRuns;
    view.busy = activity.busy;
    view.copied = serversBeingCopied(plans); // not from `earlier`: a copy may have ended before the record was read
    view.isBeforePromotion = activity.isBeforePromotion;
    const DurabilityStep step = nextDurabilityStep(view);
    if (step.action == DurabilityAction::SwitchOn
        && round.stored.record.durability->policy == DurabilityPolicy::Lossless
        && view.now < historyOf(round.master).aloneUntil)
        return DurabilityAction::None;
    return logOutcome(step, carryOut(round, step, *cluster));
}

Status DurabilityKeeper::store(const StoredRecord &before, std::optional<DurabilityRecord> record)
{
    if (record)
        ++record->revision;
    return changeRecords(m_parts.decisions, m_parts.nodeHost, m_parts.clock.wall(),
                         {withDurability(before, std::move(record))});
}

Status DurabilityKeeper::carryOut(Round &round, const DurabilityStep &step, const Cluster &cluster)
{
    using enum DurabilityAction;
    if (step.action == EnableReplica || step.action == ReleaseCommits || step.action == Disconnect) {
        const std::lock_guard lock(m_mutex);
        History &history = m_histories[round.master];
        (step.action == Disconnect ? history.tried[step.replica] : history.lastHelp) = m_parts.clock.now();
    }
    // With the lock, no earlier statement can enable semi-sync there after the replica has left the record.
    for (const InstanceKey &key : step.disabled) {
        BATON_CHECK(withLock(round.jobs, key, [](ServerJob &job) -> Status {
            const SemiSync &semiSync = job.instance.semiSync;
            return semiSync.replicaEnabled || semiSync.replicaStatus
                ? Status(Error{ErrorCode::Conflict, u"its semi-sync is on again"_s})
                : Status(Done{});
        }));
    }
    if (step.record && !step.replica.isValid())
        BATON_CHECK(store(round.stored, step.record));
    Status done = Done{};
    if (step.action == GoAlone)
        done = round.onMaster([](ServerJob &job) { return changeSemiSync(job, u"master off"_s).status; });
    else if (step.action == SwitchOn)
        done = round.onMaster([](ServerJob &job) { return setSemiSync(job, kPolicySemiSync); });
    else if (step.action == EnableReplica || step.action == DisableReplica)
        done = changeReplica(round, step);
    else if (step.action == ReleaseCommits)
        releaseCommits(round);
    else if (step.action == Disconnect)
        done = round.onMaster([key = step.replica, replica = cluster.find(step.replica),
                               others = reachableReplicas(cluster, round.master)](ServerJob &job) {
            return endDumpThreads(job, key, replica, others);
        });
    else if (step.action == Restore)
        done = restore(round, cluster);
    if (step.action == DisableReplica && done.ok() && isAcknowledging(*cluster.find(step.replica)))
        awaitFewerClients(round.jobs, round.master, cluster.find(round.master)->instance.semiSync.clients);
    if (step.action == GoAlone && done.ok()) {
        const std::lock_guard lock(m_mutex);
        Mono &until = m_histories[round.master].aloneUntil;
        const Mono now = m_parts.clock.now();
        until = until > now - round.policy.durability.aloneAfter - 3s ? now + kStaysAloneFor : now;
    }
    if (step.record || step.action == Restore)
        m_parts.showRecords();
    return done;
}

/// Errors are left to the next round, which sees whether commits still wait.
void DurabilityKeeper::releaseCommits(const Round &round)
{
    if (round.stored.record.durability->policy == DurabilityPolicy::Strict) {
        (void)round.onMaster([](ServerJob &job) -> Status {
            BATON_TRY(killed, job.instance.version.isMariaDb() ? unblockBinaryLog(job) : Result<int>(0));
            if (killed > 0)
                logWarning(u"Waiting commits kept %1 from sending its binary log to a replica that is back, so their "
                           "sessions were killed: %2. None was told that it succeeded."_s.arg(
                               job.instance.key.toString(), QString::number(killed)));
            return Done{};
        });
    }
    ServerJobs unlocked = newJobs();
    (void)unlocked.with<Done>(round.master, 500ms, requestAcknowledgement);
}

Status DurabilityKeeper::requireReceived(const InstanceKey &master, const InstanceKey &key, const Instance &replica)
{
    BATON_TRY(stored, m_parts.plans.recordOf(master));
    std::optional<DurabilityRecord> record = stored.record.durability;
    if (!record || record->successor.isValid())
        return Error{ErrorCode::Conflict, u"%1 is being replaced"_s.arg(master.toString())};
    accountFor(*record, key, replica);
    return store(stored, record);
}

Status DurabilityKeeper::changeReplica(Round &round, const DurabilityStep &step)
{
    const QString change = step.action == DurabilityAction::EnableReplica ? u"replica on"_s : u"replica off"_s;
    const auto ranBefore = std::make_shared<std::atomic<bool>>(false);
    const auto isStopped = std::make_shared<std::atomic<bool>>(false);
    round.silent.remove(step.replica); // it is back, and the next step must see this change
    const auto work = [this, master = round.master, stored = round.stored, step, change, ranBefore,
                       isStopped](ServerJob &job) -> Status {
        BATON_CHECK(store(stored, step.record));
        *ranBefore = job.instance.replication.ioThread == ThreadState::Running;
        // Its relay log may have the only copy of a commit that it acknowledges until it stops.
        *isStopped = *ranBefore && step.action == DurabilityAction::DisableReplica && forgetsOnRestart(job.instance);
        if (*isStopped) {
            BATON_CHECK(stopReceiver(job).status);
            BATON_CHECK(job.look());
            BATON_CHECK(requireReceived(master, step.replica, job.instance));
        }
        return changeSemiSync(job, change).status;
    };
    Status done = withLock(round.jobs, step.replica, work);
    if (done.ok() && *isStopped
        && awaitRelayLogElsewhere(round.jobs, *m_parts.watch.fleet(), round.master, step.replica))
        done = withLock(round.jobs, step.replica,
                        [](ServerJob &job) { return job.link.execute(wordsFor(job.instance).startReceiver()); });
    if (done.ok()
        || (!*isStopped && (done.error().code == ErrorCode::Conflict || done.error().code == ErrorCode::Storage)))
        return done;
    // The request may have ended between its STOP and its START.
    if (*ranBefore) {
        const PendingRepair repair{.since = m_parts.clock.wall(),
                                   .master = round.master,
                                   .source = round.master,
                                   .isRollback = true,
                                   .startsIoThread = true};
        (void)RepairRecords{m_parts.plans, m_parts.decisions, m_parts.clock, m_parts.nodeHost}.add(
            {{step.replica, repair}});
    }
    const std::lock_guard lock(m_mutex);
    m_histories[round.master].tried.insert(step.replica, m_parts.clock.now());
    return done;
}

/// Former masters have kept the policy's timeout, so they get the former settings too.
Status DurabilityKeeper::restore(Round &round, const Cluster &cluster)
{
    const DurabilityRecord &record = *round.stored.record.durability;
    BATON_CHECK(round.onMaster([former = record.formerSettings](ServerJob &job) { return setSemiSync(job, former); }));
    for (const ServerPtr &server : cluster.servers) {
        const bool wasEnabled = record.formerReplicas.value(server->key(), server->instance.semiSync.replicaEnabled);
        const auto restoreReplica = [former = record.formerSettings, wasEnabled](ServerJob &job) -> Status {
            SemiSyncSettings settings = former;
            settings.enabled = job.instance.semiSync.masterEnabled;
            if (job.instance.semiSync.masterTimeoutMs == kPolicySemiSync.timeoutMs)
                BATON_CHECK(setSemiSync(job, settings));
            return changeSemiSync(job, wasEnabled ? u"replica on"_s : u"replica off"_s).status;
        };
        if (!server->instance.semiSync.available)
            continue;
        const Status restored = !server->observation.valid()
            ? Status(Error{ErrorCode::Unreachable, u"it does not respond"_s})
            : server->key() == round.master ? round.onMaster(restoreReplica)
                                            : withLock(round.jobs, server->key(), restoreReplica);
        if (!restored.ok())
            logWarning(u"The former semi-sync settings of %1 are not restored: %2."_s.arg(server->key().toString(),
                                                                                          restored.error().message));
    }
    return store(round.stored, std::nullopt);
}

} // namespace baton
