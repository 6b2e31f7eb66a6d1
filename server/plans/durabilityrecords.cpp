// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/plans/durabilityrecords.h"

#include "model/durability/masterchange.h"
#include "model/planning/changes/rebuilding.h"
#include "model/planning/changes/rejoining.h"
#include "server/store/tables/serverrecordtable.h"

#include <thread>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

using RecordChanges = Result<QList<RecordChange>>;

using ClusterChanges = Result<QList<ClusterChange>>;

/// The steps of a stage run in parallel, so the records may change between reading and writing.
Status changeUntilStored(const DurabilityRecords &records, const std::function<RecordChanges()> &makeChanges,
                         const std::function<ClusterChanges()> &changeCluster = {})
{
    constexpr int kAttempts = 20;
    for (int attempt = 1;; ++attempt) {
        BATON_TRY(changes, makeChanges());
        BATON_TRY(clusters, changeCluster ? changeCluster() : ClusterChanges(QList<ClusterChange>()));
        Status stored = changeRecords(records.decisions, records.originator, records.clock.wall(), changes, clusters);
        if (stored.ok() || stored.error().code != ErrorCode::Conflict || attempt == kAttempts)
            return stored;
    }
}

bool requiresSemiSync(const std::optional<DurabilityRecord> &record)
{
    return record && record->phase != DurabilityPhase::Alone && record->phase != DurabilityPhase::Ending;
}

} // namespace

Status DurabilityRecords::storeMasterChange(const QString &uid, const Plan &plan) const
{
    const auto changeCluster = [&]() -> ClusterChanges {
        BATON_TRY(stored, plans.clusterRecord(plan.clusterId));
        const std::optional<ClusterRecord> &record = stored.record;
        if (record && (record->plan == uid || record->master == plan.oldMaster)) {
            ClusterRecord promoted = withPromotion(*record, uid, plan.successor, plan.isSwitch(), clock.wall());
            if (const InstanceKey donor = donorOf(plan, StepKind::Fetch); donor.isValid())
                promoted.donor = donor;
            return QList{ClusterChange{stored, promoted}};
        }
        if (record && plan.epoch < record->masterEpoch)
            return Error{ErrorCode::Refused, u"%1 has become the master meanwhile"_s.arg(record->master.toString())};
        return QList<ClusterChange>(); // the plan replaces a co-master, or a master that has a source
    };
    const MasterChange change = masterChangeFrom(plan.masterChange);
    const auto changeServers = [&]() -> RecordChanges {
        if (plan.masterChange.isEmpty())
            return QList<RecordChange>();
        BATON_TRY(from, plans.recordOf(plan.oldMaster));
        BATON_TRY(to, plans.recordOf(plan.successor));
        BATON_TRY(replaced, recordOfReplaced(from.record.durability, change));
        QList<RecordChange> changes{withDurability(from, replaced), withDurability(to, change.to)};
        // An earlier revision of the plan may have chosen another server. One that a former plan has promoted keeps its record.
        const InstanceKey earlier = from.record.durability ? from.record.durability->successor : InstanceKey();
        if (earlier.isValid() && earlier != plan.successor) {
            BATON_TRY(other, plans.recordOf(earlier));
            if (other.record.durability && other.record.durability->masterStartedAt == 0)
                changes << withDurability(other, std::nullopt);
        }
        return changes;
    };
    return changeUntilStored(*this, changeServers, changeCluster);
}

Status DurabilityRecords::withdrawMasterChange(const QString &uid, const Plan &plan) const
{
    const auto changeCluster = [&]() -> ClusterChanges {
        BATON_TRY(stored, plans.clusterRecord(plan.clusterId));
        if (!stored.record || stored.record->plan != uid)
            return QList<ClusterChange>();
        return QList{ClusterChange{stored, withoutPromotion(*stored.record, plan.oldMaster)}};
    };
    const auto changeServers = [&]() -> RecordChanges {
        BATON_TRY(from, plans.recordOf(plan.oldMaster));
        const std::optional<DurabilityRecord> &record = from.record.durability;
        if (!record || !record->successor.isValid() || plan.masterChange.isEmpty())
            return QList<RecordChange>();
        BATON_TRY(to, plans.recordOf(record->successor));
        return QList{withDurability(from, recordAfterRollback(*record)), withDurability(to, std::nullopt)};
    };
    return changeUntilStored(*this, changeServers, changeCluster);
}

bool DurabilityRecords::isMasterChangeStored(const Plan &plan) const
{
    const Result<StoredRecord> from = plans.recordOf(plan.oldMaster);
    return !from.ok() || (from->record.durability && from->record.durability->successor == plan.successor);
}

Result<bool> DurabilityRecords::prepare(const Plan &plan, const Step &step, const Instance &target,
                                        bool isPromoted) const
{
    if (!concernsDurability(step.kind))
        return false;
    const bool endsRebuild = plan.order.command == kRebuildCommand && step.kind == StepKind::Attach;
    bool needs = false;
    const Status stored = changeUntilStored(*this, [&]() -> RecordChanges {
        QList<RecordChange> changes;
        for (const InstanceKey &master : plan.managedMasters) {
            if (isPromoted && master != plan.successor)
                continue;
            BATON_TRY(before, plans.recordOf(master));
            const std::optional<DurabilityRecord> &record = before.record.durability;
            if (!record && master == step.target && step.kind == StepKind::SetWriteable && !isOrderedByPerson(plan))
                return Error{ErrorCode::Refused, u"%1 no longer has the record of a master"_s.arg(master.toString())};
            if (!record)
                continue;
            if (endsRebuild && step.other == master && record->successor.isValid())
                return Error{ErrorCode::Refused,
                             u"%1 has been replaced by %2; run: `baton rejoin %3 --to %2`"_s.arg(
                                 master.toString(), record->successor.toString(), step.target.toString())};
            BATON_TRY(after, recordBeforeStep(*record, master, plan, step, target));
            needs = needs || (master == step.target && requiresSemiSync(after));
            // DurabilityKeeper may be about to remove the server because of its copy. The new revision makes that fail.
            if (after != *record || endsRebuild) {
                ++after.revision;
                changes << withDurability(before, after);
            }
        }
        return changes;
    });
    // Clients wait for the replicas of a new master. One that the record lacks is added as soon as the plan has ended.
    if (!stored.ok() && (!isPromoted || step.kind == StepKind::SetWriteable))
        return stored.error();
    return needs;
}

void DurabilityRecords::awaitRemoval(const Plan &rebuild) const
{
    const auto hasItAndAnother = [&](const InstanceKey &master) {
        const std::optional<DurabilityRecord> record = plans.recordOf(master).valueOr({}).record.durability;
        return record && record->replicas.contains(rebuild.order.server) && record->replicas.size() > 1;
    };
    const Deadline patience{clock.now() + 5s};
    while (std::ranges::any_of(rebuild.managedMasters, hasItAndAnother) && !patience.passed(clock.now()))
        std::this_thread::sleep_for(100ms);
}

bool DurabilityRecords::needsSemiSync(const InstanceKey &server) const
{
    const Result<StoredRecord> stored = plans.recordOf(server);
    return !stored.ok() || requiresSemiSync(stored->record.durability);
}

} // namespace baton
