// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/sql/database.h"

namespace baton {

struct RegisteredAgent {
    QString host;
    int port = 0;
    QString token; ///< a secret
    Wall submittedAt{};
    int mySqlPort = 0;    ///< 0 until a poll has read it
    bool wasSeen = false; ///< a poll has succeeded since the registration
};

/// `host_agent`, which raft does not replicate. Blocking; any thread.
class AgentTable
{
public:
    explicit AgentTable(Database &database) : m_database(database) {}

    /// Replaces the host's registration. The agent is then due for a poll.
    Status submit(const RegisteredAgent &agent);
    /// NotFound for a host without a registration.
    Result<RegisteredAgent> find(const QString &host);
    /// Ordered by host.
    Result<QList<RegisteredAgent>> all();
    Result<QList<RegisteredAgent>> uncheckedSince(Wall time);
    /// Records a poll; `mySqlPort` is 0 if it failed. Does nothing if the agent has registered another token meanwhile.
    Status notePoll(const RegisteredAgent &agent, Wall at, int mySqlPort, qsizetype snapshots);
    Status forgetSubmittedBefore(Wall time);

private:
    Result<QList<RegisteredAgent>> select(const QString &condition, const Binds &binds);

    Database &m_database;
};

} // namespace baton
