// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/replication/sqlthreadwatch.h"

namespace baton {

/// Applies everything that a replica has received, even if its applier was stopped or is delayed on purpose,
/// and keeps the server from discarding what is not applied yet. `received`: the GTIDs that it was seen to
/// have received; its own answer is not enough, because servers forget them when their threads start again.
/// Its commits wait for no semi-sync acknowledgement meanwhile. On success, delay and GTID use are as before.
///
/// A transaction that was received only in part is never applied. It is left out once nothing moves any more and every worker is idle.
StepOutcome drain(ServerJob &job, const QString &received, SqlThreadWatch &watch);
/// Makes a change that discards the relay log. If a thread runs, the replica first applies what it has received and stops, and its
/// threads are started again afterwards.
StepOutcome whileApplied(ServerJob &job, SqlThreadWatch &watch, const std::function<StepOutcome()> &change);
/// Undoes a drain that failed or was interrupted: delay, GTID use and semi-sync are as before.
StepOutcome takeBackDrain(ServerJob &job, const QJsonObject &prior);

/// The watch for a step that begins now. DelayMasterPromotionIfSQLThreadNotUpToDate makes it wait for every candidate that catches up.
std::shared_ptr<SqlThreadWatch> watchFor(ServerJobs &jobs, const Step &step, const Policy &policy, StepUrgency urgency);

/// The state of a link that drain() may change, for a step's prior state.
QJsonObject linkState(const Instance &instance);
/// Whether a delayed link keeps no coordinates (GTID_ONLY, MySQL 8.0.27 and later). drain() has
/// to switch that off; `gtidOnly` in the prior state makes restoreLink() switch it on again.
bool keepsGtidOnly(ServerJob &job);
/// Sets delay and GTID use of a link as they were for linkState(). To be called once everything received is applied.
Status restoreLink(ServerJob &job, const QJsonObject &prior);

/// Starts the threads that ran according to `prior`. MariaDB deletes the relay log of a GTID link when one thread starts while both are
/// stopped. If that log holds transactions that are not applied yet, the link goes on by coordinates instead, and the text says so.
StepOutcome restartThreads(ServerJob &job, const QJsonObject &prior);
/// The same, but only if a thread that ran is stopped.
StepOutcome resumeThreads(ServerJob &job, const QJsonObject &prior);

/// Does `work` with semi-sync off on the server as a master: its commits might wait for replicas that are not there.
/// On a writable server under a durability policy, semi-sync stays on.
StepOutcome withoutAcknowledgements(ServerJob &job, const std::function<StepOutcome()> &work);

} // namespace baton
