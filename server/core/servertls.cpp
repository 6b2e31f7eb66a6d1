// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/servertls.h"

#include "server/core/tlsfiles.h"
#include "server/core/tlsprobe.h"

#include <QDateTime>
#include <QFile>
#include <QSslCertificate>
#include <mysql.h>
#include <openssl/x509.h>

namespace baton {

namespace {

constexpr auto kVersions = "TLSv1.2,TLSv1.3";

Status readable(const ServerTls &tls, const char *key, const QString &name, QByteArray *content = nullptr)
{
    QFile file(name);
    if (name.isEmpty())
        return Done{};
    const bool opened = file.open(QIODevice::ReadOnly);
    const QByteArray text = opened ? file.read(1 << 20) : QByteArray();
    if (!opened || text.isEmpty())
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("%1%2: \"%3\" %4")
                         .arg(tls.keys, QLatin1String(key), name,
                              opened ? QStringLiteral("is empty")
                                     : QStringLiteral("cannot be read: %1").arg(file.errorString()))};
    if (content)
        *content = text;
    return Done{};
}

void setFile(MYSQL *mysql, mysql_option option, const QString &name)
{
    if (!name.isEmpty())
        mysql_options(mysql, option, QFile::encodeName(name).constData());
}

} // namespace

Status checkFiles(const ServerTls &tls)
{
    QByteArray key;
    if (tls.verify)
        BATON_CHECK(readable(tls, "SSLCAFile", tls.authorities));
    BATON_CHECK(readable(tls, "SSLCertFile", tls.certificate));
    BATON_CHECK(readable(tls, "SSLPrivateKeyFile", tls.key, &key));
    const auto problem = [&tls](const char *which, const QString &text) {
        return Error{ErrorCode::InvalidArgument, tls.keys + QLatin1String(which) + QStringLiteral(": ") + text};
    };
    if (tls.certificate.isEmpty() != tls.key.isEmpty())
        return problem(tls.key.isEmpty() ? "SSLPrivateKeyFile" : "SSLCertFile",
                       QStringLiteral("must name a file when %1 does: a certificate and its key go together")
                           .arg(tls.keys + QLatin1String(tls.key.isEmpty() ? "SSLCertFile" : "SSLPrivateKeyFile")));
    if (key.contains("ENCRYPTED") && tls.passphrase.isEmpty())
        return problem("SSLPrivateKeyFile",
                       QStringLiteral("\"%1\" is encrypted: give its passphrase in the environment variable %2, or "
                                      "decrypt it")
                           .arg(tls.key, QLatin1String(kKeyPassphraseVariable)));
    return Done{};
}

Status checkValidity(const ServerTls &tls)
{
    if (tls.certificate.isEmpty())
        return Done{}; // given no name, Qt searches all files of the machine for certificates
    const QList<QSslCertificate> own = QSslCertificate::fromPath(tls.certificate);
    if (own.isEmpty() || own.first().expiryDate() >= QDateTime::currentDateTimeUtc())
        return Done{};
    return Error{ErrorCode::LocalFault,
                 QStringLiteral("%1SSLCertFile: \"%2\" expired on %3: renew it")
                     .arg(tls.keys, tls.certificate, utcText(own.first().expiryDate()))};
}

QString authoritiesFile(const ServerTls &tls)
{
    if (!tls.authorities.isEmpty() || qEnvironmentVariableIsSet(X509_get_default_cert_file_env())
        || qEnvironmentVariableIsSet(X509_get_default_cert_dir_env())
        || QFile::exists(QFile::decodeName(X509_get_default_cert_dir())))
        return tls.authorities;
    for (const char *bundle : {"/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt",
                               "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", "/etc/ssl/ca-bundle.pem"}) {
        if (QFile::exists(QLatin1String(bundle)))
            return QLatin1String(bundle);
    }
    return {};
}

void setSecurity(MYSQL *mysql, const ServerTls *tls)
{
    const unsigned protocol = MYSQL_PROTOCOL_TCP; // `localhost` too
    const unsigned none = 0;
    mysql_options(mysql, MYSQL_OPT_PROTOCOL, &protocol);
    mysql_options(mysql, MYSQL_OPT_LOCAL_INFILE, &none);
    // Both are always set, because their defaults differ between versions of the connector.
    const my_bool encrypts = tls != nullptr;
    const my_bool verifies = tls && tls->verify;
    mysql_options(mysql, MYSQL_OPT_SSL_ENFORCE, &encrypts);
    mysql_options(mysql, MYSQL_OPT_SSL_VERIFY_SERVER_CERT, &verifies);
    if (!tls)
        return;
    mysql_options(mysql, MARIADB_OPT_TLS_VERSION, kVersions);
    setFile(mysql, MYSQL_OPT_SSL_KEY, tls->key);
    setFile(mysql, MYSQL_OPT_SSL_CERT, tls->certificate);
    if (!tls->passphrase.isEmpty())
        mysql_options(mysql, MARIADB_OPT_TLS_PASSPHRASE, tls->passphrase.toUtf8().constData());
    if (tls->verify) // with an authority the connector checks the chain, whatever the option above says
        setFile(mysql, MYSQL_OPT_SSL_CA, authoritiesFile(*tls));
}

} // namespace baton
