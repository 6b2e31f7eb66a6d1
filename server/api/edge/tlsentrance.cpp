// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/edge/tlsentrance.h"

#include "server/api/edge/httpedge.h"

#include <QSslCertificate>
#include <utility>

namespace baton {

namespace {

constexpr char kHandshakeRecord = 0x16; // the first byte of every TLS client; no HTTP method begins so

/// The client's certificate; null when it showed none.
std::shared_ptr<const ClientCertificate> shownBy(const QSslSocket &socket)
{
    const QSslCertificate shown = socket.peerCertificate();
    if (shown.isNull())
        return nullptr;
    auto certificate = std::make_shared<ClientCertificate>();
    certificate->subject = shown.subjectDisplayName();
    certificate->units = shown.subjectInfo(QSslCertificate::OrganizationalUnitName);
    QStringList troubles;
    for (const QSslError &error : socket.sslHandshakeErrors())
        troubles.append(error.errorString());
    troubles.removeDuplicates();
    certificate->trouble = troubles.join(QStringLiteral(" "));
    return certificate;
}

} // namespace

TlsEntrance::TlsEntrance(HttpEdge &edge, QSslSocket *socket)
    : m_edge(edge)
    , m_socket(socket)
    , m_since(std::chrono::steady_clock::now())
    , m_until(m_since + edge.limits().secureWithin)
{
    m_socket->setParent(this);
    connect(m_socket, &QSslSocket::readyRead, this, &TlsEntrance::look);
    connect(m_socket, &QSslSocket::encrypted, this, &TlsEntrance::encrypted);
    connect(m_socket, &QSslSocket::errorOccurred, this, [this] { fail(m_socket->errorString()); });
    connect(m_socket, &QSslSocket::disconnected, this,
            [this] { fail(QStringLiteral("the client disconnected before the encryption was agreed on")); });
}

void TlsEntrance::look()
{
    if (m_spoken)
        return;
    const QByteArray first = m_socket->peek(1);
    if (first.isEmpty())
        return;
    m_spoken = true;
    if (first[0] == kHandshakeRecord)
        m_socket->startServerEncryption();
    else
        m_edge.refuseUnencrypted(this, leave());
}

void TlsEntrance::encrypted()
{
    auto certificate = shownBy(*m_socket);
    m_edge.enter(this, leave(), std::move(certificate));
}

QTcpSocket *TlsEntrance::leave()
{
    QSslSocket *socket = std::exchange(m_socket, nullptr);
    socket->disconnect(this);
    socket->setParent(nullptr);
    return socket;
}

void TlsEntrance::fail(const QString &why)
{
    if (m_socket == nullptr)
        return;
    const QHostAddress peer = m_socket->peerAddress();
    leave()->deleteLater(); // not at once: the socket may be the caller, with more to do
    // Load balancers connect and leave without sending anything, to see whether the port is open: not worth a line in the log.
    m_edge.turnedBack(this, peer, m_spoken ? why : QString());
}

void TlsEntrance::checkTime(std::chrono::steady_clock::time_point now)
{
    if (now <= m_until)
        return;
    m_spoken = true; // a client that sends nothing until the time is up is worth a line in the log
    fail(QStringLiteral("no encryption was agreed on within %1 s")
             .arg(double(m_edge.limits().secureWithin.count()) / 1000));
}

void TlsEntrance::abort()
{
    m_spoken = false;
    fail({});
}

} // namespace baton
