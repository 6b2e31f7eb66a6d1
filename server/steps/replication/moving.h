// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/replication/sqlthreadwatch.h"

namespace baton {

// Steps of moves that an operator asks for.

/// To be called after the receiver was stopped. If that was in the middle of a transaction, the receiver goes on
/// until it has the rest, because MySQL's parallel applier would wait a minute for it before it can be stopped.
/// (Tried on 9.7.) Waits for a second at most, in case the master sends nothing. Returns `stopped`, or an error.
StepOutcome receiveToTheEnd(ServerJob &job, const StepOutcome &stopped, const Clock &clock);

/// Waits until `step.other` has applied everything that the target has received, so that the target's
/// relay log may be deleted. On MySQL it is enough that the target has applied all of it and `step.other`
/// still receives; a replica on MariaDB cannot go on below a master that lacks its transactions.
StepOutcome awaitReceived(ServerJobs &jobs, const Step &step, Deadline deadline);

/// A place in a binary log.
struct Place {
    Coordinates at;
    /// The GTIDs applied at that place, if known: a replica's GTIDs may show sooner than its coordinates that it got there.
    QString gtids{};
};

/// The place from which a step by coordinates goes on, asked of the server that knows it; see Step::by.
Result<Place> placeFor(ServerJobs &jobs, const Step &step);

/// Applies the master's log up to `place`, and no further unless `orFurther`. A replica that
/// is past it already has nothing to do, because the other server is brought to its place.
StepOutcome align(ServerJob &job, const Place &place, bool orFurther, SqlThreadWatch &watch);

/// Undoes a move by coordinates: the replica goes on below its former master, from the place
/// in `prior`. Fails if it has applied something since.
StepOutcome moveBackByCoordinates(ServerJob &job, const InstanceKey &master, const QJsonObject &prior);

/// Puts `//` before its master's host name. That deletes the relay log, so everything
/// received must have been applied, unless the server `holder` has it.
StepOutcome detachMasterHost(ServerJob &job, const InstanceKey &holder, SqlThreadWatch &watch);
/// The same in a third of the time, for a candidate that has caught up in a switchover: its relay log stays, and MySQL's SQL thread runs
/// on. Nothing if the replica is in another state.
std::optional<StepOutcome> detachCaughtUpReplica(ServerJob &job);
/// Removes the `//` again and starts replication.
StepOutcome reattachMasterHost(ServerJob &job, const Clock &clock, Deadline deadline);

} // namespace baton
