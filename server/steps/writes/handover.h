// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/serversteps.h"

namespace baton {

// Steps on a living master that hands over to another server.

/// Whether read_only is on, and super_read_only too with UseSuperReadOnly.
bool isReadOnly(const Instance &instance, const Policy &policy);

/// Waits until the server can be made read-only without breaking off any client's work.
StepOutcome awaitWriters(ServerJob &job, const Clock &clock, Deadline deadline);

/// Makes it read-only within a second, or leaves it writeable and names the sessions that hold a lock.
StepOutcome setReadOnly(ServerJob &job, const Policy &policy);

/// The same for a master that hands over: also ends its scheduled events, and stops accounts that may ignore read_only.
StepOutcome closeForHandover(ServerJob &job, const Policy &policy);

/// Locks all tables of a read-only MariaDB, because some accounts may ignore read_only there:
/// their writes wait for as long as this job's connection lasts. Does nothing on other servers.
Status holdWriters(ServerJob &job);
/// Releases that lock, so that those accounts can write again.
Status freeWriters(ServerJob &job);
/// Releases that lock for `work`, if this job has it. Fails if somebody has written on the server meanwhile.
StepOutcome withoutHold(ServerJob &job, const std::function<StepOutcome()> &work);
/// Ends the session in which another process holds that lock: one that hangs or is cut off would keep it for half a minute.
/// `turnsAway`: the sessions that could write then are ended first, since another server takes the writes. Returns whether there was one.
Result<bool> endForeignHold(ServerJob &job, bool turnsAway);
/// Ends the sessions that could write once that lock is released, and returns their names.
QStringList endHeldWriters(ServerJob &job);
/// For when another server takes the writes: ends all sessions that wait to write, until none has tried for so long that
/// applications should have found their new master, and then releases that lock. Returns the names of those sessions,
/// after those that were `ended` before.
Result<QStringList> turnWritersAway(ServerJob &job, const Clock &clock, const QStringList &ended = {});

/// Makes it read-only and ends the sessions that prevent that. From MySQL 5.7 on, accounts
/// that may ignore read_only are stopped as well. `another`: for a second connection.
StepOutcome endWriting(ServerJob &job, const ServerJobs::Line &another, const Policy &policy);

} // namespace baton
