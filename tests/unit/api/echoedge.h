// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/api/edge/httpedge.h"

#include <QWebSocket>

namespace baton::test {

/// An edge whose handler echoes method, path and body, or keeps what asks for `/later`.
struct EchoEdge {
    explicit EchoEdge(EdgeLimits limits = {})
        : edge(
            limits, [this](const HttpRequest &r, const Responder &responder) { handle(r, responder); },
            [](const HttpRequest &r, const UpgradeVerdict &verdict) {
                if (r.head.path == "/feed")
                    return verdict(std::nullopt);
                verdict(HttpReply{403, "text/plain", "no", {}});
            },
            [this](std::unique_ptr<QWebSocket> socket) { sockets.push_back(std::move(socket)); })
    {
        const Status status = edge.listen(QHostAddress(QHostAddress::LocalHost), 0);
        if (!status.ok())
            qFatal("%s", qPrintable(status.error().message));
    }
    void handle(const HttpRequest &request, const Responder &responder)
    {
        ++requests;
        certificate = request.certificate;
        if (request.head.path.startsWith("/later"))
            kept.push_back(responder);
        else
            responder.answer(
                {200, "text/plain", request.head.method + ' ' + request.head.path + ' ' + request.body, {}});
    }

    int requests = 0;
    std::shared_ptr<const ClientCertificate> certificate; ///< of the last request
    std::vector<Responder> kept;
    std::vector<std::unique_ptr<QWebSocket>> sockets;
    HttpEdge edge;
};

} // namespace baton::test
