// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "server/store/sql/database.h"

#include <QList>
#include <functional>
#include <memory>

namespace baton {

struct Settings;

/// One append-only change of the schema. Numbers are 1, 2, 3 …; a published one never changes.
struct Migration {
    int version;
    QString what;
    /// Runs inside Database::alone(). MySQL commits every change of the schema by itself, so what was done before a kill is
    /// found done: each statement is harmless the second time.
    std::function<Status(Database &)> apply;
};

/// Brings the backend up to this program's schema: upstream's tables where they are missing (a backend made by
/// orchestrator is taken over as it is), then ours. Each migration runs once, and its record in `baton_schema` comes last: one
/// that was killed half way is finished by the next start (SQLite: was never begun). Storage error when the backend was
/// made by a newer Baton.
Status migrate(Database &database);
/// The same with a given list: for tests of the mechanism.
Status migrate(Database &database, const QList<Migration> &list);
const QList<Migration> &migrations();
/// The newest recorded migration; 0 for a backend that Baton never touched.
Result<int> schemaVersion(Database &database);

/// Opens the backend that the settings name, creates its database and migrates it (unless SkipOrchestratorDatabaseUpdate).
/// InvalidArgument when the settings do not say where it is.
Result<std::unique_ptr<Database>> openBackend(const Settings &settings);

} // namespace baton
