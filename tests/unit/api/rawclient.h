// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/hanglimit.h"

#include <QSslConfiguration>
#include <QSslSocket>
#include <QTest>
#include <QTimer>
#include <netinet/in.h>
#include <sys/socket.h>

namespace baton::test {

/// Shrinks the buffers between the two ends of a connection, both of which are in this process: for a client that reads
/// nothing the kernel would take megabytes, and encrypting more than that can take longer than a test waits.
inline void makeNarrow(QTcpSocket &client)
{
    const int bytes = 4096;
    client.setSocketOption(QAbstractSocket::ReceiveBufferSizeSocketOption, bytes);
    for (int descriptor = 0; descriptor < 1024; ++descriptor) {
        sockaddr_in peer{};
        socklen_t size = sizeof peer;
        if (::getpeername(descriptor, reinterpret_cast<sockaddr *>(&peer), &size) == 0 && peer.sin_family == AF_INET
            && ntohs(peer.sin_port) == client.localPort())
            ::setsockopt(descriptor, SOL_SOCKET, SO_SNDBUF, &bytes, sizeof bytes);
    }
}

/// One answer as it came over the wire.
struct RawAnswer {
    int status = 0;
    QByteArray head;
    QByteArray body;
    /// The first field of that name, whatever its case; null without one.
    QByteArray field(const QByteArray &name) const
    {
        for (const QByteArray &line : head.split('\n')) {
            const qsizetype colon = line.indexOf(':');
            if (colon > 0 && line.left(colon).compare(name, Qt::CaseInsensitive) == 0)
                return line.mid(colon + 1).trimmed();
        }
        return {};
    }
};

/// A client that sends exactly the bytes it is told, in the same event loop as the server.
class RawClient
{
public:
    explicit RawClient(quint16 port)
    {
        m_socket.connectToHost(QHostAddress(QHostAddress::LocalHost), port);
        spin([this] { return m_socket.state() == QAbstractSocket::ConnectedState; });
    }
    /// The same with TLS; connected() tells whether the handshake succeeded.
    RawClient(quint16 port, const QSslConfiguration &tls)
    {
        m_socket.setSslConfiguration(tls);
        m_socket.connectToHostEncrypted(QStringLiteral("127.0.0.1"), port);
        spin([this] { return m_socket.isEncrypted() || m_socket.state() == QAbstractSocket::UnconnectedState; });
    }
    bool connected() const { return m_socket.state() == QAbstractSocket::ConnectedState; }
    QSslSocket &socket() { return m_socket; }
    void send(const QByteArray &bytes)
    {
        m_socket.write(bytes);
        m_socket.flush();
    }
    /// The next answer; status 0 when none comes (within `ms`, or before the connection ends).
    RawAnswer receive(bool headOnly = false, int ms = kHangLimitMs)
    {
        RawAnswer answer;
        const auto complete = [&] { return take(answer, headOnly); };
        spin([&] { return complete() || m_socket.state() == QAbstractSocket::UnconnectedState; }, ms);
        if (answer.status == 0)
            complete();
        return answer;
    }
    RawAnswer ask(const QByteArray &bytes)
    {
        send(bytes);
        return receive(bytes.startsWith("HEAD "));
    }
    RawAnswer get(const QByteArray &path) { return ask("GET " + path + " HTTP/1.1\r\nHost: baton\r\n\r\n"); }
    bool closed(int ms = 5000)
    {
        return spin([this] { return m_socket.state() == QAbstractSocket::UnconnectedState; }, ms);
    }
    void abort() { m_socket.abort(); }
    /// Bytes that came and belong to no answer yet.
    QByteArray rest()
    {
        m_buffer += m_socket.readAll();
        return m_buffer;
    }

    /// Runs the event loop until `done` or the time is over; whether it was done. Unlike QTest::qWaitFor() it does not sleep for 10 ms
    /// between two looks.
    static bool spin(const std::function<bool()> &done, int ms = kHangLimitMs)
    {
        const QDeadlineTimer end(ms);
        QTimer looks; // other threads may do what is waited for
        looks.start(1);
        while (!done()) {
            if (end.hasExpired())
                return false;
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        }
        return true;
    }

private:
    bool take(RawAnswer &answer, bool headOnly)
    {
        m_buffer += m_socket.readAll();
        const qsizetype end = m_buffer.indexOf("\r\n\r\n");
        if (end < 0)
            return false;
        RawAnswer found;
        found.head = m_buffer.left(end);
        const qsizetype length = headOnly ? 0 : found.field("Content-Length").toLongLong();
        if (m_buffer.size() < end + 4 + length)
            return false;
        found.status = found.head.mid(9, 3).toInt();
        found.body = m_buffer.mid(end + 4, length);
        m_buffer.remove(0, end + 4 + length);
        answer = found;
        return true;
    }

    QSslSocket m_socket; // without encryption it is a plain one
    QByteArray m_buffer;
};

} // namespace baton::test
