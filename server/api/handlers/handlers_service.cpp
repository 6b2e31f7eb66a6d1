// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/handlers/handlers.h"
#include "server/ha/leadership.h"
#include "server/usecases/json/markjson.h"

#include <map>

namespace baton {

namespace {

/// As Go prints header names: a capital after each dash.
QByteArray canonical(QByteArray name)
{
    bool first = true;
    for (char &c : name) {
        if (first && c >= 'a' && c <= 'z')
            c = char(c - 'a' + 'A');
        first = c == '-';
    }
    return name;
}

HttpReply headers(const ApiRequest &request)
{
    std::map<QByteArray, QStringList> sorted;
    for (const RequestHead::Field &field : request.http.head.fields) {
        const bool secret =
            field.name == "authorization" || field.name == "cookie" || field.name == "proxy-authorization";
        if (field.name != "host")
            sorted[canonical(field.name)].append(secret ? QStringLiteral("***") : QString::fromUtf8(field.value));
    }
    JsonWriter out;
    out.beginObject();
    for (const auto &[name, values] : sorted) {
        out.name(name.constData());
        writeTexts(out, values);
    }
    out.endObject();
    return jsonReply(out.take());
}

HttpReply resolveCache(const HandlerParts &parts)
{
    JsonWriter out;
    out.beginObject();
    QList<HostnameResolver::Cached> cached = parts.ports.names->cache();
    std::sort(cached.begin(), cached.end(), [](const auto &a, const auto &b) { return a.host < b.host; });
    for (const HostnameResolver::Cached &entry : cached)
        writeCachedName(out, entry.host, entry.resolved, entry.expires);
    out.endObject();
    return okReply(QStringLiteral("Cache retrieved"), out.result());
}

/// Runs `act` on the backend and answers with `message`, or with its error.
void perform(const HandlerParts &parts, const Responder &responder, std::function<Status()> act, const QString &message)
{
    parts.work.ask<Done>(std::move(act), [responder, message](const Status &status) {
        responder.answer(status.ok() ? okReply(message) : errorReply(status.error()));
    });
}

void resetResolves(const HandlerParts &parts, const ApiRequest &, const Responder &responder)
{
    parts.ports.names->reset();
    perform(
        parts, responder, [records = parts.ports.records] { return records->clearResolves(); },
        QStringLiteral("Hostname cache cleared"));
}

void grabElection(const HandlerParts &parts, const ApiRequest &, const Responder &responder)
{
    perform(
        parts, responder, [leadership = parts.ports.leadership] { return leadership->grab(); },
        QStringLiteral("Node grabbed as leader"));
}

void reelect(const HandlerParts &parts, const ApiRequest &, const Responder &responder)
{
    perform(
        parts, responder, [leadership = parts.ports.leadership] { return leadership->reelect(); },
        QStringLiteral("Set re-elections"));
}

void reload(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    const QString extra = request.query(QStringLiteral("config"));
    parts.ports.reload->reload(extra, [responder, extra](const Result<QStringList> &files) {
        if (!files)
            return responder.answer(errorReply(files.error()));
        JsonWriter out;
        out.text(extra);
        responder.answer(okReply(QStringLiteral("Config reloaded"), out.result()));
    });
}

} // namespace

/// Endpoints that respond with an error. With ServeAgentsHttp, AgentService replaces the handler for agents.
static void bindRefusals(Api &api)
{
    const auto refuse = [&api](OperationId id, const QString &sentence) {
        api.bind(id, atOnce([sentence](const ApiRequest &) { return errorReply(sentence); }));
    };
    refuse(OperationId::ReloadClusterAlias,
           QStringLiteral("This is retired: cluster aliases are read every second. Use set-cluster-alias."));
    refuse(OperationId::Agents, QStringLiteral("Agents not served: set ServeAgentsHttp, and restart Baton."));
}

void bindServiceHandlers(Api &api, const HandlerParts &parts)
{
    bindRefusals(api);
    api.bind(OperationId::Headers, atOnce(headers));
    if (parts.ports.names)
        api.bind(OperationId::HostnameResolveCache,
                 atOnce([parts](const ApiRequest &) { return resolveCache(parts); }));
    if (parts.ports.reload)
        api.bind(OperationId::ReloadConfiguration, later(parts, reload));
    if (parts.ports.records && parts.ports.names)
        api.bind(OperationId::ResetHostnameResolveCache, later(parts, resetResolves));
    if (!parts.ports.leadership)
        return;
    api.bind(OperationId::GrabElection, later(parts, grabElection));
    api.bind(OperationId::Reelect, later(parts, reelect));
}

} // namespace baton
