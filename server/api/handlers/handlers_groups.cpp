// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/handlers/markhandling.h"

namespace baton {

using Handling = void (*)(const HandlerParts &, const ApiRequest &, const Responder &);

/// The tag that is meant: the query's, else the path's.
static QString tagText(const ApiRequest &request)
{
    const QString asked = request.query(QStringLiteral("tag"));
    if (!asked.isEmpty() || !request.has("tagName"))
        return asked;
    return request.has("tagValue") ? request.value("tagName") + u'=' + request.value("tagValue")
                                   : request.value("tagName");
}

static void tagged(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto query = TagQuery::parse(tagText(request));
    if (!query)
        return responder.answer(errorReply(query.error()));
    answerFrom<QList<InstanceKey>>(
        parts, responder, [&book = parts.marking.book(), query = *query] { return book.tagged(query); },
        [](const QList<InstanceKey> &keys) { return jsonReply(toJson(keys)); });
}

static void tags(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto key = serverNamed(parts, request);
    if (!key)
        return responder.answer(errorReply(key.error()));
    answerFrom<Tags>(
        parts, responder, [&book = parts.marking.book(), key = *key] { return book.tags(key); },
        [](const Tags &found) { return jsonReply(tagsToJson(found)); });
}

static void tagValue(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto key = serverNamed(parts, request);
    const auto tag = Tag::parse(tagText(request));
    if (!key || !tag)
        return responder.answer(errorReply(key ? tag.error() : key.error()));
    answerFrom<std::optional<QString>>(
        parts, responder,
        [&book = parts.marking.book(), key = *key, name = tag->name] { return book.tagValue(key, name); },
        [key = *key, name = tag->name](const std::optional<QString> &value) {
            return value ? jsonReply(toJson(*value))
                         : errorReply(QStringLiteral("tag %1 not found for %2").arg(name, key.toString()));
        });
}

static void putTag(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto tag = Tag::parse(tagText(request));
    if (!tag)
        return responder.answer(errorReply(tag.error()));
    decideAbout(parts, request, responder, QStringLiteral("%1 tagged").arg(tag->toString()),
                [&marking = parts.marking, by = decider(request), tag = *tag](const InstanceKey &key) {
                    return marking.putTag(by, key, tag);
                });
}

static HttpReply untagged(const QList<InstanceKey> &keys)
{
    return okReply(QStringLiteral("%1 instances untagged").arg(keys.size()), toJson(keys));
}

static void untag(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto key = serverNamed(parts, request);
    const auto tag = Tag::parse(tagText(request));
    if (!key || !tag)
        return responder.answer(errorReply(key ? tag.error() : key.error()));
    answerFrom<QList<InstanceKey>>(
        parts, responder,
        [&marking = parts.marking, by = decider(request), key = *key, tag = *tag] {
            return marking.untag(by, key, tag);
        },
        untagged);
}

static void untagAll(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto tag = Tag::parse(tagText(request));
    if (!tag)
        return responder.answer(errorReply(tag.error()));
    answerFrom<QList<InstanceKey>>(
        parts, responder,
        [&marking = parts.marking, by = decider(request), tag = *tag] { return marking.untagAll(by, tag); }, untagged);
}

static void submitPool(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const QString pool = request.value("pool");
    answerFrom<QList<InstanceKey>>(
        parts, responder,
        [&marking = parts.marking, by = decider(request), pool, fleet = parts.fleet.fleet(),
         members = request.query(QStringLiteral("instances"))] {
            return marking.submitPool(by, pool, members, *fleet);
        },
        [pool](const QList<InstanceKey> &members) {
            return okReply(QStringLiteral("Pool %1 has %2 members").arg(pool).arg(members.size()), toJson(pool));
        });
}

static void pools(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const QString name = clusterNameOf(parts, request.value("clusterName"));
    answerFrom<QList<PooledServer>>(
        parts, responder,
        [&book = parts.marking.book(), name, fleet = parts.fleet.fleet(), pool = request.value("pool")] {
            return book.pooled(*fleet, name, pool);
        },
        [name](const QList<PooledServer> &members) {
            return okReply(QStringLiteral("Pools of cluster %1").arg(name), poolsToJson(members));
        });
}

static void reachablePooled(const HandlerParts &parts, const ApiRequest &request, const Responder &responder,
                            std::function<HttpReply(const QList<ServerPtr> &)> reply)
{
    answerFrom<QList<ServerPtr>>(
        parts, responder,
        [&book = parts.marking.book(), name = clusterNameOf(parts, request.value("clusterName")),
         fleet = parts.fleet.fleet(),
         pool = request.value("pool")] { return book.reachablePooled(*fleet, name, pool); },
        std::move(reply));
}

static void heuristicPool(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    reachablePooled(parts, request, responder, [parts](const QList<ServerPtr> &servers) {
        return okReply(QStringLiteral("%1 reachable instances in pools").arg(servers.size()),
                       parts.fragments.list(servers));
    });
}

static void heuristicPoolLag(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    reachablePooled(parts, request, responder, [](const QList<ServerPtr> &servers) {
        if (servers.isEmpty())
            return errorReply(QStringLiteral("No reachable instance of this cluster is in such a pool."));
        qint64 lag = 0;
        for (const ServerPtr &server : servers)
            lag = std::max(lag, server->instance.lagSeconds.value_or(0));
        return okReply(QStringLiteral("Largest lag of %1 instances").arg(servers.size()), QByteArray::number(lag));
    });
}

static HttpReply submittedReply(const QList<KeyValue> &pairs)
{
    const QString message = QStringLiteral("Submitted %1 key-value pairs").arg(pairs.size());
    if (pairs.isEmpty())
        return okReply(message);
    return okReply(message, jsonList(pairs, [](JsonWriter &out, const KeyValue &pair) { write(out, pair); }));
}

static void submitMasters(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    QList<ClusterPtr> clusters = parts.clusters.all();
    if (request.has("clusterHint")) {
        const auto cluster = parts.clusters.byHint(request.value("clusterHint"));
        if (!cluster)
            return responder.answer(errorReply(cluster.error()));
        clusters = {cluster.value()};
    }
    parts.slow.ask<QList<KeyValue>>(
        [&marking = parts.marking, by = decider(request), clusters] { return marking.submitMasters(by, clusters); },
        [responder](const Result<QList<KeyValue>> &pairs) {
            responder.answer(pairs.ok() ? submittedReply(*pairs) : errorReply(pairs.error()));
        });
}

void bindGroupMarkHandlers(Api &api, const HandlerParts &parts)
{
    static constexpr std::pair<OperationId, Handling> kHandlings[] = {
        {OperationId::Tagged, tagged},
        {OperationId::InstanceTags, tags},
        {OperationId::TagValue, tagValue},
        {OperationId::TagInstance, putTag},
        {OperationId::Untag, untag},
        {OperationId::UntagAll, untagAll},
        {OperationId::SubmitPoolInstances, submitPool},
        {OperationId::ClusterPoolInstances, pools},
        {OperationId::HeuristicClusterPoolInstances, heuristicPool},
        {OperationId::HeuristicClusterPoolLag, heuristicPoolLag},
        {OperationId::SubmitMastersToKvStores, submitMasters},
    };
    for (const auto &[id, handling] : kHandlings)
        api.bind(id,
                 [parts, handling = handling](const ApiRequest &r, const Responder &to) { handling(parts, r, to); });
}

} // namespace baton
