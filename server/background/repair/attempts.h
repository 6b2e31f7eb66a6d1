// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"
#include "server/core/clock.h"
#include "server/core/workerpool.h"

#include <QHash>

namespace baton {

/// Makes attempts on servers again and again, on threads of its own: one at a time for each server.
class Attempts
{
public:
    struct End {
        /// From its beginning to the next one. After the first failures in a row it is shorter: another change may have been in the way.
        Duration pause = Duration::zero();
        QString trouble{}; ///< of a failure; logged, unless it is the same as the last time
        /// Of an attempt that seems to have worked: what is wrong if it has to be repeated all the same. Counted, and not logged.
        QString doubt{};
    };
    /// An urgent attempt has threads of its own, and so does not wait for the others.
    enum class Urgency { Ordinary, Urgent };
    Attempts(const Clock &clock, int mostAtOnce, const char *name, int mostUrgentAtOnce = 1)
        : m_clock(clock)
        , m_pool(mostAtOnce, name)
        , m_urgentPool(mostUrgentAtOnce, name)
    {
    }

    /// Begins an attempt, unless one is in progress for that server or its pause is not over. Any thread.
    void begin(const InstanceKey &server, std::function<End()> attempt, Urgency urgency = Urgency::Ordinary);
    /// Ends all pauses: every server may be tried again at once.
    void forgetPauses();
    /// For a server that needs nothing now: when it needs something again, it is tried at once, and failures are counted and
    /// told anew. Any thread.
    void isWell(const InstanceKey &server);
    /// The newest trouble or doubt, if the last three attempts had one.
    QString lastingTrouble(const InstanceKey &server) const;
    /// Waits for what is under way.
    void stop();

private:
    struct State {
        bool runs = false;
        int failures = 0; ///< in a row
        Mono began = kNever, next = kNever;
        QString trouble, doubt;
        std::function<End()> queued; ///< until a thread takes it
    };
    void run(const InstanceKey &server);
    void take(const InstanceKey &server, End end);

    const Clock &m_clock;
    mutable std::mutex m_mutex;
    QHash<InstanceKey, State> m_states; ///< guarded by m_mutex
    WorkerPool m_pool, m_urgentPool;    ///< last: their jobs use everything above
};

} // namespace baton
