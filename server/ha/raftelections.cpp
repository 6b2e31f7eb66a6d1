// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftelections.h"

namespace baton {

using namespace Qt::StringLiterals;

void ElectionCauses::noteRunning(Mono now)
{
    if (const Mono last = std::exchange(m_ran, now); last != kNever && now - last >= m_timeout / 2) {
        m_pause = now - last;
        m_pauseEnded = now;
    }
}

void ElectionCauses::noteTransfer(const QString &to, Mono now)
{
    m_transferredTo = to;
    m_transferred = now;
}

QString ElectionCauses::explain(const RaftEngineState &before, const RaftEngineState &after, const QString &leader,
                                Mono now) const
{
    // A node asks for votes in its old term first. Only one that the leader has asked to take over begins a new term at once.
    const bool isSameTerm = after.term == before.term;
    QString event;
    if (before.isLeader && !after.isLeader) {
        if (!isSameTerm && isRecent(m_transferred, now))
            return u"This node is no longer the raft leader, because it has asked %1 to take over."_s.arg(
                m_transferredTo);
        event = u"This node is no longer the raft leader, because "_s
            + (isSameTerm ? u"no majority has responded to it for %1."_s.arg(toHumanText(m_timeout))
                          : u"other nodes did not hear from it in time, and have held an election."_s);
    } else if (before.leader != 0 && !before.isCandidate && after.isCandidate && isSameTerm) {
        event = u"This node asks for an election, because it has not heard from the raft leader %1 for %2."_s.arg(
            leader, toHumanText(m_timeout));
    } else {
        return {};
    }
    if (isRecent(m_pauseEnded, now))
        return u"%1 This node itself did not run for %2 just before: check this host's CPU load, swapping and disk."_s
            .arg(event, toHumanText(m_pause));
    return event + u" This node was running: check the other nodes' logs and load, and the network."_s;
}

} // namespace baton
