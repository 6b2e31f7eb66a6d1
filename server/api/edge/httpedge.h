// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "server/api/edge/compressor.h"
#include "server/api/edge/http.h"
#include "server/api/edge/qthttpserver.h"

#include <QHostAddress>
#include <QObject>
#include <QSslConfiguration>
#include <QTcpServer>
#include <QTimer>
#include <chrono>
#include <functional>
#include <list>
#include <memory>
#include <optional>
#include <unordered_map>

class QTcpSocket;
class QWebSocket;

namespace baton {

class CheckedSocket;
class HttpConnection;
class TlsEntrance;

/// Stands in front of Qt HTTP Server (resources/docs/developers/adr/0001-http-edge.md says why): accepts connections, enforces EdgeLimits, and
/// passes on only whole, checked requests and authorised WebSocket handshakes. Lives in the main thread.
class HttpEdge final : public QObject
{
    Q_OBJECT

public:
    /// Called once per request; answer now or later.
    using Handler = std::function<void(const HttpRequest &, const Responder &)>;
    /// Called once per WebSocket handshake; decide now or later.
    using UpgradeJudge = std::function<void(const HttpRequest &, const UpgradeVerdict &)>;
    using Upgraded = std::function<void(std::unique_ptr<QWebSocket>)>;
    /// Called for each client whose TLS handshake failed, with the reason.
    using TurnedBack = std::function<void(const QHostAddress &, const QString &)>;

    HttpEdge(EdgeLimits limits, Handler handler, UpgradeJudge judge, Upgraded upgraded);
    ~HttpEdge() override;

    /// The error names the address, what is wrong and what to do.
    Status listen(const QHostAddress &address, quint16 port);
    /// A Unix socket at `path`; one that a dead process left behind is replaced. Readable for owner and group.
    Status listenOnFile(const QString &path);
    /// New connections are encrypted from now on; those that are open stay as they are.
    void secure(const QSslConfiguration &configuration, TurnedBack told);
    quint16 port() const;
    QHostAddress address() const;
    /// Accepts nothing new, closes idle connections; the others close after their answer.
    void stop();
    /// Including those whose TLS handshake is not finished.
    int connections() const { return int(m_connections.size() + m_entering.size()); }

    // For TlsEntrance and HttpConnection.
    void enter(TlsEntrance *entrance, QTcpSocket *socket, std::shared_ptr<const ClientCertificate> certificate);
    void refuseUnencrypted(TlsEntrance *entrance, QTcpSocket *socket);
    void turnedBack(TlsEntrance *entrance, const QHostAddress &peer, const QString &why);
    const EdgeLimits &limits() const { return m_limits; }
    bool stopping() const { return m_stopping; }
    const QByteArray &date();
    Compressor &compressor() { return m_compressor; }
    /// The socket that stands for this client towards Qt HTTP Server.
    CheckedSocket *introduce(const QTcpSocket &client);
    /// Passes a request to Qt HTTP Server, which then calls the connection's handle(), unless it cannot read the request.
    void show(HttpConnection &connection, CheckedSocket &checked, QByteArray request);
    void handle(const HttpRequest &request, const Responder &responder) { m_handler(request, responder); }
    void judgeUpgrade(const HttpRequest &request, const UpgradeVerdict &verdict) { m_judge(request, verdict); }
    void handOver(HttpConnection *connection, QTcpSocket *socket);
    void forget(HttpConnection *connection);

private:
    class Listener;
    struct Handshake {
        QTcpSocket *socket;
        std::chrono::steady_clock::time_point until;
    };
    void accept(qintptr descriptor);
    HttpConnection &admit(QTcpSocket *socket, std::shared_ptr<const ClientCertificate> certificate = {});
    void forget(TlsEntrance *entrance);
    void turnAway(QTcpSocket *socket);
    /// Closes at most `count` connections that wait for their clients, the longest wait first; returns how many.
    int closeWaiting(int count);
    bool isSpare(qintptr descriptor) const;
    bool mayTake(qintptr descriptor);
    void handshaken();
    void sweep();

    const EdgeLimits m_limits;
    const int m_spareFiles;
    const Handler m_handler;
    const UpgradeJudge m_judge;
    const Upgraded m_upgraded;
    Compressor m_compressor;
    HttpConnection *m_asking = nullptr; ///< the connection whose request Qt HTTP Server is reading
    QtHttpServer m_http;
    Listener *m_listener; ///< owned by m_http
    QByteArray m_file;    ///< the socket's path, removed when listening ends
    std::optional<QSslConfiguration> m_tls;
    TurnedBack m_turnedBack;
    std::unordered_map<TlsEntrance *, std::unique_ptr<TlsEntrance>> m_entering;
    std::unordered_map<HttpConnection *, std::unique_ptr<HttpConnection>> m_connections;
    std::list<Handshake> m_handshakes; ///< handed over, not yet WebSockets
    QTimer m_sweep;
    QByteArray m_date;
    std::chrono::seconds m_dateSecond{0};
    bool m_stopping = false;
};

/// The listening socket. It leaves it to the edge to make sockets, and offers Qt HTTP Server only those that give() gets.
class HttpEdge::Listener final : public QTcpServer
{
public:
    Listener(QObject *owner, std::function<void(qintptr)> accept) : QTcpServer(owner), m_accept(std::move(accept)) {}
    void give(QTcpSocket *socket) { addPendingConnection(socket); }
    void resume()
    {
        if (isListening())
            resumeAccepting();
    }

protected:
    void incomingConnection(qintptr descriptor) override
    {
        m_accept(descriptor);
        if (++m_accepted % kAtOnce == 0)
            rest();
    }

private:
    static constexpr int kAtOnce = 8;
    static constexpr std::chrono::milliseconds kRest{1};

    /// Qt accepts as long as clients wait. Without a pause, clients that are closed and connect again at once would keep the event
    /// loop from ever turning.
    void rest()
    {
        const int most = maxPendingConnections();
        setMaxPendingConnections(0);
        QTimer::singleShot(kRest, Qt::PreciseTimer, this, [this, most] {
            setMaxPendingConnections(most);
            resume();
        });
    }

    const std::function<void(qintptr)> m_accept;
    int m_accepted = 0;
};

} // namespace baton
