// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/edge/httpedge.h"

#include "server/api/edge/checkedsocket.h"
#include "server/api/edge/httpconnection.h"
#include "server/api/edge/socketfile.h"
#include "server/api/edge/tlsentrance.h"
#include "server/core/process.h"

#include <QDateTime>
#include <QLocale>
#include <QTcpSocket>
#include <QWebSocket>
#include <algorithm>
#include <fcntl.h>
#include <unistd.h>

namespace baton {

using namespace std::chrono_literals;
using std::chrono::steady_clock;

HttpEdge::HttpEdge(EdgeLimits limits, Handler handler, UpgradeJudge judge, Upgraded upgraded)
    : m_limits(limits)
    , m_spareFiles(std::min(limits.spareFiles, fileLimit() / 4))
    , m_handler(std::move(handler))
    , m_judge(std::move(judge))
    , m_upgraded(std::move(upgraded))
    , m_http([this](const QHttpServerRequest &request, QHttpServerResponder &&responder) {
        m_asking->handle(request, std::move(responder));
    })
    , m_listener(new Listener(&m_http, [this](qintptr descriptor) { accept(descriptor); }))
{
    connect(&m_http, &QAbstractHttpServer::newWebSocketConnection, this, &HttpEdge::handshaken);
    // When file descriptors run out, Qt stops accepting for good. Some may be free again soon.
    connect(m_listener, &QTcpServer::acceptError, this,
            [this] { QTimer::singleShot(200ms, m_listener, [this] { m_listener->resume(); }); });
    connect(&m_sweep, &QTimer::timeout, this, &HttpEdge::sweep);
    const auto shortest = std::min({limits.secureWithin, limits.headerWithin, limits.bodyWithin, limits.idleClose,
                                    limits.answerWithin, limits.sendProgressWithin});
    m_sweep.start(std::clamp<std::chrono::milliseconds>(shortest / 4, 10ms, 1000ms));
}

HttpEdge::~HttpEdge()
{
    m_stopping = true;
    if (!m_file.isEmpty())
        ::unlink(m_file.constData());
    const auto handshakes = std::exchange(m_handshakes, {});
    for (const Handshake &each : handshakes)
        delete each.socket;
    const auto entering = std::move(m_entering);
    const auto connections = std::move(m_connections);
}

Status HttpEdge::listen(const QHostAddress &address, quint16 port)
{
    m_listener->setListenBacklogSize(512);
    if (m_listener->listen(address, port)) {
        m_http.bind(m_listener);
        return Done{};
    }
    const QString place = address.protocol() == QAbstractSocket::IPv6Protocol
        ? QStringLiteral("[%1]:%2").arg(address.toString()).arg(port)
        : QStringLiteral("%1:%2").arg(address.toString()).arg(port);
    QString remedy;
    ErrorCode code = ErrorCode::InvalidArgument;
    switch (m_listener->serverError()) {
    case QAbstractSocket::AddressInUseError:
        code = ErrorCode::Conflict;
        remedy = QStringLiteral("another program listens there. Stop it, or set ListenAddress to another port");
        break;
    case QAbstractSocket::SocketAccessError:
        code = ErrorCode::Forbidden;
        remedy = QStringLiteral("ports below 1024 need privileges. Set ListenAddress to a higher port");
        break;
    case QAbstractSocket::SocketAddressNotAvailableError:
        remedy = QStringLiteral("this machine has no such address. Set ListenAddress to one that it has");
        break;
    default: remedy = m_listener->errorString(); break;
    }
    return Error{code, QStringLiteral("Cannot listen on %1: %2.").arg(place, remedy)};
}

Status HttpEdge::listenOnFile(const QString &path)
{
    BATON_TRY(descriptor, listenOnSocketFile(path));
    if (!m_listener->setSocketDescriptor(descriptor)) {
        ::close(descriptor);
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("Cannot listen on ListenSocket %1: %2").arg(path, m_listener->errorString())};
    }
    m_http.bind(m_listener);
    m_file = path.toLocal8Bit();
    return Done{};
}

void HttpEdge::secure(const QSslConfiguration &configuration, TurnedBack told)
{
    m_tls = configuration;
    m_turnedBack = std::move(told);
}

quint16 HttpEdge::port() const
{
    return m_file.isEmpty() ? m_listener->serverPort() : 0;
}

QHostAddress HttpEdge::address() const
{
    return m_listener->serverAddress();
}

void HttpEdge::stop()
{
    m_stopping = true;
    m_listener->close();
    if (!m_file.isEmpty())
        ::unlink(std::exchange(m_file, {}).constData());
    closeWaiting(connections());
}

const QByteArray &HttpEdge::date()
{
    const auto now =
        std::chrono::duration_cast<std::chrono::seconds>(std::chrono::system_clock::now().time_since_epoch());
    if (now != m_dateSecond || m_date.isEmpty()) {
        m_dateSecond = now;
        m_date = QLocale::c()
                     .toString(QDateTime::fromSecsSinceEpoch(now.count(), Qt::UTC),
                               QStringLiteral("ddd, dd MMM yyyy hh:mm:ss"))
                     .toLatin1()
            + " GMT";
    }
    return m_date;
}

/// Moves a descriptor to the lowest free number, if that is lower.
static qintptr lowered(qintptr descriptor)
{
    const int copy = ::fcntl(int(descriptor), F_DUPFD_CLOEXEC, 0);
    if (copy < 0)
        return descriptor;
    ::close(std::max(copy, int(descriptor)));
    return std::min(copy, int(descriptor));
}

void HttpEdge::accept(qintptr descriptor)
{
    const bool full = !mayTake(descriptor);
    // It takes the number of the connection that gave way. Left free, that number would let in one more client, up to the limit.
    if (isSpare(descriptor))
        descriptor = lowered(descriptor);
    auto socket = m_tls ? std::make_unique<QSslSocket>() : std::make_unique<QTcpSocket>();
    if (!socket->setSocketDescriptor(descriptor))
        return;
    if (!m_tls) {
        if (full)
            turnAway(socket.release());
        else
            admit(socket.release());
        return;
    }
    if (full) // a 503 would need a TLS handshake first, and the resources for it
        return;
    auto *tls = static_cast<QSslSocket *>(socket.release());
    tls->setSslConfiguration(*m_tls);
    auto entrance = std::make_unique<TlsEntrance>(*this, tls);
    TlsEntrance *key = entrance.get();
    m_entering.emplace(key, std::move(entrance));
}

HttpConnection &HttpEdge::admit(QTcpSocket *socket, std::shared_ptr<const ClientCertificate> certificate)
{
    auto connection = std::make_unique<HttpConnection>(*this, socket, std::move(certificate));
    HttpConnection &admitted = *connection;
    m_connections.emplace(&admitted, std::move(connection));
    return admitted;
}

void HttpEdge::enter(TlsEntrance *entrance, QTcpSocket *socket, std::shared_ptr<const ClientCertificate> certificate)
{
    forget(entrance);
    admit(socket, std::move(certificate)).begin();
}

void HttpEdge::refuseUnencrypted(TlsEntrance *entrance, QTcpSocket *socket)
{
    forget(entrance);
    admit(socket).refuse({400, "This port speaks HTTPS only: ask it with https:// instead of http://."});
}

void HttpEdge::turnedBack(TlsEntrance *entrance, const QHostAddress &peer, const QString &why)
{
    forget(entrance);
    if (!why.isEmpty())
        m_turnedBack(peer, why);
}

void HttpEdge::forget(TlsEntrance *entrance)
{
    const auto found = m_entering.find(entrance);
    found->second.release()->deleteLater(); // not at once: the entrance is the caller
    m_entering.erase(found);
}

CheckedSocket *HttpEdge::introduce(const QTcpSocket &client)
{
    auto *checked = new CheckedSocket(client); // deleted by Qt HTTP Server
    checked->setParent(&m_http);
    m_listener->give(checked);
    return checked;
}

void HttpEdge::show(HttpConnection &connection, CheckedSocket &checked, QByteArray request)
{
    m_asking = &connection;
    checked.show(std::move(request));
    m_asking = nullptr;
}

void HttpEdge::handOver(HttpConnection *connection, QTcpSocket *socket)
{
    forget(connection);
    socket->setParent(&m_http);
    if (m_stopping)
        return socket->deleteLater();
    m_handshakes.push_back({socket, steady_clock::now() + m_limits.headerWithin});
    connect(socket, &QObject::destroyed, this, [this, socket] {
        m_handshakes.remove_if([socket](const Handshake &each) { return each.socket == socket; });
    });
    m_listener->give(socket);
    Q_EMIT socket->readyRead(); // the handshake waits in it
}

void HttpEdge::handshaken()
{
    while (std::unique_ptr<QWebSocket> owned = m_http.nextPendingWebSocketConnection()) {
        owned->setParent(nullptr);
        // Clients of a Unix socket have no address to tell them apart. The first in the list is the right one: handshakes are
        // complete when they are handed over, so they end in their order.
        const auto its = std::find_if(m_handshakes.begin(), m_handshakes.end(), [&owned](const Handshake &each) {
            return each.socket->peerPort() == owned->peerPort() && each.socket->peerAddress() == owned->peerAddress();
        });
        if (its != m_handshakes.end()) {
            its->socket->setParent(owned.get()); // FeedSession finds it there; deleted with the WebSocket
            m_handshakes.erase(its);
        }
        if (!m_stopping)
            m_upgraded(std::move(owned));
    }
}

void HttpEdge::forget(HttpConnection *connection)
{
    const auto found = m_connections.find(connection);
    if (found == m_connections.end())
        return;
    found->second.release()->deleteLater(); // not at once: the connection may be the caller
    m_connections.erase(found);
}

void HttpEdge::sweep()
{
    const auto now = steady_clock::now();
    if (!m_connections.empty())
        closeWaiting(m_spareFiles - filesLeft());
    std::vector<HttpConnection *> all;
    all.reserve(m_connections.size());
    for (const auto &[connection, owner] : m_connections)
        all.push_back(connection);
    for (HttpConnection *connection : all) {
        if (m_connections.contains(connection))
            connection->checkTime(now);
    }
    std::vector<TlsEntrance *> entering;
    for (const auto &[entrance, owner] : m_entering)
        entering.push_back(entrance);
    for (TlsEntrance *entrance : entering) // checkTime() may remove the entrance from m_entering
        entrance->checkTime(now);
    std::vector<QTcpSocket *> failed;
    for (const Handshake &each : m_handshakes) {
        if (now > each.until || each.socket->state() == QAbstractSocket::UnconnectedState)
            failed.push_back(each.socket);
    }
    for (QTcpSocket *socket : failed)
        delete socket;
}

int HttpEdge::closeWaiting(int count)
{
    struct Waiting {
        steady_clock::time_point since;
        HttpConnection *connection;
        TlsEntrance *entrance;
    };
    std::vector<Waiting> all;
    all.reserve(m_connections.size() + m_entering.size());
    for (const auto &[connection, owner] : m_connections)
        all.push_back({connection->since(), connection, nullptr});
    for (const auto &[entrance, owner] : m_entering)
        all.push_back({entrance->since(), nullptr, entrance});
    const auto later = [](const Waiting &a, const Waiting &b) { return a.since > b.since; };
    std::make_heap(all.begin(), all.end(), later);
    int closed = 0;
    for (; closed < count && !all.empty(); all.pop_back()) {
        std::pop_heap(all.begin(), all.end(), later);
        const Waiting &longest = all.back();
        if (longest.entrance)
            longest.entrance->abort();
        else if (longest.connection->isWaiting())
            longest.connection->abort();
        else
            continue;
        ++closed;
    }
    return closed;
}

/// The system gives the lowest free descriptor, so a high one means that few are left.
bool HttpEdge::isSpare(qintptr descriptor) const
{
    return descriptor >= fileLimit() - m_spareFiles;
}

/// A first client is let in even when few files are left.
bool HttpEdge::mayTake(qintptr descriptor)
{
    const bool fewLeft = isSpare(descriptor);
    const bool isFull = connections() >= m_limits.maxConnections;
    return (!isFull && (!fewLeft || connections() == 0)) || closeWaiting(1) > 0;
}

void HttpEdge::turnAway(QTcpSocket *socket)
{
    socket->setParent(this);
    connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
    socket->write(refusalText({503, "Too many connections; try again later."}, date()));
    socket->disconnectFromHost();
    if (socket->state() == QAbstractSocket::UnconnectedState)
        socket->deleteLater();
}

} // namespace baton
