// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/failover/stepurgency.h"
#include "server/steps/progressdeadline.h"
#include "server/steps/serversteps.h"
#include "server/steps/sessions/lockholders.h"

#include <QSet>

namespace baton {

/// How long an SQL thread may wait for a lock before Baton does something about it.
constexpr Duration kLockPatience = 1s;

/// For a step that waits for an SQL thread. Finds out why that commits nothing, postpones the step's deadline while it is working, and
/// ends the sessions that block it, as far as `Powers` allow. Used by the thread that works on the server, except for report().
class SqlThreadWatch
{
public:
    using Permission = std::function<bool(const Instance &)>;
    struct Powers {
        Permission endsBlockers, outlastsBudget; ///< empty: never
    };
    SqlThreadWatch(const Clock &clock, ProgressDeadline deadline, Powers powers = {});

    const Clock &clock() const { return m_clock; }
    const ProgressDeadline &deadline() const { return m_deadline; }
    bool mayOutlastBudget() const { return bool(m_powers.outlastsBudget); }
    bool isInFailover() const { return bool(m_powers.endsBlockers); }
    bool isBlocked() const { return m_blockedSince != kNever; }

    /// To be called after each ServerJob::look() of a wait. Asks nothing while transactions are committed.
    void observe(ServerJob &job);

    /// Waits while a STOP would hang: the server would carry that out later, also after a rollback. Gives up at the deadline, or once
    /// the thread has spent that long in a lock wait that Baton does not end, or in a DDL statement.
    Status awaitStoppable(ServerJob &job, Duration forLock = Duration::max(), Duration forDdl = Duration::max());

    /// Adds which sessions were ended, and what blocks the thread. Any thread.
    StepOutcome report(StepOutcome outcome) const;

private:
    SqlThreadState look(ServerJob &job, Mono now);
    void postpone(const Instance &instance, Mono now);
    Error giveUpStopping(const InstanceKey &server);
    void endBlockers(ServerJob &job, const LockHolders &blockers);

    const Clock &m_clock;
    const ProgressDeadline m_deadline;
    const Powers m_powers;
    QString m_executed;
    Coordinates m_coordinates;
    Mono m_moved, m_nextLook = kNever, m_blockedSince = kNever;
    qsizetype m_atOnce = 1;  ///< how many suspects are ended next
    bool m_isEnding = false; ///< sessions were ended, and may not be gone yet
    QSet<qint64> m_endedIds, m_refusedIds;

    mutable std::mutex m_mutex; ///< for the members below
    QStringList m_ended;
    QString m_obstacle, m_refusal;
    bool m_hasGivenUp = false; ///< a step may succeed all the same, and leave the obstacle
};

/// runStep() for a step of a failover.
StepOutcome runStep(ServerJobs &jobs, const Step &step, const StepOptions &options, const StepUrgency &urgency);

/// What the step may do. `master`: to `Step::other`.
SqlThreadWatch::Powers powersOf(const StepUrgency &urgency, const ServerJobs::Line &master);

} // namespace baton
