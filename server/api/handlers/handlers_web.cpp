// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/format/openapi.h"
#include "server/api/handlers/handlers.h"

#include <QDir>
#include <QFile>

namespace baton {

namespace {

HttpReply redirect(const QString &where, QList<std::pair<QByteArray, QByteArray>> fields = {})
{
    HttpReply reply = textReply(302, {});
    fields.append({"Location", where.toUtf8()});
    reply.fields = std::move(fields);
    return reply;
}

/// The page, or the file of it that the path names. Both are compiled in from resources/web.
HttpReply webFile(const ApiRequest &request, const QString &prefix)
{
    static const QHash<QString, QByteArray> kTypes{{QStringLiteral("html"), "text/html"},
                                                   {QStringLiteral("js"), "text/javascript"},
                                                   {QStringLiteral("css"), "text/css"},
                                                   {QStringLiteral("svg"), "image/svg+xml"}};
    static const QStringList kFiles = QDir(QStringLiteral(":/web")).entryList(QDir::Files);
    const bool isPage = !request.has("file");
    const QString name = isPage ? QStringLiteral("index.html") : request.value("file");
    QFile file(QStringLiteral(":/web/") + name);
    if (!kFiles.contains(name) || isPage != name.endsWith(u".html") || !file.open(QIODevice::ReadOnly))
        return textReply(404, "The web page has no such file. Reload the page.\n");
    QByteArray body = file.readAll();
    if (isPage)
        body.replace("@PREFIX@", prefix.toHtmlEscaped().toUtf8());
    return {200,
            kTypes.value(name.section(u'.', -1), "text/plain") + "; charset=utf-8",
            body,
            {{"Content-Security-Policy",
              "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
              "base-uri 'self'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'"},
             {"X-Content-Type-Options", "nosniff"},
             {"Referrer-Policy", "same-origin"},
             {"Cache-Control", "no-cache"}}};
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
    api.bind(OperationId::WebPage,
             atOnce([prefix = parts.prefix](const ApiRequest &request) { return webFile(request, prefix); }));
    api.bind(OperationId::AccessToken, later(parts, accessToken));
    api.bind(OperationId::OpenApi,
             atOnce([json = openApi(operations(), parts.prefix)](const ApiRequest &) { return jsonReply(json); }));
}

} // namespace baton
