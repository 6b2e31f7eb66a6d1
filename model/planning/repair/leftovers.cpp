// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/repair/leftovers.h"

#include "model/planning/changes/changes.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/changes/rejoining.h"
#include "model/planning/singlemaster.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

InstanceKey asDetached(const InstanceKey &source)
{
    return source.isValid() ? InstanceKey{u"//"_s + source.host, source.port} : source;
}

InstanceKey sourceBefore(const StepRecord &record)
{
    return InstanceKey::fromString(record.prior[u"master"].toString()).valueOr({});
}

bool changesSource(StepKind kind)
{
    using enum StepKind;
    return kind == Fetch || kind == PointTo || kind == Match || kind == Attach || kind == DetachMasterHost
        || kind == ReattachMasterHost || kind == ResetReplication || kind == Clone;
}

bool givesSource(StepKind kind)
{
    return kind == StepKind::PointTo || kind == StepKind::Match || kind == StepKind::Attach;
}

bool changesThreads(StepKind kind)
{
    return kind == StepKind::StopReceiver || kind == StepKind::StopReplication || kind == StepKind::StartReplication;
}

bool changesSemiSync(StepKind kind)
{
    return kind == StepKind::ChangeSemiSync || kind == StepKind::EnableSemiSync;
}

bool stopsReplica(const Plan &plan)
{
    return plan.order.command == u"stop-replica" || plan.order.command == u"stop-replica-nice";
}

/// These commands exist to stop writes, or work on a server that has no place to return to.
bool isNeverRestored(const Plan &plan)
{
    const QString &command = plan.order.command;
    if (command == u"enable-semi-sync-master" && plan.order.orderer == Orderer::Baton)
        return true; // it is tried again, and a rollback would look like a person's decision
    return command == kCloseCommand || command == u"fence" || command == kRejoinCommand || command == kRebuildCommand;
}

InstanceKey masterAfter(const PlanEnd &end)
{
    if (replacesMaster(end.plan))
        return end.isSuccessful ? end.plan.successor : end.plan.oldMaster;
    return InstanceKey::fromString(end.plan.clusterName).valueOr({});
}

void restoreReplication(PendingRepair &repair, const QList<StepRecord> &steps, const QList<StepRecord> &unrestored)
{
    const auto moved =
        std::ranges::find_if(unrestored, [](const StepRecord &one) { return changesSource(one.step.kind); });
    const InstanceKey source = sourceBefore(moved == unrestored.end() ? unrestored.first() : *moved);
    if (source.host.isEmpty() && moved == unrestored.end())
        return;
    repair.source = source;
    repair.isRollback = true;
    for (const StepRecord &record : unrestored) {
        const StepKind kind = record.step.kind;
        const InstanceKey before = sourceBefore(record);
        if (kind == StepKind::DetachMasterHost)
            repair.interimSources << asDetached(before);
        else if (kind == StepKind::ReattachMasterHost)
            repair.interimSources << before.reattached();
        else if (changesSource(kind))
            repair.interimSources << record.step.other;
        if (const qint64 delay = record.prior[u"delay"].toInteger();
            kind == StepKind::SetDelay || (kind == StepKind::Drain && delay > 0))
            repair.delay = delay;
    }
    for (const StepRecord &record : steps + unrestored) {
        repair.startsIoThread = repair.startsIoThread || record.prior[u"receiver"].toBool();
        const bool leavesSqlThread =
            record.step.kind == StepKind::StopReceiver || record.step.kind == StepKind::AwaitReceived;
        repair.startsSqlThread = repair.startsSqlThread || (!leavesSqlThread && record.prior[u"applier"].toBool());
        if (GtidUse(record.prior[u"gtidUse"].toInt()) != GtidUse::None) {
            repair.usesGtid = true;
            repair.received = record.prior[u"received"].toString();
        }
    }
}

/// Under a policy, DurabilityKeeper sets semi-sync. A read-only server does not get the master side back, because its SQL thread would wait.
void restoreSemiSync(PendingRepair &repair, const StepRecord &record)
{
    const bool wasMaster = record.prior[u"semiSyncMaster"].toBool();
    if (record.step.text.startsWith(u"replica"))
        repair.semiSyncReplica = record.prior[u"semiSyncReplica"].toBool();
    else if (!wasMaster || !record.prior[u"readOnly"].toBool())
        repair.semiSyncMaster = wasMaster;
}

PendingRepair repairOfRollback(const PlanEnd &end, const InstanceKey &server)
{
    const auto ofServer = [&server](QList<StepRecord> records) {
        records.removeIf([&server](const StepRecord &one) { return one.step.target != server || one.prior.isEmpty(); });
        return records;
    };
    const Plan &plan = end.plan;
    PendingRepair repair;
    QList<StepRecord> ofReplication;
    for (const StepRecord &record : ofServer(end.unrestored)) {
        if (changesSemiSync(record.step.kind) && plan.managedMasters.isEmpty())
            restoreSemiSync(repair, record);
        if (!changesReadOnly(record.step.kind))
            ofReplication << record;
        else if (replacesMaster(plan) && server == plan.oldMaster && !end.isSuccessful)
            repair.isWritable = repair.isWritable || !record.prior[u"readOnly"].toBool();
    }
    for (const Peer &peer : repair.isWritable ? peersOfRollback(plan) : QList<Peer>()) {
        if (peer.mustRespond && peer.key != server)
            repair.mustRespond << peer.key;
    }
    if (!ofReplication.isEmpty())
        restoreReplication(repair, ofServer(end.steps), ofReplication);
    // Its threads may stay stopped, as the command meant. But the rollback may have switched GTID off to start them.
    return stopsReplica(plan) ? PendingRepair{.usesGtid = repair.usesGtid, .received = repair.received} : repair;
}

bool isDoneIn(const PlanEnd &end, const Step &step)
{
    return std::ranges::any_of(end.steps, [&step](const StepRecord &one) {
        return one.state == StepState::Done && one.step.kind == step.kind && one.step.target == step.target
            && one.step.other == step.other;
    });
}

/// The sources that a server can have between the steps of a plan that replaces a master.
QList<InstanceKey> sourcesDuring(const PlanEnd &end, const InstanceKey &server)
{
    QList<InstanceKey> sources{end.plan.oldMaster, asDetached(end.plan.oldMaster)};
    if (server == end.plan.oldMaster)
        return {InstanceKey()};
    for (const StepRecord &record : end.steps) {
        if (record.step.kind == StepKind::Fetch && record.step.target == server)
            sources << record.step.other << asDetached(record.step.other);
    }
    return sources;
}

PendingRepair replicating(const InstanceKey &source, Threads threads)
{
    return {.source = source,
            .startsIoThread = threads == Threads::Both || threads == Threads::Receiver,
            .startsSqlThread = threads == Threads::Both || threads == Threads::Applier};
}

/// The promotion, and the steps after it that give a server its new source, or take the new master's away.
void addUnfinishedSteps(Repairs &repairs, const PlanEnd &end)
{
    const Plan &plan = end.plan;
    const auto add = [&](const InstanceKey &server, const InstanceKey &source, Threads threads) {
        PendingRepair repair = replicating(source, threads);
        repair.interimSources = sourcesDuring(end, server);
        repair.isWritable = repairs.value(server).isWritable;
        repairs.insert(server, repair);
    };
    const auto isLost = [&plan](const InstanceKey &server) {
        const auto account = std::ranges::find(plan.replicas, server, &ReplicaAccount::key);
        return account != plan.replicas.end() && account->fate == ReplicaFate::Lost;
    };
    for (const Stage &stage : plan.stages) {
        for (Step step : stage.steps) {
            // Under a policy, a replica that the failover has given up and detached still belongs to the cluster.
            if (step.kind == StepKind::DetachMasterHost && !plan.masterChange.isEmpty() && isLost(step.target)
                && isDoneIn(end, step)) {
                step.kind = StepKind::PointTo;
                step.other = plan.successor;
                step.starts = Threads::None;
            }
            if (isDoneIn(end, step) || end.left.contains(step.target))
                continue;
            // Under a policy, the recovery of a read-only master does that.
            if (step.kind == StepKind::SetWriteable && step.target == plan.successor && plan.masterChange.isEmpty())
                repairs[step.target].isWritable = true;
            else if (step.kind == StepKind::ChangeSemiSync && step.text == u"master off" && plan.masterChange.isEmpty())
                repairs[step.target].semiSyncMaster = false; // its SQL thread would wait for acknowledgements
            else if (step.kind == StepKind::ResetReplication && step.target == plan.successor)
                add(step.target, {}, Threads::None);
            else if (givesSource(step.kind) && step.other == plan.successor)
                add(step.target, plan.successor, threadsToStart(step, end.steps));
        }
    }
}

/// A replica whose move could not be rolled back may be ahead of the old master by now, so the repair completes the move.
void turnToNewMaster(PendingRepair &repair, const Plan &plan)
{
    if (repair.source != plan.oldMaster || !repair.interimSources.contains(plan.successor))
        return;
    repair.source = plan.successor;
    repair.interimSources = {plan.oldMaster};
    repair.isRollback = false;
}

/// A rejoin or rebuild can fail after the server has got its new source, and then nothing else would start its replication. It is not detached
/// again, because it may replicate and acknowledge already. The repair does nothing to a server without that source.
void addUnfinishedRejoin(Repairs &repairs, const PlanEnd &end)
{
    const bool isRebuild = end.plan.order.command == kRebuildCommand; // it is not rolled back
    for (const StepRecord &record : isRebuild ? end.steps : end.unrestored) {
        const Step &step = record.step;
        if (!givesSource(step.kind) || (isRebuild && record.state != StepState::Failed))
            continue;
        PendingRepair repair = replicating(step.other, threadsToStart(step, end.steps));
        repair.since = end.at;
        repair.master = step.other;
        repairs.insert(step.target, repair);
    }
}

} // namespace

bool changesReadOnly(StepKind kind)
{
    using enum StepKind;
    return kind == MakeReadOnly || kind == SetReadOnly || kind == EndWriting || kind == SetWriteable;
}

bool isRepointedBetween(const QList<StepRecord> &steps, const InstanceKey &server)
{
    InstanceKey expected;
    for (const StepRecord &record : steps) {
        if (record.step.target != server)
            continue;
        const InstanceKey found = sourceBefore(record);
        if (expected.isValid() && found.isValid() && found != expected)
            return true;
        expected = changesSource(record.step.kind) ? InstanceKey() : found;
    }
    return false;
}

Repairs repairsAfter(const PlanEnd &end)
{
    Repairs repairs;
    for (const StepRecord &record : isNeverRestored(end.plan) ? QList<StepRecord>() : end.unrestored) {
        const InstanceKey &server = record.step.target;
        if (const PendingRepair repair = repairOfRollback(end, server); repair != PendingRepair())
            repairs.insert(server, repair);
    }
    if (end.isSuccessful && replacesMaster(end.plan)) {
        for (PendingRepair &repair : repairs)
            turnToNewMaster(repair, end.plan);
        addUnfinishedSteps(repairs, end);
    }
    for (PendingRepair &repair : repairs) {
        repair.since = end.at;
        repair.master = masterAfter(end);
    }
    if (end.plan.order.command == kRejoinCommand || end.plan.order.command == kRebuildCommand)
        addUnfinishedRejoin(repairs, end);
    return repairs;
}

PendingRepair withoutOverridden(PendingRepair repair, const QList<Step> &later)
{
    for (const Step &step : later) {
        if (changesSource(step.kind))
            repair.source.reset();
        if (changesSource(step.kind) || changesThreads(step.kind))
            repair.startsIoThread = repair.startsSqlThread = false;
        if (step.kind == StepKind::ChangeGtidUse)
            repair.usesGtid = false;
        if (step.kind == StepKind::SetDelay)
            repair.delay.reset();
        if (changesSemiSync(step.kind))
            (step.text.startsWith(u"replica") ? repair.semiSyncReplica : repair.semiSyncMaster).reset();
        if (changesReadOnly(step.kind))
            repair.isWritable = false;
    }
    return repair;
}

PendingRepair combinedRepair(const PendingRepair &earlier, const PendingRepair &later)
{
    if (earlier.master != later.master)
        return later;
    PendingRepair both = earlier;
    both.since = later.since;
    both.epoch = later.epoch;
    if (!earlier.source) {
        both.source = later.source;
        both.interimSources.clear();
        both.isRollback = later.isRollback;
    }
    for (const InstanceKey &source : later.interimSources) {
        if (!both.interimSources.contains(source))
            both.interimSources << source;
    }
    both.startsIoThread = earlier.startsIoThread || later.startsIoThread;
    both.startsSqlThread = earlier.startsSqlThread || later.startsSqlThread;
    both.usesGtid = earlier.usesGtid || later.usesGtid;
    both.received = later.received.isEmpty() ? earlier.received : later.received;
    both.delay = earlier.delay ? earlier.delay : later.delay;
    both.semiSyncMaster = earlier.semiSyncMaster ? earlier.semiSyncMaster : later.semiSyncMaster;
    both.semiSyncReplica = earlier.semiSyncReplica ? earlier.semiSyncReplica : later.semiSyncReplica;
    if (!earlier.isWritable) {
        both.isWritable = later.isWritable;
        both.mustRespond = later.mustRespond;
    }
    return both;
}

} // namespace baton
