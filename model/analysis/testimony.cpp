// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/testimony.h"

#include "model/analysis/receivererror.h"
#include "model/durability/serverrecord.h"
#include "model/gtid/transactions.h"
#include "model/topology/roundtrips.h"

#include <algorithm>

namespace baton {

namespace {

using Silence = Word::Silence;

Phrase ago(Mono at, const Loss &loss)
{
    return Phrase(u"%1 ago").arg(toHumanText(loss.now > at ? loss.now - at : Duration::zero()));
}

const Replication &linkOf(const Server &server)
{
    return server.instance.replication;
}

QString stateText(ThreadState state)
{
    switch (state) {
    case ThreadState::Running: return QStringLiteral("IO thread running");
    case ThreadState::Other: return QStringLiteral("IO thread connecting");
    case ThreadState::Stopped: return QStringLiteral("IO thread stopped");
    case ThreadState::None: break;
    }
    return QStringLiteral("IO thread absent");
}

/// Whether its receiver was restarted in this loss and has not connected (yet).
bool isOpenTest(const Server &replica, const Loss &loss)
{
    const Observation &seen = replica.observation;
    return seen.receiverTested != kNever && seen.receiverTested >= loss.since
        && seen.testAnswered < seen.receiverTested;
}

constexpr int kUnknownHost = 2005;

/// Whether the IO thread's error shows that the master accepts no connections. An unknown host name counts only if Baton finds both the
/// name and the last address gone, and if it was not Baton's test that closed a connection which may have worked. It confirms no timeout
/// at that address, unless all replicas lost the master when Baton did.
bool hasFailedToConnect(const Server &replica, const Loss &loss)
{
    if (linkOf(replica).lastIoErrno != kUnknownHost)
        return foundNobody(linkOf(replica));
    const bool wasDisconnected = isOpenTest(replica, loss) && replica.observation.testedWhileConnected;
    const int own = loss.master.observation.errorNumber;
    return (own == kHostGone || (own == kHostSilent && loss.isNameGoneForAll)) && !wasDisconnected;
}

/// Whether the receiver must have tried again since the master was lost, and still is not connected. It tries once per connect_retry, and
/// would run if an attempt had succeeded.
bool hasTriedSince(const Server &replica, const Loss &loss)
{
    const Replication &link = linkOf(replica);
    constexpr Duration kMargin = 5s;
    return link.ioThread == ThreadState::Other && hasFailedToConnect(replica, loss)
        && replica.observation.lastComplete - std::max(loss.heard, loss.since)
        > std::chrono::seconds(link.connectRetrySeconds) + kMargin;
}

/// Whether the receiver has read past the place where the master's binary log stood at its last sign of life. Then it was connected later,
/// and connecting clears its error. Servers that replicate themselves are not always asked for that place.
bool hasReadPastLastAnswer(const Server &replica, const Loss &loss)
{
    const Observation &master = loss.master.observation;
    const bool isOfLastSign = !loss.master.instance.isReplica() && master.lastComplete != kNever
        && loss.heard <= master.lastComplete + master.latency;
    const Coordinates &written = loss.master.instance.binlog;
    const Coordinates &read = linkOf(replica).read;
    // After RESET MASTER, a receiver that stands since then can be ahead, too.
    const Observation &seen = replica.observation;
    const bool hasJustMoved = seen.receivedLast != kNever && seen.receivedLast >= seen.ioErrorAbsent;
    return isOfLastSign && hasJustMoved && read.file == written.file && read.position > written.position;
}

/// Whether the receiver's error is certainly newer than the master's last sign of life to Baton or any replica.
bool isFreshError(const Server &replica, const Loss &loss)
{
    if (hasTriedSince(replica, loss))
        return true;
    const Observation &seen = replica.observation;
    if (seen.ioErrorFirstSeen == kNever || seen.ioErrorFirstSeen <= loss.heard
        || seen.ioErrorFirstSeen <= loss.voidBefore)
        return false;
    if (loss.master.observation.lastAnswered <= loss.voidBefore)
        return false; // the master has not answered since the void, so its last sign of life is unknown
    if (seen.ioErrorAbsent > loss.heard && seen.ioErrorAbsent > loss.voidBefore)
        return true;
    if (hasReadPastLastAnswer(replica, loss))
        return true;
    // The server counts whole seconds, so the error may be up to one second older than it says.
    const std::optional<qint64> age = linkOf(replica).lastIoErrorAgeSeconds;
    return age && seen.lastComplete - std::chrono::seconds(*age) - 1s > loss.heard;
}

/// Whether the receiver's error certainly happened after Baton lost the master.
bool isOfThisLoss(const Server &replica, const Loss &loss)
{
    const Observation &seen = replica.observation;
    const std::optional<qint64> age = linkOf(replica).lastIoErrorAgeSeconds;
    return seen.ioErrorAbsent >= loss.since
        || (age && seen.lastComplete - std::chrono::seconds(*age) - 1s >= loss.since);
}

Word say(Word word, Testimony testimony, const Phrase &said)
{
    word.witness.testimony = testimony;
    word.witness.said = said;
    return word;
}

Word dead(Word word, const Phrase &said, Mono since, bool byTest)
{
    word.standsSince = since;
    word.byTest = byTest;
    return say(std::move(word), Testimony::MasterDead, said);
}

Word silent(Word word, Silence silence, const Phrase &said)
{
    word.silence = silence;
    return say(std::move(word), silence == Silence::Listening ? Testimony::Silent : Testimony::NoTestimony, said);
}

/// How long a restarted IO thread may take to connect. MariaDB's does not report that it runs until its handshake is over.
Duration patienceOfTest(const Server &replica, const Loss &loss)
{
    const Duration roundTrip = std::max(replica.observation.roundTrip, loss.master.observation.roundTrip);
    return loss.policy.testPatience
        + (linkOf(replica).isPreparing ? kHandshakeRoundTrips : kLoginRoundTrips) * roundTrip;
}

/// The testimony of a receiver that Baton restarted to test the master and that was not seen connected since.
Word wordOfTest(Word word, const Loss &loss)
{
    const Server &replica = *word.replica;
    const Replication &link = linkOf(replica);
    const Mono restarted = replica.observation.receiverTested;
    const Mono end = restarted + patienceOfTest(replica, loss);
    const Phrase restartedText =
        Phrase(u"%1; restarted %2 to test the master").arg(receiverText(replica), ago(restarted, loss));
    const bool wasConnected = replica.observation.testedWhileConnected;
    // A failure to connect that is newer than the restart is testimony at once, before testPatience is over.
    const Mono errorSeen = replica.observation.ioErrorFirstSeen;
    if (link.ioThread != ThreadState::Running && hasFailedToConnect(replica, loss) && errorSeen > restarted)
        return dead(std::move(word), restartedText.then(QStringLiteral("and could not connect"), u", "), errorSeen,
                    wasConnected);
    if (replica.observation.lastComplete < end)
        return say(std::move(word), Testimony::NotFresh,
                   restartedText.then(QStringLiteral("waiting for the result"), u", "));
    if (isWordOfMaster(link.lastIoErrno))
        return say(std::move(word), Testimony::MasterAlive,
                   restartedText.then(QStringLiteral("and the master responded to it"), u", "));
    const bool failed =
        link.lastIoErrno == 0 || hasFailedToConnect(replica, loss) || isLostConnection(link.lastIoErrno);
    if (link.ioThread == ThreadState::Other && failed)
        return dead(std::move(word), restartedText.then(QStringLiteral("and did not connect"), u", "), end,
                    wasConnected);
    if (link.ioThread == ThreadState::Stopped && hasFailedToConnect(replica, loss))
        return dead(std::move(word), restartedText.then(QStringLiteral("and gave up connecting"), u", "), end,
                    wasConnected);
    if (link.ioThread == ThreadState::Running)
        return silent(std::move(word), Silence::Listening, restartedText);
    return silent(std::move(word), link.ioThread == ThreadState::Stopped ? Silence::Mute : Silence::Cut, restartedText);
}

/// When this replica last certainly heard the master after the loss; kNever if it did not, or too long ago.
Mono lifeSign(const Server &replica, const Loss &loss)
{
    const Observation &seen = replica.observation;
    Mono sign = kNever;
    if (linkOf(replica).ioThread == ThreadState::Running && seen.receivedLast >= loss.since)
        sign = seen.receivedLast;
    if (seen.testAnswered >= loss.since)
        sign = std::max(sign, seen.testAnswered);
    return sign != kNever && loss.now - sign <= loss.signLasts ? sign : kNever;
}

Word wordOfError(Word word, const Loss &loss)
{
    const Server &replica = *word.replica;
    const Replication &link = linkOf(replica);
    const Phrase text = replica.observation.ioErrorFirstSeen == kNever
        ? receiverText(replica)
        : Phrase(u"%1, first seen %2").arg(receiverText(replica), ago(replica.observation.ioErrorFirstSeen, loss));
    if (isLostConnection(link.lastIoErrno) && isFreshError(replica, loss) && forgetsOnRestart(replica.instance))
        return silent(std::move(word), Silence::LostToo,
                      text.then(QStringLiteral("it has relay logs to apply and is not made to try again")));
    // A receiver that has given up does not try again, so it will never know.
    const Silence silence = link.ioThread == ThreadState::Stopped ? Silence::Mute : Silence::Cut;
    if (isConnectError(link.lastIoErrno) && !hasFailedToConnect(replica, loss))
        return silent(std::move(word), Silence::Mute,
                      text.then(QStringLiteral("it cannot try to reach the master"), u": "));
    if (isConnectError(link.lastIoErrno) || isWordOfMaster(link.lastIoErrno))
        return silent(
            std::move(word), silence,
            text.then(QStringLiteral("this error is older than the failure of the master, or has no timestamp")));
    return silent(std::move(word), silence, text.then(QStringLiteral("says nothing about the master"), u": "));
}

/// The testimony of a receiver that is stopped without an error. One that is just being restarted looks the same for a moment, so wait.
Word wordOfStopped(Word word, const Loss &loss)
{
    const Phrase text = receiverText(*word.replica);
    const Mono stopped = word.replica->observation.ioStoppedSeen;
    if (stopped != kNever && loss.now - stopped < loss.policy.testPatience)
        return say(std::move(word), Testimony::NotFresh, text.then(QStringLiteral("a moment ago"), u" "));
    if (const PendingRepair *repair = threadRepairOf(*word.replica); repair && repair->startsIoThread)
        return silent(std::move(word), Silence::Mute,
                      text.then(QStringLiteral("Baton stopped it, and has yet to start it"), u": "));
    return silent(std::move(word), Silence::Mute, text.then(QStringLiteral("somebody stopped it"), u": "));
}

/// The testimony of a replica that was probed since the loss.
Word freshWord(Word word, const Loss &loss)
{
    const Server &replica = *word.replica;
    const Replication &link = linkOf(replica);
    const Observation &seen = replica.observation;
    const bool running = link.ioThread == ThreadState::Running;
    if (running && replica.instance.isStalled())
        return silent(
            std::move(word), Silence::Mute,
            receiverText(replica).then(QStringLiteral("but no transactions were arriving before the loss"), u", "));
    if (isOpenTest(replica, loss))
        return wordOfTest(std::move(word), loss);
    if (!running && hasFailedToConnect(replica, loss) && isFreshError(replica, loss)) {
        const Phrase said = Phrase(u"%1, first seen %2").arg(receiverText(replica), ago(seen.ioErrorFirstSeen, loss));
        return dead(std::move(word), said, seen.ioErrorFirstSeen, false);
    }
    if (!running && isWordOfMaster(link.lastIoErrno) && seen.ioErrorFirstSeen > loss.master.observation.lastAnswered
        && seen.ioErrorFirstSeen > loss.voidBefore && loss.now - seen.ioErrorFirstSeen <= loss.policy.lifeLasts) {
        word.mayBeOld = !isOfThisLoss(replica, loss);
        return say(std::move(word), Testimony::MasterAlive,
                   Phrase(u"%1: only a running master says that").arg(receiverText(replica)));
    }
    if (const Mono sign = lifeSign(replica, loss); sign != kNever)
        return say(std::move(word), Testimony::MasterAlive,
                   Phrase(u"%1, received from the master %2").arg(receiverText(replica), ago(sign, loss)));
    if (running)
        return silent(std::move(word), Silence::Listening,
                      receiverText(replica).then(QStringLiteral("received nothing since the loss"), u", "));
    if (link.ioThread == ThreadState::Other && link.lastIoErrno == 0)
        return silent(std::move(word), Silence::Listening,
                      receiverText(replica).then(QStringLiteral("no response and no error yet"), u", "));
    if (link.lastIoErrno == 0)
        return wordOfStopped(std::move(word), loss);
    return wordOfError(std::move(word), loss);
}

Word askedWord(Word word, const Loss &loss)
{
    const Observation &seen = word.replica->observation;
    switch (seen.contact) {
    case Contact::Never: return say(std::move(word), Testimony::NotFresh, QStringLiteral("has not been asked yet"));
    case Contact::Unreachable:
        return say(std::move(word), Testimony::Unreachable, Phrase(u"does not respond: %1").arg(seen.errorText));
    case Contact::Hanging:
        // A witness that is merely slow must still count.
        if (seen.failingSince != kNever
            && loss.now - seen.failingSince < loss.policy.testPatience + kLoginRoundTrips * seen.roundTrip)
            return say(std::move(word), Testimony::NotFresh, QStringLiteral("has not responded yet"));
        return say(std::move(word), Testimony::Unreachable, Phrase(u"does not respond: %1").arg(seen.errorText));
    case Contact::Alive:
        return silent(std::move(word), Silence::Mute,
                      (seen.waits ? Phrase(u"is up, but a query hangs: %1") : Phrase(u"is up, but refuses Baton: %1"))
                          .arg(seen.errorText));
    case Contact::Answered: break;
    }
    if (seen.partial && seen.lastSent >= loss.since && loss.now - loss.since >= loss.policy.testPatience)
        return silent(std::move(word), Silence::Mute,
                      Phrase(u"does not report how it replicates: %1").arg(seen.errorText));
    if (seen.lastComplete == kNever || seen.lastComplete < loss.since)
        return say(std::move(word), Testimony::NotFresh, QStringLiteral("was last asked before the loss"));
    return freshWord(std::move(word), loss);
}

} // namespace

Phrase receiverText(const Server &replica)
{
    const Replication &link = linkOf(replica);
    Phrases parts{stateText(link.ioThread)};
    if (link.lastIoErrno != 0)
        parts << Phrase(u"error %1").arg(link.lastIoErrno);
    if (link.sqlThread != ThreadState::Running && link.lastSqlErrno != 0)
        parts << Phrase(u"SQL thread stopped by error %1").arg(link.lastSqlErrno);
    return parts.join(u", ");
}

Loss lossOf(const Cluster &cluster, const Server &master, const EvidencePolicy &policy, Mono voidBefore, Mono now)
{
    Loss loss{master,
              policy,
              voidBefore,
              now,
              std::max(master.observation.failingSince, voidBefore),
              master.observation.lastAnswered};
    int unresolved = 0;
    bool isHeard = false;
    for (const ServerPtr &replica : cluster.replicasOf(master.key())) {
        const Observation &seen = replica->observation;
        unresolved += int(seen.valid() && linkOf(*replica).lastIoErrno == kUnknownHost);
        isHeard = isHeard || seen.receivedLast >= loss.since
            || (seen.valid() && linkOf(*replica).ioThread == ThreadState::Running);
        loss.heard = std::max(loss.heard, seen.testAnswered);
        // Progress counts only while the receiver runs: on MariaDB positions may change just because it reconnects.
        if (linkOf(*replica).ioThread == ThreadState::Running && !isOpenTest(*replica, loss))
            loss.heard = std::max(loss.heard, seen.receivedLast);
    }
    // Under a durability policy, a test only delays commits for a moment, so Baton need not wait for a heartbeat.
    if (durabilityOf(master) && loss.since != kNever) {
        constexpr Duration kSilence = 4s;
        loss.signLasts = std::min(kSilence, policy.lifeLasts);
        loss.policy.testPause = std::min(policy.testPause, std::max(kSilence, (now - loss.since) / 4));
    }
    loss.isNameGoneForAll = unresolved >= 2 && !isHeard;
    return loss;
}

Word wordOf(const ServerPtr &replica, const Loss &loss)
{
    Word word;
    word.replica = replica;
    word.witness.key = replica->key();
    const Mono asked = replica->observation.lastComplete;
    word.witness.age = asked == kNever || asked > loss.now ? Duration::zero() : loss.now - asked;
    word = askedWord(std::move(word), loss);
    // A downtimed replica is not waited for, but its proof that the master lives counts.
    if (replica->marks.downtime && word.witness.testimony != Testimony::MasterAlive) {
        word.silence = Silence::None;
        word.byTest = false;
        word.witness.testimony = Testimony::Excused;
        word.witness.said = Phrase(u"in downtime (%1)").arg(word.witness.said);
    }
    return word;
}

} // namespace baton
