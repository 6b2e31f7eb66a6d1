// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/edge/httpconnection.h"

#include "server/api/edge/checkedsocket.h"
#include "server/api/edge/compressor.h"
#include "server/api/edge/httpedge.h"
#include "server/api/edge/qthttpserver.h"

#include <QHttpServerRequest>
#include <sys/socket.h>

namespace baton {

using std::chrono::steady_clock;

void Responder::answer(HttpReply reply) const
{
    if (HttpConnection *connection = std::exchange(m_ticket->connection, nullptr))
        connection->answer(std::move(reply));
}

HttpConnection::HttpConnection(HttpEdge &edge, QTcpSocket *socket, std::shared_ptr<const ClientCertificate> certificate)
    : m_edge(edge)
    , m_socket(socket)
    , m_tls(qobject_cast<QSslSocket *>(socket))
    , m_certificate(std::move(certificate))
    , m_checked(edge.introduce(*socket))
{
    if (m_tls && !m_tls->isEncrypted())
        m_tls = nullptr;
    if (m_tls)
        connect(m_tls, &QSslSocket::encryptedBytesWritten, this, &HttpConnection::written);
    m_socket->setParent(this);
    m_socket->setReadBufferSize(edge.limits().maxHeaderBytes + (64 << 10));
    m_socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
    connect(m_socket, &QTcpSocket::readyRead, this, &HttpConnection::read);
    connect(m_socket, &QTcpSocket::bytesWritten, this, &HttpConnection::written);
    connect(m_socket, &QTcpSocket::disconnected, this, &HttpConnection::gone);
    enter(Phase::Idle);
    m_sendUntil = TimePoint::max();
}

HttpConnection::~HttpConnection()
{
    if (m_ticket)
        m_ticket->connection = nullptr;
    leave();
}

void HttpConnection::leave()
{
    m_responder.reset();
    if (CheckedSocket *checked = std::exchange(m_checked, nullptr))
        checked->leave();
}

void HttpConnection::enter(Phase phase)
{
    m_phase = phase;
    const EdgeLimits &limits = m_edge.limits();
    const TimePoint now = steady_clock::now();
    m_since = now;
    switch (phase) {
    case Phase::Idle: m_until = now + limits.idleClose; break;
    case Phase::Head: m_until = now + limits.headerWithin; break;
    case Phase::Body: m_until = now + limits.bodyWithin; break;
    case Phase::Answering: m_until = now + limits.answerWithin; break;
    case Phase::Lingering:
        m_until = now + std::min<std::chrono::milliseconds>(limits.headerWithin, std::chrono::seconds(2));
        break;
    case Phase::Gone:
        m_until = TimePoint::max();
        leave(); // now, because the edge and Qt HTTP Server may be gone when this object is deleted
        break;
    }
}

bool HttpConnection::isWaiting() const
{
    if (m_socket == nullptr || m_phase == Phase::Answering || m_phase == Phase::Gone || unsent() > 0)
        return false;
    char next = 0;
    const bool whole = m_phase == Phase::Idle && m_socket->bytesAvailable() > 0;
    return !whole && ::recv(int(m_socket->socketDescriptor()), &next, 1, MSG_PEEK | MSG_DONTWAIT) <= 0;
}

void HttpConnection::read()
{
    if (m_reading) // answered within dispatch(): the loop below goes on by itself
        return;
    m_reading = true;
    bool more = true;
    while (more && m_socket != nullptr) {
        switch (m_phase) {
        case Phase::Idle:
        case Phase::Head:
            more = m_socket->bytesAvailable() > 0 && unsent() <= m_edge.limits().maxUnsentBytes && readHead();
            break;
        case Phase::Body: more = readBody(); break;
        case Phase::Lingering:
            m_socket->skip(m_socket->bytesAvailable());
            more = false;
            break;
        case Phase::Answering:
        case Phase::Gone: more = false; break;
        }
    }
    m_reading = false;
}

bool HttpConnection::readHead()
{
    if (m_phase == Phase::Idle)
        enter(Phase::Head);
    const QByteArray bytes = m_socket->peek(m_edge.limits().maxHeaderBytes + 64);
    HeadParse parsed = parseHead(bytes, m_edge.limits());
    if (std::holds_alternative<NeedMore>(parsed))
        return false;
    if (const Refusal *refusal = std::get_if<Refusal>(&parsed)) {
        refuse(*refusal);
        return false;
    }
    m_head = std::get<RequestHead>(std::move(parsed));
    if (m_head->wantsWebSocket()) {
        upgrade();
        return false;
    }
    m_socket->skip(m_head->size);
    m_body.emplace(m_head->framing, m_head->contentLength, m_edge.limits().maxBodyBytes);
    enter(Phase::Body);
    if (m_head->expectsContinue && m_body->state() == BodyReader::State::More && m_socket->bytesAvailable() == 0)
        m_socket->write("HTTP/1.1 100 Continue\r\n\r\n");
    return true;
}

bool HttpConnection::readBody()
{
    while (m_body->state() == BodyReader::State::More && m_socket->bytesAvailable() > 0) {
        const QByteArray bytes = m_socket->peek(64 << 10);
        m_socket->skip(m_body->take(bytes));
    }
    if (m_body->state() == BodyReader::State::Refused) {
        refuse(m_body->refusal());
        return false;
    }
    if (m_body->state() == BodyReader::State::More)
        return false;
    dispatch();
    return true;
}

/// The request in the form that Qt HTTP Server gets: the body in one piece, without the fields that concern only the connection.
static QByteArray shown(const RequestHead &head, const QByteArray &body)
{
    static const QList<QByteArray> ours = {"connection", "content-length", "expect", "transfer-encoding", "upgrade"};
    QByteArray text;
    text.reserve(head.size + 64 + body.size());
    text.append(head.method).append(' ').append(head.path);
    if (!head.query.isNull())
        text.append('?').append(head.query);
    text.append(" HTTP/1.1\r\n");
    for (const RequestHead::Field &field : head.fields) {
        if (!ours.contains(field.name))
            text.append(field.name).append(": ").append(field.value).append("\r\n");
    }
    if (!body.isEmpty())
        text.append("content-length: ").append(QByteArray::number(body.size())).append("\r\n");
    return text.append("\r\n").append(body);
}

void HttpConnection::dispatch(std::optional<HttpReply> known)
{
    enter(Phase::Answering);
    m_reply = std::move(known);
    const QByteArray body = m_body ? m_body->body() : QByteArray();
    m_body.reset();
    m_showing = true;
    m_edge.show(*this, *m_checked, shown(*m_head, body));
    m_showing = false;
    if (!m_responder)
        refuse({400, "The request's address or headers cannot be read."});
    else if (m_reply)
        deliver(*std::exchange(m_reply, std::nullopt));
}

void HttpConnection::handle(const QHttpServerRequest &request, QHttpServerResponder &&responder)
{
    m_responder.emplace(std::move(responder));
    if (m_reply)
        return;
    m_ticket = std::make_shared<Responder::Ticket>();
    m_ticket->connection = this;
    // The head as it was checked: Qt's URL no longer tells how a path was encoded.
    m_edge.handle({*m_head, request.body(), request.remoteAddress(), m_certificate}, Responder(m_ticket));
}

void HttpConnection::upgrade()
{
    const Refusal bad = checkWebSocketHandshake(*m_head);
    if (bad.status != 0)
        return refuse(bad);
    enter(Phase::Answering);
    m_ticket = std::make_shared<Responder::Ticket>();
    m_ticket->connection = this;
    m_edge.judgeUpgrade({*m_head, {}, m_socket->peerAddress(), m_certificate},
                        [ticket = m_ticket](std::optional<HttpReply> refusal) {
                            if (HttpConnection *connection = std::exchange(ticket->connection, nullptr))
                                connection->concludeUpgrade(std::move(refusal));
                        });
}

void HttpConnection::concludeUpgrade(std::optional<HttpReply> refusal)
{
    m_ticket.reset();
    if (m_phase != Phase::Answering) // the client is gone
        return;
    if (refusal) {
        m_socket->skip(m_head->size);
        m_head->keepAlive = false;
        return dispatch(std::move(refusal));
    }
    // From here on Qt HTTP Server has the client's own socket, and reads the handshake from it.
    QTcpSocket *socket = std::exchange(m_socket, nullptr);
    socket->disconnect(this);
    socket->setParent(nullptr);
    socket->setReadBufferSize(0);
    enter(Phase::Gone);
    m_edge.handOver(this, socket);
}

/// Closing with unread input resets the connection and may destroy the answer on its way (RFC 9112 9.6): send the end,
/// read and drop what still comes, close when the client does or after a moment.
void HttpConnection::linger()
{
    enter(Phase::Lingering);
    written();
    m_socket->skip(m_socket->bytesAvailable());
}

void HttpConnection::written()
{
    if (m_socket == nullptr)
        return;
    const bool more = unsent() > 0;
    m_sendUntil = more ? steady_clock::now() + m_edge.limits().sendProgressWithin : TimePoint::max();
    if (m_phase == Phase::Lingering && !more)
        endSending();
    else if (m_phase == Phase::Idle || m_phase == Phase::Head)
        read();
}

/// QSslSocket cannot close its sending side alone, and a client that misses the end of TLS takes the answer for cut off. So after a
/// refusal, when more of the request may still arrive, the client gets the lingering time to close by itself.
void HttpConnection::endSending()
{
    if (m_tls == nullptr) {
        m_socket->flush();
        ::shutdown(int(m_socket->socketDescriptor()), SHUT_WR);
    } else if (
        !m_refused) { // queued, because the socket emits bytesWritten() while it still uses what disconnecting would free
        QMetaObject::invokeMethod(
            m_tls, [tls = m_tls] { tls->disconnectFromHost(); }, Qt::QueuedConnection);
    }
}

/// An encrypted socket has two queues: bytes still to be encrypted, and encrypted ones.
qint64 HttpConnection::unsent() const
{
    return m_socket->bytesToWrite() + (m_tls ? m_tls->encryptedBytesToWrite() : 0);
}

void HttpConnection::checkTime(TimePoint now)
{
    if (m_socket == nullptr)
        return;
    const bool sending = unsent() > 0;
    if (sending && now > m_sendUntil)
        return abort();
    if (now <= m_until || (sending && m_phase != Phase::Answering))
        return;
    switch (m_phase) {
    case Phase::Head: return refuse({408, "The request's headers did not arrive in time."});
    case Phase::Body: return refuse({408, "The request's body did not arrive in time."});
    case Phase::Answering:
        if (m_ticket)
            m_ticket->connection = nullptr;
        m_ticket.reset();
        return refuse({504, "The request timed out."});
    case Phase::Idle:
    case Phase::Lingering: return abort();
    case Phase::Gone: return;
    }
}

void HttpConnection::abort()
{
    if (m_socket != nullptr)
        m_socket->abort();
    gone();
}

void HttpConnection::gone()
{
    if (m_phase == Phase::Gone)
        return;
    enter(Phase::Gone);
    m_edge.forget(this);
}

using std::chrono::steady_clock;

void HttpConnection::answer(HttpReply reply)
{
    m_ticket.reset();
    if (m_phase != Phase::Answering || m_socket == nullptr)
        return;
    if (reply.body.size() < Compressor::kSmallest)
        return deliver(reply);
    reply.fields.emplaceBack("Vary", "Accept-Encoding"); // a cache must know it whichever form it sees first
    if (m_head->method == "HEAD" || !acceptsGzip(*m_head))
        return deliver(reply);
    pack(std::move(reply));
}

void HttpConnection::pack(HttpReply reply)
{
    m_ticket = std::make_shared<Responder::Ticket>();
    m_ticket->connection = this;
    const QByteArray body = reply.body;
    m_edge.compressor().pack(body, [ticket = m_ticket, reply = std::move(reply)](const QByteArray &packed) {
        HttpConnection *connection = std::exchange(ticket->connection, nullptr);
        if (connection == nullptr) // the client is gone
            return;
        HttpReply sent = reply;
        if (!packed.isEmpty()) {
            sent.body = packed;
            sent.fields.emplaceBack("Content-Encoding", "gzip");
        }
        connection->deliver(sent);
    });
}

void HttpConnection::deliver(const HttpReply &reply)
{
    m_ticket.reset();
    if (m_phase != Phase::Answering || m_socket == nullptr)
        return;
    if (m_showing) {
        m_reply = reply;
        return;
    }
    send(reply);
    if (m_phase == Phase::Idle)
        read();
}

void HttpConnection::send(const HttpReply &reply)
{
    const bool close = !m_head->keepAlive || m_edge.stopping();
    QtHttpServer::Fields fields{{"Date", m_edge.date()}};
    if (!reply.contentType.isEmpty())
        fields.emplaceBack("Content-Type", reply.contentType);
    fields += reply.fields;
    if (close)
        fields.emplaceBack("Connection", "close");
    else if (!m_head->http11)
        fields.emplaceBack("Connection", "keep-alive");
    constexpr qsizetype kLarge = 64 << 10; // a smaller body is sent together with its head
    if (reply.body.size() >= kLarge)
        m_checked->expect(reply.body);
    QtHttpServer::send(*m_responder, reply.status, fields, reply.body);
    m_responder.reset();
    QByteArray answer = m_checked->takeAnswer();
    const QByteArray body = m_checked->takeBody();
    if (m_head->method == "HEAD")
        answer.truncate(answer.indexOf("\r\n\r\n") + 4);
    m_socket->write(answer);
    if (!body.isEmpty() && m_head->method != "HEAD")
        m_socket->write(body);
    sent(close);
}

/// Writes to the client directly: Qt HTTP Server never saw this request, or waits for an answer that will not come.
void HttpConnection::refuse(const Refusal &refusal)
{
    const bool body = !(m_head && m_head->method == "HEAD");
    m_responder.reset();
    m_refused = true;
    m_socket->write(refusalText(refusal, m_edge.date(), body));
    sent(true);
}

void HttpConnection::sent(bool close)
{
    m_sendUntil = steady_clock::now() + m_edge.limits().sendProgressWithin;
    m_head.reset();
    if (close)
        linger();
    else
        enter(Phase::Idle);
}

} // namespace baton
