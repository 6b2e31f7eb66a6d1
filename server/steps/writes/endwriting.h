// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/steps/serverjobs.h"

namespace baton {

/// A demoted master that takes no more writes, as it is then.
struct WritingEnded {
    Instance instance;
    QString text;          ///< what was done, in words
    bool changed = true;   ///< it took writes, or might have
    bool isCurrent = true; ///< false: it could not be read afterwards, and `instance` may be from before its failure
};

/// Also false when the server does not answer.
bool saysReadOnly(Session &link);

/// Whether super_read_only also stops accounts that may ignore read_only. (For its effect on
/// the event scheduler up to MySQL 8.0.25 see wakeScheduler().)
bool closesToAll(const ServerVersion &version);

/// The read timeout that the link for endWriting() needs, in seconds.
constexpr int kEndWritingSeconds = 65;

struct FenceOptions {
    bool withSuper = false;
    int patienceSeconds = kEndWritingSeconds - 5;
    /// It replicates from its successor, and the fence is not rolled back. Semi-sync as a master would only block its SQL thread.
    bool hasRejoined = false;
};

/// Called with the sessions that keep a server from becoming read-only, about every second until it is.
using InTheWay = std::function<void(const QString &sessions)>;

/// Makes a demoted master read-only while clients still write to it, without acknowledging their commits, and ends its
/// scheduled events. `link` has LinkOptions::patient set, so that a server that hangs reads the statement as soon as it
/// goes on; over `another` the sessions in the way are found and ended. Conflict if another server answers under that name
/// now: it is recognised by its server_id, and left alone.
///
/// SET read_only waits for commits in progress, and with semi-sync a commit may wait for an acknowledgement that will
/// never come. New writes queue behind the statement, and are refused in the end. Client sessions that it still waits
/// for after a moment are ended: those clients learn that their connection broke, not that anything was committed. On
/// MySQL an ended session goes on waiting inside the server, so semi-sync is then switched off for a moment.
///
/// Needs CONNECTION_ADMIN and SYSTEM_VARIABLES_ADMIN (MariaDB: CONNECTION ADMIN, READ_ONLY ADMIN). Seen on MariaDB 10.11 and
/// MySQL 9.7. Once connected, it blocks for at most `patienceSeconds`; only the sessions that it waits for can write meanwhile.
Result<WritingEnded> endWriting(Session &link, const Instance &demoted, std::unique_ptr<Session> another,
                                const FenceOptions &options, const InTheWay &inTheWay);

} // namespace baton
