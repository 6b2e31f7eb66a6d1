// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/readiness/clusterstatement.h"

#include <QJsonArray>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

struct FailureOutcome {
    QString code, summary, sentence;
};

FailureOutcome failureOutcome(const Readiness &readiness)
{
    const QString master = readiness.master.toString(), candidate = readiness.successor.toString();
    if (readiness.isFailingOver || readiness.protection.reason == u"replaced")
        return {u"replacing"_s, u"The master is being replaced."_s, u"The master %1 is being replaced."_s.arg(master)};
    const bool isDown = readiness.isMasterDown;
    if (isDown && readiness.ready())
        return {u"down"_s, u"The master does not respond."_s,
                u"The master %1 does not respond, and %2 takes over if the replicas confirm its failure."_s.arg(
                    master, candidate)};
    if (isDown)
        return {u"down-blocked"_s, u"The master does not respond, and is not replaced."_s,
                u"The master %1 does not respond, and Baton does not replace it."_s.arg(master)};
    if (!readiness.ready())
        return {u"blocked"_s, u"No automatic failover."_s, u"If %1 fails, Baton does not replace it."_s.arg(master)};
    if (readiness.mayLose)
        return {u"may-lose"_s, u"%1 would take over, and writes may be lost."_s.arg(candidate),
                u"If %1 fails, %2 takes over, and the last writes may be lost."_s.arg(master, candidate)};
    if (readiness.protection.state != ProtectionState::Protected)
        return {u"single-failure"_s, u"%1 would take over."_s.arg(candidate),
                u"If %1 fails, %2 takes over, but a second failure can lose writes."_s.arg(master, candidate)};
    return {u"lossless"_s, u"%1 would take over."_s.arg(candidate),
            u"If %1 fails, %2 takes over, and no acknowledged write is lost."_s.arg(master, candidate)};
}

QJsonObject statementLine(QStringView kind, const QString &text)
{
    return {{u"kind"_s, kind.toString()}, {u"text"_s, text}};
}

QJsonObject blockerLine(const GateVerdict &blocker, const Protection &protection)
{
    QJsonArray said;
    for (const Phrase &phrase : blocker.whySaid)
        said << QJsonObject{{u"code"_s, phrase.code}, {u"args"_s, QJsonArray::fromStringList(phrase.args)}};
    // The planner's refusal repeats the first line, and has advice that suits only a dead master.
    const QString unproven = u"the durability policy %1 allows no failover without proof that nothing is lost"_s.arg(
        toString(protection.policy));
    const bool isRepeated = blocker.reason.code == u"unproven" && blocker.reason.args.value(1) == protection.why;
    QJsonObject line = statementLine(u"blocker", isRepeated ? unproven : blocker.why);
    line.insert(u"gate", toString(blocker.gate));
    line.insert(u"said", said);
    return line;
}

QStringList statementWarnings(const Readiness &readiness)
{
    QStringList warnings;
    if (readiness.nobodyWrites)
        warnings << u"no server is writable now"_s;
    if (readiness.protection.commitsWait)
        warnings << u"commits wait, because no replica acknowledges them"_s;
    if (readiness.mayLose && readiness.whyMayLose != readiness.protection.why)
        warnings << (readiness.lossRule == u"semi-sync" ? u"semi-sync is off"_s : readiness.whyMayLose);
    for (const QString &warning : readiness.warnings) {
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
    QJsonArray summary{outcome.summary}, lines{statementLine(u"outcome", outcome.sentence)};
    const bool isReplacing = outcome.code == u"replacing"; // the servers say nothing about the next failover then
    const bool statesProtection = !isReplacing && !readiness.isMasterDown;
    if (statesProtection) {
        summary.prepend(isProtected ? u"Protected (%1)."_s.arg(toString(protection.policy)) : u"Not protected."_s);
        lines.prepend(statementLine(u"protection",
                                    isProtected ? u"The cluster is protected (%1)."_s.arg(toString(protection.policy))
                                                : u"The cluster is not protected: %1."_s.arg(protection.why)));
    }
    if (!isReplacing) {
        for (const GateVerdict &blocker : readiness.blockers)
            lines << blockerLine(blocker, statesProtection ? protection : Protection());
        for (const QString &warning : statementWarnings(readiness))
            lines << statementLine(u"warning", warning);
    }
    return {{u"level"_s, statementLevel(readiness, outcome)},
            {u"outcome"_s, outcome.code},
            {u"summary"_s, summary},
            {u"lines"_s, lines}};
}

} // namespace baton
