// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/dialect.h"
#include "server/steps/serverjobs.h"

namespace baton {

// A master may die while it sends a transaction. The parallel appliers of MySQL 5.7 and later then hold the beginning, and STOP REPLICA waits
// a minute for the rest. They drop it at once when the receiver hears from another server, or when their coordinator is killed.

/// Whether every applier thread waits for more. "Has read all relay log" is the state of the coordinator only; its workers may still be busy.
Result<bool> areAppliersIdle(ServerJob &job);

/// Whether the appliers hold the beginning of a transaction whose rest does not come, or will once they have applied what comes before.
bool holdsUnfinished(ServerJob &job);

/// Makes the appliers drop it, if they hold one. For that Baton's account needs SYSTEM_USER (up to 8.0.15: CONNECTION_ADMIN).
Status dropUnfinished(ServerJob &job);

} // namespace baton
