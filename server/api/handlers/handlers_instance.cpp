// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/base/clienttrouble.h"
#include "model/topology/fleetquestions.h"
#include "server/api/handlers/handlers.h"
#include "server/core/log.h"

namespace baton {

static HttpReply instance(const HandlerParts &parts, const ApiRequest &request)
{
    const auto key = request.key();
    if (!key)
        return errorReply(key.error());
    const auto found = parts.instances.byKey(key.value());
    return found ? jsonReply(parts.fragments.instance(found.value())) : errorReply(found.error());
}

static HttpReply instanceReplicas(const HandlerParts &parts, const ApiRequest &request)
{
    const auto key = request.key();
    if (!key)
        return errorReply(key.error());
    const auto found = parts.instances.replicasOf(key.value());
    return found ? jsonReply(parts.fragments.list(found.value())) : errorReply(found.error());
}

static void allInstances(const HandlerParts &parts, const ApiRequest &, const Responder &responder)
{
    parts.fleetText.ask([responder](const QByteArray &json) { responder.answer(jsonReply(json)); });
}

/// Adds the words by which Kubernetes operators recognize a server that is not there yet.
static Error withCause(Error error)
{
    constexpr int kUnknownHost = 2005;
    if (error.native == kUnknownHost || error.native == kHostGone || error.native == kHostSilent)
        error.message = error.message + QStringLiteral(" (no such host)");
    else if (error.code == ErrorCode::Timeout || error.message.contains(QStringLiteral("(%1)").arg(ETIMEDOUT)))
        error.message = error.message + QStringLiteral(" (i/o timeout)");
    return error;
}

static void discover(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto key = request.key();
    if (!key)
        return responder.answer(errorReply(key.error()));
    parts.discovering.discover(key.value(), [parts, responder](const Result<ServerPtr> &found) {
        if (!found)
            return responder.answer(errorReply(withCause(found.error())));
        const QString name = found.value()->key().toString();
        responder.answer(
            okReply(QStringLiteral("Instance discovered: %1").arg(name), parts.fragments.instance(found.value())));
    });
}

static HttpReply asyncDiscover(const HandlerParts &parts, const ApiRequest &request)
{
    const auto key = request.key();
    if (!key)
        return errorReply(key.error());
    parts.discovering.discover(key.value(), [name = key.value().toString()](const Result<ServerPtr> &found) {
        if (!found)
            logWarning(QStringLiteral("Discovery of %1: %2").arg(name, found.error().message));
    });
    return okReply(QStringLiteral("Asynchronous discovery initiated for Instance: %1").arg(key.value().toString()));
}

/// Scripts act on the results of orchestrator's search, so that one must not find more than it did.
static QList<ServerPtr> searchWidely(const FleetSnapshot &fleet, const QString &text)
{
    QList<ServerPtr> found;
    for (const ServerPtr &server : fleet.servers) {
        const Instance &one = server->instance;
        QStringList places{server->key().toString(), server->clusterName, one.alias,     one.suggestedClusterAlias,
                           one.version.text(),       one.versionComment,  one.dataCenter};
        for (auto tag = server->marks.tags.cbegin(); tag != server->marks.tags.cend(); ++tag)
            places << tag.key() + u'=' + tag.value();
        if (!places.filter(text, Qt::CaseInsensitive).isEmpty() || text == QString::number(one.serverId))
            found << server;
    }
    return inListOrder(found);
}

static HttpReply search(const HandlerParts &parts, const ApiRequest &request)
{
    const QString text =
        request.has("searchString") ? request.value("searchString") : request.query(QStringLiteral("s"));
    const auto find = request.query(QStringLiteral("wide")) == u"1" ? searchWidely : searchServers;
    return jsonReply(parts.fragments.list(find(*parts.fleet.fleet(), text.trimmed())));
}

static void refresh(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const auto key = request.key();
    if (!key)
        return responder.answer(errorReply(key.error()));
    parts.discovering.discover(key.value(), [responder](const Result<ServerPtr> &found) {
        if (!found)
            return responder.answer(errorReply(found.error()));
        JsonWriter out;
        write(out, found.value()->key());
        responder.answer(
            okReply(QStringLiteral("Instance refreshed: %1").arg(found.value()->key().toString()), out.result()));
    });
}

void bindInstanceHandlers(Api &api, const HandlerParts &parts)
{
    api.bind(OperationId::Instance, atOnce([parts](const ApiRequest &r) { return instance(parts, r); }));
    api.bind(OperationId::InstanceReplicas,
             atOnce([parts](const ApiRequest &r) { return instanceReplicas(parts, r); }));
    api.bind(OperationId::AllInstances, later(parts, allInstances));
    api.bind(OperationId::Problems, atOnce([parts](const ApiRequest &r) {
                 return jsonReply(parts.fragments.listOrNull(parts.instances.problems(r.value("clusterName"))));
             }));
    api.bind(OperationId::Discover,
             [parts](const ApiRequest &r, const Responder &responder) { discover(parts, r, responder); });
    api.bind(OperationId::Search, atOnce([parts](const ApiRequest &r) { return search(parts, r); }));
    api.bind(OperationId::Refresh, later(parts, refresh));
    api.bind(OperationId::AsyncDiscover, atOnce([parts](const ApiRequest &r) { return asyncDiscover(parts, r); }));
}

} // namespace baton
