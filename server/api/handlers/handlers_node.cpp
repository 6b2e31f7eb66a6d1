// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/healthjson.h"
#include "server/api/handlers/handlers.h"
#include "server/ha/raftleadership.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace baton {

using namespace Qt::StringLiterals;

static HealthStatus healthOf(const NodeFacts &node)
{
    HealthStatus health;
    health.healthy = node.healthy;
    health.failed = !node.healthy;
    health.hostname = node.hostname;
    health.token = node.token;
    health.isActiveNode = node.isLeader;
    health.activeNode.hostname = node.activeHostname;
    health.activeNode.token = node.activeToken;
    health.activeNode.firstSeenActive = node.activeFirstSeen;
    health.activeNode.lastSeenActive = node.activeLastSeen;
    for (const NodeFacts::Peer &peer : node.available) {
        health.availableNodes.append(NodeHealth{
            peer.hostname, peer.token, peer.version, peer.firstSeenActive, peer.lastSeenActive, {}, {}, peer.backend});
    }
    return health;
}

static void addRaft(HealthStatus &health, const RaftLeadership &raft)
{
    const auto status = raft.status();
    health.raftLeader = status->leader;
    health.isRaftLeader = status->isLeader();
    health.raftLeaderUri = status->leaderUrl;
    health.raftAdvertise = status->name;
    for (const Greeting &member : status->answering) {
        if (status->isLeader() && member.isWell)
            health.raftHealthyMembers << member.name;
    }
}

static HttpReply health(const HandlerParts &parts)
{
    const NodeFacts node = parts.node.node();
    HealthStatus status = healthOf(node);
    if (parts.ports.raft)
        addRaft(status, *parts.ports.raft);
    const QByteArray details = toJson(status, parts.context().timeForm);
    if (node.healthy && !node.noQuorum.isEmpty())
        return okReply(QStringLiteral("Application node is healthy, but has no raft quorum: %1").arg(node.noQuorum),
                       details);
    if (node.healthy)
        return okReply(QStringLiteral("Application node is healthy"), details);
    return errorReply(QStringLiteral("Application node is unhealthy: %1").arg(node.why), 500, details);
}

static HttpReply leaderCheck(const HandlerParts &parts, const ApiRequest &request)
{
    if (parts.node.node().isLeader)
        return jsonReply("\"OK\"");
    bool isNumber = false;
    const int asked = request.value("errorStatusCode").toInt(&isNumber);
    return jsonReply("\"Not leader\"", isNumber && asked >= 200 && asked <= 999 ? asked : 404);
}

/// `ok`, or 503 with the reason.
static HttpReply probeReply(const QString &trouble)
{
    return trouble.isEmpty() ? textReply(200, "ok\n") : textReply(503, trouble.toUtf8() + '\n');
}

static QString whyNotReady(const NodeFacts &node)
{
    if (!node.healthy)
        return QStringLiteral("unhealthy: %1").arg(node.why);
    return node.noQuorum.isEmpty() ? QString() : QStringLiteral("no raft quorum: %1").arg(node.noQuorum);
}

static HttpReply publishedMasters(const PublishingState &state)
{
    QStringList names = state.entries.keys() + state.doubts.keys();
    names.sort();
    names.removeDuplicates();
    QJsonArray masters, destinations;
    for (const QString &name : std::as_const(names)) {
        const PublishedMaster entry = state.entries.value(name);
        const QJsonObject key{{u"host"_s, entry.master.host}, {u"port"_s, entry.master.port}};
        QJsonObject master{{u"name"_s, name},
                           {u"master"_s, entry.master.isValid() ? QJsonValue(key) : QJsonValue()},
                           {u"generation"_s, entry.generation},
                           {u"doubt"_s, state.doubts.value(name)}};
        QJsonArray readers;
        for (const InstanceKey &reader : entry.readers)
            readers << QJsonObject{{u"host"_s, reader.host}, {u"port"_s, reader.port}};
        if (!readers.isEmpty())
            master.insert(u"readers", readers);
        QJsonObject routes;
        for (const DestinationState &one : state.destinations) {
            if (one.troubleByName.contains(name))
                routes.insert(one.name, one.troubleByName.value(name));
        }
        master.insert(u"routes", routes);
        masters << master;
    }
    for (const DestinationState &one : state.destinations)
        destinations << QJsonObject{{u"name"_s, one.name}, {u"pending"_s, one.pending}, {u"trouble"_s, one.trouble}};
    const QJsonObject both{{u"masters"_s, masters}, {u"destinations"_s, destinations}};
    return jsonReply(QJsonDocument(both).toJson(QJsonDocument::Compact));
}

static HttpReply readerCheck(const HandlerParts &parts, const ApiRequest &request)
{
    const Result<InstanceKey> server = request.key();
    if (!server)
        return errorReply(server.error());
    const std::optional<bool> isReader =
        parts.ports.isReader ? parts.ports.isReader(request.value("clusterAlias"), *server) : std::nullopt;
    if (!isReader)
        return probeReply(u"this node knows no readers of that cluster; check the alias and PublishReaders"_s);
    return probeReply(*isReader ? QString() : u"not a reader"_s);
}

void bindNodeHandlers(Api &api, const HandlerParts &parts)
{
    for (const OperationId id : {OperationId::Ping, OperationId::LbCheck})
        api.bind(id, atOnce([](const ApiRequest &) { return jsonReply("\"OK\""); }));
    for (const OperationId id : {OperationId::LeaderCheck, OperationId::RoutedLeaderCheck})
        api.bind(id, atOnce([parts](const ApiRequest &r) { return leaderCheck(parts, r); }));
    api.bind(OperationId::Health, atOnce([parts](const ApiRequest &) { return health(parts); }));
    api.bind(OperationId::HealthLive, atOnce([](const ApiRequest &) { return probeReply({}); }));
    api.bind(OperationId::HealthReady,
             atOnce([parts](const ApiRequest &) { return probeReply(whyNotReady(parts.node.node())); }));
    api.bind(OperationId::HealthLeader, atOnce([parts](const ApiRequest &) {
                 return probeReply(parts.node.node().isLeader ? QString() : u"not the leader"_s);
             }));
    api.bind(OperationId::ReaderCheck, atOnce([parts](const ApiRequest &r) { return readerCheck(parts, r); }));
    api.bind(OperationId::ListPublishedMasters, atOnce([view = parts.ports.publishing](const ApiRequest &) {
                 return publishedMasters(view ? view->publishing() : PublishingState());
             }));
}

} // namespace baton
