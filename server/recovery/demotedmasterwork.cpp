// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Makes demoted masters read-only, and counts the transactions that only they have.
#include "model/durability/serverrecord.h"
#include "model/gtid/divergence.h"
#include "model/gtid/gtidset.h"
#include "model/gtid/transactions.h"
#include "model/membership/memberidentity.h"
#include "model/membership/relatives.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/singlemaster.h"
#include "model/topology/fleetquestions.h"
#include "server/core/log.h"
#include "server/mysql/dialect.h"
#include "server/mysql/logs/errantlogs.h"
#include "server/mysql/servererror.h"
#include "server/plans/clusterrecords.h"
#include "server/plans/durabilityrecords.h"
#include "server/plans/repairrecords.h"
#include "server/recovery/recoverer.h"
#include "server/recovery/recoveryrecord.h"
#include "server/steps/replication/waitingsteps.h"
#include "server/steps/sessions/changelock.h"
#include "server/steps/sessions/clientsessions.h"
#include "server/steps/writes/disabledevents.h"
#include "server/steps/writes/endwriting.h"
#include "server/steps/writes/startupreadonly.h"
#include "server/steps/writes/writegate.h"
#include "server/store/tables/clusterrecordtable.h"

namespace baton {

namespace {

/// MySQLTopologyReadTimeoutSeconds is ten minutes by default. A lost response must not hold up a fence or its record for so long.
LinkOptions withShortTimeout(LinkOptions options)
{
    constexpr int kSeconds = 10;
    options.readTimeoutSeconds = std::min(options.readTimeoutSeconds, kSeconds);
    return options;
}

/// The names of its binary logs that hold those transactions, where the server tells and still has them.
QString logsText(Session &session, const Instance &demoted, const Divergence &own)
{
    const auto gtids = GtidSet::parse(demoted.version.isMariaDb() ? QString() : own.gtids);
    const QStringList logs = gtids.ok() && !gtids->isEmpty() ? logsHolding(session, *gtids).valueOr({}) : QStringList();
    return logs.isEmpty() ? QString() : QStringLiteral(", in its %1").arg(logs.join(QStringLiteral(", ")));
}

QString divergenceText(Session &session, const Instance &demoted, const std::optional<Divergence> &own)
{
    if (!own)
        return QStringLiteral("its errant transactions are unknown");
    if (own->count == 0)
        return QStringLiteral("it has no errant transactions");
    return QStringLiteral("it has %1 that the new master lacks: %2%3")
        .arg(transactionsText(own->count), own->gtids, logsText(session, demoted, *own));
}

/// A former co-master goes on replicating from its successor by itself. If it has
/// transactions of its own, that is stopped, because it would mix two histories.
QString stopMixing(Session &link, const Instance &demoted, const std::optional<Divergence> &own)
{
    if (!demoted.isReplica() || !own || own->count == 0)
        return {};
    const Status stopped = link.execute(wordsFor(demoted).stopReplication());
    return stopped.ok() ? QStringLiteral("; its replication is stopped")
                        : QStringLiteral("; its replication must be stopped: %1").arg(stopped.error().message);
}

/// If a stranger was the last to respond under that name, the fence is still meant for the server in the record.
Instance recordedIdentity(const ClusterPtr &cluster, const Server &demoted)
{
    Instance meant = demoted.instance;
    if (!cluster || isFenced(demoted.marks) || !isStranger(*cluster, demoted))
        return meant;
    const ClusterMember member = cluster->record->members.value(demoted.key());
    meant.serverId = member.serverId;
    meant.serverUuid = member.uuid;
    meant.gtidExecuted = meant.gtidBinlogState = QString();
    meant.gtidReplicaPos.reset();
    return meant;
}

/// A rebuild restarts the server, which is no return of an old master.
bool isBeingRebuilt(PlanTable &plans, const InstanceKey &key)
{
    return std::ranges::any_of(plans.openPlans().valueOr({}), [&key](const Plan &plan) {
        return plan.order.command == kRebuildCommand && plan.order.server == key;
    });
}

} // namespace

/// For a master that lives but cannot write: it may be able to again at any moment, and no client
/// may then be told that its commit succeeded. The master is being closed already, and once a SET
/// read_only waits there, no new transaction can commit. The sessions from before are ended here.
Status Recoverer::cutOff(const InstanceKey &master) const
{
    const FleetPtr fleet = m_parts.watch.fleet();
    const ServerPtr server = fleet->find(master);
    const std::unique_ptr<Session> link = m_parts.connect(master, withShortTimeout(settings()->link));
    QString inTheWay = QStringLiteral("it cannot be made read-only");
    for (const Deadline deadline{m_parts.clock.now() + 5s}; server && !deadline.passed(m_parts.clock.now());) {
        if (saysReadOnly(*link))
            return Done{};
        const Result<bool> closes = isBeingClosed(*link);
        if (!closes.ok())
            inTheWay = closes.error().message;
        else if (*closes) {
            const auto ended = endClientSessions(*link, server->instance.version, Unacknowledged::Ended);
            if (ended.ok() && ended->remaining.isEmpty())
                return Done{};
            inTheWay = ended.ok() ? nameSessions(ended->remaining) : QString(ended.error().message);
        }
        std::this_thread::sleep_for(20ms);
    }
    return Error{ErrorCode::Conflict,
                 QStringLiteral("%1 may accept writes again at any moment: %2").arg(master.toString(), inTheWay), 0};
}

bool Recoverer::isHarmless(const Server &demoted) const
{
    // Lost replicas bear the same mark as replaced masters. A co-master that was replaced is a replica as well, but may take writes.
    const bool isLostReplica =
        demoted.instance.isReplica() && !wasReplacedLast(demoted.key()) && !isPromotionInDoubt(demoted.key());
    return !isFenced(demoted.marks) && (isLostReplica || wasPromotedLast(demoted.key()));
}

/// What earlier plans have done to read_only says nothing once a person has changed the master.
static Wall adoptedAt(const ClusterPtr &cluster)
{
    return cluster && cluster->record && cluster->record->isAdopted ? cluster->record->changed : Wall();
}

/// Whether an operator made it read-only with set-read-only, and it has taken no writes since.
bool Recoverer::isMeantToBeClosed(const ServerPtr &master) const
{
    const std::optional<Wall> closed =
        master ? m_parts.plans.closedByHand(master->key()).valueOr(std::nullopt) : std::nullopt;
    if (!closed || adoptedAt(clusterOf(master->key())) > *closed)
        return false;
    constexpr Duration kNoticed = 1min;
    const Mono seen = master->observation.closing.seen;
    return seen == kNever || m_parts.clock.wall() - (m_parts.clock.now() - seen) < *closed + kNoticed;
}

bool Recoverer::isPromotionInDoubt(const InstanceKey &server) const
{
    return m_parts.plans.isPromotionInDoubt(server, adoptedAt(clusterOf(server))).valueOr(false);
}

/// Ends the session that may still make the server writable. A plan that works there has done that already, and keeps its own session.
Status Recoverer::endGivenUpRequests(const InstanceKey &key, Session &link) const
{
    const auto isOfNoPlan = [&] {
        return isPromotionInDoubt(key) || !activityOf(m_parts.plans.runningPlans().valueOr({}), key).mayChange(key);
    };
    const Result<bool> taken = takeChangeLock(link, isOfNoPlan);
    if (taken.valueOr(false))
        (void)releaseChangeLock(link);
    // A fence must not depend on more. A killed session that does not end is within a long statement, and runs no further one.
    return !taken.ok() && isConnectionError(taken.error().native) ? taken.error() : Status(Done{});
}

std::unique_ptr<MasterGuard> Recoverer::guard(const ServerPtr &demoted, FenceReason reason,
                                              MasterGuard::Callbacks callbacks) const
{
    LinkOptions options = settings()->link;
    options.patient = true;
    options.fenced = ServerIdentity::of(demoted->instance);
    options.readTimeoutSeconds = kEndWritingSeconds;
    const auto endWriting = [this, reason](const Server &server, Session &link, const InTheWay &inTheWay) {
        return close(server, reason, link, inTheWay);
    };
    return std::make_unique<DemotedMasterGuard>(demoted, m_parts.connect(demoted->key(), options), endWriting,
                                                std::move(callbacks));
}

Result<WritingEnded> Recoverer::close(const Server &demoted, FenceReason reason, Session &link,
                                      const InTheWay &inTheWay) const
{
    const auto settings = m_settings.get();
    const bool byHand = isFenced(demoted.marks) && !isLostInRecovery(demoted.marks);
    if (byHand && !m_parts.recoveries.isFenced(demoted.key()).valueOr(true))
        return WritingEnded{demoted.instance, QStringLiteral("left as it is, because the fence has ended")};
    const bool follows = demoted.instance.isReplica() && !demoted.isCoMaster && !isLostInRecovery(demoted.marks);
    if (follows && !byHand) {
        BATON_CHECK(link.open());
        BATON_CHECK(endGivenUpRequests(demoted.key(), link));
        // A lost response does not show that it is writable. The guard tries again at once.
        const Answer state = link.ask(QStringLiteral("SELECT @@GLOBAL.read_only AS read_only"));
        if (state.error && isConnectionError(state.error->native))
            return *state.error;
        const bool isReadOnly = !state.sets.isEmpty() && state.sets.first().flag(u"read_only");
        // Left alone if its clients only read, or if an operator is switching back to it. That may
        // begin while its master is asked, so it is looked up last.
        if (isReadOnly || !isWrittenAbove(demoted.key()) || wasPromotedLast(demoted.key()))
            return WritingEnded{demoted.instance, QStringLiteral("left as it is"), false};
    }
    BATON_CHECK(link.open());
    if (!isFenced(demoted.marks) && isMasterAgain(demoted.key(), reason))
        return WritingEnded{demoted.instance, QStringLiteral("left as it is"), false};
    const FenceOptions options{.withSuper = settings->policy.useSuperReadOnly,
                               .hasRejoined = follows && !byHand && reason == FenceReason::Records};
    const auto fence = [&] {
        return endWriting(link, recordedIdentity(clusterOf(demoted.key()), demoted),
                          m_parts.connect(demoted.key(), withShortTimeout(settings->link)), options, inTheWay);
    };
    BATON_TRY(ended, fence());
    // Only now, because the fence races with the clients of a server that has just started.
    BATON_CHECK(endGivenUpRequests(demoted.key(), link));
    if (!saysReadOnly(link))
        BATON_CHECK(fence());
    // read_only does not wait for a client that is idle in a transaction, and ProxySQL keeps its connection.
    if (!byHand)
        ended.text = endOpenTransactions(link, IdleReaders::Ended, ended.text);
    return ended;
}

/// How the record of a demoted master's return begins.
static QString beginningOfReturn(const InstanceKey &master)
{
    return QStringLiteral("the demoted master %1 is back: ").arg(master.toString());
}

void Recoverer::recordFound(const Server &demoted) const
{
    const InstanceKey &key = demoted.key();
    const std::optional<Recovery> recovery = endedRecoveryOf(key);
    // Lost replicas bear the same mark. After a planned switch the old master has not been away.
    if (!recovery || recovery->oldMaster != key || recovery->wasPlanned())
        return;
    const auto lines = m_parts.recoveries.auditLines(recovery->uid);
    const auto tellsReturn = [&key](const RecoveryAuditLine &line) {
        return line.message.startsWith(beginningOfReturn(key));
    };
    if (lines.ok() && std::none_of(lines->cbegin(), lines->cend(), tellsReturn))
        recordClosed(key, {demoted.instance, QStringLiteral("it was read-only already")});
}

void Recoverer::recordClosed(const InstanceKey &key, const WritingEnded &ended) const
{
    m_parts.watch.probeSoon({key});
    if (!ended.changed)
        return;
    const FleetPtr fleet = m_parts.watch.fleet();
    const ServerPtr server = fleet->find(key);
    const auto audit = [&](const QString &type, const QString &message) {
        logWarning(message);
        (void)m_parts.audit.add(
            {0, m_parts.clock.wall(), type, key, server ? server->clusterName : QString(), message});
    };
    if (server && isFenced(server->marks) && !m_parts.recoveries.isFenced(key).valueOr(true))
        return;
    if (server && isFenced(server->marks))
        return audit(QStringLiteral("fence"),
                     QStringLiteral("%1 accepts writes in a fenced cluster: %2").arg(key.toString(), ended.text));
    const std::optional<Recovery> recovery = endedRecoveryOf(key);
    // What was known of it before lacks its last transactions.
    ServerPtr readAgain;
    for (const Deadline deadline{m_parts.clock.now() + 1min};
         !ended.isCurrent && !readAgain && !m_stopping && !deadline.passed(m_parts.clock.now());) {
        std::this_thread::sleep_for(500ms);
        readAgain = asNow(key);
    }
    const Instance &demoted = readAgain ? readAgain->instance : ended.instance;
    QList<ServerPtr> others;
    for (const InstanceKey &participant : recovery ? recovery->participating : QList<InstanceKey>{}) {
        // A lost replica is left out: it may share transactions with the old master that no other server has.
        const ServerPtr other = recovery->lostReplicas.contains(participant) ? nullptr : fleet->find(participant);
        if (other)
            others.append(other);
    }
    // Its successor is asked anew: transactions that it has got from there by now are not its own.
    if (const ServerPtr successor = recovery ? asNow(recovery->successor) : nullptr)
        others.append(successor);
    else if (const ServerPtr later = baton::successorOf(*fleet, key))
        others << later << asNow(later->key()); // a new leader may not have probed it yet
    others.removeAll(nullptr);
    // It may have rejoined long ago, and replicate from a later master.
    if (const ClusterPtr cluster = clusterOf(key); server && cluster && hasHandedOver(*cluster, *server)) {
        if (const ServerPtr master = asNow(cluster->master()->key()))
            others.append(master);
    }
    const LinkOptions options = withShortTimeout(settings()->link);
    const std::unique_ptr<Session> link = m_parts.connect(key, options);
    const std::optional<Divergence> own = ended.isCurrent || readAgain ? divergenceFrom(others, demoted) : std::nullopt;
    ServerJob job(key, m_parts.connect(key, options));
    job.instance = demoted;
    const QString persisted = recovery ? persistReadOnly(job) : QString();
    if (own && own->count == 0 && isBeingRebuilt(m_parts.plans, key))
        return;
    const bool wasPair = recovery
        && (recovery->code == AnalysisCode::DeadCoMaster
            || recovery->code == AnalysisCode::DeadCoMasterAndSomeReplicas);
    const QString message = beginningOfReturn(key)
        + QStringLiteral("%1; %2%3")
              .arg(ended.text + persisted, divergenceText(*link, demoted, own),
                   wasPair ? stopMixing(*link, demoted, own) : QString());
    audit(QStringLiteral("fence-demoted-master"), message);
    if (!recovery)
        return;
    // The record tells the operator which transactions were lost, so it waits for a backend that is down.
    const Decision line =
        decision::writeRecoveryStep(m_parts.nodeHost, {0, recovery->uid, m_parts.clock.wall(), message});
    const Deadline deadline{m_parts.clock.now() + 10min};
    Outcome outcome = m_parts.decisions.submit(line);
    while (outcome.state == Outcome::State::Unknown && !m_stopping && !deadline.passed(m_parts.clock.now())) {
        std::this_thread::sleep_for(1s);
        outcome = m_parts.decisions.submit(line);
    }
    if (!outcome.applied())
        logError(QStringLiteral("Cannot record \"%1\": %2").arg(message, outcome.message));
}

/// Whether a person has promoted an old master, or a candidate that Baton has given up. While the recorded master is known to take writes, no question delays the fence.
bool Recoverer::isMasterAgain(const InstanceKey &key, FenceReason reason) const
{
    const FleetPtr fleet = m_parts.watch.fleet();
    const ClusterPtr cluster = fleet->clusterOf(key);
    if (!cluster || !cluster->record)
        return false;
    if (cluster->record->master == key)
        return cluster->record->isAdopted && reason == FenceReason::Records;
    if (const ServerPtr master = fleet->find(cluster->record->master); master && isWritableMaster(*master))
        return false;
    ServerJobs jobs(m_parts.clock, m_parts.pool, settings()->link, m_parts.connect);
    if (!askCurrentMaster(jobs, *cluster->record).mayHavePassedTo(key))
        return false;
    // A late request of Baton's only makes it writable, and does not reset its source.
    const auto isReset = [](const ServerPtr &now) { return now && now->instance.replication.master.host.isEmpty(); };
    return !isPromotionInDoubt(key) || isReset(asNow(key));
}

/// Whether the master of its cluster takes writes now. Also true when that one does not answer, or has been replaced.
bool Recoverer::isWrittenAbove(const InstanceKey &key) const
{
    const ClusterPtr cluster = clusterOf(key);
    const ServerPtr master = cluster ? cluster->master() : nullptr;
    const bool isCurrent = master && !isLostInRecovery(master->marks) && cluster->successorCluster.isEmpty();
    const ServerPtr now = isCurrent ? asNow(master->key()) : nullptr;
    return !now || !now->instance.readOnly;
}

/// The server's present state; null when it does not answer.
ServerPtr Recoverer::asNow(const InstanceKey &key) const
{
    constexpr Duration kLook = 3s;
    ServerJobs jobs(m_parts.clock, m_parts.pool, settings()->link, m_parts.connect);
    const Result<Instance> now = jobs.with<Instance>(key, kLook, [](ServerJob &job) -> Result<Instance> {
        BATON_CHECK(job.look());
        return job.instance;
    });
    if (!now.ok())
        return nullptr;
    Server server;
    server.instance = *now;
    return std::make_shared<const Server>(std::move(server));
}

void Recoverer::reopen(const InstanceKey &key) const
{
    ServerJobs jobs(m_parts.clock, m_parts.pool, settings()->link, m_parts.connect);
    constexpr Duration kBudget = 5s;
    const ClusterPtr cluster = clusterOf(key);
    QList<Peer> peers = cluster ? peersOf(*cluster, key) : QList<Peer>();
    // A candidate whose response was lost may be writable.
    for (Peer &peer : peers)
        peer.mustRespond = true;
    for (const ServerPtr &replica : cluster ? cluster->replicasOf(key) : QList<ServerPtr>()) {
        if (!replica->observation.valid() && !replica->marks.downtime)
            peers << Peer{replica->key(), !replica->instance.readOnly, true};
    }
    // It may have restarted, with semi-sync off.
    const ServerPtr known = cluster ? cluster->find(key) : nullptr;
    const bool needsSemiSync = known && durabilityOf(*known)
        && DurabilityRecords{m_parts.plans, m_parts.decisions, m_parts.clock, m_parts.nodeHost}.needsSemiSync(key);
    const auto done = jobs.with<Done>(
        key, kBudget, [gate = WriteGate(jobs, key, peers), needsSemiSync](ServerJob &job) -> Result<Done> {
            BATON_CHECK(job.lookWithLock());
            job.needsSemiSync = needsSemiSync;
            BATON_CHECK(gate.makeWritable(job));
            if (const Status events = resumeEvents(job); !events.ok())
                logWarning(QStringLiteral("A scheduled event of %1 stays off: %2")
                               .arg(job.instance.key.toString(), events.error().message));
            return Done{};
        });
    if (done.ok())
        return logWarning(
            QStringLiteral("%1 accepts writes again: no other server has taken over from it").arg(key.toString()));
    logError(
        QStringLiteral(
            "%1 stays read-only after its failover was rolled back: %2. If it is the master: `baton set-writeable %1`")
            .arg(key.toString(), done.error().message));
    PendingRepair repair{.since = m_parts.clock.wall(), .master = key, .isWritable = true};
    for (const Peer &peer : std::as_const(peers))
        repair.mustRespond << peer.key;
    (void)RepairRecords{m_parts.plans, m_parts.decisions, m_parts.clock, m_parts.nodeHost}.add({{key, repair}});
}

/// The newest recovery that replaced or promoted it.
std::optional<Recovery> Recoverer::lastRecoveryOf(const InstanceKey &key) const
{
    constexpr int kPages = 5;
    for (int page = 0; page < kPages; ++page) {
        RecoveryFilter filter;
        filter.page = page;
        const auto recoveries = m_parts.recoveries.list(filter);
        if (!recoveries.ok() || recoveries->isEmpty())
            return std::nullopt;
        for (const Recovery &recovery : *recoveries) {
            const bool open = recovery.end == Wall{};
            const bool replaces = recoveryClassOf(recovery.code) == RecoveryClass::Master;
            if (replaces && (recovery.successful || open) && (recovery.oldMaster == key || recovery.successor == key))
                return recovery;
        }
    }
    return std::nullopt;
}

/// The same once that recovery has ended, because the successor is recorded only then. The
/// old master may be back before. Waits for a minute at most.
std::optional<Recovery> Recoverer::endedRecoveryOf(const InstanceKey &key) const
{
    const Deadline deadline{m_parts.clock.now() + 1min};
    std::optional<Recovery> recovery = lastRecoveryOf(key);
    while (recovery && recovery->end == Wall{} && !m_stopping && !deadline.passed(m_parts.clock.now())) {
        std::this_thread::sleep_for(50ms);
        recovery = lastRecoveryOf(key);
    }
    return recovery;
}

/// Its entry in the stored record, if that says that it was the master once. An adoption leaves no recovery that would tell.
std::optional<ClusterMember> Recoverer::formerMasterEntry(const InstanceKey &key) const
{
    const ClusterPtr cluster = clusterOf(key);
    if (!cluster || !cluster->record)
        return std::nullopt;
    const ClusterRecord record =
        m_parts.plans.clusterRecord(cluster->record->id).valueOr({}).record.value_or(*cluster->record);
    return isFormerMaster(record, key) ? std::optional(record.members.value(key)) : std::nullopt;
}

bool Recoverer::wasReplacedLast(const InstanceKey &key) const
{
    if (formerMasterEntry(key))
        return true;
    if (const std::optional<Recovery> last = lastRecoveryOf(key))
        return last->oldMaster == key;
    // Records are kept for some days only; after that the topology tells.
    const FleetPtr fleet = m_parts.watch.fleet();
    const ServerPtr server = fleet->find(key);
    const ClusterPtr cluster = fleet->clusterOf(key);
    return server && cluster && hasHandedOver(*cluster, *server);
}

bool Recoverer::standsReplaced(const InstanceKey &key) const
{
    const std::optional<ClusterMember> entry = formerMasterEntry(key);
    if (entry ? entry->standing != MemberStanding::OldMaster : !wasReplacedLast(key))
        return false;
    const std::optional<Recovery> last = lastRecoveryOf(key);
    // orchestrator's recoveries have no plan, and it records no rejoin: importedHistory() has decided on those.
    const Result<Plan> plan = last ? m_parts.plans.plan(last->uid) : Plan();
    if (!plan.ok() && plan.error().code == ErrorCode::NotFound && !baton::successorOf(*m_parts.watch.fleet(), key))
        return false;
    return !last || !m_parts.plans.wasAttachedSince(key, last->start).valueOr(false);
}

InstanceKey Recoverer::successorOf(const InstanceKey &key) const
{
    const std::optional<Recovery> last = lastRecoveryOf(key);
    return last && last->oldMaster == key ? last->successor : InstanceKey{};
}

/// The record of a recovery that has not ended does not name its successor; its plan does.
bool Recoverer::wasPromotedLast(const InstanceKey &key) const
{
    if (m_parts.plans.isBeingPromoted(key).valueOr(false))
        return true;
    const std::optional<Recovery> last = lastRecoveryOf(key);
    return last && last->successor == key && !formerMasterEntry(key);
}

} // namespace baton
