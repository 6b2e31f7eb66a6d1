// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/hangingwrites.h"
#include "model/topology/fleet.h"
#include "server/background/jobcontext.h"
#include "server/core/mailbox.h"
#include "server/core/routinework.h"
#include "server/usecases/admitting.h"

#include <QSet>

namespace baton {

/// Finds masters that answer and cannot write: reads their commit counters every two seconds, and their waiting sessions if nothing
/// was committed. Where that is allowed, it writes to them every five seconds. In a large fleet, it reads less often while a
/// master's binary log grows.
/// While a master cannot write, its replicas are looked at, too, because one of them may have to take over.
///
/// The write goes to a table of Baton's own and into no binary log, so that replicas need not have that table.
class WriteWatch
{
public:
    using Tell = std::function<void(const InstanceKey &, const WriteTrouble &)>;
    WriteWatch(const Clock &clock, WorkerPool &work, std::function<FleetPtr()> fleet, Tell tell,
               const JobSettings &settings);
    /// `wait` is called before each check, and may block. Set before the first tick.
    void yieldBy(std::function<void()> wait) { m_yield = std::move(wait); }
    /// Once a second.
    void tick(const Admit &admit);
    /// From the next tick on. Any thread.
    void reconfigure(const JobSettings &settings);
    /// Waits for what is under way.
    void stop() { m_pool.stop(); }

private:
    struct Seen {
        HangingWrites waits;
        WriteTrouble refused; ///< a statement that failed for want of room
        WriteTrouble told;
        Coordinates binlog; ///< at the last tick
        Mono lastLook = kNever;
        Mono nextWrite = kNever;
        Mono nextFilter = kNever; ///< until then, the whole process list is fetched
        bool isCandidate = false; ///< watched as a replica of a master that cannot write
        bool isOverdue = false;   ///< the newest write did not end
        bool isLookedAt = false, isWrittenTo = false;
    };
    bool isLookDue(const Server &server, qsizetype fleetSize);
    void watch(const ServerPtr &server, bool looks, bool mayWrite);
    void look(const std::shared_ptr<const JobContext> &context, const InstanceKey &key, qint64 ended, bool filters);
    void tryWrite(const std::shared_ptr<const JobContext> &context, const InstanceKey &key);
    WriteTrouble troubleAfter(const InstanceKey &key, const Answer &answer, Mono at);
    void forgetOthers(const QSet<InstanceKey> &watched);

    static constexpr int kMostAtOnce = 16;
    const Clock &m_clock;
    WorkerPool &m_work;
    const std::function<FleetPtr()> m_fleet;
    const Tell m_tell;
    std::function<void()> m_yield = [] {};
    Mono m_next = kNever;
    std::mutex m_mutex; ///< guards what follows
    std::shared_ptr<const JobContext> m_context;
    QHash<InstanceKey, Seen> m_seen;
    WorkerPool m_pool; ///< last: its jobs use everything above
};

} // namespace baton
