// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/dialect.h"
#include "server/steps/replication/sqlthreadwatch.h"

namespace baton {

// What the steps in serversteps.cpp are made of: outcomes, and steps that wait for a server to get somewhere.

StepOutcome failed(const Error &error);
StepOutcome ended(const Status &status, const QString &text);
/// The statements for this server's link: all of them name the same channel.
ReplicationWords wordsFor(const Instance &instance);
/// The same for a change of the link: servers reset its heartbeat period unless the statement names it.
ReplicationWords changeWordsFor(ServerJob &job);
/// Executes `hung`, the statement for masters that hang. If it is refused, because a right is missing, `plain` may do.
Status executeEither(ServerJob &job, const QString &hung, const QString &plain);
/// Runs statements one after another; the first error ends it. With the lock baton-change they are one request: the server may go on with
/// it after Baton has given up, but whoever changes the server next ends that session first.
Status runAll(ServerJob &job, const QStringList &statements);
/// Runs `before`, the statement that gives the link another source, and `afterwards`, so that the new source survives a power failure.
Status runSourceChange(ServerJob &job, const QStringList &before, const QString &change,
                       const QStringList &afterwards = {});

/// The pause before the next look at an applier that has been awaited for so long. It grows with the wait: the looks cost the server time
/// that its applier needs.
Duration pauseAfter(Duration waited);

/// Stops both threads of the link. An applier that holds an unfinished transaction drops it first where that is possible: STOP would wait.
Status stopThreads(ServerJob &job);

/// Which threads of a link run, or try to.
Threads runningThreads(const Replication &link);

/// Stops replication, reads the state that it has then, and does `work`. MariaDB's links share one GTID position, which can
/// be set only while all of them are stopped. So links to other masters are stopped there too, and started again afterwards.
Status whileStanding(ServerJob &job, const std::function<Status()> &work);

/// Where a replica is pointed, and which threads are started there.
struct NewMaster {
    InstanceKey master;
    Threads starts = Threads::Both;
    QString delay{};            ///< in seconds; empty: as it is
    Coordinates place{};        ///< where it goes on in the master's log; empty: by GTID
    bool isVirtual = false;     ///< its former master may have had the same name
    bool keepsApplying = false; ///< its SQL thread cannot stop now
    /// Also if it has that master already; a change of the master discards the relay log anyway.
    bool mayResetRelayLog = false;
    bool endsAtLogin = false; ///< see StepOptions
};
/// Waits until the SQL thread can stop. A failover does not wait long for a MySQL, which can be repointed while that thread runs: it sets
/// `to.keepsApplying`.
Status awaitRepointable(ServerJob &job, NewMaster &to, SqlThreadWatch &watch);
/// Gives the link another master, and then runs `afterwards`. An SQL thread that holds an unfinished transaction goes on meanwhile, and so
/// does one that a backup keeps from stopping.
Status changeMaster(ServerJob &job, const NewMaster &to, const QStringList &afterwards = {});
/// In the state before a step: the IO thread was connected, so a rollback calls checkLogsIn().
constexpr QStringView kWasConnected = u"connected";
/// After a rollback has started an IO thread: an error if it cannot log in any more. A master that is down is no error.
Status checkLogsIn(ServerJob &job, const Clock &clock);
/// Makes the server replicate from there. If the receiver is started, waits until it is connected or reports an error.
StepOutcome pointTo(ServerJob &job, const NewMaster &to, const Clock &clock, Deadline deadline);

/// The rest of a PointTo that has ended at the login.
StepOutcome awaitHandshake(ServerJobs &jobs, const Step &step);
/// Replicates from `donor` until `gtids`, which the donor has applied, are applied here.
/// Everything received before must have been applied.
StepOutcome fetch(ServerJob &job, const InstanceKey &donor, const QString &gtids, Deadline toConnect,
                  SqlThreadWatch &watch);

} // namespace baton
