// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/serversteps.h"

namespace baton {

// Steps on one server that do not change its place in the topology.

/// Skips the transaction at which the applier has stopped: with GTID it is counted as
/// applied, without GTID the server's skip counter is used.
StepOutcome skipTransaction(ServerJob &job);
/// `on`: the link goes by GTID, else by coordinates. Everything received must have been applied, and both threads be stopped.
StepOutcome changeGtidUse(ServerJob &job, bool on);
/// Begins its binary logs anew. The server still counts as executed what it had before, but not the transactions in `errant`.
StepOutcome eraseErrant(ServerJob &job, const QString &errant);
/// Completes eraseErrant() after a process died between its two statements.
StepOutcome knowAgain(ServerJob &job, const QJsonObject &prior, const QString &errant);
StepOutcome injectEmpty(ServerJob &job, const QString &gtids, const Clock &clock, Deadline deadline);
/// Begins a new binary log, or as many as it takes to get to `file`, where one is named.
StepOutcome flushLogs(ServerJob &job, const QString &file);
/// Deletes the binary logs before `firstToStay`. Tries for some seconds, because servers keep logs that are being read and do not say so.
StepOutcome purgeLogs(ServerJob &job, const QString &firstToStay, const Clock &clock);
/// Deletes the binary logs that were last written to more than `age` ago, by the server's clock.
StepOutcome purgeOldLogs(ServerJob &job, Duration age);
StepOutcome setDelay(ServerJob &job, qint64 seconds);
/// `what`: `master on`, `replica off` and the like. A running receiver is started again,
/// because its master learns of the change only then.
StepOutcome changeSemiSync(ServerJob &job, const QString &what);
StepOutcome releaseCommits(ServerJob &job);
StepOutcome endStatement(ServerJob &job, qint64 session);

/// Step::text may be kUntilItApplies, kKeepsRelayLog or kResetsDamagedRelayLog.
StepOutcome startReplication(ServerJob &job, const Step &step, const Clock &clock, Deadline deadline);
/// Tells a replica whose relay log a crash has damaged from one that somebody has stopped or restored. It changes nothing.
Result<bool> hasDamagedRelayLog(ServerJob &job);

/// Starts replication again, whether the transaction was skipped or not: if not, the applier
/// stops there again. Relay logs that were discarded are received again.
StepOutcome startAfterSkip(ServerJob &job, const QJsonObject &prior);

} // namespace baton
