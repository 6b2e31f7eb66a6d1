// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/api/edge/requesthead.h"

#include <QByteArray>
#include <QHostAddress>
#include <QList>
#include <QStringList>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

namespace baton {

/// The certificate that a client showed in its TLS handshake, which also proved that it holds the key.
struct ClientCertificate {
    QString subject;   ///< for people to read
    QStringList units; ///< its organizational units
    QString trouble;   ///< why it is not trusted; empty: signed by an authority, and valid
};

/// One whole request.
struct HttpRequest {
    RequestHead head;
    QByteArray body;
    QHostAddress peer;
    std::shared_ptr<const ClientCertificate> certificate; ///< the connection's; null when none was shown
};

/// One whole answer. Length, date and connection fields are added where it is sent.
struct HttpReply {
    int status = 200;
    QByteArray contentType;
    QByteArray body;
    QList<std::pair<QByteArray, QByteArray>> fields;
};

/// Takes the answer that refuses a WebSocket handshake, or nothing to accept it. Called once, in the main thread.
using UpgradeVerdict = std::function<void(std::optional<HttpReply>)>;

class HttpConnection;

/// The right to answer one request, once. Copyable and destructible in any thread; answer() belongs to the main thread
/// and does nothing when the client is gone.
class Responder
{
public:
    void answer(HttpReply reply) const;

private:
    friend class HttpConnection;
    struct Ticket {
        HttpConnection *connection = nullptr; ///< null once answered or the client is gone; main thread only
    };
    explicit Responder(std::shared_ptr<Ticket> ticket) : m_ticket(std::move(ticket)) {}
    std::shared_ptr<Ticket> m_ticket; // shared: copies of one right
};

} // namespace baton
