// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/decisions/decisionlog.h"
#include "server/store/sql/database.h"

namespace baton {

/// Gives the recoveries that orchestrator has left in the backend the records that Baton's own recoveries leave. Each is read once.
/// Returns whether anything was stored. Only for the leader, before it acts on any server.
Result<bool> importOrchestratorHistory(Database &database, DecisionLog &log, const QString &nodeHost,
                                       const Clock &clock);

/// Whether the latest recovery that replaced or lost the server was orchestrator's, even if it has been purged since.
Result<bool> wasLostByOrchestrator(Database &database, const InstanceKey &server);

} // namespace baton
