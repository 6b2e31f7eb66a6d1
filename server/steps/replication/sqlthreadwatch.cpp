// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/sqlthreadwatch.h"

#include "model/gtid/transactions.h"

#include <thread>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr Duration kBetweenLooks = 120ms; // see sqlThreadStateOf()

bool doCommitsWait(const ServerJobs::Line &master)
{
    ServerJob job(master.key, master.connect());
    return job.look().ok() && job.instance.semiSync.lacksReplicas();
}

SqlThreadWatch::Permission permissionOf(StepUrgency::When when, const ServerJobs::Line &master)
{
    if (when == StepUrgency::When::Never)
        return {};
    return [when, master](const Instance &replica) {
        return when == StepUrgency::When::Always
            || (replica.semiSync.replicaEnabled
                && (when == StepUrgency::When::IfItAcknowledges || doCommitsWait(master)));
    };
}

} // namespace

SqlThreadWatch::Powers powersOf(const StepUrgency &urgency, const ServerJobs::Line &master)
{
    SqlThreadWatch::Permission endsBlockers = permissionOf(urgency.endsBlockers, master);
    SqlThreadWatch::Permission outlastsBudget = permissionOf(urgency.outlastsBudget, master);
    return {std::move(endsBlockers), std::move(outlastsBudget)};
}

SqlThreadWatch::SqlThreadWatch(const Clock &clock, ProgressDeadline deadline, Powers powers)
    : m_clock(clock)
    , m_deadline(std::move(deadline))
    , m_powers(std::move(powers))
    , m_moved(clock.now())
{
}

void SqlThreadWatch::postpone(const Instance &instance, Mono now)
{
    // A thread on a hung disk looks like one that is working.
    constexpr Duration kLongestTransaction = 1h;
    if (now - m_moved < kLongestTransaction && m_powers.outlastsBudget && m_powers.outlastsBudget(instance))
        m_deadline.noteProgress(now);
}

void SqlThreadWatch::observe(ServerJob &job)
{
    const Instance &instance = job.instance;
    const Mono now = m_clock.now();
    if (instance.gtidExecuted == m_executed && instance.replication.executed == m_coordinates) {
        if (now >= m_nextLook)
            look(job, now);
        return;
    }
    m_executed = instance.gtidExecuted;
    m_coordinates = instance.replication.executed;
    m_moved = now;
    m_nextLook = now + kBetweenLooks;
    m_blockedSince = kNever;
    postpone(instance, now);
    const std::lock_guard lock(m_mutex);
    m_obstacle.clear();
}

SqlThreadState SqlThreadWatch::look(ServerJob &job, Mono now)
{
    SqlThreadState state = sqlThreadStateOf(job.link, job.instance.version);
    m_nextLook = m_clock.now() + kBetweenLooks;
    if (state.isWorking)
        postpone(job.instance, now);
    else if (state.wait == LockWait::Unclear)
        return state;
    // A worker may wait for another one.
    const bool isHeld = state.wait == LockWait::Waits && !state.isWorking;
    if (!isHeld) {
        m_blockedSince = kNever;
        m_atOnce = 1;
    } else if (m_blockedSince == kNever) {
        m_blockedSince = now;
    }
    m_isEnding = false;
    if (isHeld && now - m_blockedSince >= kLockPatience && m_powers.endsBlockers && m_powers.endsBlockers(job.instance))
        endBlockers(job, state.blockers);
    const std::lock_guard lock(m_mutex);
    m_obstacle = describeObstacle(state);
    return state;
}

/// Suspects are ended one, two, four at a time, so that few are ended needlessly, and a large pool does not take long.
void SqlThreadWatch::endBlockers(ServerJob &job, const LockHolders &blockers)
{
    QList<ServerSession> next = blockers.sessions;
    m_isEnding = std::ranges::any_of(next, [this](const ServerSession &one) { return m_endedIds.contains(one.id); });
    if (m_isEnding)
        return;
    next.removeIf([this](const ServerSession &one) { return m_refusedIds.contains(one.id); });
    if (!blockers.isCertain && next.size() > m_atOnce) {
        next.resize(m_atOnce);
        m_atOnce *= 2;
        m_isEnding = true;
    }
    for (const ServerSession &one : std::as_const(next)) {
        const Status killed = endListedSession(job.link, one);
        (killed.ok() ? m_endedIds : m_refusedIds) << one.id;
        m_isEnding = m_isEnding || killed.ok();
        const std::lock_guard lock(m_mutex);
        if (killed.ok())
            m_ended << u"session %1 of %2@%3"_s.arg(QString::number(one.id), one.user, one.host);
        else
            m_refusal = killed.error().message;
    }
}

Status SqlThreadWatch::awaitStoppable(ServerJob &job, Duration forLock, Duration forDdl)
{
    const Replication &link = job.instance.replication;
    // With parallel workers, "has read all" is said of the coordinator: a worker may still wait.
    if (link.sqlThread != ThreadState::Running || (link.applierHasReadAll && hasAppliedAll(job.instance)))
        return Done{};
    const Mono began = m_clock.now();
    while (true) {
        const Mono now = m_clock.now();
        const SqlThreadState state = look(job, now);
        const bool isUnclear = state.wait == LockWait::Unclear && !isBlocked();
        if ((state.wait == LockWait::None && !state.isInDdl) || (isUnclear && !state.isInDdl && now - began > 1s))
            return Done{};
        const bool isTooLong =
            isBlocked() ? now - m_blockedSince >= forLock && !m_isEnding : state.isInDdl && now - began >= forDdl;
        if (isTooLong || m_deadline.passed(now + 2 * kBetweenLooks))
            return giveUpStopping(job.instance.key);
        std::this_thread::sleep_for(isUnclear ? Duration(5ms) : kBetweenLooks);
    }
}

Error SqlThreadWatch::giveUpStopping(const InstanceKey &server)
{
    const std::lock_guard lock(m_mutex);
    m_hasGivenUp = true;
    return {ErrorCode::Conflict,
            u"the SQL thread of %1 cannot stop while it %2"_s.arg(
                server.toString(), m_obstacle.isEmpty() ? u"opens tables"_s : m_obstacle),
            0};
}

StepOutcome SqlThreadWatch::report(StepOutcome outcome) const
{
    const std::lock_guard lock(m_mutex);
    QString more;
    const bool isHeld = !m_obstacle.isEmpty() && (m_hasGivenUp || !outcome.status.ok());
    if (isHeld && !outcome.text.contains(m_obstacle))
        more += u"; its SQL thread %1"_s.arg(m_obstacle);
    if (isHeld && !m_refusal.isEmpty())
        more += u"; Baton could not end it (on MySQL 8 it may need SYSTEM_USER): "_s + m_refusal;
    if (!m_ended.isEmpty())
        more += u"; ended because the SQL thread waited for a lock: %1"_s.arg(nameSessions(m_ended));
    outcome.text += more;
    if (!outcome.status.ok()) {
        Error error = outcome.status.error();
        error.message = error.message + more;
        outcome.status = error;
    }
    return outcome;
}

} // namespace baton
