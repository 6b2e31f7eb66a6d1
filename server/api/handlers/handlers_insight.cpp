// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the console shows besides the feed: the audit, the past of a topology, curves, sessions, binary logs and settings.
#include "model/base/jsonarray.h"
#include "server/api/handlers/markhandling.h"
#include "server/config/keys/settingstext.h"
#include "server/ha/raftleadership.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <cmath>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

template<typename Json>
HttpReply compactReply(const Json &json)
{
    return jsonReply(QJsonDocument(json).toJson(QJsonDocument::Compact));
}

QJsonObject actJson(const AuditedAct &act)
{
    return {{u"at"_s, toIsoText(act.at)},
            {u"what"_s, act.what},
            {u"server"_s, act.server.isValid() ? act.server.toString() : QString()},
            {u"others"_s, QJsonArray::fromStringList(act.others)},
            {u"cluster"_s, act.clusterName},
            {u"text"_s, act.text},
            {u"by"_s, act.by},
            {u"from"_s, act.from},
            {u"outcome"_s, act.outcome}};
}

void answerAuditTrail(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    constexpr qsizetype kMost = 1000;
    answerFrom<AuditTrail>(
        parts, responder,
        [records = parts.ports.records, search = request.query(u"search"_s)] { return records->trail(search, kMost); },
        [](const AuditTrail &trail) {
            return compactReply(QJsonObject{{u"acts"_s, arrayOf(trail.acts, actJson)},
                                            {u"hasMarks"_s, trail.hasMarks},
                                            {u"isWhole"_s, trail.isWhole}});
        });
}

void answerTimeline(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto cluster = parts.clusters.byHint(request.value("clusterHint"));
    if (!cluster)
        return responder.answer(errorReply(cluster.error()));
    answerFrom<QList<TopologyChange>>(
        parts, responder, [records = parts.ports.records, cluster = *cluster] { return records->timeline(*cluster); },
        [](const QList<TopologyChange> &changes) {
            return compactReply(arrayOf(changes, [](const TopologyChange &change) { return toJson(change); }));
        });
}

Result<ServerPtr> watchedServer(const HandlerParts &parts, const ApiRequest &request)
{
    BATON_TRY(key, request.key());
    return parts.instances.byKey(key);
}

Result<QList<ServerPtr>> serversMeant(const HandlerParts &parts, const ApiRequest &request)
{
    if (request.has("clusterHint")) {
        BATON_TRY(cluster, parts.clusters.byHint(request.value("clusterHint")));
        return cluster->servers;
    }
    BATON_TRY(server, watchedServer(parts, request));
    return QList<ServerPtr>{server};
}

QJsonObject curveJson(const Curve &curve)
{
    const auto number = [](float value) {
        return std::isnan(value) ? QJsonValue() : QJsonValue(std::round(double(value) * 100) / 100);
    };
    return {{u"server"_s, curve.key.toString()},
            {u"lagSeconds"_s, arrayOf(curve.lagSeconds, number)},
            {u"answerMs"_s, arrayOf(curve.answerMs, number)}};
}

HttpReply curvesReply(const HandlerParts &parts, const ApiRequest &request)
{
    constexpr qsizetype kMost = 8;
    const Result<QList<ServerPtr>> servers = serversMeant(parts, request);
    if (!servers)
        return errorReply(servers.error());
    QList<InstanceKey> keys;
    for (const ServerPtr &server : *servers)
        keys << server->key();
    return compactReply(QJsonObject{{u"periodMs"_s, qint64(Curves::kPeriod / 1ms)},
                                    {u"servers"_s, keys.size()},
                                    {u"curves"_s, arrayOf(parts.ports.curves->of(keys, kMost), curveJson)}});
}

/// Answers with the list that `ask` gets from the server that the path names.
template<typename Item>
ApiHandler serverList(const HandlerParts &parts, Result<QList<Item>> (ServerQuestions::*ask)(const InstanceKey &),
                      QJsonObject (*jsonOf)(const Item &))
{
    return [=](const ApiRequest &request, const Responder &responder) {
        const Result<ServerPtr> server = watchedServer(parts, request);
        if (!server)
            return responder.answer(errorReply(server.error()));
        // Questions wait for each other, so a server that is known to hang is not asked.
        if (!(*server)->observation.valid())
            return responder.answer(errorReply(u"%1 does not respond."_s.arg((*server)->key().toString())));
        parts.slow.ask<QList<Item>>(
            [servers = parts.ports.servers, ask, key = (*server)->key()] { return (servers->*ask)(key); },
            [responder, jsonOf](const Result<QList<Item>> &list) {
                responder.answer(list ? compactReply(arrayOf(*list, jsonOf)) : errorReply(list.error()));
            });
    };
}

QJsonObject sessionJson(const ServerSession &session)
{
    constexpr qsizetype kLongest = 1000;
    return {{u"id"_s, session.id},           {u"user"_s, session.user},
            {u"host"_s, session.host},       {u"command"_s, session.command},
            {u"state"_s, session.state},     {u"statement"_s, session.statement.left(kLongest)},
            {u"seconds"_s, session.seconds}, {u"isServersOwn"_s, session.isServersOwn()}};
}

QJsonObject logJson(const BinaryLog &log)
{
    return {{u"name"_s, log.name}, {u"bytes"_s, log.bytes}};
}

/// The members of the raft group that do not respond to this node, or report that they are not healthy.
QJsonArray failedMembers(const RaftStatus &status)
{
    QJsonArray failed;
    for (const QString &name : status.members) {
        const auto member = std::find_if(status.answering.cbegin(), status.answering.cend(),
                                         [&name](const Greeting &one) { return one.name == name; });
        const bool reachable = member != status.answering.cend();
        if (!reachable || !member->isWell)
            failed << QJsonObject{{u"name"_s, name},
                                  {u"reachable"_s, reachable},
                                  {u"token"_s, reachable ? member->process.token : QString()}};
    }
    return failed;
}

QJsonObject settingJson(const SettingInForce &setting)
{
    return {{u"key"_s, setting.key},
            {u"value"_s, setting.value},
            {u"help"_s, setting.help},
            {u"isDefault"_s, setting.isDefault},
            {u"needsRestart"_s, setting.needsRestart},
            {u"whyUnused"_s, setting.whyUnused}};
}

void answerShadow(const HandlerParts &parts, Wall started, const Responder &responder)
{
    using Plans = QList<std::pair<Wall, Plan>>;
    const auto planJson = [](const std::pair<Wall, Plan> &one) {
        return QJsonObject{{u"at"_s, toIsoText(one.first)},
                           {u"refused"_s, one.second.stages.isEmpty()},
                           {u"plan"_s, toJson(one.second)}};
    };
    answerFrom<Plans>(
        parts, responder, [records = parts.ports.records] { return records->shadowPlans(); },
        [isShadow = parts.ports.policy.noop, started, planJson](const Plans &plans) {
            return compactReply(QJsonObject{
                {u"isShadow"_s, isShadow}, {u"since"_s, toIsoText(started)}, {u"plans"_s, arrayOf(plans, planJson)}});
        });
}

} // namespace

void bindInsightHandlers(Api &api, const HandlerParts &parts)
{
    api.bind(
        OperationId::Caller,
        [&api, &node = parts.node, raft = parts.ports.raft](const ApiRequest &request, const Responder &responder) {
            // The machine's own clock: the one that the nodes share would hide a node whose clock is wrong.
            QJsonObject here{{u"token"_s, node.node().token}, {u"timeMs"_s, QDateTime::currentMSecsSinceEpoch()}};
            if (raft)
                here.insert(u"failedMembers"_s, failedMembers(*raft->status()));
            api.mayWrite(request, [responder, user = request.user(), here](const Result<bool> &may) {
                responder.answer(
                    may ? compactReply(QJsonObject{{u"user"_s, user}, {u"mayWrite"_s, *may}, {u"node"_s, here}})
                        : errorReply(may.error()));
            });
        });
    if (parts.ports.records) {
        api.bind(OperationId::AuditTrail, later(parts, answerAuditTrail));
        api.bind(OperationId::Timeline, later(parts, answerTimeline));
        api.bind(OperationId::Shadow,
                 [parts, started = parts.ports.clock.wall()](const ApiRequest &, const Responder &responder) {
                     answerShadow(parts, started, responder);
                 });
    }
    if (parts.ports.servers) {
        api.bind(OperationId::ListSessions, serverList(parts, &ServerQuestions::sessions, sessionJson));
        api.bind(OperationId::ListBinaryLogs, serverList(parts, &ServerQuestions::binaryLogs, logJson));
    }
    if (parts.ports.curves)
        api.bind(OperationId::Curves,
                 atOnce([parts](const ApiRequest &request) { return curvesReply(parts, request); }));
    if (parts.ports.settings)
        api.bind(OperationId::ListSettings, atOnce([settings = parts.ports.settings](const ApiRequest &) {
                     return compactReply(arrayOf(settingsInForce(*settings), settingJson));
                 }));
}

} // namespace baton
