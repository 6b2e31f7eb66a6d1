// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/base/jsonarray.h"
#include "model/base/phrasejson.h"
#include "model/planning/plan/plan.h"
#include "model/planning/plan/planwords.h"

#include <QJsonArray>

namespace baton {

namespace {

Error badPlan(const QString &why)
{
    return {ErrorCode::InvalidArgument, QStringLiteral("not a plan of this version: %1").arg(why)};
}

/// Host and port apart: their joined text cannot be taken apart for every IPv6 address. No server is `null`.
QJsonValue keyJson(const InstanceKey &key)
{
    if (key.host.isEmpty())
        return QJsonValue::Null;
    return QJsonObject{{QStringLiteral("host"), key.host}, {QStringLiteral("port"), key.port}};
}

InstanceKey keyFrom(const QJsonValue &json)
{
    const QJsonObject object = json.toObject();
    const QString host = object.value(u"host").toString();
    return host.isEmpty() ? InstanceKey{} : InstanceKey{host, object.value(u"port").toInt()};
}

QJsonObject stepJson(const Step &step)
{
    QJsonObject json{
        {QStringLiteral("id"), step.id},
        {QStringLiteral("kind"), toString(step.kind)},
        {QStringLiteral("target"), keyJson(step.target)},
        {QStringLiteral("other"), keyJson(step.other)},
        {QStringLiteral("hooks"), step.hooks},
        {QStringLiteral("text"), step.text},
        {QStringLiteral("budgetMicroseconds"), qint64(step.budget.count())},
        {QStringLiteral("onFailure"), wordFor(kOnFailures, step.onFailure)},
    };
    insertPhrase(json, QStringLiteral("why"), step.why);
    if (step.starts != Threads::Both)
        json.insert(QStringLiteral("starts"), wordFor(kThreads, step.starts));
    if (step.by.isValid())
        json.insert(QStringLiteral("by"), keyJson(step.by));
    if (step.channel)
        json.insert(QStringLiteral("channel"), *step.channel);
    return json;
}

QJsonObject stageJson(const Stage &stage)
{
    return {
        {QStringLiteral("title"), stage.title},
        {QStringLiteral("pointOfNoReturn"), stage.pointOfNoReturn},
        {QStringLiteral("forecast"), stage.forecast},
        {QStringLiteral("steps"), arrayOf(stage.steps, stepJson)},
    };
}

QJsonObject replicaJson(const ReplicaAccount &replica)
{
    QJsonObject json{
        {QStringLiteral("key"), keyJson(replica.key)},
        {QStringLiteral("fate"), toString(replica.fate)},
        {QStringLiteral("rank"), replica.rank},
        {QStringLiteral("missing"), replica.missing},
    };
    insertPhrase(json, QStringLiteral("why"), replica.why);
    return json;
}

Result<Step> stepFrom(const QJsonObject &json)
{
    const std::optional<StepKind> kind = valueFor(kStepKinds, json.value(u"kind").toString());
    const std::optional<OnFailure> onFailure = valueFor(kOnFailures, json.value(u"onFailure").toString());
    if (!kind)
        return badPlan(QStringLiteral("unknown step \"%1\"").arg(json.value(u"kind").toString()));
    if (!onFailure)
        return badPlan(QStringLiteral("unknown onFailure \"%1\"").arg(json.value(u"onFailure").toString()));
    Step step;
    step.id = json.value(u"id").toInt();
    step.kind = *kind;
    step.target = keyFrom(json.value(u"target"));
    step.other = keyFrom(json.value(u"other"));
    step.hooks = json.value(u"hooks").toString();
    step.text = json.value(u"text").toString();
    step.why = phraseIn(json, QStringLiteral("why"));
    step.budget = Duration(json.value(u"budgetMicroseconds").toInteger());
    step.onFailure = *onFailure;
    step.starts = valueFor(kThreads, json.value(u"starts").toString()).value_or(Threads::Both);
    step.by = keyFrom(json.value(u"by"));
    if (json.contains(u"channel"))
        step.channel = json.value(u"channel").toString();
    return step;
}

Result<Stage> stageFrom(const QJsonObject &json)
{
    Stage stage;
    stage.title = json.value(u"title").toString();
    stage.pointOfNoReturn = json.value(u"pointOfNoReturn").toBool();
    stage.forecast = json.value(u"forecast").toBool();
    for (const QJsonValue item : json.value(u"steps").toArray()) {
        BATON_TRY(step, stepFrom(item.toObject()));
        stage.steps << step;
    }
    return stage;
}

Result<ReplicaAccount> replicaFrom(const QJsonObject &json)
{
    const std::optional<ReplicaFate> fate = valueFor(kReplicaFates, json.value(u"fate").toString());
    if (!fate)
        return badPlan(QStringLiteral("unknown fate \"%1\"").arg(json.value(u"fate").toString()));
    return ReplicaAccount{keyFrom(json.value(u"key")), *fate, json.value(u"rank").toInt(),
                          phraseIn(json, QStringLiteral("why")), json.value(u"missing").toInteger()};
}

/// The fields that only plans for a ChangeOrder have.
void addOrder(QJsonObject &json, const Plan &plan)
{
    if (!plan.isByHand())
        return;
    json.insert(QStringLiteral("order"), toJson(plan.order));
    json.insert(QStringLiteral("command"), plan.order.toString());
    json.insert(QStringLiteral("moves"), arrayOf(plan.moves, [](const Move &move) {
                    return QJsonObject{{QStringLiteral("server"), keyJson(move.server)},
                                       {QStringLiteral("from"), keyJson(move.from)},
                                       {QStringLiteral("to"), keyJson(move.to)}};
                }));
    json.insert(QStringLiteral("method"), toString(plan.method));
    json.insert(QStringLiteral("otherMethods"), arrayOf(plan.otherMethods, [](const MethodNotChosen &other) {
                    QJsonObject one{{QStringLiteral("method"), toString(other.method)}};
                    insertPhrase(one, QStringLiteral("why"), other.why);
                    return one;
                }));
    json.insert(QStringLiteral("stays"), arrayOf(plan.stays, keyJson));
    if (plan.outage)
        json.insert(QStringLiteral("outageMicroseconds"), qint64(plan.outage->count()));
}

void readOrder(const QJsonObject &json, Plan &plan)
{
    plan.order = changeOrderFrom(json.value(u"order").toObject());
    for (const QJsonValue item : json.value(u"moves").toArray())
        plan.moves << Move{keyFrom(item[u"server"]), keyFrom(item[u"from"]), keyFrom(item[u"to"])};
    plan.method = valueFor(kMoveMethods, json.value(u"method").toString()).value_or(MoveMethod::None);
    for (const QJsonValue item : json.value(u"otherMethods").toArray()) {
        plan.otherMethods << MethodNotChosen{
            valueFor(kMoveMethods, item[u"method"].toString()).value_or(MoveMethod::None),
            phraseIn(item, QStringLiteral("why"))};
    }
    for (const QJsonValue item : json.value(u"stays").toArray())
        plan.stays << keyFrom(item);
    if (json.contains(u"outageMicroseconds"))
        plan.outage = Duration(json.value(u"outageMicroseconds").toInteger());
}

} // namespace

QJsonObject toJson(const Plan &plan)
{
    QJsonObject json{
        {QStringLiteral("version"), Plan::kVersion},
        {QStringLiteral("kind"), plan.kind},
        {QStringLiteral("clusterName"), plan.clusterName},
        {QStringLiteral("failed"), keyJson(plan.oldMaster)},
        {QStringLiteral("successor"), keyJson(plan.successor)},
        {QStringLiteral("stages"), arrayOf(plan.stages, stageJson)},
        {QStringLiteral("replicas"), arrayOf(plan.replicas, replicaJson)},
        {QStringLiteral("knownLoss"), plan.knownLoss},
        {QStringLiteral("hash"), plan.hash()},
    };
    insertPhrase(json, QStringLiteral("summary"), plan.summary);
    insertPhrases(json, QStringLiteral("warnings"), plan.warnings);
    addOrder(json, plan);
    if (plan.unknownLoss)
        insertPhrase(json, QStringLiteral("unknownLoss"), *plan.unknownLoss);
    if (!plan.peers.isEmpty())
        json.insert(QStringLiteral("peers"), arrayOf(plan.peers, [](const Peer &peer) {
                        return QJsonObject{{QStringLiteral("key"), keyJson(peer.key)},
                                           {QStringLiteral("writableReplica"), peer.wasWritableReplica}};
                    }));
    if (!plan.managedMasters.isEmpty())
        json.insert(QStringLiteral("managedMasters"), arrayOf(plan.managedMasters, keyJson));
    if (!plan.masterChange.isEmpty())
        json.insert(QStringLiteral("masterChange"), plan.masterChange);
    if (!plan.clusterId.isEmpty()) {
        json.insert(QStringLiteral("clusterId"), plan.clusterId);
        json.insert(QStringLiteral("epoch"), plan.epoch);
    }
    if (!plan.clusterAlias.isEmpty())
        json.insert(QStringLiteral("clusterAlias"), plan.clusterAlias);
    if (!plan.successorAlias.isEmpty())
        json.insert(QStringLiteral("successorAlias"), plan.successorAlias);
    if (!plan.clusterDomain.isEmpty())
        json.insert(QStringLiteral("clusterDomain"), plan.clusterDomain);
    if (!plan.formerClusterNames.isEmpty())
        json.insert(QStringLiteral("formerClusterNames"), QJsonArray::fromStringList(plan.formerClusterNames));
    return json;
}

Result<Plan> planFromJson(const QJsonObject &json)
{
    if (json.value(u"version").toInt() != Plan::kVersion)
        return badPlan(
            QStringLiteral("version %1, expected %2").arg(json.value(u"version").toInt()).arg(Plan::kVersion));
    Plan plan;
    plan.kind = json.value(u"kind").toString();
    plan.clusterName = json.value(u"clusterName").toString();
    plan.clusterId = json.value(u"clusterId").toString();
    plan.epoch = json.value(u"epoch").toInteger();
    plan.clusterAlias = json.value(u"clusterAlias").toString();
    plan.clusterDomain = json.value(u"clusterDomain").toString();
    for (const QJsonValue name : json.value(u"formerClusterNames").toArray())
        plan.formerClusterNames << name.toString();
    plan.oldMaster = keyFrom(json.value(u"failed"));
    plan.successor = keyFrom(json.value(u"successor"));
    plan.successorAlias = json.value(u"successorAlias").toString();
    plan.summary = phraseIn(json, QStringLiteral("summary"));
    plan.knownLoss = json.value(u"knownLoss").toInteger();
    if (json.value(u"unknownLoss").isString())
        plan.unknownLoss = phraseIn(json, QStringLiteral("unknownLoss"));
    readOrder(json, plan);
    for (const QJsonValue item : json.value(u"managedMasters").toArray())
        plan.managedMasters << keyFrom(item);
    plan.masterChange = json.value(u"masterChange").toObject();
    for (const QJsonValue item : json.value(u"peers").toArray())
        plan.peers << Peer{keyFrom(item[u"key"]), item[u"writableReplica"].toBool()};
    for (const QJsonValue item : json.value(u"stages").toArray()) {
        BATON_TRY(stage, stageFrom(item.toObject()));
        plan.stages << stage;
    }
    for (const QJsonValue item : json.value(u"replicas").toArray()) {
        BATON_TRY(replica, replicaFrom(item.toObject()));
        plan.replicas << replica;
    }
    plan.warnings = phrasesIn(json, QStringLiteral("warnings"));
    return plan;
}

} // namespace baton
