// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/feed/feedsession.h"

#include <QSslSocket>
#include <QUrlQuery>
#include <QWebSocket>
#include <algorithm>

namespace baton {

using std::chrono::steady_clock;

FeedSession::FeedSession(std::unique_ptr<QWebSocket> socket, const FeedLimits &limits)
    : m_socket(std::move(socket))
    , m_tls(m_socket->findChild<QSslSocket *>(QString(), Qt::FindDirectChildrenOnly))
    , m_limits(limits)
    , m_allowance(limits.maxUnsentBytes)
    , m_heard(steady_clock::now())
{
    m_socket->setMaxAllowedIncomingMessageSize(64 << 10); // readers send nothing long
    m_socket->setMaxAllowedIncomingFrameSize(64 << 10);
    connect(m_socket.get(), &QWebSocket::disconnected, this, [this] { m_gone = true; });
    connect(m_socket.get(), &QWebSocket::pong, this, [this] { m_heard = steady_clock::now(); });
    connect(m_socket.get(), &QWebSocket::textMessageReceived, this, [this] { m_heard = steady_clock::now(); });
    connect(m_socket.get(), &QWebSocket::bytesWritten, this, &FeedSession::written);
    if (m_tls)
        connect(m_tls.data(), &QSslSocket::encryptedBytesWritten, this, &FeedSession::written);
}

/// Qt's WebSocket does not count bytes that are encrypted already, and most bytes wait as such.
qint64 FeedSession::unsent() const
{
    return m_socket->bytesToWrite() + (m_tls ? m_tls->encryptedBytesToWrite() : 0);
}

void FeedSession::written()
{
    m_allowance = std::clamp(unsent() + m_limits.maxUnsentBytes, m_limits.maxUnsentBytes, m_allowance);
}

FeedSession::~FeedSession()
{
    m_socket->disconnect(this);
    m_socket->abort();
}

QString FeedSession::query(const QString &name) const
{
    return QUrlQuery(m_socket->requestUrl()).queryItemValue(name, QUrl::FullyDecoded);
}

void FeedSession::send(const QString &text)
{
    if (m_gone || m_closing != steady_clock::time_point{})
        return;
    if (unsent() > m_allowance)
        return close(1013, QStringLiteral("too slow: connect again with ?since= of the last change received"));
    m_socket->sendTextMessage(text);
}

void FeedSession::sendSnapshot(const QString &text)
{
    if (m_gone || m_closing != steady_clock::time_point{})
        return;
    m_socket->sendTextMessage(text);
    m_allowance = unsent() + m_limits.maxUnsentBytes;
}

void FeedSession::close(int code, const QString &reason)
{
    if (m_gone || m_closing != steady_clock::time_point{})
        return;
    m_closing = steady_clock::now();
    m_socket->close(QWebSocketProtocol::CloseCode(code), reason);
}

void FeedSession::heartbeat()
{
    const auto now = steady_clock::now();
    const bool lingers = m_closing != steady_clock::time_point{} && now - m_closing > std::chrono::seconds(10);
    if (lingers || now - m_heard > m_limits.pongWithin) {
        m_socket->abort();
        m_gone = true;
    } else if (!m_gone && m_closing == steady_clock::time_point{}) {
        m_socket->ping();
    }
}

} // namespace baton
