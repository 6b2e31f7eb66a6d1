// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/probes/observing.h"

#include "model/base/clienttrouble.h"
#include "model/durability/lastcommit.h"
#include "model/gtid/missingtransactions.h"
#include "model/topology/stalledreplicas.h"
#include "server/mysql/servererror.h"

namespace baton {

namespace {

/// Whether two looks at a receiver show the same error, not a newer one of the same kind. Servers that tell the error's time
/// count in whole seconds, so two looks may differ by one.
bool sameIoError(const Replication &before, Mono beforeAt, const Replication &now, Mono nowAt)
{
    if (before.lastIoErrno != now.lastIoErrno || before.lastIoError != now.lastIoError)
        return false;
    if (!before.lastIoErrorAgeSeconds || !now.lastIoErrorAgeSeconds)
        return true;
    const Mono then = beforeAt - std::chrono::seconds(*before.lastIoErrorAgeSeconds);
    const Mono later = nowAt - std::chrono::seconds(*now.lastIoErrorAgeSeconds);
    return later - then < 2s;
}

bool receivedSomething(const Replication &before, const Replication &now)
{
    // Probes of an IO thread that is not connected may leave out the heartbeats. The next full probe then only seems to show new ones.
    const bool wasConnected = before.ioThread == ThreadState::Running || now.ioThread == ThreadState::Running;
    return before.master == now.master
        && (before.read != now.read || before.retrievedGtid != now.retrievedGtid
            || (wasConnected && before.receivedHeartbeats < now.receivedHeartbeats));
}

/// Dates the receiver's error. A started receiver forgets its former error before it connects (seen on MariaDB 10.11, MySQL 5.6 and 9.7);
/// it is assumed to have done so after kStarted.
void noteIoError(const Server &before, const AttemptTimes &times, Server &after)
{
    constexpr Duration kStarted = 10ms;
    const Replication &now = after.instance.replication;
    Observation &seen = after.observation;
    const Mono lastLook = before.observation.lastComplete;
    if (now.lastIoErrno == 0) {
        seen.ioErrorFirstSeen = kNever;
        seen.ioErrorAbsent = times.sent;
        return;
    }
    const Mono restarted = seen.receiverTested == kNever ? kNever : seen.receiverTested + kStarted;
    if (restarted != kNever && lastLook < restarted && times.sent >= restarted) {
        seen.ioErrorFirstSeen = times.done;
        seen.ioErrorAbsent = seen.receiverTested;
        return;
    }
    const bool known = seen.ioErrorFirstSeen != kNever && lastLook != kNever
        && sameIoError(before.instance.replication, lastLook, now, times.sent);
    if (known)
        return;
    seen.ioErrorFirstSeen = times.done;
    seen.ioErrorAbsent = lastLook;
}

/// Dates a semi-sync lock from the first answer that showed it while the binary log stood where it stands now. It does not expire: a lock
/// that lasts stays one.
void noteLock(const Server &before, const AttemptTimes &times, Server &after)
{
    Mono &since = after.observation.semiSyncStuckSince;
    if (!after.instance.semiSync.lacksReplicas())
        since = kNever;
    else if (since == kNever || before.instance.binlog != after.instance.binlog)
        since = times.done;
}

void noteUnacknowledged(const Server &before, const AttemptTimes &times, Server &after)
{
    const Instance &now = after.instance;
    Mono &since = after.observation.unacknowledgedSince;
    if (!now.semiSync.masterEnabled || now.readOnly || (now.semiSync.clients > 0 && now.commits.waiting == 0))
        since = kNever;
    else if (since == kNever || before.instance.commits.acknowledged != now.commits.acknowledged)
        since = times.done;
}

void noteDiscardedRelayLog(const Server &before, Server &after)
{
    const Replication &was = before.instance.replication;
    const Replication &now = after.instance.replication;
    QString &discarded = after.observation.discardedGtids;
    // A row of the backend has no masterGiven. The watch compares the source once it has found its name.
    const bool isFromRecord = !discarded.isEmpty() && !was.masterGiven.isValid();
    if ((was.masterGiven != now.masterGiven && !isFromRecord) || !after.instance.usesGtid()) {
        discarded.clear();
        return;
    }
    // Comparing GTIDs at every probe would cost too much.
    if (discarded.isEmpty() && !now.read.isEmpty() && !(now.read < was.read)
        && (was.retrievedGtid.isEmpty() || !now.retrievedGtid.isEmpty()))
        return;
    const auto gtids = [&after](const QString &text) { return receivedFromText(text, gtidFormOf(after.instance)); };
    const Received had = united(gtids(discarded), gtids(was.retrievedGtid));
    const Received has = united(gtids(after.instance.gtidExecuted), gtids(now.retrievedGtid));
    discarded = countMissing(has, had) > 0 ? toGtidText(had) : QString();
}

/// Uptimes are whole seconds.
bool hasRestarted(const Server &before, const AttemptTimes &times, const Instance &now)
{
    constexpr Duration kRounding = 2s;
    const Duration expected =
        std::chrono::seconds(before.instance.uptimeSeconds) + (times.sent - before.observation.lastComplete);
    return expected - std::chrono::seconds(now.uptimeSeconds) > kRounding;
}

void noteClosing(const Server &before, const AttemptTimes &times, Server &after)
{
    const Instance &was = before.instance;
    const Instance &now = after.instance;
    if (!now.readOnly || now.isReplica())
        after.observation.closing = {};
    else if (!was.readOnly && !was.isReplica() && before.observation.lastComplete != kNever)
        after.observation.closing = {times.done, hasRestarted(before, times, now)};
}

void noteWitness(const Server &before, const AttemptTimes &times, Server &after)
{
    const Replication &was = before.instance.replication;
    const Replication &now = after.instance.replication;
    Observation &seen = after.observation;
    const bool compared = before.observation.lastComplete != kNever;

    noteIoError(before, times, after);

    // A restart changes the read position too, by relay log recovery.
    if (compared && receivedSomething(was, now)
        && (now.ioThread == ThreadState::Running || !hasRestarted(before, times, after.instance)))
        seen.receivedLast = before.observation.lastComplete;

    if (now.ioThread != ThreadState::Running)
        seen.readUnchangedSince = kNever;
    else if (seen.readUnchangedSince == kNever || was.read != now.read || was.masterGiven != now.masterGiven)
        seen.readUnchangedSince = times.done;
    if (now.ioThread != ThreadState::Stopped)
        seen.ioStoppedSeen = kNever;
    else if (seen.ioStoppedSeen == kNever)
        seen.ioStoppedSeen = times.done;

    const bool afterRestart = seen.receiverTested != kNever && times.sent >= seen.receiverTested;
    if (afterRestart && seen.testAnswered < seen.receiverTested && now.ioThread == ThreadState::Running)
        seen.testAnswered = times.done;
}

/// Also across a restart of Baton, after which `before` comes from the store.
bool isFirstAnswerAfterRestart(const Server &before, const AttemptTimes &times, const Instance &now)
{
    return before.instance.uptimeSeconds > now.uptimeSeconds
        || (before.observation.lastComplete != kNever && hasRestarted(before, times, now));
}

/// Two marks, so that the older one is some seconds old, or from the server's start: replicas that lack it are not merely late.
void noteWritten(const Server &before, const AttemptTimes &times, Server &after)
{
    constexpr Duration kMoments = 5s;
    Observation &seen = after.observation;
    // A former master may have been rebuilt, and then no longer has what it had written.
    if (after.instance.isReplica() && !before.instance.isReplica())
        seen.written = {};
    if (isFirstAnswerAfterRestart(before, times, after.instance))
        seen.written = {times.sent, after.instance.gtidExecuted, after.instance.binlog};
    else if (seen.written.at != kNever && times.sent - seen.written.at < kMoments)
        return;
    seen.writtenBefore =
        std::exchange(seen.written, LogMark{times.sent, after.instance.gtidExecuted, after.instance.binlog});
}

void noteLag(Server &after)
{
    const Instance &now = after.instance;
    qint64 &known = after.observation.knownLagSeconds;
    known = now.lagSeconds.value_or(now.sqlThreadUpToDate() ? 0 : known);
}

void noteAnswer(const Server &before, const ProbeResult &result, const AttemptTimes &times, Server &after)
{
    Observation &seen = after.observation;
    after.instance.key = before.instance.key;
    after.everSeen = true;
    seen.contact = Contact::Answered;
    seen.triedAnew = kNever;
    seen.waits = false;
    seen.partial = !result.complete;
    seen.lastAnswered = times.done;
    seen.failingSince = kNever;
    seen.lastSeenWall = times.wall;
    seen.latency = times.done - times.sent;
    const Duration usual = before.observation.roundTrip;
    // Time limits grow with it, so a server that is only slow must not raise it for ever.
    constexpr Duration kLongest = 1s;
    seen.roundTrip = std::min({seen.latency, kLongest, usual == Duration::zero() ? kLongest : usual + usual / 4 + 1us});
    const Duration shortest = before.observation.shortestRoundTrip;
    const bool mayHaveMoved = shortest == Duration::zero() || before.observation.contact == Contact::Unreachable;
    seen.shortestRoundTrip = mayHaveMoved ? seen.roundTrip : std::min(shortest, seen.roundTrip);
    seen.errorNumber = result.error ? result.error->native : 0;
    seen.errorText = result.error ? result.error->message : Phrase();
    if (!result.complete)
        return;
    noteWitness(before, times, after);
    noteLock(before, times, after);
    noteUnacknowledged(before, times, after);
    noteDiscardedRelayLog(before, after);
    noteClosing(before, times, after);
    noteWritten(before, times, after);
    noteLag(after);
    seen.wasSeenToRestart |= isFirstAnswerAfterRestart(before, times, after.instance);
    after.instance.replication.stall = remainingStall(before.instance, after.instance);
    seen.past = pastAfter(before, after);
    seen.lastComplete = times.sent;
}

void noteFailure(const Error &error, bool waits, const AttemptTimes &times, Observation &seen)
{
    Contact contact = waits ? Contact::Alive : contactOf(error);
    // A hung server whose connection Baton itself broke answers with "connection lost": it still hangs.
    if (seen.contact == Contact::Hanging && contact == Contact::Unreachable && error.native == 2006)
        contact = Contact::Hanging;
    seen.contact = contact;
    seen.waits = waits;
    seen.timedOut = times.done - times.sent >= 500ms;
    seen.partial = false;
    seen.errorNumber = error.native;
    seen.errorText = error.message;
    if (contact == Contact::Alive) {
        seen.lastAnswered = times.done;
        seen.failingSince = kNever;
        seen.triedAnew = kNever;
        return;
    }
    if (seen.failingSince == kNever) {
        seen.wasDisconnected = times.lossNoticed > seen.lastAnswered && times.lossNoticed < times.sent;
        seen.failingSince = seen.wasDisconnected ? times.lossNoticed : times.sent;
    }
    if (error.native != kHostSilent)
        return;
    // A container that has ended closes its connections, and takes its name and address along. Without that sign, it is only silence.
    constexpr Duration kGoneAfter = 700ms;
    seen.timedOut = !seen.wasDisconnected || times.done - seen.failingSince < kGoneAfter;
    seen.errorNumber = seen.timedOut ? kHostSilent : kHostGone;
}

} // namespace

Server afterProbe(const Server &before, ProbeResult result, const AttemptTimes &times)
{
    Server after{result.answered ? std::move(result.instance) : before.instance,
                 before.observation,
                 before.marks,
                 before.clusterName,
                 before.depth,
                 before.isCoMaster,
                 before.ancestryUuid,
                 before.everSeen};
    after.instance.gtidInherited = before.instance.gtidInherited;
    Observation &seen = after.observation;
    seen.lastSent = times.sent;
    seen.lastCheckedWall = times.wall;
    seen.lastAttemptedWall = times.wall;
    if (result.answered)
        noteAnswer(before, result, times, after);
    else
        noteFailure(result.error.value_or(Error{}), result.waits, times, seen);
    return after;
}

Server afterMissedDeadline(const Server &before, Mono sent, Mono now)
{
    Server after = before;
    Observation &seen = after.observation;
    if (seen.contact == Contact::Unreachable && seen.triedAnew == kNever) // so this probe opens a new connection
        seen.triedAnew = sent;
    seen.contact = Contact::Hanging;
    seen.lastSent = sent;
    seen.errorNumber = 0;
    seen.errorText =
        QStringLiteral("%1 has not responded for %2").arg(before.key().toString(), toHumanText(now - sent));
    if (seen.failingSince == kNever) {
        seen.failingSince = now;
        seen.wasDisconnected = false;
    }
    return after;
}

Server afterDiagnosis(const Server &before, const DiagnosisNote &note)
{
    Server after = before;
    Observation &seen = after.observation;
    if (!note.lives) {
        seen.triedAnew = seen.triedAnew == kNever ? note.at : seen.triedAnew;
        return after;
    }
    seen.contact = Contact::Alive;
    seen.waits = true;
    seen.lastAnswered = note.at;
    seen.failingSince = kNever;
    seen.triedAnew = kNever;
    seen.errorNumber = 0;
    return after;
}

Server afterReceiverTest(const Server &before, Mono restarted, bool wasConnected)
{
    Server after = before;
    after.observation.receiverTested = restarted;
    after.observation.testedWhileConnected = wasConnected;
    return after;
}

Server afterFailedReceiverTest(const Server &before, Mono until)
{
    Server after = before;
    after.observation.noTestUntil = until;
    return after;
}

Observation observationFromRecord(const Observation &recorded, Mono now, Wall wallNow)
{
    const auto ago = [&](Wall wall) { return wall == Wall{} ? kNever : now - (wallNow - wall); };
    Observation seen = recorded;
    seen.semiSyncStuckSince = ago(recorded.semiSyncStuckWall);
    if (recorded.lastCheckedWall == Wall{})
        return seen;
    const bool answered = recorded.lastSeenWall != Wall{} && recorded.lastCheckedWall <= recorded.lastSeenWall;
    seen.contact = answered ? Contact::Answered : Contact::Unreachable;
    seen.lastSent = ago(recorded.lastCheckedWall);
    seen.lastAnswered = ago(recorded.lastSeenWall);
    seen.lastComplete = seen.lastAnswered;
    seen.failingSince = answered ? kNever : seen.lastSent;
    return seen;
}

} // namespace baton
