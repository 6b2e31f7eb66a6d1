// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/retention.h"

#include "server/config/settings.h"
#include "server/core/log.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/decisions/decisions.h"
#include "server/store/purgebatch.h"
#include "server/store/raft/storecommands.h"
#include "server/store/recordexpiry.h"
#include "server/store/recoveries/recoverytable.h"

namespace baton {

using namespace Qt::StringLiterals;

struct Retention::TimeColumn {
    QStringView table;
    QStringView name;
    bool isMicroseconds = false; ///< else SQL text
    int batch = kPurgeBatch;
};

RetentionRules retentionRules(const Settings &settings)
{
    return {std::chrono::days(settings.auditPurgeDays), std::chrono::minutes(settings.instancePoolExpiryMinutes),
            std::chrono::minutes(settings.accessTokenExpiryMinutes),
            std::chrono::days(settings.snapshotTopologiesPurgeDays)};
}

Retention::Retention(Database &database, const Clock &clock, const RetentionRules &rules)
    : m_database(database)
    , m_clock(clock)
    , m_rules(std::make_shared<const RetentionRules>(rules))
{
}

void Retention::reconfigure(const RetentionRules &rules)
{
    m_rules.set(std::make_shared<const RetentionRules>(rules));
}

void Retention::tick()
{
    const bool wasFollower = std::exchange(m_wasRaftFollower, isRaftFollower());
    if (m_clock.now() >= m_nextRound || (wasFollower && !m_wasRaftFollower)) {
        m_nextRound = m_clock.now() + 1h;
        m_pending = purges();
    }
    if (m_pending.isEmpty() || isPlanRunning())
        return;
    while (!m_pending.isEmpty()) {
        const Result<bool> hasMore = m_pending.first()();
        if (hasMore.valueOr(false))
            return;
        m_pending.removeFirst();
        if (!hasMore.ok()) {
            logWarning(u"Expired records cannot be deleted: %1"_s.arg(hasMore.error().message));
            return;
        }
    }
}

/// A failover stores each of its steps. A plan that takes long, such as a rebuild, is in no hurry.
bool Retention::isPlanRunning()
{
    const Result<int> open = m_database.read(u"select 1 from baton_plan where state = 'open' and created_at > ?"_s,
                                             {toMicroseconds(m_clock.wall() - 1min)}, [](const Row &) {});
    return open.valueOr(1) > 0;
}

bool Retention::isRaftFollower() const
{
    return m_database.log() != nullptr && !m_database.log()->leads();
}

Wall Retention::expiry(Duration RetentionRules::*kept) const
{
    return m_clock.wall() - (*m_rules.get()).*kept;
}

QList<Retention::Purge> Retention::purges()
{
    constexpr int kPlanBatch = 100; // each has its steps
    const auto local = [this](const ExpiringTable &table) -> Purge {
        return
            [this, table] { return purgeBatch(m_database, table, sqlTimeNotNull(expiry(&RetentionRules::records))); };
    };
    const auto marks = [this](Wall before) {
        return DecisionTable(m_database).purge(expiry(&RetentionRules::pools), expiry(&RetentionRules::tokens), before);
    };
    const auto snapshots = [this]() -> Result<bool> {
        const Duration kept = m_rules.get()->snapshots;
        if (kept == Duration::zero())
            return false;
        const qint64 before = (m_clock.wall() - kept).time_since_epoch() / 1s;
        return purgeBatch(
            m_database, {u"database_instance_topology_history", u"snapshot_unix_timestamp", u"snapshot_unix_timestamp"},
            before);
    };
    QList<Purge> all{
        inTimeSteps({{u"database_instance_maintenance", u"end_timestamp"}}, marks),
        inTimeSteps({{u"topology_failure_detection", u"start_active_period"},
                     {u"topology_recovery", u"start_active_period"},
                     {u"topology_recovery_steps", u"audit_at"},
                     {u"baton_plan", u"created_at", true, kPlanBatch}},
                    [this](Wall before) { return RecoveryTable(m_database).purge(before); }),
        inTimeSteps({{u"baton_command", u"at", true}},
                    [this](Wall before) { return StoreDecisionLog(m_database).purge(before); }),
        local({u"audit", u"audit_id", u"audit_timestamp"}),
        local({u"node_health_history", u"history_id", u"first_seen_active"}),
        local({u"agent_seed_state", u"agent_seed_state_id", u"state_timestamp"}),
        snapshots,
    };
    for (const RecordKind &kind : kRecordKinds)
        all << recordsOf(kind);
    return all;
}

/// A record that is written again before its batch is deleted has another value then, and stays.
Retention::Purge Retention::recordsOf(const RecordKind &kind)
{
    return [this, kind, left = QList<KeyValue>()]() mutable -> Result<bool> {
        constexpr qsizetype kRecordBatch = 200; // one statement each; all jobs fit into one batch
        if (kind.isReplicated && isRaftFollower())
            return false;
        if (left.isEmpty()) {
            BATON_TRY(expired, expiredRecords(m_database, kind, expiry(&RetentionRules::records), m_clock.wall()));
            left = expired;
        }
        const QList<KeyValue> batch = left.mid(0, kRecordBatch);
        left.remove(0, batch.size());
        if (!kind.isReplicated)
            BATON_CHECK(KeyValueTable(m_database).remove(batch));
        else if (!batch.isEmpty())
            BATON_CHECK(statusOf(
                StoreDecisionLog(m_database).submit(decision::deleteKeyValues(u"baton"_s, m_clock.wall(), batch))));
        return !left.isEmpty();
    };
}

/// For tables that raft replicates. Their log entries mean "everything before this time" to every version, so the time advances by one
/// batch at each call.
Retention::Purge Retention::inTimeSteps(const QList<TimeColumn> &columns, const std::function<Status(Wall)> &purge)
{
    return [this, columns, purge, reached = Wall()]() mutable -> Result<bool> {
        if (isRaftFollower())
            return false;
        const Wall goal = expiry(&RetentionRules::records);
        Wall before = goal;
        for (const TimeColumn &column : columns) {
            BATON_TRY(end, endOfBatch(column, reached, before));
            before = end;
        }
        BATON_CHECK(purge(before));
        reached = before;
        return before < goal;
    };
}

/// The time of the row that lies one batch behind `after`; `limit` at most.
Result<Wall> Retention::endOfBatch(const TimeColumn &column, Wall after, Wall limit)
{
    const auto stored = [&column](Wall time) {
        return column.isMicroseconds ? QVariant(toMicroseconds(time)) : sqlTimeNotNull(time);
    };
    Wall end = limit;
    BATON_CHECK(m_database.read(
        u"select %1 from %2 where %1 > ? and %1 < ? order by %1 limit 1 offset ?"_s.arg(column.name, column.table),
        {stored(after), stored(limit), column.batch - 1},
        [&](const Row &row) { end = column.isMicroseconds ? fromMicroseconds(row.number(0)) : row.time(0); }));
    return end;
}

} // namespace baton
