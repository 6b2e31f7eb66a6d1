// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/mysql/linksettings.h"
#include "server/steps/serverjobs.h"
#include "server/steps/serversteps.h"

namespace baton {

/// What a server needs to replicate from another one for the first time.
struct Entrance {
    InstanceKey master;
    Instance state;        ///< of the master, as it is now
    LinkSettings settings; ///< as its replicas use them; empty where none could be read
    LinkSettings account;  ///< user and password, and the TLS files if ReplicationCredentialsQuery names them
    bool lacksTls = false; ///< the master says that it offers no TLS
    QString secret;        ///< the password, to be kept out of every message
    QString heartbeat;     ///< the period in seconds, as its replicas have it
    /// The position in its binary log at which both servers held the same data; empty where that is unknown.
    Coordinates place{};
    /// On MariaDB the GTID position at which the server was replaced. If it wrote something afterwards that its successor got, its own
    /// position stands too far on in the successor's log: it would miss what the successor wrote before.
    QString position{};
    QString user{};            ///< of `account`
    bool acknowledges = false; ///< the server that was asked for this acknowledges commits (semi-sync)
    Status told = Done{};      ///< why there is no account
    QString unread{};          ///< why some settings are missing, as the end of a sentence
    bool endsAtLogin = false;  ///< see StepOptions
};

/// The error without the password: servers may quote the statement that held it.
Error withoutSecret(Error error, const QString &secret);

/// The query for the account with which a MySQL server replicates; of several channels that of `replica`'s
/// link comes first. Works where master_info_repository is TABLE, as it always is from 8.0 on.
QString accountQuestion(const Instance &replica);

/// Reads from `teller`, a replica of `master`, the account and settings with which another server can replicate from `master` too.
/// With an invalid `teller` the master itself is asked: it may have been a replica once. A configured account comes first.
Result<Entrance> entranceTo(ServerJobs &jobs, const InstanceKey &master, const InstanceKey &teller,
                            const Policy &policy);

/// The GTID position at which a MariaDB server was promoted; empty for other servers, or where it does not tell. A server that
/// shares no history with `master` has other binary logs by now, and is not asked.
QString positionAt(ServerJobs &jobs, const Promotion &promotion, const Instance &master);

/// The statement that sets gtid_binlog_state on a fresh copy whose binary log is empty (MariaDB); empty when none is needed.
/// Without it, transactions that a former master wrote before the copy was taken would later look like the copy's own.
QString logBeginningOf(const Instance &copy, const Instance &master);

/// The statements that make `server`, whose replication is stopped, a replica: by GTID if both servers have them, else from
/// Entrance::place. Conflict if nothing tells where it has to go on, because transactions written meanwhile would be skipped silently.
Result<QStringList> attachmentOf(const Instance &server, const Entrance &to);

/// Makes a server without a master replicate from `to.master`. It must have no transactions that the master lacks. A replication account
/// that it still has is kept. A read-only server (a former master) also starts to acknowledge commits if Entrance::acknowledges.
StepOutcome attach(ServerJob &job, const Entrance &to, Threads starts, const Clock &clock, Deadline deadline);

/// The transactions that a read-only replica has and its master lacks, as the end of a sentence; empty when there are none.
QString describeOwn(ServerJobs &jobs, const InstanceKey &replica, const InstanceKey &master);

} // namespace baton
