// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/plan/plan.h"
#include "server/steps/serverjobs.h"

namespace baton {

// Commits that wait for a semi-sync acknowledgement.

/// The statements of these steps can wait behind such commits, where KILL does not end them. So they must not hold the lock that is
/// needed to release the commits.
bool waitsBehindCommits(StepKind kind);

/// For a MySQL on which SET read_only waits behind such commits, which go on waiting after KILL. It kills every session that still commits,
/// also one of Baton's own account, which applications may share, and then switches semi-sync off for a moment. An error if a client could
/// be told all the same that its commit succeeded. `patienceSeconds` is the lock_wait_timeout of that SET. With `staysOff`,
/// semi-sync is switched on again only if the server is still writable.
Status releaseKilledCommits(Session &session, const Instance &master, int patienceSeconds, bool staysOff = false);

/// To begin a request that kills this session or its statement, whose commit may have begun to wait since Baton has looked.
QString failIfAwaitsAcknowledgement(qint64 id);

/// Writes an event whose acknowledgement also covers the commits that wait, unless an earlier one is still on its way. The statement can
/// wait behind them, so its session must not hold the lock baton-change.
Status requestAcknowledgement(ServerJob &job);

/// On MariaDB, a second group of waiting commits holds the binary log's lock. A replica that reconnects then gets nothing, so it never
/// acknowledges. In that case this kills the committing sessions, in an order in which none is told that it succeeded. Returns their number.
Result<int> unblockBinaryLog(ServerJob &job);

/// Whether a dump thread of this master is in the middle of sending an event.
Result<bool> isSendingEvent(ServerJob &job);

/// Whether this replica receives data at a rate that heartbeats and Baton's own queries do not explain. It watches for a moment.
Result<bool> isReceivingData(ServerJob &job);

} // namespace baton
