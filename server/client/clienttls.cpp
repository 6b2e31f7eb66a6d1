// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/clienttls.h"

#include <QFile>
#include <QSslCertificate>
#include <QSslKey>

namespace baton {

using namespace Qt::StringLiterals;

static Result<QByteArray> content(const QString &file, const QString &variable)
{
    QFile opened(file);
    if (!opened.open(QIODevice::ReadOnly))
        return Error{ErrorCode::InvalidArgument,
                     u"%1: \"%2\" cannot be read: %3"_s.arg(variable, file, opened.errorString())};
    return opened.readAll();
}

static Result<QList<QSslCertificate>> certificates(const QString &file, const QString &variable)
{
    BATON_TRY(text, content(file, variable));
    const QList<QSslCertificate> found = QSslCertificate::fromData(text, QSsl::Pem);
    if (found.isEmpty())
        return Error{ErrorCode::InvalidArgument, u"%1: \"%2\" holds no certificate in PEM"_s.arg(variable, file)};
    return found;
}

static Result<QSslConfiguration> tlsFromFiles(const ClientArguments &arguments)
{
    QSslConfiguration made = QSslConfiguration::defaultConfiguration();
    made.setProtocol(QSsl::TlsV1_2OrLater);
    if (!arguments.caFile.isEmpty()) {
        BATON_TRY(trusted, certificates(arguments.caFile, arguments.caVariable));
        made.setCaCertificates(trusted);
    }
    const QString keyVariable = u"ORCHESTRATOR_SSL_PRIVATE_KEY_FILE"_s;
    if (arguments.certificateFile.isEmpty())
        return made;
    BATON_TRY(shown, certificates(arguments.certificateFile, u"ORCHESTRATOR_SSL_CERT_FILE"_s));
    if (arguments.keyFile.isEmpty())
        return Error{ErrorCode::InvalidArgument, keyVariable + u" must name the key of ORCHESTRATOR_SSL_CERT_FILE"_s};
    BATON_TRY(text, content(arguments.keyFile, keyVariable));
    for (const QSsl::KeyAlgorithm algorithm : {QSsl::Rsa, QSsl::Ec}) {
        const QSslKey key(text, algorithm);
        if (key.isNull())
            continue;
        made.setLocalCertificateChain(shown);
        made.setPrivateKey(key);
        return made;
    }
    return Error{
        ErrorCode::InvalidArgument,
        u"%1: \"%2\" holds no RSA or EC private key in PEM without a passphrase"_s.arg(keyVariable, arguments.keyFile)};
}

Result<QSslConfiguration> readClientTls(const ClientArguments &arguments)
{
    Result<QSslConfiguration> tls = tlsFromFiles(arguments);
    const auto isHttps = [](const QString &endpoint) { return endpoint.startsWith(u"https:", Qt::CaseInsensitive); };
    if (tls.ok() || std::any_of(arguments.endpoints.cbegin(), arguments.endpoints.cend(), isHttps))
        return tls;
    // A redirect to HTTPS must not fall back to the system's CAs.
    QSslConfiguration trustsNobody = QSslConfiguration::defaultConfiguration();
    trustsNobody.setCaCertificates({});
    return trustsNobody;
}

} // namespace baton
