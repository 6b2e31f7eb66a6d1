// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/api/edge/bodyreader.h"
#include "server/api/edge/http.h"

#include <QHttpServerResponder>
#include <QObject>
#include <QSslSocket>
#include <chrono>
#include <memory>
#include <optional>

namespace baton {

class CheckedSocket;
class HttpEdge;

/// One client's connection: reads a request, checks it, shows it to Qt HTTP Server, writes the answer, reads the next (answers
/// therefore keep the order of pipelined requests). Deleted by the edge when the client is gone.
class HttpConnection final : public QObject
{
    Q_OBJECT

public:
    using TimePoint = std::chrono::steady_clock::time_point;

    /// An encrypted socket must have finished its TLS handshake.
    HttpConnection(HttpEdge &edge, QTcpSocket *socket, std::shared_ptr<const ClientCertificate> certificate = {});
    ~HttpConnection() override;

    /// Reads what arrived before this object existed.
    void begin() { read(); }
    /// Called when Qt HTTP Server has read the request that it was shown.
    void handle(const QHttpServerRequest &request, QHttpServerResponder &&responder);
    void answer(HttpReply reply);
    /// Enforces the time limits; called every so often.
    void checkTime(TimePoint now);
    /// Answers and closes without having read a request.
    void refuse(const Refusal &refusal);
    /// Whether it waits for its client, between two requests or within one, and nothing unread has arrived.
    bool isWaiting() const;
    TimePoint since() const { return m_since; } ///< when the current phase began
    void abort();

private:
    enum class Phase { Idle, Head, Body, Answering, Lingering, Gone };

    void read();
    bool readHead();
    bool readBody();
    void upgrade();
    void concludeUpgrade(std::optional<HttpReply> refusal);
    void dispatch(std::optional<HttpReply> known = {});
    void pack(HttpReply reply);
    void deliver(const HttpReply &reply);
    void send(const HttpReply &reply);
    void sent(bool close);
    void linger();
    void written();
    void endSending();
    void leave();
    qint64 unsent() const;
    void gone();
    void enter(Phase phase);

    HttpEdge &m_edge;
    QTcpSocket *m_socket; // owned as child until handed to a WebSocket
    QSslSocket *m_tls;    ///< m_socket when it is encrypted, else null
    const std::shared_ptr<const ClientCertificate> m_certificate;
    CheckedSocket *m_checked;                        ///< what Qt HTTP Server sees; null when it has left
    std::optional<QHttpServerResponder> m_responder; ///< while an answer is due; must not outlive m_checked
    Phase m_phase = Phase::Idle;
    TimePoint m_since;
    TimePoint m_until;     ///< when the phase is over
    TimePoint m_sendUntil; ///< when unsent bytes must have moved
    std::optional<RequestHead> m_head;
    std::optional<BodyReader> m_body;
    std::shared_ptr<Responder::Ticket> m_ticket;
    std::optional<HttpReply> m_reply; ///< given while Qt HTTP Server still reads the request
    bool m_showing = false;           ///< Qt HTTP Server is reading the request
    bool m_reading = false;
    bool m_refused = false; ///< the request was refused, so more of it may still arrive
};

} // namespace baton
