// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/testimony.h"
#include "model/durability/serverrecord.h"
#include "model/gtid/transactions.h"
#include "model/planning/failover/deadmaster.h"

#include <algorithm>
#include <tuple>

namespace baton {

namespace {

/// How many replicas acknowledge semi-sync transactions. The master's own count may be outdated: a new master had none when it was
/// promoted, and may not have answered since.
int countAcknowledging(const QList<Word> &words, const Server &master)
{
    const auto connected = std::count_if(
        words.cbegin(), words.cend(), [](const Word &word) { return word.replica->instance.semiSync.replicaStatus; });
    return std::max(master.instance.semiSync.clients, int(connected));
}

/// Whether the master would be short of semi-sync acknowledgements without this replica: then its receiver is not restarted. (Besides,
/// stopping such a receiver takes seconds when the master hangs.) Under a policy, a living master waits until it has reconnected, and does
/// not fall back to asynchronous replication.
bool isNeededForSemiSync(const Server &replica, const Server &master, int acknowledging)
{
    const int wanted = std::max(1, master.instance.semiSync.waitForReplicaCount);
    return replica.instance.semiSync.replicaStatus && acknowledging - 1 < wanted && !durabilityOf(master);
}

/// Binlog servers have other statements for a restart, and on a replica with several masters it would affect all of its receivers.
/// A stalled receiver may not stop.
bool cannotBeRestarted(const Server &replica, const Loss &loss)
{
    return replica.instance.isBinlogServer() || replica.instance.isMultiSource() || replica.instance.isStalled()
        || loss.now < replica.observation.noTestUntil;
}

bool mayBeRestarted(const Word &word, const Loss &loss, int acknowledging)
{
    const Testimony testimony = word.witness.testimony;
    if (testimony != Testimony::Silent && testimony != Testimony::NoTestimony && testimony != Testimony::MasterDead)
        return false;
    const ThreadState receiver = word.replica->instance.replication.ioThread;
    if (cannotBeRestarted(*word.replica, loss))
        return false;
    // Once per loss. If the earlier test found the master alive, it may be repeated, since that proof expires.
    const Observation &seen = word.replica->observation;
    const bool askedBefore = seen.receiverTested >= loss.since && seen.testAnswered < seen.receiverTested;
    return (receiver == ThreadState::Running || receiver == ThreadState::Other) && !askedBefore
        && !forgetsOnRestart(word.replica->instance) && word.replica->observation.contact == Contact::Answered
        && !isNeededForSemiSync(*word.replica, loss.master, acknowledging);
}

int usefulness(const Word &word)
{
    if (word.silence == Word::Silence::Listening)
        return 0;
    return word.silence == Word::Silence::Cut ? 1 : 2;
}

InstanceKey bestSuccessor(const Cluster &cluster, const Server &master)
{
    const QList<Candidate> candidates = rankCandidates(cluster, master.key(), Policy{});
    return candidates.isEmpty() ? InstanceKey{} : candidates.first().server->key();
}

} // namespace

Mono lastReceiverTest(const QList<Word> &words)
{
    Mono last = kNever;
    for (const Word &word : words) {
        const Observation &seen = word.replica->observation;
        if (seen.testedWhileConnected)
            last = std::max(last, seen.receiverTested);
    }
    return last;
}

QList<InstanceKey> chooseReceiverRetries(const QList<Word> &words, const Loss &loss)
{
    const auto mayRetry = [&loss](const Server &replica) {
        return replica.instance.replication.ioThread == ThreadState::Other && !cannotBeRestarted(replica, loss)
            && replica.observation.receiverTested < loss.since && !forgetsOnRestart(replica.instance);
    };
    // Only a restarted receiver testifies for one that cannot be restarted.
    const bool needsProxy = std::any_of(words.cbegin(), words.cend(), [&](const Word &word) {
        return word.silence == Word::Silence::Cut && !mayRetry(*word.replica);
    });
    QList<InstanceKey> receiverRetries;
    for (const Word &word : words) {
        const bool isWanted = word.silence == Word::Silence::Cut || word.mayBeOld
            || (needsProxy && word.witness.testimony == Testimony::MasterDead);
        if (isWanted && mayRetry(*word.replica))
            receiverRetries << word.witness.key;
    }
    return receiverRetries;
}

InstanceKey chooseReceiverTest(const Cluster &cluster, const QList<Word> &words, const Loss &loss)
{
    const int acknowledging = countAcknowledging(words, loss.master);
    QList<Word> candidates;
    std::copy_if(words.cbegin(), words.cend(), std::back_inserter(candidates),
                 [&](const Word &word) { return mayBeRestarted(word, loss, acknowledging); });
    // As long as a receiver may still hear the master, only such a one is worth a test: others may have been cut off before.
    const bool anyListening = std::any_of(words.cbegin(), words.cend(),
                                          [](const Word &word) { return word.silence == Word::Silence::Listening; });
    if (anyListening)
        candidates.removeIf([](const Word &word) { return word.silence != Word::Silence::Listening; });
    if (candidates.isEmpty())
        return {};
    const InstanceKey best = bestSuccessor(cluster, loss.master);
    const auto cost = [&](const Word &word) {
        return std::tuple(usefulness(word), !hasAppliedAll(word.replica->instance), word.witness.key == best,
                          word.witness.key);
    };
    return std::min_element(candidates.cbegin(), candidates.cend(),
                            [&](const Word &a, const Word &b) { return cost(a) < cost(b); })
        ->witness.key;
}

} // namespace baton
