// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"

#include <QByteArray>
#include <arpa/inet.h>
#include <semaphore>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>

namespace baton::test {

/// Lets the socket accept connections at a free port of 127.0.0.1, which it returns.
inline int listenAnywhere(int socket)
{
    if (socket < 0)
        qFatal("cannot create a socket");
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    ::bind(socket, reinterpret_cast<sockaddr *>(&address), size);
    ::listen(socket, 1);
    ::getsockname(socket, reinterpret_cast<sockaddr *>(&address), &size);
    return ntohs(address.sin_port);
}

/// Speaks just enough of the client/server protocol to let one client in at a time, and answers each statement with one
/// row, 7, in a column `server_id`. The last statement of question `halting` is answered after goOn(). Question
/// `hanging` is never answered, and the next client is let in; if both are the same question, only its last statement
/// is never answered.
class FakeServer
{
public:
    explicit FakeServer(int halting = -1, int hanging = -1) : m_halting(halting), m_hanging(hanging)
    {
        m_listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        m_port = listenAnywhere(m_listener);
        m_thread = std::thread([this] { serve(); });
    }
    /// The client must have disconnected before.
    ~FakeServer()
    {
        ::shutdown(m_listener, SHUT_RDWR);
        goOn();
        m_thread.join();
        ::close(m_listener);
    }
    FakeServer(const FakeServer &) = delete;
    FakeServer &operator=(const FakeServer &) = delete;

    InstanceKey key() const { return {QStringLiteral("127.0.0.1"), m_port}; }
    void goOn() { m_goOn.release(); }
    /// Waits for a question; each one is reported once.
    bool isAsked(std::chrono::milliseconds most) { return m_asked.try_acquire_for(most); }

    static QByteArray packet(int number, const QByteArray &body)
    {
        const auto size = body.size();
        return QByteArray{} + char(size & 0xff) + char(size >> 8 & 0xff) + char(size >> 16 & 0xff) + char(number)
            + body;
    }
    static QByteArray text(const QByteArray &value) { return char(value.size()) + value; }
    static QByteArray greeting(bool offersTls = false)
    {
        // Protocol 4.1, multiple statements and results; the salt is not looked at.
        return "\x0a" + QByteArray("8.4.6\0", 6) + QByteArray("\1\0\0\0", 4) + "saltsalt" + '\0'
            + QByteArray(offersTls ? "\x08\xaa" : "\x08\xa2", 2) + '\x2d' + QByteArray("\2\0", 2)
            + QByteArray("\x0f\0", 2) + char(21) + QByteArray(10, '\0') + "saltsaltsalt" + '\0'
            + QByteArray("mysql_native_password\0", 22);
    }
    static QByteArray answer(int &number, bool more)
    {
        const QByteArray column = text("def") + text("") + text("") + text("") + text("server_id") + text("") + '\x0c'
            + QByteArray("\x2d\0\x14\0\0\0\x08\0\0\0\0\0", 12);
        const QByteArray middle("\xfe\0\0\2\0", 5);
        const QByteArray end = QByteArray("\xfe\0\0", 3) + char(more ? 0x0a : 0x02) + '\0';
        QByteArray all;
        for (const QByteArray &body : {QByteArray("\1"), column, middle, text("7"), end})
            all += packet(number++, body);
        return all;
    }

    /// The next packet's body; empty at the end of the connection.
    static QByteArray received(int client)
    {
        unsigned char head[4];
        if (::recv(client, head, sizeof head, MSG_WAITALL) != sizeof head)
            return {};
        QByteArray body(head[0] | head[1] << 8 | head[2] << 16, '\0');
        return ::recv(client, body.data(), size_t(body.size()), MSG_WAITALL) == body.size() ? body : QByteArray();
    }
    static void send(int client, const QByteArray &bytes)
    {
        (void)::send(client, bytes.constData(), size_t(bytes.size()), MSG_NOSIGNAL);
    }

private:
    void serve()
    {
        const int client = ::accept4(m_listener, nullptr, nullptr, SOCK_CLOEXEC);
        if (client < 0)
            return;
        converse(client);
        ::close(client);
    }
    void serveNext()
    {
        m_hanging = m_halting = -1;
        serve();
    }
    void converse(int client)
    {
        send(client, packet(0, greeting()));
        if (received(client).isEmpty()) // it has only looked whether there is TLS
            return serveNext();
        const QByteArray done("\0\0\0\2\0\0\0", 7);
        send(client, packet(2, done));
        for (int question = 0;; ++question) {
            QByteArray asked = received(client);
            while (asked.startsWith("\3SET SESSION")) { // every client begins so
                send(client, packet(1, done));
                asked = received(client);
            }
            if (!asked.startsWith('\3')) // COM_QUERY
                break;
            m_asked.release();
            const bool hangs = question == m_hanging;
            if (hangs && question != m_halting)
                return serveNext();
            int number = 1;
            auto left = asked.count("; ");
            QByteArray answers;
            for (; left > 0; --left)
                answers += answer(number, true);
            if (question == m_halting) {
                send(client, std::exchange(answers, {}));
                if (hangs)
                    return serveNext();
                m_goOn.acquire();
            }
            send(client, answers + answer(number, false));
        }
    }

    int m_halting; ///< the server's thread only, as the next
    int m_hanging;
    int m_listener = -1;
    int m_port = 0;
    std::counting_semaphore<2> m_goOn{0};
    std::counting_semaphore<> m_asked{0};
    std::thread m_thread;
};

} // namespace baton::test
