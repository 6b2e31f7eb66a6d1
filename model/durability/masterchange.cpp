// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/masterchange.h"

#include "model/durability/lastcommit.h"
#include "model/planning/repair/repairplan.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

void require(DurabilityRecord &record, const Received &received)
{
    const Received required = receivedFromText(record.required, received.counting);
    if (countMissing(required, received) > 0)
        record.required = toGtidText(united(required, received));
}

bool mayDiscardRelayLog(const Plan &plan, const Step &step, const Instance &target)
{
    const Replication &link = target.replication;
    // A repair keeps the relay log, or applies it first.
    if (plan.order.command == kRepairCommand
        && (step.text == kKeepsRelayLog || step.kind == StepKind::ChangeGtidUse || step.kind == StepKind::SetDelay))
        return false;
    const bool onlyStarts = (step.kind == StepKind::StartReplication && step.text != kResetsDamagedRelayLog)
        || (step.kind == StepKind::PointTo && step.other == link.master);
    if (onlyStarts || step.kind == StepKind::ChangeSemiSync)
        return forgetsOnRestart(target);
    return step.kind != StepKind::Attach && step.kind != StepKind::SetWriteable;
}

bool connectsTo(const InstanceKey &master, const Plan &plan, const Step &step)
{
    if (step.kind == StepKind::ReattachMasterHost)
        return std::ranges::any_of(plan.moves,
                                   [&](const Move &move) { return move.server == step.target && move.to == master; });
    return step.other == master
        && (step.kind == StepKind::PointTo || step.kind == StepKind::Match || step.kind == StepKind::Attach);
}

/// For a change that takes the last acknowledging replica away.
Result<DurabilityRecord> recordBeforeAlone(DurabilityRecord record, const InstanceKey &master)
{
    if (record.policy != DurabilityPolicy::Lossless || record.successor.isValid() || record.isRestored)
        return Error{ErrorCode::Refused, u"%1 may not commit without a replica"_s.arg(master.toString())};
    if (record.phase != DurabilityPhase::Ending)
        record.phase = DurabilityPhase::Alone;
    return record;
}

Result<DurabilityRecord> recordBeforeWrites(DurabilityRecord record, const Plan &plan, const Instance &master)
{
    const bool isByPerson = plan.isChange() && plan.order.orderer == Orderer::Person;
    if (record.successor.isValid() && !isByPerson)
        return Error{ErrorCode::Refused,
                     u"%1 has been replaced by %2"_s.arg(master.key.toString(), record.successor.toString())};
    const Received has = receivedFromText(master.gtidExecuted, gtidFormOf(master));
    const Received required = receivedFromText(record.required, has.counting);
    const bool isLossAccepted =
        isByPerson || (!plan.masterChange.isEmpty() && !plan.masterChange[u"needsProof"].toBool());
    if (countMissing(has, required) > 0) {
        if (!isLossAccepted)
            return Error{
                ErrorCode::Refused,
                u"%1 lacks acknowledged transactions: %2"_s.arg(master.key.toString(), describeMissing(has, required))};
        record.required.clear();
    }
    if (std::exchange(record.successor, {}).isValid() && record.phase == DurabilityPhase::Protected)
        record.phase = DurabilityPhase::Unconfirmed;
    record.isRestored = record.isRestored && !isByPerson;
    require(record, committedOn(master));
    // A restart has switched its semi-sync off. Nobody may store "protected" from a response before that.
    ++record.revision;
    return record;
}

} // namespace

QJsonObject toJson(const MasterChange &change)
{
    return {{u"from"_s, toJson(change.from)},
            {u"to"_s, toJson(change.to)},
            {u"needsProof"_s, change.needsProof},
            {u"form"_s, int(change.form)}};
}

MasterChange masterChangeFrom(const QJsonObject &json)
{
    return {durabilityRecordFrom(json[u"from"].toObject()), durabilityRecordFrom(json[u"to"].toObject()),
            json[u"needsProof"].toBool(), GtidUse(json[u"form"].toInt())};
}

bool waitsForOldMaster(const Plan &plan)
{
    return masterChangeFrom(plan.masterChange).to.replicas.keys() == QList<InstanceKey>{plan.oldMaster};
}

bool attachesBeforePromotion(const Step &step)
{
    return step.kind == StepKind::Attach && step.text == kBeforePromotion;
}

DurabilityRecord recordForSuccessor(const DurabilityRecord &former, const Server &successor,
                                    const QList<ServerPtr> &replicas)
{
    DurabilityRecord record = inheritedRecord(former);
    record.phase = replicas.isEmpty() && former.policy == DurabilityPolicy::Lossless ? DurabilityPhase::Alone
                                                                                     : DurabilityPhase::Protected;
    for (const ServerPtr &replica : replicas)
        record.replicas.insert(replica->key(), confirmedEntry(replica->instance))->mayHaveMoved = true;
    record.confirmed = successor.observation.lastSeenWall;
    record.unacknowledgedCommits = successor.instance.commits.unacknowledged;
    return record;
}

Result<DurabilityRecord> recordOfReplaced(const std::optional<DurabilityRecord> &stored, const MasterChange &change)
{
    DurabilityRecord record = stored.value_or(change.from);
    record.successor = change.from.successor;
    if (!change.needsProof)
        return record;
    // An earlier attempt may have required more, without a new revision.
    const bool requiresMore =
        countMissing(receivedFromText(change.to.required, change.form), receivedFromText(record.required, change.form))
        > 0;
    const auto isPlanned = [&change](const InstanceKey &key) { return change.from.replicas.contains(key); };
    if (!stored || stored->revision != change.from.revision || requiresMore
        || !std::ranges::all_of(record.replicas.keys(), isPlanned))
        return Error{ErrorCode::Conflict,
                     u"the record of the acknowledging replicas has changed since the plan was made"_s};
    record.replicas = change.from.replicas;
    require(record, receivedFromText(change.from.required, change.form));
    return record;
}

DurabilityRecord recordAfterRollback(DurabilityRecord record)
{
    record.successor = {};
    return record;
}

void accountFor(DurabilityRecord &record, const InstanceKey &key, const Instance &replica)
{
    AckReplica &entry = record.replicas[key];
    Server server;
    server.instance = replica;
    const std::optional<Received> received = receivedByGtid(server, {}, nullptr);
    const bool hasRestarted = !isSameRun(entry, replica) && !replica.crashSafety.keepsRelayLog;
    // While its IO thread runs, it may acknowledge more than it has just reported.
    if (!received || hasRestarted || replica.replication.ioThread != ThreadState::Stopped)
        entry.startedAt = 0;
    else
        require(record, *received);
    entry.mayHaveMoved = true;
}

bool concernsDurability(StepKind kind)
{
    using enum StepKind;
    constexpr std::array kKinds{Fetch,
                                PointTo,
                                Match,
                                Attach,
                                DetachMasterHost,
                                ReattachMasterHost,
                                ResetReplication,
                                StartReplication,
                                SkipTransaction,
                                ChangeGtidUse,
                                SetDelay,
                                EraseErrant,
                                Clone,
                                ChangeSemiSync,
                                SetWriteable,
                                SetReadOnly,
                                EndWriting};
    return std::ranges::contains(kKinds, kind);
}

Result<DurabilityRecord> recordBeforeStep(DurabilityRecord record, const InstanceKey &master, const Plan &plan,
                                          const Step &step, const Instance &target)
{
    const bool stopsWrites = step.kind == StepKind::SetReadOnly || step.kind == StepKind::EndWriting;
    // If the rollback cannot reach the master, it is made writable later, as after a restart.
    if (stopsWrites && step.target == master && plan.isSwitch())
        record.masterStartedAt = 0;
    if (stopsWrites)
        return record;
    if (step.target == master && step.text == u"master off" && !step.other.isValid() && !target.isReplica())
        return recordBeforeAlone(record, master);
    if (step.target == master)
        return step.kind == StepKind::SetWriteable ? recordBeforeWrites(record, plan, target) : record;
    const bool isDirect = target.replication.master == master;
    const bool connects = connectsTo(master, plan, step);
    if (record.successor.isValid() && isRepairPlan(plan)
        && (connects || (isDirect && step.kind == StepKind::StartReplication)))
        return Error{ErrorCode::Refused,
                     u"%1 has been replaced by %2"_s.arg(master.toString(), record.successor.toString())};
    const DurabilityRecord before = record;
    const bool isIncoming = master == plan.successor && master != plan.oldMaster;
    // The plan that took it from this master has accounted for it.
    // It has just come back, and DurabilityKeeper has yet to record it.
    if (isDirect && !isIncoming && target.semiSync.replicaStatus && !record.replicas.contains(step.target)
        && !record.successor.isValid())
        record.replicas.insert(step.target, confirmedEntry(target));
    const AckReplica entry = record.replicas.value(step.target);
    const bool hasDeparted = !isDirect && entry.mayHaveMoved && isSameRun(entry, target);
    if (record.replicas.contains(step.target) && !isIncoming && !hasDeparted && mayDiscardRelayLog(plan, step, target))
        accountFor(record, step.target, target);
    if (record.successor.isValid()) {
        // A failover repoints only the replicas that the master had when it was planned.
        const bool isUnplanned = isDirect && std::ranges::count(plan.replicas, step.target, &ReplicaAccount::key) == 0;
        if ((record != before || isUnplanned) && plan.masterChange[u"needsProof"].toBool())
            return Error{ErrorCode::Conflict,
                         u"%1 has restarted, or replicated from %2 again, since Baton stopped its IO thread"_s.arg(
                             step.target.toString(), master.toString())}
                .because(kReplicaReturned);
        return before;
    }
    if (!record.replicas.contains(step.target) && target.semiSync.replicaEnabled && connects)
        record.replicas.insert(step.target, confirmedEntry(target))->mayHaveMoved = true;
    if (!record.replicas.contains(step.target) && isDirect && step.text == u"replica on" && plan.masterChange.isEmpty())
        record.replicas.insert(step.target, confirmedEntry(target));
    return record;
}

} // namespace baton
