// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/haproxyagent.h"

#include "server/core/listenaddress.h"

#include <QNetworkProxy>
#include <QTcpSocket>
#include <QTimer>

namespace baton {

constexpr qint64 kLongestAgentLine = 300;
/// More connections than this are closed at once: the files that they take are needed for probes.
constexpr qsizetype kMostAgentChecks = 512;

HaProxyAgent::HaProxyAgent(int defaultPort, HasRole isMaster, HasRole isReader)
    : m_defaultPort(defaultPort)
    , m_isMaster(std::move(isMaster))
    , m_isReader(std::move(isReader))
{
    m_server.setProxy(QNetworkProxy::NoProxy);
    QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this] { accept(); });
}

Status HaProxyAgent::listen(const QString &address)
{
    BATON_TRY(place, ListenAddress::parse(address));
    BATON_TRY(host, place.address());
    if (m_server.listen(host, place.port))
        return Done{};
    return Error{ErrorCode::Conflict, QStringLiteral("cannot listen on %1: %2").arg(address, m_server.errorString())};
}

void HaProxyAgent::accept()
{
    while (QTcpSocket *socket = m_server.nextPendingConnection()) {
        if (m_server.children().size() > kMostAgentChecks) {
            delete socket;
            continue;
        }
        socket->setReadBufferSize(kLongestAgentLine);
        QTimer::singleShot(std::chrono::seconds(2), socket, &QObject::deleteLater);
        QObject::connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
        QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket] { answer(*socket); });
    }
}

void HaProxyAgent::answer(QTcpSocket &socket) const
{
    if (!socket.canReadLine() || socket.state() != QAbstractSocket::ConnectedState)
        return;
    QString line = QString::fromUtf8(socket.readLine()).trimmed();
    // The port tells this from a host called "reader".
    const bool isOfReader = m_isReader && line.endsWith(u" reader") && line.section(u' ', -2, -2).contains(u':');
    if (isOfReader)
        line = line.section(u' ', 0, -2);
    const QString cluster = line.section(u' ', 0, -2).trimmed();
    const Result<InstanceKey> server = InstanceKey::parse(line.section(u' ', -1), m_defaultPort);
    if (!server.ok() || !line.contains(u' '))
        socket.write("down #agent-send must be: ALIAS HOST:PORT\n");
    else if (const std::optional<bool> hasRole = (isOfReader ? m_isReader : m_isMaster)(cluster, *server))
        socket.write(*hasRole ? "up\n" : isOfReader ? "down #not a reader\n" : "down #not the master\n");
    else
        socket.write(isOfReader ? "#this node knows no readers of that cluster\n"
                                : "#this node knows no master of that cluster\n");
    socket.disconnectFromHost();
}

} // namespace baton
