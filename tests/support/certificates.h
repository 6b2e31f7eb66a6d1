// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/tlsfiles.h"

#include <QDateTime>
#include <QFile>
#include <QProcess>
#include <QSslCertificate>
#include <QSslKey>
#include <QTemporaryDir>

namespace baton::test {

/// One of the files of certificates.py, which is run once per process.
inline QString certificateFile(const QString &name)
{
    static const QTemporaryDir folder;
    static const bool made = [] {
        const QString script = QStringLiteral(BATON_TEST_DATA "/../support/certificates.py");
        if (QProcess::execute(QStringLiteral(BATON_PYTHON), {QStringLiteral("-B"), script, folder.path()}) != 0)
            qFatal("certificates.py failed; it needs python3-cryptography");
        return true;
    }();
    Q_UNUSED(made)
    return name.isEmpty() ? QString() : folder.filePath(name);
}

/// A listener's files; without `authorities` no client is asked for a certificate.
inline TlsFiles tlsFiles(const QString &certificate = QStringLiteral("server.pem"),
                         const QString &authorities = QStringLiteral("ca.pem"))
{
    return {
        certificateFile(certificate), certificateFile(QStringLiteral("server.key")), certificateFile(authorities), {}};
}

/// How a client sees the listener: trusts the test authority, and shows the named certificate unless that is empty.
inline QSslConfiguration clientTls(const QString &shows = {})
{
    QSslConfiguration configuration = QSslConfiguration::defaultConfiguration();
    configuration.setCaCertificates(QSslCertificate::fromPath(certificateFile(QStringLiteral("ca.pem"))));
    if (shows.isEmpty())
        return configuration;
    QFile key(certificateFile(shows + QStringLiteral(".key")));
    if (!key.open(QIODevice::ReadOnly))
        qFatal("no key of %s", qPrintable(shows));
    configuration.setLocalCertificateChain(QSslCertificate::fromPath(certificateFile(shows + QStringLiteral(".pem"))));
    configuration.setPrivateKey(QSslKey(key.readAll(), QSsl::Ec));
    return configuration;
}

} // namespace baton::test
