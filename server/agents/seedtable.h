// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/sql/database.h"

namespace baton {

/// A copy of a MySQL data directory from one agent's snapshot to another agent.
struct Seed {
    qint64 id = 0;
    QString target;
    QString source;
    Wall startedAt{};
    Wall endedAt{};
    bool isComplete = false;
    bool isSuccessful = false;
};

struct SeedState {
    qint64 id = 0;
    qint64 seedId = 0;
    Wall at{};
    QString action;
    QString error;
};

/// `agent_seed` and `agent_seed_state`, which raft does not replicate. Lists have the newest row first. Blocking; any thread.
class SeedTable
{
public:
    SeedTable(Database &database, const Clock &clock) : m_database(database), m_clock(clock) {}

    /// Conflict while one of the hosts takes part in another seed.
    Result<Seed> begin(const QString &target, const QString &source);
    /// Conflict while the host takes part in a seed.
    Status checkIsIdle(const QString &host);
    /// Adds a state. Conflict if the seed has ended, for example by an abort on another node.
    Status note(qint64 id, const QString &action, const QString &error = {});
    /// Ends the seed, successfully if `error` is empty. False if it had ended before.
    Result<bool> end(qint64 id, const QString &error);

    Result<QList<Seed>> withId(qint64 id);
    Result<QList<Seed>> ofHost(const QString &host, bool complete);
    Result<QList<Seed>> recent();
    /// Running seeds without a state since then.
    Result<QList<Seed>> silentSince(Wall time);
    Result<QList<SeedState>> states(qint64 id);

private:
    Result<QList<Seed>> select(const QString &condition, const Binds &binds);

    Database &m_database;
    const Clock &m_clock;
};

} // namespace baton
