// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/certificates.h"

#include <QPointer>
#include <QRegularExpression>
#include <QSslServer>
#include <QTcpSocket>
#include <functional>

namespace baton::test {

/// Stands for a Baton service: answers requests over HTTP with what a test says, and keeps them.
class AnsweringService
{
public:
    struct Asked {
        QString verb, path; ///< as sent, undecoded; without the id of a change
        QString id;
        QHash<QByteArray, QByteArray> headers; ///< by their names in lower case
    };
    static constexpr int kNone = 0; ///< as a status: the connection ends without an answer

    /// With the name of a certificate's file it speaks TLS.
    explicit AnsweringService(const QString &certificate = {})
        : m_server(certificate.isEmpty() ? std::make_unique<QTcpServer>() : secure(certificate))
        , m_place(certificate.isEmpty() ? QStringLiteral("http://127.0.0.1") : QStringLiteral("https://localhost"))
    {
        m_server->listen(QHostAddress::LocalHost);
        QObject::connect(m_server.get(), &QTcpServer::pendingConnectionAvailable, m_server.get(), [this] {
            QTcpSocket *socket = m_server->nextPendingConnection();
            QObject::connect(socket, &QTcpSocket::readyRead, m_server.get(),
                             [this, socket, text = QByteArray()]() mutable { read(*socket, text); });
        });
    }
    QString address(const QString &prefix = {}) const
    {
        return QStringLiteral("%1:%2%3").arg(m_place).arg(m_server->serverPort()).arg(prefix);
    }

    /// Adds an answer for a path, or for `VERB PATH`: they are given in order, the last one for ever. `more`: whole header lines.
    AnsweringService &on(const QString &path, const QByteArray &body, int code = 200, const QByteArray &more = {})
    {
        m_answers[path].append({code == kNone ? QByteArray() : QByteArray::number(code) + " x", body, more});
        return *this;
    }
    /// Works out the answer to each request that on() has none for.
    std::function<QByteArray(const Asked &)> respond;
    /// Answers to other requests, whose path has the key in it.
    QMap<QByteArray, QByteArray> others;
    /// The answer to all that remain. Without a status: 200 for an answer, 404 for none.
    QByteArray status, type = "application/json", fields, answer;
    bool silent = false;   ///< accepts requests and answers nothing before speakUp()
    bool hangsUp = false;  ///< accepts requests and closes the connection
    qsizetype missing = 0; ///< this many bytes of the answer are never sent
    /// Is called for each request before it is answered.
    std::function<void(const Asked &)> onRequest;

    /// Answers the requests that came while it was silent.
    void speakUp()
    {
        silent = false;
        for (const auto &[socket, asked] : std::exchange(m_waiting, {})) {
            if (socket)
                reply(*socket, asked);
        }
    }

    QByteArray request; ///< all that came, as text
    const QList<Asked> &asked() const { return m_asked; }
    QStringList paths() const
    {
        QStringList list;
        for (const Asked &one : m_asked)
            list << one.path;
        return list;
    }

private:
    struct Reply {
        QByteArray status, body, fields; ///< no status: the connection ends
    };

    static std::unique_ptr<QTcpServer> secure(const QString &certificate)
    {
        QSslConfiguration tls = clientTls(QStringLiteral("server"));
        tls.setLocalCertificateChain(QSslCertificate::fromPath(certificateFile(certificate)));
        tls.setPeerVerifyMode(QSslSocket::VerifyNone);
        auto made = std::make_unique<QSslServer>();
        made->setSslConfiguration(tls);
        return made;
    }

    void read(QTcpSocket &socket, QByteArray &text)
    {
        const QByteArray came = socket.readAll();
        request += came;
        text += came;
        if (!text.contains("\r\n\r\n"))
            return;
        const Asked asked = parse(std::exchange(text, {}));
        m_asked << asked;
        if (onRequest)
            onRequest(asked);
        if (silent)
            m_waiting.append({&socket, asked});
        else
            reply(socket, asked);
    }

    static Asked parse(const QByteArray &text)
    {
        const QList<QByteArray> lines = text.split('\n');
        const QList<QByteArray> first = lines.value(0).split(' ');
        static const QRegularExpression idOfChange(QStringLiteral("[?&]id=([^&]*)$"));
        Asked asked{QString::fromLatin1(first.value(0)), QString::fromLatin1(first.value(1)), {}, {}};
        asked.id = idOfChange.match(asked.path).captured(1);
        asked.path.remove(idOfChange);
        for (const QByteArray &line : lines.mid(1)) {
            const qsizetype colon = line.indexOf(':');
            if (colon > 0)
                asked.headers.insert(line.left(colon).toLower(), line.mid(colon + 1).trimmed());
        }
        return asked;
    }

    void reply(QTcpSocket &socket, const Asked &asked)
    {
        const Reply said = replyTo(asked);
        if (!said.status.isEmpty())
            socket.write("HTTP/1.1 " + said.status + "\r\nContent-Type: " + type + "\r\n" + said.fields
                         + "Connection: close\r\nContent-Length: " + QByteArray::number(said.body.size() + missing)
                         + "\r\n\r\n" + said.body);
        socket.disconnectFromHost();
    }

    Reply replyTo(const Asked &asked)
    {
        const QString byVerb = asked.verb + u' ' + asked.path;
        const auto found = m_answers.find(m_answers.contains(byVerb) ? byVerb : asked.path);
        if (found != m_answers.end())
            return found->size() > 1 ? found->takeFirst() : found->first();
        if (hangsUp)
            return {};
        QByteArray body = respond ? respond(asked) : answer;
        for (auto other = others.cbegin(); other != others.cend(); ++other) {
            if (byVerb.contains(QString::fromUtf8(other.key())))
                body = other.value();
        }
        const QByteArray usual = body.isEmpty() ? "404 Not Found" : "200 OK";
        return {status.isEmpty() ? usual : status, body, fields};
    }

    std::unique_ptr<QTcpServer> m_server;
    const QString m_place;
    QHash<QString, QList<Reply>> m_answers;
    QList<Asked> m_asked;
    QList<std::pair<QPointer<QTcpSocket>, Asked>> m_waiting;
};

} // namespace baton::test
