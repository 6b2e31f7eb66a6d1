// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/readiness/readiness.h"
#include "server/background/repair/attempts.h"
#include "server/core/mailbox.h"
#include "server/mysql/session.h"
#include "server/recovery/hooks.h"

#include <functional>

namespace baton {

/// Tries what a failover will need while nothing has failed yet: connections that are kept open do not show
/// whether the password is still right and the rights suffice. Nothing is changed on any server. Any thread.
class FailoverTrials
{
public:
    /// Gives a session over a new connection.
    using Connect = std::function<std::unique_ptr<Session>(const InstanceKey &)>;
    /// Gets a new value for a server's ServerPast::startsWritable or filtersBinlog.
    using NoteStart = std::function<void(const InstanceKey &, bool ServerPast::*fact, bool value)>;
    FailoverTrials(const Clock &clock, Connect connect, const HookSettings &hooks, NoteStart noteStart = {});

    /// With new settings everything is tried anew.
    void reconfigure(const HookSettings &hooks);
    /// Tries a replica of a living master, in the background, when its last trial is long enough ago: a minute for the successor, ten
    /// for others, half a minute where something was wrong or it lags. It is tried at once when it begins or ceases to lag.
    void tryServer(const ClusterPtr &cluster, const ServerPtr &replica, bool isSuccessor);
    /// Asks a master which accounts could write there after another one has taken over, and whether it starts writable. That is
    /// repeated each minute, and sooner while SET PERSIST could end a problem.
    void tryMaster(const Server &master);
    void tryHooks();
    Rehearsal found() const;
    /// The servers that refused a new connection at their last trial.
    QSet<InstanceKey> refusing() const;
    /// Waits for trials in progress; those that have not begun are left out.
    void stop()
    {
        m_stopping = true;
        m_attempts.stop();
    }

private:
    /// Returns whether that is a change.
    bool noteLag(const InstanceKey &server, bool lags);
    void note(const InstanceKey &server, const std::optional<ServerTrial> &trial);

    void hurryAfterRestart(const Instance &server);
    bool logsInPart(Session &session, const Instance &replica);
    bool settleStart(Session &session, const Server &server, bool isShown) const;

    const Connect m_connect;
    const NoteStart m_noteStart;
    Published<HookSettings> m_hooks;
    mutable std::mutex m_mutex;
    Rehearsal m_found;                                    ///< guarded by m_mutex
    QSet<InstanceKey> m_lagging;                          ///< likewise
    QHash<InstanceKey, std::pair<qint64, bool>> m_starts; ///< Instance::startedAt, and if it was writable; likewise
    QHash<InstanceKey, std::pair<qint64, bool>> m_partialLogs; ///< Instance::startedAt and logsInPart; likewise
    std::atomic<bool> m_stopping{false};
    Attempts m_attempts; ///< last: its jobs use everything above
};

} // namespace baton
