// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/state/knownplan.h"

#include "model/topology/instancekey.h"

#include <QJsonArray>
#include <algorithm>

namespace baton {

namespace {

qint64 asMs(const QJsonValue &microseconds)
{
    return qRound64(double(microseconds.toInteger()) / 1000);
}

QString plannedKey(const QJsonValue &json)
{
    const InstanceKey key{json[u"host"].toString(), json[u"port"].toInt()};
    return key.isValid() ? key.toString() : QString();
}

PlannedStage readStage(const QJsonValue &json)
{
    PlannedStage stage{json[u"pointOfNoReturn"].toBool(), json[u"forecast"].toBool(), {}};
    for (const QJsonValue &step : json[u"steps"].toArray()) {
        stage.steps << PlannedStep{step[u"id"].toInt(),
                                   step[u"kind"].toString(),
                                   plannedKey(step[u"target"]),
                                   plannedKey(step[u"other"]),
                                   phraseIn(step, QStringLiteral("why")),
                                   asMs(step[u"budgetMicroseconds"])};
    }
    return stage;
}

QList<PlannedCandidate> readCandidates(const QJsonValue &json)
{
    const QString successor = plannedKey(json[u"successor"]);
    QList<PlannedCandidate> candidates;
    if (successor.isEmpty())
        return candidates;
    for (const QJsonValue &replica : json[u"replicas"].toArray()) {
        const QString key = plannedKey(replica[u"key"]);
        candidates << PlannedCandidate{key, replica[u"rank"].toInt(), phraseIn(replica, QStringLiteral("why")),
                                       key == successor};
    }
    std::stable_sort(candidates.begin(), candidates.end(),
                     [](const PlannedCandidate &one, const PlannedCandidate &other) {
                         return std::pair(one.rank == 0, one.rank) < std::pair(other.rank == 0, other.rank);
                     });
    return candidates;
}

} // namespace

QList<PlannedStep> KnownPlan::steps() const
{
    QList<PlannedStep> all;
    for (const PlannedStage &stage : stages)
        all << stage.steps;
    return all;
}

QVariant textForQml(const Phrase &phrase)
{
    QJsonObject message;
    insertPhrase(message, QStringLiteral("text"), phrase);
    return message.size() > 1 ? QVariant(message.toVariantMap()) : QVariant(phrase);
}

KnownPlan readPlan(const QJsonValue &json)
{
    KnownPlan plan;
    plan.cluster = json[u"clusterName"].toString();
    plan.summary = phraseIn(json, QStringLiteral("summary"));
    plan.hash = json[u"hash"].toString();
    plan.command = json[u"command"].toString();
    plan.verb = json[u"order"][u"command"].toString();
    plan.serverKey = plannedKey(json[u"order"][u"server"]);
    plan.otherKey = plannedKey(json[u"order"][u"destination"]);
    plan.isSwitch = json[u"kind"].toString() == u"change" && !plannedKey(json[u"successor"]).isEmpty();
    plan.method = json[u"method"].toString();
    for (const QJsonValue &other : json[u"otherMethods"].toArray())
        plan.otherMethods << OtherMethod{other[u"method"].toString(), phraseIn(other, QStringLiteral("why"))};
    if (json[u"outageMicroseconds"].isDouble())
        plan.outageMs = asMs(json[u"outageMicroseconds"]);
    plan.candidates = readCandidates(json);
    plan.oldMaster = plannedKey(json[u"failed"]);
    if (json[u"unknownLoss"].isString())
        plan.unknownLoss = phraseIn(json, QStringLiteral("unknownLoss"));
    plan.knownLoss = json[u"knownLoss"].toInteger();
    plan.warnings = phrasesIn(json, QStringLiteral("warnings"));
    plan.afterwards = json[u"afterwards"];
    plan.danger = json[u"danger"];
    plan.moves = !json[u"moves"].toArray().isEmpty();
    for (const QJsonValue &stage : json[u"stages"].toArray())
        plan.stages << readStage(stage);
    return plan;
}

} // namespace baton
