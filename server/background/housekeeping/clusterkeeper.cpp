// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/clusterkeeper.h"

#include "model/membership/relatives.h"
#include "model/membership/semisyncuse.h"
#include "model/topology/replicationfilters.h"
#include "model/topology/skippedtransactions.h"
#include "server/core/log.h"
#include "server/steps/writes/startupreadonly.h"
#include "server/store/recoveries/recoveryquestions.h"
#include "server/store/tables/audittable.h"
#include "server/store/tables/clusterrecordtable.h"
#include "server/store/tables/instancetable.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/recordkinds.h"
#include "server/store/tables/serverrecordtable.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

/// Whether an open plan is replacing a master of these clusters, or was interrupted while it did.
static bool hasOpenPromotion(const RecordUpdates &updates, const QList<Plan> &open)
{
    return std::ranges::any_of(open, [&updates](const Plan &plan) {
        return plan.successor.isValid() && std::ranges::any_of(updates, [&plan](const RecordUpdate &update) {
                   return (update.before ? *update.before : *update.after).members.contains(plan.successor);
               });
    });
}

/// If the record followed such a plan, its rollback would look as if a person had switched semi-sync off.
static bool followsOpenSemiSyncChange(const RecordUpdate &update, const QList<Plan> &open)
{
    return update.before && update.after && update.before->semiSync != update.after->semiSync
        && std::ranges::any_of(open, [&update](const Plan &plan) {
               return plan.order.server == update.after->master && plan.order.command == u"enable-semi-sync-master";
           });
}

/// A plan that was made just before the record may have done that.
static bool showsPromotion(const RecordUpdates &updates)
{
    const RecordUpdate &update = updates.first();
    return update.kind == RecordUpdate::Kind::Adoption
        || (update.after && std::ranges::any_of(update.after->members, &ClusterMember::isPromoted));
}

static bool addsRecord(const RecordUpdates &updates)
{
    return std::ranges::any_of(updates, [](const RecordUpdate &update) { return !update.before; });
}

ClusterKeeper::ClusterKeeper(Parts parts, const Policy &policy)
    : m_parts(std::move(parts))
    , m_policy(std::make_shared<const Policy>(policy))
{
}

void ClusterKeeper::tick()
{
    const std::lock_guard lock(m_ticking);
    noteRestartedMembers(*m_parts.watch.fleet());
    FleetPtr fleet = m_parts.watch.fleet();
    noteUnseenMasters(*fleet);
    tagFilteredReplicas(*fleet);
    QList<RecordUpdates> all = recordUpdates(*fleet, m_parts.clock.wall());
    const Result<QList<Plan>> open = all.isEmpty() ? QList<Plan>() : m_parts.plans.openPlans();
    if (all.isEmpty() || !open.ok())
        return;
    // The fleet may not yet show the names and downtimes of a plan that has just ended.
    if (std::ranges::any_of(all, addsRecord)) {
        m_parts.showRecords();
        fleet = m_parts.watch.fleet();
        all = recordUpdates(*fleet, m_parts.clock.wall());
    }
    if (std::ranges::none_of(all, showsPromotion) || !importPromotions(m_parts.database, writer()).valueOr(true))
        (void)storeAll(all, *fleet, *open);
    if (std::ranges::any_of(all, addsRecord)) // the servers' responses may be older than that plan too
        (void)importPromotions(m_parts.database, writer());
    m_parts.showRecords();
}

/// Another node has promoted them, and they have died before this one saw that.
void ClusterKeeper::noteUnseenMasters(const FleetSnapshot &fleet) const
{
    for (const ClusterRecordPtr &record : fleet.records) {
        const ServerPtr master = record->plan.isEmpty() ? nullptr : fleet.find(record->master);
        if (!master || master->observation.failingSince == kNever || !master->instance.isReplica()
            || master->observation.lastSeenWall > record->changed + 1s || !m_policy.get()->applyPromotion)
            continue;
        if (const auto open = m_parts.plans.openPlans(); open.ok() && !hasOpenPromotion({{record, *record}}, *open))
            m_parts.noteMaster(master->key());
    }
}

/// While the master takes writes, it does not matter why another member is writable.
void ClusterKeeper::noteRestartedMembers(const FleetSnapshot &fleet) const
{
    const auto ask = [this](const Server &server) {
        return wasMadeWritable(*m_parts.connect(server.key()), server.instance.version);
    };
    for (const ClusterRecordPtr &record : fleet.records) {
        const ClusterPtr tree = fleet.clusterOf(record->master);
        if (!tree || tree->relatives.isEmpty() || isWritableMaster(*fleet.find(record->master)))
            continue;
        const RecordUpdates updates{{record, withRestartedMembers(*record, tree->relatives, ask)}};
        if (updates.first().after == *record)
            continue;
        const Result<QList<Plan>> open = m_parts.plans.openPlans();
        if (open.ok() && !hasOpenPromotion(updates, *open) && writer().store(updates).ok())
            m_parts.showRecords();
    }
}

/// A restart can remove a filter, a move can take a replica from its filtered source, and the GTIDs of such a replica are complete.
void ClusterKeeper::tagFilteredReplicas(const FleetSnapshot &fleet) const
{
    const QString tag = kSkippedTag.toString();
    for (const ClusterPtr &cluster : fleet.clusters) {
        for (const ServerPtr &server : cluster->servers) {
            if (!server->observation.valid() || !lacksFilteredData(*cluster, *server)
                || server->marks.tags.contains(tag) || !m_parts.plans.areFree({server->key()}).ok())
                continue;
            const Decision tagging = decision::putTag(m_parts.nodeHost, m_parts.clock.wall(), server->key(), tag,
                                                      kSkippedByFilters.toString());
            if (m_parts.decisions.submit(tagging).applied())
                m_parts.showRecords();
        }
    }
}

Status ClusterKeeper::storeAll(const QList<RecordUpdates> &all, const FleetSnapshot &fleet,
                               const QList<Plan> &open) const
{
    constexpr qsizetype kRecordsPerEntry = 100;
    std::optional<QList<InstanceKey>> listed;
    RecordUpdates batch;
    for (const RecordUpdates &updates : all) {
        const RecordUpdate &first = updates.first();
        QList<InstanceKey> unknown = first.before ? first.before->members.keys() : QList<InstanceKey>();
        unknown.removeIf([&fleet](const InstanceKey &key) { return fleet.find(key) != nullptr; });
        if (!unknown.isEmpty() && !listed) {
            BATON_TRY(keys, InstanceTable(m_parts.database).keys());
            listed = keys;
        }
        // The watch has yet to take in a server that the backend still lists.
        if (hasOpenPromotion(updates, open) || followsOpenSemiSyncChange(first, open)
            || std::ranges::any_of(unknown, [&listed](const InstanceKey &key) { return listed->contains(key); }))
            continue;
        if (first.kind != RecordUpdate::Kind::Members)
            (void)changeMaster(first.before);
        else
            batch << updates;
        if (batch.size() >= kRecordsPerEntry)
            BATON_CHECK(writer().store(std::exchange(batch, {})));
    }
    return writer().store(batch);
}

Status ClusterKeeper::changeMaster(const ClusterRecordPtr &record) const
{
    m_parts.watch.awaitSeen(record->members.keys(), m_parts.clock.now());
    const FleetPtr fleet = m_parts.watch.fleet();
    const RecordUpdate update = fleet->records.value(record->id) == record
        ? updatesOf(record, *fleet, m_parts.clock.wall()).value(0)
        : RecordUpdate();
    BATON_TRY(open, m_parts.plans.openPlans());
    if (update.kind == RecordUpdate::Kind::Members || hasOpenPromotion({update}, open))
        return Done{};
    BATON_CHECK(writer().changeMaster(update, *fleet, *m_policy.get()));
    const InstanceKey &master = update.after->master;
    const bool isAdoption = update.kind == RecordUpdate::Kind::Adoption;
    const InstanceKey &old = master == record->master ? record->predecessor : record->master;
    const QString message = isAdoption
        ? u"Somebody has promoted %1 in place of %2, so it is the master now."_s.arg(master.toString(), old.toString())
        : u"The servers of the cluster of %1 have other data now, so they count as a new cluster."_s.arg(
            master.toString());
    logWarning(message);
    if (!isAdoption) {
        m_parts.showRecords();
        m_parts.endFence(master);
    }
    return AuditTable(m_parts.database)
        .add({0, m_parts.clock.wall(), isAdoption ? u"adopt-master"_s : u"new-cluster"_s, master, master.toString(),
              message});
}

/// A rollback withdraws that. A plan that was abandoned does not, and an adoption has to follow.
static bool isReplacedUnderPolicy(PlanLog &plans, const InstanceKey &master)
{
    const std::optional<DurabilityRecord> record = plans.recordOf(master).valueOr({}).record.durability;
    return record && record->successor.isValid();
}

Result<bool> importPromotions(Database &database, const ClusterRecordWriter &writer)
{
    constexpr Duration kRounding = 2s; // recoveries have whole seconds
    BATON_TRY(records, ClusterRecordTable(database).readAll());
    BATON_TRY(recoveries, RecoveryQuestions(database).ofMastersSince({}));
    std::reverse(recoveries.begin(), recoveries.end()); // the oldest first
    BATON_TRY(rows, KeyValueTable(database).valuesUnder(kSemiSyncUnder));
    QHash<QString, QString> notes;
    for (const auto &[key, note] : rows.asKeyValueRange())
        notes.insert(key.mid(kSemiSyncUnder.size()), note);
    RecordUpdates updates;
    for (const ClusterRecordPtr &before : std::as_const(records)) {
        ClusterRecord record = *before;
        for (const Recovery &one : std::as_const(recoveries)) {
            if (one.uid == record.plan && !one.successful && one.end != Wall{} && !record.predecessor.isValid()
                && !isReplacedUnderPolicy(writer.plans, one.oldMaster))
                record = withoutPromotion(record, one.oldMaster);
            else if (one.successful && one.oldMaster == record.master && one.successor.isValid()
                     && one.successor != one.oldMaster && one.start > before->changed
                     && one.end + kRounding > before->created)
                record = withPromotion(record, one.uid, one.successor, false, one.end);
        }
        record.semiSync = semiSyncUseWithNotes(record, notes);
        if (record != *before)
            updates << RecordUpdate{before, record};
    }
    BATON_CHECK(writer.store(updates));
    return !updates.isEmpty();
}

} // namespace baton
