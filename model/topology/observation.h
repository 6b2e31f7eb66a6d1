// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/base/writetrouble.h"
#include "model/binlog/coordinates.h"

#include <QMap>
#include <QString>
#include <QStringList>

namespace baton {

/// How the newest attempt to talk to a server ended.
enum class Contact {
    Never,    ///< not tried in this process; what the store knows of the server is never evidence
    Answered, ///< a complete answer
    Alive,    ///< no answer to the probe, but proof of life: 1040 too many connections, 1045 access denied, a lock…
    Unreachable, ///< refused, reset, name unknown, connect timed out
    Hanging,     ///< a connection or query has passed the short deadline without an answer, or timed out
};

/// How far a server had written its binary log at one of its answers.
struct LogMark {
    Mono at = kNever; ///< when the probe was sent
    QString gtids;
    Coordinates binlog;
};

/// When and how a master became read-only.
struct Closing {
    Mono seen = kNever;     ///< when it was first seen read-only; kNever when it was never seen writeable before that
    bool byRestart = false; ///< it was restarted, and its configuration makes it read-only
};

/// What a server's present GTIDs no longer show of its past. Stored.
struct ServerPast {
    /// MySQL: its earlier server_uuids, and the server_id that it had with each. The present UUID is listed if only the id has changed.
    QMap<QString, quint32> serverIds;
    bool wasWiped = false; ///< it had transactions, and has none now
    /// MariaDB: it came back as a replica by itself, although it had been a master or had written more. So does an older copy.
    bool resumedAsReplica = false;
    bool lostSemiSync =
        false; ///< it was a semi-sync master until it restarted, and has been neither that nor a replica since
    bool startsWritable = false; ///< it is known to have no read_only in its configuration
    QString lostGtids{};         ///< transactions that it had as a master and no longer has, as after RESET MASTER
    /// For a master that may have truncated its binary log at a restart, and is read-only since: when it was last seen before that.
    Wall truncatedAfter{};
    bool filtersBinlog = false; ///< it was seen with binlog_do_db or binlog_ignore_db since its last start
    /// The digits of its binary log's number when it was last seen with the master side of semi-sync off; 0 up to six digits.
    int semiSyncOffAtDigits = 0;
    /// It was seen to start without rpl_semi_sync_slave_enabled.
    bool startsWithoutReplicaSide = false;
    /// It was replicating until it went down, has come back with the same files, and has not started its replication since.
    bool wasInterrupted = false;
    bool operator==(const ServerPast &) const = default;
};

/// What this Baton itself knows about talking to one server, by its own boot clock. All times are of this process.
struct Observation {
    Contact contact = Contact::Never;
    Mono lastSent = kNever;     ///< when the newest finished probe was sent: an answer is as old as its question
    Mono lastAnswered = kNever; ///< when the server last answered anything, `Alive` included
    Mono lastComplete = kNever; ///< when the last probe with a complete answer was *sent* (age of the Instance)
    Mono failingSince = kNever; ///< first failure since lastAnswered; kNever while it answers
    /// Hanging: since when Baton has tried to open a new connection without success; kNever before that and after an answer.
    Mono triedAnew = kNever;
    bool waits = false;           ///< Alive: it answers over new connections, but a query of the probe waits for a lock
    bool partial = false;         ///< the newest answer broke off after its essential part
    bool timedOut = false;        ///< the newest failure came after a wait, unlike a refused connection
    bool wasDisconnected = false; ///< the present failure began when the server closed Baton's connection
    bool wasSeenToRestart = false; ///< its uptime has started again while Baton knew it
    int errorNumber = 0;           ///< client or server error of the newest failure
    /// The newest failure in words for a person, with the remedy: `discover`, `explain` and instance details show it.
    QString errorText;
    /// Further troubles of a server that answers, such as a configured query that fails or is slow, or a useless host name.
    QStringList troubles;

    // The server as a witness of its master; kept by comparing successive answers.
    Mono ioErrorFirstSeen = kNever; ///< when the current receiver error was first seen here; kNever without one
    /// When the newest probe that did not yet show the current receiver error was sent: the error happened after that. kNever without
    /// such a probe; then the error cannot be dated.
    Mono ioErrorAbsent = kNever;
    /// A time after which its receiver certainly received something new: when the probe before the one that showed new events was sent.
    /// (Events that are first seen after the master was lost may have arrived before that.)
    Mono receivedLast = kNever;
    Mono readUnchangedSince = kNever;  ///< its IO thread has run, and stood at the same position, since this probe
    Mono ioStoppedSeen = kNever;       ///< when the receiver was first seen stopped; kNever while it is not
    Mono receiverTested = kNever;      ///< when Baton restarted its receiver to test the master
    bool testedWhileConnected = false; ///< it claimed to run before that; otherwise it only retried sooner
    Mono testAnswered = kNever;        ///< when the receiver was first seen connected (`Yes`) after that
    Mono noTestUntil = kNever; ///< its receiver could not be restarted: Baton does not try again before this time

    /// Since when its semi-sync commits lack acknowledgements while its own binary log does not move; kNever when they do not.
    Mono semiSyncStuckSince = kNever;
    /// For a writable semi-sync master: since when it has no semi-sync client, or commits wait and none has been acknowledged.
    Mono unacknowledgedSince = kNever;
    /// For a replica that has lost unapplied transactions with its relay log: what it had received, until it has that again.
    QString discardedGtids;

    /// Set for a master that is read-only.
    Closing closing;
    Mono roleSince = kNever; ///< since when it has responded, with its present source and read_only
    QString formerCluster;   ///< for a server without a source: the tree in which it was last a replica. Stored
    ServerPast past;
    QString address; ///< the IP address at which it last responded, if it is known by a name. Stored

    /// When its errant transactions were last seen to change.
    Mono wroteOwn = kNever;

    /// Why a master that answers cannot write. While it cannot, its replicas are checked for the same.
    WriteTrouble writeTrouble;

    /// Only read from the store: since when its binary log has not moved while its semi-sync commits wait.
    Wall semiSyncStuckWall;

    Wall lastSeenWall; ///< for records, the wire, and the failover brake
    Wall lastCheckedWall;
    Wall lastAttemptedWall;
    Duration latency = Duration::zero(); ///< of the newest complete answer
    /// The latency without its peaks, such as those of new connections: it falls at once, and rises by a quarter for each probe.
    Duration roundTrip = Duration::zero();
    Duration shortestRoundTrip =
        Duration::zero(); ///< since it last failed to connect. It shows the distance, and not the load

    /// ReplicationLagQuery runs on a connection of its own, because it is too slow for this server's probes or cannot be part of them.
    bool asksLagApart = false;

    /// Its last known lag, since a replica reports none while its master is away; 0 once everything received is applied.
    qint64 knownLagSeconds = 0;

    /// What it had written at two earlier answers, some seconds apart: see LossEstimate.
    LogMark written, writtenBefore;

    bool valid() const { return contact == Contact::Answered; }
    /// No response of any kind: the server may only be stalled.
    bool isSilent() const
    {
        return failingSince != kNever && (timedOut || (contact == Contact::Hanging && errorNumber == 0));
    }
    bool receiverWasTested() const { return receiverTested != kNever || noTestUntil != kNever; }
};

} // namespace baton
