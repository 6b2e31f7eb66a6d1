// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/readiness/readiness.h"
#include "server/store/sql/database.h"

namespace baton {

/// Keeps what the active node's rehearsal found wrong in the internal key-value store, for commands: a command tries nothing
/// itself, and would check hooks with another user's rights. Blocking (SQL).
class NotedRehearsal
{
public:
    explicit NotedRehearsal(Database &database) : m_database(database) {}
    Status note(const Rehearsal &rehearsal, Wall now);
    /// Empty when nothing is noted.
    Result<Rehearsal> read();

private:
    Database &m_database;
};

} // namespace baton
