// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/api.h"

#include "model/topology/fleetquestions.h"
#include "model/topology/instancekey.h"
#include "server/api/auth/sites.h"
#include "server/api/leaderproxy.h"
#include "server/api/reply.h"

#include <QUrl>

namespace baton {

QString ApiRequest::query(const QString &name) const
{
    QByteArray encoded = http.head.query;
    encoded.replace('+', "%20"); // as forms and curl --data-urlencode write a blank; orchestrator reads it so
    return QUrlQuery(QString::fromUtf8(encoded)).queryItemValue(name, QUrl::FullyDecoded);
}

Result<InstanceKey> ApiRequest::key(std::string_view hostName, std::string_view portName) const
{
    const QString host = value(hostName);
    const QString port = value(portName);
    bool isNumber = false;
    const int number = port.toInt(&isNumber);
    if (!isNumber || number < 1 || number > 65535)
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("Invalid port: %1. It must be a number from 1 to 65535.").arg(port)};
    InstanceKey key{host.trimmed(), number};
    if (!key.isValid())
        return Error{ErrorCode::InvalidArgument, QStringLiteral("Invalid host name: %1.").arg(host)};
    return fleet ? completedKey(*fleet, key) : Result<InstanceKey>(key);
}

std::optional<HttpReply> Api::refusal(const HttpRequest &request, const Operation &operation,
                                      const Caller &caller) const
{
    const QByteArray &method = request.head.method;
    if (operation.right == Right::Write) {
        if (method == "HEAD" || (method == "GET" && m_rules.requirePostForWrites)) {
            HttpReply reply = errorReply(QStringLiteral("This operation changes something; send it as POST."), 405);
            reply.fields = {{"Allow", m_rules.requirePostForWrites ? "POST" : "GET, POST"}};
            return reply;
        }
        if (isCrossSite(request.head))
            return errorReply(
                QStringLiteral(
                    "A page of another site may not change anything here. A proxy in front must pass on the Host that it was asked for."),
                403);
        // Another site's name may lead here (DNS rebinding), and then its pages can send such requests. They come without a user:
        // browsers keep a login for each host name.
        if (caller.user.isEmpty() && isUnderForeignName(request.head, m_rules.ownNames))
            return errorReply(
                QStringLiteral(
                    "This service is not called %1. If it is, set HTTPAdvertise to http://%1 (with its port) and restart "
                    "Baton, or send this without a browser.")
                    .arg(QString::fromLatin1(request.head.field("host"))),
                403);
        const QByteArray sent = QByteArray::fromPercentEncoding(request.head.path + '?' + request.head.query);
        if (QString::fromUtf8(sent).contains(QChar::ReplacementCharacter))
            return errorReply(QStringLiteral("The address holds text that is not UTF-8; nothing was changed."), 400);
        if (m_rules.readOnly)
            return errorReply(QStringLiteral("Unauthorized"));
    } else if (method == "POST") {
        return textReply(404, "404 page not found");
    }
    return std::nullopt;
}

struct Api::Asked {
    HttpRequest http;
    Router::Match match;
    Caller caller;
};

void Api::handle(const HttpRequest &request, const Responder &responder)
{
    m_guard.identify(request, [this, request, responder](std::variant<Caller, HttpReply> identified) {
        if (auto *stranger = std::get_if<HttpReply>(&identified))
            return responder.answer(std::move(*stranger));
        route(request, std::get<Caller>(std::move(identified)), responder);
    });
}

void Api::route(const HttpRequest &request, Caller caller, const Responder &responder)
{
    const QByteArray &method = request.head.method;
    auto match =
        method == "GET" || method == "HEAD" || method == "POST" ? m_router.match(request.head.path) : std::nullopt;
    if (!match)
        return responder.answer(textReply(404, "404 page not found"));
    const Operation &operation = *match->operation;
    const Asked asked{request, std::move(*match), std::move(caller)};
    if (auto reply = refusal(request, operation, asked.caller))
        return responder.answer(std::move(*reply));
    if (!m_proxy || operation.where == Where::Here)
        return authorize(asked, responder);
    // Handing out an access token needs no right to write, and must not happen twice either.
    const bool writes = operation.right == Right::Write || operation.id == OperationId::AccessToken;
    m_proxy->route(request, writes, responder, [this, asked, responder] { authorize(asked, responder); });
}

void Api::authorize(const Asked &asked, const Responder &responder)
{
    if (asked.match.operation->right == Right::Read)
        return serve(asked, responder);
    m_guard.mayWrite(asked.http, asked.caller, [this, asked, responder](const Result<bool> &may) {
        if (!may)
            responder.answer(errorReply(may.error()));
        else if (!may.value())
            responder.answer(errorReply(QStringLiteral("Unauthorized")));
        else
            serve(asked, responder);
    });
}

void Api::mayWrite(const ApiRequest &request, std::function<void(Result<bool>)> answer)
{
    if (m_rules.readOnly)
        return answer(false);
    m_guard.mayWrite(request.http, request.caller, std::move(answer));
}

void Api::serve(const Asked &asked, const Responder &responder) const
{
    const auto handler = m_handlers.find(asked.match.operation->id);
    if (handler == m_handlers.end() && asked.match.operation->packing != Packing::WebSocket) {
        return responder.answer(errorReply(QStringLiteral("%1 is not part of this service.")
                                               .arg(QString::fromUtf8(asked.match.operation->name.data()))));
    }
    if (handler == m_handlers.end()) { // the feed, asked without an upgrade
        HttpReply reply = textReply(426, "This is a WebSocket; connect to it as one.\n");
        reply.fields = {{"Upgrade", "websocket"}, {"Connection", "upgrade"}};
        return responder.answer(std::move(reply));
    }
    const OperationId id = asked.match.operation->id;
    const bool looksUp = id == OperationId::Discover || id == OperationId::AsyncDiscover || id == OperationId::Resolve;
    handler->second(ApiRequest{asked.http, asked.match, asked.caller, m_fleet && !looksUp ? m_fleet() : nullptr},
                    responder);
}

void Api::judgeUpgrade(const HttpRequest &request, const UpgradeVerdict &verdict)
{
    m_guard.identify(request, [this, head = request.head, verdict](std::variant<Caller, HttpReply> identified) {
        if (auto *stranger = std::get_if<HttpReply>(&identified))
            return verdict(std::move(*stranger));
        const auto match = m_router.match(head.path);
        if (!match || match->operation->packing != Packing::WebSocket)
            return verdict(textReply(404, "404 page not found"));
        // Browsers let any page open a WebSocket anywhere; what the feed tells is not for other sites.
        if (isCrossSite(head))
            return verdict(textReply(403, "A page of another site may not read this feed.\n"));
        verdict(std::nullopt);
    });
}

} // namespace baton
