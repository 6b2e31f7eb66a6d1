// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "server/ha/raftengine.h"

#include <QString>

namespace baton {

/// Says why a raft node stops leading or begins an election. The library gives no reason, so this infers it from the node's states.
class ElectionCauses
{
public:
    explicit ElectionCauses(Duration electionTimeout) : m_timeout(electionTimeout) {}

    /// The raft thread runs. It must call this many times within each election timeout, unless something holds it up.
    void noteRunning(Mono now);
    /// This node asks that member to take over.
    void noteTransfer(const QString &to, Mono now);
    /// A sentence for the log; empty if the change needs none. `leader` is the name of `before.leader`.
    QString explain(const RaftEngineState &before, const RaftEngineState &after, const QString &leader, Mono now) const;

private:
    bool isRecent(Mono event, Mono now) const { return event != kNever && now - event <= 3 * m_timeout; }

    const Duration m_timeout;
    Mono m_ran = kNever;
    Mono m_pauseEnded = kNever;
    Duration m_pause{};
    Mono m_transferred = kNever;
    QString m_transferredTo;
};

} // namespace baton
