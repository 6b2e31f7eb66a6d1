// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/evidence.h"

#include "model/analysis/testimony.h"
#include "model/topology/roundtrips.h"

#include <algorithm>
#include <array>

namespace baton {

namespace {

using Silence = Word::Silence;

template<typename Predicate>
QList<Word> wordsThat(const QList<Word> &words, Predicate predicate)
{
    QList<Word> found;
    std::copy_if(words.cbegin(), words.cend(), std::back_inserter(found), predicate);
    return found;
}

QList<Word> saying(const QList<Word> &words, Testimony testimony)
{
    return wordsThat(words, [&](const Word &word) { return word.witness.testimony == testimony; });
}

QList<Word> keeping(const QList<Word> &words, Silence silence)
{
    return wordsThat(words, [&](const Word &word) { return word.silence == silence; });
}

/// Names replicas and what each showed. Long lists are cut; Evidence::witnesses has them all.
Phrase quote(const QList<Word> &words)
{
    constexpr int kShown = 3;
    Phrases parts;
    for (const Word &word : words.first(std::min<qsizetype>(words.size(), kShown)))
        parts << Phrase(u"%1 (%2)").arg(word.witness.key.toString(), word.witness.said);
    if (words.size() > kShown)
        parts << Phrase(u"and %1 more").arg(words.size() - kShown);
    return parts.join(QStringLiteral(", "));
}

Evidence conclude(Evidence evidence, EvidenceVerdict verdict, const Phrase &why, const Phrase &remedy = {})
{
    evidence.verdict = verdict;
    evidence.why = why;
    evidence.remedy = remedy;
    return evidence;
}

Evidence concludeDead(Evidence evidence, const QList<Word> &testifying, const Phrase &why, const Loss &loss)
{
    evidence.standingSince = loss.since;
    for (const Word &word : testifying)
        evidence.standingSince = std::max(evidence.standingSince, word.standsSince);
    return conclude(std::move(evidence), EvidenceVerdict::MasterDead, why);
}

/// No testimony settles it yet: wait a little, choose a receiver to test, or tell what an operator can do.
Evidence concludeOpen(Evidence evidence, const Cluster &cluster, const QList<Word> &words, const Phrase &why,
                      const Loss &loss)
{
    if (loss.now - loss.since < loss.policy.testDelay)
        return conclude(std::move(evidence), EvidenceVerdict::Gathering, why);
    const Mono last = lastReceiverTest(words);
    if (last != kNever && loss.now - last < loss.policy.testPause) {
        return conclude(std::move(evidence), EvidenceVerdict::Unproven,
                        why.then({u"test-later", {toHumanText(last + loss.policy.testPause - loss.now)}}));
    }
    evidence.receiverTest = chooseReceiverTest(cluster, words, loss);
    if (evidence.receiverTest.isValid())
        return conclude(std::move(evidence), EvidenceVerdict::Unproven, why);
    return conclude(std::move(evidence), EvidenceVerdict::Unproven, why.then({u"no-test"}), Phrase(u"make-sure"));
}

/// Whether a replica's receiver was restarted in this loss and its failure to connect holds for the other replicas too: always if it
/// claimed to be connected before (a test), otherwise only when no other receiver may still hear the master.
bool speaksForOthers(const Word &word, bool anyListening, const Loss &loss)
{
    return word.byTest || (!anyListening && word.replica->observation.receiverTested >= loss.since);
}

/// A restarted receiver could not connect. That holds for the other replicas if probes after the test still show no life sign.
Evidence concludeTested(Evidence evidence, const QList<Word> &asked, const QList<Word> &dead, const QList<Word> &tested,
                        const Loss &loss)
{
    Mono end = kNever;
    for (const Word &word : tested)
        end = std::max(end, word.standsSince);
    const QList<Word> unasked =
        wordsThat(asked, [&](const Word &word) { return word.replica->observation.lastComplete < end; });
    if (!unasked.isEmpty()) {
        return conclude(std::move(evidence), EvidenceVerdict::Gathering, Phrase(u"ask-after-test", {quote(unasked)}));
    }
    return concludeDead(std::move(evidence), dead,
                        Phrase(u"tested", {quote(dead), QString::number(asked.size() - dead.size())}), loss);
}

Evidence weighAsked(Evidence evidence, const Cluster &cluster, const QList<Word> &words, const QList<Word> &asked,
                    const Loss &loss)
{
    const QString master = loss.master.key().toString();
    const QList<Word> dead = saying(asked, Testimony::MasterDead);
    if (const QList<Word> late = saying(asked, Testimony::NotFresh); !late.isEmpty()) {
        return conclude(std::move(evidence), EvidenceVerdict::Gathering,
                        Phrase(u"yet-to-be-heard",
                               {QString::number(late.size()), QString::number(asked.size()), master, quote(late)}));
    }
    // Replicas that lost the master at the same moment cannot hear it either, so one that failed to reconnect testifies for them.
    const QList<Word> lostToo = keeping(asked, Silence::LostToo);
    if (!dead.isEmpty() && dead.size() + lostToo.size() == asked.size()) {
        return concludeDead(std::move(evidence), dead,
                            Phrase(u"all-testify", {QString::number(asked.size()), master, quote(dead + lostToo)}),
                            loss);
    }
    const bool anyListening = !keeping(asked, Silence::Listening).isEmpty();
    const QList<Word> tested =
        wordsThat(dead, [&](const Word &word) { return speaksForOthers(word, anyListening, loss); });
    if (!tested.isEmpty())
        return concludeTested(std::move(evidence), asked, dead, tested, loss);
    const QList<Word> mute = wordsThat(asked, [](const Word &word) { return word.silence != Silence::None; });
    return concludeOpen(
        std::move(evidence), cluster, words,
        Phrase(u"some-say-gone", {QString::number(dead.size()), QString::number(asked.size()), master, quote(mute)}),
        loss);
}

/// Replicas that cannot know have no veto: the testimony of the others is enough, if there are any.
Evidence weighAble(Evidence evidence, const Cluster &cluster, const QList<Word> &words, const QList<Word> &asked,
                   const Loss &loss)
{
    const QList<Word> mute = keeping(asked, Silence::Mute);
    if (mute.isEmpty())
        return weighAsked(std::move(evidence), cluster, words, asked, loss);
    const QList<Word> able = wordsThat(asked, [](const Word &word) { return word.silence != Silence::Mute; });
    if (able.isEmpty()) {
        return conclude(std::move(evidence), EvidenceVerdict::Unproven,
                        Phrase(u"cannot-testify", {quote(mute), loss.master.key().toString()}),
                        Phrase(u"start-replication"));
    }
    Evidence weighed = weighAsked(std::move(evidence), cluster, words, able, loss);
    const Phrase why = weighed.why.then({u"cannot-know", {quote(mute)}});
    const EvidenceVerdict verdict = weighed.verdict;
    const Phrase remedy = weighed.remedy;
    return conclude(std::move(weighed), verdict, why, remedy);
}

Evidence weighWords(Evidence evidence, const Cluster &cluster, const QList<Word> &words, const Loss &loss)
{
    const QString master = loss.master.key().toString();
    if (const QList<Word> alive = saying(words, Testimony::MasterAlive); !alive.isEmpty()) {
        // The master may have refused these receivers and died later. They wait before they try again, so make them try now.
        if (std::all_of(alive.cbegin(), alive.cend(), [](const Word &word) { return word.mayBeOld; }))
            evidence.receiverRetries = chooseReceiverRetries(alive, loss);
        return conclude(std::move(evidence), EvidenceVerdict::MasterAlive, Phrase(u"lives", {master, quote(alive)}),
                        Phrase(u"restore-connection", {master}));
    }
    const QList<Word> reachable =
        wordsThat(words, [](const Word &word) { return word.witness.testimony != Testimony::Unreachable; });
    if (reachable.isEmpty()) {
        return conclude(std::move(evidence), EvidenceVerdict::NoWitness,
                        words.isEmpty() ? Phrase(u"no-replicas", {master})
                                        : Phrase(u"no-witness", {QString::number(words.size()), master}),
                        Phrase(u"check-own-network"));
    }
    const QList<Word> asked =
        wordsThat(reachable, [](const Word &word) { return word.witness.testimony != Testimony::Excused; });
    if (asked.isEmpty()) {
        return conclude(std::move(evidence), EvidenceVerdict::Unproven,
                        Phrase(u"witnesses-in-downtime", {QString::number(reachable.size()), master}),
                        Phrase(u"end-a-downtime"));
    }
    if (!loss.master.everSeen && loss.master.observation.lastAnswered == kNever) {
        return conclude(std::move(evidence), EvidenceVerdict::Unproven, Phrase(u"never-answered", {master}),
                        Phrase(u"check-name"));
    }
    evidence.receiverRetries = chooseReceiverRetries(asked, loss);
    return weighAble(std::move(evidence), cluster, words, asked, loss);
}

/// The verdict where the replicas do not matter; std::nullopt when they have to be asked.
std::optional<Evidence> withoutReplicas(const Server &master, Mono voidBefore, Mono now)
{
    const Observation &seen = master.observation;
    const QString name = master.key().toString();
    Evidence evidence;
    evidence.witnesses << ownView(master, now);
    evidence.lostAt = seen.failingSince;
    switch (seen.contact) {
    case Contact::Answered:
        return conclude(std::move(evidence), EvidenceVerdict::MasterAnswers, Phrase(u"answers", {name}));
    case Contact::Alive:
        if (seen.waits) {
            return conclude(std::move(evidence), EvidenceVerdict::MasterAlive, Phrase(u"waits", {name, seen.errorText}),
                            Phrase(u"end-lock", {name}));
        }
        return conclude(std::move(evidence), EvidenceVerdict::MasterAlive, Phrase(u"refuses", {name, seen.errorText}),
                        Phrase(u"let-in"));
    case Contact::Never: return conclude(std::move(evidence), EvidenceVerdict::Gathering, Phrase(u"not-asked", {name}));
    case Contact::Unreachable:
    case Contact::Hanging: break;
    }
    if (voidBefore != kNever && std::max(seen.failingSince, seen.lastSent) <= voidBefore) {
        return conclude(std::move(evidence), EvidenceVerdict::Void,
                        Phrase(u"void", {name, toHumanText(now - voidBefore)}));
    }
    if (seen.failingSince == kNever)
        return conclude(std::move(evidence), EvidenceVerdict::Gathering, Phrase(u"ask-again", {name}));
    return std::nullopt;
}

/// Whether the only sign of trouble is still a hanging query, which may wait for a lock. A new connection will tell: a dead server does
/// not answer it.
bool isBeingTried(const Server &master, const EvidencePolicy &policy, Mono now)
{
    const Observation &seen = master.observation;
    const bool underWay = seen.contact == Contact::Hanging && seen.errorNumber == 0;
    return underWay
        && (seen.triedAnew == kNever || now - seen.triedAnew < policy.testPatience + kLoginRoundTrips * seen.roundTrip);
}

} // namespace

Evidence weigh(const Cluster &cluster, const InstanceKey &master, const EvidencePolicy &policy, Mono voidBefore,
               Mono now)
{
    const ServerPtr server = cluster.find(master);
    if (!server) {
        return conclude({}, EvidenceVerdict::Unproven, Phrase(u"not-known", {master.toString(), cluster.name}));
    }
    if (std::optional<Evidence> settled = withoutReplicas(*server, voidBefore, now))
        return *std::move(settled);
    Evidence evidence;
    evidence.lostAt = server->observation.failingSince;
    evidence.witnesses << ownView(*server, now);
    const Loss loss = lossOf(cluster, *server, policy, voidBefore, now);
    QList<Word> words;
    for (const ServerPtr &replica : cluster.replicasOf(master)) {
        words << wordOf(replica, loss);
        evidence.witnesses << words.last().witness;
    }
    evidence = weighWords(std::move(evidence), cluster, words, loss);
    if (evidence.verdict == EvidenceVerdict::MasterDead && isBeingTried(*server, policy, now))
        return conclude(std::move(evidence), EvidenceVerdict::Gathering, Phrase(u"trying-anew", {master.toString()}));
    return evidence;
}

QString toString(Testimony testimony)
{
    switch (testimony) {
    case Testimony::MasterDead: return QStringLiteral("master-dead");
    case Testimony::MasterAlive: return QStringLiteral("master-alive");
    case Testimony::Silent: return QStringLiteral("silent");
    case Testimony::NoTestimony: return QStringLiteral("no-testimony");
    case Testimony::NotFresh: return QStringLiteral("not-fresh");
    case Testimony::Unreachable: return QStringLiteral("unreachable");
    case Testimony::Excused: return QStringLiteral("excused");
    }
    return {};
}

QString toString(EvidenceVerdict verdict)
{
    switch (verdict) {
    case EvidenceVerdict::MasterAnswers: return QStringLiteral("master-answers");
    case EvidenceVerdict::MasterAlive: return QStringLiteral("master-alive");
    case EvidenceVerdict::Gathering: return QStringLiteral("gathering");
    case EvidenceVerdict::Unproven: return QStringLiteral("unproven");
    case EvidenceVerdict::NoWitness: return QStringLiteral("no-witness");
    case EvidenceVerdict::Void: return QStringLiteral("void");
    case EvidenceVerdict::MasterDead: return QStringLiteral("master-dead");
    }
    return {};
}

} // namespace baton
