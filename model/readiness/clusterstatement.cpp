// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/readiness/clusterstatement.h"

#include "model/base/phrasejson.h"

#include <QJsonArray>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

struct FailureOutcome {
    QString code;
    Phrase summary, sentence;
};

FailureOutcome failureOutcome(const Readiness &readiness)
{
    const QString master = readiness.master.toString(), candidate = readiness.successor.toString();
    if (readiness.isFailingOver || readiness.protection.reason == u"replaced")
        return {u"replacing"_s, u"The master is being replaced."_s,
                Phrase(u"The master %1 is being replaced.").arg(master)};
    const bool isDown = readiness.isMasterDown;
    if (isDown && readiness.ready())
        return {u"down"_s, u"The master does not respond."_s,
                Phrase(u"The master %1 does not respond, and %2 takes over if the replicas confirm its failure.")
                    .arg(master, candidate)};
    if (isDown)
        return {u"down-blocked"_s, u"The master does not respond, and is not replaced."_s,
                Phrase(u"The master %1 does not respond, and Baton does not replace it.").arg(master)};
    if (!readiness.ready())
        return {u"blocked"_s, u"No automatic failover."_s,
                Phrase(u"If %1 fails, Baton does not replace it.").arg(master)};
    if (readiness.mayLose)
        return {u"may-lose"_s, Phrase(u"%1 would take over, and writes may be lost.").arg(candidate),
                Phrase(u"If %1 fails, %2 takes over, and the last writes may be lost.").arg(master, candidate)};
    if (readiness.protection.state != ProtectionState::Protected)
        return {u"single-failure"_s, Phrase(u"%1 would take over.").arg(candidate),
                Phrase(u"If %1 fails, %2 takes over, but a second failure can lose writes.").arg(master, candidate)};
    return {u"lossless"_s, Phrase(u"%1 would take over.").arg(candidate),
            Phrase(u"If %1 fails, %2 takes over, and no acknowledged write is lost.").arg(master, candidate)};
}

QJsonObject statementLine(QStringView kind, const Phrase &text)
{
    QJsonObject line{{u"kind"_s, kind.toString()}};
    insertPhrase(line, u"text"_s, text);
    return line;
}

QJsonObject blockerLine(const GateVerdict &blocker, const Protection &protection)
{
    // The planner's refusal repeats the first line, and has advice that suits only a dead master.
    const Phrase unproven = Phrase(u"the durability policy %1 allows no failover without proof that nothing is lost")
                                .arg(toString(protection.policy));
    const bool isRepeated = blocker.reason.code() == u"unproven" && blocker.reason.args().value(1) == protection.why;
    QJsonObject line = statementLine(u"blocker", isRepeated ? unproven : blocker.why);
    line.insert(u"gate", toString(blocker.gate));
    line.insert(u"said", saidJson(blocker.why));
    return line;
}

Phrases statementWarnings(const Readiness &readiness)
{
    Phrases warnings;
    if (readiness.nobodyWrites)
        warnings << u"no server is writable now"_s;
    if (readiness.protection.commitsWait)
        warnings << u"commits wait, because no replica acknowledges them"_s;
    if (readiness.mayLose && readiness.whyMayLose != readiness.protection.why)
        warnings << (readiness.lossRule == u"semi-sync" ? Phrase(u"semi-sync is off") : readiness.whyMayLose);
    for (const Phrase &warning : readiness.warnings) {
        if (warning != kMasterIsDown && warning != readiness.protection.why)
            warnings << warning;
    }
    return warnings;
}

QString statementLevel(const Readiness &readiness, const FailureOutcome &outcome)
{
    if (outcome.code.startsWith(u"down") || readiness.nobodyWrites || readiness.protection.commitsWait
        || readiness.protection.reason == u"split-brain")
        return u"critical"_s;
    if (!readiness.ready() || !readiness.warnings.isEmpty())
        return u"warning"_s;
    // A cluster without a policy is as its operator has configured it.
    return outcome.code == u"lossless" ? u"ok"_s : readiness.protection.isWanted() ? u"warning"_s : u"info"_s;
}

} // namespace

QJsonObject clusterStatement(const Readiness &readiness)
{
    const FailureOutcome outcome = failureOutcome(readiness);
    const Protection &protection = readiness.protection;
    const bool isProtected = protection.state == ProtectionState::Protected;
    Phrases summary{outcome.summary};
    QJsonArray lines{statementLine(u"outcome", outcome.sentence)};
    const bool isReplacing = outcome.code == u"replacing"; // the servers say nothing about the next failover then
    const bool statesProtection = !isReplacing && !readiness.isMasterDown;
    if (statesProtection) {
        summary.prepend(isProtected ? Phrase(u"Protected (%1).").arg(toString(protection.policy))
                                    : Phrase(u"Not protected."));
        lines.prepend(statementLine(u"protection",
                                    isProtected
                                        ? Phrase(u"The cluster is protected (%1).").arg(toString(protection.policy))
                                        : Phrase(u"The cluster is not protected: %1.").arg(protection.why)));
    }
    if (!isReplacing) {
        for (const GateVerdict &blocker : readiness.blockers)
            lines << blockerLine(blocker, statesProtection ? protection : Protection());
        for (const Phrase &warning : statementWarnings(readiness))
            lines << statementLine(u"warning", warning);
    }
    QJsonObject json{
        {u"level"_s, statementLevel(readiness, outcome)}, {u"outcome"_s, outcome.code}, {u"lines"_s, lines}};
    insertPhrases(json, u"summary"_s, summary);
    return json;
}

} // namespace baton
