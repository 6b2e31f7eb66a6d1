// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/jsonendpoint.h"

#include <QEventLoop>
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
    if (!m_tls.authorities.isEmpty()) {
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
    QTimer limit;
    limit.callOnTimeout(&loop, &QEventLoop::quit);
    limit.start(std::chrono::ceil<std::chrono::milliseconds>(m_timeout));
    if (!reply.isFinished())
        loop.exec();
    if (!reply.isFinished()) {
        reply.abort();
        return Error{ErrorCode::Timeout, u"no answer within "_s + toHumanText(m_timeout)};
    }
    if (!untrusted.isEmpty())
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
            u"it answers with status %1: %2"_s.arg(QString::number(status), text), status};
}

JsonEndpoint::JsonEndpoint(QString keys, TlsFiles tls, Duration timeout)
    : m_keys(std::move(keys))
    , m_tls(std::move(tls))
    , m_timeout(timeout)
{
    m_network.setProxy(QNetworkProxy::NoProxy);
    m_network.setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
}

Result<JsonEndpoint::Reply> JsonEndpoint::ask(const QByteArray &verb, const QUrl &url, const Headers &headers,
                                              const QJsonDocument &body)
{
    constexpr qsizetype kMostQuoted = 200;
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
    const QByteArray data = reply->readAll();
    QString text = QString::fromUtf8(data).simplified();
    for (const auto &[name, value] : headers) {
        if (!value.isEmpty())
            text.replace(value, u"***"_s);
    }
    return Reply{reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt(), QJsonDocument::fromJson(data),
                 text.left(kMostQuoted)};
}

} // namespace baton
