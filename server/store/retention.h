// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/clock.h"
#include "server/store/sql/database.h"

namespace baton {

struct RecordKind;

struct RetentionRules {
    Duration records = std::chrono::days(7); ///< AuditPurgeDays
    Duration pools = std::chrono::hours(1);  ///< InstancePoolExpiryMinutes
    Duration tokens = std::chrono::days(1);  ///< AccessTokenExpiryMinutes
    Duration snapshots = Duration::zero();   ///< SnapshotTopologiesPurgeDays; zero: for ever
};

RetentionRules retentionRules(const Settings &settings);

/// Deletes expired records every hour, and when this node has become the raft leader.
/// It works off a backlog at one batch per tick, so that the backend stays free for recoveries.
class Retention
{
public:
    Retention(Database &database, const Clock &clock, const RetentionRules &rules);

    /// Once a second, on one thread. A purge that fails is logged, and tried again in the next hour.
    void tick();
    /// From the next tick on. Any thread.
    void reconfigure(const RetentionRules &rules);

private:
    /// Deletes one batch; true if more may be left.
    using Purge = std::function<Result<bool>()>;
    struct TimeColumn;

    bool isPlanRunning();
    bool isRaftFollower() const;
    QList<Purge> purges();
    Purge recordsOf(const RecordKind &kind);
    Purge inTimeSteps(const QList<TimeColumn> &columns, const std::function<Status(Wall)> &purge);
    Result<Wall> endOfBatch(const TimeColumn &column, Wall after, Wall limit);
    Wall expiry(Duration RetentionRules::*kept) const;

    Database &m_database;
    const Clock &m_clock;
    Published<RetentionRules> m_rules;
    QList<Purge> m_pending;
    Mono m_nextRound = kNever;
    bool m_wasRaftFollower = false;
};

} // namespace baton
