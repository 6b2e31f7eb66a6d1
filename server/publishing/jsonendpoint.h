// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/base/time.h"
#include "server/core/tlsfiles.h"

#include <QJsonDocument>
#include <QNetworkAccessManager>
#include <QUrl>

namespace baton {

/// `host:port` or a URL, as a URL without a slash at its end; `scheme` is for the first form.
QUrl endpointUrl(const QString &address, const QString &scheme);

/// Sends JSON to an HTTP server and waits for its answer, on the thread that made it. Certificates are verified by default. Redirections
/// and the system's proxy are not followed, because requests carry secrets.
class JsonEndpoint
{
public:
    /// `tls` is configured by the keys that begin with `keys` and `SSL`; the files are read for each request, so that renewed ones count.
    JsonEndpoint(QString keys, TlsFiles tls, Duration timeout);
    /// Requests go to this Unix socket, in plain HTTP, instead of their URL's host.
    void useSocket(const QString &path) { m_socket = path; }
    /// Requests go through the HTTP proxy at this URL, which may hold a login.
    void useProxy(const QUrl &proxy);
    /// A request over TCP is aborted soon after this returns true.
    void abortWhen(std::function<bool()> isEnding) { m_isEnding = std::move(isEnding); }
    /// Any certificate of the server is accepted.
    void skipVerification() { m_verifies = false; }
    /// A response over TCP with a larger body is an error.
    void limitResponses(qint64 bytes) { m_mostBytes = bytes; }

    struct Reply {
        int status = 0;
        QJsonDocument json;
        QString text;            ///< the beginning of the body, for messages
        QByteArray retryAfter{}; ///< the header
        QByteArray body{};       ///< as received; may hold secrets
        /// The error that a status other than the expected ones stands for.
        Error error() const;
    };
    /// One with an empty value is not sent. No value shows in the text of a Reply.
    using Headers = QList<std::pair<QByteArray, QString>>;
    /// A null `body` is not sent. Unreachable without an answer.
    Result<Reply> ask(const QByteArray &verb, const QUrl &url, const Headers &headers, const QJsonDocument &body = {});

private:
    Result<QSslConfiguration> clientTls() const;
    Result<Reply> askBySocket(const QByteArray &verb, const QUrl &url, const Headers &headers,
                              const QByteArray &body) const;
    Status awaitAnswer(QNetworkReply &reply) const;

    const QString m_keys;
    const TlsFiles m_tls;
    const Duration m_timeout;
    QString m_socket;
    bool m_verifies = true;
    qint64 m_mostBytes = std::numeric_limits<qint64>::max();
    std::function<bool()> m_isEnding;
    QNetworkAccessManager m_network;
};

} // namespace baton
