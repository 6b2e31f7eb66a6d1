// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/replication/waitingsteps.h"

namespace baton {

// With SOURCE_CONNECTION_AUTO_FAILOVER=1 (MySQL 8.0.22 and later) a replica chooses its master from a list, and returns to the entry with the
// highest weight as soon as that is reachable, also if it has been replaced.

/// The servers among which the replica's channel chooses. Empty if it does not, or if a replication group maintains the list.
Result<QList<InstanceKey>> sourceListOf(Session &session, const Instance &replica);
/// What that asks; empty for a server that has no such list.
QString sourceListQuestion(const Instance &replica);

/// Sets SOURCE_CONNECTION_AUTO_FAILOVER, and leaves both threads stopped. Deletes the relay log.
Status setAutoFailover(ServerJob &job, bool on);

/// The key in a step's prior state that says that the channel used a source list.
inline const QString kUsedSourceList = QStringLiteral("sourceList");
/// Whether the step is one that switches a source list off, and the channel uses one.
bool endsSourceList(ServerJob &job, const Step &step);

/// As pointTo(), and switches the source list off, with a warning.
StepOutcome pointWithoutSourceList(ServerJob &job, const NewMaster &to, const Clock &clock, Deadline deadline);
/// Switches the source list off after a successful change of the master, with a warning. Both threads are stopped then.
StepOutcome endSourceList(ServerJob &job, const StepOutcome &changed);
/// For an undo: switches the list on again if the step switched it off, and starts the threads that are running now.
Status restoreSourceList(ServerJob &job, const QJsonObject &prior);

} // namespace baton
