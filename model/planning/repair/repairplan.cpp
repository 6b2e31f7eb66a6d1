// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/repair/repairplan.h"

#include "model/analysis/receivererror.h"
#include "model/durability/serverrecord.h"
#include "model/gtid/transactions.h"
#include "model/membership/clusterrecord.h"
#include "model/membership/relatives.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/channels.h"
#include "model/planning/failover/deadmaster.h"
#include "model/planning/failover/stragglers.h"
#include "model/planning/singlemaster.h"
#include "model/planning/topologywalk.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// The source may be down, and the IO thread goes on trying after the step.
constexpr Duration kConnectBudget = 3s;

Step &addRepairStep(const Change &change, StepKind kind, OnFailure onFailure = OnFailure::Abort)
{
    change.writer.stages().stage(QStringLiteral("Repair"));
    return change.writer.stages().step(kind, change.server->key(), QStringLiteral("An earlier plan could not do it."),
                                       onFailure);
}

/// A repair without an epoch is of an earlier version, or of a cluster that had no record yet.
bool isOfEarlierMaster(const FleetSnapshot &fleet, const PendingRepair &repair)
{
    const ServerPtr master = fleet.find(repair.master);
    const ClusterPtr cluster = fleet.clusterOf(repair.master);
    if (!master || isLostInRecovery(master->marks))
        return true;
    return cluster && cluster->record
        && (repair.epoch == 0 ? isFormerMaster(*cluster->record, master->key())
                              : repair.epoch < cluster->record->masterEpoch);
}

/// The record says so before the promotion, which may still be rolled back.
Status checkIsNotBeingReplaced(const ServerPtr &master)
{
    const DurabilityRecord *record = master ? durabilityOf(*master) : nullptr;
    if (record && record->successor.isValid())
        return cannotPlan(u"being-replaced", QStringLiteral("%1 is taking over, or has done so"),
                          {record->successor.toString()});
    return Done{};
}

Threads threadsFor(bool ioThread, bool sqlThread)
{
    if (ioThread)
        return sqlThread ? Threads::Both : Threads::Receiver;
    return sqlThread ? Threads::Applier : Threads::None;
}

/// Whether it is of use to start the IO thread; an error if not yet. A source that has refused it does so again, except a MariaDB that was
/// only behind this replica, as after the rollback of a move.
Result<bool> mayConnect(const Change &change, const PendingRepair &repair)
{
    constexpr int kFatalError = 1236, kFatalErrorOfMySql8 = 13114;
    const Instance &replica = change.server->instance;
    if (replica.replication.lastIoErrno != kFatalError && replica.replication.lastIoErrno != kFatalErrorOfMySql8)
        return true;
    const ServerPtr source = masterOf(change.fleet, replica.key), master = change.fleet.find(repair.master);
    if (!replica.version.isMariaDb() || !replica.usesGtid() || !source || !master || !source->instance.isReplica()
        || !hasApplied(master->instance, replica.gtidExecuted))
        return false;
    BATON_CHECK(answersNow(*source));
    if (!hasApplied(source->instance, replica.gtidExecuted))
        return cannotPlan(u"still-applying", QStringLiteral("%1 is still applying its relay log"),
                          {source->key().toString()});
    return goneFrom(source->instance, replica) == 0;
}

Status writeThreads(const Change &change, const PendingRepair &repair)
{
    const Replication &link = change.server->instance.replication;
    BATON_TRY(ioThread, repair.startsIoThread ? mayConnect(change, repair) : Result<bool>(false));
    const bool sqlThread = repair.startsSqlThread && link.lastSqlErrno == 0;
    if (!(ioThread && link.ioThread == ThreadState::Stopped) && !(sqlThread && link.sqlThread == ThreadState::Stopped))
        return Done{};
    // The step also names a thread that still runs, because an earlier STOP may be waiting for it.
    Step &start = addRepairStep(change, StepKind::StartReplication);
    start.text = kKeepsRelayLog;
    start.starts = threadsFor(ioThread, sqlThread);
    return Done{};
}

Status writeMoveBack(const Change &change, const PendingRepair &repair)
{
    const Server &server = *change.server;
    const Replication &link = server.instance.replication;
    if (link.master.isDetached() && link.master.reattached() == change.destination) {
        BATON_CHECK(change.writer.reattach(server.key()));
        Step &step = change.writer.plan().stages.last().steps.last();
        step.onFailure = OnFailure::Continue;
        step.budget = kConnectBudget;
        return Done{};
    }
    // Without GTID, its position in the former source's binary log is lost.
    if (!server.instance.usesGtid() || mastersAbove(change.fleet, change.destination).contains(server.key()))
        return writeThreads(change, repair);
    const ServerPtr present = masterOf(change.fleet, server.key());
    // Somebody may have finished the promotion that Baton has given up.
    if (present && present->key() != repair.master
        && (present->observation.valid() ? isWritableMaster(*present) : link.ioThread == ThreadState::Running))
        return cannotPlan(u"source-may-be-master", QStringLiteral("%1 replicates from %2, which may be a master"),
                          {change.name(), present->key().toString()});
    if (!hasAppliedAll(server.instance) && !(present && present->observation.valid()))
        return cannotPlan(
            u"relay-log-needed",
            QStringLiteral("%1 has received what it has not applied, and its master is unreachable and cannot send it "
                           "again"),
            {change.name()});
    BATON_CHECK(checkSourceHasRelayLog(change.fleet, server.instance));
    Step &step = addRepairStep(change, StepKind::PointTo, OnFailure::Continue);
    step.other = change.destination;
    step.starts = threadsFor(repair.startsIoThread || link.ioThread != ThreadState::Stopped,
                             repair.startsSqlThread || link.sqlThread != ThreadState::Stopped);
    step.budget = kConnectBudget;
    change.writer.place(server, change.destination);
    return Done{};
}

Status writeMoveToNewMaster(const Change &change, const PendingRepair &repair, const Server &master)
{
    const Server &server = *change.server;
    if (server.instance.replication.master.isValid()) {
        BATON_CHECK(mayFollow(server, master, false));
        return change.writer.move({server.key()}, master.key(), change.methods, ChangeWriter::Unable::EndsIt);
    }
    BATON_CHECK(rejoin(change));
    for (Stage &stage : change.writer.plan().stages) {
        for (Step &step : stage.steps) {
            if (step.kind == StepKind::Attach)
                step.starts = threadsFor(repair.startsIoThread, repair.startsSqlThread);
        }
    }
    return Done{};
}

/// What remains of a repair once the cluster has another master. A failover handles only the old master's own replicas, so one further
/// down stays where it is, and still needs the threads, GTID and delay that Baton has taken from it.
std::optional<PendingRepair> remainderBelowNewMaster(const FleetSnapshot &fleet, PendingRepair repair,
                                                     const Server &server)
{
    const ServerPtr source = masterOf(fleet, server.key());
    // The old master of a switchover whose new master has failed before the attach.
    const bool awaitsAttach = !server.instance.isReplica() && server.instance.readOnly && !repair.isRollback
        && repair.source == repair.master;
    if (const ServerPtr master = awaitsAttach ? successorOf(fleet, repair.master) : nullptr;
        master && master->key() != server.key()) {
        repair.source = repair.master = master->key();
        return repair;
    }
    if (!source || isLostInRecovery(source->marks) || !fleet.find(repair.master))
        return std::nullopt;
    const auto isPresent = [&](const InstanceKey &one) { return fleet.keyOf(one) == source->key(); };
    // Whoever has promoted the new master may have repointed the server just before the plan stopped its threads.
    const ClusterPtr cluster = fleet.clusterOf(source->key());
    const bool isBelowAdopted =
        cluster->record && cluster->record->plan.isEmpty() && cluster->record->master == source->key();
    if (!repair.source
        || (!isBelowAdopted && !isPresent(*repair.source) && std::ranges::none_of(repair.interimSources, isPresent)))
        return std::nullopt;
    repair.source = repair.master = source->key();
    repair.semiSyncMaster = repair.semiSyncReplica = std::nullopt;
    repair.isWritable = false;
    return repair;
}

/// A replica below a replaced master cannot be moved to the new one without the GTID that a rollback has switched off.
bool lacksGtidToLeave(const FleetSnapshot &fleet, const PendingRepair &repair, const Server &server)
{
    const ServerPtr source = masterOf(fleet, server.key());
    return repair.usesGtid && !server.instance.usesGtid() && source && isLostInRecovery(source->marks);
}

Status writeSource(const Change &change, const PendingRepair &repair)
{
    // The fleet shows a master without the source that is left over on it.
    const Replication &link = change.server->instance.replication;
    const InstanceKey present = change.fleet.keyOf(link.master.host.isEmpty() ? link.masterGiven : link.master);
    const auto isPresent = [&](const InstanceKey &one) {
        return change.fleet.keyOf(one) == present || (one.host.isEmpty() && present.host.isEmpty());
    };
    const ServerPtr source = change.fleet.find(change.destination);
    const bool isInPlace = isPresent(change.destination);
    if ((!isInPlace && std::ranges::none_of(repair.interimSources, isPresent))
        || (source && isLostInRecovery(source->marks)))
        return Done{};
    BATON_CHECK(checkIsNotBeingReplaced(source));
    if (isInPlace)
        return writeThreads(change, repair);
    if (change.destination.isDetached())
        return change.writer.detach(change.server->key());
    if (change.destination.host.isEmpty())
        addRepairStep(change, StepKind::ResetReplication);
    else if (source)
        return repair.isRollback ? writeMoveBack(change, repair) : writeMoveToNewMaster(change, repair, *source);
    return Done{};
}

/// Either change discards the relay log, so it waits until the server has applied what the earlier plan found there.
Status writeLinkSettings(const Change &change, const PendingRepair &repair)
{
    const Instance &instance = change.server->instance;
    const bool lacksGtid = repair.usesGtid && !instance.usesGtid();
    const bool lacksDelay = repair.delay && *repair.delay != instance.replication.sqlDelay;
    if (!instance.replication.master.isValid() || (!lacksGtid && !lacksDelay))
        return Done{};
    // The coordinates can be wrong, so they are enough only if the source can send everything again.
    const ServerPtr source = masterOf(change.fleet, instance.key);
    const bool isSafe = hasApplied(instance, repair.received)
        ? hasAppliedAll(instance) || instance.replication.sqlThread == ThreadState::Running
        : hasAppliedAll(instance) && source && source->observation.valid();
    if (!isSafe)
        return cannotPlan(u"still-applying", QStringLiteral("%1 is still applying its relay log"), {change.name()});
    if (lacksGtid)
        addRepairStep(change, StepKind::ChangeGtidUse).text = u"on"_s;
    if (lacksDelay)
        addRepairStep(change, StepKind::SetDelay).text = QString::number(*repair.delay);
    return Done{};
}

/// A replaced master may never send the relay log again, so all of it must be applied first.
Status writeGtidToLeave(const Change &change, const PendingRepair &repair)
{
    BATON_CHECK(answersNow(*change.server));
    if (!hasAppliedAll(change.server->instance))
        return cannotPlan(u"still-applying", QStringLiteral("%1 is still applying its relay log"), {change.name()});
    return writeLinkSettings(change, repair);
}

void writeSemiSync(const Change &change, const PendingRepair &repair)
{
    const SemiSync &semiSync = change.server->instance.semiSync;
    if (repair.semiSyncMaster && *repair.semiSyncMaster != semiSync.masterEnabled)
        addRepairStep(change, StepKind::ChangeSemiSync).text =
            semiSync.masterEnabled ? u"master off"_s : u"master on"_s;
    if (repair.semiSyncReplica && *repair.semiSyncReplica != semiSync.replicaEnabled)
        addRepairStep(change, StepKind::ChangeSemiSync).text =
            semiSync.replicaEnabled ? u"replica off"_s : u"replica on"_s;
}

Status writeWritable(const Change &change, const PendingRepair &repair)
{
    const Server &server = *change.server;
    const Cluster cluster = clusterAround(change.fleet, server.key());
    const bool isMaster =
        server.key() == repair.master && (server.isCoMaster || !server.instance.replication.master.isValid());
    if (!repair.isWritable || !server.instance.readOnly || !isMaster || !otherWriters(cluster).isEmpty())
        return Done{};
    for (const ServerPtr &other : cluster.servers) {
        if (other->isCoMaster && !other->instance.readOnly)
            return Done{};
    }
    BATON_CHECK(checkVerified(server));
    BATON_CHECK(checkMajority(cluster, server));
    BATON_CHECK(makeWriteable(change));
    QList<Peer> &peers = change.writer.plan().peers;
    for (const InstanceKey &key : repair.mustRespond) {
        const auto peer = std::ranges::find(peers, key, &Peer::key);
        if (peer != peers.end())
            peer->mustRespond = true;
        else if (change.fleet.find(key))
            peers << Peer{key, false, true};
    }
    return Done{};
}

} // namespace

bool isRepairPlan(const Plan &plan)
{
    const auto makesWritable = [](const Stage &stage) {
        return std::ranges::contains(stage.steps, StepKind::SetWriteable, &Step::kind);
    };
    return plan.isChange() && plan.order.orderer != Orderer::Person && !plan.successor.isValid()
        && plan.order.command != kRebuildCommand && std::ranges::none_of(plan.stages, makesWritable);
}

Result<Plan> planRepair(const FleetSnapshot &known, const ChangeOrder &order, const Policy &policy,
                        const PendingRepair &repair)
{
    const ServerPtr recorded = known.find(repair.master);
    const FleetSnapshot fleet = recorded ? seenFrom(known, recorded->clusterName) : known;
    Plan plan = begunFor(fleet, order);
    ChangeWriter writer(fleet, policy, plan);
    BATON_TRY(server, writer.known(order.server));
    const std::optional<PendingRepair> due =
        isOfEarlierMaster(fleet, repair) ? remainderBelowNewMaster(fleet, repair, *server) : repair;
    plan.summary = Phrase(u"Finish what an earlier plan could not do on %1.").arg(server->key().toString());
    if (!due) {
        if (lacksGtidToLeave(fleet, repair, *server))
            BATON_CHECK(writeGtidToLeave({fleet, order, policy, server, {}, MethodsAllowed::Any, writer}, repair));
        writer.finish();
        return plan;
    }
    const ServerPtr master = fleet.find(due->master);
    BATON_CHECK(answersNow(*server));
    BATON_CHECK(checkIsNotBeingReplaced(master));
    const Change change{
        fleet, order, policy, server, fleet.keyOf(due->source.value_or(InstanceKey())), MethodsAllowed::Any, writer};
    if (due->source)
        BATON_CHECK(writeSource(change, *due));
    // A writable replica of a read-only master may have been promoted, and then keeps its semi-sync.
    if (!durabilityOf(*master) && (server->instance.readOnly || !master->instance.readOnly))
        writeSemiSync(change, *due);
    BATON_CHECK(writeWritable(change, *due));
    // This may have to wait, and must not hold up the rest.
    if (plan.stages.isEmpty())
        BATON_CHECK(writeLinkSettings(change, *due));
    writer.finish();
    return plan;
}

QString receivedGtidsOf(const Server &replica)
{
    const std::optional<PendingRepair> &repair = replica.marks.record->repair;
    const bool isHidden = repair && repair->usesGtid && countingOf(replica.instance) == GtidUse::None;
    return isHidden ? repair->received : replica.instance.replication.retrievedGtid;
}

bool hasDeadConnection(const Server &replica, const Server &source)
{
    constexpr Duration kMargin = 2s;
    const Replication &link = replica.instance.replication;
    const Mono unchanged = replica.observation.readUnchangedSince;
    if (unchanged == kNever || link.ioThread != ThreadState::Running || link.sqlThread != ThreadState::Running
        || !source.observation.valid() || source.instance.startedAt == 0)
        return false;
    // A server begins a new binary log when it starts, and an IO thread that connects is told so at once.
    const Mono started = source.observation.lastComplete - std::chrono::seconds(source.instance.uptimeSeconds);
    return link.read.file != source.instance.binlog.file && unchanged < started
        && replica.observation.lastComplete > started + kMargin;
}

Result<Plan> planReconnect(const FleetSnapshot &fleet, const ChangeOrder &order, const Policy &policy)
{
    Plan plan = begunFor(fleet, order);
    ChangeWriter writer(fleet, policy, plan);
    BATON_TRY(server, writer.known(order.server));
    BATON_CHECK(answersNow(*server));
    const Replication &link = server->instance.replication;
    plan.summary =
        Phrase(u"Restart the IO thread of %1, which is not connected to its source.").arg(server->key().toString());
    const ServerPtr source = masterOf(fleet, server->key());
    const bool isDead = source && hasDeadConnection(*server, *source);
    if (isDead) {
        writer.stages().stage(QStringLiteral("Stop replication"));
        writer.stages().step(StepKind::StopReceiver, server->key(), QStringLiteral("Its source has restarted."),
                             OnFailure::Abort);
    }
    if (isDead
        || (link.ioThread != ThreadState::Running && link.lastIoErrno != 0 && link.sqlThread == ThreadState::Running)) {
        writer.stages().stage(QStringLiteral("Start replication"));
        writer.stages().step(StepKind::StartReplication, server->key(), QStringLiteral("Its source is reachable."),
                             OnFailure::Abort, kConnectBudget);
    }
    writer.finish();
    return plan;
}

bool lacksRelayLogPosition(const Instance &replica)
{
    return replica.version.isMariaDb() && replica.replication.relayLog.position == 0;
}

bool mayHaveDamagedRelayLog(const Instance &replica)
{
    const Replication &link = replica.replication;
    if (!replica.usesGtid() || !link.master.isValid() || link.sqlThread != ThreadState::Stopped)
        return false;
    // RESET REPLICA empties both names of the source's binary log. So can a power failure.
    const bool wasReset = link.read.file.isEmpty() && link.executed.file.isEmpty() && !lacksRelayLogPosition(replica);
    return isRelayLogError(link.lastSqlErrno)
        || (link.ioThread == ThreadState::Stopped && link.lastSqlErrno == 0 && !wasReset);
}

static Status checkHasNotPurged(const Instance &source, const Instance &replica)
{
    const qint64 gone = goneFrom(source, replica);
    if (gone == 0)
        return Done{};
    return cannotPlan(u"relay-log-only-copy",
                      QStringLiteral("%2 has purged %3 that %1 has not applied, so the relay log of %1 is kept. To "
                                     "give it up: `baton rebuild %1`"),
                      {replica.key.toString(), source.key.toString(), transactionsText(gone)});
}

Status checkSourceHasRelayLog(const FleetSnapshot &fleet, const Instance &replica)
{
    const ServerPtr source = masterOf(fleet, replica.key);
    return source && !hasAppliedAll(replica) ? checkHasNotPurged(source->instance, replica) : Status(Done{});
}

Status restartFromSource(const Change &change)
{
    BATON_TRY(source, change.writer.known(change.server->instance.replication.master));
    BATON_CHECK(answersNow(*source));
    if (!source->observation.past.lostGtids.isEmpty())
        return cannotPlan(u"master-lost-gtids", QStringLiteral("%1 has lost GTIDs that its replicas have"),
                          {source->key().toString()});
    BATON_CHECK(checkHasNotPurged(source->instance, change.server->instance));
    // Commits that wait keep a MariaDB from showing its binary logs, and they may be waiting for this very replica.
    const bool areLogsUnseen = source->instance.version.isMariaDb() && !source->instance.gtidLogStart;
    if (areLogsUnseen && source->observation.unacknowledgedSince == kNever)
        return cannotPlan(
            u"rejoin-in-doubt",
            QStringLiteral("%1 did not show its binary logs in time, which may lack what %2 needs; try again"),
            {source->key().toString(), change.name()});
    PlanWriter &stages = change.writer.stages();
    stages.stage(QStringLiteral("Wait for the new source"));
    Step &wait = stages.step(StepKind::AwaitReceived, change.server->key(),
                             QStringLiteral("If its relay log is damaged, the source must send it again."),
                             OnFailure::Abort, change.policy.drainTimeout);
    wait.other = source->key();
    wait.text = change.server->instance.replication.retrievedGtid;
    stages.stage(QStringLiteral("Start replication"));
    stages
        .step(StepKind::StartReplication, change.server->key(), QStringLiteral("Its source is reachable."),
              OnFailure::Abort)
        .text = kResetsDamagedRelayLog;
    change.writer.plan().stays << source->key();
    change.writer.plan().summary =
        Phrase(u"Start the replication of %1, and reset its relay log if that is damaged.").arg(change.name());
    return Done{};
}

} // namespace baton
