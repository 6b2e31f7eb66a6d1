// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/jsonendpoint.h"

#include "server/publishing/socketexchange.h"

#include <QEventLoop>
#include <QLocalSocket>
#include <QNetworkProxy>
#include <QNetworkReply>
#include <QSslKey>
#include <QTimer>

namespace baton {

using namespace Qt::StringLiterals;

Result<QSslConfiguration> JsonEndpoint::clientTls() const
{
    QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
    tls.setProtocol(QSsl::TlsV1_2OrLater);
    if (!m_verifies) {
        tls.setPeerVerifyMode(QSslSocket::VerifyNone);
    } else if (!m_tls.authorities.isEmpty()) {
        tls.setCaCertificates(QSslCertificate::fromPath(m_tls.authorities));
        if (tls.caCertificates().isEmpty())
            return Error{ErrorCode::Unreachable,
                         m_keys + u"SSLCAFile: no certificate can be read from "_s + m_tls.authorities};
    }
    if (m_tls.certificate.isEmpty() && m_tls.key.isEmpty())
        return tls;
    const TlsReading own =
        readTlsFiles({m_tls.certificate, m_tls.key, {}, m_tls.passphrase}, QDateTime::currentDateTimeUtc());
    if (!own.good()) {
        const TlsProblem &first = own.problems.first();
        return Error{ErrorCode::Unreachable,
                     m_keys + (first.file == &TlsFiles::key ? u"SSLPrivateKeyFile: "_s : u"SSLCertFile: "_s)
                         + first.text};
    }
    tls.setLocalCertificateChain(own.configuration.localCertificateChain());
    tls.setPrivateKey(own.configuration.privateKey());
    return tls;
}

/// The error that kept the server from answering in whole.
Status JsonEndpoint::awaitAnswer(QNetworkReply &reply) const
{
    QEventLoop loop;
    QStringList untrusted;
    QObject::connect(&reply, &QNetworkReply::sslErrors, &loop, [&untrusted](const QList<QSslError> &errors) {
        for (const QSslError &error : errors)
            untrusted << error.errorString();
    });
    QObject::connect(&reply, &QNetworkReply::finished, &loop, &QEventLoop::quit);
    QObject::connect(&reply, &QNetworkReply::readyRead, &loop, [this, &reply, &loop] {
        if (reply.bytesAvailable() > m_mostBytes)
            loop.quit();
    });
    QTimer limit;
    limit.callOnTimeout(&loop, &QEventLoop::quit);
    limit.start(std::chrono::ceil<std::chrono::milliseconds>(m_timeout));
    QTimer poll;
    poll.callOnTimeout(&loop, [this, &loop] {
        if (m_isEnding())
            loop.quit();
    });
    if (m_isEnding)
        poll.start(500ms);
    if (!reply.isFinished())
        loop.exec();
    if (reply.bytesAvailable() > m_mostBytes)
        return Error{ErrorCode::Unreachable, u"its response is larger than %1 bytes"_s.arg(m_mostBytes)};
    if (!reply.isFinished()) {
        reply.abort();
        return Error{ErrorCode::Timeout, u"no response within "_s + toHumanText(m_timeout)};
    }
    if (m_verifies && !untrusted.isEmpty())
        return Error{ErrorCode::Unreachable,
                     u"its certificate is not trusted (%1SSLCAFile): %2"_s.arg(m_keys, untrusted.join(u"; "))};
    if (!reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).isValid())
        return Error{ErrorCode::Unreachable, reply.errorString()};
    return Done{};
}

QUrl endpointUrl(const QString &address, const QString &scheme)
{
    const QString text = address.trimmed();
    return QUrl(text.contains(u"://") ? text : scheme + u"://"_s + text).adjusted(QUrl::StripTrailingSlash);
}

Error JsonEndpoint::Reply::error() const
{
    return {status >= 500 ? ErrorCode::Unreachable : ErrorCode::Refused,
            u"it responds with status %1: %2"_s.arg(QString::number(status), text), status};
}

JsonEndpoint::JsonEndpoint(QString keys, TlsFiles tls, Duration timeout)
    : m_keys(std::move(keys))
    , m_tls(std::move(tls))
    , m_timeout(timeout)
{
    m_network.setProxy(QNetworkProxy::NoProxy);
    m_network.setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
}

void JsonEndpoint::useProxy(const QUrl &proxy)
{
    m_network.setProxy(
        {QNetworkProxy::HttpProxy, proxy.host(), quint16(proxy.port()), proxy.userName(), proxy.password()});
}

static JsonEndpoint::Reply replyOf(int status, const QByteArray &body, const JsonEndpoint::Headers &sent)
{
    constexpr qsizetype kMostQuoted = 200;
    QString text = QString::fromUtf8(body).simplified();
    for (const auto &[name, value] : sent) {
        if (!value.isEmpty())
            text.replace(value, u"***"_s);
    }
    return {status, QJsonDocument::fromJson(body), text.left(kMostQuoted), {}, body};
}

/// Qt has HTTP over Unix sockets only from 6.8 on. In HTTP/1.0 the response has no chunks, and ends with the connection.
Result<JsonEndpoint::Reply> JsonEndpoint::askBySocket(const QByteArray &verb, const QUrl &url, const Headers &headers,
                                                      const QByteArray &body) const
{
    QByteArray request = verb + ' ' + url.toEncoded(QUrl::RemoveScheme | QUrl::RemoveAuthority);
    request += " HTTP/1.0\r\nHost: localhost\r\nUser-Agent: Baton\r\nContent-Type: application/json\r\n";
    for (const auto &[name, value] : headers) {
        if (!value.isEmpty())
            request += name + ": " + value.toUtf8().simplified() + "\r\n";
    }
    request += "Content-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" + body;
    QLocalSocket socket;
    socket.connectToServer(m_socket);
    BATON_TRY(response, exchangeOnce(socket, request, m_timeout));
    const qsizetype headEnd = response.indexOf("\r\n\r\n");
    if (!response.startsWith("HTTP/1.") || headEnd < 0)
        return Error{ErrorCode::Unreachable, u"the socket does not respond in HTTP"_s};
    Reply reply = replyOf(response.first(headEnd).split(' ').value(1).toInt(), response.mid(headEnd + 4), headers);
    if (reply.status == 200 && reply.json.isNull())
        return Error{ErrorCode::Unreachable, u"its response is incomplete, or is not JSON"_s};
    return reply;
}

Result<JsonEndpoint::Reply> JsonEndpoint::ask(const QByteArray &verb, const QUrl &url, const Headers &headers,
                                              const QJsonDocument &body)
{
    if (!m_socket.isEmpty())
        return askBySocket(verb, url, headers, body.toJson(QJsonDocument::Compact));
    if (url.host().isEmpty() || (url.scheme() != u"http" && url.scheme() != u"https"))
        return Error{ErrorCode::Unreachable, u"that is neither host:port nor a URL with http or https"_s};
    QNetworkRequest request(url.adjusted(QUrl::RemoveUserInfo));
    request.setHeader(QNetworkRequest::UserAgentHeader, u"Baton"_s);
    request.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    for (const auto &[name, value] : headers) {
        if (!value.isEmpty())
            request.setRawHeader(name, value.toUtf8());
    }
    if (!body.isNull())
        request.setHeader(QNetworkRequest::ContentTypeHeader, u"application/json"_s);
    if (url.scheme() == u"https") {
        BATON_TRY(tls, clientTls());
        request.setSslConfiguration(tls);
    }
    const std::unique_ptr<QNetworkReply> reply(
        body.isNull() ? m_network.sendCustomRequest(request, verb)
                      : m_network.sendCustomRequest(request, verb, body.toJson(QJsonDocument::Compact)));
    if (const Status answered = awaitAnswer(*reply); !answered.ok()) {
        m_network.clearConnectionCache();
        return answered.error();
    }
    Reply result =
        replyOf(reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt(), reply->readAll(), headers);
    result.retryAfter = reply->rawHeader("Retry-After");
    return result;
}

} // namespace baton
