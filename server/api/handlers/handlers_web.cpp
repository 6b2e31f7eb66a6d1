// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/format/openapi.h"
#include "server/api/handlers/handlers.h"

namespace baton {

namespace {

HttpReply redirect(const QString &where, QList<std::pair<QByteArray, QByteArray>> fields = {})
{
    HttpReply reply = textReply(302, {});
    fields.append({"Location", where.toUtf8()});
    reply.fields = std::move(fields);
    return reply;
}

HttpReply page(const QString &prefix)
{
    return {200,
            "text/html; charset=utf-8",
            QStringLiteral(
                "<!DOCTYPE html>\n<html lang=\"en\"><head><title>Baton</title></head><body><h1>Baton</h1>\n"
                "<p>There are no pages here. <code>baton-console</code> shows the topology on your desktop: give "
                "it this service's address. <code>baton -c topology</code> draws it in a terminal.</p>\n"
                "<p>Programs find the API in <a href=\"%1/api/openapi.json\">%1/api/openapi.json</a>.</p>\n"
                "</body></html>\n")
                .arg(prefix.toHtmlEscaped())
                .toUtf8(),
            {}};
}

/// Upstream answers errors of these routes with status 200.
HttpReply webError(const QString &message)
{
    return errorReply(message, 200);
}

void accessToken(const HandlerParts &parts, const ApiRequest &request, const Responder &responder)
{
    if (request.http.head.method == "HEAD") // HEAD must not use up the token
        return responder.answer(errorReply(QStringLiteral("Open this address with GET."), 405));
    const AccessOptions &access = parts.options.access;
    const QString open = request.query(QStringLiteral("publicToken"));
    if (access.method != AccessMethod::Token || !access.acquireToken)
        return responder.answer(
            webError(QStringLiteral("Access tokens are used with AuthenticationMethod token only.")));
    const bool plain =
        std::all_of(open.begin(), open.end(), [](QChar c) { return c.unicode() < 128 && c.isLetterOrNumber(); });
    if (open.isEmpty() || !plain) // it becomes part of a header
        return responder.answer(webError(QStringLiteral("publicToken is missing, or no token.")));
    parts.work.ask<QString>([acquire = access.acquireToken, open] { return acquire(open); },
                            [responder, open, prefix = parts.prefix, lifetime = access.tokenLifetime(),
                             secure = parts.options.tls.has_value()](const Result<QString> &secret) {
                                if (!secret)
                                    return responder.answer(webError(secret.error().message));
                                const QString cookie =
                                    QStringLiteral("access-token=%1:%2; Path=/; Max-Age=%3; HttpOnly; SameSite=Lax%4")
                                        .arg(open, secret.value())
                                        .arg(std::chrono::duration_cast<std::chrono::seconds>(lifetime).count())
                                        .arg(secure ? QStringLiteral("; Secure") : QString());
                                responder.answer(redirect(prefix + u'/', {{"Set-Cookie", cookie.toUtf8()}}));
                            });
}

} // namespace

void bindWebHandlers(Api &api, const HandlerParts &parts)
{
    api.bind(OperationId::WebRoot, atOnce([prefix = parts.prefix](const ApiRequest &) {
                 return redirect(prefix + QStringLiteral("/web/clusters"));
             }));
    api.bind(OperationId::WebPage, atOnce([prefix = parts.prefix](const ApiRequest &) { return page(prefix); }));
    api.bind(OperationId::AccessToken, later(parts, accessToken));
    api.bind(OperationId::OpenApi,
             atOnce([json = openApi(operations(), parts.prefix)](const ApiRequest &) { return jsonReply(json); }));
}

} // namespace baton
