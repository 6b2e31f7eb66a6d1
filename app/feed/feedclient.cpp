// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/feed/feedclient.h"

#include <QNetworkRequest>
#include <QRegularExpression>
#include <QUrlQuery>
#include <QWebSocket>

namespace baton {

using namespace ui;

QByteArray basicAuthorization(const FeedTarget &target)
{
    return "Basic " + QStringLiteral("%1:%2").arg(target.user, target.password).toUtf8().toBase64();
}

FeedClient::FeedClient(FeedTarget target, Taker take, std::function<QString()> resumeFrom, FeedTiming timing)
    : m_target(std::move(target))
    , m_take(std::move(take))
    , m_resumeFrom(std::move(resumeFrom))
    , m_timing(timing)
{
    m_retry.setSingleShot(true);
    m_silence.setSingleShot(true);
    m_ping.setInterval(m_timing.pingEvery);
    connect(&m_retry, &QTimer::timeout, this, [this] { open(true); });
    connect(&m_ping, &QTimer::timeout, this, [this] {
        if (m_socket)
            m_socket->ping();
    });
    connect(&m_silence, &QTimer::timeout, this, [this] {
        const QString what = m_opened
            ? QStringLiteral("no heartbeat for %1 ms").arg(m_timing.silentFor.count())
            : QStringLiteral("no connection within %1 ms").arg(m_timing.connectWithin.count());
        fail(SessionError::Timeout, what);
    });
}

FeedClient::~FeedClient()
{
    close();
}

void FeedClient::start()
{
    m_failures = 0;
    open(true);
}

void FeedClient::retryNow()
{
    if (!m_socket)
        start();
}

void FeedClient::close()
{
    m_ping.stop();
    m_silence.stop();
    m_retry.stop();
    m_opened = false;
    if (!m_socket)
        return;
    m_socket->disconnect(this);
    m_socket->abort();
    m_socket.release()->deleteLater(); // the caller may be a slot of this socket
}

void FeedClient::open(bool resume)
{
    close();
    m_socket = std::make_unique<QWebSocket>();
    connect(m_socket.get(), &QWebSocket::connected, this, [this] {
        m_opened = true;
        m_ping.start();
        m_silence.start(m_timing.silentFor);
    });
    connect(m_socket.get(), &QWebSocket::textMessageReceived, this, &FeedClient::read);
    connect(m_socket.get(), &QWebSocket::pong, this, [this] {
        m_silence.start(m_timing.silentFor);
        Q_EMIT heard();
    });
    connect(m_socket.get(), &QWebSocket::stateChanged, this, [this](QAbstractSocket::SocketState state) {
        if (state == QAbstractSocket::UnconnectedState)
            ended();
    });
    QUrl url = m_target.url;
    QUrlQuery query{{QStringLiteral("summary"), QStringLiteral("1")}};
    if (const QString since = resume ? m_resumeFrom() : QString(); !since.isEmpty())
        query.addQueryItem(QStringLiteral("since"), since);
    url.setQuery(query);
    QNetworkRequest request(url);
    if (!m_target.user.isEmpty())
        request.setRawHeader("Authorization", basicAuthorization(m_target));
    m_silence.start(m_timing.connectWithin);
    m_socket->open(request);
}

void FeedClient::read(const QString &message)
{
    m_silence.start(m_timing.silentFor);
    Q_EMIT heard();
    const Applied applied = m_take(message.toUtf8());
    switch (applied.reading) {
    case Reading::Gap: open(false); return;
    case Reading::Unsupported:
        m_failures = 0;
        fail(SessionError::Protocol, applied.why);
        return;
    case Reading::Malformed: qWarning("feed: %s", qPrintable(applied.why)); break;
    case Reading::Greeted: return;
    case Reading::Applied:
    case Reading::Ignored: break;
    }
    m_failures = 0;
    Q_EMIT live();
}

SessionError::Value FeedClient::causeOfEnd() const
{
    static const QRegularExpression kStatus(QStringLiteral("status code: (\\d{3})"));
    if (m_opened) {
        switch (int(m_socket->closeCode())) {
        case QWebSocketProtocol::CloseCodeGoingAway: return SessionError::Stopped;
        case QWebSocketProtocol::CloseCodeProtocolError: // Qt turns 1013, which it does not know, into this code
        case 1013: return SessionError::TooMany;
        default: return SessionError::Lost;
        }
    }
    // Unlike Qt 6.4, Qt 6.8 does not name status 401 by its number.
    static const QRegularExpression kLogin(QStringLiteral("WWW-Authenticate|requires authentication"));
    if (m_socket->errorString().contains(kLogin))
        return SessionError::NotAuthorized;
    const QString status = kStatus.match(m_socket->errorString()).captured(1);
    if (!status.isEmpty())
        return status == u"401" ? SessionError::NotAuthorized
            : status == u"403"  ? SessionError::Forbidden
            : status == u"503"  ? SessionError::TooMany
                                : SessionError::NotBaton;
    switch (m_socket->error()) {
    case QAbstractSocket::HostNotFoundError: return SessionError::HostUnknown;
    case QAbstractSocket::SslHandshakeFailedError:
    case QAbstractSocket::SslInternalError:
    case QAbstractSocket::SslInvalidUserDataError: return SessionError::Tls;
    case QAbstractSocket::SocketTimeoutError: return SessionError::Timeout;
    case QAbstractSocket::ConnectionRefusedError:
    case QAbstractSocket::NetworkError: return SessionError::Refused;
    default: return SessionError::NotBaton; // the port accepted the connection and does not speak the protocol
    }
}

void FeedClient::ended()
{
    const SessionError::Value cause = causeOfEnd();
    const QString reason = m_socket->closeReason();
    static const QRegularExpression kQtFunction(QStringLiteral("^Q\\w+::\\w+:? *"));
    const QString error = m_socket->errorString()
                              .remove(kQtFunction)
                              .replace(QStringLiteral("Unhandled http status code:"), QStringLiteral("HTTP"));
    fail(cause, m_opened && !reason.isEmpty() ? reason : error);
}

static bool isFinal(SessionError::Value error)
{
    return error == SessionError::NotAuthorized || error == SessionError::Forbidden || error == SessionError::NotBaton
        || error == SessionError::Tls || error == SessionError::Protocol;
}

void FeedClient::fail(SessionError::Value error, const QString &detail)
{
    close();
    // A service that answered before may be restarting, while another program has its port for a moment.
    const bool final = isFinal(error) && m_resumeFrom().isEmpty();
    std::chrono::milliseconds wait = m_timing.firstRetry * (1 << std::min(m_failures++, 10));
    wait = std::min(wait, m_timing.longestRetry);
    if (!final)
        m_retry.start(wait);
    Q_EMIT lost(error, detail, final ? -1 : int(wait.count()));
}

} // namespace baton
