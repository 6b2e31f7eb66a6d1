// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/plan/plan.h"

#include "model/planning/plan/planwords.h"

#include <QCryptographicHash>
#include <algorithm>

namespace baton {

QString toString(StepKind kind)
{
    return wordFor(kStepKinds, kind);
}

QString toString(ReplicaFate fate)
{
    return wordFor(kReplicaFates, fate);
}

QString toString(MoveMethod method)
{
    return wordFor(kMoveMethods, method);
}

QList<InstanceKey> changedBy(const Plan &plan)
{
    QList<InstanceKey> servers = serversOf(plan);
    servers.removeIf([&plan](const InstanceKey &key) { return plan.stays.contains(key); });
    return servers;
}

InstanceKey donorOf(const Plan &plan, StepKind kind)
{
    for (const Stage &stage : plan.stages) {
        if (const auto step = std::ranges::find(stage.steps, kind, &Step::kind); step != stage.steps.end())
            return step->other;
    }
    return {};
}

QList<InstanceKey> serversOf(const Plan &plan)
{
    QList<InstanceKey> servers;
    for (const Stage &stage : plan.stages) {
        for (const Step &step : stage.steps) {
            for (const InstanceKey &key : {step.target, step.other}) {
                if (key.isValid() && !servers.contains(key))
                    servers.append(key);
            }
        }
    }
    return servers;
}

/// Whether the text of such a step matters to the person who confirms the plan.
static bool isSaidByText(StepKind kind)
{
    switch (kind) {
    case StepKind::ChangeGtidUse:
    case StepKind::EraseErrant:
    case StepKind::InjectEmpty:
    case StepKind::PurgeLogs:
    case StepKind::SetDelay:
    case StepKind::ChangeSemiSync:
    case StepKind::EndSession:
    case StepKind::EndStatement: return true;
    default: return false;
    }
}

QString Plan::hash() const
{
    // Words with a separator that occurs in none of them; a null and an empty text are the same word.
    QStringList words{QString::number(kVersion), kind, clusterName, QString::number(knownLoss)};
    const auto put = [&](const InstanceKey &key) { words << key.host << QString::number(key.port); };
    put(oldMaster);
    put(successor);
    if (unknownLoss && !unknownLoss->isEmpty())
        words << QStringLiteral("unknown-loss");
    for (const Stage &stage : stages) {
        // The point of no return matters to the person who confirms the plan. Whether a stage is a forecast does not.
        words << QStringLiteral("stage") << (stage.pointOfNoReturn ? QStringLiteral("!") : QString());
        for (const Step &step : stage.steps) {
            words << toString(step.kind) << step.hooks << wordFor(kOnFailures, step.onFailure);
            if (isSaidByText(step.kind))
                words << step.text;
            if (step.starts != Threads::Both)
                words << wordFor(kThreads, step.starts);
            put(step.target);
            put(step.other);
            if (step.by.isValid())
                put(step.by);
            if (step.channel)
                words << QStringLiteral("channel") << *step.channel;
        }
    }
    // No step names the master that a replica is taken from.
    for (const Move &move : successor.isValid() ? QList<Move>() : moves)
        put(move.from);
    // Sorted by key: the ranking changes with every transaction that one replica receives a moment before another.
    QList<ReplicaAccount> accounts = replicas;
    std::sort(accounts.begin(), accounts.end(),
              [](const ReplicaAccount &one, const ReplicaAccount &other) { return one.key < other.key; });
    for (const ReplicaAccount &replica : std::as_const(accounts)) {
        put(replica.key);
        words << toString(replica.fate);
    }
    const QByteArray decision = words.join(QChar(0x1f)).toUtf8();
    return QString::fromLatin1(QCryptographicHash::hash(decision, QCryptographicHash::Sha256).toHex());
}

Error cannotPlan(QStringView code, const QString &pattern, const Phrases &args)
{
    return {ErrorCode::Conflict, {pattern, args}, 0, {code, args}};
}

void Plan::warn(const Error &refusal)
{
    warnings << refusal.message;
    warningReasons.insert(refusal.message, refusal.reason);
}

void Plan::warn(QStringView code, const QString &pattern, const Phrases &args)
{
    warn(cannotPlan(code, pattern, args));
}

void Plan::warnOfEach(QStringView code, const Phrases &texts)
{
    for (const Phrase &text : texts)
        warn(code, QStringLiteral("%1"), {text});
}

} // namespace baton
